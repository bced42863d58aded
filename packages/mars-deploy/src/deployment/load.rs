//! Loads a deployment file together with the files that it extends.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use mars_client::interchain::erc20;
use mars_client::io::{document, text};
use mars_client::{Error, Result};
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

use super::file::Deployment;
use super::{bond, params, placeholder, substitute, substitute_all};

const WHAT: &str = "deployment file";
/// Limits the `extends` chain, which also catches cycles.
const MAX_EXTENDED: usize = 8;

type Fields = Map<String, Value>;

impl Deployment {
    /// Loads a deployment file and makes `artifacts` relative to its folder. A file with `extends` inherits
    /// unset fields from that file.
    pub fn load(path: &Path) -> Result<Self> {
        let text = text::read(WHAT, path)?;
        let own: Fields = document::parse(WHAT, path, &text)?;
        let (mut fields, folder) = inherit(path, own.clone(), 0)?;
        let wrong = |error: Error| text::file_error(WHAT, path, &error);
        let whole = Value::Object(fields.clone());
        placeholder::require_filled(&whole).map_err(wrong)?;
        erc20::check_all(&whole).map_err(|error| text::file_error(WHAT, path, &error))?;

        let edits = Edits::take(&mut fields).map_err(wrong)?;
        let mut deployment: Deployment = if fields == own {
            // Errors name the line.
            document::parse(WHAT, path, &text)?
        } else {
            serde_path_to_error::deserialize(Value::Object(fields))
                .map_err(|error| text::file_error(WHAT, path, &error))?
        };
        deployment.artifacts = folder.join(&deployment.artifacts);
        if deployment.bond.is_some() {
            bond::add_contract(&mut deployment).map_err(wrong)?;
        }
        edits.apply(&mut deployment).map_err(wrong)?;
        deployment.contracts.iter_mut().try_for_each(params::fill_defaults).map_err(wrong)?;
        let mut names = BTreeSet::new();
        if let Some(twice) = deployment.contracts.iter().find(|contract| !names.insert(&contract.name)) {
            return Err(text::file_error(WHAT, path, &format!("contract {:?} appears twice", twice.name)));
        }
        Ok(deployment)
    }
}

/// The file's fields merged over those that it inherits, and the folder of the base file.
fn inherit(path: &Path, mut own: Fields, depth: usize) -> Result<(Fields, PathBuf)> {
    let wrong = |error: Error| text::file_error(WHAT, path, &error);
    let folder = path.parent().unwrap_or(Path::new("."));
    let init = take(&mut own, "init").map_err(wrong)?;
    let (mut fields, folder) = match take::<PathBuf>(&mut own, "extends").map_err(wrong)? {
        None => (own, folder.into()),
        Some(_) if depth == MAX_EXTENDED => {
            let reason = format!("extends is circular, or spans more than {MAX_EXTENDED} files");
            return Err(text::file_error(WHAT, path, &reason));
        }
        Some(base) => {
            let base = folder.join(base);
            let (inherited, folder) = inherit(&base, document::load(WHAT, &base)?, depth + 1)?;
            (extended(inherited, own), folder)
        }
    };
    replace_init(&mut fields, init.unwrap_or_default()).map_err(wrong)?;
    Ok((fields, folder))
}

/// `base` with the values of `own`. Contracts and accounts replace those with the same name.
fn extended(mut base: Fields, own: Fields) -> Fields {
    for (name, value) in own {
        match (base.get_mut(&name), value) {
            (Some(Value::Array(known)), Value::Array(contracts)) if name == "contracts" => {
                for contract in contracts {
                    match known.iter_mut().find(|known| known.get("name") == contract.get("name")) {
                        Some(known) => *known = contract,
                        None => known.push(contract),
                    }
                }
            }
            (Some(Value::Object(known)), Value::Object(accounts)) if name == "accounts" => {
                known.extend(accounts);
            }
            (_, value) => {
                base.insert(name, value);
            }
        }
    }
    base
}

/// Replaces fields of instantiate messages, which are given by the name of their contract. Parameters are
/// replaced one by one.
fn replace_init(fields: &mut Fields, replacements: BTreeMap<String, Fields>) -> Result<()> {
    for (name, mut replacement) in replacements {
        let mut contracts = fields.get_mut("contracts").and_then(Value::as_array_mut).into_iter().flatten();
        let init = contracts
            .find(|contract| contract.get("name").and_then(Value::as_str) == Some(name.as_str()))
            .and_then(|contract| contract.get_mut("init")?.as_object_mut())
            .ok_or_else(|| Error::Config(format!("init.{name}: there is no contract {name:?}")))?;
        if let (Some(own), Some(inherited)) = (replacement.get_mut(params::FIELD), init.get(params::FIELD)) {
            params::fill(own, inherited);
        }
        init.extend(replacement);
    }
    Ok(())
}

fn take<T: DeserializeOwned>(fields: &mut Fields, name: &str) -> Result<Option<T>> {
    let value = fields.remove(name).map(serde_json::from_value).transpose();
    value.map_err(|error| Error::Config(format!("{name}: {error}")))
}

/// Settings that change a deployment in many places.
struct Edits {
    /// Contracts and codes to leave out.
    without: Vec<String>,
    /// Replaces the guardian of every contract that has one.
    guardian: Option<Value>,
    /// Addresses by name.
    accounts: BTreeMap<String, String>,
}

impl Edits {
    fn take(fields: &mut Fields) -> Result<Self> {
        Ok(Self {
            without: take(fields, "without")?.unwrap_or_default(),
            guardian: take(fields, "guardian")?,
            accounts: take(fields, "accounts")?.unwrap_or_default(),
        })
    }

    fn apply(&self, deployment: &mut Deployment) -> Result<()> {
        for name in &self.without {
            if !deployment.has_contract(name) && deployment.codes.iter().all(|code| code.name != *name) {
                return Err(Error::Config(format!("without: there is no contract or code {name:?}")));
            }
            deployment.remove(name);
        }
        if let Some(guardian) = &self.guardian {
            let messages = deployment.contracts.iter_mut().map(|contract| &mut contract.init);
            messages.filter_map(|init| init.get_mut("guardian")).for_each(|own| own.clone_from(guardian));
        }
        if self.accounts.is_empty() { Ok(()) } else { self.name_accounts(deployment) }
    }

    /// The address of an entry of `accounts`. Any other name is kept.
    fn account(&self, name: &str) -> String {
        self.accounts.get(name).cloned().unwrap_or_else(|| name.into())
    }

    /// Writes `${ADDRESS}` for `${NAME}`, so that the address is later checked like any other account.
    fn name_accounts(&self, deployment: &mut Deployment) -> Result<()> {
        for (name, address) in &self.accounts {
            if deployment.has_contract(name) {
                return Err(Error::Config(format!("{name:?} is both an account and a contract")));
            }
            if address.parse::<mars_client::AccountId>().is_err() {
                return Err(Error::Config(format!("accounts.{name} is {address:?}, not an address")));
            }
        }
        let renamed = |name: &str| Ok(format!("${{{}}}", self.account(name)));
        for contract in &mut deployment.contracts {
            contract.init = substitute_all(&contract.init, &renamed)?;
            contract.admin =
                contract.admin.as_deref().map(|admin| substitute(admin, &renamed)).transpose()?;
        }
        let feeders = deployment.sources.iter_mut().filter_map(|source| source.feeders.as_mut()).flatten();
        for name in feeders.chain([&mut deployment.deployer]).chain(&mut deployment.lp_recipient) {
            *name = self.account(name);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use serde_json::json;

    use super::*;
    use crate::deployment::shipped;

    #[test]
    fn a_file_extends_another() {
        let folder = tempfile::tempdir().unwrap();
        let write = |name: &str, text: &str| fs::write(folder.path().join(name), text).unwrap();
        let contract = |name: &str, label: &str| {
            format!("[[contracts]]\nname = {name:?}\nlabel = {label:?}\nwasm = \"a.wasm\"\ninit = {{}}\n")
        };
        let base = "deployer = \"one\"\nsalt = \"s\"\nartifacts = \"wasm\"\nmint = \"5USDC\"\n";
        write("base.toml", &format!("{base}{}{}", contract("usdm", "old"), contract("xms", "XMS")));
        let own = "extends = \"base.toml\"\nmint = \"0USDC\"\n";
        write("own.toml", &format!("{own}{}{}", contract("usdm", "new"), contract("sale", "Sale")));
        let loaded = Deployment::load(&folder.path().join("own.toml")).unwrap();
        let labels: Vec<&str> = loaded.contracts.iter().map(|contract| contract.label.as_str()).collect();
        assert_eq!(labels, ["new", "XMS", "Sale"]);
        assert_eq!((loaded.deployer.as_str(), loaded.mint.as_deref()), ("one", Some("0USDC")));
        assert_eq!(loaded.artifacts, folder.path().join("wasm"));
        write("wrong.toml", "extends = \"base.toml\"\nmnit = \"0USDC\"\n");
        let refused = Deployment::load(&folder.path().join("wrong.toml")).unwrap_err().to_string();
        assert!(refused.contains("wrong.toml") && refused.contains("mnit"), "{refused}");
    }

    #[test]
    fn surplus_is_inherited_and_must_be_an_amount() {
        let folder = tempfile::tempdir().unwrap();
        let write = |name: &str, text: &str| {
            fs::write(folder.path().join(name), text).unwrap();
            folder.path().join(name)
        };
        let base = "deployer = 'one'\nsalt = 's'\nartifacts = 'wasm'\ncontracts = []\nsurplus = '5USDC'\n";
        for path in [write("base.toml", base), write("own.toml", "extends = 'base.toml'\n")] {
            assert_eq!(Deployment::load(&path).unwrap().surplus.as_deref(), Some("5USDC"));
        }
        let number = write("number.toml", "extends = 'base.toml'\nsurplus = 5\n");
        assert!(
            Deployment::load(&number).unwrap_err().to_string().contains("surplus: invalid type: integer `5`")
        );
    }

    #[test]
    fn a_mistyped_denom_is_refused() {
        let file = tempfile::Builder::new().suffix(".toml").tempfile().unwrap();
        fs::write(&file, "[[contracts]]\ninit.assets = [{ asset.native = 'erc20:0xa00c' }]").unwrap();
        let refused = Deployment::load(file.path()).unwrap_err().to_string();
        assert!(refused.contains("\"erc20:0xa00c\" needs 40 hexadecimal digits"), "{refused}");
    }

    #[test]
    fn every_blank_of_the_file_for_real_networks_is_named() {
        let refused = Deployment::load(&shipped::path("mainnet.toml")).unwrap_err().to_string();
        for blank in ["accounts.guardian", "accounts.feeder5", "bond.validators[0]"] {
            assert!(refused.contains(blank), "{refused}");
        }
    }

    #[test]
    fn real_networks_inherit_no_amount_and_no_account_of_the_test_chain() {
        let fields = |name: &str| document::load::<Fields>(WHAT, &shipped::path(name)).unwrap();
        let (local, own) = (fields("local.toml"), fields("mainnet.toml"));
        let inherited: BTreeSet<&str> =
            local.keys().map(String::as_str).filter(|name| !own.contains_key(*name)).collect();
        let wiring = [
            "artifacts",
            "boosted",
            "codes",
            "contracts",
            "deployer",
            "hand_over",
            "non_circulating",
            "routes",
        ];
        assert_eq!(inherited, wiring.into());

        let file = shipped::mainnet();
        assert_eq!(file.deployer, shipped::ADDRESS);
        let known = |name: &str| {
            assert!(name == shipped::ADDRESS || file.has_contract(name) || name.contains(' '), "{name}");
            Ok(String::new())
        };
        for contract in &file.contracts {
            substitute_all(&contract.init, &known).unwrap();
            let sunset = contract.init.pointer("/guardian/sunset");
            assert!(sunset.is_none_or(|sunset| *sunset == own["guardian"]["sunset"]), "{}", contract.name);
        }
    }

    #[test]
    fn init_replaces_single_fields_through_several_files() {
        let file = shipped::extended("before-launch.toml", "[init.xms]\ncoin = 'ustake'").unwrap();
        let xms = &file.contracts[1].init;
        assert_eq!(
            (&xms["coin"], &xms["distribution"][1]["address"]),
            (&json!("ustake"), &json!("${voter}"))
        );
    }

    #[test]
    fn nothing_refers_to_a_contract_that_is_left_out() {
        let file = shipped::extended("local.toml", "without = ['sale']").unwrap();
        let text = format!("{file:?}");
        assert!(file.sale.is_none() && !text.contains("${sale}") && !text.contains("\"sale\""), "{text}");
    }

    #[test]
    fn mistakes_are_named() {
        for (text, reason) in [
            ("without = ['sael']", "no contract or code \"sael\""),
            ("[init.dao]\npace = 'network'", "no contract \"dao\""),
            ("[accounts]\nguardian = 'TODO'", "accounts.guardian is \"TODO\", not an address"),
            ("[accounts]\ntreasury = 'mars1'", "both an account and a contract"),
            ("[bond]\namont = '1XMS'", "amont"),
        ] {
            let refused = shipped::extended("local.toml", text).unwrap_err().to_string();
            assert!(refused.contains(reason), "{refused}");
        }
        let circle = tempfile::NamedTempFile::new().unwrap();
        fs::write(&circle, format!("extends = {:?}", circle.path())).unwrap();
        assert!(Deployment::load(circle.path()).unwrap_err().to_string().contains("circular"));
    }
}
