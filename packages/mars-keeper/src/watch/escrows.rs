//! Vouchers whose coins are missing on the chain that they came from. The guard does not act on this, because one
//! lying node must not close minting.

#[cfg(test)]
mod mock;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use futures_util::future::join_all;
use mars_client::Result;
use mars_client::interchain::escrow::{self, Unchecked};

use crate::alerts::Alert;
use crate::gauges;
use crate::jobs::View;
use crate::metrics::Metrics;

/// A voucher that has no verdict for this long needs another node, seconds.
const MAX_UNCHECKED: u64 = 1_800;

/// By denom.
#[derive(Debug, Default)]
pub struct Escrows(BTreeMap<String, Standing>);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Standing {
    Covered,
    Short,
    Unchecked { since: u64 },
}

impl Escrows {
    /// Also logs each change of a voucher's standing.
    pub async fn alerts(
        &mut self,
        view: View<'_>,
        metrics: &Metrics,
        log: &dyn Fn(&str),
    ) -> Result<Vec<Alert>> {
        let View { chain, network, now, .. } = view;
        let vouchers = escrow::vouchers(chain, network).await?;
        let verdicts = join_all(vouchers.iter().map(|it| escrow::check(chain, network, &it.base))).await;
        // Any chain counts, because a forged upgrade of the client could rename the issuer's.
        let lists_nodes = network.mars.chains.iter().any(|other| other.rpc().is_some());
        let (earlier, mut alerts, mut shortfalls) = (std::mem::take(&mut self.0), vec![], vec![]);
        for (voucher, verdict) in vouchers.iter().zip(verdicts) {
            let (symbol, before) = (voucher.symbol.as_str(), earlier.get(&voucher.base).copied());
            // No alert ends without a verdict.
            let alert =
                |kind, text| Alert::new(kind, symbol, text).hidden_by(format!("escrow_unchecked/{symbol}"));
            if let Ok(verdict) = &verdict {
                metrics.set(gauges::ESCROW_VERDICT_TIME, &[symbol], now);
                shortfalls.push((symbol, verdict.figures.shortfall()));
            }
            let (standing, text) = match verdict {
                Ok(verdict) if verdict.figures.shortfall().is_zero() => (Standing::Covered, "covered".into()),
                Ok(verdict) => {
                    alerts.push(alert("escrow", verdict.describe(voucher)).sized(verdict.shortfalls));
                    (Standing::Short, "short".into())
                }
                Err(why) => {
                    let since = if let Some(Standing::Unchecked { since }) = before { since } else { now };
                    let is_due = lists_nodes
                        && now.saturating_sub(since) >= MAX_UNCHECKED
                        && !matches!(why, Unchecked::Unsupported);
                    let text = format!("not checked: {why}");
                    let warning = alert("escrow_unchecked", text.clone());
                    alerts.push(if is_due { warning } else { warning.silent() });
                    (Standing::Unchecked { since }, text)
                }
            };
            if before != Some(standing) {
                log(&format!("escrow of {symbol}: {text}"));
            }
            self.0.insert(voucher.base.clone(), standing);
        }
        metrics.replace(gauges::ESCROW_SHORTFALL, shortfalls);
        Ok(alerts)
    }
}
