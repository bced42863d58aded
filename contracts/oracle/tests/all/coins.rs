//! The bank coins of USDM and XMS have the prices of their tokens.

use mars_testing::Actor::Owner;
use mars_testing::{decimal, Mars, USDM_USDC};
use mars_types::oracle::{
    ExecuteMsg, FeedsResponse, InspectResponse, MarketResponse, PoolRules, PriceResponse, PricesResponse,
    QueryMsg, SourceUnchecked,
};
use mars_types::{Asset, AssetUnchecked, RefusalCode};

fn price(mars: &Mars, asset: &AssetUnchecked) -> PriceResponse {
    mars.ask_oracle(&QueryMsg::Price { asset: asset.clone() })
}

/// Also returns each coin with its token.
fn with_coins() -> (Mars, [(AssetUnchecked, AssetUnchecked); 2]) {
    let mut mars = Mars::deploy();
    mars.open_pools();
    mars.open_coins();
    let pairs = [("uusdm", &mars.usdm), ("uxms", &mars.xms)]
        .map(|(denom, token)| (AssetUnchecked::native(denom), AssetUnchecked::cw20(token.as_str())));
    let (swap, pools, rules) = (mars.swap.to_string(), vec![USDM_USDC], PoolRules::default());
    let source = SourceUnchecked::Twap { swap, pools, rules };
    mars.tell_oracle(Owner, &ExecuteMsg::SetSource { asset: pairs[0].1.clone(), source }).unwrap();
    mars.advance_fresh(3_600);
    mars.advance_fresh(5);
    (mars, pairs)
}

/// The responses to all queries about one asset, apart from the asset that they repeat.
fn answers(
    mars: &Mars,
    asset: &AssetUnchecked,
) -> (PriceResponse, InspectResponse, MarketResponse, FeedsResponse) {
    let single = price(mars, asset);
    assert_eq!(AssetUnchecked::from(single.asset.clone()), *asset);
    let several: PricesResponse =
        mars.ask_oracle(&QueryMsg::Prices { assets: vec![asset.clone()], market: None });
    assert_eq!(several.prices, std::slice::from_ref(&single));
    let any = || Asset::Native("any".into());
    (
        PriceResponse { asset: any(), ..single },
        InspectResponse { asset: any(), ..mars.ask_oracle(&QueryMsg::Inspect { asset: asset.clone() }) },
        MarketResponse { asset: any(), ..mars.ask_oracle(&QueryMsg::Market { asset: asset.clone() }) },
        mars.ask_oracle(&QueryMsg::Feeds { asset: asset.clone() }),
    )
}

#[test]
fn a_coin_gets_the_answers_of_its_token_also_during_a_pause() {
    let (mut mars, pairs) = with_coins();
    for (coin, token) in pairs {
        assert_eq!(price(&mars, &coin).refusal, None, "{coin}");
        assert_eq!(answers(&mars, &coin), answers(&mars, &token));
        mars.tell_oracle(Owner, &ExecuteMsg::Pause { asset: token.clone() }).unwrap();
        assert_eq!(price(&mars, &coin).refusal.unwrap().code, RefusalCode::Paused);
        assert_eq!(answers(&mars, &coin), answers(&mars, &token));
    }
}

/// On a host chain, `uxms` may be somebody else's.
#[test]
fn a_denom_that_no_token_has_opened_has_no_price() {
    let (without_coins, (mars, _)) = (Mars::deploy(), with_coins());
    for (mars, denom) in [(&without_coins, "uusdm"), (&without_coins, "uxms"), (&mars, "uother")] {
        let refusal = price(mars, &AssetUnchecked::native(denom)).refusal.unwrap();
        assert_eq!((refusal.code, refusal.value), (RefusalCode::NotListed, format!("native:{denom}")));
    }
}

#[test]
fn a_source_that_the_owner_has_set_for_a_coin_stays_in_force() {
    let (mut mars, [_, (coin, _)]) = with_coins();
    let source = SourceUnchecked::Fixed { price: decimal("7") };
    mars.tell_oracle(Owner, &ExecuteMsg::SetSource { asset: coin.clone(), source }).unwrap();
    assert_eq!(price(&mars, &coin).price.unwrap().median, decimal("7"));
}
