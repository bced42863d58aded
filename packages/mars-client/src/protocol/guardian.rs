//! The contracts that have a guardian.

use cosmwasm_std::WasmMsg;
use mars_types::GuardianUnchecked;
use mars_types::governance::{QueryMsg, WeightResponse};
use serde::Deserialize;
use serde_json::json;

use crate::Result;
use crate::chain::Chain;

/// Their names in a network file. Those in which a hostile guardian can veto, or keep stopping the protocol, come
/// first.
pub fn contracts() -> impl Iterator<Item = &'static str> {
    [
        "governance",
        "treasury",
        "oracle",
        "swap",
        "fixed-income",
        "bridge",
        "staking",
        "payments",
        "incentives",
        "collector",
        "hyperlane",
        "membership",
        "airdrop",
        "genesis",
        "sale",
    ]
    .into_iter()
}

/// Whether the DAO can replace this contract's guardian beyond a veto, which it can once it has registered the
/// contract. A single message without that privilege lets the old guardian veto the whole proposal.
pub async fn is_replaced_beyond_veto(chain: &Chain, dao: &str, contract: &str) -> Result<bool> {
    let msg = json!({"set_guardian": {}}).to_string().into_bytes().into();
    let messages = vec![WasmMsg::Execute { contract_addr: contract.into(), msg, funds: vec![] }.into()];
    Ok(chain.smart::<WeightResponse>(dao, &QueryMsg::Weight { messages }).await?.beyond_veto)
}

/// The guardian of the contract at this address.
pub async fn query(chain: &Chain, contract: &str) -> Result<Option<GuardianUnchecked>> {
    #[derive(Deserialize)]
    struct Config {
        guardian: Option<GuardianUnchecked>,
    }
    Ok(chain.smart::<Config>(contract, &json!({"config": {}})).await?.guardian)
}

#[cfg(test)]
mod tests {
    use mars_types::Contract::{self, Delegator, Gateway, Lp, Outbox, Usdm, Vesting, Xms};

    #[test]
    fn no_contract_is_forgotten() {
        for contract in Contract::ALL {
            let has_none = matches!(contract, Usdm | Xms | Lp | Vesting | Gateway | Outbox | Delegator);
            assert_ne!(super::contracts().any(|name| name == contract.info().key), has_none, "{contract:?}");
        }
    }
}
