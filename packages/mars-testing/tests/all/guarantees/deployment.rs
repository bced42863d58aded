//! Deploys `deploy/mainnet.toml` on the test chain, with the parser of `marsd deploy`. The sale stays unfunded.
//! Rewards and fee routes wait for [`start_income`], because only the search of light proposals depends on them.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use cosmwasm_std::{Addr, Api, Coin, instantiate2_address};
use cw_multi_test::Executor;
use cw20::Cw20ExecuteMsg;
use mars_client::io::moment;
use mars_deploy::deployment::{Deployment, SourceSpec};
use mars_testing::Actor::{Feeder, Guardian, Owner};
use mars_testing::{Contract, Mars, OnBench, Token, hop, message};
use mars_types::incentives::{Farm, Purpose};
use mars_types::oracle::{PoolRules, SourceUnchecked};
use mars_types::token::XMS_SUPPLY;
use mars_types::{Asset, Bps, delegator, fixed_income, genesis, oracle, staking, treasury};
use serde_json::{Value, json};

use super::feeders::FEEDERS;
use crate::ONE;

pub const VALIDATOR: &str = "first";

pub fn deploy(file: &Deployment) -> Mars {
    // The default file supplies funded accounts. The file's contracts replace its own.
    let mut mars = Mars::deploy();
    mars.deploy_validators("uxms");
    let addresses = instantiate(&mut mars, file);
    let add = file.non_circulating.iter().map(|name| addresses[name].to_string()).collect();
    mars.tell_treasury(Owner, &treasury::ExecuteMsg::UpdateNonCirculating { add, remove: vec![] }).unwrap();
    for spec in &file.sources {
        if let Some(price) = spec.opening {
            set_source(&mut mars, &spec.asset, SourceUnchecked::Fixed { price });
        } else if spec.pools.is_none() && file.sources.iter().filter(|it| it.asset == spec.asset).count() == 1
        {
            let source = source(&mars, file, spec);
            set_source(&mut mars, &spec.asset, source);
        }
    }
    fund_treasury(&mut mars, file);
    if let Some(limits) = &file.reserve_limits {
        let (per_day, per_usdm) = (units(&limits.per_day).into(), limits.per_usdm);
        mars.tell_treasury(Owner, &treasury::ExecuteMsg::SetReserveLimits { per_day, per_usdm }).unwrap();
    }
    if let Some(surplus) = &file.surplus {
        mars.fund_surplus(Owner, token(symbol(surplus)), units(surplus)).unwrap();
    }
    stake_bond(&mut mars, units(&file.bond.as_ref().unwrap().amount));
    open_pools(&mut mars, file, &addresses);
    set_lasting_sources(&mut mars, file);
    open_loans(&mut mars, file);
    for spec in file.contracts.iter().filter(|spec| spec.init.get("owner").is_some()) {
        hand_over(&mut mars, &addresses[&spec.name]);
    }
    mars
}

pub fn hand_over(mars: &mut Mars, contract: &Addr) {
    let offer = json!({"update_ownership": {"transfer_ownership": {"new_owner": mars.governance}}});
    let accept = json!({"accept_ownership": {"contract": contract}});
    mars.transact(Owner, vec![mars.call(contract, &offer), mars.call(&mars.governance, &accept)]).unwrap();
}

/// The DAO sets up the file's farms, fee routes and boosts, and funds its rewards and its emission.
pub fn start_income(mars: &mut Mars, file: &Deployment) {
    let (mut calls, mut farms) = (vec![], vec![]);
    for (pool, spec) in (1..).zip(&file.pools) {
        let dollar = spec.dollar.as_ref().map(|symbol| asset(mars, symbol));
        calls.push(mars.call(&mars.swap, &json!({"set_mined": {"pool": pool, "dollar": dollar}})));
        farms.extend(spec.farm.map(|farm| Farm { pool, weight: farm.weight, min_staked: farm.min_staked }));
    }
    calls.push(mars.call(&mars.incentives, &json!({"set_pools": {"pools": farms}})));
    for spec in &file.routes {
        let step = |pair: &[String]| {
            let mut pools = (1..).zip(&file.pools);
            let (pool, _) = pools.find(|(_, pool)| pair.iter().all(|it| pool.assets.contains(it))).unwrap();
            hop(pool, &asset(mars, &pair[1]))
        };
        let route: Vec<_> = spec.assets.windows(2).map(step).collect();
        let set = json!({"set_route": {"asset": asset(mars, &spec.assets[0]), "route": route}});
        calls.push(mars.call(&mars.collector, &set));
    }
    let boosted: Vec<_> =
        file.boosted.iter().map(|key| Contract::from_key(key).unwrap().address(mars)).collect();
    calls.push(mars.call(&mars.membership, &json!({"set_listeners": {"listeners": boosted}})));
    let connect = json!({"set_membership": {"contract": mars.membership}});
    calls.extend(boosted.iter().map(|contract| mars.call(contract, &connect)));

    let (dao, rewards) = (mars.governance.clone(), file.rewards.as_ref().unwrap());
    mars.transact(&dao, calls).unwrap();
    mars.fund_rewards(&dao, Purpose::Mining, units(&rewards.mining)).unwrap();
    mars.fund_rewards(&dao, Purpose::Trades, units(&rewards.trades)).unwrap();
    let emission = units(file.emission.as_ref().unwrap());
    mars.send_to_staking(&dao, emission, &staking::Cw20HookMsg::FundEmission {}).unwrap();
}

/// The file, with its blanks filled in.
pub fn load() -> Deployment {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../deploy");
    let mut accounts = [Owner, Guardian].into_iter().chain((0..FEEDERS).map(Feeder));
    let fill = |line: &str| match line.split_once(" = ") {
        Some(("extends", base)) => format!("extends = {:?}\n", folder.join(base.trim_matches('"'))),
        Some(("validators", _)) => format!("validators = [{VALIDATOR:?}]\n"),
        Some((name, blank)) if blank.contains("FILL IN") => {
            format!("{name} = '{}'\n", accounts.next().unwrap().addr())
        }
        _ => format!("{line}\n"),
    };
    let text: String = fs::read_to_string(folder.join("mainnet.toml")).unwrap().lines().map(fill).collect();
    assert_eq!(accounts.next(), None, "the file has fewer than {FEEDERS} feeders");
    let copy = tempfile::NamedTempFile::new().unwrap();
    fs::write(&copy, text).unwrap();
    Deployment::load(copy.path()).unwrap()
}

/// Returns the contracts' addresses by name.
fn instantiate(mars: &mut Mars, file: &Deployment) -> BTreeMap<String, Addr> {
    let (mut codes, mut addresses) = (BTreeMap::new(), BTreeMap::new());
    let contracts = file.contracts.iter().map(|spec| (&spec.name, &spec.wasm));
    for (name, wasm) in contracts.chain(file.codes.iter().map(|spec| (&spec.name, &spec.wasm))) {
        let code =
            mars.store_code(Contract::ALL.into_iter().find(|it| wasm.ends_with(it.info().wasm)).unwrap());
        let (api, checksum) = (mars.app.api(), mars.app.wrap().query_wasm_code_info(code).unwrap().checksum);
        let creator = api.addr_canonicalize(Owner.addr().as_str()).unwrap();
        let address = instantiate2_address(checksum.as_slice(), &creator, name.as_bytes()).unwrap();
        codes.insert(name.as_str(), code);
        addresses.insert(name.clone(), api.addr_humanize(&address).unwrap());
    }
    let now = mars.now();
    let resolve = |name: &str| match name.split_once(' ') {
        Some(("code", name)) => json!(codes[name]),
        Some(("denom", symbol)) => json!(token(symbol).denom()),
        Some(("in", time)) => json!(now + moment::duration(time).unwrap().as_secs()),
        _ => json!(addresses.get(name).map_or(name, Addr::as_str)),
    };
    for spec in &file.contracts {
        let (code, salt) = (codes[spec.name.as_str()], spec.name.as_bytes());
        let admin = substitute(&json!(spec.admin), &resolve).as_str().map(String::from);
        let init = substitute(&spec.init, &resolve);
        mars.app.instantiate2_contract(code, Owner.addr(), &init, &[], &spec.label, admin, salt).unwrap();
    }
    for (name, field) in [
        ("usdm", &mut mars.usdm),
        ("xms", &mut mars.xms),
        ("oracle", &mut mars.oracle),
        ("treasury", &mut mars.treasury),
        ("swap", &mut mars.swap),
        ("staking", &mut mars.staking),
        ("collector", &mut mars.collector),
        ("vesting", &mut mars.vesting),
        ("airdrop", &mut mars.airdrop),
        ("incentives", &mut mars.incentives),
        ("genesis", &mut mars.genesis),
        ("sale", &mut mars.sale),
        ("fixed-income", &mut mars.fixed_income),
        ("membership", &mut mars.membership),
        ("payments", &mut mars.payments),
        ("gateway", &mut mars.gateway),
        ("governance", &mut mars.governance),
        ("bond", &mut mars.delegator),
    ] {
        field.clone_from(&addresses[name]);
    }
    addresses
}

fn substitute(value: &Value, resolve: &impl Fn(&str) -> Value) -> Value {
    match value {
        Value::String(text) if text.starts_with("${") => resolve(&text[2..text.len() - 1]),
        Value::Array(items) => items.iter().map(|item| substitute(item, resolve)).collect(),
        Value::Object(fields) => {
            fields.iter().map(|(name, field)| (name, substitute(field, resolve))).collect()
        }
        other => other.clone(),
    }
}

fn fund_treasury(mars: &mut Mars, file: &Deployment) {
    for spec in &file.assets {
        let (token, cap) = (token(symbol(&spec.cap)), units(&spec.cap));
        assert_eq!(token.level(), spec.level);
        mars.register(token, cap).unwrap();
    }
    let [reserve, mint, bonus] = [&file.reserve, &file.mint, &file.bonus].map(|it| it.as_deref().unwrap());
    mars.fund_reserve(Owner, units(reserve)).unwrap();
    mars.mint(Owner, token(symbol(mint)), units(mint)).unwrap();
    let genesis = mars.genesis.clone();
    mars.tell_treasury(Owner, &treasury::ExecuteMsg::SetGenesis { contract: Some(genesis.to_string()) })
        .unwrap();
    mars.send_xms(Owner, &genesis, units(bonus), &genesis::Cw20HookMsg::Fund {}).unwrap();
}

fn stake_bond(mars: &mut Mars, amount: u128) {
    let (coins, bond) = (Coin::new(XMS_SUPPLY, "uxms"), mars.delegator.clone());
    mars.create_coins(Owner, coins.clone());
    let open = message(&mars.xms, &json!({"open_coins": {"max_locked": "0"}}), vec![coins]);
    mars.transact(Owner, vec![open]).unwrap();
    mars.give(Owner, &bond, Token::Xms, amount);
    let stake = delegator::ExecuteMsg::Stake { amount: amount.into(), validator: Some(VALIDATOR.into()) };
    mars.tell_delegator(Owner, &bond, &stake).unwrap();
}

fn open_pools(mars: &mut Mars, file: &Deployment, addresses: &BTreeMap<String, Addr>) {
    let usdc = json!({"register_native": {"denom": Token::Usdc.denom(), "decimals": Token::Usdc.decimals()}});
    mars.transact(Owner, vec![mars.call(&mars.swap, &usdc)]).unwrap();
    for spec in &file.pools {
        let assets: Vec<Asset> = spec.assets.iter().map(|symbol| asset(mars, symbol)).collect();
        let pool = match spec.amplification {
            Some(amplification) => mars.create_stable(amplification, &assets),
            None => mars.create_pool(&assets),
        };
        let seed: Vec<u128> = spec.seed.iter().map(|amount| units(amount)).collect();
        let lp = mars.provide(Owner, pool, &seed).unwrap().lp;
        if let Some(name) = &file.lp_recipient {
            let transfer = Cw20ExecuteMsg::Transfer { recipient: addresses[name].to_string(), amount: lp };
            mars.transact(Owner, vec![mars.call(&mars.swap_pool(pool).lp_token, &transfer)]).unwrap();
        }
        if let Some(position) = spec.position {
            let (swap, cap) = (mars.swap.to_string(), (u128::from(position.cap_usd) * ONE).into());
            let register = treasury::ExecuteMsg::RegisterPosition { swap, pool, kind: position.kind, cap };
            mars.tell_treasury(Owner, &register).unwrap();
        }
    }
}

fn open_loans(mars: &mut Mars, file: &Deployment) {
    for spec in &file.collateral {
        let (asset, cap) = (asset(mars, &spec.asset).into(), units(&spec.cap).into());
        mars.tell_fixed_income(Owner, &fixed_income::ExecuteMsg::ListCollateral { asset, cap }).unwrap();
    }
    if let Some(amount) = &file.loss_reserve {
        let (usdm, loans) = (mars.usdm.clone(), mars.fixed_income.clone());
        mars.send_token(Owner, &usdm, &loans, units(amount), &fixed_income::Cw20HookMsg::Fund { date: None })
            .unwrap();
    }
}

fn set_lasting_sources(mars: &mut Mars, file: &Deployment) {
    for specs in file.sources.chunk_by(|one, next| one.asset == next.asset) {
        let mut sources: Vec<_> = specs.iter().map(|spec| source(mars, file, spec)).collect();
        let source = if sources.len() == 1 {
            sources.remove(0)
        } else {
            SourceUnchecked::Guarded { sources, bound: Bps(500) }
        };
        set_source(mars, &specs[0].asset, source);
    }
}

fn source(mars: &Mars, file: &Deployment, spec: &SourceSpec) -> SourceUnchecked {
    if let Some(price) = spec.fixed {
        return SourceUnchecked::Fixed { price };
    }
    if let Some(feeders) = spec.feeders.clone() {
        return SourceUnchecked::Feeders { feeders, rules: spec.rules.unwrap_or_default() };
    }
    let names = spec.pools.as_ref().unwrap();
    let pools = (1..).zip(&file.pools).filter(|(_, pool)| names.contains(&pool.name())).map(|(id, _)| id);
    SourceUnchecked::Twap { swap: mars.swap.to_string(), pools: pools.collect(), rules: PoolRules::default() }
}

fn set_source(mars: &mut Mars, symbol: &str, source: SourceUnchecked) {
    let asset = asset(mars, symbol).into();
    mars.tell_oracle(Owner, &oracle::ExecuteMsg::SetSource { asset, source }).unwrap();
}

fn token(symbol: &str) -> Token {
    match symbol {
        "USDC" => Token::Usdc,
        "BTC" => Token::Btc,
        "XMS" => Token::Xms,
        _ => panic!("the simulator has no market for {symbol}"),
    }
}

fn asset(mars: &Mars, symbol: &str) -> Asset {
    if symbol == "USDM" { Asset::Cw20(mars.usdm.clone()) } else { mars.asset(token(symbol)) }
}

/// The symbol of an amount such as `20BTC`.
fn symbol(amount: &str) -> &str {
    amount.trim_start_matches(|digit: char| digit.is_ascii_digit())
}

fn units(amount: &str) -> u128 {
    let symbol = symbol(amount);
    let whole: u128 = amount.strip_suffix(symbol).unwrap().parse().unwrap();
    if symbol == "USDM" { whole * ONE } else { token(symbol).units(whole) }
}
