//! Plans the configuration of contracts, by comparing their state with the deployment file.

mod coins;
mod income;
mod launch;
mod prices;

use std::collections::{BTreeMap, BTreeSet};

use cosmrs::Any;
use cosmrs::proto::cosmos::base::v1beta1::Coin;
use cosmwasm_std::{Uint128, to_json_binary};
use cw_ownable::Action;
use cw20::Cw20ExecuteMsg;
use mars_types::governance::Member;
use mars_types::treasury::{self, Cw20HookMsg};
use mars_types::{AssetUnchecked, collector, governance, staking, swap};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::changes::{Authority, Changes, Owners};
use super::coins::TokenCoin;
use super::file::{AssetSpec, DeploymentFile, PoolSpec, PositionSpec, RouteSpec};
use super::plan::Call;
use crate::amount::{Amount, decimal_text, find_asset};
use crate::chain::Chain;
use crate::network::Asset;
use crate::{Error, Result, list, message};

/// The deployment's messages need no deadline, because they are in one transaction.
const NO_DEADLINE: u64 = u64::MAX;
const MICRO_USD: Uint128 = Uint128::new(1_000_000);

/// Duration of amplification changes made by the deployer, and the additional time after the longest possible
/// vote for those made by the DAO. The minimum is a day.
const RAMP_DURATION: u64 = 2 * swap::MIN_RAMP;

/// Pool ids by their names in the file, or none if the DAO has to create the pool first.
type Pools = BTreeMap<String, Option<u32>>;

/// Finds settings that differ from the file.
pub(super) struct SetupPlanner<'a> {
    pub chain: &'a Chain,
    pub deployer: &'a str,
    pub is_for_tests: bool,
    pub assets: &'a [Asset],
    /// Addresses of all contracts in the file, by name.
    pub addresses: BTreeMap<&'a str, &'a str>,
    /// Contracts that do not exist yet.
    pub new: BTreeSet<&'a str>,
    pub owners: Owners<'a>,
    pub changes: Changes,
    /// The deployer's spending, excluding fees.
    pub spending: Vec<Amount>,
}

/// Resolves the name of an account or contract.
type Resolve<'a> = dyn Fn(&str) -> Result<String> + Sync + 'a;

impl SetupPlanner<'_> {
    /// All changes in order, and what the deployer spends on them.
    pub async fn plan(
        mut self,
        file: &DeploymentFile,
        coins: &[TokenCoin],
        resolve: &Resolve<'_>,
    ) -> Result<(Changes, Vec<Amount>)> {
        let DeploymentFile { deployment: file, surplus, bond, .. } = file;
        let postponed = self.first_sources(&file.sources, resolve).await?;
        self.treasury_assets(&file.assets).await?;
        self.non_circulating(&file.non_circulating).await?;
        self.reserve(file.reserve.as_deref()).await?;
        self.surplus(surplus.as_deref()).await?;
        let mints = self.mint(file.mint.as_deref()).await?;
        // In one transaction, so that nobody can turn XMS into stake before the DAO has. After the mint, which may
        // have to back coins of USDM.
        self.open_coins(coins)?;
        self.bond(bond.as_ref(), coins).await?;
        let pools = self.pools(&file.pools).await?;
        for sources in postponed {
            self.source(&sources, resolve, &pools)?;
        }
        self.positions(&file.pools, &pools).await?;
        self.routes(&file.routes, &file.pools, &pools).await?;
        self.emission(file.emission.as_deref()).await?;
        self.launch(file, &pools).await?;
        self.boosted(&file.boosted).await?;
        self.collateral(&file.collateral).await?;
        if let Some(dao) = &file.hand_over {
            let config: Option<governance::ConfigResponse> =
                self.query(dao, &governance::QueryMsg::Config {}).await?;
            let members = config.map(|config| config.contracts);
            for spec in file.contracts.iter().filter(|spec| spec.init.get("owner").is_some()) {
                self.hand_over(dao, &spec.name, members.as_deref())?;
            }
        }
        // The deployer gets the USDM that it needs by minting.
        let usdm = self.addresses.get("usdm").copied().filter(|_| mints);
        self.spending.retain(|amount| usdm.is_none() || amount.asset.cw20_address() != usdm);
        Ok((self.changes, self.spending))
    }

    async fn treasury_assets(&mut self, specs: &[AssetSpec]) -> Result<()> {
        if specs.is_empty() {
            return Ok(());
        }
        let answer: Option<treasury::AssetsResponse> =
            self.query("treasury", &treasury::QueryMsg::Assets {}).await?;
        let existing = answer.map(|answer| answer.assets).unwrap_or_default();
        for spec in specs {
            let cap = Amount::parse(&spec.cap, self.assets)?;
            let asset = AssetUnchecked::from(&cap.asset);
            let symbol = &cap.asset.symbol;
            if let Some(current) =
                existing.iter().find(|entry| AssetUnchecked::from(entry.asset.clone()) == asset)
            {
                if current.level != spec.level {
                    let (current, expected) = (current.level.number(), spec.level.number());
                    let detail = format!("{symbol} has class {current}, the file says {expected}");
                    self.changes.decide(&Authority::Nobody, "change", "treasury", detail, None);
                }
                if current.cap != cap.value || !current.listed {
                    let held = Amount { value: current.cap, asset: cap.asset.clone() };
                    let delisted = if current.listed { "" } else { " and is delisted" };
                    let detail = format!("the cap of {symbol} is {held}{delisted}, the file says {cap}");
                    let (cap, listed) = (Some(cap.value), (!current.listed).then_some(true));
                    let message = treasury::ExecuteMsg::UpdateAsset { asset, cap, listed };
                    self.decide("treasury", "change", detail, &message)?;
                }
                continue;
            }
            let decimals = decimals_u8(&cap.asset)?;
            let detail =
                format!("accept {} with class {} and a cap of {cap}", cap.asset.symbol, spec.level.number());
            let message =
                treasury::ExecuteMsg::RegisterAsset { asset, level: spec.level, decimals, cap: cap.value };
            self.decide("treasury", "set up", detail, &message)?;
        }
        Ok(())
    }

    async fn non_circulating(&mut self, names: &[String]) -> Result<()> {
        if names.is_empty() {
            return Ok(());
        }
        let mut add = names.iter().map(|name| self.address(name)).collect::<Result<Vec<_>>>()?;
        let answer: Option<treasury::ConfigResponse> =
            self.query("treasury", &treasury::QueryMsg::Config {}).await?;
        if let Some(config) = answer {
            add.retain(|address| config.non_circulating.iter().all(|known| known.as_str() != address));
        }
        if add.is_empty() {
            return Ok(());
        }
        let detail = format!("do not count undistributed XMS of {} as circulating", names.join(", "));
        let message = treasury::ExecuteMsg::UpdateNonCirculating { add, remove: vec![] };
        self.decide("treasury", "set up", detail, &message)
    }

    /// Funds the reserve, if it is empty and has never paid anything.
    async fn reserve(&mut self, amount: Option<&str>) -> Result<()> {
        let Some(amount) = amount else {
            return Ok(());
        };
        let funded =
            |answer: treasury::SolvencyResponse| !answer.reserve.is_zero() || !answer.redeemed.is_zero();
        if self.solvency().await?.is_some_and(funded) {
            return Ok(());
        }
        self.send_tokens("treasury", amount, "fund the redemption reserve with", &Cw20HookMsg::FundReserve {})
    }

    /// Tops the treasury's surplus up to `amount`, provided that no USDM has ever been minted.
    async fn surplus(&mut self, amount: Option<&str>) -> Result<()> {
        let Some(amount) = amount else {
            return Ok(());
        };
        let mut amount = Amount::parse(amount, self.assets)?;
        if self.solvency().await?.is_some_and(|solvency| !solvency.minted.is_zero()) {
            return Ok(());
        }
        let listed: Option<treasury::AssetsResponse> =
            self.query("treasury", &treasury::QueryMsg::Assets {}).await?;
        let asset = AssetUnchecked::from(&amount.asset);
        let mut listed = listed.into_iter().flat_map(|listed| listed.assets);
        if let Some(entry) = listed.find(|entry| AssetUnchecked::from(entry.asset.clone()) == asset) {
            amount.value = amount.value.saturating_sub(entry.held);
        }
        if amount.value.is_zero() {
            return Ok(());
        }
        let detail = "fund the surplus with";
        if amount.asset.cw20_address().is_some() {
            return self.send_amount("treasury", amount, detail, &Cw20HookMsg::FundSurplus {});
        }
        let (fund, coins) = (treasury::ExecuteMsg::FundSurplus {}, vec![native(&amount)?]);
        let message = message::execute(self.deployer, &self.address("treasury")?, &fund, coins)?;
        self.changes.push("treasury", format!("{detail} {amount}"), message);
        self.spending.push(amount);
        Ok(())
    }

    /// Mints the first USDM. Returns whether this is still to be done.
    async fn mint(&mut self, amount: Option<&str>) -> Result<bool> {
        let Some(amount) = amount else {
            return Ok(false);
        };
        let amount = Amount::parse(amount, self.assets)?;
        let has_minted = |answer: treasury::SolvencyResponse| !answer.minted.is_zero();
        if amount.value.is_zero() || self.solvency().await?.is_some_and(has_minted) {
            return Ok(false);
        }
        let min_out = Uint128::zero();
        let message = treasury::ExecuteMsg::Mint { min_out, deadline: NO_DEADLINE, recipient: None };
        let funds = vec![native(&amount)?];
        let message = message::execute(self.deployer, &self.address("treasury")?, &message, funds)?;
        self.changes.push("treasury", format!("mint the first USDM with {amount}"), message);
        self.spending.push(amount);
        Ok(true)
    }

    async fn solvency(&self) -> Result<Option<treasury::SolvencyResponse>> {
        self.query("treasury", &treasury::QueryMsg::Solvency {}).await
    }

    /// Creates missing pools in the order of the file and provides their first liquidity. Ids are assigned in
    /// order, so if someone else creates a pool in the meantime, the whole transaction fails and the next run
    /// makes a new plan.
    async fn pools(&mut self, specs: &[PoolSpec]) -> Result<Pools> {
        let mut ids = Pools::new();
        if specs.is_empty() {
            return Ok(ids);
        }
        let swap = self.address("swap")?;
        let mut known = vec![];
        let mut natives = BTreeSet::new();
        if !self.new.contains("swap") {
            known = list::pools(self.chain, &swap).await?;
            let after = |last: Option<&String>| swap::QueryMsg::Natives {
                start_after: last.cloned(),
                limit: list::PAGE,
            };
            let denoms =
                |page: swap::NativesResponse| page.natives.into_iter().map(|one| one.denom).collect();
            natives.extend(self.chain.list(&swap, after, denoms).await?);
        }
        let mut next = u32::try_from(known.len()).unwrap_or(u32::MAX);
        for spec in specs {
            let assets: Vec<&Asset> =
                spec.assets.iter().map(|name| Ok(find_asset(name, self.assets)?)).collect::<Result<_>>()?;
            let list: Vec<AssetUnchecked> = assets.iter().map(|asset| AssetUnchecked::from(*asset)).collect();
            let found = known.iter().find(|pool| {
                let stable = matches!(pool.kind, swap::PoolKind::Stable { .. });
                let own = pool.assets.iter().map(|entry| AssetUnchecked::from(entry.asset.clone()));
                stable == spec.amplification.is_some() && own.eq(list.iter().cloned())
            });
            let (id, empty) = match found {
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
                self.seed(&swap, id, &list, &spec.seed)?;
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
            let params = config.map(|config| config.params);
            end = params
                .iter()
                .flat_map(|params| [params.delay, params.voting, params.timelock, params.grace])
                .fold(end, u64::saturating_add);
        }
        // A single change can at most double or halve it.
        let target = expected.clamp(current.div_ceil(2), current.saturating_mul(2));
        let detail =
            format!("the amplification of pool {} is {current}, the file says {expected}", pool.pool);
        let message = swap::ExecuteMsg::RampAmplification { pool: pool.pool, target, end };
        self.decide("swap", "change", detail, &message)
    }

    fn seed(&mut self, swap: &str, pool: u32, list: &[AssetUnchecked], seed: &[String]) -> Result<()> {
        let amounts: Vec<Amount> =
            seed.iter().map(|text| Ok(Amount::parse(text, self.assets)?)).collect::<Result<_>>()?;
        if !amounts.iter().map(|amount| AssetUnchecked::from(&amount.asset)).eq(list.iter().cloned()) {
            let wrong = format!("seed {} is not in the order of the pool's assets", seed.join(", "));
            return Err(Error::Config(wrong));
        }
        for (message, detail, contract) in
            provide_messages(self.deployer, swap, pool, &amounts, Uint128::one(), NO_DEADLINE)?
        {
            self.changes.push(contract, detail, message);
        }
        self.spending.extend(amounts);
        Ok(())
    }

    /// Allows treasury liquidity in pools.
    async fn positions(&mut self, specs: &[PoolSpec], pools: &Pools) -> Result<()> {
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
    async fn routes(&mut self, specs: &[RouteSpec], pools: &[PoolSpec], ids: &Pools) -> Result<()> {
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

    /// Funds the planned emission, if that has not been done.
    async fn emission(&mut self, amount: Option<&str>) -> Result<()> {
        let Some(amount) = amount else {
            return Ok(());
        };
        let answer: Option<staking::ConfigResponse> =
            self.query("staking", &staking::QueryMsg::Config {}).await?;
        if answer.is_some_and(|config| config.planned.is_none()) {
            return Ok(());
        }
        let detail = "fund the emission to stakers with";
        self.send_tokens("staking", amount, detail, &staking::Cw20HookMsg::FundEmission {})
    }

    /// Transfers the ownership of a contract to the DAO.
    fn hand_over(&mut self, dao: &str, contract: &str, members: Option<&[Member]>) -> Result<()> {
        if self.owners.owner_of(contract) != Authority::Deployer {
            return Ok(());
        }
        let address = self.address(contract)?;
        if members.is_some_and(|members| members.iter().all(|member| member.address.as_str() != address)) {
            self.changes.wait(contract, &format!("hand it over to {dao}"), "the DAO lists this contract");
            return Ok(());
        }
        let accept = governance::ExecuteMsg::AcceptOwnership { contract: self.address(contract)? };
        let offer = Action::TransferOwnership { new_owner: self.address(dao)?, expiry: None };
        // This message has the same JSON for all contracts of the protocol.
        let offer = staking::ExecuteMsg::UpdateOwnership(offer);
        self.decide(contract, "set up", format!("offer ownership to {dao}"), &offer)?;
        // Anyone can make the DAO accept it.
        let accept = message::execute(self.deployer, &self.address(dao)?, &accept, vec![])?;
        self.changes.push(dao, format!("accept ownership of {contract}"), accept);
        Ok(())
    }

    fn send_tokens(&mut self, name: &str, amount: &str, detail: &str, hook: &impl Serialize) -> Result<()> {
        self.send_amount(name, Amount::parse(amount, self.assets)?, detail, hook)
    }

    fn send_amount(&mut self, name: &str, amount: Amount, detail: &str, hook: &impl Serialize) -> Result<()> {
        let token = amount
            .asset
            .cw20_address()
            .ok_or_else(|| Error::Config(format!("{detail} {amount}: only XMS is accepted")))?;
        let (contract, hook) = (self.address(name)?, to_json_binary(hook));
        let hook = hook.map_err(|e| Error::Internal(e.to_string()))?;
        let send = Cw20ExecuteMsg::Send { contract, amount: amount.value, msg: hook };
        let message = message::execute(self.deployer, token, &send, vec![])?;
        self.changes.push(name, format!("{detail} {amount}"), message);
        self.spending.push(amount);
        Ok(())
    }

    /// Queries a contract, or returns none if it does not exist yet.
    async fn query<T: DeserializeOwned>(
        &self,
        name: &str,
        query: &(impl Serialize + Sync),
    ) -> Result<Option<T>> {
        if self.new.contains(name) {
            return Ok(None);
        }
        self.chain.smart(&self.address(name)?, query).await.map(Some)
    }

    /// Adds a message that only the owner of the contract `name` can send.
    fn decide(
        &mut self,
        name: &str,
        action: &'static str,
        detail: String,
        msg: &impl Serialize,
    ) -> Result<()> {
        self.address(name)?;
        let msg = serde_json::to_value(msg).map_err(|e| Error::Internal(e.to_string()))?;
        self.changes.decide(&self.owners.owner_of(name), action, name, detail, Some(Call::Execute(msg)));
        Ok(())
    }

    fn asset(&self, name: &str) -> Result<AssetUnchecked> {
        Ok(AssetUnchecked::from(find_asset(name, self.assets)?))
    }

    fn address(&self, name: &str) -> Result<String> {
        self.addresses.get(name).map(|address| (*address).to_string()).ok_or_else(|| {
            Error::Config(format!(
                "the deployment file configures {name:?}, but has no contract with this name"
            ))
        })
    }
}

fn id_of(pools: &Pools, name: &str) -> Result<Option<u32>> {
    let found = pools.get(name).copied();
    found.ok_or_else(|| Error::Config(format!("the deployment file has no pool {name:?}")))
}

/// Messages that provide liquidity, with amounts in the order of the pool's assets: an allowance for each
/// cw20 token, then the deposit. Each comes with a description and the name of the contract that it is about.
pub fn provide_messages(
    sender: &str,
    swap: &str,
    pool: u32,
    amounts: &[Amount],
    min_lp: Uint128,
    deadline: u64,
) -> Result<Vec<(Any, String, &'static str)>> {
    let mut messages = vec![];
    let mut funds = vec![];
    for amount in amounts.iter().filter(|amount| !amount.value.is_zero()) {
        match amount.asset.cw20_address() {
            None => funds.push(native(amount)?),
            Some(token) => {
                let (spender, value) = (swap.to_string(), amount.value);
                // Without an expiry, that of an earlier allowance would apply, which may have passed.
                let expires = Some(cw20::Expiration::Never {});
                let increase = Cw20ExecuteMsg::IncreaseAllowance { spender, amount: value, expires };
                let message = message::execute(sender, token, &increase, vec![])?;
                messages.push((message, format!("allow the swap contract to spend {amount}"), "swap"));
            }
        }
    }
    let texts: Vec<String> = amounts.iter().map(Amount::to_string).collect();
    let amounts = amounts.iter().map(|amount| amount.value).collect();
    let provide = swap::ExecuteMsg::Provide { pool, amounts, min_lp, deadline, recipient: None };
    let message = message::execute(sender, swap, &provide, funds)?;
    messages.push((message, format!("provide {} to pool {pool}", texts.join(" and ")), "swap"));
    Ok(messages)
}

fn native(amount: &Amount) -> Result<Coin> {
    match amount.asset.cw20_address() {
        None => Ok(Coin { denom: amount.asset.base.clone(), amount: amount.value.to_string() }),
        Some(_) => Err(Error::Config(format!("{amount} is a cw20 token, not a coin"))),
    }
}

fn decimals_u8(asset: &Asset) -> Result<u8> {
    let decimals = asset.decimals();
    u8::try_from(decimals).map_err(|_| Error::Config(format!("{} has {decimals} decimals", asset.symbol)))
}
