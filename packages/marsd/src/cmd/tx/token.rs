use cosmwasm_std::{Timestamp, Uint128};
use cw20::{Cw20ExecuteMsg, Expiration};
use mars_client::message;

use crate::args::tx::TxArgs;
use crate::args::tx::token::{Allowance, Token, Tokens};
use crate::context::Context;
use crate::context::assets::token_of;
use crate::failure::Outcome;
use crate::gifts::assert_not_lost;
use crate::input::json_message;
use crate::submit::{Draft, submit};

impl Token {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Send { to, msg, gift, tokens } => {
                let to = context.address(&to)?;
                assert_not_lost(context, &to, &tokens.amount, gift || msg.is_some(), "--gift")?;
                let msg = msg.map(|text| json_message(&text)).transpose()?;
                let msg = msg.map(|msg| msg.to_string().into_bytes().into());
                tokens
                    .spend(context, |owner, amount| match (owner, msg) {
                        (None, None) => Cw20ExecuteMsg::Transfer { recipient: to, amount },
                        (None, Some(msg)) => Cw20ExecuteMsg::Send { contract: to, amount, msg },
                        (Some(owner), None) => Cw20ExecuteMsg::TransferFrom { owner, recipient: to, amount },
                        (Some(owner), Some(msg)) => {
                            Cw20ExecuteMsg::SendFrom { owner, contract: to, amount, msg }
                        }
                    })
                    .await
            }
            Self::Burn(tokens) => {
                let burn = |owner, amount| match owner {
                    None => Cw20ExecuteMsg::Burn { amount },
                    Some(owner) => Cw20ExecuteMsg::BurnFrom { owner, amount },
                };
                tokens.spend(context, burn).await
            }
            Self::IncreaseAllowance(allowance) => {
                let increase =
                    |spender, amount, expires| Cw20ExecuteMsg::IncreaseAllowance { spender, amount, expires };
                allowance.change(context, increase).await
            }
            Self::DecreaseAllowance(allowance) => {
                let decrease =
                    |spender, amount, expires| Cw20ExecuteMsg::DecreaseAllowance { spender, amount, expires };
                allowance.change(context, decrease).await
            }
        }
    }
}

impl Tokens {
    /// Sends the message built by `msg`, which gets the tokens' owner if that is not the sender.
    async fn spend(
        self,
        context: &Context,
        msg: impl FnOnce(Option<String>, Uint128) -> Cw20ExecuteMsg,
    ) -> Outcome {
        let owner = self.owner.map(|owner| context.address(&owner)).transpose()?;
        execute(context, &self.tx, &self.amount, |amount| msg(owner, amount)).await
    }
}

impl Allowance {
    async fn change(
        self,
        context: &Context,
        msg: impl FnOnce(String, Uint128, Option<Expiration>) -> Cw20ExecuteMsg,
    ) -> Outcome {
        let spender = context.address(&self.spender)?;
        let expires = match self.expires {
            Some(moment) => {
                let seconds = moment.after(context.now().await?);
                Some(Expiration::AtTime(Timestamp::from_seconds(seconds)))
            }
            None => None,
        };
        execute(context, &self.tx, &self.amount, |amount| msg(spender, amount, expires)).await
    }
}

/// Executes a message on the token contract of `amount`.
async fn execute(
    context: &Context,
    tx: &TxArgs,
    amount: &str,
    msg: impl FnOnce(Uint128) -> Cw20ExecuteMsg,
) -> Outcome {
    let amount = context.amount(amount)?;
    let (_, token) = token_of(context, &amount.asset.symbol)?;
    let sender = tx.sender(context)?;
    let execute = message::execute(sender.as_ref(), &token, &msg(amount.value), vec![])?;
    submit(context, context.chain()?, tx, Draft::of(vec![execute])).await
}
