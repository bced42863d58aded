//! Checks that the contracts exist and run the code that the network file lists, in a version that marsd supports.

use futures_util::future::join_all;
use mars_client::chain::Chain;
use mars_client::network::Contract;
use mars_client::proto::cosmos::base::query::v1beta1::PageRequest;
use mars_client::proto::cosmwasm::wasm::v1::{ContractInfo, QueryCodesRequest, QueryCodesResponse};
use mars_client::protocol::older;
use mars_client::{Error, Kind, Mars};
use mars_deploy::releases::{Released, VERSION};

use super::{Checkup, contracts};

/// A contract of the network file that exists on the chain.
pub struct Deployed<'a> {
    pub name: &'a str,
    pub listed: &'a Contract,
    pub info: ContractInfo,
}

impl Checkup {
    pub(super) async fn contracts<'a>(&mut self, mars: &'a Mars) -> Vec<Deployed<'a>> {
        let (names, mut deployed) = (contracts(mars.network()), vec![]);
        let found = join_all(names.iter().map(|name| Deployed::find(mars, name))).await;
        for (name, found) in names.into_iter().zip(found) {
            self.record(
                format!("contract {name}"),
                found.as_ref().map_err(String::clone).and_then(Deployed::code_id),
            );
            deployed.extend(found);
        }
        deployed
    }

    pub(super) async fn versions(&mut self, chain: &Chain, deployed: &[Deployed<'_>]) {
        if deployed.is_empty() {
            return;
        }
        let contracts: Vec<_> = deployed.iter().map(|it| (it.name, it.listed.address.as_str())).collect();
        let found = match older::unsupported(chain, &contracts).await {
            Ok(None) => Ok(format!("{} or later", older::OLDEST_SUPPORTED)),
            Ok(Some(problem)) => Err(problem),
            Err(error) => Err(error.to_string()),
        };
        self.record("versions", found);
    }

    /// Code from another release is reported but is not a problem, because the DAO upgrades contracts.
    pub(super) async fn checksums(&mut self, chain: &Chain, deployed: &[Deployed<'_>]) {
        if deployed.is_empty() {
            return;
        }
        let (mut problems, mut unknown) = (vec![], vec![]);
        let checksums = join_all(deployed.iter().map(|it| checksum(chain, it.info.code_id))).await;
        for (Deployed { name, listed, .. }, checksum) in deployed.iter().zip(checksums) {
            match checksum {
                Err(error) => problems.push(format!("{name}: {error}")),
                Ok(found) if !found.eq_ignore_ascii_case(&listed.checksum) => {
                    problems.push(format!("{name} has {found}, the network file says {}", listed.checksum));
                }
                Ok(found) if !is_of_this_release(name, &found) => unknown.push(*name),
                Ok(_) => {}
            }
        }
        let fine = match unknown.is_empty() {
            true => "as in the network file and in this release of marsd".into(),
            false => {
                format!("as in the network file; not from this release of marsd: {}", unknown.join(", "))
            }
        };
        self.record_all("checksums", &problems, fine);
    }
}

impl<'a> Deployed<'a> {
    async fn find(mars: &'a Mars, name: &'a str) -> Result<Self, String> {
        let listed = mars.network().contract(name).map_err(|error| error.to_string())?;
        match mars.chain().contract_info(&listed.address).await {
            Ok(info) => Ok(Self { name, listed, info }),
            Err(error) if error.kind() == Kind::NotFound => {
                Err(format!("there is no contract at {}", listed.address))
            }
            Err(error) => Err(error.to_string()),
        }
    }

    fn code_id(&self) -> Result<String, String> {
        let Self { listed, info, .. } = self;
        match info.code_id == listed.code_id {
            true => Ok(listed.address.clone()),
            false => Err(format!(
                "{} runs code {}, the network file says {}; after an upgrade, run marsd network update",
                listed.address, info.code_id, listed.code_id
            )),
        }
    }
}

/// Reads one entry of the list of codes, because the query for a single code returns its whole wasm.
async fn checksum(chain: &Chain, code_id: u64) -> Result<String, Error> {
    let pagination = Some(PageRequest { key: code_id.to_be_bytes().into(), limit: 1, ..Default::default() });
    let page: QueryCodesResponse =
        chain.query("/cosmwasm.wasm.v1.Query/Codes", &QueryCodesRequest { pagination }).await?;
    let code = page.code_infos.into_iter().find(|code| code.code_id == code_id);
    code.map(|code| hex::encode(code.data_hash)).ok_or_else(|| Error::NotFound(format!("no code {code_id}")))
}

fn is_of_this_release(name: &str, checksum: &str) -> bool {
    Released::find(checksum).is_some_and(|released| {
        released.version == VERSION
            && mars_types::Contract::from_key(name).is_some_and(|contract| released.is(contract))
    })
}
