//! Delegators, with stand-ins for their venues.

mod other_dao;
mod validators;

use cosmwasm_std::{Addr, Coin, Empty, Uint128};
use cw_multi_test::{AppResponse, Executor};
use cw_ownable::Ownership;
use mars_types::delegator::{ExecuteMsg, HoldingsResponse, InstantiateMsg, QueryMsg, VenueUnchecked};
use mars_types::{Refusal, treasury};
use serde::de::DeserializeOwned;

pub(crate) use self::validators::{NAME as VALIDATORS, code as validators_code, delegator_code};
use crate::actions::message;
use crate::actors::Actor::Owner;
use crate::actors::Who;
use crate::contract::Contract;
use crate::deploy::Mars;
use crate::tokens::Token;

impl Mars {
    /// Deploys [`Mars::delegator`] as the DAO's bond, registered as non-circulating, on a chain that stakes XMS.
    pub fn open_bond(&mut self) {
        let (venue, dao) = (self.deploy_validators("uxms"), self.governance.clone());
        self.delegator = self.deploy_delegator(Token::Xms, &dao, venue);
        let register = treasury::ExecuteMsg::UpdateNonCirculating {
            add: vec![self.delegator.to_string()],
            remove: vec![],
        };
        self.tell_treasury(self.treasury_owner(), &register).unwrap();
    }

    /// The treasury's owner creates a delegator and owns it.
    pub fn deploy_delegator(&mut self, token: Token, home: &Addr, venue: VenueUnchecked) -> Addr {
        let (owner, code) = (self.treasury_owner(), self.store_code(Contract::Delegator));
        let msg = InstantiateMsg {
            owner: owner.to_string(),
            treasury: self.treasury.to_string(),
            asset: self.unchecked(token),
            home: home.into(),
            venue,
        };
        self.app
            .instantiate_contract(code, owner.clone(), &msg, &[], "delegator", Some(owner.into()))
            .unwrap()
    }

    /// Gives the chain validators, of any name, that stake `denom`.
    pub fn deploy_validators(&mut self, denom: &str) -> VenueUnchecked {
        let code = self.app.store_code(validators::code());
        self.app
            .instantiate2_contract(code, Owner.addr(), &denom, &[], "validators", None, VALIDATORS.as_bytes())
            .unwrap();
        VenueUnchecked::Chain {}
    }

    /// Deploys a DAO that stakes [`Token::Defi`] for one account, and unbonds it in a day.
    pub fn deploy_other_dao(&mut self) -> VenueUnchecked {
        let code = self.app.store_code(other_dao::code());
        let dao =
            self.app.instantiate_contract(code, Owner.addr(), &Empty {}, &[], "other DAO", None).unwrap();
        VenueUnchecked::Contract { staking: dao.to_string(), proposals: dao.into() }
    }

    /// The chain burns a part of the stake with a validator.
    pub fn slash(&mut self, validator: &str, amount: u128) {
        let slash = validators::Msg::Slash { validator: validator.into(), amount: Uint128::new(amount) };
        self.transact(Owner, vec![message(&validators::address(), &slash, vec![])]).unwrap();
    }

    /// Somebody pays a fee, which becomes a reward for the stake.
    pub fn pay_fee(&mut self, who: impl Who, fee: Coin) {
        self.transact(who, vec![message(&validators::address(), &validators::Msg::Fee {}, vec![fee])])
            .unwrap();
    }

    /// The chain pays back everything that was unstaked or deposited.
    pub fn finish_unbonding(&mut self, delegator: &Addr) {
        self.transact(delegator, vec![message(&validators::address(), &validators::Msg::Release {}, vec![])])
            .unwrap();
    }

    pub fn tell_delegator(
        &mut self,
        who: impl Who,
        delegator: &Addr,
        msg: &ExecuteMsg,
    ) -> Result<AppResponse, Refusal> {
        self.transact(who, vec![message(delegator, msg, vec![])])
    }

    pub fn ask_delegator<T: DeserializeOwned>(&self, delegator: &Addr, msg: &QueryMsg) -> T {
        self.app.wrap().query_wasm_smart(delegator, msg).unwrap()
    }

    pub fn holdings(&self, delegator: &Addr) -> HoldingsResponse {
        self.ask_delegator(delegator, &QueryMsg::Holdings {})
    }

    pub(crate) fn treasury_owner(&self) -> Addr {
        self.ask_treasury::<Ownership<Addr>>(&treasury::QueryMsg::Ownership {}).owner.unwrap()
    }
}
