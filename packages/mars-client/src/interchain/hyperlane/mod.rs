//! USDM on chains outside Cosmos: routes, transfers and their state.

pub mod address;
pub mod registry;
pub mod solana;
pub mod terms;
pub mod transfers;

use cosmrs::Any;
use cosmwasm_std::{HexBinary, Uint128};
use mars_types::hyperlane::{
    ConfigResponse, ExecuteMsg, QueryMsg, RouteResponse, RoutesResponse, TransferReceipt,
};
use mars_types::{AssetUnchecked, Contract, Refusal, RefusalCode, Simulation};

use crate::chain::Chain;
use crate::coins::Coins;
use crate::network::Network;
use crate::recipient::{Check, Recipient, Role};
use crate::tx::message;
use crate::{Error, Mars, Result};

/// The contract's name in the network file.
pub(crate) const KEY: &str = Contract::Hyperlane.info().key;

/// A network's Hyperlane contract, which is known to lock USDM.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Hyperlane {
    pub address: String,
    pub config: ConfigResponse,
    pub state: RoutesResponse,
}

/// An outbound transfer that the contract would accept now.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Quote {
    pub route: RouteResponse,
    /// Padded to 32 bytes.
    pub recipient: HexBinary,
    /// What the recipient gets, in uusdm.
    pub amount: Uint128,
    pub cost: TransferReceipt,
}

/// The denom of USDM's coin, the only one that the contract may lock.
pub fn usdm_denom(network: &Network) -> Result<String> {
    let usdm = AssetUnchecked::cw20(&network.contract(Contract::Usdm.info().key)?.address);
    let missing =
        || Error::Config(format!("Hyperlane needs USDM as a coin, but {} has none", network.chain_id));
    Coins::of(network).denom(&usdm).ok_or_else(missing)
}

impl Hyperlane {
    pub async fn query(mars: &Mars) -> Result<Self> {
        let (address, usdm) = (mars.contract(KEY)?.to_string(), usdm_denom(mars.network())?);
        let contract = mars.hyperlane();
        let (config, state) = tokio::try_join!(contract.config(), contract.routes())?;
        if config.denom != usdm {
            return Err(Error::Config(format!(
                "the Hyperlane contract locks {:?}, but USDM's coin is {usdm:?}",
                config.denom
            )));
        }
        Ok(Self { address, config, state })
    }

    /// Finds a route by its name, in any case, or by its domain.
    pub fn route(&self, name: &str) -> Result<&RouteResponse> {
        let (name, routes) = (name.trim(), &self.state.routes);
        let is_meant = |route: &&RouteResponse| {
            route.terms.name.eq_ignore_ascii_case(name) || name.parse() == Ok(route.terms.domain)
        };
        routes.iter().find(is_meant).ok_or_else(|| {
            let known: Vec<&str> = routes.iter().map(|route| route.terms.name.as_str()).collect();
            Error::NotFound(match known.is_empty() {
                true => format!("there is no route to {name:?}; the MarsDAO has not opened any"),
                false => format!("there is no route to {name:?}; routes lead to {}", known.join(", ")),
            })
        })
    }

    /// Asks the contract about a transfer to an address as a person typed it. Refuses a burn address.
    pub async fn quote(
        &self,
        chain: &Chain,
        route: &RouteResponse,
        recipient: &str,
        amount: Uint128,
    ) -> Result<Result<Quote, Refusal>> {
        Check::new(&Network::default()).require_safe_offline(&[Recipient::new(Role::Remote, recipient)])?;
        self.quote_gift(chain, route, recipient, amount).await
    }

    /// Like [`Self::quote`], but accepts a burn address.
    pub async fn quote_gift(
        &self,
        chain: &Chain,
        route: &RouteResponse,
        recipient: &str,
        amount: Uint128,
    ) -> Result<Result<Quote, Refusal>> {
        let recipient = HexBinary::from(address::parse(recipient, route.terms.address_bytes)?);
        // The contract refuses the router, but does not know its mint.
        if solana::mint(&route.terms.router).is_some_and(|mint| recipient == mint) {
            let why = format!("{} is the token's mint, not a wallet", address::show(&recipient));
            return Ok(Err(Refusal::new(RefusalCode::TokenItself, why, "", "")));
        }
        let query = QueryMsg::SimulateTransfer {
            dest_domain: route.terms.domain,
            recipient: recipient.clone(),
            amount,
        };
        let simulated: Simulation<TransferReceipt> = chain.smart(&self.address, &query).await?;
        Ok(simulated.result().map(|cost| Quote { route: route.clone(), recipient, amount, cost }))
    }

    /// The message for a quoted transfer, which fails if the fee has changed. It spends coins; [`Coins::prepare`]
    /// converts the sender's tokens.
    pub fn send(&self, sender: &str, quote: &Quote) -> Result<Any> {
        let Quote { route, recipient, amount, cost } = quote.clone();
        self.pay(
            sender,
            cost.total,
            &ExecuteMsg::TransferRemote { dest_domain: route.terms.domain, recipient, amount },
        )
    }

    /// The message that donates coins to a route's escrow.
    pub fn refill(&self, sender: &str, route: &RouteResponse, amount: Uint128) -> Result<Any> {
        self.pay(sender, amount, &ExecuteMsg::Refill { domain: route.terms.domain })
    }

    fn pay(&self, sender: &str, amount: Uint128, msg: &ExecuteMsg) -> Result<Any> {
        message::pay(sender, &self.address, &AssetUnchecked::native(&self.config.denom), amount, msg)
    }
}
