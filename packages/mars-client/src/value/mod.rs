//! What assets are worth. Every figure, warning and ranking starts from [`Prices`].

mod loan;
mod prices;
mod backing;

pub use self::loan::{LoanHealth, Risk};
pub use self::prices::{LastPrice, Prices, Status};
pub use self::backing::{Holding, Reserves};
