//! Markdown tables, which are also readable in a terminal.

use crate::catalog::NamedScenario;
use crate::jobs::{Record, USDM, USDM_WITH_KEEPER};
use crate::results::{self, Figures, Results};
use crate::scenario::Scenario;
use crate::statistics::Sample;

/// Price differences and hours below which two runs count as equal.
const SAME_PRICE: f64 = 0.002;
const SAME_HOURS: f64 = 1.0;
const NONE: &str = "–";

/// Runs of one coin in one scenario, one per seed.
pub struct Runs<'a>(Vec<&'a Record>);

impl<'a> Runs<'a> {
    pub fn all(records: &'a [Record]) -> Self {
        Self(records.iter().collect())
    }

    fn median(&self, value: impl Fn(&Record) -> f64) -> f64 {
        Sample::of(self.0.iter().map(|record| value(record))).upper_median().unwrap_or(f64::NAN)
    }

    fn lowest(&self) -> f64 {
        self.median(|record| record.outcome.lowest)
    }

    fn hours_below_99(&self) -> f64 {
        self.median(|record| record.outcome.hours_below_99)
    }

    /// Lowest price and hours below $0.99.
    fn short(&self) -> String {
        format!("{:.3} / {:.0}", self.lowest(), self.hours_below_99())
    }
}

/// A heading, and how a figure is shown under it.
type Column = (&'static str, fn(&Figures) -> String);

const LOWEST: Column = ("lowest", |figures| format!("{:.4}", figures.lowest));
const AVERAGE: Column = ("lowest 30-minute average", |figures| price_or_none(figures.lowest_average));
const IN_BAND: Column = ("time within 0.998–1.002", |figures| format!("{:.0} %", 100.0 * figures.in_band));
const CLOSED: Column = ("hours with minting closed", |figures| format!("{:.0}", figures.hours_without_mint));

const PRICES: [Column; 6] = [
    LOWEST,
    ("highest", |figures| format!("{:.4}", figures.highest)),
    IN_BAND,
    ("pool sellers got", |figures| price_or_none(figures.sellers_got)),
    ("`trade` got", |figures| price_or_none(figures.trade_got)),
    AVERAGE,
];
const MEDIANS: [Column; 4] = [LOWEST, AVERAGE, IN_BAND, CLOSED];
const BACKING: [Column; 3] = [
    CLOSED,
    ("assets per coin", |figures| format!("{:.3}", figures.assets)),
    ("reserve, M XMS", |figures| format!("{:.0}", figures.reserve)),
];

fn price_or_none(price: Option<f64>) -> String {
    price.map_or(NONE.into(), |price| format!("{price:.4}"))
}

/// The price of USDM, the medians of scenarios with several runs, its backing, and its rivals.
pub fn tables(all: &[Results]) -> String {
    tables_of(all, all, all)
}

/// Like [`tables`], with separate scenarios for each table.
pub(crate) fn tables_of(prices: &[Results], backing: &[Results], rivals: &[Results]) -> String {
    let medians = if prices.iter().any(|results| results.median.is_some()) {
        format!("### Worst / median of the runs\n\n{}\n", of_usdm(prices, &MEDIANS, worst_and_median))
    } else {
        String::new()
    };
    let (prices, backing) = (of_usdm(prices, &PRICES, worst), of_usdm(backing, &BACKING, worst));
    let rivals = of_rivals(rivals);
    format!(
        "### Price of USDM\n\n{prices}\n{medians}### Minting and backing\n\n{backing}\n\
         ### Lowest price / hours below $0.99, beside other stablecoins\n\n{rivals}"
    )
}

/// The first two cells of a row.
fn label(Results { title, stage, unlimited, .. }: &Results) -> Vec<String> {
    vec![title.clone(), format!("{}{}", u8::from(*stage), if *unlimited { ", unlimited" } else { "" })]
}

/// A column's two cells: with the usual arbitrageurs, and with the keeper. None omits the scenario.
type Cells = Option<[String; 2]>;

fn worst(results: &Results, (_, show): &Column) -> Cells {
    Some([show(&results.usual), show(&results.keeper)])
}

fn worst_and_median(results: &Results, (_, show): &Column) -> Cells {
    let median = results.median?;
    let pairs = [(results.usual, median.usual), (results.keeper, median.keeper)];
    Some(pairs.map(|(worst, median)| format!("{} / {}", show(&worst), show(&median))))
}

fn of_usdm(all: &[Results], columns: &[Column], cells: fn(&Results, &Column) -> Cells) -> String {
    let mut head = vec!["scenario", "stage", "runs"];
    head.extend(columns.iter().flat_map(|(name, _)| [*name, "+ keeper"]));
    let row = |results: &Results| {
        let mut row = label(results);
        row.push(results.runs.to_string());
        for column in columns {
            row.extend(cells(results, column)?);
        }
        Some(row)
    };
    markdown(&head, all.iter().filter_map(row))
}

fn of_rivals(all: &[Results]) -> String {
    let mut head = vec!["scenario", "stage", USDM_WITH_KEEPER, USDM];
    head.extend(results::rivals());
    let cell = |lowest: f64, hours: f64| format!("{lowest:.4} / {hours:.0}");
    let row = |results: &Results| {
        let mut cells = label(results);
        cells.extend([results.keeper, results.usual].map(|own| cell(own.lowest, own.hours_below_99)));
        cells.extend(results.rivals.iter().map(|rival| cell(rival.lowest, rival.hours_below_99)));
        cells
    };
    markdown(&head, all.iter().filter(|results| !results.rivals.is_empty()).map(row))
}

/// Each scenario before and after a change.
pub fn comparison<'a>(rows: impl Iterator<Item = (&'a NamedScenario, Runs<'a>, Runs<'a>)>) -> String {
    let head = ["scenario", "lowest price / hours below 0.99: before", "after", "verdict"];
    let row = |(scenario, before, after): (&NamedScenario, Runs, Runs)| {
        let verdict = verdict(&before, &after).into();
        let Scenario { title, stage, .. } = &scenario.scenario;
        vec![format!("{title} (stage {})", u8::from(*stage)), before.short(), after.short(), verdict]
    };
    markdown(&head, rows.map(row))
}

fn markdown(head: &[&str], rows: impl Iterator<Item = Vec<String>>) -> String {
    let line = |cells: Vec<String>| format!("| {} |\n", cells.join(" | "));
    let rule = format!("|{}\n", "---|".repeat(head.len()));
    let head = line(head.iter().map(ToString::to_string).collect());
    head + &rule + &rows.map(line).collect::<String>()
}

/// Better or worse only if all seeds agree.
fn verdict(before: &Runs, after: &Runs) -> &'static str {
    let (mut better, mut worse) = (0, 0);
    for (before, after) in before.0.iter().zip(&after.0) {
        let price = after.outcome.lowest - before.outcome.lowest;
        let hours = before.outcome.hours_below_99 - after.outcome.hours_below_99;
        let (up, down) =
            (price > SAME_PRICE || hours > SAME_HOURS, price < -SAME_PRICE || hours < -SAME_HOURS);
        better += usize::from(up && !down);
        worse += usize::from(down && !up);
    }
    match before.0.len() {
        runs if better == runs => "better",
        runs if worse == runs => "worse",
        _ if better + worse == 0 => "same",
        _ => "unclear",
    }
}
