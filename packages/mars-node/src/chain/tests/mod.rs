//! Tests of the chain that need its private parts.

mod execute_ahead;
mod history;
