//! The chain file: the settings that the operators agree on before the launch.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use cosmwasm_std::{Decimal, Uint128};
use mars_client::Error;
use mars_client::coins::max_gas_price;
use mars_client::interchain::erc20;
use mars_client::io::{document, moment};
use mars_client::network::amount::Amount;
use mars_client::network::{Apis, Asset};
use mars_codec::{address, coin, time};
use mars_format::figures::{decimal, length};
use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize};

use super::peers::{self, Peer};
use super::rules::Rules;
use super::{USDM, XMS, faucet, voucher};

const MIN_MAINNET_OPERATORS: usize = 10;
/// The size of the active set.
const MAX_OPERATORS: usize = 100;
/// With less, a validator has no voting power.
const MIN_STAKE: Uint128 = Uint128::new(1_000_000);
/// CometBFT's limit.
const MAX_CHAIN_ID: usize = 50;
/// Keplr's limit, in UTF-16 units.
const MAX_PRETTY_NAME: usize = 36;
/// What `marsd keys` prints until there is a network file.
const KEYS_PREFIX: &str = "mars";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ChainFile {
    pub chain_id: String,
    pub chain_name: String,
    pretty_name: Option<String>,
    pub bech32_prefix: String,
    pub network_type: NetworkType,
    /// Loading converts it to UTC.
    #[serde(deserialize_with = "date_text")]
    pub genesis_time: String,
    /// The folder of the contracts.
    pub artifacts: PathBuf,
    pub deployer: String,
    /// Who may upload code without a vote.
    #[serde(default)]
    pub uploaders: Vec<String>,
    pub operators: Vec<String>,
    /// Others who get fee money, such as keepers. Loading adds the urgent payers, relayers and faucet.
    #[serde(default)]
    pub accounts: Vec<String>,
    /// For whom the guards pause.
    pub guardian: Option<String>,
    /// Feeders and guards, for whom nodes reserve room in crowded blocks. Loading adds the guardian.
    #[serde(default)]
    pub urgent_payers: Vec<String>,
    /// For whom nodes reserve mempool slots, but no room in blocks.
    #[serde(default)]
    pub relayers: Vec<String>,
    /// Who gives the test coins to new users.
    pub faucet: Option<String>,
    /// Each operator's initial stake.
    #[serde(deserialize_with = "xms")]
    pub stake: Uint128,
    /// Each address's starting balance for fees.
    #[serde(deserialize_with = "xms")]
    pub fee_money: Uint128,
    /// IBC paths of the coins that pay fees besides USDM, XMS and the test coins.
    #[serde(default)]
    pub fee_vouchers: Vec<String>,
    /// The nodes' minimum, in base units per gas, by a voucher's path or a test coin's denom.
    #[serde(default)]
    gas_prices: BTreeMap<String, Decimal>,
    #[serde(default)]
    pub apis: Apis,
    #[serde(default)]
    pub seeds: Vec<Peer>,
    /// The public peers behind which validators hide.
    #[serde(default)]
    pub sentries: Vec<Peer>,
    #[serde(default)]
    pub test_coins: Vec<TestCoin>,
}

#[derive(Clone, Copy, PartialEq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum NetworkType {
    Mainnet,
    Testnet,
    /// Votes take seconds, and the published test keys are accepted.
    Devnet,
}

/// A coin without value.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TestCoin {
    pub denom: String,
    pub symbol: String,
    pub decimals: u8,
    /// Base units for each address.
    pub each: std::num::NonZeroU64,
}

impl TestCoin {
    pub fn asset(&self) -> Asset {
        let asset = Asset::native(&self.denom, &self.symbol, self.decimals.into());
        Asset { name: format!("Test {}", self.symbol), ..asset }
    }
}

fn xms<'de, D: Deserializer<'de>>(from: D) -> Result<Uint128, D::Error> {
    Ok(Amount::parse(&String::deserialize(from)?, &[XMS.asset()]).map_err(D::Error::custom)?.value)
}

/// TOML also has dates without quotes.
fn date_text<'de, D: Deserializer<'de>>(from: D) -> Result<String, D::Error> {
    Ok(match toml::Value::deserialize(from)? {
        toml::Value::String(text) => text,
        toml::Value::Datetime(date) => date.to_string(),
        other => other.to_string(),
    })
}

/// Whether a voucher's path or a test coin's denom is `uusdc`, which a chain file may list without a gas price.
fn is_usdc(coin: &str) -> bool {
    coin.splitn(3, '/').last() == Some("uusdc")
}

fn add_new(list: &mut Vec<String>, addresses: &[String]) {
    for address in addresses {
        if !list.contains(address) {
            list.push(address.clone());
        }
    }
}

impl ChainFile {
    pub fn load(path: &Path) -> Result<Self, Error> {
        let mut file: Self = document::load("chain file", path)?;
        file.artifacts = path.parent().unwrap_or(path).join(&file.artifacts);
        file.convert_addresses();
        file.convert_time();
        add_new(&mut file.urgent_payers, file.guardian.as_slice());
        add_new(&mut file.accounts, &file.urgent_payers);
        add_new(&mut file.accounts, &file.relayers);
        add_new(&mut file.accounts, file.faucet.as_slice());
        [
            Self::check_names,
            Self::check_addresses,
            Self::check_stakes,
            Self::check_spellings,
            Self::check_test_coins,
            Self::check_vouchers,
            Self::check_gas_prices,
            Self::check_reservations,
            faucet::check,
            peers::check,
        ]
        .into_iter()
        .try_for_each(|check| check(&file))
        .map_err(|reason| Error::config(format!("chain file {}: {reason}", path.display())))?;
        Ok(file)
    }

    /// Other chains may derive addresses differently, so their prefixes remain an error.
    fn convert_addresses(&mut self) {
        let lists = [
            &mut self.uploaders,
            &mut self.operators,
            &mut self.accounts,
            &mut self.urgent_payers,
            &mut self.relayers,
        ];
        let single = std::iter::once(&mut self.deployer).chain(&mut self.guardian).chain(&mut self.faucet);
        for text in lists.into_iter().flatten().chain(single) {
            if let Ok(bytes) = address::decode(KEYS_PREFIX, text) {
                *text = address::encode(&self.bech32_prefix, &bytes);
            }
        }
    }

    /// A time that is in the genesis's form stays as it is, because the hash depends on its text.
    fn convert_time(&mut self) {
        if time::parse(&self.genesis_time).is_err()
            && let Ok(nanos) = moment::date(self.genesis_time.trim())
        {
            self.genesis_time = time::rfc3339(nanos);
        }
    }

    pub fn peers(&self) -> impl Iterator<Item = &Peer> {
        self.seeds.iter().chain(&self.sentries)
    }

    /// The denoms from the faucet that pay fees, with their gas prices.
    pub fn faucet_fee_coins(&self) -> impl Iterator<Item = (&str, Decimal)> {
        let coins = self.test_coins.iter().filter(|_| self.faucet.is_some());
        coins.filter_map(|coin| Some((coin.denom.as_str(), self.gas_price(&coin.denom)?)))
    }

    /// The name that wallets show. That of a network without value always says so.
    pub fn pretty_name(&self) -> Option<String> {
        let name = self.pretty_name.as_deref().map(str::trim).filter(|name| !name.is_empty())?;
        let kind = match self.network_type {
            NetworkType::Mainnet => return Some(name.into()),
            NetworkType::Testnet => "Testnet",
            NetworkType::Devnet => "Devnet",
        };
        let says_so = name.to_lowercase().contains(&kind.to_lowercase());
        Some(if says_so { name.into() } else { format!("{name} {kind}") })
    }

    pub fn rules(&self) -> Rules {
        if self.network_type == NetworkType::Devnet { Rules::DEVNET } else { Rules::PUBLIC }
    }

    /// Every address of the file, the deployer first.
    pub fn addresses(&self) -> impl Iterator<Item = &String> {
        std::iter::once(&self.deployer).chain(&self.uploaders).chain(&self.operators).chain(&self.accounts)
    }

    /// The denoms in which a fee can be paid.
    pub fn fee_coins(&self) -> BTreeSet<String> {
        let test_coins = self.test_coins.iter().map(|coin| coin.denom.clone());
        let vouchers = self.fee_vouchers.iter().map(|path| voucher(path));
        [USDM.denom, XMS.denom].map(String::from).into_iter().chain(test_coins).chain(vouchers).collect()
    }

    /// The gas price of a voucher's path or a test coin's denom. Only the value of USDC is known without the file.
    pub fn gas_price(&self, coin: &str) -> Option<Decimal> {
        self.gas_prices.get(coin).copied().or(is_usdc(coin).then_some(Decimal::percent(USDM.gas_price)))
    }

    /// The decimals of a test coin or of USDC. Those of other vouchers are unknown.
    pub fn decimals(&self, coin: &str) -> Option<u32> {
        let test_coin = self.test_coins.iter().find(|each| each.denom == coin);
        test_coin.map(|coin| coin.decimals.into()).or(is_usdc(coin).then_some(6))
    }

    /// The XMS that an address has in the genesis.
    pub fn xms_of(&self, address: &String) -> Uint128 {
        if *address == self.deployer {
            Uint128::new(XMS.supply).saturating_sub(self.distributed())
        } else if self.operators.contains(address) {
            self.stake.saturating_add(self.fee_money)
        } else {
            self.fee_money
        }
    }

    fn distributed(&self) -> Uint128 {
        let others = self.addresses().filter(|address| **address != self.deployer);
        others.map(|address| self.xms_of(address)).fold(Uint128::zero(), Uint128::saturating_add)
    }

    fn check_names(&self) -> Result<(), String> {
        let is_plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
        let id = &self.chain_id;
        if id.is_empty() || id.len() > MAX_CHAIN_ID || !id.chars().all(|c| is_plain(c) || c == '-') {
            return Err(format!(
                "chain_id {id:?} must have 1 to {MAX_CHAIN_ID} lowercase letters, digits and hyphens"
            ));
        }
        for (field, name) in [("chain_name", &self.chain_name), ("bech32_prefix", &self.bech32_prefix)] {
            if name.is_empty() || !name.chars().all(is_plain) {
                return Err(format!("{field} {name:?} must consist of lowercase letters and digits"));
            }
        }
        if let Some(name) = self.pretty_name().filter(|name| name.encode_utf16().count() > MAX_PRETTY_NAME) {
            return Err(format!(
                "pretty_name {name:?} is longer than the {MAX_PRETTY_NAME} characters that Keplr accepts"
            ));
        }
        time::parse(&self.genesis_time).map(drop).map_err(|_| {
            format!(
                "genesis_time {:?} is not a time with its zone, like 2027-03-01T15:00:00Z",
                self.genesis_time
            )
        })
    }

    fn check_addresses(&self) -> Result<(), String> {
        let (prefix, mut seen) = (&self.bech32_prefix, BTreeSet::new());
        for text in self.addresses() {
            // Longer addresses belong to contracts, and there are none yet.
            let is_account = |bytes: Vec<u8>| bytes.len() == 20 && address::encode(prefix, &bytes) == *text;
            if !address::decode(prefix, text).is_ok_and(is_account) {
                return Err(format!("{text:?} is not the address of an account, like {prefix}1…"));
            }
            if !seen.insert(text) {
                return Err(format!("{text} is listed twice; give each role its own account"));
            }
        }
        Ok(())
    }

    fn check_stakes(&self) -> Result<(), String> {
        let min = if self.network_type == NetworkType::Mainnet { MIN_MAINNET_OPERATORS } else { 1 };
        let operators = self.operators.len();
        if !(min..=MAX_OPERATORS).contains(&operators) {
            return Err(format!("this network needs {min} to {MAX_OPERATORS} operators, not {operators}"));
        }
        if self.stake < MIN_STAKE {
            return Err(format!("stake is {} XMS, but a validator needs 1 XMS", decimal(self.stake, 6)));
        }
        if self.fee_money.is_zero() {
            return Err("fee_money is 0, so no relayer could open a channel".into());
        }
        let (distributed, deposit) = (self.distributed(), self.rules().deposit);
        if distributed >= deposit {
            return Err(format!(
                "stakes and fee money add up to {} XMS; keep them below the deposit of {} XMS, so that \
                 nobody can submit a proposal before the MarsDAO has bonded",
                decimal(distributed, 6),
                decimal(deposit, 6)
            ));
        }
        let staked = self.stake.saturating_mul(Uint128::from(length(operators)));
        let free = distributed.saturating_sub(staked);
        if free.saturating_add(free) >= staked {
            return Err(format!(
                "fee money adds up to {} XMS; keep it below half of the {} XMS in stakes, or its holders could \
                 stake it and halt the chain before the MarsDAO has bonded",
                decimal(free, 6),
                decimal(staked, 6)
            ));
        }
        Ok(())
    }

    fn check_spellings(&self) -> Result<(), String> {
        let test_coins = self.test_coins.iter().map(|coin| &coin.denom);
        let mut denoms = self.fee_vouchers.iter().chain(self.gas_prices.keys()).chain(test_coins);
        denoms.try_for_each(|denom| erc20::check(denom)).map_err(|error| error.to_string())
    }

    fn check_vouchers(&self) -> Result<(), String> {
        let is_path = |path: &str| {
            let hop = path.strip_prefix("transfer/channel-").and_then(|rest| rest.split_once('/'));
            hop.is_some_and(|(number, denom)| {
                number.parse::<u64>().is_ok_and(|parsed| parsed.to_string() == number)
                    && coin::is_denom(denom)
                    && !denom.starts_with("ibc/")
            })
        };
        match self.fee_vouchers.iter().find(|path| !is_path(path)) {
            Some(path) => {
                Err(format!("{path:?} in fee_vouchers is not a path like transfer/channel-0/DENOM"))
            }
            None => Ok(()),
        }
    }

    fn check_gas_prices(&self) -> Result<(), String> {
        for (name, price) in &self.gas_prices {
            if !self.fee_vouchers.contains(name) && self.test_coins.iter().all(|coin| coin.denom != *name) {
                return Err(format!("{name:?} in gas_prices is neither in fee_vouchers nor a test coin"));
            }
            if price.is_zero() {
                return Err(format!("the gas price of {name} is 0; it must be positive"));
            }
            if let Some(limit) = self.decimals(name).map(max_gas_price).filter(|limit| price > limit) {
                return Err(format!(
                    "the gas price of {name} is {price}, and the limit is {limit}; \
                     gas_prices are in base units for one unit of gas, like 0.02"
                ));
            }
        }
        Ok(())
    }

    fn check_reservations(&self) -> Result<(), String> {
        for (field, list) in [("urgent_payers", &self.urgent_payers), ("relayers", &self.relayers)] {
            let mut seen = BTreeSet::new();
            if let Some(address) = list.iter().find(|address| !seen.insert(*address)) {
                return Err(format!("{address} is listed twice in {field}"));
            }
        }
        Ok(())
    }

    fn check_test_coins(&self) -> Result<(), String> {
        if self.network_type == NetworkType::Mainnet && !self.test_coins.is_empty() {
            return Err("a mainnet cannot have test_coins".into());
        }
        let mut taken = BTreeSet::from([USDM.denom, USDM.symbol, XMS.denom, XMS.symbol]);
        for name in self.test_coins.iter().flat_map(|coin| [coin.denom.as_str(), coin.symbol.as_str()]) {
            if !coin::is_denom(name) || name.contains('/') || !taken.insert(name) {
                return Err(format!("{name:?} cannot name a test coin: it is taken, or not a plain denom"));
            }
        }
        Ok(())
    }
}
