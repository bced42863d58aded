use clap::Subcommand;
use futures_util::join;
use mars_client::io::json::json_of;
use mars_client::network::names::FIXED_INCOME;
use mars_client::protocol::loans::Borrowing;
use mars_client::protocol::value::Appraiser;
use mars_client::trade::trusted;
use mars_types::fixed_income::{AuctionReceipt, BorrowReceipt, Loan, QueryMsg, Size};
use mars_types::{Asset, Simulation};
use serde_json::json;

use super::date::NoteDate;
use super::offers::Offers;
use super::show::{
    WithHealth, account, auction, borrow_receipt, collateral, date as one_date, dates, lend_receipt, loans,
    reserve,
};
use crate::context::Context;
use crate::context::assets::of_token;
use crate::contracts::standard::query::ContractQuery;
use crate::failure::{Failure, Outcome};
use crate::input::page::Limit;
use crate::output::Output;

#[derive(Debug, Subcommand)]
pub enum Notes {
    /// List maturities, with their rates and the amounts available to lend and borrow
    #[command(visible_alias = "maturities")]
    Dates,
    /// Show a maturity's rates, pool and debt
    #[command(visible_alias = "maturity")]
    Date {
        /// Maturity, like 2027-06-01
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
    },
    /// List a maturity's loans, and when each becomes late
    Loans {
        /// Maturity, like 2027-06-01
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
        #[command(flatten)]
        limit: Limit,
    },
    /// Show an account's notes and pool shares
    Account {
        /// Maturity, like 2027-06-01
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
        /// Account: an address, a key name or a contract name
        account: String,
    },
    /// Quote the cost of a loan
    Loan {
        /// Maturity, like 2027-06-01
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
        /// Amount to borrow, like 1000USDM
        amount: String,
        /// Collateral, like 0.05BTC
        #[arg(long, value_name = "AMOUNT")]
        collateral: String,
        /// Borrower: an address, a key name or a contract name
        #[arg(long, value_name = "ACCOUNT")]
        borrower: String,
    },
    /// Quote the yield from lending
    Yield {
        /// Maturity, like 2027-06-01
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
        /// Amount to lend, like 1000USDM
        amount: String,
    },
    /// List the assets that are accepted as collateral
    Collateral,
    /// Show the loss reserve and its target
    Reserve,
    /// Show what a bid would buy in the auction of an overdue loan whose collateral has no price
    Auction {
        /// Maturity, like 2027-06-01
        #[arg(value_name = "MATURITY")]
        date: NoteDate,
        /// Collateral asset, like BTC
        asset: String,
        /// Borrower: an address, a key name or a contract name
        borrower: String,
    },
    #[command(flatten)]
    Contract(ContractQuery),
}

impl Notes {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Dates => {
                let (answer, offers) = join!(context.loans().maturities(), Offers::query(context));
                let (answer, offers) = (answer?, offers?);
                let all: Vec<_> = answer.dates.iter().map(|date| offers.with_yield(date)).collect();
                let json = json!({"dates": json_of(&all)?, "can_open": answer.can_open});
                Ok(Output::new(json, dates(context, &answer, &offers)?))
            }
            Self::Date { date: NoteDate(date) } => {
                let (answer, offers) = join!(context.loans().date(date), Offers::query(context));
                let (answer, offers) = (answer?, offers?);
                Ok(Output::new(json_of(&offers.with_yield(&answer))?, one_date(context, &answer, &offers)?))
            }
            Self::Loans { date: NoteDate(date), limit } => {
                let count = limit.to_read().try_into().ok();
                let (entries, more) = limit.cut(context.loans().of_maturity(date, count).await?);
                let mut answer = vec![];
                // A maturity without a pool has no terms.
                if !entries.is_empty() {
                    let appraiser = Appraiser::query(context, date).await?;
                    for inner in entries {
                        let loan = Loan { debt: inner.due, ..inner.loan };
                        answer.push(WithHealth { health: appraiser.health(&inner.asset, loan)?, inner });
                    }
                }
                let table = loans(context, &answer, context.now().await?)?;
                Ok(Output::new(json!({"loans": json_of(&answer)?}), table).with_more(more))
            }
            Self::Account { date: NoteDate(date), account: name } => {
                let answer = context.loans().account(date, context.address(&name)?).await?;
                Ok(Output::new(json_of(&answer)?, account(context, &answer)?))
            }
            Self::Loan { date: NoteDate(date), amount, collateral, borrower } => {
                let collateral = context.amount(&collateral)?;
                let query = QueryMsg::SimulateBorrow {
                    date,
                    asset: (&collateral.asset).into(),
                    borrower: context.address(&borrower)?,
                    collateral: collateral.value,
                    size: Size::Usdm(of_token(context, &amount, "usdm")?.value),
                };
                let answer: Simulation<BorrowReceipt> = context.loans().query(&query).await?;
                let receipt = answer.result().map_err(Failure::would_refuse)?;
                let appraiser = Appraiser::query(context, date).await?;
                let health = appraiser.health(&trusted((&collateral.asset).into()), receipt.loan)?;
                let quote = Borrowing { receipt, health };
                Ok(Output::new(json_of(&quote)?, borrow_receipt(context, &quote)?))
            }
            Self::Yield { date: NoteDate(date), amount } => {
                let size = Size::Usdm(of_token(context, &amount, "usdm")?.value);
                let answer = context.loans().simulate_lend(date, size).await?;
                let receipt = answer.result().map_err(Failure::would_refuse)?;
                Ok(Output::new(json_of(&receipt)?, lend_receipt(date, &receipt, None)))
            }
            Self::Collateral => {
                let answer = context.loans().collateral().await?;
                Ok(Output::new(json_of(&answer)?, collateral(context, &answer)?))
            }
            Self::Reserve => {
                let answer = context.loans().reserve().await?;
                Ok(Output::new(json_of(&answer)?, reserve(context, &answer)?))
            }
            Self::Auction { date: NoteDate(date), asset, borrower } => {
                let (asset, borrower) = (context.asset_id(&asset)?, context.address(&borrower)?);
                let collateral = Asset::from_key(&asset.to_string()).map_err(Failure::internal)?;
                let query = QueryMsg::SimulateAuction { date, asset, borrower };
                let answer: Simulation<AuctionReceipt> = context.loans().query(&query).await?;
                let receipt = answer.result().map_err(Failure::would_refuse)?;
                Ok(Output::new(json_of(&receipt)?, auction(context, &collateral, &receipt)?))
            }
            Self::Contract(query) => query.run(context, FIXED_INCOME).await,
        }
    }
}
