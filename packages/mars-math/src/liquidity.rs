use crate::MathError;
use crate::curve::{Curve, Pool, at, with};
use crate::muldiv::{mul_div_ceil, mul_div_floor};
use crate::pool_fee::{Charged, PoolFee};
use crate::stable;

/// D has 18 decimals, LP tokens have 6.
const D_PER_LP: u128 = 1_000_000_000_000;

/// Result of adding or withdrawing liquidity.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Liquidity {
    /// LP tokens minted or burned.
    pub lp: u128,
    /// Amounts paid out, by asset; empty when liquidity is added.
    pub out: Vec<u128>,
    /// Imbalance fee per asset, in base units.
    pub fees: Vec<u128>,
    /// The protocol's share of the fees, which leaves the reserves.
    pub protocol: Vec<u128>,
    pub reserves: Vec<u128>,
}

impl Pool<'_> {
    /// LP tokens for the initial liquidity, including those to be locked: √(x × y), or D with 6 decimals,
    /// rounded down.
    ///
    /// Errors: as [`Pool::out_floor`].
    pub fn first_lp(&self, amounts: &[u128]) -> Result<u128, MathError> {
        let invariant = self.invariant(amounts)?;
        match self.curve {
            Curve::ConstantProduct => Ok(invariant),
            Curve::Stable { .. } => mul_div_floor(invariant, 1, D_PER_LP),
        }
    }

    /// Adds `amounts` in any proportion. Deviations from the pool's proportion pay the imbalance fee, and LP
    /// tokens are minted for the remaining growth of the invariant: `floor(supply × (D₂ − D₀) ÷ D₀)`. None
    /// are minted if the fee uses up an asset, which happens if amounts are out of proportion by a factor of
    /// thousands.
    ///
    /// Errors: as [`Pool::out_floor`].
    pub fn provide(
        &self,
        fee: PoolFee,
        reserves: &[u128],
        supply: u128,
        amounts: &[u128],
    ) -> Result<Liquidity, MathError> {
        let grown = zip_with(reserves, amounts, |reserve, amount| {
            let sum = reserve.checked_add(amount);
            sum.ok_or_else(|| MathError::overflow(format_args!("{reserve} + {amount}")))
        })?;
        let before = self.invariant_bounds(reserves)?;
        let whole = self.invariant(&grown)?;
        let fees = zip_with(reserves, &grown, |reserve, grown| {
            let balanced = mul_div_floor(reserve, whole, before.estimate)?;
            fee.imbalance_fee(grown.abs_diff(balanced), reserves.len())
        })?;
        let after = zip_with(&grown, &fees, |grown, fee| Ok(grown.saturating_sub(fee)))?;
        let lp = if after.contains(&0) {
            0
        } else {
            let after = self.invariant_bounds(&after)?;
            mul_div_floor(supply, after.lower.saturating_sub(before.upper), before.upper)?
        };
        let protocol: Vec<u128> =
            fees.iter().map(|charged| fee.protocol_part(*charged)).collect::<Result<_, _>>()?;
        let reserves = zip_with(&grown, &protocol, |grown, protocol| Ok(grown.saturating_sub(protocol)))?;
        Ok(Liquidity { lp, out: vec![0; amounts.len()], fees, protocol, reserves })
    }

    /// Withdraws a single asset for `lp` units. In a constant-product pool, this withdraws both assets and
    /// swaps one for the other with the usual fee. In a stable pool, the curve gives the amount, and the
    /// deviation from balanced amounts pays the imbalance fee (R76).
    ///
    /// Errors: as [`Pool::out_floor`]; `Overflow` for more units than there are.
    pub fn withdraw_one(
        &self,
        fee: PoolFee,
        reserves: &[u128],
        supply: u128,
        lp: u128,
        index: usize,
    ) -> Result<Liquidity, MathError> {
        let (out, charged, protocol) = match self.curve {
            Curve::ConstantProduct => {
                let all = withdraw_floor(reserves, supply, lp)?;
                let other = 1usize.checked_sub(index).ok_or(MathError::NoAsset { index })?;
                let gross = self.out_floor(&all.reserves, other, index, at(&all.out, other)?)?;
                let Charged { out, fee, protocol } = fee.charge(gross)?;
                // Both parts come from the same reserve.
                (out.saturating_add(at(&all.out, index)?), fee, protocol)
            }
            Curve::Stable { amplification } => {
                self.withdraw_one_stable(amplification, fee, reserves, (supply, lp), index)?
            }
        };
        let zeros = vec![0; reserves.len()];
        let reserve = at(reserves, index)?.saturating_sub(out).saturating_sub(protocol);
        Ok(Liquidity {
            lp,
            out: with(&zeros, index, out)?,
            fees: with(&zeros, index, charged)?,
            protocol: with(&zeros, index, protocol)?,
            reserves: with(reserves, index, reserve)?,
        })
    }

    /// Withdrawal of a single asset from a stable pool: the amount, the fee and the protocol's share of it.
    fn withdraw_one_stable(
        &self,
        amplification: u32,
        fee: PoolFee,
        reserves: &[u128],
        (supply, lp): (u128, u128),
        index: usize,
    ) -> Result<(u128, u128, u128), MathError> {
        let balance_at = |d: u128, reserves: &[u128]| {
            stable::balance_ceil(amplification, d, reserves, self.decimals, index)
        };
        let left =
            supply.checked_sub(lp).ok_or_else(|| MathError::overflow(format_args!("{supply} - {lp}")))?;
        let before = self.invariant_bounds(reserves)?.upper;
        let after = mul_div_ceil(before, left, supply)?;
        let reserve = at(reserves, index)?;
        let without_fee = balance_at(after, reserves)?.min(reserve);
        let target = with(reserves, index, without_fee)?;
        let reduced = zip_with(reserves, &target, |reserve, target| {
            let distance = target.abs_diff(mul_div_floor(reserve, after, before)?);
            Ok(reserve.saturating_sub(fee.imbalance_fee(distance, reserves.len())?))
        })?;
        // If the fee uses up another asset, the curve has no solution.
        let out = if with(&reduced, index, 1)?.contains(&0) {
            0
        } else {
            at(&reduced, index)?.saturating_sub(balance_at(after, &reduced)?)
        };
        let charged = reserve.saturating_sub(without_fee).saturating_sub(out);
        Ok((out, charged, fee.protocol_part(charged)?))
    }
}

/// Withdraws a share of every asset, rounded down.
///
/// Errors: `Overflow` for more units than there are, `DivisionByZero` when there are none.
pub fn withdraw_floor(reserves: &[u128], supply: u128, lp: u128) -> Result<Liquidity, MathError> {
    if lp > supply {
        return Err(MathError::overflow(format_args!("{supply} - {lp}")));
    }
    let out: Vec<u128> =
        reserves.iter().map(|reserve| mul_div_floor(*reserve, lp, supply)).collect::<Result<_, _>>()?;
    let reserves = zip_with(reserves, &out, |reserve, out| Ok(reserve.saturating_sub(out)))?;
    let zeros = vec![0; out.len()];
    Ok(Liquidity { lp, out, fees: zeros.clone(), protocol: zeros, reserves })
}

fn zip_with(
    left: &[u128],
    right: &[u128],
    f: impl Fn(u128, u128) -> Result<u128, MathError>,
) -> Result<Vec<u128>, MathError> {
    if left.len() != right.len() {
        return Err(MathError::NoAsset { index: left.len().min(right.len()) });
    }
    left.iter().zip(right).map(|(left, right)| f(*left, *right)).collect()
}
