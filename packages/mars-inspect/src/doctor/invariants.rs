//! Checks that the accounts of each contract add up, and says what is too long to check.

use futures_util::future::join_all;
use mars_client::Mars;
use mars_client::protocol::invariants::{self, Audit, Gap};
use mars_format::figures::{count, length};
use mars_format::refusal::Readable;

use super::{Checkup, contracts};

impl Checkup {
    pub(super) async fn invariants(&mut self, mars: &Mars) {
        let contracts = contracts(mars.network());
        let audits = join_all(contracts.iter().map(|contract| invariants::audit(mars, contract))).await;
        for (contract, audit) in contracts.into_iter().zip(audits) {
            let name = format!("invariants of {contract}");
            if let Ok(Audit { gap: Some(gap @ Gap::TreasuryOutOfGas), .. }) = &audit {
                self.warn(&name, format!("not checked in the treasury: {gap}"));
            }
            self.record(name, audit.map_err(|error| error.text()).and_then(verdict));
        }
    }
}

fn verdict(Audit { invariants, gap }: Audit) -> Result<String, String> {
    let broken: Vec<&str> = invariants.iter().filter(|law| !law.holds).map(|law| law.name.as_str()).collect();
    if !broken.is_empty() {
        return Err(format!("broken: {}", broken.join(", ")));
    }
    let held = match invariants.len() {
        0 => "nothing to check yet".into(),
        1 => "1 invariant holds".into(),
        number => format!("{} hold", count(length(number), "invariant")),
    };
    match gap {
        None => Ok(held),
        Some(gap @ Gap::TokenOutOfGas) => Err(format!("not checked: {gap}")),
        Some(gap) => Ok(format!("{held} for {}; not checked: {gap}", gap.scope())),
    }
}
