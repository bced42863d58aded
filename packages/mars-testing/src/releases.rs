//! Versions, migrations, and the stored state of earlier releases.

use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::{Addr, BlockInfo, Empty, Order, StdResult, Storage, Timestamp, WasmMsg, to_json_binary};
use cw_multi_test::{AppResponse, ContractData};
use cw_storage_plus::Map;
use cw2::ContractVersion;
use mars_types::{Refusal, RefusalCode};

use crate::actors::Actor::Owner;
use crate::asserts::refused;
use crate::contract::{Code, Contract, OnBench};
use crate::delegator::{VALIDATORS, validators_code};
use crate::deploy::{Feed, Mars, chain, cw20_code};
use crate::tokens::Token;

/// Where cw-multi-test stores its list of contracts.
const CHAIN: &[u8] = b"wasm";
const CONTRACTS: Map<&Addr, ContractData> = Map::new("contracts");
/// Contract name of the token behind [`Token::Gold`].
const CW20_BASE: &str = "crates.io:cw20-base";
/// Prefix of every key in a contract's storage, before its address.
const STORAGE_OF: &[u8] = b"contract_data/";

impl Mars {
    pub fn version(&self, contract: Contract) -> ContractVersion {
        cw2::query_contract_info(&self.app.wrap(), contract.address(self)).unwrap()
    }

    /// Changes the stored version of a contract.
    pub fn set_stored_version(&mut self, contract: Contract, name: &str, version: &str) {
        let address = contract.address(self).clone();
        let mut storage = self.app.contract_storage_mut(&address);
        cw2::set_contract_version(&mut *storage, name, version).unwrap();
    }

    /// Migrates a contract to the current code as its wasm admin.
    pub fn migrate(&mut self, contract: Contract) -> Result<AppResponse, Refusal> {
        let address = contract.address(self).clone();
        let admin = self.app.contract_data(&address).unwrap().admin.expect("an admin");
        let migrate = WasmMsg::Migrate {
            contract_addr: address.into_string(),
            new_code_id: self.store_code(contract),
            msg: to_json_binary(&Empty {}).unwrap(),
        };
        self.transact(admin, vec![migrate.into()])
    }

    /// Asserts that a contract migrates only from an older version of itself, and that this changes nothing
    /// but the version.
    #[track_caller]
    pub fn assert_migrates_only_forward(&mut self, contract: Contract) {
        let ContractVersion { contract: name, version } = self.version(contract);
        assert_eq!(name, contract.name());
        let to = format!("{name} {version}");
        for (other, from) in [
            (name.as_str(), version.as_str()),
            (&name, "99.0.0"),
            (&name, &format!("{version}+later")),
            (&name, "no version"),
            ("mars:another", "0.0.1"),
        ] {
            self.set_stored_version(contract, other, from);
            let result = self.assert_unchanged(|mars| mars.migrate(contract));
            refused(result, RefusalCode::NotNewer, &to, format!("{other} {from}"));
        }
        self.set_stored_version(contract, &name, "0.0.1");
        let stored = |mars: &Self| {
            let mut records = mars.app.dump_wasm_raw(contract.address(mars));
            records.retain(|(key, _)| key != b"contract_info");
            records
        };
        let before = stored(self);
        self.migrate(contract).unwrap();
        assert_eq!(stored(self), before);
        assert_eq!(self.version(contract), ContractVersion { contract: name, version });
    }

    /// The state of the whole chain as text: its block, and one line per record, grouped by contract. Bytes
    /// that are not printable are written as `%` and two digits.
    pub fn export_state(&self) -> String {
        let block = self.app.block_info();
        let mut text = format!("block {} {} {}\n", block.height, block.time.seconds(), block.chain_id);
        let mut section = None;
        for (key, value) in self.app.storage().range(None, None, Order::Ascending) {
            let (prefix_len, rest) = key.split_at(prefix_len(&key));
            if section.as_deref() != Some(prefix_len) {
                section = Some(prefix_len.to_vec());
                text += &format!("\n[{}]\n", encode(prefix_len));
            }
            text += &format!("{} {}\n", encode(rest), encode(&value));
        }
        text
    }

    /// Loads the state written by [`Mars::export_state`], with the current code. The feeders continue from
    /// the oracle's prices.
    pub fn import_state(frozen: &str) -> Self {
        let mut app = chain();
        let (block, records) = frozen.split_once('\n').unwrap();
        let [_, height, time, chain_id] = block.split(' ').collect::<Vec<_>>().try_into().unwrap();
        app.set_block(BlockInfo {
            height: height.parse().unwrap(),
            time: Timestamp::from_seconds(time.parse().unwrap()),
            chain_id: chain_id.into(),
        });
        let of_the_bench: Vec<Vec<u8>> =
            app.storage().range(None, None, Order::Ascending).map(|(key, _)| key).collect();
        of_the_bench.iter().for_each(|key| app.storage_mut().remove(key));
        let mut section = vec![];
        for line in records.lines().filter(|line| !line.is_empty()) {
            if let Some(prefix_len) = line.strip_prefix('[').and_then(|line| line.strip_suffix(']')) {
                section = decode(prefix_len);
            } else {
                let (key, value) = line.split_once(' ').unwrap();
                let key = [section.as_slice(), &decode(key)].concat();
                app.storage_mut().set(&key, &decode(value));
            }
        }
        let contracts: Vec<(Addr, ContractData)> = CONTRACTS
            .range(&*app.prefixed_storage(CHAIN), None, None, Order::Ascending)
            .collect::<StdResult<_>>()
            .unwrap();
        let mut stored = BTreeSet::new();
        let mut named = BTreeMap::new();
        for (address, ContractData { code_id, .. }) in contracts {
            let name = cw2::query_contract_info(&app.wrap(), &address).unwrap().contract;
            if stored.insert(code_id) {
                app.store_code_with_id(Owner.addr(), code_id, code_of(&name)).unwrap();
            }
            named.insert(name, address);
        }
        // Releases that predate the contract have no state for it.
        let at =
            |contract: Contract| named.get(contract.name()).cloned().unwrap_or_else(|| Addr::unchecked(""));
        let mut mars = Self {
            usdm: at(Contract::Usdm),
            xms: at(Contract::Xms),
            oracle: at(Contract::Oracle),
            treasury: at(Contract::Treasury),
            staking: at(Contract::Staking),
            governance: at(Contract::Governance),
            collector: at(Contract::Collector),
            vesting: at(Contract::Vesting),
            airdrop: at(Contract::Airdrop),
            incentives: at(Contract::Incentives),
            genesis: at(Contract::Genesis),
            sale: at(Contract::Sale),
            fixed_income: at(Contract::FixedIncome),
            membership: at(Contract::Membership),
            payments: at(Contract::Payments),
            bridge: at(Contract::Bridge),
            gateway: at(Contract::Gateway),
            outbox: at(Contract::Outbox),
            delegator: at(Contract::Delegator),
            hyperlane: at(Contract::Hyperlane),
            swap: at(Contract::Swap),
            gold: named[CW20_BASE].clone(),
            feeds: BTreeMap::new(),
            app,
        };
        for token in Token::ALL {
            if let Ok(price) = mars.price(token) {
                let prices = [price.band.low, price.median, price.band.high];
                mars.feeds.insert(token, Feed { prices, time: None });
            }
        }
        mars
    }
}

/// The code of the contract with this name.
fn code_of(name: &str) -> Code {
    if name == VALIDATORS {
        return validators_code();
    }
    let own = Contract::ALL.into_iter().find(|contract| contract.name() == name);
    own.map_or_else(
        || {
            assert_eq!(name, CW20_BASE);
            cw20_code()
        },
        Contract::code,
    )
}

/// Length of the part of a key that belongs to the contract, not to the record.
fn prefix_len(key: &[u8]) -> usize {
    let at = key.windows(STORAGE_OF.len()).position(|part| part == STORAGE_OF);
    at.map_or(0, |at| at + STORAGE_OF.len() + Owner.addr().as_str().len())
}

fn encode(bytes: &[u8]) -> String {
    let one = |byte: &u8| match byte {
        b'%' => "%25".into(),
        byte if byte.is_ascii_graphic() => char::from(*byte).to_string(),
        byte => format!("%{byte:02x}"),
    };
    bytes.iter().map(one).collect()
}

fn decode(text: &str) -> Vec<u8> {
    let mut bytes = vec![];
    let mut rest = text.bytes();
    while let Some(byte) = rest.next() {
        bytes.push(match byte {
            b'%' => {
                let digits = [rest.next().unwrap(), rest.next().unwrap()];
                u8::from_str_radix(std::str::from_utf8(&digits).unwrap(), 16).unwrap()
            }
            byte => byte,
        });
    }
    bytes
}
