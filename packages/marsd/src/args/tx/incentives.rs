use clap::{Args, Subcommand, ValueEnum};
use mars_types::incentives::{Purpose, Switch};

use crate::args::tx::TxArgs;
use crate::args::tx::roles::Roles;
use crate::args::tx::staking::SetMembership;

#[derive(Debug, Subcommand)]
pub enum Incentives {
    /// Stake LP tokens of a pool to earn XMS
    Deposit(Liquidity),
    /// Withdraw staked LP tokens; their rewards stay yours
    Withdraw(Liquidity),
    /// Harvest the rewards of your liquidity: a sixtieth is paid at once, the rest over 177 days
    Harvest {
        /// Numbers of pools [default: all in which you have rewards]
        pools: Vec<u32>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Claim the rewards of your trades, which are paid like those of liquidity
    ClaimTrades {
        /// Days since 1970 [default: those of the last 31 that you have not claimed]
        days: Vec<u32>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Add XMS to what is given
    Fund {
        purpose: PurposeArg,
        /// Like 100000XMS
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: take back XMS that a budget has not given yet
    Recover {
        purpose: PurposeArg,
        /// Maximum to take back, like 100000XMS [default: all]
        amount: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: replace the list of pools that earn
    SetPools {
        /// Each with its weight and the least LP tokens that earn, like 1:50:9000LP
        #[arg(required = true, value_name = "POOL:WEIGHT:LEAST")]
        pools: Vec<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the contract that boosts stakes
    SetMembership(SetMembership),
    /// Owner: replace all parameters
    UpdateParams {
        /// What all pools give together in a day, like 28800XMS
        #[arg(long, value_name = "AMOUNT")]
        rate: String,
        /// Most that the trades of a day earn, like 5000XMS
        #[arg(long, value_name = "AMOUNT")]
        pot: String,
        /// What trades earn, as a share of the protocol's part of their fees, in basis points
        #[arg(long, value_name = "BP")]
        trade_share: u16,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner or guardian: pause deposits of LP tokens, or rewards of trades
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
    /// Number of the pool
    pub pool: u32,
    /// LP tokens, like 5000LP [default: all that you have]
    #[arg(value_name = "AMOUNT")]
    pub lp: Option<String>,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct Stop {
    pub switch: SwitchArg,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub enum PurposeArg {
    /// Liquidity
    Mining,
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
