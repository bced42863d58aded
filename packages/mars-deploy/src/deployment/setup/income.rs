//! Plans the loans' collateral and loss reserve, and membership boosts.

use cosmwasm_std::Uint128;
use mars_client::network::amount::Amount;
use mars_client::{Error, Result};
use mars_types::fixed_income::{self, CollateralResponse, ReserveResponse};
use mars_types::{AssetUnchecked, membership, staking};
use serde_json::Value;

use super::SetupPlanner;
use crate::deployment::file::CollateralSpec;

const MEMBERSHIP: &str = "membership";
const FIXED_INCOME: &str = "fixed-income";

impl SetupPlanner<'_> {
    /// Lets the membership contract boost the rewards of these contracts.
    pub(super) async fn boosted(&mut self, names: &[String]) -> Result<()> {
        if names.is_empty() {
            return Ok(());
        }
        let membership = self.address(MEMBERSHIP)?;
        let mut listeners = vec![];
        for name in names {
            listeners.push(self.address(name)?);
            let config: Option<Value> = self.query(name, &staking::QueryMsg::Config {}).await?;
            let current = config.as_ref().and_then(|config| config.get("membership")).and_then(Value::as_str);
            if current != Some(&membership) {
                // This message has the same JSON for all contracts with boosts.
                let message = staking::ExecuteMsg::SetMembership { contract: Some(membership.clone()) };
                self.decide(name, "set up", "accept boosts from membership".into(), &message)?;
            }
        }
        let config: Option<membership::ConfigResponse> =
            self.query(MEMBERSHIP, &membership::QueryMsg::Config {}).await?;
        let current = config.map(|config| config.listeners).unwrap_or_default();
        if current.iter().map(|address| address.as_str()).ne(listeners.iter().map(String::as_str)) {
            let detail = format!("boost {}", names.join(", "));
            let message = membership::ExecuteMsg::SetListeners { listeners };
            self.decide(MEMBERSHIP, "set up", detail, &message)?;
        }
        Ok(())
    }

    /// Tops the gifts to the loss reserve up to `amount`. What it has paid for bad loans is not replaced.
    pub(super) async fn loss_reserve(&mut self, amount: Option<&str>) -> Result<()> {
        let Some(amount) = amount else {
            return Ok(());
        };
        if Amount::parse(amount, self.assets)?.asset.cw20_address() != Some(self.address("usdm")?.as_str()) {
            return Err(Error::Config(format!("loss_reserve is {amount}, but must be an amount of USDM")));
        }
        let reserve: Option<ReserveResponse> =
            self.query(FIXED_INCOME, &fixed_income::QueryMsg::Reserve {}).await?;
        let funded = reserve.map_or(Uint128::zero(), |reserve| reserve.funded);
        let hook = fixed_income::Cw20HookMsg::Fund { date: None };
        self.top_up(FIXED_INCOME, amount, funded, "fund the loss reserve with", &hook)
    }

    /// Accepts assets of the treasury as collateral of loans.
    pub(super) async fn collateral(&mut self, specs: &[CollateralSpec]) -> Result<()> {
        if specs.is_empty() {
            return Ok(());
        }
        let answer: Option<CollateralResponse> =
            self.query(FIXED_INCOME, &fixed_income::QueryMsg::Collateral {}).await?;
        let existing = answer.map(|answer| answer.collateral).unwrap_or_default();
        for CollateralSpec { asset: name, cap } in specs {
            let (asset, debt) = (self.asset(name)?, Amount::parse(cap, self.assets)?);
            let known = existing.iter().find(|entry| AssetUnchecked::from(entry.asset.clone()) == asset);
            let cap: Uint128 = debt.value;
            match known {
                Some(entry) if entry.cap == cap && entry.open => {}
                Some(_) => {
                    let detail = format!("loans against {name}: the file accepts up to {debt}");
                    let message = fixed_income::ExecuteMsg::UpdateCollateral { asset, cap, open: true };
                    self.decide(FIXED_INCOME, "change", detail, &message)?;
                }
                None => {
                    let detail = format!("accept {name} as collateral for up to {debt}");
                    let message = fixed_income::ExecuteMsg::ListCollateral { asset, cap };
                    self.decide(FIXED_INCOME, "set up", detail, &message)?;
                }
            }
        }
        Ok(())
    }
}
