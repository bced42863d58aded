//! Exits and redemptions: the two ways to burn USDM for value.
//!
//! An exit pays a pro rata share of the treasury's assets. [`basket`] executes it, [`backing`] values the
//! assets, and [`exit_window`] applies the fee, which is waived once claims open in recovery.
//!
//! A redemption ([`redeem`]) pays XMS from the [`reserve`], priced by [`payout`]. Any unpaid remainder can
//! wait in the queue. [`plan`] works out which queued claims can be paid, [`settle`] pays them, and
//! [`cancel`] returns a claim's USDM to its owner.

pub mod backing;
pub mod basket;
pub mod cancel;
pub mod exit_window;
pub mod payout;
pub mod plan;
pub mod redeem;
pub mod reserve;
pub mod settle;
