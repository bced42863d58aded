use mars_client::chain::Included;
use mars_format::figures::utc;
use mars_types::launch::LaunchReceipt;
use mars_types::raise::{DepositResponse, Status};
use mars_types::{Asset, events, genesis, sale};

use crate::context::Context;
use crate::failure::Failure;
use crate::output::Output;
use crate::output::table::{Table, fields, list};
use crate::receipt::event;

/// The status of the genesis event.
pub fn genesis_event(
    context: &Context,
    terms: &genesis::Terms,
    event: &genesis::EventResponse,
) -> Result<Table, Failure> {
    let mut rows = vec![
        ("state", state(event.status, event.funded)),
        ("deposits", context.show_amount(&terms.asset, event.deposits)),
        ("from", utc(terms.start)),
        ("until", utc(event.end)),
        ("cap", context.show_token("usdm", terms.cap)?),
        ("minimum", context.show_token("usdm", terms.minimum)?),
        ("bonus", context.show_token("xms", terms.bonus)?),
    ];
    match &event.launched {
        None => rows.push(("launch deadline", utc(event.launch_until))),
        Some(launched) => rows.extend([
            ("launched", utc(launched.at)),
            ("accepted", context.show_amount(&terms.asset, launched.accepted)),
            ("minted", context.show_token("usdm", launched.usdm)?),
            ("bonus allocated", context.show_token("xms", launched.bonus)?),
        ]),
    }
    Ok(fields(rows))
}

/// The status of the sale.
pub fn sale_event(
    context: &Context,
    terms: &sale::Terms,
    event: &sale::EventResponse,
) -> Result<Table, Failure> {
    let mut rows = vec![
        ("state", state(event.status, event.funded)),
        ("paid", context.show_amount(&terms.asset, event.deposits)),
        ("from", utc(terms.start)),
        ("until", utc(event.end)),
        ("for sale", context.show_token("xms", terms.supply)?),
        ("price", format!("{} {}", terms.price, context.symbol(&terms.asset))),
    ];
    if !terms.account_cap.is_zero() {
        rows.push(("cap per address", context.show_amount(&terms.asset, terms.account_cap)));
    }
    if let Some(outcome) = &event.outcome {
        rows.extend(outcome_rows(context, terms, outcome)?);
    }
    Ok(fields(rows))
}

fn state(status: Status, funded: bool) -> String {
    match (status, funded) {
        (Status::Open, false) => "awaiting XMS funding".into(),
        (status, _) => status.to_string(),
    }
}

pub fn deposits(context: &Context, asset: &Asset, accounts: &[DepositResponse]) -> Table {
    let row = |one: &DepositResponse| {
        let paid = if one.paid.is_empty() { "-".into() } else { one.paid.join(", ") };
        [one.address.to_string(), context.show_amount(asset, one.amount), paid]
    };
    list(&["account", ">deposit", "claimed"], accounts.iter().map(row))
}

pub fn launch(context: &Context, terms: &genesis::Terms, receipt: &LaunchReceipt) -> Result<Table, Failure> {
    let mut rows = vec![
        ("accepted", context.show_amount(&terms.asset, receipt.accepted)),
        ("credited at", format!("{} USD", receipt.credited)),
        ("minted", context.show_token("usdm", receipt.usdm)?),
    ];
    if let Some(price) = receipt.open_price {
        rows.push(("XMS opens at", format!("{price} USD")));
    }
    Ok(fields(rows))
}

pub fn part_of_genesis(
    context: &Context,
    terms: &genesis::Terms,
    receipt: &genesis::ClaimReceipt,
) -> Result<Table, Failure> {
    let mut rows = vec![
        ("minted for you", context.show_token("usdm", receipt.usdm)?),
        ("refund", context.show_amount(&terms.asset, receipt.refund)),
        ("bonus to vesting", context.show_token("xms", receipt.vesting)?),
    ];
    if !receipt.bonus.is_zero() {
        rows.push(("bonus to the account", context.show_token("xms", receipt.bonus)?));
    }
    Ok(fields(rows))
}

pub fn outcome(context: &Context, terms: &sale::Terms, outcome: &sale::Outcome) -> Result<Table, Failure> {
    Ok(fields(outcome_rows(context, terms, outcome)?))
}

fn outcome_rows(
    context: &Context,
    terms: &sale::Terms,
    outcome: &sale::Outcome,
) -> Result<[(&'static str, String); 5], Failure> {
    Ok([
        ("accepted", context.show_amount(&terms.asset, outcome.accepted)),
        ("sold", context.show_token("xms", outcome.sold)?),
        ("bonus for buyers", context.show_token("xms", outcome.bonus)?),
        ("bonus for stakers", context.show_token("xms", outcome.bonus)?),
        ("unsold", context.show_token("xms", outcome.returned)?),
    ])
}

pub fn bought(
    context: &Context,
    terms: &sale::Terms,
    receipt: &sale::ClaimReceipt,
) -> Result<Table, Failure> {
    Ok(fields([
        ("to vesting", context.show_token("xms", receipt.vesting)?),
        ("refund", context.show_amount(&terms.asset, receipt.refund)),
    ]))
}

/// The receipt for a deposit.
pub fn deposited(context: &Context, asset: &Asset, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::RaiseDeposited>(tx)?;
    let asset = asset.to_string();
    let amount = |name| event::amount(context, receipt.text(name), &asset);
    let rows = [
        ("paid", amount("amount")),
        ("your deposit", amount("deposit")),
        ("total deposits", amount("deposits")),
        ("account", receipt.text("account").to_string()),
    ];
    Some(receipt.with(fields(rows)))
}

/// The outcome of the event, across all deposits.
pub fn closed(context: &Context, asset: &Asset, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::RaiseClosed>(tx)?;
    let asset = asset.to_string();
    let amount = |name| event::amount(context, receipt.text(name), &asset);
    let mut rows = vec![("total deposits", amount("deposits")), ("accepted", amount("accepted"))];
    if receipt.text("usdm") != "0" {
        rows.push(("minted", receipt.token(context, "usdm", "usdm")));
    }
    rows.push(("XMS for depositors", receipt.token(context, "xms", "xms")));
    Some(receipt.with(fields(rows)))
}

/// The parts paid by a claim, each in its own asset.
pub fn claimed(context: &Context, asset: &Asset, tx: &Included) -> Option<Output> {
    let asset = asset.to_string();
    event::listed(event::all::<events::RaiseClaimed>(tx), ["part", ">amount"], |receipt| {
        let amount = match receipt.text("part") {
            "usdm" => receipt.token(context, "amount", "usdm"),
            "refund" => event::amount(context, receipt.text("amount"), &asset),
            _ => receipt.token(context, "amount", "xms"),
        };
        [receipt.text("part").into(), amount]
    })
}
