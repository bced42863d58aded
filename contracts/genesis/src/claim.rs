use cosmwasm_std::{Addr, CosmosMsg, Deps, DepsMut, Env, Response, Storage, Uint128};
use mars_access::tokens;
use mars_math::bps_of_floor;
use mars_raise::{due, settle, ContractError, Deposit, Due, Portion, DEPOSITS, WINDOW};
use mars_types::genesis::{ClaimReceipt, Launched, Part, BONUS_PLAN};
use mars_types::launch::BONUS_AT_ONCE;
use mars_types::raise::Status;
use mars_types::vesting::{self, Grant};
use mars_types::{checked_address, Simulation};

use crate::launch::VESTING;
use crate::state::{raise, BONUS_VESTS, CONFIG, LAUNCHED};

// The stored bits of a deposit's `paid`.
pub(crate) const USDM_PAID: u8 = 1 << 0;
pub(crate) const REFUND_PAID: u8 = 1 << 1;
pub(crate) const BONUS_PAID: u8 = 1 << 2;

/// Names of the claimable payouts, in the order of their bits.
pub const PARTS: [&str; 3] = ["usdm", "refund", "bonus"];

pub fn execute(
    deps: DepsMut,
    env: &Env,
    sender: Addr,
    part: Option<Part>,
) -> Result<Response, ContractError> {
    let (deposit, parts) = claimable_payouts(deps.as_ref(), env, &sender, part)?;
    let events = settle(deps.storage, &sender, &deposit, &parts)?;
    let config = CONFIG.load(deps.storage)?;
    let mut messages: Vec<CosmosMsg> = vec![];
    for Due { part, amount, .. } in parts {
        match part {
            Part::Usdm => messages.push(tokens::transfer(&config.usdm, &sender, amount)?),
            Part::Refund => {
                messages.push(tokens::pay(&WINDOW.load(deps.storage)?.asset, &sender, amount)?);
            }
            Part::Bonus => {
                let (upfront, vests) = split_bonus(deps.storage, amount)?;
                if !upfront.is_zero() {
                    messages.push(tokens::transfer(&config.xms, &sender, upfront)?);
                }
                if !vests.is_zero() {
                    let grants = vec![Grant { account: sender.to_string(), amount: vests }];
                    let assign = vesting::ExecuteMsg::Assign { name: BONUS_PLAN.into(), grants };
                    messages.push(tokens::execute(&config.vesting, &assign, vec![])?);
                }
            }
        }
    }
    Ok(Response::new().add_attribute("action", "claim").add_events(events).add_messages(messages))
}

/// Simulates [`execute`] in the current block.
pub fn simulate(deps: Deps, env: &Env, address: &str, part: Option<Part>) -> Simulation<ClaimReceipt> {
    let receipt = || {
        let account = checked_address(deps.api, "address", address)?;
        let (_, parts) = claimable_payouts(deps, env, &account, part)?;
        let amount_of =
            |part| parts.iter().find(|due| due.part == part).map_or(Uint128::zero(), |due| due.amount);
        let (bonus, vesting) = split_bonus(deps.storage, amount_of(Part::Bonus))?;
        Ok::<_, ContractError>(ClaimReceipt {
            usdm: amount_of(Part::Usdm),
            refund: amount_of(Part::Refund),
            bonus,
            vesting,
        })
    };
    Simulation::of(receipt())
}

/// Splits a bonus into its upfront and vesting amounts.
pub(crate) fn split_bonus(
    storage: &dyn Storage,
    bonus: Uint128,
) -> Result<(Uint128, Uint128), ContractError> {
    if BONUS_VESTS.exists(storage) {
        return Ok((Uint128::zero(), bonus));
    }
    // Both amounts round down, so the vesting plan always covers all grants.
    let part = |bps| Ok::<_, ContractError>(Uint128::new(bps_of_floor(bonus.u128(), bps)?));
    Ok((part(BONUS_AT_ONCE)?, part(VESTING)?))
}

fn claimable_payouts(
    deps: Deps,
    env: &Env,
    account: &Addr,
    requested: Option<Part>,
) -> Result<(Deposit, Vec<Due<Part>>), ContractError> {
    let raise = raise(deps.storage, env)?;
    let Launched { accepted, usdm, bonus, .. } = match raise.status {
        Status::Open => {
            let (status, expected) = (raise.status, "launched, cancelled or expired");
            return Err(ContractError::WrongStatus { status, expected });
        }
        Status::Closed => LAUNCHED.load(deps.storage)?,
        Status::Cancelled | Status::Expired => {
            let zero = Uint128::zero();
            Launched { at: 0, accepted: zero, usdm: zero, bonus: zero }
        }
    };
    let deposit = DEPOSITS.may_load(deps.storage, account)?;
    let deposit = deposit.ok_or_else(|| ContractError::NoDeposit { account: account.clone() })?;
    let usdm = Portion::share(&deposit, &raise, usdm)?;
    let bonus = Portion::share_by_weight(&deposit, &raise, bonus)?;
    let refund = Portion::of(&deposit, &raise, accepted)?.refund;
    let parts = [
        (Part::Usdm, usdm, USDM_PAID),
        (Part::Refund, refund, REFUND_PAID),
        (Part::Bonus, bonus, BONUS_PAID),
    ];
    let parts = parts.map(|(part, amount, bit)| Due { part, amount: amount.into(), bit });
    let due = due(&deposit, parts.into(), requested)?;
    Ok((deposit, due))
}
