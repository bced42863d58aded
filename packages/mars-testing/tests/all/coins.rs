//! USDM and XMS as bank coins.

use cosmwasm_std::{Addr, BankMsg, Coin, CosmosMsg, Uint128, WasmMsg, coin, coins, to_json_binary};
use cw_multi_test::{AppResponse, ContractData, Executor};
use cw_storage_plus::Map;
use mars_testing::Actor::{Attacker, Keeper, Minter, Owner, Stranger, Trader};
use mars_testing::Token::{Usdc, Xms};
use mars_testing::{Contract, Mars, Who, message, refused};
use mars_types::RefusalCode::{
    Balance, CoinSupply, CoinsOpen, InvalidInput, NoCoins, NotNewer, TokenItself, WrongFunds,
};
use mars_types::token::{
    ExecuteMsg as Msg, LpInstantiateMsg, MIN_COIN_SUPPLY, QueryMsg, UsdmInstantiateMsg, XMS_SUPPLY,
};
use mars_types::treasury::{self, Level};
use mars_types::{AssetUnchecked, Refusal, staking};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};

use crate::{MILLION, ONE, broken};

const SUPPLY: u128 = XMS_SUPPLY.u128();

fn opened() -> (Mars, Addr) {
    let mut mars = Mars::deploy();
    mars.open_coins();
    let xms = mars.xms.clone();
    (mars, xms)
}

fn tell(mars: &mut Mars, who: impl Who, msg: Msg, funds: Vec<Coin>) -> Result<AppResponse, Refusal> {
    mars.transact(who, vec![message(&mars.xms, &msg, funds)])
}

fn open(max_locked: u128) -> Msg {
    Msg::OpenCoins { max_locked: max_locked.into() }
}

fn backing(mars: &Mars) -> (u128, u128) {
    let coins = mars.coins(&mars.xms);
    (coins.outside.u128(), coins.locked.u128())
}

#[test]
fn random_calls_and_burns_never_leave_a_coin_without_a_token() {
    let config = Config { cases: 24, failure_persistence: None, ..Config::default() };
    let mut runner = TestRunner::new_with_rng(config, TestRng::deterministic_rng(RngAlgorithm::ChaCha));
    let step = (0..10u8, 0..3usize, 0..4usize, 0..3 * ONE);
    let checked = runner.run(&prop::collection::vec(step, 60), |steps| {
        let (mut mars, xms) = opened();
        let accounts = [Minter.addr(), mars.key_address(1), mars.key_address(2), xms.clone()];
        let wealth = |mars: &Mars| {
            accounts[..3].iter().map(|who| mars.xms_of(who) + mars.coins_of(who, "uxms")).sum::<u128>()
        };
        let (start, mut lost) = (wealth(&mars), 0);
        for (kind, from, to, units) in steps {
            let (recipient, amount) = (accounts[to].to_string(), Uint128::new(units));
            let funds = coins(units, "uxms");
            let call: CosmosMsg = match kind {
                0 | 1 => {
                    message(&xms, &Msg::ToCoins { amount: Some(amount), recipient: Some(recipient) }, vec![])
                }
                2 => message(&xms, &Msg::FromCoins {}, funds),
                3 => message(&xms, &Msg::Transfer { recipient, amount }, vec![]),
                4 => message(&xms, &Msg::Transfer { recipient, amount }, coins(units / 2, "uxms")),
                5 => message(&xms, &Msg::TopUp { account: recipient }, vec![]),
                6 => message(&xms, &Msg::Burn { amount }, vec![]),
                7 => message(&xms, &Msg::BurnLost {}, vec![]),
                8 => BankMsg::Send { to_address: recipient, amount: funds }.into(),
                _ => BankMsg::Burn { amount: funds }.into(),
            };
            if mars.app.execute(accounts[from].clone(), call).is_ok() {
                match (kind, to) {
                    (7, _) => lost = 0,
                    (8, 3) | (9, _) => lost += units,
                    _ => {}
                }
            }
            let (outside, locked) = backing(&mars);
            prop_assert_eq!(outside + lost, locked);
            prop_assert_eq!(wealth(&mars) + lost + (SUPPLY - mars.xms_supply()), start);
        }
        for who in &accounts[..3] {
            let held = Some(coin(mars.coins_of(who, "uxms"), "uxms")).filter(|held| !held.amount.is_zero());
            tell(&mut mars, who, Msg::FromCoins {}, Vec::from_iter(held)).unwrap();
        }
        prop_assert_eq!(backing(&mars), (0, lost));
        mars.assert_invariants();
        Ok(())
    });
    checked.unwrap();
}

#[test]
fn opening_backs_the_coins_outside_and_burns_what_was_slashed_before() {
    let mut mars = Mars::deploy();
    mars.name_coin(&mars.xms.clone(), "uxms").unwrap();
    let (unissued, before) = (coin(SUPPLY - 3 * MILLION, "uxms"), mars.xms_of(Owner));
    mars.create_coins(Stranger, coin(3 * MILLION - 200, "uxms"));
    refused(
        tell(&mut mars, Attacker, open(u128::MAX), vec![]),
        CoinSupply,
        3 * MILLION - 200,
        MIN_COIN_SUPPLY,
    );
    mars.create_coins(Owner, unissued.clone());
    refused(tell(&mut mars, Attacker, open(u128::MAX), vec![]), Balance, SUPPLY, 80 * MILLION);
    let short = tell(&mut mars, Owner, open(3 * MILLION - 1), vec![unissued.clone()]);
    refused(short, CoinSupply, 3 * MILLION, 3 * MILLION - 1);

    tell(&mut mars, Owner, open(3 * MILLION), vec![unissued]).unwrap();
    assert_eq!(backing(&mars), (3 * MILLION - 200, 3 * MILLION - 200));
    assert_eq!((mars.xms_of(Owner), mars.xms_supply()), (before - 3 * MILLION, SUPPLY - 200));
    refused(tell(&mut mars, Owner, open(0), vec![]), CoinsOpen, "uxms", "once");
    mars.assert_invariants();
}

#[test]
fn opening_takes_only_the_named_coin_and_needs_its_minimum_supply() {
    let mut mars = Mars::deploy();
    let (usdm, minimum) = (mars.usdm.clone(), MIN_COIN_SUPPLY.u128());
    let open_with = |mars: &mut Mars, coin| mars.transact(Owner, vec![message(&usdm, &open(0), vec![coin])]);
    let is_pending = |mars: &Mars| mars.app.contract_storage(&usdm).get(b"named_coin").is_some();
    mars.name_coin(&usdm, "uusdm").unwrap();
    mars.create_coins(Owner, coin(minimum - 1, "uusdm"));
    refused(open_with(&mut mars, coin(1, "uusdc")), WrongFunds, "1uusdc", "the token's own coin");
    refused(open_with(&mut mars, coin(minimum - 1, "uusdm")), CoinSupply, minimum - 1, minimum);
    assert!(is_pending(&mars));
    mars.create_coins(Owner, coin(1, "uusdm"));
    open_with(&mut mars, coin(minimum, "uusdm")).unwrap();
    assert!(mars.coins(&usdm).open && !is_pending(&mars));
}

#[test]
fn nothing_converts_until_the_coins_are_open() {
    let mut mars = Mars::deploy();
    let xms = mars.xms.clone();
    assert_eq!(tell(&mut mars, Owner, open(0), vec![]).unwrap_err().code, NoCoins);
    mars.name_coin(&xms, "uxms").unwrap();
    mars.create_coins(Owner, coin(SUPPLY, "uxms"));
    for msg in [
        Msg::ToCoins { amount: None, recipient: None },
        Msg::FromCoins {},
        Msg::TopUp { account: Owner.addr().into() },
        Msg::BurnLost {},
    ] {
        refused(tell(&mut mars, Owner, msg, vec![]), NoCoins, &xms, "a token with an enabled bank denom");
    }
    let transfer = Msg::Transfer { recipient: Trader.addr().into(), amount: ONE.into() };
    refused(tell(&mut mars, Owner, transfer, coins(1, "uxms")), WrongFunds, "1uxms", "no coins");
}

#[test]
fn the_admin_names_a_local_coin_which_is_permanent_once_open() {
    let mut mars = Mars::deploy();
    let (xms, voucher) = (mars.xms.clone(), mars_testing::IBC_USDC);
    refused(mars.name_coin(&xms, voucher), InvalidInput, voucher, "a coin of this chain");
    assert_eq!(mars.name_coin(&xms, "x").unwrap_err().code, InvalidInput);
    mars.set_stored_version(Contract::Xms, Contract::Xms.name(), "0.15.0");
    mars.name_coin(&xms, "utypo").unwrap();
    assert_eq!(mars.version(Contract::Xms).version, mars.version(Contract::Usdm).version);
    mars.open_coins();
    refused(mars.name_coin(&xms, "uother"), CoinsOpen, "uxms", "once");
    mars.name_coin(&xms, "uxms").unwrap();
    assert!(mars.coins(&xms).open);
}

#[test]
fn usdm_is_instantiated_with_a_coin_but_an_lp_token_is_not() {
    let mut mars = Mars::deploy();
    let (code, coin) = (mars.store_code(Contract::Usdm), Some("uusdm".to_string()));
    let minter = Owner.addr().into_string();
    let usdm = UsdmInstantiateMsg { minter: minter.clone(), coin: coin.clone() };
    let usdm = mars.app.instantiate_contract(code, Owner.addr(), &usdm, &[], "usdm", None).unwrap();
    assert_eq!((mars.coins(&usdm).denom, mars.coins(&usdm).open), (coin.clone(), false));
    let lp = LpInstantiateMsg { name: "Pool".into(), symbol: "LP".into(), minter };
    let lp = mars_types::token::InstantiateMsg { coin, ..lp.into() };
    let error = mars.app.instantiate_contract(code, Owner.addr(), &lp, &[], "lp", None).unwrap_err();
    assert_eq!(Refusal::find(&format!("{error:#}")).unwrap().limit, "USDM or XMS");
}

#[test]
fn attached_coins_pay_for_a_send_and_other_coins_are_refused() {
    let (mut mars, xms) = opened();
    tell(&mut mars, Keeper, Msg::ToCoins { amount: None, recipient: None }, vec![]).unwrap();
    assert_eq!((mars.xms_of(Keeper), mars.coins_of(Keeper, "uxms")), (0, 20 * MILLION));
    mars.assert_unchanged(|mars| tell(mars, Keeper, Msg::ToCoins { amount: None, recipient: None }, vec![]))
        .unwrap();
    refused(mars.pay_coins(Keeper, Trader, &xms, 1), Balance, 1, 0);
    refused(mars.pay_coins(Trader, &xms, &xms, 1), TokenItself, &xms, "another address");

    let msg = to_json_binary(&staking::Cw20HookMsg::Stake {}).unwrap();
    let stake = Msg::Send { contract: mars.staking.to_string(), amount: (3 * ONE).into(), msg };
    for (msg, funds) in [
        (stake.clone(), coins(3 * ONE, "uusdc")),
        (Msg::FromCoins {}, vec![coin(1, "uusdc"), coin(1, "uxms")]),
        (Msg::Burn { amount: Uint128::one() }, coins(1, "uxms")),
        (Msg::BurnLost {}, coins(1, "uxms")),
        (Msg::TopUp { account: Keeper.addr().into() }, coins(1, "uxms")),
        (Msg::ToCoins { amount: None, recipient: None }, coins(1, "uxms")),
    ] {
        assert_eq!(tell(&mut mars, Keeper, msg, funds).unwrap_err().code, WrongFunds);
    }
    tell(&mut mars, Keeper, stake, coins(5 * ONE, "uxms")).unwrap();
    assert_eq!((mars.staker(Keeper).stake.u128(), mars.xms_of(Keeper)), (3 * ONE, 2 * ONE));
}

#[test]
fn a_newcomer_who_was_paid_in_tokens_gets_one_coin_for_fees() {
    let (mut mars, _) = opened();
    let (usdm, newcomer) = (mars.usdm.clone(), mars.key_address(1));
    mars.mint(Minter, Usdc, 100 * ONE).unwrap();
    let top_up = message(&usdm, &Msg::TopUp { account: newcomer.to_string() }, vec![]);
    for (paid, expected) in
        [(ONE / 4, (ONE / 4, 0)), (5 * ONE, (ONE, 17 * ONE / 4)), (ONE, (ONE, 21 * ONE / 4))]
    {
        mars.give_usdm(Minter, &newcomer, paid);
        mars.transact(Attacker, vec![top_up.clone()]).unwrap();
        assert_eq!((mars.coins_of(&newcomer, "uusdm"), mars.usdm_of(&newcomer)), expected);
    }
    let spend = Msg::Transfer { recipient: Stranger.addr().into(), amount: (6 * ONE).into() };
    mars.transact(&newcomer, vec![message(&usdm, &spend, coins(3 * ONE / 4, "uusdm"))]).unwrap();
    assert_eq!(mars.usdm_of(Stranger), 6 * ONE);
}

#[test]
fn top_up_never_touches_a_contract() {
    let (mut mars, xms) = opened();
    // Some chains give contracts addresses of 20 bytes.
    let (short, data) = (mars.key_address(1), mars.app.contract_data(&xms).unwrap());
    Map::<&Addr, ContractData>::new("contracts")
        .save(&mut *mars.app.prefixed_storage_mut(b"wasm"), &short, &data)
        .unwrap();
    let not_yet_instantiated = mars.app.api().addr_make("future");
    for contract in [mars.treasury.clone(), short, not_yet_instantiated] {
        mars.give(Owner, &contract, Xms, ONE);
        mars.assert_unchanged(|mars| tell(mars, Attacker, Msg::TopUp { account: contract.into() }, vec![]))
            .unwrap();
    }
}

#[test]
fn counterfeit_coins_break_the_invariant_and_reach_only_locked_tokens() {
    let (mut mars, xms) = opened();
    mars.pay_coins(Trader, Trader, &xms, 5).unwrap();
    mars.create_coins(Attacker, coin(9, "uxms"));
    let invariants = mars.app.wrap().query_wasm_smart(&xms, &QueryMsg::Invariants {}).unwrap();
    assert_eq!(broken(&invariants), [("coins_are_backed".into(), "14".into(), "5".into())]);
    refused(tell(&mut mars, Attacker, Msg::FromCoins {}, coins(6, "uxms")), Balance, 6, 5);
    let response = mars.assert_unchanged(|mars| tell(mars, Attacker, Msg::BurnLost {}, vec![])).unwrap();
    assert!(!response.events.iter().any(|event| event.ty.starts_with("wasm-mars_")), "no burn is reported");
    tell(&mut mars, Trader, Msg::FromCoins {}, coins(5, "uxms")).unwrap();
}

#[test]
fn converting_changes_neither_the_circulating_supply_nor_user_owned_usdm() {
    let (mut mars, xms) = opened();
    let (dao, usdm) = (mars.governance.clone(), mars.usdm.clone());
    mars.mint(Minter, Usdc, 100 * ONE).unwrap();
    mars.give(Owner, &dao, Xms, 100 * MILLION);
    mars.hand_over();
    mars.pay_coins(&dao, &dao, &xms, 60 * MILLION).unwrap();
    mars.pay_coins(Trader, Trader, &xms, 10 * MILLION).unwrap();
    mars.pay_coins(Minter, Minter, &usdm, 40 * ONE).unwrap();
    mars.next_epoch();
    assert_eq!(
        (mars.epoch().circulating.u128(), mars.solvency().user_owned.u128()),
        (800 * MILLION, 100 * ONE)
    );
}

#[test]
fn the_coins_cannot_become_external_assets() {
    let (mut mars, _) = opened();
    for asset in ["uusdm", "uxms"].map(AssetUnchecked::native) {
        let register = treasury::ExecuteMsg::RegisterAsset {
            asset: asset.clone(),
            level: Level::Stable,
            decimals: 6,
            cap: ONE.into(),
        };
        refused(mars.tell_treasury(Owner, &register), InvalidInput, asset, "not a coin of USDM or XMS");
    }
}

#[test]
fn a_migration_that_sets_no_denom_needs_a_newer_version() {
    let mut mars = Mars::deploy();
    let ContractData { code_id, admin, .. } = mars.app.contract_data(&mars.xms).unwrap();
    let migrate =
        WasmMsg::Migrate { contract_addr: mars.xms.to_string(), new_code_id: code_id, msg: b"{}".into() };
    assert_eq!(mars.transact(admin.unwrap(), vec![migrate.into()]).unwrap_err().code, NotNewer);
}
