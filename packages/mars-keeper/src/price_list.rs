//! A file with a line like `BTC=60000` for each asset, from which test chains get their prices. `#` starts a comment.

use std::collections::BTreeMap;
use std::path::Path;

use cosmwasm_std::Decimal;
use mars_client::io::{decimal, text};
use mars_client::{Error, Result};

/// Reads the prices in US dollars, by the symbol of their asset.
pub fn read(path: &Path) -> Result<BTreeMap<String, Decimal>> {
    let text = text::read("price list", path)?;
    parse(&text).map_err(|why| Error::Config(format!("price list {}: {why}", path.display())))
}

fn parse(text: &str) -> Result<BTreeMap<String, Decimal>, String> {
    let mut prices = BTreeMap::new();
    for (line, number) in text.lines().zip(1_usize..) {
        let line = line.split('#').next().unwrap_or_default().trim();
        if line.is_empty() {
            continue;
        }
        let entry = line.split_once('=').map(|(name, price)| (name.trim(), price.trim()));
        let Some((name, price)) = entry.filter(|(name, _)| !name.is_empty()) else {
            return Err(format!("line {number}: expected a line like BTC=60000, got {line:?}"));
        };
        let price = decimal::parse(price).map_err(|error| format!("line {number}: {error}"))?;
        if prices.insert(name.to_string(), price).is_some() {
            return Err(format!("line {number}: {name} appears twice"));
        }
    }
    if prices.is_empty() { Err("it has no prices".into()) } else { Ok(prices) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_is_read_as_editors_save_it() {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&file, "\u{feff}# Dollars\r\n USDC = 1 # stable\r\n\r\nXMS=0.25").unwrap();
        let expected = [("USDC".to_string(), Decimal::one()), ("XMS".to_string(), Decimal::percent(25))];
        assert_eq!(read(file.path()).unwrap(), expected.into());
    }

    #[test]
    fn mistakes_are_named_with_their_line() {
        for (text, named) in [
            ("USDC=1\nBTC 60000", "line 2: expected a line like"),
            ("=1", "line 1: expected a line like"),
            ("BTC=60,000", "line 1: \"60,000\" has a comma"),
            ("BTC=1\n\nBTC=2", "line 3: BTC appears twice"),
            ("# nothing", "no prices"),
        ] {
            let refusal = parse(text).unwrap_err();
            assert!(refusal.contains(named), "{refusal}");
        }
    }
}
