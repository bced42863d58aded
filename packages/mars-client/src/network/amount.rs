//! Parses amounts such as `1.5USDM`, `1500000uusdm` and `100USDC`, exactly and without guessing.

use std::fmt;

use cosmwasm_std::Uint128;
use mars_types::AssetAmount;

use crate::network::Asset;

/// Why a text is not a valid amount on this network.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum AmountError {
    #[error(
        "{text:?} is not an amount: expected digits, optionally a point and digits, then an asset, like 1.5USDM or 1500000uusdm{}",
        if text.contains(',') { "; commas separate amounts, not thousands" } else { "" }
    )]
    Form { text: String },
    #[error("asset {unit:?} is not known to this network{}", suggestion.as_ref().map(|s| format!("; did you mean {s}?")).unwrap_or_default())]
    Unknown { unit: String, suggestion: Option<String> },
    #[error(
        "asset {unit:?} is ambiguous: it can mean {first} or {second}; put a space before the asset, or use its base denom"
    )]
    Ambiguous { unit: String, first: String, second: String },
    #[error("{text:?} has {found} decimals, {unit} has {limit}")]
    Decimals { text: String, unit: String, found: usize, limit: u32 },
    #[error("{asset} appears twice in {text:?}")]
    Twice { text: String, asset: String },
    #[error("{text:?} is too large: the maximum is 2^128 - 1 base units")]
    Overflow { text: String },
}

/// An amount of an asset in base units.
#[derive(Debug, Clone, PartialEq)]
pub struct Amount {
    pub value: Uint128,
    pub asset: Asset,
}

impl From<&Amount> for AssetAmount {
    fn from(amount: &Amount) -> Self {
        Self { asset: crate::trade::trusted((&amount.asset).into()), amount: amount.value }
    }
}

impl Amount {
    /// Parses an amount, with or without a space before the asset.
    pub fn parse(text: &str, assets: &[Asset]) -> Result<Self, AmountError> {
        let form = || AmountError::Form { text: text.into() };
        let (number, unit) = split(text.trim(), assets)?.ok_or_else(form)?;
        let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
        if unit.is_empty() || !unit.chars().all(is_unit_character) {
            return Err(form());
        }
        let (asset, exponent) = find_unit(unit, assets)?;
        let value = base_units(text, unit, whole, fraction, exponent)?;
        Ok(Self { value, asset: asset.clone() })
    }

    /// Parses amounts of different assets, separated by commas.
    pub fn parse_list(text: &str, assets: &[Asset]) -> Result<Vec<Self>, AmountError> {
        let mut amounts: Vec<Self> = Vec::new();
        for part in text.split(',') {
            let amount = match Self::parse(part.trim(), assets) {
                // A comma within a number, like 1,500USDM.
                Err(AmountError::Form { .. }) if is_number(part.trim()) => {
                    return Err(AmountError::Form { text: text.into() });
                }
                amount => amount?,
            };
            if amounts.iter().any(|other| other.asset.base == amount.asset.base) {
                return Err(AmountError::Twice { text: text.into(), asset: amount.asset.base });
            }
            amounts.push(amount);
        }
        Ok(amounts)
    }
}

/// The amount in the asset's display unit: `1.5 USDM`.
impl fmt::Display for Amount {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", decimal_text(self.value, self.asset.decimals()), self.asset.symbol)
    }
}

/// `value` × 10^-`decimals`, exactly, without trailing zeros.
pub fn decimal_text(value: Uint128, decimals: u32) -> String {
    with_point(&value.to_string(), decimals)
}

/// Like [`decimal_text`], for the digits of a number of any size.
pub(crate) fn with_point(digits: &str, decimals: u32) -> String {
    let width = usize::try_from(decimals).unwrap_or(usize::MAX);
    let digits = format!("{digits:0>pad$}", pad = width.saturating_add(1));
    let (whole, fraction) = digits.split_at(digits.len().saturating_sub(width));
    match fraction.trim_end_matches('0') {
        "" => whole.to_string(),
        fraction => format!("{whole}.{fraction}"),
    }
}

/// Adds thousands separators: `1234567.5` becomes `1,234,567.5`.
pub fn grouped(number: &str) -> String {
    let (whole, fraction) = number.find('.').map_or((number, ""), |point| number.split_at(point));
    if !whole.chars().all(|c| c.is_ascii_digit()) {
        return number.into();
    }
    let mut text = String::with_capacity(number.len().saturating_mul(2));
    for (place, digit) in whole.chars().enumerate() {
        if place > 0 && whole.len().saturating_sub(place) % 3 == 0 {
            text.push(',');
        }
        text.push(digit);
    }
    text + fraction
}

/// Splits an amount into number and unit, or returns none if it does not start with a number. Without a
/// space, units can start with a digit: 51INCH is 5 1INCH if 1INCH is listed and INCH is not.
fn split<'a>(text: &'a str, assets: &[Asset]) -> Result<Option<(&'a str, &'a str)>, AmountError> {
    if let Some((number, unit)) = text.split_once(char::is_whitespace) {
        return Ok(Some((number, unit.trim_start())).filter(|(number, _)| is_number(number)));
    }
    let Some(end) = text.find(|c: char| !c.is_ascii_digit() && c != '.') else {
        return Ok(None);
    };
    let plain = Some(text.split_at(end))
        .filter(|(number, unit)| is_number(number) && unit.starts_with(|c: char| c.is_ascii_alphabetic()));
    let starts_with_digit = |unit: &&str| unit.starts_with(|c: char| c.is_ascii_digit());
    let mut candidates: Vec<(&str, &str)> = assets
        .iter()
        .flat_map(|asset| asset.units().map(|(unit, _)| unit))
        .filter(starts_with_digit)
        .filter_map(|unit| text.strip_suffix(unit).filter(|number| is_number(number)))
        .map(|number| text.split_at(number.len()))
        .collect();
    candidates.extend(plain.filter(|(_, unit)| find_asset(unit, assets).is_ok()));
    candidates.sort_unstable();
    candidates.dedup();
    match candidates.as_slice() {
        [] => Ok(plain),
        [candidate] => Ok(Some(*candidate)),
        [first, second, ..] => {
            let text_of = |(number, unit): &(&str, &str)| format!("{number} {unit}");
            Err(AmountError::Ambiguous { unit: text.into(), first: text_of(first), second: text_of(second) })
        }
    }
}

fn is_number(text: &str) -> bool {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, "0"));
    [whole, fraction].iter().all(|part| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit()))
}

fn base_units(
    text: &str,
    unit: &str,
    whole: &str,
    fraction: &str,
    exponent: u32,
) -> Result<Uint128, AmountError> {
    let places = usize::try_from(exponent).unwrap_or(usize::MAX);
    if fraction.len() > places {
        let (text, unit) = (text.into(), unit.into());
        return Err(AmountError::Decimals { text, unit, found: fraction.len(), limit: exponent });
    }
    let padding = "0".repeat(places.saturating_sub(fraction.len()));
    format!("{whole}{fraction}{padding}")
        .parse::<u128>()
        .map(Uint128::new)
        .map_err(|_| AmountError::Overflow { text: text.into() })
}

/// Finds an asset by symbol, denom, alias or `native:DENOM`.
pub fn find_asset<'a>(name: &str, assets: &'a [Asset]) -> Result<&'a Asset, AmountError> {
    let mut found = assets.iter().filter(|asset| exponents(asset, name).next().is_some());
    match (found.next(), found.next()) {
        (Some(asset), None) => Ok(asset),
        (None, _) => Err(unknown(name, assets)),
        (Some(first), Some(second)) => Err(AmountError::Ambiguous {
            unit: name.into(),
            first: first.base.clone(),
            second: second.base.clone(),
        }),
    }
}

pub(crate) fn find_unit<'a>(unit: &str, assets: &'a [Asset]) -> Result<(&'a Asset, u32), AmountError> {
    let asset = find_asset(unit, assets)?;
    let mut exponents: Vec<u32> = exponents(asset, unit).collect();
    exponents.sort_unstable();
    exponents.dedup();
    match exponents.as_slice() {
        [] => Err(unknown(unit, assets)),
        [exponent] => Ok((asset, *exponent)),
        [first, second, ..] => Err(AmountError::Ambiguous {
            unit: unit.into(),
            first: format!("{} x 10^{first}", asset.base),
            second: format!("{} x 10^{second}", asset.base),
        }),
    }
}

/// The exponents of the asset's units with this name.
fn exponents(asset: &Asset, name: &str) -> impl Iterator<Item = u32> {
    let is_id = asset.cw20_address().is_none() && name.strip_prefix("native:") == Some(asset.base.as_str());
    let named = asset.units().filter(move |(unit, _)| *unit == name).map(|(_, exponent)| exponent);
    named.chain(is_id.then_some(0))
}

fn unknown(unit: &str, assets: &[Asset]) -> AmountError {
    let similar = assets.iter().flat_map(Asset::units).find(|(name, _)| name.eq_ignore_ascii_case(unit));
    AmountError::Unknown { unit: unit.into(), suggestion: similar.map(|(name, _)| name.to_string()) }
}

/// Characters of bank denoms, and of `cw20:ADDRESS`.
fn is_unit_character(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '/' | ':' | '.' | '_' | '-')
}

/// `value` × 10^-`decimals`, with thousands separators: `1,234.5`.
pub fn decimal(value: Uint128, decimals: u32) -> String {
    grouped(&decimal_text(value, decimals))
}

/// Formats an amount in whole tokens: `1,234.5 USDC`.
pub fn amount_text(value: Uint128, asset: &Asset) -> String {
    format!("{} {}", decimal(value, asset.decimals()), asset.symbol)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::network::DenomUnit;

    fn assets() -> Vec<Asset> {
        vec![
            Asset::native("uusdc", "USDC", 6),
            Asset::cw20("mars1usdm", "USDM", 6),
            Asset::native("wei", "ETH", 18),
            Asset::native("brick", "BRICK", 0),
        ]
    }

    fn parse(text: &str) -> Result<(u128, String), AmountError> {
        Amount::parse(text, &assets()).map(|a| (a.value.u128(), a.asset.base))
    }

    #[test]
    fn parses_display_and_base_units_exactly() {
        assert_eq!(parse("1.5USDM"), Ok((1_500_000, "cw20:mars1usdm".into())));
        assert_eq!(parse("1500000uusdm"), Ok((1_500_000, "cw20:mars1usdm".into())));
        assert_eq!(parse("1500000cw20:mars1usdm"), Ok((1_500_000, "cw20:mars1usdm".into())));
        assert_eq!(parse("100USDC"), Ok((100_000_000, "uusdc".into())));
        assert_eq!(parse("0.000001usdc"), Ok((1, "uusdc".into())));
        assert_eq!(parse("0.000000000000000001ETH"), Ok((1, "wei".into())));
        assert_eq!(parse("7native:uusdc"), Ok((7, "uusdc".into())));
        assert_eq!(parse("7BRICK"), Ok((7, "brick".into())));
        assert_eq!(parse("0USDM"), Ok((0, "cw20:mars1usdm".into())));
    }

    #[test]
    fn refuses_invalid_amounts() {
        for text in [
            "",
            "USDM",
            "1",
            "1.USDM",
            ".5USDM",
            "1..5USDM",
            "1.2.3USDM",
            "+1USDM",
            "-1USDM",
            "1,5USDM",
            "1_0USDM",
            "١USDM",
        ] {
            assert!(matches!(parse(text), Err(AmountError::Form { .. })), "{text:?}: {:?}", parse(text));
        }
        // The exponent is parsed as the unit `e6USDM`, which does not exist.
        assert!(matches!(parse("1e6USDM"), Err(AmountError::Unknown { .. })));
        let decimals =
            AmountError::Decimals { text: "1.5000000USDM".into(), unit: "USDM".into(), found: 7, limit: 6 };
        assert_eq!(parse("1.5000000USDM"), Err(decimals));
        assert!(matches!(parse("1.5uusdm"), Err(AmountError::Decimals { limit: 0, .. })));
        assert!(matches!(parse("1.0BRICK"), Err(AmountError::Decimals { limit: 0, .. })));
        assert_eq!(
            parse("1Usdc"),
            Err(AmountError::Unknown { unit: "Usdc".into(), suggestion: Some("usdc".into()) })
        );
        assert!(parse("340282366920938463463374607431768211455uusdc").is_ok());
        assert!(matches!(
            parse("340282366920938463463374607431768211456uusdc"),
            Err(AmountError::Overflow { .. })
        ));
        assert!(matches!(parse("340282366920938463464ETH"), Err(AmountError::Overflow { .. })));
    }

    #[test]
    fn accepts_amounts_as_shown_in_tables() {
        assert_eq!(parse("1.5 USDM"), parse("1.5USDM"));
        assert_eq!(parse(" 1.5 USDM "), parse("1.5USDM"));
        let comma = Amount::parse_list("1,500USDM", &assets()).unwrap_err().to_string();
        assert!(comma.contains("\"1,500USDM\"") && comma.contains("commas separate amounts"), "{comma}");
    }

    #[test]
    fn symbols_can_start_with_a_digit() {
        let mut assets = assets();
        assets.push(Asset::native("uinch", "1INCH", 6));
        let parse = |text: &str, assets: &[Asset]| {
            Amount::parse(text, assets).map(|a| (a.value.u128(), a.asset.base))
        };
        for five in ["51INCH", "5.01INCH", "5 1INCH", "5.01inch", "5000000uinch"] {
            assert_eq!(parse(five, &assets), Ok((5_000_000, "uinch".into())), "{five}");
        }
        assert!(matches!(parse("1INCH", &assets), Err(AmountError::Unknown { .. })), "no number before it");
        assert_eq!(parse("5USDC", &assets), Ok((5_000_000, "uusdc".into())));
        assets.push(Asset::native("uother", "INCH", 6));
        assert!(matches!(parse("51INCH", &assets), Err(AmountError::Ambiguous { .. })));
        assert_eq!(parse("51 INCH", &assets), Ok((51_000_000, "uother".into())));
    }

    #[test]
    fn refuses_ambiguous_units() {
        let mut assets = assets();
        assets.push(Asset::native("ibc/00", "USDC", 6));
        assert!(matches!(Amount::parse("1USDC", &assets), Err(AmountError::Ambiguous { .. })));
        assert!(Amount::parse("1uusdc", &assets).is_ok());
        let mut own = Asset::native("milli", "THING", 3);
        own.denom_units.push(DenomUnit { denom: "THING".into(), exponent: 6, aliases: vec![] });
        assert!(matches!(Amount::parse("1THING", &[own]), Err(AmountError::Ambiguous { .. })));
    }

    #[test]
    fn lists_keep_their_order() {
        let list = Amount::parse_list("1USDC, 2uusdm", &assets()).unwrap();
        assert_eq!(list.iter().map(ToString::to_string).collect::<Vec<_>>(), ["1 USDC", "0.000002 USDM"]);
        assert!(Amount::parse_list("1USDC,", &assets()).is_err());
        let twice = AmountError::Twice { text: "1USDC,2uusdc".into(), asset: "uusdc".into() };
        assert_eq!(Amount::parse_list("1USDC,2uusdc", &assets()), Err(twice));
    }

    proptest! {
        #[test]
        fn displayed_amounts_can_be_parsed(value: u128, decimals in 0u32..=18) {
            let asset = Asset::native("base", "SHOWN", decimals);
            let shown = Amount { value: Uint128::new(value), asset: asset.clone() }.to_string().replace(' ', "");
            prop_assert_eq!(Amount::parse(&shown, &[asset]).unwrap().value.u128(), value);
        }

        #[test]
        fn parsing_never_panics(text in ".{0,40}") {
            let _ = Amount::parse(&text, &assets());
        }
    }
}
