//! How gas grows with the number of users, loans, tokens, invoices, pools, proposals and queued claims, all of
//! which are created by messages of the protocol.

use cosmwasm_std::Uint128;
use cw20::Cw20ExecuteMsg;
use mars_node::proto::Any;
use mars_node::proto::any;
use mars_node::proto::cosmos::bank::v1beta1::MsgSend;
use mars_node::proto::cosmos::base::v1beta1::Coin;
use mars_types::governance::Choice;
use mars_types::swap::NewPool;
use mars_types::{AssetUnchecked, genesis, governance, membership, staking, swap};
use serde_json::{Value, json};

use crate::economy::{DAY, Economy, MILLION, ONE};
use crate::income::{MIN_DEBT, mint};
use crate::stage::{Action, Step};
use crate::table::{self, Measured};

/// The sizes to measure, up to the requested maximum.
const SIZES: [u32; 5] = [0, 10, 1_000, 10_000, 100_000];
/// Collateral of a user's loan in sats, worth twice the debt.
const COLLATERAL: u128 = 20_000;
/// Messages per transaction while creating many objects.
const BATCH: usize = 50;
/// Actions whose gas could depend on the size.
const WATCHED: [&str; 39] = [
    "token: transfer",
    "token: transfer to a new holder",
    "treasury: mint with a coin",
    "treasury: redeem, fully queued",
    "treasury: settle one",
    "treasury: close an epoch",
    "swap: product, coin for token",
    "swap: stable, coin for token",
    "swap: two products, token for token",
    "liquidity: provide both, product",
    "liquidity: withdraw, product",
    "liquidity: create a pool",
    "fees: collect from one pool",
    "staking: first stake",
    "staking: stake more",
    "staking: unstake",
    "staking: claim",
    "staking: delegate",
    "collector: distribute",
    "oracle: report one price",
    "swap: product, for the rewards of an account",
    "incentives: harvest",
    "vesting: claim",
    "airdrop: claim among 1,000,000",
    "genesis: deposit",
    "genesis: launch",
    "genesis: claim",
    "notes: lend",
    "notes: sell early",
    "notes: claim",
    "notes: borrow",
    "notes: repay early",
    "notes: take collateral",
    "notes: liquidate",
    "membership: mint",
    "membership: wear",
    "payments: pay in USDM",
    "payments: pay through two pools",
    "payments: refund",
];
/// Users between two reports of prices, which are valid for ten minutes.
const REPORT_EVERY: usize = 400;
/// Contracts that hold XMS which does not circulate.
pub const REGISTERED: usize = 7;
/// Drop from which users mint.
const DROP: u32 = 2;

/// The actions at each size.
pub type Growth = Vec<(u32, Measured)>;

pub async fn measure(economy: Economy, max: u32) -> Growth {
    economy.create_drop().await;
    let mut crowd = Crowd { economy, size: 0 };
    let mut growth = vec![];
    for size in SIZES.into_iter().filter(|size| *size <= max) {
        crowd.grow(size).await;
        growth.push((size, crowd.measure().await));
        eprintln!("bench: measured size {size}");
    }
    growth
}

struct Crowd {
    economy: Economy,
    /// Number of users with XMS, a stake, a loan and a token, of invoices, pools, proposals and claims.
    size: u32,
}

/// The address of a user without a known key.
fn user(number: u32) -> String {
    let bytes = [&[7; 16][..], &number.to_be_bytes()].concat();
    mars_node::address::encode("mars", &bytes)
}

/// Two coins, a different pair for each pool.
fn coins(pool: u32) -> [String; 2] {
    const KINDS: u32 = 400;
    let (first, second) = (pool / (KINDS - 1), pool % (KINDS - 1));
    [first, if second < first { second } else { second + 1 }].map(|number| format!("coin{number}"))
}

impl Crowd {
    async fn grow(&mut self, to: u32) {
        if to == 0 {
            return;
        }
        let stage = &self.economy.0;
        let call = |by: &str, contract: &str, msg: &Cw20ExecuteMsg| stage.call(by, contract, msg, &[]);
        let new: Vec<u32> = (self.size..to).collect();

        // Users, each with coins, XMS, a stake, a deposit in genesis, a loan, and a token that is worn.
        for batch in new.chunks(BATCH) {
            let messages = batch.iter().flat_map(|number| {
                let coins = any(&MsgSend {
                    from_address: stage.at("trader").into(),
                    to_address: user(*number),
                    amount: [("sats", COLLATERAL), ("umars", ONE)]
                        .map(|(denom, amount)| Coin { denom: denom.into(), amount: amount.to_string() })
                        .into(),
                });
                let transfer =
                    Cw20ExecuteMsg::Transfer { recipient: user(*number), amount: Uint128::new(100 * ONE) };
                [coins, call("trader", "xms", &transfer)]
            });
            stage.dev.send(stage.account("trader"), messages.collect::<Vec<_>>()).await.unwrap();
        }
        stage.dev.impersonate_everyone(true).await.unwrap();
        let stake = self.economy.to("staking", 50 * ONE, &staking::Cw20HookMsg::Stake {});
        for (place, number) in new.iter().enumerate() {
            if place.is_multiple_of(REPORT_EVERY) {
                self.economy.feed().await;
            }
            let user = user(*number);
            let wear = membership::ExecuteMsg::Wear { token_id: (number + 1).to_string() };
            let messages = [
                stage.call_of(&user, "xms", &stake, &[]),
                stage.call_of(&user, "genesis", &genesis::ExecuteMsg::Deposit {}, &[("umars", ONE / 2)]),
                self.economy.borrow(&user, MIN_DEBT, COLLATERAL),
                stage.call_of(&user, "membership", &mint(DROP), &[]),
                stage.call_of(&user, "membership", &wear, &[]),
            ];
            stage.dev.send_as(&user, messages).await.unwrap();
        }
        stage.dev.impersonate_everyone(false).await.unwrap();

        // Invoices, all paid by the same account.
        let pay = |number: &u32| self.economy.pay(&format!("G-{number}"), ONE / 100);
        self.batches("minter", "usdm", &new.iter().map(pay).collect::<Vec<_>>()).await;

        // Pools without liquidity, each with different coins.
        let mut denoms: Vec<String> = new.iter().flat_map(|number| coins(*number)).collect();
        denoms.sort_unstable();
        denoms.dedup();
        let register =
            |denom: &String| swap::ExecuteMsg::RegisterNative { denom: denom.clone(), decimals: 6 };
        let known: Vec<String> = (0..self.size).flat_map(coins).collect();
        let register: Vec<_> = denoms.iter().filter(|denom| !known.contains(denom)).map(register).collect();
        self.batches("owner", "swap", &register).await;
        let create = |number: &u32| swap::ExecuteMsg::CreatePool {
            pool: NewPool::ConstantProduct {},
            assets: coins(*number).map(AssetUnchecked::native).into(),
        };
        self.batches("owner", "swap", &new.iter().map(create).collect::<Vec<_>>()).await;

        // Proposals. An account can only have one at a time.
        let propose_and_cancel = |number: &u32| {
            let (title, description) = ("A proposal".to_owned(), "Why it is made. ".repeat(20));
            let propose =
                governance::ExecuteMsg::Propose { title, description, messages: vec![], dry_run: None };
            [propose, governance::ExecuteMsg::Cancel { proposal: u64::from(*number) + 1 }]
        };
        self.batches("voter", "governance", &new.iter().flat_map(propose_and_cancel).collect::<Vec<_>>())
            .await;

        // Claims behind one that is larger than all budgets.
        self.economy.feed().await;
        if self.size == 0 {
            let head = self.economy.redeem(2 * MILLION, true);
            stage.send("minter", vec![call("minter", "usdm", &head)]).await;
        }
        let claim = self.economy.redeem(10 * ONE, true);
        self.batches("minter", "usdm", &vec![claim; new.len()]).await;
        self.size = to;
    }

    /// Sends messages of an account to a contract, many per transaction.
    async fn batches(&self, by: &str, contract: &str, messages: &[impl serde::Serialize]) {
        let stage = &self.economy.0;
        for batch in messages.chunks(BATCH) {
            let calls: Vec<Any> = batch.iter().map(|msg| stage.call(by, contract, msg, &[])).collect();
            stage.dev.send(stage.account(by), calls).await.unwrap();
        }
    }

    async fn measure(&self) -> Measured {
        // Every measurement starts with fresh prices, a fresh epoch and fresh reports of all registered contracts,
        // of which a call asks one.
        self.economy.0.wait(1_000).await;
        self.economy.feed().await;
        for _ in 0..REGISTERED {
            self.economy.poke().await;
        }
        let economy = &self.economy;
        let all = [economy.actions(), economy.launch_actions(), economy.income_actions()].concat();
        let mut actions: Vec<Action> =
            all.into_iter().filter(|action| WATCHED.contains(&action.name)).collect();
        assert_eq!(actions.len(), WATCHED.len());
        actions.extend(self.votes());
        crate::measure(&self.economy.0, actions).await
    }

    /// Actions with the latest proposal.
    fn votes(&self) -> Vec<Action> {
        let stage = &self.economy.0;
        let (title, description) = ("A proposal".to_owned(), "Why it is made. ".repeat(20));
        let propose = governance::ExecuteMsg::Propose { title, description, messages: vec![], dry_run: None };
        let vote = governance::ExecuteMsg::Vote { proposal: u64::from(self.size) + 1, choice: Choice::For };
        let call = |by: &str, msg: &governance::ExecuteMsg| vec![stage.call(by, "governance", msg, &[])];
        vec![
            Action::of("governance: propose", "voter", call("voter", &propose)),
            Action::of("governance: vote", "staker", call("staker", &vote)).after([
                Step::Send("voter", call("voter", &propose)),
                Step::Wait(DAY),
                Step::Send("voter", call("voter", &vote)),
            ]),
        ]
    }
}

/// Gas of each action at each size.
pub fn table(growth: &Growth) -> String {
    let sizes: Vec<String> = growth.iter().map(|(size, _)| table::thousands((*size).into())).collect();
    let max = growth.last().map_or(0, |(size, _)| *size);
    let mut text = format!(
        "# How gas grows\n\nWritten by `scripts/bench gas --part growth --most {max} --update`. \
         Each column adds that many users, paid invoices, pools, proposals and queued claims to the \
         [base deployment](../../../tools/bench/README.md#gas). Each user has XMS, a stake, \
         a genesis deposit, a loan and a worn NFT.\n\n"
    );
    table::head(&mut text, &[vec!["action"], sizes.iter().map(String::as_str).collect()].concat());
    for (at, (name, _)) in growth[0].1.iter().enumerate() {
        let gas = growth.iter().map(|(_, measured)| table::thousands(measured[at].1.gas));
        table::row(&mut text, &[vec![(*name).to_owned()], gas.collect()].concat());
    }
    text
}

pub fn json_of(growth: &Growth) -> Value {
    growth.iter().map(|(size, measured)| json!({"size": size, "actions": crate::json_of(measured)})).collect()
}
