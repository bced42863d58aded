//! Tells the gateway through which contract its orders pay invoices.

use mars_client::Result;
use mars_client::protocol::older;
use mars_types::gateway::{ExecuteMsg, PaymentsResponse};
use serde_json::Value;

use super::{Resolve, SetupPlanner};
use crate::deployment::file::Deployment;
use crate::deployment::substitute;

const GATEWAY: &str = "gateway";
const PAYMENTS: &str = "payments";
const DETAIL: &str = "let orders pay invoices";

impl SetupPlanner<'_> {
    pub(super) async fn gateway(&mut self, file: &Deployment, resolve: &Resolve<'_>) -> Result<()> {
        let spec = file.contracts.iter().find(|spec| spec.name == GATEWAY);
        let (Some(spec), Ok(contract)) = (spec, self.address(PAYMENTS)) else {
            return Ok(());
        };
        let is_ready = if self.new.contains(GATEWAY) {
            let owner = spec.init.get("owner").and_then(Value::as_str).unwrap_or_default();
            substitute(owner, resolve)? == self.deployer
        } else {
            match older::payments(self.chain, &self.address(GATEWAY)?).await? {
                Some(PaymentsResponse { contract: Some(set) }) if set.as_str() == contract => return Ok(()),
                Some(_) => true,
                None => self.owner_migrates(GATEWAY),
            }
        };
        if !is_ready {
            self.changes.wait(GATEWAY, DETAIL, "it runs the file's code");
            return Ok(());
        }
        self.decide(GATEWAY, "set up", DETAIL.into(), &ExecuteMsg::SetPayments { contract })
    }
}
