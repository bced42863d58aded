//! `query statement`: every change of an account's balances in a period.

use std::cell::Cell;
use std::fmt::Write;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use clap::Args;
use cosmwasm_std::Int512;
use mars_client::io::json::json_of;
use mars_client::io::text;
use mars_client::statement::account::{self, Progress, Request, Row, signed_text};
use mars_client::statement::{Period, Status, Zone};
use mars_format::figures::{count, grouped, length};
use mars_inspect::describe::text::quoted;
use mars_inspect::describe::values::word;
use serde_json::{Value, json};

use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::table::{fields, list};
use crate::output::{Output, OutputFormat, say, say_json};

const PROGRESS_INTERVAL: Duration = Duration::from_secs(2);

#[derive(Debug, Args)]
pub struct Statement {
    /// Account: an address, a key name or a contract name
    account: String,
    /// A year, month or day, or a range that includes both ends: 2026-01, 2026-01-15..2026-02-14 [default: all]
    #[arg(long)]
    period: Option<Period>,
    /// IANA time zone of the period and the times, such as America/Mexico_City
    #[arg(long, value_name = "ZONE", default_value = "UTC")]
    time_zone: Zone,
    /// Cover only this asset; can be repeated
    #[arg(long = "asset", value_name = "ASSET")]
    assets: Vec<String>,
    /// Print CSV
    #[arg(long)]
    csv: bool,
    /// Print CSV in which memos like 00123 are marked as text, so that a spreadsheet does not change them
    #[arg(long)]
    excel: bool,
    /// The chain's genesis.json, if the account began with coins and the node does not serve that file
    #[arg(long, value_name = "FILE")]
    genesis: Option<PathBuf>,
}

impl Statement {
    pub async fn run(self, context: &Context) -> Outcome {
        let Self { account, period, time_zone, assets, csv, excel, genesis } = self;
        let is_json = context.globals.output == OutputFormat::Json;
        if is_json && (csv || excel) {
            return Err(Failure::usage("CSV was asked for, but the output is JSON; pass --output text"));
        }
        let request = Request {
            account: context.address(&account)?,
            period,
            time_zone,
            assets: assets.iter().map(|name| context.asset_id(name)).collect::<Result<_, _>>()?,
            genesis: genesis.map(|file| text::read("genesis file", &file)).transpose()?.map(Vec::from),
        };
        context.checked_status().await?;
        let shown_at = Cell::new(Instant::now());
        let progress = |progress| {
            if shown_at.get().elapsed() >= PROGRESS_INTERVAL {
                shown_at.set(Instant::now());
                report(context, progress);
            }
        };
        let found = account::Statement::read(context, &request, &progress).await?;
        if period.is_some() && found.status == Status::Open {
            context.warn(format!(
                "this statement can still grow: the period is not over at block {}",
                found.height
            ));
        }
        for token in &found.unlisted_tokens {
            context
                .note(format!("left out a token that nobody has listed; see it with --asset cw20:{token}"));
        }
        // A long statement is large, so it gets only the form that is printed.
        Ok(match (is_json, csv || excel) {
            (true, _) => Output::new(json_of(&found)?, ""),
            (_, true) => Output::new(Value::Null, found.csv(excel)),
            (_, false) => Output::new(Value::Null, tables(context, &found)),
        })
    }
}

fn report(context: &Context, Progress { percent, rows }: Progress) {
    match context.globals.output {
        _ if context.globals.quiet => {}
        OutputFormat::Json => say_json(&json!({"progress": "reading", "percent": percent, "rows": rows})),
        OutputFormat::Text => {
            say(format_args!("reading the history: {percent}%, {}", count(length(rows), "row")))
        }
    }
}

fn figure(amount: Int512, decimals: u32) -> String {
    let text = signed_text(amount, decimals);
    text.strip_prefix('-').map_or_else(|| grouped(&text), |digits| format!("-{}", grouped(digits)))
}

fn tables(context: &Context, statement: &account::Statement) -> String {
    let account::Statement { account, from, to, time_zone, height, balances, rows, .. } = statement;
    let head = fields([
        ("account", account.clone()),
        ("period", format!("{from} to {to} in {time_zone}")),
        ("up to block", height.to_string()),
    ]);
    let totals = balances.iter().map(|it| {
        let figures =
            [it.opening, it.received, it.sent, it.closing].map(|amount| figure(amount, it.decimals));
        [it.asset.clone()].into_iter().chain(figures)
    });
    let totals = list(&["asset", ">opening", ">received", ">sent", ">closing"], totals);
    format!("{head}\n{}\n{totals}", lines(context, rows))
}

/// One line for each row, however wide the terminal, because a box would wrap every one.
fn lines(context: &Context, rows: &[Row]) -> String {
    const HEADER: [&str; 8] =
        ["time", "kind", "amount", "balance", "asset", "counterparty", "txhash", "memo"];
    /// Fits a contract's address and a hash. A third party's longer text shifts only its own line.
    const MAX_WIDTH: usize = 64;
    if rows.is_empty() {
        return "no balance changed".into();
    }
    let cells = |row: &Row| {
        let counterparty = row.counterparty.as_deref().map(|address| word(context, address));
        [
            row.time.clone(),
            row.kind.clone(),
            figure(row.amount, row.decimals),
            figure(row.balance, row.decimals),
            row.asset.clone(),
            row.counterparty_name.clone().or(counterparty).unwrap_or_else(|| "-".into()),
            row.txhash.clone().unwrap_or_else(|| "-".into()),
            if row.memo.is_empty() { String::new() } else { quoted(&row.memo) },
        ]
    };
    let table: Vec<[String; 8]> =
        [HEADER.map(String::from)].into_iter().chain(rows.iter().map(cells)).collect();
    let mut widths = [0; 8];
    for line in &table {
        for (width, cell) in widths.iter_mut().zip(line) {
            *width = cell.len().clamp(*width, MAX_WIDTH);
        }
    }
    let mut text = String::new();
    for line in table {
        for ((cell, width), name) in line.iter().zip(widths).zip(HEADER) {
            let _ = match name {
                "amount" | "balance" => write!(text, "{cell:>width$}  "),
                _ => write!(text, "{cell:width$}  "),
            };
        }
        text.truncate(text.trim_end().len());
        text.push('\n');
    }
    text
}
