use clap::{Args, Subcommand};
use mars_client::tx::message;
use mars_types::token::ExecuteMsg;

use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::submit::flags::TxArgs;
use crate::submit::max::submit_spending;
use crate::submit::terms::Gift;
use crate::submit::{Draft, coin};

#[derive(Debug, Subcommand)]
pub enum Bank {
    /// Send coins to an account
    Send(Send),
}

#[derive(Debug, Args)]
pub struct Send {
    /// Account: an address, a key name or a contract name
    pub to: String,
    /// Amounts separated by commas, like 5MARS,10USDC; maxUSDC on its own sends your whole balance minus the
    /// fee
    pub amount: String,
    #[command(flatten)]
    pub gift: Gift,
    #[command(flatten)]
    pub tx: TxArgs,
}

impl Bank {
    pub async fn run(self, context: &Context) -> Outcome {
        let Self::Send(send) = self;
        submit_spending(context, &send.tx, &send.amount, async |amounts| send.draft(context, amounts).await)
            .await
    }
}

impl Send {
    async fn draft(&self, context: &Context, amounts: &str) -> Result<Draft, Failure> {
        let (from, to) = (self.tx.sender(context)?, context.address(&self.to)?);
        self.gift.transfer(context, &self.tx.flags, &to, amounts).await?;
        let (mut coins, mut messages) = (Vec::new(), Vec::new());
        for amount in context.amounts(amounts)? {
            let coin = coin(context, &amount)?;
            match amount.asset.cw20_address() {
                // The protocol's contracts count only their tokens.
                Some(token) if context.name(&to) != to => {
                    let transfer = ExecuteMsg::Transfer { recipient: to.clone(), amount: amount.value };
                    messages.push(message::execute(from.as_ref(), token, &transfer, vec![])?);
                }
                _ => coins.push(coin),
            }
        }
        if !coins.is_empty() {
            messages.push(message::bank_send(from.as_ref(), &to, coins));
        }
        Ok(Draft::of(messages))
    }
}
