use cosmwasm_std::Uint128;
use mars_client::chain::Included;
use mars_client::interchain::hyperlane::transfers::Transfer;
use mars_client::interchain::hyperlane::{Hyperlane, Quote, address, solana};
use mars_client::io::json::json_of;
use mars_types::TokenBucket;
use mars_types::hyperlane::{RouteResponse, RouteTerms};
use serde_json::json;

use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::table::{Table, fields};

pub fn routes(context: &Context, contract: &Hyperlane) -> Outcome {
    let text = match contract.state.routes.as_slice() {
        [] => "the MarsDAO has not opened any route".into(),
        routes => paragraphs(routes.iter().map(|each| route(context, each)))?,
    };
    Ok(Output::new(json_of(&contract.state)?, text))
}

fn route(context: &Context, route: &RouteResponse) -> Result<Table, Failure> {
    let terms = &route.terms;
    let mut rows = vec![
        ("chain", chain(terms)),
        ("token", remote_token(terms)),
        ("fee", usdm(context, terms.fee)?),
        ("outbound", limit(context, &route.out, route.out_paused)?),
        ("returns", limit(context, &route.home, route.home_paused)?),
        ("escrow", format!("{} of at most {}", usdm(context, route.escrow)?, usdm(context, terms.cap)?)),
        ("revision", terms.revision.to_string()),
        ("Merkle tree", address::show(&terms.tree)),
        ("signatures required", format!("{} of {}", terms.threshold, terms.validators.len())),
    ];
    rows.extend(terms.validators.iter().map(|validator| ("validator", address::show(validator))));
    Ok(fields(rows))
}

pub fn quote(context: &Context, quote: &Quote) -> Outcome {
    let Quote { route, amount, cost, .. } = quote;
    let (recipient, token) = (address::show(&quote.recipient), address::show(&route.terms.router));
    let json = json!({"chain": route.terms.name, "domain": route.terms.domain, "recipient": recipient, "token": token,
        "amount": amount, "fee": cost.fee, "total": cost.total, "home_paused": route.home_paused});
    let table = fields([
        ("destination chain", chain(&route.terms)),
        ("recipient", recipient),
        ("receives", usdm(context, *amount)?),
        ("as the token", remote_token(&route.terms)),
        ("route fee", usdm(context, cost.fee)?),
        ("you pay", usdm(context, cost.total)?),
        ("returns", limit(context, &route.home, route.home_paused)?),
        ("refunds", "none, so check the address".into()),
    ]);
    Ok(Output::new(json, table))
}

pub fn refill(context: &Context, route: &RouteResponse, amount: Uint128) -> Outcome {
    let table = fields([("you donate", usdm(context, amount)?), ("to the escrow for", chain(&route.terms))]);
    Ok(Output::new(json!({"domain": route.terms.domain, "amount": amount}), table))
}

/// The receipt of an outbound transfer.
pub fn sent(context: &Context, contract: &Hyperlane, tx: &Included) -> Option<Output> {
    let sent = Transfer::Sent(contract.sent_in(tx).pop()?);
    Some(Output::new(json!(sent), transfer(context, contract, &sent).ok()?))
}

pub fn transfers(context: &Context, contract: &Hyperlane, transfers: &[Transfer]) -> Outcome {
    let text = paragraphs(transfers.iter().map(|each| transfer(context, contract, each)))?;
    Ok(Output::new(json!({"transfers": transfers}), text))
}

fn transfer(context: &Context, contract: &Hyperlane, transfer: &Transfer) -> Result<Table, Failure> {
    let (id, state, details) = match transfer {
        Transfer::Sent(sent) => {
            let details = vec![
                ("destination chain", chain(&contract.route(&sent.domain.to_string())?.terms)),
                ("recipient", sent.recipient.clone()),
                ("amount", usdm(context, sent.amount)?),
                ("route fee", usdm(context, sent.fee)?),
                (
                    "if it does not arrive",
                    format!("in a checkout of Mars: hyperlane/run deliver {}", sent.txhash),
                ),
            ];
            (&sent.message_id, "sent; only the other chain knows whether it has arrived", details)
        }
        Transfer::PartlyPaid { message_id, unpaid } => (
            message_id,
            "returned in part; the rest needs another delivery",
            vec![("unpaid", usdm(context, *unpaid)?)],
        ),
        Transfer::Delivered { message_id } => (message_id, "returned and paid in full", vec![]),
    };
    Ok(fields([("message ID", format!("0x{id}")), ("state", state.into())].into_iter().chain(details)))
}

fn limit(context: &Context, bucket: &TokenBucket, paused: bool) -> Result<String, Failure> {
    Ok(match (paused, bucket.capacity.is_zero()) {
        (true, _) => "paused".into(),
        (_, true) => "closed".into(),
        _ => format!("{} left of {} a day", usdm(context, bucket.level)?, usdm(context, bucket.capacity)?),
    })
}

fn remote_token(terms: &RouteTerms) -> String {
    let router = address::show(&terms.router);
    match solana::mint(&terms.router).filter(|_| terms.address_bytes != address::EVM_BYTES) {
        Some(mint) => format!("{router}, whose mint is {}", address::show(&mint)),
        None => router,
    }
}

fn chain(terms: &RouteTerms) -> String {
    format!("{} (domain {})", terms.name, terms.domain)
}

pub fn usdm(context: &Context, amount: Uint128) -> Result<String, Failure> {
    Ok(context.show_token("usdm", amount)?)
}

fn paragraphs(tables: impl Iterator<Item = Result<Table, Failure>>) -> Result<String, Failure> {
    let texts = tables.map(|table| Ok(table?.to_string().trim_end().to_string()));
    Ok(texts.collect::<Result<Vec<_>, Failure>>()?.join("\n\n"))
}
