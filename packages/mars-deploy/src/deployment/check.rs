//! Checks new contracts before anything is sent.

use cosmwasm_schema::schemars::JsonSchema;
use mars_client::protocol::decode;
use mars_client::{AccountId, Error, Result};
use mars_types::{
    InvalidInput, airdrop, bridge, collector, delegator, fixed_income, gateway, genesis, governance,
    hyperlane, incentives, membership, oracle, payments, sale, staking, swap, token, treasury, vesting,
};
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::file::ContractSpec;
use super::placeholder;

/// Checks the instantiate message of a contract of the protocol, which is identified by its wasm file. Other
/// contracts are not checked.
pub(super) fn instantiation(spec: &ContractSpec, msg: &Value) -> Result<()> {
    let invalid = |why: &dyn std::fmt::Display| {
        Error::Config(format!("init of contract {} in the deployment file: {why}", spec.name))
    };
    let msg = &placeholder::replace_all(msg, &|_| Ok(0)).map_err(|error| invalid(&error))?;
    let result = match spec.wasm.file_name().and_then(|name| name.to_str()).unwrap_or_default() {
        "usdm_cw20.wasm" => read::<token::UsdmInstantiateMsg>(msg).map(|_| Ok(())),
        "xms_cw20.wasm" => read::<token::XmsInstantiateMsg>(msg).map(|_| Ok(())),
        "mars_oracle.wasm" => read::<oracle::InstantiateMsg>(msg).map(|_| Ok(())),
        "mars_treasury.wasm" => read::<treasury::InstantiateMsg>(msg)
            .map(|msg| msg.params.map_or(Ok(()), |params| params.check())),
        "mars_swap.wasm" => {
            read::<swap::InstantiateMsg>(msg).map(|msg| msg.params.map_or(Ok(()), |params| params.check()))
        }
        "mars_staking.wasm" => read::<staking::InstantiateMsg>(msg).map(|msg| {
            msg.params.map_or(Ok(()), |params| params.check())?;
            msg.emission.map_or(Ok(()), |emission| emission.check())
        }),
        "mars_collector.wasm" => read::<collector::InstantiateMsg>(msg)
            .map(|msg| msg.params.map_or(Ok(()), |params| params.check())),
        "mars_vesting.wasm" => read::<vesting::InstantiateMsg>(msg).map(|_| Ok(())),
        "mars_airdrop.wasm" => read::<airdrop::InstantiateMsg>(msg).map(|_| Ok(())),
        "mars_incentives.wasm" => read::<incentives::InstantiateMsg>(msg)
            .map(|msg| msg.params.map_or(Ok(()), |params| params.check())),
        "mars_genesis.wasm" => read::<genesis::InstantiateMsg>(msg).map(|msg| msg.terms.check()),
        "mars_sale.wasm" => read::<sale::InstantiateMsg>(msg).map(|msg| msg.terms.check()),
        "mars_fixed_income.wasm" => read::<fixed_income::InstantiateMsg>(msg)
            .map(|msg| msg.params.map_or(Ok(()), |params| params.check())),
        "mars_membership.wasm" => read::<membership::InstantiateMsg>(msg).map(|_| Ok(())),
        "mars_payments.wasm" => read::<payments::InstantiateMsg>(msg).map(|_| Ok(())),
        "mars_bridge.wasm" => read::<bridge::InstantiateMsg>(msg).map(|_| Ok(())),
        "mars_hyperlane.wasm" => read::<hyperlane::InstantiateMsg>(msg)
            .map(|msg| InvalidInput::unless_within("domain", msg.domain, 1, u32::MAX)),
        "mars_gateway.wasm" => read::<gateway::InstantiateMsg>(msg).map(|_| Ok(())),
        "mars_delegator.wasm" => read::<delegator::InstantiateMsg>(msg).map(|_| Ok(())),
        "mars_governance.wasm" => read::<governance::InstantiateMsg>(msg)
            .map(|msg| msg.params.map_or(Ok(()), |params| params.check(msg.pace))),
        _ => Ok(Ok(())),
    };
    result.map_err(|error| invalid(&error))?.map_err(|error| invalid(&error))
}

/// The admin, and the owners, guardians and holders in a contract of the protocol, where the file has written
/// them out.
pub(super) fn written_addresses(spec: &ContractSpec, prefix: &str) -> Result<Vec<String>> {
    let mut written = placeholder::strings(&spec.init);
    written.retain(|(path, _)| spec.kind().is_some() && (path == "owner" || path.ends_with(".address")));
    written
        .extend(spec.admin.as_deref().filter(|admin| !admin.is_empty()).map(|admin| ("admin".into(), admin)));
    let mut addresses = vec![];
    for (path, text) in written.into_iter().filter(|(_, text)| !text.contains("${")) {
        let wrong = |why: String| {
            Error::Config(format!("{path} of contract {} in the deployment file: {why}", spec.name))
        };
        if !text.parse::<AccountId>().is_ok_and(|address| address.prefix() == prefix) {
            return Err(wrong(format!("{text:?} is not an address with the prefix {prefix}")));
        }
        addresses.push(text.into());
    }
    Ok(addresses)
}

fn read<T: DeserializeOwned + JsonSchema>(msg: &Value) -> serde_json::Result<T> {
    decode::strictly(msg)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn refuses_unknown_fields_and_parameters_out_of_bounds() {
        let check = |wasm: &str, init: Value| {
            let spec = ContractSpec {
                name: "dao".into(),
                wasm: wasm.into(),
                label: String::new(),
                admin: None,
                token: None,
                init: init.clone(),
            };
            instantiation(&spec, &init).map_err(|error| error.to_string())
        };
        let dao = |voting: Value, pace: &str| {
            json!({"xms": "x", "sources": [], "contracts": [], "pace": pace, "params": {"threshold": 25, "quorum": 250,
                "heavy_quorum": 1000, "delay": 86400, "voting": voting, "timelock": 172800, "grace": 1209600}})
        };
        assert_eq!(check("mars_governance.wasm", dao(json!(12), "test")), Ok(()));
        let refused = check("mars_governance.wasm", dao(json!(12), "network")).unwrap_err();
        assert!(refused.contains("contract dao") && refused.contains("voting"), "{refused}");
        assert!(check("mars_governance.wasm", dao(json!("12"), "test")).unwrap_err().contains("string"));
        let swap = json!({"owner": "o", "fee_collector": "c", "lp_code_id": "${code lp}"});
        assert_eq!(check("mars_swap.wasm", swap), Ok(()));
        let refused = check("mars_oracle.wasm", json!({"owner": "o", "gaurdian": {}})).unwrap_err();
        assert!(
            refused.ends_with(r#"no field "gaurdian"; the nearest valid name is "guardian""#),
            "{refused}"
        );
        assert_eq!(check("else.wasm", json!({"any": "thing"})), Ok(()));
    }
}
