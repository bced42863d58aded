use clap::builder::ArgPredicate;
use clap::{Arg, Args, Subcommand};
use cosmwasm_std::Uint128;
use mars_client::Any;
use mars_client::coins::Lookup;
use mars_client::network::amount::Amount;
use mars_client::recipient::Role;
use mars_client::tx::message;
use mars_format::figures::length;
use mars_inspect::describe::payouts::{Payout, Summary};
use mars_types::token::ExecuteMsg;
use serde_json::json;

use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::submit::flags::TxArgs;
use crate::submit::max::submit_spending;
use crate::submit::payroll::{MAX_PAYMENTS, require_room};
use crate::submit::terms::{Gift, NamedGifts};
use crate::submit::{Draft, coin, submit};

#[derive(Debug, Subcommand)]
pub enum Bank {
    /// Send coins to an account
    Send(Send),
    /// Send the same coins to several accounts; for different amounts, see marsd tx payroll
    MultiSend(MultiSend),
}

/// Clap cannot leave out the first of three arguments, so with a sender each of these holds the one before it.
#[derive(Debug, Args)]
#[command(override_usage = "marsd tx bank send [OPTIONS] [FROM] <TO> <AMOUNT>")]
#[command(mut_arg("from", |from| optional_with(from, "last")))]
pub struct Send {
    /// Account: an address, a key name or a contract name; before it, you can name the sender instead of --from
    to: String,
    /// Amounts separated by commas, like 5MARS,10USDC; maxUSDC on its own sends your whole balance minus the
    /// fee
    amount: String,
    #[arg(hide = true)]
    last: Option<String>,
    #[command(flatten)]
    gift: Gift,
    #[command(flatten)]
    tx: TxArgs,
}

#[derive(Debug, Args)]
#[command(override_usage = "marsd tx bank multi-send [OPTIONS] <FROM> <TO> <TO>... <AMOUNT>")]
#[command(mut_arg("from", |from| optional_with(from, "account")))]
pub struct MultiSend {
    /// The sender, two or more recipients, and the amounts that each gets, like 5MARS,10USDC
    #[arg(required = true, value_name = "FROM TO TO AMOUNT")]
    account: Vec<String>,
    /// Divide the amounts equally among the recipients; the sender keeps a remainder
    #[arg(long)]
    split: bool,
    #[command(flatten)]
    gifts: NamedGifts,
    #[command(flatten)]
    tx: TxArgs,
}

/// Lets `--from` be empty if this other argument is present.
fn optional_with(from: Arg, other: &'static str) -> Arg {
    from.required(false).required_unless_present(other).default_value_if(other, ArgPredicate::IsPresent, "")
}

impl Bank {
    /// The sender, who may be the first argument, and the arguments after it.
    pub fn parts(&self, context: &Context) -> Result<(TxArgs, Vec<&str>), Failure> {
        match self {
            Self::Send(send) => send.parts(context).map(|(tx, rest)| (tx, rest.into())),
            Self::MultiSend(MultiSend { account, tx, .. }) => {
                let mut words = account.iter().map(String::as_str);
                Ok((signed_by(context, tx, words.next().unwrap_or_default())?, words.collect()))
            }
        }
    }

    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Send(send) => send.run(context).await,
            Self::MultiSend(send) => send.run(context).await,
        }
    }
}

impl Send {
    fn parts(&self, context: &Context) -> Result<(TxArgs, [&str; 2]), Failure> {
        Ok(match &self.last {
            Some(amounts) => (signed_by(context, &self.tx, &self.to)?, [&self.amount, amounts]),
            None => (self.tx.clone(), [&self.to, &self.amount]),
        })
    }

    async fn run(self, context: &Context) -> Outcome {
        let (tx, [to, amounts]) = self.parts(context)?;
        let draft = async |amounts: &str| {
            let (from, to) = (tx.sender(context)?, context.address(to)?);
            Ok(Draft::of(sends(context, from.as_ref(), &to, &context.amounts(amounts)?)?))
        };
        submit_spending(context, &tx.clone().accepting(self.gift), amounts, draft).await
    }
}

impl MultiSend {
    /// Each recipient gets a message of its own, which grants, exchanges and every wallet understand.
    async fn run(self, context: &Context) -> Outcome {
        let (sender, recipients, amounts) = match self.account.as_slice() {
            [sender, recipients @ .., amounts] if recipients.len() > 1 => (sender, recipients, amounts),
            _ => return Err(Failure::usage("expected the sender, two or more recipients and an amount")),
        };
        require_room(context, recipients.len(), MAX_PAYMENTS, "a transaction")?;
        let tx = signed_by(context, &self.tx, sender)?;
        let (from, lookup, mut amounts) = (tx.sender(context)?, tx.flags.lookup(), context.amounts(amounts)?);
        for amount in amounts.iter_mut().filter(|_| self.split) {
            let share = amount.value.checked_div(length(recipients.len()).into()).unwrap_or_default();
            if share == Uint128::zero() {
                return Err(Failure::usage(format!(
                    "{amount} cannot be split among {} recipients",
                    recipients.len()
                )));
            }
            amount.value = share;
        }
        let recipients: Vec<_> =
            recipients.iter().map(|name| context.address(name)).collect::<Result<_, _>>()?;
        let numbered =
            (1u64..).zip(&recipients).map(|(number, to)| (format!("recipient {number}"), to.as_str()));
        self.gifts.check(context, lookup, Role::Payee, &numbered.collect::<Vec<_>>()).await?;
        let (mut messages, mut payouts) = (vec![], vec![]);
        for to in recipients {
            messages.extend(sends(context, from.as_ref(), &to, &amounts)?);
            let payout =
                |it: &Amount| Payout { account: to.clone(), asset: (&it.asset).into(), amount: it.value };
            payouts.extend(amounts.iter().map(payout));
        }
        let summary = match lookup {
            Lookup::Nothing => Summary::of(&payouts),
            _ => Summary::with_new_accounts(context, &payouts).await?,
        };
        let shown =
            move |context: &Context| Some(Output::new(json!(summary), summary.text(context).trim_end()));
        let expected = shown(context);
        let receipt = Box::new(move |context: &Context, _: &_| shown(context));
        submit(
            context,
            &tx.accepting(self.gifts.resolve(context)?),
            Draft::of(messages).expecting(expected).with_receipt(receipt),
        )
        .await
    }
}

/// An argument names the sender. That replaces `MARSD_FROM`, but must agree with `--from`: someone who gives both
/// may take the argument for a recipient.
fn signed_by(context: &Context, tx: &TxArgs, sender: &str) -> Result<TxArgs, Failure> {
    let is_flag = std::env::args_os().any(|it| it.as_encoded_bytes().starts_with(b"--from"));
    if is_flag && context.address(&tx.from)? != context.address(sender)? {
        return Err(Failure::usage(format!(
            "the first argument, {sender:?}, is the sender, but --from says {:?}; name the sender once",
            tx.from
        )));
    }
    Ok(TxArgs { from: sender.into(), ..tx.clone() })
}

fn sends(context: &Context, from: &str, to: &str, amounts: &[Amount]) -> Result<Vec<Any>, Failure> {
    let (mut coins, mut messages) = (Vec::new(), Vec::new());
    for amount in amounts {
        let coin = coin(context, amount)?;
        match amount.asset.cw20_address() {
            // The protocol's contracts count only their tokens.
            Some(token) if context.name(to) != to => {
                let transfer = ExecuteMsg::Transfer { recipient: to.into(), amount: amount.value };
                messages.push(message::execute(from, token, &transfer, vec![])?);
            }
            _ => coins.push(coin),
        }
    }
    if !coins.is_empty() {
        messages.push(message::bank_send(from, to, coins));
    }
    Ok(messages)
}
