use bnum::cast::As;
use bnum::types::{U256, U512};

use crate::MathError;
use crate::wide;
use crate::{constant_product, stable};

/// Range of pool prices: 10^-18 to 10^11 whole tokens per whole token. Prices outside it are clamped, so that
/// a century of cumulative prices fits into 128 bits.
pub const POOL_PRICE_RANGE: (u128, u128) = (1, 100_000_000_000_000_000_000_000_000_000);

/// The curve that determines a pool's prices.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Curve {
    /// x × y = k, for two assets.
    ConstantProduct,
    /// StableSwap, for two to four assets.
    Stable {
        /// A × 100.
        amplification: u32,
    },
}

/// A curve over assets with their decimals. Reserves are in base units, in the order of the assets.
#[derive(Clone, Copy, Debug)]
pub struct Pool<'a> {
    pub curve: Curve,
    pub decimals: &'a [u8],
}

/// An invariant with its lower and upper bound, to round against the caller.
#[derive(Clone, Copy)]
pub(crate) struct Invariant {
    pub estimate: u128,
    pub lower: u128,
    pub upper: u128,
}

impl Pool<'_> {
    /// Amount paid out for `amount` of asset `offer`, before the fee, rounded down. Always less than the
    /// reserve.
    ///
    /// Errors: `Overflow` when the new reserve or a product is too large, `DivisionByZero` for an empty pool,
    /// `NotConverged`, `NoAsset`.
    pub fn out_floor(
        &self,
        reserves: &[u128],
        offer: usize,
        ask: usize,
        amount: u128,
    ) -> Result<u128, MathError> {
        let (x, y) = (at(reserves, offer)?, at(reserves, ask)?);
        match self.curve {
            Curve::ConstantProduct => constant_product::out_floor(x, y, amount),
            Curve::Stable { amplification } => {
                let d = self.invariant_bounds(reserves)?.upper;
                let after = x.checked_add(amount);
                let after = after.ok_or_else(|| MathError::overflow(format_args!("{x} + {amount}")))?;
                let after = with(reserves, offer, after)?;
                let rest = stable::balance_ceil(amplification, d, &after, self.decimals, ask)?;
                Ok(y.saturating_sub(rest))
            }
        }
    }

    /// An amount of asset `offer` that buys at least `out` of asset `ask`, before the fee, rounded up.
    ///
    /// Errors: as [`Pool::out_floor`]; also when `out` is the whole reserve or more.
    pub fn in_ceil(&self, reserves: &[u128], offer: usize, ask: usize, out: u128) -> Result<u128, MathError> {
        let (x, y) = (at(reserves, offer)?, at(reserves, ask)?);
        match self.curve {
            Curve::ConstantProduct => constant_product::in_ceil(x, y, out),
            Curve::Stable { amplification } => self.stable_in_ceil(amplification, reserves, offer, ask, out),
        }
    }

    /// Both directions of the curve round balances up, so the amount calculated for `out` may buy slightly
    /// less. If so, the shortfall is added and the calculation repeats.
    fn stable_in_ceil(
        &self,
        amplification: u32,
        reserves: &[u128],
        offer: usize,
        ask: usize,
        out: u128,
    ) -> Result<u128, MathError> {
        let (x, y) = (at(reserves, offer)?, at(reserves, ask)?);
        let d = self.invariant_bounds(reserves)?.upper;
        let balance = |index: usize, other: usize, value: u128| {
            let after = with(reserves, other, value)?;
            stable::balance_ceil(amplification, d, &after, self.decimals, index)
        };
        let mut target = out;
        for _ in 0..stable::MAX_ITERATIONS {
            let rest = y.checked_sub(target);
            let rest = rest.ok_or_else(|| MathError::overflow(format_args!("{y} - {target}")))?;
            let after = balance(offer, ask, rest)?.max(x);
            let given = y.saturating_sub(balance(ask, offer, after)?);
            if given >= out {
                return Ok(after.saturating_sub(x));
            }
            target = target.saturating_add(out.saturating_sub(given));
        }
        Err(MathError::not_converged("the input amount of a stable swap"))
    }

    /// √k in base units, or D with 18 decimals.
    ///
    /// Errors: as [`Pool::out_floor`].
    pub fn invariant(&self, reserves: &[u128]) -> Result<u128, MathError> {
        self.invariant_bounds(reserves).map(|invariant| invariant.estimate)
    }

    pub(crate) fn invariant_bounds(&self, reserves: &[u128]) -> Result<Invariant, MathError> {
        match self.curve {
            Curve::ConstantProduct => {
                let (lower, upper) = constant_product::invariant(at(reserves, 0)?, at(reserves, 1)?)?;
                Ok(Invariant { estimate: lower, lower, upper })
            }
            Curve::Stable { amplification } => {
                let estimate = stable::invariant(amplification, reserves, self.decimals)?;
                Ok(Invariant {
                    estimate,
                    lower: estimate.saturating_sub(1),
                    upper: estimate.saturating_add(1),
                })
            }
        }
    }

    /// Marginal price of asset `base` in asset `quote`, without a fee: whole tokens per whole token with 18
    /// decimals, rounded down and up, limited to [`POOL_PRICE_RANGE`].
    ///
    /// Errors: as [`Pool::out_floor`].
    pub fn price18(&self, reserves: &[u128], base: usize, quote: usize) -> Result<(u128, u128), MathError> {
        let (floor, exact) = match self.curve {
            Curve::ConstantProduct => {
                let formula = "the price of the pool";
                let (base_decimals, quote_decimals) = (at(self.decimals, base)?, at(self.decimals, quote)?);
                // At most 10^36, and its product with a reserve fits into 256 bits.
                let exponent =
                    18u32.saturating_add(base_decimals.into()).saturating_sub(quote_decimals.into());
                let scale = 10u128.checked_pow(exponent).ok_or_else(|| MathError::overflow(formula))?;
                let numerator = wide::mul(at(reserves, quote)?.into(), scale.into(), formula)?;
                let denominator = U256::from(at(reserves, base)?);
                let floor = wide::div_floor(numerator, denominator, formula)?;
                (floor.as_::<U512>(), floor.checked_mul(denominator) == Some(numerator))
            }
            Curve::Stable { amplification } => {
                stable::price18(amplification, reserves, self.decimals, base, quote)?
            }
        };
        let (lower, upper) = POOL_PRICE_RANGE;
        let floor = u128::try_from(floor).unwrap_or(upper).min(upper);
        let ceil = if exact { floor } else { floor.saturating_add(1) };
        Ok((floor.max(lower), ceil.clamp(lower, upper)))
    }
}

pub(crate) fn at<T: Copy>(values: &[T], index: usize) -> Result<T, MathError> {
    values.get(index).copied().ok_or(MathError::NoAsset { index })
}

/// `values` with the one at `index` replaced.
pub(crate) fn with(values: &[u128], index: usize, value: u128) -> Result<Vec<u128>, MathError> {
    let mut values = values.to_vec();
    *values.get_mut(index).ok_or(MathError::NoAsset { index })? = value;
    Ok(values)
}
