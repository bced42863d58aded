use cosmwasm_std::{Addr, Deps, DepsMut, Env, HexBinary, Response, Uint128};
use mars_control::{assert_not_paused, assert_token, tokens, ControlError};
use mars_merkle::list::{root_of, Entry, MAX_PROOF};
use mars_merkle::Hash;
use mars_types::membership::{Drop, MintReceipt, Price, Switch, MAX_LIMIT_PER_ACCOUNT};
use mars_types::{events, InvalidInput};

use crate::drops;
use crate::error::ContractError;
use crate::paused_time::PausedTime;
use crate::state::{Counts, Minted, Token, CONFIG, COUNTS, LAST_TOKEN, MINTED, OWNED, ROUNDS, TOKENS};

/// Proof that a list contains an account with a limit.
pub struct ListProof {
    pub hashes: Vec<HexBinary>,
    pub limit: u32,
}

impl ListProof {
    /// Both, or neither for the open sale.
    pub fn new(hashes: Option<Vec<HexBinary>>, limit: Option<u32>) -> Result<Option<Self>, InvalidInput> {
        match (hashes, limit) {
            (Some(hashes), Some(limit)) => Ok(Some(Self { hashes, limit })),
            (None, None) => Ok(None),
            _ => Err(InvalidInput::new("proof and limit", "one of them", "both or neither")),
        }
    }
}

/// What came with the message.
pub struct Paid<'a> {
    /// None for a free drop.
    pub token: Option<&'a Addr>,
    pub amount: Uint128,
}

/// The books after a mint, and what it costs.
struct Mint {
    counts: Counts,
    minted: Minted,
    id: u64,
    price: Option<Price>,
}

pub fn execute(
    deps: DepsMut,
    env: &Env,
    account: Addr,
    drop: u32,
    proof: Option<&ListProof>,
    paid: &Paid,
) -> Result<Response, ContractError> {
    let Mint { counts, minted, id, price } = mint(deps.as_ref(), env, &account, drop, proof)?;
    assert_price(deps.as_ref(), price, paid)?;
    COUNTS.save(deps.storage, drop, &counts)?;
    MINTED.save(deps.storage, (drop, &account), &minted)?;
    LAST_TOKEN.save(deps.storage, &id)?;
    OWNED.save(deps.storage, (&account, id), &true)?;
    let token = Token {
        owner: account.clone(),
        drop,
        number: counts.minted,
        level: 1,
        worn: false,
        last_wearer: None,
        // A reward that runs was funded for the tokens that existed then.
        round: ROUNDS.may_load(deps.storage, drop)?.unwrap_or_default().number,
        approvals: vec![],
    };
    TOKENS.save(deps.storage, id, &token)?;
    let mut response = Response::new()
        .add_attribute("action", "mint")
        .add_attribute("minter", &account)
        .add_attribute("owner", &account)
        .add_attribute("token_id", id.to_string());
    if let Some(token) = paid.token {
        let collector = CONFIG.load(deps.storage)?.fee_collector;
        response = response.add_message(tokens::transfer(token, &collector, paid.amount)?);
    }
    let (number, price) = (counts.minted, paid.amount);
    Ok(response.add_event(events::Minted { token_id: id, drop, number, owner: account, price }))
}

/// What [`execute`] would do in this block with the exact price.
pub fn simulate(
    deps: Deps,
    env: &Env,
    account: &Addr,
    drop: u32,
    proof: Option<&ListProof>,
) -> Result<MintReceipt, ContractError> {
    let Mint { counts, id, .. } = mint(deps, env, account, drop, proof)?;
    Ok(MintReceipt { token_id: id.to_string(), number: counts.minted })
}

fn mint(
    deps: Deps,
    env: &Env,
    account: &Addr,
    drop: u32,
    proof: Option<&ListProof>,
) -> Result<Mint, ContractError> {
    let details = PausedTime::load(deps.storage, env)?.add_to(drops::load(deps.storage, drop)?);
    assert_not_paused(deps.storage, env, &Switch::Mint.to_string())?;
    let now = env.block.time.seconds();
    if now > details.end {
        return Err(ContractError::Ended { now, end: details.end });
    }
    let mut minted = MINTED.may_load(deps.storage, (drop, account))?.unwrap_or_default();
    let (had, limit) = match proof {
        Some(proof) => {
            assert_on_list(env, account, drop, &details, proof)?;
            (&mut minted.from_list, proof.limit)
        }
        None => {
            let open = details.open.ok_or(ContractError::TooEarly { now, from: u64::MAX })?;
            assert_begun(now, open.start)?;
            (&mut minted.in_sale, open.limit)
        }
    };
    if *had >= limit {
        return Err(ContractError::DropLimit { minted: *had, limit });
    }
    *had = had.saturating_add(1);
    let mut counts = COUNTS.may_load(deps.storage, drop)?.unwrap_or_default();
    if counts.minted >= details.supply {
        return Err(ContractError::SoldOut { supply: details.supply });
    }
    counts.minted = counts.minted.saturating_add(1);
    counts.alive = counts.alive.saturating_add(1);
    Ok(Mint { counts, minted, id: LAST_TOKEN.load(deps.storage)?.saturating_add(1), price: details.price })
}

fn assert_begun(now: u64, from: u64) -> Result<(), ContractError> {
    if now < from {
        Err(ContractError::TooEarly { now, from })
    } else {
        Ok(())
    }
}

fn assert_on_list(
    env: &Env,
    account: &Addr,
    drop: u32,
    details: &Drop,
    proof: &ListProof,
) -> Result<(), ContractError> {
    let ListProof { hashes, limit } = proof;
    let refusal = || ContractError::NotOnList { account: account.clone(), limit: *limit };
    let list = details.list.as_ref().ok_or_else(refusal)?;
    assert_begun(env.block.time.seconds(), list.start)?;
    InvalidInput::unless_within("limit", *limit, 1, MAX_LIMIT_PER_ACCOUNT)?;
    InvalidInput::unless_within("hashes of the proof", hashes.len(), 0, MAX_PROOF)?;
    let hash = |hash: &HexBinary| Hash::try_from(hash.as_slice()).map_err(|_| refusal());
    let hashes = hashes.iter().map(hash).collect::<Result<Vec<_>, _>>()?;
    let contract = env.contract.address.as_str();
    let entry =
        Entry { chain_id: &env.block.chain_id, contract, drop, account: account.as_str(), limit: *limit };
    if root_of(entry.hash(), &hashes).as_slice() == list.root.as_slice() {
        Ok(())
    } else {
        Err(refusal())
    }
}

fn assert_price(deps: Deps, price: Option<Price>, paid: &Paid) -> Result<(), ContractError> {
    let config = CONFIG.load(deps.storage)?;
    let expected = price.map(Price::amount).unwrap_or_default();
    match (price, paid.token) {
        (Some(Price::Usdm(_)), Some(token)) => assert_token(token, &config.usdm)?,
        (Some(Price::Xms(_)), Some(token)) => assert_token(token, &config.xms)?,
        // Otherwise any contract could pose as a token, and mint in the name of others.
        (None, Some(token)) => {
            let expected = "no token, because the drop is free".into();
            return Err(ControlError::WrongToken { got: token.to_string(), expected }.into());
        }
        (_, None) => {}
    }
    if paid.amount != expected {
        return Err(ContractError::WrongAmount { amount: paid.amount, expected });
    }
    Ok(())
}
