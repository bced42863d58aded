use mars_client::amount::Amount;
use mars_types::Bps;
use mars_types::collector::{ConvertReceipt, DistributeReceipt, ExecuteMsg, Params, QueryMsg};
use mars_types::swap::Hop;

use crate::args::tx::collector::{Collector, SwitchArgs};
use crate::context::Context;
use crate::context::names::COLLECTOR;
use crate::failure::Failure;
use crate::failure::Outcome;
use crate::output::json_of;
use crate::render::collector::{converted, distributed};
use crate::render::table::fields_of;
use crate::submit::simulated::{Asked, submit_simulated};
use crate::submit::submit_to_contract;

impl Collector {
    pub async fn run(self, context: &Context) -> Outcome {
        let (msg, tx) = match self {
            Self::Convert { asset, tx } => {
                let asset = context.asset_id(&asset)?;
                let question = QueryMsg::SimulateConvert { asset: asset.clone() };
                let asked = Asked { question, msg: ExecuteMsg::Convert { asset } };
                let expected = |receipt: &ConvertReceipt| json_of(receipt).map(fields_of);
                let receipt = Box::new(converted);
                return submit_simulated(context, &tx, COLLECTOR, &asked, expected, receipt).await;
            }
            Self::Distribute(tx) => {
                let asked =
                    Asked { question: QueryMsg::SimulateDistribute {}, msg: ExecuteMsg::Distribute {} };
                let expected = |receipt: &DistributeReceipt| json_of(receipt).map(fields_of);
                let receipt = Box::new(distributed);
                return submit_simulated(context, &tx, COLLECTOR, &asked, expected, receipt).await;
            }
            Self::SetRoute { asset, hops, tx } => {
                let route: Vec<Hop> = hops.iter().map(|text| hop(context, text)).collect::<Result<_, _>>()?;
                let route = Some(route).filter(|route| !route.is_empty());
                (ExecuteMsg::SetRoute { asset: context.asset_id(&asset)?, route }, tx)
            }
            Self::UpdateParams(args) => {
                let params = Params {
                    interval: args.interval.as_secs(),
                    slice: Bps(args.slice),
                    slippage: Bps(args.slippage),
                    burn: Bps(args.burn),
                    retain: Bps(args.retain),
                };
                params.check().map_err(|error| Failure::usage(error.to_string()))?;
                (ExecuteMsg::UpdateParams { params }, args.tx)
            }
            Self::Withdraw { amount, recipient, gift, tx } => {
                let Amount { value: amount, asset } = context.amount(&amount)?;
                let (asset, recipient) = ((&asset).into(), gift.payee(context, &recipient)?);
                (ExecuteMsg::Withdraw { asset, amount, recipient }, tx)
            }
            Self::Pause(SwitchArgs { switch, tx }) => (ExecuteMsg::Pause { switch: switch.into() }, tx),
            Self::ConfirmPause(SwitchArgs { switch, tx }) => {
                (ExecuteMsg::ConfirmPause { switch: switch.into() }, tx)
            }
            Self::Unpause(SwitchArgs { switch, tx }) => (ExecuteMsg::Unpause { switch: switch.into() }, tx),
            Self::Roles(roles) => return roles.run(context, COLLECTOR).await,
        };
        submit_to_contract(context, &tx, COLLECTOR, &msg).await
    }
}

/// Parses `POOL:ASSET`.
fn hop(context: &Context, text: &str) -> Result<Hop, Failure> {
    let wrong = || Failure::usage(format!("{text:?} is not POOL:ASSET like 1:XMS"));
    let (pool, ask) = text.split_once(':').ok_or_else(wrong)?;
    Ok(Hop { pool: pool.parse().map_err(|_| wrong())?, ask: context.asset_id(ask)? })
}
