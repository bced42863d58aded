//! Reads the rows of any table: an account, an amount and its asset.

use std::collections::BTreeMap;

use cosmwasm_std::Uint128;

use super::cells::{self, is_in, resembles_address, words};
use super::columns::Columns;
use super::grid::{Format, Grid, Row};
use super::numbers::{self, Hint};
use super::problems::Problem;
use super::units::{Denomination, Units, Vocabulary};
use super::{Column, Layout, Mark};
use crate::io::text::quoted;
use crate::network::Asset;
use crate::network::amount::Amount;

const TOTAL_WORDS: &str = "total totals subtotal sum summe gesamt totale totaal";

/// A row that pays something.
pub struct Line<'a> {
    pub row: &'a Row,
    pub account: String,
    pub value: Uint128,
    pub asset: &'a Asset,
}

#[derive(Default)]
pub struct Sheet<'a> {
    /// In the table's order.
    pub lines: Vec<Line<'a>>,
    /// One for each asset, by its base denom.
    pub totals: BTreeMap<&'a str, Amount>,
    /// The lines whose amount is 0.
    pub skipped: Vec<usize>,
}

impl<'a> Sheet<'a> {
    /// Also returns every row that does not fit the header, or lacks a valid address, an amount or one clear unit. A last
    /// row that is labeled as the total must equal the sum of the others.
    pub fn read(
        columns: &Columns<'a>,
        [address, amount]: [&Column; 2],
        layout: &Layout,
    ) -> Result<(Self, Vec<Problem>), Problem> {
        let (grid, vocabulary) = (columns.grid, columns.vocabulary);
        check_memos(grid)?;
        let (body, total) = match grid.rows.split_last() {
            Some((last, body)) if is_total(last, address, vocabulary) && !body.is_empty() => {
                (body, Some(last))
            }
            _ => (grid.rows.as_slice(), None),
        };
        columns.check_spill(amount, body)?;
        let units = Units::of(grid, body, [address, amount], vocabulary);
        let mark = layout.mark.map_or_else(|| common_mark(grid, amount), Ok)?;
        let (mut sheet, mut problems, mut sum, mut usual) = (Self::default(), vec![], Uint128::zero(), None);
        for row in body {
            let read = columns.check_fit(row).and_then(|()| {
                let (value, unit) =
                    read_amount(row.cell(amount.index), mark, |around| units.of_row(row, around))?;
                if value.is_zero() {
                    sheet.skipped.push(row.line);
                    return Ok(());
                }
                let account = cells::address(row.cell(address.index), columns.prefix)?;
                if row.cells.iter().any(|cell| marks_a_total(cell, value == sum, vocabulary)) {
                    return Err(
                        "the row is labeled as a total, but has an address; remove one of them".into()
                    );
                }
                (sum, usual) = (sum.saturating_add(value), usual.or(Some(unit)));
                sheet.add(Line { row, account, value, asset: unit.asset })
            });
            problems.extend(read.err().map(|problem| (row.line, problem)));
        }
        if problems.len() == body.len() {
            // A wrong header or title gives every row the same problem.
            problems.dedup_by(|(_, next), (_, first)| next == first);
        }
        if !problems.is_empty() {
            return Ok((sheet, problems));
        }
        if sheet.lines.is_empty() {
            return Err((grid.first_line(), "every amount is 0".into()));
        }
        if let Some(row) = total {
            // A total often lacks the unit that each row has.
            let usual = usual.filter(|_| sheet.totals.len() == 1);
            let label =
                row.cells.iter().find(|cell| is_total_label(cell, vocabulary)).map_or("", String::as_str);
            let checked = columns.check_fit(row).and_then(|()| {
                let unit = |around| units.of_total(row, around, label, usual);
                let (value, unit) = read_amount(row.cell(amount.index), mark, unit)?;
                sheet.check_total("the total", &Amount { value, asset: unit.asset.clone() })
            });
            checked.map_err(|problem| (row.line, problem))?;
        }
        Ok((sheet, problems))
    }

    fn add(&mut self, line: Line<'a>) -> Result<(), String> {
        let Line { asset, value, .. } = line;
        let zero = || Amount { value: Uint128::zero(), asset: asset.clone() };
        let total = self.totals.entry(&asset.base).or_insert_with(zero);
        let too_large = |_| format!("the total of {} is too large", asset.symbol);
        total.value = total.value.checked_add(value).map_err(too_large)?;
        self.lines.push(line);
        Ok(())
    }

    pub fn check_total(&self, name: &str, stated: &Amount) -> Result<(), String> {
        let value = self.totals.get(stated.asset.base.as_str()).map_or(Uint128::zero(), |total| total.value);
        let sum = Amount { value, asset: stated.asset.clone() };
        if sum == *stated { Ok(()) } else { Err(format!("{name} is {stated}, but the rows add up to {sum}")) }
    }
}

/// A cell in base units. `unit` is given the texts before and after the number.
fn read_amount<'a, 'c>(
    cell: &'c str,
    mark: Mark,
    unit: impl FnOnce([&'c str; 2]) -> Result<Denomination<'a>, String>,
) -> Result<(Uint128, Denomination<'a>), String> {
    let (before, number, after) = numbers::parts(cell);
    let wrong = |why: &str| format!("{} {why}", quoted(cell));
    if cell.is_empty() {
        return Err("the amount is missing".into());
    }
    if number.is_empty() || before.ends_with(['.', ',']) || before.starts_with('#') {
        return Err(wrong("is not an amount"));
    }
    if before.contains(['-', '−', '(']) || after == "-" {
        return Err(wrong("is negative"));
    }
    numbers::check_exponent(after).map_err(|why| wrong(&why))?;
    let unit = unit([before, after])?;
    let decimals = usize::try_from(unit.exponent).unwrap_or_default();
    Ok((numbers::base_units(number, mark, decimals).map_err(|why| wrong(&why))?.into(), unit))
}

/// Like "Total" or "Grand total (USDM)".
fn is_total_label(cell: &str, vocabulary: &Vocabulary) -> bool {
    vocabulary.is_name(cell, |word| is_in(word, TOTAL_WORDS), "grand")
}

/// The same for a cell of a payee's row, where "Sum" may be a name, and "Total Security" a firm.
fn marks_a_total(cell: &str, equals_the_rows_above: bool, vocabulary: &Vocabulary) -> bool {
    let is_plain = words(cell).iter().any(|word| !is_in(word, "sum") && is_in(word, TOTAL_WORDS));
    let is_label = || is_total_label(cell, vocabulary);
    if equals_the_rows_above { is_plain || is_label() } else { is_plain && is_label() }
}

/// Whether a row has such a label, and no sign of a payee.
fn is_total(row: &Row, address: &Column, vocabulary: &Vocabulary) -> bool {
    let (account, mut cells) = (row.cell(address.index), row.cells.iter());
    (account.is_empty() || is_total_label(account, vocabulary))
        && cells.clone().any(|cell| is_total_label(cell, vocabulary))
        && !cells.any(|cell| resembles_address(cell))
}

/// An exchange credits nobody for a deposit without its memo, and a transaction has only one.
fn check_memos(grid: &Grid) -> Result<(), Problem> {
    for index in (0..grid.width()).filter(|index| cells::mentions(grid.name(*index), "memo memos")) {
        if let Some(row) = grid.rows.iter().find(|row| !row.cell(index).is_empty()) {
            let column = grid.column(index);
            let advice =
                "pay an account that needs one by itself; if these are your own notes, rename the column";
            return Err((row.line, format!("the memo in {column} cannot be sent; {advice}")));
        }
    }
    Ok(())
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
