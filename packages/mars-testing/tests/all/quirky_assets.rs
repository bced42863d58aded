//! Attack: the DAO listed a token that breaks the rules of cw20. Its behaviour is rejected, or
//! harms only its own holders.

use cosmwasm_std::{Addr, CosmosMsg, Uint128, coins};
use cw_multi_test::AppResponse;
use mars_testing::Actor::{Attacker, Guardian, Keeper, Minter, Owner};
use mars_testing::Token::Usdc;
use mars_testing::{Mars, Mint, Quirk, decimal, message, refused};
use mars_types::oracle::{self, SourceUnchecked};
use mars_types::treasury::{BasketTerms, Cw20HookMsg, ExecuteMsg, Level, SwitchUnchecked};
use mars_types::{Asset, Bps, Refusal, RefusalCode};

use super::{MILLION, ONE, THOUSAND, broken};

fn list(mars: &mut Mars, odd: &Addr, decimals: u8, price: &str) -> Result<AppResponse, Refusal> {
    let asset: mars_types::AssetUnchecked = Asset::Cw20(odd.clone()).into();
    let source = SourceUnchecked::Fixed { price: decimal(price) };
    mars.tell_oracle(Owner, &oracle::ExecuteMsg::SetSource { asset: asset.clone(), source }).unwrap();
    let register = ExecuteMsg::RegisterAsset { asset, level: Level::DeFi, decimals, cap: Uint128::MAX };
    mars.tell_treasury(Owner, &register)
}

/// The treasury holds half a million USDC and 10,000 units of a token that behaved correctly when it was
/// listed, both at $1.
fn listed() -> (Mars, Addr, Asset) {
    let mut mars = Mars::deploy();
    mars.mint(Minter, Usdc, 500 * THOUSAND).unwrap();
    let odd = mars.deploy_odd(6, MILLION);
    list(&mut mars, &odd, 6, "1").unwrap();
    let asset = Asset::Cw20(odd.clone());
    let receipt = mars.mint_with(Attacker, Mint::of(asset.clone(), 10 * THOUSAND)).unwrap();
    assert_eq!(receipt.usdm.u128(), 9_920 * ONE);
    (mars, odd, asset)
}

/// A mint without the checks of the test helpers, which query the token.
fn mint(mars: &mut Mars, asset: &Asset, amount: u128) {
    let mint = mars.mint_message(&Mint::of(asset.clone(), amount));
    mars.transact(Attacker, vec![mint]).unwrap();
}

#[test]
fn a_token_that_takes_a_fee() {
    let (mut mars, odd, asset) = listed();
    mars.set_quirk(&odd, &Quirk::TakesFee(Bps(1_000)));
    mint(&mut mars, &asset, 1_000 * ONE);
    assert_eq!(mars.usdm_of(Attacker), (9_920 + 992) * ONE);
    assert_eq!(mars.balance_of(&mars.treasury, &asset), 10_900 * ONE);
    // The invariants report this token and no other.
    let law = format!("ledger_of_{asset}_is_held");
    assert_eq!(broken(&mars.treasury_invariants()), [(law, "11000000000".into(), "10900000000".into())]);
}

#[test]
fn a_token_that_refuses_transfers_does_not_block_other_assets() {
    let (mut mars, odd, asset) = listed();
    mars.tell_treasury(Owner, &ExecuteMsg::DeclareRecovery {}).unwrap();
    mars.set_quirk(&odd, &Quirk::RefusesTransfers);
    let hook = Cw20HookMsg::ClaimBasket { basket: mars.any_basket() };
    let claim = mars.send_message(&mars.usdm.clone(), 1_000 * ONE, &hook);
    let refusal = mars.assert_unchanged(|mars| mars.transact(Minter, vec![claim])).unwrap_err();
    assert_eq!((refusal.code, refusal.message.as_str()), (RefusalCode::Chain, "the token refuses transfers"));
    // By skipping it, a claimant gets all other assets.
    let without = BasketTerms { skip: vec![asset.clone().into()], ..mars.any_basket() };
    let receipt = mars.claim_basket_with(Minter, None, Some(1_000 * ONE), without).unwrap();
    let usdc = 500 * THOUSAND * 1_000 / 510_000;
    assert_eq!((receipt.paid.len(), receipt.paid[0].amount.u128()), (1, usdc));
    // The skipped part stays for the others, who receive it once transfers work again.
    mars.set_quirk(&odd, &Quirk::None);
    let receipt = mars.claim_basket(Minter, 1_000 * ONE).unwrap();
    let whole = 510 * THOUSAND - usdc;
    assert_eq!(receipt.external_high.u128(), whole);
    let paid: Vec<u128> = receipt.paid.iter().map(|paid| paid.amount.u128()).collect();
    let share = |held: u128| held * (1_000 * ONE) / whole;
    assert_eq!(paid, [share(500 * THOUSAND - usdc), share(10 * THOUSAND)]);
    mars.assert_invariants();
}

#[test]
fn wrong_answers_change_no_figures() {
    for (quirk, unknown) in Quirk::WRONG_ANSWERS {
        let (mut mars, odd, asset) = listed();
        let figures = |mars: &Mars| (mars.solvency(), mars.epoch(), mars.assets());
        let before = figures(&mars);
        mars.set_quirk(&odd, &quirk);
        assert_eq!(figures(&mars), before, "{quirk:?}");
        // Everything still works, even minting with this token, at the decimals that it was listed with.
        mint(&mut mars, &asset, 1_000 * ONE);
        assert_eq!(mars.usdm_of(Attacker), (9_920 + 992) * ONE, "{quirk:?}");
        mars.mint(Minter, Usdc, ONE).unwrap();
        mars.next_epoch();
        mars.redeem(Minter, ONE).unwrap();
        let broken = broken(&mars.treasury_invariants());
        let names: Vec<&str> = broken.iter().map(|(name, ..)| name.as_str()).collect();
        let law = format!("ledger_of_{asset}_is_held");
        assert_eq!(names, if unknown { vec![law.as_str()] } else { vec![] }, "{quirk:?}");
    }
}

#[test]
fn tokens_with_invalid_answers_or_too_many_decimals_cannot_be_listed() {
    let mut mars = Mars::deploy();
    let odd = mars.deploy_odd(6, MILLION);
    for quirk in [Quirk::FailsQueries, Quirk::AnswersNonsense] {
        mars.set_quirk(&odd, &quirk);
        assert_eq!(list(&mut mars, &odd, 6, "1").unwrap_err().code, RefusalCode::NoAnswer, "{quirk:?}");
    }
    mars.set_quirk(&odd, &Quirk::ReportsDecimals(19));
    refused(list(&mut mars, &odd, 6, "1"), RefusalCode::InvalidInput, 6, "19 as reported by the token");
    for decimals in [19, 255] {
        mars.set_quirk(&odd, &Quirk::ReportsDecimals(decimals));
        refused(list(&mut mars, &odd, decimals, "1"), RefusalCode::InvalidInput, decimals, "0 to 18");
    }
    mars.set_quirk(&odd, &Quirk::ReportsDecimals(18));
    list(&mut mars, &odd, 18, "1").unwrap();
}

/// All balances afterwards, and the treasury's figures.
fn outcome(mars: &Mars, odd: &Addr, asset: &Asset) -> String {
    let owned = |who: &Addr| [mars.balance(who, Usdc), mars.balance_of(who, asset), mars.usdm_of(who)];
    let all = [&Attacker.addr(), odd, &mars.treasury].map(owned);
    format!("{all:?} {} {:?} {:?} {:?}", mars.usdm_supply(), mars.solvency(), mars.epoch(), mars.assets())
}

/// Asserts that a call by the token during a call of the attacker has the same result as both calls in the
/// given order.
fn assert_same_as_sequence(
    mars: &mut Mars,
    odd: &Addr,
    outer: CosmosMsg,
    inner: CosmosMsg,
    turns: [&Addr; 2],
) {
    let asset = Asset::Cw20(odd.clone());
    let start = mars.snapshot();
    for who in turns {
        let call = if who == odd { &inner } else { &outer };
        mars.transact(who, vec![call.clone()]).unwrap();
    }
    let wanted = outcome(mars, odd, &asset);
    mars.restore(&start);
    mars.set_quirk(odd, &Quirk::Reenters(inner));
    mars.transact(Attacker, vec![outer]).unwrap();
    assert_eq!(outcome(mars, odd, &asset), wanted);
    mars.assert_invariants();
}

#[test]
fn a_claim_during_a_claim_counts_after_it() {
    let (mut mars, odd, _) = listed();
    mars.give_usdm(Minter, &odd, 5_000 * ONE);
    mars.tell_treasury(Owner, &ExecuteMsg::DeclareRecovery {}).unwrap();
    let hook = Cw20HookMsg::ClaimBasket { basket: mars.any_basket() };
    let [outer, inner] = [2_000, 5_000].map(|usdm| mars.send_message(&mars.usdm, usdm * ONE, &hook));
    assert_same_as_sequence(&mut mars, &odd, outer, inner, [&Attacker.addr(), &odd]);
}

#[test]
fn a_mint_during_the_payment_of_a_mint_counts_before_it() {
    let (mut mars, odd, asset) = listed();
    mars.give(Minter, &odd, Usdc, 1_000 * ONE);
    let outer = mars.mint_message(&Mint::of(asset, 1_000 * ONE));
    let mint = ExecuteMsg::Mint { min_out: Uint128::zero(), deadline: mars.now(), recipient: None };
    let inner = message(&mars.treasury, &mint, coins(1_000 * ONE, "uusdc"));
    assert_same_as_sequence(&mut mars, &odd, outer, inner, [&odd, &Attacker.addr()]);
}

#[test]
fn a_closing_during_the_payment_of_a_mint_counts_before_it() {
    let (mut mars, odd, asset) = listed();
    mars.next_epoch();
    let outer = mars.mint_message(&Mint::of(asset, 1_000 * ONE));
    let inner = message(&mars.treasury, &ExecuteMsg::Poke {}, vec![]);
    assert_same_as_sequence(&mut mars, &odd, outer, inner, [&odd, &Attacker.addr()]);
}

#[test]
fn a_token_with_the_largest_possible_supply() {
    let each = u128::MAX / 5;
    let refusal_of = |decimals: u8, price: &str, amount: u128| {
        let mut mars = Mars::deploy();
        mars.mint(Minter, Usdc, 500 * THOUSAND).unwrap();
        let odd = mars.deploy_odd(decimals, each);
        list(&mut mars, &odd, decimals, price).unwrap();
        let mint = Mint::of(Asset::Cw20(odd), amount);
        mars.assert_unchanged(|mars| mars.mint_with(Attacker, mint)).unwrap_err()
    };
    // Its value in dollars does not fit into 128 bits.
    assert_eq!(refusal_of(0, "1", each).code, RefusalCode::Overflow);
    // 6.8 × 10^19 tokens at 10^-12 dollars each are worth $68 M, while there is room for 3% of the
    // total.
    let refusal = refusal_of(18, "0.000000000001", each);
    assert_eq!(refusal.code, RefusalCode::ClassLimit);
    assert_eq!(refusal.value, (each / 10u128.pow(24)).to_string());
    assert_eq!(refusal.limit, (500 * THOUSAND * 3 / 97).to_string());
}

#[test]
fn the_token_can_be_paused_separately() {
    let (mut mars, odd, asset) = listed();
    let switch = SwitchUnchecked::Asset(asset.clone().into());
    mars.tell_treasury(Guardian, &ExecuteMsg::Pause { switch }).unwrap();
    for quirk in [Quirk::TransfersNothing, Quirk::TakesFee(Bps(10_000)), Quirk::None] {
        mars.set_quirk(&odd, &quirk);
        let mint = mars.mint_message(&Mint::of(asset.clone(), ONE));
        let refusal = mars.assert_unchanged(|mars| mars.transact(Attacker, vec![mint])).unwrap_err();
        assert_eq!(refusal.code, RefusalCode::Paused, "{quirk:?}");
    }
    mars.mint(Keeper, Usdc, ONE).unwrap();
}
