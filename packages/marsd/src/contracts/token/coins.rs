//! Converts between the tokens and the coins of USDM and XMS on request.

use mars_client::coins::Pair;
use mars_client::network::Asset;
use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::tx::message;
use mars_types::events;
use mars_types::token::{CoinsResponse, ExecuteMsg, QueryMsg};

use super::tx::Coins;
use crate::context::Context;
use crate::context::assets::token_of;
use crate::failure::{Failure, Outcome};
use crate::receipt::event::show_moved;
use crate::submit::flags::TxArgs;
use crate::submit::{Draft, Receipt, submit};

impl Coins {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Lock { amount, recipient, gift, tx } => {
                let (asset, amount) = match amount.trim().starts_with(char::is_alphabetic) {
                    true => (context.asset(&amount)?, None),
                    false => context.amount(&amount).map(|amount| (amount.asset, Some(amount.value)))?,
                };
                let recipient = recipient.map(|account| context.address(&account)).transpose()?;

                let (token, msg) = (pair(context, &asset)?.token, ExecuteMsg::ToCoins { amount, recipient });
                call(
                    context,
                    &tx.accepting(gift),
                    token,
                    &msg,
                    vec![],
                    Box::new(show_moved::<events::ToCoins>),
                )
                .await
            }
            Self::Unlock { amount, tx } => {
                let amount = context.amount(&amount)?;
                let (pair, receipt) =
                    (pair(context, &amount.asset)?, Box::new(show_moved::<events::FromCoins>));
                call(
                    context,
                    &tx,
                    pair.token,
                    &ExecuteMsg::FromCoins {},
                    vec![pair.coin(amount.value)],
                    receipt,
                )
                .await
            }
            Self::TopUp { account, token, tx } => {
                let token = pair(context, &context.asset(&token)?)?.token;
                let msg = ExecuteMsg::TopUp { account: context.address(&account)? };
                call(context, &tx, token, &msg, vec![], Box::new(show_moved::<events::ToCoins>)).await
            }
            Self::BurnLost { token, tx } => {
                let token = pair(context, &context.asset(&token)?)?.token;
                let receipt = Box::new(show_moved::<events::LostBurned>);
                call(context, &tx, token, &ExecuteMsg::BurnLost {}, vec![], receipt).await
            }
            Self::Open { unissued, max_locked, tx } => open(context, &tx, &unissued, &max_locked).await,
        }
    }
}

async fn open(context: &Context, tx: &TxArgs, unissued: &str, max_locked: &str) -> Outcome {
    let (unissued, max_locked) = (context.amount(unissued)?, context.amount(max_locked)?);
    let symbol = &unissued.asset.symbol;
    if max_locked.asset != unissued.asset {
        return Err(Failure::usage(format!("--max-locked is {max_locked}, expected {symbol}")));
    }
    let (_, token) = token_of(context, symbol)?;
    let CoinsResponse { denom, .. } = context.ask_at(&token, &QueryMsg::Coins {}).await?;
    let denom = denom
        .ok_or_else(|| Failure::usage(format!("{symbol} has no coin; a migration must set its denom")))?;
    let funds = vec![Coin { denom, amount: unissued.value.to_string() }];
    let msg = ExecuteMsg::OpenCoins { max_locked: max_locked.value };
    call(context, tx, &token, &msg, funds, Box::new(show_moved::<events::CoinsOpened>)).await
}

fn pair<'a>(context: &'a Context, asset: &Asset) -> Result<Pair<'a>, Failure> {
    context.coins().pair(&asset.into()).ok_or_else(|| {
        Failure::usage(format!(
            "{} has no bank coin: it is missing from mars.coins in the network file",
            asset.symbol
        ))
    })
}

async fn call(
    context: &Context,
    tx: &TxArgs,
    token: &str,
    msg: &ExecuteMsg,
    funds: Vec<Coin>,
    receipt: Receipt,
) -> Outcome {
    let messages = vec![message::execute(tx.sender(context)?.as_ref(), token, msg, funds)?];
    submit(context, tx, Draft::of(messages).with_receipt(receipt)).await
}
