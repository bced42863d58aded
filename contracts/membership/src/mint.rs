use cosmwasm_std::{Addr, Deps, DepsMut, Env, HexBinary, Response, Uint128};
use mars_access::{assert_not_paused, assert_token, tokens, AccessError};
use mars_merkle::list::{root_of, Entry, MAX_PROOF};
use mars_merkle::Hash;
use mars_types::membership::{Drop, MintReceipt, Price, Switch, MAX_LIMIT_PER_ACCOUNT};
use mars_types::{events, InvalidInput};

use crate::drops;
use crate::error::ContractError;
use crate::paused_time::PausedTime;
use crate::state::{Counts, Minted, Token, CONFIG, COUNTS, LAST_TOKEN, MINTED, OWNED, ROUNDS, TOKENS};

/// Merkle proof of an account's allowlist entry and mint limit.
pub struct ListProof {
    pub hashes: Vec<HexBinary>,
    pub limit: u32,
}

impl ListProof {
    /// Requires both arguments for an allowlist mint, or neither for the public sale.
    pub fn new(hashes: Option<Vec<HexBinary>>, limit: Option<u32>) -> Result<Option<Self>, InvalidInput> {
        match (hashes, limit) {
            (Some(hashes), Some(limit)) => Ok(Some(Self { hashes, limit })),
            (None, None) => Ok(None),
            _ => Err(InvalidInput::new("proof and limit", "only one", "both or neither")),
        }
    }
}

/// The payment sent with a mint.
pub struct Paid<'a> {
    /// The cw20 token contract, or `None` for a free mint.
    pub token: Option<&'a Addr>,
    pub amount: Uint128,
}

/// Updated counters, token id and price for a mint.
struct MintResult {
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
    let MintResult { counts, minted, id, price } = compute_mint(deps.as_ref(), env, &account, drop, proof)?;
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
        // New tokens are not eligible for the current reward round, which was funded before they existed.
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

/// Simulates [`execute`], assuming that the exact price is paid.
pub fn simulate(
    deps: Deps,
    env: &Env,
    account: &Addr,
    drop: u32,
    proof: Option<&ListProof>,
) -> Result<MintReceipt, ContractError> {
    let MintResult { counts, id, .. } = compute_mint(deps, env, account, drop, proof)?;
    Ok(MintReceipt { token_id: id.to_string(), number: counts.minted })
}

fn compute_mint(
    deps: Deps,
    env: &Env,
    account: &Addr,
    drop: u32,
    proof: Option<&ListProof>,
) -> Result<MintResult, ContractError> {
    let details = PausedTime::load(deps.storage, env)?.extend_drop(drops::load(deps.storage, drop)?);
    assert_not_paused(deps.storage, env, &Switch::Mint.to_string())?;
    let now = env.block.time.seconds();
    if now > details.end {
        return Err(ContractError::Ended { now, end: details.end });
    }
    let mut minted = MINTED.may_load(deps.storage, (drop, account))?.unwrap_or_default();
    let (mint_count, limit) = match proof {
        Some(proof) => {
            assert_allowlisted(env, account, drop, &details, proof)?;
            (&mut minted.from_list, proof.limit)
        }
        None => {
            let open = details.open.ok_or(ContractError::TooEarly { now, from: u64::MAX })?;
            assert_started(now, open.start)?;
            (&mut minted.in_sale, open.limit)
        }
    };
    if *mint_count >= limit {
        return Err(ContractError::DropLimit { minted: *mint_count, limit });
    }
    *mint_count = mint_count.saturating_add(1);
    let mut counts = COUNTS.may_load(deps.storage, drop)?.unwrap_or_default();
    if counts.minted >= details.supply {
        return Err(ContractError::SoldOut { supply: details.supply });
    }
    counts.minted = counts.minted.saturating_add(1);
    counts.alive = counts.alive.saturating_add(1);
    Ok(MintResult {
        counts,
        minted,
        id: LAST_TOKEN.load(deps.storage)?.saturating_add(1),
        price: details.price,
    })
}

fn assert_started(now: u64, from: u64) -> Result<(), ContractError> {
    if now < from {
        Err(ContractError::TooEarly { now, from })
    } else {
        Ok(())
    }
}

fn assert_allowlisted(
    env: &Env,
    account: &Addr,
    drop: u32,
    details: &Drop,
    proof: &ListProof,
) -> Result<(), ContractError> {
    let ListProof { hashes, limit } = proof;
    let not_allowlisted = || ContractError::NotOnList { account: account.clone(), limit: *limit };
    let list = details.list.as_ref().ok_or_else(not_allowlisted)?;
    assert_started(env.block.time.seconds(), list.start)?;
    InvalidInput::unless_within("limit", *limit, 1, MAX_LIMIT_PER_ACCOUNT)?;
    InvalidInput::unless_within("proof length", hashes.len(), 0, MAX_PROOF)?;
    let hash = |hash: &HexBinary| Hash::try_from(hash.as_slice()).map_err(|_| not_allowlisted());
    let hashes = hashes.iter().map(hash).collect::<Result<Vec<_>, _>>()?;
    let contract = env.contract.address.as_str();
    let entry =
        Entry { chain_id: &env.block.chain_id, contract, drop, account: account.as_str(), limit: *limit };
    if root_of(entry.hash(), &hashes).as_slice() == list.root.as_slice() {
        Ok(())
    } else {
        Err(not_allowlisted())
    }
}

fn assert_price(deps: Deps, price: Option<Price>, paid: &Paid) -> Result<(), ContractError> {
    let config = CONFIG.load(deps.storage)?;
    let expected = price.map(Price::amount).unwrap_or_default();
    match (price, paid.token) {
        (Some(Price::Usdm(_)), Some(token)) => assert_token(token, &config.usdm)?,
        (Some(Price::Xms(_)), Some(token)) => assert_token(token, &config.xms)?,
        // Reject cw20 hooks for free drops, or any contract could pose as a token and mint on behalf of
        // others.
        (None, Some(token)) => {
            let expected = "no token, because the drop is free".into();
            return Err(AccessError::WrongToken { got: token.to_string(), expected }.into());
        }
        (_, None) => {}
    }
    if paid.amount != expected {
        return Err(ContractError::WrongAmount { amount: paid.amount, expected });
    }
    Ok(())
}
