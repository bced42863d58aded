//! The section `[peg]` of the keeper file, checked against the network's assets.

use cosmwasm_std::Addr;
use mars_client::network::amount::{Amount, find_asset};
use mars_client::network::{self, Network};
use mars_client::{Error, Result};
use mars_types::Asset;

use crate::config::PegConfig;
use crate::shared::usdm;
use crate::tick::asset_of;

#[derive(Clone, Debug, PartialEq)]
pub struct Token {
    pub asset: Asset,
    pub decimals: u8,
}

#[derive(Debug)]
pub struct Limits {
    pub usdm: Asset,
    /// The stablecoin that the keeper pays with.
    pub coin: Token,
    /// uusdm per trade.
    pub min_trade: u128,
    pub max_trade: u128,
    /// Minimum profit, bp.
    pub margin: u128,
    /// Other assets that count as payment, each until the keeper holds so many units.
    pub accepted: Vec<(Token, u128)>,
}

impl Token {
    fn new(asset: &network::Asset) -> Self {
        Self { asset: asset_of(asset), decimals: u8::try_from(asset.decimals()).unwrap_or(u8::MAX) }
    }
}

impl Limits {
    pub fn new(config: &PegConfig, network: &Network) -> Result<Self> {
        let wrong = |text: String| Err(Error::Config(format!("keeper file: {text}")));
        let own = Asset::Cw20(Addr::unchecked(&network.contract("usdm")?.address));
        let coin = Token::new(find_asset(&config.coin, &network.assets)?);
        if coin.asset == own {
            return wrong("peg.coin is USDM, expected the other stablecoin of its pool, like USDC".into());
        }
        let min_trade = usdm("peg.min_trade", &config.min_trade, network)?.u128();
        let max_trade = usdm("peg.max_trade", &config.max_trade, network)?.u128();
        if min_trade == 0 || min_trade > max_trade {
            let PegConfig { min_trade, max_trade, .. } = config;
            return wrong(format!("peg.min_trade is {min_trade}, expected above 0 and at most {max_trade}"));
        }
        if !(1..=10_000).contains(&config.margin_bp) {
            return wrong(format!("peg.margin_bp is {}, expected 1 to 10000", config.margin_bp));
        }
        let mut accepted: Vec<(Token, u128)> = vec![];
        for text in &config.accept {
            let amount = Amount::parse(text, &network.assets)?;
            let token = Token::new(&amount.asset);
            // It would count twice.
            if token == coin || accepted.iter().any(|(known, _)| *known == token) {
                return wrong(format!("peg.accept has {text}, but peg.coin or peg.accept already names it"));
            }
            accepted.push((token, amount.value.u128()));
        }
        Ok(Self { usdm: own, coin, min_trade, max_trade, margin: config.margin_bp.into(), accepted })
    }
}
