//! Exact figures, comparisons with exact rational numbers, and refusals.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

mod ceiling;
mod exact;
mod launch;
mod notes;
mod pools;
mod pools_exact;
mod refusals;
mod rules;
mod twap;
mod vectors;
