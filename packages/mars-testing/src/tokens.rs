use mars_types::treasury::Level;

/// Tokens used in tests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Token {
    /// `uusdc`, a native stablecoin with 6 decimals.
    Usdc,
    /// `ubusd`, another native stablecoin with 6 decimals.
    Busd,
    /// `sats`, native Bitcoin with 8 decimals: class 2.
    Btc,
    /// A cw20 token with 18 decimals: class 2.
    Gold,
    /// `aeth`, a native layer-1 coin with 18 decimals: class 3.
    Eth,
    /// `udefi`, a native token with 6 decimals: class 4.
    Defi,
    /// Class 5. Has a price, but is not registered as an asset by default.
    Xms,
}

impl Token {
    /// Registered as assets by default, in this order.
    pub const COLLATERAL: [Self; 6] = [Self::Usdc, Self::Busd, Self::Btc, Self::Gold, Self::Eth, Self::Defi];
    /// Tokens with a price by default.
    pub const ALL: [Self; 7] =
        [Self::Usdc, Self::Busd, Self::Btc, Self::Gold, Self::Eth, Self::Defi, Self::Xms];

    /// None for a cw20 token.
    pub fn denom(self) -> Option<&'static str> {
        match self {
            Self::Usdc => Some("uusdc"),
            Self::Busd => Some("ubusd"),
            Self::Btc => Some("sats"),
            Self::Eth => Some("aeth"),
            Self::Defi => Some("udefi"),
            Self::Gold | Self::Xms => None,
        }
    }

    pub fn decimals(self) -> u8 {
        match self {
            Self::Usdc | Self::Busd | Self::Defi | Self::Xms => 6,
            Self::Btc => 8,
            Self::Gold | Self::Eth => 18,
        }
    }

    pub fn level(self) -> Level {
        match self {
            Self::Usdc | Self::Busd => Level::Stable,
            Self::Btc | Self::Gold => Level::Gold,
            Self::Eth => Level::LayerOne,
            Self::Defi => Level::DeFi,
            Self::Xms => Level::Xms,
        }
    }

    /// Initial price of a whole token.
    pub fn initial_price(self) -> &'static str {
        match self {
            Self::Usdc | Self::Busd => "1",
            Self::Btc => "60000",
            Self::Gold => "2000",
            Self::Eth => "3000",
            Self::Defi => "5",
            Self::Xms => "0.25",
        }
    }

    /// `whole` tokens in base units.
    pub fn units(self, whole: u128) -> u128 {
        whole * 10u128.pow(u32::from(self.decimals()))
    }
}
