//! Finds a test that kills each mutant, in as few runs as possible.
//!
//! A test can only kill the mutants that it triggers. Most die in one of their likeliest tests. The others are
//! switched on together, because most tests still pass then. A mutant counts as killed only if a test fails while it
//! is the only active one.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;
use std::time::Duration;

use anyhow::Result;

use crate::mutant::{Id, Mutant};
use crate::process::on_all_cores;

/// The number of tests that a mutant meets alone at first.
const FIRST_TRIES: usize = 4;

pub struct Test {
    /// The test binary's name, a space, and the test's name.
    pub name: String,
    pub time: Duration,
    pub triggers: BTreeSet<Id>,
}

pub struct Run {
    pub passed: bool,
    /// In the order in which they were first triggered.
    pub triggered: Vec<Id>,
}

#[derive(Debug, PartialEq)]
pub enum Fate {
    KilledBy(String),
    /// It changed a value, but no test noticed.
    Unnoticed,
    Untriggered,
}

struct Search<'a, F> {
    /// The quickest first.
    tests: &'a [Test],
    run: F,
    killers: BTreeMap<Id, OnceLock<String>>,
}

/// Tries `mutants` against `tests`, which `run` runs. The `harmless` ones are tried only in groups.
pub fn search(
    mutants: &[(Id, &Mutant)],
    harmless: &BTreeSet<Id>,
    mut tests: Vec<Test>,
    run: impl Fn(&Test, &[Id]) -> Result<Run> + Sync,
) -> Result<Vec<Fate>> {
    tests.sort_by_key(|test| test.time);
    let killers = mutants.iter().map(|(id, _)| (*id, OnceLock::new())).collect();
    let search = Search { tests: &tests, run, killers };
    let mut suspects: Vec<_> = mutants.iter().filter(|(id, _)| !harmless.contains(id)).collect();

    search.announce("against their likeliest tests");
    on_all_cores(&suspects, |(id, mutant)| {
        search.try_alone(*id, search.likeliest(*id, mutant).take(FIRST_TRIES))
    })?;
    search.announce("in groups");
    on_all_cores(&tests, |test| search.try_together(test, test.triggers.iter().copied().collect()))?;
    // Mutants of a group can hide each other, which must not fail the run.
    suspects.retain(|(_, mutant)| mutant.kind.must_die());
    on_all_cores(&suspects, |(id, mutant)| {
        search.try_alone(*id, search.likeliest(*id, mutant).skip(FIRST_TRIES))
    })?;
    Ok(mutants.iter().map(|(id, _)| search.fate(*id)).collect())
}

impl<F: Fn(&Test, &[Id]) -> Result<Run>> Search<'_, F> {
    fn announce(&self, stage: &str) {
        eprintln!("mutants: trying {} {stage}", self.killers.keys().filter(|id| self.is_alive(**id)).count());
    }

    fn is_alive(&self, id: Id) -> bool {
        self.killers.get(&id).is_some_and(|killer| killer.get().is_none())
    }

    fn fate(&self, id: Id) -> Fate {
        match self.killers.get(&id).and_then(OnceLock::get) {
            Some(test) => Fate::KilledBy(test.clone()),
            None if self.tests.iter().any(|test| test.triggers.contains(&id)) => Fate::Unnoticed,
            None => Fate::Untriggered,
        }
    }

    /// The tests that trigger a living mutant. Quick ones come first, and those that share words with its name.
    fn likeliest(&self, id: Id, mutant: &Mutant) -> impl Iterator<Item = &Test> {
        let name = mutant.name.to_lowercase();
        let stems: BTreeSet<&str> =
            name.split(|sign: char| !sign.is_alphabetic()).filter_map(|word| word.get(..4)).collect();
        let mut tests: Vec<&Test> =
            self.tests.iter().filter(|test| self.is_alive(id) && test.triggers.contains(&id)).collect();
        tests.sort_by_cached_key(|test| {
            stems.iter().filter(|stem| test.name.contains(**stem)).fold(test.time, |cost, _| cost / 2)
        });
        tests.into_iter()
    }

    fn try_alone<'t>(&self, id: Id, mut tests: impl Iterator<Item = &'t Test>) -> Result<()> {
        tests.try_for_each(|test| self.try_together(test, vec![id]))
    }

    /// Runs the test until each mutant of the group has died, or has been triggered in a run that passed.
    fn try_together(&self, test: &Test, mut group: Vec<Id>) -> Result<()> {
        group.retain(|id| self.is_alive(*id));
        if group.is_empty() {
            return Ok(());
        }
        let is_alone = group.len() == 1;
        let Run { passed, mut triggered } = (self.run)(test, &group)?;
        triggered.retain(|id| group.contains(id));
        group.retain(|id| !triggered.contains(id));
        match triggered.as_slice() {
            [] => return Ok(()),
            _ if passed => {}
            [culprit] if is_alone => {
                drop(self.killers.get(culprit).map(|killer| killer.set(test.name.clone())))
            }
            suspects => {
                let (earlier, later) = suspects.split_at(suspects.len() / 2);
                self.try_together(test, later.to_vec())?;
                self.try_together(test, earlier.to_vec())?;
            }
        }
        self.try_together(test, group)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::mutant::Kind;

    /// Ten tests trigger the guards 0 to 3, but not 4. Only the slowest can fail.
    fn fates(harmless: &[Id], fails: fn(&[Id]) -> bool) -> Vec<Fate> {
        let guard = Mutant { kind: Kind::Guard, file: String::new(), line: 1, name: String::new() };
        let mutants: Vec<_> = (0..5).map(|id| (id, &guard)).collect();
        let test =
            |n: u64| Test { name: n.to_string(), time: Duration::from_secs(n), triggers: (0..4).collect() };
        let run = |test: &Test, active: &[Id]| {
            Ok(Run { passed: test.name != "9" || !fails(active), triggered: (0..4).collect() })
        };
        search(&mutants, &harmless.iter().copied().collect(), (0..10).map(test).collect(), run).unwrap()
    }

    fn killed() -> Fate {
        Fate::KilledBy("9".into())
    }

    #[test]
    fn only_the_culprit_of_a_group_dies_even_if_it_is_listed_as_harmless() {
        let expected = [Fate::Unnoticed, Fate::Unnoticed, killed(), Fate::Unnoticed, Fate::Untriggered];
        assert_eq!(fates(&[2], |active| active.contains(&2)), expected);
    }

    #[test]
    fn guards_that_only_fail_together_both_survive() {
        assert!(!fates(&[], |active| active.contains(&0) && active.contains(&1)).contains(&killed()));
    }

    #[test]
    fn guards_that_hide_each_other_both_die() {
        assert_eq!(
            fates(&[], |active| active.contains(&0) != active.contains(&1))[..2],
            [killed(), killed()]
        );
    }
}
