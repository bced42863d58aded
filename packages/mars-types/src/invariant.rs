use std::fmt::Display;

use cosmwasm_schema::cw_serde;

/// An accounting invariant, evaluated against the contract's state: `left relation right`.
#[cw_serde]
pub struct Invariant {
    /// Stable name in snake_case.
    pub name: String,
    pub left: String,
    /// `=`, `<=` or `>=`.
    pub relation: String,
    pub right: String,
    pub holds: bool,
}

impl Invariant {
    pub fn at_most<T: Display + PartialOrd>(name: impl Into<String>, left: T, right: T) -> Self {
        Self::new(name, &left, "<=", &right, left <= right)
    }

    /// Builds a failed invariant for an upper bound that could not be computed. `right` contains the reason.
    pub fn at_most_unknown(name: impl Into<String>, left: impl Display, reason: impl Display) -> Self {
        Self::new(name, &left.to_string(), "<=", &reason.to_string(), false)
    }

    pub fn equal<T: Display + PartialEq>(name: impl Into<String>, left: T, right: T) -> Self {
        Self::new(name, &left, "=", &right, left == right)
    }

    /// Checks that `sum` equals `total` if it covers `all` records, or is at most `total`
    /// otherwise.
    pub fn sum<T: Display + PartialOrd>(name: impl Into<String>, sum: T, total: T, all: bool) -> Self {
        if all { Self::equal(name, sum, total) } else { Self::at_most(name, sum, total) }
    }

    fn new<T: Display>(name: impl Into<String>, left: &T, relation: &str, right: &T, holds: bool) -> Self {
        Self {
            name: name.into(),
            left: left.to_string(),
            relation: relation.into(),
            right: right.to_string(),
            holds,
        }
    }
}

#[cw_serde]
pub struct InvariantsResponse {
    /// True when every invariant holds.
    pub hold: bool,
    pub invariants: Vec<Invariant>,
}

impl From<Vec<Invariant>> for InvariantsResponse {
    fn from(invariants: Vec<Invariant>) -> Self {
        Self { hold: invariants.iter().all(|invariant| invariant.holds), invariants }
    }
}
