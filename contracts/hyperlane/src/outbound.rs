//! Transfers to other chains. Nothing is ever refunded, so this rejects what the other chain could not pay.

use cosmwasm_std::{to_hex, Coin, Env, HexBinary, MessageInfo, Response, Storage, Uint128};
use mars_access::{assert_nonzero, assert_not_paused, AccessError};
use mars_types::events;
use mars_types::hyperlane::{sized, unpadded, RouteTerms, Switch, TransferReceipt, Word};

use crate::error::{ContractError, Result};
use crate::message::{keccak, Message};
use crate::state::{self, Ledger, CONFIG, COUNT, LEDGERS};
use crate::tree;

/// A transfer that its route accepts.
pub struct Transfer {
    terms: RouteTerms,
    /// The route's ledger after the transfer.
    ledger: Ledger,
    recipient: Word,
    amount: Uint128,
    pub receipt: TransferReceipt,
}

impl Transfer {
    pub fn check(
        storage: &dyn Storage,
        env: &Env,
        domain: u32,
        recipient: &HexBinary,
        amount: Uint128,
    ) -> Result<Self> {
        let terms = state::terms(storage, domain)?;
        assert_not_paused(storage, env, &Switch::Out(domain).to_string())?;
        let recipient = terms.check_recipient(recipient)?;
        assert_nonzero(amount)?;

        let mut ledger = state::ledger(storage, env.block.time.seconds(), domain)?;
        let room = terms.cap.saturating_sub(ledger.escrow()?);
        // The error names the tighter bound.
        if amount > room && room <= ledger.out.level {
            return Err(ContractError::RouteCap { amount, room });
        }
        ledger.out = ledger.out.take(amount).map_err(|left| ContractError::RouteLimit { amount, left })?;
        ledger.sent = ledger.sent.checked_add(amount)?;
        let receipt = TransferReceipt { fee: terms.fee, total: amount.checked_add(terms.fee)? };
        Ok(Self { terms, ledger, recipient, amount, receipt })
    }

    pub fn dispatch(self, storage: &mut dyn Storage, info: MessageInfo) -> Result<Response> {
        let Self { terms, ledger, recipient, amount, receipt: TransferReceipt { fee, total } } = self;
        let config = CONFIG.load(storage)?;
        let paid = attached(&info.funds, &config.denom)?;
        if paid != total {
            return Err(ContractError::WrongAmount { paid, due: total });
        }
        let (nonce, domain) = (COUNT.load(storage)?, terms.domain);
        let message = Message {
            nonce,
            origin: config.domain,
            sender: config.address,
            destination: domain,
            router: sized("router", &terms.router)?,
            recipient,
            amount: amount.into(),
        }
        .encode();
        let id = keccak(&[&message]);
        LEDGERS.save(storage, domain, &ledger)?;
        tree::append(storage, nonce, id)?;

        let (message_id, recipient) = (to_hex(id), to_hex(unpadded(&recipient)));
        Ok(Response::new()
            .add_attribute("action", "transfer_remote")
            .add_messages(config.pay(&terms.fee_recipient, fee))
            .add_event(events::MailboxDispatchId { message_id: message_id.clone() })
            .add_event(events::MailboxDispatch { message: to_hex(message), destination: domain })
            .add_event(events::PostDispatch { message_id: message_id.clone(), index: nonce })
            .add_event(events::RouteSent { sender: info.sender, domain, recipient, amount, fee, message_id }))
    }
}

/// The amount of the one attached coin, which must be USDM.
pub fn attached(funds: &[Coin], denom: &str) -> Result<Uint128> {
    match funds {
        [coin] if coin.denom == denom => Ok(coin.amount),
        _ => Err(AccessError::wrong_funds(funds, "USDM coins only").into()),
    }
}
