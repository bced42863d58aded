//! What an action returns: a [`Plan`], or the reason why it [declined](Declined). An action reads the chain and applies
//! the client's rules. It never signs, sends or prints.

mod notice;
mod reason;

use cosmwasm_std::Uint128;
use mars_types::{AssetUnchecked, Refusal, Simulation};
use serde::Serialize;

pub use self::notice::{Level, Notice};
pub use self::reason::{Advice, Reason};
use crate::chain::Chain;
use crate::recipient::{self, Check};
use crate::tx::message;
use crate::{Any, Error, Mars, Result};

/// The result of every action.
pub type Planned<T> = Result<Plan<T>, Declined>;

/// What to sign, what should come of it, and what the user should know first.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Plan<T> {
    /// Pass them through [`Coins::prepare`](crate::coins::Coins::prepare). A quote has none.
    pub messages: Vec<Any>,
    pub expected: T,
    pub notices: Vec<Notice>,
}

/// An action that made no plan.
#[derive(Debug, thiserror::Error)]
#[error("{reason}")]
#[non_exhaustive]
pub struct Declined {
    pub reason: Box<Reason>,
    /// What the action had found by then, which often explains the reason.
    pub notices: Vec<Notice>,
}

impl From<Reason> for Declined {
    fn from(reason: Reason) -> Self {
        Self { reason: Box::new(reason), notices: vec![] }
    }
}

impl From<Error> for Declined {
    fn from(error: Error) -> Self {
        Reason::Failed(error).into()
    }
}

/// The account that acts.
#[derive(Debug, Clone)]
pub struct Sender {
    pub address: String,
    /// False if the transaction gets a fixed gas limit and no simulation. Actions then leave out the queries that they
    /// can do without.
    pub simulates: bool,
}

impl Sender {
    pub fn new(address: &str) -> Self {
        Self { address: address.into(), simulates: true }
    }
}

/// Collects a plan while an action runs.
pub(crate) struct Planner<'a> {
    pub mars: &'a Mars,
    pub sender: String,
    pub messages: Vec<Any>,
    pub notices: Vec<Notice>,
}

impl<'a> Planner<'a> {
    pub fn new(mars: &'a Mars, sender: &str) -> Self {
        Self { mars, sender: sender.into(), messages: vec![], notices: vec![] }
    }

    /// For a quote, which has no sender here.
    pub fn quoting(mars: &'a Mars) -> Self {
        Self::new(mars, "")
    }

    /// Adds a message to the contract with this name.
    pub fn call(&mut self, contract: &str, msg: &impl Serialize) -> Result<()> {
        self.messages.push(message::execute(&self.sender, self.mars.contract(contract)?, msg, vec![])?);
        Ok(())
    }

    /// Like [`Planner::call`], with a payment.
    pub fn pay(
        &mut self,
        contract: &str,
        asset: &AssetUnchecked,
        amount: Uint128,
        msg: &impl Serialize,
    ) -> Result<()> {
        self.messages.push(message::pay(&self.sender, self.mars.contract(contract)?, asset, amount, msg)?);
        Ok(())
    }

    pub fn notice(&mut self, notice: Notice) {
        self.notices.push(notice);
    }

    pub fn decline(&mut self, reason: Reason) -> Declined {
        Declined { reason: Box::new(reason), notices: std::mem::take(&mut self.notices) }
    }

    /// Declines because the contract would refuse.
    pub fn refuse(&mut self, refusal: Refusal, advice: Option<Advice>) -> Declined {
        self.decline(Reason::Refused { refusal, advice })
    }

    /// The receipt of a simulation, unless the contract would refuse.
    pub fn receipt<R>(&mut self, simulation: Simulation<R>) -> Result<R, Declined> {
        simulation.result().map_err(|refusal| self.refuse(refusal, None))
    }

    /// Like [`Planner::finish`], for messages that may name a recipient. Without a `chain`, none is looked up.
    pub async fn finish_checked<T>(mut self, expected: T, gift: bool, chain: Option<&Chain>) -> Planned<T> {
        let network = self.mars.network();
        let recipients = recipient::in_messages(network, &self.messages);
        match Check::new(network).on(chain).accepting(gift).require_safe(&recipients).await {
            Ok(_) => Ok(self.finish(expected)),
            Err(error) => Err(self.decline(Reason::Failed(error))),
        }
    }

    pub fn finish<T>(self, expected: T) -> Plan<T> {
        Plan { messages: self.messages, expected, notices: self.notices }
    }
}
