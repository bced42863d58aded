//! Why an asset has its price, or none.

mod pools;
pub mod reports;
