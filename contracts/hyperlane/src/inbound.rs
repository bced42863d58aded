//! Returns from other chains. Their tokens are already burned, so a large return is paid in installments.

use cosmwasm_std::{to_hex, DepsMut, Env, Response};
use mars_access::assert_not_paused;
use mars_types::events;
use mars_types::hyperlane::{unpadded, RouteTerms, Switch};

use crate::error::{ContractError, Result};
use crate::message::{keccak, Message};
use crate::signatures::assert_quorum;
use crate::state::{self, Config, CONFIG, LEDGERS, UNPAID};

pub fn process(deps: DepsMut, env: &Env, metadata: &[u8], bytes: &[u8]) -> Result<Response> {
    let (message, id) = (Message::decode(bytes)?, keccak(&[bytes]));
    let (config, domain) = (CONFIG.load(deps.storage)?, message.origin);
    let terms = state::terms(deps.storage, domain)?;
    assert_addressed(&message, &config, &terms)?;
    let due = match UNPAID.may_load(deps.storage, &id)? {
        Some(rest) if rest.is_zero() => return Err(ContractError::Delivered { id: id.into() }),
        Some(rest) => rest,
        None => message.checked_amount()?,
    };
    assert_not_paused(deps.storage, env, &Switch::Home(domain).to_string())?;
    // Every installment needs the proof, so replacing the validators voids the rest of a forgery.
    assert_quorum(deps.api, &terms, &id, metadata)?;
    let recipient = deps.api.addr_humanize(&unpadded(&message.recipient).into())?;

    let mut ledger = state::ledger(deps.storage, env.block.time.seconds(), domain)?;
    let (escrow, left) = (ledger.escrow()?, ledger.home.level);
    let amount = due.min(left).min(escrow);
    if amount.is_zero() && !due.is_zero() {
        return Err(if escrow.is_zero() {
            ContractError::EscrowEmpty { unpaid: due }
        } else {
            ContractError::RouteLimit { amount: due, left }
        });
    }
    let unpaid = due.checked_sub(amount)?;
    ledger.home.level = left.checked_sub(amount)?;
    ledger.returned = ledger.returned.checked_add(amount)?;
    LEDGERS.save(deps.storage, domain, &ledger)?;
    UNPAID.save(deps.storage, &id, &unpaid)?;

    Ok(Response::new()
        .add_attribute("action", "process")
        .add_messages(config.pay(recipient.as_str(), amount))
        .add_event(events::RouteReturned { domain, recipient, amount, unpaid, message_id: to_hex(id) })
        .add_events(unpaid.is_zero().then(|| events::MailboxProcessId { message_id: to_hex(id) })))
}

/// Checks that the route's token sent the message to this contract. Validators sign anybody's messages.
fn assert_addressed(message: &Message, config: &Config, terms: &RouteTerms) -> Result<()> {
    if message.destination != config.domain {
        return Err(ContractError::bad_message("destination", message.destination, config.domain));
    }
    if message.router != config.address {
        return Err(ContractError::bad_message("router", to_hex(message.router), to_hex(config.address)));
    }
    if terms.router != message.sender {
        return Err(ContractError::bad_message("sender", to_hex(message.sender), &terms.router));
    }
    Ok(())
}
