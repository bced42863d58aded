//! Formats the figures as Markdown tables.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use cosmwasm_std::Checksum;

use crate::cost::{Call, Cost, Totals};

/// Actions and their gas, in order.
pub type Measured = Vec<(&'static str, Cost)>;

/// Whether this is a call of a token, which are left out of the tables about other contracts.
fn is_token(call: &Call) -> bool {
    ["usdm", "xms", "dai"].contains(&call.contract.as_str()) || call.contract.starts_with("lp ")
}

pub fn found<'a>(measured: &'a Measured, name: &str) -> &'a Cost {
    &measured.iter().find(|(known, _)| *known == name).unwrap_or_else(|| panic!("no action is {name:?}")).1
}

/// Formats 1234567 as 1,234,567.
pub fn thousands(number: u64) -> String {
    let digits = number.to_string();
    let commas = |(at, digit): (usize, char)| {
        let comma = if at > 0 && (digits.len() - at).is_multiple_of(3) { "," } else { "" };
        format!("{comma}{digit}")
    };
    digits.chars().enumerate().map(commas).collect()
}

pub fn row(text: &mut String, cells: &[String]) {
    writeln!(text, "| {} |", cells.join(" | ")).unwrap();
}

pub fn head(text: &mut String, cells: &[&str]) {
    row(text, &cells.iter().map(|cell| (*cell).to_owned()).collect::<Vec<_>>());
    writeln!(text, "|{}", "---|".repeat(cells.len())).unwrap();
}

/// The page that CI checks to the unit.
pub fn actions(measured: &Measured) -> String {
    let mut text = "# Gas of every action\n\nWritten by `scripts/bench gas --part actions --update`; \
                    [gas](../../../tools/bench/README.md#gas) explains the columns. Without `--update`, \
                    the command also prints the share of each contract call.\n\n"
        .to_owned();
    head(
        &mut text,
        &["action", "gas", "calls", "token calls", "queries", "storage", "instructions", "bytes written"],
    );
    for (name, cost) in measured {
        let tokens = cost.calls.iter().filter(|call| is_token(call)).count() as u64;
        let numbers = [
            cost.gas,
            cost.calls.len() as u64,
            tokens,
            cost.sum(|call| call.queries),
            cost.sum(|call| call.storage),
            cost.sum(|call| call.instructions),
            cost.sum(|call| call.bytes_written),
        ];
        row(&mut text, &[vec![(*name).to_owned()], numbers.map(thousands).into()].concat());
    }
    // Fails the check even if gas only moves from one call of a transaction to another.
    let checksum = Checksum::generate(calls(measured).as_bytes());
    writeln!(text, "\n<!-- SHA-256 of the table of contract calls: {checksum} -->").unwrap();
    text
}

/// The contract calls of each action, which are printed but not published.
pub fn calls(measured: &Measured) -> String {
    let mut text =
        "# Gas of every contract call\n\nBare storage omits the chain's 33-byte key prefix.\n\n".to_owned();
    head(
        &mut text,
        &[
            "action",
            "call",
            "reads",
            "writes",
            "bytes written",
            "storage",
            "bare storage",
            "instructions",
            "queries",
        ],
    );
    for (name, cost) in measured {
        let tokens_alone = cost.calls.iter().all(is_token);
        for call in cost
            .calls
            .iter()
            .filter(|call| !is_token(call))
            .chain(cost.calls.first().filter(|_| tokens_alone))
        {
            let what = [&call.contract, &call.entry, &call.message].map(String::as_str).join(" ");
            let numbers = [
                call.reads,
                call.writes,
                call.bytes_written,
                call.storage,
                call.bare_storage,
                call.instructions,
                call.queries,
            ];
            row(
                &mut text,
                &[vec![(*name).to_owned(), what.trim().to_owned()], numbers.map(thousands).into()].concat(),
            );
        }
    }
    text
}

/// Compares the actions of other projects with ours.
pub fn peers(ours: &Measured, theirs: &BTreeMap<String, Totals>, pairs: &[(&str, &str, &str)]) -> String {
    let mut text =
        "# Comparison with other projects\n\nWritten by `scripts/bench gas --part actions --update`; \
                    [gas](../../../tools/bench/README.md#gas) explains the method and how the \
                    contracts differ.\n\n"
            .to_owned();
    head(
        &mut text,
        &[
            "project",
            "their action",
            "our action",
            "their gas",
            "our gas",
            "ratio",
            "calls",
            "storage",
            "instructions",
        ],
    );
    for (peer, theirs_name, ours_name) in pairs {
        let (theirs, ours) = (theirs[*theirs_name], found(ours, ours_name).totals());
        let both = |of: fn(Totals) -> u64| format!("{} / {}", thousands(of(theirs)), thousands(of(ours)));
        let cells = [
            (*peer).to_owned(),
            (*theirs_name).to_owned(),
            (*ours_name).to_owned(),
            thousands(theirs.gas),
            thousands(ours.gas),
            format!("{:.3}", ours.gas as f64 / theirs.gas as f64),
            both(|totals| totals.calls),
            both(|totals| totals.storage),
            both(|totals| totals.instructions),
        ];
        row(&mut text, &cells);
    }
    text
}
