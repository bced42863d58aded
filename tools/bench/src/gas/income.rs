//! Fixed income, membership and payments.

use std::path::Path;

use cosmwasm_std::{HexBinary, Uint128};
use cw20::Cw20ExecuteMsg;
use k256::ecdsa::Signature;
use k256::ecdsa::signature::Signer;
use mars_node::proto::Any;
use mars_types::membership::{Class, Drop, NumTokensResponse, OpenSale};
use mars_types::payments::Invoice;
use mars_types::{Contract, fixed_income, membership, payments, staking};

use crate::economy::*;
use crate::stage::{Action, Step};

/// The least that a loan can have, in 10^-6 notes.
pub const MIN_DEBT: u128 = 10 * ONE;
/// The date of all notes here is the first after 90 days.
const TERM: u64 = 90 * DAY;

/// Mints a token from the open sale.
pub fn mint(drop: u32) -> membership::ExecuteMsg {
    membership::ExecuteMsg::Mint { drop, proof: None, limit: None }
}

impl Economy {
    /// With a pool of notes, a loan, a drop and a shop.
    pub async fn add_income(&mut self, artifacts: &Path) {
        let [owner, usdm, xms, treasury, oracle, swap, collector] =
            ["owner", "usdm", "xms", "treasury", "oracle", "swap", "collector"]
                .map(|name| self.0.at(name).to_owned());
        let [notes, members, pay] = [Contract::FixedIncome, Contract::Membership, Contract::Payments];
        let notes = self.0.store(&artifacts.join(notes.info().wasm)).await;
        // So that the pool has enough for 100,000 loans.
        let params = fixed_income::Params { min_debt: MIN_DEBT.into(), ..Default::default() };
        let msg = fixed_income::InstantiateMsg {
            owner: owner.clone(),
            guardian: None,
            usdm: usdm.clone(),
            treasury,
            oracle,
            fee_collector: collector.clone(),
            params: Some(params),
        };
        self.0.instantiate("fixed-income", notes, &msg).await;
        let members = self.0.store(&artifacts.join(members.info().wasm)).await;
        let (fee_collector, guardian) = (collector.clone(), None);
        let msg = membership::InstantiateMsg {
            owner: owner.clone(),
            guardian,
            usdm: usdm.clone(),
            xms,
            fee_collector,
        };
        self.0.instantiate("membership", members, &msg).await;
        let pay = self.0.store(&artifacts.join(pay.info().wasm)).await;
        let msg = payments::InstantiateMsg { owner, guardian: None, usdm, swap, fee_collector: collector };
        self.0.instantiate("payments", pay, &msg).await;

        self.feed().await;
        let cap = Uint128::new(2 * MILLION);
        self.owner("fixed-income", &fixed_income::ExecuteMsg::ListCollateral { asset: btc(), cap }).await;
        let none = Uint128::zero();
        let hook = fixed_income::Cw20HookMsg::ProvideUpTo {
            date: self.date(),
            buy: none,
            max_notes: Uint128::MAX,
            min_units: none,
            deadline: LATER,
        };
        self.by("owner", "usdm", &self.to("fixed-income", 1_500 * THOUSAND, &hook)).await;
        self.0.send("trader", vec![self.borrow(self.0.at("trader"), 10 * THOUSAND, 100 * ONE)]).await;

        let contract = Some(self.0.at("membership").to_owned());
        self.owner("staking", &staking::ExecuteMsg::SetMembership { contract }).await;
        let listeners = vec![self.0.at("staking").to_owned()];
        self.owner("membership", &membership::ExecuteMsg::SetListeners { listeners }).await;
        self.create_drop().await;
        let keys =
            vec![self.0.account("keeper").key().verifying_key().to_encoded_point(true).as_bytes().into()];
        let open = payments::ExecuteMsg::OpenMerchant { name: "Mars Cafe".into(), payout: None, keys };
        self.by("keeper", "payments", &open).await;
    }

    /// A drop of 100,000 free tokens.
    pub async fn create_drop(&self) {
        let drop = Drop {
            class: Class::Captain,
            name: "Captain".into(),
            text: "Mars membership".into(),
            art: "<svg xmlns=\"http://www.w3.org/2000/svg\"/>".into(),
            supply: 100_000,
            price: None,
            list: None,
            open: Some(OpenSale { start: 0, limit: 100 }),
            end: LATER,
        };
        self.owner("membership", &membership::ExecuteMsg::CreateDrop { drop }).await;
    }

    fn date(&self) -> u64 {
        self.now().next_multiple_of(TERM)
    }

    /// Notes of a borrower against BTC.
    pub fn borrow(&self, borrower: &str, notes: u128, sats: u128) -> Any {
        let (date, asset, notes) = (self.date(), btc(), Uint128::new(notes));
        let (min_out, deadline, recipient) = (Uint128::one(), LATER, None);
        let msg = fixed_income::ExecuteMsg::Borrow { date, asset, notes, min_out, deadline, recipient };
        self.0.call_of(borrower, "fixed-income", &msg, &[("sats", sats)])
    }

    fn invoice(&self, id: &str, usdm: u128) -> (Invoice, HexBinary) {
        let invoice = Invoice { merchant: 1, id: id.into(), usdm: usdm.into(), expiry: LATER };
        let text = invoice.signed_text("mars-local-1", self.0.at("payments"));
        let signature: Signature = self.0.account("keeper").key().sign(text.as_bytes());
        (invoice, signature.to_bytes().as_slice().into())
    }

    /// A cw20 message that pays an invoice in USDM.
    pub fn pay(&self, id: &str, usdm: u128) -> Cw20ExecuteMsg {
        let (invoice, signature) = self.invoice(id, usdm);
        let (route, deadline, refund_to) = (vec![], LATER, None);
        let pay = payments::Cw20HookMsg::Pay { invoice, signature, route, deadline, refund_to };
        self.to("payments", usdm, &pay)
    }

    pub fn income_actions(&self) -> Vec<Action> {
        use fixed_income::{Cw20HookMsg as Hook, ExecuteMsg as Notes};
        use membership::ExecuteMsg as Member;
        let (date, deadline, recipient) = (self.date(), LATER, None);
        let usdm = |amount, hook: &Hook| self.call("minter", "usdm", &self.to("fixed-income", amount, hook));
        let lend = Hook::Lend { date, notes: THOUSAND.into(), deadline, recipient: None };
        let lend = || usdm(THOUSAND, &lend);
        let borrower = self.0.at("trader").to_owned();
        let repay = |borrower| {
            let notes = THOUSAND.into();
            usdm(2 * THOUSAND, &Hook::Repay { date, asset: btc(), borrower, notes, deadline })
        };
        let paid_in = [
            vec![Step::Send("minter", lend())],
            self.later(date - self.now()),
            vec![Step::Send("minter", repay(Some(borrower.clone())))],
        ];
        let provide = Hook::ProvideUpTo {
            date,
            buy: (100 * ONE).into(),
            max_notes: Uint128::MAX,
            min_units: Uint128::one(),
            deadline,
        };
        let withdraw = Notes::Withdraw { date, units: THOUSAND.into(), recipient: None };
        let sell = Notes::Sell {
            date,
            notes: (100 * ONE).into(),
            min_out: Uint128::one(),
            deadline,
            recipient: None,
        };
        let claim = Notes::Claim { date, recipient: None };
        let liquidate =
            Hook::Liquidate { date, asset: btc(), borrower, min_taken: Uint128::one(), deadline, recipient };
        let take = Notes::Take { date, asset: btc(), amount: ONE.into(), recipient: None };
        let late = date + 2 * DAY - self.now();
        let mint = || self.call("staker", "membership", &mint(1));
        let tokens: NumTokensResponse = self.0.ask("membership", &membership::QueryMsg::NumTokens {});
        let token_id = (tokens.count + 1).to_string();
        let wear = || self.call("staker", "membership", &Member::Wear { token_id: token_id.clone() });
        let take_off = Member::TakeOff { token_id: token_id.clone() };
        let pay = || self.call("minter", "usdm", &self.pay("A-1001", 5 * ONE));
        let (invoice, signature) = self.invoice("A-1001", 5 * ONE);
        let refund = payments::Cw20HookMsg::Refund { merchant: 1, invoice: "A-1001".into() };
        let route = vec![hop(BUSD_BTC, busd()), hop(FOUR_DOLLARS, self.usdm())];
        let exchange = payments::ExecuteMsg::Pay { invoice, signature, route, deadline, refund_to: None };
        vec![
            Action::of("notes: lend", "minter", lend()),
            Action::of("notes: sell early", "minter", self.call("minter", "fixed-income", &sell))
                .after([Step::Send("minter", lend())]),
            Action::of("notes: claim", "minter", self.call("minter", "fixed-income", &claim))
                .after(paid_in.concat()),
            Action::of("notes: provide", "minter", usdm(2 * THOUSAND, &provide)),
            Action::of("notes: withdraw", "owner", self.call("owner", "fixed-income", &withdraw)),
            Action::of(
                "notes: borrow",
                "staker",
                vec![self.borrow(self.0.at("staker"), THOUSAND, 100 * ONE)],
            ),
            Action::of("notes: repay early", "minter", repay(None)).after([Step::Send(
                "minter",
                vec![self.borrow(self.0.at("minter"), 2 * THOUSAND, 100 * ONE)],
            )]),
            Action::of("notes: take collateral", "trader", self.call("trader", "fixed-income", &take)),
            Action::of("notes: liquidate", "minter", usdm(20 * THOUSAND, &liquidate)).after(self.later(late)),
            Action::of("membership: mint", "staker", mint()),
            Action::of("membership: wear", "staker", wear()).after([Step::Send("staker", mint())]),
            Action::of("membership: take off", "staker", self.call("staker", "membership", &take_off))
                .after([Step::Send("staker", mint()), Step::Send("staker", wear())]),
            Action::of("payments: pay in USDM", "minter", pay()),
            Action::of(
                "payments: pay through two pools",
                "trader",
                vec![self.0.call("trader", "payments", &exchange, &[("sats", 100_000)])],
            ),
            Action::of(
                "payments: refund",
                "keeper",
                self.call("keeper", "usdm", &self.to("payments", ONE, &refund)),
            )
            .after([Step::Send("minter", pay())]),
        ]
    }
}
