//! The invariants of the protocol's contracts.
//!
//! Genesis, the sale, membership and payments have more records than one query can read. They check a page of
//! records, which only shows that the page's sum is within the total. The pages are added up here.

use mars_types::raise::{DepositResponse, DepositsResponse};
use mars_types::{Contract, Invariant, InvariantsResponse};
use serde_json::{Value, json};

use crate::Result;
use crate::chain::Chain;
use crate::list::{self, PAGE};
use crate::network::Network;

/// Records per query, the maximum of the contracts.
const RECORDS: usize = 100;

/// Queries the invariants of the contract `name` in the network file, over all of its records.
pub async fn query(chain: &Chain, network: &Network, name: &str) -> Result<InvariantsResponse> {
    let address = &network.contract(name)?.address;
    let Some(records) = Records::of(name) else {
        return chain.smart(address, &json!({"invariants": {}})).await;
    };
    // Pages of different blocks would not add up.
    let chain = chain.pinned().await?;
    let keys = records.keys(&chain, address).await?;
    let page = async |start_after: Option<&Value>, limit: usize| {
        let query = json!({"invariants": {"start_after": start_after, "limit": limit}});
        chain.smart::<InvariantsResponse>(address, &query).await
    };
    let first = page(None, RECORDS).await?;
    if keys.len() < RECORDS {
        return Ok(first);
    }
    let mut pages = vec![first];
    for last in keys.chunks_exact(RECORDS).filter_map(<[Value]>::last) {
        pages.push(page(Some(last), RECORDS).await?);
    }
    add_up(page(None, 0).await?, pages)
        .ok_or_else(|| chain.protocol(format!("the invariant pages of {name} are inconsistent")))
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

    /// The `start_after` of every record, in order.
    async fn keys(self, chain: &Chain, address: &str) -> Result<Vec<Value>> {
        Ok(match self {
            Self::Deposits => {
                let after = |last: Option<&Value>| json!({"accounts": {"start_after": last, "limit": PAGE}});
                let key = |account: DepositResponse| Value::from(account.address.into_string());
                let keys = |page: DepositsResponse| page.accounts.into_iter().map(key).collect();
                chain.list(address, after, keys).await?
            }
            Self::Tokens => list::tokens(chain, address, None).await?.into_iter().map(Value::from).collect(),
            Self::Merchants => {
                list::merchants(chain, address).await?.into_iter().map(|one| one.merchant.into()).collect()
            }
        })
    }
}

/// Combines the pages. `empty` is the page without records. It has the invariants that every page begins with,
/// and their left sides are the part that does not come from records. What follows on a page is about single
/// records.
fn add_up(empty: InvariantsResponse, pages: Vec<InvariantsResponse>) -> Option<InvariantsResponse> {
    let number = |text: &str| text.parse::<u128>().ok();
    let mut all = Vec::new();
    for (index, Invariant { name, left, relation, right, .. }) in empty.invariants.iter().enumerate() {
        let base = number(left)?;
        let left = pages.iter().try_fold(base, |sum, page| {
            let own = page.invariants.get(index).filter(|own| own.name == *name)?;
            sum.checked_add(number(&own.left)?.checked_sub(base)?)
        })?;
        all.push(match number(right) {
            Some(right) => Invariant::sum(name, left, right, relation == "=" || is_total(name)),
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
        let all = add_up(sale(0, 0), pages).unwrap();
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
    fn a_violation_on_a_later_page_is_found() {
        let merchant =
            |name: &str, refunded| InvariantsResponse::from(vec![Invariant::at_most(name, refunded, 9)]);
        let all = add_up(vec![].into(), vec![merchant("first", 9), merchant("second", 10)]).unwrap();
        assert!(!all.hold);
        assert_eq!(all.invariants.iter().map(|one| one.holds).collect::<Vec<_>>(), [true, false]);
    }

    #[test]
    fn an_unknown_balance_stays_a_violation() {
        let page = |left| InvariantsResponse::from(vec![Invariant::at_most_unknown("held", left, "unknown")]);
        assert_eq!(add_up(page(1), vec![page(3), page(4)]), Some(page(6)));
    }

    #[test]
    fn pages_with_other_invariants_are_refused() {
        assert_eq!(add_up(sale(0, 0), vec![vec![].into()]), None);
    }
}
