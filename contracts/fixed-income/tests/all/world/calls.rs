//! The contract's operations. Each is simulated first, and its sender is given the funds that it needs.

use cosmwasm_std::{Coin, Uint128};
use cw_multi_test::AppResponse;
use mars_types::fixed_income::{
    self, AuctionReceipt, BorrowReceipt, ClaimReceipt, Cw20HookMsg, ExecuteMsg, ForecloseReceipt,
    LendReceipt, LiquidateReceipt, ProvideReceipt, QueryMsg, RepayReceipt, RollReceipt, SellReceipt, Size,
    WithdrawReceipt, AUCTION_STEP,
};
use mars_types::{Asset, AssetUnchecked, Refusal, RefusalCode, Simulation};
use serde::de::DeserializeOwned;

use super::{btc, World, MATURITY};

const NO_DEADLINE: u64 = u64::MAX;

impl World {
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
        let hook = Cw20HookMsg::ProvideUpTo {
            date,
            buy: buy.into(),
            max_notes: Uint128::MAX,
            min_units: Uint128::zero(),
            deadline: NO_DEADLINE,
        };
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
        let (account, contract) = (self.account(who), self.mars.fixed_income.clone());
        self.simulate_and_execute(&simulation, |world| match asset {
            Asset::Cw20(token) => {
                let hook = Cw20HookMsg::Borrow { date, notes, min_out, deadline, recipient };
                world.mars.send_token(&account, token, &contract, collateral, &hook)
            }
            Asset::Native(denom) => {
                let asset = asset.clone().into();
                let msg = ExecuteMsg::Borrow { date, asset, notes, min_out, deadline, recipient };
                let funds: Vec<Coin> =
                    (collateral > 0).then(|| Coin::new(collateral, denom)).into_iter().collect();
                world.execute_with(who, &msg, &funds)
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
            self.mars.advance(AUCTION_STEP);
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
}
