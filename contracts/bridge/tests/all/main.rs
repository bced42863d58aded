//! The bridge between this chain and the transfer module of another. Each attack scenario has its
//! own file.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

/// One USDM or XMS.
pub const ONE: u128 = 1_000_000;
pub const HOUR: u64 = 3_600;
pub const DAY: u64 = 24 * HOUR;

mod access;
mod channels;
mod claims;
mod forged_vouchers;
mod home;
mod lanes;
mod lifecycle;
mod memo_asks_for_a_call;
mod out;
mod packets;
mod properties;
mod refunds;
mod remote_holders;
mod second_channel;
mod strange_amounts;
mod stranger_closes_a_channel;
mod timeouts_on_purpose;
mod to_and_fro;
mod vouchers_of_another_way;
mod windows;
mod world;
