//! Arguments of the developer controls. They are given by name or by position, and numbers may be strings.

use std::collections::BTreeMap;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use mars_codec::gotext;
use mars_exec::genesis::Genesis;
use serde::Deserialize;
use serde_json::Value;

use crate::api::rpc::methods::Failure;
use crate::node::dev::Parameters;

fn invalid<T>(text: String) -> Result<T, Failure> {
    Err(Failure::Params("json", text))
}

/// Unwraps the argument `name`.
///
/// # Errors
/// The argument is missing.
pub fn required<T>(name: &str, value: Option<T>) -> Result<T, Failure> {
    value.map_or_else(|| invalid(format!("the argument {name:?} is missing")), Ok)
}

/// An argument of a control.
pub trait Argument: Sized {
    /// Whether the value may be an array or an object. Otherwise, their contents are not read.
    const NESTED: bool = false;

    /// Reads a value that is not `null`.
    ///
    /// # Errors
    /// The value is invalid.
    fn read(value: &Value) -> Result<Self, String>;

    /// The default value, or `None` if the argument is required.
    fn absent() -> Option<Self> {
        None
    }
}

impl<T: Argument> Argument for Option<T> {
    const NESTED: bool = T::NESTED;

    fn read(value: &Value) -> Result<Self, String> {
        T::read(value).map(Some)
    }

    fn absent() -> Option<Self> {
        Some(None)
    }
}

macro_rules! numbers {
    ($($kind:ty)*) => {
        $(impl Argument for $kind {
            fn read(value: &Value) -> Result<Self, String> {
                match value {
                    Value::String(text) => text.parse().map_err(|_| format!("{text:?} is not a valid number")),
                    value => Self::deserialize(value).map_err(|error| error.to_string()),
                }
            }
        })*
    };
}

macro_rules! values {
    (nested: $nested:literal, $($kind:ty)*) => {
        $(impl Argument for $kind {
            const NESTED: bool = $nested;

            fn read(value: &Value) -> Result<Self, String> {
                Self::deserialize(value).map_err(|error| error.to_string())
            }
        })*
    };
}

numbers!(u64 i64);
values!(nested: false, bool String);
values!(nested: true, Value Genesis Parameters);

/// Bytes, in hexadecimal.
pub struct Hex(pub Vec<u8>);

impl Argument for Hex {
    fn read(value: &Value) -> Result<Self, String> {
        let text = String::read(value)?;
        hex::decode(text.trim_start_matches("0x")).map(Self).map_err(|error| error.to_string())
    }
}

/// The hash of a transaction, in hexadecimal.
pub struct Hash(pub [u8; 32]);

impl Argument for Hash {
    fn read(value: &Value) -> Result<Self, String> {
        let Hex(bytes) = Hex::read(value)?;
        let length = bytes.len();
        bytes.try_into().map(Self).map_err(|_| format!("expected 32 bytes, got {length}"))
    }
}

/// Bytes, in base64.
pub struct Base64(pub Vec<u8>);

impl Argument for Base64 {
    fn read(value: &Value) -> Result<Self, String> {
        STANDARD.decode(String::read(value)?).map(Self).map_err(|error| error.to_string())
    }
}

/// A time in nanoseconds since 1970 or in RFC 3339.
pub struct Time(pub u64);

impl Argument for Time {
    fn read(value: &Value) -> Result<Self, String> {
        let Some(text) = value.as_str().filter(|text| !text.bytes().all(|byte| byte.is_ascii_digit())) else {
            return u64::read(value).map(Self);
        };
        // The text of the error itself contains a backtrace.
        let time = tendermint::Time::parse_from_rfc3339(text)
            .map_err(|_| format!("{text:?} is not a time such as 2030-01-01T00:00:00Z"))?;
        u64::try_from(time.unix_timestamp_nanos())
            .map(Self)
            .map_err(|_| format!("{text} is not between 1970 and 2554"))
    }
}

/// The arguments of a call, in JSON.
pub struct Arguments<'a>(BTreeMap<String, &'a str>);

impl<'a> Arguments<'a> {
    /// Reads the arguments of `method`, which has the parameters `names`.
    ///
    /// # Errors
    /// The JSON is not an object or an array, or has unknown arguments.
    pub fn read(method: &str, params: Option<&'a str>, names: &[&str]) -> Result<Self, Failure> {
        let takes = || match names {
            [] => format!("{method} takes no arguments"),
            names => format!("{method} takes {}", names.join(", ")),
        };
        let params = params.unwrap_or("null");
        let mut given = BTreeMap::new();
        match gotext::kind_of(params) {
            "null" => {}
            "object" => {
                for member in gotext::members(params) {
                    let (name, value) = member.or_else(invalid)?;
                    if !names.contains(&name.as_str()) {
                        return invalid(format!("unknown argument {name:?}; {}", takes()));
                    }
                    given.insert(name, value);
                }
            }
            "array" => {
                let count = gotext::elements(params).count();
                if count > names.len() {
                    return invalid(format!("got {count} arguments, but {}", takes()));
                }
                let values = gotext::elements(params).collect::<Result<Vec<_>, _>>().or_else(invalid)?;
                given.extend(names.iter().map(|name| (*name).to_owned()).zip(values));
            }
            _ => return invalid(format!("expected an object or an array; {}", takes())),
        }
        Ok(Self(given))
    }

    /// The argument `name`.
    ///
    /// # Errors
    /// The argument is missing or invalid.
    pub fn get<T: Argument>(&self, name: &str) -> Result<T, Failure> {
        let parse = if T::NESTED { gotext::parse } else { gotext::parse_shallow };
        match self.0.get(name).filter(|json| **json != "null") {
            Some(json) => parse(json)
                .and_then(|value| T::read(&value))
                .or_else(|error| invalid(format!("{name}: {error}"))),
            None => required(name, T::absent()),
        }
    }
}
