//! Developer overrides: impersonated accounts, and parameters that otherwise come from the genesis. They are
//! part of the state, so that snapshots, past heights and dumps include them and replays are exact.
//! Transactions cannot read them and pay no gas for them, and their store is empty until one is set.
//!
//! As node settings they would be lost on a restart, and a trace could replay an old transaction with a
//! different result. The cost is one extra lookup per signer, and blocks that wasmd would not produce.

use std::sync::Arc;

use mars_codec::error::Result;

use crate::context::GasPrice;
use crate::gas::GasMeter;
use crate::genesis;
use crate::key::{KeyBuf, concat};
use crate::store::{Bytes, Kv, Order, State, StoreKey, Working};

const EVERYONE: &[u8] = &[0];
const ACCOUNT: u8 = 1;
const GAS_PRICES: &[u8] = &[2];
const BLOCK_GAS: &[u8] = &[3];

/// The developer's overrides in a state.
pub struct Overrides(Kv);

fn account(address: &[u8]) -> KeyBuf {
    concat([&[ACCOUNT], address])
}

impl Overrides {
    /// The overrides in a working state.
    pub fn of(working: &Working) -> Self {
        Self(Kv::new(working.clone(), GasMeter::infinite(), StoreKey::Dev))
    }

    /// The overrides in `state`, to read only: changes are discarded.
    pub fn of_state(state: &State) -> Self {
        Self::of(&Working::new(state.clone()))
    }

    /// Whether transactions of `address` need no signature.
    ///
    /// # Errors
    /// None in practice, as for all methods here, because no gas is charged.
    pub fn is_impersonated(&self, address: &[u8]) -> Result<bool> {
        Ok(self.0.has(EVERYONE)? || self.0.has(&account(address))?)
    }

    /// Starts or stops accepting transactions of `address` without a signature.
    pub fn impersonate(&self, address: &[u8], on: bool) -> Result<()> {
        self.flag(&account(address), on)
    }

    /// Whether all transactions are accepted without a signature.
    pub fn is_everyone_impersonated(&self) -> Result<bool> {
        self.0.has(EVERYONE)
    }

    /// Starts or stops accepting all transactions without a signature.
    pub fn impersonate_everyone(&self, on: bool) -> Result<()> {
        self.flag(EVERYONE, on)
    }

    /// The addresses that are impersonated individually.
    pub fn impersonated(&self) -> Result<Vec<Vec<u8>>> {
        let mut cursor = self.0.iterate(Some(&[ACCOUNT]), Some(&[ACCOUNT + 1]), Order::Ascending)?;
        let mut found = Vec::new();
        while let Some((key, _)) = cursor.current() {
            found.push(key.get(1..).unwrap_or_default().to_vec());
            cursor.advance()?;
        }
        Ok(found)
    }

    /// Ends all impersonation.
    pub fn stop_impersonating(&self) -> Result<()> {
        self.impersonate_everyone(false)?;
        self.impersonated()?.iter().try_for_each(|address| self.impersonate(address, false))
    }

    /// The minimum gas prices, if they are overridden.
    pub fn gas_prices(&self) -> Option<Arc<[GasPrice]>> {
        genesis::gas_prices(&self.gas_prices_text().ok()??).ok().map(Into::into)
    }

    /// The minimum gas prices as text, if they are overridden.
    pub fn gas_prices_text(&self) -> Result<Option<String>> {
        Ok(self.0.get(GAS_PRICES)?.map(|text| String::from_utf8_lossy(&text).into_owned()))
    }

    /// Overrides the minimum gas prices, such as `0.025umars`; empty for none.
    ///
    /// # Errors
    /// The text is not a list of decimal amounts with denominations.
    pub fn set_gas_prices(&self, prices: &str) -> Result<()> {
        genesis::gas_prices(prices)?;
        self.0.set(GAS_PRICES, prices.as_bytes())
    }

    /// The gas limit of blocks, if it is overridden. `Some(None)` means no limit.
    pub fn max_block_gas(&self) -> Option<Option<u64>> {
        let bytes: Bytes = self.0.get(BLOCK_GAS).ok()??;
        Some((*bytes).try_into().ok().map(u64::from_be_bytes))
    }

    /// Overrides the gas limit of blocks. `None` means no limit.
    pub fn set_max_block_gas(&self, gas: Option<u64>) -> Result<()> {
        let bytes = gas.map(u64::to_be_bytes);
        self.0.set(BLOCK_GAS, bytes.as_ref().map_or(&[], |bytes| bytes))
    }

    fn flag(&self, key: &[u8], on: bool) -> Result<()> {
        if on { self.0.set(key, &[]) } else { self.0.delete(key) }
    }
}
