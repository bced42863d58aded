//! `mars-math` as released in 0.15.0.

use std::error::Error;
use std::fmt::Debug;

use mars_math::{
    AMPLIFICATION_SCALE, Average, BPS, Ceiling, CeilingRules, Charged, Curve, FairPool, Fill, INDEX_ONE,
    Liquidity, MIN_PRICE, MathError, Minted, NOTE_YEAR, NotePool, POOL_PRICE_RANGE, PRICE_ONE, Point, Pool,
    PoolFee, YEAR_OF_360_DAYS, accrued_floor, apr_bps_floor, average, base_of_quote_floor, bps_of_ceil,
    bps_of_floor, coverage_bps_floor, deviates, follow, held_to_last, index_growth_floor, late_debt_ceil,
    limited_step, median, mint_floor, mint_required_ceil, minus, mul_div_ceil, mul_div_floor,
    open_price_floor, open_room_floor, payment_ceil, plus, point_between, pool_share_bps_ceil,
    price_term_floor, quote_of_base_ceil, quote_of_base_floor, ratio_bps_floor, raw_cap, redeem_floor,
    redeemable_floor, redemption_budget, redemption_price, refill_floor, reward_value_floor, room,
    seized_floor, share_room_floor, stepped_floor, streamed_floor, stress, times, units_of_value_floor,
    value_ceil, value_floor, withdraw_floor, within_share, yearly_bps_floor,
};

constants! {
    BPS: u128;
    POOL_PRICE_RANGE: (u128, u128);
    NOTE_YEAR: u64;
    MIN_PRICE: u128;
    PRICE_ONE: u128;
    INDEX_ONE: u128;
    YEAR_OF_360_DAYS: u64;
    AMPLIFICATION_SCALE: u32;
}

constructs! {
    CeilingRules { floor: u128, step_bps: u128, max_epochs: u64, day_growth_bps: u128 }
    PoolFee { total_bps: u128, protocol_bps: u128 }
    Average { floor: u128, ceil: u128 }
    Point { time: u64, cumulative: u128 }
}

reads! {
    Ceiling { value: u128, day: u64, day_base: u128 }
    Pool<'static> { curve: Curve, decimals: &'static [u8] }
    FairPool { reserves: [u128; 2], decimals: [u8; 2], price18: u128 }
    Fill { wanted: u128, accepted: u128, usdm: u128 }
    Liquidity { lp: u128, out: Vec<u128>, fees: Vec<u128>, protocol: Vec<u128>, reserves: Vec<u128> }
    Minted { usdm: u128, fee: u128 }
    NotePool { notes: u128, size: u128, floor_bps: u128, slope_bps: u128 }
    Charged { out: u128, fee: u128, protocol: u128 }
}

matches_variants! {
    Curve { ConstantProduct, Stable { amplification: u32 } }
    MathError {
        Overflow { formula: String },
        DivisionByZero { formula: String },
        NotConverged { formula: String },
        NoAsset { index: usize },
    }
}

implements! {
    [Copy + Debug + Eq] Ceiling, CeilingRules, Curve, FairPool, Fill, Minted, NotePool, Charged, PoolFee,
        Average, Point;
    [Copy + Debug] Pool<'static>;
    [Clone + Eq + Error] MathError;
    [Clone + Debug + Eq] Liquidity;
}

calls! {
    bps_of_ceil(u128, u128) -> Result<u128, MathError>;
    bps_of_floor(u128, u128) -> Result<u128, MathError>;
    ratio_bps_floor(u128, u128) -> Result<u128, MathError>;
    redemption_budget(u128, Option<u128>, u128, u128) -> Result<u128, MathError>;
    refill_floor(u128, u128, u64, u64) -> Result<u128, MathError>;
    Ceiling::close(Ceiling, Option<u128>, u64, u64, &CeilingRules) -> Result<Ceiling, MathError>;
    price_term_floor(u128, u128, u128) -> Result<u128, MathError>;
    raw_cap(u128, Option<u128>, u128) -> Result<u128, MathError>;
    room(u128, u128) -> u128;
    minus(u128, u128) -> Result<u128, MathError>;
    plus(u128, u128) -> Result<u128, MathError>;
    times(u128, u128) -> Result<u128, MathError>;
    Pool::out_floor(&Pool<'_>, &[u128], usize, usize, u128) -> Result<u128, MathError>;
    Pool::in_ceil(&Pool<'_>, &[u128], usize, usize, u128) -> Result<u128, MathError>;
    Pool::invariant(&Pool<'_>, &[u128]) -> Result<u128, MathError>;
    Pool::price18(&Pool<'_>, &[u128], usize, usize) -> Result<(u128, u128), MathError>;
    Pool::first_lp(&Pool<'_>, &[u128]) -> Result<u128, MathError>;
    Pool::provide(&Pool<'_>, PoolFee, &[u128], u128, &[u128]) -> Result<Liquidity, MathError>;
    Pool::withdraw_one(&Pool<'_>, PoolFee, &[u128], u128, u128, usize) -> Result<Liquidity, MathError>;
    base_of_quote_floor(u128, u128, [u8; 2]) -> Result<u128, MathError>;
    quote_of_base_ceil(u128, u128, [u8; 2]) -> Result<u128, MathError>;
    quote_of_base_floor(u128, u128, [u8; 2]) -> Result<u128, MathError>;
    FairPool::quote_floor(FairPool) -> Result<u128, MathError>;
    FairPool::base_floor(FairPool) -> Result<u128, MathError>;
    Fill::of(u128, u128, u128, u128, u8) -> Result<Fill, MathError>;
    open_price_floor(u128, u128, u128) -> Result<u128, MathError>;
    open_room_floor(u128, u128, u128) -> Result<u128, MathError>;
    units_of_value_floor(u128, u128, u8) -> Result<u128, MathError>;
    payment_ceil(u128, u128, u128) -> Result<u128, MathError>;
    reward_value_floor(u128, u128, u128) -> Result<u128, MathError>;
    seized_floor(u128, u128, u128, u128, u8) -> Result<u128, MathError>;
    withdraw_floor(&[u128], u128, u128) -> Result<Liquidity, MathError>;
    mint_floor(u128, u128, u8, u128) -> Result<Minted, MathError>;
    mint_required_ceil(u128, u128, u8, u128) -> Result<u128, MathError>;
    mul_div_ceil(u128, u128, u128) -> Result<u128, MathError>;
    mul_div_floor(u128, u128, u128) -> Result<u128, MathError>;
    NotePool::discount_sold_ceil(&NotePool, u64, u128) -> Result<u128, MathError>;
    NotePool::discount_bought_floor(&NotePool, u64, u128) -> Result<u128, MathError>;
    NotePool::rate_bps_floor(&NotePool) -> Result<u128, MathError>;
    late_debt_ceil(u128, u128, u64) -> Result<u128, MathError>;
    yearly_bps_floor(u128, u128, u64) -> Result<u128, MathError>;
    PoolFee::charge(PoolFee, u128) -> Result<Charged, MathError>;
    PoolFee::gross_up(PoolFee, u128) -> Result<Charged, MathError>;
    deviates(u128, u128, u128) -> Result<bool, MathError>;
    median(&[u128]) -> Option<u128>;
    value_ceil(u128, u128, u8) -> Result<u128, MathError>;
    value_floor(u128, u128, u8) -> Result<u128, MathError>;
    redeem_floor(u128, u128, u128) -> Result<u128, MathError>;
    redeemable_floor(u128, u128, u128) -> Result<u128, MathError>;
    redemption_price(u128, u128, u128, u128) -> Result<u128, MathError>;
    stress(u128, u128) -> Result<bool, MathError>;
    accrued_floor(u128, u128) -> Result<u128, MathError>;
    apr_bps_floor(u128, u64, u128) -> Result<u128, MathError>;
    index_growth_floor(u128, u128) -> Result<u128, MathError>;
    stepped_floor(u128, u64, u64, u64) -> Result<u128, MathError>;
    streamed_floor(u128, u64, u64) -> Result<u128, MathError>;
    coverage_bps_floor(u128, u128) -> Result<Option<u128>, MathError>;
    share_room_floor(u128, u128, u128) -> Result<u128, MathError>;
    within_share(u128, u128, u128) -> Result<bool, MathError>;
    pool_share_bps_ceil(&[u128], &[u8], usize) -> Result<u128, MathError>;
    Point::later(Point, u128, u64) -> Result<Point, MathError>;
    average(Average, u128, u64) -> Result<Average, MathError>;
    follow(u128, u128, u64, u64) -> Result<u128, MathError>;
    limited_step(u128, Option<u128>) -> u128;
    point_between(Point, Point, u64) -> Result<Average, MathError>;
}
