use clap::{Args, Subcommand, ValueEnum};
use mars_types::incentives::{Purpose, Switch};

use crate::args::tx::TxArgs;
use crate::args::tx::roles::Roles;
use crate::args::tx::staking::SetMembership;

#[derive(Debug, Subcommand)]
pub enum Incentives {
    /// Stake a pool's LP tokens to earn XMS
    Deposit(Liquidity),
    /// Withdraw staked LP tokens; you keep the accrued rewards
    Withdraw(Liquidity),
    /// Harvest your liquidity rewards: 1/60 is paid immediately, and the remainder vests over 177 days
    Harvest {
        /// Pool ids [default: every pool in which you have rewards]
        pools: Vec<u32>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Claim your trading rewards, which vest like liquidity rewards
    ClaimTrades {
        /// Day numbers, counted from 1970-01-01 [default: your unclaimed days among the last 31]
        days: Vec<u32>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Add XMS to a reward budget
    Fund {
        /// Reward budget
        purpose: PurposeArg,
        /// Amount, like 100000XMS
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: recover unspent XMS from a reward budget
    Recover {
        /// Reward budget
        purpose: PurposeArg,
        /// Maximum to recover, like 100000XMS [default: all]
        amount: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: replace the list of incentivized pools
    SetPools {
        /// Each pool with its weight and the minimum total stake at which it earns rewards, like 1:50:9000LP
        #[arg(required = true, value_name = "POOL:WEIGHT:MIN_STAKED")]
        pools: Vec<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the membership contract, which provides reward boosts
    SetMembership(SetMembership),
    /// Owner: replace all parameters
    UpdateParams {
        /// Daily liquidity rewards across all pools, like 28800XMS
        #[arg(long, value_name = "AMOUNT")]
        rate: String,
        /// Daily cap on trading rewards, like 5000XMS
        #[arg(long, value_name = "AMOUNT")]
        pot: String,
        /// Trading rewards as a share of the protocol fees paid, in basis points
        #[arg(long, value_name = "BP")]
        trade_share: u16,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner or guardian: pause LP deposits or trading rewards
    Pause(Stop),
    /// Owner: extend a guardian's pause until the owner lifts it
    ConfirmPause(Stop),
    /// Owner: lift a pause
    Unpause(Stop),
    #[command(flatten)]
    Roles(Roles),
}

#[derive(Debug, Args)]
pub struct Liquidity {
    /// Pool id
    pub pool: u32,
    /// LP tokens, like 5000LP [default: all]
    #[arg(value_name = "AMOUNT")]
    pub lp: Option<String>,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct Stop {
    /// Operation to pause or unpause
    pub switch: SwitchArg,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub enum PurposeArg {
    /// Liquidity rewards
    Mining,
    /// Trading rewards
    Trades,
}

impl From<PurposeArg> for Purpose {
    fn from(purpose: PurposeArg) -> Self {
        match purpose {
            PurposeArg::Mining => Self::Mining,
            PurposeArg::Trades => Self::Trades,
        }
    }
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub enum SwitchArg {
    Deposit,
    Trades,
}

impl From<SwitchArg> for Switch {
    fn from(switch: SwitchArg) -> Self {
        match switch {
            SwitchArg::Deposit => Self::Deposit,
            SwitchArg::Trades => Self::Trades,
        }
    }
}
