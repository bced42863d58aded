//! Genesis and the sale, which take deposits alike.

use clap::{Args, Subcommand, ValueEnum};
use mars_client::moment::Moment;
use mars_types::{genesis, sale};

use crate::args::tx::TxArgs;
use crate::args::tx::roles::Roles;

#[derive(Debug, Subcommand)]
pub enum Genesis {
    /// Deposit for USDM; you cannot withdraw before the launch
    Deposit(Payment),
    /// Launch, within three hours after the end
    Launch(TxArgs),
    /// Claim your USDM, the rest of your deposit and your bonus
    Claim {
        /// Only this part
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
    /// Buy XMS; it is released from the end of the sale on
    Buy(Payment),
    /// Finish the sale after its end
    Finish(TxArgs),
    /// Claim your XMS, which goes to vesting, and the rest of what you paid
    Claim {
        /// Only this part
        #[arg(long)]
        part: Option<SalePart>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Send the stakers' XMS to staking, which must have planned an emission of exactly that total
    FundStakers(TxArgs),
    /// Send the proceeds to the owner
    Collect(TxArgs),
    #[command(flatten)]
    Event(Event),
}

/// What can be done with both.
#[derive(Debug, Subcommand)]
pub enum Event {
    /// Put in the XMS that is on offer, exactly
    Fund {
        /// Like 50000000XMS
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Send XMS that nobody gets to the owner
    Recover(TxArgs),
    /// Owner or guardian: cancel it; everybody can claim the whole deposit back
    Cancel(TxArgs),
    /// Owner: move the start, before the first deposit
    Reschedule {
        /// A duration from now, or seconds since 1970
        start: Moment,
        #[command(flatten)]
        tx: TxArgs,
    },
    #[command(flatten)]
    Roles(Roles),
}

#[derive(Debug, Args)]
pub struct Payment {
    /// Like 100USDC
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
