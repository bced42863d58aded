//! CSV, with any of the usual separators.

use csv::{ReaderBuilder, StringRecord};

use super::cells::{resembles_address, trimmed};
use super::grid::{Format, Grid, Row};
use super::problems::Problem;

/// In a tie, the later separator wins.
const SEPARATORS: [u8; 4] = *b"|,;\t";
/// The number of records that decide on the separator.
const SAMPLE: usize = 200;

pub fn read(text: &str, prefix: &str) -> Result<Grid, Problem> {
    let separator = separator(text);
    let mut rows: Vec<Row> = vec![];
    for record in records(text, separator) {
        let record = record.map_err(|error| (rows.last().map_or(1, |row| row.line), error.to_string()))?;
        let line = line(text, &record);
        if record.iter().any(|cell| swallows_a_row(cell, separator)) {
            return Err((
                line,
                "a quote is not closed, so the rows after it would be part of this cell".into(),
            ));
        }
        rows.push(Row { line, cells: record.iter().map(|cell| value(cell).into()).collect() });
    }
    Grid::new(Format::Delimited(separator), rows, prefix)
}

fn records(text: &str, separator: u8) -> impl Iterator<Item = csv::Result<StringRecord>> {
    ReaderBuilder::new()
        .delimiter(separator)
        .has_headers(false)
        .flexible(true)
        .from_reader(text.as_bytes())
        .into_records()
}

/// The separator is what sets the addresses apart. Notes and numbers may contain the others.
fn separator(text: &str) -> u8 {
    let fits = |record: &StringRecord| record.len() > 1 && record.iter().map(value).any(resembles_address);
    let score = |separator: &u8| records(text, *separator).take(SAMPLE).flatten().filter(fits).count();
    SEPARATORS.into_iter().max_by_key(score).filter(|best| score(best) > 0).unwrap_or(b',')
}

/// The parser leaves the quotes of a cell that starts with a space.
fn value(cell: &str) -> &str {
    let cell = trimmed(cell);
    cell.strip_prefix('"').and_then(|cell| cell.strip_suffix('"')).unwrap_or(cell)
}

/// The parser's position of a record is before the empty lines above it.
fn line(text: &str, record: &StringRecord) -> usize {
    let Some(position) = record.position() else { return 1 };
    let [line, byte] = [position.line(), position.byte()].map(|at| usize::try_from(at).unwrap_or(usize::MAX));
    line.saturating_add(text.get(byte..).unwrap_or("").bytes().take_while(|byte| *byte == b'\n').count())
}

fn swallows_a_row(cell: &str, separator: u8) -> bool {
    let later = trimmed(cell).split_once('\n').map_or("", |(_, later)| later);
    later.split(['\n', '"', char::from(separator)]).map(trimmed).any(resembles_address)
}
