//! What a routine check of a contract leaves out.

use std::fmt;

/// A node with the default gas limit adds up about eight times as many.
pub(super) const MANY_HOLDERS: usize = 1_000;

/// Displays as what was not checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Gap {
    /// A token has too many holders for one query.
    Holders,
    /// A token's query ran out of gas, and its holders are too few to explain that.
    TokenOutOfGas,
    TreasuryOutOfGas,
    /// The records beyond this many.
    Records(usize),
    /// The pools of unknown assets.
    Pools {
        known: usize,
        count: u32,
    },
    /// The MarsDAO checks only its latest proposals.
    Proposals,
}

impl Gap {
    /// Whether a healthy deployment has this gap once it is large. The treasury's queue is not meant to stay long.
    pub fn is_expected(self) -> bool {
        !matches!(self, Self::TokenOutOfGas | Self::TreasuryOutOfGas)
    }

    /// What was checked.
    pub fn scope(self) -> String {
        match self {
            Self::Holders | Self::TokenOutOfGas => "the bank coins".into(),
            Self::TreasuryOutOfGas => "the totals".into(),
            Self::Records(max) => format!("the first {max} records"),
            Self::Pools { known, count } => format!("the pools of known assets, {known} of {count}"),
            Self::Proposals => "the latest proposals".into(),
        }
    }

    /// Whether this invariant can hold within the scope, and yet be broken.
    pub fn weakens(self, name: &str) -> bool {
        match self {
            Self::Holders | Self::TokenOutOfGas | Self::Proposals => false,
            Self::TreasuryOutOfGas => matches!(name, "burned_was_minted" | "supply_was_minted_here"),
            Self::Records(_) => {
                super::is_total(name)
                    || matches!(
                        name,
                        "refunds_are_held"
                            | "refunds_and_proceeds_are_held"
                            | "usdm_is_held"
                            | "bonus_is_held"
                    )
            }
            Self::Pools { .. } => self.omits_pools() && name.starts_with("reserves_of_"),
        }
    }

    fn omits_pools(self) -> bool {
        matches!(self, Self::Pools { known, count } if u32::try_from(known) != Ok(count))
    }
}

impl fmt::Display for Gap {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Holders => {
                f.write_str("balances_are_the_supply, because the holders are too many to add up")
            }
            Self::TokenOutOfGas => write!(
                f,
                "balances_are_the_supply, because the query ran out of gas with fewer than {MANY_HOLDERS} holders"
            ),
            Self::TreasuryOutOfGas => f.write_str(
                "the claims, the limits and the cost of positions, because the query ran out of gas",
            ),
            Self::Records(_) => f.write_str("the later records"),
            Self::Pools { .. } if self.omits_pools() => {
                f.write_str("the other pools, and the times of price records")
            }
            Self::Pools { .. } => f.write_str("the times of price records"),
            Self::Proposals => f.write_str("the earlier proposals"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_reserves_are_checked_in_full_if_every_pool_is_known() {
        let gaps = [31, 32].map(|known| Gap::Pools { known, count: 32 });
        assert_eq!(gaps.map(|gap| gap.weakens("reserves_of_native:sats_are_held")), [true, false]);
        assert_eq!(gaps.map(|gap| gap.to_string().contains("other pools")), [true, false]);
    }
}
