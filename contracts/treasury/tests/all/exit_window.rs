//! The exit window: at any time, USDM can be burned for its share of its backing, less a fee.

use cosmwasm_std::Uint128;
use mars_testing::Actor::{Attacker, Guardian, Keeper, Minter, Owner, Stranger, Trader};
use mars_testing::Token::{Btc, Usdc, Xms};
use mars_testing::{decimal, hop, refused, Mars, Redeem, Token, USDM_USDC, XMS_USDC};
use mars_treasury::exits::backing::Backing;
use mars_treasury::exits::exit_window;
use mars_treasury::valuation::positions::PositionTotals;
use mars_types::treasury::{AssetFloor, BasketReceipt, BasketTerms, ExecuteMsg, Params, SwitchUnchecked};
use mars_types::{Asset, AssetAmount, Bps, RefusalCode};

use super::positions::{set_exit_only, with_pools, with_surplus};
use super::{wide_classes, MILLION, ONE, THOUSAND};

/// Independent of the defaults: an exit fee of 0.5%, gold with a mint fee of 0.1%, and no limit on mints.
fn fresh() -> Mars {
    let fixed = |params: &mut Params| {
        params.exit_fee = Some(Bps(50));
        params.mint_fee.gold = Bps(10);
        params.ceiling.floor = (10 * MILLION).into();
        params.mint_limit.floor = (10 * MILLION).into();
    };
    wide_classes().params(fixed).build()
}

fn usdc_only() -> Mars {
    let mut mars = fresh();
    mars.mint(Minter, Usdc, 800 * THOUSAND).unwrap();
    mars
}

/// 700,000 USDC and 4 BTC.
fn with_btc() -> Mars {
    let mut mars = fresh();
    mars.mint(Minter, Usdc, 700 * THOUSAND).unwrap();
    mars.mint(Minter, Btc, 400_000_000).unwrap();
    mars
}

fn amounts(mars: &Mars, paid: &[(Token, u128)]) -> Vec<AssetAmount> {
    paid.iter()
        .map(|(token, amount)| AssetAmount { asset: mars.asset(*token), amount: (*amount).into() })
        .collect()
}

fn paid(receipt: &BasketReceipt, asset: &Asset) -> u128 {
    receipt.paid.iter().find(|paid| paid.asset == *asset).map_or(0, |paid| paid.amount.u128())
}

#[test]
fn vectors_of_one_asset() {
    let mut mars = usdc_only();
    let mut row = |supply: u128, held: u128, burned: u128, expected: Result<u128, (RefusalCode, u128)>| {
        assert_eq!((mars.usdm_supply(), mars.held(Usdc)), (supply, held));
        let result = mars.claim_basket(Minter, burned);
        match expected {
            Ok(usdc) => assert_eq!(result.unwrap().paid, amounts(&mars, &[(Usdc, usdc)])),
            Err((RefusalCode::TooSmall, _)) => refused(result, RefusalCode::TooSmall, burned, "more"),
            Err((code, limit)) => refused(result, code, burned, limit),
        }
    };
    let too_small = RefusalCode::TooSmall;
    row(800_000_000_000, 800_000_000_000, 1_000_000_000, Ok(995_000_000));
    row(799_000_000_000, 799_005_000_000, 333_333_333, Ok(331_666_666));
    row(798_666_666_667, 798_673_333_334, 1_001, Ok(995));
    row(798_666_665_666, 798_673_332_339, 1, Err((too_small, 0)));
    row(798_666_665_666, 798_673_332_339, 2, Ok(1));
    row(798_666_665_664, 798_673_332_338, 398_666_665_664, Ok(396_673_332_335));
    // The rest of the supply leaves in the same block.
    row(400_000_000_000, 402_000_000_003, 400_000_000_000, Ok(398_000_000_000));
    mars.assert_invariants();
}

#[test]
fn vectors_of_two_assets_and_xms() {
    let mut mars = with_btc();
    let burned = 1_000 * ONE;
    assert_eq!(mars.usdm_supply(), 939_760_000_000);
    let receipt = mars.claim_basket(Minter, burned).unwrap();
    assert_eq!(receipt.paid, amounts(&mars, &[(Usdc, 737_193_056), (Btc, 421_253)]));
    mars.move_price(Btc, "90000");
    let receipt = mars.claim_basket(Minter, burned).unwrap();
    assert_eq!(receipt.paid, amounts(&mars, &[(Usdc, 652_642_428), (Btc, 372_938)]));
    // Less than a dollar per coin, so XMS makes up the difference.
    mars.move_price(Btc, "30000");
    let receipt = mars.claim_basket(Minter, burned).unwrap();
    assert_eq!(receipt.paid, amounts(&mars, &[(Usdc, 741_252_680), (Btc, 423_572), (Xms, 496_535_973)]));
    mars.set_band(Btc, ["29800", "30000", "30200"]);
    mars.claim_basket(Minter, burned).unwrap();
    assert_eq!((mars.usdm_supply(), mars.held(Usdc)), (935_760_000_000, 697_127_655_199));
    let skip = BasketTerms { skip: vec![mars.unchecked(Btc)], ..mars.any_basket() };
    let receipt = mars.claim_basket_with(Minter, None, Some(burned), skip).unwrap();
    assert_eq!(receipt.paid, amounts(&mars, &[(Usdc, 741_260_597), (Xms, 496_498_765)]));
    mars.remove_price(Btc);
    let receipt = mars.claim_basket(Minter, burned).unwrap();
    // 995 of 934,760 shares, and no XMS without the price of BTC.
    assert_eq!(receipt.paid, amounts(&mars, &[(Usdc, 741_264_562), (Btc, 424_030)]));
    assert_eq!(mars.held(Btc), 398_358_662 - 424_030);
    mars.assert_invariants();
}

#[test]
fn vectors_with_liquidity_in_pools() {
    for (supply, held, liquidity, burned, usdc) in [
        (
            43_999_999_999_987u128,
            33_999_999_999_989u128,
            9_999_999_999_910u128,
            1_000_000_000u128,
            994_999_999,
        ),
        (43_998_999_999_987, 33_999_004_999_989, 10_000_484_962_162, 1_234_567_891, 1_228_395_051),
    ] {
        let backing = Backing {
            holdings: vec![(Asset::Native("uusdc".into()), held.into())],
            high: held.into(),
            price_margin: Uint128::zero(),
            liquidity: liquidity.into(),
            supply: supply.into(),
            position_totals: PositionTotals::default(),
            xms_price: None,
        };
        let params = Params { exit_fee: Some(Bps(50)), ..Params::default() };
        let share = exit_window::share(&params, &backing, burned.into()).unwrap();
        assert_eq!(share.of(held.into()).unwrap().u128(), usdc);
    }
}

#[test]
fn the_first_failing_check_is_reported() {
    let mut mars = usdc_only();
    let now = mars.now();
    let floor = AssetFloor { asset: mars.unchecked(Usdc), least: Uint128::MAX };
    let late = BasketTerms { min_out: vec![floor.clone()], deadline: now - 1, ..mars.any_basket() };
    let greedy = BasketTerms { deadline: now, ..late.clone() };
    let too_much = |terms| mars.simulate_basket(None, Some(800 * THOUSAND + 1), terms).result();
    refused(too_much(late), RefusalCode::DeadlinePassed, now, now - 1);
    refused(too_much(greedy.clone()), RefusalCode::ExitBudget, 800 * THOUSAND + 1, 800 * THOUSAND);
    refused(mars.claim_basket_with(Minter, None, Some(1), greedy), RefusalCode::MinOut, 0, Uint128::MAX);
    refused(mars.claim_basket(Minter, 1), RefusalCode::TooSmall, 1, "more");
    refused(mars.claim_basket(Minter, 0), RefusalCode::TooSmall, 0, "more");
}

#[test]
fn an_exit_is_limited_to_the_usdm_that_exists_and_is_backed_outside_pools() {
    let mut mars = with_pools();
    let assert_maximum = |mars: &Mars, most: u128| {
        let exit = |usdm| mars.simulate_basket(None, Some(usdm), mars.any_basket()).result();
        exit(most).unwrap();
        refused(exit(most + 1), RefusalCode::ExitBudget, most + 1, most);
    };
    mars.allocate(Keeper, USDM_USDC, 3 * THOUSAND).unwrap();
    mars.advance_fresh(1);
    let pooled: Uint128 = mars.position(USDM_USDC).fair.iter().sum();
    assert_maximum(&mars, 1_503 * THOUSAND - pooled.u128());
    mars.fund_surplus(Owner, Usdc, 100 * THOUSAND).unwrap();
    assert_maximum(&mars, 1_503 * THOUSAND);
}

#[test]
fn the_fee_and_the_maximum_can_be_queried() {
    assert_eq!(Mars::deploy().exit_window().left.u128(), 0);
    let mut mars = usdc_only();
    let window = mars.exit_window();
    assert_eq!((window.fee, window.left.u128()), (Bps(50), 800 * THOUSAND));
    assert_eq!((window.budget.capacity, window.budget.level), (window.left, window.left));
    mars.claim_basket(Minter, 100 * THOUSAND).unwrap();
    let window = mars.exit_window();
    assert_eq!((window.budget.capacity.u128(), window.left.u128()), (700 * THOUSAND, 700 * THOUSAND));
    mars.tell_treasury(Owner, &ExecuteMsg::DeclareRecovery {}).unwrap();
    let window = mars.exit_window();
    assert_eq!((window.fee, window.left.u128()), (Bps(0), 700 * THOUSAND));
}

#[test]
fn the_dao_can_set_the_fee_but_nobody_can_close_it() {
    let mut mars = usdc_only();
    mars.update_params(|params| params.exit_fee = Some(Bps(200))).unwrap();
    assert_eq!(paid(&mars.claim_basket(Minter, 1_000 * ONE).unwrap(), &mars.asset(Usdc)), 980 * ONE);
    let asset = SwitchUnchecked::Asset(mars.unchecked(Usdc));
    for switch in [
        SwitchUnchecked::Mint,
        SwitchUnchecked::Redeem,
        SwitchUnchecked::Settle,
        SwitchUnchecked::Allocate,
        asset,
    ] {
        mars.tell_treasury(Guardian, &ExecuteMsg::Pause { switch }).unwrap();
    }
    mars.claim_basket(Minter, 1_000 * ONE).unwrap();
}

#[test]
fn parameters_stored_by_0_1_0_use_the_defaults() {
    let text = cosmwasm_std::to_json_string(&Params::default()).unwrap();
    assert!(!text.contains("exit"), "{text}");
    let params: Params = cosmwasm_std::from_json(text).unwrap();
    assert_eq!(params.exit_fee(), Bps(5));
}

#[test]
fn a_queued_claim_can_exit_from_any_position() {
    let mut mars = usdc_only();
    mars.give_usdm(Minter, Trader, 50 * THOUSAND);
    mars.remove_price(Xms);
    mars.redeem_with(Minter, Redeem::of(20 * THOUSAND).or_queue()).unwrap();
    mars.redeem_with(Trader, Redeem::of(20 * THOUSAND).or_queue()).unwrap();
    let terms = mars.any_basket();
    let receipt = mars.claim_basket_with(Trader, Some(1), Some(5 * THOUSAND), terms.clone()).unwrap();
    assert_eq!(
        (receipt.remaining.unwrap().u128(), paid(&receipt, &mars.asset(Usdc))),
        (15 * THOUSAND, 4_975 * ONE)
    );
    let result = mars.claim_basket_with(Attacker, Some(1), None, terms.clone());
    refused(result, RefusalCode::Unauthorized, Attacker.addr(), "claim owner");
    mars.claim_basket_with(Trader, Some(1), None, terms).unwrap();
    assert!(mars.waiting_claim(1).is_err());
    assert_eq!(mars.redemption_queue().claimed.u128(), 20 * THOUSAND);
    mars.assert_invariants();
}

#[test]
fn xms_is_paid_up_to_the_whole_reserve() {
    // At a tenth of the BTC price, 216,000 are missing, and the reserve is worth 25,000.
    let mut mars = wide_classes().reserve(100 * THOUSAND).build();
    mars.mint(Minter, Usdc, 700 * THOUSAND).unwrap();
    mars.mint(Minter, Btc, 400_000_000).unwrap();
    mars.jump_price(Btc, "6000");
    let xms = mars.asset(Xms);
    for _ in 0..3 {
        let (reserve, supply) = (mars.solvency().reserve.u128(), mars.usdm_supply());
        let receipt = mars.claim_basket(Minter, 100 * THOUSAND).unwrap();
        assert_eq!(paid(&receipt, &xms), reserve * 99_950 * ONE / supply);
        assert_eq!(mars.solvency().reserve.u128(), reserve - paid(&receipt, &xms));
    }
    mars.assert_invariants();
}

// Attacks.

#[test]
fn nobody_gains_by_being_first() {
    // Assets worth a dollar per coin, less, and more.
    for price in ["60000", "5000", "110000"] {
        let mut mars = with_btc();
        mars.jump_price(Btc, price);
        let worth = |mars: &Mars, receipt: &BasketReceipt| {
            let sats = Uint128::new(paid(receipt, &mars.asset(Btc)));
            paid(receipt, &mars.asset(Usdc)) + sats.mul_floor(decimal(price) / Uint128::new(100)).u128()
        };
        // Everyone has the same amount and exits in turn. There is no XMS, which would hide differences.
        let mut seen = vec![];
        for who in [Attacker, Trader, Keeper, Stranger] {
            mars.give_usdm(Minter, who, 90 * THOUSAND);
        }
        for who in [Attacker, Trader, Keeper, Stranger] {
            let terms = BasketTerms { skip: vec![mars.unchecked(Xms)], ..mars.any_basket() };
            let receipt = mars.claim_basket_with(who, None, Some(90 * THOUSAND), terms).unwrap();
            seen.push(worth(&mars, &receipt));
        }
        // Except for the value of a satoshi.
        assert!(seen.windows(2).all(|pair| pair[1] + 1_200 >= pair[0]), "{price}: {seen:?}");
        mars.assert_invariants();
    }
}

/// Pools with liquidity of the treasury on both sides.
fn with_liquidity() -> Mars {
    let mut mars = with_surplus();
    for _ in 0..10 {
        mars.allocate(Keeper, USDM_USDC, 3_000 * ONE).unwrap();
        mars.allocate(Keeper, XMS_USDC, 3_000 * ONE).unwrap();
        mars.next_epoch();
    }
    mars
}

#[test]
fn moving_a_pool_in_the_previous_block_changes_nothing() {
    let mut mars = with_liquidity();
    mars.give_usdm(Minter, Attacker, 500 * THOUSAND);
    let calm = mars.snapshot();
    let (usdm, usdc, xms) = (Asset::Cw20(mars.usdm.clone()), mars.asset(Usdc), mars.asset(Xms));
    mars.advance_fresh(6);
    let fair = mars.claim_basket(Minter, 100 * THOUSAND).unwrap();
    for (offer, amount, pool, ask) in [
        (&usdm, 300 * THOUSAND, USDM_USDC, &usdc),
        (&usdc, 300 * THOUSAND, USDM_USDC, &usdm),
        (&xms, 4 * MILLION, XMS_USDC, &usdc),
        (&usdc, MILLION, XMS_USDC, &xms),
    ] {
        mars.restore(&calm);
        mars.swap(Attacker, offer, amount, &[hop(pool, ask)]).unwrap();
        mars.advance_fresh(6);
        let pushed = mars.claim_basket(Minter, 100 * THOUSAND).unwrap();
        assert_eq!(pushed.paid, fair.paid, "{offer}");
    }
}

#[test]
fn allocating_or_unwinding_immediately_before_changes_nothing() {
    let mut mars = with_liquidity();
    let usdc = mars.asset(Usdc);
    let calm = mars.snapshot();
    let fair = paid(&mars.claim_basket(Minter, 100 * THOUSAND).unwrap(), &usdc);
    mars.restore(&calm);
    for pool in [USDM_USDC, XMS_USDC] {
        mars.allocate(Attacker, pool, 3_000 * ONE).unwrap();
    }
    let allocated = paid(&mars.claim_basket(Minter, 100 * THOUSAND).unwrap(), &usdc);
    // While positions are being withdrawn, the window and its fee still apply.
    mars.restore(&calm);
    mars.tell_treasury(Owner, &ExecuteMsg::DeclareRecovery {}).unwrap();
    let begun = paid(&mars.claim_basket(Minter, 100 * THOUSAND).unwrap(), &usdc);
    mars.restore(&calm);
    mars.tell_treasury(Owner, &ExecuteMsg::DeclareRecovery {}).unwrap();
    set_exit_only(&mut mars, XMS_USDC, true).unwrap();
    mars.tell_treasury(Keeper, &ExecuteMsg::Unwind { pool: USDM_USDC }).unwrap();
    let between = paid(&mars.claim_basket(Minter, 100 * THOUSAND).unwrap(), &usdc);
    for paid in [allocated, begun, between] {
        assert!(paid.abs_diff(fair) <= ONE, "{paid} in place of {fair}");
    }
    mars.tell_treasury(Keeper, &ExecuteMsg::Unwind { pool: XMS_USDC }).unwrap();
    assert!(mars.recovery().claims_open && mars.exit_window().fee == Bps(0));
    mars.assert_invariants();
}

/// Mints with `dollars` and exits in the same block. Returns the gain at true prices, in µUSD.
fn mint_and_leave(mars: &mut Mars, token: Token, dollars: u128, true_btc: u128) -> i128 {
    let amount = if token == Btc { dollars * 100 / 60_000 } else { dollars };
    let worth = |token: Token, amount: u128| if token == Btc { amount * true_btc / 100 } else { amount };
    let minted = mars.mint(Attacker, token, amount).unwrap().usdm.u128();
    let receipt = mars.claim_basket(Attacker, minted).unwrap();
    let [usdc, btc] = [Usdc, Btc].map(|token| worth(token, paid(&receipt, &mars.asset(token))));
    let xms = paid(&receipt, &mars.asset(Xms)) / 4;
    i128::try_from(usdc + btc + xms).unwrap() - i128::try_from(worth(token, amount)).unwrap()
}

#[test]
fn minting_while_volatile_assets_are_underpriced_gains_nothing() {
    // 700,000 of USDC, and 240,000 of BTC that is really worth 2% more.
    let gain = mint_and_leave(&mut with_btc(), Usdc, 200 * THOUSAND, 61_200);
    assert!(gain < 0, "{gain}");
}

#[test]
fn minting_with_overpriced_assets_gains_less_than_selling_the_usdm() {
    for true_btc in [58_800, 57_000, 54_000] {
        let mut mars = fresh();
        mars.mint(Minter, Usdc, MILLION).unwrap();
        let dollars = 60 * THOUSAND;
        let gain = mint_and_leave(&mut mars, Btc, dollars, true_btc);
        // A pool at par would pay a dollar each.
        let by_the_pool = i128::try_from(dollars - dollars * true_btc / 60_000).unwrap();
        assert!(gain < by_the_pool, "{true_btc}: {gain} of {by_the_pool}");
    }
}
