//! Which trade to make, and with which minimums. Values are in millionths of the keeper's stablecoin.
//!
//! A trade's minimums give up half of its simulated gain, so that it survives small changes of the pool.

use mars_client::Result;
use mars_math::{PRICE_ONE, bps_of_ceil, mul_div_ceil, units_of_value_floor, value_ceil, value_floor};
use mars_types::AssetAmount;

use super::limits::{Limits, Token};

/// USDM is minted only while it sells for this much more, bp. Closer to a dollar, minting would use up the
/// daily limit for nothing.
const PREMIUM: u128 = 10;

pub trait Trade {
    /// The simulated profit.
    fn gain(&self) -> u128;

    /// The profit guaranteed by the slippage limits.
    fn min_gain(&self) -> u128 {
        self.gain().div_ceil(2)
    }
}

/// Doubles the size from the minimum for as long as the additional USDM earns the margin. `simulate` returns
/// none for a size that the contracts refuse, the keeper cannot pay, or that gains nothing.
pub async fn best<T: Trade>(
    limits: &Limits,
    simulate: impl AsyncFn(u128) -> Result<Option<T>>,
) -> Result<Option<T>> {
    let mut best: Option<(u128, T)> = None;
    let mut usdm = limits.min_trade;
    while let Some(trade) = simulate(usdm).await? {
        let margin = bps_of_ceil(usdm, limits.margin).unwrap_or(u128::MAX);
        let Some(excess) = trade.gain().checked_sub(margin) else { break };
        if best.as_ref().is_some_and(|(best, _)| excess < *best) {
            break;
        }
        best = Some((excess, trade));
        if usdm >= limits.max_trade {
            break;
        }
        usdm = usdm.saturating_mul(2).min(limits.max_trade);
    }
    Ok(best.map(|(_, trade)| trade))
}

/// An asset that counts as payment.
pub struct Holding {
    pub token: Token,
    /// Whole coins per whole token, with 18 decimals.
    pub price18: u128,
    /// Units that the keeper still accepts.
    pub room: u128,
}

/// Buys USDM and exits.
#[derive(Debug)]
pub struct Exit {
    pub usdm: u128,
    /// Units of the coin that the purchase may cost.
    pub max_in: u128,
    pub min_out: Vec<AssetAmount>,
    gain: u128,
}

impl Exit {
    /// `usdm` costs `cost` units of the coin, and the exit pays `paid` for it. None if that is no gain.
    pub fn new(
        coin: &Token,
        usdm: u128,
        cost: u128,
        paid: &[AssetAmount],
        holdings: &[Holding],
    ) -> Option<Self> {
        let counted = holdings.iter().filter_map(|holding| {
            let payment = paid.iter().find(|payment| payment.asset == holding.token.asset)?;
            Some((holding, payment.amount.u128().min(holding.room))).filter(|(_, units)| *units > 0)
        });
        let value = counted.clone().try_fold(0u128, |sum, (holding, units)| {
            sum.checked_add(value_floor(units, holding.price18, holding.token.decimals).ok()?)
        })?;
        let gain = value.checked_sub(value_ceil(cost, PRICE_ONE, coin.decimals).ok()?)?;
        // Each step may do worse by a quarter of the gain.
        let slack = gain / 4;
        let max_in = cost.checked_add(units_of_value_floor(slack, PRICE_ONE, coin.decimals).ok()?)?;
        let min_out = counted.map(|(holding, units)| {
            let amount = mul_div_ceil(units, value.saturating_sub(slack), value).ok()?.into();
            Some(AssetAmount { asset: holding.token.asset.clone(), amount })
        });
        Some(Self { usdm, max_in, min_out: min_out.collect::<Option<_>>()?, gain })
    }
}

impl Trade for Exit {
    fn gain(&self) -> u128 {
        self.gain
    }
}

/// Mints USDM and sells it.
#[derive(Debug)]
pub struct Mint {
    pub usdm: u128,
    /// Units of the coin that the mint costs, and that the sale must bring.
    pub cost: u128,
    pub min_out: u128,
    gain: u128,
}

impl Mint {
    /// `usdm` costs `cost` units of the coin to mint, and sells for `proceeds`. None below the premium.
    pub fn new(coin: &Token, usdm: u128, cost: u128, proceeds: u128) -> Option<Self> {
        let premium = bps_of_ceil(cost, PREMIUM).ok()?;
        let units = proceeds.checked_sub(cost).filter(|units| *units >= premium)?;
        let gain = value_floor(units, PRICE_ONE, coin.decimals).ok()?;
        Some(Self { usdm, cost, min_out: proceeds.saturating_sub(units / 2), gain })
    }
}

impl Trade for Mint {
    fn gain(&self) -> u128 {
        self.gain
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt;
    use mars_types::Asset;

    use super::*;

    const ONE: u128 = 1_000_000;

    fn token(denom: &str, decimals: u8) -> Token {
        Token { asset: Asset::Native(denom.into()), decimals }
    }

    fn amount(token: &Token, units: u128) -> AssetAmount {
        AssetAmount { asset: token.asset.clone(), amount: units.into() }
    }

    fn own(coin: &Token) -> Holding {
        Holding { token: coin.clone(), price18: PRICE_ONE, room: u128::MAX }
    }

    /// The size of the best exit, in whole USDM. The exit pays 0.9995 for up to `max`; the pool's price
    /// starts at `price` millionths and rises by 1 bp for every 10,000 USDM bought.
    fn size(price: u128, max: u128) -> Option<u128> {
        let usdc = token("uusdc", 6);
        let limits = Limits {
            usdm: Asset::Native("usdm".into()),
            coin: usdc.clone(),
            min_trade: 5_000 * ONE,
            max_trade: 100_000 * ONE,
            margin: 2,
            accepted: vec![],
        };
        let simulate = async |usdm: u128| {
            let whole = usdm / ONE;
            let (cost, paid) = (whole * (price + whole / 200), [amount(&usdc, whole * 999_500)]);
            Ok(Exit::new(&usdc, usdm, cost, &paid, &[own(&usdc)]).filter(|_| whole <= max))
        };
        best(&limits, simulate).now_or_never().unwrap().unwrap().map(|exit| exit.usdm / ONE)
    }

    #[test]
    fn it_buys_while_usdm_costs_the_margin_less_than_the_exit_pays() {
        let size = |price| size(price, u128::MAX);
        assert_eq!(size(1_000_000), None);
        assert_eq!(size(999_276), None, "1.99 bp on the minimum");
        assert_eq!(size(999_275), Some(5_000));
        assert_eq!(size(998_900), Some(40_000), "which leaves the pool at 0.9993");
        assert_eq!(size(990_000), Some(100_000), "the maximum");
    }

    #[test]
    fn it_stays_within_what_the_contracts_allow() {
        assert_eq!(size(990_000, 39_999), Some(20_000));
        assert_eq!(size(990_000, 4_999), None);
    }

    #[test]
    fn other_assets_count_only_as_far_as_the_operator_accepts_them() {
        let (usdc, btc) = (token("uusdc", 6), token("sats", 8));
        // 9,400 USDC and $595 of BTC for 9,980 USDC.
        let paid = [amount(&usdc, 9_400 * ONE), amount(&btc, 1_000_000)];
        let exit = |holdings: &[Holding]| Exit::new(&usdc, 10_000 * ONE, 9_980 * ONE, &paid, holdings);
        let up_to = |room| [own(&usdc), Holding { token: btc.clone(), price18: 59_500 * PRICE_ONE, room }];
        assert!(exit(&[own(&usdc)]).is_none());
        assert!(exit(&up_to(900_000)).is_none());
        let exit = exit(&up_to(1_000_000)).unwrap();
        assert_eq!((exit.gain(), exit.max_in), (15 * ONE, 9_983_750_000));
        assert_eq!(exit.min_out, [amount(&usdc, 9_396_473_237), amount(&btc, 999_625)]);
    }

    #[test]
    fn the_minimums_guarantee_half_of_the_gain() {
        for decimals in [2, 6, 18] {
            let coin = token("coin", decimals);
            let cost = 5_000 * 10u128.pow(decimals.into());
            let value = |units| value_floor(units, PRICE_ONE, decimals).unwrap();
            for more in [1, 3, cost / 999, cost / 7] {
                let exit = Exit::new(&coin, ONE, cost, &[amount(&coin, cost + more)], &[own(&coin)]).unwrap();
                assert!(value(exit.min_out[0].amount.u128() - exit.max_in) >= exit.min_gain(), "{exit:?}");
            }
            for more in [cost / 999, cost / 7] {
                let mint = Mint::new(&coin, ONE, cost, cost + more).unwrap();
                assert!(value(mint.min_out - mint.cost) + 1 >= mint.min_gain(), "{mint:?}");
            }
        }
    }

    #[test]
    fn it_mints_only_above_the_premium() {
        let mints = |proceeds| Mint::new(&token("uusdc", 6), 5_000 * ONE, 5_000 * ONE, proceeds).is_some();
        assert_eq!([mints(4_999 * ONE), mints(5_005 * ONE - 1), mints(5_005 * ONE)], [false, false, true]);
    }
}
