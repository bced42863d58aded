//! Honest mistakes on production's deployment, each of which succeeds in the node's simulation.

use mars_client::AccountId;

use crate::rehearsal::{FEEDERS, action, call, production};

#[test]
fn mistaken_messages_warn() {
    let (mars, chain) = production();
    let fix = |denom, price| {
        call(
            "oracle",
            &format!("set_source = {{ asset.native = '{denom}', source.fixed.price = '{price}' }}"),
        )
    };
    mars.assert_warns(&fix("sats", "1.12USD"), "loans to liquidate", "1, with 20");
    mars.assert_warns(&fix("uusdc", "0.9715USD"), "mint with 1 USDC", "below_stable_gate");

    let nobody = AccountId::new("mars", &[7; 32]).unwrap().to_string();
    let grant = |to: &str| action(&format!("send = {{ to = '{to}', amount = '100000000XMS' }}"));
    mars.assert_warns(&grant(&nobody), &nobody, "no such account");
    mars.assert_warns(&grant("staking"), "pays 100,000,000 XMS to staking", "it credits nobody");

    let rules = "{ max_age = '2m', deviation = '2%', memory = '10m', min_fresh = 3 }";
    let listing = [
        mars.messages_of("stage-2 BTC"),
        call(
            "oracle",
            &format!(
                "set_source = {{ asset.native = 'ubusd', source.feeders = {{ feeders = {FEEDERS}, rules = {rules} }} }}"
            ),
        ),
        call(
            "treasury",
            "register_asset = { asset.native = 'ubusd', level = 'stable', decimals = 2, cap = '10000000000' }",
        ),
    ];
    mars.assert_warns(&listing.concat(), "mint with 1 BUSD", "10,000 USDM");

    let spend = "spend = { asset.native = 'uusdc', amount = '500000USDC', recipient = '${trader}' }";
    mars.assert_warns(&call("treasury", spend), "exit of 1,000 USDM", "953.");

    let end = mars.run("status")["block_time"].as_u64().unwrap() + 7 * crate::protocol::DAY;
    let ramp = format!("ramp_amplification = {{ pool = 2, target = 200, end = {end} }}");
    mars.assert_warns(&call("swap", &ramp), "message 1", "ramp_step");

    let withdrawal = "send = { to = 'swap', amount = '3990000 MLP-1', msg.withdraw = \
        { pool = 1, min_outs = ['0', '0'], deadline = '2100-01-01T00:00Z' } }";
    mars.assert_warns(&action(withdrawal), "price of XMS", "pool_shallow");

    // The pool still gives a price, but its average depth takes half an hour to lower the supply cap.
    mars.assert_warns(&action(&withdrawal.replace("3990000", "3000000")), "mint with 1 USDC", "refused");

    let admin = action("set_admin = { contract = 'treasury', admin = 'trader' }");
    mars.assert_warns(&admin, "wasm admins", "treasury: the admin is");
    let position = "register_position = { swap = '${swap}', pool = 2, kind = 'usdm', cap = '5000000USD' }";
    mars.assert_warns(&call("treasury", position), "positions", "exits cannot reach it");
    chain.stop();
}

#[test]
fn mistaken_settings_warn_and_assumptions_are_named() {
    let (mars, chain) = production();
    let cap = "update_collateral = { asset.native = 'sats', cap = '500000', open = true }";
    mars.assert_warns(&call("fixed-income", cap), "loan against BTC of 1,000 USDM", "refused");
    let fees = "update_config.fee_collector = '${staking}'";
    mars.assert_warns(&call("swap", fees), "links between contracts", "the fee_collector of swap is staking");
    mars.assert_warns(
        &call("treasury", "update_asset = { asset.native = 'uusdc', cpa = '1' }"),
        "message 1",
        "cpa",
    );

    let feeders =
        mars.messages_of("price").replace(r#""${feeder3}""#, r#""${feeder3}", "${faucet}", "${trader}""#);
    let report = mars.assert_verdict(&feeders, "no_harm_found");
    assert_eq!(report["assumptions"][0]["subject"], format!("the feeder {}", crate::bench::TRADER));

    let gain = format!("feeders: gains [{}], loses [", crate::bench::TRADER);
    assert!(report["would_do"].to_string().contains(&gain), "{report:#}");

    // Two of the five feeders have never reported.
    let quorum = feeders.replace("trader", "staker").replace("min_fresh = 3", "min_fresh = 4");
    mars.assert_warns(&quorum, "price of XMS", "refused");

    // The feeders have not yet followed this trade.
    mars.run("tx swap sell 100000USDC XMS --max-impact 90 --from trader");
    let spend =
        call("treasury", "spend = { asset.native = 'uusdc', amount = '1000USDC', recipient = '${trader}' }");
    mars.assert_verdict(&spend, "no_harm_found");

    mars.run("dev set-balance governance 1000MARS");
    mars.run("tx treasury pause mint --from governance --impersonate");
    assert_eq!(mars.assert_verdict(&spend, "incomplete")["not_rehearsed"][0]["subject"], "mint with 1 USDC");
    chain.stop();
}

#[test]
fn broken_upgrades_warn_and_a_sound_one_does_not() {
    let (mars, chain) = production();
    let report = mars.assert_verdict(&mars.upgrade("treasury", ("", "")), "no_harm_found");
    assert_eq!(report["unreleased_codes"].as_array().unwrap().len(), 1);
    let report = mars.assert_verdict(&mars.upgrade("swap", ("", "")), "no_harm_found");
    assert_eq!(report["assumptions"][0]["subject"], r#"the new code of swap, the records "p""#);
    let report = mars.assert_verdict(&mars.upgrade("gateway", ("", "")), "incomplete");
    assert_eq!(report["not_rehearsed"][0]["subject"], "the new code of gateway");
    mars.run("tx staking unstake 1000000XMS --from deployer");
    for (contract, renamed, subject, found) in [
        ("treasury", ("held", "hold"), "exit of 1,000 USDM", "599.7 XMS"),
        ("oracle", ("changedprices", "changedpriced"), "mint with 1 USDC", "no_price"),
        ("fixed-income", ("holderthe", "holdexthe"), r#"the records "holder""#, "no longer reads"),
        ("staking", ("leaving", "leavinx"), "the message withdraw", "now refused"),
        ("governance", ("veto", "vetx"), "the message veto", "unknown variant"),
        ("governance", ("queue", "queve"), "passes a proposal", "queue"),
    ] {
        mars.assert_warns(&mars.upgrade(contract, renamed), subject, found);
    }
    chain.stop();
}
