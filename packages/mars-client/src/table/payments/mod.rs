//! A payroll: an account, an amount and an asset in each row.

mod assets;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use cosmwasm_std::Uint128;

use self::assets::{Assets, Denomination};
use super::cells::{self, is_in, resembles_address, words};
use super::columns::Columns;
use super::grid::{Grid, Row};
use super::problems::Problem;
use super::{Column, ListProblems, Mark, common_mark, numbers, read_grid, units};
use crate::io::text::quoted;
use crate::network::Asset;
use crate::network::amount::Amount;

const TOTAL_WORDS: &str = "total totals subtotal sum summe gesamt totale totaal";

/// How to read a payroll. What is not set must be clear from the table itself.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PaymentLayout {
    /// A name in the header, or a number from 1.
    pub address_column: Option<String>,
    /// A name in the header, or a number from 1.
    pub amount_column: Option<String>,
    /// The unit of all amounts, like `USDM` or `uusdm`. It never overrides one that the table names.
    pub asset: Option<String>,
    pub mark: Option<Mark>,
}

/// One row of a payroll.
#[derive(Debug, Clone, PartialEq)]
pub struct Payment {
    pub line: usize,
    pub account: String,
    pub amount: Amount,
}

/// The payments of a table, and how it was read.
#[derive(Debug, Clone, PartialEq)]
pub struct Payments {
    /// In the table's order.
    pub rows: Vec<Payment>,
    /// One for each asset.
    pub totals: Vec<Amount>,
    pub address_column: Column,
    pub amount_column: Column,
}

impl Payments {
    /// Reads a table of addresses with this prefix, and of amounts of the `known` assets. A last row that is
    /// labelled as the total must equal the sum of the others.
    ///
    /// # Errors
    /// If the columns or the decimal mark are unclear. Otherwise, every row that lacks a valid address, a positive
    /// amount or one clear asset, or that pays an account twice in one asset.
    pub fn parse(
        text: &str,
        prefix: &str,
        known: &[Asset],
        layout: &PaymentLayout,
    ) -> Result<Self, ListProblems> {
        let grid = read_grid(text, prefix)?;
        let columns = Columns::of(&grid, prefix);
        let address_column = columns.address(layout.address_column.as_deref())?;
        check_memos(&grid)?;
        let amount_column = columns.pay(layout.amount_column.as_deref(), &address_column)?;
        let reader = Reader {
            assets: Assets::of(&grid, &amount_column, known, layout.asset.as_deref())?,
            column: amount_column.index,
            mark: layout.mark.map_or_else(|| common_mark(&grid, &amount_column), Ok)?,
        };
        let (body, total) = match grid.rows.split_last() {
            Some((last, body)) if is_total(last, &address_column) && !body.is_empty() => (body, Some(last)),
            _ => (grid.rows.as_slice(), None),
        };
        let (mut rows, mut problems, mut sum) = (Vec::with_capacity(body.len()), vec![], Uint128::zero());
        for row in body {
            let payment = columns.check_fit(row).and_then(|()| {
                let account = cells::address(row.cell(address_column.index), prefix)?;
                let amount = reader.amount(row, None)?;
                if row.cells.iter().any(|cell| marks_a_total(cell, amount.value == sum)) {
                    return Err(
                        "the row is labeled as a total, but has an address; remove one of them".into()
                    );
                }
                sum = sum.saturating_add(amount.value);
                Ok(Payment { line: row.line, account, amount })
            });
            match payment {
                Ok(payment) => rows.push(payment),
                Err(problem) => problems.push((row.line, problem)),
            }
        }
        problems.extend(repetitions(&rows));
        if !problems.is_empty() {
            return Err(ListProblems::of(problems));
        }
        let totals = totals(&rows)?;
        if let Some(row) = total {
            // A total often lacks the unit that each row has.
            let unit =
                body.first().filter(|_| totals.len() == 1).and_then(|first| reader.unit(first, None).ok());
            // As in "Total (EUR)".
            let labels = row.cells.iter().filter(|cell| is_total_label(cell)).flat_map(|cell| words(cell));
            let named: Vec<String> = labels.filter(|word| units::is_unit(word)).collect();
            let checked = columns.check_fit(row).and_then(|()| {
                let stated = reader.amount(row, unit)?;
                reader.assets.check_label(&named, reader.unit(row, unit)?)?;
                check_total(&stated, &totals)
            });
            checked.map_err(|problem| (row.line, problem))?;
        }
        Ok(Self { rows, totals, address_column, amount_column })
    }
}

/// Reads the amounts of a table.
struct Reader<'a> {
    assets: Assets<'a>,
    column: usize,
    mark: Mark,
}

impl<'a> Reader<'a> {
    fn unit(&self, row: &Row, default: Option<Denomination<'a>>) -> Result<Denomination<'a>, String> {
        let (before, _, after) = numbers::parts(row.cell(self.column));
        self.assets.of_row(row, [before, after], default)
    }

    fn amount(&self, row: &Row, default: Option<Denomination<'a>>) -> Result<Amount, String> {
        let cell = row.cell(self.column);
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
        let Denomination { asset, exponent } = self.unit(row, default)?;
        let decimals = usize::try_from(exponent).unwrap_or_default();
        match numbers::base_units(number, self.mark, decimals).map_err(|why| wrong(&why))? {
            0 => Err("the amount is 0".into()),
            value => Ok(Amount { value: value.into(), asset: asset.clone() }),
        }
    }
}

/// Like "Total" or "Grand total (USDM)".
fn is_total_label(cell: &str) -> bool {
    let words = words(cell);
    let fits = |word: &String| is_in(word, TOTAL_WORDS) || word == "grand" || units::is_unit(word);
    words.iter().any(|word| is_in(word, TOTAL_WORDS)) && words.iter().all(fits)
}

/// The same for a cell of a payee's row, where "Sum" may be a name, and "Total Security" a firm.
fn marks_a_total(cell: &str, equals_the_rows_above: bool) -> bool {
    let is_plain = words(cell).iter().any(|word| word != "sum" && is_in(word, TOTAL_WORDS));
    if equals_the_rows_above { is_plain || is_total_label(cell) } else { is_plain && is_total_label(cell) }
}

/// Whether a row has such a label, and no sign of a payee.
fn is_total(row: &Row, address: &Column) -> bool {
    let (account, mut cells) = (row.cell(address.index), row.cells.iter());
    (account.is_empty() || is_total_label(account))
        && cells.clone().any(|cell| is_total_label(cell))
        && !cells.any(|cell| resembles_address(cell))
}

fn check_total(stated: &Amount, totals: &[Amount]) -> Result<(), String> {
    let sum =
        totals.iter().find(|total| total.asset == stated.asset).map_or(Uint128::zero(), |total| total.value);
    let sum = Amount { value: sum, asset: stated.asset.clone() };
    if sum == *stated { Ok(()) } else { Err(format!("the total is {stated}, but the rows add up to {sum}")) }
}

fn totals(rows: &[Payment]) -> Result<Vec<Amount>, Problem> {
    let mut totals = BTreeMap::<&str, Amount>::new();
    for Payment { line, amount: Amount { value, asset }, .. } in rows {
        let total = totals
            .entry(&asset.base)
            .or_insert_with(|| Amount { value: Uint128::zero(), asset: asset.clone() });
        let too_large = |_| (*line, format!("the total of {} is too large", asset.symbol));
        total.value = total.value.checked_add(*value).map_err(too_large)?;
    }
    Ok(totals.into_values().collect())
}

fn repetitions(rows: &[Payment]) -> impl Iterator<Item = Problem> {
    let mut seen = BTreeMap::new();
    rows.iter().filter_map(move |Payment { line, account, amount }| {
        let first = seen.insert((account, &amount.asset.base), line)?;
        Some((*line, format!("{account} also gets {} in line {first}; make it one row", amount.asset.symbol)))
    })
}

/// An exchange credits nobody for a deposit without its memo, and a transaction has only one.
fn check_memos(grid: &Grid) -> Result<(), Problem> {
    for index in (0..grid.width()).filter(|index| cells::mentions(grid.name(*index), "memo memos")) {
        if let Some(row) = grid.rows.iter().find(|row| !row.cell(index).is_empty()) {
            let column = Column { index, name: grid.name(index).into() };
            let advice =
                "pay an account that needs one by itself; if these are your own notes, rename the column";
            return Err((row.line, format!("the memo in {column} cannot be sent; {advice}")));
        }
    }
    Ok(())
}
