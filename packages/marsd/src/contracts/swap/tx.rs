use mars_client::network::amount::Amount;
use mars_client::network::names::SWAP;
use mars_client::protocol::older;
use mars_types::Bps;
use mars_types::swap::{CreationFee, ExecuteMsg, Fee, NewPool, Params, Switch};

use super::args::{Swap, SwitchArgs};
use super::show::collected;
use crate::submit::{execute, submit_to_contract};

use super::liquidity::{create, provide, withdraw};
use super::trade::{buy, sell};
use crate::context::Context;
use crate::failure::{Failure, Outcome};

impl Swap {
    pub async fn run(self, context: &Context) -> Outcome {
        let (msg, tx) = match self {
            Self::Sell(args) => return sell(context, args).await,
            Self::Buy(args) => return buy(context, args).await,
            Self::Provide(args) => return provide(context, args).await,
            Self::Withdraw(args) => return withdraw(context, args).await,
            Self::CreatePool { assets, stable, max_creation_fee, tx } => {
                let pool = match stable {
                    Some(amplification) => NewPool::Stable { amplification },
                    None => NewPool::ConstantProduct {},
                };
                return create(context, &tx, pool, &assets, max_creation_fee.as_deref()).await;
            }
            Self::CollectFees { pools, tx } => {
                return execute(context, &tx, SWAP, &ExecuteMsg::CollectFees { pools }, Box::new(collected))
                    .await;
            }
            Self::RegisterNative { denom, decimals, tx } => {
                (ExecuteMsg::RegisterNative { denom, decimals }, tx)
            }
            Self::UpdateParams { product_fee: constant_product_fee, stable_fee, share_limit, tx } => {
                let params = Params { constant_product_fee, stable_fee, share_limit: Bps(share_limit) };
                params.check().map_err(|error| Failure::usage(error.to_string()))?;
                (ExecuteMsg::UpdateParams { params }, tx)
            }
            Self::SetCreationFee { amount, tx } => {
                let amount = amount.map(|amount| context.amount(&amount)).transpose()?;
                let fee = amount
                    .map(|Amount { value: amount, asset }| CreationFee { asset: (&asset).into(), amount });
                (ExecuteMsg::SetCreationFee { fee }, tx)
            }
            Self::SetLpCode { code_id, tx } => {
                (ExecuteMsg::UpdateConfig { fee_collector: None, lp_code_id: Some(code_id) }, tx)
            }
            Self::SetFee { pool, total, protocol, tx } => {
                let fee = Fee { total: Bps(total), protocol: Bps(protocol) };
                (ExecuteMsg::SetFee { pool, fee }, tx)
            }
            Self::SetShareLimits { pool, limits, tx } => {
                let limits = limits.into_iter().map(Bps).collect();
                (ExecuteMsg::SetShareLimits { pool, limits }, tx)
            }
            Self::Ramp { pool, target, end, tx } => {
                let end = context.time(end).await?;
                (ExecuteMsg::RampAmplification { pool, target, end }, tx)
            }
            Self::StopRamp { pool, tx } => (ExecuteMsg::StopRamp { pool }, tx),
            Self::SetFeeCollector { collector, gift, tx } => {
                let fee_collector = Some(context.address(&collector)?);
                (ExecuteMsg::UpdateConfig { fee_collector, lp_code_id: None }, tx.accepting(gift))
            }
            Self::SetMined { pool, dollar, none: _, tx } => {
                let dollar = dollar.map(|dollar| context.asset_id(&dollar)).transpose()?;
                (ExecuteMsg::SetMined { pool, dollar }, tx)
            }
            Self::SetFarm { farm, tx } => {
                let farm = farm.map(|farm| context.address(&farm)).transpose()?;
                (ExecuteMsg::SetFarm { farm }, tx)
            }
            Self::ReservePool { pool, opener, tx } => {
                let opener = opener.map(|opener| context.address(&opener)).transpose()?;
                (ExecuteMsg::ReservePool { pool, opener }, tx)
            }
            Self::SetPauser { pauser, tx } => {
                let pauser = pauser.map(|pauser| context.address(&pauser)).transpose()?;
                (ExecuteMsg::SetPauser { pauser }, tx)
            }
            Self::Pause(SwitchArgs { switch, tx }) => (ExecuteMsg::Pause { switch }, tx),
            Self::ConfirmPause(SwitchArgs { switch, tx }) => (ExecuteMsg::ConfirmPause { switch }, tx),
            Self::Unpause(SwitchArgs { switch, tx }) => (ExecuteMsg::Unpause { switch }, tx),
            Self::Roles(roles) => return roles.run(context, SWAP).await,
        };
        if let ExecuteMsg::Pause { switch: Switch::Swap(pool) } | ExecuteMsg::ConfirmPause { switch: Switch::Swap(pool) } = msg
            // A failed query never stops a pause.
            && needs_both_pauses(context).await.unwrap_or(true)
        {
            context.warn(format!(
                "a swap contract before 0.23.0 lets anyone trade by depositing one asset and withdrawing, \
                 unless you also pause provide:{pool}"
            ));
        }
        submit_to_contract(context, &tx, SWAP, &msg).await
    }
}

async fn needs_both_pauses(context: &Context) -> Result<bool, Failure> {
    Ok(older::paused_pools_take_deposits(context.chain(), context.contract(SWAP)?).await?)
}
