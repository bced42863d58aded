//! Plans the pools, their first liquidity, and the positions and fee routes that use them.

use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::Uint128;
use mars_client::network::Asset;
use mars_client::network::amount::{Amount, decimal_text, find_asset};
use mars_client::protocol::swap::Deposit;
use mars_client::protocol::{list, pools};
use mars_client::{Error, Result};
use mars_types::{AssetAmount, AssetUnchecked, collector, governance, swap, treasury};

use super::{NO_DEADLINE, Pools, SetupPlanner, decimals_u8, id_of};
use crate::deployment::changes::Authority;
use crate::deployment::file::{PoolSpec, PositionSpec, RouteSpec};

const MICRO_USD: Uint128 = Uint128::new(1_000_000);

/// Duration of amplification changes made by the deployer, and the additional time after the longest possible
/// vote for those made by the DAO. The minimum is a day.
const RAMP_DURATION: u64 = 2 * swap::MIN_RAMP;

impl SetupPlanner<'_> {
    /// Creates missing pools in the order of the file and provides their first liquidity. Ids are assigned in
    /// order, so if someone else creates a pool in the meantime, the whole transaction fails and the next run
    /// makes a new plan.
    pub(super) async fn pools(&mut self, specs: &[PoolSpec], lp_recipient: Option<&str>) -> Result<Pools> {
        let mut ids = Pools::new();
        if specs.is_empty() {
            return Ok(ids);
        }
        let swap = self.address("swap")?;
        let mut next = 0;
        let mut natives = BTreeSet::new();
        if !self.new.contains("swap") {
            next = pools::count(self.chain, &swap).await?;
            let after = |last: Option<&String>| swap::QueryMsg::Natives {
                start_after: last.cloned(),
                limit: list::PAGE,
            };
            let denoms =
                |page: swap::NativesResponse| page.natives.into_iter().map(|one| one.denom).collect();
            natives.extend(self.chain.list(&swap, after, denoms).await?);
        }
        for spec in specs {
            let assets: Vec<&Asset> =
                spec.assets.iter().map(|name| Ok(find_asset(name, self.assets)?)).collect::<Result<_>>()?;
            let list: Vec<AssetUnchecked> = assets.iter().map(|asset| AssetUnchecked::from(*asset)).collect();
            let query = swap::QueryMsg::PoolOf { stable: spec.amplification.is_some(), assets: list.clone() };
            let found: Option<swap::PoolResponse> = match self.new.contains("swap") {
                true => None,
                false => self.chain.smart_if_found(&swap, &query).await?,
            };
            let (id, empty) = match &found {
                Some(pool) => {
                    self.amplification(spec, pool).await?;
                    if pool.lp_supply.is_zero() {
                        self.reserve_pool(spec, pool.pool, false).await?;
                    }
                    (pool.pool, pool.lp_supply.is_zero())
                }
                None => {
                    for asset in assets.iter().filter(|asset| asset.cw20_address().is_none()) {
                        if natives.insert(asset.base.clone()) {
                            let (denom, decimals) = (asset.base.clone(), decimals_u8(asset)?);
                            let detail = format!("register {} with {decimals} decimals", asset.symbol);
                            let message = swap::ExecuteMsg::RegisterNative { denom, decimals };
                            self.decide("swap", "set up", detail, &message)?;
                        }
                    }
                    let (pool, kind) = match spec.amplification {
                        Some(amplification) => (swap::NewPool::Stable { amplification }, "stable pool"),
                        None => (swap::NewPool::ConstantProduct {}, "pool"),
                    };
                    let message = swap::ExecuteMsg::CreatePool { pool, assets: list.clone() };
                    if self.owners.owner_of("swap") != Authority::Deployer {
                        self.decide("swap", "set up", format!("create {kind} {}", spec.name()), &message)?;
                        ids.insert(spec.name(), None);
                        continue;
                    }
                    next = next.saturating_add(1);
                    let detail = format!("create {kind} {next}, {}", spec.name());
                    self.decide("swap", "set up", detail, &message)?;
                    self.reserve_pool(spec, next, true).await?;
                    (next, true)
                }
            };
            ids.insert(spec.name(), Some(id));
            if empty && !spec.seed.is_empty() {
                self.seed(&swap, id, &list, &spec.seed, lp_recipient)?;
            }
        }
        Ok(ids)
    }

    async fn amplification(&mut self, spec: &PoolSpec, pool: &swap::PoolResponse) -> Result<()> {
        let (Some(expected), swap::PoolKind::Stable { ramp, .. }) = (spec.amplification, &pool.kind) else {
            return Ok(());
        };
        // During a ramp, compare with its target.
        let current = ramp.to / 100;
        if current == expected && ramp.to.is_multiple_of(100) {
            return Ok(());
        }
        let mut end = self.chain.status().await?.block_time.saturating_add(RAMP_DURATION);
        if self.owners.owner_of("swap") == Authority::Dao {
            let config: Option<governance::ConfigResponse> =
                self.query("governance", &governance::QueryMsg::Config {}).await?;
            if let Some(governance::ConfigResponse { pace, params, .. }) = config {
                // A ramp is heavy, and a low control ratio doubles the standard timelock.
                let timelock = pace.seconds(governance::HANDOVER_DAYS).max(params.timelock.saturating_mul(2));
                let periods = [params.delay, params.voting, timelock, params.grace];
                end = periods.into_iter().fold(end, u64::saturating_add);
            }
        }
        // A single change can at most double or halve it.
        let target = expected.clamp(current.div_ceil(2), current.saturating_mul(2));
        let detail =
            format!("the amplification of pool {} is {current}, the file says {expected}", pool.pool);
        let message = swap::ExecuteMsg::RampAmplification { pool: pool.pool, target, end };
        self.decide("swap", "change", detail, &message)
    }

    fn seed(
        &mut self,
        swap: &str,
        pool: u32,
        list: &[AssetUnchecked],
        seed: &[String],
        recipient: Option<&str>,
    ) -> Result<()> {
        let amounts: Vec<Amount> =
            seed.iter().map(|text| Ok(Amount::parse(text, self.assets)?)).collect::<Result<_>>()?;
        if !amounts.iter().map(|amount| AssetUnchecked::from(&amount.asset)).eq(list.iter().cloned()) {
            let wrong = format!("seed {} is not in the order of the pool's assets", seed.join(", "));
            return Err(Error::Config(wrong));
        }
        let paid: Vec<AssetAmount> = amounts.iter().map(Into::into).collect();
        let provide = swap::ExecuteMsg::Provide {
            pool,
            amounts: paid.iter().map(|each| each.amount).collect(),
            min_lp: Uint128::one(),
            deadline: NO_DEADLINE,
            recipient: recipient.map(String::from),
        };
        let tokens =
            amounts.iter().filter(|amount| amount.asset.cw20_address().is_some() && !amount.value.is_zero());
        let allowances = tokens.map(|amount| format!("allow the swap contract to spend {amount}"));
        let texts: Vec<String> = amounts.iter().map(Amount::to_string).collect();
        let owner = recipient.map(|recipient| format!(", for {recipient}")).unwrap_or_default();
        let details = allowances.chain([format!("provide {} to pool {pool}{owner}", texts.join(" and "))]);
        let messages = Deposit { sender: self.deployer, swap, amounts: &paid }.messages(&provide)?;
        for (detail, message) in details.zip(messages) {
            self.changes.push("swap", detail, message);
        }
        self.spending.extend(amounts);
        Ok(())
    }

    /// Allows treasury liquidity in pools.
    pub(super) async fn positions(&mut self, specs: &[PoolSpec], pools: &Pools) -> Result<()> {
        let expected: Vec<(&PoolSpec, &PositionSpec)> =
            specs.iter().filter_map(|spec| Some((spec, spec.position.as_ref()?))).collect();
        if expected.is_empty() {
            return Ok(());
        }
        let answer: Option<treasury::PositionsResponse> =
            self.query("treasury", &treasury::QueryMsg::Positions {}).await?;
        let existing: Vec<treasury::Position> =
            answer.into_iter().flat_map(|answer| answer.positions).map(|entry| entry.position).collect();
        for (spec, PositionSpec { kind, cap_usd }) in expected {
            let Some(pool) = id_of(pools, &spec.name())? else {
                let detail = format!("treasury liquidity in {}", spec.name());
                self.changes.wait("treasury", &detail, "the pool exists");
                continue;
            };
            let cap = Uint128::from(*cap_usd).saturating_mul(MICRO_USD);
            match existing.iter().find(|position| position.pool == pool) {
                Some(current) if current.kind != *kind => {
                    let detail = format!("the treasury's position in pool {pool} is of a different kind");
                    self.changes.decide(&Authority::Nobody, "change", "treasury", detail, None);
                }
                Some(current) if current.cap == cap => {}
                Some(current) => {
                    let held = decimal_text(current.cap, 6);
                    let detail = format!(
                        "the cap of the treasury's position in pool {pool} is {held} USD, the file says {cap_usd}"
                    );
                    let message =
                        treasury::ExecuteMsg::UpdatePosition { pool, cap: Some(cap), exit_only: None };
                    self.decide("treasury", "change", detail, &message)?;
                }
                None => {
                    let (swap, kind) = (self.address("swap")?, *kind);
                    let detail = format!("allow a treasury position of up to {cap_usd} USD in pool {pool}");
                    let message = treasury::ExecuteMsg::RegisterPosition { swap, pool, kind, cap };
                    self.decide("treasury", "set up", detail, &message)?;
                }
            }
        }
        Ok(())
    }

    /// Sets the routes by which fees are converted to XMS.
    pub(super) async fn routes(
        &mut self,
        specs: &[RouteSpec],
        pools: &[PoolSpec],
        ids: &Pools,
    ) -> Result<()> {
        if specs.is_empty() {
            return Ok(());
        }
        let answer: Option<collector::RoutesResponse> =
            self.query("collector", &collector::QueryMsg::Routes {}).await?;
        let existing: BTreeMap<AssetUnchecked, Vec<swap::Hop>> = answer
            .into_iter()
            .flat_map(|answer| answer.routes)
            .map(|entry| (entry.asset.into(), entry.route))
            .collect();
        for RouteSpec { assets } in specs {
            let Some(first) = assets.first() else {
                return Err(Error::Config("a route has no assets".into()));
            };
            let asset = self.asset(first)?;
            let mut route = Some(vec![]);
            for step in assets.windows(2) {
                let through = pools.iter().find(|pool| step.iter().all(|asset| pool.assets.contains(asset)));
                let through = through.ok_or_else(|| {
                    Error::Config(format!(
                        "route {}: no pool in the file has both {}",
                        assets.join(" "),
                        step.join(" and ")
                    ))
                })?;
                let ask = step.last().map_or(Ok(asset.clone()), |name| self.asset(name))?;
                let hop = id_of(ids, &through.name())?.map(|pool| swap::Hop { pool, ask });
                route = route.zip(hop).map(|(route, hop)| [route, vec![hop]].concat());
            }
            let detail = format!("convert fees to XMS: {}", assets.join(" → "));
            let Some(route) = route else {
                self.changes.wait("collector", &detail, "its pools exist");
                continue;
            };
            let (action, detail) = match existing.get(&asset) {
                Some(current) if *current == route => continue,
                Some(_) => {
                    ("change", format!("the route of {first} differs from the file, {}", assets.join(" → ")))
                }
                None => ("set up", detail),
            };
            let message = collector::ExecuteMsg::SetRoute { asset, route: Some(route) };
            self.decide("collector", action, detail, &message)?;
        }
        Ok(())
    }
}
