//! Vouchers whose coins are missing on the chain that they came from. The guard does not act on this, because one
//! lying node must not close minting.

#[cfg(test)]
mod mock;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use futures_util::future::join_all;
use mars_client::{Result, escrow};

use crate::alerts::Alert;
use crate::gauges;
use crate::jobs::View;
use crate::metrics::Metrics;

/// If verdicts stop for this long, the operator needs another node, seconds.
const MAX_UNCHECKED: u64 = 1_800;

/// By denom.
#[derive(Debug, Default)]
pub struct Escrows(BTreeMap<String, Standing>);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Standing {
    Covered,
    Short,
    /// Not worth a warning: the operator may have listed no node, or closed the firewall to it.
    NeverChecked,
    Unchecked {
        since: u64,
    },
}

impl Escrows {
    /// Also logs each change of a voucher's standing.
    pub async fn alerts(
        &mut self,
        view: View<'_>,
        metrics: &Metrics,
        log: &dyn Fn(&str),
    ) -> Result<Vec<Alert>> {
        let View { chain, network, now } = view;
        let vouchers = escrow::vouchers(chain, network).await?;
        let verdicts = join_all(vouchers.iter().map(|it| escrow::check(chain, network, &it.base))).await;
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
                    alerts.push(alert("escrow", verdict.describe(voucher)));
                    (Standing::Short, "short".into())
                }
                Err(why) => {
                    let standing = match before.unwrap_or(Standing::NeverChecked) {
                        Standing::Covered | Standing::Short => Standing::Unchecked { since: now },
                        unchanged => unchanged,
                    };
                    let is_due =
                        matches!(standing, Standing::Unchecked { since } if now >= since + MAX_UNCHECKED);
                    let text = format!("not checked: {why}");
                    let warning = alert("escrow_unchecked", text.clone());
                    alerts.push(if is_due { warning } else { warning.silent() });
                    (standing, text)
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
