//! A Hyperlane route, on the terms that the manual proposes.

use std::path::Path;

use mars_node::address;
use mars_testing::hyperlane::{Burn, ETHEREUM, MARS, VALIDATORS, evm_address, terms};
use mars_types::Contract;
use mars_types::hyperlane::{ExecuteMsg, InstantiateMsg, RouteTerms, padded};

use crate::economy::*;
use crate::stage::{Action, Step};

impl Economy {
    /// The coins must be open.
    pub async fn add_route(&mut self, artifacts: &Path) {
        let code = self.0.store(&artifacts.join(Contract::Hyperlane.info().wasm)).await;
        let msg = InstantiateMsg {
            owner: self.0.at("owner").into(),
            guardian: None,
            domain: MARS,
            denom: "uusdm".into(),
        };
        self.0.instantiate("hyperlane", code, &msg).await;
        self.by("owner", "hyperlane", &ExecuteMsg::SetRoute(self.route())).await;
    }

    fn route(&self) -> RouteTerms {
        RouteTerms { name: "ethereum".into(), fee_recipient: self.0.at("keeper").into(), ..terms(ETHEREUM) }
    }

    pub fn route_actions(&self) -> Vec<Action> {
        let route = self.route();
        let funds = [("uusdm", THOUSAND + route.fee.u128())];
        let paying = |msg: &ExecuteMsg| vec![self.0.call("minter", "hyperlane", msg, &funds)];
        let send = ExecuteMsg::TransferRemote {
            dest_domain: ETHEREUM,
            recipient: evm_address(3),
            amount: THOUSAND.into(),
        };
        let sent = [Step::Send("minter", paying(&send))];
        let word = |name: &str| padded(&address::decode_with_any_prefix(self.0.at(name)).unwrap().1).unwrap();
        let signers = &VALIDATORS[..usize::from(route.threshold)];
        let deliver = Burn::new(route, 0, &word("hyperlane"), &word("minter"), THOUSAND).signed_by(signers);
        let delivery = vec![self.0.call("keeper", "hyperlane", &deliver, &[])];
        vec![
            Action::of("hyperlane: send", "minter", paying(&send)),
            Action::of("hyperlane: deliver a return", "keeper", delivery).after(sent.clone()),
            Action::of("hyperlane: refill", "minter", paying(&ExecuteMsg::Refill { domain: ETHEREUM }))
                .after(sent),
        ]
    }
}
