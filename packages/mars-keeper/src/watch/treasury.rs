//! The treasury's coverage, recovery, redemption budget, queue and mint limits.

use cosmwasm_std::{Decimal, Uint128};
use mars_client::Result;
use mars_client::io::moment::utc;
use mars_client::network::amount::decimal_text;
use mars_client::protocol::queue::{Standstill, Waiting};
use mars_types::treasury::{
    CapTerm, EpochResponse, RECOVERY_CLOCK, RecoveryCause, RecoveryResponse, SolvencyResponse,
};

use crate::alerts::{Alert, AlertKind};
use crate::gauges;
use crate::metrics::Metrics;
use crate::tick::Tick;

/// In basis points.
const FULL_COVERAGE: Uint128 = Uint128::new(10_000);
/// In percent.
const STEPS: [u128; 4] = [90, 95, 98, 99];
/// A limit counts as used up with this share left, because the daily limit refills every second.
const MIN_ROOM: Decimal = Decimal::percent(5);

pub async fn coverage(tick: Tick<'_>, metrics: &Metrics) -> Result<Vec<Alert>> {
    let solvency = tick.treasury().solvency().await?;
    // Holdings without a price count as 0 there, and have their own alert.
    let coverage = solvency.coverage.filter(|_| solvency.unpriced.is_empty());
    metrics.set_or_remove(gauges::COVERAGE, &[], coverage.map(|bps| decimal_text(bps, 4)));
    let short = coverage.filter(|bps| *bps < FULL_COVERAGE).map(|bps| {
        // Each step is a new alert, so that a lasting small gap cannot hide a real fall.
        let step = STEPS.into_iter().find(|percent| bps.u128() < percent * 100).unwrap_or(100);
        let text = format!("the treasury's assets cover {}% of the USDM", decimal_text(bps, 2));
        let alert = Alert::new(AlertKind::Coverage, format!("below {step}%"), text)
            .hidden_by_any(AlertKind::Unpriced);
        let worse = STEPS.into_iter().filter(|percent| *percent < step);
        worse.fold(alert, |alert, percent| alert.hidden_by(AlertKind::Coverage, format!("below {percent}%")))
    });
    Ok(short.into_iter().collect())
}

/// The holdings that keep [`coverage`] from being checked.
pub async fn unpriced(tick: Tick<'_>) -> Result<Vec<Alert>> {
    let SolvencyResponse { unpriced, .. } = tick.treasury().solvency().await?;
    let text = "the oracle has no price for this part of the backing, so the coverage of USDM is unknown";
    Ok(unpriced.iter().map(|asset| Alert::new(AlertKind::Unpriced, tick.symbol(asset), text)).collect())
}

pub async fn recovery(tick: Tick<'_>, metrics: &Metrics) -> Result<Vec<Alert>> {
    let RecoveryResponse { running, clocks, .. } = tick.treasury().recovery().await?;
    let timers = [
        (RecoveryCause::Shortage, clocks.shortage),
        (RecoveryCause::Depeg, clocks.depeg),
        (RecoveryCause::NoPrice, clocks.no_price),
    ];
    let ends = timers
        .into_iter()
        .filter(|_| running.is_none())
        .filter_map(|(cause, clock)| Some((cause, clock?.since.saturating_add(RECOVERY_CLOCK))));
    metrics.replace(gauges::TIMER_END, ends.clone());
    let timers = ends.map(|(cause, end)| {
        Alert::new(
            AlertKind::RecoveryTimer,
            cause.to_string(),
            format!("if this lasts, recovery can start at {}", utc(end)),
        )
    });
    let running = running.map(|recovery| {
        Alert::new(
            AlertKind::Recovery,
            "treasury",
            format!("in recovery since {} for {}", utc(recovery.since), recovery.cause),
        )
    });
    Ok(timers.chain(running).collect())
}

/// A trader who lowers XMS slowly never trips the guard, but has to redeem a lot to gain from it.
pub async fn redemptions(tick: Tick<'_>) -> Result<Vec<Alert>> {
    let EpochResponse { day_budget, .. } = tick.treasury().epoch().await?;
    let reserve =
        mars_client::protocol::older::reserve_limits(tick.chain(), tick.contract("treasury")?).await?;
    // The daily budget leaves this limit out while XMS has no price, as when a thief has paused its pool.
    let per_day = reserve.and_then(|response| response.limits).map(|limits| (limits.per_day, "XMS"));
    let alert = [(day_budget, "USDM")].into_iter().chain(per_day).find_map(|(bucket, symbol)| {
        let used = bucket.capacity.saturating_sub(bucket.level);
        (used > bucket.level).then(|| {
            let [used, size] = [used, bucket.capacity].map(|amount| decimal_text(amount, 6));
            Alert::new(AlertKind::Redemptions, "daily budget", format!("{used} of {size} {symbol} are used"))
        })
    });
    Ok(alert.into_iter().collect())
}

pub async fn queue(tick: Tick<'_>, standstill: &mut Standstill) -> Result<Vec<Alert>> {
    let waiting = Waiting::query(tick.chain(), tick.contract("treasury")?).await?;
    let neglect = standstill.observe(waiting.as_ref(), tick.now);
    Ok(neglect.map(|text| Alert::new(AlertKind::Queue, "treasury", text)).into_iter().collect())
}

pub async fn mint_limits(tick: Tick<'_>, metrics: &Metrics) -> Result<Vec<Alert>> {
    let epoch = tick.treasury().epoch().await?;
    let mut limits = vec![("daily limit", epoch.mint_limit.level, epoch.mint_limit.capacity)];
    if epoch.binding != CapTerm::NoPrice {
        limits.push(("supply cap", epoch.room, epoch.cap_user));
    }
    metrics.replace(gauges::MINT_ROOM, limits.iter().map(|(name, room, _)| (name, room)));
    let full = limits.into_iter().filter(|(_, room, size)| *room <= size.mul_floor(MIN_ROOM));
    let alerts = full.map(|(name, room, size)| {
        let [room, size] = [room, size].map(|usdm| decimal_text(usdm, 6));
        Alert::new(AlertKind::MintLimit, name, format!("only {room} of {size} USDM can still be minted"))
            .hidden_by(AlertKind::Unpriced, "XMS")
    });
    Ok(alerts.collect())
}
