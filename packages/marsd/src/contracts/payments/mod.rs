//! Merchants, invoices and payments.

pub mod invoice;
pub mod query;
pub mod shop_name;
pub mod show;
pub mod tx;
