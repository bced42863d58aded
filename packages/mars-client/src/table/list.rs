//! The list of an airdrop or a drop: one unit, and each account once.

use std::fmt;
use std::str::FromStr;

use super::columns::{Columns, listed};
use super::grid::{Grid, Row};
use super::sheet::Sheet;
use super::units::{Denomination, Vocabulary};
use super::{Column, Layout, ListProblems, cells};
use crate::network::Asset;
use crate::network::amount::decimal_text;

/// One XMS, or one token of a drop, as the amount of an [`Entry`].
pub const WHOLE: u128 = 1_000_000;
const SUPPLY: u128 = mars_types::token::XMS_SUPPLY.u128();

/// The unit of a table's amounts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unit {
    Xms,
    /// Millionths of an XMS.
    Uxms,
    /// Tokens of a drop. In a list of nothing but addresses, each gets one.
    Tokens,
}

impl fmt::Display for Unit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Xms => "XMS",
            Self::Uxms => "uxms",
            Self::Tokens => "tokens",
        })
    }
}

/// Parses a unit of XMS.
impl FromStr for Unit {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        match text.to_ascii_lowercase().as_str() {
            "xms" => Ok(Self::Xms),
            "uxms" => Ok(Self::Uxms),
            _ => Err("expected XMS or uxms"),
        }
    }
}

/// One account of a list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Entry {
    pub account: String,
    /// Amount in uxms.
    pub amount: u128,
}

/// The accounts of a table, and how it was read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Table {
    /// Sorted by address.
    pub entries: Vec<Entry>,
    /// The lines whose amount is 0.
    pub skipped: Vec<usize>,
    pub address_column: Column,
    /// None if only addresses were read.
    pub amount_column: Option<Column>,
    pub unit: Unit,
}

impl Table {
    /// Reads a table of addresses with this prefix. It may name none of the `known` assets but `unit`.
    ///
    /// `each` is the amount of every entry. A table that has amounts too is then rejected, unless the layout chooses
    /// the addresses.
    pub fn parse(
        text: &str,
        prefix: &str,
        known: &[Asset],
        layout: &Layout,
        unit: Unit,
        each: Option<u128>,
    ) -> Result<Self, ListProblems> {
        let grid = Grid::read(text, prefix)?;
        let symbol = if unit == Unit::Tokens { "tokens" } else { "XMS" };
        let unlisted = Asset::native("uxms", symbol, 6);
        let asset = known.iter().find(|asset| asset.symbol == symbol).unwrap_or(&unlisted);
        let exponent = if unit == Unit::Uxms { 0 } else { 6 };
        let vocabulary = Vocabulary::of_list(known, Denomination { asset, exponent });
        let columns = Columns::of(&grid, prefix, &vocabulary);
        let address_column = columns.address(layout.address_column.as_deref())?;

        let is_bare = grid.rows.iter().all(|row| row.width() == 1) && layout.amount_column.is_none();
        if let Some(amount) = each.or((is_bare && unit == Unit::Tokens).then_some(WHOLE)) {
            let amounts = columns.amounts(&address_column);
            if !amounts.is_empty() && layout.address_column.is_none() {
                let (amounts, advice) = (listed(&amounts), "leave it out, or read only the addresses");
                let problem =
                    format!("--each would replace the amounts in {amounts}; {advice} with --address-column");
                return Err((grid.first_line(), problem).into());
            }
            let entry = |row: &Row| {
                columns.check_fit(row)?;
                let account = cells::address(row.cell(address_column.index), prefix)?;
                if amount == 0 { Err("the amount is 0".into()) } else { Ok(Entry { account, amount }) }
            };
            let entries = checked(&grid, grid.rows.iter().map(|row| (row.line, entry(row))))?;
            return Ok(Self { entries, skipped: vec![], address_column, amount_column: None, unit });
        }
        let amount_column = columns.amount(layout.amount_column.as_deref(), &address_column)?;
        let (Sheet { lines, skipped, .. }, problems) =
            Sheet::read(&columns, [&address_column, &amount_column], layout)?;
        let entries = lines
            .into_iter()
            .map(|it| (it.row.line, Ok(Entry { account: it.account, amount: it.value.u128() })));
        let entries =
            checked(&grid, entries.chain(problems.into_iter().map(|(line, why)| (line, Err(why)))))?;
        Ok(Self { entries, skipped, address_column, amount_column: Some(amount_column), unit })
    }
}

/// Sorts the entries of these lines, and checks the list as a whole.
fn checked(
    grid: &Grid,
    lines: impl Iterator<Item = (usize, Result<Entry, String>)>,
) -> Result<Vec<Entry>, ListProblems> {
    let (mut entries, mut problems) = (Vec::with_capacity(grid.rows.len()), vec![]);
    for (line, entry) in lines {
        match entry {
            Ok(entry) => entries.push((entry, line)),
            Err(problem) => problems.push((line, problem)),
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
