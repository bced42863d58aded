//! Tables: fields of one object, or a list of many. Addresses and hashes are never broken into lines.

use std::fmt::{self, Write};

use comfy_table::{CellAlignment, ColumnConstraint, ContentArrangement, Width, presets};
use serde_json::Value;

use super::Output;

/// Width of the outer borders.
const BORDERS: usize = 2;
/// Width of the padding of a cell.
const PADDING: usize = 2;

/// A table with a header, or with rows of names and values. If the terminal is too narrow to keep every word
/// whole, it is printed as plain lines.
#[derive(Debug, Clone)]
pub struct Table {
    header: Vec<String>,
    /// Columns with numbers, which are aligned to the right.
    numbers: Vec<bool>,
    rows: Vec<Vec<String>>,
}

/// Creates a table of names and values.
pub fn fields<N: Into<String>, V: fmt::Display>(rows: impl IntoIterator<Item = (N, V)>) -> Table {
    let rows = rows.into_iter().map(|(name, value)| vec![name.into(), value.to_string()]);
    Table { header: Vec::new(), numbers: Vec::new(), rows: rows.collect() }
}

/// Creates a table with a header. Columns whose header starts with `>` are aligned to the right.
pub fn list<R: IntoIterator<Item = String>>(header: &[&str], rows: impl IntoIterator<Item = R>) -> Table {
    Table {
        header: header.iter().map(|name| name.trim_start_matches('>').to_string()).collect(),
        numbers: header.iter().map(|name| name.starts_with('>')).collect(),
        rows: rows.into_iter().map(|row| row.into_iter().collect()).collect(),
    }
}

impl fmt::Display for Table {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Some terminals report a width of 0.
        let width = comfy_table::Table::new().width().filter(|width| *width > 0);
        f.write_str(&self.text(width))
    }
}

impl Table {
    pub fn text(&self, terminal: Option<u16>) -> String {
        if self.rows.is_empty() && !self.header.is_empty() {
            return "none".into();
        }
        match terminal {
            Some(width) if self.min_width() > usize::from(width) => self.lines(),
            _ => self.boxed(terminal),
        }
    }

    fn columns(&self) -> usize {
        self.rows.iter().map(Vec::len).chain([self.header.len()]).max().unwrap_or(0)
    }

    /// Width of the longest word of a column.
    fn longest_word(&self, column: usize) -> usize {
        let cells = self.rows.iter().chain([&self.header]).filter_map(|row| row.get(column));
        let words = cells.flat_map(|cell| cell.split_whitespace());
        words.map(|word| word.chars().count()).max().unwrap_or(0)
    }

    /// The width with at most one word per line.
    fn min_width(&self) -> usize {
        let column = |column| self.longest_word(column).saturating_add(PADDING);
        (0..self.columns()).map(column).fold(BORDERS, usize::saturating_add)
    }

    fn boxed(&self, terminal: Option<u16>) -> String {
        let mut table = comfy_table::Table::new();
        table.load_preset(presets::UTF8_BORDERS_ONLY);
        if !self.header.is_empty() {
            table.set_header(&self.header);
        }
        table.add_rows(&self.rows);
        let mut min_widths = Vec::new();
        for column in 0..self.columns() {
            let width = self.longest_word(column).saturating_add(PADDING);
            min_widths.push(u16::try_from(width).unwrap_or(u16::MAX));
        }
        if let Some(width) = terminal {
            table.set_width(width).set_content_arrangement(ContentArrangement::Dynamic);
        }
        for (column, min) in table.column_iter_mut().zip(min_widths) {
            if terminal.is_some() {
                column.set_constraint(ColumnConstraint::LowerBoundary(Width::Fixed(min)));
            }
            if self.numbers.get(column.index) == Some(&true) {
                column.set_cell_alignment(CellAlignment::Right);
            }
        }
        table.to_string()
    }

    /// One line per cell with its name in front. Rows of a list are separated by empty lines.
    fn lines(&self) -> String {
        let mut text = String::new();
        let width = self.header.iter().map(|name| name.chars().count()).max().unwrap_or(0);
        for (place, row) in self.rows.iter().enumerate() {
            if self.header.is_empty() {
                let (name, value) = (row.first(), row.get(1));
                let (name, value) = (name.map_or("", String::as_str), value.map_or("", String::as_str));
                let _ = writeln!(text, "{name}\n  {value}");
                continue;
            }
            if place > 0 {
                text.push('\n');
            }
            for (name, cell) in self.header.iter().zip(row) {
                let _ = writeln!(text, "{name:width$}  {cell}");
            }
        }
        text.trim_end().into()
    }
}

/// Shows JSON as a table of its fields, nested ones with dots.
pub fn fields_of(json: Value) -> Output {
    let mut rows = Vec::new();
    flatten("", &json, &mut rows);
    Output::new(json, fields(rows))
}

pub fn flatten(path: &str, value: &Value, rows: &mut Vec<(String, String)>) {
    let nested = |name: &str| if path.is_empty() { name.to_string() } else { format!("{path}.{name}") };
    match value {
        Value::Object(map) if !map.is_empty() => {
            map.iter().for_each(|(name, v)| flatten(&nested(name), v, rows))
        }
        Value::Array(list) if !list.is_empty() => {
            list.iter().enumerate().for_each(|(i, v)| flatten(&nested(&i.to_string()), v, rows))
        }
        Value::String(text) => rows.push((path.into(), text.clone())),
        Value::Null => rows.push((path.into(), "-".into())),
        other => rows.push((path.into(), other.to_string())),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    const ADDRESS: &str = "mars14hj2tavq8fpesdwxxcu44rty3hh90vhujrvcmstl4zr3txmfvw9sxgqkdn";

    #[test]
    fn addresses_stay_whole_on_narrow_terminals() {
        let contracts = list(
            &["contract", "address", ">code id"],
            [["governance", ADDRESS, "8"], ["usdm", ADDRESS, "1"]].map(|row| row.map(String::from)),
        );
        let receipt =
            fields([("what it was for, in some words", "much of it ".repeat(9)), ("to", ADDRESS.into())]);
        for width in [None, Some(20), Some(72), Some(80), Some(120), Some(200)] {
            for table in [&contracts, &receipt] {
                let text = table.text(width);
                assert!(text.contains(ADDRESS), "{width:?}:\n{text}");
                let widest = text.lines().map(|line| line.chars().count()).max().unwrap();
                let boxed = text.starts_with('┌');
                assert!(!boxed || width.is_none_or(|width| widest <= width.into()), "{width:?}:\n{text}");
            }
        }
        assert!(contracts.text(Some(80)).starts_with("contract  governance\naddress   mars1"));
        assert_eq!(list(&["name"], Vec::<[String; 1]>::new()).text(None), "none");
    }

    #[test]
    fn nested_fields_are_joined_with_dots() {
        let mut rows = Vec::new();
        flatten("", &json!({"a": {"b": [1, "x"]}, "c": null, "d": []}), &mut rows);
        let rows: Vec<_> = rows.iter().map(|(n, v)| format!("{n}={v}")).collect();
        assert_eq!(rows, ["a.b.0=1", "a.b.1=x", "c=-", "d=[]"]);
    }
}
