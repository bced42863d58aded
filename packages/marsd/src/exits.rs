//! The expected result of burning USDM through the exit window.

use cosmwasm_std::{Decimal, Uint128};
use mars_types::oracle::{self, PricesResponse};
use mars_types::treasury::{AssetsResponse, BasketReceipt, ExitWindowResponse, QueryMsg};
use mars_types::{Asset, AssetAmount, Bps};
use serde::Serialize;

use crate::context::names::TREASURY;
use crate::context::{Context, ask};
use crate::failure::Failure;

/// The simulated receipt, with figures from the oracle and the exit window.
#[derive(Serialize)]
pub struct ExpectedExit {
    pub receipt: BasketReceipt,
    /// uusdm.
    pub fee: Uint128,
    /// µUSD at the oracle's median prices. None if an asset has no price.
    pub worth: Option<Uint128>,
    /// uusdm that can still exit immediately afterwards.
    pub left: Uint128,
    /// Assets that are paid although they have no current price.
    pub unpriced: Vec<Asset>,
}

impl ExpectedExit {
    pub async fn query(context: &Context, receipt: BasketReceipt) -> Result<Self, Failure> {
        let chain = context.chain()?;
        let window: ExitWindowResponse = ask(context, &chain, TREASURY, &QueryMsg::ExitWindow {}).await?;
        let listed: AssetsResponse = ask(context, &chain, TREASURY, &QueryMsg::Assets {}).await?;
        let assets = receipt.paid.iter().map(|paid| paid.asset.clone().into()).collect();
        let query = oracle::QueryMsg::Prices { assets, market: None };
        let prices: PricesResponse = ask(context, &chain, "oracle", &query).await?;
        let value = |paid: &AssetAmount| {
            // Everything paid is listed by the treasury, except XMS.
            let entry = listed.assets.iter().find(|entry| entry.asset == paid.asset);
            let decimals = entry.map_or(6, |entry| entry.decimals);
            let price = prices.prices.iter().find(|price| price.asset == paid.asset)?.price?;
            let unit = Uint128::new(10).checked_pow(decimals.into()).ok()?;
            let dollars =
                Decimal::checked_from_ratio(paid.amount, unit).ok()?.checked_mul(price.median).ok()?;
            Some(dollars.atomics() / Uint128::new(1_000_000_000_000))
        };
        let unpriced = prices.prices.iter().filter(|price| price.price.is_none());
        Ok(Self {
            unpriced: unpriced.map(|price| price.asset.clone()).collect(),
            fee: receipt.usdm.mul_ceil((Uint128::from(window.fee.0), Uint128::from(Bps::ONE.0))),
            worth: receipt.paid.iter().map(value).sum(),
            left: window.left.saturating_sub(receipt.usdm),
            receipt,
        })
    }
}
