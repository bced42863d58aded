//! Vesting calls, queries and invariants.

use cosmwasm_std::{Addr, Uint128, to_json_binary};
use cw_multi_test::AppResponse;
use cw20::Cw20ExecuteMsg;
use mars_types::circulating::{HELD_KEY, Held, NonCirculatingResponse};
use mars_types::vesting::{
    AccountResponse, AccountsResponse, ClaimReceipt, ConfigResponse, Cw20HookMsg, ExecuteMsg, Grant,
    GrantorRole, GrantorUnchecked, InstantiateMsg, PlanKey, PlanResponse, PlansResponse, QueryMsg, Schedule,
};
use mars_types::voting::VotingPowerResponse;
use mars_types::{Refusal, Simulation};
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::actions::{agree, attribute, event, message};
use crate::actors::Actor::Owner;
use crate::actors::Who;
use crate::asserts::assert_hold;
use crate::contract::Contract;
use crate::deploy::Mars;

impl Mars {
    pub(crate) fn deploy_vesting(&mut self) -> Addr {
        let (owner, xms) = (Owner.addr().into_string(), self.xms.to_string());
        self.install(Contract::Vesting, &InstantiateMsg { owner, xms, grantors: vec![] })
    }

    /// Adds a grantor, as the owner.
    pub fn add_grantor(&mut self, who: impl Who, role: GrantorRole) {
        let add = vec![GrantorUnchecked { address: who.address().into_string(), role }];
        self.tell_vesting(Owner, &ExecuteMsg::SetGrantors { add, remove: vec![] }).unwrap();
    }

    pub fn ask_vesting<T: DeserializeOwned>(&self, msg: &QueryMsg) -> T {
        self.app.wrap().query_wasm_smart(&self.vesting, msg).unwrap()
    }

    pub fn tell_vesting(&mut self, who: impl Who, msg: &ExecuteMsg) -> Result<AppResponse, Refusal> {
        self.transact(who, vec![message(&self.vesting, msg, vec![])])
    }

    /// Sends uxms to a contract with a message inside.
    pub fn send_xms(
        &mut self,
        who: impl Who,
        contract: &Addr,
        uxms: u128,
        hook: &impl Serialize,
    ) -> Result<AppResponse, Refusal> {
        let xms = self.xms.clone();
        self.send_token(who, &xms, contract, uxms, hook)
    }

    pub fn send_token(
        &mut self,
        who: impl Who,
        token: &Addr,
        contract: &Addr,
        amount: u128,
        hook: &impl Serialize,
    ) -> Result<AppResponse, Refusal> {
        let send = Cw20ExecuteMsg::Send {
            contract: contract.to_string(),
            amount: Uint128::new(amount),
            msg: to_json_binary(hook).unwrap(),
        };
        self.transact(who, vec![message(token, &send, vec![])])
    }

    pub fn open_plan(
        &mut self,
        who: impl Who,
        name: &str,
        uxms: u128,
        schedule: Schedule,
    ) -> Result<AppResponse, Refusal> {
        let vesting = self.vesting.clone();
        self.send_xms(who, &vesting, uxms, &Cw20HookMsg::Open { name: name.into(), schedule })
    }

    pub fn assign(
        &mut self,
        who: impl Who,
        name: &str,
        grants: &[(Addr, u128)],
    ) -> Result<AppResponse, Refusal> {
        let grants = grants
            .iter()
            .map(|(account, amount)| Grant { account: account.to_string(), amount: Uint128::new(*amount) });
        self.tell_vesting(who, &ExecuteMsg::Assign { name: name.into(), grants: grants.collect() })
    }

    /// Simulates and executes a claim. Returns the uxms paid, which must match the simulation.
    pub fn claim_vested(&mut self, who: impl Who) -> Result<u128, Refusal> {
        let who = who.address();
        let simulated: Simulation<ClaimReceipt> =
            self.ask_vesting(&QueryMsg::SimulateClaim { address: who.to_string() });
        let (before, height) = (self.xms_of(&who), self.height());
        let executed = self.tell_vesting(&who, &ExecuteMsg::Claim {});
        let receipt = agree(simulated, executed, |receipt, response| {
            let vested = event(response, "mars_vested");
            assert_eq!(attribute(vested, "amount"), receipt.paid.to_string());
            assert_eq!(attribute(vested, "locked"), receipt.locked.to_string());
            assert_eq!(self.xms_of(&who), before + receipt.paid.u128());
            let after = self.vesting_account(&who);
            assert_eq!((after.claimable.u128(), after.locked), (0, receipt.locked));
        })?;
        assert_eq!(height, self.height());
        Ok(receipt.paid.u128())
    }

    /// A farm deposits rewards for an account. Returns the uxms paid out at once.
    pub fn harvest_to(&mut self, farm: impl Who, to: impl Who, uxms: u128) -> Result<u128, Refusal> {
        let (farm, to, vesting) = (farm.address(), to.address(), self.vesting.clone());
        let before = self.xms_of(&to) - if farm == to { uxms.min(self.xms_of(&to)) } else { 0 };
        self.send_xms(farm, &vesting, uxms, &Cw20HookMsg::Harvest { to: to.to_string() })?;
        Ok(self.xms_of(&to) - before)
    }

    pub fn vesting_account(&self, who: impl Who) -> AccountResponse {
        self.ask_vesting(&QueryMsg::Account { address: who.address().into_string() })
    }

    pub fn vesting_config(&self) -> ConfigResponse {
        self.ask_vesting(&QueryMsg::Config {})
    }

    /// Voting power after block `height`, in uxms.
    pub fn vesting_power_at(&self, who: impl Who, height: u64) -> u128 {
        let address = who.address().into_string();
        self.ask_vesting::<VotingPowerResponse>(&QueryMsg::VotingPower { address, height }).power.u128()
    }

    pub fn vesting_total_at(&self, height: u64) -> u128 {
        self.ask_vesting::<VotingPowerResponse>(&QueryMsg::TotalPower { height }).power.u128()
    }

    /// A contract's non-circulating uxms. Its query response and its raw storage must agree.
    #[track_caller]
    pub fn non_circulating(&self, contract: &Addr) -> u128 {
        let question = mars_types::circulating::QueryMsg::NonCirculating {};
        let told: NonCirculatingResponse = self.app.wrap().query_wasm_smart(contract, &question).unwrap();
        let held = self.held_record(contract).at(self.now()).unwrap();
        assert_eq!(held, told.amount.u128(), "the record that the treasury reads, and the answer");
        held
    }

    pub fn held_record(&self, contract: &Addr) -> Held {
        mars_storage::query_packed(&self.app.wrap(), contract, HELD_KEY).unwrap().expect("a record")
    }

    /// All vesting accounts, across all pages.
    pub fn vesting_accounts(&self) -> Vec<AccountResponse> {
        let mut all: Vec<AccountResponse> = vec![];
        loop {
            let start_after = all.last().map(|account| account.address.to_string());
            let page: AccountsResponse =
                self.ask_vesting(&QueryMsg::Accounts { start_after, limit: Some(100) });
            if page.accounts.is_empty() {
                return all;
            }
            all.extend(page.accounts);
        }
    }

    pub fn plans(&self) -> Vec<PlanResponse> {
        let mut all: Vec<PlanResponse> = vec![];
        loop {
            let start_after =
                all.last().map(|plan| PlanKey { grantor: plan.grantor.to_string(), name: plan.name.clone() });
            let page: PlansResponse = self.ask_vesting(&QueryMsg::Plans { start_after, limit: Some(100) });
            if page.plans.is_empty() {
                return all;
            }
            all.extend(page.plans);
        }
    }

    /// Checks the vesting invariants against every account.
    #[track_caller]
    pub fn assert_vesting(&self) {
        if !self.has(Contract::Vesting) {
            return;
        }
        assert_hold("vesting", &self.ask_vesting(&QueryMsg::Invariants {}));
        let (accounts, held) = (self.vesting_accounts(), self.held_record(&self.vesting));
        let sum = |of: fn(&AccountResponse) -> Uint128| accounts.iter().map(of).sum::<Uint128>().u128();
        let owed = sum(|account| account.claimable + account.locked);
        assert_eq!(sum(|account| account.power), owed, "Σ votes = Σ owed");
        assert_eq!(self.vesting_total_at(self.height()), owed);
        let runs = accounts.iter().flat_map(|account| &account.harvests);
        let runs: u128 = runs.map(|run| run.part.u128() * u128::from(run.parts_left)).sum();
        let calendar: u128 = held.harvests.iter().map(|run| run.locked(self.now()).unwrap()).sum();
        assert_eq!(calendar, runs, "calendar = Σ runs");
        let plans = self.plans();
        let unassigned: Uint128 = plans.iter().map(|plan| plan.funded - plan.assigned).sum();
        assert_eq!(held.fixed, unassigned.u128(), "what no plan has assigned");
        let locked = sum(|account| account.locked);
        let known = self.non_circulating(&self.vesting) - held.fixed;
        // Each account's released part is floored.
        let units: u128 =
            accounts.iter().map(|account| account.grants.len()).sum::<usize>().try_into().unwrap();
        assert!(known <= locked && locked - known <= units, "{known} of {locked} is locked");
        assert!(plans.len() <= 1_000 && accounts.iter().all(|account| account.grants.len() <= 32));
        assert!(accounts.iter().all(|account| account.harvests.len() <= 60));
    }
}
