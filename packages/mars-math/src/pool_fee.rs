use crate::MathError;
use crate::bps::{BPS, after_fee_bps, bps_of_ceil};
use crate::muldiv::{mul_div_ceil, mul_div_floor};

/// Fee of a pool, in basis points of the amount paid out. `protocol` is part of `total`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PoolFee {
    pub total_bps: u128,
    pub protocol_bps: u128,
}

/// A trade's output and its fee.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Charged {
    /// Paid to the trader.
    pub out: u128,
    /// Total fee.
    pub fee: u128,
    /// The protocol's share of the fee, which leaves the reserve together with `out`.
    pub protocol: u128,
}

impl PoolFee {
    /// Deducts the fee from `gross`: the total is rounded up once, the protocol's share of it rounded down
    /// (R58).
    ///
    /// Errors: `Overflow` for a fee above 100%, `DivisionByZero` for a fee of 0.
    pub fn charge(self, gross: u128) -> Result<Charged, MathError> {
        let fee = bps_of_ceil(gross, self.total_bps)?;
        let out =
            gross.checked_sub(fee).ok_or_else(|| MathError::overflow(format_args!("{gross} - {fee}")))?;
        Ok(Charged { out, fee, protocol: self.protocol_part(fee)? })
    }

    /// The minimum gross amount that leaves `out` after the fee: `ceil(out × 10,000 ÷ (10,000 − total))`.
    ///
    /// Errors: `Overflow`, `DivisionByZero` for a fee of 0 or 100%.
    pub fn gross_up(self, out: u128) -> Result<Charged, MathError> {
        self.charge(mul_div_ceil(out, BPS, after_fee_bps(self.total_bps)?)?)
    }

    /// `floor(fee × protocol ÷ total)`.
    pub(crate) fn protocol_part(self, fee: u128) -> Result<u128, MathError> {
        mul_div_floor(fee, self.protocol_bps, self.total_bps)
    }

    /// Fee on a deviation from the balanced amounts of `assets` (R76): `ceil(distance × total × n ÷ (4 × (n −
    /// 1)))`.
    pub(crate) fn imbalance_fee(self, distance: u128, assets: usize) -> Result<u128, MathError> {
        let n = u128::try_from(assets).unwrap_or(u128::MAX);
        let share =
            |formula: Option<u128>| formula.ok_or_else(|| MathError::overflow("fee * n / (4 * (n - 1))"));
        let num = share(self.total_bps.checked_mul(n))?;
        let den = share(n.checked_sub(1).and_then(|others| others.checked_mul(4)?.checked_mul(BPS)))?;
        mul_div_ceil(distance, num, den)
    }
}
