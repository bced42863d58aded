use clap::{Args, Subcommand};
use mars_client::chain::Included;
use mars_client::interchain::hyperlane;
use mars_client::network::names::HYPERLANE;
use mars_types::events::RouteRefilled;
use mars_types::hyperlane::{ExecuteMsg, Switch};

use super::quote::Destination;
use super::show;
use crate::context::Context;
use crate::context::assets::of_token;
use crate::contracts::standard::roles::Roles;
use crate::failure::{Failure, Outcome};
use crate::receipt::event::show_event_in;
use crate::submit::flags::TxArgs;
use crate::submit::max::{max_of, submit_spending};
use crate::submit::{Draft, submit, submit_to_contract};

#[derive(Debug, Subcommand)]
pub enum Hyperlane {
    /// Send USDM to an address on another chain; there are no refunds
    Send(Transfer),
    /// Donate USDM to a route's escrow, to cover a theft
    Refill(Refill),
    /// Owner or guardian: pause one direction of a route
    Pause(Stop),
    /// Owner: extend a guardian's pause until the owner lifts it
    ConfirmPause(Stop),
    /// Owner or guardian: lift a pause; when the guardian does, it ends an hour later
    Unpause(Stop),
    #[command(flatten)]
    Roles(Roles),
}

#[derive(Debug, Args)]
pub struct Transfer {
    /// What the recipient gets, like 100USDM; maxUSDM is your whole balance minus the fees
    pub amount: String,
    #[command(flatten)]
    pub to: Destination,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct Refill {
    /// Amount to donate, like 100USDM
    pub amount: String,
    /// Name or domain of the route's chain, like ethereum
    pub chain: String,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct Stop {
    /// out:CHAIN for outbound transfers, home:CHAIN for returns; CHAIN is a name or a domain
    pub switch: String,
    #[command(flatten)]
    pub tx: TxArgs,
}

impl Hyperlane {
    pub async fn run(self, context: &Context) -> Outcome {
        let (msg, tx) = match self {
            Self::Send(transfer) => return transfer.run(context).await,
            Self::Refill(refill) => return refill.run(context).await,
            Self::Pause(stop) => (ExecuteMsg::Pause { switch: stop.switch(context).await? }, stop.tx),
            Self::ConfirmPause(stop) => {
                (ExecuteMsg::ConfirmPause { switch: stop.switch(context).await? }, stop.tx)
            }
            Self::Unpause(stop) => (ExecuteMsg::Unpause { switch: stop.switch(context).await? }, stop.tx),
            Self::Roles(roles) => return roles.run(context, HYPERLANE).await,
        };
        submit_to_contract(context, &tx, HYPERLANE, &msg).await
    }
}

impl Transfer {
    async fn run(self, context: &Context) -> Outcome {
        let contract = contract(context).await?;
        let route = self.to.route(context, &contract)?;
        let draft = async |text: &str| {
            let mut amount = of_token(context, text, "usdm")?.value;
            if max_of(&self.amount).is_some() {
                amount = amount.saturating_sub(route.terms.fee);
                if amount.is_zero() {
                    let fee = show::usdm(context, route.terms.fee)?;
                    return Err(Failure::usage(format!("the route's fee of {fee} leaves nothing of {text}")));
                }
            }
            let quote = self.to.quote(context, &contract, route, amount).await?;
            let contract = contract.clone();
            Ok(Draft::of(vec![contract.send(self.tx.sender(context)?.as_ref(), &quote)?])
                .expecting(show::quote(context, &quote)?)
                .with_receipt(move |context: &Context, tx: &Included| show::sent(context, &contract, tx)))
        };
        submit_spending(context, &self.tx.clone().accepting(self.to.gift), &self.amount, draft).await
    }
}

impl Refill {
    async fn run(self, context: &Context) -> Outcome {
        let (amount, contract) = (of_token(context, &self.amount, "usdm")?.value, contract(context).await?);
        let route = contract.route(&self.chain)?;
        let draft = Draft::of(vec![contract.refill(self.tx.sender(context)?.as_ref(), route, amount)?])
            .expecting(show::refill(context, route, amount)?)
            .with_receipt(|context: &Context, tx: &Included| {
                show_event_in::<RouteRefilled>(context, tx, "usdm")
            });
        submit(context, &self.tx, draft).await
    }
}

impl Stop {
    /// A domain needs no node, so a multisig can prepare a pause offline.
    async fn switch(&self, context: &Context) -> Result<Switch, Failure> {
        let (direction, chain): (fn(u32) -> Switch, _) = match self.switch.split_once(':') {
            Some(("out", chain)) => (Switch::Out, chain),
            Some(("home", chain)) => (Switch::Home, chain),
            _ => {
                return Err(Failure::usage(format!(
                    "{:?} is not a switch; expected out:CHAIN or home:CHAIN, like home:ethereum",
                    self.switch
                )));
            }
        };
        Ok(direction(match chain.parse() {
            Ok(domain) => domain,
            Err(_) => contract(context).await?.route(chain)?.terms.domain,
        }))
    }
}

async fn contract(context: &Context) -> Result<hyperlane::Hyperlane, Failure> {
    Ok(hyperlane::Hyperlane::query(context).await?)
}
