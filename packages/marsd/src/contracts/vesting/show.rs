use mars_client::chain::Included;
use mars_format::figures::{count, span, utc};
use mars_types::events;
use mars_types::vesting::{AccountResponse, ClaimReceipt, PlansResponse, Schedule, Start};

use crate::context::Context;
use crate::failure::Failure;
use crate::output::Output;
use crate::output::table::{Table, fields, list};
use crate::receipt::event;

/// When XMS is released: `540 days from the launch, in steps of 30 days`.
pub fn schedule(schedule: &Schedule) -> String {
    let Schedule { start, period, count } = schedule;
    let from = match start {
        Start::AtLaunch => "the launch".into(),
        Start::At(start) => utc(*start),
    };
    let steps = if *period > 1 { format!(", in steps of {}", span(*period)) } else { String::new() };
    format!("{} from {from}{steps}", span(period.saturating_mul(*count)))
}

pub fn plans(context: &Context, response: &PlansResponse) -> Result<Table, Failure> {
    let mut rows = Vec::new();
    for plan in &response.plans {
        rows.push([
            context.name(plan.grantor.as_str()),
            plan.name.clone(),
            context.show_token("xms", plan.funded)?,
            context.show_token("xms", plan.assigned)?,
            schedule(&plan.schedule),
        ]);
    }
    Ok(list(&["grantor", "plan", ">funded", ">assigned", "vests over"], rows))
}

/// An account's vesting balances.
pub fn account(context: &Context, response: &AccountResponse) -> Result<Table, Failure> {
    let name = |who: &cosmwasm_std::Addr| context.name(who.as_str());
    let mut rows = vec![
        ("account".to_string(), response.address.to_string()),
        ("claimable".into(), context.show_token("xms", response.claimable)?),
        ("still vesting".into(), context.show_token("xms", response.locked)?),
        ("votes".into(), context.show_token("xms", response.power)?),
        ("votes cast by".into(), response.delegate.as_ref().map_or("the account itself".into(), name)),
    ];
    if let Some(to) = &response.offered_to {
        rows.push(("offered to".into(), name(to)));
    }
    for grant in &response.grants {
        let [released, total] = [grant.released, grant.total].map(|amount| context.show_token("xms", amount));
        rows.push((schedule(&grant.schedule), format!("{} released of {}", released?, total?)));
    }
    for harvest in &response.harvests {
        let each = context.show_token("xms", harvest.part)?;
        let parts = count(harvest.parts_left, "part");
        rows.push((
            "rewards".into(),
            format!("{parts} of {each}, the next on {}", utc(harvest.next_release)),
        ));
    }
    Ok(fields(rows))
}

pub fn claim_receipt(context: &Context, receipt: &ClaimReceipt) -> Result<Table, Failure> {
    Ok(fields([
        ("gets", context.show_token("xms", receipt.paid)?),
        ("still vesting", context.show_token("xms", receipt.locked)?),
    ]))
}

pub fn vested(context: &Context, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::Vested>(tx)?;
    let rows = [
        ("received", receipt.token(context, "amount", "xms")),
        ("still vesting", receipt.token(context, "locked", "xms")),
        ("to", receipt.text("account").to_string()),
    ];
    Some(receipt.with(fields(rows)))
}
