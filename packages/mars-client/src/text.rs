//! Reads text files in all common encodings of editors, spreadsheets and shells, and quotes untrusted text.

use std::fs;
use std::io::{self, Read};
use std::path::Path;

use crate::{Error, Result};

/// Why bytes cannot be decoded reliably.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum TextError {
    #[error(
        "line {line} has the byte 0x{byte:02X}, so this is not UTF-8 but an older Windows encoding; save the file as UTF-8"
    )]
    CodePage { line: usize, byte: u8 },
    #[error("this is UTF-16 with an error in line {line}; save the file as UTF-8")]
    Utf16 { line: usize },
    #[error("line {line} has a zero byte, so this is not a text file")]
    Binary { line: usize },
}

/// Reads a text file, or standard input if `path` is `-`. `what` describes the file in errors, like `proposal
/// file`.
///
/// # Errors
/// `Config` if the file does not exist or cannot be decoded.
pub fn read(what: &str, path: &Path) -> Result<String> {
    let bytes = if path.as_os_str() == "-" {
        let mut bytes = Vec::new();
        io::stdin().read_to_end(&mut bytes).map(|_| bytes)
    } else {
        fs::read(path)
    };
    let bytes = bytes.map_err(|error| match error.kind() {
        io::ErrorKind::NotFound => Error::Config(format!("{} does not exist", describe_file(what, path))),
        _ => file_error(what, path, &error),
    })?;
    decode(&bytes).map_err(|error| file_error(what, path, &error))
}

/// An error about the content of a file.
pub(crate) fn file_error(what: &str, path: &Path, why: &dyn std::fmt::Display) -> Error {
    Error::Config(format!("{}: {why}", describe_file(what, path)))
}

fn describe_file(what: &str, path: &Path) -> String {
    match path.as_os_str() == "-" {
        true => format!("{what} on standard input"),
        false => format!("{what} {}", path.display()),
    }
}

/// Decodes UTF-8 or UTF-16 with or without a byte-order mark. Removes the mark and converts line endings to
/// `\n`.
///
/// # Errors
/// Other encodings are not guessed, because the same byte has a different meaning in each.
pub fn decode(bytes: &[u8]) -> Result<String, TextError> {
    let text = match bytes {
        [0xff, 0xfe, rest @ ..] => utf16(rest, u16::from_le_bytes)?,
        [0xfe, 0xff, rest @ ..] => utf16(rest, u16::from_be_bytes)?,
        // Without a mark, because all files read here start with an ASCII character.
        [1..=u8::MAX, 0, ..] => {
            utf16(bytes, u16::from_le_bytes).map_err(|_| TextError::Binary { line: 1 })?
        }
        [0, 1..=u8::MAX, ..] => {
            utf16(bytes, u16::from_be_bytes).map_err(|_| TextError::Binary { line: 1 })?
        }
        _ => utf8(bytes)?.to_string(),
    };
    match text.split_once('\0') {
        Some((before, _)) => Err(TextError::Binary { line: last_line(before.as_bytes()) }),
        None => Ok(unix_lines(text.strip_prefix('\u{feff}').unwrap_or(&text))),
    }
}

/// Converts all line endings to `\n`.
pub fn unix_lines(text: &str) -> String {
    text.replace("\r\n", "\n").replace('\r', "\n")
}

/// The start of a text that may be too long for an error message.
pub(crate) fn shortened(text: &str) -> String {
    const MAX_SHOWN: usize = 120;
    let mut rest = text.chars();
    let mut start: String = rest.by_ref().take(MAX_SHOWN).collect();
    start.extend(rest.next().map(|_| '…'));
    start
}

/// A value from a file as an error message shows it: in quotes, on one line, and cut off if it is long.
pub fn quoted(text: &str) -> String {
    format!("{:?}", shortened(text))
}

/// Finds a special character that an editor may have inserted instead of a plain one, in the lines from
/// `first` to `last` (from 1). This often explains syntax errors.
pub(crate) fn find_special_character(text: &str, first: usize, last: usize) -> Option<String> {
    let lines = text.lines().enumerate().map(|(index, line)| (index.saturating_add(1), line));
    lines.filter(|(number, _)| (first..=last).contains(number)).find_map(|(number, line)| {
        let (c, cause) = line.chars().find_map(|c| Some((c, describe_special_character(c)?)))?;
        Some(format!(
            "line {number} has {cause} (U+{:04X}), probably inserted by a word processor",
            u32::from(c)
        ))
    })
}

fn describe_special_character(c: char) -> Option<&'static str> {
    Some(match c {
        '“' | '”' | '„' | '‟' | '«' | '»' | '″' => "a curly quote instead of \"",
        '‘' | '’' | '‚' | '‛' | '′' => "a curly quote instead of '",
        '\u{a0}' | '\u{2007}' | '\u{202f}' => "a no-break space instead of a space",
        '\u{200b}'..='\u{200d}' | '\u{2060}' | '\u{feff}' => "an invisible character",
        '–' | '—' | '−' => "a dash instead of -",
        _ => return None,
    })
}

fn utf8(bytes: &[u8]) -> Result<&str, TextError> {
    std::str::from_utf8(bytes).map_err(|error| {
        let (before, after) = bytes.split_at(error.valid_up_to());
        let line = last_line(before);
        match after.first() {
            Some(byte) if !bytes.contains(&0) => TextError::CodePage { line, byte: *byte },
            _ => TextError::Binary { line },
        }
    })
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, TextError> {
    let (pairs, rest) = bytes.as_chunks::<2>();
    let mut text = String::with_capacity(pairs.len());
    for letter in char::decode_utf16(pairs.iter().map(|pair| unit(*pair))) {
        text.push(letter.map_err(|_| TextError::Utf16 { line: last_line(text.as_bytes()) })?);
    }
    if rest.is_empty() { Ok(text) } else { Err(TextError::Utf16 { line: last_line(text.as_bytes()) }) }
}

/// The number of the last line of `before`.
fn last_line(before: &[u8]) -> usize {
    before.iter().filter(|byte| **byte == b'\n').count().saturating_add(1)
}

/// The text in quotes, on one line. Whatever could pass for another character or move the text around it is
/// escaped. That includes repeated spaces, which would push text to the start of the terminal's next line.
pub fn escaped(text: &str) -> String {
    let mut quoted = String::from('"');
    for character in text.chars() {
        match character {
            ' ' if quoted.ends_with(' ') => quoted.extend(character.escape_unicode()),
            // Accented Latin letters, Chinese characters, kana and Hangul.
            '\'' | 'À'..='ž' | '一'..='鿿' | 'ぁ'..='ゖ' | 'ァ'..='ヺ' | '가'..='힣' => {
                quoted.push(character)
            }
            _ => quoted.extend(character.escape_default()),
        }
    }
    quoted + "\""
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "title = \"Brücke\"\ndescription = \"10 €, 🚀\"\n";

    #[test]
    fn decodes_all_common_encodings() {
        let windows = TEXT.replace('\n', "\r\n");
        let utf16 =
            |text: &str, bytes: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(bytes).collect::<Vec<u8>>();
        let marked = |text: &str| format!("\u{feff}{text}");
        for (name, bytes) in [
            ("UTF-8", TEXT.into()),
            ("with carriage returns", windows.clone().into()),
            ("with carriage returns alone", TEXT.replace('\n', "\r").into()),
            ("with a mark", marked(TEXT).into_bytes()),
            ("Notepad", marked(&windows).into_bytes()),
            ("PowerShell", utf16(&marked(&windows), u16::to_le_bytes)),
            ("UTF-16 BE", utf16(&marked(TEXT), u16::to_be_bytes)),
            ("UTF-16 without a mark", utf16(TEXT, u16::to_le_bytes)),
            ("UTF-16 BE without a mark", utf16(TEXT, u16::to_be_bytes)),
        ] {
            assert_eq!(decode(&bytes).as_deref(), Ok(TEXT), "{name}");
        }
        assert_eq!(decode(b""), Ok(String::new()));
        assert_eq!(decode(b"x"), Ok("x".into()));
    }

    #[test]
    fn refuses_unknown_encodings() {
        assert_eq!(decode(b"a\nBr\xfccke"), Err(TextError::CodePage { line: 2, byte: 0xfc }));
        assert_eq!(decode(b"\xff\xfea\0\n\0b"), Err(TextError::Utf16 { line: 2 }));
        assert_eq!(decode(b"\xff\xfea\0\x00\xd8b\0"), Err(TextError::Utf16 { line: 1 }));
        assert_eq!(decode(b"ab\n\0c"), Err(TextError::Binary { line: 2 }));
        for wasm in [b"\0asm\x01\0\0\0".as_slice(), b"\0asm\x01\0\0\0\xff"] {
            assert_eq!(decode(wasm), Err(TextError::Binary { line: 1 }));
        }
    }

    #[test]
    fn errors_name_the_file() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("p.toml");
        let refused = || read("proposal file", &path).unwrap_err().to_string();
        assert_eq!(refused(), format!("proposal file {} does not exist", path.display()));
        fs::write(&path, b"\xe9").unwrap();
        assert!(
            refused().starts_with(&format!("proposal file {}: line 1 has the byte 0xE9", path.display()))
        );
    }

    #[test]
    fn special_characters_are_found_in_the_given_lines() {
        let text = "a\nb = “c”\nd";
        assert!(find_special_character(text, 1, 3).unwrap().starts_with("line 2 has a curly quote"));
        assert_eq!(find_special_character(text, 3, 3), None);
    }
}
