//! A Hyperlane route. The job `hyperlane` measures deliveries, which need the signatures of another chain.

use std::path::Path;

use cosmwasm_std::HexBinary;
use mars_types::Contract;
use mars_types::hyperlane::{ExecuteMsg, InstantiateMsg, RouteTerms, padded};

use crate::economy::*;
use crate::stage::{Action, Step};

const ETHEREUM: u32 = 1;
const FEE: u128 = 1_000_000;

fn address(byte: u8) -> HexBinary {
    padded(&[byte; 20]).unwrap().into()
}

impl Economy {
    /// The coins must be open.
    pub async fn add_route(&mut self, artifacts: &Path) {
        let code = self.0.store(&artifacts.join(Contract::Hyperlane.info().wasm)).await;
        let msg = InstantiateMsg {
            owner: self.0.at("owner").into(),
            guardian: None,
            domain: 7_001,
            denom: "uusdm".into(),
        };
        self.0.instantiate("hyperlane", code, &msg).await;
        let terms = RouteTerms {
            domain: ETHEREUM,
            revision: 1,
            name: "ethereum".into(),
            router: address(1),
            address_bytes: 20,
            tree: address(2),
            validators: (1..=5).map(|byte| [byte; 20].into()).collect(),
            threshold: 3,
            cap: (500 * THOUSAND).into(),
            out: (50 * THOUSAND).into(),
            home: (100 * THOUSAND).into(),
            fee: FEE.into(),
            fee_recipient: self.0.at("keeper").into(),
        };
        self.by("owner", "hyperlane", &ExecuteMsg::SetRoute(terms)).await;
    }

    pub fn route_actions(&self) -> Vec<Action> {
        let paying =
            |msg: &ExecuteMsg| vec![self.0.call("minter", "hyperlane", msg, &[("uusdm", THOUSAND + FEE)])];
        let send = ExecuteMsg::TransferRemote {
            dest_domain: ETHEREUM,
            recipient: address(3),
            amount: THOUSAND.into(),
        };
        vec![
            Action::of("hyperlane: send", "minter", paying(&send)),
            Action::of("hyperlane: refill", "minter", paying(&ExecuteMsg::Refill { domain: ETHEREUM }))
                .after([Step::Send("minter", paying(&send))]),
        ]
    }
}
