//! One step of a scenario: the name of the action, and random numbers ("dice") that determine the rest.
//!
//! Dice are read in order, modulo the number of choices, so any dice are valid in any state, and a sequence
//! stays valid if steps are removed. If all dice are zero, the action is as simple as possible, which is what
//! shrinking aims for.

use std::fmt;

use cosmwasm_std::Uint128;
use proptest::prelude::*;

/// Number of dice per action.
const DICE: usize = 12;

#[derive(Clone, Copy, PartialEq)]
pub struct Action {
    /// `contract/message`, as in the catalogue.
    pub name: &'static str,
    dice: [u16; DICE],
}

impl Action {
    pub fn dice(&self) -> Dice<'_> {
        Dice { rolls: &self.dice }
    }

    /// Parses one action per line, in the display format. Lines that start with `#` are comments.
    pub fn parse_all(text: &str, names: &[&'static str]) -> Vec<Self> {
        let lines = text.lines().filter(|line| !line.starts_with('#') && !line.is_empty());
        lines
            .map(|line| Self::parse(line, names).unwrap_or_else(|| panic!("not an action: {line}")))
            .collect()
    }

    fn parse(line: &str, names: &[&'static str]) -> Option<Self> {
        let mut words = line.split_whitespace();
        let name = words.next()?;
        let name = names.iter().find(|known| **known == name)?;
        let mut dice = [0; DICE];
        for (roll, word) in dice.iter_mut().zip(&mut words) {
            *roll = word.parse().ok()?;
        }
        words.next().is_none().then_some(Self { name, dice })
    }

    /// Any of these actions, according to their weights.
    pub fn any(weights: impl IntoIterator<Item = (&'static str, usize)>) -> impl Strategy<Value = Self> {
        let names: Vec<&'static str> =
            weights.into_iter().flat_map(|(name, weight)| std::iter::repeat_n(name, weight)).collect();
        (prop::sample::select(names), prop::array::uniform12(any::<u16>()))
            .prop_map(|(name, dice)| Self { name, dice })
    }
}

impl fmt::Display for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name)?;
        let used = self.dice.iter().rposition(|roll| *roll != 0).map_or(0, |last| last + 1);
        self.dice[..used].iter().try_for_each(|roll| write!(f, " {roll}"))
    }
}

impl fmt::Debug for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// The unused dice of an action, followed by zeros.
pub struct Dice<'a> {
    rolls: &'a [u16],
}

impl<'a> Dice<'a> {
    pub fn of(rolls: &'a [u16]) -> Self {
        Self { rolls }
    }
}

impl Dice<'_> {
    pub fn roll(&mut self) -> u16 {
        let Some((first, rest)) = self.rolls.split_first() else {
            return 0;
        };
        self.rolls = rest;
        *first
    }

    /// From 0 to `count` − 1. `count` must not be 0.
    pub fn below(&mut self, count: usize) -> usize {
        usize::from(self.roll()) % count
    }

    /// From `min` to `max`, both inclusive.
    pub fn between(&mut self, min: u64, max: u64) -> u64 {
        min + u64::from(self.roll()) % (max - min + 1)
    }

    /// True once in `count` times, but never for a zero.
    pub fn once_in(&mut self, times: usize) -> bool {
        self.below(times) == times - 1
    }

    /// One of the items, if there are any.
    pub fn pick<'b, T>(&mut self, items: &'b [T]) -> Option<&'b T> {
        let roll = self.roll();
        if items.is_empty() { None } else { items.get(usize::from(roll) % items.len()) }
    }

    /// One of a fixed list of choices.
    pub fn choose<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len())]
    }

    /// Part of `max`, at least 1 if possible: any share of it, sometimes dust, sometimes all of it.
    pub fn part(&mut self, max: u128) -> u128 {
        let roll = u128::from(self.roll());
        let (kind, digits) = (roll % 8, roll / 8 % 1_000 + 1);
        let of = |parts| Uint128::new(max).multiply_ratio(digits, Uint128::new(parts)).u128();
        match kind {
            0 | 1 => of(100_000),
            2 => of(10_000_000),
            3 => of(10_000),
            4 | 5 => of(1_000),
            6 => digits,
            _ => max,
        }
        .clamp(max.min(1), max)
    }
}
