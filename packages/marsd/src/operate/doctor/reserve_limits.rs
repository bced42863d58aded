//! Checks that no price can drain the reserve (G11).

use cosmwasm_std::Uint128;
use mars_client::chain::Chain;
use mars_client::network::Network;
use mars_client::value::Reserves;
use mars_types::treasury::{ConfigResponse, QueryMsg};

use super::Checkup;
use crate::context::names::TREASURY;
use crate::context::{Context, ask};
use crate::contracts::treasury::reserve_limits;
use crate::failure::Failure;

const CHECK: &str = "reserve limits";
const NONE: &str = "none, so a false price can drain the XMS reserve";

impl Checkup {
    pub(super) async fn reserve_limits(&mut self, context: &Context, chain: &Chain, network: &Network) {
        if let Err(failure) = self.check_reserve_limits(context, chain, network).await {
            self.record(CHECK, Err(failure.text()));
        }
    }

    async fn check_reserve_limits(
        &mut self,
        context: &Context,
        chain: &Chain,
        network: &Network,
    ) -> Result<(), Failure> {
        let found = match reserve_limits::query(context, chain).await? {
            Some(limits) => {
                warn_of_mint_rate(context, chain, network).await?;
                Ok(reserve_limits::summary(context, &limits)?)
            }
            // Not a problem, which would change the exit code weeks before the DAO can do anything about it.
            None if chain.predates(&network.contract(TREASURY)?.address, [0, 19, 0]).await? => {
                let advice = format!("{NONE}; upgrade the treasury to set them");
                if !self.has_test_pace {
                    context.warn(format!("{CHECK}: {advice}"));
                }
                Ok(advice)
            }
            None => Err(format!("{NONE}; see marsd tx gov template reserve-limits")),
        };
        self.record_unless_for_practice(network, CHECK, found);
        Ok(())
    }
}

/// Once the price of backing can fall, each USDM minted can take XMS in an exit.
async fn warn_of_mint_rate(context: &Context, chain: &Chain, network: &Network) -> Result<(), Failure> {
    let ConfigResponse { params, .. } = ask(context, chain, TREASURY, &QueryMsg::Config {}).await?;
    let holdings = Reserves::query(chain, network, Uint128::zero()).await?.holdings;
    if params.mint_limit.rate.0 > 0 && holdings.iter().any(|holding| !holding.fixed) {
        context.warn(
            "the daily mint limit grows with the supply cap, so anyone can raise the XMS that exits can take each \
             day by adding liquidity; set mint_limit.rate to 0",
        );
    }
    Ok(())
}
