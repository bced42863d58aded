//! Reads and checks a table of payments, for a key or for the MarsDAO.

use std::path::Path;

use clap::Args;
use cosmwasm_std::Uint128;
use mars_client::coins::Lookup;
use mars_client::io::text;
use mars_client::network::amount::Amount;
use mars_client::payroll::History;
use mars_client::plan::Reason;
use mars_client::recipient::Role;
use mars_client::table::{Mark, Payment, Payments};
use mars_format::figures::amount_text;
use mars_inspect::describe::payouts::{Payout, Summary};
use mars_types::AssetUnchecked;
use serde_json::{Value, json};

use super::flags::TxArgs;
use super::terms::NamedGifts;
use crate::context::Context;
use crate::failure::Failure;
use crate::input::table::{ColumnArgs, note_skipped};
use crate::output::table::list;
use crate::output::{Output, columns};

/// The most payments in one transaction. This many transfers of tokens fit into half a block.
pub const MAX_PAYMENTS: usize = 200;

#[derive(Debug, Default, PartialEq, Args)]
pub struct PayrollArgs {
    /// What the rows must add up to, like 11933.60USDM or 1200USDM,8000XMS; required. Take it from the approved payroll
    #[arg(long, value_name = "AMOUNTS")]
    pub total: Option<String>,
    #[command(flatten)]
    pub columns: ColumnArgs,
    /// Decimal separator of the amounts [default: detected from the table]
    #[arg(long, value_name = "point|comma")]
    pub decimal: Option<Mark>,
    #[command(flatten)]
    pub gifts: NamedGifts,
}

/// Payments that have passed the checks of a single transfer.
pub struct Payroll {
    pub table: Payments,
}

/// Refuses more payments than `holder`, like "a transaction", has room for.
pub fn require_room(
    context: &Context,
    count: usize,
    max: usize,
    holder: &'static str,
) -> Result<(), Failure> {
    if count <= max { Ok(()) } else { Err(context.declined(Reason::TooManyPayments { count, max, holder })) }
}

impl PayrollArgs {
    /// Reads the table at `path`, which may have `max` payments. For `holder`, see [`require_room`].
    pub async fn read(
        &self,
        context: &Context,
        path: &Path,
        lookup: Lookup,
        (max, holder): (usize, &'static str),
    ) -> Result<Payroll, Failure> {
        context.network_file()?;
        let total = self.total.as_deref().ok_or_else(|| {
            Failure::usage(
                "a payroll needs --total, like --total 11933.60USDM; take it from the approved payroll",
            )
        })?;
        let mut assets =
            if lookup == Lookup::Nothing { context.file_assets() } else { context.load_assets().await }
                .to_vec();
        for Amount { asset, .. } in context.amounts(total)? {
            if assets.iter().all(|known| known.base != asset.base) {
                assets.push(asset);
            }
        }
        let layout = self.columns.layout(self.decimal);
        let table = Payments::parse(&text::read("table", path)?, context.prefix(), &assets, &layout, total)
            .map_err(|problems| Failure::usage(problems.to_string()))?;
        note_skipped(context, &table.skipped);
        require_room(context, table.rows.len(), max, holder)?;
        let payees: Vec<_> =
            table.rows.iter().map(|row| (format!("line {}", row.line), row.account.as_str())).collect();
        self.gifts.check(context, lookup, Role::Payee, &payees).await?;
        Ok(Payroll { table })
    }
}

impl TxArgs {
    /// What the paying account has paid lately. A draft that needs no node still uses one that answers.
    pub async fn history(&self, context: &Context) -> Result<History, Failure> {
        let (payer, signer) = (self.sender(context)?, self.signer(context)?);
        match context.checked_status().await {
            Ok(_) => Ok(History::read(context, payer.as_ref(), signer.as_ref()).await?),
            Err(error) if self.flags.lookup() == Lookup::Nothing => Ok(History::unread(error.to_string())),
            Err(error) => Err(error.into()),
        }
    }
}

/// Whether this is USDM or XMS for a payee that keeps them as coins. Tokens could not pay its fees.
pub async fn arrives_as_coins(context: &Context, payment: &Payment, lookup: Lookup) -> Result<bool, Failure> {
    let coins = context.coins();
    Ok(coins.pair(&(&payment.amount.asset).into()).is_some()
        && coins.converts_for(context.chain(), &payment.account, lookup).await?)
}

impl Payroll {
    /// Each total that exceeds the payer's balance, with that balance.
    pub async fn shortages(
        &self,
        context: &Context,
        payer: &str,
    ) -> Result<Vec<(&Amount, Uint128)>, Failure> {
        let (coins, mut short) = (context.coins(), vec![]);
        for total in &self.table.totals {
            let asset = AssetUnchecked::from(&total.asset);
            let balance = coins.balance(context.chain(), payer, &asset).await?;
            if balance < total.value {
                short.push((total, balance));
            }
        }
        Ok(short)
    }

    pub fn payouts(&self) -> Vec<Payout> {
        let payout = |Payment { account, amount, .. }: &Payment| Payout {
            account: account.clone(),
            asset: (&amount.asset).into(),
            amount: amount.value,
        };
        self.table.rows.iter().map(payout).collect()
    }

    /// Every row as it was read, with a mark on the summary's new accounts, and then `footer`.
    pub fn preview(&self, context: &Context, summary: &Summary, footer: &str) -> Output {
        let Payments { rows, address_column, amount_column, other_columns, .. } = &self.table;
        let one_line = |cell: &String| cell.split_whitespace().collect::<Vec<_>>().join(" ");
        let shown = rows.iter().map(|Payment { line, account, amount, others }| {
            let is_new = summary.new_accounts.as_ref().is_some_and(|new| new.contains(account));
            let mark = if is_new { "new" } else { "" }.into();
            let cells =
                [line.to_string(), context.name(account), mark, amount_text(amount.value, &amount.asset)];
            cells.into_iter().chain(others.iter().map(one_line))
        });
        let names: Vec<String> = other_columns.iter().map(|column| one_line(&column.name)).collect();
        let header: Vec<&str> =
            [">line", "account", "", ">amount"].into_iter().chain(names.iter().map(String::as_str)).collect();
        let text = format!(
            "{}\naddresses from {address_column}, amounts from {amount_column}\n{}",
            list(&header, shown).to_string().trim_end(),
            footer.trim_end()
        );
        let payment = |Payment { line, account, amount, others }: &Payment| {
            let asset = AssetUnchecked::from(&amount.asset);
            json!({"line": line, "account": account, "asset": asset, "amount": amount.value, "others": others})
        };
        let [address, amount] = [address_column, amount_column].map(columns::column);
        let others: Vec<Value> = other_columns.iter().map(columns::column).collect();
        Output::new(json!(summary), text)
            .with_field("payments", rows.iter().map(payment).collect::<Value>())
            .with_field("columns", json!({"address": address, "amount": amount, "others": others}))
    }
}
