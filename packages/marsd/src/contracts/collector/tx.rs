use clap::{Args, Subcommand};
use mars_client::io::json::json_of;
use mars_client::io::moment::seconds;
use mars_client::network::amount::Amount;
use mars_client::network::names::COLLECTOR;
use mars_types::Bps;
use mars_types::collector::{ConvertReceipt, DistributeReceipt, ExecuteMsg, Params, QueryMsg, Switch};
use mars_types::swap::Hop;

use super::show::{converted, distributed};
use crate::context::Context;
use crate::contracts::standard::roles::Roles;
use crate::failure::{Failure, Outcome};
use crate::output::table::fields_of;
use crate::submit::flags::TxArgs;
use crate::submit::simulated::{Asked, submit_simulated};
use crate::submit::submit_to_contract;
use crate::submit::terms::Gift;

#[derive(Debug, Subcommand)]
pub enum Collector {
    /// Swap part of an asset's collected fees for XMS, at most once per interval
    Convert {
        /// Symbol, denom, native:DENOM or cw20:ADDRESS
        asset: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Distribute the collected XMS, at most once per interval
    Distribute(TxArgs),
    /// Owner: set an asset's route to XMS
    SetRoute {
        /// Symbol, denom, native:DENOM or cw20:ADDRESS
        asset: String,
        /// Pools in order, each with its output asset, like 2:USDC 1:XMS; omit them to keep the asset
        /// unconverted
        #[arg(value_name = "POOL:ASSET")]
        hops: Vec<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: replace all parameters
    UpdateParams(UpdateParams),
    /// Owner: withdraw assets without a route, or retained XMS
    Withdraw {
        /// Amount, like 5MARS
        amount: String,
        /// Account: an address, a key name or a contract name
        recipient: String,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner or guardian: pause convert or distribute
    Pause(SwitchArgs),
    /// Owner: extend a guardian's pause until the owner lifts it
    ConfirmPause(SwitchArgs),
    /// Owner or guardian: lift a pause; when the guardian does, it ends an hour later
    Unpause(SwitchArgs),
    #[command(flatten)]
    Roles(Roles),
}

#[derive(Debug, Args)]
pub struct UpdateParams {
    /// Time between two conversions of an asset, like 20h
    #[arg(long, value_parser = seconds, value_name = "DURATION")]
    pub interval: std::time::Duration,
    /// Largest conversion, as a share of the depth of each pool on its route, in basis points
    #[arg(long, value_name = "BP")]
    pub slice: u16,
    /// Maximum slippage from the average price, in basis points
    #[arg(long, value_name = "BP")]
    pub slippage: u16,
    /// Share of the distributed XMS to burn, in basis points
    #[arg(long, value_name = "BP")]
    pub burn: u16,
    /// Share of the distributed XMS to retain for the owner, in basis points
    #[arg(long, value_name = "BP")]
    pub retain: u16,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct SwitchArgs {
    /// Operation to pause or unpause
    pub switch: SwitchArg,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Clone, Copy, clap::ValueEnum)]
pub enum SwitchArg {
    Convert,
    Distribute,
}

impl From<SwitchArg> for Switch {
    fn from(switch: SwitchArg) -> Self {
        match switch {
            SwitchArg::Convert => Self::Convert,
            SwitchArg::Distribute => Self::Distribute,
        }
    }
}

impl Collector {
    pub async fn run(self, context: &Context) -> Outcome {
        let (msg, tx) = match self {
            Self::Convert { asset, tx } => {
                let asset = context.asset_id(&asset)?;
                let question = QueryMsg::SimulateConvert { asset: asset.clone() };
                let asked = Asked { question, msg: ExecuteMsg::Convert { asset } };
                let expected = |receipt: &ConvertReceipt| Ok(fields_of(json_of(receipt)?));
                let receipt = Box::new(converted);
                return submit_simulated(context, &tx, COLLECTOR, &asked, expected, receipt).await;
            }
            Self::Distribute(tx) => {
                let asked =
                    Asked { question: QueryMsg::SimulateDistribute {}, msg: ExecuteMsg::Distribute {} };
                let expected = |receipt: &DistributeReceipt| Ok(fields_of(json_of(receipt)?));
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
                let (asset, recipient) = ((&asset).into(), context.address(&recipient)?);
                (ExecuteMsg::Withdraw { asset, amount, recipient }, tx.accepting(gift))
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
