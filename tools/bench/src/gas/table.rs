//! Formats the figures as Markdown tables.

use std::fmt::Write as _;

use crate::cost::{Call, Cost};
use crate::income::GOALS;

/// Actions and their gas, in order.
pub type Measured = Vec<(&'static str, Cost)>;

/// Whether this is a call of a token, which are left out of the tables about other contracts.
fn is_token(call: &Call) -> bool {
    ["usdm", "xms", "dai"].contains(&call.contract.as_str()) || call.contract.starts_with("lp ")
}

fn non_token_calls(cost: &Cost) -> usize {
    cost.calls.iter().filter(|call| !is_token(call)).count()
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
                    [gas](../gas.md) explains the columns.\n\n## Goals\n\n"
        .to_owned();
    goals(&mut text, measured);
    text.push_str("\n## Transactions\n\n");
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
    text.push_str("\n## Contracts\n\n");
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

fn goals(text: &mut String, measured: &Measured) {
    head(text, &["goal", "measured", "reached"]);
    let mut goal = |what: String, max: u64, value: u64| {
        row(text, &[what, thousands(value), if value <= max { "yes" } else { "no" }.into()]);
    };
    let storage = [
        ("swap", 12_000, "swap: product, coin for token"),
        ("swap", 12_000, "swap: product, with an observation"),
        ("swap", 12_000, "swap: product, with two observations"),
        ("swap", 25_000, "swap: stable, coin for token"),
        ("swap", 25_000, "swap: stable, with two observations"),
        ("swap", 25_000, "swap: stable of four, coin for token"),
        ("staking", 20_000, "staking: first stake"),
        ("staking", 20_000, "staking: stake more"),
        ("governance", 15_000, "governance: vote"),
    ];
    for (contract, max, action) in storage {
        let call = found(measured, action).execution(contract);
        goal(format!("{action}: bare storage ≤ {}", thousands(max)), max, call.bare_storage);
    }
    for (action, max) in [
        ("incentives: harvest", 340_000),
        ("airdrop: claim among 1,000,000", 260_000),
        ("genesis: launch", 1_400_000),
    ] {
        goal(format!("{action}: gas ≤ {}", thousands(max)), max, found(measured, action).gas);
    }
    let [mined, plain] = ["swap: product, for the rewards of an account", "swap: product, coin for token"]
        .map(|action| found(measured, action).gas);
    goal(
        "a swap for the rewards of an account: more gas ≤ 12,000".into(),
        12_000,
        mined.saturating_sub(plain),
    );
    let queries = [("swap: product, coin for token", "swap", 0), ("governance: vote", "governance", 1)];
    for (action, contract, max) in queries {
        let call = found(measured, action).execution(contract);
        goal(format!("{action}: queries ≤ {max}"), max, call.queries);
    }
    for action in
        ["treasury: mint with a coin", "treasury: mint with a token", "treasury: mint, first of an epoch"]
    {
        let calls = non_token_calls(found(measured, action)) as u64;
        goal(format!("{action}: non-token calls ≤ 3"), 3, calls);
    }
    for (action, max) in GOALS {
        goal(format!("{action}: gas ≤ {}", thousands(max)), max, found(measured, action).gas);
    }
}

/// Compares the actions of other projects with ours.
pub fn peers(ours: &Measured, theirs: &Measured, pairs: &[(&str, &str, &str)]) -> String {
    let mut text = "# Comparison with other projects\n\nWritten by `scripts/bench gas --part peers --update`, all figures in one run; \
                    [gas](../gas.md) explains how, and the differences.\n\n"
        .to_owned();
    head(&mut text, &["goal", "measured", "reached"]);
    let goals = [
        ("token: transfer", 1.0),
        ("token: transfer to a new holder", 1.0),
        ("swap: two products, token for token", 0.38),
        ("swap: two products, coin for coin", 0.35),
    ];
    for (name, max) in goals {
        let ratio = found(ours, name).gas as f64 / found(theirs, name).gas as f64;
        let reached = if ratio <= max { "yes" } else { "no" };
        row(&mut text, &[format!("{name}: gas ≤ {max} × theirs"), format!("{ratio:.4}"), reached.into()]);
    }
    text.push('\n');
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
        let (theirs, ours) = (found(theirs, theirs_name), found(ours, ours_name));
        let both = |of: &dyn Fn(&Cost) -> u64| format!("{} / {}", thousands(of(theirs)), thousands(of(ours)));
        let cells = [
            (*peer).to_owned(),
            (*theirs_name).to_owned(),
            (*ours_name).to_owned(),
            thousands(theirs.gas),
            thousands(ours.gas),
            format!("{:.3}", ours.gas as f64 / theirs.gas as f64),
            both(&|cost| cost.calls.len() as u64),
            both(&|cost| cost.sum(|call| call.storage)),
            both(&|cost| cost.sum(|call| call.instructions)),
        ];
        row(&mut text, &cells);
    }
    text
}
