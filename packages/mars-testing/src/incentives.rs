//! Rewards for liquidity and trades.

use ::swap::state::MINED;
use cosmwasm_std::{Addr, Api, Uint128};
use cw_multi_test::AppResponse;
use mars_types::incentives::{
    Cw20HookMsg, ExecuteMsg, Farm, HarvestReceipt, InstantiateMsg, PoolResponse, PoolStaker, PoolsResponse,
    Purpose, QueryMsg, StakeResponse, StakerResponse, StakersResponse,
};
use mars_types::vesting::GrantorRole;
use mars_types::{GuardianUnchecked, Refusal, Simulation, swap};
use serde::de::DeserializeOwned;

use crate::actions::{agree, attribute, event, message};
use crate::actors::Actor::Owner;
use crate::actors::Who;
use crate::asserts::assert_hold;
use crate::contract::Contract;
use crate::deploy::Mars;

impl Mars {
    pub(crate) fn deploy_incentives(&mut self, guardian: Option<GuardianUnchecked>) -> Addr {
        let msg = InstantiateMsg {
            owner: Owner.addr().into_string(),
            guardian,
            xms: self.xms.to_string(),
            swap: self.swap.to_string(),
            oracle: self.oracle.to_string(),
            vesting: self.vesting.to_string(),
            params: None,
        };
        self.install(Contract::Incentives, &msg)
    }

    /// Connects incentives to the vesting and swap contracts.
    pub fn connect_incentives(&mut self) {
        let incentives = self.incentives.clone();
        self.add_grantor(&incentives, GrantorRole::Farm);
        let farm = Some(incentives.into_string());
        self.tell_swap(Owner, &swap::ExecuteMsg::SetFarm { farm }).unwrap();
    }

    pub fn ask_incentives<T: DeserializeOwned>(&self, msg: &QueryMsg) -> T {
        self.app.wrap().query_wasm_smart(&self.incentives, msg).unwrap()
    }

    pub fn tell_incentives(&mut self, who: impl Who, msg: &ExecuteMsg) -> Result<AppResponse, Refusal> {
        self.transact(who, vec![message(&self.incentives, msg, vec![])])
    }

    /// The owner lists pools by their ids and weights. A single LP unit is enough for rewards.
    pub fn set_farms(&mut self, farms: &[(u32, u16)]) -> Result<AppResponse, Refusal> {
        let farm =
            |(pool, weight): &(u32, u16)| Farm { pool: *pool, weight: *weight, min_staked: Uint128::one() };
        let pools = farms.iter().map(farm).collect();
        self.tell_incentives(Owner, &ExecuteMsg::SetPools { pools })
    }

    pub fn fund_rewards(
        &mut self,
        who: impl Who,
        purpose: Purpose,
        uxms: u128,
    ) -> Result<AppResponse, Refusal> {
        let incentives = self.incentives.clone();
        self.send_xms(who, &incentives, uxms, &Cw20HookMsg::Fund { purpose })
    }

    pub fn deposit_lp(&mut self, who: impl Who, pool: u32, lp: u128) -> Result<AppResponse, Refusal> {
        let (token, incentives) = (self.swap_pool(pool).lp_token, self.incentives.clone());
        self.send_token(who, &token, &incentives, lp, &Cw20HookMsg::Deposit {})
    }

    /// Withdraws LP tokens and checks the amount returned.
    pub fn withdraw_lp(&mut self, who: impl Who, pool: u32, lp: u128) -> Result<AppResponse, Refusal> {
        let who = who.address();
        let before = self.lp_of(&who, pool);
        let response = self.tell_incentives(&who, &ExecuteMsg::Withdraw { pool, lp: Uint128::new(lp) })?;
        assert_eq!(self.lp_of(&who, pool), before + lp);
        Ok(response)
    }

    /// Simulates and executes a harvest. Returns the uxms sent to vesting.
    pub fn harvest(&mut self, who: impl Who, pools: &[u32]) -> Result<u128, Refusal> {
        let (who, pools) = (who.address(), pools.to_vec());
        let question = QueryMsg::SimulateHarvest { address: who.to_string(), pools: pools.clone() };
        self.harvested(who, &question, &ExecuteMsg::Harvest { pools })
    }

    /// Simulates and executes a claim of trading rewards.
    pub fn claim_trades(&mut self, who: impl Who, days: &[u32]) -> Result<u128, Refusal> {
        let (who, days) = (who.address(), days.to_vec());
        let question = QueryMsg::SimulateClaimTrades { address: who.to_string(), days: days.clone() };
        self.harvested(who, &question, &ExecuteMsg::ClaimTrades { days })
    }

    fn harvested(&mut self, who: Addr, question: &QueryMsg, call: &ExecuteMsg) -> Result<u128, Refusal> {
        let simulated: Simulation<HarvestReceipt> = self.ask_incentives(question);
        let owned = |mars: &Self| {
            let vesting = mars.vesting_account(&who);
            mars.xms_of(&who) + (vesting.claimable + vesting.locked).u128()
        };
        let before = owned(self);
        let executed = self.tell_incentives(&who, call);
        let receipt = agree(simulated, executed, |receipt, response| {
            assert_eq!(attribute(event(response, "mars_harvest"), "amount"), receipt.amount.to_string());
            assert_eq!(owned(self), before + receipt.amount.u128());
        })?;
        Ok(receipt.amount.u128())
    }

    /// Records eligible protocol fees (µUSD) for an account and day, without trading.
    pub fn pretend_mined(&mut self, day: u32, who: impl Who, fees: u128) {
        let account = self.app.api().addr_canonicalize(who.address().as_str()).unwrap();
        let swap = self.swap.clone();
        let mut storage = self.app.contract_storage_mut(&swap);
        for account in [account.as_slice(), &[]] {
            let before = MINED.may_load(&*storage, (day, account)).unwrap().unwrap_or_default();
            MINED.save(&mut *storage, (day, account), &(before + fees)).unwrap();
        }
    }

    pub fn farms(&self) -> PoolsResponse {
        self.ask_incentives(&QueryMsg::Pools {})
    }

    pub fn farm(&self, pool: u32) -> PoolResponse {
        self.farms().pools.into_iter().find(|farm| farm.pool == pool).expect("a listed pool")
    }

    /// An account's stake in a pool.
    pub fn farmed(&self, who: impl Who, pool: u32) -> StakeResponse {
        let address = who.address().into_string();
        let staker: StakerResponse = self.ask_incentives(&QueryMsg::Staker { address });
        let none = StakeResponse { pool, lp: Uint128::zero(), owed: Uint128::zero() };
        staker.stakes.into_iter().find(|stake| stake.pool == pool).unwrap_or(none)
    }

    fn farmers(&self, pool: u32) -> Vec<PoolStaker> {
        let mut all: Vec<PoolStaker> = vec![];
        loop {
            let start_after = all.last().map(|staker| staker.address.to_string());
            let question = QueryMsg::Stakers { pool, start_after, limit: Some(100) };
            let page: StakersResponse = self.ask_incentives(&question);
            if page.stakers.is_empty() {
                return all;
            }
            all.extend(page.stakers);
        }
    }

    /// Checks the incentives invariants against every account.
    #[track_caller]
    pub fn assert_incentives(&self) {
        if !self.has(Contract::Incentives) {
            return;
        }
        assert_hold("incentives", &self.ask_incentives(&QueryMsg::Invariants {}));
        let farms = self.farms();
        let mut budgets = (farms.spare + farms.trades).u128();
        for farm in farms.pools {
            let stakers = self.farmers(farm.pool);
            assert_eq!(stakers.iter().map(|staker| staker.lp).sum::<Uint128>(), farm.staked, "Σ LP");
            let owed: Uint128 = stakers.iter().map(|staker| staker.owed).sum();
            assert!(owed <= farm.unclaimed, "Σ owed is within what was given");
            budgets += farm.stream.left.u128();
        }
        assert_eq!(self.non_circulating(&self.incentives), budgets);
    }
}
