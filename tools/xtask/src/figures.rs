//! The headline figures in the README and the manual, which are cells of generated tables.

use std::fmt::Write;

use anyhow::{Context, Result, ensure};

use crate::workspace::{Workspace, read, write};

const BEGIN: &str = "<!-- written by scripts/generate figures -->\n";
const END: &str = "<!-- end -->\n";

struct Figure {
    label: &'static str,
    /// The file that it comes from.
    page: &'static str,
    /// The start of its row.
    row: &'static str,
    /// What its table shows. A column's heading in braces stands for its number.
    result: &'static str,
}

const LAB: &str = "packages/mars-lab/RESULTS.md";
const BENCH: &str = "tools/bench/README.md";
const RUN: &str = "| At the launch's sizes, 30 % want to leave at once, and their orders share a block | 1 |";
const DEPEG: &str = "| 10 to 14 March 2023: USDC falls to $0.88 and recovers | 1 |";
const PAYMENTS: &str = "| 1000000 | payment | per second |";
const LOWEST: &str = "${lowest}, or ${lowest + keeper} with a keeper";

struct Table {
    file: &'static str,
    heading: &'static str,
    figures: &'static [Figure],
    /// Whether each row links to its source. A page of the manual has one source, and links to it in its text.
    linked: bool,
}

const TABLES: [Table; 3] = [
    Table { file: "README.md", heading: "Measurement | Result", figures: README, linked: true },
    Table {
        file: "docs/protocol/stability.md",
        heading: "Scenario | USDM's lowest price in its pool",
        figures: STABILITY,
        linked: false,
    },
    Table { file: "docs/reference/speed.md", heading: "Measurement | Result", figures: SPEED, linked: false },
];

const README: &[Figure] = &[
    Figure {
        label: "What `trade` got per USDM when holders of 30% want to leave at once, simulated at the launch's sizes",
        page: LAB,
        row: RUN,
        result: "${`trade` got}",
    },
    Figure { label: "The pool's lowest price in that run", page: LAB, row: RUN, result: LOWEST },
    Figure {
        label: "USDM's lowest price when USDC falls as in March 2023, simulated",
        page: LAB,
        row: DEPEG,
        result: "${lowest}",
    },
    Figure {
        label: "The gas of a swap, relative to Astroport's",
        page: "docs/reference/gas/peers.md",
        row: "| astroport-pair ",
        result: "{ratio}×",
    },
    Figure {
        label: "Payments on the Mars chain with a million accounts, on one validator with two cores",
        page: BENCH,
        row: PAYMENTS,
        result: "{marschaind} a second",
    },
];

const STABILITY: &[Figure] = &[
    Figure {
        label: "An ordinary month",
        page: LAB,
        row: "| A month of ordinary markets: XMS moves by 8 % a day | 1 |",
        result: LOWEST,
    },
    Figure {
        label: "XMS follows LUNA to zero, and holders run as they did on UST",
        page: LAB,
        row: "| 7 to 14 May 2022: XMS follows LUNA, and holders run as they did on UST | 1 |",
        result: LOWEST,
    },
    Figure {
        label: "At the launch's sizes, holders of 30% want to leave at once, and each minute's orders share a block",
        page: LAB,
        row: RUN,
        result: "${lowest}, or ${lowest + keeper} with a keeper; `trade` got ${`trade` got}",
    },
    Figure {
        label: "The same, with the orders ten seconds apart",
        page: LAB,
        row: "| At the launch's sizes, 30 % want to leave at once, and their orders are ten seconds apart | 1 |",
        result: LOWEST,
    },
    Figure {
        label: "Holders of 30% want to leave at once, with four times the launch's pool",
        page: LAB,
        row: "| 30 % want to leave at once | 1 |",
        result: LOWEST,
    },
    Figure { label: "USDC falls to $0.88, as in March 2023", page: LAB, row: DEPEG, result: LOWEST },
    Figure {
        label: "Stage 2: the crash of March 2020, with a quarter of the assets in BTC and ETH",
        page: LAB,
        row: "| 11 to 15 March 2020: ",
        result: LOWEST,
    },
];

const SPEED: &[Figure] = &[
    Figure {
        label: "Payments with a million accounts, as the only validator",
        page: BENCH,
        row: PAYMENTS,
        result: "{marschaind} a second, {speedup} wasmd's",
    },
    Figure {
        label: "Mints with a million accounts, likewise",
        page: BENCH,
        row: "| 1000000 | mint | per second |",
        result: "{marschaind} a second, {speedup} wasmd's",
    },
    Figure {
        label: "Payments with 80 accounts, likewise",
        page: BENCH,
        row: "| 80 | payment | per second |",
        result: "{marschaind} a second, {speedup} wasmd's",
    },
    Figure {
        label: "CPU time per payment with a million accounts, on a node that does not propose",
        page: BENCH,
        row: "| 1000000 | payment | processor ms |",
        result: "{marschaind} ms, against wasmd's {wasmd}",
    },
    Figure {
        label: "Median latency with four validators, at 50 transactions a second",
        page: BENCH,
        row: "| 4 | 50 |",
        result: "{p50, s} s",
    },
    Figure { label: "The same at 100 a second", page: BENCH, row: "| 4 | 100 |", result: "{p50, s} s" },
    Figure {
        label: "Token transfers on the embedded chain, which has no consensus",
        page: BENCH,
        row: "| cw20 transfers vs. wasmd |",
        result: "{result} wasmd's",
    },
];

pub fn generate(workspace: &Workspace, check: bool) -> Result<()> {
    let text_of = |page: &str| anyhow::Ok(String::from_utf8(read(workspace.root.join(page))?)?);
    for Table { file, heading, figures, linked } in TABLES {
        let mut table = format!("| {heading} |\n|---|---|\n");
        for &Figure { label, page, row, result } in figures {
            let result = fill(result, &text_of(page)?, row).with_context(|| format!("in {page}"))?;
            if linked {
                writeln!(table, "| [{label}]({page}) | {result} |")?;
            } else {
                writeln!(table, "| {label} | {result} |")?;
            }
        }
        let text = text_of(file)?;
        let (head, rest) = text.split_once(BEGIN).with_context(|| format!("{file} lacks {BEGIN}"))?;
        let (old, tail) = rest.split_once(END).with_context(|| format!("{file} lacks {END}"))?;
        if check {
            ensure!(old == table, "the figures in {file} are outdated");
        } else {
            write(workspace.root.join(file), [head, BEGIN, &table, END, tail].concat().as_bytes())?;
        }
    }
    Ok(())
}

/// Replaces each `{column}` with its number in `row`.
fn fill(template: &str, page: &str, row: &str) -> Result<String> {
    let Some((before, rest)) = template.split_once('{') else { return Ok(template.into()) };
    let (column, after) = rest.split_once('}').with_context(|| format!("'{template}' lacks a }}"))?;
    let number =
        number_in(page, row, column).with_context(|| format!("no row '{row}' has a column '{column}'"))?;
    Ok([before, number, &fill(after, page, row)?].concat())
}

/// The first word of a cell, in the first row that starts with `row`. A range may follow that word. A heading that
/// begins with `+` continues the one before it, as in `lowest + keeper`.
fn number_in<'a>(page: &'a str, row: &str, column: &str) -> Option<&'a str> {
    page.split("\n\n").find_map(|table| {
        let heading = table.lines().find(|line| line.starts_with('|'))?;
        let mut previous = "";
        let at = heading.split('|').map(str::trim).position(|name| {
            let before = std::mem::replace(&mut previous, name);
            if name.starts_with('+') { format!("{before} {name}") == column } else { name == column }
        })?;
        table.lines().find(|line| line.starts_with(row))?.split('|').nth(at)?.split_whitespace().next()
    })
}

#[cfg(test)]
mod tests {
    use super::{fill, number_in};

    #[test]
    fn a_cell_is_found_by_its_own_tables_heading() {
        let page =
            "| a | b |\n|---|---|\n| x | 1 |\n\n| b | c | a |\n|---|---|---|\n| y | 2 (1 to 3) | 4 |\n";
        assert_eq!(number_in(page, "| y |", "c"), Some("2"));
        assert_eq!(number_in(page, "| y |", "a"), Some("4"));
        assert_eq!(number_in(page, "| x |", "c"), None);
    }

    #[test]
    fn a_result_takes_several_cells_of_its_row() {
        let page = "| run | a | + k | b | + k |\n|---|---|---|---|---|\n| x | 1 | 2 | 3 | 4 |\n";
        assert_eq!(fill("${b}, or ${b + k} with k", page, "| x |").unwrap(), "$3, or $4 with k");
        let error = fill("{a} {c + k}", page, "| x |").unwrap_err();
        assert_eq!(error.to_string(), "no row '| x |' has a column 'c + k'");
    }
}
