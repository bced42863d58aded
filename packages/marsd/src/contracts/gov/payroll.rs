//! The template that pays a table from the DAO's funds.

use std::path::Path;

use mars_client::chain::together;
use mars_client::coins::Lookup;
use mars_client::network::names::DAO;
use mars_client::proposal::{Action, Proposal};
use mars_client::protocol::older;
use mars_client::table::Payment;
use mars_format::figures::amount_text;
use mars_inspect::describe::payouts::Summary;
use mars_types::AssetUnchecked;
use serde_json::json;

use super::args::FundsArgs;
use super::sale::Sale;
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::submit::payroll::arrives_as_coins;

pub async fn template(context: &Context, path: &Path, args: &FundsArgs) -> Outcome {
    let (dao, usdm) = (context.contract(DAO)?, AssetUnchecked::cw20(context.contract("usdm")?));
    let room = match (older::max_messages(context.chain(), dao).await?, args.sell_xms) {
        (max, true) => (max.saturating_sub(1), "a proposal with a sale"),
        (max, false) => (max, "a proposal"),
    };
    let payroll = args.payroll.read(context, path, Lookup::Balances, room).await?;
    let summary = Summary::with_new_accounts(context, &payroll.payouts()).await?;
    context.say(payroll.preview(context, &summary, &summary.text(context)).text());

    let mut description = format!("Explain your proposal here. The DAO makes {}.", summary.headline(context));
    let mut messages = vec![];
    if args.sell_xms {
        let total = payroll.table.totals.iter().find(|total| AssetUnchecked::from(&total.asset) == usdm);
        let total = total.ok_or_else(|| Failure::usage("--sell-xms buys USDM, but the list pays none"))?;
        let sale = Sale::quote(context, total, &args.sale).await?;
        description = format!("{description} {}", sale.description);
        messages.push(sale.message);
    }
    for (total, balance) in payroll.shortages(context, dao).await? {
        let [pays, has] = [total.value, balance].map(|value| amount_text(value, &total.asset));
        let shortage = format!("the list pays {pays}, but {DAO} has {has}");
        match (AssetUnchecked::from(&total.asset) == usdm, args.sell_xms) {
            (true, true) => {}
            (true, false) => context.warn(format!("{shortage}; --sell-xms funds it in the same proposal")),
            (false, _) => context.warn(shortage),
        }
    }
    messages.extend(together(payroll.table.rows.iter().map(|payment| message(context, payment))).await?);
    Ok(Output::plain(Proposal { title: "Payroll".into(), description, messages }.to_toml()?))
}

/// Anyone can execute a proposal, with any client. So the message itself delivers coins, instead of relying on the
/// top-ups that our clients add.
async fn message(context: &Context, payment: &Payment) -> Result<Action, Failure> {
    let (to, amount) = (context.name(&payment.account), payment.amount.to_string());
    Ok(match payment.amount.asset.cw20_address() {
        Some(token) if arrives_as_coins(context, payment, Lookup::Balances).await? => {
            let msg = json!({"to_coins": {"amount": amount, "recipient": payment.account}});
            Action::Execute { contract: context.name(token), msg, funds: None }
        }
        _ => Action::Send { to, amount, msg: None },
    })
}
