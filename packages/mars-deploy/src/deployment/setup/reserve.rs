//! Funds the treasury's reserve of XMS, and limits what can leave it.

use cosmwasm_std::{Decimal, Uint128};
use mars_client::network::amount::{Amount, find_asset};
use mars_client::protocol::older;
use mars_client::{Error, Result};
use mars_types::governance;
use mars_types::treasury::{
    self, Cw20HookMsg, MAX_RESERVE_PER_DAY, MIN_RESERVE_PER_DAY, ReserveLimitsResponse,
};

use super::SetupPlanner;
use crate::deployment::file::ReserveLimitsSpec;

impl SetupPlanner<'_> {
    /// Tops the reserve up to `amount`, but does not replace XMS that it has paid out.
    pub(super) async fn reserve(&mut self, amount: Option<&str>, dao: &str) -> Result<()> {
        let Some(amount) = amount else {
            return Ok(());
        };
        let funded = match self.solvency().await? {
            None => Uint128::zero(),
            Some(solvency) if self.may_have_paid(&solvency, dao).await? => return Ok(()),
            Some(solvency) => solvency.reserve,
        };
        self.top_up(
            "treasury",
            amount,
            funded,
            "fund the redemption reserve with",
            &Cw20HookMsg::FundReserve {},
        )
    }

    /// Whether XMS may have left the reserve: in a redemption or an exit, for a position, or by a proposal.
    async fn may_have_paid(&self, solvency: &treasury::SolvencyResponse, dao: &str) -> Result<bool> {
        if !solvency.redeemed.is_zero() {
            return Ok(true);
        }
        // An empty reserve counts as never funded.
        if solvency.reserve.is_zero() {
            return Ok(false);
        }
        let positions: Option<treasury::PositionsResponse> =
            self.query("treasury", &treasury::QueryMsg::Positions {}).await?;
        let dao: Option<governance::ConfigResponse> = match self.addresses.contains_key(dao) {
            true => self.query(dao, &governance::QueryMsg::Config {}).await?,
            false => None,
        };
        Ok(!solvency.claimed.is_zero()
            || positions.iter().flat_map(|all| &all.positions).any(|entry| !entry.position.lp.is_zero())
            || dao.is_some_and(|dao| dao.proposals > 0))
    }

    pub(super) async fn reserve_limits(&mut self, spec: Option<&ReserveLimitsSpec>) -> Result<()> {
        let Some(spec) = spec else {
            return Ok(());
        };
        let (per_day, per_usdm) = (self.daily_limit(&spec.per_day)?, spec.per_usdm);
        let describe = |value: Uint128, per_usdm: Decimal| {
            format!("{} a day and {per_usdm} XMS per USDM", Amount { value, ..per_day.clone() })
        };
        let wanted = describe(per_day.value, per_usdm);
        let detail = format!("limit the reserve to {wanted}");
        let message = treasury::ExecuteMsg::SetReserveLimits { per_day: per_day.value, per_usdm };
        if self.new.contains("treasury") {
            return self.decide("treasury", "set up", detail, &message);
        }
        match older::reserve_limits(self.chain, &self.address("treasury")?).await? {
            Some(ReserveLimitsResponse { limits: Some(set) }) => {
                if (set.per_day.capacity, set.per_usdm) == (per_day.value, per_usdm) {
                    return Ok(());
                }
                let current = describe(set.per_day.capacity, set.per_usdm);
                let detail = format!("the reserve's limits are {current}, the file says {wanted}");
                self.decide("treasury", "change", detail, &message)
            }
            None if !self.owner_migrates("treasury") => {
                self.changes.wait("treasury", &detail, "it runs the file's code");
                Ok(())
            }
            _ => self.decide("treasury", "set up", detail, &message),
        }
    }

    /// Checks the treasury's bounds here, because a proposal would break them only after its vote.
    fn daily_limit(&self, text: &str) -> Result<Amount> {
        let wrong = |reason: String| Error::Config(format!("reserve_limits.per_day: {reason}"));
        let amount = Amount::parse(text, self.assets).map_err(|error| wrong(error.to_string()))?;
        let xms = find_asset("XMS", self.assets)?;
        let [min, max] =
            [MIN_RESERVE_PER_DAY, MAX_RESERVE_PER_DAY].map(|value| Amount { value, asset: xms.clone() });
        if amount.asset.symbol != xms.symbol || !(min.value..=max.value).contains(&amount.value) {
            return Err(wrong(format!("{amount} is not between {min} and {max}")));
        }
        Ok(amount)
    }
}
