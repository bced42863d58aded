use cosmwasm_schema::cw_serde;
use cosmwasm_std::Addr;
use cw_storage_plus::Item;
use mars_storage::{PackedItem, PackedMap};
use mars_types::fixed_income::Params;
use mars_types::treasury::Level;
use serde::{Deserialize, Serialize};

/// Contract addresses, fixed at instantiation.
#[cw_serde]
pub struct Config {
    pub usdm: Addr,
    pub treasury: Addr,
    pub oracle: Addr,
    pub fee_collector: Addr,
}

/// Accounting totals across all maturities.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Totals {
    /// Reserve available to cover bad debt, in uusdm.
    pub reserve: u128,
    /// Total debt, in micro-notes.
    pub debt: u128,
    /// Tracked USDM balance (inflows minus outflows), in uusdm.
    pub held: u128,
}

/// An asset that is or was accepted as collateral.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Collateral {
    /// The asset's risk class in the treasury.
    pub level: Level,
    pub decimals: u8,
    /// Debt ceiling for this collateral asset, in micro-notes (1 uusdm each at maturity).
    pub cap: u128,
    pub debt: u128,
    /// Total collateral deposited by borrowers, in base units.
    pub locked: u128,
    /// Whether new borrowing against this asset is enabled.
    pub open: bool,
}

/// Pool balances and debt totals for one maturity.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Term {
    /// Parameters fixed when this maturity opened.
    pub params: Params,
    /// The pool's USDM balance, in uusdm.
    pub cash: u128,
    /// The pool's note balance, in micro-notes.
    pub notes: u128,
    /// Total pool shares.
    pub units: u128,
    /// Total notes outstanding, including the pool's, in micro-notes.
    pub issued: u128,
    /// Outstanding debt, in micro-notes.
    pub debt: u128,
    /// Total collected for noteholders, in uusdm.
    pub paid: u128,
    /// Uncovered bad debt, in micro-notes.
    pub lost: u128,
    /// Late fees collected, in uusdm. Included in `paid`.
    pub late: u128,
    /// Total claimed by noteholders, in uusdm.
    pub claimed: u128,
}

/// An account's notes and pool shares for one maturity.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Holder {
    /// Note balance, in micro-notes.
    pub notes: u128,
    /// Pool shares.
    pub units: u128,
    /// Amount already claimed on the account's notes, in uusdm.
    pub received: u128,
}

/// A loan against one collateral asset.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Loan {
    /// Collateral deposited, in base units.
    pub collateral: u128,
    /// Debt due at maturity, in micro-notes.
    pub debt: u128,
}

/// The auction of a loan's collateral.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Auction {
    /// Collateral at the start of the auction. Pricing uses the starting amounts, so splitting a bid gains
    /// nothing.
    pub collateral: u128,
    /// Amount due at the start of the auction, in uusdm.
    pub due: u128,
    /// Elapsed auction time as of `last_call`, in seconds.
    pub elapsed: u64,
    /// Time of the last auction update or bid, in Unix seconds.
    pub last_call: u64,
}

/// Foreclosed collateral for one asset and maturity.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Foreclosed {
    /// Debt settled by foreclosure, in micro-notes.
    pub notes: u128,
    /// Total collateral seized for noteholders, in base units.
    pub amount: u128,
    /// Collateral already claimed, in base units.
    pub claimed: u128,
}

/// Lower bounds on the reserve target.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct ReserveMinimums {
    /// Cumulative donations through `Fund`, in uusdm.
    pub funded: u128,
    /// Minimum reserve set by the owner, in uusdm.
    pub floor: u128,
}

pub const CONFIG: Item<Config> = Item::new("config");
/// Parameters for new maturities.
pub const PARAMS: Item<Params> = Item::new("params");
/// Contract-wide accounting totals.
pub const TOTALS: PackedItem<Totals> = PackedItem::new("books");
pub const RESERVE_MINIMUMS: PackedItem<ReserveMinimums> = PackedItem::new("kept");
/// Time at which the owner last unpaused trading, in Unix seconds.
pub const TRADE_RESUMED: Item<u64> = Item::new("trade_resumed");
/// Collateral listings, by asset key.
pub const COLLATERAL: PackedMap<&str, Collateral> = PackedMap::new("collateral");
/// Market state, by maturity.
pub const TERMS: PackedMap<u64, Term> = PackedMap::new("term");
/// Lender and liquidity provider positions, by maturity and account.
pub const HOLDERS: PackedMap<(u64, &Addr), Holder> = PackedMap::new("holder");
/// Loans, by maturity, asset key and borrower.
pub const LOANS: PackedMap<(u64, &str, &Addr), Loan> = PackedMap::new("loan");
/// Outstanding debt in micro-notes, by maturity and asset key. Zero entries are removed.
pub const SECURED_DEBT: PackedMap<(u64, &str), u128> = PackedMap::new("secured");
/// Auctions, by maturity, asset key and borrower.
pub const AUCTIONS: PackedMap<(u64, &str, &Addr), Auction> = PackedMap::new("auction");
/// Foreclosed collateral, by maturity and asset key.
pub const FORECLOSED: PackedMap<(u64, &str), Foreclosed> = PackedMap::new("foreclosed");
/// Foreclosed collateral already claimed, in base units, by maturity, asset key and account.
pub const CLAIMED_COLLATERAL: PackedMap<(u64, &str, &Addr), u128> = PackedMap::new("received");
