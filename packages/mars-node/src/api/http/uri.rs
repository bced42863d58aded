//! Paths and query strings, parsed like in Go.

use axum::http::{HeaderMap, Uri};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

use super::request_line;

/// The characters that Go escapes in a path.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'_')
    .remove(b'.')
    .remove(b'~')
    .remove(b'$')
    .remove(b'&')
    .remove(b'+')
    .remove(b',')
    .remove(b'/')
    .remove(b':')
    .remove(b';')
    .remove(b'=')
    .remove(b'@');

/// Checks that each `%` in `text` starts a valid escape. Returns Go's error for the first that does not.
fn check_escapes(text: &str) -> Result<(), String> {
    let bytes = text.as_bytes();
    for (at, _) in text.match_indices('%') {
        let digits = bytes.get(at + 1..at + 3).unwrap_or_default();
        if digits.len() < 2 || !digits.iter().all(u8::is_ascii_hexdigit) {
            let shown = bytes.get(at..bytes.len().min(at + 3)).unwrap_or_default();
            return Err(format!("invalid URL escape {:?}", String::from_utf8_lossy(shown)));
        }
    }
    Ok(())
}

/// The path and query of a request, which may be longer than a [`Uri`].
pub struct Target(String);

impl Target {
    pub fn of(uri: &Uri, headers: &HeaderMap) -> Self {
        let (path, overflow) = (uri.path(), String::from_utf8_lossy(request_line::overflow(uri, headers)));
        Self(match uri.query() {
            Some(query) => format!("{path}?{query}{overflow}"),
            None => format!("{path}{overflow}"),
        })
    }

    fn escaped_path(&self) -> &str {
        self.0.split('?').next().unwrap_or_default()
    }

    /// Whether Go's server accepts it.
    pub fn is_valid(&self) -> bool {
        let path = self.escaped_path();
        // `*` refers to the server itself.
        (path.starts_with('/') || path == "*") && check_escapes(path).is_ok()
    }

    /// The unescaped path. Invalid UTF-8 is replaced.
    pub fn path(&self) -> String {
        percent_decode_str(self.escaped_path()).decode_utf8_lossy().into_owned()
    }

    pub fn query(&self) -> Option<&str> {
        self.0.split_once('?').map(|(_, query)| query)
    }

    /// Where Go's server redirects to, if the path is not clean.
    pub fn redirect(&self) -> Option<String> {
        let clean = utf8_percent_encode(&cleaned(&self.path())?, ESCAPED).to_string();
        Some(match self.query() {
            Some(query) => format!("{clean}?{query}"),
            None => clean,
        })
    }
}

/// Removes empty, `.` and `..` segments from `path`. `None` if there are none.
fn cleaned(path: &str) -> Option<String> {
    let mut segments: Vec<&str> = Vec::new();
    for part in path.split('/') {
        match part {
            "" | "." => {}
            ".." => drop(segments.pop()),
            part => segments.push(part),
        }
    }
    let mut clean = format!("/{}", segments.join("/"));
    if path.ends_with('/') && clean != "/" {
        clean.push('/');
    }
    (clean != path).then_some(clean)
}

/// Parses one parameter of a query string. `None` if it is empty.
///
/// # Errors
/// Go's error for an invalid parameter.
pub fn pair(part: &str) -> Result<Option<(String, String)>, String> {
    if part.contains(';') {
        return Err("invalid semicolon separator in query".to_owned());
    }
    if part.is_empty() {
        return Ok(None);
    }
    let (name, value) = part.split_once('=').unwrap_or((part, ""));
    let read = |text: &str| {
        check_escapes(text)?;
        Ok::<_, String>(percent_decode_str(&text.replace('+', " ")).decode_utf8_lossy().into_owned())
    };
    Ok(Some((read(name)?, read(value)?)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_are_cleaned() {
        for (path, expected) in [
            ("/a/b", None),
            ("/a/b/", None),
            ("/", None),
            ("//a", Some("/a")),
            ("/a//b/", Some("/a/b/")),
            ("/../a/./b/../c", Some("/a/c")),
            ("/..", Some("/")),
        ] {
            assert_eq!(cleaned(path).as_deref(), expected, "{path}");
        }
    }

    #[test]
    fn redirects_keep_the_path_escaped() {
        for (uri, expected) in [
            ("/a//%10", "/a/%10"),
            ("/a//b%0D%0Ac", "/a/b%0D%0Ac"),
            // Browsers would read `/\` as the start of another host.
            ("//%5Cexample.org", "/%5Cexample.org"),
            ("//a%3Fb%25?c=%20", "/a%3Fb%25?c=%20"),
            ("//cosmos.bank/a_b-c=:%C3%A9", "/cosmos.bank/a_b-c=:%C3%A9"),
        ] {
            let target = Target::of(&uri.parse().unwrap(), &HeaderMap::new());
            assert_eq!(target.redirect().as_deref(), Some(expected), "{uri}");
        }
    }

    #[test]
    fn query_parameters_are_parsed() {
        let read = |part: &str| pair(part).map(|pair| pair.map(|(name, value)| format!("{name}:{value}")));
        assert_eq!(read("a%20b=c+d=e"), Ok(Some("a b:c d=e".to_owned())));
        assert_eq!(read("a"), Ok(Some("a:".to_owned())));
        assert_eq!(read(""), Ok(None));
        assert_eq!(read("a=1;b=2"), Err("invalid semicolon separator in query".to_owned()));
        assert_eq!(read("a=%zz"), Err("invalid URL escape \"%zz\"".to_owned()));
        assert_eq!(read("a=%4"), Err("invalid URL escape \"%4\"".to_owned()));
    }

    #[test]
    fn uris_are_validated() {
        for (uri, expected) in [
            ("/a%2Fb", true),
            ("/", true),
            ("*", true),
            ("http://localhost/a", true),
            ("health", false),
            ("/%zz", false),
            ("/%4", false),
        ] {
            assert_eq!(Target::of(&uri.parse().unwrap(), &HeaderMap::new()).is_valid(), expected, "{uri}");
        }
    }
}
