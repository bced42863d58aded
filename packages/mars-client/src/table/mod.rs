//! Reads accounts and amounts from CSV or JSON. A table that can be read in two ways is rejected.
//!
//! A [`Table`] is the list of an airdrop or a drop, and [`Payments`] is a payroll in any assets.

mod cells;
mod columns;
mod delimited;
mod grid;
mod json;
mod numbers;
mod payments;
mod problems;
#[cfg(test)]
mod tests;
mod units;

pub use columns::Column;
pub use numbers::Mark;
pub use payments::{Payment, PaymentLayout, Payments};
pub use problems::ListProblems;
pub use units::Unit;

use crate::io::text::{quoted, unix_lines};
use crate::network::amount::decimal_text;
use columns::Columns;
use grid::{Format, Grid, Row};
use numbers::Hint;
use problems::Problem;

/// One XMS, or one token of a drop, as the amount of an [`Entry`].
pub const WHOLE: u128 = 1_000_000;
const SUPPLY: u128 = mars_types::token::XMS_SUPPLY.u128();

/// One account of a list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Entry {
    pub account: String,
    /// Amount in uxms.
    pub amount: u128,
}

/// How to read a table. What is not set must be clear from the table itself.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Layout {
    /// A name in the header, or a number from 1.
    pub address_column: Option<String>,
    /// A name in the header, or a number from 1.
    pub amount_column: Option<String>,
    /// The amount of every entry. A table that has amounts too is rejected, unless `address_column` is set.
    pub each: Option<u128>,
    /// None: XMS, if the table names no other unit.
    pub unit: Option<Unit>,
    pub mark: Option<Mark>,
}

/// The accounts of a table, and how it was read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Table {
    /// Sorted by address.
    pub entries: Vec<Entry>,
    pub address_column: Column,
    /// None if only addresses were read.
    pub amount_column: Option<Column>,
    pub unit: Unit,
}

impl Table {
    /// Reads a table of addresses with this prefix.
    ///
    /// # Errors
    /// If the columns, the unit or the decimal mark are unclear. Otherwise, every row that does not fit the
    /// header, lacks a valid address or amount, or repeats an address.
    pub fn parse(text: &str, prefix: &str, layout: &Layout) -> Result<Self, ListProblems> {
        let grid = read_grid(text, prefix)?;
        let columns = Columns::of(&grid, prefix);
        let address_column = columns.address(layout.address_column.as_deref())?;
        let amount_column = columns.amount(layout, &address_column)?;
        let unit = layout.unit.unwrap_or(Unit::Xms);
        let amounts = match &amount_column {
            Some(column) => {
                units::check(&grid, column, layout)?;
                Some((column.index, layout.mark.map_or_else(|| common_mark(&grid, column), Ok)?))
            }
            None => None,
        };
        let entry = |row: &Row| -> Result<Entry, String> {
            columns.check_fit(row)?;
            let account = cells::address(row.cell(address_column.index), prefix)?;
            let amount = match amounts {
                Some((index, mark)) => unit.amount(row.cell(index), mark)?,
                None => layout.each.unwrap_or(WHOLE),
            };
            if amount == 0 {
                return Err("the amount is 0".into());
            }
            Ok(Entry { account, amount })
        };
        Ok(Self { entries: entries(&grid, entry)?, address_column, amount_column, unit })
    }
}

fn read_grid(text: &str, prefix: &str) -> Result<Grid, Problem> {
    let text = unix_lines(text.trim_start_matches('\u{feff}'));
    let is_json = text.trim_start().starts_with(['[', '{']);
    if is_json { json::read(&text, prefix) } else { delimited::read(&text, prefix) }
}

/// Reads every row with `entry`, and checks the list as a whole.
fn entries(grid: &Grid, entry: impl Fn(&Row) -> Result<Entry, String>) -> Result<Vec<Entry>, ListProblems> {
    let (mut entries, mut problems) = (Vec::with_capacity(grid.rows.len()), vec![]);
    for row in &grid.rows {
        match entry(row) {
            Ok(entry) => entries.push((entry, row.line)),
            Err(problem) => problems.push((row.line, problem)),
        }
    }
    entries
        .sort_unstable_by(|(left, one), (right, other)| (&left.account, one).cmp(&(&right.account, other)));
    for pair in entries.windows(2) {
        if let [(first, line), (second, again)] = pair
            && first.account == second.account
        {
            problems.push((*again, format!("{} is also in line {line}", second.account)));
        }
    }
    let sum = entries.iter().fold(0u128, |sum, (entry, _)| sum.saturating_add(entry.amount));
    if sum > SUPPLY {
        let [sum, supply] = [sum, SUPPLY].map(|uxms| decimal_text(uxms.into(), 6));
        let problem = format!(
            "the amounts add up to {sum} XMS, more than the supply of {supply}; base units need --unit uxms"
        );
        problems.push((grid.first_line(), problem));
    }
    if !problems.is_empty() {
        return Err(ListProblems::of(problems));
    }
    Ok(entries.into_iter().map(|(entry, _)| entry).collect())
}

/// The decimal mark that all amounts agree on.
fn common_mark(grid: &Grid, column: &Column) -> Result<Mark, Problem> {
    let mut known: Option<(Mark, usize)> = None;
    let mut either = None;
    for row in &grid.rows {
        let (_, number, _) = numbers::parts(row.cell(column.index));
        let hint = match grid.format {
            Format::Json if number.contains(',') => Hint::Either,
            Format::Json => Hint::None,
            Format::Delimited(_) => numbers::hint(number),
        };
        match (hint, known) {
            (Hint::Is(mark), Some((other, first))) if mark != other => {
                return Err((
                    row.line,
                    format!("{} uses a different decimal mark from line {first}", quoted(number)),
                ));
            }
            (Hint::Is(mark), None) => known = Some((mark, row.line)),
            (Hint::Either, _) => either = either.or(Some((row.line, number))),
            _ => {}
        }
    }
    match (known, either) {
        (Some((mark, _)), _) => Ok(mark),
        (None, None) => Ok(Mark::Point),
        (None, Some((line, number))) => Err((
            line,
            format!("{} can be read in two ways; add --decimal point or --decimal comma", quoted(number)),
        )),
    }
}
