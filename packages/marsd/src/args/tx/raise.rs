//! Transactions for the genesis event and the XMS sale.

use clap::{Args, Subcommand, ValueEnum};
use mars_client::moment::Moment;
use mars_types::{genesis, sale};

use crate::args::tx::TxArgs;
use crate::args::tx::roles::Roles;

#[derive(Debug, Subcommand)]
pub enum Genesis {
    /// Deposit funds to receive USDM at launch; you cannot withdraw before then
    Deposit(Payment),
    /// Launch USDM, within three hours after deposits close
    Launch(TxArgs),
    /// Claim your USDM, your XMS bonus and any unused deposit
    Claim {
        /// Claim only this part
        #[arg(long)]
        part: Option<GenesisPart>,
        #[command(flatten)]
        tx: TxArgs,
    },
    #[command(flatten)]
    Event(Event),
}

#[derive(Debug, Subcommand)]
pub enum Sale {
    /// Buy XMS, which starts vesting when the sale ends
    Buy(Payment),
    /// Finalize the sale after it has ended
    Finish(TxArgs),
    /// Claim your XMS into vesting, and a refund of any unused payment
    Claim {
        /// Claim only this part
        #[arg(long)]
        part: Option<SalePart>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Send the stakers' XMS to the staking contract, which must have a planned emission of exactly that
    /// amount
    FundStakers(TxArgs),
    /// Send the proceeds to the owner
    Collect(TxArgs),
    #[command(flatten)]
    Event(Event),
}

/// Commands shared by the genesis event and the sale.
#[derive(Debug, Subcommand)]
pub enum Event {
    /// Fund the event with the exact amount of XMS on offer
    Fund {
        /// Amount, like 50000000XMS
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Return unallocated XMS to the owner
    Recover(TxArgs),
    /// Owner or guardian: cancel the event; depositors can then claim a full refund
    Cancel(TxArgs),
    /// Owner: change the start time, before the first deposit
    Reschedule {
        /// New start time: a duration from now, or a Unix timestamp
        start: Moment,
        #[command(flatten)]
        tx: TxArgs,
    },
    #[command(flatten)]
    Roles(Roles),
}

#[derive(Debug, Args)]
pub struct Payment {
    /// Amount to pay, like 100USDC
    pub amount: String,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub enum GenesisPart {
    Usdm,
    Refund,
    Bonus,
}

impl From<GenesisPart> for genesis::Part {
    fn from(part: GenesisPart) -> Self {
        match part {
            GenesisPart::Usdm => Self::Usdm,
            GenesisPart::Refund => Self::Refund,
            GenesisPart::Bonus => Self::Bonus,
        }
    }
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub enum SalePart {
    Refund,
    Xms,
}

impl From<SalePart> for sale::Part {
    fn from(part: SalePart) -> Self {
        match part {
            SalePart::Refund => Self::Refund,
            SalePart::Xms => Self::Xms,
        }
    }
}
