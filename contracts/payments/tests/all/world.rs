//! Test harness: the payments contract with USDM, USDC, BTC and swap pools.

use cosmwasm_std::{Addr, Coin, HexBinary, Uint128};
use cw_multi_test::{AppResponse, ContractWrapper};
use k256::ecdsa::signature::hazmat::PrehashSigner;
use k256::ecdsa::{Signature, SigningKey};
use mars_payments::contract;
use mars_sandbox::Sandbox;
use mars_types::payments::{
    Cw20HookMsg, ExecuteMsg, InstantiateMsg, Invoice, MerchantResponse, PayReceipt, QueryMsg, RefundReceipt,
};
use mars_types::swap::{self, Hop, NewPool};
use mars_types::{Asset, GuardianUnchecked, InvariantsResponse, Refusal, RefusalCode, Simulation};
use serde::de::DeserializeOwned;
use sha2::{Digest, Sha256};

pub const ONE: u128 = 1_000_000;
pub const NOW: u64 = 1_800_000_000;
pub const EXPIRY: u64 = NOW + 900;

pub struct World {
    pub chain: Sandbox,
    pub usdm: Asset,
    pub contract: Addr,
    pub swap: Addr,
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

pub fn hop(pool: u32, ask: &Asset) -> Hop {
    Hop { pool, ask: ask.clone().into() }
}

impl World {
    /// `shop` is merchant 1.
    pub fn new() -> Self {
        let mut chain = Sandbox::new(NOW);
        let owner = chain.account("owner");
        let usdm = chain.token(&owner, "USDM");
        let code = ContractWrapper::new(
            ::swap::contract::execute,
            ::swap::contract::instantiate,
            ::swap::contract::query,
        );
        let msg = swap::InstantiateMsg {
            owner: owner.to_string(),
            guardian: None,
            fee_collector: chain.account("collector").into_string(),
            lp_code_id: chain.store_token_code(),
            params: None,
        };
        let swap = chain.install(&owner, Box::new(code), &msg).unwrap();
        let code = ContractWrapper::new(contract::execute, contract::instantiate, contract::query);
        let guardian = chain.account("guardian").into_string();
        let msg = InstantiateMsg {
            owner: owner.to_string(),
            guardian: Some(GuardianUnchecked { address: guardian, sunset: NOW + 1_000_000 }),
            usdm: usdm.to_string(),
            swap: swap.to_string(),
            fee_collector: chain.account("collector").into_string(),
        };
        let contract = chain.install(&owner, Box::new(code), &msg).unwrap();
        let mut world = Self { chain, usdm: Asset::Cw20(usdm), contract, swap };
        let keys = vec![public(&till())];
        world
            .execute("shop", &ExecuteMsg::OpenMerchant { name: "Cafe Mars".into(), payout: None, keys })
            .unwrap();
        for (denom, decimals) in [("uusdc", 6), ("sats", 8)] {
            let register = swap::ExecuteMsg::RegisterNative { denom: denom.into(), decimals };
            world.chain.execute(&owner, &world.swap.clone(), &register, &[]).unwrap();
        }
        world
    }

    /// Opens a constant-product pool with a fee of 30 bp. Pools are numbered from 1.
    pub fn open_pool(&mut self, assets: [&Asset; 2], amounts: [u128; 2]) {
        let (owner, swap) = (self.account("owner"), self.swap.clone());
        let pool = NewPool::ConstantProduct {};
        let create =
            swap::ExecuteMsg::CreatePool { pool, assets: assets.map(|asset| asset.clone().into()).into() };
        self.chain.execute(&owner, &swap, &create, &[]).unwrap();
        let config: swap::ConfigResponse = self.chain.query(&swap, &swap::QueryMsg::Config {});
        let mut funds = vec![];
        for (asset, amount) in assets.into_iter().zip(amounts) {
            self.chain.mint(&owner, asset, &owner, amount);
            match asset {
                Asset::Native(denom) => funds.push(Coin::new(amount, denom)),
                Asset::Cw20(token) => {
                    let spender = swap.to_string();
                    let allow = cw20::Cw20ExecuteMsg::IncreaseAllowance {
                        spender,
                        amount: amount.into(),
                        expires: None,
                    };
                    self.chain.execute(&owner, token, &allow, &[]).unwrap();
                }
            }
        }
        funds.sort_by(|left, right| left.denom.cmp(&right.denom));
        let provide = swap::ExecuteMsg::Provide {
            pool: config.pools,
            amounts: amounts.map(Uint128::new).into(),
            min_lp: Uint128::zero(),
            deadline: u64::MAX,
            recipient: None,
        };
        self.chain.execute(&owner, &swap, &provide, &funds).unwrap();
    }

    pub fn account(&self, name: &str) -> Addr {
        self.chain.account(name)
    }

    pub fn balance(&self, who: &str, asset: &Asset) -> u128 {
        self.chain.balance(&self.account(who), asset)
    }

    pub fn execute(&mut self, who: &str, msg: &ExecuteMsg) -> Result<AppResponse, Refusal> {
        let (who, contract) = (self.account(who), self.contract.clone());
        self.chain.execute(&who, &contract, msg, &[])
    }

    pub fn query<T: DeserializeOwned>(&self, msg: &QueryMsg) -> T {
        self.chain.query(&self.contract, msg)
    }

    /// Signs an invoice for this chain and contract.
    pub fn signature(&self, invoice: &Invoice) -> HexBinary {
        let chain_id = self.chain.app.block_info().chain_id;
        sign(&till(), &invoice.signed_text(&chain_id, self.contract.as_str()))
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
        let (buyer, owner, contract) = (self.account("buyer"), self.account("owner"), self.contract.clone());
        self.chain.mint(&owner, asset, &buyer, amount);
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
                self.chain.execute(&buyer, &contract, &pay, &[Coin::new(amount, denom)])
            }
            Asset::Cw20(token) => {
                let pay = Cw20HookMsg::Pay { invoice, signature, route, deadline, refund_to };
                self.chain.send(&buyer, token, &contract, amount, &pay)
            }
        };
        let predicted = predicted.result();
        assert_eq!(predicted.as_ref().err(), paid.as_ref().err());
        // The contract retains no funds.
        for asset in [asset, &self.usdm] {
            assert_eq!(self.chain.balance(&contract, asset), 0, "{asset}");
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
        let (sender, owner, contract) = (self.account(who), self.account("owner"), self.contract.clone());
        let Asset::Cw20(token) = self.usdm.clone() else { panic!("USDM is a token") };
        self.chain.mint(&owner, &self.usdm.clone(), &sender, usdm);
        let predicted: Simulation<RefundReceipt> = self.query(&QueryMsg::SimulateRefund {
            merchant: 1,
            invoice: id.into(),
            sender: sender.to_string(),
            usdm: usdm.into(),
        });
        let refund = Cw20HookMsg::Refund { merchant: 1, invoice: id.into() };
        let refunded = self.chain.send(&sender, &token, &contract, usdm, &refund);
        let predicted = predicted.result();
        assert_eq!(predicted.as_ref().err(), refunded.as_ref().err());
        predicted
    }

    pub fn merchant(&self) -> MerchantResponse {
        self.query(&QueryMsg::Merchant { merchant: 1 })
    }

    pub fn assert_invariants(&self) {
        let report: InvariantsResponse = self.query(&QueryMsg::Invariants { start_after: None, limit: None });
        assert!(report.hold, "{report:?}");
    }
}

/// The error code of a failed call.
pub fn code<T: std::fmt::Debug>(result: Result<T, Refusal>) -> RefusalCode {
    result.unwrap_err().code
}
