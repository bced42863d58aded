use std::path::PathBuf;

use clap::{Args, Subcommand, ValueEnum};
use cosmwasm_std::Uint128;
use mars_types::Bps;
use mars_types::treasury::{Budget, ChainVote, Level, MAX_SETTLE, PositionKind};

use crate::args::tx::TxArgs;
use crate::args::tx::roles::Roles;
use crate::args::tx::terms::{Gift, Terms};
use mars_client::moment::Moment;

#[derive(Debug, Subcommand)]
pub enum Treasury {
    /// Mint USDM with an asset
    Mint(Trade),
    /// Redeem USDM for XMS from the reserve
    Redeem {
        #[command(flatten)]
        trade: Trade,
        /// Queue what cannot be paid immediately
        #[arg(long)]
        queue: bool,
    },
    /// Pay claims of the redemption queue, the oldest first
    Settle {
        /// Maximum number of claims to process
        #[arg(long, value_name = "N", default_value_t = MAX_SETTLE)]
        limit: u32,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Cancel a claim in the redemption queue
    Cancel {
        /// Id of the claim
        claim: u64,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Burn USDM for its share of the treasury's assets, at any time
    Exit(Exit),
    /// Burn USDM, or a queued claim, for a share of the treasury's assets
    ClaimBasket(ClaimBasket),
    /// Add treasury liquidity to a pool: an asset with newly minted USDM, or surplus with XMS from the reserve
    Allocate {
        /// Number of the pool
        pool: u32,
        /// Like 1000USDC
        amount: String,
        /// When the transaction expires: a duration from now, or seconds since 1970
        #[arg(long, value_name = "MOMENT", default_value = "120s")]
        #[arg(default_value_if("generate_only", "true", "1d"))]
        deadline: Moment,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// In recovery: withdraw a position that backs USDM from its pool
    Unwind {
        /// Number of the pool
        pool: u32,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: allow treasury liquidity in a pool
    RegisterPosition {
        /// Number of the pool
        pool: u32,
        #[arg(long)]
        kind: KindArg,
        /// Maximum to deposit, at cost, in 10^-6 US dollars
        #[arg(long, value_name = "MICRO-USD")]
        cap: Uint128,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: change the cap of a position, or allow exits only
    #[command(group = clap::ArgGroup::new("change").required(true).multiple(true))]
    UpdatePosition {
        /// Number of the pool
        pool: u32,
        #[arg(long, value_name = "MICRO-USD", group = "change")]
        cap: Option<Uint128>,
        #[arg(long, value_name = "true|false", group = "change")]
        exit_only: Option<bool>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: remove an empty position from the list
    UnregisterPosition {
        /// Number of the pool
        pool: u32,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: move idle assets into a yield position, within the daily spending limit
    Deposit {
        /// Number of the pool
        pool: u32,
        /// Amounts of the pool's assets, like 1000USDC 1000BUSD
        #[arg(required = true)]
        amounts: Vec<String>,
        /// Minimum LP tokens to get, like 1999LP
        #[arg(long, value_name = "AMOUNT", default_value = "0")]
        min_lp: String,
        #[arg(long, value_name = "MOMENT", default_value = "120s")]
        #[arg(default_value_if("generate_only", "true", "1d"))]
        deadline: Moment,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: withdraw LP tokens from a position
    Remove {
        /// Number of the pool
        pool: u32,
        /// LP tokens, like 500LP, or base units, like 500000000ulp
        lp: String,
        #[arg(long, value_name = "MOMENT", default_value = "120s")]
        #[arg(default_value_if("generate_only", "true", "1d"))]
        deadline: Moment,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: send an external asset to an account
    Spend {
        /// Like 1000USDC
        amount: String,
        /// Account: an address, a key name or a contract name
        recipient: String,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: vote in the chain's own governance
    VoteChain {
        proposal: u64,
        option: VoteArg,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: vote in another DAO
    CallDao {
        /// Address of the other DAO
        contract: String,
        /// JSON: a message named vote or cast_vote
        msg: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: start recovery
    DeclareRecovery(TxArgs),
    /// Owner: end recovery
    EndRecovery(TxArgs),
    /// Add XMS to the redemption reserve
    FundReserve {
        /// Like 1000XMS
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Give a stablecoin to the treasury as surplus; you get nothing for it
    FundSurplus {
        /// Like 1000USDC
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Close the epoch if it is due
    Poke(TxArgs),
    /// Record how much XMS a registered contract keeps out of circulation
    RecordNonCirculating {
        /// Contract: an address or a contract name
        contract: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: accept an asset
    RegisterAsset {
        /// Symbol, denom, native:DENOM or cw20:ADDRESS
        asset: String,
        #[arg(long)]
        level: LevelArg,
        #[arg(long, value_name = "N")]
        decimals: u8,
        /// Maximum that the treasury may hold, in base units of the asset
        #[arg(long, value_name = "UNITS")]
        cap: Uint128,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: change an asset's cap, delist it or list it again
    #[command(group = clap::ArgGroup::new("change").required(true).multiple(true))]
    UpdateAsset {
        /// Symbol, denom, native:DENOM or cw20:ADDRESS
        asset: String,
        /// Maximum that the treasury may hold, in base units of the asset
        #[arg(long, value_name = "UNITS", group = "change")]
        cap: Option<Uint128>,
        /// Whether it is accepted
        #[arg(long, value_name = "true|false", group = "change")]
        listed: Option<bool>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the contract that may launch, once; without a contract, none
    SetGenesis {
        /// Contract: an address or a contract name
        contract: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: change the list of contracts whose XMS does not count as circulating
    #[command(group = clap::ArgGroup::new("change").required(true).multiple(true))]
    UpdateNonCirculating {
        #[arg(long, value_name = "CONTRACT", group = "change")]
        add: Vec<String>,
        #[arg(long, value_name = "CONTRACT", group = "change")]
        remove: Vec<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: withdraw XMS from the redemption reserve
    WithdrawReserve {
        /// Like 1000XMS
        amount: String,
        /// Account: an address, a key name or a contract name
        recipient: String,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: replace all parameters
    UpdateParams {
        /// JSON, as under params in: marsd query treasury config --output json
        file: PathBuf,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner or guardian: lower limits; those left out do not change
    LowerLimits(LowerLimitsArgs),
    /// Owner or guardian: pause mint, redeem, settle, allocate, or minting with one asset
    Pause(Switch),
    /// Owner: extend a guardian's pause until the owner lifts it
    ConfirmPause(Switch),
    /// Owner: lift a pause
    Unpause(Switch),
    #[command(flatten)]
    Roles(Roles),
}

#[derive(Debug, Args)]
pub struct Trade {
    /// Like 100USDC to mint, 10USDM to redeem
    pub amount: String,
    /// Minimum to get, otherwise the transaction fails [default: set by --slippage]
    #[arg(long, value_name = "AMOUNT", conflicts_with = "slippage")]
    pub min_out: Option<String>,
    #[command(flatten)]
    pub terms: Terms,
}

#[derive(Debug, Args)]
pub struct Switch {
    /// mint, redeem, settle, allocate, or an asset
    pub switch: String,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
#[command(group = clap::ArgGroup::new("limit").required(true).multiple(true))]
pub struct LowerLimitsArgs {
    /// Share of the cap that may be minted per day, in basis points
    #[arg(long, value_name = "BP", group = "limit")]
    pub mint_rate: Option<u16>,
    /// Minimum of the daily mint limit, like 1000000USDM
    #[arg(long, value_name = "AMOUNT", group = "limit")]
    pub mint_floor: Option<String>,
    /// Redemption budget per epoch, as shares of user-owned USDM and of XMS depth, in basis points
    #[arg(long, value_name = "BP,BP", value_parser = budget, group = "limit")]
    pub epoch_budget: Option<Budget>,
    /// Redemption budget per day, as shares of user-owned USDM and of XMS depth, in basis points
    #[arg(long, value_name = "BP,BP", value_parser = budget, group = "limit")]
    pub day_budget: Option<Budget>,
    /// Share of the external assets that may be spent per day, in basis points
    #[arg(long, value_name = "BP", group = "limit")]
    pub spend_limit: Option<u16>,
    /// Maximum that the treasury may hold of an asset, like 500000USDC
    #[arg(long, value_name = "AMOUNT", group = "limit")]
    pub asset_cap: Vec<String>,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub enum LevelArg {
    Stable,
    Gold,
    LayerOne,
    Defi,
    Xms,
}

impl From<LevelArg> for Level {
    fn from(level: LevelArg) -> Self {
        match level {
            LevelArg::Stable => Self::Stable,
            LevelArg::Gold => Self::Gold,
            LevelArg::LayerOne => Self::LayerOne,
            LevelArg::Defi => Self::DeFi,
            LevelArg::Xms => Self::Xms,
        }
    }
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub enum KindArg {
    Usdm,
    Xms,
    Yield,
}

impl From<KindArg> for PositionKind {
    fn from(kind: KindArg) -> Self {
        match kind {
            KindArg::Usdm => Self::Usdm,
            KindArg::Xms => Self::Xms,
            KindArg::Yield => Self::Yield,
        }
    }
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub enum VoteArg {
    Yes,
    No,
    Abstain,
    NoWithVeto,
}

impl From<VoteArg> for ChainVote {
    fn from(vote: VoteArg) -> Self {
        match vote {
            VoteArg::Yes => Self::Yes,
            VoteArg::No => Self::No,
            VoteArg::Abstain => Self::Abstain,
            VoteArg::NoWithVeto => Self::NoWithVeto,
        }
    }
}

pub fn budget(text: &str) -> Result<Budget, String> {
    let wrong = || format!("{text:?} is not two shares in basis points, like 50,125");
    let (of_user_owned, of_depth) = text.split_once(',').ok_or_else(wrong)?;
    let bps = |text: &str| text.trim().parse().map(Bps).map_err(|_| wrong());
    Ok(Budget { of_user_owned: bps(of_user_owned)?, of_depth: bps(of_depth)? })
}

#[derive(Debug, Args)]
pub struct Exit {
    /// Like 100USDM
    pub amount: String,
    #[command(flatten)]
    pub basket: BasketArgs,
}

#[derive(Debug, Args)]
pub struct ClaimBasket {
    /// Like 100USDM; with --claim, all of it by default
    #[arg(required_unless_present = "claim")]
    pub amount: Option<String>,
    /// Id of your claim in the redemption queue
    #[arg(long, value_name = "ID")]
    pub claim: Option<u64>,
    #[command(flatten)]
    pub basket: BasketArgs,
}

/// Conditions for a share of the assets.
#[derive(Debug, Args)]
pub struct BasketArgs {
    /// Minimum to get of an asset, like 70USDC [default: set by --slippage]
    #[arg(long, value_name = "AMOUNT", conflicts_with = "slippage")]
    pub min_out: Vec<String>,
    /// Give up an asset, because it cannot be transferred
    #[arg(long, value_name = "ASSET")]
    pub skip: Vec<String>,
    #[command(flatten)]
    pub terms: Terms,
}
