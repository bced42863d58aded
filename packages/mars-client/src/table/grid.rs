//! The cells of a file, whatever its format: titles, a header and rows.

use super::cells::{ADDRESS_WORDS, has_prefix, is_in, resembles_address, resembles_number};
use super::problems::Problem;
use super::{Column, delimited, json};
use crate::io::text::unix_lines;

/// Keeps the time to read a file proportional to its size.
pub const MAX_COLUMNS: usize = 256;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Format {
    Delimited(u8),
    Json,
}

pub struct Row {
    /// Number of the row's first line, starting at 1.
    pub line: usize,
    pub cells: Vec<String>,
}

impl Row {
    /// Empty if the row is shorter.
    pub fn cell(&self, index: usize) -> &str {
        self.cells.get(index).map_or("", String::as_str)
    }

    /// The number of cells, without the empty ones at the end.
    pub fn width(&self) -> usize {
        self.cells.iter().rposition(|cell| !cell.is_empty()).map_or(0, |last| last.saturating_add(1))
    }

    fn has(&self, test: impl Fn(&str) -> bool) -> bool {
        self.cells.iter().any(|cell| test(cell))
    }
}

pub struct Grid {
    pub format: Format,
    /// Text outside the table.
    pub titles: Vec<Row>,
    pub header: Option<Row>,
    pub rows: Vec<Row>,
}

impl Grid {
    pub fn read(text: &str, prefix: &str) -> Result<Self, Problem> {
        let text = unix_lines(text.trim_start_matches('\u{feff}'));
        let is_json = text.trim_start().starts_with(['[', '{']);
        if is_json { json::read(&text, prefix) } else { delimited::read(&text, prefix) }
    }

    /// Separates titles and the header from the rows. A line with anything like an address is always a row,
    /// so that no account is skipped.
    pub fn new(format: Format, mut lines: Vec<Row>, prefix: &str) -> Result<Self, Problem> {
        lines.retain(|row| row.width() > 0);
        if let Some(row) = lines.iter().find(|row| row.width() > MAX_COLUMNS) {
            let problem = format!("the row has {} cells; the maximum is {MAX_COLUMNS}", row.width());
            return Err((row.line, problem));
        }
        let has_address = |cell: &str| {
            has_prefix(cell, prefix) || cell.split(|c: char| !c.is_alphanumeric()).any(resembles_address)
        };
        let first = lines.iter().position(|row| row.has(has_address)).unwrap_or(lines.len());
        let above = || lines.iter().take(first);
        let header = above()
            .rposition(|row| row.has(|cell| is_in(cell, ADDRESS_WORDS)))
            .or_else(|| above().rposition(|row| row.width() > 1 && !row.has(resembles_number)));
        let start = match header {
            Some(header) => header.saturating_add(1),
            None => above().position(|row| row.has(resembles_number)).unwrap_or(first),
        };
        let mut titles: Vec<Row> = lines.drain(..start).collect();
        let header = header.and_then(|_| titles.pop());
        Ok(Self { format, titles, header, rows: lines })
    }

    /// The name of a column; empty if it has none.
    pub fn name(&self, index: usize) -> &str {
        self.header.as_ref().map_or("", |header| header.cell(index))
    }

    pub fn column(&self, index: usize) -> Column {
        Column { index, name: self.name(index).into() }
    }

    pub fn columns(&self) -> impl Iterator<Item = Column> {
        (0..self.width()).map(|index| self.column(index))
    }

    /// The number of columns.
    pub fn width(&self) -> usize {
        let widest = || self.rows.iter().map(Row::width).max().unwrap_or(0);
        self.header.as_ref().map_or_else(widest, |header| header.cells.len().min(MAX_COLUMNS))
    }

    /// The line for problems of the whole table.
    pub fn first_line(&self) -> usize {
        self.header.as_ref().or(self.rows.first()).map_or(1, |row| row.line)
    }
}
