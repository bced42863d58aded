//! Sends transactions from the test's own process, for fixtures that would start `marsd` dozens of times.

use mars_client::chain::{Chain, Included};
use mars_client::keyring::{Backend, Keyring};
use mars_client::network::Network;
use mars_client::tx::{FeeChoice, Gas, Signer, TxOptions, message};
use mars_client::{AccountId, Any};
use mars_types::AssetUnchecked;
use serde_json::{Value, json};
use tokio::runtime::Runtime;

use crate::bench::HANG;
use crate::protocol::Protocol;

/// Enough for a hundred transfers of a token, or fifty calls of another contract.
const GAS: u64 = 20_000_000;

pub struct Sender {
    pub network: Network,
    pub address: String,
    signer: Signer,
    runtime: Runtime,
}

impl Sender {
    /// Signs with a test account's key.
    pub fn new(mars: &Protocol, name: &str) -> Self {
        let key = Keyring::new(&mars.path("."), Backend::Test).open(name, None).unwrap();
        Self::with(mars, |chain, chain_id| Signer::new(chain, chain_id, "mars", key).unwrap())
    }

    /// Signs nothing, so the chain must impersonate the account.
    pub fn unsigned(mars: &Protocol, account: &AccountId) -> Self {
        Self::with(mars, |chain, chain_id| Signer::unsigned(chain, chain_id, account.clone()))
    }

    fn with(mars: &Protocol, signer: impl FnOnce(Chain, &str) -> Signer) -> Self {
        let network = mars.network();
        let signer = signer(Chain::new(network.rpc().unwrap()).unwrap(), &network.chain_id);
        Self { address: signer.address().to_string(), network, signer, runtime: Runtime::new().unwrap() }
    }

    pub fn contract(&self, name: &str) -> &str {
        &self.network.contract(name).unwrap().address
    }

    pub fn execute(&self, contract: &str, msg: &Value) -> Any {
        message::execute(&self.address, self.contract(contract), msg, vec![]).unwrap()
    }

    pub fn pay(&self, contract: &str, asset: &AssetUnchecked, amount: u128, msg: &Value) -> Any {
        message::pay(&self.address, self.contract(contract), asset, amount.into(), msg).unwrap()
    }

    pub fn pay_usdm(&self, contract: &str, whole_usdm: u128, hook: &Value) -> Any {
        self.pay(contract, &AssetUnchecked::Cw20(self.contract("usdm").into()), whole_usdm * 1_000_000, hook)
    }

    /// Redeems USDM, and queues what the treasury cannot pay at once.
    pub fn redeem(&self, whole_usdm: u128) -> Any {
        let hook = json!({"redeem": {"min_out": "0", "deadline": u32::MAX, "queue": true}});
        self.pay_usdm("treasury", whole_usdm, &hook)
    }

    /// Sends one transaction, which must succeed.
    pub fn send(&self, messages: &[Any]) -> Included {
        self.runtime.block_on(self.signer.send(messages, &options(GAS), HANG, &|_| ())).unwrap()
    }

    /// Sends a small transaction, and does not wait for its block.
    pub fn broadcast(&self, message: Any) {
        self.runtime.block_on(self.signer.broadcast(&[message], &options(GAS / 100), &|_| ())).unwrap();
    }
}

fn options(gas: u64) -> TxOptions {
    let fee = FeeChoice::AtPrice("0.03umars".parse().unwrap());
    TxOptions { gas: Gas::Exactly(gas), fee, note: String::new() }
}
