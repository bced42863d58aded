use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, Api};

use crate::address::checked_address;
use crate::refusal::InvalidInput;

/// An emergency account that can pause operations and lower limits until it expires at `sunset`. It can never
/// raise limits or lift the owner's pause.
#[cw_serde]
pub struct GuardianBase<T> {
    pub address: T,
    /// Time at which the guardian's powers expire, in Unix seconds.
    pub sunset: u64,
}

pub type Guardian = GuardianBase<Addr>;
pub type GuardianUnchecked = GuardianBase<String>;

impl GuardianUnchecked {
    /// Validates the guardian's address and expiry. `sunset` must be in the future and no later than
    /// `latest`.
    pub fn check(&self, api: &dyn Api, now: u64, latest: Option<u64>) -> Result<Guardian, InvalidInput> {
        let address = checked_address(api, "guardian", &self.address)?;
        if self.sunset <= now {
            return Err(InvalidInput::new("guardian sunset", self.sunset, format!("after {now}")));
        }
        if let Some(latest) = latest.filter(|latest| self.sunset > *latest) {
            return Err(InvalidInput::new("guardian sunset", self.sunset, format!("not after {latest}")));
        }
        Ok(Guardian { address, sunset: self.sunset })
    }
}

impl Guardian {
    /// Whether `sender` is the guardian and its powers have not expired.
    pub fn may_act(&self, sender: &Addr, now: u64) -> bool {
        self.address == sender && now < self.sunset
    }
}
