//! The Hyperlane contract, and stand-ins for another chain and its validators. They share no code with the contract.

use cosmwasm_std::{Addr, Api, HexBinary, coins};
use cw_multi_test::AppResponse;
use k256::ecdsa::SigningKey;
use mars_types::hyperlane::{
    ExecuteMsg, InstantiateMsg, QueryMsg, RouteResponse, RouteTerms, RoutesResponse, Word, padded,
};
use mars_types::{GuardianUnchecked, Refusal};
use serde::de::DeserializeOwned;
use sha3::{Digest, Keccak256};

use crate::actions::message;
use crate::actors::Actor::{Guardian, Keeper};
use crate::actors::Who;
use crate::asserts::assert_hold;
use crate::contract::Contract;
use crate::deploy::Mars;

/// The domain of the test chain.
pub const MARS: u32 = 7_001;
pub const ETHEREUM: u32 = 1;
/// The first validators of every route, of whom three must sign.
pub const VALIDATORS: [Validator; 5] = [Validator(1), Validator(2), Validator(3), Validator(4), Validator(5)];

const ONE: u128 = 1_000_000;

pub fn keccak(parts: &[&[u8]]) -> Word {
    Keccak256::digest(parts.concat()).into()
}

/// A padded 20-byte address that repeats one byte.
pub fn evm_address(byte: u8) -> HexBinary {
    padded(&[byte; 20]).unwrap().into()
}

/// The terms that the manual proposes for production.
pub fn terms(domain: u32) -> RouteTerms {
    RouteTerms {
        domain,
        revision: 1,
        name: format!("chain-{domain}"),
        router: evm_address(0xaa),
        address_bytes: 20,
        tree: evm_address(0xbb),
        validators: VALIDATORS.map(Validator::address).into(),
        threshold: 3,
        cap: (500_000 * ONE).into(),
        out: (50_000 * ONE).into(),
        home: (100_000 * ONE).into(),
        fee: ONE.into(),
        fee_recipient: Keeper.addr().into(),
    }
}

/// A Hyperlane validator whose private key repeats one byte.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Validator(pub u8);

impl Validator {
    pub fn address(self) -> HexBinary {
        let point = self.key().verifying_key().to_encoded_point(false);
        keccak(&[&point.as_bytes()[1..]])[12..].into()
    }

    /// Signs a hash as an EIP-191 message.
    pub fn sign(self, hash: &Word) -> Vec<u8> {
        let digest = keccak(&[b"\x19Ethereum Signed Message:\n32", hash]);
        let (signature, parity) = self.key().sign_prehash_recoverable(&digest).unwrap();
        [signature.to_vec(), vec![27 + parity.to_byte()]].concat()
    }

    fn key(self) -> SigningKey {
        SigningKey::from_slice(&[self.0; 32]).unwrap()
    }
}

/// The message of a burn on another chain, with the tree that it is a leaf of.
#[derive(Clone, Debug)]
pub struct Burn {
    pub origin: u32,
    pub tree: HexBinary,
    pub message: Vec<u8>,
}

impl Burn {
    /// What the token of a route dispatches when it burns `amount`. `contract` is the Hyperlane contract.
    pub fn new(route: RouteTerms, nonce: u32, contract: &Word, recipient: &Word, amount: u128) -> Self {
        let message = [
            [3].as_slice(),
            &nonce.to_be_bytes(),
            &route.domain.to_be_bytes(),
            &route.router,
            &MARS.to_be_bytes(),
            contract,
            recipient,
            &[0; 16],
            &amount.to_be_bytes(),
        ]
        .concat();
        Self { origin: route.domain, tree: route.tree, message }
    }

    pub fn id(&self) -> HexBinary {
        keccak(&[&self.message]).into()
    }

    pub fn metadata(&self, signers: &[Validator]) -> Vec<u8> {
        let root_and_index = [7; 36];
        let domain = keccak(&[&self.origin.to_be_bytes(), &self.tree, b"HYPERLANE"]);
        let checkpoint = keccak(&[&domain, &root_and_index, &self.id()]);
        let signatures = signers.iter().flat_map(|signer| signer.sign(&checkpoint));
        self.tree.iter().copied().chain(root_and_index).chain(signatures).collect()
    }

    pub fn signed_by(&self, signers: &[Validator]) -> ExecuteMsg {
        ExecuteMsg::Process { metadata: self.metadata(signers).into(), message: self.message.clone().into() }
    }
}

impl Mars {
    /// Deploys the contract, with a route to [`ETHEREUM`]. Coins must be open.
    pub fn open_hyperlane(&mut self) {
        let owner = self.treasury_owner();
        let guardian =
            Some(GuardianUnchecked { address: Guardian.addr().into(), sunset: self.now() + 365 * 86_400 });
        let msg = InstantiateMsg { owner: owner.to_string(), guardian, domain: MARS, denom: "uusdm".into() };
        self.hyperlane = self.install(Contract::Hyperlane, &msg);
        self.tell_hyperlane(owner, &ExecuteMsg::SetRoute(terms(ETHEREUM))).unwrap();
    }

    pub fn ask_hyperlane<T: DeserializeOwned>(&self, msg: &QueryMsg) -> T {
        self.app.wrap().query_wasm_smart(&self.hyperlane, msg).unwrap()
    }

    pub fn tell_hyperlane(&mut self, who: impl Who, msg: &ExecuteMsg) -> Result<AppResponse, Refusal> {
        self.transact(who, vec![message(&self.hyperlane, msg, vec![])])
    }

    pub fn pay_hyperlane(
        &mut self,
        who: impl Who,
        uusdm: u128,
        msg: &ExecuteMsg,
    ) -> Result<AppResponse, Refusal> {
        self.transact(who, vec![message(&self.hyperlane, msg, coins(uusdm, "uusdm"))])
    }

    pub fn hyperlane_route(&self, domain: u32) -> RouteResponse {
        let RoutesResponse { routes, .. } = self.ask_hyperlane(&QueryMsg::Routes {});
        routes.into_iter().find(|route| route.terms.domain == domain).expect("a route")
    }

    /// Sends coins over a route, and pays its fee.
    pub fn send_to_remote(
        &mut self,
        who: impl Who,
        domain: u32,
        amount: u128,
    ) -> Result<AppResponse, Refusal> {
        let send = ExecuteMsg::TransferRemote {
            dest_domain: domain,
            recipient: evm_address(1),
            amount: amount.into(),
        };
        self.pay_hyperlane(who, amount + self.hyperlane_route(domain).terms.fee.u128(), &send)
    }

    /// A burn of `amount` for an account on this chain.
    pub fn burn_remotely(&self, origin: u32, nonce: u32, recipient: impl Who, amount: u128) -> Burn {
        let (contract, recipient) = (self.word(&self.hyperlane), self.word(&recipient.address()));
        Burn::new(self.hyperlane_route(origin).terms, nonce, &contract, &recipient, amount)
    }

    pub fn announcement(&self, validator: Validator, location: &str) -> ExecuteMsg {
        let domain = keccak(&[&MARS.to_be_bytes(), &self.word(&self.hyperlane), b"HYPERLANE_ANNOUNCEMENT"]);
        ExecuteMsg::Announce {
            validator: validator.address(),
            storage_location: location.into(),
            signature: validator.sign(&keccak(&[&domain, location.as_bytes()])).into(),
        }
    }

    /// An address as Hyperlane's messages name it.
    pub fn word(&self, address: &Addr) -> Word {
        padded(&self.app.api().addr_canonicalize(address.as_str()).unwrap()).unwrap()
    }

    #[track_caller]
    pub fn assert_hyperlane(&self) {
        if self.has(Contract::Hyperlane) {
            assert_hold("hyperlane", &self.ask_hyperlane(&QueryMsg::Invariants {}));
        }
    }
}
