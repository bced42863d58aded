//! Parsing with the rules and error texts of Go's standard library, which clients may depend on. Syntax errors in
//! JSON have the texts of `serde_json`.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::ops::Range;
use std::str::FromStr;

use base64::Engine;
use base64::alphabet::{Alphabet, STANDARD};
use base64::engine::{GeneralPurpose, GeneralPurposeConfig};
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::Value;
use serde_json::value::RawValue;

/// The maximum nesting of JSON in Go.
const MAX_JSON_DEPTH: usize = 10_000;
/// The white space of JSON.
const SPACE: [char; 4] = [' ', '\t', '\r', '\n'];

/// Parses `text` as one JSON value.
///
/// # Errors
/// The JSON is invalid, or is not a `T`.
pub fn parse<T: for<'a> Deserialize<'a>>(text: &str) -> Result<T, String> {
    serde_json::from_str(&replace_unpaired_surrogates(text)).map_err(|error| error.to_string())
}

/// Like [`parse`], but leaves an array or object empty. This is enough to refuse it where a scalar is expected,
/// and its contents could take a hundred times the memory of their text.
///
/// # Errors
/// The JSON is invalid.
pub fn parse_shallow(text: &str) -> Result<Value, String> {
    let empty = match kind_of(text.trim_start()) {
        "array" => Value::Array(Vec::new()),
        "object" => Value::Object(serde_json::Map::new()),
        _ => return parse(text),
    };
    check(text.as_bytes()).map(|()| empty)
}

/// Checks that `text` is one JSON value, as Go does: strings need not be UTF-8, and numbers may have any size.
/// This decides whether a message to a contract is valid.
///
/// # Errors
/// The JSON is invalid or nested too deeply.
pub fn check(text: &[u8]) -> Result<(), String> {
    serde_json::from_slice::<IgnoredAny>(text).map_err(|error| error.to_string())?;
    check_depth(text)
}

/// Checks the nesting of valid JSON. `serde_json` skips a value without recursion, and so without a limit.
fn check_depth(json: &[u8]) -> Result<(), String> {
    let (mut depth, mut quoted) = (0_usize, false);
    let mut bytes = json.iter();
    while let Some(byte) = bytes.next() {
        match byte {
            b'"' => quoted = !quoted,
            b'\\' => _ = bytes.next(),
            _ if quoted => {}
            b'[' | b'{' if depth == MAX_JSON_DEPTH => return Err("exceeded max depth".to_owned()),
            b'[' | b'{' => depth += 1,
            b']' | b'}' => depth = depth.saturating_sub(1),
            _ => {}
        }
    }
    Ok(())
}

/// The first JSON value in a stream, `None` if there is none.
///
/// # Errors
/// The value is invalid or nested too deeply.
pub fn first(text: &str) -> Result<Option<&str>, String> {
    if text.trim_start_matches(SPACE).is_empty() {
        return Ok(None);
    }
    let json = leading_value(text)?;
    check_depth(json.as_bytes()).map(|()| Some(json))
}

/// The JSON value at the start of `text`, whatever follows it.
fn leading_value(text: &str) -> Result<&str, String> {
    let value = <&RawValue>::deserialize(&mut serde_json::Deserializer::from_str(text));
    value.map(RawValue::get).map_err(|error| error.to_string())
}

/// The members of a JSON object in their order. `json` must be valid.
pub fn members(json: &str) -> impl Iterator<Item = Result<(String, &str), String>> {
    let mut parts = elements(json);
    std::iter::from_fn(move || match parts.next()?.and_then(parse::<String>) {
        Ok(name) => Some(parts.next()?.map(|value| (name, value))),
        Err(error) => Some(Err(error)),
    })
}

/// The members of a JSON object whose names are known. If a name is repeated, the last value counts. `json`
/// must be valid.
///
/// # Errors
/// The value is not an object.
pub fn known_members(json: &str, is_known: impl Fn(&str) -> bool) -> Result<BTreeMap<String, &str>, String> {
    let mut known = BTreeMap::new();
    for member in members(json) {
        let (name, value) = member?;
        if is_known(&name) {
            known.insert(name, value);
        }
    }
    Ok(known)
}

/// The elements of a JSON array, or the names and values of an object in turn, up to the first error. `json`
/// must be the start of valid JSON. They are read one at a time, because a list could take many times the memory of
/// the text.
pub fn elements(json: &str) -> impl Iterator<Item = Result<&str, String>> {
    let mut rest = json.get(1..);
    std::iter::from_fn(move || {
        let text = rest.take()?.trim_start_matches(|it| matches!(it, ',' | ':') || SPACE.contains(&it));
        let value = (!text.starts_with([']', '}'])).then(|| leading_value(text))?;
        Some(value.inspect(|value| rest = text.get(value.len()..)))
    })
}

/// Where JSON has the escape of an unpaired surrogate, such as `\ud83d`.
pub(crate) fn unpaired_surrogates(text: &str) -> Vec<Range<usize>> {
    let unit = |at: usize| {
        let digits = text.get(at..at + 6)?.strip_prefix("\\u")?;
        u16::from_str_radix(digits, 16).ok()
    };
    let mut unpaired = Vec::new();
    let mut at = 0;
    while let Some(escape) = text.get(at..).and_then(|rest| rest.find('\\')) {
        at += escape;
        at += match unit(at) {
            Some(0xd800..=0xdbff) if matches!(unit(at + 6), Some(0xdc00..=0xdfff)) => 12,
            Some(0xd800..=0xdfff) => {
                unpaired.push(at..at + 6);
                6
            }
            Some(_) => 6,
            None => 2,
        };
    }
    unpaired
}

/// Replaces escapes of unpaired surrogates by U+FFFD, as Go does. `serde_json` would refuse them.
fn replace_unpaired_surrogates(text: &str) -> Cow<'_, str> {
    let unpaired = unpaired_surrogates(text);
    if unpaired.is_empty() {
        return Cow::Borrowed(text);
    }
    let mut replaced = text.to_owned();
    for escape in unpaired {
        replaced.replace_range(escape, "\\ufffd");
    }
    Cow::Owned(replaced)
}

/// Go's name for the kind of a JSON value.
pub fn kind(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "bool",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(_) => "array",
        Value::Object(_) => "object",
    }
}

/// Go's name for the kind of the JSON value in `json`, which must be valid.
pub fn kind_of(json: &str) -> &'static str {
    match json.bytes().next() {
        Some(b'"') => "string",
        Some(b'{') => "object",
        Some(b'[') => "array",
        Some(b't' | b'f') => "bool",
        Some(b'n') => "null",
        _ => "number",
    }
}

/// Go's error for JSON of the wrong kind.
pub fn mismatch_of(json: &str, go: &str) -> String {
    format!("json: cannot unmarshal {} into Go value of type {go}", kind_of(json))
}

/// Parses a JSON string. `null` gives an empty string.
///
/// # Errors
/// The error of `encoding/json`.
pub fn text(json: &str) -> Result<String, String> {
    match kind_of(json) {
        "string" => parse(json),
        "null" => Ok(String::new()),
        _ => Err(mismatch_of(json, "string")),
    }
}

/// Parses a JSON boolean. `null` gives false.
///
/// # Errors
/// The error of `encoding/json`.
pub fn boolean(json: &str) -> Result<bool, String> {
    match kind_of(json) {
        "bool" => Ok(json == "true"),
        "null" => Ok(false),
        _ => Err(mismatch_of(json, "bool")),
    }
}

/// Parses a JSON number as the Go type `go`. `null` gives zero.
///
/// # Errors
/// The error of `encoding/json`.
pub fn number<T: FromStr + Default>(json: &str, go: &str) -> Result<T, String> {
    check(json.as_bytes())?;
    let json = json.trim();
    match kind_of(json) {
        "null" => Ok(T::default()),
        "number" => json
            .parse()
            .map_err(|_| format!("json: cannot unmarshal number {json} into Go value of type {go}")),
        _ => Err(mismatch_of(json, go)),
    }
}

/// Parses bytes, either in base64 or as an array of numbers. `null` gives no bytes.
///
/// # Errors
/// The error of `encoding/json`.
pub fn bytes(json: &str) -> Result<Vec<u8>, String> {
    match kind_of(json) {
        "string" => base64(&parse::<String>(json)?),
        "array" => {
            check(json.as_bytes())?;
            elements(json).map(|item| number(item?, "uint8")).collect()
        }
        "null" => Ok(Vec::new()),
        _ => Err(mismatch_of(json, "[]uint8")),
    }
}

/// Go's error for a value of the wrong kind.
pub fn mismatch(value: &Value, go: &str) -> String {
    format!("json: cannot unmarshal {} into Go value of type {go}", kind(value))
}

/// Quotes `text` as Go's `%q` does. The one difference: Go does not escape combining marks after other
/// characters.
pub fn quote(text: &[u8]) -> String {
    let mut out = "\"".to_owned();
    for chunk in text.utf8_chunks() {
        for character in chunk.valid().chars() {
            match character {
                '\\' | '"' => out.extend(['\\', character]),
                '\n' => out.push_str("\\n"),
                '\r' => out.push_str("\\r"),
                '\t' => out.push_str("\\t"),
                '\u{7}' => out.push_str("\\a"),
                '\u{8}' => out.push_str("\\b"),
                '\u{b}' => out.push_str("\\v"),
                '\u{c}' => out.push_str("\\f"),
                '\0'..='\u{1f}' | '\u{7f}' => out.push_str(&format!("\\x{:02x}", u32::from(character))),
                // Not printable. The preceding letter keeps combining marks from being escaped.
                _ if format!("{:?}", format!("a{character}")).contains('\\') => {
                    let (prefix, width) = if u32::from(character) > 0xffff { ('U', 8) } else { ('u', 4) };
                    out.push_str(&format!("\\{prefix}{:0width$x}", u32::from(character)));
                }
                character => out.push(character),
            }
        }
        for byte in chunk.invalid() {
            out.push_str(&format!("\\x{byte:02x}"));
        }
    }
    out.push('"');
    out
}

/// Decodes hexadecimal digits in upper or lower case.
///
/// # Errors
/// The error of `encoding/hex`.
pub fn hex(digits: &str) -> Result<Vec<u8>, String> {
    if let Some(byte) = digits.bytes().find(|byte| !byte.is_ascii_hexdigit()) {
        let shown = if byte.is_ascii_control() { String::new() } else { format!(" '{}'", char::from(byte)) };
        return Err(format!("encoding/hex: invalid byte: U+{byte:04X}{shown}"));
    }
    hex::decode(digits).map_err(|_| "encoding/hex: odd length hex string".to_owned())
}

/// Decodes base64.
///
/// # Errors
/// The error of `encoding/base64`.
pub fn base64(text: &str) -> Result<Vec<u8>, String> {
    base64_of(text, &STANDARD)
}

/// Decodes base64 in the given alphabet as Go does: padding is required, but line breaks and trailing bits
/// are ignored.
///
/// # Errors
/// The error of `encoding/base64`.
pub fn base64_of(text: &str, alphabet: &Alphabet) -> Result<Vec<u8>, String> {
    let mut text = Cow::Borrowed(text);
    if text.contains('\n') || text.contains('\r') {
        text.to_mut().retain(|character| !matches!(character, '\n' | '\r'));
    }
    let config = GeneralPurposeConfig::new().with_decode_allow_trailing_bits(true);
    GeneralPurpose::new(alphabet, config).decode(&*text).map_err(|error| {
        let at = match error {
            base64::DecodeError::InvalidByte(at, _) | base64::DecodeError::InvalidLastSymbol(at, _) => at,
            base64::DecodeError::InvalidPadding if text.ends_with('=') => text.len(),
            // The text ends within a group of four characters. Go reports the start of that group.
            base64::DecodeError::InvalidLength(_) | base64::DecodeError::InvalidPadding => {
                text.len() - text.len() % 4
            }
        };
        format!("illegal base64 data at input byte {at}")
    })
}

/// Whether Go considers a character printable: letters, marks, numbers, punctuation, symbols and the plain
/// space.
pub fn is_print(character: char) -> bool {
    // Rust escapes the same characters, and also combining marks at the start of a text, hence the leading
    // space.
    matches!(character, '"' | '\'' | '\\') || format!(" {character}").escape_debug().count() == 2
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Transactions are valid or not by this, so a new version of `serde_json` must not change it.
    #[test]
    fn the_same_json_is_valid_as_in_go() {
        let valid: [&[u8]; 8] = [
            b"{}",
            b" [ ] ",
            br#"{"a":[{"b":[]},-0.5e+7,null],"a":{"d":"\u00e9\""}}"#,
            b"1e99999999999999999999",
            b"123456789012345678901234567890123456789012345",
            br#"{"\ud800":"\udc00\ud800x"}"#,
            b"{\"\xff\":\"\xc3\x7f\"}",
            br#""\u0000\/""#,
        ];
        for text in valid {
            assert_eq!(check(text), Ok(()), "{}", text.escape_ascii());
        }
        for (text, reason) in [
            ("", "EOF while parsing a value"),
            ("{", "EOF while parsing an object"),
            ("[tr", "EOF while parsing a value"),
            ("hello", "expected value"),
            ("\u{feff}{}", "expected value"),
            ("\u{c}{}", "expected value"),
            ("{a:1}", "key must be a string"),
            (r#"{"a":1,}"#, "key must be a string"),
            (r#"{"a" 1}"#, "expected `:`"),
            ("[1,]", "expected value"),
            ("[1 2]", "expected `,` or `]`"),
            ("[1}", "expected `,` or `]`"),
            (r#""\x""#, "invalid escape"),
            (r#""\u12x4""#, "invalid escape"),
            ("\"a\nb\"", "control character"),
            ("{} trailing", "trailing characters"),
            ("01", "invalid number"),
            ("-x", "invalid number"),
            ("1.x", "invalid number"),
            ("1ex", "invalid number"),
        ] {
            let error = check(text.as_bytes()).unwrap_err();
            assert!(error.starts_with(reason), "{text}: {error}");
        }
    }

    #[test]
    fn quoted_text_matches_go() {
        assert_eq!(quote("a\"\\é\n\u{1}\u{7f}".as_bytes()), r#""a\"\\é\n\x01\x7f""#);
        assert_eq!(quote("\u{200b}\u{e0001}".as_bytes()), r#""\u200b\U000e0001""#);
        assert_eq!(quote(b"\xff5"), r#""\xff5""#);
    }

    #[test]
    fn nesting_is_limited() {
        let nested = |depth: usize| "[".repeat(depth) + &"]".repeat(depth);
        assert_eq!(check(nested(MAX_JSON_DEPTH).as_bytes()), Ok(()));
        for depth in [MAX_JSON_DEPTH + 1, 1_000_000] {
            assert_eq!(check(nested(depth).as_bytes()).unwrap_err(), "exceeded max depth");
            assert_eq!(first(&nested(depth)).unwrap_err(), "exceeded max depth");
            assert!(parse::<Value>(&nested(depth)).unwrap_err().starts_with("recursion limit exceeded"));
        }
        // Brackets count only while they are open, and not in strings.
        let flat =
            format!(r#"["\"{}",{}0]"#, "[".repeat(2 * MAX_JSON_DEPTH), "{},".repeat(2 * MAX_JSON_DEPTH));
        assert_eq!(check(flat.as_bytes()), Ok(()));
        let deep = format!(r#"{{"]\\":{}}}"#, nested(MAX_JSON_DEPTH));
        assert_eq!(check(deep.as_bytes()).unwrap_err(), "exceeded max depth");
    }

    #[test]
    fn unpaired_surrogates_are_replaced() {
        for (text, expected) in [
            (r#""\ud800""#, "\u{fffd}"),
            (r#""\udc00\ud800x""#, "\u{fffd}\u{fffd}x"),
            (r#""\ud83d\ude00""#, "😀"),
            (r#""\\ud800""#, "\\ud800"),
        ] {
            assert_eq!(parse::<String>(text).unwrap(), expected, "{text}");
        }
    }

    #[test]
    fn members_and_elements_are_split() {
        let object: Vec<_> = members(r#"{ "a" : [1, {"b": 2}] ,"\ud800":"}" , "a":null}"#).collect();
        let expected = [("a", r#"[1, {"b": 2}]"#), ("\u{fffd}", "\"}\""), ("a", "null")];
        assert_eq!(object, expected.map(|(key, value)| Ok((key.to_owned(), value))));
        assert_eq!(elements(r#"[ 1,"],", [ ] ]"#).collect::<Vec<_>>(), ["1", "\"],\"", "[ ]"].map(Ok));
        assert_eq!((members("{}").count(), elements("[ ]").count()), (0, 0));
        assert_eq!(elements("[1,[2").map(|element| element.ok()).collect::<Vec<_>>(), [Some("1"), None]);
    }

    #[test]
    fn the_first_value_of_a_stream_is_found() {
        assert_eq!(first(" {\"a\":1} nonsense"), Ok(Some("{\"a\":1}")));
        assert_eq!(first(" \n"), Ok(None));
        assert!(first("{").unwrap_err().starts_with("EOF while parsing an object"));
    }

    #[test]
    fn errors_of_hex_and_base64_match_go() {
        assert_eq!(hex("zz").unwrap_err(), "encoding/hex: invalid byte: U+007A 'z'");
        assert_eq!(hex("abc").unwrap_err(), "encoding/hex: odd length hex string");
        assert_eq!(hex("aB01").unwrap(), [0xab, 1]);
        assert_eq!(base64("zz!").unwrap_err(), "illegal base64 data at input byte 2");
        assert_eq!(base64("AAA").unwrap_err(), "illegal base64 data at input byte 0");
        assert_eq!(base64("AA=").unwrap_err(), "illegal base64 data at input byte 3");
        assert_eq!(base64("A\nB==").unwrap(), [0]);
    }

    #[test]
    fn printable_characters_match_go() {
        for character in ['a', ' ', 'é', '\u{301}', '\u{2009}', '€', '"', '\'', '\\', '漢', '🚀'] {
            assert_eq!(is_print(character), character != '\u{2009}', "{character:?}");
        }
        for character in [
            '\n', '\u{7f}', '\u{a0}', '\u{ad}', '\u{200b}', '\u{202e}', '\u{2028}', '\u{feff}', '\u{e000}',
            '\u{378}',
        ] {
            assert!(!is_print(character), "{character:?}");
        }
    }
}
