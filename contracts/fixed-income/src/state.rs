use cosmwasm_schema::cw_serde;
use cosmwasm_std::Addr;
use cw_storage_plus::Item;
use mars_storage::{PackedItem, PackedMap};
use mars_types::fixed_income::Params;
use mars_types::treasury::Level;
use serde::{Deserialize, Serialize};

/// Addresses of the contracts that this one uses. They never change.
#[cw_serde]
pub struct Config {
    pub usdm: Addr,
    pub treasury: Addr,
    pub oracle: Addr,
    pub fee_collector: Addr,
}

/// Totals of all dates.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Books {
    /// uusdm that cover losses.
    pub reserve: u128,
    /// In 10^-6 notes.
    pub debt: u128,
    /// Everything received less everything paid out, uusdm.
    pub held: u128,
}

/// An asset that is or was accepted as collateral.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Collateral {
    pub level: Level,
    pub decimals: u8,
    /// Maximum debt against it, in 10^-6 notes.
    pub cap: u128,
    pub debt: u128,
    /// Held for borrowers, in units of the asset.
    pub locked: u128,
    pub open: bool,
}

/// One date: its pool, notes and debts. Notes are in 10^-6.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Term {
    /// Parameters of the day on which it opened.
    pub params: Params,
    /// uusdm in the pool.
    pub cash: u128,
    /// Notes in the pool.
    pub notes: u128,
    /// Units of the pool.
    pub units: u128,
    /// All notes, those in the pool included.
    pub issued: u128,
    /// Notes that borrowers owe.
    pub debt: u128,
    /// uusdm that notes get.
    pub paid: u128,
    /// Notes that nobody pays.
    pub lost: u128,
    /// uusdm of late fees, part of `paid`.
    pub late: u128,
    /// uusdm paid out to notes.
    pub claimed: u128,
}

/// What one account has at one date, besides loans.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Holder {
    /// In 10^-6.
    pub notes: u128,
    /// Units of the pool.
    pub units: u128,
    /// uusdm received for notes.
    pub received: u128,
}

/// One loan.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Loan {
    /// In units of the asset.
    pub collateral: u128,
    /// In 10^-6 notes.
    pub debt: u128,
}

/// The auction of a loan's collateral.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Auction {
    /// Collateral and debt at the start. The price stays tied to them, so that splitting a bid gains nothing.
    pub collateral: u128,
    pub due: u128,
    /// Seconds that had counted at the last call, and its block time.
    pub elapsed: u64,
    pub last_call: u64,
}

/// Foreclosed collateral of one asset at one date.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Foreclosed {
    /// Debt that it has settled, in 10^-6 notes.
    pub notes: u128,
    /// Units of the asset that were set aside, and that were paid out.
    pub amount: u128,
    pub claimed: u128,
}

/// What stays in the reserve, uusdm.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Kept {
    /// All that was ever added with `Fund`.
    pub funded: u128,
    /// Set by the owner.
    pub floor: u128,
}

pub const CONFIG: Item<Config> = Item::new("config");
/// Parameters of dates that open from now on.
pub const PARAMS: Item<Params> = Item::new("params");
pub const BOOKS: PackedItem<Books> = PackedItem::new("books");
pub const KEPT: PackedItem<Kept> = PackedItem::new("kept");
/// Block time at which the owner last lifted a pause of trading.
pub const TRADE_RESUMED: Item<u64> = Item::new("trade_resumed");
/// By key of the asset.
pub const COLLATERAL: PackedMap<&str, Collateral> = PackedMap::new("collateral");
/// By date.
pub const TERMS: PackedMap<u64, Term> = PackedMap::new("term");
/// By date and account.
pub const HOLDERS: PackedMap<(u64, &Addr), Holder> = PackedMap::new("holder");
/// By date, key of the asset and borrower.
pub const LOANS: PackedMap<(u64, &str, &Addr), Loan> = PackedMap::new("loan");
/// Notes that borrowers owe, by date and key of the asset. Missing while there are none.
pub const SECURED: PackedMap<(u64, &str), u128> = PackedMap::new("secured");
/// By date, key of the asset and borrower.
pub const AUCTIONS: PackedMap<(u64, &str, &Addr), Auction> = PackedMap::new("auction");
/// By date and key of the asset.
pub const FORECLOSED: PackedMap<(u64, &str), Foreclosed> = PackedMap::new("foreclosed");
/// Units of foreclosed collateral that were paid out, by date, key of the asset and account.
pub const RECEIVED: PackedMap<(u64, &str, &Addr), u128> = PackedMap::new("received");
