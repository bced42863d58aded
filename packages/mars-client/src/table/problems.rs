//! Why a table is rejected.

use std::fmt;

/// Maximum number of lines reported, since a wrong column makes every line invalid.
const MAX_NAMED: usize = 20;

/// A line, and what is wrong with it.
pub type Problem = (usize, String);

/// What is wrong with a list, by line.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ListProblems {
    /// The first few problems, in line order.
    pub named: Vec<(usize, String)>,
    pub count: usize,
}

impl fmt::Display for ListProblems {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (place, (line, problem)) in self.named.iter().enumerate() {
            write!(f, "{}line {line}: {problem}", if place == 0 { "" } else { "\n" })?;
        }
        match self.count.saturating_sub(self.named.len()) {
            0 => Ok(()),
            more => write!(f, "\nand {more} more"),
        }
    }
}

impl std::error::Error for ListProblems {}

impl ListProblems {
    pub(super) fn of(mut problems: Vec<Problem>) -> Self {
        problems.sort_unstable();
        let count = problems.len();
        problems.truncate(MAX_NAMED);
        Self { named: problems, count }
    }
}

impl From<Problem> for ListProblems {
    fn from(problem: Problem) -> Self {
        Self::of(vec![problem])
    }
}
