//! The checkout's shared vectors, which the TypeScript package must pass too.
#![allow(clippy::unwrap_used, clippy::indexing_slicing)]

use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;

use cosmwasm_std::HexBinary;
use mars_client::checkout::invoice::SignedInvoice;
use mars_client::checkout::{CheckoutError, Details, LocalPrice, Rate};
use mars_client::keyring::Key;
use mars_types::payments::Invoice;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

fn vectors<T: DeserializeOwned>(section: &str) -> T {
    let all: Value = serde_json::from_str(include_str!("../../../tests/vectors/checkout.json")).unwrap();
    serde_json::from_value(all[section].clone()).unwrap()
}

fn till() -> Key {
    Key::from_hex(&vectors::<String>("key")).unwrap()
}

/// A result, or its error's variant in snake case.
fn outcome(result: Result<String, CheckoutError>) -> String {
    result.unwrap_or_else(|error| {
        let mut name = String::new();
        for letter in format!("{error:?}").chars().take_while(char::is_ascii_alphabetic) {
            name.extend((letter.is_uppercase() && !name.is_empty()).then_some('_'));
            name.push(letter.to_ascii_lowercase());
        }
        name
    })
}

#[test]
fn prices() {
    for [typed, currency, rate, expected] in vectors::<Vec<[String; 4]>>("prices") {
        let read = || {
            let price = LocalPrice::new(&typed, &Rate::typed(&rate, currency.parse()?)?)?;
            Ok(format!("{} / {} = {}", price.amount, price.rate, price.usdm()?))
        };
        assert_eq!(outcome(read()), expected, "{typed} {currency} at {rate}");
    }
}

#[test]
fn settlements() {
    let signed = SignedInvoice::parse(&vectors::<String>("settled_link")).unwrap();
    for (name, changes, expected) in vectors::<Vec<(String, Map<String, Value>, bool)>>("settlements") {
        let mut payment: Map<String, Value> = vectors("payment");
        payment.extend(changes);
        let payment = serde_json::from_value(payment.into()).unwrap();
        assert_eq!(signed.is_settled_by(&payment), expected, "{name}");
    }
}

#[test]
fn sources() {
    for (response, expected) in vectors::<Vec<(Value, String)>>("sources") {
        let rate = Rate::read(&response, "MXN".parse().unwrap(), vectors("now"));
        assert_eq!(outcome(rate.map(|rate| rate.value)), expected, "{response}");
    }
}

#[test]
fn unusable_sources() {
    for (response, cause) in vectors::<Vec<(Value, String)>>("unusable_sources") {
        let error = Rate::read(&response, "MXN".parse().unwrap(), vectors("now")).unwrap_err();
        assert!(
            matches!(&error, CheckoutError::Source(text) if text.contains(&cause)),
            "{response}: {error}"
        );
    }
}

#[tokio::test]
async fn a_response_has_a_maximum_size() {
    let max: usize = vectors("max_response");
    for (size, cause) in [(max, "unsupported format".into()), (max + 1, format!("more than {max} bytes"))] {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        std::thread::spawn(move || {
            let (mut stream, _) = listener.accept()?;
            BufReader::new(&stream).lines().map_while(Result::ok).find(String::is_empty);
            write!(stream, "HTTP/1.0 200 OK\r\n\r\n[{}]", " ".repeat(size - 2))
        });
        let error = Rate::fetch(&url, "MXN".parse().unwrap(), 0).await.unwrap_err();
        assert!(error.to_string().contains(&cause), "{error}");
    }
}

#[test]
fn texts_as_the_buyer_sees_them() {
    for [text, expected] in vectors::<Vec<[String; 2]>>("texts") {
        let details =
            Details { description: Some(text.clone()), reference: Some(text), ..Details::default() };
        let invoice = Invoice { merchant: 1, id: "a".into(), usdm: 5_000_000u128.into(), expiry: 0 };
        let seen = details.issue(&till(), "mars-1", "mars1payments", invoice).map(|issued| {
            let keys = [till().public().to_bytes().into()];
            let seen = Details::verify(&issued.link(""), &issued.signed, &keys).unwrap();
            assert_eq!(seen.description, seen.reference);
            seen.description.unwrap_or_default()
        });
        assert_eq!(outcome(seen), expected);
    }
}

#[test]
fn issued_links() {
    for (id, details, expected) in vectors::<Vec<(String, Details, String)>>("issued") {
        let invoice = Invoice { merchant: 1, id, usdm: 5_000_000u128.into(), expiry: vectors("now") };
        let issued = details.clone().issue(&till(), "mars-1", "mars1payments", invoice);
        assert_eq!(outcome(issued.map(|issued| issued.link(""))), expected, "{details:?}");
    }
}

#[test]
fn verified_links() {
    let keys = [vec![2; 33].into(), till().public().to_bytes().into()];
    for [name, link, expected] in vectors::<Vec<[String; 3]>>("verified") {
        let texts = Details::verify(&link, &SignedInvoice::parse(&link).unwrap(), &keys).map(|details| {
            let Details { description, reference, return_url, price } = details;
            [description, reference, return_url, price.map(|price| price.amount)]
                .map(Option::unwrap_or_default)
                .join("|")
        });
        assert_eq!(outcome(texts), expected, "{name}");
    }
}

#[test]
fn released_links() {
    #[derive(serde::Deserialize)]
    struct Released {
        link: String,
        public_key: HexBinary,
        chain_id: String,
        contract: String,
        invoice: Invoice,
        signature: HexBinary,
        details: Details,
    }
    let all: Vec<Released> =
        serde_json::from_str(include_str!("../../../tests/vectors/released-invoices.json")).unwrap();
    assert!(!all.is_empty());
    for Released { link, public_key, chain_id, contract, invoice, signature, details } in all {
        let signed = SignedInvoice::parse(&link).unwrap();
        assert_eq!(signed, SignedInvoice { chain_id, contract, invoice, signature: signature.into() });
        assert_eq!(Details::verify(&link, &signed, &[public_key]), Ok(details));
    }
}
