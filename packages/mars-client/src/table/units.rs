//! The unit of the amounts, and the places where a table may name another.

use std::fmt;
use std::str::FromStr;

use super::cells::{is_currency_sign, is_in, words};
use super::grid::{Grid, Row};
use super::numbers::{self, Mark};
use super::problems::Problem;
use super::{Column, Layout};
use crate::io::text::quoted;

/// Each also counts with a `u` in front.
const ASSETS: &str =
    "xms mars usdm usdc usdt busd dai usd eur gbp chf btc eth bnb atom osmo juno luna tia inj";
const MEASURES: &str = "% percent percentage pct bps dollars cents sats wei gwei micro microxms milli base raw atomic units k m 000 000s 1e6 e6 thousand thousands million millions";
/// The codes of ISO 4217 that are no English word or name, and the common names and abbreviations of currencies.
const CURRENCIES: &str = "aed afn amd ang aoa ars aud awg azn bbd bdt bgn bhd bif bmd bnd brl bsd btn bwp byn bzd cad cdf \
    clp cny cop crc cve czk djf dkk dop dzd egp ern etb fjd fkp ghs gip gmd gnf gtq gyd hkd hnl htg huf idr ils inr iqd irr isk \
    jmd jod jpy kes kgs khr kmf kpw krw kwd kyd kzt lak lbp lkr lrd lsl lyd mdl mga mkd mmk mnt mru mur mvr mwk mxn myr mzn nad \
    ngn nio nok npr nzd omr pab pgk php pkr pln pyg qar rmb rsd rub rwf sar sbd scr sdg sek sgd shp sle srd ssp stn syp szl thb \
    tjs tmt tnd ttd twd tzs uah ugx uyu uzs ves vnd vuv wst xaf xcd xof xpf yer zar zmw zwg baht dinars dirhams euro euros \
    francs kroner kronor lira naira peso pesos pounds reais rubles rupees rupiah shillings yen yuan zloty \
    canadian australian singapore fcfa cfa kč kr ksh lei rm rp rs tl zł грн руб 元 円 원";
/// Its other codes. They count in capitals, or where a unit is announced.
const WORDLIKE_CURRENCIES: &str = "all bam bob cup gel mad mop pen ron sos top try";
/// Words that announce a unit.
pub const LABELS: &str =
    "denom denomination unit units currency token ccy moneda moeda devise symbol ticker asset coin decimals";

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

impl Unit {
    /// The amount of an entry, from a cell in this unit.
    pub(super) fn amount(self, cell: &str, mark: Mark) -> Result<u128, String> {
        if cell.is_empty() {
            return Err("the amount is missing".into());
        }
        let (number, suffix) = numbers::split(cell);
        numbers::check_exponent(suffix).map_err(|why| format!("{} {why}", quoted(cell)))?;
        if !suffix.is_empty() && suffix.parse() != Ok(self) {
            let advice =
                if self == Self::Xms && suffix.parse() == Ok(Self::Uxms) { "; see --unit" } else { "" };
            return Err(format!("{} is not a plain number of {self}{advice}", quoted(cell)));
        }
        let decimals = if self == Self::Uxms { 0 } else { 6 };
        numbers::base_units(number, mark, decimals).map_err(|why| format!("{} {why}", quoted(cell)))
    }
}

pub fn is_unit(word: &str) -> bool {
    is_asset(word) || is_currency(word) || is_in(word, MEASURES)
}

pub fn is_currency(word: &str) -> bool {
    (word.contains(is_currency_sign) && word.chars().count() <= 4 && !word.contains(char::is_numeric))
        || is_in(word.trim_end_matches('.'), CURRENCIES)
        || (is_in(word, WORDLIKE_CURRENCIES) && !word.contains(char::is_lowercase))
}

pub fn is_asset(word: &str) -> bool {
    is_in(word, ASSETS)
        || word.strip_prefix('u').is_some_and(|asset| is_in(asset, ASSETS))
        || ["ibc/", "factory/", "cw20:"].iter().any(|kind| word.starts_with(kind))
}

/// Rejects a table that names another unit in a title, in the name of the amounts or in a column of units.
pub fn check(grid: &Grid, amount: &Column, layout: &Layout) -> Result<(), Problem> {
    let mut named: Vec<String> = words(&amount.name).into_iter().filter(|word| is_unit(word)).collect();
    if layout.unit == Some(Unit::Tokens) {
        if named.is_empty() || layout.amount_column.is_some() {
            return Ok(());
        }
        let problem =
            format!("{amount} may not be a number of tokens; if it is, say so with --amount-column");
        return Err((grid.first_line(), problem));
    }
    if named.len() > 1 {
        // As in `micro XMS`, the other word decides.
        named.retain(|word| word != "xms");
    }
    for word in named {
        agree(&word, layout.unit).map_err(|why| (grid.first_line(), format!("{amount} {why}")))?;
    }
    for title in &grid.titles {
        for word in in_title(title, |word| word == "uxms") {
            agree(&word, layout.unit).map_err(|why| (title.line, format!("this line {why}")))?;
        }
    }
    (0..grid.width())
        .filter(|index| *index != amount.index)
        .try_for_each(|index| check_column(grid, index, layout.unit))
}

/// The words of a title that are announced as a unit, like "in cents", or that are one wherever they stand.
pub fn in_title(title: &Row, is_plainly_unit: impl Fn(&str) -> bool) -> Vec<String> {
    let (mut found, mut before) = (vec![], String::new());
    for word in words(&title.cells.join(" ")) {
        let may_be_unit = is_unit(&word) || (is_in(&word, WORDLIKE_CURRENCIES) && word != "all");
        let is_announced =
            is_in(&before, "denom decimals") || (may_be_unit && (before == "in" || is_in(&before, LABELS)));
        if is_announced || is_plainly_unit(&word) {
            found.push(word.clone());
        }
        before = word;
    }
    found
}

/// Whether the name of a column says that it holds units.
pub fn is_label(name: &str) -> bool {
    words(name).last().is_some_and(|word| is_in(word, LABELS))
}

/// If a column holds units, they must all be the same, and the right one.
fn check_column(grid: &Grid, index: usize, unit: Option<Unit>) -> Result<(), Problem> {
    let column = Column { index, name: grid.name(index).into() };
    let cells =
        || grid.rows.iter().map(|row| (row.line, row.cell(index))).filter(|(_, cell)| !cell.is_empty());
    let has_units = is_label(&column.name)
        || cells().any(|(_, cell)| cell.eq_ignore_ascii_case("uxms"))
        || (column.name.is_empty() && cells().any(|(_, cell)| is_asset(cell)))
        || cells().all(|(_, cell)| is_asset(cell));
    let Some((line, first)) = cells().next().filter(|_| has_units) else { return Ok(()) };
    if let Some((line, other)) = cells().find(|(_, cell)| !cell.eq_ignore_ascii_case(first)) {
        return Err((
            line,
            format!("{column} has both {} and {}; a list has one unit", quoted(first), quoted(other)),
        ));
    }
    agree(first, unit).map_err(|why| (line, format!("{column} {why}")))
}

/// A chosen unit overrides a foreign one, but XMS and uxms never stand for each other.
fn agree(named: &str, chosen: Option<Unit>) -> Result<(), String> {
    match (named.parse::<Unit>(), chosen) {
        (Ok(Unit::Uxms), None) => {
            Err("says uxms, not XMS; to read millionths of an XMS, add --unit uxms".into())
        }
        (Ok(named), Some(chosen)) if named != chosen => {
            Err(format!("says {named}, but --unit says {chosen}"))
        }
        (Err(_), None) => Err(format!(
            "says {}, not XMS; to pay these numbers unconverted, add --unit XMS or --unit uxms",
            quoted(named)
        )),
        _ => Ok(()),
    }
}
