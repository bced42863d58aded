use std::path::Path;

use cosmwasm_std::{HexBinary, Timestamp, Uint128};
use cw20::Expiration;
use mars_client::Error;
use mars_client::chain::Included;
use mars_client::drop_list::DropList;
use mars_client::message;
use mars_client::moment::Moment;
use mars_types::events;
use mars_types::membership::{Boosts, Cw20HookMsg, DropResponse, ExecuteMsg, List, Price, QueryMsg, Switch};

use crate::args::tx::TxArgs;
use crate::args::tx::membership::{Membership, Spender, Token};
use crate::context::assets::of_token;
use crate::context::names::MEMBERSHIP;
use crate::context::{Context, ask};
use crate::failure::{Failure, Outcome};
use crate::input::json_message;
use crate::render::event::{show_event, show_event_in};
use crate::submit::payment::send_xms;
use crate::submit::{Draft, send_token, submit, submit_to_contract};

impl Membership {
    pub async fn run(self, context: &Context) -> Outcome {
        let switch = Switch::Mint;
        let (msg, tx) = match self {
            Self::Mint { drop, list, tx } => return mint(context, drop, list.as_deref(), &tx).await,
            Self::Forge { keep, burn, tx } => (ExecuteMsg::Forge { keep, burn }, tx),
            Self::Wear(Token { token, tx }) => (ExecuteMsg::Wear { token_id: token }, tx),
            Self::TakeOff(Token { token, tx }) => (ExecuteMsg::TakeOff { token_id: token }, tx),
            Self::Tell { account, tx } => (ExecuteMsg::Tell { account: context.address(&account)? }, tx),
            Self::Transfer { token, to, gift, tx } => {
                (ExecuteMsg::TransferNft { recipient: gift.holder(context, &to)?, token_id: token }, tx)
            }
            Self::Send { token, contract, msg, tx } => {
                let (contract, msg) = (context.address(&contract)?, json_message(&msg)?);
                let msg = msg.to_string().into_bytes().into();
                (ExecuteMsg::SendNft { contract, token_id: token, msg }, tx)
            }
            Self::Approve { token, spender: Spender { spender, expires, tx } } => {
                let (spender, expires) = (context.address(&spender)?, expiration(context, expires).await?);
                (ExecuteMsg::Approve { spender, token_id: token, expires }, tx)
            }
            Self::Revoke { token, spender, tx } => {
                (ExecuteMsg::Revoke { spender: context.address(&spender)?, token_id: token }, tx)
            }
            Self::ApproveAll(Spender { spender, expires, tx }) => {
                let (operator, expires) = (context.address(&spender)?, expiration(context, expires).await?);
                (ExecuteMsg::ApproveAll { operator, expires }, tx)
            }
            Self::RevokeAll { spender, tx } => {
                (ExecuteMsg::RevokeAll { operator: context.address(&spender)? }, tx)
            }
            Self::Burn(Token { token, tx }) => (ExecuteMsg::Burn { token_id: token }, tx),
            Self::ClaimReward { tokens, tx } => (ExecuteMsg::ClaimReward { token_ids: tokens }, tx),
            Self::EndReward { drop, tx } => (ExecuteMsg::EndReward { drop }, tx),
            Self::UpdateDrop { drop, supply, end, list, start, tx } => {
                let now = context.now().await?;
                let root = list.map(|list| root(drop, &list)).transpose()?;
                let list = root.zip(start).map(|(root, start)| List { root, start: start.after(now) });
                let end = end.map(|end| end.after(now));
                (ExecuteMsg::UpdateDrop { drop, supply, end, list, open: None }, tx)
            }
            Self::Reward { drop, each, until, tx } => {
                return reward(context, drop, &each, until, &tx).await;
            }
            Self::SetBoosts { boarding_pass, captain, item, tx } => {
                (ExecuteMsg::SetBoosts { boosts: Boosts { boarding_pass, captain, item } }, tx)
            }
            Self::SetListeners { listeners, tx } => {
                let listeners =
                    listeners.iter().map(|name| context.address(name)).collect::<Result<_, _>>()?;
                (ExecuteMsg::SetListeners { listeners }, tx)
            }
            Self::Pause(tx) => (ExecuteMsg::Pause { switch }, tx),
            Self::ConfirmPause(tx) => (ExecuteMsg::ConfirmPause { switch }, tx),
            Self::Unpause(tx) => (ExecuteMsg::Unpause { switch }, tx),
            Self::Roles(roles) => return roles.run(context, MEMBERSHIP).await,
        };
        submit_to_contract(context, &tx, MEMBERSHIP, &msg).await
    }
}

async fn expiration(context: &Context, moment: Option<Moment>) -> Result<Option<Expiration>, Failure> {
    let Some(moment) = moment else { return Ok(None) };
    let seconds = moment.after(context.now().await?);
    Ok(Some(Expiration::AtTime(Timestamp::from_seconds(seconds))))
}

/// Loads an allowlist, which must be for this drop.
fn load_list(drop: u32, file: &Path) -> Result<DropList, Failure> {
    let list = DropList::load(file)?;
    if list.drop != drop {
        return Err(Failure::usage(format!("{} is the allowlist for drop {}", file.display(), list.drop)));
    }
    Ok(list)
}

fn root(drop: u32, file: &Path) -> Result<HexBinary, Failure> {
    let root = HexBinary::from_hex(&load_list(drop, file)?.root);
    root.map_err(|error| Failure::config(format!("{}: root: {error}", file.display())))
}

async fn drop_of(context: &Context, drop: u32) -> Result<DropResponse, Failure> {
    ask(context, &context.chain()?, MEMBERSHIP, &QueryMsg::Drop { drop }).await
}

/// Mints a token at the drop's price: from the allowlist if one is given, otherwise from the public sale.
async fn mint(context: &Context, drop: u32, list: Option<&Path>, tx: &TxArgs) -> Outcome {
    let (mut proof, mut limit) = (None, None);
    if let Some(file) = list {
        let account = tx.sender(context)?.to_string();
        let found = load_list(drop, file)?.proof(&account);
        let missing = || Error::NotFound(format!("{account} is not in {}", file.display()));
        let (tokens, hashes) = found.ok_or_else(missing)?;
        limit = Some(tokens);
        proof = Some(hashes.iter().map(|hash| hash.to_vec().into()).collect());
    }
    let (price, network) = (drop_of(context, drop).await?.details.price, context.network()?);
    let contract = &network.contract(MEMBERSHIP)?.address;
    let currency = if matches!(price, Some(Price::Xms(_))) { "xms" } else { "usdm" };
    let message = match price {
        None => {
            let msg = ExecuteMsg::Mint { drop, proof, limit };
            message::execute(tx.sender(context)?.as_ref(), contract, &msg, vec![])?
        }
        Some(price) => {
            let token = &network.contract(currency)?.address;
            let hook = Cw20HookMsg::Mint { drop, proof, limit };
            send_token(context, tx, token, contract, price.amount(), &hook)?
        }
    };
    let receipt = Box::new(move |context: &Context, tx: &Included| {
        show_event_in::<events::Minted>(context, tx, currency)
    });
    submit(context, context.chain()?, tx, Draft { messages: vec![message], expected: None, receipt }).await
}

/// Sends the exact total reward for all tokens.
async fn reward(context: &Context, drop: u32, each: &str, until: Moment, tx: &TxArgs) -> Outcome {
    let (each, alive) = (of_token(context, each, "xms")?.value, drop_of(context, drop).await?.alive);
    let until = until.after(context.now().await?);
    let amount = format!("{}uxms", each.saturating_mul(Uint128::from(alive)));
    let receipt = Box::new(show_event::<events::TokenReward>);
    send_xms(context, tx, MEMBERSHIP, &amount, &Cw20HookMsg::Reward { drop, each, until }, receipt).await
}
