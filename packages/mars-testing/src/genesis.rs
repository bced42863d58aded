//! Genesis: deposits, the launch and claims.

use cosmwasm_std::{Addr, Coin, Uint128};
use cw_multi_test::AppResponse;
use mars_types::genesis::{
    ClaimReceipt, Cw20HookMsg, EventResponse, ExecuteMsg, InstantiateMsg, Part, QueryMsg, TermsUnchecked,
};
use mars_types::launch::{LaunchMode, LaunchReceipt};
use mars_types::raise::DepositResponse;
use mars_types::vesting::GrantorRole;
use mars_types::{Asset, GuardianUnchecked, Refusal, Simulation, treasury};
use serde::de::DeserializeOwned;

use crate::actions::{agree, attribute, event, message};
use crate::actors::Actor::{Guardian, Owner};
use crate::actors::Who;
use crate::asserts::assert_hold;
use crate::contract::Contract;
use crate::deploy::{Mars, START};
use crate::tokens::Token;

impl Mars {
    pub(crate) fn deploy_genesis(
        &mut self,
        guardian: Option<GuardianUnchecked>,
        terms: TermsUnchecked,
    ) -> Result<Addr, Refusal> {
        let msg = InstantiateMsg {
            owner: Owner.addr().into_string(),
            guardian,
            xms: self.xms.to_string(),
            usdm: self.usdm.to_string(),
            treasury: self.treasury.to_string(),
            vesting: self.vesting.to_string(),
            terms,
        };
        self.try_install(Contract::Genesis, &msg)
    }

    /// Three days of USDC from now on, for 2 to 100 M USDM and 50 M XMS.
    pub fn genesis_terms(&self, mode: LaunchMode) -> TermsUnchecked {
        TermsUnchecked::preset(self.unchecked(Token::Usdc), self.now(), mode)
    }

    /// Replaces the genesis contract, registers it with the treasury and vesting, and funds its
    /// bonus.
    pub fn new_genesis(&mut self, terms: TermsUnchecked) -> Result<(), Refusal> {
        let bonus = terms.bonus.u128();
        let genesis = self.unfunded_genesis(terms)?;
        if bonus > 0 {
            self.send_xms(Owner, &genesis, bonus, &Cw20HookMsg::Fund {})?;
        }
        Ok(())
    }

    /// Like [`Mars::new_genesis`], but leaves the bonus unfunded.
    pub fn unfunded_genesis(&mut self, terms: TermsUnchecked) -> Result<Addr, Refusal> {
        let guardian =
            GuardianUnchecked { address: Guardian.addr().into_string(), sunset: START + 365 * 86_400 };
        self.genesis = self.deploy_genesis(Some(guardian), terms)?;
        let genesis = self.genesis.clone();
        self.add_grantor(&genesis, GrantorRole::Genesis);
        let contract = Some(genesis.to_string());
        self.tell_treasury(Owner, &treasury::ExecuteMsg::SetGenesis { contract })?;
        Ok(genesis)
    }

    pub fn ask_genesis<T: DeserializeOwned>(&self, msg: &QueryMsg) -> T {
        self.app.wrap().query_wasm_smart(&self.genesis, msg).unwrap()
    }

    pub fn tell_genesis(&mut self, who: impl Who, msg: &ExecuteMsg) -> Result<AppResponse, Refusal> {
        self.transact(who, vec![message(&self.genesis, msg, vec![])])
    }

    /// Deposits units of a native token.
    pub fn deposit_genesis(
        &mut self,
        who: impl Who,
        token: Token,
        amount: u128,
    ) -> Result<AppResponse, Refusal> {
        let funds = vec![Coin::new(amount, token.denom().unwrap())];
        let deposit = message(&self.genesis, &ExecuteMsg::Deposit {}, funds);
        self.transact(who, vec![deposit])
    }

    pub fn genesis_event(&self) -> EventResponse {
        self.ask_genesis(&QueryMsg::Event {})
    }

    pub fn genesis_deposit(&self, who: impl Who) -> DepositResponse {
        self.ask_genesis(&QueryMsg::Account { address: who.address().into_string() })
    }

    /// Simulates and executes the launch: both must agree, in the treasury and in genesis.
    pub fn launch(&mut self, who: impl Who) -> Result<LaunchReceipt, Refusal> {
        let simulated: Simulation<LaunchReceipt> = self.ask_genesis(&QueryMsg::SimulateLaunch {});
        let (before, genesis) = (self.usdm_supply(), self.genesis.clone());
        let executed = self.tell_genesis(who, &ExecuteMsg::Launch {});
        agree(simulated, executed, |receipt, response| {
            assert_eq!(attribute(event(response, "mars_mint"), "usdm"), receipt.usdm.to_string());
            let closed = event(response, "mars_raise_closed");
            assert_eq!(attribute(closed, "accepted"), receipt.accepted.to_string());
            assert_eq!(self.usdm_of(&genesis), receipt.usdm.u128());
            let usdm = Asset::Cw20(self.usdm.clone());
            let mut pooled = Uint128::zero();
            for opened in &receipt.pools {
                let pool = self.swap_pool(opened.pool);
                assert_eq!(pool.reserves, opened.amounts);
                let place = pool.assets.iter().position(|entry| entry.asset == usdm);
                pooled += place.map_or(Uint128::zero(), |place| opened.amounts[place]);
            }
            assert_eq!(self.usdm_supply(), before + receipt.usdm.u128() + pooled.u128());
            let epoch = self.epoch();
            assert_eq!((epoch.cap_user, epoch.ceiling), (receipt.cap_user, receipt.ceiling));
            assert!(epoch.user_owned <= epoch.cap_user, "{epoch:?}");
        })
    }

    /// Simulates and executes a claim. The payout must match the simulation.
    pub fn claim_genesis(&mut self, who: impl Who, part: Option<Part>) -> Result<ClaimReceipt, Refusal> {
        let who = who.address();
        let simulated: Simulation<ClaimReceipt> =
            self.ask_genesis(&QueryMsg::SimulateClaim { address: who.to_string(), part });
        let asset = self.ask_genesis::<mars_types::genesis::ConfigResponse>(&QueryMsg::Config {}).terms.asset;
        let owned = |mars: &Self| {
            let vesting = mars.vesting_account(&who);
            let locked = (vesting.claimable + vesting.locked).u128();
            [mars.usdm_of(&who), mars.balance_of(&who, &asset), mars.xms_of(&who), locked]
        };
        let before = owned(self);
        let executed = self.tell_genesis(&who, &ExecuteMsg::Claim { part });
        agree(simulated, executed, |receipt, _| {
            let ClaimReceipt { usdm, refund, bonus, vesting } = *receipt;
            let got = [usdm, refund, bonus, vesting].map(|amount| amount.u128());
            let after = owned(self);
            assert_eq!([0, 1, 2, 3].map(|at| after[at] - before[at]), got);
        })
    }

    #[track_caller]
    pub fn assert_genesis(&self) {
        if self.has(Contract::Genesis) {
            assert_hold(
                "genesis",
                &self.ask_genesis(&QueryMsg::Invariants { start_after: None, limit: None }),
            );
            self.non_circulating(&self.genesis);
        }
    }
}
