//! What a way to trade pays, before it is appraised.

use cosmwasm_std::Uint128;
use mars_types::swap::Hop;
use mars_types::treasury::{BasketReceipt, BasketTerms, MintReceipt, RedeemReceipt};
use mars_types::{Asset, AssetAmount};
use serde::Serialize;

use super::{Shortfall, Way, token};
use crate::Result;
use crate::network::Network;

/// What one route pays.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Offer {
    pub way: Way,
    pub gets: Vec<AssetAmount>,
    /// For an exit through the gateway: the rest of its basket, which stays in the treasury.
    pub forfeits: Vec<AssetAmount>,
    /// Empty in the treasury.
    pub route: Vec<Hop>,
    /// The basis points lost by moving the pools' prices, without fees. None if a pool has no price.
    pub impact: Option<i64>,
    /// For a mint that has been appraised.
    #[serde(skip)]
    pub coverage: Option<Coverage>,
    #[serde(skip)]
    pub(super) shortfall: Option<Shortfall>,
    /// Set for an exit that asks for its whole basket, and gets no XMS.
    #[serde(skip)]
    pub(super) lacks_xms: bool,
}

/// How much of USDM the treasury's assets cover, at the last reported prices.
#[derive(Debug, Clone, PartialEq)]
pub enum Coverage {
    /// In basis points.
    Known(Uint128),
    /// Lists the assets without a price. It is empty if the node did not answer.
    Unknown(Vec<Asset>),
}

impl Offer {
    /// An offer without a route or a price impact.
    pub fn new(way: Way, gets: Vec<AssetAmount>) -> Self {
        Self {
            way,
            gets,
            forfeits: vec![],
            route: vec![],
            impact: Some(0),
            coverage: None,
            shortfall: None,
            lacks_xms: false,
        }
    }

    /// What a simulated exit pays.
    pub fn exit(network: &Network, receipt: &BasketReceipt) -> Result<Self> {
        let offer = Self::new(Way::Exit, receipt.paid.clone());
        let lacks_xms = offer.amount_of(&token(network, "xms")?).is_zero();
        Ok(Self { shortfall: Shortfall::of(network, receipt)?, lacks_xms, ..offer })
    }

    /// How much it pays of an asset.
    pub fn amount_of(&self, asset: &Asset) -> Uint128 {
        self.gets.iter().find(|each| each.asset == *asset).map_or(Uint128::zero(), |each| each.amount)
    }

    /// The assets that it pays or forfeits.
    pub(super) fn assets(&self) -> impl Iterator<Item = &Asset> {
        self.gets.iter().chain(&self.forfeits).map(|each| &each.asset)
    }
}

/// Both sides of a simulated trade, for [`appraise`](super::appraise).
#[derive(Debug, Clone, PartialEq)]
#[non_exhaustive]
pub struct Deal {
    pub pays: AssetAmount,
    pub offer: Offer,
}

impl Deal {
    pub fn mint(network: &Network, receipt: &MintReceipt) -> Result<Self> {
        let pays = AssetAmount { asset: receipt.asset.clone(), amount: receipt.amount };
        Ok(Self { pays, offer: Offer::new(Way::Mint, vec![usdm(network, receipt.usdm)?]) })
    }

    /// The part that is paid now. If all of it is queued: the claim at today's price, if there is one.
    pub fn redemption(network: &Network, receipt: &RedeemReceipt) -> Result<Self> {
        let (burned, xms) = if receipt.usdm.is_zero() {
            (receipt.queued, receipt.price.and_then(|price| receipt.queued.checked_div_floor(price).ok()))
        } else {
            (receipt.usdm, Some(receipt.xms))
        };
        let asset = token(network, "xms")?;
        let gets = xms.map(|amount| AssetAmount { asset, amount }).into_iter().collect();
        Ok(Self { pays: usdm(network, burned)?, offer: Offer::new(Way::Redeem, gets) })
    }

    pub fn exit(network: &Network, terms: &BasketTerms, receipt: &BasketReceipt) -> Result<Self> {
        let mut offer = Offer::exit(network, receipt)?;
        offer.lacks_xms &= terms.skip.is_empty();
        Ok(Self { pays: usdm(network, receipt.usdm)?, offer })
    }
}

fn usdm(network: &Network, amount: Uint128) -> Result<AssetAmount> {
    Ok(AssetAmount { asset: token(network, "usdm")?, amount })
}
