//! The oracle.

use mars_types::AssetUnchecked;
use mars_types::oracle::{
    FeedsResponse, InspectResponse, MarketResponse, PriceResponse, PricesResponse, QueryMsg, SourcesResponse,
};

use crate::network::names::ORACLE;

contract! {
    /// The oracle.
    Oracle = oracle(ORACLE);

    Price => fn price(asset: AssetUnchecked) -> PriceResponse;
    Prices => fn prices(assets: Vec<AssetUnchecked>, market: Option<AssetUnchecked>) -> PricesResponse;
    Inspect => fn inspect(asset: AssetUnchecked) -> InspectResponse;
    Market => fn market(asset: AssetUnchecked) -> MarketResponse;
    Sources => fn sources(start_after: Option<AssetUnchecked>, limit: Option<u32>) -> SourcesResponse;
    Feeds => fn feeds(asset: AssetUnchecked) -> FeedsResponse;
}
