//! Formats fields of contract messages and configurations. Contracts use base units, basis points and seconds
//! without naming them, so the units follow from the names of the fields.

use serde_json::{Map, Value};

use crate::context::Context;
use crate::context::names::{
    AIRDROP, BRIDGE, FIXED_INCOME, GENESIS, INCENTIVES, MEMBERSHIP, PAYMENTS, SALE, STAKING, TREASURY,
    VESTING,
};
use crate::figures::{grouped, lp_text, percent, span, usd, utc};
use crate::output::Output;
use crate::render::table::fields;

/// The position of a value in a message or configuration.
struct Position<'a> {
    /// The contract's name in the network file.
    contract: &'a str,
    path: Vec<&'a str>,
    /// The object that contains the value.
    parent: Option<&'a Map<String, Value>>,
}

/// The leaves of `value` with their paths and formatted values. Missing values are left out.
pub fn leaves(context: &Context, contract: &str, value: &Value) -> Vec<(String, String)> {
    let mut leaves = Vec::new();
    collect(context, &Position { contract, path: Vec::new(), parent: None }, value, &mut leaves);
    leaves
}

/// Shows a contract's configuration.
pub fn config(context: &Context, contract: &str, answer: Value) -> Output {
    let rows = fields(leaves(context, contract, &answer));
    Output::new(answer, rows)
}

fn collect(context: &Context, position: &Position<'_>, value: &Value, leaves: &mut Vec<(String, String)>) {
    let mut leaf = |text: String| leaves.push((position.path.join("."), text));
    match value {
        Value::Null => {}
        Value::Object(map) if asset(context, value).is_none() && !map.is_empty() => {
            for (name, nested) in map {
                let path = position.path.iter().copied().chain([name.as_str()]).collect();
                collect(
                    context,
                    &Position { contract: position.contract, path, parent: Some(map) },
                    nested,
                    leaves,
                );
            }
        }
        Value::Array(list) if !list.is_empty() && list.iter().all(Value::is_object) => {
            for (number, nested) in list.iter().enumerate() {
                let number = number.to_string();
                let path = position.path.iter().copied().chain([number.as_str()]).collect();
                collect(
                    context,
                    &Position { contract: position.contract, path, parent: None },
                    nested,
                    leaves,
                );
            }
        }
        Value::Array(list) => {
            let texts: Vec<String> = list.iter().map(|value| text(context, position, value)).collect();
            leaf(if texts.is_empty() { "none".into() } else { texts.join(", ") });
        }
        value => leaf(text(context, position, value)),
    }
}

fn text(context: &Context, position: &Position<'_>, value: &Value) -> String {
    if let Some(symbol) = asset(context, value) {
        return symbol;
    }
    let plain = match value {
        Value::String(text) => text.clone(),
        Value::Object(map) if map.is_empty() => "yes".into(),
        other => other.to_string(),
    };
    match plain.parse::<u128>() {
        // Amounts are strings. Numbers are mostly ids, which have no separators.
        Ok(number) => figure(context, position, number)
            .unwrap_or_else(|| if value.is_string() { grouped(&plain) } else { plain }),
        Err(_) => context.name(&plain),
    }
}

/// The symbol, if the value is an asset.
fn asset(context: &Context, value: &Value) -> Option<String> {
    let asset: mars_types::AssetUnchecked = serde_json::from_value(value.clone()).ok()?;
    Some(context.symbol(&asset))
}

/// Formats a number with its unit, or returns none if it has no unit.
fn figure(context: &Context, position: &Position<'_>, number: u128) -> Option<String> {
    let mut names = position.path.iter().rev().copied();
    let (name, parent) = (names.next()?, names.next().unwrap_or_default());
    let seconds = || u64::try_from(number).ok();
    let token = |contract: &str| {
        let address = &context.network().ok()?.contract(contract).ok()?.address;
        Some(context.show_amount(&mars_types::AssetUnchecked::cw20(address), number.into()))
    };
    if is_ratio(position.contract, parent, name) {
        return Some(percent(Some(number.into())));
    }
    let sibling = |name: &str| position.parent.and_then(|parent| parent.get(name));
    match (position.contract, name) {
        (INCENTIVES, "rate" | "pot")
        | (GENESIS, "bonus")
        | (SALE, "supply")
        | (VESTING | AIRDROP, "amount")
        | (MEMBERSHIP, "xms") => return token("xms"),
        (GENESIS, "cap" | "minimum" | "least")
        | (FIXED_INCOME, "cap" | "debt" | "min_debt" | "min_out" | "notes" | "reserve")
        | (MEMBERSHIP | PAYMENTS, "usdm") => return token("usdm"),
        (BRIDGE, "out" | "home") => {
            let token = mars_types::AssetUnchecked::cw20(sibling("token")?.as_str()?);
            return Some(context.show_amount(&token, number.into()));
        }
        (FIXED_INCOME, "date" | "from" | "to") => return seconds().map(utc),
        (SALE, "release") => return seconds().map(span),
        _ => {}
    }
    match (parent, name) {
        (_, "amount" | "cap" | "account_cap") => {
            if let Some(of) = sibling("asset")
                .and_then(|of| serde_json::from_value::<mars_types::AssetUnchecked>(of.clone()).ok())
            {
                return Some(context.show_amount(&of, number.into()));
            }
            match (position.contract, parent, name) {
                (TREASURY, _, "cap") => Some(usd(number.into())),
                (TREASURY, "claim_basket", _) => token("usdm"),
                (TREASURY, "withdraw_reserve", _) | (STAKING, ..) => token("xms"),
                ("usdm" | "xms", ..) => token(position.contract),
                _ => None,
            }
        }
        (
            _,
            "sunset" | "deadline" | "until" | "since" | "start" | "end" | "expiry" | "launched_at"
            | "next_distribution",
        ) => seconds().map(|time| if time == 0 { "-".into() } else { utc(time) }),
        (
            _,
            "unbonding" | "buy_back_window" | "duration" | "delay" | "voting" | "timelock" | "grace"
            | "interval" | "max_age" | "memory" | "min_age",
        ) => seconds().map(span),
        (_, "bootstrap_floor" | "min_depth") => Some(usd(number.into())),
        ("ceiling" | "mint_limit", "floor") | (_, "mint_floor") => token("usdm"),
        ("emission" | "planned", "total") | (_, "retained") => token("xms"),
        (_, "lp" | "min_lp" | "min_staked") => Some(lp_text(number.into())),
        _ => None,
    }
}

/// Whether the field `name` of the object `parent` is in basis points.
fn is_ratio(contract: &str, parent: &str, name: &str) -> bool {
    match (contract, parent, name) {
        (INCENTIVES, _, "trade_share")
        | (PAYMENTS, _, "fee")
        | (MEMBERSHIP, _, "boarding_pass" | "captain" | "item")
        | (
            FIXED_INCOME,
            _,
            "fee" | "floor" | "slope" | "to_reserve" | "factor" | "line" | "bonus" | "least" | "late"
            | "goal",
        ) => true,
        // The fee for creating a pool.
        (_, "fee", "amount") => false,
        (
            _,
            "mint_fee"
            | "class_limit"
            | "epoch_budget"
            | "day_budget"
            | "constant_product_fee"
            | "stable_fee"
            | "fee",
            _,
        )
        | (_, "ceiling", "step" | "day_growth")
        | (_, "mint_limit", "rate")
        | (
            _,
            _,
            "support_ratio" | "redemption_fee" | "exit_fee" | "exit_budget" | "spend_limit" | "mint_rate"
            | "threshold" | "quorum" | "heavy_quorum" | "share_limit" | "limits" | "slice" | "slippage"
            | "burn" | "retain" | "deviation" | "bound",
        ) => true,
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use mars_types::Contract;

    use super::*;

    /// Collects the fields of a JSON schema that have a type of the protocol: parent, name and type.
    fn fields<'a>(root: &'a Value, node: &'a Value, path: [&'a str; 2], found: &mut Vec<[&'a str; 3]>) {
        if let Some(kind) = node["$ref"].as_str().and_then(|link| link.rsplit('/').next()) {
            let field = [path[0], path[1], kind];
            if !found.contains(&field) {
                found.push(field);
                fields(root, &root["definitions"][kind], path, found);
            }
            return;
        }
        let variants =
            ["allOf", "anyOf", "oneOf"].into_iter().filter_map(|key| node[key].as_array()).flatten();
        for nested in variants.chain(node.get("items")) {
            fields(root, nested, path, found);
        }
        for (name, nested) in node["properties"].as_object().into_iter().flatten() {
            fields(root, nested, [path[1], name], found);
        }
    }

    #[test]
    fn all_basis_points_and_no_amounts_are_shown_as_percentages() {
        let mut ratios = 0;
        for contract in Contract::ALL.into_iter().filter(|contract| !contract.is_token()) {
            let file = format!("{}/../../schema/mars-{}.json", env!("CARGO_MANIFEST_DIR"), contract.title());
            let schema: Value = serde_json::from_slice(&std::fs::read(file).unwrap()).unwrap();
            for root in [&schema["execute"], &schema["responses"]["config"]] {
                let mut found = vec![];
                fields(root, root, ["", ""], &mut found);
                for [parent, name, kind] in
                    found.into_iter().filter(|[.., kind]| ["Bps", "Uint128"].contains(kind))
                {
                    let key = contract.info().key;
                    assert_eq!(is_ratio(key, parent, name), kind == "Bps", "{key}: {parent}.{name}");
                    ratios += usize::from(kind == "Bps");
                }
            }
        }
        assert!(ratios > 50, "{ratios}");
    }
}
