//! Finds delegators, of which the MarsDAO can create more than the network file lists.

use mars_client::protocol::delegator;
use mars_types::Contract;

use super::Context;
use crate::failure::Failure;

impl Context {
    /// Resolves the name or the address of a delegator.
    pub async fn delegator(&self, name: &str) -> Result<String, Failure> {
        let network = self.network_file()?;
        let unknown =
            || Failure::usage(format!("{name:?} is not a delegator; see marsd query delegator list"));
        match (Contract::from_key(name), network.mars.contracts.get(name)) {
            (Some(Contract::Delegator), Some(listed)) => Ok(listed.address.clone()),
            (Some(Contract::Delegator), None) => {
                let all = delegator::all(self).await?;
                all.into_iter()
                    .find(|found| found.name == name)
                    .map(|found| found.address)
                    .ok_or_else(unknown)
            }
            (Some(_), _) => Err(unknown()),
            (None, _) => self.address(name),
        }
    }
}
