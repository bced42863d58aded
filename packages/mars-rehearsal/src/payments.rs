//! Lists a proposal's payments, and finds those that may reach nobody.

use mars_client::chain::{self, Chain};
use mars_client::recipient::{Check, Recipient, Role};
use mars_client::statement::Payment;
use mars_client::{Error, Mars};
use mars_inspect::payments;
use mars_node::Event;

use crate::download::{self, Download};
use crate::execution::Sent;
use crate::replica::Replica;
use crate::report::{Finding, Report};

pub fn attribute<'a>(event: &'a Event, key: &str) -> Option<&'a str> {
    event.attributes.iter().find(|attribute| attribute.key == key).map(|attribute| attribute.value.as_str())
}

/// The payments in events of the copy.
pub fn paid_in(mars: &Mars, events: &[Event]) -> Vec<Payment> {
    let convert = |event: &Event| {
        let pairs = event
            .attributes
            .iter()
            .map(|it| chain::Attribute { key: it.key.clone(), value: it.value.clone() });
        chain::Event { kind: event.kind.clone(), attributes: pairs.collect() }
    };
    let events: Vec<chain::Event> = events.iter().map(convert).collect();
    Payment::all(&events, mars.coins())
}

/// Lists the payments of each message. Warns of those that are lost, and of addresses that nobody has ever used.
pub async fn check(
    report: &mut Report,
    replica: &Replica,
    live: &Chain,
    download: &Download,
    sent: &[Sent],
) -> Result<(), Error> {
    let (mars, mut addresses) = (&replica.mars, download.named.clone());
    let check = Check::new(mars.network());
    for Sent { events, .. } in sent {
        let was_called =
            |address| events.iter().any(|event| attribute(event, "_contract_address") == Some(address));
        let paid = paid_in(mars, events);
        for payment in &paid {
            let Some(payee) = payment.to.as_deref() else { continue };
            addresses
                .extend(mars_node::address::decode_account(mars.prefix(), payee).ok().map(|_| payee.into()));
            if let Some(risk) =
                check.known_risk(&Recipient::new(Role::Payee, payee)).filter(|_| !was_called(payee))
            {
                report.warnings.push(Finding::new(payments::text(mars, payment), risk.to_string()));
            }
        }
        report.payments.extend(paid);
    }
    for address in addresses {
        // That includes a contract that the proposal creates.
        let exists = download::contract_info(replica.mars.chain(), &address).await?.is_some()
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
