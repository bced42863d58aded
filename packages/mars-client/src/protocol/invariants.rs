//! The invariants of the protocol's contracts.
//!
//! Genesis, the sale, membership and payments have more records than one query can read. They check a page of
//! records, which only shows that the page's sum is within the total. The pages are added up here.

mod gap;
pub(crate) mod totals;

use mars_types::{Contract, Invariant, InvariantsResponse};
use serde_json::{Value, json};

pub use self::gap::Gap;
use crate::chain::{Chain, together};
use crate::protocol::list::PAGE;
use crate::protocol::pools;
use crate::{Error, Mars, Result};

/// Records per query, the maximum of the contracts.
const RECORDS: usize = 100;

/// Queries the invariants of the contract `name` in the network file, over all of its records.
pub async fn query(mars: &Mars, name: &str) -> Result<InvariantsResponse> {
    Ok(up_to(mars, name, usize::MAX).await?.invariants.into())
}

pub struct Checked {
    pub invariants: Vec<Invariant>,
    /// What they cover, unless that is everything.
    pub scope: Option<String>,
    /// Whole invariants are missing, not only some records, because their query ran out of gas.
    pub omits_some: bool,
}

/// An [`audit`] with its gap in words.
pub async fn bounded(mars: &Mars, name: &str) -> Result<Checked> {
    let Audit { invariants, gap } = audit(mars, name).await?;
    let omits_some = matches!(gap, Some(Gap::Holders | Gap::TokenOutOfGas | Gap::TreasuryOutOfGas));
    Ok(Checked { invariants, scope: gap.map(Gap::scope), omits_some })
}

#[derive(Clone, Debug)]
pub struct Audit {
    pub invariants: Vec<Invariant>,
    /// None if everything was checked.
    pub gap: Option<Gap>,
}

/// Like [`query`], for routine checks, which an attacker must not be able to slow down.
pub async fn audit(mars: &Mars, name: &str) -> Result<Audit> {
    let contract = Contract::from_key(name);
    let checked = match contract {
        Some(Contract::Swap) => pools::invariants::check(mars).await,
        // A merchant costs only gas, and the contract holds no money for it.
        Some(Contract::Payments) => up_to(mars, name, 300).await,
        _ => up_to(mars, name, 10_000).await,
    };
    let is_too_long = matches!(&checked, Err(Error::Rejected(refused)) if refused.is_out_of_gas());
    let address = mars.contract(name)?;
    match contract {
        Some(Contract::Usdm | Contract::Xms) if is_too_long => totals::of_token(mars.chain(), address).await,
        Some(Contract::Treasury) if is_too_long => totals::of_treasury(mars.chain(), address).await,
        Some(Contract::Governance) => checked.map(|audit| of_proposals(audit.invariants)),
        _ => checked,
    }
}

fn of_proposals(invariants: Vec<Invariant>) -> Audit {
    let is_complete =
        invariants.is_empty() || invariants.iter().any(|law| law.name.starts_with("votes_on_1_"));
    Audit { invariants, gap: (!is_complete).then_some(Gap::Proposals) }
}

/// Checks at most `max` records, which must be whole pages.
async fn up_to(mars: &Mars, name: &str, max: usize) -> Result<Audit> {
    let whole = |response: InvariantsResponse| Audit { invariants: response.invariants, gap: None };
    let address = mars.contract(name)?;
    let Some(records) = Records::of(name) else {
        return mars.chain().smart(address, &json!({"invariants": {}})).await.map(whole);
    };
    // Pages of different blocks would not add up.
    let mars = &mars.pinned().await?;
    let page = |start_after: Option<&Value>, limit: usize| {
        let query = json!({"invariants": {"start_after": start_after, "limit": limit}});
        async move { mars.chain().smart::<InvariantsResponse>(address, &query).await }
    };
    let (keys, first) =
        tokio::try_join!(records.keys(mars.chain(), address, max.saturating_add(1)), page(None, RECORDS))?;
    let is_complete = keys.len() <= max;
    if keys.len() < RECORDS {
        return Ok(whole(first));
    }
    let starts = keys.chunks_exact(RECORDS).filter_map(<[Value]>::last).take(max / RECORDS - 1);
    let later = together(starts.map(|last| page(Some(last), RECORDS)));
    let (empty, mut pages) = tokio::try_join!(page(None, 0), later)?;
    pages.insert(0, first);
    let all = add_up(empty, pages, is_complete)
        .ok_or_else(|| mars.chain().protocol(format!("the invariant pages of {name} are inconsistent")))?;
    Ok(Audit { invariants: all.invariants, gap: (!is_complete).then_some(Gap::Records(max)) })
}

/// The kinds of records that contracts check page by page.
#[derive(Clone, Copy)]
enum Records {
    Deposits,
    Tokens,
    Merchants,
}

impl Records {
    fn of(name: &str) -> Option<Self> {
        match Contract::from_key(name)? {
            Contract::Genesis | Contract::Sale => Some(Self::Deposits),
            Contract::Membership => Some(Self::Tokens),
            Contract::Payments => Some(Self::Merchants),
            _ => None,
        }
    }

    /// The `start_after` of the first `count` records, in order.
    async fn keys(self, chain: &Chain, address: &str, count: usize) -> Result<Vec<Value>> {
        let (query, field, key) = match self {
            Self::Deposits => ("accounts", "accounts", "/address"),
            Self::Tokens => ("all_tokens", "tokens", ""),
            Self::Merchants => ("merchants", "merchants", "/merchant"),
        };
        let after = |last: Option<&Value>| json!({query: {"start_after": last, "limit": PAGE}});
        let keys = |page: Value| {
            let records = page.get(field).and_then(Value::as_array).into_iter().flatten();
            records.filter_map(|record| record.pointer(key).cloned()).collect()
        };
        chain.list_up_to(address, after, keys, count).await
    }
}

/// Combines the pages. `empty` is the page without records. It has the invariants that every page begins with,
/// and their left sides are the part that does not come from records. What follows on a page is about single
/// records.
fn add_up(
    empty: InvariantsResponse,
    pages: Vec<InvariantsResponse>,
    is_complete: bool,
) -> Option<InvariantsResponse> {
    let number = |text: &str| text.parse::<u128>().ok();
    let mut all = Vec::new();
    for (index, Invariant { name, left, relation, right, .. }) in empty.invariants.iter().enumerate() {
        let base = number(left)?;
        let left = pages.iter().try_fold(base, |sum, page| {
            let own = page.invariants.get(index).filter(|own| own.name == *name)?;
            sum.checked_add(number(&own.left)?.checked_sub(base)?)
        })?;
        all.push(match number(right) {
            Some(right) => {
                Invariant::sum(name, left, right, relation == "=" || (is_complete && is_total(name)))
            }
            None => Invariant::at_most_unknown(name, left, right),
        });
    }
    all.extend(pages.into_iter().flat_map(|page| page.invariants.into_iter().skip(empty.invariants.len())));
    Some(all.into())
}

/// Whether the right side of an invariant is the total of all records, not a balance that must cover them.
fn is_total(name: &str) -> bool {
    name.starts_with("accounts_make_") || name.ends_with("_are_counted")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A page of the sale, which has deposits of 70, proceeds of 5, and a balance of 50.
    fn sale(deposits: u128, refunds: u128) -> InvariantsResponse {
        InvariantsResponse::from(vec![
            Invariant::at_most("accounts_make_the_deposits", deposits, 70),
            Invariant::at_most("refunds_and_proceeds_are_held", 5 + refunds, 50),
        ])
    }

    fn sides(pages: Vec<InvariantsResponse>) -> Vec<String> {
        let all = add_up(sale(0, 0), pages, true).unwrap();
        let text = |one: &Invariant| format!("{} {} {}: {}", one.left, one.relation, one.right, one.holds);
        all.invariants.iter().map(text).collect()
    }

    #[test]
    fn what_every_page_includes_counts_once() {
        assert_eq!(sides(vec![sale(40, 25), sale(30, 20)]), ["70 = 70: true", "50 <= 50: true"]);
    }

    #[test]
    fn pages_that_hold_alone_can_fail_together() {
        let pages = vec![sale(40, 25), sale(29, 21)];
        assert!(pages.iter().all(|page| page.hold));
        assert_eq!(sides(pages), ["69 = 70: false", "51 <= 50: false"]);
    }

    #[test]
    fn a_part_of_the_records_need_not_reach_the_total() {
        let holds = |deposits| add_up(sale(0, 0), vec![sale(40, 0), sale(deposits, 0)], false).unwrap().hold;
        assert_eq!([29, 31].map(holds), [true, false]);
    }

    #[test]
    fn a_violation_on_a_later_page_is_found() {
        let merchant =
            |name: &str, refunded| InvariantsResponse::from(vec![Invariant::at_most(name, refunded, 9)]);
        let all = add_up(vec![].into(), vec![merchant("first", 9), merchant("second", 10)], true).unwrap();
        assert!(!all.hold);
        assert_eq!(all.invariants.iter().map(|one| one.holds).collect::<Vec<_>>(), [true, false]);
    }

    #[test]
    fn an_unknown_balance_stays_a_violation() {
        let page = |left| InvariantsResponse::from(vec![Invariant::at_most_unknown("held", left, "unknown")]);
        assert_eq!(add_up(page(1), vec![page(3), page(4)], true), Some(page(6)));
    }

    #[test]
    fn proposals_have_a_gap_once_the_first_is_left_out() {
        let law = |id| Invariant::at_most(format!("votes_on_{id}_are_within_supply"), 0, 1);
        let gaps = [1..1, 1..11, 2..12].map(|ids| of_proposals(ids.map(law).collect()).gap);
        assert_eq!(gaps, [None, None, Some(Gap::Proposals)]);
    }

    #[test]
    fn pages_with_other_invariants_are_refused() {
        assert_eq!(add_up(sale(0, 0), vec![vec![].into()], true), None);
    }
}
