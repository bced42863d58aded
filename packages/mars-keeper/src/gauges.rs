//! The gauges among the metrics.

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Gauge {
    /// Without the prefix `mars_keeper_`.
    pub name: &'static str,
    pub labels: &'static [&'static str],
    pub help: &'static str,
}

const fn gauge(name: &'static str, labels: &'static [&'static str], help: &'static str) -> Gauge {
    Gauge { name, labels, help }
}

pub const ALERT: Gauge = gauge("alert", &["kind", "about"], "1 while an alert lasts.");
pub const CHECK_TIME: Gauge = gauge("check_timestamp_seconds", &[], "When the last round of checks ended.");
pub const BLOCK_TIME: Gauge = gauge("block_timestamp_seconds", &[], "Time of the latest block.");
pub const BLOCK_AGE: Gauge = gauge("lag_seconds", &[], "Age of the latest block.");

// The protocol.
pub const BROKEN_INVARIANTS: Gauge =
    gauge("broken_invariants", &[], "Invariants of the protocol that did not hold when last checked.");
pub const INVARIANTS_COMPLETE: Gauge =
    gauge("invariants_complete", &["contract"], "1 if all of a contract's invariants were checked.");
pub const PRICED: Gauge = gauge("oracle_priced", &["asset"], "1 while the oracle has a price.");
pub const HELD: Gauge = gauge("oracle_held", &["asset"], "1 while the speed limit holds a price.");
pub const SPARE_FEEDERS: Gauge =
    gauge("spare_feeders", &["asset"], "Counted reports minus those that a price needs.");
pub const PAUSE_END: Gauge = gauge("pause_end_timestamp_seconds", &["switch"], "When a pause ends.");
pub const COVERAGE: Gauge = gauge("coverage_ratio", &[], "External assets per USDM that they back.");
pub const TIMER_END: Gauge =
    gauge("recovery_timer_end_timestamp_seconds", &["cause"], "Earliest start of a recovery.");
pub const MINT_ROOM: Gauge = gauge("mint_room", &["limit"], "What a limit still lets users mint, uusdm.");
pub const TROUBLED_LOANS: Gauge = gauge("troubled_loans", &[], "Loans that are late or undercollateralized.");
pub const PROPOSAL_END: Gauge = gauge(
    "proposal_deadline_timestamp_seconds",
    &["proposal"],
    "End of a heavy proposal's vote or timelock.",
);
pub const UNCAST_VOTES: Gauge = gauge("uncast_votes", &[], "Votes that delegators have yet to cast.");
pub const CLIENT_END: Gauge =
    gauge("client_end_timestamp_seconds", &["client"], "When an IBC client expires.");
pub const CLIENT_LIFE: Gauge = gauge("client_expires_seconds", &["client"], "Time until a client expires.");
pub const ESCROW_SHORTFALL: Gauge =
    gauge("escrow_shortfall", &["asset"], "Vouchers that could not return to their chain, in base units.");
pub const ESCROW_VERDICT_TIME: Gauge = gauge(
    "escrow_verdict_timestamp_seconds",
    &["asset"],
    "Time of the latest verdict on a voucher's escrow.",
);

// Hyperlane routes.
pub const ROUTE_SUPPLY: Gauge = gauge("route_supply", &["domain"], "Tokens on the other chain, uusdm.");
pub const ROUTE_UNPAID: Gauge = gauge("route_unpaid", &["domain"], "Burned there and not yet paid, uusdm.");
pub const ROUTE_ESCROW: Gauge = gauge("route_escrow", &["domain"], "Coins locked for a route, uusdm.");
pub const ROUTE_DEFICIT: Gauge = gauge("route_deficit", &["domain"], "What the escrow lacks, uusdm.");
pub const ROUTE_VERDICT_TIME: Gauge =
    gauge("route_verdict_timestamp_seconds", &["domain"], "Time of a route's latest verdict.");

// The keeper itself.
pub const JOB_FAILING: Gauge = gauge("job_failing", &["job"], "1 if a job's last round failed.");
pub const GRANT_END: Gauge =
    gauge("grant_end_timestamp_seconds", &[], "When the guard loses its right to pause.");
pub const BALANCE: Gauge = gauge("balance", &["key"], "Fee coins of each key, in base units.");
pub const SOURCE_PRICE: Gauge =
    gauge("price_usd", &["asset", "source"], "Latest price of each source, US dollars.");
pub const SOURCE_SILENT: Gauge =
    gauge("source_silent", &["asset", "source"], "1 while a source does not respond.");
pub const REPORT_TIME: Gauge =
    gauge("report_timestamp_seconds", &["asset", "feeder"], "Time of the latest report.");
pub const REPORT_AGE: Gauge = gauge("report_age_seconds", &["asset", "feeder"], "Age of the latest report.");
