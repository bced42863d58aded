//! Reads and checks a table of payments, for a key or for the MarsDAO.

use std::path::Path;

use clap::Args;
use cosmwasm_std::Uint128;
use mars_client::coins::Lookup;
use mars_client::io::text;
use mars_client::network::amount::Amount;
use mars_client::plan::Reason;
use mars_client::recipient::Role;
use mars_client::table::{Mark, Payment, PaymentLayout, Payments};
use mars_format::figures::amount_text;
use mars_inspect::describe::payouts::{Payout, Summary};
use mars_types::AssetUnchecked;
use serde_json::{Value, json};

use super::terms::NamedGifts;
use crate::context::Context;
use crate::failure::Failure;
use crate::input::table::ColumnArgs;
use crate::output::table::list;
use crate::output::{Output, columns};

/// The most payments in one transaction. This many transfers of tokens fit into half a block.
pub const MAX_PAYMENTS: usize = 200;

#[derive(Debug, Default, PartialEq, Args)]
pub struct PayrollArgs {
    /// Asset of the amounts, like USDM or uusdm [default: as the table says]
    #[arg(long)]
    pub asset: Option<String>,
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
    pub summary: Summary,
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
        let layout = PaymentLayout {
            address_column: self.columns.address_column.clone(),
            amount_column: self.columns.amount_column.clone(),
            asset: self.asset.clone(),
            mark: self.decimal,
        };
        let is_online = lookup != Lookup::Nothing;
        let assets = if is_online { context.assets() } else { context.file_assets() };
        let table = Payments::parse(&text::read("table", path)?, context.prefix(), assets, &layout)
            .map_err(|problems| Failure::usage(problems.to_string()))?;
        require_room(context, table.rows.len(), max, holder)?;
        let payees: Vec<_> =
            table.rows.iter().map(|row| (format!("line {}", row.line), row.account.as_str())).collect();
        self.gifts.check(context, lookup, Role::Payee, &payees).await?;
        let payout = |Payment { account, amount, .. }: &Payment| Payout {
            account: account.clone(),
            asset: (&amount.asset).into(),
            amount: amount.value,
        };
        let payouts: Vec<_> = table.rows.iter().map(payout).collect();
        let chain = is_online.then(|| context.chain());
        Ok(Payroll { table, summary: Summary::of(chain, &payouts).await? })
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

    /// Every payment as it was read, the totals and the new accounts.
    pub fn preview(&self, context: &Context) -> Output {
        let Payments { rows, address_column, amount_column, .. } = &self.table;
        let shown = rows.iter().map(|Payment { line, account, amount }| {
            [line.to_string(), context.name(account), amount_text(amount.value, &amount.asset)]
        });
        let text = format!(
            "{}\naddresses from {address_column}, amounts from {amount_column}\n{}",
            list(&[">line", "account", ">amount"], shown).to_string().trim_end(),
            self.summary.text(context).trim_end()
        );
        let payment = |Payment { line, account, amount }: &Payment| json!({"line": line, "account": account, "asset": AssetUnchecked::from(&amount.asset), "amount": amount.value});
        Output::new(json!(self.summary), text)
            .with_field("payments", rows.iter().map(payment).collect::<Value>())
            .with_field(
                "columns",
                json!({"address": columns::column(address_column), "amount": columns::column(amount_column)}),
            )
    }
}
