//! Finds the columns of the addresses and the amounts.

use std::fmt;

use super::cells::{ADDRESS_WORDS, has_prefix, is_in, mentions, resembles_number, words};
use super::grid::{Format, Grid, Row};
use super::problems::Problem;
use super::{Layout, Unit, numbers, units};
use crate::io::text::quoted;

/// Header words that identify the amount column.
const AMOUNT_WORDS: &str =
    "amount amounts xms uxms tokens airdrop allocation reward rewards payout limit quantity";
/// Words that do not change the meaning of those.
const FILLERS: &str = "in of to token coin coins claim mint send total";
/// Words for numbers that describe an account.
const OTHER_WORDS: &str = "# no nr id index row rank place date time timestamp year height block score points weight share shares stake staked held holdings owned";
pub const NOTE_WORDS: &str = "note notes comment comments memo remark remarks reason description name";
/// Further names of the amount in a payroll.
const PAY_WORDS: &str =
    "pay payment salary wage wages net due total betrag montant importe monto importo valor bedrag";
/// Further words for numbers that describe a payee.
const STAFF_WORDS: &str =
    "employee emp staff personnel number num code ref reference invoice phone month period";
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
    grid: &'a Grid,
    prefix: &'a str,
    all: Vec<Content>,
    /// The cells that every row needs: only text at its end can be left out.
    needed: usize,
}

impl<'a> Columns<'a> {
    pub fn of(grid: &'a Grid, prefix: &'a str) -> Self {
        let content = |index| Content {
            column: Column { index, name: grid.name(index).into() },
            addresses: grid.rows.iter().any(|row| has_prefix(row.cell(index), prefix)),
            numbers: grid.rows.iter().any(|row| resembles_number(row.cell(index))),
        };
        let all: Vec<Content> = (0..grid.width()).map(content).collect();
        let last = all.iter().rposition(|content| content.addresses || content.numbers);
        Self { grid, prefix, all, needed: last.map_or(0, |last| last.saturating_add(1)) }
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
        if !found.iter().any(|column| mentions(&column.name, ADDRESS_WORDS)) {
            // The header says that the addresses are elsewhere.
            found = self.select(|content| content.addresses || is_in(&content.column.name, ADDRESS_WORDS));
        }
        match found.as_slice() {
            [only] => Ok((*only).clone()),
            _ => Err(self.ambiguous(&found, "address")),
        }
    }

    /// None if all accounts receive the same amount.
    pub fn amount(&self, layout: &Layout, address: &Column) -> Result<Option<Column>, Problem> {
        if let Some(choice) = layout.amount_column.as_ref().filter(|_| layout.each.is_none()) {
            return self.chosen(choice).map(Some);
        }
        let found = self.select(|Content { column, numbers, .. }| {
            column != address && (*numbers || names_the_amount(&column.name))
        });
        let likely: Vec<&Column> =
            found.iter().copied().filter(|column| self.could_be_paid(column)).collect();
        if layout.each.is_some() {
            if likely.is_empty() || layout.address_column.is_some() {
                return Ok(None);
            }
            return Err(self.problem(format!(
                "--each would replace the amounts in {}; leave it out, or read only {address} with --address-column", listed(&likely)
            )));
        }
        let column = match (found.as_slice(), likely.as_slice()) {
            ([], _)
                if layout.unit == Some(Unit::Tokens) && self.grid.rows.iter().all(|row| row.width() == 1) =>
            {
                return Ok(None);
            }
            ([], _) => {
                return Err(
                    self.problem("no column has amounts; --each gives every address the same amount".into())
                );
            }
            ([only], _) if is_doubtful(&only.name) || (self.grid.header.is_some() && is_row_number(only)) => {
                return Err(self.doubtful(only));
            }
            ([only], _) => *only,
            (_, [only]) if names_the_amount(&only.name) => *only,
            _ => return Err(self.ambiguous(&found, "amount")),
        };
        self.check_spill(column, false)?;
        Ok(Some(column.clone()))
    }

    /// The amounts of a payroll. A header must name them, because the only numbers may be hours or employee numbers.
    pub fn pay(&self, choice: Option<&str>, address: &Column) -> Result<Column, Problem> {
        if let Some(choice) = choice {
            return self.chosen(choice);
        }
        let found = self.select(|Content { column, numbers, .. }| {
            column != address && (*numbers || names_the_pay(&column.name) || self.has_amounts(column))
        });
        let is_likely = |column: &&Column| {
            names_the_pay(&column.name) || (self.has_amounts(column) && !describes_the_payee(column))
        };
        let likely: Vec<&Column> = found.iter().copied().filter(is_likely).collect();
        let column = match (found.as_slice(), likely.as_slice()) {
            ([], _) => return Err(self.problem("no column has amounts".into())),
            ([only], _) if self.grid.header.is_none() => *only,
            (_, [only]) if names_the_pay(&only.name) => *only,
            ([only], _) => return Err(self.doubtful(only)),
            _ => return Err(self.ambiguous(&found, "amount")),
        };
        self.check_spill(column, true)?;
        Ok(column.clone())
    }

    /// Whether neither the name of a column nor its cells rule it out as the amount.
    fn could_be_paid(&self, column: &Column) -> bool {
        let name = &column.name;
        let describes = is_row_number(column) || mentions(name, OTHER_WORDS) || mentions(name, NOTE_WORDS);
        mentions(name, AMOUNT_WORDS) || (!describes && self.has_amounts(column))
    }

    fn has_amounts(&self, column: &Column) -> bool {
        self.grid.rows.iter().any(|row| {
            let (before, number, after) = numbers::parts(row.cell(column.index));
            !number.is_empty() && [before, after].iter().all(|text| text.is_empty() || units::is_unit(text))
        })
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

    /// Under `amount,note`, the unquoted `1,500` fits the header, and so does `25,000` under `amount,rank`. A
    /// payment cannot be taken back, so there any short number after a whole amount may be a part of it.
    fn check_spill(&self, amount: &Column, is_payment: bool) -> Result<(), Problem> {
        let Some(Content { column: next, .. }) = self.all.get(amount.index.saturating_add(1)) else {
            return Ok(());
        };
        if self.grid.format != Format::Delimited(b',') {
            return Ok(());
        }
        let is_text = mentions(&next.name, NOTE_WORDS)
            || self.grid.rows.iter().any(|row| row.cell(next.index).starts_with(char::is_alphabetic));
        let is_digits =
            |cell: &str| resembles_number(cell) && cell.chars().all(|c| c.is_ascii_digit() || c == '.');
        let is_spilled = |cell: &str| {
            is_digits(cell) && (is_text || (cell.len() == 3 && cell.starts_with('0') && !cell.contains('.')))
        };
        let may_continue = |row: &Row| {
            let (whole, rest) = (row.cell(amount.index), row.cell(next.index));
            is_payment
                && !whole.contains(['.', ','])
                && is_digits(rest)
                && rest.find('.').unwrap_or(rest.len()) <= 3
        };
        let is_doubtful = |row: &&Row| is_spilled(row.cell(next.index)) || may_continue(row);
        match self.grid.rows.iter().filter(is_doubtful).find(|row| self.check_fit(row).is_ok()) {
            Some(row) => {
                let both = quoted(&format!("{},{}", row.cell(amount.index), row.cell(next.index)));
                let problem = format!(
                    "{both} may be one amount; put it in quotes, or choose {amount} with --amount-column"
                );
                Err((row.line, problem))
            }
            None => Ok(()),
        }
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

    fn doubtful(&self, column: &Column) -> Problem {
        self.problem(format!("{column} may not be the amount column; if it is, and in no other currency, confirm with --amount-column"))
    }

    fn problem(&self, text: String) -> Problem {
        (self.grid.first_line(), text)
    }
}

/// Exports of data frames number their rows in a first column without a name.
fn is_row_number(column: &Column) -> bool {
    column.index == 0 && column.name.is_empty()
}

/// Whether a name means the amount and nothing else: `Amount (XMS)`, but not `amount staked`.
fn names_the_amount(name: &str) -> bool {
    let is_plain = |word: &String| is_in(word, AMOUNT_WORDS) || is_in(word, FILLERS) || units::is_unit(word);
    mentions(name, AMOUNT_WORDS) && words(name).iter().all(is_plain)
}

/// Like [`names_the_amount`], and also `Net pay` or just `USDM`.
fn names_the_pay(name: &str) -> bool {
    let is_pay = |word: &String| is_in(word, AMOUNT_WORDS) || is_in(word, PAY_WORDS) || units::is_asset(word);
    let is_plain = |word: &String| is_pay(word) || is_in(word, FILLERS) || units::is_unit(word);
    let words = words(name);
    words.iter().any(is_pay) && words.iter().all(is_plain)
}

/// Whether a column of numbers is surely not the pay, like `Employee no.`, but unlike `This month`.
fn describes_the_payee(column: &Column) -> bool {
    let describes =
        |word: &String| [OTHER_WORDS, NOTE_WORDS, STAFF_WORDS].iter().any(|known| is_in(word, known));
    match words(&column.name).as_slice() {
        [] => is_row_number(column),
        words => words.iter().all(describes) || words.last().is_some_and(|word| is_in(word, "id date")),
    }
}

/// Whether the name of the only column of numbers suggests something else. An unknown word does not, because
/// it may be "amount" in another language.
fn is_doubtful(name: &str) -> bool {
    let is_capitals = name.contains(char::is_uppercase) && !name.contains(char::is_lowercase);
    // Like STARS or ustars.
    let is_ticker = is_capitals || name.starts_with('u');
    let has_known_unit = words(name).iter().any(|word| units::is_unit(word));
    let is_qualified = is_ticker || name.contains(['(', '[']) || mentions(name, AMOUNT_WORDS);
    mentions(name, OTHER_WORDS) || (is_qualified && !has_known_unit && !names_the_amount(name))
}

fn listed(columns: &[&Column]) -> String {
    let mut names: Vec<String> = columns.iter().take(MAX_NAMED).map(ToString::to_string).collect();
    if columns.len() > MAX_NAMED {
        names.push("a later one".into());
    }
    names.join(" or ")
}
