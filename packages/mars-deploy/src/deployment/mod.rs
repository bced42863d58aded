//! Deploys the protocol as described in a file.
//!
//! A [`Deployment`] lists contracts and their settings. [`Deployment::plan`] compares it with the chain.
//! Missing contracts are created, so an interrupted deployment is completed by the next run, and a further
//! run changes nothing. Differences are corrected if the deployer has the right to, otherwise they are left
//! for a proposal of the MarsDAO.
//!
//! Addresses are derived from deployer, code and salt, so they are known in advance and contracts can refer
//! to each other in any order. The salt commits to the code and message of every contract, so new contracts
//! for a changed file are always a complete new set that is never mixed with old ones.
//! [`Deployment::plan_new_contracts`] creates such a set; otherwise existing contracts are kept.

mod bond;
mod changes;
mod check;
mod coins;
mod difference;
mod existing;
mod file;
mod funds;
mod load;
mod params;
mod placeholder;
mod plan;
mod planner;
mod record;
mod requirements;
mod resolved;
mod safety;
mod setup;
#[cfg(test)]
mod shipped;
#[cfg(test)]
mod stored;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use mars_client::io::substitution::{substitute, substitute_all};
use mars_client::proto::cosmwasm::wasm::v1::{AccessConfig, AccessType, CodeInfoResponse};
use mars_client::tx::wasm;
use mars_client::{AccountId, Error, Kind, Mars, Result};
use sha2::{Digest, Sha256};

pub use file::{
    AssetSpec, BondSpec, CodeSpec, ContractSpec, Deployment, FarmSpec, PoolSpec, PositionSpec,
    ReserveLimitsSpec, RewardsSpec, RouteSpec, SourceSpec, TokenSpec,
};
pub use plan::{ApplyOptions, Event, Plan, Step, Transaction, Upload};
pub use safety::{MIN_FEEDERS, allows_test_keys, is_for_tests};

use plan::PlannedContract;

/// Resolves the name of an account.
pub type Accounts<'a> = dyn Fn(&str) -> Result<String> + Sync + 'a;

impl Deployment {
    /// Compares the file with the chain, without changing anything.
    pub async fn plan(&self, mars: &Mars, accounts: &Accounts<'_>) -> Result<Plan> {
        planner::plan(self, mars, accounts, false).await
    }

    /// Like [`Deployment::plan`], but plans new contracts if the file has changed since the existing ones
    /// were created, regardless of their funds.
    pub async fn plan_new_contracts(&self, mars: &Mars, accounts: &Accounts<'_>) -> Result<Plan> {
        planner::plan(self, mars, accounts, true).await
    }

    fn load_codes(&self) -> Result<Vec<CompiledCode>> {
        self.contracts.iter().map(|contract| self.load_code(&contract.name, &contract.wasm)).collect()
    }

    fn load_code(&self, name: &str, file: &Path) -> Result<CompiledCode> {
        let path = self.artifacts.join(file);
        let wasm = fs::read(&path).map_err(|e| {
            Error::Config(format!(
                "contract {name}: {}: {e}; build it with scripts/build-wasm",
                path.display()
            ))
        })?;
        Ok(CompiledCode { checksum: hex::encode(wasm::checksum(&wasm)), wasm })
    }

    /// Predicts the address of every contract.
    fn plan_contracts(
        &self,
        codes: &[CompiledCode],
        deployer: &str,
        accounts: &Accounts<'_>,
    ) -> Result<Vec<PlannedContract>> {
        let creator: AccountId = deployer
            .parse()
            .map_err(|e| Error::Config(format!("deployer {deployer:?} is not a valid address: {e}")))?;
        let names: BTreeSet<&str> = self.contracts.iter().map(|contract| contract.name.as_str()).collect();
        // The salt commits to addresses of accounts, but to names of contracts, because their addresses
        // depend on the salt.
        let accounts_only = |name: &str| {
            let by_name = names.contains(name) || placeholder::is_late(name);
            if by_name { Ok(format!("${{{name}}}")) } else { accounts(name) }
        };
        let mut set = Sha256::new();
        commit(&mut set, self.salt.as_bytes());
        for spec in &self.codes {
            commit(&mut set, spec.name.as_bytes());
            commit(&mut set, self.load_code(&spec.name, &spec.wasm)?.checksum.as_bytes());
        }
        for (contract, code) in self.contracts.iter().zip(codes) {
            commit(&mut set, contract.name.as_bytes());
            commit(&mut set, code.checksum.as_bytes());
            commit(&mut set, substitute_all(&contract.init, &accounts_only)?.to_string().as_bytes());
        }
        let set = set.finalize();
        let mut planned = Vec::new();
        for (contract, code) in self.contracts.iter().zip(codes) {
            let mut salt = Sha256::new();
            commit(&mut salt, &set);
            commit(&mut salt, contract.name.as_bytes());
            let salt = salt.finalize().to_vec();
            let checksum = wasm::checksum(&code.wasm);
            let address = wasm::predict_address(&checksum, &creator, &salt)?.to_string();
            let (name, checksum) = (contract.name.clone(), code.checksum.clone());
            planned.push(PlannedContract { name, address, salt, checksum, code_id: None });
        }
        Ok(planned)
    }
}

/// A compiled contract.
struct CompiledCode {
    checksum: String,
    wasm: Vec<u8>,
}

/// Adds the length too, so that different lists never give the same bytes.
fn commit(hash: &mut Sha256, part: &[u8]) {
    hash.update(part.len().to_le_bytes());
    hash.update(part);
}

/// Code ids by checksum, the oldest first. Anyone can store the same code and restrict its instantiation, so
/// codes of others only count if everybody can instantiate them.
fn usable_codes(codes: Vec<CodeInfoResponse>, deployer: &str) -> BTreeMap<String, u64> {
    let mut ids = BTreeMap::new();
    let is_usable = |code: &CodeInfoResponse| {
        let access = code.instantiate_permission.as_ref().map(AccessConfig::permission);
        code.creator == deployer || access == Some(AccessType::Everybody)
    };
    for code in codes.into_iter().filter(is_usable) {
        ids.entry(hex::encode(&code.data_hash)).or_insert(code.code_id);
    }
    ids
}

/// The response to a query, or none if the chain does not have that query.
fn unless_unsupported<T>(response: Result<T>) -> Result<Option<T>> {
    match response {
        Err(error) if matches!(error.kind(), Kind::Rejected | Kind::NotFound) => Ok(None),
        response => response.map(Some),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    const FILE: &str = r#"
        deployer = "deployer"
        salt = "one"
        artifacts = "wasm"
        reserve = "5XMS"

        [[contracts]]
        name = "usdm"
        wasm = "token.wasm"
        label = "USD Mars"
        admin = "${deployer}"
        token = { symbol = "USDM", name = "USD Mars", decimals = 6 }
        init = { minter = "${treasury}" }

        [[contracts]]
        name = "treasury"
        wasm = "treasury.wasm"
        label = "Treasury"
        init = { usdm = "${usdm}", owner = "${deployer}", params = { list = [1, "${usdm}"] } }
    "#;

    fn accounts(name: &str) -> Result<String> {
        match name {
            "deployer" => Ok("mars1q6e7c2lzc5fc6xp9fc98lws9gjaxrdkanftlfe".into()),
            other => Err(Error::Config(format!("no key {other:?}"))),
        }
    }

    /// The addresses for a deployment file and these two contracts.
    fn deployment(text: &str, token: &[u8], treasury: &[u8]) -> Result<Vec<PlannedContract>> {
        let folder = tempfile::tempdir().unwrap();
        fs::create_dir(folder.path().join("wasm")).unwrap();
        fs::write(folder.path().join("wasm/token.wasm"), token).unwrap();
        fs::write(folder.path().join("wasm/treasury.wasm"), treasury).unwrap();
        fs::write(folder.path().join("file.toml"), text).unwrap();
        let deployment = Deployment::load(&folder.path().join("file.toml"))?;
        deployment.plan_contracts(&deployment.load_codes()?, &accounts("deployer")?, &accounts)
    }

    fn addresses(text: &str, token: &[u8], treasury: &[u8]) -> Vec<String> {
        deployment(text, token, treasury).unwrap().into_iter().map(|contract| contract.address).collect()
    }

    #[test]
    fn addresses_are_deterministic() {
        let once = addresses(FILE, b"a", b"b");
        assert_eq!(once, addresses(FILE, b"a", b"b"));
        assert_ne!(once[0], once[1]);
        assert!(once[0].starts_with("mars1") && once[0].len() == 63);
    }

    /// Otherwise a new treasury could be combined with the old USDM.
    #[test]
    fn any_change_gives_all_contracts_new_addresses() {
        let before = addresses(FILE, b"a", b"b");
        for after in [
            addresses(FILE, b"a", b"changed code"),
            addresses(&FILE.replace("\"one\"", "\"two\""), b"a", b"b"),
            addresses(&FILE.replace("list = [1,", "list = [2,"), b"a", b"b"),
        ] {
            assert_ne!(before[0], after[0], "usdm");
            assert_ne!(before[1], after[1], "treasury");
        }
    }

    #[test]
    fn restricted_codes_of_others_are_not_used() {
        let stored = |code_id, creator: &str, permission: AccessType| CodeInfoResponse {
            code_id,
            creator: creator.into(),
            data_hash: vec![7],
            instantiate_permission: Some(AccessConfig { permission: permission.into(), addresses: vec![] }),
        };
        let locked = stored(1, "mars1stranger", AccessType::Nobody);
        let found = |codes: &[&CodeInfoResponse]| {
            usable_codes(codes.iter().copied().cloned().collect(), "mars1deployer").get("07").copied()
        };
        assert_eq!(found(&[&locked]), None);
        let own = stored(2, "mars1deployer", AccessType::AnyOfAddresses);
        let is_usable = stored(3, "mars1stranger", AccessType::Everybody);
        assert_eq!(found(&[&locked, &own, &is_usable]), Some(2));
        assert_eq!(found(&[&locked, &is_usable]), Some(3));
    }

    #[test]
    fn names_are_replaced_in_all_strings() {
        let resolve = |name: &str| Ok(format!("<{name}>"));
        let message = json!({"a": "${usdm}", "b": ["x${y}z${y}", 1, null], "c": {"d": "$ {no}"}});
        let expected = json!({"a": "<usdm>", "b": ["x<y>z<y>", 1, null], "c": {"d": "$ {no}"}});
        assert_eq!(substitute_all(&message, &resolve).unwrap(), expected);
        assert!(substitute("${open", &resolve).is_err());
    }

    #[test]
    fn errors_name_the_mistake() {
        let refused = |text: &str| deployment(text, b"a", b"b").map(|_| ()).unwrap_err().to_string();
        assert!(refused(&FILE.replace("salt", "slat")).contains("slat"));
        assert!(refused(&FILE.replace("\"treasury\"", "\"usdm\"")).contains("appears twice"));
        assert!(refused(&FILE.replace("${deployer}\", params", "${nobody}\", params")).contains("nobody"));
        assert!(refused(&FILE.replace("token.wasm", "gone.wasm")).contains("gone.wasm"));
    }
}
