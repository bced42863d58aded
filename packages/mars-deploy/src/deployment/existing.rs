//! Finds the existing contracts of a deployment, even if its file has changed since.

use std::collections::BTreeMap;

use mars_client::chain::Chain;
use mars_client::proto::cosmwasm::wasm::v1::ContractInfo;
use mars_client::{Error, Kind, Mars, Result};

use super::file::ContractSpec;
use super::unless_unsupported;

/// A contract on the chain.
#[derive(Debug, Clone)]
pub(super) struct Existing {
    pub address: String,
    pub info: ContractInfo,
}

/// Finds the contract of each spec: the one in the network file, otherwise the one at its predicted address.
/// If nothing is found, the network file may have been lost, so the deployer's contracts are matched by their
/// labels.
pub(super) async fn find(
    mars: &Mars,
    specs: &[ContractSpec],
    predicted: &[&str],
    deployer: &str,
) -> Result<Vec<Option<Existing>>> {
    let mut found = Vec::with_capacity(specs.len());
    for (spec, predicted) in specs.iter().zip(predicted) {
        let listed = match mars.network().mars.contracts.get(&spec.name) {
            Some(contract) => at(mars.chain(), &contract.address).await?,
            None => None,
        };
        found.push(match listed {
            Some(existing) => Some(existing),
            None => at(mars.chain(), predicted).await?,
        });
    }
    if found.iter().all(Option::is_none) {
        return by_labels(specs, created_by(mars.chain(), deployer).await?);
    }
    Ok(found)
}

/// Finds the contract at each address.
pub(super) async fn at_each(chain: &Chain, addresses: &[&str]) -> Result<Vec<Option<Existing>>> {
    let mut found = Vec::with_capacity(addresses.len());
    for address in addresses {
        found.push(at(chain, address).await?);
    }
    Ok(found)
}

/// Finds the contract at an address.
pub(super) async fn at(chain: &Chain, address: &str) -> Result<Option<Existing>> {
    match chain.contract_info(address).await {
        Ok(info) => Ok(Some(Existing { address: address.into(), info })),
        Err(error) if error.kind() == Kind::NotFound => Ok(None),
        Err(error) => Err(error),
    }
}

async fn created_by(chain: &Chain, deployer: &str) -> Result<Vec<Existing>> {
    // Old chains do not support this query.
    let addresses = unless_unsupported(chain.contracts_by_creator(deployer).await)?.unwrap_or_default();
    let mut created = Vec::with_capacity(addresses.len());
    for address in addresses {
        created.extend(at(chain, &address).await?);
    }
    Ok(created)
}

fn by_labels(specs: &[ContractSpec], created: Vec<Existing>) -> Result<Vec<Option<Existing>>> {
    let mut by_label: BTreeMap<String, Vec<Existing>> = BTreeMap::new();
    for existing in created {
        by_label.entry(existing.info.label.clone()).or_default().push(existing);
    }
    let find = |spec: &ContractSpec| match by_label.get(&spec.label).map(Vec::as_slice) {
        None | Some([]) => Ok(None),
        Some([existing]) => Ok(Some(existing.clone())),
        Some(several) => {
            let addresses: Vec<&str> = several.iter().map(|existing| existing.address.as_str()).collect();
            Err(Error::Config(format!(
                "the deployer has instantiated {} contracts with the label {:?}: {}; add the right one to the network file under mars.contracts.{}, or deploy new contracts",
                several.len(),
                spec.label,
                addresses.join(", "),
                spec.name
            )))
        }
    };
    specs.iter().map(find).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn spec(name: &str, label: &str) -> ContractSpec {
        let (name, label) = (name.into(), label.into());
        ContractSpec {
            name,
            label,
            wasm: "x.wasm".into(),
            admin: None,
            token: None,
            init: serde_json::json!({}),
        }
    }

    fn created(address: &str, label: &str) -> Existing {
        Existing { address: address.into(), info: ContractInfo { label: label.into(), ..Default::default() } }
    }

    #[test]
    fn contracts_are_found_by_label_without_a_network_file() {
        let specs = [spec("usdm", "USD Mars"), spec("xms", "Mars"), spec("new", "New")];
        let one_each =
            vec![created("mars1a", "Mars"), created("mars1b", "USD Mars"), created("mars1c", "else")];
        let found = by_labels(&specs, one_each.clone()).unwrap();
        let addresses: Vec<_> =
            found.iter().map(|found| found.as_ref().map(|f| f.address.as_str())).collect();
        assert_eq!(addresses, [Some("mars1b"), Some("mars1a"), None]);
        let twice = [one_each, vec![created("mars1d", "Mars")]].concat();
        let refused = by_labels(&specs, twice).unwrap_err().to_string();
        assert!(refused.contains("mars1a, mars1d") && refused.contains("mars.contracts.xms"), "{refused}");
    }
}
