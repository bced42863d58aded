//! Rejects a chain on which the contracts cannot work, before anything is spent.

use mars_client::chain::Chain;
use mars_client::proto::cosmos::base::tendermint::v1beta1::{
    GetNodeInfoRequest, GetNodeInfoResponse, Module,
};
use mars_client::proto::cosmwasm::wasm::v1::{
    AccessType, QueryBuildAddressRequest, QueryBuildAddressResponse, QueryParamsRequest, QueryParamsResponse,
};
use mars_client::{AccountId, Error, Result};
use mars_types::Contract;

use super::file::ContractSpec;
use super::unless_unsupported;

/// The length of the addresses that deployments, the swap contract and the gateway predict.
const ADDRESS_BYTES: usize = 32;

/// Major and minor version of CosmWasm.
type Version = (u32, u32);

/// Checks the chain for these new contracts. Returns warnings for checks that the node does not support.
pub(super) async fn check(chain: &Chain, deployer: &str, new: &[&ContractSpec]) -> Result<Vec<String>> {
    let mut warnings = vec![];
    if new.is_empty() {
        return Ok(warnings);
    }
    match cosmwasm_version(&modules(chain).await?) {
        Some(version) => check_version(version, new)?,
        None => warnings.push("the node does not report its CosmWasm version, so it was not checked".into()),
    }
    match sample_address(chain, deployer).await? {
        Some(address) => check_address(&address)?,
        None => warnings
            .push("the node cannot predict contract addresses, so their length was not checked".into()),
    }
    Ok(warnings)
}

/// Checks that contracts will be allowed to instantiate the code `name`, if the deployer stores it.
pub(super) async fn check_open_instantiation(chain: &Chain, name: &str) -> Result<()> {
    let response: Option<QueryParamsResponse> =
        unless_unsupported(chain.query("/cosmwasm.wasm.v1.Query/Params", &QueryParamsRequest {}).await)?;
    match response.and_then(|response| response.params).map(|params| params.instantiate_default_permission())
    {
        Some(AccessType::Nobody | AccessType::AnyOfAddresses) => Err(Error::Config(format!(
            "contracts must be able to instantiate the code {name}, but this chain restricts who can instantiate new \
             codes; ask it to store the code with permission for everybody; nothing was sent"
        ))),
        _ => Ok(()),
    }
}

/// The Go modules of the node's binary.
async fn modules(chain: &Chain) -> Result<Vec<Module>> {
    let path = "/cosmos.base.tendermint.v1beta1.Service/GetNodeInfo";
    let info: Option<GetNodeInfoResponse> =
        unless_unsupported(chain.query(path, &GetNodeInfoRequest {}).await)?;
    Ok(info.and_then(|info| info.application_version).map(|program| program.build_deps).unwrap_or_default())
}

/// The newest wasmvm, because a chain may link an older one for its light clients.
fn cosmwasm_version(modules: &[Module]) -> Option<Version> {
    let version = |module: &Module| {
        let mut numbers = module.version.trim_start_matches('v').split('.').map(|number| number.parse().ok());
        Some((numbers.next()??, numbers.next()??))
    };
    modules
        .iter()
        .filter(|module| module.path.split('/').any(|part| part == "wasmvm"))
        .filter_map(version)
        .max()
}

/// The minimum CosmWasm version for features that capabilities do not cover. An older chain would store it,
/// and fail only when it runs.
fn required_version(contract: Contract) -> Option<(Version, &'static str)> {
    match contract {
        Contract::Bridge | Contract::Membership => Some(((2, 0), "payloads of submessages")),
        Contract::Gateway => Some(((2, 1), "IBC callbacks")),
        _ => None,
    }
}

fn check_version(found: Version, new: &[&ContractSpec]) -> Result<()> {
    let needs = new.iter().filter_map(|spec| Some((required_version(spec.kind()?)?, &spec.name)));
    match needs.max() {
        Some(((needed, feature), name)) if found < needed => Err(Error::Config(format!(
            "the chain runs CosmWasm {}.{}, but {name} needs {}.{} for {feature}; nothing was sent",
            found.0, found.1, needed.0, needed.1
        ))),
        _ => Ok(()),
    }
}

/// An address that the chain would give to a contract of the deployer.
async fn sample_address(chain: &Chain, deployer: &str) -> Result<Option<String>> {
    let request = QueryBuildAddressRequest {
        code_hash: hex::encode([1; 32]),
        creator_address: deployer.into(),
        salt: hex::encode([1]),
        init_args: vec![],
    };
    let response: Option<QueryBuildAddressResponse> =
        unless_unsupported(chain.query("/cosmwasm.wasm.v1.Query/BuildAddress", &request).await)?;
    Ok(response.map(|response| response.address))
}

fn check_address(address: &str) -> Result<()> {
    let found = match address.parse::<AccountId>().map(|address| address.to_bytes().len()) {
        Ok(ADDRESS_BYTES) => return Ok(()),
        Ok(bytes) => format!("have {bytes} bytes"),
        Err(_) => format!("look like {address:?}"),
    };
    Err(Error::Config(format!(
        "contract addresses of this chain {found}, but the protocol predicts addresses of {ADDRESS_BYTES} bytes and \
         cannot work there; nothing was sent"
    )))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::deployment::shipped;

    #[test]
    fn the_version_is_that_of_the_newest_wasmvm() {
        let modules = [("wasmd", "v0.53.3"), ("wasmvm", "v1.5.5"), ("wasmvm/v2", "v2.10.4-fork.1")].map(
            |(name, version)| Module {
                path: format!("github.com/CosmWasm/{name}"),
                version: version.into(),
                sum: String::new(),
            },
        );
        let found = [1, 2, 3].map(|count| cosmwasm_version(&modules[..count]));
        assert_eq!(found, [None, Some((1, 5)), Some((2, 10))]);
    }

    #[test]
    fn only_the_contracts_of_the_file_decide_the_version() {
        let file = shipped::local();
        let mut new: Vec<&ContractSpec> = file.contracts.iter().collect();
        assert!(check_version((2, 1), &new).is_ok());
        assert!(check_version((2, 0), &new).unwrap_err().to_string().contains("2.0, but gateway needs 2.1"));
        new.retain(|spec| spec.name != "gateway");
        assert!(check_version((2, 0), &new).is_ok());
        assert!(check_version((1, 5), &new).unwrap_err().to_string().contains("membership needs 2.0"));
    }

    #[test]
    fn short_contract_addresses_are_refused() {
        let check = |bytes: &[u8]| check_address(AccountId::new("inj", bytes).unwrap().as_ref());
        assert!(check(&[7; 32]).is_ok());
        assert!(check(&[7; 20]).unwrap_err().to_string().contains("have 20 bytes"));
    }
}
