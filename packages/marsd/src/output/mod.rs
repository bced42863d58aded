//! Output of commands: as text for people or as JSON for scripts.

pub mod columns;
pub mod printer;
pub mod table;

use std::fmt;
use std::io::{self, Write};

use mars_client::Error;
use mars_client::io::json::json_of;
use mars_format::escape::{escape_control, escape_json};
use serde::Serialize;
use serde_json::Value;

#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub enum OutputFormat {
    Text,
    Json,
}

impl OutputFormat {
    /// The output format, found in arguments that clap could not parse.
    pub fn of_raw_arguments(arguments: impl Iterator<Item = String>) -> Self {
        let mut json = std::env::var("MARSD_OUTPUT").is_ok_and(|v| v == "json");
        let mut expects_format = false;
        for argument in arguments {
            match argument.as_str() {
                "-o" | "--output" => expects_format = true,
                format if expects_format => (json, expects_format) = (format == "json", false),
                "-ojson" | "-o=json" | "--output=json" => json = true,
                _ => {}
            }
        }
        if json { Self::Json } else { Self::Text }
    }
}

/// The result of a command.
#[derive(Debug, Clone)]
pub struct Output {
    json: Value,
    text: String,
    brief: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Style {
    Text,
    /// Only the value that a script needs, if there is one.
    Brief,
    Json,
}

impl Output {
    pub fn new(json: Value, text: impl fmt::Display) -> Self {
        Self { json, text: text.to_string(), brief: None }
    }

    /// A response of a contract, and its text.
    pub fn of(response: &impl Serialize, text: impl fmt::Display) -> Result<Self, Error> {
        Ok(Self::new(json_of(response)?, text))
    }

    /// Text without another JSON form, such as a script.
    pub fn plain(text: impl fmt::Display) -> Self {
        let text = text.to_string();
        Self::new(Value::String(text.clone()), text)
    }

    pub fn json(&self) -> &Value {
        &self.json
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    /// No output.
    pub fn nothing() -> Self {
        Self::new(Value::Null, "")
    }

    /// Sets the value that is printed with `--quiet`.
    #[must_use]
    pub fn with_brief(self, brief: impl Into<String>) -> Self {
        Self { brief: Some(brief.into()), ..self }
    }

    /// Adds a field to the JSON object.
    #[must_use]
    pub fn with_field(mut self, name: &str, value: Value) -> Self {
        if let Value::Object(fields) = &mut self.json {
            fields.insert(name.into(), value);
        }
        self
    }

    /// Notes, if so, that a list has more entries than `--limit` allowed.
    #[must_use]
    pub fn with_more(mut self, more: bool) -> Self {
        if more && let Value::Object(fields) = &mut self.json {
            fields.insert("more".into(), true.into());
            self.text = format!(
                "{}\n\nThere are more entries. Raise --limit, or omit it to list all.",
                self.text.trim_end()
            );
        }
        self
    }

    pub fn print(&self, style: Style) -> io::Result<()> {
        let mut stdout = io::stdout().lock();
        let text = match (style, &self.brief) {
            (Style::Json, _) if self.json.is_null() => return Ok(()),
            (Style::Json, _) => return writeln!(stdout, "{}", escape_json(&format!("{:#}", self.json))),
            (Style::Brief, Some(brief)) => brief,
            _ => &self.text,
        };
        if text.is_empty() { Ok(()) } else { writeln!(stdout, "{}", escape_control(text.trim_end())) }
    }

    /// Prints one line of a stream. Returns false if the reader has closed the pipe.
    pub fn print_line(&self, style: Style) -> io::Result<bool> {
        let printed = match style {
            Style::Json => writeln!(io::stdout().lock(), "{}", escape_json(&self.json.to_string())),
            _ => self.print(style),
        };
        match printed {
            Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Ok(false),
            printed => printed.map(|()| true),
        }
    }
}

/// Prints a line to standard error. Errors are ignored, because what was started, such as a transaction, has
/// to continue.
pub fn say(line: impl fmt::Display) {
    let _ = writeln!(io::stderr().lock(), "{}", escape_control(&line.to_string()));
}

/// Like [`say`], for a line that has to remain valid JSON.
pub fn say_json(line: &Value) {
    say(escape_json(&line.to_string()));
}

/// Prints a transaction byte for byte, whatever the output format.
pub fn print_tx(json: &str) -> Result<(), Error> {
    writeln!(io::stdout().lock(), "{json}")
        .map_err(|error| Error::internal(format!("the transaction cannot be written: {error}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn output_format_is_found_in_invalid_arguments() {
        let of = |text: &str| OutputFormat::of_raw_arguments(text.split(' ').map(String::from));
        assert_eq!(of("marsd nope -o json"), OutputFormat::Json);
        assert_eq!(of("marsd --output=json nope"), OutputFormat::Json);
        assert_eq!(of("marsd nope -o text"), OutputFormat::Text);
        assert_eq!(of("marsd nope"), OutputFormat::Text);
    }
}
