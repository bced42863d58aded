//! Every paged query answers with a full page of the largest entries, within wasmd's default query gas.
//! A page must never be cut short, because released clients take a short page for the last.

use std::collections::BTreeSet;
use std::rc::Rc;

use mars_testing::{Contract, Mars};
use mars_types::membership::{DropResponse, DropsResponse, MAX_ART, QueryMsg};
use serde_json::{Value, json};

mod largest;
mod vm;

const QUERY_GAS: u64 = 3_000_000;
const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

/// A query's name, its required arguments, and the number of entries in a full page.
type Page = (&'static str, Value, usize);

/// The queries in a contract's schema that take a cursor.
fn paged_queries(contract: Contract) -> BTreeSet<String> {
    let file = contract.info().wasm.replace('_', "-").replace(".wasm", ".json");
    let schema: Value =
        serde_json::from_slice(&std::fs::read(format!("{ROOT}/schema/{file}")).unwrap()).unwrap();
    let variants = schema["query"]["oneOf"].as_array().into_iter().flatten();
    let queries = variants.filter_map(|variant| variant["properties"].as_object()).flatten();
    let has_cursor = |query: &Value| {
        query["properties"]
            .as_object()
            .is_some_and(|fields| fields.keys().any(|name| name.starts_with("start_")))
    };
    queries.filter(|(_, query)| has_cursor(query)).map(|(name, _)| name.clone()).collect()
}

#[test]
fn every_paged_query_returns_a_full_page_within_the_query_gas() {
    let mut too_costly = vec![];
    // The three tokens share their code.
    for contract in Contract::ALL.into_iter().filter(|it| !matches!(it, Contract::Xms | Contract::Lp)) {
        let mut mars = Mars::deploy();
        let pages = largest::fill(&mut mars, contract);
        let covered: BTreeSet<String> = pages.iter().map(|(name, ..)| name.to_string()).collect();
        assert_eq!(covered, paged_queries(contract), "add the paged queries of {contract:?} to largest.rs");
        if pages.is_empty() {
            continue;
        }
        let mut query = vm::load(&Rc::new(mars), contract);
        for (name, mut arguments, entries) in pages {
            arguments["limit"] = json!(u32::MAX);
            let (response, gas) = query(json!({ name: arguments }).to_string().as_bytes());
            let response: Value = serde_json::from_slice(&response.unwrap()).unwrap();
            let lists = response.as_object().unwrap().values().filter_map(Value::as_array);
            assert_eq!(lists.map(Vec::len).max(), Some(entries), "{contract:?} {name}");
            println!("{contract:?} {name}: {gas} gas");
            too_costly.extend((gas > QUERY_GAS).then_some((contract, name, gas)));
        }
    }
    assert_eq!(too_costly, []);
}

#[test]
fn a_page_of_drops_omits_art_that_does_not_fit_but_the_default_page_has_it_all() {
    let mut mars = Mars::deploy();
    largest::fill(&mut mars, Contract::Membership);
    let page: DropsResponse = mars.ask_membership(&QueryMsg::Drops { start_after: None, limit: Some(100) });
    let sizes: Vec<_> = page.drops.iter().map(|drop| drop.details.art.len()).collect();
    assert_eq!(sizes, [vec![MAX_ART; 17], vec![0; 83]].concat());
    let page: DropsResponse = mars.ask_membership(&QueryMsg::Drops { start_after: None, limit: None });
    assert!(page.drops.iter().all(|drop| drop.details.art.len() == MAX_ART));
    assert_eq!(mars.ask_membership::<DropResponse>(&QueryMsg::Drop { drop: 100 }).details.art.len(), MAX_ART);
}
