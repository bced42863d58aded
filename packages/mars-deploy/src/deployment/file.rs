//! The format of deployment files.

use std::path::PathBuf;

use cosmwasm_std::{Decimal, Uint128};
use mars_client::io::decimal;
use mars_types::Contract;
use mars_types::oracle::FeederRules;
use mars_types::treasury::{Level, PositionKind};
use serde::Deserialize;
use serde_json::{Map, Value};

/// A deployment file.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Deployment {
    /// Account that stores, instantiates and configures the contracts.
    pub deployer: String,
    /// A different salt gives the contracts different addresses.
    pub salt: String,
    /// Folder with the wasm files, relative to this file.
    pub artifacts: PathBuf,
    /// In any order. They can refer to each other.
    pub contracts: Vec<ContractSpec>,
    /// Sources of the oracle's prices.
    #[serde(default)]
    pub sources: Vec<SourceSpec>,
    /// Assets accepted by the treasury.
    #[serde(default)]
    pub assets: Vec<AssetSpec>,
    /// Deposited in the redemption reserve by the deployer, like `100000000XMS`.
    #[serde(default)]
    pub reserve: Option<String>,
    /// Paid by the deployer to mint the first USDM at the opening prices, like `400000USDC`. Nothing is minted for 0.
    #[serde(default)]
    pub mint: Option<String>,
    /// Contracts whose XMS does not count as circulating, in addition to the treasury.
    #[serde(default)]
    pub non_circulating: Vec<String>,
    /// Used by the deployer to fund the planned emission of staking, like `461501XMS`.
    #[serde(default)]
    pub emission: Option<String>,
    /// Used by the deployer to fund the bonus of `genesis`, like `50000000XMS`.
    #[serde(default)]
    pub bonus: Option<String>,
    /// Used by the deployer to fund the XMS of the contract `sale`, like `15772948XMS`.
    #[serde(default)]
    pub sale: Option<String>,
    /// Used by the deployer to fund the contract `incentives`.
    #[serde(default)]
    pub rewards: Option<RewardsSpec>,
    /// The contract that becomes the owner of all contracts at the end.
    #[serde(default)]
    pub hand_over: Option<String>,
    /// Codes that are only instantiated by other contracts. Their ids are written as `${code NAME}`.
    #[serde(default)]
    pub codes: Vec<CodeSpec>,
    /// Pools to create in the contract `swap`.
    #[serde(default)]
    pub pools: Vec<PoolSpec>,
    /// Routes by which the contract `collector` converts fees to XMS.
    #[serde(default)]
    pub routes: Vec<RouteSpec>,
    /// Contracts whose rewards are boosted by membership tokens.
    #[serde(default)]
    pub boosted: Vec<String>,
    /// Collateral for loans of the contract `fixed-income`.
    #[serde(default)]
    pub collateral: Vec<CollateralSpec>,
    /// Given to the treasury by the deployer before any USDM exists, like `500000USDC`. A `fresh` launch opens the
    /// XMS pool with it.
    pub surplus: Option<String>,
    /// Coins that the deployer keeps for fees when it opens their token, like `10000XMS`.
    pub fee_reserve: Option<String>,
    pub bond: Option<BondSpec>,
    /// The contract or account that gets the LP tokens of the pools' seeds, instead of the deployer.
    pub lp_recipient: Option<String>,
    /// Given to the loss reserve of `fixed-income` by the deployer, like `100000USDM`.
    pub loss_reserve: Option<String>,
    /// Without them, the treasury keeps whatever limits it has.
    pub reserve_limits: Option<ReserveLimitsSpec>,
}

/// An asset that secures loans.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CollateralSpec {
    /// Also one of `assets`.
    pub asset: String,
    /// Maximum debt against it, like `1000000USDM`.
    pub cap: String,
}

/// A code that is instantiated by a contract.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CodeSpec {
    pub name: String,
    /// File in the artifacts folder.
    pub wasm: PathBuf,
}

/// A pool of Mars Swap.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PoolSpec {
    /// For stable pools. Without it, the pool is a constant-product pool.
    pub amplification: Option<u32>,
    /// The base asset first. The pool is referred to by its assets, like `XMS/USDC`.
    pub assets: Vec<String>,
    /// First liquidity provided by the deployer, like `["8000000XMS", "2000000USDC"]`. Without it, the pool
    /// stays empty.
    #[serde(default)]
    pub seed: Vec<String>,
    /// Allows treasury liquidity in this pool.
    pub position: Option<PositionSpec>,
    /// The only contract or account that can provide the first liquidity.
    pub opener: Option<String>,
    /// Rewards liquidity in this pool.
    pub farm: Option<FarmSpec>,
    /// The asset valued at one US dollar. Setting it makes the pool's fees count toward trading rewards.
    pub dollar: Option<String>,
}

impl PoolSpec {
    /// The name used in the file.
    pub fn name(&self) -> String {
        self.assets.join("/")
    }
}

/// The reward budgets of the incentives contract.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RewardsSpec {
    /// For liquidity, like `100000XMS`.
    pub mining: String,
    /// For trades, like `50000XMS`.
    pub trades: String,
}

/// How the liquidity of a pool is rewarded.
#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FarmSpec {
    /// Share of the rate relative to the sum of all weights.
    pub weight: u16,
    /// Minimum staked LP units for rewards.
    pub min_staked: Uint128,
}

/// Limits for treasury liquidity in a pool.
#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PositionSpec {
    pub kind: PositionKind,
    /// Maximum deposit at cost, in whole US dollars.
    pub cap_usd: u64,
}

/// A route to XMS.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RouteSpec {
    /// From the fee asset to XMS, like `["USDM", "USDC", "XMS"]`. Each step uses the first pool in the file
    /// that has both assets.
    pub assets: Vec<String>,
}

/// A contract to deploy.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ContractSpec {
    /// Name in the network file and in `${NAME}`.
    pub name: String,
    /// File in the artifacts folder.
    pub wasm: PathBuf,
    pub label: String,
    /// Who can migrate it, or nobody.
    #[serde(default)]
    pub admin: Option<String>,
    /// For cw20 tokens: the entry in the network file.
    #[serde(default)]
    pub token: Option<TokenSpec>,
    /// The instantiate message. `${NAME}` stands for the address of a contract or account.
    pub init: Value,
}

impl ContractSpec {
    /// Which contract of the protocol this is, by the name of its wasm file.
    pub(super) fn kind(&self) -> Option<Contract> {
        Contract::ALL.into_iter().find(|contract| self.wasm.ends_with(contract.info().wasm))
    }
}

/// The entry of a token in the network file.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TokenSpec {
    /// The symbol, like `USDM`.
    pub symbol: String,
    pub name: String,
    pub decimals: u32,
}

/// A source of an asset's price: either `fixed`, `feeders` or `pools`. Several sources of one asset guard each
/// other: the asset has a price only while they agree.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SourceSpec {
    /// Symbol or denom of a listed asset, or symbol of a token in this file.
    pub asset: String,
    /// US dollars per whole token.
    #[serde(default, deserialize_with = "decimal::optional")]
    pub fixed: Option<Decimal>,
    /// Feeder accounts.
    pub feeders: Option<Vec<String>>,
    /// Rules for the feeders, by default those of the oracle.
    #[serde(default, deserialize_with = "mars_client::protocol::decode::strictly")]
    pub rules: Option<FeederRules>,
    /// Pools in this file whose average prices are used.
    pub pools: Option<Vec<String>>,
    /// US dollars per whole token during the deployment, to mint and to open the pools. It is replaced in the
    /// same transaction.
    #[serde(default, deserialize_with = "decimal::optional")]
    pub opening: Option<Decimal>,
}

/// An asset accepted by the treasury.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AssetSpec {
    pub level: Level,
    /// Maximum amount that the treasury can hold, like `1000000USDC`. It also names the asset.
    pub cap: String,
}

/// The XMS that the MarsDAO stakes with the chain's validators.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BondSpec {
    /// Paid by the deployer, like `150000000XMS`.
    pub amount: String,
    /// Operator addresses, which get equal shares. On networks for tests, the default is all bonded validators.
    #[serde(default)]
    pub validators: Vec<String>,
    /// Allows fewer than ten validators on a production network.
    pub min_validators: Option<usize>,
}

/// Limits on the XMS that leaves the treasury's reserve.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReserveLimitsSpec {
    /// What redemptions and the queue can pay per day, like `100000XMS`.
    pub per_day: String,
    /// Max XMS that an exit pays per USDM to cover a shortfall.
    pub per_usdm: Decimal,
}

impl Deployment {
    pub(super) fn has_contract(&self, name: &str) -> bool {
        self.contracts.iter().any(|contract| contract.name == name)
    }

    /// The name of the MarsDAO's contract.
    pub(super) fn dao(&self) -> &str {
        self.hand_over.as_deref().unwrap_or(Contract::Governance.info().key)
    }

    /// Removes a contract or code, its funding, and its entries in lists.
    pub(super) fn remove(&mut self, name: &str) {
        self.contracts.retain(|contract| contract.name != name);
        self.codes.retain(|code| code.name != name);
        self.non_circulating.retain(|listed| listed != name);
        self.boosted.retain(|listed| listed != name);
        let address = Value::from(format!("${{{name}}}"));
        let messages = self.contracts.iter_mut().filter_map(|contract| contract.init.as_object_mut());
        for list in messages.flat_map(Map::values_mut).filter_map(Value::as_array_mut) {
            list.retain(|entry| *entry.get("address").unwrap_or(entry) != address);
        }
        match name {
            "genesis" => self.bonus = None,
            "sale" => self.sale = None,
            "incentives" => self.rewards = None,
            "fixed-income" => self.loss_reserve = None,
            _ => {}
        }
    }
}
