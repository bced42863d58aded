use std::path::PathBuf;

use clap::{Args, Subcommand, ValueEnum};
use cosmwasm_std::Uint128;
use mars_client::io::moment::Moment;
use mars_format::percent::Percent;
use mars_types::Bps;
use mars_types::treasury::{Budget, ChainVote, Level, MAX_SETTLE, PositionKind};

use crate::contracts::standard::roles::Roles;
use crate::submit::flags::TxArgs;
use crate::submit::terms::{Gift, LossArgs, Terms};

#[derive(Debug, Subcommand)]
pub enum Treasury {
    /// Mint USDM with an asset
    Mint(Trade),
    /// Redeem USDM for XMS from the reserve
    Redeem {
        #[command(flatten)]
        trade: Trade,
        /// Queue any amount that cannot be paid immediately; --max-loss applies to today's price, and nothing limits the later one
        #[arg(long)]
        queue: bool,
    },
    /// Settle queued redemptions, oldest first
    Settle {
        /// Maximum number of claims to process
        #[arg(long, value_name = "N", default_value_t = MAX_SETTLE)]
        limit: u32,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Cancel a claim in the redemption queue
    Cancel {
        /// Claim id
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
        /// Pool id
        pool: u32,
        /// Amount, like 1000USDC
        amount: String,
        /// When the transaction expires: a duration from now, or a Unix timestamp
        #[arg(long, value_name = "TIME", default_value = "120s")]
        #[arg(default_value_if("generate_only", "true", "1d"))]
        deadline: Moment,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// In recovery: withdraw a position that backs USDM from its pool
    Unwind {
        /// Pool id
        pool: u32,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: allow treasury liquidity in a pool
    RegisterPosition {
        /// Pool id
        pool: u32,
        /// usdm pairs a stablecoin with new USDM, xms pairs surplus with XMS, yield holds only stablecoins
        #[arg(long)]
        kind: KindArg,
        /// Maximum to deposit, at cost, in 10^-6 US dollars
        #[arg(long, value_name = "MICRO-USD")]
        cap: Uint128,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: change a position's cap, or make it withdrawal-only
    #[command(group = clap::ArgGroup::new("change").required(true).multiple(true))]
    UpdatePosition {
        /// Pool id
        pool: u32,
        /// Maximum to deposit, at cost, in 10^-6 US dollars
        #[arg(long, value_name = "MICRO-USD", group = "change")]
        cap: Option<Uint128>,
        /// Whether the position is withdrawal-only
        #[arg(long, value_name = "true|false", group = "change")]
        exit_only: Option<bool>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: remove an empty position from the list
    UnregisterPosition {
        /// Pool id
        pool: u32,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: move idle assets into a yield position, within the daily spending limit
    Deposit {
        /// Pool id
        pool: u32,
        /// Amounts of the pool's assets, like 1000USDC 1000BUSD
        #[arg(required = true)]
        amounts: Vec<String>,
        /// Minimum LP tokens to receive, like 1999LP
        #[arg(long, value_name = "AMOUNT", default_value = "0")]
        min_lp: String,
        /// When the transaction expires: a duration from now, or a Unix timestamp
        #[arg(long, value_name = "TIME", default_value = "120s")]
        #[arg(default_value_if("generate_only", "true", "1d"))]
        deadline: Moment,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: withdraw LP tokens from a position
    Remove {
        /// Pool id
        pool: u32,
        /// LP tokens, like 500LP, or base units, like 500000000ulp
        lp: String,
        /// When the transaction expires: a duration from now, or a Unix timestamp
        #[arg(long, value_name = "TIME", default_value = "120s")]
        #[arg(default_value_if("generate_only", "true", "1d"))]
        deadline: Moment,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: send an external asset to an account
    Spend {
        /// Amount, like 1000USDC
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
        /// Proposal id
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
        /// Amount, like 1000XMS
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Donate a stablecoin to the treasury's surplus; you receive nothing in return
    FundSurplus {
        /// Amount, like 1000USDC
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
        /// Asset class
        #[arg(long, value_name = "CLASS")]
        level: LevelArg,
        /// The asset's decimals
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
    /// Owner: set the contract that may perform the one-time launch; omit it to clear the setting
    SetGenesis {
        /// Contract: an address or a contract name
        contract: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: change the list of contracts whose XMS does not count as circulating
    #[command(group = clap::ArgGroup::new("change").required(true).multiple(true))]
    UpdateNonCirculating {
        /// Contract to add
        #[arg(long, value_name = "CONTRACT", group = "change")]
        add: Vec<String>,
        /// Contract to remove
        #[arg(long, value_name = "CONTRACT", group = "change")]
        remove: Vec<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: withdraw XMS from the redemption reserve
    WithdrawReserve {
        /// Amount, like 1000XMS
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
        /// JSON file with the params object shown by marsd query treasury config --output json
        file: PathBuf,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner or guardian: lower limits; omitted limits stay unchanged
    LowerLimits(LowerLimitsArgs),
    /// Owner or guardian: pause mint, redeem, settle, allocate, or minting with one asset
    Pause(Switch),
    /// Owner: extend a guardian's pause until the owner lifts it
    ConfirmPause(Switch),
    /// Owner or guardian: lift a pause; when the guardian does, it ends an hour later
    Unpause(Switch),
    #[command(flatten)]
    Roles(Roles),
}

#[derive(Debug, Args)]
pub struct Trade {
    /// Amount to pay, like 100USDC to mint or 10USDM to redeem
    pub amount: String,
    /// Minimum to receive, otherwise the transaction fails [default: set by --slippage]
    #[arg(long, value_name = "AMOUNT", conflicts_with = "slippage")]
    pub min_out: Option<String>,
    #[command(flatten)]
    pub loss: LossArgs,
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
    /// Floor of the daily mint limit, like 1000000USDM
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
    /// Maximum treasury holding of an asset, like 500000USDC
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
    /// Amount to burn, like 100USDM
    pub amount: String,
    #[command(flatten)]
    pub basket: BasketArgs,
}

#[derive(Debug, Args)]
pub struct ClaimBasket {
    /// Amount to burn, like 100USDM; with --claim, defaults to the whole claim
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
    /// Minimum amount of an asset to receive, like 70USDC [default: set by --slippage]
    #[arg(long, value_name = "AMOUNT", conflicts_with = "slippage")]
    pub min_out: Vec<String>,
    /// Forfeit your share of an asset that cannot be transferred
    #[arg(long, value_name = "ASSET")]
    pub skip: Vec<String>,
    /// Maximum loss against the oracle's prices, in percent and before slippage [default: any]
    #[arg(long, value_name = "PERCENT")]
    pub max_loss: Option<Percent>,
    #[command(flatten)]
    pub terms: Terms,
}
