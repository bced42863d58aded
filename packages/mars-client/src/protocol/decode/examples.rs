//! Makes up one well-formed request of each kind that a contract accepts.

use mars_types::{AssetUnchecked, Contract};
use serde_json::{Value, json};

use super::schema::{Number, Schema};
use super::{Form, readers};

/// Some types contain themselves.
const MAX_DEPTH: u8 = 8;

/// The values that the required fields of a request get. Optional ones are omitted.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Example {
    pub account: String,
    pub asset: AssetUnchecked,
    /// An id or a date.
    pub number: u64,
    /// A name or a label.
    pub text: String,
}

impl Example {
    pub fn queries(&self, contract: Contract) -> Vec<Value> {
        self.requests(&readers::query_schema(contract))
    }

    pub fn messages(&self, contract: Contract, form: Form) -> Vec<Value> {
        self.requests(&form.schema(contract))
    }

    fn requests(&self, root: &Value) -> Vec<Value> {
        let schema = Schema::new(root);
        let request = |name: &String| Some(json!({name: self.value(name, &schema.field(name)?, 0)}));
        schema.field_names().into_iter().filter_map(request).collect()
    }

    fn value(&self, name: &str, schema: &Schema<'_>, depth: u8) -> Value {
        match (schema.number(), name) {
            (Some(Number::Integer), "deadline") => return u32::MAX.into(),
            (Some(Number::Integer), _) => return self.number.min(schema.max_integer()).into(),
            (Some(Number::Long), _) if name.starts_with("min_") => return "0".into(),
            (Some(Number::Long), _) => return "1000000".into(),
            (Some(Number::Decimal), _) => return "1".into(),
            (None, _) if depth > MAX_DEPTH => return Value::Null,
            (None, _) if schema.field("cw20").is_some() => return json!(self.asset),
            (None, _) => {}
        }
        if let Some(word) = schema.words().first() {
            return (*word).clone();
        }
        match (schema.types().first().copied(), name) {
            (Some("array"), _) => {
                let entries = (0..schema.min_entries().max(1)).filter_map(|index| schema.entry(index));
                entries.map(|entry| self.value(name, &entry, depth + 1)).collect()
            }
            (Some("boolean"), _) => false.into(),
            // Valid as hex and as base64.
            (Some("string"), _) if schema.is_binary() => "0000".into(),
            (Some("string"), "token_id") => self.number.to_string().into(),
            (Some("string"), "channel" | "denom" | "id" | "label" | "name") => self.text.clone().into(),
            (Some("string"), _) => self.account.clone().into(),
            _ => {
                let field = |name| Some((name, self.value(name, &schema.field(name)?, depth + 1)));
                schema.required().into_iter().filter_map(field).collect()
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::decode;

    #[test]
    fn the_contracts_can_parse_every_example() {
        let example = Example {
            account: "a".into(),
            asset: AssetUnchecked::native("sats"),
            number: 7,
            text: "b".into(),
        };
        let mut faults = vec![];
        for contract in Contract::ALL {
            let messages = example.messages(contract, Form::Execute);
            assert!(!messages.is_empty(), "{contract:?}");
            let fault =
                |message: &Value| decode::execute(contract, message.to_string().as_bytes()).message.err();
            faults.extend(messages.iter().filter_map(fault));
        }
        assert_eq!(faults, [""; 0]);
        let loan = json!({"loan": {"date": 7, "asset": {"native": "sats"}, "borrower": "a"}});
        assert!(example.queries(Contract::FixedIncome).contains(&loan));
    }
}
