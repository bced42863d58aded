//! Commands send the message that they are named for. tests/e2e covers those that query the contract first.

use serde_json::{Value, json};

use crate::bench::{Home, TRADER, text};
use crate::start::Running;

/// How a message can be sent.
enum By {
    /// By this command. `--dry-run` shows the message.
    Command(&'static str),
    /// The same, on a network whose coins are open.
    WithCoins(&'static str),
    /// By a proposal of the MarsDAO, with this template of `marsd tx gov template`.
    Proposal(&'static str),
}

use By::{Command, Proposal, WithCoins};

/// By contract and message.
const COMMANDS: &[(&str, &str, By)] = &[
    ("token", "transfer", Command("tx token send trader 1USDM")),
    ("token", "send", Command(r#"tx token send treasury 1USDM --msg {"mint":{}}"#)),
    ("token", "burn", Command("tx token burn 1USDM")),
    ("token", "increase_allowance", Command("tx token increase-allowance trader 1USDM --expires 1d")),
    ("token", "decrease_allowance", Command("tx token decrease-allowance trader 1USDM")),
    ("token", "transfer_from", Command("tx token send trader 1USDM --owner deployer")),
    ("token", "send_from", Command(r#"tx token send treasury 1USDM --owner deployer --msg {"mint":{}}"#)),
    ("token", "burn_from", Command("tx token burn 1USDM --owner deployer")),
    ("token", "to_coins", WithCoins("tx token to-coins USDM")),
    ("token", "from_coins", WithCoins("tx token from-coins 1USDM")),
    ("token", "top_up", WithCoins("tx token top-up trader")),
    ("token", "burn_lost", WithCoins("tx token burn-lost USDM")),
    ("gateway", "sweep", Command("tx gateway sweep USDC trader")),
    ("gateway", "update_ownership: transfer_ownership", Command("tx gateway transfer-ownership trader")),
    ("gateway", "update_ownership: accept_ownership", Command("tx gateway accept-ownership")),
    ("delegator", "decide", Command("tx delegator decide bond 1 yes")),
    ("delegator", "vote", Command("tx delegator vote bond 1")),
    ("delegator", "propose", Proposal("delegator-propose")),
    ("delegator", "propose_chain", Proposal("bond-propose")),
    ("delegator", "claim", Command("tx delegator claim bond")),
    ("delegator", "give_back", Command("tx delegator give-back bond USDC")),
    (
        "delegator",
        "update_ownership: transfer_ownership",
        Command("tx delegator transfer-ownership bond trader"),
    ),
    ("delegator", "update_ownership: accept_ownership", Command("tx delegator accept-ownership bond")),
    ("treasury", "receive: fund_reserve", Command("tx treasury fund-reserve 1XMS")),
    ("treasury", "fund_surplus", Command("tx treasury fund-surplus 1USDC")),
    ("treasury", "receive: fund_surplus", Command("tx treasury fund-surplus 1XMS")),
    ("treasury", "poke", Command("tx treasury poke")),
    ("treasury", "record_non_circulating", Command("tx treasury record-non-circulating staking")),
    (
        "treasury",
        "register_asset",
        Command("tx treasury register-asset USDC --level stable --decimals 6 --cap 5"),
    ),
    ("treasury", "update_asset", Command("tx treasury update-asset USDC --listed false")),
    ("treasury", "update_non_circulating", Command("tx treasury update-non-circulating --add staking")),
    ("treasury", "set_genesis", Command("tx treasury set-genesis genesis")),
    ("treasury", "withdraw_reserve", Command("tx treasury withdraw-reserve 1XMS trader")),
    ("treasury", "register_position", Command("tx treasury register-position 1 --kind xms --cap 5")),
    ("treasury", "update_position", Command("tx treasury update-position 1 --exit-only true")),
    ("treasury", "unregister_position", Command("tx treasury unregister-position 1")),
    ("treasury", "spend", Command("tx treasury spend 1USDC trader")),
    ("treasury", "vote_chain", Command("tx treasury vote-chain 1 yes")),
    ("treasury", "call_dao", Command("tx treasury call-dao governance {}")),
    ("treasury", "declare_recovery", Command("tx treasury declare-recovery")),
    ("treasury", "end_recovery", Command("tx treasury end-recovery")),
    ("treasury", "update_params", Command("tx treasury update-params PARAMS")),
    ("treasury", "set_reserve_limits", Proposal("reserve-limits")),
    ("treasury", "lower_limits", Command("tx treasury lower-limits --mint-rate 5")),
    ("treasury", "pause", Command("tx treasury pause mint")),
    ("treasury", "confirm_pause", Command("tx treasury confirm-pause mint")),
    ("treasury", "unpause", Command("tx treasury unpause mint")),
    ("treasury", "set_guardian", Command("tx treasury set-guardian trader --sunset 1d")),
    (
        "treasury",
        "update_ownership: transfer_ownership",
        Command("tx treasury transfer-ownership governance"),
    ),
    ("treasury", "update_ownership: accept_ownership", Command("tx treasury accept-ownership")),
    ("swap", "create_pool", Command("tx swap create-pool USDM USDC")),
    ("swap", "collect_fees", Command("tx swap collect-fees 1 2")),
    ("swap", "update_config", Command("tx swap set-fee-collector collector")),
    ("swap", "update_config", Command("tx swap set-lp-code 5")),
    (
        "swap",
        "update_params",
        Command("tx swap update-params --product-fee 30,5 --stable-fee 4,2 --share-limit 9500"),
    ),
    ("swap", "set_creation_fee", Command("tx swap set-creation-fee 1USDC")),
    ("swap", "register_native", Command("tx swap register-native uusdc --decimals 6")),
    ("swap", "set_fee", Command("tx swap set-fee 1 --total 30 --protocol 5")),
    ("swap", "set_share_limits", Command("tx swap set-share-limits 1 5000 5000")),
    ("swap", "ramp_amplification", Command("tx swap ramp 1 200")),
    ("swap", "stop_ramp", Command("tx swap stop-ramp 1")),
    ("swap", "set_mined", Command("tx swap set-mined 1 USDC")),
    ("swap", "set_farm", Command("tx swap set-farm incentives")),
    ("swap", "reserve_pool", Command("tx swap reserve-pool 1 treasury")),
    ("swap", "set_pauser", Command("tx swap set-pauser trader")),
    ("swap", "pause", Command("tx swap pause swap:1")),
    ("swap", "confirm_pause", Command("tx swap confirm-pause swap:1")),
    ("swap", "unpause", Command("tx swap unpause provide:1")),
    ("swap", "set_guardian", Command("tx swap set-guardian --none")),
    ("swap", "update_ownership: transfer_ownership", Command("tx swap transfer-ownership trader")),
    ("swap", "update_ownership: accept_ownership", Command("tx swap accept-ownership")),
    ("staking", "receive: stake", Command("tx staking stake 1XMS")),
    ("staking", "receive: buy_back", Command("tx staking buy-back 1XMS")),
    ("staking", "receive: fund_emission", Command("tx staking fund-emission 1XMS")),
    ("staking", "unstake", Command("tx staking unstake 1XMS")),
    ("staking", "rebond", Command("tx staking rebond 1XMS")),
    ("staking", "withdraw", Command("tx staking withdraw")),
    ("staking", "delegate", Command("tx staking delegate trader")),
    ("staking", "plan_emission", Command("tx staking plan-emission 1XMS 180d")),
    ("staking", "plan_emission", Command("tx staking plan-emission --none")),
    ("staking", "set_collector", Command("tx staking set-collector collector")),
    ("staking", "set_membership", Command("tx staking set-membership membership")),
    ("staking", "update_params", Command("tx staking update-params --unbonding 7d --buy-back-window 1d")),
    ("staking", "pause", Command("tx staking pause")),
    ("staking", "confirm_pause", Command("tx staking confirm-pause")),
    ("staking", "unpause", Command("tx staking unpause")),
    ("staking", "set_guardian", Command("tx staking set-guardian --none")),
    ("staking", "update_ownership: transfer_ownership", Command("tx staking transfer-ownership trader")),
    ("staking", "update_ownership: accept_ownership", Command("tx staking accept-ownership")),
    ("collector", "set_route", Command("tx collector set-route USDC 1:XMS")),
    (
        "collector",
        "update_params",
        Command("tx collector update-params --interval 20h --slice 100 --slippage 100 --burn 0 --retain 0"),
    ),
    ("collector", "withdraw", Command("tx collector withdraw 1USDC trader")),
    ("collector", "pause", Command("tx collector pause convert")),
    ("collector", "confirm_pause", Command("tx collector confirm-pause convert")),
    ("collector", "unpause", Command("tx collector unpause distribute")),
    ("collector", "set_guardian", Command("tx collector set-guardian --none")),
    ("collector", "update_ownership: transfer_ownership", Command("tx collector transfer-ownership trader")),
    ("collector", "update_ownership: accept_ownership", Command("tx collector accept-ownership")),
    ("governance", "veto", Command("tx gov veto 1 --reason why")),
    ("governance", "cancel", Command("tx gov cancel 1")),
    ("governance", "accept_ownership", Command("tx gov accept-ownership treasury")),
    ("governance", "patch_params", Proposal("dao")),
    ("governance", "update_sources", Proposal("votes")),
    ("governance", "update_contracts", Proposal("contracts")),
    ("governance", "set_guardian", Proposal("guardian")),
    ("oracle", "feed", Command("tx oracle feed USDC=1")),
    ("oracle", "set_source", Command("tx oracle set-source USDC --fixed 1")),
    ("oracle", "remove_source", Command("tx oracle remove-source USDC")),
    ("oracle", "pause", Command("tx oracle pause USDC")),
    ("oracle", "confirm_pause", Command("tx oracle confirm-pause USDC")),
    ("oracle", "unpause", Command("tx oracle unpause USDC")),
    ("oracle", "set_guardian", Command("tx oracle set-guardian --none")),
    ("oracle", "update_ownership: transfer_ownership", Command("tx oracle transfer-ownership trader")),
    ("oracle", "update_ownership: accept_ownership", Command("tx oracle accept-ownership")),
    ("vesting", "receive: open", Command("tx vesting open team 1XMS --over 1080d --step 30d --at-launch")),
    ("vesting", "receive: fund", Command("tx vesting fund team 1XMS")),
    ("vesting", "assign", Command("tx vesting assign team trader=1XMS deployer=2XMS")),
    ("vesting", "recover", Command("tx vesting recover team 1XMS")),
    ("vesting", "recover_from", Command("tx vesting recover team 1XMS --grantor trader")),
    ("vesting", "begin", Command("tx vesting begin")),
    ("vesting", "delegate", Command("tx vesting delegate --back")),
    ("vesting", "offer", Command("tx vesting offer trader")),
    ("vesting", "accept", Command("tx vesting accept trader")),
    ("vesting", "set_grantors", Command("tx vesting set-grantors --add sale=plans --remove trader")),
    ("vesting", "update_ownership: transfer_ownership", Command("tx vesting transfer-ownership trader")),
    ("vesting", "update_ownership: accept_ownership", Command("tx vesting accept-ownership")),
    ("airdrop", "receive: open", Command("tx airdrop open LIST --end 30d --over 180d")),
    ("airdrop", "sweep", Command("tx airdrop sweep june")),
    ("airdrop", "cancel", Command("tx airdrop cancel june")),
    ("airdrop", "receive: fund", Command("tx airdrop fund june 1XMS")),
    ("airdrop", "pause", Command("tx airdrop pause june")),
    ("airdrop", "confirm_pause", Command("tx airdrop confirm-pause june")),
    ("airdrop", "unpause", Command("tx airdrop unpause june")),
    ("airdrop", "set_guardian", Command("tx airdrop set-guardian --none")),
    ("airdrop", "update_ownership: transfer_ownership", Command("tx airdrop transfer-ownership trader")),
    ("airdrop", "update_ownership: accept_ownership", Command("tx airdrop accept-ownership")),
    ("incentives", "receive: fund", Command("tx incentives fund mining 1XMS")),
    ("incentives", "recover", Command("tx incentives recover mining 1XMS")),
    ("incentives", "set_membership", Command("tx incentives set-membership --none")),
    ("incentives", "set_pools", Command("tx incentives set-pools 1:50:9000LP 2:50:9000LP")),
    (
        "incentives",
        "update_params",
        Command("tx incentives update-params --rate 28800XMS --pot 5000XMS --trade-share 5000"),
    ),
    ("incentives", "pause", Command("tx incentives pause deposit")),
    ("incentives", "confirm_pause", Command("tx incentives confirm-pause trades")),
    ("incentives", "unpause", Command("tx incentives unpause trades")),
    ("incentives", "set_guardian", Command("tx incentives set-guardian --none")),
    (
        "incentives",
        "update_ownership: transfer_ownership",
        Command("tx incentives transfer-ownership trader"),
    ),
    ("incentives", "update_ownership: accept_ownership", Command("tx incentives accept-ownership")),
    ("bridge", "claim", Command("tx bridge claim USDM --owner trader")),
    ("bridge", "set_lane", Command("tx bridge set-lane channel-0 USDM --out 5USDM --back 10000USDM")),
    ("bridge", "pause", Command("tx bridge pause out:channel-0")),
    ("bridge", "confirm_pause", Command("tx bridge confirm-pause home:channel-0")),
    ("bridge", "unpause", Command("tx bridge unpause home:channel-0")),
    ("bridge", "set_guardian", Command("tx bridge set-guardian --none")),
    ("bridge", "update_ownership: transfer_ownership", Command("tx bridge transfer-ownership trader")),
    ("bridge", "update_ownership: accept_ownership", Command("tx bridge accept-ownership")),
    ("hyperlane", "pause", Command("tx hyperlane pause out:1")),
    ("hyperlane", "confirm_pause", Command("tx hyperlane confirm-pause home:1")),
    ("hyperlane", "unpause", Command("tx hyperlane unpause home:1")),
    ("hyperlane", "set_guardian", Command("tx hyperlane set-guardian --none")),
    ("hyperlane", "update_ownership: transfer_ownership", Command("tx hyperlane transfer-ownership trader")),
    ("hyperlane", "update_ownership: accept_ownership", Command("tx hyperlane accept-ownership")),
    ("genesis", "receive: fund", Command("tx genesis fund 1XMS")),
    ("genesis", "deposit", Command("tx genesis deposit 1USDC")),
    ("genesis", "receive: deposit", Command("tx genesis deposit 1USDM")),
    ("genesis", "recover", Command("tx genesis recover")),
    ("genesis", "cancel", Command("tx genesis cancel")),
    ("genesis", "reschedule", Command("tx genesis reschedule 1d")),
    ("genesis", "set_guardian", Command("tx genesis set-guardian --none")),
    ("genesis", "update_ownership: transfer_ownership", Command("tx genesis transfer-ownership trader")),
    ("genesis", "update_ownership: accept_ownership", Command("tx genesis accept-ownership")),
    ("sale", "receive: fund", Command("tx sale fund 1XMS")),
    ("sale", "buy", Command("tx sale buy 1USDC")),
    ("sale", "receive: buy", Command("tx sale buy 1USDM")),
    ("sale", "fund_stakers", Command("tx sale fund-stakers")),
    ("sale", "collect", Command("tx sale collect")),
    ("sale", "recover", Command("tx sale recover")),
    ("sale", "cancel", Command("tx sale cancel")),
    ("sale", "reschedule", Command("tx sale reschedule 1d")),
    ("sale", "set_guardian", Command("tx sale set-guardian --none")),
    ("sale", "update_ownership: transfer_ownership", Command("tx sale transfer-ownership trader")),
    ("sale", "update_ownership: accept_ownership", Command("tx sale accept-ownership")),
    ("fixed-income", "receive: fund", Command("tx notes fund 1USDM")),
    ("fixed-income", "borrow", Command("tx notes add 2027-06-01 1USDC")),
    ("fixed-income", "take", Command("tx notes take 2027-06-01 1USDC")),
    ("fixed-income", "transfer", Command("tx notes transfer 2027-06-01 1USDM trader")),
    ("fixed-income", "claim", Command("tx notes claim 2027-06-01 --only USDM")),
    ("fixed-income", "claim_collateral", Command("tx notes claim 2027-06-01 --only BTC")),
    ("fixed-income", "auction", Command("tx notes auction 2027-06-01 BTC --borrower trader")),
    ("fixed-income", "foreclose", Command("tx notes foreclose 2027-06-01 BTC --borrower trader")),
    ("fixed-income", "cover", Command("tx notes cover 2027-06-01")),
    ("fixed-income", "set_reserve_floor", Command("tx notes set-reserve-floor 1000USDM")),
    ("fixed-income", "collect", Command("tx notes collect")),
    ("fixed-income", "list_collateral", Command("tx notes list-collateral BTC 1000USDM")),
    ("fixed-income", "update_collateral", Command("tx notes update-collateral BTC 1000USDM --closed")),
    ("fixed-income", "lower_cap", Command("tx notes lower-cap BTC 1000USDM")),
    ("fixed-income", "pause", Command("tx notes pause trade")),
    ("fixed-income", "confirm_pause", Command("tx notes confirm-pause trade")),
    ("fixed-income", "unpause", Command("tx notes unpause borrow")),
    ("fixed-income", "set_guardian", Command("tx notes set-guardian --none")),
    ("fixed-income", "update_ownership: transfer_ownership", Command("tx notes transfer-ownership trader")),
    ("fixed-income", "update_ownership: accept_ownership", Command("tx notes accept-ownership")),
    ("membership", "forge", Command("tx membership forge 1 2")),
    ("membership", "wear", Command("tx membership wear 1")),
    ("membership", "take_off", Command("tx membership take-off 1")),
    ("membership", "tell", Command("tx membership tell trader")),
    ("membership", "claim_reward", Command("tx membership claim-reward 1 2")),
    ("membership", "end_reward", Command("tx membership end-reward 1")),
    ("membership", "transfer_nft", Command("tx membership transfer 1 trader")),
    ("membership", "send_nft", Command("tx membership send 1 swap {}")),
    ("membership", "approve", Command("tx membership approve 1 trader --expires 1d")),
    ("membership", "revoke", Command("tx membership revoke 1 trader")),
    ("membership", "approve_all", Command("tx membership approve-all trader")),
    ("membership", "revoke_all", Command("tx membership revoke-all trader")),
    ("membership", "burn", Command("tx membership burn 1")),
    ("membership", "create_drop", Proposal("drop")),
    ("membership", "update_drop", Command("tx membership update-drop 1 --supply 5")),
    (
        "membership",
        "set_boosts",
        Command("tx membership set-boosts --boarding-pass 300 --captain 500 --item 100"),
    ),
    ("membership", "set_listeners", Command("tx membership set-listeners staking incentives")),
    ("membership", "pause", Command("tx membership pause")),
    ("membership", "confirm_pause", Command("tx membership confirm-pause")),
    ("membership", "unpause", Command("tx membership unpause")),
    ("membership", "set_guardian", Command("tx membership set-guardian --none")),
    (
        "membership",
        "update_ownership: transfer_ownership",
        Command("tx membership transfer-ownership trader"),
    ),
    ("membership", "update_ownership: accept_ownership", Command("tx membership accept-ownership")),
    ("payments", "receive: refund", Command("tx payments refund 1 A-1 1USDM")),
    ("payments", "open_merchant", Command("tx payments open Cafe --till trader")),
    ("payments", "update_merchant", Command("tx payments update 1 --payout trader")),
    ("payments", "accept_merchant", Command("tx payments accept 1")),
    ("payments", "set_fee", Command("tx payments set-fee 10")),
    ("payments", "pause", Command("tx payments pause")),
    ("payments", "confirm_pause", Command("tx payments confirm-pause")),
    ("payments", "unpause", Command("tx payments unpause")),
    ("payments", "set_guardian", Command("tx payments set-guardian --none")),
    ("payments", "update_ownership: transfer_ownership", Command("tx payments transfer-ownership trader")),
    ("payments", "update_ownership: accept_ownership", Command("tx payments accept-ownership")),
];

/// The name of a message in `COMMANDS`.
fn name(message: &Value) -> String {
    fn key(message: &Value) -> &str {
        message.as_str().unwrap_or_else(|| message.as_object().unwrap().keys().next().unwrap())
    }
    let outer = key(message);
    match outer {
        "update_ownership" => format!("{outer}: {}", key(&message[outer])),
        _ => outer.into(),
    }
}

#[test]
fn commands_send_their_messages() {
    let home = Home::with_network();
    let chain = Running::with(&home, &["--memory"]);
    home.edit_network(|network| {
        for (name, address) in
            [("gateway", "mars1gateway"), ("hyperlane", "mars1hyperlane"), ("bond", "mars1delegator")]
        {
            network["mars"]["contracts"][name] = json!({"address": address, "code_id": 1, "checksum": ""});
        }
    });
    let params = home.folder.path().join("params.json");
    let defaults = serde_json::to_string(&mars_types::treasury::Params::default()).unwrap();
    std::fs::write(&params, defaults).unwrap();
    let list = home.folder.path().join("june");
    let list = list.to_str().unwrap();
    let table = home.folder.path().join("june.csv");
    std::fs::write(&table, format!("{TRADER},5\n")).unwrap();
    home.exits(0, &["airdrop", "build", table.to_str().unwrap(), "--label", "june", "--folder", list]);
    for (contract, message, by) in COMMANDS {
        match by {
            Command(line) | WithCoins(line) => {
                let coins = if matches!(by, WithCoins(_)) { json!({"usdm": "uusdm"}) } else { json!({}) };
                home.edit_network(|network| network["mars"]["coins"] = coins);
                let line = line.replace("PARAMS", params.to_str().unwrap()).replace("LIST", list);
                let end = ["--from", "minter", "--gas", "500000", "--dry-run", "--node", &chain.rpc];
                let arguments: Vec<&str> = line.split(' ').chain(end).collect();
                let output = home.result(&arguments);
                // `feed` accepts several feeders, so it returns a list.
                let output = output.get(0).unwrap_or(&output);
                let [sent] = output["messages"].as_array().unwrap().as_slice() else {
                    panic!("{line}: {output}");
                };
                let (to, name_sent) = match message.starts_with("receive: ") {
                    // The message is inside the transfer of tokens.
                    true => (
                        &sent["msg"]["send"]["contract"],
                        format!("receive: {}", name(&sent["msg"]["send"]["msg"])),
                    ),
                    false => (&sent["contract"], name(&sent["msg"])),
                };
                let expected = if *contract == "token" { "usdm" } else { contract };
                assert_eq!(
                    (to.as_str().unwrap(), name_sent.as_str()),
                    (format!("mars1{expected}").as_str(), *message),
                    "{line}"
                );
            }
            Proposal(kind) => {
                let template = text(&home.exits(0, &["tx", "gov", "template", kind]).get_output().stdout);
                assert!(template.contains(message), "{kind}: {template}");
            }
        }
    }
    chain.stop();
}
