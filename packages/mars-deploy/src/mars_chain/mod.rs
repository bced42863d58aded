//! The Mars chain, on which XMS is staked and USDM pays fees. Its node is in `engine/node`.

mod faucet;
pub mod file;
pub mod genesis;
pub mod gentx;
pub mod network;
mod peers;
pub mod rules;
pub mod settings;

pub use mars_client::interchain::ibc::voucher;
use mars_client::network::Asset;

/// The name under which the node reports its application, whatever the address prefix.
pub const NODE: &str = "marschaind";

/// A token of the protocol as a coin of the bank module.
pub struct OwnCoin {
    pub denom: &'static str,
    pub symbol: &'static str,
    pub name: &'static str,
    /// Base units in the genesis. The chain cannot create more later.
    pub supply: u128,
    /// Base units per 100 gas.
    pub gas_price: u64,
}

pub const USDM: OwnCoin =
    OwnCoin { denom: "uusdm", symbol: "USDM", name: "USD Mars", supply: 10u128.pow(18), gas_price: 2 };
pub const XMS: OwnCoin = OwnCoin {
    denom: "uxms",
    symbol: "XMS",
    name: "Mars Ecosystem Token",
    supply: 10u128.pow(15),
    gas_price: 8,
};

impl OwnCoin {
    pub fn asset(&self) -> Asset {
        Asset { name: self.name.into(), ..Asset::native(self.denom, self.symbol, 6) }
    }
}
