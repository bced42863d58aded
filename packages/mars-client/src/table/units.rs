//! Finds the unit of each amount.
//!
//! The amount's own cell, its header or a column of assets can name it. A title, a currency sign or a currency's code
//! can only contradict it. No currency is converted.

use std::collections::BTreeMap;

use super::Column;
use super::cells::{is_currency_sign, is_in, mentions, words};
use super::grid::{Grid, Row};
use crate::checkout::Currency;
use crate::io::text::quoted;
use crate::network::Asset;

/// How the name of a column ends that holds units, even unknown ones.
const UNIT_COLUMNS: &str = "asset token coin symbol ticker decimals";
/// These count anywhere in a name.
const CURRENCY_COLUMNS: &str = "currency ccy denom";
/// These fit whole units of an asset with USD in its symbol.
const DOLLARS: &str = "$ us$ $us usd us dollar dollars";
/// A list has no total that would expose a scale. The second kind stands for base units.
const SCALES: [&str; 2] = [
    "% percent percentage pct bps cents wei gwei milli k m x1000 000 000s thousand thousands million millions",
    "micro microxms base raw atomic units 1e6 e6",
];

/// An asset, counted in units of 10^`exponent` base units.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Denomination<'a> {
    pub asset: &'a Asset,
    pub exponent: u32,
}

impl Denomination<'_> {
    fn name(&self) -> &str {
        let Self { asset, exponent } = self;
        let mut names = asset.units().filter(|(name, it)| it == exponent && !name.starts_with("cw20:"));
        names.next().filter(|_| *exponent != asset.decimals()).map_or(&asset.symbol, |(name, _)| name)
    }
}

/// The words that stand for money in one table.
pub struct Vocabulary<'a> {
    /// By symbol, denom and token contract, in lower case. None if the name has several meanings.
    assets: BTreeMap<String, Option<Denomination<'a>>>,
    /// The unit of a number that has none.
    default: Option<Denomination<'a>>,
    /// A list has no total, and no unit but the default.
    is_list: bool,
}

impl<'a> Vocabulary<'a> {
    pub fn of_payroll(known: &'a [Asset], default: Option<Denomination<'a>>) -> Self {
        let mut assets = BTreeMap::<String, Option<Denomination>>::new();
        for asset in known {
            // Other tools name a token by its contract, and count whole tokens.
            let contract = asset.cw20_address().map(|address| (address, asset.decimals()));
            for (name, exponent) in
                asset.units().filter(|(name, _)| !name.starts_with("cw20:")).chain(contract)
            {
                let unit = Some(Denomination { asset, exponent });
                let known = assets.entry(name.to_lowercase()).or_insert(unit);
                *known = unit.filter(|_| *known == unit);
            }
        }
        Self { assets, default, is_list: false }
    }

    pub fn of_list(known: &'a [Asset], unit: Denomination<'a>) -> Self {
        Self { is_list: true, ..Self::of_payroll(known, Some(unit)) }
    }

    pub fn has_total(&self) -> bool {
        !self.is_list
    }

    fn find(&self, word: &str) -> Option<Option<Denomination<'a>>> {
        let word = word.to_lowercase();
        let name = ["cw20:", "native:", "$"].iter().find_map(|kind| word.strip_prefix(kind));
        self.assets.get(name.unwrap_or(&word)).copied()
    }

    pub fn is_asset(&self, word: &str) -> bool {
        self.find(word).is_some()
    }

    fn is_scale(&self, word: &str) -> bool {
        self.is_list && SCALES.iter().any(|scales| is_in(word, scales))
    }

    pub fn is_unit(&self, word: &str) -> bool {
        let is_sign =
            word.contains(is_currency_sign) && word.chars().all(|c| c.is_alphabetic() || is_currency_sign(c));
        is_sign
            || is_in(word, "dollar dollars")
            || Currency::is_code(word)
            || self.is_asset(word)
            || self.is_scale(word)
    }

    /// The same among other text, where "Bob" and "Ron" are people.
    fn is_surely_unit(&self, word: &str) -> bool {
        let is_capitalized = word.starts_with(char::is_uppercase) && word.ends_with(char::is_lowercase);
        self.is_unit(word) && !(is_capitalized && Currency::is_code(word))
    }

    /// Whether a text has a word that `is_key`, and otherwise only `fillers` and units.
    pub fn is_name(&self, text: &str, is_key: impl Fn(&str) -> bool, fillers: &str) -> bool {
        let words = words(text);
        let fits = |word: &String| is_key(word) || is_in(word, fillers) || self.is_unit(word);
        words.iter().any(|word| is_key(word)) && words.iter().all(fits)
    }

    fn in_name(&self, name: &str, place: &str) -> Vec<Mention> {
        let units = words(name).into_iter().filter(|word| self.is_unit(word));
        units.map(|word| Mention::new(&word, place)).collect()
    }

    /// A title is prose, so the protocol's name and two codes that are English words count only if they are announced.
    fn in_title(&self, title: &Row) -> Vec<Mention> {
        let (mut found, mut before) = (vec![], [String::new(), String::new()]);
        for word in words(&title.cells.join(" ").replace('.', "")) {
            let [noun, last] = before;
            let follows_in = is_in(&last, "in");
            let is_announced =
                is_in(&last, "denom decimals") || (follows_in && is_in(&noun, "amount amounts figures"));
            let is_unit = match self.is_scale(&word) {
                true => follows_in || is_in(&word, "thousands millions 000s x1000 micro microxms"),
                false => self.is_surely_unit(&word) && !is_in(&word, "mars all top"),
            };
            if is_announced || is_unit {
                found.push(Mention::new(&word, &format!("line {}", title.line)));
            }
            before = [last, word];
        }
        found
    }

    /// Checks that a mention fits a unit that comes from `source`.
    fn agree(
        &self,
        Mention { text, place }: &Mention,
        unit: Denomination,
        source: &str,
    ) -> Result<(), String> {
        let ([_, base_units], Denomination { asset, exponent }) = (SCALES, unit);
        let found = self.find(text);
        let fits = match found {
            Some(found) => found == Some(unit),
            None if is_in(text, DOLLARS) => asset.symbol.contains("USD") && exponent == asset.decimals(),
            None => is_in(text, unit.name()) || (self.is_list && exponent == 0 && is_in(text, base_units)),
        };
        if fits {
            return Ok(());
        }
        let why = match found {
            Some(None) => "that can mean several assets",
            Some(Some(other)) if self.is_list && other.asset == asset => "see --unit",
            None if self.is_list && is_in(text, base_units) => "see --unit",
            _ => "amounts are never converted, so remove it only if it is not their unit",
        };
        Err(format!("{place} says {}, but {source} is in {}; {why}", quoted(text), unit.name()))
    }
}

/// A unit that is written somewhere.
struct Mention {
    text: String,
    place: String,
}

impl Mention {
    fn new(text: &str, place: &str) -> Self {
        Self { text: text.into(), place: place.into() }
    }
}

/// The places in which one table names units.
pub struct Units<'a> {
    vocabulary: &'a Vocabulary<'a>,
    header: Vec<Mention>,
    titles: Vec<Mention>,
    /// The columns of units, and whether they have an asset.
    columns: Vec<(Column, bool)>,
}

impl<'a> Units<'a> {
    pub fn of(
        grid: &Grid,
        body: &[Row],
        [address, amount]: [&Column; 2],
        vocabulary: &'a Vocabulary<'a>,
    ) -> Self {
        let of_units = |column: Column| {
            let cells = || body.iter().map(|row| row.cell(column.index)).filter(|cell| !cell.is_empty());
            let has_asset = cells().any(|cell| vocabulary.is_asset(cell));
            // In a payroll, a unit may be a department or an hour.
            let has_units = words(&column.name).last().is_some_and(|word| is_in(word, UNIT_COLUMNS))
                || mentions(&column.name, CURRENCY_COLUMNS)
                || (vocabulary.is_list && is_in(&column.name, "unit units"))
                || cells().all(|cell| vocabulary.is_surely_unit(cell));
            (has_asset || has_units).then_some((column, has_asset))
        };
        Self {
            vocabulary,
            header: vocabulary.in_name(&amount.name, &amount.to_string()),
            titles: grid.titles.iter().flat_map(|title| vocabulary.in_title(title)).collect(),
            columns: grid.columns().filter(|it| it != address && it != amount).filter_map(of_units).collect(),
        }
    }

    /// The unit of a row whose amount has these texts around its number.
    pub fn of_row(&self, row: &Row, around: [&str; 2]) -> Result<Denomination<'a>, String> {
        let lacks = |(column, has_asset): &&(Column, bool)| {
            *has_asset && !self.vocabulary.is_asset(row.cell(column.index))
        };
        if let Some((column, _)) = self.columns.iter().find(lacks) {
            let cell = quoted(row.cell(column.index));
            return Err(format!("{column} names assets, but {cell} is not an asset of this network"));
        }
        self.unit(&self.in_row(row, around), self.vocabulary.default)
    }

    /// The same for the row of the total, whose label is like "Total (USDM)".
    pub fn of_total(
        &self,
        row: &Row,
        around: [&str; 2],
        label: &str,
        usual: Option<Denomination<'a>>,
    ) -> Result<Denomination<'a>, String> {
        let mut own = self.in_row(row, around);
        own.retain(|mention| mention.text != label);
        own.extend(self.vocabulary.in_name(label, "the total's label"));
        self.unit(&own, usual)
    }

    fn in_row(&self, row: &Row, around: [&str; 2]) -> Vec<Mention> {
        let in_cell =
            around.into_iter().filter(|text| !text.is_empty()).map(|text| Mention::new(text, "the amount"));
        let columns = self.columns.iter().filter(|(column, _)| !row.cell(column.index).is_empty());
        in_cell
            .chain(columns.map(|(column, _)| Mention::new(row.cell(column.index), &column.to_string())))
            .collect()
    }

    /// The first asset that the header or the row names, or else `default`, if nothing contradicts it.
    fn unit(&self, own: &[Mention], default: Option<Denomination<'a>>) -> Result<Denomination<'a>, String> {
        let (vocabulary, mentions) = (self.vocabulary, self.header.iter().chain(own));
        let named = mentions.clone().find_map(|it| Some((vocabulary.find(&it.text)??, it.place.as_str())));
        let (unit, source) = match (named, default) {
            (_, Some(unit)) if vocabulary.is_list => (unit, "the list"),
            (Some(named), _) => named,
            (None, Some(unit)) => (unit, "the total"),
            (None, None) => {
                return Err(
                    "the asset is not named, and the total has several; add a column of assets".into()
                );
            }
        };
        mentions.chain(&self.titles).try_for_each(|mention| vocabulary.agree(mention, unit, source))?;
        Ok(unit)
    }
}
