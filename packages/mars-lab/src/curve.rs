//! The stable curve in floating point, with which agents size their trades and rivals price their pools.

/// `A × n` of the USDM pool.
const ANN: f64 = 200.0;
const FEE: f64 = 0.0004;

/// A pool of a stablecoin and USDC.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct StablePool {
    pub coins: f64,
    pub usdc: f64,
}

impl StablePool {
    /// The invariant D.
    fn invariant(self) -> f64 {
        let (x, y) = (self.coins, self.usdc);
        let mut d = x + y;
        for _ in 0..100 {
            let product = d * d * d / (4.0 * x * y);
            let next = (ANN * (x + y) + 2.0 * product) * d / ((ANN - 1.0) * d + 3.0 * product);
            let step = (next - d).abs();
            d = next;
            if step < 1e-12 * d {
                break;
            }
        }
        d
    }

    /// The balance of one asset when there is `x` of the other.
    fn balance(d: f64, x: f64) -> f64 {
        let b = x + d / ANN - d;
        let c = d * d * d / (4.0 * ANN * x);
        // This form of the root avoids catastrophic cancellation.
        let root = (b * b + 4.0 * c).sqrt();
        if b > 0.0 { 2.0 * c / (b + root) } else { (root - b) / 2.0 }
    }

    /// Marginal USDC per coin, without the fee.
    fn marginal(self) -> f64 {
        let (x, y, d) = (self.coins, self.usdc, self.invariant());
        let product = d * d * d / (4.0 * x * y);
        (ANN + product / x) / (ANN + product / y)
    }

    /// USDC for the next coin sold; 0 if the pool is almost empty.
    pub fn price(self) -> f64 {
        if self.coins > 1_000.0 && self.usdc > 1.0 { self.marginal() * (1.0 - FEE) } else { 0.0 }
    }

    /// USDC for `coins`.
    pub fn sell(self, coins: f64) -> f64 {
        (self.usdc - Self::balance(self.invariant(), self.coins + coins)) * (1.0 - FEE)
    }

    /// Coins for `usdc`.
    pub fn buy(self, usdc: f64) -> f64 {
        (self.coins - Self::balance(self.invariant(), self.usdc + usdc)) * (1.0 - FEE)
    }

    /// Coins that can be sold until the price falls to `price`.
    pub fn coins_until(self, price: f64) -> f64 {
        let d = self.invariant();
        let after = |coins| {
            let coins = self.coins + coins;
            Self { coins, usdc: Self::balance(d, coins) }
        };
        largest(20.0 * d, |coins| after(coins).marginal() * (1.0 - FEE) > price)
    }

    /// USDC that can be spent until the next coin costs `price`.
    pub fn usdc_until(self, price: f64) -> f64 {
        let d = self.invariant();
        let after = |usdc| {
            let usdc = self.usdc + usdc;
            Self { coins: Self::balance(d, usdc), usdc }
        };
        largest(20.0 * d, |usdc| after(usdc).marginal() < price * (1.0 - FEE))
    }
}

/// The largest amount up to `max` for which `holds` is true, found by bisection; 0 if there is none.
fn largest(max: f64, holds: impl Fn(f64) -> bool) -> f64 {
    if !holds(0.0) {
        return 0.0;
    }
    let (mut low, mut high) = (0.0, max);
    while high - low > 1.0 {
        let middle = (low + high) / 2.0;
        if holds(middle) { low = middle } else { high = middle }
    }
    low
}

#[cfg(test)]
mod tests {
    use super::*;

    /// What the swap contract pays.
    fn exact(coins: u128, usdc: u128, sold: u128) -> f64 {
        let curve = mars_math::Curve::Stable { amplification: 10_000 };
        let pool = mars_math::Pool { curve, decimals: &[6, 6] };
        let out = pool.out_floor(&[coins * 1_000_000, usdc * 1_000_000], 0, 1, sold * 1_000_000).unwrap();
        out as f64 / 1e6 * (1.0 - FEE)
    }

    #[test]
    fn matches_the_curve_of_the_contracts() {
        for (coins, usdc, sold) in
            [(5_000_000, 5_000_000, 1_000_000), (9_000_000, 1_000_000, 500_000), (1_000_000, 6_000_000, 10)]
        {
            let pool = StablePool { coins: coins as f64, usdc: usdc as f64 };
            let (float, exact) = (pool.sell(sold as f64), exact(coins, usdc, sold));
            assert!((float - exact).abs() < 1e-5, "{pool:?}: {float}, not {exact}");
        }
    }

    #[test]
    fn trades_end_at_the_requested_price() {
        let pool = StablePool { coins: 5e6, usdc: 5e6 };
        let coins = pool.coins_until(0.97);
        let sold = StablePool { coins: pool.coins + coins, usdc: pool.usdc - pool.sell(coins) };
        assert!((sold.price() - 0.97).abs() < 1e-4, "{}", sold.price());
        // Selling at a price of 0.99 for buyers pays two fees less.
        let usdc = sold.usdc_until(0.99);
        let bought = StablePool { coins: sold.coins - sold.buy(usdc), usdc: sold.usdc + usdc };
        assert!((bought.price() - 0.99 * (1.0 - FEE).powi(2)).abs() < 1e-4, "{}", bought.price());
        assert_eq!((pool.coins_until(1.1), pool.usdc_until(0.9)), (0.0, 0.0));
    }
}
