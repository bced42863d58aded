//! The README's figures, which are cells of the manual's generated tables.

use std::fmt::Write;

use anyhow::{Context, Result, ensure};

use crate::workspace::{Workspace, read, write};

const BEGIN: &str = "<!-- written by scripts/generate figures -->\n";
const END: &str = "<!-- end -->\n";

struct Figure {
    label: &'static str,
    page: &'static str,
    /// The start of its row.
    row: &'static str,
    /// What the README shows. A column's heading in braces stands for its number.
    result: &'static str,
}

const STABILITY: &str = "docs/protocol/stability.md";
const RUN: &str = "| At the launch's sizes, 30 % want to leave at once, and their orders share a block | 1 |";

const FIGURES: [Figure; 5] = [
    Figure {
        label: "What `trade` got per USDM when holders of 30% want to leave at once, simulated at the launch's sizes",
        page: STABILITY,
        row: RUN,
        result: "${`trade` got}",
    },
    Figure {
        label: "The pool's lowest price in that run",
        page: STABILITY,
        row: RUN,
        result: "${lowest}, or ${lowest + keeper} with a keeper",
    },
    Figure {
        label: "USDM's lowest price when USDC falls as in March 2023, simulated",
        page: STABILITY,
        row: "| 10 to 14 March 2023: USDC falls to $0.88 and recovers | 1 |",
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
        page: "docs/reference/speed.md",
        row: "| 1000000 | payment | per second |",
        result: "{marschaind} a second",
    },
];

pub fn generate(workspace: &Workspace, check: bool) -> Result<()> {
    let text_of = |page: &str| anyhow::Ok(String::from_utf8(read(workspace.root.join(page))?)?);
    let mut table = String::from("| Measurement | Result |\n|---|---|\n");
    for Figure { label, page, row, result } in FIGURES {
        let result = fill(result, &text_of(page)?, row).with_context(|| format!("in {page}"))?;
        writeln!(table, "| [{label}]({page}) | {result} |")?;
    }
    let readme = text_of("README.md")?;
    let (head, rest) = readme.split_once(BEGIN).with_context(|| format!("README.md lacks {BEGIN}"))?;
    let (old, tail) = rest.split_once(END).with_context(|| format!("README.md lacks {END}"))?;
    if check {
        ensure!(old == table, "the figures in README.md are outdated");
        return Ok(());
    }
    write(workspace.root.join("README.md"), [head, BEGIN, &table, END, tail].concat().as_bytes())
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
