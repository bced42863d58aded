//! Measures the gas of every user action, how it is split between contracts, how it compares to other
//! projects and how it grows. `scripts/bench gas` builds everything needed and runs it; tools/bench/README.md
//! explains the figures.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    clippy::as_conversions,
    clippy::float_arithmetic
)]

mod actions;
mod coins;
mod cost;
mod economy;
mod endless;
mod growth;
mod hyperlane;
mod income;
mod launch;
mod peers;
mod stage;
mod table;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::{Parser, ValueEnum};
use serde_json::{Map, Value, json};

use cost::Totals;
use economy::Economy;
use peers::Peers;
use stage::{Action, Stage};
use table::Measured;

/// The gas of the other projects. It is stored because building them takes minutes, and our changes do not affect it.
const STORED_PEERS: &str = "tools/bench/peers.json";

/// Measures gas.
#[derive(Parser)]
struct Args {
    /// The repository
    #[arg(long)]
    root: PathBuf,
    /// Folder with the wasm of the other projects
    #[arg(long)]
    peers: PathBuf,
    /// What to measure; can be given several times
    #[arg(long = "part", value_enum, default_values_t = [Part::Actions, Part::Peers, Part::Growth])]
    parts: Vec<Part>,
    /// Maximum size to measure growth with: 10, 1000, 10000 or 100000
    #[arg(long, default_value_t = 1_000)]
    most: u32,
    /// Fail if the figures differ from docs/reference/gas
    #[arg(long, conflicts_with = "update")]
    check: bool,
    /// Write the figures to docs/reference/gas
    #[arg(long)]
    update: bool,
    #[arg(long, value_enum, default_value = "text")]
    output: Output,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
enum Part {
    Actions,
    Peers,
    Growth,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
enum Output {
    Text,
    Json,
}

async fn measure(stage: &Stage, actions: Vec<Action>) -> Measured {
    let mut measured = vec![];
    for action in actions {
        measured.push((action.name, stage.measure(&action).await));
    }
    measured
}

fn json_of(measured: &Measured) -> Value {
    measured
        .iter()
        .map(|(name, cost)| json!({"action": name, "gas": cost.gas, "calls": cost.calls}))
        .collect()
}

/// Prints the lines that differ from the page. Returns whether it is up to date.
fn is_up_to_date(page: &Path, text: &str) -> bool {
    let committed = fs::read_to_string(page).unwrap_or_default();
    let (was, is): (Vec<&str>, Vec<&str>) = (committed.lines().collect(), text.lines().collect());
    for line in was.iter().filter(|line| !is.contains(line)) {
        eprintln!("- {line}");
    }
    for line in is.iter().filter(|line| !was.contains(line)) {
        eprintln!("+ {line}");
    }
    committed == text
}

#[tokio::main]
async fn main() -> ExitCode {
    let args = Args::parse();
    let has = |part| args.parts.contains(&part);
    let mut pages = vec![];
    let mut all = Map::new();
    let artifacts = args.root.join("artifacts");
    let mut economy = Economy::deploy(&artifacts).await;
    let compared = has(Part::Actions) || has(Part::Peers);
    let mut ours = vec![];
    if compared {
        ours = measure(&economy.0, economy.actions()).await;
    }
    economy.add_launch(&artifacts).await;
    if compared {
        ours.extend(measure(&economy.0, economy.launch_actions()).await);
    }
    economy.add_income(&artifacts).await;
    if compared {
        ours.extend(measure(&economy.0, economy.income_actions()).await);
    }
    if has(Part::Actions) {
        // On a chain of their own, so that growth is measured without coins.
        let mut with_coins = Economy::deploy(&artifacts).await;
        with_coins.add_coins(&artifacts).await;
        ours.extend(measure(&with_coins.0, with_coins.coin_actions()).await);
        with_coins.add_route(&artifacts).await;
        ours.extend(measure(&with_coins.0, with_coins.route_actions()).await);
        pages.push(("actions", table::actions(&ours)));
        all.insert("actions".into(), json_of(&ours));
    }
    let stored = args.root.join(STORED_PEERS);
    let mut theirs: BTreeMap<String, Totals> = serde_json::from_slice(&fs::read(&stored).unwrap()).unwrap();
    if has(Part::Peers) {
        let peers = Peers::deploy(&args.peers).await;
        let measured = measure(&peers.0, peers.actions()).await;
        theirs = measured.iter().map(|(name, cost)| ((*name).to_owned(), cost.totals())).collect();
        if args.update {
            fs::write(stored, serde_json::to_string_pretty(&theirs).unwrap() + "\n").unwrap();
        }
        all.insert("peers".into(), json_of(&measured));
    }
    if compared {
        pages.push(("peers", table::peers(&ours, &theirs, &peers::PAIRS)));
    }
    if has(Part::Growth) {
        let grown = growth::measure(economy, args.most).await;
        pages.push(("growth", growth::table(&grown)));
        all.insert("growth".into(), growth::json_of(&grown));
    }

    let mut stale = false;
    for (name, text) in &pages {
        let page = args.root.join("docs/reference/gas").join(name).with_extension("md");
        if args.update {
            fs::create_dir_all(page.parent().unwrap()).unwrap();
            fs::write(&page, text).unwrap();
        } else if args.check && !is_up_to_date(&page, text) {
            eprintln!("bench: docs/reference/gas/{name}.md is stale; if the figures are right, use --update");
            stale = true;
        }
    }
    match args.output {
        _ if args.check || args.update => (),
        Output::Text => {
            pages.iter().for_each(|(_, text)| println!("{text}"));
            if has(Part::Actions) {
                println!("{}", table::calls(&ours));
            }
        }
        Output::Json => println!("{}", Value::Object(all)),
    }
    if stale { ExitCode::FAILURE } else { ExitCode::SUCCESS }
}
