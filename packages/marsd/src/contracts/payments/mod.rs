//! Merchants, invoices and payments.

pub mod details;
pub mod invoice;
mod lookup;
pub mod pay;
pub mod price;
pub mod query;
pub mod shop_name;
pub mod show;
mod statement;
pub mod tx;
