//! The prices of the demo's week, and the trades that keep the pools at them.

use std::collections::BTreeMap;
use std::path::Path;

use cosmwasm_std::{Decimal, Decimal256, Uint128, Uint256};
use mars_client::Error;
use mars_keeper::price_list;
use mars_types::swap::PoolResponse;

/// One round of reports and trades.
#[derive(Clone, Copy)]
pub struct Round {
    /// Since the week began.
    pub hour: u64,
    /// The prices, in thousandths of the last ones.
    xms: u64,
    btc: u64,
    /// Thousands of USDM that are bought in its pool, or sold if negative.
    pub usdm: i64,
}

const fn round(hour: u64, xms: u64, btc: u64, usdm: i64) -> Round {
    Round { hour, xms, btc, usdm }
}

/// A pool's chart shows only the last day, so most rounds are there. Prices rise slowly, or the oracle would hold them.
pub const ROUNDS: &[Round] = &[
    round(12, 990, 969, 35),
    round(24, 964, 988, 15),
    round(36, 981, 1_004, -35),
    round(48, 1_006, 992, -40),
    round(60, 987, 975, -15),
    round(74, 969, 990, 30),
    round(84, 994, 1_012, 50),
    round(96, 1_015, 1_001, 25),
    round(108, 998, 984, -30),
    round(120, 979, 997, -55),
    round(132, 1_002, 1_009, -30),
    round(146, 985, 996, 65),
    round(149, 1_004, 1_007, 30),
    round(152, 991, 1_016, -55),
    round(155, 1_012, 1_003, -20),
    round(158, 1_021, 989, 50),
    round(161, 997, 994, 25),
    round(164, 1_009, 1_008, -55),
    round(166, 989, 993, 20),
    LAST,
];

/// It has only reports, because the pools open at its prices.
pub const FIRST: Round = round(0, 972, 981, 0);
pub const LAST: Round = round(168, 1_000, 1_000, -5);

/// The lowest and highest price of each asset with which the week works, in tenths of a cent.
const RANGES: [(&str, u64, u64); 4] =
    [("USDC", 995, 1_005), ("BUSD", 1, 2_000), ("XMS", 10, 10_000), ("BTC", 1_000_000, 1_000_000_000)];

/// Prices in US dollars, by symbol.
#[derive(Clone)]
pub struct Prices(BTreeMap<&'static str, Decimal>);

impl Prices {
    /// Reads the prices at which the week ends.
    pub fn read(path: &Path) -> Result<Self, Error> {
        let listed = price_list::read(path)?;
        let checked = RANGES.map(|(symbol, min, max)| {
            let (min, max) = (Decimal::permille(min), Decimal::permille(max));
            match listed.get(symbol) {
                Some(price) if (min..=max).contains(price) => Ok((symbol, *price)),
                found => Err(Error::config(format!(
                    "a new demo needs a price of {symbol} from {min} to {max}, but {} has {}; once the demo runs, \
                     you can set any price",
                    path.display(),
                    found.map_or("none".into(), Decimal::to_string)
                ))),
            }
        });
        checked.into_iter().collect::<Result<_, _>>().map(Self)
    }

    pub fn at(&self, round: Round) -> Self {
        let factor = |symbol| match symbol {
            "XMS" => Decimal::permille(round.xms),
            "BTC" => Decimal::permille(round.btc),
            _ => Decimal::one(),
        };
        Self(self.0.iter().map(|(symbol, price)| (*symbol, *price * factor(*symbol))).collect())
    }

    /// USDM counts as $1.
    fn of(&self, symbol: &str) -> Decimal {
        self.0.get(symbol).copied().unwrap_or(Decimal::one())
    }

    /// As the arguments of `tx oracle feed`.
    pub fn reports(&self) -> String {
        self.0.iter().map(|(symbol, price)| format!("{symbol}={price}")).collect::<Vec<_>>().join(" ")
    }

    /// The amount of an asset that is worth `dollars`, to four decimals.
    pub fn worth(&self, dollars: u64, symbol: &str) -> String {
        let parts = (Decimal::from_ratio(dollars * 10_000, 1_u8) / self.of(symbol)).ceil();
        format!("{}{symbol}", parts * Decimal::bps(1))
    }

    /// Changes `deploy/local.toml` so that XMS and the pools open at the week's first prices. The oracle would take
    /// longer than the week's reports allow to follow a jump.
    pub fn deployment(&self, local: &str) -> Result<String, Error> {
        let first = self.at(FIRST);
        let seed = |dollars: u64, symbol: &str| format!("\"{}\"", first.worth(dollars, symbol));
        let changes = [
            ("opening = \"0.25\"", format!("opening = \"{}\"", first.of("XMS"))),
            ("\"8000000XMS\"", seed(2_000_000, "XMS")),
            ("\"400000XMS\"", seed(100_000, "XMS")),
            ("\"10BTC\"", seed(600_000, "BTC")),
        ];
        changes.iter().try_fold(local.to_string(), |text, (old, new)| match text.matches(old).count() {
            1 => Ok(text.replace(old, new)),
            _ => Err(Error::internal(format!("the demo expects {old} once in the local deployment"))),
        })
    }

    /// The arguments of `tx swap sell` that move a constant-product pool to these prices, fees aside.
    pub fn arbitrage(&self, pool: &PoolResponse, symbols: [&str; 2]) -> Result<String, Error> {
        let value = |side: usize| {
            let (asset, reserve, symbol) =
                (pool.assets.get(side)?, pool.reserves.get(side)?, symbols.get(side)?);
            let tokens = Decimal256::from_atomics(*reserve, asset.decimals.into()).ok()?;
            Some((tokens * Decimal256::from(self.of(symbol)), *symbol))
        };
        let sides = value(0).zip(value(1)).ok_or_else(|| Error::internal("a pool lacks an asset"))?;
        let ((less, sold), (more, bought)) = (sides.0.min(sides.1), sides.0.max(sides.1));
        // Afterwards, each side is worth the geometric mean of the two.
        let dollars: Uint256 = ((less * more).sqrt() - less).to_uint_ceil();
        let dollars = Uint128::try_from(dollars).ok().and_then(|dollars| u64::try_from(dollars.u128()).ok());
        let dollars = dollars.ok_or_else(|| Error::internal("a pool is too large"))?;
        Ok(format!("{} {bought}", self.worth(dollars.max(1), sold)))
    }
}
