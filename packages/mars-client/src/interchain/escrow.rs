//! Checks that the chain from which a voucher came still holds the coins.
//!
//! At every moment, the voucher's supply here is at most the channel's escrow there, and at most that chain's escrow
//! counter. Transfers under way only add to the margin, because coins are locked before vouchers are minted, and
//! vouchers are burned before coins are released. So both chains are read as of the same moment. The light client's
//! height and time play no part, since a forged header would set them. `tests/vectors/escrows.json` has the cases.
//!
//! Frozen coins keep their figures, so [`probe`] looks for a freeze. Neither check needs a verdict of the other.

mod figures;
mod freeze;
mod issuer;
mod moment;
mod source;

use std::collections::BTreeMap;
use std::time::Duration;

use cosmwasm_std::Uint256;
use mars_types::{Asset, treasury};

pub use self::figures::Figures;
pub use self::freeze::{Freeze, Probe, probe};
use self::issuer::{Answers, Issuer};
pub use self::moment::MAX_LAG;
use self::source::Source;
use crate::chain::Chain;
use crate::io::text;
use crate::network::{self};
use crate::{Error, Mars, Result};

/// The time for a comparison with one node.
pub const PATIENCE: Duration = Duration::from_secs(15);

/// Why there is no verdict.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum Unchecked {
    #[error("it did not come over a channel from the transfer module of a CometBFT chain")]
    Unsupported,
    #[error("the network file lists no node of {} under mars.chains", text::quoted(.0))]
    Unlisted(String),
    #[error("it runs chain {}, not {}", text::quoted(.found), text::quoted(.expected))]
    WrongChain { found: String, expected: String },
    #[error("it is {0} s behind this chain's node, limit {MAX_LAG} s")]
    Behind(u64),
    #[error("it is {0} s ahead of this chain's node, limit {MAX_LAG} s")]
    Ahead(u64),
    #[error("no result within {} s", PATIENCE.as_secs())]
    Slow,
    #[error("this chain's node: {}", cause(.0))]
    Here(Error),
    #[error("{}", cause(.0))]
    There(Error),
    /// The chain executed the probe's transfer, which failed, but not because the issuer refused it.
    #[error("the simulated transfer failed: {}", line(.0))]
    Transfer(String),
    /// For a caller that remembers earlier verdicts.
    #[error("a node that found a problem has given no verdict since")]
    Unretracted,
    /// The reason of each listed node.
    #[error("{}", .0.iter().map(|(node, why)| format!("{node}: {why}")).collect::<Vec<_>>().join("; "))]
    Nodes(Vec<(String, Unchecked)>),
}

fn cause(error: &Error) -> String {
    line(&match error {
        Error::Unreachable { reason, .. } => format!("no response: {reason}"),
        Error::Protocol { reason, .. } => format!("unexpected response: {reason}"),
        other => other.to_string(),
    })
}

/// One short line, because the text may come from an untrusted node.
fn line(text: &str) -> String {
    text::shortened(text).replace(char::is_control, " ")
}

/// What the listed nodes say about a voucher.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Verdict {
    /// The worst that any node reports, so that no node can hide a shortfall.
    pub figures: Figures,
    /// That node, without any API key.
    pub node: String,
    /// How many nodes find no shortfall.
    pub satisfied_nodes: usize,
    /// How many gave no usable answer.
    pub failed_nodes: usize,
    /// What each of the others finds missing, by its place among the listed nodes.
    pub shortfalls: BTreeMap<usize, Uint256>,
    source: Source,
    /// The escrow's address on the other chain.
    account: String,
}

impl Verdict {
    /// The figures in a line, in the voucher's display unit.
    pub fn describe(&self, voucher: &network::Asset) -> String {
        let Self { figures, node, failed_nodes, shortfalls, source, account, .. } = self;
        let amount = |value: Uint256| figures::shown(value, voucher);
        let mut text = format!(
            "{} here, {} in escrow for {} of {} at {account}, escrow counter {}",
            amount(figures.supply),
            amount(figures.escrow),
            source.channel,
            source.chain_id,
            figures.counter.map_or("not available".into(), amount)
        );
        let worst = figures.shortfall();
        if !worst.is_zero() {
            text = format!("short by {} according to {node}: {text}", amount(worst));
        }
        // Transfers under way make the nodes' figures differ a little.
        let differing = Vec::from_iter(
            shortfalls.values().copied().filter(|found| *found < worst - (worst >> 1)).map(amount),
        );
        text += &format!(
            "; {} of {} nodes agree",
            shortfalls.len() - differing.len(),
            shortfalls.len() + failed_nodes
        );
        if !differing.is_empty() {
            text += &format!("; the others find it short by {}", differing.join(" and "));
        }
        if *failed_nodes > 0 {
            text += &format!("; no verdict from {failed_nodes} of them");
        }
        if source.denom.starts_with("ibc/") {
            text += "; it is a voucher there too, whose own escrow is not compared";
        }
        text
    }
}

/// The vouchers that the protocol accepts or still holds, as backing or as collateral.
pub async fn vouchers(mars: &Mars) -> Result<Vec<network::Asset>> {
    let (treasury, loans) = (mars.treasury(), mars.loans());
    let collateral = async {
        match mars.has(crate::network::names::FIXED_INCOME) {
            true => Ok(loans.collateral().await?.collateral),
            false => Ok(vec![]),
        }
    };
    let (treasury::AssetsResponse { assets }, collateral) = tokio::try_join!(treasury.assets(), collateral)?;
    let backing = assets.into_iter().filter(|entry| entry.listed || !entry.held.is_zero());
    let pledged = collateral.into_iter().filter(|entry| entry.open || !entry.locked.is_zero());
    let used = backing.map(|entry| entry.asset).chain(pledged.map(|entry| entry.asset));
    let mut vouchers: Vec<network::Asset> = vec![];
    for asset in used {
        if let Asset::Native(denom) = asset
            && denom.starts_with("ibc/")
            && vouchers.iter().all(|known| known.base != denom)
        {
            let listed = mars.network().native_asset(&denom).cloned();
            vouchers.push(listed.unwrap_or_else(|| network::Asset::native(&denom, &denom, 0)));
        }
    }
    Ok(vouchers)
}

/// Compares a voucher's supply with what each listed node of its source chain reports.
pub async fn check(mars: &Mars, voucher: &str) -> Result<Verdict, Unchecked> {
    let issuer = Issuer::of(mars, voucher).await?;
    let Answers { found, failures } =
        issuer.ask(|there| compare(mars.chain(), there, voucher, &issuer)).await;
    let shortfalls = BTreeMap::from_iter(found.iter().map(|it| (it.place, it.value.shortfall())));
    let satisfied_nodes = shortfalls.values().filter(|shortfall| shortfall.is_zero()).count();
    let failed_nodes = failures.len();
    let worst = found.into_iter().rev().max_by_key(|it| it.value.shortfall());
    let worst = worst.ok_or(Unchecked::Nodes(failures))?;
    let (figures, node, Issuer { source, account, .. }) = (worst.value, worst.node, issuer);
    Ok(Verdict { figures, node, satisfied_nodes, failed_nodes, shortfalls, source, account })
}

async fn compare(here: &Chain, there: Chain, voucher: &str, issuer: &Issuer) -> Result<Figures, Unchecked> {
    let Issuer { source, account, .. } = issuer;
    let (here, there) = moment::align(here, &there, &source.chain_id).await?;
    let (supply, escrow, counter) = tokio::join!(
        figures::supply(&here, voucher),
        figures::escrow(&there, account, &source.denom),
        figures::counter(&there, &source.denom)
    );
    let (supply, escrow) = (supply.map_err(Unchecked::Here)?, escrow.map_err(Unchecked::There)?);
    // A short escrow is a verdict even without the counter.
    let counter =
        if escrow < supply { counter.unwrap_or(None) } else { counter.map_err(Unchecked::There)? };
    Ok(Figures { supply, escrow, counter })
}
