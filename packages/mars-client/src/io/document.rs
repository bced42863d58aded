//! Loads files in TOML or JSON.

use std::path::Path;

use serde::de::DeserializeOwned;

use crate::Result;
use crate::io::{json, text};

/// Loads a file, or standard input if `path` is `-`. The content decides the format, because TOML cannot start
/// with a brace. `what` describes the file in errors, like `proposal file`.
pub fn load<T: DeserializeOwned>(what: &str, path: &Path) -> Result<T> {
    parse(what, path, &text::read(what, path)?)
}

/// Like [`load`], for a text that has been read from `path`.
pub fn parse<T: DeserializeOwned>(what: &str, path: &Path, text: &str) -> Result<T> {
    let has_json_extension = path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("json"));
    let is_invalid_json = || has_json_extension && text.parse::<toml::Table>().is_err();
    if text.trim_start().starts_with('{') || is_invalid_json() {
        return json::parse(text).map_err(|error| text::file_error(what, path, &error));
    }
    toml::from_str(text).map_err(|error| {
        let line =
            |at: usize| text.get(..at).map_or(1, |before| before.matches('\n').count().saturating_add(1));
        let cause = error
            .span()
            .and_then(|span| text::find_special_character(text, line(span.start), line(span.end)));
        let cause = cause.map(|cause| format!("{cause}\n")).unwrap_or_default();
        text::file_error(what, path, &format_args!("{cause}{error}"))
    })
}

#[cfg(test)]
mod tests {
    use std::fs;

    use serde_json::{Value, json};

    use super::*;

    #[test]
    fn format_is_detected_from_the_content() {
        let folder = tempfile::tempdir().unwrap();
        let read = |name: &str, text: &str| {
            let path = folder.path().join(name);
            fs::write(&path, text).unwrap();
            load::<Value>("file", &path).map_err(|error| error.to_string())
        };
        for name in ["a.json", "A.JSON", "a.txt", "a", "a.toml"] {
            assert_eq!(read(name, " {\"a\": 1}"), Ok(json!({"a": 1})), "{name}");
            assert_eq!(read(name, "a = 1"), Ok(json!({"a": 1})), "{name}");
        }
        assert!(read("b.JSON", "// a\n{}").unwrap_err().contains("expected value"));
        assert!(read("c.toml", "a = 1\nb = “2”").unwrap_err().contains("line 2 has a curly quote"));
        assert!(read("d.toml", "a = 1\na = 2").unwrap_err().contains("duplicate key"));
    }
}
