//! The contracts that have a guardian. There are more of them than one proposal can change.

use mars_types::GuardianUnchecked;
use mars_types::governance::MAX_MESSAGES;
use serde::Deserialize;
use serde_json::json;

use crate::Result;
use crate::chain::Chain;

/// Where a hostile guardian can veto, or keep stopping the protocol. One proposal replaces it in all of them.
pub const ESSENTIAL: [&str; MAX_MESSAGES] = [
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
];
/// Hyperlane is for chains with coins, which need no bridge, so it takes that place in the first proposal.
const OTHERS: [&str; 5] = ["hyperlane", "membership", "airdrop", "genesis", "sale"];

/// Their names in a network file, the most important first.
pub fn contracts() -> impl Iterator<Item = &'static str> {
    ESSENTIAL.into_iter().chain(OTHERS)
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
