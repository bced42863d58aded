use clap::{Args, Subcommand, ValueEnum};
use mars_client::moment::Moment;
use mars_types::fixed_income::Switch;

use crate::args::note_date::NoteDate;
use crate::args::percent::{Percent, slippage};
use crate::args::tx::TxArgs;
use crate::args::tx::roles::Roles;
use crate::args::tx::terms::{Gift, ImpactArgs};

#[derive(Debug, Subcommand)]
pub enum Notes {
    /// Lend USDM until a date, at the rate of today
    Lend {
        /// Like 2027-06-01; marsd query notes dates lists them
        date: NoteDate,
        /// Like 1000USDM
        amount: String,
        #[command(flatten)]
        limits: PoolLimits,
        #[command(flatten)]
        call: Call,
    },
    /// Leave early, if providers have USDM in the pool: sell notes for at least this much USDM
    Sell {
        date: NoteDate,
        /// Like 1000USDM
        amount: String,
        #[command(flatten)]
        limits: PoolLimits,
        #[command(flatten)]
        call: Call,
    },
    /// Borrow USDM until a date, at the rate of today
    Borrow {
        date: NoteDate,
        /// What you want to receive, like 1000USDM
        amount: String,
        /// Collateral to add, like 0.05BTC, or 0BTC to borrow against what is there
        #[arg(long, value_name = "AMOUNT")]
        collateral: String,
        #[command(flatten)]
        limits: PoolLimits,
        #[command(flatten)]
        call: Call,
    },
    /// Add collateral to a loan
    Add {
        date: NoteDate,
        /// Like 0.05BTC
        amount: String,
        #[command(flatten)]
        call: Call,
    },
    /// Withdraw collateral from a loan
    Take {
        date: NoteDate,
        /// Like 0.05BTC
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Repay a loan; early it costs less, as far as the pool has notes to buy back
    Repay {
        #[command(flatten)]
        loan: Loan,
        /// The most to pay, like 500USDM [default: the whole debt]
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
    /// Move your loan to another date
    Roll {
        /// Date of the loan
        date: NoteDate,
        /// The new date
        to: NoteDate,
        /// The collateral, like BTC
        asset: String,
        #[command(flatten)]
        limits: PoolLimits,
        #[command(flatten)]
        call: Call,
    },
    /// Pay a loan that is late or short of collateral, for collateral that is worth more; or bid in its auction
    Liquidate {
        #[command(flatten)]
        loan: Loan,
        /// The most to pay, like 500USDM
        amount: String,
        /// Minimum collateral to receive, like 0.01BTC; required for a bid in an auction [default: 1 % less than shown]
        #[arg(long, value_name = "AMOUNT")]
        min_taken: Option<String>,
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
    /// After 30 days of recovery: end an overdue loan, and set collateral worth its debt aside for the lenders
    Foreclose {
        #[command(flatten)]
        loan: Loan,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Supply the pool of a date, which earns fees and the rate of the day
    Provide {
        date: NoteDate,
        /// Like 1000USDM
        amount: String,
        #[command(flatten)]
        limits: PoolLimits,
        #[command(flatten)]
        call: Call,
    },
    /// Withdraw all that you supplied to a pool, USDM and notes
    Withdraw {
        date: NoteDate,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Transfer notes to somebody
    Transfer {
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
    /// After the date: collect what your notes and your part of the pool get, foreclosed collateral included
    Claim {
        date: NoteDate,
        /// Collect nothing but this foreclosed collateral, like BTC; USDM collects nothing but USDM
        #[arg(long, value_name = "ASSET")]
        only: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Add to the reserve, or make good the losses of a date
    Fund {
        /// Like 1000USDM
        amount: String,
        #[arg(long)]
        date: Option<NoteDate>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Send the surplus of the reserve to the fee collector
    Collect(TxArgs),
    /// Pay the loss of a date from the reserve
    Cover {
        date: NoteDate,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set what stays in the reserve however little debt there is
    SetReserveFloor {
        /// Like 50000USDM
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: accept an asset of the treasury as collateral
    ListCollateral(Cap),
    /// Owner: set the cap of an asset, and whether it is accepted for new debt
    UpdateCollateral {
        #[command(flatten)]
        cap: Cap,
        /// Accept no new debt
        #[arg(long)]
        closed: bool,
    },
    /// Owner or guardian: lower the cap of an asset
    LowerCap(Cap),
    /// Owner or guardian: pause trades, or new debt
    Pause(Stop),
    /// Owner: extend a guardian's pause until the owner lifts it
    ConfirmPause(Stop),
    /// Owner: lift a pause
    Unpause(Stop),
    #[command(flatten)]
    Roles(Roles),
}

/// What calls have in common whose result moves with the pool.
#[derive(Debug, Args)]
pub struct Call {
    /// When the transaction expires: a duration from now, or seconds since 1970
    #[arg(long, value_name = "MOMENT", default_value = "120s")]
    #[arg(default_value_if("generate_only", "true", "1d"))]
    pub deadline: Moment,
    #[command(flatten)]
    pub tx: TxArgs,
}

/// The limits of a trade with the pool of a date.
#[derive(Debug, Args)]
pub struct PoolLimits {
    /// How much worse than simulated the result may be, in percent of the amount [default: a hundredth of the interest; for provide, 2 % of the units]
    #[arg(long, value_name = "PERCENT", value_parser = slippage)]
    pub slippage: Option<Percent>,
    #[command(flatten)]
    pub impact: ImpactArgs,
}

/// A loan of somebody.
#[derive(Debug, Args)]
pub struct Loan {
    pub date: NoteDate,
    /// The collateral, like BTC
    pub asset: String,
    /// Whose loan it is [default: yours]
    #[arg(long, value_name = "ACCOUNT")]
    pub borrower: Option<String>,
}

#[derive(Debug, Args)]
pub struct Cap {
    /// Symbol, denom, native:DENOM or cw20:ADDRESS
    pub asset: String,
    /// Maximum debt against it, like 1000000USDM
    pub cap: String,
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
