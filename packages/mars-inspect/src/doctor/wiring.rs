//! Checks that the contracts refer to each other as the network file lists them.

use futures_util::future::join_all;
use mars_client::network::names::{COLLECTOR, INCENTIVES};
use mars_client::{Error, Mars};
use serde_json::{Map, Value, json};

use super::Checkup;
use super::code::Deployed;

impl Checkup {
    /// Only a warning, because the DAO may have replaced a contract that the file still lists.
    pub(super) async fn wiring(&mut self, mars: &Mars, deployed: &[Deployed<'_>]) {
        let (query, mut strays) = (json!({"config": {}}), vec![]);
        let configs =
            join_all(deployed.iter().map(|it| mars.chain().smart(&it.listed.address, &query))).await;
        for (Deployed { name, .. }, config) in deployed.iter().zip(configs) {
            let config: Map<String, Value> = match config {
                Ok(config) => config,
                // Tokens have no configuration.
                Err(Error::Rejected(refused)) if refused.does_not_know(&query) => continue,
                Err(error) => {
                    self.record(format!("links of {name}"), Err(error.to_string()));
                    continue;
                }
            };
            for (field, value) in &config {
                let expected = match field.as_str() {
                    "fee_collector" => COLLECTOR,
                    "farm" => INCENTIVES,
                    other => other,
                };
                if let (Ok(contract), Some(found)) = (mars.network().contract(expected), value.as_str())
                    && contract.address != found
                {
                    strays.push(format!(
                        "the {field} of {name} is {}, not the {expected} contract",
                        mars.name(found)
                    ));
                }
            }
        }
        if !strays.is_empty() {
            self.record_warning("links between contracts", strays.join("; "));
        }
    }
}
