//! Parsing with the error texts of Go's standard library, which clients may depend on.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::ops::Range;
use std::str::FromStr;

use base64::Engine;
use base64::alphabet::{Alphabet, STANDARD};
use base64::engine::{GeneralPurpose, GeneralPurposeConfig};
use serde::Deserialize;
use serde_json::Value;

/// The maximum nesting of JSON in Go.
const MAX_JSON_DEPTH: usize = 10_000;

/// Parses `text` as one JSON value.
///
/// # Errors
/// The error of `encoding/json`.
pub fn parse<T: for<'a> Deserialize<'a>>(text: &str) -> Result<T, String> {
    check(text.as_bytes()).map_err(|fault| fault.value_error())?;
    serde_json::from_str(&replace_unpaired_surrogates(text)).map_err(|error| error.to_string())
}

/// Like [`parse`], but leaves an array or object empty. This is enough to refuse it where a scalar is expected,
/// and its contents could take a hundred times the memory of their text.
///
/// # Errors
/// The error of `encoding/json`.
pub fn parse_shallow(text: &str) -> Result<Value, String> {
    let empty = match kind_of(text.trim_start()) {
        "array" => Value::Array(Vec::new()),
        "object" => Value::Object(serde_json::Map::new()),
        _ => return parse(text),
    };
    check(text.as_bytes()).map(|()| empty).map_err(Fault::value_error)
}

/// Checks that `text` is one JSON value. Strings need not be UTF-8.
///
/// # Errors
/// The error of `encoding/json`.
pub fn check(text: &[u8]) -> Result<(), Fault> {
    let mut scanner = Scanner { bytes: text, at: 0 };
    scanner.value()?;
    scanner.skip_space();
    scanner.peek().map_or(Ok(()), |byte| Err(unexpected(byte, "after top-level value")))
}

/// The first JSON value in a stream, `None` if there is none.
///
/// # Errors
/// The error of `encoding/json`.
pub fn first(text: &str) -> Result<Option<&str>, Fault> {
    let mut scanner = Scanner { bytes: text.as_bytes(), at: 0 };
    scanner.skip_space();
    let start = scanner.at;
    if start == text.len() {
        return Ok(None);
    }
    let end = scanner.value()?;
    Ok(text.get(start..end))
}

/// The members of a JSON object in their order. `json` must be valid.
///
/// # Errors
/// The value is not an object.
pub fn members(json: &str) -> Result<Vec<(String, &str)>, String> {
    iter_members(json).collect()
}

/// Like [`members`], but one at a time.
pub fn iter_members(json: &str) -> impl Iterator<Item = Result<(String, &str), String>> {
    let mut parts = parts(json, b'}');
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
    for member in iter_members(json) {
        let (name, value) = member?;
        if is_known(&name) {
            known.insert(name, value);
        }
    }
    Ok(known)
}

/// The elements of a JSON array. `json` must be valid.
///
/// # Errors
/// The value is not an array.
pub fn elements(json: &str) -> Result<Vec<&str>, String> {
    iter_elements(json).collect()
}

/// Like [`elements`], but one at a time.
pub fn iter_elements(json: &str) -> impl Iterator<Item = Result<&str, String>> {
    parts(json, b']')
}

/// The values in the outermost brackets of `json`, up to `close` or the first error.
fn parts(json: &str, close: u8) -> impl Iterator<Item = Result<&str, String>> {
    let mut scanner = Some(Scanner { bytes: json.as_bytes(), at: 1 });
    std::iter::from_fn(move || {
        let part = scanner.as_mut()?.part(close).transpose()?;
        if part.is_err() {
            scanner = None;
        }
        Some(part.map(|range| json.get(range).unwrap_or_default()).map_err(Fault::value_error))
    })
}

/// A syntax error in JSON.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Fault {
    /// The text ends too early. Contains the error text for a single value.
    End(String),
    /// An unexpected character.
    Unexpected(String),
}

impl Fault {
    /// The error text when parsing a single value.
    pub fn value_error(self) -> String {
        match self {
            Self::End(text) | Self::Unexpected(text) => text,
        }
    }

    /// The error text when parsing a stream of values.
    pub fn stream_error(self) -> String {
        match self {
            Self::End(_) => "unexpected EOF".to_owned(),
            Self::Unexpected(text) => text,
        }
    }
}

fn unexpected_end() -> Fault {
    Fault::End("unexpected end of JSON input".to_owned())
}

fn invalid_character(byte: u8, place: &str) -> String {
    format!("invalid character {} {place}", quote_byte(byte))
}

fn unexpected(byte: u8, place: &str) -> Fault {
    Fault::Unexpected(invalid_character(byte, place))
}

/// A byte as Go quotes it in errors: as the character with that code.
fn quote_byte(byte: u8) -> String {
    match byte {
        b'\'' => r"'\''".to_owned(),
        b'"' => "'\"'".to_owned(),
        b'\\' => r"'\\'".to_owned(),
        0x07 => r"'\a'".to_owned(),
        0x08 => r"'\b'".to_owned(),
        0x0b => r"'\v'".to_owned(),
        0x0c => r"'\f'".to_owned(),
        b'\n' => r"'\n'".to_owned(),
        b'\r' => r"'\r'".to_owned(),
        b'\t' => r"'\t'".to_owned(),
        0..=0x1f | 0x7f => format!("'\\x{byte:02x}'"),
        0x80..=0xa0 | 0xad => format!("'\\u{byte:04x}'"),
        printable => format!("'{}'", char::from(printable)),
    }
}

/// Checks the syntax of JSON, with the same errors as Go's scanner.
struct Scanner<'a> {
    bytes: &'a [u8],
    at: usize,
}

impl Scanner<'_> {
    fn peek(&self) -> Option<u8> {
        self.bytes.get(self.at).copied()
    }

    fn skip_space(&mut self) {
        while matches!(self.peek(), Some(b' ' | b'\t' | b'\r' | b'\n')) {
            self.at += 1;
        }
    }

    /// Skips white space and returns the next byte, which must exist.
    fn next(&mut self) -> Result<u8, Fault> {
        self.skip_space();
        self.peek().ok_or_else(unexpected_end)
    }

    /// Consumes one byte, which must satisfy `is`.
    fn step(&mut self, is: impl Fn(u8) -> bool, place: &str) -> Result<u8, Fault> {
        // Go's scanner treats the end as a space.
        let Some(byte) = self.peek() else {
            return Err(if is(b' ') { unexpected_end() } else { Fault::End(invalid_character(b' ', place)) });
        };
        if !is(byte) {
            return Err(unexpected(byte, place));
        }
        self.at += 1;
        Ok(byte)
    }

    /// Consumes one value and returns its end.
    fn value(&mut self) -> Result<usize, Fault> {
        // The open brackets.
        let mut open: Vec<u8> = Vec::new();
        loop {
            let byte = self.next()?;
            match byte {
                b'{' | b'[' => {
                    self.at += 1;
                    open.push(byte);
                    if open.len() > MAX_JSON_DEPTH {
                        return Err(unexpected(byte, "exceeded max depth"));
                    }
                    let close = if byte == b'{' { b'}' } else { b']' };
                    if self.next()? != close {
                        if byte == b'{' {
                            self.key()?;
                        }
                        continue;
                    }
                    self.at += 1;
                    open.pop();
                }
                b'"' => self.text()?,
                b'-' | b'0'..=b'9' => self.number()?,
                b't' => self.literal("true")?,
                b'f' => self.literal("false")?,
                b'n' => self.literal("null")?,
                other => return Err(unexpected(other, "looking for beginning of value")),
            }
            // The value ends here, and possibly the arrays and objects around it.
            loop {
                let Some(kind) = open.last() else { return Ok(self.at) };
                match (kind, self.next()?) {
                    (b'{', b',') => {
                        self.at += 1;
                        self.key()?;
                        break;
                    }
                    (b'[', b',') => {
                        self.at += 1;
                        break;
                    }
                    (b'{', b'}') | (b'[', b']') => {
                        self.at += 1;
                        open.pop();
                    }
                    (b'{', other) => return Err(unexpected(other, "after object key:value pair")),
                    (_, other) => return Err(unexpected(other, "after array element")),
                }
            }
        }
    }

    /// Consumes the next key or value before the bracket `close`, and returns its position.
    fn part(&mut self, close: u8) -> Result<Option<Range<usize>>, Fault> {
        loop {
            match self.next()? {
                b',' | b':' => self.at += 1,
                byte if byte == close => return Ok(None),
                _ => return Ok(Some(self.at..self.value()?)),
            }
        }
    }

    /// Consumes a key and the colon after it.
    fn key(&mut self) -> Result<(), Fault> {
        match self.next()? {
            b'"' => self.text()?,
            other => return Err(unexpected(other, "looking for beginning of object key string")),
        }
        match self.next()? {
            b':' => self.at += 1,
            other => return Err(unexpected(other, "after object key")),
        }
        Ok(())
    }

    fn text(&mut self) -> Result<(), Fault> {
        self.at += 1;
        loop {
            self.skip_plain_text();
            match self.step(|byte| byte >= 0x20, "in string literal")? {
                b'"' => return Ok(()),
                b'\\' => {
                    let escape = self.step(|byte| b"bfnrt\\/\"u".contains(&byte), "in string escape code")?;
                    if escape == b'u' {
                        for _ in 0..4 {
                            self.step(
                                |byte| byte.is_ascii_hexdigit(),
                                r"in \u hexadecimal character escape",
                            )?;
                        }
                    }
                }
                _ => {}
            }
        }
    }

    /// Skips chunks of a string in which no byte needs attention. Without an early exit, the compiler compares a
    /// whole chunk at once.
    fn skip_plain_text(&mut self) {
        const CHUNK: usize = 16;
        let is_plain = |byte: &u8| (*byte >= 0x20) & (*byte != b'"') & (*byte != b'\\');
        let (chunks, _) = self.bytes.get(self.at..).unwrap_or_default().as_chunks::<CHUNK>();
        let plain =
            chunks.iter().take_while(|chunk| chunk.iter().fold(true, |all, byte| all & is_plain(byte)));
        self.at += plain.count() * CHUNK;
    }

    fn digits(&mut self) {
        while self.peek().is_some_and(|byte| byte.is_ascii_digit()) {
            self.at += 1;
        }
    }

    fn number(&mut self) -> Result<(), Fault> {
        if self.peek() == Some(b'-') {
            self.at += 1;
        }
        if self.step(|byte| byte.is_ascii_digit(), "in numeric literal")? != b'0' {
            self.digits();
        }
        if self.peek() == Some(b'.') {
            self.at += 1;
            self.step(|byte| byte.is_ascii_digit(), "after decimal point in numeric literal")?;
            self.digits();
        }
        if matches!(self.peek(), Some(b'e' | b'E')) {
            self.at += 1;
            if matches!(self.peek(), Some(b'+' | b'-')) {
                self.at += 1;
            }
            self.step(|byte| byte.is_ascii_digit(), "in exponent of numeric literal")?;
            self.digits();
        }
        Ok(())
    }

    fn literal(&mut self, word: &str) -> Result<(), Fault> {
        for expected in word.bytes() {
            let place = format!("in literal {word} (expecting {})", quote_byte(expected));
            self.step(|byte| byte == expected, &place)?;
        }
        Ok(())
    }
}

/// Replaces escapes of unpaired surrogates in valid JSON by U+FFFD, as Go does.
fn replace_unpaired_surrogates(text: &str) -> Cow<'_, str> {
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
                unpaired.push(at);
                6
            }
            Some(_) => 6,
            None => 2,
        };
    }
    if unpaired.is_empty() {
        return Cow::Borrowed(text);
    }
    let mut replaced = text.to_owned();
    for at in unpaired {
        replaced.replace_range(at..at + 6, "\\ufffd");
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
    check(json.as_bytes()).map_err(|fault| fault.value_error())?;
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
            check(json.as_bytes()).map_err(Fault::value_error)?;
            iter_elements(json).map(|item| number(item?, "uint8")).collect()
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

    #[test]
    fn special_characters_are_found_anywhere_in_a_long_string() {
        for before in 0..50 {
            let is_valid = |special: &str| {
                check(format!("\"{}{special}{}\"", "a".repeat(before), "é".repeat(20)).as_bytes()).is_ok()
            };
            assert_eq!(["", "\\\"", "\"", "\x1f", "\\x"].map(is_valid), [true, true, false, false, false]);
        }
    }

    #[test]
    fn syntax_errors_match_go() {
        let cases = [
            ("{", "unexpected end of JSON input"),
            (r#""\u12"#, r"invalid character ' ' in \u hexadecimal character escape"),
            ("[tr", "invalid character ' ' in literal true (expecting 'u')"),
            ("-", "invalid character ' ' in numeric literal"),
            (r#"{"a":[1,{"b":"c"#, "unexpected end of JSON input"),
            ("hello", "invalid character 'h' looking for beginning of value"),
            ("{a:1}", "invalid character 'a' looking for beginning of object key string"),
            (r#"{"a":1,}"#, "invalid character '}' looking for beginning of object key string"),
            (r#"{"a" 1}"#, "invalid character '1' after object key"),
            (r#"{"a":1 "b"}"#, "invalid character '\"' after object key:value pair"),
            ("[1 2]", "invalid character '2' after array element"),
            (r#"{"a":[1,}"#, "invalid character '}' looking for beginning of value"),
            (r#""\x""#, "invalid character 'x' in string escape code"),
            (r#""\u12x4""#, r"invalid character 'x' in \u hexadecimal character escape"),
            ("\"a\nb\"", r"invalid character '\n' in string literal"),
            ("{} trailing", "invalid character 't' after top-level value"),
            ("01", "invalid character '1' after top-level value"),
            ("-x", "invalid character 'x' in numeric literal"),
            ("1.x", "invalid character 'x' after decimal point in numeric literal"),
            ("1ex", "invalid character 'x' in exponent of numeric literal"),
            ("nope", "invalid character 'o' in literal null (expecting 'u')"),
            ("é", "invalid character 'Ã' looking for beginning of value"),
            ("\u{0}", r"invalid character '\x00' looking for beginning of value"),
        ];
        for (text, expected) in cases {
            assert_eq!(parse::<Value>(text).unwrap_err(), expected, "{text}");
        }
        for valid in ["{}", " [ ] ", r#"{"a":[{"b":[]},-0.5e+7,null],"c":{"d":"\u00e9\""}}"#, "0", "\"\""] {
            assert_eq!(check(valid.as_bytes()), Ok(()), "{valid}");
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
        let fault = check(nested(MAX_JSON_DEPTH + 1).as_bytes()).unwrap_err();
        assert_eq!(fault.value_error(), "invalid character '[' exceeded max depth");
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
        let object = members(r#" { "a" : [1, {"b": 2}] ,"\ud800":"}" , "a":null}"#.trim()).unwrap();
        let expected = [("a", r#"[1, {"b": 2}]"#), ("\u{fffd}", "\"}\""), ("a", "null")];
        assert_eq!(object, expected.map(|(key, value)| (key.to_owned(), value)));
        assert_eq!(elements(r#"[ 1,"],", [ ] ]"#).unwrap(), ["1", "\"],\"", "[ ]"]);
        assert!(members("{}").unwrap().is_empty() && elements("[ ]").unwrap().is_empty());
    }

    #[test]
    fn the_first_value_of_a_stream_is_found() {
        assert_eq!(first(" {\"a\":1} nonsense"), Ok(Some("{\"a\":1}")));
        assert_eq!(first(" \n"), Ok(None));
        assert_eq!(first("{").unwrap_err().stream_error(), "unexpected EOF");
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
