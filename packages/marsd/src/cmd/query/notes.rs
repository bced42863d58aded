use mars_client::chain::Chain;
use mars_client::list;
use mars_types::fixed_income::{
    AccountResponse, AuctionReceipt, BorrowReceipt, CollateralResponse, DateResponse, LendReceipt,
    LoansResponse, QueryMsg, ReserveResponse, Size,
};
use mars_types::{Asset, Simulation};

use crate::args::note_date::NoteDate;
use crate::args::query::notes::Notes;
use crate::context::assets::of_token;
use crate::context::names::FIXED_INCOME;
use crate::context::{Context, ask};
use crate::failure::{Failure, Outcome};
use crate::output::{Output, json_of};
use crate::render::notes::{
    account, auction, borrow_receipt, collateral, date as one_date, dates, lend_receipt, loans, reserve,
};

impl Notes {
    pub async fn run(self, context: &Context, chain: &Chain) -> Outcome {
        match self {
            Self::Dates => {
                let answer = list::dates(chain, &context.network()?.contract(FIXED_INCOME)?.address).await?;
                Ok(Output::new(json_of(&answer)?, dates(context, &answer)?))
            }
            Self::Date { date: NoteDate(date) } => {
                let answer: DateResponse =
                    ask(context, chain, FIXED_INCOME, &QueryMsg::Date { date }).await?;
                Ok(Output::new(json_of(&answer)?, one_date(context, &answer)?))
            }
            Self::Loans { date: NoteDate(date), limit } => {
                let contract = &context.network()?.contract(FIXED_INCOME)?.address;
                let answer = LoansResponse { loans: list::loans(chain, contract, date, limit).await? };
                Ok(Output::new(json_of(&answer)?, loans(context, &answer)?))
            }
            Self::Account { date: NoteDate(date), account: name } => {
                let query = QueryMsg::Account { date, address: context.address(&name)? };
                let answer: AccountResponse = ask(context, chain, FIXED_INCOME, &query).await?;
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
                let answer: Simulation<BorrowReceipt> = ask(context, chain, FIXED_INCOME, &query).await?;
                let receipt = answer.result().map_err(Failure::would_refuse)?;
                Ok(Output::new(json_of(&receipt)?, borrow_receipt(context, &receipt)?))
            }
            Self::Yield { date: NoteDate(date), amount } => {
                let size = Size::Usdm(of_token(context, &amount, "usdm")?.value);
                let query = QueryMsg::SimulateLend { date, size };
                let answer: Simulation<LendReceipt> = ask(context, chain, FIXED_INCOME, &query).await?;
                let receipt = answer.result().map_err(Failure::would_refuse)?;
                Ok(Output::new(json_of(&receipt)?, lend_receipt(context, date, &receipt)?))
            }
            Self::Collateral => {
                let query = QueryMsg::Collateral {};
                let answer: CollateralResponse = ask(context, chain, FIXED_INCOME, &query).await?;
                Ok(Output::new(json_of(&answer)?, collateral(context, &answer)?))
            }
            Self::Reserve => {
                let answer: ReserveResponse =
                    ask(context, chain, FIXED_INCOME, &QueryMsg::Reserve {}).await?;
                Ok(Output::new(json_of(&answer)?, reserve(context, &answer)?))
            }
            Self::Auction { date: NoteDate(date), asset, borrower } => {
                let (asset, borrower) = (context.asset_id(&asset)?, context.address(&borrower)?);
                let collateral = Asset::from_key(&asset.to_string()).map_err(Failure::internal)?;
                let query = QueryMsg::SimulateAuction { date, asset, borrower };
                let answer: Simulation<AuctionReceipt> = ask(context, chain, FIXED_INCOME, &query).await?;
                let receipt = answer.result().map_err(Failure::would_refuse)?;
                Ok(Output::new(json_of(&receipt)?, auction(context, &collateral, &receipt)?))
            }
            Self::Contract(query) => query.run(context, chain, FIXED_INCOME).await,
        }
    }
}
