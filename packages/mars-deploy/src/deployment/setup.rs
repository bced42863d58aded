//! Plans the configuration of contracts, by comparing their state with the deployment file.

mod coins;
mod gateway;
mod income;
mod launch;
mod pools;
mod prices;
mod reserve;

use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::{Uint128, to_json_binary};
use cw_ownable::Action;
use cw20::Cw20ExecuteMsg;
use mars_client::chain::Chain;
use mars_client::network::Asset;
use mars_client::network::amount::{Amount, find_asset};
use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::tx::message;
use mars_client::{Error, Result};
use mars_types::governance::Member;
use mars_types::treasury::{self, Cw20HookMsg};
use mars_types::{AssetUnchecked, governance, staking};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::changes::{Authority, Changes, Owners};
use super::coins::TokenCoin;
use super::file::{AssetSpec, Deployment};
use super::plan::Call;

/// The deployment's messages need no deadline, because they are in one transaction.
const NO_DEADLINE: u64 = u64::MAX;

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
        file: &Deployment,
        coins: &[TokenCoin],
        resolve: &Resolve<'_>,
    ) -> Result<(Changes, Vec<Amount>)> {
        let postponed = self.first_sources(&file.sources, resolve).await?;
        self.treasury_assets(&file.assets).await?;
        self.non_circulating(&file.non_circulating).await?;
        self.reserve(file.reserve.as_deref(), file.dao()).await?;
        self.reserve_limits(file.reserve_limits.as_ref()).await?;
        self.surplus(file.surplus.as_deref()).await?;
        let mints = self.mint(file.mint.as_deref()).await?;
        // In one transaction, so that nobody can turn XMS into stake before the DAO has. After the mint, which may
        // have to back coins of USDM.
        self.open_coins(coins)?;
        self.bond(file.bond.as_ref(), coins).await?;
        let lp_recipient = file.lp_recipient.as_deref().map(resolve).transpose()?;
        let pools = self.pools(&file.pools, lp_recipient.as_deref()).await?;
        for sources in postponed {
            self.source(&sources, resolve, &pools)?;
        }
        self.positions(&file.pools, &pools).await?;
        self.routes(&file.routes, &file.pools, &pools).await?;
        self.emission(file.emission.as_deref()).await?;
        self.launch(file, &pools).await?;
        self.boosted(&file.boosted).await?;
        self.collateral(&file.collateral).await?;
        self.loss_reserve(file.loss_reserve.as_deref()).await?;
        self.gateway(file, resolve).await?;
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

    /// Sends what `funded` lacks of `amount`. Anyone can fund a contract, so a gift must not pass for the whole.
    fn top_up(
        &mut self,
        name: &str,
        amount: &str,
        funded: Uint128,
        detail: &str,
        hook: &impl Serialize,
    ) -> Result<()> {
        let mut amount = Amount::parse(amount, self.assets)?;
        amount.value = amount.value.saturating_sub(funded);
        if amount.value.is_zero() { Ok(()) } else { self.send_amount(name, amount, detail, hook) }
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

    /// Whether a message from the owner of the contract `name` would come after its migration.
    fn owner_migrates(&self, name: &str) -> bool {
        let steps = match self.owners.owner_of(name) {
            Authority::Deployer => &self.changes.setup,
            _ => &self.changes.proposed,
        };
        steps.iter().any(|each| each.step.subject == name && matches!(each.call, Call::Migrate(_)))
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
