//! The registry of assets, the five asset classes and their share limits.

use cosmwasm_std::Uint128;
use mars_testing::Actor::{Attacker, Minter, Owner};
use mars_testing::Token::{Btc, Busd, Defi, Eth, Gold, Usdc, Xms};
use mars_testing::{attribute, decimal, event, refused, Mars, Token};
use mars_treasury::state::EPOCH_STATE;
use mars_types::oracle::{self, SourceUnchecked};
use mars_types::treasury::{ExecuteMsg, Level, MAX_ASSETS};
use mars_types::{AssetUnchecked, Bps, Refusal, RefusalCode};

use super::false_rise::feeders;
use super::{wide_classes, ONE, THOUSAND};

pub fn register(
    mars: &mut Mars,
    asset: AssetUnchecked,
    level: Level,
    decimals: u8,
) -> Result<cw_multi_test::AppResponse, Refusal> {
    let msg = ExecuteMsg::RegisterAsset { asset, level, decimals, cap: Uint128::new(u128::MAX) };
    mars.tell_treasury(Owner, &msg)
}

pub fn list(mars: &mut Mars, token: Token, listed: bool) {
    let msg = ExecuteMsg::UpdateAsset { asset: mars.unchecked(token), cap: None, listed: Some(listed) };
    mars.tell_treasury(Owner, &msg).unwrap();
}

#[test]
fn assets_are_listed_in_order_of_registration() {
    let mut mars = Mars::deploy();
    let response = mars.register(Xms, 5).unwrap();
    let listed = event(&response, "mars_asset");
    assert_eq!(attribute(listed, "asset"), format!("cw20:{}", mars.xms));
    assert_eq!(attribute(listed, "level"), "5");
    assert_eq!(attribute(listed, "cap"), "5");
    let entries = mars.assets();
    let tokens = [Usdc, Busd, Btc, Gold, Eth, Defi, Xms];
    assert_eq!(entries.len(), tokens.len());
    for (entry, token) in entries.iter().zip(tokens) {
        assert_eq!(entry.asset, mars.asset(token));
        assert_eq!((entry.level, entry.decimals), (token.level(), token.decimals()));
        assert!(entry.listed && entry.held.is_zero());
    }
}

#[test]
fn an_asset_can_be_registered_only_once() {
    let mut mars = Mars::deploy();
    refused(
        register(&mut mars, AssetUnchecked::native("uusdc"), Level::DeFi, 18),
        RefusalCode::AlreadyListed,
        "native:uusdc",
        "once",
    );
    // Not even with other decimals after delisting it.
    list(&mut mars, Usdc, false);
    refused(
        register(&mut mars, AssetUnchecked::native("uusdc"), Level::Stable, 0),
        RefusalCode::AlreadyListed,
        "native:uusdc",
        "once",
    );
}

#[test]
fn invalid_assets_are_refused() {
    let mut mars = Mars::deploy();
    let usdm = AssetUnchecked::cw20(mars.usdm.to_string());
    let xms = mars.unchecked(Xms);
    let fresh = mars.deploy_cw20(Owner, "FRESH", 6, 0);
    let fresh = AssetUnchecked::cw20(fresh.to_string());
    for level in [Level::Stable, Level::Xms] {
        let refusal = register(&mut mars, usdm.clone(), level, 6).unwrap_err();
        assert_eq!(refusal.code, RefusalCode::InvalidInput, "{refusal}");
    }
    for level in Level::EXTERNAL {
        refused(
            register(&mut mars, xms.clone(), level, 6),
            RefusalCode::InvalidInput,
            level.number(),
            "5 for XMS, 1 to 4 for anything else",
        );
    }
    for other in [AssetUnchecked::native("umars"), fresh.clone()] {
        refused(
            register(&mut mars, other, Level::Xms, 6),
            RefusalCode::InvalidInput,
            5,
            "5 for XMS, 1 to 4 for anything else",
        );
    }
    refused(
        register(&mut mars, AssetUnchecked::native("umars"), Level::DeFi, 19),
        RefusalCode::InvalidInput,
        19,
        "0 to 18",
    );
    refused(
        register(&mut mars, fresh.clone(), Level::DeFi, 18),
        RefusalCode::InvalidInput,
        18,
        "6 as reported by the token",
    );
    for nonsense in ["", "x", "1uusdc", "ibc/27394FB0", "u usdc"] {
        let refusal = register(&mut mars, AssetUnchecked::native(nonsense), Level::Stable, 6).unwrap_err();
        assert_eq!(refusal.code, RefusalCode::InvalidInput, "{nonsense}: {refusal}");
    }
    // An account without code is not a token.
    let account = AssetUnchecked::cw20(Attacker.addr().into_string());
    assert!(register(&mut mars, account, Level::Stable, 6).is_err());
    register(&mut mars, fresh, Level::DeFi, 6).unwrap();
    let ibc = format!("ibc/{}", "27394FB092D2ECCD56123C74F36E4C1F926001CEADA9CA97EA622B25F41E5EB2");
    register(&mut mars, AssetUnchecked::native(ibc), Level::LayerOne, 0).unwrap();
}

#[test]
fn at_most_twenty_assets_can_be_registered() {
    let mut mars = Mars::deploy();
    for number in mars.assets().len()..MAX_ASSETS {
        register(&mut mars, AssetUnchecked::native(format!("coin{number}")), Level::DeFi, 6).unwrap();
    }
    refused(
        register(&mut mars, AssetUnchecked::native("onemore"), Level::DeFi, 6),
        RefusalCode::TooMany,
        21,
        20,
    );
    // Everything still works with twenty assets, fourteen of them without a price.
    mars.mint(Minter, Usdc, 500 * THOUSAND).unwrap();
    mars.mint(Minter, Defi, Defi.units(1)).unwrap();
    mars.assert_invariants();
}

#[test]
fn an_unknown_asset_cannot_be_updated() {
    let mut mars = Mars::deploy();
    let asset = AssetUnchecked::native("umars");
    let msg = ExecuteMsg::UpdateAsset { asset, cap: None, listed: None };
    refused(mars.tell_treasury(Owner, &msg), RefusalCode::NotFound, "native:umars", "an existing entry");
}

#[test]
fn delisted_assets_still_count() {
    let mut mars = wide_classes().build();
    mars.mint(Minter, Busd, 700 * THOUSAND).unwrap();
    mars.mint(Minter, Gold, Gold.units(100)).unwrap();
    list(&mut mars, Busd, false);
    assert_eq!(mars.solvency().external_low.u128(), 900 * THOUSAND);
    assert_eq!(mars.held(Busd), 700 * THOUSAND);
    refused(mars.mint(Minter, Busd, 1), RefusalCode::NotListed, "native:ubusd", "listed assets");
    // It counts towards the total for other classes: (200,000 + x) ÷ (900,000 + x) ≤ 30%.
    let room = 100 * THOUSAND;
    refused(mars.mint(Minter, Btc, 200_000_000), RefusalCode::ClassLimit, 120 * THOUSAND, room);
    list(&mut mars, Busd, true);
    mars.mint(Minter, Busd, 1).unwrap();
}

#[test]
fn a_class_includes_all_of_its_assets() {
    let mut mars = wide_classes().build();
    mars.mint(Minter, Usdc, 700 * THOUSAND).unwrap();
    mars.mint(Minter, Gold, Gold.units(75)).unwrap();
    // With 150,000 of gold, 150,000 are left for Bitcoin: 2.5.
    refused(
        mars.mint(Minter, Btc, 250_000_001),
        RefusalCode::ClassLimit,
        150 * THOUSAND + 600,
        150 * THOUSAND,
    );
    mars.mint(Minter, Btc, 250_000_000).unwrap();
    assert_eq!(mars.solvency().external.gold.u128(), 300 * THOUSAND);
    refused(mars.mint(Minter, Gold, Gold.units(1)), RefusalCode::ClassLimit, 2_000 * ONE, 0);
}

#[test]
fn every_class_has_its_own_maximum_share() {
    for (token, usdc, most) in [(Gold, 170, 30_000), (Eth, 186, 14_000), (Defi, 194, 6_000)] {
        let mut mars = Mars::builder().price(token, "1").build();
        mars.mint(Minter, Usdc, usdc * THOUSAND).unwrap();
        let result = mars.mint(Minter, token, token.units(most + 1));
        refused(result, RefusalCode::ClassLimit, (most + 1) * ONE, most * ONE);
        mars.mint(Minter, token, token.units(most)).unwrap();
        mars.assert_invariants();
    }
}

#[test]
fn stablecoins_can_have_a_maximum_share_too() {
    let mut mars = wide_classes().build();
    mars.mint(Minter, Usdc, 400 * THOUSAND).unwrap();
    mars.mint(Minter, Gold, Gold.units(50)).unwrap();
    mars.update_params(|params| params.class_limit.stable = Bps(8_000)).unwrap();
    refused(mars.mint(Minter, Usdc, 1), RefusalCode::ClassLimit, 1, 0);
    mars.mint(Minter, Gold, Gold.units(10)).unwrap();
    mars.mint(Minter, Usdc, 80 * THOUSAND).unwrap();
}

#[test]
fn an_empty_treasury_accepts_stablecoins_despite_their_limit() {
    let mut mars = wide_classes().params(|params| params.class_limit.stable = Bps(8_000)).build();
    mars.mint(Minter, Usdc, 99_999 * ONE).unwrap();
    // Still below the minimum, so stablecoins are accepted whatever their share.
    mars.mint(Minter, Usdc, 100 * ONE).unwrap();
    // Above it, the share applies again: 20,000 of gold are less than a fifth, 30,000 are more.
    refused(mars.mint(Minter, Usdc, ONE), RefusalCode::ClassLimit, ONE, 0);
    mars.mint(Minter, Gold, Gold.units(10)).unwrap();
    refused(mars.mint(Minter, Usdc, ONE), RefusalCode::ClassLimit, ONE, 0);
    mars.mint(Minter, Gold, Gold.units(5)).unwrap();
    // With 100,099 held, 120,000 are four fifths of the total with 30,000 of gold.
    refused(
        mars.mint(Minter, Usdc, 19_901 * ONE + 1),
        RefusalCode::ClassLimit,
        19_901 * ONE + 1,
        19_901 * ONE,
    );
    mars.mint(Minter, Usdc, 19_901 * ONE).unwrap();
}

#[test]
fn a_class_above_its_share_after_a_price_rise_is_only_closed() {
    let mut mars = wide_classes().build();
    mars.mint(Minter, Usdc, 400 * THOUSAND).unwrap();
    mars.mint(Minter, Gold, Gold.units(80)).unwrap();
    mars.jump_price(Gold, "4000");
    // 320,000 of 720,000 is 44%. Nothing is sold, and other classes stay open.
    refused(mars.mint(Minter, Btc, 1_000), RefusalCode::ClassLimit, 600_000, 0);
    assert_eq!(mars.held(Gold), Gold.units(80));
    mars.mint(Minter, Eth, Eth.units(1)).unwrap();
    mars.mint(Minter, Usdc, ONE).unwrap();
}

#[test]
fn an_asset_without_a_price_closes_only_its_own_class() {
    let mut mars = wide_classes().build();
    mars.mint(Minter, Usdc, 400 * THOUSAND).unwrap();
    mars.mint(Minter, Gold, Gold.units(20)).unwrap();
    mars.remove_price(Gold);
    for token in [Gold, Btc] {
        let refusal = mars.mint(Minter, token, token.units(1)).unwrap_err();
        assert_eq!(refusal.code, RefusalCode::NoPrice, "{refusal}");
        assert!(refusal.message.contains(mars.gold.as_str()), "{refusal}");
    }
    mars.mint(Minter, Usdc, ONE).unwrap();
    // Other classes are measured without it, which is stricter: x ÷ (400,001 + x) ≤ 25%.
    let room: u128 = 133_333_666_666;
    let refusal = mars.mint(Minter, Eth, Eth.units(44) + Eth.units(1) / 2).unwrap_err();
    assert_eq!((refusal.code, refusal.limit), (RefusalCode::ClassLimit, room.to_string()));
    mars.mint(Minter, Eth, Eth.units(44)).unwrap();
}

#[test]
fn a_negligible_amount_without_a_price_closes_nothing() {
    let mut mars = Mars::deploy();
    mars.mint(Minter, Usdc, 500 * THOUSAND).unwrap();
    let spend = |mars: &mut Mars| {
        let (asset, recipient) = (mars.unchecked(Usdc), Owner.addr().into_string());
        mars.tell_treasury(Owner, &ExecuteMsg::Spend { asset, amount: ONE.into(), recipient }).map(drop)
    };
    mars.set_band(Usdc, ["0.999", "1", "1.000000000002"]);
    let before = mars.snapshot();
    // $50 of $500,000.000001, both at the high price, is the limit of what is negligible.
    for (more, closes) in [(0, false), (1, true)] {
        mars.restore(&before);
        mars.mint(Attacker, Gold, Gold.units(50) / 2_000 + more).unwrap();
        // A second source disagrees with the feeders' $2,000.
        let sources = vec![SourceUnchecked::Fixed { price: decimal("1800") }, feeders(3)];
        let source = SourceUnchecked::Guarded { sources, bound: Bps(500) };
        mars.tell_oracle(Owner, &oracle::ExecuteMsg::SetSource { asset: mars.unchecked(Gold), source })
            .unwrap();
        mars.next_epoch();
        assert_eq!(mars.solvency().unpriced.len(), usize::from(closes));
        mars.poke(Owner).unwrap();
        let closing = EPOCH_STATE.query(&mars.app.wrap(), mars.treasury.clone()).unwrap();
        assert_eq!(closing.control.unwrap().all_priced, !closes);
        let minted = mars.mint(Minter, Btc, 1_000).err().map(|refusal| refusal.code);
        assert_eq!(minted, closes.then_some(RefusalCode::NoPrice));
        let spent = spend(&mut mars).err().map(|refusal| refusal.code);
        assert_eq!(spent, closes.then_some(RefusalCode::ControlRatio));
    }
}

#[test]
fn an_asset_without_a_price_that_is_not_held_closes_nothing() {
    let mut mars = Mars::deploy();
    mars.mint(Minter, Usdc, 400 * THOUSAND).unwrap();
    mars.remove_price(Gold);
    mars.mint(Minter, Btc, 1_000_000).unwrap();
}

#[test]
fn only_stablecoins_can_cross_the_bootstrap_floor() {
    let mut mars = Mars::builder().price(Gold, "1").build();
    mars.mint(Minter, Usdc, 99_999 * ONE).unwrap();
    refused(
        mars.mint(Minter, Gold, Gold.units(10)),
        RefusalCode::BootstrapLevelOne,
        99_999 * ONE,
        100 * THOUSAND,
    );
    // If prices fall and the total is below the minimum again, the other classes close.
    mars.mint(Minter, Usdc, ONE).unwrap();
    mars.mint(Minter, Gold, Gold.units(10)).unwrap();
    mars.set_price(Usdc, "0.999");
    refused(
        mars.mint(Minter, Gold, Gold.units(10)),
        RefusalCode::BootstrapLevelOne,
        99_910 * ONE,
        100 * THOUSAND,
    );
}

#[test]
fn the_bootstrap_floor_applies_even_without_a_maximum_share() {
    let mut mars = Mars::builder().params(|params| params.class_limit.gold = Bps::ONE).build();
    refused(mars.mint(Minter, Gold, Gold.units(1)), RefusalCode::BootstrapLevelOne, 0, 100 * THOUSAND);
}
