//! What a command is about. A contract's error names neither the contract nor the asset of its numbers.

use std::sync::{Mutex, OnceLock};

use cosmwasm_std::Uint128;
use mars_client::network::Asset;
use mars_client::network::amount::Amount;
use mars_client::protocol::units::unit;
use mars_types::{Contract, RefusalCode};

#[derive(Debug, Default)]
pub struct Subject {
    contract: OnceLock<Contract>,
    configured: OnceLock<Vec<Contract>>,
    paid: OnceLock<Asset>,
    received: OnceLock<Asset>,
    typed: Mutex<Vec<Amount>>,
    advice: OnceLock<(RefusalCode, String)>,
}

impl Subject {
    pub fn calls(&self, contract: Contract) {
        self.contract.get_or_init(|| contract);
    }

    /// The contracts that a proposal's messages go to.
    pub fn configures(&self, contracts: Vec<Contract>) {
        self.configured.get_or_init(|| contracts);
    }

    /// The unit of a field in those contracts, if they agree on it.
    pub fn unit_of(&self, field: &str) -> Option<&'static str> {
        let mut units = self.configured.get()?.iter().filter_map(|contract| unit(contract.info().key, field));
        units.next().filter(|first| units.all(|other| other == *first))
    }

    pub fn pays(&self, asset: &Asset) {
        self.paid.get_or_init(|| asset.clone());
    }

    pub fn receives(&self, asset: &Asset) {
        self.received.get_or_init(|| asset.clone());
    }

    /// A command with two assets says which is which, because their amounts can be equal.
    pub fn trades(&self, paid: &Asset, received: &Asset) {
        self.pays(paid);
        self.receives(received);
    }

    pub fn was_typed(&self, amount: &Amount) {
        if let Ok(mut typed) = self.typed.lock() {
            typed.push(amount.clone());
        }
    }

    /// Replaces the usual hint for a refusal whose cause the command knows.
    pub fn advises(&self, code: RefusalCode, hint: String) {
        self.advice.get_or_init(|| (code, hint));
    }

    pub fn advice_on(&self, code: &str) -> Option<String> {
        self.advice.get().filter(|(own, _)| own.as_str() == code).map(|(_, hint)| hint.clone())
    }

    pub fn contract(&self) -> Option<Contract> {
        self.contract.get().copied()
    }

    pub fn paid(&self) -> Option<Asset> {
        self.paid.get().cloned()
    }

    pub fn received(&self) -> Option<Asset> {
        self.received.get().cloned()
    }

    /// The asset of which the user typed exactly this many base units, if there is only one.
    pub fn asset_of(&self, digits: &str) -> Option<Asset> {
        let (value, typed) = (digits.parse::<Uint128>().ok()?, self.typed.lock().ok()?);
        let mut assets = typed.iter().filter(|amount| amount.value == value).map(|amount| &amount.asset);
        let first = assets.next()?;
        assets.all(|other| other.base == first.base).then(|| first.clone())
    }
}
