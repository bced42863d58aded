//! Test harness: the fixed-income contract with USDM, a mock oracle and a mock treasury.

use std::collections::BTreeMap;

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{
    to_json_binary, Addr, Binary, Coin, Deps, DepsMut, Empty, Env, MessageInfo, Response, StdError,
    StdResult, Uint128,
};
use cw_multi_test::{AppResponse, ContractWrapper};
use cw_storage_plus::{Item, Map};
use mars_fixed_income::contract;
use mars_fixed_income::market::Market;
use mars_fixed_income::state::{Holder, Loan, Term, BOOKS, COLLATERAL, HOLDERS, LOANS, SECURED_DEBT, TERMS};
use mars_sandbox::{decimal, Sandbox};
use mars_types::fixed_income::{
    self, AccountResponse, AuctionReceipt, BorrowReceipt, ClaimReceipt, ConfigResponse, Cw20HookMsg,
    DateResponse, ExecuteMsg, ForecloseReceipt, InstantiateMsg, LendReceipt, LiquidateReceipt, LoanResponse,
    Params, ProvideReceipt, QueryMsg, RepayReceipt, RollReceipt, SellReceipt, Size, WithdrawReceipt,
    AUCTION_STEP, LOCKED_UNITS,
};
use mars_types::oracle::{self, ActionKind, InspectResponse, Leg, PriceResponse, PricesResponse, Verdict};
use mars_types::treasury::{
    self, AssetEntry, AssetsResponse, Level, MintReceipt, MintRequirement, Recovery, RecoveryCause,
    RECOVERY_ENDED_KEY, RECOVERY_KEY, REGISTRY_KEY,
};
use mars_types::{
    Asset, AssetUnchecked, GuardianUnchecked, InvariantsResponse, Price, PriceBand, Refusal, RefusalCode,
    Simulation,
};
use serde::de::DeserializeOwned;

pub const ONE: u128 = 1_000_000;
pub const BTC: u128 = 100_000_000;
pub const DAY: u64 = 86_400;
/// Block time used by the test vectors.
pub const NOW: u64 = 1_800_000_000;
/// Maturity of the market in state A.
pub const MATURITY: u64 = NOW + 90 * DAY;
/// Default deadline, which never expires.
const NO_DEADLINE: u64 = u64::MAX;

/// A price in the oracle.
#[cw_serde]
pub struct Quote {
    price: Price,
    pool: Option<u32>,
    /// Time at which the price feed stopped.
    stale_since: Option<u64>,
}

const QUOTES: Map<&str, Quote> = Map::new("quotes");
const ASSETS: Item<Vec<AssetEntry>> = Item::new(REGISTRY_KEY);
/// The mock treasury's mint capacity, in uusdm.
const MINT_CAPACITY: Item<Uint128> = Item::new("mint_room");

pub struct World {
    pub chain: Sandbox,
    pub usdm: Asset,
    pub contract: Addr,
    treasury: Addr,
    oracle: Addr,
    /// USDM minted to each account by the harness, in uusdm.
    given: BTreeMap<String, u128>,
}

pub fn btc() -> Asset {
    Asset::Native("sats".into())
}

pub fn usdc() -> Asset {
    Asset::Native("uusdc".into())
}

pub fn eth() -> Asset {
    Asset::Native("aeth".into())
}

fn instantiate(_: DepsMut, _: Env, _: MessageInfo, _: Empty) -> StdResult<Response> {
    Ok(Response::new())
}

fn execute(_: DepsMut, _: Env, _: MessageInfo, _: Empty) -> StdResult<Response> {
    Err(StdError::generic_err("only queries"))
}

fn mock_oracle_query(deps: Deps, env: Env, msg: oracle::QueryMsg) -> StdResult<Binary> {
    let quote = |asset: &AssetUnchecked| QUOTES.may_load(deps.storage, &asset.to_string());
    let refusal = || Refusal::new(RefusalCode::NoPrice, "too few fresh reports", 0, 3);
    let price = |asset: AssetUnchecked| {
        let fresh = quote(&asset).unwrap().filter(|quote| quote.stale_since.is_none());
        let price = fresh.map(|quote| quote.price);
        PriceResponse {
            asset: asset.check(deps.api).unwrap(),
            price,
            refusal: price.is_none().then(refusal),
            held: None,
        }
    };
    match msg {
        oracle::QueryMsg::Price { asset } => to_json_binary(&price(asset)),
        oracle::QueryMsg::Prices { assets, .. } => to_json_binary(&PricesResponse {
            prices: assets.into_iter().map(price).collect(),
            market: None,
            peg: None,
        }),
        oracle::QueryMsg::Inspect { asset } => {
            let (quote, asset) = (quote(&asset)?, asset.check(deps.api).unwrap());
            let refused = quote.as_ref().is_none_or(|quote| quote.stale_since.is_some());
            let age = |quote: &Quote| quote.stale_since.map_or(0, |since| env.block.time.seconds() - since);
            let verdict = |action| Verdict { action, refusal: refused.then(refusal) };
            let leg = |quote: &Quote| Leg {
                asset: asset.clone(),
                source: "feeders".into(),
                pool: quote.pool,
                band: quote.price.band,
            };
            to_json_binary(&InspectResponse {
                path: quote.iter().map(leg).collect(),
                price: quote.map(|quote| Price { age: age(&quote), ..quote.price }),
                verdicts: ActionKind::ALL.map(verdict).into(),
                limited: None,
                held: None,
                asset,
            })
        }
        _ => Err(StdError::generic_err("only prices")),
    }
}

fn mock_treasury_query(deps: Deps, _: Env, msg: treasury::QueryMsg) -> StdResult<Binary> {
    match msg {
        treasury::QueryMsg::Assets {} => {
            to_json_binary(&AssetsResponse { assets: ASSETS.load(deps.storage)? })
        }
        treasury::QueryMsg::RequiredForMint { asset, usdm } => {
            let room = MINT_CAPACITY.may_load(deps.storage)?.unwrap_or_default();
            let (asset, price, fee) = (asset.check(deps.api).unwrap(), decimal("1"), Uint128::zero());
            let receipt = MintReceipt { asset, amount: usdm, price, value: usdm, fee, usdm, room };
            let refusal = Refusal::new(RefusalCode::SupplyCap, "above the cap", usdm, room);
            let simulation = Simulation::of(if usdm <= room { Ok(receipt) } else { Err(refusal) });
            to_json_binary(&MintRequirement { amount: usdm, simulation })
        }
        _ => Err(StdError::generic_err("only assets and mints")),
    }
}

impl World {
    /// Lists BTC, USDC and ETH as collateral. No pools are open.
    pub fn new() -> Self {
        let mut chain = Sandbox::new(NOW);
        let owner = chain.account("owner");
        let usdm = chain.token(&owner, "USDM");
        let code = ContractWrapper::new(execute, instantiate, mock_oracle_query);
        let oracle = chain.install(&owner, Box::new(code), &Empty {}).unwrap();
        let code = ContractWrapper::new(execute, instantiate, mock_treasury_query);
        let treasury = chain.install(&owner, Box::new(code), &Empty {}).unwrap();
        let mut world = Self {
            usdm: Asset::Cw20(usdm),
            contract: oracle.clone(),
            treasury,
            oracle,
            chain,
            given: BTreeMap::new(),
        };
        world.contract = world.install(&world.instantiate_msg()).unwrap();
        for (asset, level, decimals, price) in [
            (btc(), Level::Gold, 8, "60000"),
            (usdc(), Level::Stable, 6, "1"),
            (eth(), Level::LayerOne, 18, "3000"),
        ] {
            world.register(&asset, level, decimals);
            world.set_price(&asset, price);
            let cap = (1_000_000_000 * ONE).into();
            world.execute("owner", &ExecuteMsg::ListCollateral { asset: asset.into(), cap }).unwrap();
        }
        world
    }

    pub fn install(&mut self, msg: &InstantiateMsg) -> Result<Addr, Refusal> {
        let code = ContractWrapper::new(contract::execute, contract::instantiate, contract::query);
        let owner = self.account("owner");
        self.chain.install(&owner, Box::new(code.with_migrate(contract::migrate)), msg)
    }

    pub fn instantiate_msg(&self) -> InstantiateMsg {
        let guardian =
            GuardianUnchecked { address: self.account("guardian").into_string(), sunset: NOW + 365 * DAY };
        InstantiateMsg {
            owner: self.account("owner").into_string(),
            guardian: Some(guardian),
            usdm: self.usdm_token().into_string(),
            treasury: self.treasury.to_string(),
            oracle: self.oracle.to_string(),
            fee_collector: self.account("collector").into_string(),
            params: None,
        }
    }

    /// State A of the test vectors: a pool with 60,000 USDM, 40,000 notes and 100,000 shares. `provider`
    /// holds the shares, and `debtor` owes the notes against 10 BTC.
    pub fn state_a() -> Self {
        let mut world = Self::new();
        world.create_market(MATURITY);
        world.set_loan("debtor", &btc(), 10 * BTC, 40_000 * ONE);
        world.change_term(|term| term.notes = 40_000 * ONE);
        world.set_notes("lender", 0);
        world
    }

    /// Creates a market with 60,000 USDM and 100,000 shares, held by `provider`.
    pub fn create_market(&mut self, date: u64) {
        let (cash, units) = (60_000 * ONE, 100_000 * ONE);
        let (provider, owner, contract) =
            (self.account("provider"), self.account("owner"), self.contract.clone());
        self.chain.mint(&owner, &self.usdm.clone(), &contract, cash);
        self.chain.store(&contract, |storage| {
            let term = Term { cash, notes: 0, units, issued: 0, debt: 0, ..Self::market(NOW).term };
            TERMS.save(storage, date, &term).unwrap();
            let holder = Holder { units: units - LOCKED_UNITS.u128(), ..Holder::default() };
            HOLDERS.save(storage, (date, &provider), &holder).unwrap();
            let mut totals = BOOKS.load(storage).unwrap();
            totals.held += cash;
            BOOKS.save(storage, &totals).unwrap();
        });
    }

    /// Creates a loan at the default maturity and credits its notes to `lender`.
    pub fn set_loan(&mut self, who: &str, asset: &Asset, collateral: u128, debt: u128) {
        self.set_loan_at(MATURITY, who, asset, collateral, debt);
    }

    pub fn set_loan_at(&mut self, date: u64, who: &str, asset: &Asset, collateral: u128, debt: u128) {
        let (who, lender, key) = (self.account(who), self.account("lender"), asset.key());
        let (owner, contract) = (self.account("owner"), self.contract.clone());
        self.chain.mint(&owner, asset, &contract, collateral);
        self.chain.store(&contract, |storage| {
            LOANS.save(storage, (date, &key, &who), &Loan { collateral, debt }).unwrap();
            if debt > 0 {
                let others = SECURED_DEBT.may_load(storage, (date, &key)).unwrap().unwrap_or_default();
                SECURED_DEBT.save(storage, (date, &key), &(others + debt)).unwrap();
            }
            let mut entry = COLLATERAL.may_load(storage, &key).unwrap().unwrap();
            entry.debt += debt;
            entry.locked += collateral;
            COLLATERAL.save(storage, &key, &entry).unwrap();
            let mut totals = BOOKS.load(storage).unwrap();
            totals.debt += debt;
            BOOKS.save(storage, &totals).unwrap();
            let mut term = TERMS.may_load(storage, date).unwrap().unwrap();
            term.issued += debt;
            term.debt += debt;
            TERMS.save(storage, date, &term).unwrap();
            let mut holder = HOLDERS.may_load(storage, (date, &lender)).unwrap().unwrap_or_default();
            holder.notes += debt;
            HOLDERS.save(storage, (date, &lender), &holder).unwrap();
        });
    }

    pub fn set_notes(&mut self, who: &str, notes: u128) {
        let who = self.account(who);
        self.chain.store(&self.contract.clone(), |storage| {
            let holder = HOLDERS.may_load(storage, (MATURITY, &who)).unwrap().unwrap_or_default();
            HOLDERS.save(storage, (MATURITY, &who), &Holder { notes, ..holder }).unwrap();
        });
    }

    pub fn change_term(&mut self, change: impl FnOnce(&mut Term)) {
        self.chain.store(&self.contract.clone(), |storage| {
            let mut term = TERMS.may_load(storage, MATURITY).unwrap().unwrap();
            change(&mut term);
            TERMS.save(storage, MATURITY, &term).unwrap();
        });
    }

    /// The market of state A at time `now`, without a chain.
    pub fn market(now: u64) -> Market {
        let term = Term {
            params: Params::default(),
            cash: 60_000 * ONE,
            notes: 40_000 * ONE,
            units: 100_000 * ONE,
            issued: 100_000 * ONE,
            debt: 100_000 * ONE,
            paid: 0,
            lost: 0,
            late: 0,
            claimed: 0,
        };
        Market { date: MATURITY, now, term }
    }

    pub fn account(&self, name: &str) -> Addr {
        self.chain.account(name)
    }

    fn usdm_token(&self) -> Addr {
        match &self.usdm {
            Asset::Cw20(token) => token.clone(),
            Asset::Native(denom) => panic!("{denom} is not a token"),
        }
    }

    pub fn register(&mut self, asset: &Asset, level: Level, decimals: u8) {
        let (cap, held) = (Uint128::MAX, Uint128::zero());
        let entry = AssetEntry { asset: asset.clone(), level, decimals, cap, listed: true, held };
        self.change_assets(|assets| assets.push(entry));
    }

    pub fn change_assets(&mut self, change: impl FnOnce(&mut Vec<AssetEntry>)) {
        self.chain.store(&self.treasury.clone(), |storage| {
            let mut assets = ASSETS.may_load(storage).unwrap().unwrap_or_default();
            change(&mut assets);
            ASSETS.save(storage, &assets).unwrap();
        });
    }

    /// Sets the mock treasury's mint capacity, which starts at zero.
    pub fn set_mint_capacity(&mut self, usdm: u128) {
        self.chain
            .store(&self.treasury.clone(), |storage| MINT_CAPACITY.save(storage, &usdm.into()).unwrap());
    }

    /// Sets `low`, `high` and the median to the same price.
    pub fn set_price(&mut self, asset: &Asset, price: &str) {
        self.set_band(asset, [price, price], None);
    }

    pub fn set_band(&mut self, asset: &Asset, [low, high]: [&str; 2], pool: Option<u32>) {
        let band = PriceBand { low: decimal(low), high: decimal(high) };
        let price = Price { band, median: band.low, age: 0 };
        self.chain.store(&self.oracle.clone(), |storage| {
            QUOTES.save(storage, &asset.key(), &Quote { price, pool, stale_since: None }).unwrap();
        });
    }

    /// Stops the price feed, so that the last price is unusable and starts to age.
    pub fn stop_feed(&mut self, asset: &Asset) {
        let stale_since = Some(self.chain.now());
        self.chain.store(&self.oracle.clone(), |storage| {
            let quote = QUOTES.load(storage, &asset.key()).unwrap();
            QUOTES.save(storage, &asset.key(), &Quote { stale_since, ..quote }).unwrap();
        });
    }

    pub fn remove_price(&mut self, asset: &Asset) {
        self.chain.store(&self.oracle.clone(), |storage| QUOTES.remove(storage, &asset.key()));
    }

    pub fn start_recovery(&mut self) {
        let recovery = Recovery { since: self.chain.now(), cause: RecoveryCause::Declared };
        self.chain.store(&self.treasury.clone(), |storage| {
            Item::new(RECOVERY_KEY).save(storage, &recovery).unwrap();
        });
    }

    /// Ends a recovery at this block time.
    pub fn end_recovery(&mut self, at: u64) {
        self.chain.store(&self.treasury.clone(), |storage| {
            Item::<Recovery>::new(RECOVERY_KEY).remove(storage);
            Item::new(RECOVERY_ENDED_KEY).save(storage, &at).unwrap();
        });
    }

    pub fn give(&mut self, who: &str, asset: &Asset, amount: u128) {
        if amount == 0 {
            return;
        }
        if *asset == self.usdm {
            *self.given.entry(who.into()).or_default() += amount;
        }
        let (owner, who) = (self.account("owner"), self.account(who));
        self.chain.mint(&owner, asset, &who, amount);
    }

    pub fn balance(&self, who: &str, asset: &Asset) -> u128 {
        self.chain.balance(&self.account(who), asset)
    }

    pub fn usdm_of(&self, who: &str) -> u128 {
        self.balance(who, &self.usdm)
    }

    /// An account's net profit or loss, in uusdm.
    pub fn gain(&self, who: &str) -> i128 {
        let given = self.given.get(who).copied().unwrap_or_default();
        i128::try_from(self.usdm_of(who)).unwrap() - i128::try_from(given).unwrap()
    }

    pub fn execute(&mut self, who: &str, msg: &ExecuteMsg) -> Result<AppResponse, Refusal> {
        let (who, contract) = (self.account(who), self.contract.clone());
        self.chain.execute(&who, &contract, msg, &[])
    }

    /// Sends USDM. The sender is funded if necessary.
    pub fn send(&mut self, who: &str, usdm: u128, hook: &Cw20HookMsg) -> Result<AppResponse, Refusal> {
        let shortfall = usdm.saturating_sub(self.usdm_of(who));
        if shortfall > 0 {
            self.give(who, &self.usdm.clone(), shortfall);
        }
        let (who, token, contract) = (self.account(who), self.usdm_token(), self.contract.clone());
        self.chain.send(&who, &token, &contract, usdm, hook)
    }

    pub fn query<T: DeserializeOwned>(&self, msg: &QueryMsg) -> T {
        self.chain.query(&self.contract, msg)
    }

    /// Simulates and executes an operation, and asserts that both agree. Only the caller's own limits may
    /// make execution fail after a successful simulation.
    fn simulate_and_execute<T: DeserializeOwned>(
        &mut self,
        simulation: &QueryMsg,
        run: impl FnOnce(&mut Self) -> Result<AppResponse, Refusal>,
    ) -> Result<T, Refusal> {
        let simulated = self.query::<Simulation<T>>(simulation).result();
        match (simulated, run(self)) {
            (Ok(receipt), Ok(_)) => Ok(receipt),
            (Err(predicted), Err(refusal)) => {
                assert_eq!(predicted, refusal);
                Err(refusal)
            }
            (Ok(_), Err(refusal)) => {
                use RefusalCode::{DeadlinePassed, MaxIn, MinOut};
                assert!(matches!(refusal.code, DeadlinePassed | MaxIn | MinOut), "not simulated: {refusal}");
                Err(refusal)
            }
            (Err(predicted), Ok(_)) => panic!("executed, though the simulation says {predicted}"),
        }
    }

    /// Lends, sending twice the notes' face value.
    pub fn lend(&mut self, who: &str, date: u64, notes: u128) -> Result<LendReceipt, Refusal> {
        let hook = Cw20HookMsg::Lend { date, notes: notes.into(), deadline: NO_DEADLINE, recipient: None };
        let simulation = QueryMsg::SimulateLend { date, size: Size::Notes(notes.into()) };
        self.simulate_and_execute(&simulation, |world| world.send(who, 2 * notes, &hook))
    }

    pub fn provide(
        &mut self,
        who: &str,
        date: u64,
        usdm: u128,
        buy: u128,
    ) -> Result<ProvideReceipt, Refusal> {
        let address = self.account(who).into_string();
        let hook =
            Cw20HookMsg::Provide { date, buy: buy.into(), min_units: Uint128::zero(), deadline: NO_DEADLINE };
        let simulation =
            QueryMsg::SimulateProvide { date, address, usdm: usdm.into(), buy: Some(buy.into()) };
        self.simulate_and_execute(&simulation, |world| world.send(who, usdm, &hook))
    }

    /// Adds liquidity, buying as few notes as possible.
    pub fn provide_usdm(&mut self, who: &str, date: u64, usdm: u128) -> Result<ProvideReceipt, Refusal> {
        let address = self.account(who).into_string();
        let simulation = QueryMsg::SimulateProvide { date, address, usdm: usdm.into(), buy: None };
        let predicted = self.query::<Simulation<ProvideReceipt>>(&simulation).result()?;
        self.provide(who, date, usdm, predicted.bought.u128())
    }

    pub fn borrow(
        &mut self,
        who: &str,
        date: u64,
        asset: &Asset,
        collateral: u128,
        notes: u128,
    ) -> Result<BorrowReceipt, Refusal> {
        self.give(who, asset, collateral);
        let simulation = QueryMsg::SimulateBorrow {
            date,
            asset: asset.clone().into(),
            borrower: self.account(who).into_string(),
            collateral: collateral.into(),
            size: Size::Notes(notes.into()),
        };
        let (notes, min_out, deadline, recipient) = (notes.into(), Uint128::zero(), NO_DEADLINE, None);
        let (account, contract) = (self.account(who), self.contract.clone());
        self.simulate_and_execute(&simulation, |world| match asset {
            Asset::Cw20(token) => {
                let hook = Cw20HookMsg::Borrow { date, notes, min_out, deadline, recipient };
                world.chain.send(&account, token, &contract, collateral, &hook)
            }
            Asset::Native(denom) => {
                let asset = asset.clone().into();
                let msg = ExecuteMsg::Borrow { date, asset, notes, min_out, deadline, recipient };
                let funds: Vec<Coin> =
                    (collateral > 0).then(|| Coin::new(collateral, denom)).into_iter().collect();
                world.chain.execute(&account, &contract, &msg, &funds)
            }
        })
    }

    /// Repays, sending twice the debt's face value.
    pub fn repay(&mut self, who: &str, asset: &Asset, notes: u128) -> Result<RepayReceipt, Refusal> {
        self.repay_at(who, MATURITY, asset, notes)
    }

    pub fn repay_at(
        &mut self,
        who: &str,
        date: u64,
        asset: &Asset,
        notes: u128,
    ) -> Result<RepayReceipt, Refusal> {
        let (borrower, size) = (self.account(who).into_string(), Size::Notes(notes.into()));
        let asset: AssetUnchecked = asset.clone().into();
        let simulation = QueryMsg::SimulateRepay { date, asset: asset.clone(), borrower, size };
        let hook =
            Cw20HookMsg::Repay { date, asset, borrower: None, notes: notes.into(), deadline: NO_DEADLINE };
        self.simulate_and_execute(&simulation, |world| world.send(who, 2 * notes, &hook))
    }

    /// Liquidates the borrower's loan from the `liquidator` account.
    pub fn liquidate(
        &mut self,
        borrower: &str,
        asset: &Asset,
        usdm: u128,
    ) -> Result<LiquidateReceipt, Refusal> {
        self.liquidate_at(MATURITY, borrower, asset, usdm)
    }

    pub fn liquidate_at(
        &mut self,
        date: u64,
        borrower: &str,
        asset: &Asset,
        usdm: u128,
    ) -> Result<LiquidateReceipt, Refusal> {
        let borrower = self.account(borrower).into_string();
        let asset: AssetUnchecked = asset.clone().into();
        let simulation = QueryMsg::SimulateLiquidate {
            date,
            asset: asset.clone(),
            borrower: borrower.clone(),
            usdm: usdm.into(),
        };
        let (min_taken, deadline, recipient) = (Uint128::zero(), NO_DEADLINE, None);
        let hook = Cw20HookMsg::Liquidate { date, asset, borrower, min_taken, deadline, recipient };
        self.simulate_and_execute(&simulation, |world| world.send("liquidator", usdm, &hook))
    }

    /// Starts an auction, or advances its clock.
    pub fn auction(&mut self, date: u64, borrower: &str, asset: &Asset) -> Result<AuctionReceipt, Refusal> {
        let (borrower, asset): (_, AssetUnchecked) =
            (self.account(borrower).into_string(), asset.clone().into());
        let simulation = QueryMsg::SimulateAuction { date, asset: asset.clone(), borrower: borrower.clone() };
        self.simulate_and_execute(&simulation, |world| {
            world.execute("keeper", &ExecuteMsg::Auction { date, asset, borrower })
        })
    }

    /// Keeps the auction of a BTC loan running for this many hours.
    pub fn run_auction(&mut self, borrower: &str, hours: u64) -> AuctionReceipt {
        let mut receipt = self.auction(MATURITY, borrower, &btc()).unwrap();
        for _ in 0..hours {
            self.chain.advance(AUCTION_STEP);
            receipt = self.auction(MATURITY, borrower, &btc()).unwrap();
        }
        receipt
    }

    pub fn foreclose(
        &mut self,
        date: u64,
        borrower: &str,
        asset: &Asset,
    ) -> Result<ForecloseReceipt, Refusal> {
        let (borrower, asset): (_, AssetUnchecked) =
            (self.account(borrower).into_string(), asset.clone().into());
        let simulation =
            QueryMsg::SimulateForeclose { date, asset: asset.clone(), borrower: borrower.clone() };
        self.simulate_and_execute(&simulation, |world| {
            world.execute("keeper", &ExecuteMsg::Foreclose { date, asset, borrower })
        })
    }

    pub fn take(&mut self, who: &str, asset: &Asset, amount: u128) -> Result<fixed_income::Loan, Refusal> {
        self.take_at(who, MATURITY, asset, amount)
    }

    pub fn take_at(
        &mut self,
        who: &str,
        date: u64,
        asset: &Asset,
        amount: u128,
    ) -> Result<fixed_income::Loan, Refusal> {
        let (borrower, asset): (_, AssetUnchecked) = (self.account(who).into_string(), asset.clone().into());
        let amount = amount.into();
        let simulation = QueryMsg::SimulateTake { date, asset: asset.clone(), borrower, amount };
        let msg = ExecuteMsg::Take { date, asset, amount, recipient: None };
        self.simulate_and_execute(&simulation, |world| world.execute(who, &msg))
    }

    pub fn roll(
        &mut self,
        who: &str,
        [from, to]: [u64; 2],
        asset: &Asset,
        notes: u128,
    ) -> Result<RollReceipt, Refusal> {
        let (borrower, asset): (_, AssetUnchecked) = (self.account(who).into_string(), asset.clone().into());
        let (notes, min_out, deadline) = (notes.into(), Uint128::zero(), NO_DEADLINE);
        let simulation =
            QueryMsg::SimulateRoll { from, to, asset: asset.clone(), borrower, size: Size::Notes(notes) };
        let msg = ExecuteMsg::Roll { from, to, asset, notes, min_out, deadline };
        self.simulate_and_execute(&simulation, |world| world.execute(who, &msg))
    }

    pub fn sell(&mut self, who: &str, date: u64, notes: u128) -> Result<SellReceipt, Refusal> {
        let (address, notes) = (self.account(who).into_string(), notes.into());
        let simulation = QueryMsg::SimulateSell { date, address, size: Size::Notes(notes) };
        let msg = ExecuteMsg::Sell {
            date,
            notes,
            min_out: Uint128::zero(),
            deadline: NO_DEADLINE,
            recipient: None,
        };
        self.simulate_and_execute(&simulation, |world| world.execute(who, &msg))
    }

    pub fn withdraw(&mut self, who: &str, date: u64, units: u128) -> Result<WithdrawReceipt, Refusal> {
        let (address, units) = (self.account(who).into_string(), units.into());
        let simulation = QueryMsg::SimulateWithdraw { date, address, units };
        self.simulate_and_execute(&simulation, |world| {
            world.execute(who, &ExecuteMsg::Withdraw { date, units, recipient: None })
        })
    }

    /// Claims and returns the total payout.
    pub fn claim(&mut self, who: &str, date: u64) -> Result<u128, Refusal> {
        let simulation = QueryMsg::SimulateClaim { date, address: self.account(who).into_string() };
        let before = self.usdm_of(who);
        let receipt: ClaimReceipt = self.simulate_and_execute(&simulation, |world| {
            world.execute(who, &ExecuteMsg::Claim { date, recipient: None })
        })?;
        let paid = self.usdm_of(who) - before;
        assert_eq!(paid, (receipt.withdrawn + receipt.paid).u128());
        Ok(paid)
    }

    pub fn date(&self, date: u64) -> DateResponse {
        self.query(&QueryMsg::Date { date })
    }

    pub fn config(&self) -> ConfigResponse {
        self.query(&QueryMsg::Config {})
    }

    pub fn holder(&self, who: &str, date: u64) -> AccountResponse {
        self.query(&QueryMsg::Account { date, address: self.account(who).into_string() })
    }

    pub fn loan(&self, who: &str, date: u64, asset: &Asset) -> LoanResponse {
        let (asset, borrower) = (asset.clone().into(), self.account(who).into_string());
        self.query(&QueryMsg::Loan { date, asset, borrower })
    }

    #[track_caller]
    pub fn assert_invariants(&self) {
        let report: InvariantsResponse = self.query(&QueryMsg::Invariants {});
        let broken: Vec<_> = report.invariants.iter().filter(|invariant| !invariant.holds).collect();
        assert!(broken.is_empty(), "{broken:#?}");
    }
}
