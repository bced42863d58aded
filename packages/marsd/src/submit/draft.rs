//! A transaction to submit.

use mars_client::Any;
use mars_client::chain::Included;
use mars_client::network::amount::Amount;
use mars_client::plan::{Notice, Plan, Planned};
use mars_client::tx::message;
use serde::Serialize;

use super::flags::TxArgs;
use crate::context::Context;
use crate::failure::Failure;
use crate::output::Output;
use crate::receipt::pauses::switched;

/// Reads what a transaction did once it is in a block. In JSON it is called `receipt`.
pub type Receipt = Box<dyn Fn(&Context, &Included) -> Option<Output>>;

pub struct Draft {
    pub(super) messages: Vec<Any>,
    pub(super) notices: Vec<Notice>,
    /// The result of the contract's simulation.
    pub(super) expected: Option<Output>,
    pub(super) receipt: Receipt,
}

impl Draft {
    pub fn of(messages: Vec<Any>) -> Self {
        Self {
            messages,
            notices: vec![],
            expected: None,
            receipt: Box::new(|_: &Context, _: &Included| None),
        }
    }

    /// A message without funds to a contract of the protocol. If it pauses or unpauses something, the receipt says so.
    pub fn call(
        context: &Context,
        tx: &TxArgs,
        contract: &str,
        msg: &impl Serialize,
    ) -> Result<Self, Failure> {
        let message =
            message::execute(tx.sender(context)?.as_ref(), context.contract(contract)?, msg, vec![])?;
        let name = contract.to_string();
        Ok(Self::of(vec![message])
            .with_receipt(move |context: &Context, tx: &Included| switched(context, &name, tx)))
    }

    /// Pays a contract of the protocol, whose message for coins is the same as its hook for tokens.
    pub fn pay(
        context: &Context,
        tx: &TxArgs,
        contract: &str,
        amount: &Amount,
        msg: &impl Serialize,
    ) -> Result<Self, Failure> {
        let (sender, asset) = (tx.sender(context)?, (&amount.asset).into());
        Ok(Self::of(vec![message::pay(
            sender.as_ref(),
            context.contract(contract)?,
            &asset,
            amount.value,
            msg,
        )?]))
    }

    /// The draft of an action's plan, and the result that the plan expects.
    pub fn planned<T>(context: &Context, planned: Planned<T>) -> Result<(Self, T), Failure> {
        let Plan { messages, expected, notices, .. } =
            planned.map_err(|declined| context.declined(declined))?;
        Ok((Self { notices, ..Self::of(messages) }, expected))
    }

    pub fn expecting(self, expected: impl Into<Option<Output>>) -> Self {
        Self { expected: expected.into(), ..self }
    }

    pub fn with_receipt(self, receipt: impl Fn(&Context, &Included) -> Option<Output> + 'static) -> Self {
        Self { receipt: Box::new(receipt), ..self }
    }
}
