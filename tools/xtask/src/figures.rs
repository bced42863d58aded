//! The README's figures, which are cells of the manual's generated tables.

use std::fmt::Write;

use anyhow::{Context, Result, ensure};

use crate::workspace::{Workspace, read, write};

const BEGIN: &str = "<!-- written by scripts/generate figures -->\n";
const END: &str = "<!-- end -->\n";

struct Figure {
    label: &'static str,
    page: &'static str,
    /// The start of its row, and the heading of its column.
    cell: (&'static str, &'static str),
    /// What stands before and after the number.
    unit: (&'static str, &'static str),
}

const FIGURES: [Figure; 4] = [
    Figure {
        label: "USDM's lowest price when holders of 30% want to leave at once, simulated",
        page: "docs/protocol/stability.md",
        cell: ("| 30 % want to leave at once | 1 |", "lowest"),
        unit: ("$", ""),
    },
    Figure {
        label: "Its lowest price when USDC falls as in March 2023, simulated",
        page: "docs/protocol/stability.md",
        cell: ("| 10 to 14 March 2023: USDC falls to $0.88 and recovers | 1 |", "lowest"),
        unit: ("$", ""),
    },
    Figure {
        label: "The gas of a swap, relative to Astroport's",
        page: "docs/reference/gas/peers.md",
        cell: ("| astroport-pair ", "ratio"),
        unit: ("", "×"),
    },
    Figure {
        label: "Payments on the Mars chain with a million accounts, on one validator with two cores",
        page: "docs/reference/speed.md",
        cell: ("| 1000000 | payment | per second |", "marschaind"),
        unit: ("", " a second"),
    },
];

pub fn generate(workspace: &Workspace, check: bool) -> Result<()> {
    let text_of = |page: &str| anyhow::Ok(String::from_utf8(read(workspace.root.join(page))?)?);
    let mut table = String::from("| Measurement | Result |\n|---|---|\n");
    for Figure { label, page, cell: (row, column), unit: (before, after) } in FIGURES {
        let text = text_of(page)?;
        let number = number_in(&text, row, column)
            .with_context(|| format!("{page} has no row '{row}' with a column '{column}'"))?;
        writeln!(table, "| [{label}]({page}) | {before}{number}{after} |")?;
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

/// The first word of a cell, in the first row that starts with `row`. A range may follow that word.
fn number_in<'a>(page: &'a str, row: &str, column: &str) -> Option<&'a str> {
    page.split("\n\n").find_map(|table| {
        let heading = table.lines().find(|line| line.starts_with('|'))?;
        let at = heading.split('|').position(|name| name.trim() == column)?;
        table.lines().find(|line| line.starts_with(row))?.split('|').nth(at)?.split_whitespace().next()
    })
}

#[cfg(test)]
mod tests {
    use super::number_in;

    #[test]
    fn a_cell_is_found_by_its_own_tables_heading() {
        let page =
            "| a | b |\n|---|---|\n| x | 1 |\n\n| b | c | a |\n|---|---|---|\n| y | 2 (1 to 3) | 4 |\n";
        assert_eq!(number_in(page, "| y |", "c"), Some("2"));
        assert_eq!(number_in(page, "| y |", "a"), Some("4"));
        assert_eq!(number_in(page, "| x |", "c"), None);
    }
}
