//! The protocol's contracts in the test environment.

use cosmwasm_std::{Addr, Empty};
use cw_multi_test::{ContractWrapper, Executor};
pub use mars_types::Contract;
use mars_types::Refusal;
use serde::Serialize;

use crate::actors::Actor::Owner;
use crate::deploy::Mars;

pub type Code = Box<dyn cw_multi_test::Contract<Empty>>;

/// Looks up a contract's address and code in the test harness.
pub trait OnBench {
    fn address(self, mars: &Mars) -> &Addr;

    fn code(self) -> Code;
}

impl OnBench for Contract {
    fn address(self, mars: &Mars) -> &Addr {
        match self {
            Self::Usdm => &mars.usdm,
            Self::Xms => &mars.xms,
            Self::Lp => panic!("each pool has its own LP token"),
            Self::Oracle => &mars.oracle,
            Self::Treasury => &mars.treasury,
            Self::Swap => &mars.swap,
            Self::Staking => &mars.staking,
            Self::Collector => &mars.collector,
            Self::Governance => &mars.governance,
            Self::Vesting => &mars.vesting,
            Self::Airdrop => &mars.airdrop,
            Self::Incentives => &mars.incentives,
            Self::Genesis => &mars.genesis,
            Self::Sale => &mars.sale,
            Self::FixedIncome => &mars.fixed_income,
            Self::Membership => &mars.membership,
            Self::Payments => &mars.payments,
            Self::Bridge => &mars.bridge,
            Self::Gateway => &mars.gateway,
            Self::Outbox => &mars.outbox,
            Self::Delegator => &mars.delegator,
            Self::Hyperlane => &mars.hyperlane,
        }
    }

    fn code(self) -> Code {
        macro_rules! code {
            ($contract:ident $(, $wrap:ident($entry:ident))*) => {{
                use $contract::contract;
                let code = ContractWrapper::new(contract::execute, contract::instantiate, contract::query);
                Box::new(code$(.$wrap(contract::$entry))*)
            }};
        }
        match self {
            Self::Usdm | Self::Xms | Self::Lp => {
                use mars_cw20::entry::{execute, instantiate, migrate, query};
                Box::new(ContractWrapper::new(execute, instantiate, query).with_migrate(migrate))
            }
            Self::Oracle => code!(oracle, with_migrate(migrate)),
            Self::Treasury => code!(treasury, with_migrate(migrate), with_reply(reply)),
            Self::Swap => code!(swap, with_migrate(migrate)),
            Self::Staking => code!(staking, with_migrate(migrate)),
            Self::Collector => code!(collector, with_migrate(migrate)),
            Self::Governance => code!(governance, with_migrate(migrate), with_reply(reply)),
            Self::Vesting => code!(vesting, with_migrate(migrate)),
            Self::Airdrop => code!(airdrop, with_migrate(migrate)),
            Self::Incentives => code!(incentives, with_migrate(migrate)),
            Self::Genesis => code!(genesis, with_migrate(migrate), with_reply(reply)),
            Self::Sale => code!(sale, with_migrate(migrate)),
            Self::FixedIncome => code!(fixed_income, with_migrate(migrate)),
            Self::Membership => code!(membership, with_migrate(migrate), with_reply(reply)),
            Self::Payments => code!(payments, with_migrate(migrate)),
            Self::Bridge => code!(bridge, with_migrate(migrate), with_reply(reply)),
            Self::Gateway => crate::gateway::gateway_code(),
            Self::Outbox => crate::gateway::outbox_code(),
            Self::Delegator => crate::delegator::delegator_code(),
            Self::Hyperlane => code!(hyperlane, with_migrate(migrate)),
        }
    }
}

impl Mars {
    /// Stores the code of a contract, even if it was stored before.
    pub fn store_code(&mut self, contract: Contract) -> u64 {
        self.app.store_code_with_creator(Owner.addr(), contract.code())
    }

    /// Whether the contract is deployed. Chains of earlier releases lack some, and so do chains without coins.
    pub fn has(&self, contract: Contract) -> bool {
        !contract.address(self).as_str().is_empty()
    }

    /// Instantiates a contract with the owner as wasm admin.
    pub(crate) fn install<T: Serialize>(&mut self, contract: Contract, msg: &T) -> Addr {
        self.try_install(contract, msg).unwrap()
    }

    pub(crate) fn try_install<T: Serialize>(&mut self, contract: Contract, msg: &T) -> Result<Addr, Refusal> {
        let (code, label) = (self.store_code(contract), format!("{contract:?}"));
        let admin = Some(Owner.addr().into_string());
        let installed = self.app.instantiate_contract(code, Owner.addr(), msg, &[], label, admin);
        installed.map_err(|error| {
            let text = format!("{error:#}");
            Refusal::find(&text).unwrap_or_else(|| panic!("an error without a refusal: {text}"))
        })
    }
}
