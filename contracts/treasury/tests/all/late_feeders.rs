//! Attack: mint while the feeders still report an old, higher price, and sell the USDM. If the reported price
//! of bitcoin is 2% too high, this gains $29,000 at once. The model: the price moves in every five-second
//! block, by 4% per day, and feeders report it two minutes late. Every day the attacker knows the best
//! moment, mints the full daily limit, and pays the mint fee and the fee of the USDM pool.

use mars_types::treasury::VOLATILE_MINT_FEE;

const DAYS: usize = 3 * 365;
const BLOCKS: usize = 86_400 / 5;
const DELAY: usize = 120 / 5;
/// Price moves are counted in 100,000ths of a basis point.
const FINE: i64 = 100_000;
/// Steps are uniformly distributed between −`STEP` and `STEP`: √3 × 4% ÷ √17,280.
const STEP: i64 = 527_046;
/// Fee of a stable pool in basis points.
const POOL_FEE: i64 = 4;
/// The daily mint limit in dollars while users own 45 million USDM.
const DAILY_MINT: i64 = 2_250_000;

/// A deterministic pseudorandom generator (SplitMix64).
struct Random(u64);

impl Random {
    fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ (mixed >> 31)
    }

    fn step(&mut self) -> i64 {
        i64::try_from(self.next() % (2 * STEP.unsigned_abs() + 1)).unwrap() - STEP
    }
}

/// The largest excess of the reported over the actual price on each day.
fn best_moments() -> Vec<i64> {
    let (mut random, mut price, mut reported) = (Random(0), 0, [0; DELAY]);
    let mut day = |_| {
        let block = |block: usize| {
            price += random.step();
            std::mem::replace(&mut reported[block % DELAY], price) - price
        };
        (0..BLOCKS).map(block).max().unwrap()
    };
    (0..DAYS).map(&mut day).collect()
}

/// Average daily profit in dollars if minting and selling cost `cost` basis points.
fn daily_profit(moments: &[i64], cost: i64) -> i64 {
    let gains = moments.iter().map(|excess| (excess - cost * FINE).max(0));
    gains.sum::<i64>() / i64::try_from(DAYS).unwrap() * DAILY_MINT / (10_000 * FINE)
}

#[test]
fn the_mint_fee_is_the_minimum_that_makes_it_unprofitable() {
    let moments = best_moments();
    let of_release_0_1 = daily_profit(&moments, 10 + POOL_FEE);
    assert!(of_release_0_1 > 7_000, "{of_release_0_1}");
    let fee = i64::from(VOLATILE_MINT_FEE.0);
    let profitable = |fee| moments.iter().any(|excess| *excess > (fee + POOL_FEE) * FINE);
    assert!(profitable(fee - 10) && !profitable(fee), "{:?}", moments.iter().max());
}
