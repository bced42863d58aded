//! What this chain knows of a transfer. It learns neither that one has arrived on the remote chain, nor of a return that nobody
//! has delivered yet.

use cosmwasm_std::{HexBinary, Uint128};
use mars_types::events::{RouteReturned, RouteSent, TypedEvent};
use mars_types::hyperlane::{QueryMsg, UnpaidResponse, Word};
use serde::Serialize;

use super::{Hyperlane, address};
use crate::chain::search::Page;
use crate::chain::{Chain, Event, Included, together};
use crate::{Error, Result};

/// The attribute in which the chain names an event's contract.
const EMITTER: &str = "_contract_address";
const ID: &str = "message_id";

#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(tag = "state", rename_all = "snake_case")]
pub enum Transfer {
    /// It has left this chain.
    Sent(Sent),
    /// A return that needs further installments.
    PartlyPaid { message_id: HexBinary, unpaid: Uint128 },
    /// A return that has been paid in full.
    Delivered { message_id: HexBinary },
}

/// An outbound transfer. Amounts are in uusdm.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Sent {
    pub message_id: HexBinary,
    pub txhash: String,
    pub sender: String,
    pub domain: u32,
    /// As the other chain writes it.
    pub recipient: String,
    pub amount: Uint128,
    pub fee: Uint128,
}

impl Hyperlane {
    /// Finds transfers by a message ID, or by the hash of a transaction on this chain.
    pub async fn transfers(&self, chain: &Chain, hash: &str) -> Result<Vec<Transfer>> {
        let id = parse_hash(hash)?;
        let kind = kind::<RouteSent>();
        let query = format!("{kind}.{ID}='{id}' AND {kind}.{EMITTER}='{}'", self.address);
        let (returned, searched) =
            tokio::join!(self.returned(chain, id.clone()), chain.search_txs(&query, Page::FIRST));
        if let Some(returned) = returned? {
            return Ok(vec![returned]);
        }
        let sent = searched
            .map(|(txs, _)| txs.iter().flat_map(|tx| self.sent_in(tx)).find(|it| it.message_id == id));
        // This comes last, because it reads hundreds of blocks for a hash that is no transaction's.
        if !matches!(sent, Ok(Some(_)))
            && let Some(tx) = chain.tx(&id.to_hex()).await?
        {
            return self.transfers_in(chain, &tx.success()?).await;
        }
        sent?.map(|sent| vec![Transfer::Sent(sent)]).ok_or_else(|| {
            Error::NotFound(format!(
                "this node knows no transaction or message {id}; a return appears under its message ID once its first installment is paid, and never under its hash on the other chain"
            ))
        })
    }

    /// The outbound transfers of a transaction.
    pub fn sent_in(&self, tx: &Included) -> Vec<Sent> {
        let read = |event: &Event| {
            Some(Sent {
                message_id: bytes(event, ID)?,
                txhash: tx.txhash.clone(),
                sender: event.attribute("sender")?.into(),
                domain: event.attribute("domain")?.parse().ok()?,
                recipient: address::show(&bytes(event, "recipient")?),
                amount: event.attribute("amount")?.parse().ok()?,
                fee: event.attribute("fee")?.parse().ok()?,
            })
        };
        self.events::<RouteSent>(tx).into_iter().filter_map(read).collect()
    }

    async fn transfers_in(&self, chain: &Chain, tx: &Included) -> Result<Vec<Transfer>> {
        let mut found: Vec<Transfer> = self.sent_in(tx).into_iter().map(Transfer::Sent).collect();
        let ids: Vec<_> =
            self.events::<RouteReturned>(tx).into_iter().filter_map(|it| bytes(it, ID)).collect();
        found.extend(
            together(ids.into_iter().map(|id| self.returned(chain, id))).await?.into_iter().flatten(),
        );
        if found.is_empty() {
            return Err(Error::NotFound(format!("transaction {} has no Hyperlane transfer", tx.txhash)));
        }
        Ok(found)
    }

    async fn returned(&self, chain: &Chain, message_id: HexBinary) -> Result<Option<Transfer>> {
        let UnpaidResponse { unpaid } =
            chain.smart(&self.address, &QueryMsg::Unpaid { id: message_id.clone() }).await?;
        Ok(unpaid.map(|unpaid| match unpaid.is_zero() {
            true => Transfer::Delivered { message_id },
            false => Transfer::PartlyPaid { message_id, unpaid },
        }))
    }

    /// Any contract can emit an event of the same type.
    fn events<'a, E: TypedEvent>(&self, tx: &'a Included) -> Vec<&'a Event> {
        let kind = kind::<E>();
        let is_ours =
            |event: &&Event| event.kind == kind && event.attribute(EMITTER) == Some(self.address.as_str());
        tx.events.iter().filter(is_ours).collect()
    }
}

fn kind<E: TypedEvent>() -> String {
    format!("wasm-{}", E::TYPE)
}

fn bytes(event: &Event, attribute: &str) -> Option<HexBinary> {
    HexBinary::from_hex(event.attribute(attribute)?).ok()
}

fn parse_hash(text: &str) -> Result<HexBinary> {
    let (text, mut hash) = (text.trim(), Word::default());
    hex::decode_to_slice(text.strip_prefix("0x").unwrap_or(text), &mut hash).map_err(|_| {
        Error::Usage(format!("{text:?} is not a transaction hash or message ID: 64 hexadecimal digits; find a return by its message ID"))
    })?;
    Ok(hash.into())
}
