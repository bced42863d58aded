use clap::{Args, Subcommand};
use cosmwasm_std::{Timestamp, Uint128};
use cw20::{Cw20ExecuteMsg, Expiration};
use mars_client::io::moment::Moment;
use mars_client::network::amount::Amount;
use mars_client::tx::message;

use crate::context::Context;
use crate::context::assets::token_of;
use crate::failure::{Failure, Outcome};
use crate::input::json_message;
use crate::submit::flags::TxArgs;
use crate::submit::max::submit_spending;
use crate::submit::terms::Gift;
use crate::submit::{Draft, submit};

#[derive(Debug, Subcommand)]
pub enum Token {
    /// Send cw20 tokens to an account, or to a contract together with a message
    Send {
        /// Account: an address, a key name or a contract name
        to: String,
        /// Message for the receiving contract, JSON
        #[arg(long, value_name = "JSON")]
        msg: Option<String>,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tokens: Tokens,
    },
    /// Burn cw20 tokens
    Burn(Tokens),
    /// Increase a spender's allowance
    IncreaseAllowance(Allowance),
    /// Decrease a spender's allowance, stopping at zero
    DecreaseAllowance(Allowance),
    #[command(flatten)]
    Coins(Coins),
}

#[derive(Debug, Subcommand)]
pub enum Coins {
    /// Convert your USDM or XMS tokens to bank coins; other commands convert automatically
    #[command(name = "to-coins")]
    Lock {
        /// Like 5USDM, or USDM for all
        amount: String,
        /// Account that receives the coins [default: the sender]
        #[arg(long, value_name = "ACCOUNT")]
        recipient: Option<String>,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Convert your USDM or XMS coins to cw20 tokens
    #[command(name = "from-coins")]
    Unlock {
        /// Amount, like 5USDM
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Convert enough of an account's tokens to give it one whole coin for fees
    TopUp {
        /// Account: an address or a key name
        account: String,
        /// USDM or XMS
        #[arg(default_value = "USDM")]
        token: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Burn the tokens that backed slashed or burned coins
    BurnLost {
        /// USDM or XMS
        token: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Enable conversion between a token and its coin, as marsd deploy does
    #[command(name = "open-coins")]
    Open {
        /// Unissued coins to hand over, like 998500000XMS; you receive no tokens for them
        unissued: String,
        /// Maximum amount of your tokens to lock or burn to account for all other coins, like 1500000XMS
        #[arg(long, value_name = "AMOUNT")]
        max_locked: String,
        #[command(flatten)]
        tx: TxArgs,
    },
}

#[derive(Debug, Args)]
pub struct Tokens {
    /// Amount of one token, like 1.5USDM; maxUSDM is your whole balance minus the fee
    pub amount: String,
    /// Spend this account's tokens, using your allowance [default: your own]
    #[arg(long, value_name = "ACCOUNT")]
    pub owner: Option<String>,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct Allowance {
    /// Account: an address, a key name or a contract name
    pub spender: String,
    /// An amount of one token, like 1.5USDM
    pub amount: String,
    /// When the whole allowance expires: a duration from now, or a Unix timestamp [default: unchanged, even if it has passed; a new allowance never expires]
    #[arg(long, value_name = "TIME")]
    pub expires: Option<Moment>,
    #[command(flatten)]
    pub tx: TxArgs,
}

impl Token {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Send { to, msg, gift, tokens } => {
                let (to, tokens) =
                    (context.address(&to)?, Tokens { tx: tokens.tx.accepting(gift), ..tokens });
                tokens
                    .submit(context, async |amount| {
                        tokens.send(context, to.clone(), amount, msg.as_deref()).await
                    })
                    .await
            }
            Self::Burn(tokens) => tokens.submit(context, async |amount| tokens.burn(context, amount)).await,
            Self::Coins(coins) => coins.run(context).await,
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
    async fn submit(
        &self,
        context: &Context,
        draft: impl AsyncFn(&str) -> Result<Draft, Failure>,
    ) -> Outcome {
        match self.owner {
            None => submit_spending(context, &self.tx, &self.amount, draft).await,
            Some(_) => submit(context, &self.tx, draft(&self.amount).await?).await,
        }
    }

    fn owner(&self, context: &Context) -> Result<Option<String>, Failure> {
        self.owner.as_deref().map(|owner| context.address(owner)).transpose()
    }

    async fn send(
        &self,
        context: &Context,
        to: String,
        amount: &str,
        msg: Option<&str>,
    ) -> Result<Draft, Failure> {
        let msg = msg.map(json_message).transpose()?.map(|msg| msg.to_string().into_bytes().into());
        let (owner, amount, coins) = (self.owner(context)?, context.amount(amount)?, context.coins());
        // A grant to execute the token does not cover a bank send.
        let is_payment = owner.is_none() && msg.is_none() && self.tx.on_behalf_of.is_none();
        if let Some(pair) = coins.pair(&(&amount.asset).into()).filter(|_| is_payment)
            && coins.converts_for(context.chain(), &to, self.tx.flags.lookup()).await?
        {
            let send =
                message::bank_send(self.tx.sender(context)?.as_ref(), &to, vec![pair.coin(amount.value)]);
            return Ok(Draft::of(vec![send]));
        }
        call(context, &self.tx, &amount, |amount| match (owner, msg) {
            (None, None) => Cw20ExecuteMsg::Transfer { recipient: to, amount },
            (None, Some(msg)) => Cw20ExecuteMsg::Send { contract: to, amount, msg },
            (Some(owner), None) => Cw20ExecuteMsg::TransferFrom { owner, recipient: to, amount },
            (Some(owner), Some(msg)) => Cw20ExecuteMsg::SendFrom { owner, contract: to, amount, msg },
        })
    }

    fn burn(&self, context: &Context, amount: &str) -> Result<Draft, Failure> {
        let owner = self.owner(context)?;
        call(context, &self.tx, &context.amount(amount)?, |amount| match owner {
            None => Cw20ExecuteMsg::Burn { amount },
            Some(owner) => Cw20ExecuteMsg::BurnFrom { owner, amount },
        })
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
                let seconds = context.time(moment).await?;
                Some(Expiration::AtTime(Timestamp::from_seconds(seconds)))
            }
            None => None,
        };
        let (amount, coins) = (context.amount(&self.amount)?, context.coins());
        let draft = call(context, &self.tx, &amount, |amount| msg(spender, amount, expires))?;
        if coins.pair(&(&amount.asset).into()).is_some()
            && coins
                .converts_for(context.chain(), self.tx.sender(context)?.as_ref(), self.tx.flags.lookup())
                .await?
        {
            context.say("an allowance covers only cw20 tokens, and this account holds coins; see marsd tx token from-coins");
        }
        submit(context, &self.tx, draft).await
    }
}

/// A message for the token contract of `amount`.
fn call(
    context: &Context,
    tx: &TxArgs,
    amount: &Amount,
    msg: impl FnOnce(Uint128) -> Cw20ExecuteMsg,
) -> Result<Draft, Failure> {
    let (_, token) = token_of(context, &amount.asset.symbol)?;
    Ok(Draft::of(vec![message::execute(tx.sender(context)?.as_ref(), &token, &msg(amount.value), vec![])?]))
}
