//! Reads payments from events, and finds those that may reach nobody.

use cosmwasm_std::{Coin, Uint128};
use mars_client::chain::Chain;
use mars_inspect::describe::values::{amount, word};
use mars_inspect::recipient::lost_in_proposal;
use mars_inspect::{InspectError, NetworkView};
use mars_node::Event;
use mars_types::AssetUnchecked;
use serde::Serialize;

use crate::download::{self, Download};
use crate::execution::Sent;
use crate::replica::Replica;
use crate::report::{Finding, Report};

#[derive(Serialize)]
pub struct Payment {
    /// None if it is minted.
    pub from: Option<String>,
    /// None if it is burned.
    pub to: Option<String>,
    pub asset: AssetUnchecked,
    pub amount: Uint128,
}

pub fn attribute<'a>(event: &'a Event, key: &str) -> Option<&'a str> {
    event.attributes.iter().find(|attribute| attribute.key == key).map(|attribute| attribute.value.as_str())
}

impl Payment {
    pub fn all(events: &[Event]) -> impl Iterator<Item = Self> {
        events.iter().filter_map(Self::in_event).flatten()
    }

    fn in_event(event: &Event) -> Option<Vec<Self>> {
        let (text, amounts) = (|key| attribute(event, key).map(String::from), attribute(event, "amount")?);
        let (from, to) = match event.kind.as_str() {
            "transfer" => (text("sender"), text("recipient")),
            "burn" => (text("burner"), None),
            "wasm" if text("from").or(text("to")).is_some() => {
                let asset = AssetUnchecked::Cw20(text("_contract_address")?);
                return Some(vec![Self {
                    from: text("from"),
                    to: text("to"),
                    asset,
                    amount: amounts.parse().ok()?,
                }]);
            }
            _ => return None,
        };
        let payment = |Coin { denom, amount }| Self {
            from: from.clone(),
            to: to.clone(),
            asset: AssetUnchecked::Native(denom),
            amount,
        };
        Some(amounts.split(',').filter_map(|coin| coin.parse().ok()).map(payment).collect())
    }

    pub fn text(&self, view: &NetworkView) -> String {
        let sum = amount(view, &self.asset, self.amount);
        match [&self.from, &self.to].map(|party| party.as_deref().map(|address| word(view, address))) {
            [Some(from), Some(to)] => format!("{from} pays {sum} to {to}"),
            [Some(from), None] => format!("{from} burns {sum}"),
            [None, to] => format!("{sum} is minted for {}", to.unwrap_or_default()),
        }
    }
}

/// Lists the payments of each message. Warns of those that are lost, and of addresses that nobody has ever used.
pub async fn check(
    report: &mut Report,
    replica: &Replica,
    live: &Chain,
    download: &Download,
    sent: &[Sent],
) -> Result<(), InspectError> {
    let (view, mut addresses) = (&replica.view, download.named.clone());
    for Sent { events, .. } in sent {
        let was_called =
            |address| events.iter().any(|event| attribute(event, "_contract_address") == Some(address));
        let payments: Vec<Payment> = Payment::all(events).collect();
        for payment in &payments {
            let Some(payee) = payment.to.as_deref() else { continue };
            addresses
                .extend(mars_node::address::decode_account(view.prefix(), payee).ok().map(|_| payee.into()));
            if let Some(contract) = lost_in_proposal(view, payee).filter(|_| !was_called(payee)) {
                let text = format!("it is lost, because {contract} credits nobody for a plain transfer");
                report.warnings.push(Finding::new(payment.text(view), text));
            }
        }
        report.payments.extend(payments);
    }
    for address in addresses {
        // That includes a contract that the proposal creates.
        let exists = download::contract_info(&replica.client, &address).await?.is_some()
            || match download.accounts.get(&address) {
                Some(account) => account.is_some(),
                None => download::account(live, &address).await?.is_some(),
            };
        if !exists {
            let text = "the chain has no such account, so whatever the proposal gives it may be lost";
            report.warnings.push(Finding::new(address, text));
        }
    }
    Ok(())
}
