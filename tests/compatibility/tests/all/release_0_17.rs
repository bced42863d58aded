//! What release 0.17.0 offers beyond 0.16.0: `mars_client::trade`.

use std::fmt::{Debug, Display};

use cosmrs::Any;
use cosmwasm_std::{Decimal, Uint128};
use mars_client::Error;
use mars_client::amount::Amount;
use mars_client::chain::Chain;
use mars_client::network::{self, Network};
use mars_client::route::Goal;
use mars_client::trade::{
    Comparison, Declined, MAX_LOSS, Offer, Order, Prices, Quote, Shortfall, SwapQuote, Unavailable, Way,
    compare, floors, provide_impact, quote_swap, rank, trade, trusted, withdraw_impact,
};
use mars_types::swap::{Hop, PoolResponse, SwapReceipt};
use mars_types::treasury::{AssetFloor, BasketReceipt};
use mars_types::{Asset, AssetAmount, AssetUnchecked, Refusal, Simulation};
use serde::Serialize;

constants! {
    MAX_LOSS: i64;
}

constructs_variants! {
    Way { Mint, Exit, Redeem, Swap }
}

matches_variants! {
    Declined { PoorPrice { loss: i64, max_loss: i64 }, Refused(Box<Refusal>), NoWay }
}

reads! {
    Comparison { quotes: Vec<Quote>, unavailable: Vec<Unavailable> }
    Offer { way: Way, gets: Vec<AssetAmount>, route: Vec<Hop>, impact: Option<i64> }
    Order { network: &Network, sender: String, deadline: u64, recipient: Option<String>, miner: Option<String> }
    Quote { pays: AssetAmount, offer: Offer, pays_value: Option<Uint128>, gets_value: Option<Uint128>,
        unpriced: Vec<Asset>, stale: Vec<Asset>, distance: Option<i64>, at_risk: i64, other_assets: bool,
        lead: Option<Uint128> }
    SwapQuote { simulation: Simulation<SwapReceipt>, price_impact: Option<Decimal>, route: Vec<Hop> }
    Unavailable { way: Way, refusal: Option<Refusal> }
}

implements! {
    [Debug + Clone] Order, Prices, Shortfall;
    [Debug + Clone + Serialize] Comparison, Offer, Quote, SwapQuote, Unavailable, Way;
    [PartialEq] Offer, Quote, Shortfall;
    [Copy + Eq + Display] Way;
    [Default] Prices;
    [std::error::Error] Declined;
}

calls! {
    trade(&Chain, &Network, &Amount, &network::Asset).await -> Result<Comparison, Error>;
    compare(&Chain, &Network, &AssetAmount, &Asset, Option<&SwapQuote>).await -> Result<Comparison, Error>;
    quote_swap(&Chain, &Network, &AssetUnchecked, &AssetUnchecked, Goal).await -> Result<Option<SwapQuote>, Error>;
    floors(&[AssetAmount], Option<&Shortfall>, Decimal) -> Vec<AssetFloor>;
    provide_impact(&PoolResponse, &[Uint128], Uint128) -> Option<Decimal>;
    withdraw_impact(&PoolResponse, Uint128, &[Uint128]) -> Option<Decimal>;
    rank(&Prices, &AssetAmount, &Asset, Vec<Offer>) -> Vec<Quote>;
    trusted(AssetUnchecked) -> Asset;
    Comparison::best(&Comparison) -> Result<&Quote, Declined>;
    Comparison::choose(&Comparison, Option<Way>, i64) -> Result<&Quote, Declined>;
    Offer::new(Way, Vec<AssetAmount>) -> Offer;
    Order::new(&Network, &str, u64) -> Order;
    Order::execute(Order, &Quote, Decimal) -> Result<Any, Error>;
    Order::mint(Order, &AssetUnchecked, Uint128, Uint128) -> Result<Any, Error>;
    Order::redeem(Order, Uint128, Uint128, bool) -> Result<Any, Error>;
    Order::exit(Order, Uint128, Vec<AssetFloor>, Vec<AssetUnchecked>) -> Result<Any, Error>;
    Order::sell(Order, &AssetUnchecked, Uint128, Vec<Hop>, Uint128) -> Result<Any, Error>;
    Order::buy(Order, &AssetUnchecked, Uint128, Vec<Hop>, Uint128) -> Result<Any, Error>;
    Prices::query(&Chain, &Network, &[Asset]).await -> Result<Prices, Error>;
    Prices::insert(&mut Prices, Asset, u8, Decimal);
    Prices::value(&Prices, &AssetAmount) -> Option<Uint128>;
    Quote::loss(&Quote) -> i64;
    Quote::floors(&Quote, Decimal) -> Vec<AssetFloor>;
    Shortfall::of(&Network, &BasketReceipt) -> Result<Option<Shortfall>, Error>;
}
