//! Finds the asset of each payment.
//!
//! An option, the header, a column of assets or the amount's own cell must name it, and nothing may contradict
//! that. There is no default, and no currency is converted. The usual ways to name another currency are
//! recognized, but not all, so the user must still check the total.

use std::collections::BTreeMap;

use crate::io::text::quoted;
use crate::network::Asset;
use crate::network::amount::{AmountError, find_unit};
use crate::table::cells::{is_currency_sign, is_in, mentions, words};
use crate::table::columns::NOTE_WORDS;
use crate::table::grid::{Grid, Row};
use crate::table::problems::Problem;
use crate::table::{Column, units};

/// These fit whole units of an asset with USD in its symbol.
const DOLLARS: &str = "$ us$ $us u$s usd dollar dollars";
/// Words that scale an amount.
const SCALES: &str = "000s thousands millions cents";
/// Units that are also ordinary words, as in "Mars DAO" and "base pay".
const AMBIGUOUS: &str = "mars base";
/// The words of headers that describe a payee, who may be called Dai or Yuan, or work in PHP.
const PAYEE_WORDS: &str = "name surname first last full employee contributor payee recipient member role title job team \
                           department nombre nom vorname nachname";
/// Followed by "in", these announce a unit, whether we know it or not.
const ANNOUNCERS: &str = "amount amounts figures values salary salaries wages";
/// What else may follow that, or stand in a header's brackets. `u` begins "U.S. dollars".
const NO_UNITS: &str = "us u net due january february march april may june july august september october november \
                        december jan feb mar apr jun jul aug sep oct nov dec";

/// An asset, counted in units of 10^`exponent` base units.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Denomination<'a> {
    pub asset: &'a Asset,
    pub exponent: u32,
}

/// A unit that is written somewhere.
#[derive(Clone)]
struct Mention {
    text: String,
    place: String,
    /// False for a title or a note, which may be about something else and so can only contradict.
    decides: bool,
}

pub struct Assets<'a> {
    known: &'a [Asset],
    /// What applies to all rows.
    common: Vec<Mention>,
    /// The other columns, and whether they are columns of units.
    columns: Vec<(Column, bool)>,
}

impl<'a> Assets<'a> {
    pub fn of(
        grid: &Grid,
        amounts: &Column,
        known: &'a [Asset],
        chosen: Option<&str>,
    ) -> Result<Self, Problem> {
        let mut assets = Self { known, common: vec![], columns: vec![] };
        let mention = |text: &str, place: String, decides| Mention { text: text.into(), place, decides };
        let is_in_header = |word: &String| word != "base" && (units::is_unit(word) || assets.is_money(word));
        let mut common: Vec<Mention> =
            chosen.iter().map(|unit| mention(unit.trim(), "--asset".into(), true)).collect();
        let mut named: Vec<String> = words(&amounts.name).into_iter().filter(is_in_header).collect();
        named.extend(suspects(&amounts.name).chain(abbreviation_in_brackets(&amounts.name)));
        named.sort_unstable();
        named.dedup();
        common.extend(named.iter().map(|word| mention(word, amounts.to_string(), true)));

        let is_in_title = |word: &str| assets.is_money(word) && !is_in(word, AMBIGUOUS);
        let titles = grid.titles.iter().flat_map(|title| {
            let text = title.cells.join(" ");
            let found = units::in_title(title, is_in_title).into_iter().chain(suspects(&text));
            found.map(|word| (word, title.line)).collect::<Vec<_>>()
        });
        let titles: BTreeMap<String, usize> = titles.collect();
        common.extend(titles.iter().map(|(word, line)| mention(word, format!("line {line}"), false)));
        // A mistake here would otherwise be reported for every row.
        assets.agree(&common).map_err(|problem| (grid.first_line(), problem))?;

        let others = (0..grid.width()).filter(|index| *index != amounts.index);
        let is_of_payee = |name: &str| {
            let words = words(name);
            words == ["business", "unit"]
                || (!words.is_empty() && words.iter().all(|word| is_in(word, PAYEE_WORDS)))
        };
        let columns = others.filter(|index| !is_of_payee(grid.name(*index))).map(|index| {
            let name = grid.name(index);
            let cells = || grid.rows.iter().map(|row| row.cell(index)).filter(|cell| !cell.is_empty());
            let is_note = mentions(name, NOTE_WORDS) && !mentions(name, units::LABELS);
            let has_units = units::is_label(name)
                || words(name).last().is_some_and(|word| word == "in")
                || cells().all(|cell| assets.is_money(cell))
                || (!is_note
                    && cells().any(|cell| {
                        (assets.find(cell).is_some() || is_in(cell, DOLLARS)) && !is_in(cell, AMBIGUOUS)
                    }));
            (Column { index, name: name.into() }, has_units)
        });
        (assets.columns, assets.common) = (columns.collect(), common);
        Ok(assets)
    }

    /// The unit of a row whose amount has these texts around its number. `default` applies if nothing names one.
    pub fn of_row(
        &self,
        row: &Row,
        around: [&str; 2],
        default: Option<Denomination<'a>>,
    ) -> Result<Denomination<'a>, String> {
        let mut all = self.common.clone();
        let in_cell = around.into_iter().filter(|text| !text.is_empty());
        all.extend(in_cell.map(|text| Mention {
            text: text.into(),
            place: "the amount".into(),
            decides: true,
        }));
        for (column, has_units) in &self.columns {
            let cell = row.cell(column.index);
            if !cell.is_empty() && (*has_units || (self.is_money(cell) && !is_in(cell, AMBIGUOUS))) {
                all.push(Mention { text: cell.into(), place: column.to_string(), decides: *has_units });
            }
        }
        let unit = self.agree(&all)?.or(default);
        unit.ok_or_else(|| {
            "the asset is not named; add a column of assets, or an option like --asset USDM".into()
        })
    }

    /// Checks that the units in the label of a total are those of its amount.
    pub fn check_label(&self, named: &[String], unit: Denomination<'a>) -> Result<(), String> {
        let name =
            unit.asset.units().find(|(_, exponent)| *exponent == unit.exponent).map_or("", |(name, _)| name);
        let mention =
            |text: &str, place: &str| Mention { text: text.into(), place: place.into(), decides: false };
        let mut all = vec![mention(name, "the list")];
        all.extend(named.iter().map(|word| mention(word, "the total's label")));
        self.agree(&all).map(drop)
    }

    /// The unit that these name, if none of them contradicts it.
    fn agree(&self, all: &[Mention]) -> Result<Option<Denomination<'a>>, String> {
        let says = |mention: &Mention| format!("{} says {}", mention.place, quoted(&mention.text));
        let (dollars, others): (Vec<&Mention>, Vec<&Mention>) =
            all.iter().partition(|it| is_in(&it.text, DOLLARS));
        let mut first: Option<(Denomination<'a>, &Mention)> = None;
        for mention in &others {
            let unit = self.find(&mention.text).ok_or_else(|| {
                format!(
                    "{}, which is not an asset of this network; amounts are never converted, so remove it only if it is not their unit",
                    says(mention)
                )
            })?;
            let (expected, source) = *first.get_or_insert((unit, mention));
            if unit != expected {
                return Err(format!("{}, but {}", says(mention), says(source)));
            }
        }
        let Some((unit, source)) = first else { return Ok(None) };
        let is_dollars = unit.asset.symbol.contains("USD") && unit.exponent == unit.asset.decimals();
        if let Some(mention) = dollars.first().filter(|_| !is_dollars) {
            return Err(format!("{}, but {}; amounts are never converted", says(mention), says(source)));
        }
        Ok(others.iter().any(|mention| mention.decides).then_some(unit))
    }

    /// A unit of a known asset, in any case.
    fn find(&self, name: &str) -> Option<Denomination<'a>> {
        let found = match find_unit(name, self.known) {
            Err(AmountError::Unknown { suggestion: Some(name), .. }) => find_unit(&name, self.known),
            found => found,
        };
        found.ok().map(|(asset, exponent)| Denomination { asset, exponent })
    }

    fn is_money(&self, word: &str) -> bool {
        units::is_asset(word)
            || is_in(word, DOLLARS)
            || units::is_currency(word)
            || is_in(word, SCALES)
            || self.find(word).is_some()
    }
}

/// What may be a foreign unit in a title or a header, although its words in lower case do not show that: `R$`,
/// `TRY`, or whatever follows "amounts in".
fn suspects(text: &str) -> impl Iterator<Item = String> + use<> {
    let tokens: Vec<&str> = text
        .split(|c: char| !c.is_alphabetic() && !is_currency_sign(c))
        // As in `$USDM`.
        .map(|it| it.strip_prefix('$').filter(|ticker| ticker.len() > 2).unwrap_or(it))
        .filter(|it| !it.is_empty())
        .collect();
    let is_foreign = |token: &&&str| units::is_currency(token) && !is_in(token, "all top");
    let announced = tokens.windows(3).filter_map(|three| match three {
        [noun, word, unit] if is_in(noun, ANNOUNCERS) && is_in(word, "in") && !is_in(unit, NO_UNITS) => {
            Some(unit)
        }
        _ => None,
    });
    let found: Vec<String> =
        tokens.iter().filter(is_foreign).chain(announced).map(|it| it.to_lowercase()).collect();
    found.into_iter()
}

/// Like `rs` in `Amount (Rs.)`.
fn abbreviation_in_brackets(header: &str) -> Option<String> {
    let inside = header.split(['(', '[', '（']).nth(1)?.split([')', ']', '）']).next()?;
    let word = inside.trim().trim_end_matches('.').to_lowercase();
    let is_short = (1..=3).contains(&word.chars().count())
        && word.starts_with(char::is_alphabetic)
        && !word.contains(char::is_numeric);
    (is_short && !is_in(&word, NO_UNITS)).then_some(word)
}
