//! Fixed income. Every message is simulated and executed, and both must agree.

use cosmwasm_std::{Addr, Coin, Uint128};
use cw_multi_test::AppResponse;
use mars_types::fixed_income::{
    BorrowReceipt, ClaimReceipt, CollateralResponse, Cw20HookMsg, DateResponse, DatesResponse, ExecuteMsg,
    InstantiateMsg, LendReceipt, LiquidateReceipt, LoanKeyUnchecked, LoanResponse, LoansResponse,
    ProvideReceipt, QueryMsg, RepayReceipt, Size,
};
use mars_types::{Asset, AssetUnchecked, GuardianUnchecked, Refusal, Simulation};
use serde::de::DeserializeOwned;

use crate::actions::{agree, message};
use crate::actors::Actor::Owner;
use crate::actors::Who;
use crate::asserts::assert_hold;
use crate::contract::Contract;
use crate::deploy::Mars;
use crate::tokens::Token;

/// Accepted as collateral from the start, each up to a billion notes.
const COLLATERAL: [Token; 3] = [Token::Usdc, Token::Btc, Token::Eth];

impl Mars {
    pub(crate) fn deploy_fixed_income(&mut self, guardian: Option<GuardianUnchecked>) -> Addr {
        let msg = InstantiateMsg {
            owner: Owner.addr().into_string(),
            guardian,
            usdm: self.usdm.to_string(),
            treasury: self.treasury.to_string(),
            oracle: self.oracle.to_string(),
            fee_collector: self.collector.to_string(),
            params: None,
        };
        self.install(Contract::FixedIncome, &msg)
    }

    /// The owner accepts USDC, BTC and ETH, which need prices first.
    pub fn accept_collateral(&mut self) {
        for token in COLLATERAL {
            let (asset, cap) = (self.unchecked(token), Uint128::new(1_000_000_000_000_000));
            self.tell_fixed_income(Owner, &ExecuteMsg::ListCollateral { asset, cap }).unwrap();
        }
    }

    pub fn ask_fixed_income<T: DeserializeOwned>(&self, msg: &QueryMsg) -> T {
        self.app.wrap().query_wasm_smart(&self.fixed_income, msg).unwrap()
    }

    pub fn tell_fixed_income(&mut self, who: impl Who, msg: &ExecuteMsg) -> Result<AppResponse, Refusal> {
        self.transact(who, vec![message(&self.fixed_income, msg, vec![])])
    }

    fn send_to_fixed_income(
        &mut self,
        who: impl Who,
        usdm: u128,
        hook: &Cw20HookMsg,
    ) -> Result<AppResponse, Refusal> {
        let (token, contract) = (self.usdm.clone(), self.fixed_income.clone());
        self.send_token(who, &token, &contract, usdm, hook)
    }

    /// Buys notes for at most their face value.
    pub fn lend(&mut self, who: impl Who, date: u64, notes: u128) -> Result<LendReceipt, Refusal> {
        let simulated: Simulation<LendReceipt> =
            self.ask_fixed_income(&QueryMsg::SimulateLend { date, size: Size::Notes(notes.into()) });
        let deadline = self.now();
        let hook = Cw20HookMsg::Lend { date, notes: notes.into(), deadline, recipient: None };
        // The fee can push the cost one unit above face value.
        let executed = self.send_to_fixed_income(who, notes + 1, &hook);
        agree(simulated, executed, |_, _| {})
    }

    /// Adds liquidity in USDM, part of which buys the matching notes.
    pub fn provide_term(&mut self, who: impl Who, date: u64, usdm: u128) -> Result<ProvideReceipt, Refusal> {
        let who = who.address();
        let (address, amount) = (who.to_string(), Uint128::new(usdm));
        let simulated: Simulation<ProvideReceipt> =
            self.ask_fixed_income(&QueryMsg::SimulateProvide { date, address, usdm: amount, buy: None });
        let limits = |receipt: ProvideReceipt| (receipt.bought, receipt.notes.saturating_sub(receipt.bought));
        let (buy, max_notes) = simulated.receipt.map(limits).unwrap_or_default();
        let (min_units, deadline) = (Uint128::zero(), self.now());
        let hook = Cw20HookMsg::ProvideUpTo { date, buy, max_notes, min_units, deadline };
        let executed = self.send_to_fixed_income(who, usdm, &hook);
        agree(simulated, executed, |_, _| {})
    }

    /// Adds native collateral, and borrows against the loan's total collateral.
    pub fn borrow(
        &mut self,
        who: impl Who,
        date: u64,
        collateral: Coin,
        notes: u128,
    ) -> Result<BorrowReceipt, Refusal> {
        let who = who.address();
        let asset = AssetUnchecked::native(&collateral.denom);
        let simulated: Simulation<BorrowReceipt> = self.ask_fixed_income(&QueryMsg::SimulateBorrow {
            date,
            asset: asset.clone(),
            borrower: who.to_string(),
            collateral: collateral.amount,
            size: Size::Notes(notes.into()),
        });
        let (notes, min_out, deadline) = (notes.into(), Uint128::zero(), self.now());
        let msg = ExecuteMsg::Borrow { date, asset, notes, min_out, deadline, recipient: None };
        let funds = if collateral.amount.is_zero() { vec![] } else { vec![collateral] };
        let executed = self.transact(who, vec![message(&self.fixed_income, &msg, funds)]);
        agree(simulated, executed, |_, _| {})
    }

    /// Repays notes of one's own debt.
    pub fn repay(
        &mut self,
        who: impl Who,
        date: u64,
        asset: &Asset,
        notes: u128,
    ) -> Result<RepayReceipt, Refusal> {
        let who = who.address();
        let (asset, borrower): (AssetUnchecked, _) = (asset.clone().into(), who.to_string());
        let size = Size::Notes(notes.into());
        let simulated: Simulation<RepayReceipt> =
            self.ask_fixed_income(&QueryMsg::SimulateRepay { date, asset: asset.clone(), borrower, size });
        let cost = simulated.receipt.as_ref().map(|receipt| receipt.cost.u128()).unwrap_or_default();
        let deadline = self.now();
        let hook = Cw20HookMsg::Repay { date, asset, borrower: None, notes: notes.into(), deadline };
        let executed = self.send_to_fixed_income(who, cost, &hook);
        agree(simulated, executed, |_, _| {})
    }

    pub fn liquidate(
        &mut self,
        who: impl Who,
        loan: &LoanResponse,
        date: u64,
        usdm: u128,
    ) -> Result<LiquidateReceipt, Refusal> {
        let (asset, borrower): (AssetUnchecked, _) = (loan.asset.clone().into(), loan.borrower.to_string());
        let simulated: Simulation<LiquidateReceipt> = self.ask_fixed_income(&QueryMsg::SimulateLiquidate {
            date,
            asset: asset.clone(),
            borrower: borrower.clone(),
            usdm: usdm.into(),
        });
        let (min_taken, deadline, recipient) = (Uint128::zero(), self.now(), None);
        let hook = Cw20HookMsg::Liquidate { date, asset, borrower, min_taken, deadline, recipient };
        let executed = self.send_to_fixed_income(who, usdm, &hook);
        agree(simulated, executed, |_, _| {})
    }

    /// USDM paid, in uusdm.
    pub fn claim_notes(&mut self, who: impl Who, date: u64) -> Result<u128, Refusal> {
        let who = who.address();
        let address = who.to_string();
        let simulated: Simulation<ClaimReceipt> =
            self.ask_fixed_income(&QueryMsg::SimulateClaim { date, address });
        let before = self.usdm_of(&who);
        let executed = self.tell_fixed_income(&who, &ExecuteMsg::Claim { date, recipient: None });
        let receipt = agree(simulated, executed, |receipt, _| {
            assert_eq!(self.usdm_of(&who), before + (receipt.withdrawn + receipt.paid).u128());
        })?;
        Ok((receipt.withdrawn + receipt.paid).u128())
    }

    pub fn dates(&self) -> DatesResponse {
        self.ask_fixed_income(&QueryMsg::Dates { start_after: None, limit: Some(30) })
    }

    pub fn date(&self, date: u64) -> DateResponse {
        self.ask_fixed_income(&QueryMsg::Date { date })
    }

    pub fn loans(&self, date: u64) -> Vec<LoanResponse> {
        let mut all: Vec<LoanResponse> = vec![];
        loop {
            let start_after = all.last().map(|loan| LoanKeyUnchecked {
                asset: loan.asset.clone().into(),
                borrower: loan.borrower.to_string(),
            });
            let question = QueryMsg::Loans { date, start_after, limit: Some(30) };
            let page: LoansResponse = self.ask_fixed_income(&question);
            if page.loans.is_empty() {
                return all;
            }
            all.extend(page.loans);
        }
    }

    /// The invariants of fixed income, loan by loan.
    #[track_caller]
    pub fn assert_fixed_income(&self) {
        if !self.has(Contract::FixedIncome) {
            return;
        }
        assert_hold("fixed income", &self.ask_fixed_income(&QueryMsg::Invariants {}));
        let mut loans = vec![];
        for date in self.dates().dates {
            let of_date = self.loans(date.date);
            assert_eq!(of_date.iter().map(|loan| loan.loan.debt).sum::<Uint128>(), date.debt, "Σ debt");
            loans.extend(of_date);
        }
        let told: CollateralResponse = self.ask_fixed_income(&QueryMsg::Collateral {});
        for entry in told.collateral {
            let of_asset = loans.iter().filter(|loan| loan.asset == entry.asset);
            assert_eq!(
                of_asset.map(|loan| loan.loan.collateral).sum::<Uint128>(),
                entry.locked,
                "Σ collateral"
            );
        }
    }
}
