//! Test harness: the whole protocol, with one merchant.

use cosmwasm_std::{Addr, Coin, HexBinary, Uint128};
use cw_multi_test::AppResponse;
use k256::ecdsa::signature::hazmat::PrehashSigner;
use k256::ecdsa::{Signature, SigningKey};
use mars_testing::Actor::Minter;
use mars_testing::{message, Mars, Token, START};
use mars_types::payments::{
    Cw20HookMsg, ExecuteMsg, Invoice, MerchantResponse, PayReceipt, QueryMsg, RefundReceipt,
};
use mars_types::swap::Hop;
use mars_types::{Asset, Refusal, RefusalCode, Simulation};
use serde::de::DeserializeOwned;
use sha2::{Digest, Sha256};

pub const ONE: u128 = 1_000_000;
pub const NOW: u64 = 1_800_000_000;
pub const EXPIRY: u64 = NOW + 900;

pub struct World {
    pub mars: Mars,
    pub usdm: Asset,
}

/// Invoice signing key used by the test vectors.
pub fn till() -> SigningKey {
    SigningKey::from_slice(&Sha256::digest("mars test key")).unwrap()
}

pub fn public(key: &SigningKey) -> HexBinary {
    key.verifying_key().to_encoded_point(true).as_bytes().into()
}

pub fn sign(key: &SigningKey, text: &str) -> HexBinary {
    let signature: Signature = key.sign_prehash(&Sha256::digest(text)).unwrap();
    signature.to_bytes().as_slice().into()
}

/// 12.5 USDM, as in the vectors.
pub fn invoice() -> Invoice {
    Invoice { merchant: 1, id: "A-1001".into(), usdm: Uint128::new(12_500_000), expiry: EXPIRY }
}

pub fn usdc() -> Asset {
    Asset::Native("uusdc".into())
}

pub fn btc() -> Asset {
    Asset::Native("sats".into())
}

impl World {
    /// `shop` is merchant 1.
    pub fn new() -> Self {
        let mut mars = Mars::builder().guardian_for(NOW - START + 1_000_000).build();
        mars.mint(Minter, Token::Usdc, 1_000_000 * ONE).unwrap();
        mars.advance_fresh(NOW - START);
        let mut world = Self { usdm: Asset::Cw20(mars.usdm.clone()), mars };
        let keys = vec![public(&till())];
        world
            .execute("shop", &ExecuteMsg::OpenMerchant { name: "Cafe Mars".into(), payout: None, keys })
            .unwrap();
        world
    }

    /// Opens a constant-product pool with a fee of 30 bp. Pools are numbered from 1.
    pub fn open_pool(&mut self, assets: [&Asset; 2], amounts: [u128; 2]) {
        let pool = self.mars.create_pool(&assets.map(Asset::clone));
        self.mars.provide(Minter, pool, &amounts).unwrap();
    }

    pub fn account(&self, name: &str) -> Addr {
        self.mars.app.api().addr_make(name)
    }

    pub fn balance(&self, who: &str, asset: &Asset) -> u128 {
        self.mars.balance_of(self.account(who), asset)
    }

    pub fn execute(&mut self, who: &str, msg: &ExecuteMsg) -> Result<AppResponse, Refusal> {
        self.mars.tell_payments(self.account(who), msg)
    }

    pub fn query<T: DeserializeOwned>(&self, msg: &QueryMsg) -> T {
        self.mars.ask_payments(msg)
    }

    /// Signs an invoice for this chain and contract.
    pub fn signature(&self, invoice: &Invoice) -> HexBinary {
        self.mars.sign_invoice(invoice)
    }

    /// Pays as `buyer`, who is funded first. The simulation must agree.
    pub fn pay(
        &mut self,
        invoice: &Invoice,
        signature: &HexBinary,
        asset: &Asset,
        amount: u128,
        route: &[Hop],
    ) -> Result<PayReceipt, Refusal> {
        let (buyer, contract) = (self.account("buyer"), self.mars.payments.clone());
        self.mars.give_asset(Minter, &buyer, asset, amount);
        let (invoice, signature, route) = (invoice.clone(), signature.clone(), route.to_vec());
        let predicted: Simulation<PayReceipt> = self.query(&QueryMsg::SimulatePay {
            invoice: invoice.clone(),
            signature: signature.clone(),
            asset: asset.clone().into(),
            amount: amount.into(),
            route: route.clone(),
        });
        let (deadline, refund_to) = (u64::MAX, None);
        let paid = match asset {
            Asset::Native(denom) => {
                let pay = ExecuteMsg::Pay { invoice, signature, route, deadline, refund_to };
                self.mars.transact(&buyer, vec![message(&contract, &pay, vec![Coin::new(amount, denom)])])
            }
            Asset::Cw20(token) => {
                let pay = Cw20HookMsg::Pay { invoice, signature, route, deadline, refund_to };
                self.mars.send_token(&buyer, token, &contract, amount, &pay)
            }
        };
        let predicted = predicted.result();
        assert_eq!(predicted.as_ref().err(), paid.as_ref().err());
        // The contract retains no funds.
        for asset in [asset, &self.usdm] {
            assert_eq!(self.mars.balance_of(&contract, asset), 0, "{asset}");
        }
        predicted
    }

    /// Pays in USDM.
    pub fn pay_usdm(
        &mut self,
        invoice: &Invoice,
        signature: &HexBinary,
        amount: u128,
    ) -> Result<PayReceipt, Refusal> {
        self.pay(invoice, signature, &self.usdm.clone(), amount, &[])
    }

    /// Funds `who` with USDM and sends a refund from that account.
    pub fn refund(&mut self, who: &str, id: &str, usdm: u128) -> Result<RefundReceipt, Refusal> {
        let (sender, contract) = (self.account(who), self.mars.payments.clone());
        let token = self.mars.usdm.clone();
        self.mars.give_usdm(Minter, &sender, usdm);
        let predicted: Simulation<RefundReceipt> = self.query(&QueryMsg::SimulateRefund {
            merchant: 1,
            invoice: id.into(),
            sender: sender.to_string(),
            usdm: usdm.into(),
        });
        let refund = Cw20HookMsg::Refund { merchant: 1, invoice: id.into() };
        let refunded = self.mars.send_token(&sender, &token, &contract, usdm, &refund);
        let predicted = predicted.result();
        assert_eq!(predicted.as_ref().err(), refunded.as_ref().err());
        predicted
    }

    pub fn merchant(&self) -> MerchantResponse {
        self.query(&QueryMsg::Merchant { merchant: 1 })
    }
}

/// The error code of a failed call.
pub fn code<T: std::fmt::Debug>(result: Result<T, Refusal>) -> RefusalCode {
    result.unwrap_err().code
}
