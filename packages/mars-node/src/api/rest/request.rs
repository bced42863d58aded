//! Creates requests from query strings and paths, with the errors of wasmd's gateway.

use std::collections::HashSet;

use base64::alphabet;
use mars_codec::gotext::base64_of;
use mars_codec::tx::{go_full_name, go_name};
use prost_reflect::{DynamicMessage, FieldDescriptor, Kind, MessageDescriptor, ReflectMessage, Value};

use crate::api::http::uri;

/// Creates a request from a query string. Unknown parameters and those in the path are ignored.
///
/// # Errors
/// A value is invalid for its field.
pub fn from_query(
    kind: &MessageDescriptor,
    query: &str,
    in_path: &[(&str, String)],
) -> Result<DynamicMessage, String> {
    let mut message = DynamicMessage::new(kind.clone());
    let pairs: Vec<(String, String)> =
        query.split('&').filter_map(|part| uri::pair(part).transpose()).collect::<Result<_, _>>()?;
    let mut seen = HashSet::new();
    for (name, value) in &pairs {
        // If a parameter is repeated, the first value counts.
        let is_repeated = !seen.insert(name);
        if in_path.iter().any(|(field, _)| field == name) {
            continue;
        }
        // The name of a map may be followed by a key in brackets.
        let name =
            name.strip_suffix(']').and_then(|name| name.split_once('[')).map_or(&**name, |(name, _)| name);
        set(&mut message, name, name, value, is_repeated)?;
    }
    Ok(message)
}

/// Sets the fields that are in the path.
///
/// # Errors
/// A value is invalid for its field.
pub fn set_path_fields(message: &mut DynamicMessage, fields: &[(&str, String)]) -> Result<(), String> {
    for (name, value) in fields {
        if let Some(field) = field_of(&message.descriptor(), name) {
            let value = parse(&field.kind(), value)
                .map_err(|error| format!("type mismatch, parameter: {name}, error: {error}"))?;
            message.set_field(&field, value);
        }
    }
    Ok(())
}

fn field_of(kind: &MessageDescriptor, name: &str) -> Option<FieldDescriptor> {
    kind.get_field_by_name(name).or_else(|| kind.get_field_by_json_name(name))
}

/// Sets the field with the dotted name `path`, which is the end of `whole`. Repeated parameters only change
/// lists.
fn set(
    message: &mut DynamicMessage,
    whole: &str,
    path: &str,
    value: &str,
    is_repeated: bool,
) -> Result<(), String> {
    let (name, rest) = path.split_once('.').map_or((path, None), |(name, rest)| (name, Some(rest)));
    let Some(field) = field_of(&message.descriptor(), name) else { return Ok(()) };
    match (rest, message.get_field_mut(&field)) {
        (Some(rest), Value::Message(inner)) => set(inner, whole, rest, value, is_repeated),
        (Some(rest), _) => {
            let outer = whole.strip_suffix(rest).unwrap_or(whole).trim_end_matches('.');
            let first = rest.split('.').next().unwrap_or_default();
            Err(format!("unexpected nested field {first} in {outer}"))
        }
        (None, Value::List(list)) => {
            list.push(parse(&field.kind(), value)?);
            Ok(())
        }
        (None, field_value) if !is_repeated => {
            *field_value = parse(&field.kind(), value)?;
            Ok(())
        }
        (None, _) => Ok(()),
    }
}

/// Parses a value of this type.
fn parse(kind: &Kind, text: &str) -> Result<Value, String> {
    Ok(match kind {
        Kind::String => Value::String(text.to_owned()),
        Kind::Bool => Value::Bool(match text {
            "1" | "t" | "T" | "TRUE" | "true" | "True" => true,
            "0" | "f" | "F" | "FALSE" | "false" | "False" => false,
            _ => return Err(syntax("ParseBool", text)),
        }),
        Kind::Int32 | Kind::Sint32 | Kind::Sfixed32 => Value::I32(integer("ParseInt", text)?),
        Kind::Int64 | Kind::Sint64 | Kind::Sfixed64 => Value::I64(integer("ParseInt", text)?),
        Kind::Uint32 | Kind::Fixed32 => Value::U32(integer("ParseUint", text)?),
        Kind::Uint64 | Kind::Fixed64 => Value::U64(integer("ParseUint", text)?),
        Kind::Bytes => Value::Bytes(bytes(text)?.into()),
        Kind::Enum(names) => {
            let by_number = || text.parse().ok().and_then(|number| names.get_value(number));
            let value = names.get_value_by_name(text).or_else(by_number);
            let invalid = || format!("{text} is not a valid {}", go_full_name(names.full_name()));
            Value::EnumNumber(value.ok_or_else(invalid)?.number())
        }
        Kind::Message(kind) => {
            return Err(format!("field type {} is not supported in query parameters", go_name(kind)));
        }
        Kind::Double | Kind::Float => return Err(format!("unsupported field type {kind:?}")),
    })
}

fn syntax(function: &str, text: &str) -> String {
    format!("strconv.{function}: parsing {text:?}: invalid syntax")
}

fn integer<T: std::str::FromStr<Err = std::num::ParseIntError>>(
    function: &str,
    text: &str,
) -> Result<T, String> {
    use std::num::IntErrorKind::{NegOverflow, PosOverflow};
    // Go's ParseUint does not accept a sign.
    if function == "ParseUint" && text.starts_with('+') {
        return Err(syntax(function, text));
    }
    text.parse::<T>().map_err(|error| match error.kind() {
        PosOverflow | NegOverflow => format!("strconv.{function}: parsing {text:?}: value out of range"),
        _ => syntax(function, text),
    })
}

/// Decodes base64 with the standard or the URL-safe alphabet.
fn bytes(text: &str) -> Result<Vec<u8>, String> {
    base64_of(text, &alphabet::STANDARD).or_else(|_| base64_of(text, &alphabet::URL_SAFE))
}
