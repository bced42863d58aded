//! Reads text files as editors, spreadsheets and shells save them, and quotes untrusted text.

use std::io;
use std::path::Path;

use super::source;
use crate::{Error, Result};

/// The first bytes of .xlsx, .ods and .numbers files, and of .xls files.
const ARCHIVES: [&[u8]; 2] = [b"PK\x03\x04", b"\xd0\xcf\x11\xe0"];

/// Bytes that are not text in a supported encoding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("line {line} is not UTF-8 text; save the file as UTF-8")]
pub struct TextError {
    pub line: usize,
}

/// Reads a text file, or standard input if `path` is `-`. `what` describes the file in errors, like `proposal
/// file`.
///
/// # Errors
/// `Config` if the file does not exist or cannot be decoded.
pub fn read(what: &str, path: &Path) -> Result<String> {
    let bytes = source::read(path).map_err(|error| match error.kind() {
        io::ErrorKind::NotFound => Error::Config(format!("{} does not exist", describe_file(what, path))),
        _ => file_error(what, path, &error),
    })?;
    if ARCHIVES.iter().any(|signature| bytes.starts_with(signature)) {
        let why = "this is a workbook or another archive, not text; save a spreadsheet as CSV UTF-8";
        return Err(file_error(what, path, &why));
    }
    decode(&bytes).map_err(|error| file_error(what, path, &error))
}

/// An error about the content of a file.
pub fn file_error(what: &str, path: &Path, why: &dyn std::fmt::Display) -> Error {
    Error::Config(format!("{}: {why}", describe_file(what, path)))
}

fn describe_file(what: &str, path: &Path) -> String {
    match path.as_os_str() == "-" {
        true => format!("{what} on standard input"),
        false => format!("{what} {}", path.display()),
    }
}

/// Decodes UTF-8, or UTF-16 with a byte-order mark. Removes the mark and converts line endings to `\n`.
///
/// # Errors
/// Other encodings are not guessed, because the same byte has a different meaning in each.
pub fn decode(bytes: &[u8]) -> Result<String, TextError> {
    let (text, _, is_malformed) = encoding_rs::UTF_8.decode(bytes);
    let text = unix_lines(&text);
    // UTF-16 without a mark is valid UTF-8, with a zero byte beside each ASCII character.
    let is_wrong = |c: char| c == '\0' || (is_malformed && c == char::REPLACEMENT_CHARACTER);
    match text.lines().position(|line| line.contains(is_wrong)) {
        Some(index) => Err(TextError { line: index.saturating_add(1) }),
        None => Ok(text),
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
    use std::fs;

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
        ] {
            assert_eq!(decode(&bytes).as_deref(), Ok(TEXT), "{name}");
        }
        assert_eq!(decode(b""), Ok(String::new()));
        assert_eq!(decode(b"x"), Ok("x".into()));
    }

    #[test]
    fn refuses_unknown_encodings() {
        for (name, bytes, line) in [
            ("Windows-1252", b"a\nBr\xfccke".as_slice(), 2),
            ("a no-break space of Windows-1252 in an amount", b"a\r\nb\r\n1\xa0000", 3),
            ("Mac Roman", b"a\rBr\x9fcke", 2),
            ("UTF-16 without a mark", b"a\0\n\0b\0", 1),
            ("UTF-16 BE without a mark", b"\0a\0\n\0b", 1),
            ("UTF-16 that is cut off", b"\xff\xfea\0\n\0b", 2),
            ("UTF-16 with half a pair", b"\xff\xfea\0\x00\xd8b\0", 1),
            ("UTF-32", b"\xff\xfe\0\0a\0\0\0", 1),
            ("UTF-16 appended to UTF-8", b"a\nb\0\r\0\n\0", 2),
            ("wasm", b"\0asm\x01\0\0\0", 1),
        ] {
            assert_eq!(decode(bytes), Err(TextError { line }), "{name}");
        }
    }

    #[test]
    fn errors_name_the_file() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("p.toml");
        let refused = || read("proposal file", &path).unwrap_err().to_string();
        assert_eq!(refused(), format!("proposal file {} does not exist", path.display()));
        fs::write(&path, b"\xe9").unwrap();
        let reason = "line 1 is not UTF-8 text; save the file as UTF-8";
        assert_eq!(refused(), format!("proposal file {}: {reason}", path.display()));
    }

    #[test]
    fn special_characters_are_found_in_the_given_lines() {
        let text = "a\nb = “c”\nd";
        assert!(find_special_character(text, 1, 3).unwrap().starts_with("line 2 has a curly quote"));
        assert_eq!(find_special_character(text, 3, 3), None);
    }
}
