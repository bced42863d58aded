//! Payments of invoices.

use cosmwasm_std::{Addr, HexBinary};
use cw_multi_test::AppResponse;
use k256::ecdsa::signature::hazmat::PrehashSigner;
use k256::ecdsa::{Signature, SigningKey};
use mars_types::payments::{ExecuteMsg, InstantiateMsg, Invoice, QueryMsg};
use mars_types::{GuardianUnchecked, Refusal};
use serde::de::DeserializeOwned;
use sha2::{Digest, Sha256};

use crate::actions::message;
use crate::actors::Actor::Owner;
use crate::actors::Who;
use crate::asserts::assert_hold;
use crate::contract::Contract;
use crate::deploy::Mars;

/// The invoice signing key of every merchant.
fn till() -> SigningKey {
    SigningKey::from_slice(&Sha256::digest("mars test key")).unwrap()
}

impl Mars {
    pub(crate) fn deploy_payments(&mut self, guardian: Option<GuardianUnchecked>) -> Addr {
        let msg = InstantiateMsg {
            owner: Owner.addr().into_string(),
            guardian,
            usdm: self.usdm.to_string(),
            swap: self.swap.to_string(),
            fee_collector: self.collector.to_string(),
        };
        self.install(Contract::Payments, &msg)
    }

    pub fn ask_payments<T: DeserializeOwned>(&self, msg: &QueryMsg) -> T {
        self.app.wrap().query_wasm_smart(&self.payments, msg).unwrap()
    }

    pub fn tell_payments(&mut self, who: impl Who, msg: &ExecuteMsg) -> Result<AppResponse, Refusal> {
        self.transact(who, vec![message(&self.payments, msg, vec![])])
    }

    /// The key that [`Mars::sign_invoice`] signs with.
    pub fn till_key(&self) -> HexBinary {
        till().verifying_key().to_encoded_point(true).as_bytes().into()
    }

    pub fn sign_invoice(&self, invoice: &Invoice) -> HexBinary {
        let text = invoice.signed_text(&self.app.block_info().chain_id, self.payments.as_str());
        let signature: Signature = till().sign_prehash(&Sha256::digest(text)).unwrap();
        signature.to_bytes().as_slice().into()
    }

    #[track_caller]
    pub fn assert_payments(&self) {
        if self.has(Contract::Payments) {
            assert_hold(
                "payments",
                &self.ask_payments(&QueryMsg::Invariants { start_after: None, limit: None }),
            );
        }
    }
}
