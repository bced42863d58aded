//! Fixed-rate lending, borrowing and liquidity. Commands simulate a trade before sending it.

use cosmwasm_std::Uint128;
use mars_client::io::json::json_of;
use mars_client::network::names::FIXED_INCOME;
use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::trade::{Purpose, trusted};
use mars_client::tx::message;
use mars_format::figures::day;
use mars_types::fixed_income::{
    BorrowReceipt, Cw20HookMsg, ExecuteMsg, LoanResponse, QueryMsg, RepayReceipt, RollReceipt, SellReceipt,
    Size,
};
use mars_types::{RefusalCode, Simulation, events};
use serde::de::DeserializeOwned;

use super::args::{Call, Cap, Loan, Notes, PoolLimits, Stop};
use super::date::NoteDate;
use super::health::{self, WithHealth};
use super::limits::{Side, Trade};
use super::show::{borrow_receipt, lend_receipt, roll_receipt, sell_receipt};
use super::{bad_debt, claim, liquidate, provide, repay};
use crate::context::Context;
use crate::context::assets::of_token;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::receipt::event::show_income;
use crate::submit::flags::TxArgs;
use crate::submit::{Draft, Receipt, execute, send_token, submit, submit_to_contract};

/// Divisor for the default slippage tolerance: 1% of the simulated interest.
const TOLERANCE: u128 = 100;

impl Notes {
    pub async fn run(self, context: &Context) -> Outcome {
        let network = context.network_file().ok();
        if matches!(self, Self::Sell { .. } | Self::Borrow { .. } | Self::Roll { .. })
            && let Some(usdm) = network.and_then(|it| it.cw20_asset(&it.contract("usdm").ok()?.address))
        {
            context.subject.receives(usdm);
        }
        let (msg, tx) = match self {
            Self::Lend { date, amount, limits, call } => {
                return lend(context, date, &amount, &limits, &call).await;
            }
            Self::Sell { date, amount, limits, call } => {
                return sell(context, date, &amount, &limits, &call).await;
            }
            Self::Borrow { date, amount, collateral, limits, call } => {
                return borrow(context, date, Some((&amount, &limits)), &collateral, &call).await;
            }
            Self::Add { date, amount, call } => return borrow(context, date, None, &amount, &call).await,
            Self::Repay { loan, amount, take, limits, call } => {
                return repay::run(context, &loan, amount.as_deref(), take, &limits, &call).await;
            }
            Self::Claim { date: NoteDate(date), only, tx } => {
                return claim::run(context, date, only.as_deref(), &tx).await;
            }
            Self::Roll { date, to, asset, limits, call } => {
                return roll(context, [date, to], &asset, &limits, &call).await;
            }
            Self::Liquidate { loan, amount, min_taken, max_loss, call } => {
                return liquidate::run(context, &loan, &amount, min_taken.as_deref(), max_loss, &call).await;
            }
            Self::Provide { date, amount, limits, call } => {
                return provide::run(context, date, &amount, &limits, &call).await;
            }
            Self::Fund { amount, date, tx } => {
                let usdm = of_token(context, &amount, "usdm")?.value;
                let hook = Cw20HookMsg::Fund { date: date.map(|date| date.0) };
                return send_usdm(
                    context,
                    &tx,
                    usdm,
                    &hook,
                    None,
                    Box::new(show_income::<events::TermReserve>),
                )
                .await;
            }
            Self::Take { date, amount, tx } => return take(context, date, &amount, &tx).await,
            Self::Withdraw { date: NoteDate(date), tx } => {
                let address = tx.sender(context)?.to_string();
                let has = context.loans().account(date, address).await?;
                let msg = ExecuteMsg::Withdraw { date, units: has.units, recipient: None };
                let receipt = Box::new(show_income::<events::TermWithdrawn>);
                return execute(context, &tx, FIXED_INCOME, &msg, receipt).await;
            }
            Self::Transfer { date: NoteDate(date), notes, to, gift, tx } => {
                let (notes, to) = (of_token(context, &notes, "usdm")?.value, gift.holder(context, &to)?);
                (ExecuteMsg::Transfer { date, notes, to }, tx)
            }
            Self::Auction { loan, tx } => {
                let (asset, borrower) = (context.asset_id(&loan.asset)?, loan.borrower(context, &tx)?);
                let msg = ExecuteMsg::Auction { date: loan.date.0, asset, borrower };
                return execute(context, &tx, FIXED_INCOME, &msg, Box::new(show_income::<events::Auction>))
                    .await;
            }
            Self::Foreclose { loan, tx } => {
                let (asset, borrower) = (context.asset_id(&loan.asset)?, loan.borrower(context, &tx)?);
                let msg = ExecuteMsg::Foreclose { date: loan.date.0, asset, borrower };
                let receipt = Box::new(show_income::<events::Liquidated>);
                return execute(context, &tx, FIXED_INCOME, &msg, receipt).await;
            }
            Self::Cover { date: NoteDate(date), tx } => {
                let receipt = Box::new(show_income::<events::TermReserve>);
                return execute(context, &tx, FIXED_INCOME, &ExecuteMsg::Cover { date }, receipt).await;
            }
            Self::SetReserveFloor { amount, tx } => {
                (ExecuteMsg::SetReserveFloor { floor: of_token(context, &amount, "usdm")?.value }, tx)
            }
            Self::Collect(tx) => (ExecuteMsg::Collect {}, tx),
            Self::ListCollateral(Cap { asset, cap, tx }) => {
                let (asset, cap) = (context.asset_id(&asset)?, of_token(context, &cap, "usdm")?.value);
                (ExecuteMsg::ListCollateral { asset, cap }, tx)
            }
            Self::UpdateCollateral { cap: Cap { asset, cap, tx }, closed } => {
                let (asset, cap) = (context.asset_id(&asset)?, of_token(context, &cap, "usdm")?.value);
                (ExecuteMsg::UpdateCollateral { asset, cap, open: !closed }, tx)
            }
            Self::LowerCap(Cap { asset, cap, tx }) => {
                let (asset, cap) = (context.asset_id(&asset)?, of_token(context, &cap, "usdm")?.value);
                (ExecuteMsg::LowerCap { asset, cap }, tx)
            }
            Self::Pause(Stop { switch, tx }) => (ExecuteMsg::Pause { switch: switch.into() }, tx),
            Self::ConfirmPause(Stop { switch, tx }) => {
                (ExecuteMsg::ConfirmPause { switch: switch.into() }, tx)
            }
            Self::Unpause(Stop { switch, tx }) => (ExecuteMsg::Unpause { switch: switch.into() }, tx),
            Self::Roles(roles) => return roles.run(context, FIXED_INCOME).await,
        };
        submit_to_contract(context, &tx, FIXED_INCOME, &msg).await
    }
}

impl Call {
    pub(super) async fn deadline(&self, context: &Context) -> Result<u64, Failure> {
        Ok(context.time(self.deadline).await?)
    }
}

impl Loan {
    pub(super) fn borrower(&self, context: &Context, tx: &TxArgs) -> Result<String, Failure> {
        match &self.borrower {
            Some(borrower) => context.address(borrower),
            None => Ok(tx.sender(context)?.to_string()),
        }
    }
}

/// Simulates a message. Fails if the contract would reject it.
pub(super) async fn simulate<T: DeserializeOwned>(context: &Context, query: &QueryMsg) -> Result<T, Failure> {
    let response: Simulation<T> = context.ask(FIXED_INCOME, query).await?;
    response.result().map_err(Failure::would_refuse)
}

pub(super) async fn send(
    context: &Context,
    tx: &TxArgs,
    msg: &ExecuteMsg,
    expected: Output,
    receipt: Receipt,
) -> Outcome {
    let contract = context.contract(FIXED_INCOME)?;
    let messages = vec![message::execute(tx.sender(context)?.as_ref(), contract, msg, vec![])?];
    submit(context, tx, Draft { messages, expected: Some(expected), receipt }).await
}

pub(super) async fn send_usdm(
    context: &Context,
    tx: &TxArgs,
    usdm: Uint128,
    hook: &Cw20HookMsg,
    expected: Option<Output>,
    receipt: Receipt,
) -> Outcome {
    let (token, contract) = (context.contract("usdm")?, context.contract(FIXED_INCOME)?);
    let message = send_token(context, tx, token, contract, usdm, hook)?;
    submit(context, tx, Draft { messages: vec![message], expected, receipt }).await
}

/// The slippage tolerated on this amount of interest.
pub(super) fn tolerated(interest: Uint128) -> Uint128 {
    interest.multiply_ratio(1u128, TOLERANCE)
}

async fn lend(
    context: &Context,
    NoteDate(date): NoteDate,
    amount: &str,
    limits: &PoolLimits,
    call: &Call,
) -> Outcome {
    let usdm = of_token(context, amount, "usdm")?.value;
    let simulated = context.loans().simulate_lend(date, Size::Usdm(usdm)).await?;
    let receipt = simulated.result().map_err(|refusal| {
        let no_loans = matches!(refusal.code, RefusalCode::LiquidityShort | RefusalCode::NotFound);
        let advice = no_loans.then(|| {
            format!(
                "to earn a variable rate as soon as anyone borrows: marsd tx notes provide {} {amount}",
                day(date)
            )
        });
        Failure::WouldRefuse { refusal: Box::new(refusal), advice }
    })?;
    limits
        .check(
            context,
            Purpose::Trade,
            &[Trade { date, side: Side::Buy, notes: receipt.notes, usdm: receipt.cost }],
        )
        .await?;
    bad_debt::check(context, date, limits.price.loss.max_loss).await?;
    let notes = receipt.notes.saturating_sub(limits.margin(receipt.notes, receipt.cost));
    let hook = Cw20HookMsg::Lend { date, notes, deadline: call.deadline(context).await?, recipient: None };
    let expected = Output::new(json_of(&receipt)?, lend_receipt(context, date, &receipt)?);
    send_usdm(context, &call.tx, usdm, &hook, Some(expected), Box::new(show_income::<events::NotesBought>))
        .await
}

async fn sell(
    context: &Context,
    NoteDate(date): NoteDate,
    amount: &str,
    limits: &PoolLimits,
    call: &Call,
) -> Outcome {
    let (usdm, address) = (of_token(context, amount, "usdm")?.value, call.tx.sender(context)?.to_string());
    let query = QueryMsg::SimulateSell { date, address, size: Size::Usdm(usdm) };
    let receipt: SellReceipt = simulate(context, &query).await?;
    let SellReceipt { notes, usdm, .. } = receipt;
    limits.check(context, Purpose::Trade, &[Trade { date, side: Side::Sell, notes, usdm }]).await?;
    let min_out = usdm.saturating_sub(limits.margin(notes, usdm));
    let deadline = call.deadline(context).await?;
    let msg = ExecuteMsg::Sell { date, notes, min_out, deadline, recipient: None };
    let expected = Output::new(json_of(&receipt)?, sell_receipt(context, &receipt, min_out)?);
    send(context, &call.tx, &msg, expected, Box::new(show_income::<events::NotesSold>)).await
}

/// Without an amount it only adds collateral.
async fn borrow(
    context: &Context,
    NoteDate(date): NoteDate,
    amount: Option<(&str, &PoolLimits)>,
    collateral: &str,
    call: &Call,
) -> Outcome {
    let (collateral, tx) = (context.amount(collateral)?, &call.tx);
    let sender = tx.sender(context)?;
    let (mut notes, mut min_out, mut expected) = (Uint128::zero(), Uint128::zero(), None);
    if let Some((amount, limits)) = amount {
        let query = QueryMsg::SimulateBorrow {
            date,
            asset: (&collateral.asset).into(),
            borrower: sender.to_string(),
            collateral: collateral.value,
            size: Size::Usdm(of_token(context, amount, "usdm")?.value),
        };
        let receipt: BorrowReceipt = simulate(context, &query).await?;
        notes = receipt.notes;
        limits
            .check(context, Purpose::Trade, &[Trade { date, side: Side::Sell, notes, usdm: receipt.usdm }])
            .await?;
        min_out = receipt.usdm.saturating_sub(limits.margin(notes, receipt.usdm));
        let health = health::check(context, date, &trusted((&collateral.asset).into()), receipt.loan).await?;
        let quote = WithHealth { inner: receipt, health };
        expected = Some(Output::new(json_of(&quote)?, borrow_receipt(context, &quote)?));
    }
    let (deadline, contract) = (call.deadline(context).await?, context.contract(FIXED_INCOME)?);
    let message = match collateral.asset.cw20_address() {
        Some(token) => {
            let hook = Cw20HookMsg::Borrow { date, notes, min_out, deadline, recipient: None };
            send_token(context, tx, token, contract, collateral.value, &hook)?
        }
        None => {
            let (denom, amount) = (collateral.asset.base.clone(), collateral.value.to_string());
            let coins = if collateral.value.is_zero() { vec![] } else { vec![Coin { denom, amount }] };
            let asset = (&collateral.asset).into();
            let msg = ExecuteMsg::Borrow { date, asset, notes, min_out, deadline, recipient: None };
            message::execute(sender.as_ref(), contract, &msg, coins)?
        }
    };
    let receipt: Receipt = match amount {
        Some(_) => Box::new(show_income::<events::Borrowed>),
        None => Box::new(show_income::<events::CollateralMoved>),
    };
    submit(context, tx, Draft { messages: vec![message], expected, receipt }).await
}

async fn take(context: &Context, NoteDate(date): NoteDate, amount: &str, tx: &TxArgs) -> Outcome {
    let amount = context.amount(amount)?;
    if tx.flags.simulates() {
        let borrower = tx.sender(context)?.to_string();
        // Without a loan, the simulation of the transaction gives the better error.
        if let Ok(LoanResponse { asset, mut loan, .. }) =
            context.loans().loan(date, (&amount.asset).into(), borrower).await
            && !loan.debt.is_zero()
        {
            loan.collateral = loan.collateral.saturating_sub(amount.value);
            health::check(context, date, &asset, loan).await?;
        }
    }
    let msg = ExecuteMsg::Take { date, asset: (&amount.asset).into(), amount: amount.value, recipient: None };
    execute(context, tx, FIXED_INCOME, &msg, Box::new(show_income::<events::CollateralMoved>)).await
}

async fn roll(
    context: &Context,
    [NoteDate(from), NoteDate(to)]: [NoteDate; 2],
    asset: &str,
    limits: &PoolLimits,
    call: &Call,
) -> Outcome {
    let (asset, borrower) = (context.asset_id(asset)?, call.tx.sender(context)?.to_string());
    let size = Size::Usdm(Uint128::zero());
    let query = QueryMsg::SimulateRoll { from, to, asset: asset.clone(), borrower: borrower.clone(), size };
    let receipt: RollReceipt = simulate(context, &query).await?;
    let query = QueryMsg::SimulateRepay {
        date: from,
        asset: asset.clone(),
        borrower,
        size: Size::Usdm(Uint128::MAX),
    };
    let old: RepayReceipt = simulate(context, &query).await?;
    let trades = [
        Trade { date: from, side: Side::Buy, notes: old.notes, usdm: receipt.cost },
        Trade { date: to, side: Side::Sell, notes: receipt.notes, usdm: receipt.usdm },
    ];
    limits.check(context, Purpose::Trade, &trades).await?;
    let pool = context.loans().date(from).await?;
    repay::warn_of_lost_interest(context, &pool, &old, context.now().await?)?;
    health::check(context, to, &trusted(asset.clone()), receipt.loan).await?;
    let notes = receipt.notes.saturating_add(limits.margin(receipt.notes, receipt.usdm));
    let deadline = call.deadline(context).await?;
    let msg = ExecuteMsg::Roll { from, to, asset, notes, min_out: Uint128::zero(), deadline };
    let expected = Output::new(json_of(&receipt)?, roll_receipt(context, to, &receipt, notes)?);
    send(context, &call.tx, &msg, expected, Box::new(show_income::<events::Borrowed>)).await
}
