//! Membership tokens, which boost stakes.

use cosmwasm_std::{Addr, Empty};
use cw_multi_test::{AppResponse, ContractWrapper, Executor};
use mars_types::membership::{Class, Drop, ExecuteMsg, InstantiateMsg, OpenSale, QueryMsg, TokensResponse};
use mars_types::{GuardianUnchecked, Refusal, incentives, staking};
use serde::de::DeserializeOwned;

use crate::actions::message;
use crate::actors::Actor::Owner;
use crate::actors::Who;
use crate::asserts::assert_hold;
use crate::contract::Contract;
use crate::deploy::Mars;

impl Mars {
    pub(crate) fn deploy_membership(&mut self, guardian: Option<GuardianUnchecked>) -> Addr {
        let msg = InstantiateMsg {
            owner: Owner.addr().into_string(),
            guardian,
            usdm: self.usdm.to_string(),
            xms: self.xms.to_string(),
            fee_collector: self.collector.to_string(),
        };
        self.install(Contract::Membership, &msg)
    }

    /// Staking and incentives are notified of boosts, and each class has a free drop: 1 to 3.
    pub fn connect_membership(&mut self) {
        let listeners = vec![self.staking.to_string(), self.incentives.to_string()];
        self.tell_membership(Owner, &ExecuteMsg::SetListeners { listeners }).unwrap();
        let contract = Some(self.membership.to_string());
        self.tell_staking(Owner, &staking::ExecuteMsg::SetMembership { contract: contract.clone() }).unwrap();
        self.tell_incentives(Owner, &incentives::ExecuteMsg::SetMembership { contract }).unwrap();
        for class in [Class::BoardingPass, Class::Captain, Class::Item] {
            let drop = self.free_drop(class);
            self.tell_membership(Owner, &ExecuteMsg::CreateDrop { drop }).unwrap();
        }
    }

    /// A drop that everybody can mint for ten years.
    pub fn free_drop(&self, class: Class) -> Drop {
        Drop {
            class,
            name: class.to_string(),
            text: String::new(),
            art: "<svg xmlns=\"http://www.w3.org/2000/svg\"/>".into(),
            supply: 100_000,
            price: None,
            list: None,
            open: Some(OpenSale { start: self.now(), limit: 100 }),
            end: self.now() + 3_650 * 86_400,
        }
    }

    /// A contract to which tokens can be sent.
    pub fn deploy_marketplace(&mut self) -> Addr {
        use marketplace::{execute, instantiate, query};
        let code = self.app.store_code(Box::new(ContractWrapper::new(execute, instantiate, query)));
        self.app.instantiate_contract(code, Owner.addr(), &Empty {}, &[], "marketplace", None).unwrap()
    }

    pub fn ask_membership<T: DeserializeOwned>(&self, msg: &QueryMsg) -> T {
        self.app.wrap().query_wasm_smart(&self.membership, msg).unwrap()
    }

    pub fn tell_membership(&mut self, who: impl Who, msg: &ExecuteMsg) -> Result<AppResponse, Refusal> {
        self.transact(who, vec![message(&self.membership, msg, vec![])])
    }

    /// IDs of an account's tokens, the first 100.
    pub fn tokens_of(&self, who: impl Who) -> Vec<String> {
        let owner = who.address().into_string();
        self.ask_membership::<TokensResponse>(&QueryMsg::Tokens {
            owner,
            start_after: None,
            limit: Some(100),
        })
        .tokens
    }

    #[track_caller]
    pub fn assert_membership(&self) {
        if self.has(Contract::Membership) {
            assert_hold(
                "membership",
                &self.ask_membership(&QueryMsg::Invariants { start_after: None, limit: None }),
            );
        }
    }
}

/// A no-op token receiver.
mod marketplace {
    use cosmwasm_std::{Binary, Deps, DepsMut, Empty, Env, MessageInfo, Response, StdResult};
    use mars_types::membership::ReceiverMsg;

    pub fn instantiate(_: DepsMut, _: Env, _: MessageInfo, _: Empty) -> StdResult<Response> {
        Ok(Response::new())
    }

    pub fn execute(_: DepsMut, _: Env, _: MessageInfo, _: ReceiverMsg) -> StdResult<Response> {
        Ok(Response::new())
    }

    pub fn query(_: Deps, _: Env, _: Empty) -> StdResult<Binary> {
        Ok(Binary::default())
    }
}
