//! Says what a pause stops, and until when.

use mars_client::Mars;
use mars_client::network::names::{
    AIRDROP, BRIDGE, COLLECTOR, FIXED_INCOME, HYPERLANE, INCENTIVES, MEMBERSHIP, ORACLE, PAYMENTS, STAKING,
    TREASURY,
};
use mars_client::protocol::pauses::{Switch, switches};
use mars_types::Asset;

use crate::figures::utc;

/// What does not work while this switch is paused.
pub fn stopped_by(mars: &Mars, switch: &Switch) -> String {
    stops(mars, switch.contract, &switches::name(&switch.id))
}

/// When this switch's pause ends.
pub fn paused_until(switch: &Switch) -> String {
    until(switch.state.pause.and_then(|pause| pause.until))
}

/// Describes what does not work while `switch` is paused.
pub fn stops(mars: &Mars, contract: &str, switch: &str) -> String {
    let symbol = || match Asset::from_key(switch) {
        Ok(asset) => mars.symbol(&asset),
        Err(_) => switch.into(),
    };
    match (contract, switch) {
        (TREASURY, "mint") => "minting USDM".into(),
        (TREASURY, "redeem") => "redeeming USDM".into(),
        (TREASURY, "settle") => "paying the redemption queue".into(),
        (TREASURY, "allocate") => "adding treasury liquidity".into(),
        (TREASURY, _) => format!("minting USDM with {}", symbol()),
        (STAKING, _) => "staking XMS".into(),
        (COLLECTOR, "convert") => "converting fees to XMS".into(),
        (COLLECTOR, _) => "distributing XMS to stakers".into(),
        (ORACLE, _) => format!("the price of {}", symbol()),
        (INCENTIVES, "deposit") => "staking LP tokens".into(),
        (INCENTIVES, _) => "trading rewards".into(),
        (FIXED_INCOME, "trade") => "trading notes, and new loans".into(),
        (FIXED_INCOME, _) => "new loans".into(),
        (MEMBERSHIP, _) => "minting membership tokens".into(),
        (PAYMENTS, _) => "paying invoices".into(),
        (AIRDROP, label) => format!("claims of the airdrop {label}"),
        (BRIDGE, switch) => match switch.split_once(':') {
            Some(("out", channel)) => format!("outbound transfers over {channel}"),
            Some((_, channel)) => format!("inbound transfers over {channel}"),
            None => switch.into(),
        },
        (HYPERLANE, switch) => match switch.split_once(':') {
            Some(("out", domain)) => format!("Hyperlane transfers to domain {domain}"),
            Some((_, domain)) => format!("Hyperlane returns from domain {domain}"),
            None => switch.into(),
        },
        (_, switch) => match switch.split_once(':') {
            Some(("swap", pool)) => format!("swaps in pool {pool}"),
            Some(("provide", pool)) => format!("adding liquidity to pool {pool}"),
            _ => switch.into(),
        },
    }
}

/// Formats the end of a pause. Without an end, only the owner can lift it.
pub fn until(end: Option<u64>) -> String {
    end.map_or("the owner lifts it".into(), utc)
}
