//! Contracts that are older than this client, because a DAO upgrades long after its users do.

use mars_types::Contract;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::chain::Chain;
use crate::{Error, Refused, Result};

/// Where cw2 stores the name and version of a contract.
const CONTRACT_INFO: &[u8] = b"contract_info";

/// The name of a message or a query, like `mint` for `{"mint": {…}}`.
pub fn name_of(message: &Value) -> Option<&str> {
    message.as_object()?.keys().next().map(String::as_str)
}

impl Refused {
    /// Whether a contract has no message or query with the name of this one.
    pub fn does_not_know(&self, message: &Value) -> bool {
        name_of(message).is_some_and(|name| self.log.contains(&format!("unknown variant `{name}`")))
    }
}

impl Chain {
    /// Like [`Chain::smart`], but returns none if the contract does not have the query.
    pub async fn smart_if_known<T: DeserializeOwned>(
        &self,
        contract: &str,
        query: &impl Serialize,
    ) -> Result<Option<T>> {
        match self.smart(contract, query).await {
            Err(Error::Rejected(refused))
                if serde_json::to_value(query).is_ok_and(|query| refused.does_not_know(&query)) =>
            {
                Ok(None)
            }
            response => response.map(Some),
        }
    }

    /// The version that a contract stores under the cw2 standard, if it does.
    pub async fn contract_version(&self, contract: &str) -> Result<Option<String>> {
        #[derive(Deserialize)]
        struct Info {
            version: String,
        }
        let info = self.raw(contract, CONTRACT_INFO).await?;
        Ok(serde_json::from_slice::<Info>(&info).ok().map(|info| info.version))
    }

    /// Whether the contract at an address stores the cw2 name of this one. Any contract can.
    pub(crate) async fn claims_to_be(&self, address: &str, contract: Contract) -> Result<bool> {
        let info: Value =
            serde_json::from_slice(&self.raw(address, CONTRACT_INFO).await?).unwrap_or_default();
        Ok(info.get("contract").is_some_and(|name| name == contract.info().name))
    }

    /// Whether a contract is from before a release, like `[0, 17, 0]`. One without a version is not.
    pub async fn predates(&self, contract: &str, release: [u32; 3]) -> Result<bool> {
        Ok(self.contract_version(contract).await?.is_some_and(|version| {
            version.split(['.', '-', '+']).map_while(|number| number.parse::<u32>().ok()).lt(release)
        }))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn an_unknown_value_is_not_an_unknown_message() {
        let log =
            "Error parsing into type ExecuteMsg: unknown variant `gateway`, expected `swap` or `oracle`";
        let refused = Refused { codespace: "wasm".into(), code: 5, log: log.into() };
        assert!(refused.does_not_know(&json!({"gateway": {}})));
        assert!(!refused.does_not_know(&json!({"update_contracts": {"role": "gateway"}})));
        assert!(!refused.does_not_know(&json!({"swap": {}})));
    }
}
