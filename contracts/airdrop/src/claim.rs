use cosmwasm_std::{Addr, Deps, DepsMut, Env, HexBinary, Response, Uint128};
use mars_access::{assert_nonzero, assert_not_paused, tokens};
use mars_merkle::{proof_length, root_of, Hash, Leaf};
use mars_types::airdrop::ClaimReceipt;
use mars_types::vesting::{self, Grant};
use mars_types::{checked_address, events, InvalidInput, Simulation};

use crate::error::ContractError;
use crate::state::{self, is_claimed, Campaign, CLAIMED, CONFIG, LEFT};

/// An allocation being claimed, with its Merkle proof.
pub struct Entry {
    pub label: String,
    pub index: u32,
    pub amount: Uint128,
    pub proof: Vec<HexBinary>,
}

/// Transfers the claimed XMS to `account`, or creates a vesting grant if the campaign has a schedule.
pub fn execute(deps: DepsMut, env: &Env, account: Addr, entry: &Entry) -> Result<Response, ContractError> {
    let ClaimReceipt { vests, left, .. } = verify_claim(deps.as_ref(), env, &account, entry)?;
    let Entry { label, index, amount, .. } = entry;
    let (word, bit) = state::place(*index);
    let claimed = CLAIMED.may_load(deps.storage, (label, word))?.unwrap_or_default();
    CLAIMED.save(deps.storage, (label, word), &(claimed | bit))?;
    LEFT.save(deps.storage, label, &left.u128())?;
    let config = CONFIG.load(deps.storage)?;
    let pay = if vests {
        let grants = vec![Grant { account: account.to_string(), amount: *amount }];
        tokens::execute(
            &config.vesting,
            &vesting::ExecuteMsg::Assign { name: label.clone(), grants },
            vec![],
        )?
    } else {
        state::spend(deps.storage, *amount)?;
        tokens::transfer(&config.xms, &account, *amount)?
    };
    let (campaign, index, amount) = (label.clone(), *index, *amount);
    Ok(Response::new()
        .add_attribute("action", "claim")
        .add_event(events::Airdropped { campaign, index, account, amount, vests })
        .add_message(pay))
}

/// Simulates an airdrop claim without changing state.
pub fn simulate(deps: Deps, env: &Env, account: &str, entry: &Entry) -> Simulation<ClaimReceipt> {
    let receipt = || {
        let account = checked_address(deps.api, "account", account)?;
        verify_claim(deps, env, &account, entry)
    };
    Simulation::of(receipt())
}

/// Checks a claim, including its proof.
fn verify_claim(deps: Deps, env: &Env, account: &Addr, entry: &Entry) -> Result<ClaimReceipt, ContractError> {
    let Entry { label, index, amount, proof } = entry;
    let Campaign { root, leaves, start, end, schedule } = state::campaign(deps.storage, label)?;
    assert_not_paused(deps.storage, env, label)?;
    let now = env.block.time.seconds();
    if now < start || now >= end {
        let limit = format!("{start} to before {end}");
        return Err(ContractError::Window { what: "the claim window is not open", now, limit });
    }
    InvalidInput::unless_within("index", *index, 0, leaves.saturating_sub(1))?;
    if is_claimed(deps.storage, label, *index)? {
        return Err(ContractError::Claimed { index: *index });
    }
    let expected = proof_length(leaves);
    if u32::try_from(proof.len()) != Ok(expected) {
        return Err(ContractError::ProofLength { hashes: proof.len(), expected });
    }
    let found = compute_root(env, account, entry)?;
    if found != root {
        return Err(ContractError::Proof { found, root });
    }
    assert_nonzero(*amount)?;
    let vests = schedule.is_some();
    if vests && cw_ownable::is_owner(deps.storage, account)? {
        // The vesting contract rejects grants to the owner, because they would carry voting power.
        return Err(InvalidInput::new("account", account, "any address except the owner").into());
    }
    let left = state::left(deps.storage, label)?;
    let underfunded = |_| ContractError::BudgetShort { amount: *amount, left };
    Ok(ClaimReceipt { amount: *amount, vests, left: left.checked_sub(*amount).map_err(underfunded)? })
}

fn compute_root(env: &Env, account: &Addr, entry: &Entry) -> Result<HexBinary, ContractError> {
    let Entry { label, index, amount, proof } = entry;
    let leaf = Leaf {
        contract: env.contract.address.as_str(),
        label,
        index: *index,
        account: account.as_str(),
        amount: amount.u128(),
    };
    let too_long = || InvalidInput::new("account", account, "255 bytes");
    let hash = |hash: &HexBinary| {
        Hash::try_from(hash.as_slice()).map_err(|_| InvalidInput::new("proof", hash, "32-byte hashes"))
    };
    let proof = proof.iter().map(hash).collect::<Result<Vec<_>, _>>()?;
    Ok(root_of(leaf.hash().ok_or_else(too_long)?, *index, &proof).into())
}
