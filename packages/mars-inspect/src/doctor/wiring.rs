//! Checks that the contracts refer to each other as the network file lists them.

use mars_client::Mars;
use mars_client::network::names::{COLLECTOR, INCENTIVES};
use serde_json::{Map, Value, json};

use super::Checkup;
use super::code::Deployed;

impl Checkup {
    /// Only a warning, because the DAO may have replaced a contract that the file still lists.
    pub(super) async fn wiring(&mut self, mars: &Mars, deployed: &[Deployed<'_>]) {
        let mut strays = vec![];
        for Deployed { name, listed, .. } in deployed {
            // Tokens have no configuration.
            let config: Map<String, Value> =
                mars.chain().smart(&listed.address, &json!({"config": {}})).await.unwrap_or_default();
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
