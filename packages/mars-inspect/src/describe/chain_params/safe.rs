//! The changes to the chain that are known to be safe. Any other one gets a warning.

use cosmwasm_std::Decimal256;
use serde_json::Value;

use self::Safe::{Becomes, RisesTo};

const HOUR: u64 = 3_600;
const DAY: u64 = 24 * HOUR;
const MILLION_XMS: u64 = 1_000_000_000_000;

/// An upgrade's name and height have checks of their own.
pub const SAFE_MESSAGES: [&str; 3] = [
    "/cosmos.upgrade.v1beta1.MsgCancelUpgrade",
    "/cosmos.upgrade.v1beta1.MsgSoftwareUpgrade",
    "/cosmwasm.wasm.v1.MsgPinCodes",
];

enum Safe {
    /// Up to this limit. Durations are in seconds.
    RisesTo(Decimal256),
    /// This JSON.
    Becomes(&'static str),
}

/// `doctor` has the lower limits, and those that depend on several parameters.
fn rule(module: &str, path: &str) -> Option<Safe> {
    let whole = |limit: u64| RisesTo(Decimal256::from_ratio(limit, 1u8));
    let percent = |limit| RisesTo(Decimal256::percent(limit));
    Some(match (module, path) {
        ("cosmos.auth.v1beta1", "max_memo_characters") => whole(1_024),
        // Little more than the two thirds that every block needs.
        ("cosmos.gov.v1", "quorum" | "threshold") => percent(70),
        // A vote should end before its voters can have unbonded.
        ("cosmos.gov.v1", "voting_period" | "max_deposit_period") => whole(21 * DAY),
        ("cosmos.gov.v1", "expedited_voting_period") => whole(14 * DAY),
        ("cosmos.gov.v1", "min_deposit.0.amount") => whole(5 * MILLION_XMS),
        ("cosmos.gov.v1", "expedited_min_deposit.0.amount") => whole(10 * MILLION_XMS),
        ("cosmos.slashing.v1beta1", "downtime_jail_duration") => whole(HOUR),
        ("cosmos.staking.v1beta1", "max_validators") => whole(200),
        ("cosmos.staking.v1beta1", "max_entries") => whole(14),
        ("cosmos.staking.v1beta1", "min_commission_rate") => percent(5),
        ("cosmos.staking.v1beta1", "historical_entries") => Becomes("0"),
        // A change of the addresses themselves gets a warning.
        ("cosmwasm.wasm.v1", "code_upload_access.permission") => Becomes(r#""AnyOfAddresses""#),
        ("cosmwasm.wasm.v1", "instantiate_default_permission") => Becomes(r#""Everybody""#),
        ("ibc.applications.interchain_accounts.controller.v1", "controller_enabled")
        | ("ibc.applications.interchain_accounts.host.v1", "host_enabled") => Becomes("false"),
        ("ibc.applications.interchain_accounts.host.v1", "allow_messages") => Becomes("[]"),
        _ => return None,
    })
}

/// `old` is null if it is not known.
pub fn is_safe(module: &str, path: &str, old: &Value, new: &Value) -> bool {
    match rule(module, path) {
        Some(RisesTo(limit)) => {
            number(old).zip(number(new)).is_some_and(|(old, new)| (old..=limit).contains(&new))
        }
        Some(Becomes(json)) => serde_json::from_str::<Value>(json).is_ok_and(|safe| safe == *new),
        None => false,
    }
}

fn number(value: &Value) -> Option<Decimal256> {
    match value {
        Value::String(text) => text.strip_suffix('s').unwrap_or(text).parse().ok(),
        other => other.to_string().parse().ok(),
    }
}
