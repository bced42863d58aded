//! What a new user tries on the copy, with real messages. Each attempt is undone afterwards.

use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::{Decimal, Decimal256, Uint128};
use cw20::Cw20ExecuteMsg;
use mars_client::Error;
use mars_client::io::json::json_of;
use mars_client::network::names::{DAO, FIXED_INCOME, STAKING, SWAP, TREASURY};
use mars_client::protocol::pools;
use mars_format::refusal::Readable;
use mars_format::subject::Subject;
use mars_inspect::doctor::decimals::Declared;
use mars_node::Event;
use mars_types::fixed_income::CollateralResponse;
use mars_types::governance::{self, Choice, ProposalResponse, ProposalsResponse, TIMELOCK_BLOCKS};
use mars_types::swap::PoolResponse;
use mars_types::token::XMS_SUPPLY;
use mars_types::treasury::AssetsResponse;
use mars_types::{AssetUnchecked, staking};
use serde::Serialize;
use serde_json::{Value, json};

use crate::market::Market;
use crate::payments::paid_in;
use crate::reading::{Kind, Reading, Worth};
use crate::replica::{Replica, execute};
use crate::requests::subject;

/// One USDM, XMS or LP token.
const TOKEN: u128 = 1_000_000;
const LOAN: u128 = 1_000 * TOKEN;
const TOKEN_DECIMALS: u32 = 6;
/// A whole coin can exceed the cap of a new asset, so a sample is worth at most this many dollars.
const MAX_SAMPLE: Decimal256 = Decimal256::percent(200_000);
/// An action is tried with up to this power of ten times its sample.
const MAX_SCALE: u32 = 8;
/// Maturities are multiples of 30 days, and a new one comes up within three of those.
const MONTH: u64 = 30 * 86_400;
const MAX_MONTHS: usize = 4;
const NO_DEADLINE: u64 = u64::MAX;

#[derive(Clone, Copy, PartialEq)]
enum Maturity {
    Open,
    New,
}

/// Contracts' addresses, each with the subject of a request that has worked.
pub type Served = BTreeSet<(String, String)>;

pub struct Probes<'a> {
    pub replica: &'a mut Replica,
    pub market: &'a Market,
    /// In USD.
    pub prices: BTreeMap<AssetUnchecked, Decimal>,
    pub declared: &'a [Declared],
    pub readings: &'a mut Vec<(String, Reading)>,
    pub served: &'a mut Served,
}

impl Probes<'_> {
    pub async fn run(mut self) -> Result<(), Error> {
        self.treasury().await?;

        // If they cannot be listed, their readings are missing, which is a warning too.
        for pool in pools::known(&self.replica.mars, &[]).await.unwrap_or_default() {
            self.pool(&pool)?;
        }
        let start = self.replica.snapshot();
        if self.replica.address(FIXED_INCOME).is_ok() {
            let lent = self.loans().await.map(|()| Reading::figure("works"));
            self.record("listing maturities and collateral".into(), lent);
            self.replica.revert(&start)?;
        }
        let passed = self.pass_a_proposal().await.map(|()| Reading::figure("works"));
        self.record("a majority that stakes, passes a proposal and unstakes".into(), passed);
        self.replica.revert(&start)
    }

    async fn treasury(&mut self) -> Result<(), Error> {
        let usdm = self.token("usdm")?;
        self.prices.insert(usdm.clone(), Decimal::one());
        let exit = json!({"claim_basket": {"basket": {"min_out": [], "skip": [], "deadline": NO_DEADLINE}}});
        self.trade("exit of", (&usdm, 1_000 * TOKEN), TREASURY, &exit, Kind::Exit)?;
        let redeem = json!({"redeem": {"min_out": "0", "deadline": NO_DEADLINE, "queue": false}});
        self.trade("redemption of", (&usdm, 1_000 * TOKEN), TREASURY, &redeem, Kind::Trade)?;
        let mint = json!({"mint": {"min_out": "0", "deadline": NO_DEADLINE}});
        let listed: Option<AssetsResponse> =
            self.replica.mars.ask(TREASURY, &json!({"assets": {}})).await.ok();
        for entry in listed.into_iter().flat_map(|it| it.assets).filter(|it| it.listed && !it.cap.is_zero()) {
            let asset = entry.asset.into();
            self.trade("mint with", (&asset, self.sample(&asset, 1)), TREASURY, &mint, Kind::Trade)?;
        }
        Ok(())
    }

    /// Only a new maturity gets the present parameters. If all are open, this borrows at the largest, and then waits
    /// for the next.
    async fn loans(&mut self) -> Result<(), Error> {
        let mut dates = self.replica.mars.loans().maturities().await?;
        let largest = dates
            .dates
            .iter()
            .filter(|it| it.date > self.replica.now() && it.closed.is_none() && it.room.u128() >= LOAN)
            .max_by_key(|it| it.room);
        if let Some(open) = largest.filter(|_| dates.can_open.is_empty()) {
            self.borrow(open.date, Maturity::Open).await?;
        }
        for _ in 0..MAX_MONTHS {
            if let Some(&date) = dates.can_open.last() {
                return self.borrow(date, Maturity::New).await;
            }
            let next = (self.replica.now() / MONTH + 1) * MONTH;
            self.market.pass(self.replica, &[next, next + 200]).await?;
            dates = self.replica.mars.loans().maturities().await?;
        }
        Ok(())
    }

    async fn borrow(&mut self, date: u64, maturity: Maturity) -> Result<(), Error> {
        let listed: CollateralResponse =
            self.replica.mars.ask(FIXED_INCOME, &json!({"collateral": {}})).await?;
        let (usdm, notes) = (self.token("usdm")?, LOAN);
        let loan = if maturity == Maturity::New { "loan" } else { "loan at an open maturity" };
        let provide = json!({"provide_up_to": {"date": date, "buy": "0", "max_notes": Uint128::MAX, "min_units": "0", "deadline": NO_DEADLINE}});
        for entry in listed.collateral.into_iter().filter(|entry| entry.open) {
            let asset = entry.asset.into();
            let collateral = self.sample(&asset, u128::MAX).saturating_mul(100);
            let action = format!("{loan} against {} of", self.replica.mars.symbol(&asset));
            self.probe(&action, (&usdm, notes), |_| Kind::Figure, |probes, scale| {
                let notes = Uint128::new(notes.saturating_mul(scale));
                // The deposit grows with the loan, so that only the protocol limits it.
                if maturity == Maturity::New {
                    probes.pay((&usdm, notes.u128().saturating_mul(100)), FIXED_INCOME, &provide)?;
                }
                let borrow = json!({"borrow": {"date": date, "asset": asset, "notes": notes, "min_out": "0", "deadline": NO_DEADLINE}});
                probes.pay((&asset, collateral.saturating_mul(scale)), FIXED_INCOME, &borrow)
            })?;
        }
        Ok(())
    }

    fn pool(
        &mut self,
        PoolResponse { pool, assets, lp_token, opened, .. }: &PoolResponse,
    ) -> Result<(), Error> {
        if opened.is_none() {
            return Ok(());
        }
        for (offer, ask) in assets.iter().zip(assets.iter().cycle().skip(1)) {
            let (offer, route) = (offer.asset.clone().into(), json!([{"pool": pool, "ask": ask.asset}]));
            let swap = json!({"swap": {"route": route, "min_out": "0", "deadline": NO_DEADLINE}});
            self.trade(
                &format!("swap in pool {pool} of"),
                (&offer, self.sample(&offer, 1)),
                SWAP,
                &swap,
                Kind::Trade,
            )?;
        }
        let withdraw =
            json!({"withdraw": {"pool": pool, "min_outs": vec!["0"; assets.len()], "deadline": NO_DEADLINE}});
        self.trade("withdrawal of", (&AssetUnchecked::cw20(lp_token), TOKEN), SWAP, &withdraw, |_| {
            Kind::Figure
        })
    }

    /// Every other mistake can be repaired only while this works.
    async fn pass_a_proposal(&mut self) -> Result<(), Error> {
        use governance::ExecuteMsg;
        let (voter, stake) = (self.replica.newcomer(), XMS_SUPPLY.u128() / 2);
        self.pay((&self.token("xms")?, stake), STAKING, &json!({"stake": {}}))?;
        self.replica.mine(1, self.replica.now())?;
        let harmless =
            Cw20ExecuteMsg::IncreaseAllowance { spender: voter, amount: Uint128::one(), expires: None };
        let messages = vec![execute(self.replica.address("xms")?, &harmless, vec![])?];
        self.call(
            DAO,
            &ExecuteMsg::Propose { title: "-".into(), description: "-".into(), messages, dry_run: None },
        )?;
        let newest: ProposalsResponse =
            self.replica.mars.ask(DAO, &json!({"proposals": {"limit": 1}})).await?;
        let proposal = newest.proposals.first().map_or(0, |summary| summary.proposal);
        let ProposalResponse { starts, ends, .. } = self.replica.mars.governance().proposal(proposal).await?;
        self.replica.mine(1, starts)?;
        self.call(DAO, &ExecuteMsg::Vote { proposal, choice: Choice::For })?;
        self.replica.mine(1, ends)?;
        self.call(DAO, &ExecuteMsg::Queue { proposal })?;
        let ProposalResponse { eta, .. } = self.replica.mars.governance().proposal(proposal).await?;
        self.replica.mine(TIMELOCK_BLOCKS, eta.unwrap_or_default())?;
        self.call(DAO, &ExecuteMsg::Execute { proposal })?;
        self.call(STAKING, &staking::ExecuteMsg::Unstake { amount: stake.into() })
    }

    /// Probes an action that consists of paying a contract.
    fn trade(
        &mut self,
        action: &str,
        (asset, amount): (&AssetUnchecked, u128),
        contract: &str,
        msg: &Value,
        kind: fn(Worth) -> Kind,
    ) -> Result<(), Error> {
        self.probe(action, (asset, amount), kind, |probes, scale| {
            probes.pay((asset, amount.saturating_mul(scale)), contract, msg)
        })
    }

    /// Records what comes back for a sample, and the largest power of ten that works. `act` takes a multiple of the
    /// sample.
    fn probe(
        &mut self,
        action: &str,
        (asset, amount): (&AssetUnchecked, u128),
        kind: fn(Worth) -> Kind,
        act: impl Fn(&mut Self, u128) -> Result<Vec<Event>, Error>,
    ) -> Result<(), Error> {
        let (start, user, xms) = (self.replica.snapshot(), self.replica.newcomer(), self.token("xms")?);
        let reading = act(self, 1).map(|events| {
            let (mut worth, mut texts) =
                (Worth { given: self.value(asset, amount), ..Worth::default() }, vec![]);
            let paid = paid_in(&self.replica.mars, &events);
            for payment in paid.iter().filter(|payment| payment.to.as_ref() == Some(&user)) {
                let value = self.value(&payment.asset, payment.units().u128());
                worth.received = worth.received.saturating_add(value);
                if payment.asset != xms {
                    worth.backing = worth.backing.saturating_add(value);
                }
                texts.push(self.replica.mars.show_amount(&payment.asset, payment.units()));
            }
            match texts.is_empty() {
                true => Reading { text: "nothing".into(), kind: Kind::Refused },
                false => Reading { text: texts.join(" and "), kind: kind(worth) },
            }
        });
        let works = reading.as_ref().is_ok_and(|it| !matches!(it.kind, Kind::Refused));
        self.record(format!("{action} {}", self.replica.mars.show_amount(asset, amount.into())), reading);
        self.replica.revert(&start)?;
        if !works {
            return Ok(());
        }
        let mut largest = amount;
        for scale in (1..=MAX_SCALE).map(|digits| 10u128.pow(digits)) {
            let outcome = act(self, scale);
            self.replica.revert(&start)?;
            if outcome.is_err() {
                break;
            }
            largest = amount.saturating_mul(scale);
        }
        let mars = &self.replica.mars;
        let subject = format!("largest {action} {}, as a power of ten", mars.symbol(asset));
        let text = mars.show_amount(asset, largest.into());
        self.readings.push((subject, Reading { text, kind: Kind::Size(largest) }));
        Ok(())
    }

    /// Gives the new user an amount, and has them send it to a contract.
    fn pay(
        &mut self,
        payment: (&AssetUnchecked, u128),
        contract: &str,
        msg: &Value,
    ) -> Result<Vec<Event>, Error> {
        let (user, contract) = (self.replica.newcomer(), self.replica.address(contract)?);
        let message = self.replica.funded(&user, payment, contract.clone(), msg)?;
        let events = self.replica.send(&user, &message, None)?;
        let kind = if matches!(payment.0, AssetUnchecked::Cw20(_)) { "hook" } else { "message" };
        self.served.insert((contract, subject(kind, msg)));
        Ok(events)
    }

    fn call(&mut self, contract: &str, msg: &impl Serialize) -> Result<(), Error> {
        self.replica.call(&self.replica.newcomer(), contract, msg)?;
        self.served.insert((self.replica.address(contract)?, subject("message", &json_of(msg)?)));
        Ok(())
    }

    fn record(&mut self, subject: String, reading: Result<Reading, Error>) {
        let reading = reading.unwrap_or_else(|failure| {
            Reading::refused(&failure.text_in(&self.replica.mars, &Subject::default()))
        });
        self.readings.push((subject, reading));
    }

    fn token(&self, name: &str) -> Result<AssetUnchecked, Error> {
        self.replica.address(name).map(AssetUnchecked::Cw20)
    }

    /// The network file comes first, because the proposal may declare the wrong ones.
    fn decimals(&self, asset: &AssetUnchecked) -> u32 {
        let declared = || self.declared.iter().find(|it| it.asset == *asset).map(|it| it.decimals.into());
        self.replica
            .mars
            .file_asset(asset)
            .map(|it| it.decimals())
            .or_else(declared)
            .unwrap_or(TOKEN_DECIMALS)
    }

    /// In USD. Without a price, a coin counts as $1.
    fn value(&self, asset: &AssetUnchecked, amount: u128) -> Decimal256 {
        let coins = Decimal256::from_atomics(amount, self.decimals(asset)).unwrap_or(Decimal256::MAX);
        coins.saturating_mul(self.prices.get(asset).copied().unwrap_or(Decimal::one()).into())
    }

    /// The largest power of ten that is neither more than this many coins, nor worth more than [`MAX_SAMPLE`].
    fn sample(&self, asset: &AssetUnchecked, coins: u128) -> u128 {
        let max = coins.saturating_mul(10u128.saturating_pow(self.decimals(asset)));
        let mut amounts = (0..=max.ilog10()).rev().map(|digits| 10u128.pow(digits));
        amounts.find(|amount| self.value(asset, *amount) <= MAX_SAMPLE).unwrap_or(1)
    }
}
