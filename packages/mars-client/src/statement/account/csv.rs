//! A statement as CSV. Each asset also has a line `opening` and a line `closing`, which have a balance but no amount.

use super::super::cell::{as_text, cell};
use super::{Balance, Row, Statement, signed_text};

const HEADER: &str =
    "time,txhash,kind,counterparty,counterparty_name,memo,asset,amount,balance,height,time_utc\n";

impl Statement {
    /// With `for_excel`, a memo like `00123` is marked as text.
    pub fn csv(&self, for_excel: bool) -> String {
        let users_text = |text: &str| if for_excel { cell(&as_text(text)) } else { cell(text) };
        let total = |day: &str, kind: &str, it: &Balance, amount| {
            format!("{day},,{kind},,,,{},,{},,\n", cell(&it.asset), signed_text(amount, it.decimals))
        };
        let line = |row: &Row| {
            let Row { time, time_utc, height, .. } = row;
            let [txhash, counterparty, name] = [&row.txhash, &row.counterparty, &row.counterparty_name]
                .map(|it| it.as_deref().unwrap_or_default());
            let [kind, name, asset] = [&row.kind, name, &row.asset].map(cell);
            let [counterparty, memo] = [counterparty, &row.memo].map(users_text);
            let [amount, balance] = [row.amount, row.balance].map(|it| signed_text(it, row.decimals));
            format!(
                "{time},{txhash},{kind},{counterparty},{name},{memo},{asset},{amount},{balance},{height},{time_utc}\n"
            )
        };
        let mut text = String::from(HEADER);
        text.extend(self.balances.iter().map(|it| total(&self.from, "opening", it, it.opening)));
        text.extend(self.rows.iter().map(line));
        text.extend(self.balances.iter().map(|it| total(&self.to, "closing", it, it.closing)));
        text
    }
}
