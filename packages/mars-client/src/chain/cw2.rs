//! The name and version that a contract stores under the cw2 standard.

use mars_types::Contract;
use serde::Deserialize;

use super::Chain;
use crate::Result;

#[derive(Deserialize)]
struct Info {
    contract: String,
    version: String,
}

impl Chain {
    /// None if the contract stores no version.
    pub async fn contract_version(&self, address: &str) -> Result<Option<String>> {
        Ok(self.cw2_info(address).await?.map(|info| info.version))
    }

    /// Whether the contract at an address stores the name of this one. Any contract can.
    pub(crate) async fn claims_to_be(&self, address: &str, contract: Contract) -> Result<bool> {
        Ok(self.cw2_info(address).await?.is_some_and(|info| info.contract == contract.info().name))
    }

    async fn cw2_info(&self, address: &str) -> Result<Option<Info>> {
        Ok(serde_json::from_slice(&self.raw(address, b"contract_info").await?).ok())
    }
}
