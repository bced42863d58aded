//! Formats loans and notes by maturity.

use cosmwasm_std::Uint128;
use mars_client::chain::Included;
use mars_client::protocol::loans::Borrowing;
use mars_client::protocol::value::LoanHealth;
use mars_format::figures::{day, decimal, health_ratio, liquidation_price, usdm, utc};
use mars_format::notice::why_closed;
use mars_types::Asset;
use mars_types::events::{CollateralClaimed, NotesPaid, TermWithdrawn};
use mars_types::fixed_income::{
    AUCTION_END, AccountResponse, AuctionReceipt, CollateralResponse, DateResponse, DatesResponse,
    LendReceipt, LiquidateReceipt, LoanResponse, ProvideReceipt, RepayReceipt, ReserveResponse, RollReceipt,
    SellReceipt,
};
use serde::Serialize;

use super::offers::Offers;
use crate::context::Context;
use crate::failure::Failure;
use crate::output::Output;
use crate::output::table::{Table, fields, list};
use crate::receipt::event;

/// A loan with its health.
#[derive(Serialize)]
pub struct WithHealth {
    #[serde(flatten)]
    pub inner: LoanResponse,
    pub health: LoanHealth,
}

/// Formats an annual rate in basis points as a percentage.
pub fn yearly(bps: Uint128) -> String {
    format!("{} % a year", decimal(bps, 2))
}

/// Whether a maturity's notes trade, or why not.
pub fn state(context: &Context, maturity: &DateResponse) -> String {
    maturity.closed.as_ref().map_or("open".into(), |refusal| why_closed(context, refusal))
}

pub fn dates(context: &Context, response: &DatesResponse, offers: &Offers) -> Result<String, Failure> {
    let mut rows = Vec::new();
    for date in &response.dates {
        let [lend, borrow] = offers.aprs(date).map(|apr| apr.map_or("-".into(), yearly));
        rows.push([
            day(date.date),
            lend,
            borrow,
            offers.with_yield(date).provider_apr.map_or("-".into(), yearly),
            context.show_token("usdm", date.notes)?,
            context.show_token("usdm", offers.room(date))?,
            state(context, date),
        ]);
    }
    let header =
        ["maturity", ">lend rate", ">borrow rate", ">provider yield", ">to lend", ">room for debt", "state"];
    let table = list(&header, rows);
    if response.can_open.is_empty() {
        return Ok(table.to_string());
    }
    let waiting: Vec<String> = response.can_open.iter().map(|date| day(*date)).collect();
    Ok(format!("{table}\nmaturities without a pool yet: {}", waiting.join(", ")))
}

pub fn date(context: &Context, response: &DateResponse, offers: &Offers) -> Result<Table, Failure> {
    let [lend, borrow] = offers.aprs(response).map(|apr| apr.map_or("-".into(), yearly));
    let usdm = |value| context.show_token("usdm", value);
    Ok(fields([
        ("maturity", utc(response.date)),
        ("lend rate", lend),
        ("borrow rate", borrow),
        ("provider yield", offers.with_yield(response).provider_apr.map_or("-".into(), yearly)),
        ("USDM in the pool", usdm(response.cash)?),
        ("notes in the pool", usdm(response.notes)?),
        ("owed by borrowers", usdm(response.debt)?),
        ("paid in", usdm(response.paid)?),
        ("lost", usdm(response.lost)?),
        ("expected payout", format!("{} %", decimal(response.payout, 2))),
        ("trades", state(context, response)),
    ]))
}

pub fn loans(context: &Context, loans: &[WithHealth], now: u64) -> Result<Table, Failure> {
    let mut rows = Vec::new();
    for WithHealth { inner: loan, health } in loans {
        rows.push([
            loan.borrower.to_string(),
            context.show_amount(&loan.asset, loan.loan.collateral),
            context.show_token("usdm", loan.due)?,
            if loan.late_after.is_some_and(|time| time < now) {
                "overdue".into()
            } else {
                health_ratio(health)
            },
            liquidation_price(health),
            loan.late_after.map_or("not during a recovery".into(), utc),
        ]);
    }
    Ok(list(&["borrower", ">collateral", ">debt", ">health", ">liquidation price", "late after"], rows))
}

pub fn account(context: &Context, response: &AccountResponse) -> Result<Table, Failure> {
    Ok(fields([
        ("notes", context.show_token("usdm", response.notes)?),
        ("pool shares", decimal(response.units, 6)),
        ("received for notes", context.show_token("usdm", response.received)?),
    ]))
}

pub fn collateral(context: &Context, response: &CollateralResponse) -> Result<Table, Failure> {
    let mut rows = Vec::new();
    for entry in &response.collateral {
        rows.push([
            context.symbol(&entry.asset),
            entry.level.number().to_string(),
            context.show_token("usdm", entry.debt)?,
            context.show_token("usdm", entry.cap)?,
            if entry.open { "open" } else { "closed" }.into(),
        ]);
    }
    Ok(list(&["asset", ">class", ">debt", ">cap", "new debt"], rows))
}

/// A transaction buys only the `least` notes, and is refunded what they do not cost.
pub fn lend_receipt(date: u64, receipt: &LendReceipt, least: Option<Uint128>) -> Table {
    let rows = [
        ("you pay now", Some(usdm(receipt.cost))),
        ("you get", Some(format!("{} on {}", usdm(receipt.notes), day(date)))),
        ("at least", least.map(usdm)),
        ("yield", Some(yearly(receipt.yearly))),
    ];
    fields(rows.into_iter().filter_map(|(name, value)| Some((name, value?))))
}

pub fn sell_receipt(context: &Context, receipt: &SellReceipt, min: Uint128) -> Result<Table, Failure> {
    Ok(fields([
        ("notes sold", context.show_token("usdm", receipt.notes)?),
        ("you get now", context.show_token("usdm", receipt.usdm)?),
        ("at least", context.show_token("usdm", min)?),
        ("cost", yearly(receipt.yearly)),
    ]))
}

/// `notes` is the new debt with its margin, whose proceeds the borrower gets.
pub fn roll_receipt(
    context: &Context,
    date: u64,
    receipt: &RollReceipt,
    notes: Uint128,
) -> Result<Table, Failure> {
    Ok(fields([
        ("cost to repay old debt", context.show_token("usdm", receipt.cost)?),
        ("new debt", format!("{} on {}", context.show_token("usdm", notes)?, day(date))),
    ]))
}

pub fn provide_receipt(
    context: &Context,
    receipt: &ProvideReceipt,
    own: Uint128,
    max_own: Uint128,
) -> Result<Table, Failure> {
    let usdm = |value| context.show_token("usdm", value);
    Ok(fields([
        ("notes bought", format!("{} for {}", usdm(receipt.bought)?, usdm(receipt.cost)?)),
        ("from your own notes", format!("{}, at most {}", usdm(own)?, usdm(max_own)?)),
        ("you supply", format!("{} and {} in notes", usdm(receipt.usdm)?, usdm(receipt.notes)?)),
        ("pool shares", decimal(receipt.units, 6)),
    ]))
}

pub fn borrow_receipt(context: &Context, quote: &Borrowing) -> Result<Table, Failure> {
    let Borrowing { receipt, health } = quote;
    Ok(fields([
        ("you get now", context.show_token("usdm", receipt.usdm)?),
        ("cost", yearly(receipt.yearly)),
        ("your debt at maturity", context.show_token("usdm", receipt.loan.debt)?),
        ("health", health_ratio(health)),
        ("liquidation price", liquidation_price(health)),
    ]))
}

pub fn repay_receipt(context: &Context, receipt: &RepayReceipt, max: Uint128) -> Result<Table, Failure> {
    Ok(fields([
        ("you pay now", context.show_token("usdm", receipt.cost)?),
        ("at most", context.show_token("usdm", max)?),
        ("remaining debt", context.show_token("usdm", receipt.loan.debt)?),
    ]))
}

pub fn reserve(context: &Context, response: &ReserveResponse) -> Result<Table, Failure> {
    let usdm = |value| context.show_token("usdm", value);
    Ok(fields([
        ("reserve", usdm(response.reserve)?),
        ("funded", usdm(response.funded)?),
        ("floor", usdm(response.floor)?),
        ("target", usdm(response.target)?),
        ("uncovered losses", usdm(response.lost)?),
        ("surplus", usdm(response.surplus)?),
    ]))
}

/// `length` is the time at which the auction's clock stops, in seconds.
pub fn auction(context: &Context, collateral: &Asset, receipt: &AuctionReceipt) -> Result<Table, Failure> {
    Ok(fields([
        ("last call", receipt.last_call.map_or("none, so it has not started".into(), utc)),
        ("hours elapsed", format!("{} of {}", receipt.elapsed / 3_600, AUCTION_END / 3_600)),
        ("max bid", context.show_token("usdm", receipt.max_bid)?),
        ("buys", context.show_amount(collateral, receipt.lot)),
    ]))
}

pub fn liquidate_receipt(
    context: &Context,
    collateral: &Asset,
    receipt: &LiquidateReceipt,
) -> Result<Table, Failure> {
    Ok(fields([
        ("you pay", context.show_token("usdm", receipt.paid)?),
        ("you get", context.show_amount(collateral, receipt.taken)),
        ("remaining debt", context.show_token("usdm", receipt.loan.debt)?),
    ]))
}

pub fn payouts(context: &Context, tx: &Included) -> Option<Output> {
    let received =
        [event::all::<TermWithdrawn>(tx), event::all::<NotesPaid>(tx), event::all::<CollateralClaimed>(tx)];
    event::listed(received.into_iter().flatten().collect(), [">received", "for"], |event| {
        let amount = match event.text("asset") {
            "" => event.token(context, "usdm", "usdm"),
            _ => event.amount(context, "amount", "asset"),
        };
        let source = if event.text("units").is_empty() { "notes" } else { "pool shares" };
        [amount, source.into()]
    })
}
