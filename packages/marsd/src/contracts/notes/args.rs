use clap::{Args, Subcommand, ValueEnum};
use mars_client::io::moment::Moment;
use mars_format::percent::{Percent, slippage};
use mars_types::fixed_income::Switch;

use super::date::NoteDate;
use crate::contracts::standard::roles::Roles;
use crate::submit::flags::TxArgs;
use crate::submit::terms::{Gift, PriceArgs};

const LENDERS_MAX_LOSS: &str = "Maximum loss by price impact [default: 5], and from insolvent loans that the loss reserve \
    does not cover [default: 0], in percent";

#[derive(Debug, Subcommand)]
pub enum Notes {
    /// Lend USDM until maturity, locking in the current rate
    #[command(mut_arg("max_loss", |arg| arg.help(LENDERS_MAX_LOSS)))]
    Lend {
        /// Maturity, like 2027-06-01; marsd query notes maturities lists them
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
        /// Amount to lend, like 1000USDM
        amount: String,
        #[command(flatten)]
        limits: PoolLimits,
        #[command(flatten)]
        call: Call,
    },
    /// Sell notes before maturity, if the pool has enough USDM
    Sell {
        /// Maturity, like 2027-06-01
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
        /// Minimum amount to receive, like 1000USDM
        amount: String,
        #[command(flatten)]
        limits: PoolLimits,
        #[command(flatten)]
        call: Call,
    },
    /// Borrow USDM until maturity, locking in the current rate
    Borrow {
        /// Maturity, like 2027-06-01
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
        /// Amount to borrow, like 1000USDM
        amount: String,
        /// Collateral to add, like 0.05BTC, or 0BTC to borrow against your existing collateral
        #[arg(long, value_name = "AMOUNT")]
        collateral: String,
        #[command(flatten)]
        limits: PoolLimits,
        #[command(flatten)]
        call: Call,
    },
    /// Add collateral to a loan
    Add {
        /// Maturity, like 2027-06-01
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
        /// Collateral to add, like 0.05BTC
        amount: String,
        #[command(flatten)]
        call: Call,
    },
    /// Withdraw collateral from a loan
    Take {
        /// Maturity, like 2027-06-01
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
        /// Collateral to withdraw, like 0.05BTC
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Repay a loan; repaying early saves interest while the pool has notes to buy back
    #[command(mut_arg("max_loss", |arg| arg.help("Maximum loss by price impact, in percent [default: any]")))]
    Repay {
        #[command(flatten)]
        loan: Loan,
        /// Maximum to pay, like 500USDM [default: the whole debt]
        #[arg(long, value_name = "AMOUNT")]
        amount: Option<String>,
        /// Withdraw all collateral in the same transaction
        #[arg(long, conflicts_with_all = ["amount", "borrower"])]
        take: bool,
        #[command(flatten)]
        limits: PoolLimits,
        #[command(flatten)]
        call: Call,
    },
    /// Roll your loan over to another maturity
    Roll {
        /// Current maturity, like 2027-06-01
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
        /// New maturity
        #[arg(value_name = "NEW_MATURITY")]
        to: NoteDate,
        /// Collateral asset, like BTC
        asset: String,
        #[command(flatten)]
        limits: PoolLimits,
        #[command(flatten)]
        call: Call,
    },
    /// Liquidate a loan that is late or above its liquidation threshold, or bid in its auction
    Liquidate {
        #[command(flatten)]
        loan: Loan,
        /// Maximum to pay, like 500USDM
        amount: String,
        /// Minimum collateral to receive, like 0.01BTC; required for a bid in an auction [default: 1% less
        /// than quoted]
        #[arg(long, value_name = "AMOUNT")]
        min_taken: Option<String>,
        /// Maximum loss at the last reported price, in percent [default: up to 1 USDM]
        #[arg(long, value_name = "PERCENT")]
        max_loss: Option<Percent>,
        #[command(flatten)]
        call: Call,
    },
    /// Start the auction of an overdue loan whose collateral has no price, or keep it running; bid with liquidate
    Auction {
        #[command(flatten)]
        loan: Loan,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Foreclose a loan that is 30 days late or whose auction has run for 168 hours, setting aside
    /// collateral for the lenders
    ///
    /// Foreclosure is blocked while the treasury has paused the collateral. Without an auction, a pause of
    /// the collateral's price also blocks it.
    Foreclose {
        #[command(flatten)]
        loan: Loan,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Provide liquidity to a maturity's pool, to earn fees and a variable rate
    ///
    /// The pool takes USDM and notes. Your own notes are used first; --dry-run shows how many.
    #[command(mut_arg("max_loss", |arg| arg.help(LENDERS_MAX_LOSS)))]
    Provide {
        /// Maturity, like 2027-06-01
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
        /// Amount, like 1000USDM
        amount: String,
        #[command(flatten)]
        limits: PoolLimits,
        #[command(flatten)]
        call: Call,
    },
    /// Withdraw all your liquidity from a maturity's pool, as USDM and notes
    Withdraw {
        /// Maturity, like 2027-06-01
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Transfer notes to another account
    Transfer {
        /// Maturity, like 2027-06-01
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
        /// Face value, like 1000USDM
        notes: String,
        /// Account: an address, a key name or a contract name
        to: String,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Claim the payout for your notes and pool shares at maturity, including any foreclosed collateral
    Claim {
        /// Maturity, like 2027-06-01
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
        /// Claim only this asset: USDM, or foreclosed collateral like BTC
        #[arg(long, value_name = "ASSET")]
        only: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Add USDM to the loss reserve, or cover a maturity's losses
    Fund {
        /// Amount, like 1000USDM
        amount: String,
        /// Cover this maturity's losses instead of adding to the reserve
        #[arg(long, value_name = "MATURITY")]
        date: Option<NoteDate>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Send the reserve's surplus to the fee collector
    Collect(TxArgs),
    /// Cover a maturity's losses from the reserve
    Cover {
        /// Maturity, like 2027-06-01
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the minimum reserve target, which applies regardless of total debt
    SetReserveFloor {
        /// Amount, like 50000USDM
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: accept a treasury asset as collateral
    ListCollateral(Cap),
    /// Owner: set a collateral asset's debt cap, and whether it can secure new debt
    UpdateCollateral {
        #[command(flatten)]
        cap: Cap,
        /// Stop new borrowing against this asset
        #[arg(long)]
        closed: bool,
    },
    /// Owner or guardian: lower a collateral asset's debt cap
    LowerCap(Cap),
    /// Owner or guardian: pause trading or borrowing
    Pause(Stop),
    /// Owner: extend a guardian's pause until the owner lifts it
    ConfirmPause(Stop),
    /// Owner or guardian: lift a pause; when the guardian does, it ends an hour later
    Unpause(Stop),
    #[command(flatten)]
    Roles(Roles),
}

/// Arguments shared by calls that have a deadline.
#[derive(Debug, Args)]
pub struct Call {
    /// When the transaction expires: a duration from now, or a Unix timestamp
    #[arg(long, value_name = "TIME", default_value = "120s")]
    #[arg(default_value_if("generate_only", "true", "1d"))]
    pub deadline: Moment,
    #[command(flatten)]
    pub tx: TxArgs,
}

/// Slippage and price impact limits for a trade with a maturity's pool.
#[derive(Debug, Args)]
pub struct PoolLimits {
    /// Slippage tolerance, in percent of the amount [default: 1% of the interest; for provide, 2% of the pool
    /// shares and of your own notes]
    #[arg(long, value_name = "PERCENT", value_parser = slippage)]
    pub slippage: Option<Percent>,
    #[command(flatten)]
    pub price: PriceArgs,
}

/// Identifies a loan.
#[derive(Debug, Args)]
pub struct Loan {
    /// Maturity, like 2027-06-01
    #[arg(value_name = "MATURITY")]
    pub date: NoteDate,
    /// Collateral asset, like BTC
    pub asset: String,
    /// The loan's borrower [default: the sender]
    #[arg(long, value_name = "ACCOUNT")]
    pub borrower: Option<String>,
}

#[derive(Debug, Args)]
pub struct Cap {
    /// Symbol, denom, native:DENOM or cw20:ADDRESS
    pub asset: String,
    /// Maximum debt against this asset, like 1000000USDM
    pub cap: String,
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
pub enum SwitchArg {
    Trade,
    Borrow,
}

impl From<SwitchArg> for Switch {
    fn from(switch: SwitchArg) -> Self {
        match switch {
            SwitchArg::Trade => Self::Trade,
            SwitchArg::Borrow => Self::Borrow,
        }
    }
}
