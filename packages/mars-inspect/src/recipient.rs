//! Recognizes the addresses at which funds are lost.

use mars_client::chain::modules::{self, GOV};
use mars_client::network::names::{COLLECTOR, DAO};
use mars_client::tx::recipient::is_burn_address;
use mars_client::{AccountId, Mars};
use mars_types::{AssetUnchecked, Contract};

/// The addresses of keys are shorter.
pub const CONTRACT_ADDRESS_BYTES: usize = 32;

/// The name of this address, if it can never claim assets assigned to it. The DAO can, by proposal.
pub fn passive_account(mars: &Mars, address: &str) -> Option<String> {
    if is_burn_address(address) {
        return Some(burn_address(address));
    }
    let name = mars.name(address);
    if name != address {
        return (name != DAO).then_some(name);
    }
    // The chain's governance can spend by proposal too.
    let is_at = |module: &&str| {
        *module != GOV && modules::address(mars.prefix(), module).is_some_and(|it| it == address)
    };
    if let Some(module) = modules::ALL.into_iter().find(is_at) {
        return Some(format!("the chain's module {module}"));
    }
    let token = may_be_contract(address).then(|| mars.listed(&AssetUnchecked::cw20(address)))??;
    Some(format!("the contract of {}", token.symbol))
}

pub fn may_be_contract(address: &str) -> bool {
    address.parse::<AccountId>().is_ok_and(|id| id.to_bytes().len() == CONTRACT_ADDRESS_BYTES)
}

pub fn burn_address(address: &str) -> String {
    format!("the burn address {}", address.trim())
}

/// The name of this address, if coins and tokens are lost in it. The collector distributes them.
pub fn lost_in(mars: &Mars, address: &str) -> Option<String> {
    passive_account(mars, &address.to_ascii_lowercase()).filter(|name| name != COLLECTOR)
}

/// Like [`lost_in`], for a payment by the DAO, which funds its delegators by transfer.
pub fn lost_in_proposal(mars: &Mars, address: &str) -> Option<String> {
    lost_in(mars, address).filter(|name| !is_delegator(name))
}

pub fn is_delegator(name: &str) -> bool {
    Contract::from_key(name) == Some(Contract::Delegator)
}
