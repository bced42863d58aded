//! JSON and JSON Lines. Numbers are kept as they are written, because floating point would round them.

use std::collections::BTreeMap;

use serde_json::Deserializer;
use serde_json::value::RawValue;

use super::cells::{ADDRESS_WORDS, is_in, resembles_address, trimmed};
use super::grid::{Format, Grid, MAX_COLUMNS, Row};
use super::problems::Problem;
use crate::io::text::{quoted, shortened};
use crate::io::{decimal, json};

/// Levels of an item that become columns, as in `{"coins": [{"amount": "5"}]}`.
const DEPTH: u8 = 3;

/// The cells of an item, with the names of their columns.
type Cells = Vec<(String, String)>;

pub fn read(text: &str, prefix: &str) -> Result<Grid, Problem> {
    let file = File { text, prefix, breaks: text.match_indices('\n').map(|(at, _)| at).collect() };
    let invalid = |line, error: String| (line, format!("this is not valid JSON: {}", shortened(&error)));
    let values: serde_json::Result<Vec<&RawValue>> = Deserializer::from_str(text).into_iter().collect();
    let values = values.map_err(|error| invalid(error.line(), error.to_string()))?;
    for value in &values {
        // Rejects duplicate fields, of which a map would keep only one.
        json::message(value.get()).map_err(|error| invalid(file.line(value), error.to_string()))?;
    }
    match values.as_slice() {
        [value] => file.list(value),
        lines => file.items(lines),
    }
}

struct File<'a> {
    text: &'a str,
    prefix: &'a str,
    /// The offsets of the line breaks.
    breaks: Vec<usize>,
}

impl File<'_> {
    /// The line of a value that is borrowed from the text.
    fn line(&self, value: &RawValue) -> usize {
        let offset = value.get().as_ptr().addr().saturating_sub(self.text.as_ptr().addr());
        self.breaks.partition_point(|at| *at < offset).saturating_add(1)
    }

    /// An array of items, an object with addresses as keys, or an object around one of these.
    fn list(&self, value: &RawValue) -> Result<Grid, Problem> {
        let Some(fields) = object(value) else {
            return self.items(&array(value).unwrap_or_default());
        };
        if fields.keys().any(|key| resembles_address(trimmed(key))) {
            return named(fields.into_iter().map(|(key, value)| {
                let mut cells = flattened(if is_nested(value) { "" } else { "amount" }, value, DEPTH);
                cells.insert(0, ("key".into(), trimmed(&key).into()));
                (self.line(value), cells)
            }));
        }
        let (lists, others): (Vec<_>, Vec<_>) = fields.into_iter().partition(|(_, value)| is_nested(value));
        match lists.as_slice() {
            [] => self.items(&[value]),
            _ if others.iter().any(|(name, _)| is_in(name, ADDRESS_WORDS)) => self.items(&[value]),
            [(name, list)] => {
                let mut grid = self.list(list)?;
                let title = |(name, value)| Row { line: self.line(value), cells: vec![name, cell(value)] };
                grid.titles.extend(others.into_iter().map(title));
                grid.titles.push(Row { line: self.line(list), cells: vec![name.clone()] });
                Ok(grid)
            }
            [(one, _), (other, _), ..] => Err((
                self.line(value),
                format!(
                    "the JSON fields {} and {} could both be the list; keep one",
                    quoted(one),
                    quoted(other)
                ),
            )),
        }
    }

    /// Objects, arrays of cells, or addresses.
    fn items(&self, items: &[&RawValue]) -> Result<Grid, Problem> {
        if items.iter().any(|item| item.get().starts_with('{')) {
            return named(items.iter().map(|item| (self.line(item), flattened("", item, DEPTH))));
        }
        let row = |item: &&RawValue| {
            let cells = array(item).unwrap_or_else(|| vec![*item]);
            Row { line: self.line(item), cells: cells.into_iter().map(cell).collect() }
        };
        let mut grid = Grid::new(Format::Json, items.iter().map(row).collect(), self.prefix)?;
        // An array has no titles: these are items without an address.
        grid.rows.append(&mut grid.titles);
        Ok(grid)
    }
}

/// A table with a column for every name.
fn named(items: impl Iterator<Item = (usize, Cells)>) -> Result<Grid, Problem> {
    let (mut names, mut rows) = (Vec::<String>::new(), vec![]);
    for (line, fields) in items {
        let mut cells = vec![String::new(); names.len()];
        for (name, value) in fields {
            match names.iter().zip(&mut cells).find(|(known, cell)| **known == name && cell.is_empty()) {
                Some((_, cell)) => *cell = value,
                None => {
                    names.push(name);
                    cells.push(value);
                }
            }
            if names.len() > MAX_COLUMNS {
                return Err((line, format!("the items have more than {MAX_COLUMNS} different fields")));
            }
        }
        rows.push(Row { line, cells });
    }
    for row in &mut rows {
        row.cells.resize(names.len(), String::new());
    }
    Ok(Grid { format: Format::Json, titles: vec![], header: Some(Row { line: 1, cells: names }), rows })
}

/// Nested fields get names like `coins.amount`.
fn flattened(name: &str, value: &RawValue, depth: u8) -> Cells {
    if let Some(depth) = depth.checked_sub(1) {
        if let Some(fields) = object(value) {
            let path = |key| if name.is_empty() { key } else { format!("{}.{key}", shortened(name)) };
            return fields.into_iter().flat_map(|(key, value)| flattened(&path(key), value, depth)).collect();
        }
        if let Some([only]) = array(value).as_deref() {
            return flattened(name, only, depth);
        }
    }
    vec![(name.into(), cell(value))]
}

fn cell(value: &RawValue) -> String {
    match serde_json::from_str::<Option<String>>(value.get()) {
        Ok(text) => trimmed(&text.unwrap_or_default()).into(),
        // Programs write 0.00005 as 5e-05. Unlike spreadsheets, they do not round it for that.
        Err(_) if value.get().contains(['e', 'E']) => {
            decimal::parse(value.get()).map_or_else(|_| value.get().into(), |number| number.to_string())
        }
        Err(_) => value.get().into(),
    }
}

fn is_nested(value: &RawValue) -> bool {
    value.get().starts_with(['[', '{'])
}

fn object(value: &RawValue) -> Option<BTreeMap<String, &RawValue>> {
    value.get().starts_with('{').then(|| serde_json::from_str(value.get()).ok())?
}

fn array(value: &RawValue) -> Option<Vec<&RawValue>> {
    value.get().starts_with('[').then(|| serde_json::from_str(value.get()).ok())?
}
