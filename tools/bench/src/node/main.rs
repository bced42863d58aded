//! Measures the embedded chain as a process: response times, throughput and growth, and throughput of a
//! single wasmd node with the same client. `scripts/bench node` builds everything needed and runs it;
//! tools/bench/README.md explains the figures.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    clippy::as_conversions,
    clippy::float_arithmetic
)]

mod client;
mod figures;
mod load;
mod process;

use std::path::PathBuf;
use std::time::{Duration, Instant};

use clap::{Parser, ValueEnum};
use serde_json::{Value, json};

use client::Connection;
use figures::{Figures, Goal, median, percentile};
use load::{Load, SENDERS, Stage};
use process::{Running, Tools};

/// How often two chains are compared. Odd, so that one round is the median.
const ROUNDS: usize = 5;

/// Measures the embedded chain.
#[derive(Parser)]
struct Args {
    /// The repository
    #[arg(long)]
    root: PathBuf,
    /// The marsd binary to measure
    #[arg(long)]
    marsd: PathBuf,
    /// What to measure; can be given several times
    #[arg(long = "part", value_enum, default_values_t = Part::ALL)]
    parts: Vec<Part>,
    /// Number to add to the ports of wasmd, which cannot choose free ports
    #[arg(long, default_value_t = 2_400)]
    port_offset: u16,
    /// Write the figures to tools/bench/README.md
    #[arg(long, conflicts_with = "parts")]
    update: bool,
    #[arg(long, value_enum, default_value = "text")]
    output: Output,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
enum Part {
    Start,
    Latency,
    Throughput,
    Growth,
    Snapshot,
}

impl Part {
    const ALL: [Self; 5] = [Self::Start, Self::Latency, Self::Throughput, Self::Growth, Self::Snapshot];
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
enum Output {
    Text,
    Json,
}

fn milliseconds(time: Duration) -> f64 {
    time.as_secs_f64() * 1_000.0
}

/// Time from the start until the chain responds, and until the protocol is deployed.
fn start(tools: &Tools, figures: &mut Figures) {
    let mut answered = vec![];
    for _ in 0..10 {
        let home = tools.home();
        let began = Instant::now();
        let chain = Running::marsd(tools, &home, &[]);
        let status = Connection::open(chain.address).call("status", &json!({}));
        answered.push(milliseconds(began.elapsed()));
        assert_eq!(status["sync_info"]["latest_block_height"], "1");
    }
    figures.goal("start to answered /status, median of 10", median(&mut answered), "ms", Goal::AtMost(300.0));

    let mut deployed = vec![];
    for _ in 0..3 {
        let home = tools.home();
        tools.prepare_deployment(&home);
        let began = Instant::now();
        let chain = Running::marsd(tools, &home, &[]);
        tools.deploy(&home, &chain);
        deployed.push(began.elapsed().as_secs_f64());
    }
    figures.goal("start to protocol deployed, median of 3", median(&mut deployed), "s", Goal::AtMost(3.0));
}

/// Time from sending a transaction until it is in a block on disk, one at a time.
async fn latency(tools: &Tools, figures: &mut Figures) {
    let home = tools.home();
    let chain = Running::marsd(tools, &home, &[]);
    let mut stage = Stage::new(tools, &chain).await;
    let mut connection = Connection::open(chain.address);
    let mut times = vec![];
    for call in stage.sends(2_000).into_iter().flatten() {
        let began = Instant::now();
        let answer = connection.ask(&call);
        times.push(milliseconds(began.elapsed()));
        assert_eq!(client::accepted(&answer), 1);
    }
    let [half, most] = [50, 99].map(|percent| percentile(&mut times, percent));
    figures.goal("bank send to its block, p50 of 2,000", half, "ms", Goal::AtMost(3.0));
    figures.goal("bank send to its block, p99 of 2,000", most, "ms", Goal::AtMost(10.0));
}

async fn throughput(tools: &Tools, port_offset: u16, figures: &mut Figures) {
    let home = tools.home();
    let chain = Running::marsd(tools, &home, &[]);
    let mut stage = Stage::new(tools, &chain).await;
    let (sends, transfers) = (stage.run(Load::Sends(40_000)).await, stage.run(Load::Transfers(20_000)).await);
    figures.goal("bank sends, a block each", sends, "/s", Goal::AtLeast(2_000.0));
    figures.goal("cw20 transfers, a block each", transfers, "/s", Goal::AtLeast(1_000.0));

    Connection::open(chain.address).call("dev_setInterval", &json!({ "milliseconds": 100 }));
    let their_home = tools.home();
    let wasmd = Running::wasmd(tools, &their_home, port_offset);
    let mut theirs = Stage::new(tools, &wasmd).await;
    for (name, loads) in [
        ("bank sends", [Load::Sends(40_000), Load::Sends(12_000)]),
        ("cw20 transfers", [Load::Transfers(20_000), Load::Transfers(8_000)]),
    ] {
        let Comparison { rates: [own, of_wasmd], ratios } = compare([&mut stage, &mut theirs], loads).await;
        figures.plain(&format!("{name}, a block every 100 ms"), own, "/s");
        figures.plain(&format!("wasmd: {name}"), of_wasmd, "/s");
        figures.plain(&format!("{name} vs. wasmd"), ratios[ROUNDS / 2], "×");
        figures.plain("the lowest ratio of a round", ratios[0], "×");
        figures.plain("the highest", ratios[ROUNDS - 1], "×");
    }
}

/// The rates of two chains.
struct Comparison {
    /// The median of each.
    rates: [f64; 2],
    /// First rate ÷ second rate of each round, in ascending order.
    ratios: Vec<f64>,
}

/// Loads two chains in turn, because the speed of a shared machine changes from minute to minute.
async fn compare([one, other]: [&mut Stage; 2], loads: [Load; 2]) -> Comparison {
    let mut rounds = vec![];
    for _ in 0..ROUNDS {
        rounds.push([one.run(loads[0]).await, other.run(loads[1]).await]);
    }
    let mut ratios: Vec<f64> = rounds.iter().map(|[one, other]| one / other).collect();
    ratios.sort_by(f64::total_cmp);
    let rates = [0, 1].map(|chain| median(&mut rounds.iter().map(|round| round[chain]).collect::<Vec<_>>()));
    Comparison { rates, ratios }
}

/// Time per block with one transfer after 100,000 blocks, beside that of a new chain, and the memory used.
async fn growth(tools: &Tools, figures: &mut Figures) {
    let homes = [tools.home(), tools.home()];
    let chains = homes.each_ref().map(|home| Running::marsd(tools, home, &[]));
    let (mut new, mut old) = (Stage::new(tools, &chains[0]).await, Stage::new(tools, &chains[1]).await);
    while old.height().await < 100_000 {
        old.run(Load::Sends(10_000)).await;
    }
    figures.goal("memory after 100,000 blocks", chains[1].resident_megabytes(), "MB", Goal::AtMost(500.0));
    let Comparison { rates, ratios } = compare([&mut new, &mut old], [Load::Sends(3_000); 2]).await;
    figures.plain("time of a block on a new chain", 1e6 / rates[0], "µs");
    figures.plain("time of a block after 100,000", 1e6 / rates[1], "µs");
    figures.goal("slowdown", (ratios[ROUNDS / 2] - 1.0) * 100.0, "%", Goal::AtMost(5.0));
}

/// Time to take a snapshot, and to revert to it.
async fn snapshot(tools: &Tools, figures: &mut Figures) {
    let home = tools.home();
    let genesis = tools.genesis_with_accounts(&home, 25_000);
    let chain = Running::marsd(tools, &home, &["--genesis", genesis.to_str().unwrap()]);
    let mut stage = Stage::new(tools, &chain).await;
    let keys = chain.metric("chain_state_keys").await;
    assert!(keys >= 100_000.0, "{keys} keys");
    let (mut taken, mut reverted) = (vec![], vec![]);
    let mut connection = Connection::open(chain.address);
    for _ in 0..20 {
        let began = Instant::now();
        let id = connection.call("dev_snapshot", &json!({}))["id"].clone();
        taken.push(milliseconds(began.elapsed()));
        stage.run(Load::Sends(SENDERS)).await;
        let began = Instant::now();
        connection.call("dev_revert", &json!({ "id": id }));
        reverted.push(milliseconds(began.elapsed()));
        stage.load_sequences().await;
    }
    let times = [("snapshot", &mut taken), ("revert of 32 blocks", &mut reverted)];
    for (name, times) in times {
        let name = format!("{name} at {} keys", figures::thousands(keys));
        figures.goal(&format!("{name}, median of 20"), median(times), "ms", Goal::AtMost(5.0));
        figures.plain(&format!("{name}, worst of 20"), percentile(times, 100), "ms");
    }
}

#[tokio::main]
async fn main() {
    let args = Args::parse();
    let has = |part| args.parts.contains(&part);
    let tools = Tools { root: args.root.clone(), marsd: args.marsd };
    let mut figures = Figures::default();
    if has(Part::Start) {
        start(&tools, &mut figures);
    }
    if has(Part::Latency) {
        latency(&tools, &mut figures).await;
    }
    if has(Part::Throughput) {
        throughput(&tools, args.port_offset, &mut figures).await;
    }
    if has(Part::Growth) {
        growth(&tools, &mut figures).await;
    }
    if has(Part::Snapshot) {
        snapshot(&tools, &mut figures).await;
    }
    let machine = process::machine();
    if args.update {
        figures.write(&args.root.join("tools/bench/README.md"), &machine);
    }
    match args.output {
        _ if args.update => (),
        Output::Text => println!("{}", figures.table(&machine)),
        Output::Json => println!("{}", json!({ "machine": machine, "figures": Value::from(figures) })),
    }
}
