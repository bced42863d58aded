//! The sale: purchases, settlement and claims.

use cosmwasm_std::{Addr, Coin};
use cw_multi_test::AppResponse;
use mars_types::raise::DepositResponse;
use mars_types::sale::{
    ClaimReceipt, ConfigResponse, Cw20HookMsg, EventResponse, ExecuteMsg, InstantiateMsg, Outcome, Part,
    QueryMsg, TermsUnchecked,
};
use mars_types::vesting::GrantorRole;
use mars_types::{GuardianUnchecked, Refusal, Simulation};
use serde::de::DeserializeOwned;

use crate::actions::{agree, attribute, event, message};
use crate::actors::Actor::{Guardian, Owner};
use crate::actors::Who;
use crate::asserts::assert_hold;
use crate::contract::Contract;
use crate::deploy::{Mars, START};
use crate::tokens::Token;

impl Mars {
    pub(crate) fn deploy_sale(
        &mut self,
        guardian: Option<GuardianUnchecked>,
        terms: TermsUnchecked,
    ) -> Result<Addr, Refusal> {
        let msg = InstantiateMsg {
            owner: Owner.addr().into_string(),
            guardian,
            xms: self.xms.to_string(),
            vesting: self.vesting.to_string(),
            staking: self.staking.to_string(),
            treasury: self.treasury.to_string(),
            terms,
        };
        self.try_install(Contract::Sale, &msg)
    }

    /// 15,772,948 XMS at 0.045 USDC for a day, from now on.
    pub fn sale_terms(&self) -> TermsUnchecked {
        TermsUnchecked::preset(self.unchecked(Token::Usdc), Token::Usdc.decimals(), self.now())
    }

    /// Replaces the sale contract and funds it with XMS.
    pub fn new_sale(&mut self, terms: TermsUnchecked) -> Result<(), Refusal> {
        let supply = terms.supply.u128();
        let sale = self.unfunded_sale(terms)?;
        self.send_xms(Owner, &sale, supply, &Cw20HookMsg::Fund {}).map(drop)
    }

    /// Like [`Mars::new_sale`], but leaves the sale unfunded.
    pub fn unfunded_sale(&mut self, terms: TermsUnchecked) -> Result<Addr, Refusal> {
        let guardian =
            GuardianUnchecked { address: Guardian.addr().into_string(), sunset: START + 365 * 86_400 };
        self.sale = self.deploy_sale(Some(guardian), terms)?;
        let sale = self.sale.clone();
        self.add_grantor(&sale, GrantorRole::Plans);
        Ok(sale)
    }

    pub fn ask_sale<T: DeserializeOwned>(&self, msg: &QueryMsg) -> T {
        self.app.wrap().query_wasm_smart(&self.sale, msg).unwrap()
    }

    pub fn tell_sale(&mut self, who: impl Who, msg: &ExecuteMsg) -> Result<AppResponse, Refusal> {
        self.transact(who, vec![message(&self.sale, msg, vec![])])
    }

    /// Pays units of USDC.
    pub fn buy(&mut self, who: impl Who, amount: u128) -> Result<AppResponse, Refusal> {
        let funds = vec![Coin::new(amount, Token::Usdc.denom().unwrap())];
        self.transact(who, vec![message(&self.sale, &ExecuteMsg::Buy {}, funds)])
    }

    pub fn sale_event(&self) -> EventResponse {
        self.ask_sale(&QueryMsg::Event {})
    }

    pub fn sale_deposit(&self, who: impl Who) -> DepositResponse {
        self.ask_sale(&QueryMsg::Account { address: who.address().into_string() })
    }

    /// Simulates and executes the end of the sale.
    pub fn finish_sale(&mut self, who: impl Who) -> Result<Outcome, Refusal> {
        let simulated: Simulation<Outcome> = self.ask_sale(&QueryMsg::SimulateFinish {});
        let executed = self.tell_sale(who, &ExecuteMsg::Finish {});
        agree(simulated, executed, |outcome, response| {
            let closed = event(response, "mars_raise_closed");
            assert_eq!(attribute(closed, "xms"), (outcome.sold + outcome.bonus).to_string());
            assert_eq!(self.sale_event().outcome.as_ref(), Some(outcome));
        })
    }

    /// Simulates and executes a claim. The payout must match the simulation.
    pub fn claim_sale(&mut self, who: impl Who, part: Option<Part>) -> Result<ClaimReceipt, Refusal> {
        let who = who.address();
        let simulated: Simulation<ClaimReceipt> =
            self.ask_sale(&QueryMsg::SimulateClaim { address: who.to_string(), part });
        let asset = self.ask_sale::<ConfigResponse>(&QueryMsg::Config {}).terms.asset;
        let owned = |mars: &Self| {
            let vesting = mars.vesting_account(&who);
            (mars.balance_of(&who, &asset), (vesting.claimable + vesting.locked).u128())
        };
        let before = owned(self);
        let executed = self.tell_sale(&who, &ExecuteMsg::Claim { part });
        agree(simulated, executed, |receipt, _| {
            let after = (before.0 + receipt.refund.u128(), before.1 + receipt.vesting.u128());
            assert_eq!(owned(self), after);
        })
    }

    #[track_caller]
    pub fn assert_sale(&self) {
        if self.has(Contract::Sale) {
            assert_hold("sale", &self.ask_sale(&QueryMsg::Invariants { start_after: None, limit: None }));
            self.non_circulating(&self.sale);
        }
    }
}
