//! Fixed-rate lending, borrowing and liquidity.

use mars_client::io::json::json_of;
use mars_client::network::names::FIXED_INCOME;
use mars_client::protocol::loans::{Bid, Bounded, LoanId, Provision, Repayment, Terms};
use mars_client::trade::trusted;
use mars_format::percent::{Percent, SLIPPAGE};
use mars_types::fixed_income::{Cw20HookMsg, ExecuteMsg};
use mars_types::{AssetAmount, events};

use super::args::{Call, Cap, Loan, Notes, PoolLimits, Stop};
use super::date::NoteDate;
use super::show;
use crate::context::Context;
use crate::context::assets::{amount_of_asset, of_token};
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::receipt::event::show_income;
use crate::submit::flags::TxArgs;
use crate::submit::{Draft, submit};

impl Notes {
    pub async fn run(self, context: &Context) -> Outcome {
        let (loans, usdm) =
            (context.loans(), |amount: &str| of_token(context, amount, "usdm").map(|it| it.value));
        if matches!(self, Self::Sell { .. } | Self::Borrow { .. } | Self::Roll { .. })
            && let Some(usdm) = context.file_asset(&context.usdm()?)
        {
            context.subject.receives(usdm);
        }
        let plain = |tx: &TxArgs, msg: ExecuteMsg| Draft::call(context, tx, FIXED_INCOME, &msg);
        let (draft, tx) = match self {
            Self::Lend { date: NoteDate(date), amount, limits, call } => {
                let planned = loans
                    .lend(
                        &call.tx.actor(context)?,
                        date,
                        usdm(&amount)?,
                        &limits.terms(context, &call).await?,
                    )
                    .await;
                let (draft, Bounded { receipt, bound, .. }) = Draft::planned(context, planned)?;
                let expected = Output::of(&receipt, show::lend_receipt(date, &receipt, Some(bound)))?;
                (draft.expecting(expected).with_receipt(show_income::<events::NotesBought>), call.tx)
            }
            Self::Sell { date: NoteDate(date), amount, limits, call } => {
                let planned = loans
                    .sell(
                        &call.tx.actor(context)?,
                        date,
                        usdm(&amount)?,
                        &limits.terms(context, &call).await?,
                    )
                    .await;
                let (draft, Bounded { receipt, bound, .. }) = Draft::planned(context, planned)?;
                let expected = Output::of(&receipt, show::sell_receipt(context, &receipt, bound)?)?;
                (draft.expecting(expected).with_receipt(show_income::<events::NotesSold>), call.tx)
            }
            Self::Provide { date: NoteDate(date), amount, limits, call } => {
                let planned = loans
                    .provide(
                        &call.tx.actor(context)?,
                        date,
                        usdm(&amount)?,
                        &limits.terms(context, &call).await?,
                    )
                    .await;
                let (draft, Provision { receipt, own_notes, max_notes, .. }) =
                    Draft::planned(context, planned)?;
                let expected =
                    Output::of(&receipt, show::provide_receipt(context, &receipt, own_notes, max_notes)?)?;
                let expected = expected.with_field("max_notes", json_of(&max_notes)?);
                (draft.expecting(expected).with_receipt(show_income::<events::TermProvided>), call.tx)
            }
            Self::Borrow { date: NoteDate(date), amount, collateral, limits, call } => {
                let (collateral, amount) = (AssetAmount::from(&context.amount(&collateral)?), usdm(&amount)?);
                let (sender, terms) = (call.tx.actor(context)?, limits.terms(context, &call).await?);
                let (draft, loan) =
                    Draft::planned(context, loans.borrow(&sender, date, amount, &collateral, &terms).await)?;
                let expected = Output::of(&loan, show::borrow_receipt(context, &loan)?)?;
                (draft.expecting(expected).with_receipt(show_income::<events::Borrowed>), call.tx)
            }
            Self::Add { date: NoteDate(date), amount, call } => {
                let (collateral, deadline) =
                    (AssetAmount::from(&context.amount(&amount)?), context.time(call.deadline).await?);
                let (draft, ()) = Draft::planned(
                    context,
                    loans.add(&call.tx.actor(context)?, date, &collateral, deadline),
                )?;
                (draft.with_receipt(show_income::<events::CollateralMoved>), call.tx)
            }
            Self::Take { date: NoteDate(date), amount, tx } => {
                let planned = loans
                    .take(&tx.actor(context)?, date, &AssetAmount::from(&context.amount(&amount)?))
                    .await;
                (Draft::planned(context, planned)?.0.with_receipt(show_income::<events::CollateralMoved>), tx)
            }
            Self::Repay { loan, amount, take, limits, call } => {
                let how_much = match amount {
                    Some(amount) => Repayment::UpTo(usdm(&amount)?),
                    None if take => Repayment::Close,
                    None => Repayment::All,
                };
                let (loan, terms) = (loan.id(context, &call.tx)?, limits.terms(context, &call).await?);
                let planned = loans.repay(&call.tx.actor(context)?, &loan, how_much, &terms).await;
                let (draft, Bounded { receipt, bound, .. }) = Draft::planned(context, planned)?;
                let expected = Output::of(&receipt, show::repay_receipt(context, &receipt, bound)?)?;
                (draft.expecting(expected).with_receipt(show_income::<events::Repaid>), call.tx)
            }
            Self::Roll { date: NoteDate(from), to: NoteDate(to), asset, limits, call } => {
                let (asset, terms) = (context.asset_id(&asset)?, limits.terms(context, &call).await?);
                let planned = loans.roll(&call.tx.actor(context)?, from, to, asset, &terms).await;
                let (draft, Bounded { receipt, bound, .. }) = Draft::planned(context, planned)?;
                let expected = Output::of(&receipt, show::roll_receipt(context, to, &receipt, bound)?)?;
                (draft.expecting(expected).with_receipt(show_income::<events::Borrowed>), call.tx)
            }
            Self::Liquidate { loan, amount, min_taken, max_loss, call } => {
                let (usdm, id) = (usdm(&amount)?, loan.id(context, &call.tx)?);
                let min_taken =
                    min_taken.map(|text| amount_of_asset(context, &text, &id.asset)).transpose()?;
                let (max_loss, deadline) =
                    (max_loss.map(Percent::fraction), context.time(call.deadline).await?);
                let planned = loans
                    .liquidate(&call.tx.actor(context)?, &id, Bid { usdm, min_taken, max_loss, deadline })
                    .await;
                let (draft, receipt) = Draft::planned(context, planned)?;
                let expected =
                    Output::of(&receipt, show::liquidate_receipt(context, &trusted(id.asset), &receipt)?)?;
                (draft.expecting(expected).with_receipt(show_income::<events::Liquidated>), call.tx)
            }
            Self::Claim { date: NoteDate(date), only, tx } => {
                let only = only.map(|asset| context.asset_id(&asset)).transpose()?;
                let (draft, ()) =
                    Draft::planned(context, loans.claim(&tx.actor(context)?, date, only).await)?;
                (draft.with_receipt(show::payouts), tx)
            }
            Self::Fund { amount, date, tx } => {
                let hook = Cw20HookMsg::Fund { date: date.map(|date| date.0) };
                let draft =
                    Draft::pay(context, &tx, FIXED_INCOME, &of_token(context, &amount, "usdm")?, &hook)?;
                (draft.with_receipt(show_income::<events::TermReserve>), tx)
            }
            Self::Withdraw { date: NoteDate(date), tx } => {
                let units = loans.account(date, tx.sender(context)?.to_string()).await?.units;
                let draft = plain(&tx, ExecuteMsg::Withdraw { date, units, recipient: None })?;
                (draft.with_receipt(show_income::<events::TermWithdrawn>), tx)
            }
            Self::Transfer { date: NoteDate(date), notes, to, gift, tx } => {
                let msg = ExecuteMsg::Transfer { date, notes: usdm(&notes)?, to: context.address(&to)? };
                (plain(&tx, msg)?, tx.accepting(gift))
            }
            Self::Auction { loan, tx } => {
                let LoanId { date, asset, borrower } = loan.id(context, &tx)?;
                let msg = ExecuteMsg::Auction { date, asset, borrower };
                (plain(&tx, msg)?.with_receipt(show_income::<events::Auction>), tx)
            }
            Self::Foreclose { loan, tx } => {
                let LoanId { date, asset, borrower } = loan.id(context, &tx)?;
                let msg = ExecuteMsg::Foreclose { date, asset, borrower };
                (plain(&tx, msg)?.with_receipt(show_income::<events::Liquidated>), tx)
            }
            Self::Cover { date: NoteDate(date), tx } => {
                (plain(&tx, ExecuteMsg::Cover { date })?.with_receipt(show_income::<events::TermReserve>), tx)
            }
            Self::SetReserveFloor { amount, tx } => {
                (plain(&tx, ExecuteMsg::SetReserveFloor { floor: usdm(&amount)? })?, tx)
            }
            Self::Collect(tx) => (plain(&tx, ExecuteMsg::Collect {})?, tx),
            Self::ListCollateral(Cap { asset, cap, tx }) => {
                let (asset, cap) = (context.asset_id(&asset)?, usdm(&cap)?);
                (plain(&tx, ExecuteMsg::ListCollateral { asset, cap })?, tx)
            }
            Self::UpdateCollateral { cap: Cap { asset, cap, tx }, closed } => {
                let (asset, cap) = (context.asset_id(&asset)?, usdm(&cap)?);
                (plain(&tx, ExecuteMsg::UpdateCollateral { asset, cap, open: !closed })?, tx)
            }
            Self::LowerCap(Cap { asset, cap, tx }) => {
                let (asset, cap) = (context.asset_id(&asset)?, usdm(&cap)?);
                (plain(&tx, ExecuteMsg::LowerCap { asset, cap })?, tx)
            }
            Self::Pause(Stop { switch, tx }) => {
                (plain(&tx, ExecuteMsg::Pause { switch: switch.into() })?, tx)
            }
            Self::ConfirmPause(Stop { switch, tx }) => {
                (plain(&tx, ExecuteMsg::ConfirmPause { switch: switch.into() })?, tx)
            }
            Self::Unpause(Stop { switch, tx }) => {
                (plain(&tx, ExecuteMsg::Unpause { switch: switch.into() })?, tx)
            }

            Self::Roles(roles) => return roles.run(context, FIXED_INCOME).await,
        };
        submit(context, &tx, draft).await
    }
}

impl PoolLimits {
    async fn terms(&self, context: &Context, call: &Call) -> Result<Terms, Failure> {
        let (deadline, slippage) = (context.time(call.deadline).await?, self.slippage.map(Percent::fraction));
        Ok(Terms { deadline, slippage, limits: self.price.limits(SLIPPAGE) })
    }
}

impl Loan {
    fn id(&self, context: &Context, tx: &TxArgs) -> Result<LoanId, Failure> {
        let borrower = match &self.borrower {
            Some(borrower) => context.address(borrower)?,
            None => tx.sender(context)?.to_string(),
        };
        Ok(LoanId { date: self.date.0, asset: context.asset_id(&self.asset)?, borrower })
    }
}
