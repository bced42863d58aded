//! What 0.16.0 added to `mars-codec`.

mod gotext {
    use std::collections::BTreeMap;

    use mars_codec::gotext::{iter_elements, iter_members, known_members, parse_shallow};
    use serde_json::Value;

    calls! {
        parse_shallow(&str) -> Result<Value, String>;
        iter_members(&str) -> _;
        [I1: Fn(&str) -> bool] known_members(&str, I1) -> Result<BTreeMap<String, &str>, String>;
        iter_elements(&str) -> _;
    }
}
