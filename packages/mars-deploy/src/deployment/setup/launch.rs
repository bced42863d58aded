//! Plans the launch: genesis, the sale, and rewards for liquidity and trades.

use cosmwasm_std::Uint128;
use mars_client::Result;
use mars_types::raise::Status;
use mars_types::{RefusalCode, Simulation, genesis, incentives, swap, treasury};
use serde::Deserialize;
use serde_json::json;

use super::{Pools, SetupPlanner, id_of};
use crate::deployment::changes::Authority;
use crate::deployment::file::{Deployment, PoolSpec, RewardsSpec};

const GENESIS: &str = "genesis";
const SALE: &str = "sale";
const INCENTIVES: &str = "incentives";

/// Fields shared by the genesis event and the sale.
#[derive(Deserialize)]
struct Event {
    status: Status,
    funded: bool,
}

impl SetupPlanner<'_> {
    pub(super) async fn launch(&mut self, file: &Deployment, pools: &Pools) -> Result<()> {
        self.genesis().await?;
        self.event(GENESIS, file.bonus.as_deref(), "fund the genesis bonus with").await?;
        self.event(SALE, file.sale.as_deref(), "fund the sale with").await?;
        self.rewards(file.rewards.as_ref()).await?;
        self.farms(&file.pools, pools).await
    }

    /// Lets the treasury mint for genesis.
    async fn genesis(&mut self) -> Result<()> {
        let Some(genesis) = self.addresses.get(GENESIS).copied() else {
            return Ok(());
        };
        let config: Option<treasury::ConfigResponse> =
            self.query("treasury", &treasury::QueryMsg::Config {}).await?;
        if config.and_then(|config| config.genesis).is_some_and(|known| known.as_str() == genesis) {
            return Ok(());
        }
        let message = treasury::ExecuteMsg::SetGenesis { contract: Some(genesis.into()) };
        self.decide("treasury", "set up", "authorize the one-time genesis mint".into(), &message)
    }

    /// Funds an event, if that is still possible.
    async fn event(&mut self, name: &str, amount: Option<&str>, detail: &str) -> Result<()> {
        let Some(amount) = amount else {
            return Ok(());
        };
        let event: Option<Event> = self.query(name, &genesis::QueryMsg::Event {}).await?;
        if event.is_some_and(|event| event.funded || event.status != Status::Open) {
            return Ok(());
        }
        self.send_tokens(name, amount, detail, &json!({"fund": {}}))
    }

    /// Funds the budgets, if they have never been funded.
    async fn rewards(&mut self, rewards: Option<&RewardsSpec>) -> Result<()> {
        let Some(RewardsSpec { mining, trades }) = rewards else {
            return Ok(());
        };
        let known: Option<incentives::PoolsResponse> =
            self.query(INCENTIVES, &incentives::QueryMsg::Pools {}).await?;
        let (for_mining, for_trades) = match known {
            None => (Some(Uint128::zero()), Some(Uint128::zero())),
            // Pools are listed in the same transaction as the funding, so anything before that is a gift.
            Some(known)
                if known.pools.is_empty() && self.owners.owner_of(INCENTIVES) == Authority::Deployer =>
            {
                (Some(known.spare), Some(known.trades))
            }
            Some(known) => (
                (known.spare.is_zero() && known.pools.iter().all(|pool| pool.stream.total.is_zero()))
                    .then(Uint128::zero),
                (known.trades.is_zero() && known.granted.is_zero()).then(Uint128::zero),
            ),
        };
        for (amount, purpose, funded, detail) in [
            (mining, incentives::Purpose::Mining, for_mining, "fund liquidity rewards with"),
            (trades, incentives::Purpose::Trades, for_trades, "fund trading rewards with"),
        ] {
            if let Some(funded) = funded {
                self.top_up(INCENTIVES, amount, funded, detail, &incentives::Cw20HookMsg::Fund { purpose })?;
            }
        }
        Ok(())
    }

    /// Lists the pools whose liquidity earns rewards, and those whose trades do.
    async fn farms(&mut self, specs: &[PoolSpec], pools: &Pools) -> Result<()> {
        if specs.iter().all(|spec| spec.farm.is_none() && spec.dollar.is_none()) {
            return Ok(());
        }
        let mut farms = vec![];
        let mut mined = vec![];
        for spec in specs {
            let Some(pool) = id_of(pools, &spec.name())? else {
                self.changes.wait(INCENTIVES, &format!("rewards for {}", spec.name()), "the pool exists");
                return Ok(());
            };
            if let Some(farm) = &spec.farm {
                farms.push(incentives::Farm { pool, weight: farm.weight, min_staked: farm.min_staked });
            }
            if let Some(dollar) = &spec.dollar {
                let message = swap::ExecuteMsg::SetMined { pool, dollar: Some(self.asset(dollar)?) };
                mined.push((format!("count the fees of pool {pool} toward trading rewards"), message));
            }
        }
        let known: Option<incentives::PoolsResponse> =
            self.query(INCENTIVES, &incentives::QueryMsg::Pools {}).await?;
        let listed = known.into_iter().flat_map(|known| known.pools).map(|pool| incentives::Farm {
            pool: pool.pool,
            weight: pool.weight,
            min_staked: pool.min_staked,
        });
        if !listed.eq(farms.iter().copied()) {
            let names: Vec<String> =
                specs.iter().filter(|spec| spec.farm.is_some()).map(PoolSpec::name).collect();
            let detail = format!("reward liquidity in {}", names.join(", "));
            self.decide(INCENTIVES, "set up", detail, &incentives::ExecuteMsg::SetPools { pools: farms })?;
        }
        // One transaction sets the farm and the pools that earn rewards, so the farm stands for both.
        let incentives = self.address(INCENTIVES)?;
        let config: Option<swap::ConfigResponse> = self.query("swap", &swap::QueryMsg::Config {}).await?;
        if config.and_then(|config| config.farm).is_some_and(|farm| farm.as_str() == incentives) {
            return Ok(());
        }
        let detail = "stake liquidity that is provided for incentives".into();
        self.decide("swap", "set up", detail, &swap::ExecuteMsg::SetFarm { farm: Some(incentives) })?;
        for (detail, message) in mined {
            self.decide("swap", "set up", detail, &message)?;
        }
        Ok(())
    }

    /// Reserves the first liquidity of an empty pool.
    pub(super) async fn reserve_pool(&mut self, spec: &PoolSpec, pool: u32, is_new: bool) -> Result<()> {
        let Some(name) = &spec.opener else {
            return Ok(());
        };
        let opener = self.address(name)?;
        // A pool that is reserved already refuses the deployer.
        if !is_new {
            let amounts = vec![Uint128::new(1_000_000); spec.assets.len()];
            let (min_lp, deadline, sender) = (None, None, Some(self.deployer.into()));
            let query = swap::QueryMsg::SimulateProvide { pool, amounts, min_lp, deadline, sender };
            let answer: Option<Simulation<swap::ProvideReceipt>> = self.query("swap", &query).await?;
            let refusal = answer.and_then(|answer| answer.refusal);
            if refusal.is_some_and(|refusal| refusal.code == RefusalCode::Unauthorized) {
                return Ok(());
            }
        }
        let detail = format!("reserve the first liquidity of pool {pool} for {name}");
        self.decide("swap", "set up", detail, &swap::ExecuteMsg::ReservePool { pool, opener: Some(opener) })
    }
}
