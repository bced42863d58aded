//! What a user should know about a plan. `mars-format` puts it into words.

use cosmwasm_std::{Decimal, Uint128};
use mars_types::{Asset, AssetAmount, AssetUnchecked, Refusal};

use crate::Refused;
use crate::protocol::loans::{BadDebt, Overpayment};
use crate::protocol::pauses::{Switch, Unlifted};
use crate::protocol::value::LoanHealth;
use crate::trade::{Offer, Quote, WARN_LOSS, Warning, Way};

/// How much a notice matters.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Level {
    /// A routine figure, which only a person needs.
    Detail,
    /// Advice that does not judge the action.
    Note,
    Warning,
    /// A warning that the plan leaves out a part of the job.
    Skipped,
}

/// Losses and impacts are in basis points. A `cause` is the text of a query's error.
#[derive(Debug, Clone)]
pub enum Notice {
    // Prices
    /// One of the quote's warnings.
    Quote(Warning, Box<Quote>),
    /// The rest of an exit's basket, which stays in the treasury.
    Forfeits(Vec<AssetAmount>),
    /// This quote pays more than the chosen one, but is over its limit.
    OverLimit(Box<Quote>),
    /// What one-sided liquidity loses at the oracle's prices.
    PoolLoss(i64),
    /// None if a pool has no price yet.
    Impact(Option<i64>),
    /// The limit on loss has raised the user's minimum to this.
    RaisedMinimum {
        asset: AssetUnchecked,
        least: Uint128,
    },
    NoPrices {
        cause: String,
    },

    // Swaps and the gateway
    /// The treasury beats the pools, which pay `swap` or cannot take the trade.
    TreasuryPaysMore {
        treasury: Offer,
        swap: Option<Vec<AssetAmount>>,
    },
    /// A trade on this chain is worth more than any order.
    BetterWithoutGateway(Offer),
    /// The minimum of an order was raised against front-running.
    RaisedOrderMinimum(Way),
    MinimumAboveQuote,
    DeadlinePassed(u64),

    // The treasury
    /// In USD for an XMS.
    RedemptionLags {
        market: Decimal,
        payout: Decimal,
    },
    /// The least number of days until a queued claim is paid in full. None without an XMS price.
    QueueWait(Option<u64>),
    /// Cancelling a claim costs `fee`, and exiting with it `cost`, in µUSD.
    ExitInstead {
        claim: u64,
        fee: Uint128,
        cost: Option<Uint128>,
        gets: Vec<AssetAmount>,
    },

    // Loans
    /// The message expires at this time, before the user's deadline.
    EarlierDeadline(u64),
    /// What a limit allows for the interest until the deadline, in uusdm. Another trader can take it.
    Allowance(Uint128),
    /// A repayment will cost this many uusdm at its deadline, which is more than it sends.
    ShortAtDeadline(Uint128),
    /// The loan may be liquidated before it is rolled. The contract only requires that the new notes pay what is left.
    LiquidationWidensRoll,
    /// A loan that would not be safe.
    Unhealthy {
        asset: Asset,
        health: LoanHealth,
    },
    /// Bad debt that the reserve covers, or that the user has accepted.
    BadDebt(BadDebt),
    UnpricedCollateral(Asset),
    /// A liquidation's loss, which the user has accepted.
    Overpays(Overpayment),
    /// Notes do not trade, so a repayment saves none of this interest.
    LostInterest {
        interest: Uint128,
        closed: Option<Refusal>,
    },
    ForeclosurePaused(Refusal),

    // Payments and the sale
    /// Another invoice with this id was paid, so this one never can be.
    InvoiceIdTaken(String),
    /// The contract did not record which till signed the paid invoice with this id.
    TillUnknown(String),
    /// The treasury has paused the coin of a sale that does not know of pauses.
    SaleCoinPaused(Asset),
    /// The treasury does not say whether it has.
    UnreadablePause {
        cause: String,
    },
    /// A transfer to the contract with this name belongs to the MarsDAO.
    BelongsToDao(String),
    /// Without a node, recipients that may be tokens or other contracts were not looked up.
    UnknownRecipients {
        cause: String,
    },

    // Payrolls
    /// The node has no block before this time, so only later payrolls were searched.
    PayrollsPruned {
        since: u64,
    },
    PayrollsUnread {
        cause: String,
    },

    // Pauses
    UnreadableSwitches {
        contract: &'static str,
        cause: String,
    },
    OtherGuardian {
        contract: &'static str,
        sender: String,
    },
    SwitchRefused {
        switch: Switch,
        refused: Refused,
    },
    /// The guardian must wait before it pauses this again.
    Resting(Switch),
    NotRenewable(Switch),
    /// A price that liquidations need.
    Spared(Switch),
    /// The prices that liquidations need are paused too, because they are unknown.
    NothingSpared {
        cause: String,
    },
    /// Pools of unknown tokens, which stay open. With `needs_both`, each takes two pauses.
    OtherPools {
        count: u64,
        needs_both: bool,
    },
    OtherPoolsUnknown {
        cause: String,
    },
    /// This open proposal would lift a pause.
    UnpausingProposal(u64),
    UnpausingProposalsUnknown {
        cause: String,
    },
    StaysPaused(Switch, Unlifted),
}

impl Notice {
    pub fn level(&self) -> Level {
        match self {
            Self::Impact(impact) if *impact <= Some(WARN_LOSS) => Level::Detail,
            Self::RaisedMinimum { .. }
            | Self::TreasuryPaysMore { .. }
            | Self::BetterWithoutGateway(_)
            | Self::RaisedOrderMinimum(_)
            | Self::ExitInstead { .. }
            | Self::EarlierDeadline(_)
            | Self::Allowance(_)
            | Self::ForeclosurePaused(_)
            | Self::Spared(_)
            | Self::NotRenewable(_) => Level::Note,
            Self::BelongsToDao(name) if name == crate::network::names::DAO => Level::Note,
            Self::UnreadableSwitches { .. }
            | Self::OtherGuardian { .. }
            | Self::SwitchRefused { .. }
            | Self::Resting(_) => Level::Skipped,
            _ => Level::Warning,
        }
    }
}
