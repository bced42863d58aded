//! What assets are worth. Every figure, warning and ranking starts from [`Prices`].

mod backing;
mod loan;
mod prices;

pub use self::backing::{Holding, Reserves};
pub use self::loan::{Appraiser, LoanHealth, Risk};
pub use self::prices::{LastPrice, Prices, Status};
