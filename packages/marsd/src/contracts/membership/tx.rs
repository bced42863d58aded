use std::path::{Path, PathBuf};

use clap::{Args, Subcommand};
use cosmwasm_std::{HexBinary, Timestamp, Uint128};
use cw20::Expiration;
use mars_client::Error;
use mars_client::chain::Included;
use mars_client::io::moment::Moment;
use mars_client::network::names::MEMBERSHIP;
use mars_client::protocol::drop_list::DropList;
use mars_client::tx::message;
use mars_types::events;
use mars_types::membership::{Boosts, Cw20HookMsg, DropResponse, ExecuteMsg, List, Price, Switch};

use crate::context::Context;
use crate::context::assets::of_token;
use crate::contracts::standard::roles::Roles;
use crate::failure::{Failure, Outcome};
use crate::input::json_message;
use crate::receipt::event::{show_event, show_event_in};
use crate::submit::flags::TxArgs;
use crate::submit::payment::send_xms;
use crate::submit::terms::Gift;
use crate::submit::{Draft, send_token, submit, submit_to_contract};

#[derive(Debug, Subcommand)]
pub enum Membership {
    /// Mint a token from a drop, paying the mint price
    Mint {
        /// Drop id
        drop: u32,
        /// Allowlist file from marsd drop build, to mint before the public sale
        #[arg(long, value_name = "FILE")]
        list: Option<PathBuf>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Level up an item by burning another of the same drop and level
    Forge {
        /// Token id to level up
        keep: String,
        /// Token id to burn
        burn: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Wear a token to boost your staking rewards
    Wear(Token),
    /// Take a token off, so that it can be transferred
    TakeOff(Token),
    /// Apply the current boosts to an account's worn tokens, and notify the reward contracts
    #[command(visible_alias = "notify")]
    Tell {
        /// Account: an address, a key name or a contract name
        account: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Transfer a token
    Transfer {
        /// Token id
        token: String,
        /// Account: an address, a key name or a contract name
        to: String,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Transfer a token to a contract, together with a message
    Send {
        /// Token id
        token: String,
        /// Contract: an address or a contract name
        contract: String,
        /// Message, as JSON
        msg: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Let another account transfer a token
    Approve {
        /// Token id
        token: String,
        #[command(flatten)]
        spender: Spender,
    },
    /// Revoke an approval for one token
    Revoke {
        /// Token id
        token: String,
        /// Account: an address, a key name or a contract name
        spender: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Let another account transfer all your tokens
    ApproveAll(Spender),
    /// Revoke an approval for all your tokens
    RevokeAll {
        /// Account: an address, a key name or a contract name
        spender: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Burn a token
    Burn(Token),
    /// Claim the XMS rewards for your tokens
    ClaimReward {
        /// Token ids
        #[arg(required = true)]
        tokens: Vec<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Send a drop's expired, unclaimed rewards to the fee collector
    EndReward {
        /// Drop id
        drop: u32,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: update a drop; its allowlist can change only until the first token is minted
    UpdateDrop {
        /// Drop id
        drop: u32,
        /// Lower the supply to this many tokens
        #[arg(long, value_name = "N")]
        supply: Option<u32>,
        /// An earlier end time: a duration from now, or a Unix timestamp
        #[arg(long, value_name = "TIME")]
        end: Option<Moment>,
        /// Allowlist file from marsd drop build
        #[arg(long, value_name = "FILE", requires = "start")]
        list: Option<PathBuf>,
        /// When allowlist minting starts
        #[arg(long, value_name = "TIME", requires = "list")]
        start: Option<Moment>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: fund an XMS reward for a drop's token holders
    Reward {
        /// Drop id
        drop: u32,
        /// Reward per token, like 5XMS
        each: String,
        /// Claim deadline: a duration from now, or a Unix timestamp
        #[arg(long, value_name = "TIME", default_value = "90d")]
        until: Moment,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the boost of each token class, in basis points; use the notify command to update tokens that
    /// are already worn
    SetBoosts {
        /// Boost for a Boarding Pass
        #[arg(long, value_name = "BP")]
        boarding_pass: u16,
        /// Boost for a Captain
        #[arg(long, value_name = "BP")]
        captain: u16,
        /// Boost per item level
        #[arg(long, value_name = "BP")]
        item: u16,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the contracts that are notified of boost changes
    SetListeners {
        /// Contracts: addresses or contract names
        listeners: Vec<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner or guardian: pause minting
    Pause(TxArgs),
    /// Owner: extend a guardian's pause until the owner lifts it
    ConfirmPause(TxArgs),
    /// Owner or guardian: lift a pause; when the guardian does, it ends an hour later
    Unpause(TxArgs),
    #[command(flatten)]
    Roles(Roles),
}

#[derive(Debug, Args)]
pub struct Spender {
    /// Account: an address, a key name or a contract name
    pub spender: String,
    /// When the approval expires: a duration from now, or a Unix timestamp [default: never]
    #[arg(long, value_name = "TIME")]
    pub expires: Option<Moment>,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct Token {
    /// Token id
    pub token: String,
    #[command(flatten)]
    pub tx: TxArgs,
}

impl Membership {
    pub async fn run(self, context: &Context) -> Outcome {
        let switch = Switch::Mint;
        let (msg, tx) = match self {
            Self::Mint { drop, list, tx } => return mint(context, drop, list.as_deref(), &tx).await,
            Self::Forge { keep, burn, tx } => (ExecuteMsg::Forge { keep, burn }, tx),
            Self::Wear(Token { token, tx }) => (ExecuteMsg::Wear { token_id: token }, tx),
            Self::TakeOff(Token { token, tx }) => (ExecuteMsg::TakeOff { token_id: token }, tx),
            Self::Tell { account, tx } => (ExecuteMsg::Tell { account: context.address(&account)? }, tx),
            Self::Transfer { token, to, gift, tx } => (
                ExecuteMsg::TransferNft { recipient: context.address(&to)?, token_id: token },
                tx.accepting(gift),
            ),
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
    let seconds = context.time(moment).await?;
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

pub(super) async fn drop_of(context: &Context, drop: u32) -> Result<DropResponse, Failure> {
    Ok(context.membership().drop(drop).await?)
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
    let price = drop_of(context, drop).await?.details.price;
    let contract = context.contract(MEMBERSHIP)?;
    let currency = if matches!(price, Some(Price::Xms(_))) { "xms" } else { "usdm" };
    let message = match price {
        None => {
            let msg = ExecuteMsg::Mint { drop, proof, limit };
            message::execute(tx.sender(context)?.as_ref(), contract, &msg, vec![])?
        }
        Some(price) => {
            let token = context.contract(currency)?;
            let hook = Cw20HookMsg::Mint { drop, proof, limit };
            send_token(context, tx, token, contract, price.amount(), &hook)?
        }
    };
    let receipt = Box::new(move |context: &Context, tx: &Included| {
        show_event_in::<events::Minted>(context, tx, currency)
    });
    submit(context, tx, Draft::of(vec![message]).with_receipt(receipt)).await
}

/// Sends the exact total reward for all tokens.
async fn reward(context: &Context, drop: u32, each: &str, until: Moment, tx: &TxArgs) -> Outcome {
    let (each, alive) = (of_token(context, each, "xms")?.value, drop_of(context, drop).await?.alive);
    let until = context.time(until).await?;
    let amount = format!("{}uxms", each.saturating_mul(Uint128::from(alive)));
    let receipt = Box::new(show_event::<events::TokenReward>);
    send_xms(context, tx, MEMBERSHIP, &amount, &Cw20HookMsg::Reward { drop, each, until }, receipt).await
}
