//! Finds the columns of the addresses and the amounts.

use std::fmt;

use super::cells::{ADDRESS_WORDS, has_prefix, is_in, mentions, resembles_number, words};
use super::grid::{Format, Grid, Row};
use super::numbers;
use super::problems::Problem;
use super::units::Vocabulary;
use crate::io::text::quoted;

/// The known names of the amount consist of these, assets and [`FILLERS`].
const AMOUNT_WORDS: &str = "amount amounts tokens airdrop allocation reward rewards payout limit quantity pay payment \
                            salary wage wages net due total usd betrag montant importe monto importo valor bedrag";
const FILLERS: &str = "in of to token coin coins claim mint send monthly weekly";
/// Names of a column in which a number is out of place.
const NOTE_WORDS: &str = "note notes comment comments remark remarks reason description name";
/// Maximum number of columns listed in an error.
const MAX_NAMED: usize = 12;

/// A column of a table.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Column {
    /// Zero-based index.
    pub index: usize,
    /// Empty if it has none.
    pub name: String,
}

impl fmt::Display for Column {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "column {}", self.index.saturating_add(1))?;
        if self.name.is_empty() { Ok(()) } else { write!(f, " ({})", quoted(&self.name)) }
    }
}

/// A column and the kinds of values in it.
struct Content {
    column: Column,
    addresses: bool,
    numbers: bool,
}

pub struct Columns<'a> {
    pub grid: &'a Grid,
    pub prefix: &'a str,
    pub vocabulary: &'a Vocabulary<'a>,
    all: Vec<Content>,
    /// The cells that every row needs: only text at its end can be left out.
    needed: usize,
}

impl<'a> Columns<'a> {
    pub fn of(grid: &'a Grid, prefix: &'a str, vocabulary: &'a Vocabulary<'a>) -> Self {
        let is_number = |cell: &str| {
            let (before, number, _) = numbers::parts(cell);
            resembles_number(cell)
                || (!number.is_empty() && !has_prefix(cell, prefix) && vocabulary.is_unit(before))
        };
        let content = |index| Content {
            column: grid.column(index),
            addresses: grid.rows.iter().any(|row| has_prefix(row.cell(index), prefix)),
            numbers: grid.rows.iter().any(|row| is_number(row.cell(index))),
        };
        let all: Vec<Content> = (0..grid.width()).map(content).collect();
        let last = all.iter().rposition(|content| content.addresses || content.numbers);
        Self { grid, prefix, vocabulary, all, needed: last.map_or(0, |last| last.saturating_add(1)) }
    }

    pub fn address(&self, choice: Option<&str>) -> Result<Column, Problem> {
        let Some(first) = self.grid.rows.first() else {
            return Err(self.problem("there is no account in the list".into()));
        };
        if let Some(choice) = choice {
            return self.chosen(choice);
        }
        let mut found = self.select(|content| content.addresses);
        if found.is_empty() {
            if first.cell(0).starts_with(['[', '{']) && self.grid.format != Format::Json {
                return Err((first.line, "this looks like JSON, which must be alone in its file".into()));
            }
            let row = quoted(&first.cells.join(", "));
            let missing = format!("no column has addresses that start with {}1: {row}", self.prefix);
            return Err((first.line, self.check_fit(first).err().unwrap_or(missing)));
        }
        let has_payee = |column: &&Column| {
            let mut cells = self.grid.rows.iter().map(|row| row.cell(column.index));
            cells.any(|cell| has_prefix(cell, self.prefix) && !self.vocabulary.is_asset(cell))
        };
        if found.iter().any(has_payee) {
            // The others name tokens by their contracts.
            found.retain(has_payee);
        }
        if !found.iter().any(|column| mentions(&column.name, ADDRESS_WORDS)) {
            // The header says that the addresses are elsewhere.
            found = self.select(|content| content.addresses || is_in(&content.column.name, ADDRESS_WORDS));
        }
        match found.as_slice() {
            [only] => Ok((*only).clone()),
            _ => Err(self.ambiguous(&found, "address")),
        }
    }

    /// The columns with a known name of the amount. Without a header, those with numbers.
    pub fn amounts(&self, address: &Column) -> Vec<&Column> {
        let is_key = |word: &str| is_in(word, AMOUNT_WORDS) || self.vocabulary.is_asset(word);
        self.select(|Content { column, numbers, .. }| match self.grid.header {
            _ if column == address => false,
            Some(_) => self.vocabulary.is_name(&column.name, is_key, FILLERS),
            None => *numbers,
        })
    }

    /// An unknown name is never taken for the amount, because the only numbers may be hours or zip codes.
    pub fn amount(&self, choice: Option<&str>, address: &Column) -> Result<Column, Problem> {
        if let Some(choice) = choice {
            return self.chosen(choice);
        }
        let numbers = self.select(|content| content.numbers && content.column != *address);
        let mut named = self.amounts(address);
        if self.vocabulary.has_total() && named.iter().any(|column| numbers.contains(column)) {
            named.retain(|column| numbers.contains(column));
        } else if !named.is_empty() {
            // No total would show that "Tokens" was read where "Airdrop share" was meant.
            let is_rival = |column: &&Column| !named.contains(column) && self.may_name_amount(&column.name);
            let rivals: Vec<_> = numbers.iter().copied().filter(is_rival).collect();
            named.extend(rivals);
        }
        match named.as_slice() {
            [only] => Ok((*only).clone()),
            [] if numbers.is_empty() => {
                let advice =
                    if self.vocabulary.has_total() { "" } else { ", or give all the same with --each" };
                Err(self.problem(format!(
                    "no column has amounts; separate them from the addresses with commas, semicolons, tabs or pipes{advice}"
                )))
            }
            [] => Err(self.problem(format!(
                "no column is named like an amount; if it is {}, choose with --amount-column",
                listed(&numbers)
            ))),
            several => Err(self.ambiguous(several, "amount")),
        }
    }

    fn may_name_amount(&self, name: &str) -> bool {
        let is_known = |word: &String| {
            is_in(word, AMOUNT_WORDS) || is_in(word, FILLERS) || self.vocabulary.is_asset(word)
        };
        words(name).iter().any(is_known)
    }

    /// Rejects a row whose cells may have moved to other columns.
    pub fn check_fit(&self, row: &Row) -> Result<(), String> {
        let (cells, columns) = (row.cells.len(), self.all.len());
        if cells < self.needed {
            return Err(format!(
                "the row has only {cells} of {columns} cells: {}",
                quoted(&row.cells.join(", "))
            ));
        }
        // Trailing empty cells are harmless, unless a number that was split at a separator pushed them there.
        let may_be_split = || row.cells.windows(2).any(|pair| pair.iter().all(|cell| resembles_number(cell)));
        if self.grid.header.is_some() && cells > columns && (row.width() > columns || may_be_split()) {
            return Err(format!(
                "the row has {cells} cells, but the header has {columns}; a cell that contains the separator needs quotes"
            ));
        }
        Ok(())
    }

    /// Under `amount,note`, the unquoted `1,500` fits the header, and so does `25,000` under `amount,rank`.
    pub fn check_spill(&self, amount: &Column, body: &[Row]) -> Result<(), Problem> {
        let next = self.all.get(amount.index.saturating_add(1));
        let Some(Content { column: next, .. }) = next.filter(|_| self.grid.format == Format::Delimited(b','))
        else {
            return Ok(());
        };
        // How many digits would continue the row's amount.
        let digits = |row: &Row| {
            let (whole, rest) = (row.cell(amount.index), row.cell(next.index));
            let count = rest.bytes().take_while(u8::is_ascii_digit).count();
            let after = rest.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.').trim();
            let is_whole = whole.ends_with(|c: char| c.is_ascii_digit()) && !whole.contains(['.', ',']);
            if is_whole && (after.is_empty() || self.vocabulary.is_asset(after)) { count } else { 0 }
        };
        let is_text = mentions(&next.name, NOTE_WORDS)
            || (self.grid.header.is_some() && next.name.is_empty())
            || body.iter().any(|row| row.cell(next.index).starts_with(char::is_alphabetic));
        // Only a total can tell a column of nothing but such numbers from groups of thousands.
        let may_be_groups = !self.vocabulary.has_total()
            && body.iter().all(|row| digits(row) == 3 || row.cell(next.index).is_empty());
        let is_split = |row: &&Row| match digits(row) {
            1 | 2 => is_text,
            3 => is_text || may_be_groups || row.cell(next.index).starts_with('0'),
            _ => false,
        };
        let Some(row) = body.iter().filter(is_split).find(|row| self.check_fit(row).is_ok()) else {
            return Ok(());
        };
        let (whole, rest) = (row.cell(amount.index), row.cell(next.index));
        let [both, alone] = [format!("{whole},{rest}"), format!("{whole}.00")].map(|text| quoted(&text));
        Err((
            row.line,
            format!("{both} may be one amount; if so, put it in quotes, and if not, write {alone}"),
        ))
    }

    /// The column with this name or number.
    fn chosen(&self, choice: &str) -> Result<Column, Problem> {
        let wanted = choice.trim().to_lowercase();
        let found = self.select(|Content { column, .. }| {
            column.name.to_lowercase() == wanted || wanted.parse() == Ok(column.index.saturating_add(1))
        });
        let problem = match found.as_slice() {
            [only] => return Ok((*only).clone()),
            [] => format!("there is no column {}; choose {}", quoted(choice), listed(&self.select(|_| true))),
            _ => format!("{} can mean {}", quoted(choice), listed(&found)),
        };
        Err(self.problem(problem))
    }

    fn select(&self, test: impl Fn(&Content) -> bool) -> Vec<&Column> {
        self.all.iter().filter(|content| test(content)).map(|content| &content.column).collect()
    }

    fn ambiguous(&self, candidates: &[&Column], role: &str) -> Problem {
        self.problem(format!("{} may be the {role}; choose with --{role}-column", listed(candidates)))
    }

    fn problem(&self, text: String) -> Problem {
        (self.grid.first_line(), text)
    }
}

pub fn listed(columns: &[&Column]) -> String {
    let mut names: Vec<String> = columns.iter().take(MAX_NAMED).map(ToString::to_string).collect();
    if columns.len() > MAX_NAMED {
        names.push("a later one".into());
    }
    names.join(" or ")
}
