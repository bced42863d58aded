//! A route's terms in proposal files, where addresses are written as on the other chain.

use mars_types::hyperlane::{RouteTerms, Word, unpadded};
use serde_json::{Value, json};

use super::address::{self, EVM_BYTES};
use crate::{Error, Result};

/// The terms with addresses as people write them.
pub fn written(terms: &RouteTerms) -> Value {
    let validators: Value = terms.validators.iter().map(|validator| address::show(validator)).collect();
    let mut written = json!(terms);
    if let Some(fields) = written.as_object_mut() {
        fields.insert("router".into(), address::show(&terms.router).into());
        fields.insert("tree".into(), address::show(&terms.tree).into());
        fields.insert("validators".into(), validators);
    }
    written
}

/// Turns the addresses of written terms into the contract's hex. Other mistakes are for the contract to report.
pub(crate) fn encode(terms: &mut Value) -> Result<()> {
    let length = terms.get("address_bytes").and_then(|length| u8::try_from(length.as_u64()?).ok());
    let Some(length @ (EVM_BYTES | 32)) = length else { return Ok(()) };
    for field in ["router", "tree"] {
        if let Some(Value::String(text)) = terms.get_mut(field)
            && !is_encoded(text, size_of::<Word>())
        {
            *text = hex::encode(read(field, text, length)?);
        }
    }
    for validator in terms.get_mut("validators").and_then(Value::as_array_mut).into_iter().flatten() {
        if let Value::String(text) = validator {
            // Mixed case is a checksum, with or without the prefix.
            if is_encoded(text, EVM_BYTES.into()) {
                text.insert_str(0, "0x");
            }
            *text = hex::encode(unpadded(&read("validators", text, EVM_BYTES)?));
        }
    }
    Ok(())
}

fn is_encoded(text: &str, length: usize) -> bool {
    hex::decode(text).is_ok_and(|bytes| bytes.len() == length)
}

fn read(field: &str, text: &str, length: u8) -> Result<Word> {
    address::parse(text, length).map_err(|error| Error::Usage(format!("{field} of set_route: {error}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_validator_without_its_prefix_must_still_match_its_checksum() {
        let with = |validator| encode(&mut json!({"address_bytes": 20, "validators": [validator]}));
        with("5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed").unwrap();
        let error = with("5aAeb6054F3E94C9b9A09f33669435E7Ef1BeAed").unwrap_err();
        assert!(error.to_string().contains("wrong checksum"), "{error}");
    }

    #[test]
    fn written_and_encoded_terms_mean_the_same() {
        for length in [20, 32] {
            let word = |byte: &str| format!("{:0>64}", byte.repeat(length));
            let terms = json!({"domain": 1, "revision": 1, "name": "far", "router": word("ab"), "tree": word("cd"),
                "address_bytes": length, "validators": ["ef".repeat(20)], "threshold": 1, "cap": "1", "out": "2",
                "home": "3", "fee": "4", "fee_recipient": "mars1relayer"});
            let typed = written(&serde_json::from_value(terms.clone()).unwrap());
            assert_ne!(typed["router"], terms["router"]);
            for mut form in [typed, terms.clone()] {
                encode(&mut form).unwrap();
                assert_eq!(form, terms);
            }
        }
    }
}
