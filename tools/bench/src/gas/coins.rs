//! USDM and XMS as coins, and what the gateway, an outbox and a delegator can do without other chains and
//! validators.

use std::path::Path;

use cosmwasm_std::Uint128;
use mars_types::delegator::{ChainVote, VenueUnchecked};
use mars_types::token::ExecuteMsg;
use mars_types::{AssetUnchecked, Contract, delegator, gateway, outbox};

use crate::economy::*;
use crate::stage::{Action, Step};

fn to_coins(amount: Option<u128>) -> ExecuteMsg {
    ExecuteMsg::ToCoins { amount: amount.map(Uint128::new), recipient: None }
}

impl Economy {
    /// Opens the coins. Afterwards the minter has all its USDM as coins, and the trader all its XMS.
    pub async fn add_coins(&mut self, artifacts: &Path) {
        let [owner, usdm, treasury, swap, governance] =
            ["owner", "usdm", "treasury", "swap", "governance"].map(|name| self.0.at(name).to_owned());
        for (token, denom, supply) in [("usdm", "uusdm", 10u128.pow(18)), ("xms", "uxms", 10u128.pow(15))] {
            self.0.dev.set_balance(&owner, &format!("{supply}{denom}")).await.unwrap();
            let open = ExecuteMsg::OpenCoins { max_locked: Uint128::zero() };
            self.0.send("owner", vec![self.0.call("owner", token, &open, &[(denom, supply)])]).await;
        }
        self.by("minter", "usdm", &to_coins(None)).await;
        self.by("owner", "usdm", &to_coins(Some(THOUSAND))).await;
        self.by("trader", "xms", &to_coins(None)).await;

        let outbox_code = self.0.store(&artifacts.join(Contract::Outbox.info().wasm)).await;
        self.0.instantiate("outbox", outbox_code, &outbox::InstantiateMsg { owner: owner.clone() }).await;
        let code = self.0.store(&artifacts.join(Contract::Gateway.info().wasm)).await;
        let msg = gateway::InstantiateMsg {
            owner: owner.clone(),
            usdm,
            treasury: treasury.clone(),
            swap,
            outbox_code,
        };
        self.0.instantiate("gateway", code, &msg).await;
        let code = self.0.store(&artifacts.join(Contract::Delegator.info().wasm)).await;
        let (asset, venue) = (AssetUnchecked::native("umars"), VenueUnchecked::Chain {});
        let msg = delegator::InstantiateMsg { owner, treasury, asset, home: governance, venue };
        self.0.instantiate("delegator", code, &msg).await;
    }

    pub fn coin_actions(&self) -> Vec<Action> {
        let pay = |to| vec![self.0.coins("minter", to, "uusdm", THOUSAND)];
        let paid = |to| [Step::Send("minter", pay(to))];
        let attached = [("uusdm", THOUSAND)];
        let from_coins = self.0.call("minter", "usdm", &ExecuteMsg::FromCoins {}, &attached);
        let mint = vec![self.mint("minter", THOUSAND), self.0.call("minter", "usdm", &to_coins(None), &[])];
        let sell =
            self.0.call("minter", "usdm", &self.sell(THOUSAND, vec![hop(USDM_USDC, usdc())]), &attached);
        let redeem = vec![
            self.0.call("minter", "usdm", &self.redeem(THOUSAND, false), &attached),
            self.0.call("minter", "xms", &to_coins(None), &[]),
        ];
        let top_up = ExecuteMsg::TopUp { account: self.0.at("staker").into() };
        let sweep =
            gateway::ExecuteMsg::Sweep { denom: "uusdm".into(), recipient: self.0.at("minter").into() };
        let withdraw = outbox::ExecuteMsg::Withdraw { denom: "uusdm".into() };
        let decide = delegator::ExecuteMsg::Decide { proposal: 1, option: ChainVote::Yes };
        let give_back = delegator::ExecuteMsg::GiveBack { asset: None };
        vec![
            Action::of("coins: pay in USDM", "minter", pay("owner")),
            Action::of("coins: from tokens", "owner", self.call("owner", "usdm", &to_coins(Some(THOUSAND)))),
            Action::of("coins: to tokens", "minter", vec![from_coins]),
            Action::of("coins: mint", "minter", mint),
            Action::of("coins: sell USDM", "minter", vec![sell]),
            Action::of("coins: redeem", "minter", redeem),
            Action::of("coins: top up", "keeper", self.call("keeper", "xms", &top_up)),
            Action::of("coins: burn lost", "keeper", self.call("keeper", "usdm", &ExecuteMsg::BurnLost {}))
                .after(paid("usdm")),
            Action::of("gateway: sweep", "owner", self.call("owner", "gateway", &sweep))
                .after(paid("gateway")),
            Action::of("outbox: withdraw", "keeper", self.call("keeper", "outbox", &withdraw))
                .after(paid("outbox")),
            Action::of("delegator: decide", "owner", self.call("owner", "delegator", &decide)),
            Action::of("delegator: give back", "keeper", self.call("keeper", "delegator", &give_back))
                .after([Step::Send("owner", vec![self.0.coins("owner", "delegator", "umars", THOUSAND)])]),
        ]
    }
}
