use std::path::Path;

use mars_client::io::{json, text};
use mars_client::network::amount::Amount;
use mars_client::network::names::TREASURY;
use mars_types::Bps;
use mars_types::treasury::{AssetCap, Cw20HookMsg, ExecuteMsg, LowerLimits, Params, SwitchUnchecked};

use super::args::{LowerLimitsArgs, Switch, Treasury};
use super::trade::{mint, redeem};
use super::{exit, positions, queue};
use crate::context::Context;
use crate::context::assets::of_token;
use crate::contracts::swap::pools::{in_order, lp_amount};
use crate::failure::{Failure, Outcome};
use crate::input::json_message;
use crate::submit::{Draft, submit, submit_to_contract};

impl Treasury {
    pub async fn run(self, context: &Context) -> Outcome {
        let (msg, tx) = match self {
            Self::Mint(trade) => return mint(context, trade).await,
            Self::Redeem { trade, queue } => return redeem(context, trade, queue).await,
            Self::Settle { limit, tx } => return queue::settle(context, limit, &tx).await,
            Self::Cancel { claim, tx } => return queue::cancel(context, claim, &tx).await,
            Self::Exit(args) => return exit::exit(context, args).await,
            Self::ClaimBasket(args) => return exit::claim_basket(context, args).await,
            Self::Allocate { pool, amount, deadline, tx } => {
                return positions::allocate(context, pool, &amount, deadline, &tx).await;
            }
            Self::Unwind { pool, tx } => return positions::unwind(context, pool, &tx).await,
            Self::RegisterPosition { pool, kind, cap, tx } => {
                let swap = context.contract("swap")?.to_string();
                (ExecuteMsg::RegisterPosition { swap, pool, kind: kind.into(), cap }, tx)
            }
            Self::UpdatePosition { pool, cap, exit_only, tx } => {
                (ExecuteMsg::UpdatePosition { pool, cap, exit_only }, tx)
            }
            Self::UnregisterPosition { pool, tx } => (ExecuteMsg::UnregisterPosition { pool }, tx),
            Self::Deposit { pool, amounts, min_lp, deadline, tx } => {
                let given = context.amounts(&amounts.join(","))?;
                let held = context.swap().pool(pool).await?;
                let (min_lp, amounts) =
                    (lp_amount(&context.subject, &held, &min_lp)?, in_order(context, &held, given)?);
                let amounts = amounts.into_iter().map(|amount| amount.value).collect();
                let deadline = context.time(deadline).await?;
                (ExecuteMsg::Deposit { pool, amounts, min_lp, deadline }, tx)
            }
            Self::Remove { pool, lp, deadline, tx } => {
                let held = context.swap().pool(pool).await?;
                let lp = lp_amount(&context.subject, &held, &lp)?;
                let deadline = context.time(deadline).await?;
                (ExecuteMsg::Remove { pool, lp, deadline }, tx)
            }
            Self::Spend { amount, recipient, gift, tx } => {
                let Amount { value: amount, asset } = context.amount(&amount)?;
                let recipient = context.address(&recipient)?;
                (ExecuteMsg::Spend { asset: (&asset).into(), amount, recipient }, tx.accepting(gift))
            }
            Self::VoteChain { proposal, option, tx } => {
                (ExecuteMsg::VoteChain { proposal, option: option.into() }, tx)
            }
            Self::CallDao { contract, msg, tx } => {
                let msg = json_message(&msg)?.to_string().into_bytes().into();
                (ExecuteMsg::CallDao { contract: context.address(&contract)?, msg }, tx)
            }
            Self::DeclareRecovery(tx) => (ExecuteMsg::DeclareRecovery {}, tx),
            Self::EndRecovery(tx) => (ExecuteMsg::EndRecovery {}, tx),
            Self::FundReserve { amount, tx } => {
                let amount = of_token(context, &amount, "xms")?;
                return submit(
                    context,
                    &tx,
                    Draft::pay(context, &tx, TREASURY, &amount, &Cw20HookMsg::FundReserve {})?,
                )
                .await;
            }
            Self::FundSurplus { amount, tx } => {
                let amount = context.amount(&amount)?;
                return submit(
                    context,
                    &tx,
                    Draft::pay(context, &tx, TREASURY, &amount, &Cw20HookMsg::FundSurplus {})?,
                )
                .await;
            }
            Self::Poke(tx) => (ExecuteMsg::Poke {}, tx),
            Self::RecordNonCirculating { contract, tx } => {
                (ExecuteMsg::RecordNonCirculating { contract: context.address(&contract)? }, tx)
            }
            Self::RegisterAsset { asset, level, decimals, cap, tx } => (
                ExecuteMsg::RegisterAsset {
                    asset: context.asset_id(&asset)?,
                    level: level.into(),
                    decimals,
                    cap,
                },
                tx,
            ),
            Self::UpdateAsset { asset, cap, listed, tx } => {
                (ExecuteMsg::UpdateAsset { asset: context.asset_id(&asset)?, cap, listed }, tx)
            }
            Self::SetGenesis { contract, tx } => {
                let contract = contract.map(|contract| context.address(&contract)).transpose()?;
                (ExecuteMsg::SetGenesis { contract }, tx)
            }
            Self::UpdateNonCirculating { add, remove, tx } => {
                let addresses = |names: Vec<String>| names.iter().map(|name| context.address(name)).collect();
                let (add, remove): (Result<_, _>, Result<_, _>) = (addresses(add), addresses(remove));
                (ExecuteMsg::UpdateNonCirculating { add: add?, remove: remove? }, tx)
            }
            Self::WithdrawReserve { amount, recipient, gift, tx } => {
                let amount = of_token(context, &amount, "xms")?.value;
                (
                    ExecuteMsg::WithdrawReserve { amount, recipient: context.address(&recipient)? },
                    tx.accepting(gift),
                )
            }
            Self::UpdateParams { file, tx } => (ExecuteMsg::UpdateParams { params: params(&file)? }, tx),
            Self::LowerLimits(args) => (ExecuteMsg::LowerLimits { limits: args.limits(context)? }, args.tx),
            Self::Pause(Switch { switch, tx }) => {
                (ExecuteMsg::Pause { switch: switch_id(context, &switch)? }, tx)
            }
            Self::ConfirmPause(Switch { switch, tx }) => {
                (ExecuteMsg::ConfirmPause { switch: switch_id(context, &switch)? }, tx)
            }
            Self::Unpause(Switch { switch, tx }) => {
                (ExecuteMsg::Unpause { switch: switch_id(context, &switch)? }, tx)
            }
            Self::Roles(roles) => return roles.run(context, TREASURY).await,
        };
        submit_to_contract(context, &tx, TREASURY, &msg).await
    }
}

fn switch_id(context: &Context, text: &str) -> Result<SwitchUnchecked, Failure> {
    Ok(match text {
        "mint" => SwitchUnchecked::Mint,
        "redeem" => SwitchUnchecked::Redeem,
        "settle" => SwitchUnchecked::Settle,
        "allocate" => SwitchUnchecked::Allocate,
        asset => SwitchUnchecked::Asset(context.asset_id(asset)?),
    })
}

fn params(file: &Path) -> Result<Params, Failure> {
    let text = text::read("parameter file", file)?;
    let invalid =
        |why: &dyn std::fmt::Display| Failure::usage(format!("parameter file {}: {why}", file.display()));
    let written: serde_json::Value = json::parse(&text).map_err(|error| invalid(&error))?;
    let params: Params = mars_client::protocol::decode::strictly(written).map_err(|error| invalid(&error))?;
    params.check().map_err(|error| invalid(&error))?;
    Ok(params)
}

impl LowerLimitsArgs {
    fn limits(&self, context: &Context) -> Result<LowerLimits, Failure> {
        let mint_floor = match &self.mint_floor {
            Some(text) => Some(of_token(context, text, "usdm")?.value),
            None => None,
        };
        let mut asset_caps = Vec::new();
        for text in &self.asset_cap {
            let Amount { value: cap, asset } = context.amount(text)?;
            asset_caps.push(AssetCap { asset: (&asset).into(), cap });
        }
        Ok(LowerLimits {
            mint_rate: self.mint_rate.map(Bps),
            mint_floor,
            epoch_budget: self.epoch_budget,
            day_budget: self.day_budget,
            spend_limit: self.spend_limit.map(Bps),
            asset_caps,
        })
    }
}
