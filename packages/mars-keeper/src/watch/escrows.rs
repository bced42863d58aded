//! Vouchers whose coins are missing or frozen on the chain that they came from. The guard does not act on this, because
//! one lying node must not close minting.

#[cfg(test)]
mod mock;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use futures_util::future::{join, join_all};
use mars_client::Result;
use mars_client::interchain::escrow::{self, Probe, Unchecked};

use crate::alerts::{Alert, AlertKind};
use crate::gauges;
use crate::metrics::Metrics;
use crate::tick::Tick;

/// A voucher that has no verdict for this long needs another node, seconds.
const MAX_UNCHECKED: u64 = 1_800;

/// By denom.
#[derive(Debug, Default)]
pub struct Escrows {
    figures: BTreeMap<String, Standing>,
    shortfall_witnesses: BTreeMap<String, Witnesses>,
    probes: BTreeMap<String, Probes>,
}

/// The indexes of the listed nodes whose last verdict was a problem. Another node's verdict cannot clear it.
#[derive(Debug, Default)]
struct Witnesses(BTreeSet<usize>);

impl Witnesses {
    /// Takes whether each node that answered finds the problem. Fails if none does, but a witness was silent.
    fn hear(&mut self, answers: impl Iterator<Item = (usize, bool)>) -> Result<(), Unchecked> {
        let mut is_found = false;
        for (place, finds) in answers {
            is_found |= finds;
            if finds {
                self.0.insert(place);
            } else {
                self.0.remove(&place);
            }
        }
        if is_found || self.0.is_empty() { Ok(()) } else { Err(Unchecked::Unretracted) }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Standing {
    Sound,
    Unsound,
    Unchecked { since: u64 },
}

impl Standing {
    /// Since when there has been no verdict, if there is none now.
    fn unchecked_since(before: Option<Self>, now: u64) -> u64 {
        if let Some(Self::Unchecked { since }) = before { since } else { now }
    }
}

impl Escrows {
    /// Also logs each change of a voucher's standing.
    pub async fn alerts(
        &mut self,
        tick: Tick<'_>,
        metrics: &Metrics,
        log: &dyn Fn(&str),
    ) -> Result<Vec<Alert>> {
        let Tick { mars, now, .. } = tick;
        let vouchers = escrow::vouchers(mars).await?;
        let verdicts =
            vouchers.iter().map(|it| join(escrow::check(mars, &it.base), escrow::probe(mars, &it.base)));
        let verdicts = join_all(verdicts).await;
        // Any chain counts, because a forged upgrade of the client could rename the issuer's.
        let lists_nodes = mars.network().mars.chains.iter().any(|other| other.rpc().is_some());
        let (earlier, mut alerts, mut shortfalls) = (std::mem::take(&mut self.figures), vec![], vec![]);
        for (voucher, (verdict, probe)) in vouchers.iter().zip(verdicts) {
            let holds_coins = verdict.as_ref().is_ok_and(|verdict| !verdict.figures.escrow.is_zero());
            let witnesses = self.shortfall_witnesses.entry(voucher.base.clone()).or_default();
            let verdict = verdict.and_then(|verdict| {
                witnesses.hear(verdict.shortfalls.iter().map(|(place, short)| (*place, !short.is_zero())))?;
                Ok(verdict)
            });
            let (symbol, before) = (voucher.symbol.as_str(), earlier.get(&voucher.base).copied());
            // No alert ends without a verdict.
            let alert =
                |kind, text| Alert::new(kind, symbol, text).hidden_by(AlertKind::EscrowUnchecked, symbol);
            if let Ok(verdict) = &verdict {
                metrics.set(gauges::ESCROW_VERDICT_TIME, &[symbol], now);
                shortfalls.push((symbol, verdict.figures.shortfall()));
            }
            let (standing, text) = match verdict {
                Ok(verdict) if verdict.figures.shortfall().is_zero() => (Standing::Sound, "covered".into()),
                Ok(verdict) => {
                    alerts
                        .push(alert(AlertKind::Escrow, verdict.describe(voucher)).sized(verdict.shortfalls));
                    (Standing::Unsound, "short".into())
                }
                Err(why) => {
                    let since = Standing::unchecked_since(before, now);
                    let is_due = lists_nodes
                        && now.saturating_sub(since) >= MAX_UNCHECKED
                        && !matches!(why, Unchecked::Unsupported);
                    let text = format!("not checked: {why}");
                    let warning = alert(AlertKind::EscrowUnchecked, text.clone());
                    alerts.push(if is_due { warning } else { warning.silent() });
                    (Standing::Unchecked { since }, text)
                }
            };
            if before != Some(standing) {
                log(&format!("escrow of {symbol}: {text}"));
            }
            self.figures.insert(voucher.base.clone(), standing);
            let probes = self.probes.entry(voucher.base.clone()).or_default();
            alerts.extend(probes.alert(symbol, probe, holds_coins, now, log));
        }
        self.shortfall_witnesses.retain(|denom, _| self.figures.contains_key(denom));
        self.probes.retain(|denom, _| self.figures.contains_key(denom));
        metrics.replace(gauges::ESCROW_SHORTFALL, shortfalls);
        Ok(alerts)
    }
}

/// What the probes for a freeze of one voucher have found so far.
#[derive(Debug, Default)]
struct Probes {
    standing: Option<Standing>,
    have_worked: bool,
    witnesses: Witnesses,
}

impl Probes {
    /// Some chains and nodes never simulate the probe, and an empty escrow has nothing to send. So the lack of a verdict
    /// is worth a warning only if the escrow `holds_coins`, and the probe has worked before or its transfer now fails.
    fn alert(
        &mut self,
        symbol: &str,
        Probe { freeze, refusals, .. }: Probe,
        holds_coins: bool,
        now: u64,
        log: &dyn Fn(&str),
    ) -> Option<Alert> {
        self.have_worked |= freeze.is_ok();
        let heard = self.witnesses.hear(refusals.clone().into_iter());
        let found = freeze.and_then(|freeze| heard.map(|()| freeze));
        let (standing, text, alert) = match found {
            Ok(None) => (Standing::Sound, "not frozen".into(), None),
            Ok(Some(freeze)) => {
                // Each node's first refusal is news, so that one node's false alarm does not delay another's true one.
                let sizes = refusals.into_iter().map(|(place, refuses)| (place, u8::from(refuses).into()));
                let alert =
                    Alert::new(AlertKind::EscrowFrozen, symbol, freeze.to_string()).sized(sizes.collect());
                // It does not end without a verdict.
                (
                    Standing::Unsound,
                    "frozen".into(),
                    Some(alert.hidden_by(AlertKind::FreezeUnchecked, symbol)),
                )
            }
            Err(why) => {
                let since = Standing::unchecked_since(self.standing, now);
                let is_due = holds_coins
                    && now.saturating_sub(since) >= MAX_UNCHECKED
                    && (self.have_worked || is_of_the_transfer(&why));
                let text = format!("not checked: {why}");
                let warning = Alert::new(AlertKind::FreezeUnchecked, symbol, text.clone());
                (Standing::Unchecked { since }, text, Some(if is_due { warning } else { warning.silent() }))
            }
        };
        if self.standing.replace(standing) != Some(standing) {
            log(&format!("freeze of {symbol}: {text}"));
        }
        alert
    }
}

fn is_of_the_transfer(why: &Unchecked) -> bool {
    matches!(why, Unchecked::Nodes(all) if all.iter().any(|(_, why)| matches!(why, Unchecked::Transfer(_))))
}
