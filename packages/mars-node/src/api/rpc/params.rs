//! The arguments of a call, with CometBFT's rules: 64-bit numbers are strings in JSON and plain numbers in a
//! URI, bytes are base64 in JSON and `0x…` in a URI.

use std::collections::BTreeMap;

use mars_codec::gotext;
use serde_json::Value;

use crate::api::http::uri;

/// The arguments, from either format.
#[derive(Debug)]
pub enum Params {
    Json(BTreeMap<String, String>),
    Uri(BTreeMap<String, String>),
}

type Outcome<T> = Result<T, String>;

/// How much of an invalid argument an error repeats. CometBFT repeats all of it.
const MAX_EXCERPT_BYTES: usize = 64 * 1024;

fn excerpt(text: &str) -> &str {
    text.get(..text.floor_char_boundary(MAX_EXCERPT_BYTES)).unwrap_or_default()
}

/// The elements at the start of a JSON array as Go prints them: each as a list of bytes.
fn go_elements(json: &str) -> String {
    let print = |value: &str| {
        let bytes: Vec<String> = value.bytes().map(|byte| byte.to_string()).collect();
        format!("[{}]", bytes.join(" "))
    };
    gotext::elements(excerpt(json)).map_while(Result::ok).map(print).collect::<Vec<_>>().join(" ")
}

impl Params {
    /// The arguments of a JSON call, by name or in the order of `names`. `text` must be valid JSON.
    ///
    /// # Errors
    /// The JSON is not an object, or not an array with the right number of values.
    pub fn json(text: &str, names: &[&str]) -> Outcome<Self> {
        if text.starts_with('{') {
            let values = gotext::known_members(text, |name| names.contains(&name))?;
            return Ok(Self::Json(
                values.into_iter().map(|(name, value)| (name, value.to_owned())).collect(),
            ));
        }
        if text == "null" {
            return Ok(Self::Json(BTreeMap::new()));
        }
        if !text.starts_with('[') {
            let error = gotext::mismatch_of(text, "[]json.RawMessage");
            return Err(format!("unknown type for JSON params: {error}. Expected map or array"));
        }
        let count = gotext::elements(text).count();
        if count != names.len() {
            return Err(format!(
                "expected {} parameters ([{}]), got {count} ([{}])",
                names.len(),
                names.join(" "),
                go_elements(text)
            ));
        }
        let values = names.iter().zip(gotext::elements(text).collect::<Outcome<Vec<_>>>()?);
        Ok(Self::Json(values.map(|(name, value)| ((*name).to_owned(), value.to_owned())).collect()))
    }

    /// The arguments in the query of a URI. If an argument is repeated, the first one counts.
    pub fn uri(query: &str) -> Self {
        let mut values = BTreeMap::new();
        // Invalid parts are ignored.
        for (name, value) in query.split('&').filter_map(|part| uri::pair(part).ok().flatten()) {
            values.entry(name).or_insert(value);
        }
        Self::Uri(values)
    }

    /// The name of the format in errors.
    pub fn kind(&self) -> &'static str {
        match self {
            Self::Json(_) => "json",
            Self::Uri(_) => "http",
        }
    }

    fn text(&self, name: &str) -> Option<&str> {
        let (Self::Json(values) | Self::Uri(values)) = self;
        values.get(name).map(String::as_str).filter(|text| !text.is_empty())
    }

    /// The hexadecimal digits of an argument with `0x` in a URI.
    fn hex_digits(&self, name: &str) -> Option<&str> {
        match self {
            Self::Json(_) => None,
            Self::Uri(_) => {
                self.text(name).and_then(|text| text.strip_prefix("0x").or_else(|| text.strip_prefix("0X")))
            }
        }
    }

    fn reject_hex(&self, name: &str, go: &str) -> Outcome<()> {
        match self.hex_digits(name) {
            Some(_) => Err(format!("got a hex string arg, but expected '{go}'")),
            None => Ok(()),
        }
    }

    fn number<T: std::str::FromStr>(&self, name: &str, go: &str) -> Outcome<Option<T>> {
        self.reject_hex(name, go)?;
        let Some(text) = self.text(name).filter(|text| *text != "null") else { return Ok(None) };
        let bare = matches!(self, Self::Uri(_))
            && text.strip_prefix('-').unwrap_or(text).bytes().all(|byte| byte.is_ascii_digit())
            && text != "-";
        let literal = match text.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')) {
            Some(inner) => inner,
            None if bare => text,
            None => {
                return Err(format!("invalid 64-bit integer encoding {:?}, expected string", excerpt(text)));
            }
        };
        match gotext::parse_shallow(literal)? {
            Value::Null => Ok(None),
            Value::Number(_) => {
                literal.trim().parse().map(Some).map_err(|_| {
                    format!("json: cannot unmarshal number {literal} into Go value of type {go}")
                })
            }
            other => Err(gotext::mismatch(&other, go)),
        }
    }

    /// An optional height or other signed number.
    ///
    /// # Errors
    /// Go's error for an invalid value, as in all following methods.
    pub fn int64(&self, name: &str) -> Outcome<Option<i64>> {
        self.number(name, "int64")
    }

    /// An optional page number or count.
    ///
    /// # Errors
    /// See [`Params::int64`].
    pub fn int(&self, name: &str) -> Outcome<Option<i64>> {
        self.number(name, "int")
    }

    /// An unsigned number.
    ///
    /// # Errors
    /// See [`Params::int64`].
    pub fn uint(&self, name: &str) -> Outcome<u64> {
        Ok(self.number(name, "uint")?.unwrap_or_default())
    }

    /// A boolean.
    ///
    /// # Errors
    /// See [`Params::int64`].
    pub fn boolean(&self, name: &str) -> Outcome<bool> {
        self.reject_hex(name, "bool")?;
        match self.text(name).map(gotext::parse_shallow).transpose()? {
            None | Some(Value::Null) => Ok(false),
            Some(Value::Bool(value)) => Ok(value),
            Some(other) => Err(gotext::mismatch(&other, "bool")),
        }
    }

    /// A string.
    ///
    /// # Errors
    /// See [`Params::int64`].
    pub fn string(&self, name: &str) -> Outcome<String> {
        if let Some(hex_digits) = self.hex_digits(name) {
            return Ok(String::from_utf8_lossy(&gotext::hex(hex_digits)?).into_owned());
        }
        match self.text(name).map(gotext::parse_shallow).transpose()? {
            None | Some(Value::Null) => Ok(String::new()),
            Some(Value::String(text)) => Ok(text),
            Some(other) => Err(gotext::mismatch(&other, "string")),
        }
    }

    /// Bytes in a URI: hexadecimal with `0x`, or a quoted string.
    fn uri_bytes(&self, name: &str) -> Option<Outcome<Vec<u8>>> {
        if let Some(hex_digits) = self.hex_digits(name) {
            return Some(gotext::hex(hex_digits));
        }
        let text = self.text(name).filter(|_| matches!(self, Self::Uri(_)))?;
        (text.starts_with('"') && text.ends_with('"')).then(|| gotext::parse(text).map(String::into_bytes))
    }

    /// Bytes, in base64. `go` is the name of their Go type.
    ///
    /// # Errors
    /// See [`Params::int64`].
    pub fn bytes(&self, name: &str, go: &str) -> Outcome<Vec<u8>> {
        if let Some(bytes) = self.uri_bytes(name) {
            return bytes;
        }
        match self.text(name).map(gotext::parse_shallow).transpose()? {
            None | Some(Value::Null) => Ok(Vec::new()),
            Some(Value::String(text)) => gotext::base64(&text),
            Some(Value::Array(_)) => gotext::bytes(self.text(name).unwrap_or_default().trim()),
            Some(other) => Err(gotext::mismatch(&other, go)),
        }
    }

    /// Bytes, in hexadecimal.
    ///
    /// # Errors
    /// See [`Params::int64`].
    pub fn hex(&self, name: &str) -> Outcome<Vec<u8>> {
        if let Some(bytes) = self.uri_bytes(name) {
            return bytes;
        }
        match self.text(name) {
            None | Some("null") => Ok(Vec::new()),
            Some(text) => match text.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')) {
                Some(hex_digits) => gotext::hex(hex_digits),
                None => Err(format!("invalid hex string: {}", excerpt(text))),
            },
        }
    }

    /// Evidence. This chain has only one validator, so there are no valid types.
    ///
    /// # Errors
    /// Any value.
    pub fn evidence(&self, name: &str) -> Outcome<()> {
        let fields = match self.text(name).map(gotext::parse_shallow).transpose()? {
            None | Some(Value::Null) => return Ok(()),
            Some(Value::Object(_)) => {
                let text = self.text(name).unwrap_or_default().trim();
                gotext::known_members(text, |name| matches!(name, "type" | "value"))?
            }
            Some(other) => return Err(gotext::mismatch(&other, "json.interfaceWrapper")),
        };
        match fields.get("type").and_then(|name| gotext::text(name).ok()).unwrap_or_default().as_str() {
            "" => Err("interface type cannot be empty".to_owned()),
            _ if !fields.contains_key("value") => Err("interface value cannot be empty".to_owned()),
            name => Err(format!("unknown type {name:?}")),
        }
    }
}
