//! Plans the sources of the oracle.

use std::collections::BTreeSet;

use mars_client::{Error, Result};
use mars_types::oracle::{self, PoolRules, SourceUnchecked};
use mars_types::{AssetUnchecked, Bps};

use super::{Pools, Resolve, SetupPlanner, id_of};
use crate::deployment::changes::Authority;
use crate::deployment::file::SourceSpec;

/// Maximum gap between sources that guard each other. If the owner has chosen another, that one stays.
const GUARD_BOUND: Bps = Bps(500);

/// The sources of one asset.
pub(super) struct Sources<'a> {
    name: &'a str,
    asset: AssetUnchecked,
    /// In the file.
    specs: Vec<&'a SourceSpec>,
    /// On the chain.
    current: Option<SourceUnchecked>,
}

impl SetupPlanner<'_> {
    /// Sets opening prices, and the sources that need no pool. Returns those to be set once the pools exist.
    pub(super) async fn first_sources<'a>(
        &mut self,
        specs: &'a [SourceSpec],
        resolve: &Resolve<'_>,
    ) -> Result<Vec<Sources<'a>>> {
        // Opening prices are only used in the deployer's own transaction.
        let opens = self.owners.owner_of("oracle") == Authority::Deployer;
        let mut postponed = vec![];
        for sources in self.by_asset(specs).await? {
            match sources.specs.iter().find_map(|spec| spec.opening) {
                Some(price) if opens && sources.current.is_none() => {
                    let detail = format!("opening price of {}: {price} USD", sources.name);
                    self.set_source(&sources, "set up", detail, SourceUnchecked::Fixed { price })?;
                    postponed.push(sources);
                }
                _ if sources.specs.iter().any(|spec| spec.pools.is_some()) => postponed.push(sources),
                _ => self.source(&sources, resolve, &Pools::new())?,
            }
        }
        Ok(postponed)
    }

    async fn by_asset<'a>(&self, specs: &'a [SourceSpec]) -> Result<Vec<Sources<'a>>> {
        let mut all: Vec<Sources<'a>> = vec![];
        if specs.is_empty() {
            return Ok(all);
        }
        let limit = u32::try_from(oracle::MAX_ASSETS).ok();
        let query = oracle::QueryMsg::Sources { start_after: None, limit };
        let response: Option<oracle::SourcesResponse> = self.query("oracle", &query).await?;
        let existing = response.map(|response| response.sources).unwrap_or_default();
        for spec in specs {
            let asset = self.asset(&spec.asset)?;
            if let Some(sources) = all.iter_mut().find(|sources| sources.asset == asset) {
                sources.specs.push(spec);
                continue;
            }
            let entry = existing.iter().find(|entry| AssetUnchecked::from(entry.asset.clone()) == asset);
            let current = entry.map(|entry| entry.source.clone().into());
            all.push(Sources { name: &spec.asset, asset, specs: vec![spec], current });
        }
        Ok(all)
    }

    /// Sets the permanent source of an asset.
    pub(super) fn source(
        &mut self,
        sources: &Sources<'_>,
        resolve: &Resolve<'_>,
        pools: &Pools,
    ) -> Result<()> {
        let name = sources.name;
        let (mut parts, mut details) = (vec![], vec![]);
        for spec in &sources.specs {
            let Some((part, detail)) = self.part(spec, resolve, pools)? else {
                self.changes.wait("oracle", &format!("price of {name}"), "its pools exist");
                return Ok(());
            };
            // A source cannot guard itself.
            if !parts.contains(&part) {
                parts.push(part);
                details.push(detail);
            }
        }
        let bound = match sources.current {
            Some(SourceUnchecked::Guarded { bound, .. }) => bound,
            _ => GUARD_BOUND,
        };
        let source = match <[_; 1]>::try_from(parts) {
            Ok([only]) => only,
            Err(parts) => SourceUnchecked::Guarded { sources: parts, bound },
        };
        let detail = details.join(", guarded by ");
        match &sources.current {
            Some(current) if *current == source => Ok(()),
            Some(_) => {
                let detail = format!("price of {name}: its source differs from the file, {detail}");
                self.set_source(sources, "change", detail, source)
            }
            None => self.set_source(sources, "set up", format!("price of {name}: {detail}"), source),
        }
    }

    /// One source and its description. None until its pools exist.
    fn part(
        &self,
        spec: &SourceSpec,
        resolve: &Resolve<'_>,
        pools: &Pools,
    ) -> Result<Option<(SourceUnchecked, String)>> {
        Ok(match (spec.fixed, &spec.feeders, &spec.pools) {
            (Some(price), None, None) => {
                Some((SourceUnchecked::Fixed { price }, format!("fixed at {price} USD")))
            }
            (None, Some(names), None) => {
                let feeders: Vec<String> = names.iter().map(|name| resolve(name)).collect::<Result<_>>()?;
                let mut seen = BTreeSet::new();
                if let Some(twice) = feeders.iter().find(|feeder| !seen.insert(feeder.as_str())) {
                    return Err(Error::Config(format!(
                        "source of {}: feeder {twice} appears twice",
                        spec.asset
                    )));
                }
                Some((
                    SourceUnchecked::Feeders { feeders, rules: spec.rules.unwrap_or_default() },
                    names.join(", "),
                ))
            }
            (None, None, Some(names)) => {
                let ids: Option<Vec<u32>> =
                    names.iter().map(|name| id_of(pools, name)).collect::<Result<_>>()?;
                let (swap, rules) = (self.address("swap")?, PoolRules::default());
                let detail = format!("averages of {}", names.join(", "));
                ids.map(|pools| (SourceUnchecked::Twap { swap, pools, rules }, detail))
            }
            _ => {
                return Err(Error::Config(format!(
                    "source of {}: one of fixed, feeders and pools is required; to combine them, give each its \
                     own [[sources]] table",
                    spec.asset
                )));
            }
        })
    }

    fn set_source(
        &mut self,
        sources: &Sources<'_>,
        action: &'static str,
        detail: String,
        source: SourceUnchecked,
    ) -> Result<()> {
        let asset = sources.asset.clone();
        self.decide("oracle", action, detail, &oracle::ExecuteMsg::SetSource { asset, source })
    }
}
