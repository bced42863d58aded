//! Reads what a transaction did from the events of its contracts.

use cosmwasm_std::Uint128;
use mars_client::chain::Included;
use mars_client::network::Asset;
use mars_format::figures::{amount_text, decimal, grouped, lp_text, span, utc};
use mars_types::events::TypedEvent;
use serde_json::{Map, Value};

use crate::context::Context;
use crate::output::Output;
use crate::output::table::{Table, fields, list};

/// The attributes of a contract event.
pub struct EventReceipt(Map<String, Value>);

/// All events of a type, in order.
pub fn all<E: TypedEvent>(tx: &Included) -> Vec<EventReceipt> {
    let kind = format!("wasm-{}", E::TYPE);
    let events = tx.events.iter().filter(|event| event.kind == kind);
    let receipt = events.map(|event| {
        EventReceipt(
            E::ATTRIBUTES.iter().map(|name| (name.to_string(), event.attribute(name).into())).collect(),
        )
    });
    receipt.collect()
}

/// The first event of a type.
pub fn first<E: TypedEvent>(tx: &Included) -> Option<EventReceipt> {
    all::<E>(tx).into_iter().next()
}

/// The manual's term for an event attribute.
fn label(attribute: &str) -> String {
    match attribute {
        "date" => "maturity".into(),
        "units" => "pool shares".into(),
        _ => attribute.replace('_', " "),
    }
}

/// Shows the first event of a type, with each attribute as `format` returns it.
fn show_first<E: TypedEvent>(
    tx: &Included,
    format: impl Fn(&EventReceipt, &str) -> String,
) -> Option<Output> {
    let receipt = first::<E>(tx)?;
    let table = fields(E::ATTRIBUTES.iter().map(|name| (label(name), format(&receipt, name))));
    Some(receipt.with(table))
}

/// Shows the first event of a type. Its amounts are XMS, unless it names a token.
pub fn show_event<E: TypedEvent>(context: &Context, tx: &Included) -> Option<Output> {
    show_event_in::<E>(context, tx, "xms")
}

/// Like [`show_event`], with amounts in the token of the contract called `currency`.
pub fn show_event_in<E: TypedEvent>(context: &Context, tx: &Included, currency: &str) -> Option<Output> {
    show_first::<E>(tx, |receipt, name| {
        let (value, token) = (receipt.text(name), receipt.text("token"));
        match name {
            "start" | "end" | "timeout" => receipt.moment(name),
            "duration" => value.parse().map_or_else(|_| value.into(), span),
            "amount" if !token.is_empty() => amount(context, value, &format!("cw20:{token}")),
            "amount" | "assigned" | "funded" | "left" | "price" | "total" => {
                receipt.token(context, name, currency)
            }
            _ => value.into(),
        }
    })
}

/// Shows the first event of fixed income or payments of a type.
pub fn show_income<E: TypedEvent>(context: &Context, tx: &Included) -> Option<Output> {
    show_first::<E>(tx, |receipt, name| match name {
        "date" => receipt.moment(name),
        "asset" => receipt.symbol(context, name),
        "paid" | "taken" | "collateral" | "lot" => receipt.amount(context, name, "asset"),
        "amount" if E::ATTRIBUTES.contains(&"asset") => receipt.amount(context, name, "asset"),
        "notes" | "usdm" | "fee" | "net" | "debt" | "amount" | "reserve" | "refunded" | "left"
        | "max_bid" => receipt.token(context, name, "usdm"),
        "units" | "held" => {
            let number = receipt.text(name).parse::<u128>();
            number.map_or_else(|_| receipt.text(name).into(), |units| decimal(units.into(), 6))
        }
        _ => receipt.text(name).into(),
    })
}

/// Shows the first event of a type, whose amounts are of the `denom` or `asset` that it names.
pub fn show_moved<E: TypedEvent>(context: &Context, tx: &Included) -> Option<Output> {
    show_first::<E>(tx, |receipt, name| match (name, receipt.text("denom")) {
        ("amount", "") => receipt.amount(context, name, "asset"),
        ("amount" | "locked" | "burned", denom) => context.show_coin(denom, receipt.text(name)),
        ("asset", _) => receipt.symbol(context, name),
        _ => context.name(receipt.text(name)),
    })
}

/// Shows several events as a list. None if there are no events.
pub fn listed<const N: usize>(
    all: Vec<EventReceipt>,
    header: [&str; N],
    row: impl Fn(&EventReceipt) -> [String; N],
) -> Option<Output> {
    let table = list(&header, all.iter().map(row));
    let json: Vec<Value> = all.into_iter().map(|receipt| receipt.0.into()).collect();
    if json.is_empty() { None } else { Some(Output::new(json.into(), table)) }
}

impl EventReceipt {
    pub fn into_json(self) -> Value {
        self.0.into()
    }

    /// An attribute, or an empty text if the event does not have it.
    pub fn text(&self, name: &str) -> &str {
        self.0.get(name).and_then(Value::as_str).unwrap_or_default()
    }

    /// Formats an attribute that is a block time.
    pub fn moment(&self, name: &str) -> String {
        self.text(name).parse().map_or_else(|_| self.text(name).into(), utc)
    }

    /// Formats an attribute that is an amount of a token of the protocol.
    pub fn token(&self, context: &Context, name: &str, contract: &str) -> String {
        let address = context.network_file().ok().and_then(|network| network.contract(contract).ok());
        let asset = address.and_then(|contract| {
            context.file_assets().iter().find(|asset| asset.cw20_address() == Some(&contract.address))
        });
        match asset {
            Some(asset) => amount_of(self.text(name), asset),
            None => format!("{} u{contract}", self.text(name)),
        }
    }

    /// Formats an attribute that is an amount of LP tokens.
    pub fn lp(&self, name: &str) -> String {
        self.text(name).parse::<u128>().map_or_else(|_| self.text(name).into(), |units| lp_text(units.into()))
    }

    /// Parses an attribute with amounts in the order of a pool's assets.
    pub fn amounts(&self, name: &str) -> Vec<Uint128> {
        self.text(name)
            .split(',')
            .filter_map(|amount| amount.parse::<u128>().ok())
            .map(Uint128::new)
            .collect()
    }

    /// Formats an attribute that is an amount of the asset in another attribute.
    pub fn amount(&self, context: &Context, name: &str, asset: &str) -> String {
        amount(context, self.text(name), self.text(asset))
    }

    /// The symbol of the asset in an attribute, or the attribute itself if the asset is not listed.
    pub fn symbol(&self, context: &Context, name: &str) -> String {
        context.listed(&self.text(name)).map_or_else(|| self.text(name).into(), |asset| asset.symbol.clone())
    }

    /// The output with the event as JSON and `table` as text.
    pub fn with(self, table: Table) -> Output {
        Output::new(self.0.into(), table)
    }
}

/// Formats an amount of an asset given as `native:DENOM` or `cw20:ADDRESS`.
pub fn amount(context: &Context, value: &str, asset: &str) -> String {
    match context.listed(&asset) {
        Some(listed) => amount_of(value, listed),
        None => format!("{} {asset}", grouped(value)),
    }
}

pub fn amount_of(value: &str, asset: &Asset) -> String {
    match value.parse() {
        Ok(value) => amount_text(value, asset),
        Err(_) => format!("{value} {}", asset.base),
    }
}

#[cfg(test)]
mod tests {
    use cosmwasm_std::Addr;
    use mars_client::chain::{Attribute, Event};
    use mars_types::events::{BridgedOut, Streamed};

    use super::*;

    fn shown<E: TypedEvent + Into<cosmwasm_std::Event>>(event: E) -> String {
        let attributes = event.into().attributes.into_iter();
        let attributes = attributes.map(|pair| Attribute { key: pair.key, value: pair.value }).collect();
        let tx = Included {
            txhash: String::new(),
            height: 1,
            index: 0,
            codespace: String::new(),
            code: 0,
            log: String::new(),
            gas_used: 0,
            gas_wanted: 0,
            events: vec![Event { kind: format!("wasm-{}", E::TYPE), attributes }],
            tx: Vec::new(),
        };
        show_event::<E>(&Context::for_tests(), &tx).unwrap().text().into()
    }

    #[test]
    fn amounts_and_times_have_units() {
        let (sender, amount) = (Addr::unchecked("mars1sender"), Uint128::new(1_500_000_000));
        let total = amount + amount;
        let stream = "emission".into();
        let streamed = shown(Streamed { sender: sender.clone(), stream, amount, total, duration: 172_800 });
        assert!(
            ["1,500 XMS", "3,000 XMS", "2 days"].iter().all(|text| streamed.contains(text)),
            "{streamed}"
        );

        let token = Addr::unchecked(Context::for_tests().contract("usdm").unwrap());
        let (channel, receiver) = ("channel-0".into(), "other1receiver".into());
        let sent = shown(BridgedOut { sender, channel, receiver, token, amount, timeout: 1_795_650_894 });
        assert!(sent.contains("1,500 USDM") && sent.contains("2026-11-25 23:54:54 UTC"), "{sent}");
    }
}
