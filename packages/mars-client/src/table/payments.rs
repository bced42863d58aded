//! A payroll: payments in any assets, which add up to a control total.

use super::columns::Columns;
use super::grid::Grid;
use super::sheet::{Line, Sheet};
use super::units::{Denomination, Vocabulary};
use super::{Column, Layout, ListProblems};
use crate::network::Asset;
use crate::network::amount::{Amount, find_unit};

/// One row of a payroll.
#[derive(Debug, Clone, PartialEq)]
pub struct Payment {
    pub line: usize,
    pub account: String,
    pub amount: Amount,
    /// Its cells in [`Payments::other_columns`].
    pub others: Vec<String>,
}

/// The payments of a table, and how it was read.
#[derive(Debug, Clone, PartialEq)]
pub struct Payments {
    /// In the table's order. An account may have several.
    pub rows: Vec<Payment>,
    /// One for each asset.
    pub totals: Vec<Amount>,
    /// The lines whose amount is 0.
    pub skipped: Vec<usize>,
    pub address_column: Column,
    pub amount_column: Column,
    /// Those that are not empty.
    pub other_columns: Vec<Column>,
}

impl Payments {
    /// Reads a table of addresses with this prefix, and of amounts of the `known` assets. The rows must add up to
    /// `total`, like `1200USDM,8000XMS`. If that has one asset, a number without a unit is in the total's.
    pub fn parse(
        text: &str,
        prefix: &str,
        known: &[Asset],
        layout: &Layout,
        total: &str,
    ) -> Result<Self, ListProblems> {
        let grid = Grid::read(text, prefix)?;
        let of_table = |problem| ListProblems::from((grid.first_line(), problem));
        let stated =
            Amount::parse_list(total, known).map_err(|error| of_table(format!("--total: {error}")))?;
        let unit = total.trim().trim_start_matches(|c: char| c.is_ascii_digit() || c == '.').trim();
        let unit = find_unit(unit, known).ok().map(|(asset, exponent)| Denomination { asset, exponent });
        let vocabulary = Vocabulary::of_payroll(known, unit);
        let columns = Columns::of(&grid, prefix, &vocabulary);
        let address_column = columns.address(layout.address_column.as_deref())?;
        let amount_column = columns.amount(layout.amount_column.as_deref(), &address_column)?;
        let (sheet, problems) = Sheet::read(&columns, [&address_column, &amount_column], layout)?;
        if !problems.is_empty() {
            return Err(ListProblems::of(problems));
        }

        if let Some(Line { row, asset, .. }) =
            sheet.lines.iter().find(|line| stated.iter().all(|total| total.asset != *line.asset))
        {
            let problem = format!("the row pays {}, but --total has none of it", asset.symbol);
            return Err((row.line, problem).into());
        }
        stated.iter().try_for_each(|total| sheet.check_total("--total", total)).map_err(of_table)?;

        let is_other = |column: &Column| {
            ![&address_column, &amount_column].contains(&column)
                && sheet.lines.iter().any(|line| !line.row.cell(column.index).is_empty())
        };
        let other_columns: Vec<Column> = grid.columns().filter(is_other).collect();
        let payment = |Line { row, account, value, asset }| Payment {
            line: row.line,
            account,
            amount: Amount { value, asset: asset.clone() },
            others: other_columns.iter().map(|column| row.cell(column.index).into()).collect(),
        };
        let Sheet { lines, totals, skipped } = sheet;
        let (rows, totals) = (lines.into_iter().map(payment).collect(), totals.into_values().collect());
        Ok(Self { rows, totals, skipped, address_column, amount_column, other_columns })
    }
}
