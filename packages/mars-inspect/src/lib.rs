//! Reads a network and reports what it finds. Nothing here prints, signs or runs a contract's code.
//!
//! [`doctor`] checks a network's present state, and [`describe`] says what messages would do to it. Both see the
//! network through a [`Mars`](mars_client::Mars). The other modules are the readings that they share with the command line.

pub mod describe;
pub mod doctor;

pub mod governance;
pub mod oracle;
pub mod payments;

pub mod treasury;
