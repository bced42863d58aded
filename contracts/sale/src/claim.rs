use cosmwasm_std::{Addr, CosmosMsg, Deps, DepsMut, Response, Uint128};
use mars_access::tokens;
use mars_raise::{due, settle, ContractError, Deposit, Due, Portion, DEPOSITS, RAISE, WINDOW};
use mars_types::raise::Status;
use mars_types::sale::{ClaimReceipt, Outcome, Part, SALE_PLAN};
use mars_types::vesting::{self, Grant};
use mars_types::{checked_address, Simulation};

use crate::state::{CONFIG, OUTCOME};

// The stored bits of a deposit's `paid`.
pub(crate) const REFUND_PAID: u8 = 1 << 0;
pub(crate) const XMS_PAID: u8 = 1 << 1;

/// Names of the claimable payouts, in the order of their bits.
pub const PARTS: [&str; 2] = ["refund", "xms"];

pub fn execute(deps: DepsMut, sender: Addr, part: Option<Part>) -> Result<Response, ContractError> {
    let (deposit, parts) = claimable_payouts(deps.as_ref(), &sender, part)?;
    let events = settle(deps.storage, &sender, &deposit, &parts)?;
    let mut messages: Vec<CosmosMsg> = vec![];
    for Due { part, amount, .. } in parts {
        messages.push(match part {
            Part::Refund => tokens::pay(&WINDOW.load(deps.storage)?.asset, &sender, amount)?,
            Part::Xms => {
                let grants = vec![Grant { account: sender.to_string(), amount }];
                let assign = vesting::ExecuteMsg::Assign { name: SALE_PLAN.into(), grants };
                tokens::execute(&CONFIG.load(deps.storage)?.vesting, &assign, vec![])?
            }
        });
    }
    Ok(Response::new().add_attribute("action", "claim").add_events(events).add_messages(messages))
}

/// Simulates [`execute`] in the current block.
pub fn simulate(deps: Deps, address: &str, part: Option<Part>) -> Simulation<ClaimReceipt> {
    let receipt = || {
        let account = checked_address(deps.api, "address", address)?;
        let (_, parts) = claimable_payouts(deps, &account, part)?;
        let amount_of =
            |part| parts.iter().find(|due| due.part == part).map_or(Uint128::zero(), |due| due.amount);
        Ok::<_, ContractError>(ClaimReceipt {
            refund: amount_of(Part::Refund),
            vesting: amount_of(Part::Xms),
        })
    };
    Simulation::of(receipt())
}

fn claimable_payouts(
    deps: Deps,
    account: &Addr,
    requested: Option<Part>,
) -> Result<(Deposit, Vec<Due<Part>>), ContractError> {
    let raise = RAISE.load(deps.storage)?;
    let (accepted, bought) = match raise.status {
        Status::Open => {
            let (status, expected) = (raise.status, "finished or cancelled");
            return Err(ContractError::WrongStatus { status, expected });
        }
        Status::Closed => {
            let Outcome { accepted, sold, bonus, .. } = OUTCOME.load(deps.storage)?;
            (accepted, sold.checked_add(bonus)?)
        }
        Status::Cancelled | Status::Expired => (Uint128::zero(), Uint128::zero()),
    };
    let deposit = DEPOSITS.may_load(deps.storage, account)?;
    let deposit = deposit.ok_or_else(|| ContractError::NoDeposit { account: account.clone() })?;
    let refund = Portion::of(&deposit, &raise, accepted)?.refund;
    let xms = Portion::share(&deposit, &raise, bought)?;
    let parts = [(Part::Refund, refund, REFUND_PAID), (Part::Xms, xms, XMS_PAID)];
    let parts = parts.map(|(part, amount, bit)| Due { part, amount: amount.into(), bit });
    let due = due(&deposit, parts.into(), requested)?;
    Ok((deposit, due))
}
