use mars_client::chain::Included;
use mars_client::io::json::json_of;
use mars_client::protocol::airdrop::Summary;
use mars_format::figures::{decimal, utc};
use mars_types::airdrop::{CampaignResponse, ClaimReceipt};
use mars_types::events;
use serde_json::Value;

use crate::context::Context;
use crate::contracts::vesting::show::schedule;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::table::{Table, fields, list};
use crate::receipt::event;

pub fn campaigns(context: &Context, campaigns: &[CampaignResponse]) -> Result<Table, Failure> {
    let mut rows = Vec::new();
    for campaign in campaigns {
        rows.push([
            one_line(&campaign.label),
            decimal(campaign.leaves.into(), 0),
            context.show_token("xms", campaign.left)?,
            utc(campaign.start),
            utc(campaign.end),
            campaign.schedule.as_ref().map_or("immediately".into(), schedule),
        ]);
    }
    Ok(list(&["campaign", ">accounts", ">left", "from", "until", "released"], rows))
}

/// A published list, with extra table rows and JSON fields.
pub fn summary(
    list: &Summary,
    more_rows: impl IntoIterator<Item = (&'static str, String)>,
    more_fields: impl IntoIterator<Item = (&'static str, Value)>,
) -> Outcome {
    let rows = [
        ("campaign", one_line(&list.label)),
        ("contract", list.contract.clone()),
        ("accounts", decimal(list.leaves.into(), 0)),
        ("total", xms(list.uxms()?)),
        ("root", list.root.clone()),
    ];
    let mut json = json_of(list)?;
    if let Some(json) = json.as_object_mut() {
        json.extend(more_fields.into_iter().map(|(name, value)| (name.to_string(), value)));
    }
    Ok(Output::new(json, fields(rows.into_iter().chain(more_rows))))
}

pub fn xms(uxms: u128) -> String {
    format!("{} XMS", decimal(uxms.into(), 6))
}

/// Keeps a label from posing as a row of the table.
fn one_line(label: &str) -> String {
    label.replace('\n', "\\n")
}

pub fn claim_receipt(context: &Context, receipt: &ClaimReceipt) -> Result<Table, Failure> {
    Ok(fields([(goes_to(receipt.vests), context.show_token("xms", receipt.amount)?)]))
}

pub fn airdropped(context: &Context, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::Airdropped>(tx)?;
    let rows = [
        (goes_to(receipt.text("vests") == "true"), receipt.token(context, "amount", "xms")),
        ("campaign", receipt.text("campaign").to_string()),
        ("account", receipt.text("account").to_string()),
    ];
    Some(receipt.with(fields(rows)))
}

fn goes_to(vests: bool) -> &'static str {
    if vests { "to vesting" } else { "to the account" }
}
