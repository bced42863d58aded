//! A mutant is one deliberate fault in the source.

/// A mutant's position in the list of all mutants. It changes with the source.
pub type Id = usize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// A check's error is ignored, or one clause of a condition that rejects a call.
    Guard,
    /// A call that changes state is skipped.
    Write,
    /// An assignment is skipped.
    Assignment,
    /// A branch is never taken, a filter keeps everything, or a clause of a condition is ignored.
    Branch,
    /// Nothing is added or subtracted.
    Term,
    /// `<` and `<=` are swapped, or `>` and `>=`.
    Boundary,
    /// `min`, `max` or `clamp` ignores an operand.
    Limit,
    /// A result is rounded the other way.
    Rounding,
    /// The low and the high price are swapped.
    Price,
}

impl Kind {
    /// Whether a single survivor of this kind fails the run.
    pub fn must_die(self) -> bool {
        matches!(self, Self::Guard | Self::Write)
    }
}

#[derive(Debug)]
pub struct Mutant {
    pub kind: Kind,
    pub file: String,
    pub line: usize,
    /// The file, the function and the change. Unlike the ID, it stays the same when other functions change.
    pub name: String,
}

impl Mutant {
    /// The folder of its crate, such as `swap`.
    pub fn package(&self) -> &str {
        self.file.split('/').nth(1).unwrap_or_default()
    }
}
