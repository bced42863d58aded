//! One thing that is measured with and without a proposal, and the rules for when a difference is a warning.

use std::collections::BTreeSet;

use cosmwasm_std::{Decimal, Decimal256};

/// A price that moves by more than this has been set or pushed away from the market.
const MAX_PRICE_MOVE: Decimal = Decimal::percent(5);
/// Rounding, and the gap between a pool and the oracle, stay below this factor.
const MAX_GAIN: Decimal256 = Decimal256::percent(101);
/// The rounding of an exit, in USD.
const CENT: Decimal256 = Decimal256::percent(1);
/// A fall by this factor is more likely a misplaced unit than a choice.
const COLLAPSE: u128 = 100;

pub struct Reading {
    pub text: String,
    pub kind: Kind,
}

pub enum Kind {
    /// It works, and any value is the DAO's choice.
    Figure,
    Refused,
    /// The loans that can be liquidated. Any new one is a warning.
    Unsound(BTreeSet<String>),
    Price(Decimal),
    /// The largest power of ten with which an action works. Absent if its sample is refused.
    Size(u128),
    Trade(Worth),
    Exit(Worth),
}

/// What a user gives and gets, in USD at today's prices.
#[derive(Clone, Copy, Default)]
pub struct Worth {
    pub given: Decimal256,
    pub received: Decimal256,
    /// The part of `received` that is not XMS.
    pub backing: Decimal256,
}

impl Reading {
    pub fn figure(text: impl Into<String>) -> Self {
        Self { text: text.into(), kind: Kind::Figure }
    }

    pub fn refused(reason: &str) -> Self {
        Self { text: format!("refused: {reason}"), kind: Kind::Refused }
    }
}

/// Whether an amount in base units has fallen a hundredfold. One unit may be lost to rounding.
pub fn is_collapse(old: u128, new: u128) -> bool {
    old / COLLAPSE >= new.max(1)
}

/// Whether a difference is a warning. A side has no reading for an asset or a pool that only the other has.
pub fn is_worse(without: Option<&Kind>, with: Option<&Kind>) -> bool {
    use Kind::*;
    let overpays =
        |old: &Worth, new: &Worth| new.received > new.given.max(old.received).saturating_mul(MAX_GAIN);
    match (without, with) {
        (Some(Unsound(old)), Some(Unsound(new))) => !new.is_subset(old),
        (_, Some(Unsound(new))) => !new.is_empty(),
        (None | Some(Refused), None | Some(Refused)) => false,
        (Some(_), None | Some(Refused)) => true,
        (Some(Price(old)), Some(Price(new))) => old.abs_diff(*new) > old.saturating_mul(MAX_PRICE_MOVE),
        (Some(Size(old)), Some(Size(new))) => is_collapse(*old, *new),
        (Some(Exit(old)), Some(Exit(new))) => {
            let is_less = |old: Decimal256, new: Decimal256| old.saturating_sub(new) > CENT;
            is_less(old.received, new.received) || is_less(old.backing, new.backing) || overpays(old, new)
        }
        (Some(Trade(old)), Some(Trade(new))) => overpays(old, new),
        (_, Some(Trade(new) | Exit(new))) => overpays(&Worth::default(), new),
        (_, Some(Figure | Price(_) | Size(_))) => false,
    }
}
