//! A shop's checkout: prices in its own currency, the signed details of an invoice, and the buyer's payment.

mod details;
mod error;
pub mod invoice;
mod number;
mod payment;
mod price;
mod rate;
mod settlement;

pub use self::details::{DETAILS_MARK, Details, Issued};
pub use self::error::CheckoutError;
pub use self::payment::{Funding, Payment};
pub use self::price::{Currency, LocalPrice};
pub use self::rate::Rate;
