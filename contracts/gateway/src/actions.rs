//! Turns an order's action into calls to the treasury, the pools and the payments contract.

use cosmwasm_std::{to_json_binary, Addr, Coin, CosmosMsg, Deps, HexBinary, Uint128};
use mars_access::{assert_min_out, tokens, AccessError};
use mars_types::gateway::{Action, ConfigResponse};
use mars_types::payments::Invoice;
use mars_types::swap::Hop;
use mars_types::treasury::{self, AssetFloor, BasketTerms};
use mars_types::{payments, swap, token, Asset, AssetUnchecked, InvalidInput, ListError};
use serde::{Deserialize, Serialize};

use crate::error::ContractError;
use crate::state::{CONFIG, PAYMENTS};

type Result<T> = std::result::Result<T, ContractError>;

/// The messages of an action, and the output that they leave in the gateway.
pub struct Plan {
    pub messages: Vec<CosmosMsg>,
    pub asset: Asset,
    /// Bank denom in which the output is delivered.
    pub denom: String,
}

/// The contracts that execute orders.
pub struct Protocol {
    config: ConfigResponse,
    pub usdm_denom: String,
}

impl Protocol {
    pub fn load(deps: Deps) -> Result<Self> {
        let config = CONFIG.load(deps.storage)?;
        Ok(Self { usdm_denom: tokens::coin_of(deps.querier, &config.usdm)?, config })
    }

    pub fn plan(&self, deps: Deps, paid: Coin, action: Action, deadline: u64, owner: &Addr) -> Result<Plan> {
        let is_usdm = paid.denom == self.usdm_denom;
        // The order's own USDM must cover an invoice, because the gateway may hold other people's tokens.
        let pay = |invoice: Invoice, signature: HexBinary, coins: Vec<Coin>| {
            let (due, refund_to) = (invoice.usdm, Some(owner.into()));
            let hook = payments::Cw20HookMsg::Pay { invoice, signature, route: vec![], deadline, refund_to };
            self.send_usdm(&payments_contract(deps)?, due, &hook, coins)
        };
        match action {
            Action::Mint { .. } if is_usdm => Err(AccessError::wrong_funds(&[paid], "a listed asset").into()),
            Action::Buy { .. } | Action::BuyAndPay { .. } if is_usdm => {
                Err(AccessError::wrong_funds(&[paid], "a coin other than USDM").into())
            }
            Action::Sell { .. } | Action::Exit { .. } if !is_usdm => {
                Err(AccessError::wrong_funds(&[paid], "USDM").into())
            }
            Action::Mint { min_out } => Ok(self.yielding_usdm(vec![self.mint(paid, min_out, deadline)?])),
            Action::Buy { route, min_out } => {
                Ok(self.yielding_usdm(vec![self.buy(deps, paid, route, min_out, deadline)?]))
            }
            Action::Sell { route, min_out } => {
                let (asset, denom) = self.output(deps, "route output", last_asset(&route)?)?;
                let hook = swap::Cw20HookMsg::Swap { route, min_out, deadline, recipient: None, miner: None };
                let sale = self.send_usdm(&self.config.swap, paid.amount, &hook, vec![paid])?;
                Ok(Plan { messages: vec![sale], asset, denom })
            }
            Action::Exit { asset, min_out } => {
                self.exit(deps, paid, AssetFloor { asset, least: min_out }, deadline)
            }
            Action::Pay { invoice, signature } if is_usdm => {
                assert_min_out(paid.amount, invoice.usdm)?;
                Ok(self.yielding_usdm(vec![pay(invoice, signature, vec![paid])?]))
            }
            Action::Pay { invoice, signature } => {
                let mint = self.mint(paid, invoice.usdm, deadline)?;
                Ok(self.yielding_usdm(vec![mint, pay(invoice, signature, vec![])?]))
            }
            Action::BuyAndPay { route, invoice, signature } => {
                let purchase = self.buy(deps, paid, route, invoice.usdm, deadline)?;
                Ok(self.yielding_usdm(vec![purchase, pay(invoice, signature, vec![])?]))
            }
        }
    }

    fn mint(&self, paid: Coin, min_out: Uint128, deadline: u64) -> Result<CosmosMsg> {
        let mint = treasury::ExecuteMsg::Mint { min_out, deadline, recipient: None };
        Ok(tokens::execute(&self.config.treasury, &mint, vec![paid])?)
    }

    fn buy(
        &self,
        deps: Deps,
        paid: Coin,
        route: Vec<Hop>,
        min_out: Uint128,
        deadline: u64,
    ) -> Result<CosmosMsg> {
        // A minimum in any other asset would not prove that the order has brought in USDM.
        let output = last_asset(&route)?.check(deps.api)?;
        if output != Asset::Cw20(self.config.usdm.clone()) {
            return Err(InvalidInput::new("route output", output, "the USDM token").into());
        }
        let swap = swap::ExecuteMsg::Swap { route, min_out, deadline, recipient: None, miner: None };
        Ok(tokens::execute(&self.config.swap, &swap, vec![paid])?)
    }

    /// Skips all other assets. Rejecting the order instead would let a tiny deposit of one block every large exit.
    fn exit(&self, deps: Deps, paid: Coin, floor: AssetFloor, deadline: u64) -> Result<Plan> {
        // Only the minimum limits what the order can forfeit.
        if floor.least.is_zero() {
            return Err(InvalidInput::new("min_out", floor.least, "at least 1").into());
        }
        let (asset, denom) = self.output(deps, "exit asset", &floor.asset)?;
        let skip = self.basket(deps)?.into_iter().filter(|other| *other != asset).map(Into::into).collect();
        let basket = BasketTerms { min_out: vec![floor], skip, deadline, recipient: None };
        let hook = treasury::Cw20HookMsg::ClaimBasket { basket };
        let exit = self.send_usdm(&self.config.treasury, paid.amount, &hook, vec![paid])?;
        Ok(Plan { messages: vec![exit], asset, denom })
    }

    /// The token first converts all of `coins` to tokens, and then sends `amount`.
    fn send_usdm(
        &self,
        to: &Addr,
        amount: Uint128,
        hook: &impl Serialize,
        coins: Vec<Coin>,
    ) -> Result<CosmosMsg> {
        let send = token::ExecuteMsg::Send { contract: to.into(), amount, msg: to_json_binary(hook)? };
        Ok(tokens::execute(&self.config.usdm, &send, coins)?)
    }

    fn yielding_usdm(&self, messages: Vec<CosmosMsg>) -> Plan {
        Plan { messages, asset: Asset::Cw20(self.config.usdm.clone()), denom: self.usdm_denom.clone() }
    }

    /// The asset and denom that a sale or an exit pays. XMS is the only cw20 allowed: a malicious token could fake
    /// its payment to an outbox, which would then forward its owner's refunds instead.
    fn output(&self, deps: Deps, field: &str, asset: &AssetUnchecked) -> Result<(Asset, String)> {
        let asset = asset.check(deps.api)?;
        let denom = match &asset {
            Asset::Native(denom) if *denom != self.usdm_denom => denom.clone(),
            Asset::Cw20(token) if *token == self.xms(deps)? => tokens::coin_of(deps.querier, token)?,
            _ => return Err(InvalidInput::new(field, asset, "XMS, or a coin other than USDM").into()),
        };
        Ok((asset, denom))
    }

    /// Every asset that an exit can pay. The reserve pays XMS even if it is not registered.
    fn basket(&self, deps: Deps) -> Result<Vec<Asset>> {
        #[derive(Deserialize)]
        struct Registry {
            assets: Vec<Entry>,
        }
        #[derive(Deserialize)]
        struct Entry {
            asset: Asset,
        }
        let Registry { assets } =
            mars_access::query(deps.querier, &self.config.treasury, &treasury::QueryMsg::Assets {})?;
        Ok(assets.into_iter().map(|entry| entry.asset).chain([Asset::Cw20(self.xms(deps)?)]).collect())
    }

    fn xms(&self, deps: Deps) -> Result<Addr> {
        #[derive(Deserialize)]
        struct Config {
            xms: Addr,
        }
        let Config { xms } =
            mars_access::query(deps.querier, &self.config.treasury, &treasury::QueryMsg::Config {})?;
        Ok(xms)
    }
}

fn last_asset(route: &[Hop]) -> Result<&AssetUnchecked> {
    Ok(&route.last().ok_or_else(|| InvalidInput::new("route", "empty", "at least one pool"))?.ask)
}

fn payments_contract(deps: Deps) -> Result<Addr> {
    let contract = PAYMENTS.may_load(deps.storage)?;
    Ok(contract.ok_or_else(|| ListError::not_found("contract of the gateway", "payments"))?)
}
