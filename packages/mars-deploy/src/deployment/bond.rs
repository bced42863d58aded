//! The MarsDAO's stake (`bond`): its contract, and the validators that get its stake.

use std::collections::BTreeSet;

use cosmwasm_std::Uint128;
use mars_client::chain::Chain;
use mars_client::proto::cosmos::staking::v1beta1 as staking;
use mars_client::{Error, Result};
use mars_types::Contract;
use mars_types::delegator::{BOND, MAX_VALIDATORS};
use serde_json::json;

use super::file::{ContractSpec, Deployment};

/// Validators sign with the DAO's stake, so a few of them must not be able to rule the chain with it.
pub(super) const MIN_VALIDATORS: usize = 10;

/// Adds the bond's delegator to the file, to the DAO's contracts, and to those whose XMS does not circulate.
pub(super) fn add_contract(file: &mut Deployment) -> Result<()> {
    let address = |name: &str| format!("${{{name}}}");
    let (dao, delegator) = (file.dao().to_string(), Contract::Delegator.info());
    file.contracts
        .iter_mut()
        .find(|contract| contract.name == dao)
        .and_then(|contract| contract.init.get_mut("contracts")?.as_array_mut())
        .ok_or_else(|| refusal(&format!("the file has no DAO named {dao:?}")))?
        .push(json!({"role": delegator.role, "address": address(BOND)}));
    file.contracts.push(ContractSpec {
        name: BOND.into(),
        wasm: delegator.wasm.into(),
        label: "Bond of the MarsDAO".into(),
        admin: Some(address(&dao)),
        token: None,
        init: json!({"owner": address(&file.deployer), "treasury": address("treasury"),
            "asset": {"cw20": address("xms")}, "home": address(&dao), "venue": {"chain": {}}}),
    });
    if file.non_circulating.iter().all(|name| name != BOND) {
        file.non_circulating.push(BOND.into());
    }
    Ok(())
}

/// The coin that the chain's validators stake.
pub(super) async fn staking_denom(chain: &Chain) -> Result<String> {
    let response: staking::QueryParamsResponse =
        chain.query("/cosmos.staking.v1beta1.Query/Params", &staking::QueryParamsRequest {}).await?;
    Ok(response.params.unwrap_or_default().bond_denom)
}

/// The operators of the active validators of a chain that stakes `denom`.
pub(super) async fn bonded_validators(chain: &Chain, denom: &str) -> Result<Vec<String>> {
    let staked = staking_denom(chain).await?;
    if staked != denom {
        return Err(refusal(&format!(
            "this chain stakes {staked}, not {denom}; remove [bond] from the file"
        )));
    }
    Ok(chain.bonded_validators().await?.into_keys().collect())
}

/// Divides `total` equally. The first validators get the units that are left over.
pub(super) fn shares(
    total: Uint128,
    validators: &[String],
    bonded: &[String],
) -> Result<Vec<(String, Uint128)>> {
    if !(1..=MAX_VALIDATORS).contains(&validators.len()) {
        return Err(refusal(&format!("list 1 to {MAX_VALIDATORS} validators, not {}", validators.len())));
    }
    let count = u128::try_from(validators.len()).unwrap_or(u128::MAX);
    let (each, remainder) = (total.u128() / count, total.u128() % count);
    if each == 0 {
        return Err(refusal(&format!("{total} units are too few for {count} validators")));
    }
    let (mut seen, mut shares) = (BTreeSet::new(), vec![]);
    for (index, validator) in (0..).zip(validators) {
        if !bonded.contains(validator) {
            return Err(refusal(&format!("{validator:?} is not the operator address of a bonded validator")));
        }
        if !seen.insert(validator) {
            return Err(refusal(&format!("{validator} appears twice")));
        }
        shares.push((validator.clone(), Uint128::new(if index < remainder { each + 1 } else { each })));
    }
    Ok(shares)
}

pub(super) fn refusal(why: &str) -> Error {
    Error::Config(format!("bond: {why}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn divided(total: u128, validators: &str) -> Result<Vec<u128>> {
        let list = |text: &str| text.split_whitespace().map(String::from).collect::<Vec<_>>();
        let shares = shares(total.into(), &list(validators), &list("a b c d"))?;
        Ok(shares.into_iter().map(|(_, share)| share.u128()).collect())
    }

    #[test]
    fn every_unit_is_staked() {
        assert_eq!(divided(11, "a b c").unwrap(), [4, 4, 3]);
        assert_eq!(divided(u128::MAX, "d").unwrap(), [u128::MAX]);
    }

    #[test]
    fn wrong_lists_are_refused() {
        for (validators, reason) in [("", "not 0"), ("a a", "twice"), ("a e", "\"e\""), ("a b c", "too few")]
        {
            assert!(divided(2, validators).unwrap_err().to_string().contains(reason), "{validators}");
        }
    }
}
