use clap::{Args, Subcommand, ValueEnum};
use cosmwasm_std::Uint128;
use mars_client::io::json::json_of;
use mars_client::network::Asset;
use mars_client::network::amount::Amount;
use mars_client::network::names::INCENTIVES;
use mars_types::incentives::{
    Cw20HookMsg, DayResponse, ExecuteMsg, Farm, HarvestReceipt, MAX_DAYS, Params, Purpose, QueryMsg,
    StakerResponse, Switch,
};
use mars_types::{Bps, events};

use super::show::{harvest_receipt, harvested, staked};
use crate::context::Context;
use crate::context::assets::of_token;
use crate::contracts::staking::tx::SetMembership;
use crate::contracts::standard::roles::Roles;
use crate::contracts::swap::pools::lp_amount;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::receipt::event::show_event;
use crate::submit::flags::TxArgs;
use crate::submit::payment::send_xms;
use crate::submit::simulated::{Asked, submit_simulated};
use crate::submit::{Draft, send_token, submit, submit_to_contract};

#[derive(Debug, Subcommand)]
pub enum Incentives {
    /// Stake a pool's LP tokens to earn XMS
    Deposit(Liquidity),
    /// Withdraw staked LP tokens; you keep the accrued rewards
    Withdraw(Liquidity),
    /// Harvest your liquidity rewards: 1/60 is paid immediately, and the remainder vests over 177 days
    Harvest {
        /// Pool ids [default: every pool in which you have rewards]
        pools: Vec<u32>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Claim your trading rewards, which vest like liquidity rewards
    ClaimTrades {
        /// Day numbers, counted from 1970-01-01 [default: your unclaimed days among the last 31]
        days: Vec<u32>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Add XMS to a reward budget
    Fund {
        /// Reward budget
        purpose: PurposeArg,
        /// Amount, like 100000XMS
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: recover unspent XMS from a reward budget
    Recover {
        /// Reward budget
        purpose: PurposeArg,
        /// Maximum to recover, like 100000XMS [default: all]
        amount: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: replace the list of incentivized pools
    SetPools {
        /// Each pool with its weight and the minimum total stake at which it earns rewards, like 1:50:9000LP
        #[arg(required = true, value_name = "POOL:WEIGHT:MIN_STAKED")]
        pools: Vec<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the membership contract, which provides reward boosts
    SetMembership(SetMembership),
    /// Owner: replace all parameters
    UpdateParams {
        /// Daily liquidity rewards across all pools, like 28800XMS
        #[arg(long, value_name = "AMOUNT")]
        rate: String,
        /// Daily cap on trading rewards, like 5000XMS
        #[arg(long, value_name = "AMOUNT")]
        pot: String,
        /// Trading rewards as a share of the protocol fees paid, in basis points
        #[arg(long, value_name = "BP")]
        trade_share: u16,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner or guardian: pause LP deposits or trading rewards
    Pause(Stop),
    /// Owner: extend a guardian's pause until the owner lifts it
    ConfirmPause(Stop),
    /// Owner or guardian: lift a pause; when the guardian does, it ends an hour later
    Unpause(Stop),
    #[command(flatten)]
    Roles(Roles),
}

#[derive(Debug, Args)]
pub struct Liquidity {
    /// Pool id
    pub pool: u32,
    /// LP tokens, like 5000LP [default: all]
    #[arg(value_name = "AMOUNT")]
    pub lp: Option<String>,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct Stop {
    /// Operation to pause or unpause
    pub switch: SwitchArg,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub enum PurposeArg {
    /// Liquidity rewards
    Mining,
    /// Trading rewards
    Trades,
}

impl From<PurposeArg> for Purpose {
    fn from(purpose: PurposeArg) -> Self {
        match purpose {
            PurposeArg::Mining => Self::Mining,
            PurposeArg::Trades => Self::Trades,
        }
    }
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub enum SwitchArg {
    Deposit,
    Trades,
}

impl From<SwitchArg> for Switch {
    fn from(switch: SwitchArg) -> Self {
        match switch {
            SwitchArg::Deposit => Self::Deposit,
            SwitchArg::Trades => Self::Trades,
        }
    }
}

impl Incentives {
    pub async fn run(self, context: &Context) -> Outcome {
        let (msg, tx) = match self {
            Self::Deposit(args) => return deposit(context, args).await,
            Self::Withdraw(args) => return withdraw(context, args).await,
            Self::Harvest { pools, tx } => return harvest(context, pools, &tx).await,
            Self::ClaimTrades { days, tx } => return claim_trades(context, days, &tx).await,
            Self::Fund { purpose, amount, tx } => {
                let hook = Cw20HookMsg::Fund { purpose: purpose.into() };
                let receipt = Box::new(show_event::<events::FarmPlanned>);
                return send_xms(context, &tx, INCENTIVES, &amount, &hook, receipt).await;
            }
            Self::Recover { purpose, amount, tx } => {
                let amount = amount.map(|amount| of_token(context, &amount, "xms")).transpose()?;
                (
                    ExecuteMsg::Recover {
                        purpose: purpose.into(),
                        amount: amount.map(|amount| amount.value),
                    },
                    tx,
                )
            }
            Self::SetMembership(args) => return args.run(context, INCENTIVES).await,
            Self::SetPools { pools, tx } => {
                let pools = pools.iter().map(|text| farm(text)).collect::<Result<_, _>>()?;
                (ExecuteMsg::SetPools { pools }, tx)
            }
            Self::UpdateParams { rate, pot, trade_share, tx } => {
                let params = Params {
                    rate: of_token(context, &rate, "xms")?.value,
                    pot: of_token(context, &pot, "xms")?.value,
                    trade_share: Bps(trade_share),
                };
                params.check().map_err(|error| Failure::usage(error.to_string()))?;
                (ExecuteMsg::UpdateParams { params }, tx)
            }
            Self::Pause(Stop { switch, tx }) => (ExecuteMsg::Pause { switch: switch.into() }, tx),
            Self::ConfirmPause(Stop { switch, tx }) => {
                (ExecuteMsg::ConfirmPause { switch: switch.into() }, tx)
            }
            Self::Unpause(Stop { switch, tx }) => (ExecuteMsg::Unpause { switch: switch.into() }, tx),
            Self::Roles(roles) => return roles.run(context, INCENTIVES).await,
        };
        submit_to_contract(context, &tx, INCENTIVES, &msg).await
    }
}

/// Parses a pool id, its weight and its minimum stake.
pub fn farm(text: &str) -> Result<Farm, Failure> {
    let wrong = || Failure::usage(format!("{text:?} is not POOL:WEIGHT:MIN_STAKED like 1:50:9000LP"));
    let parts: [&str; 3] = text.split(':').collect::<Vec<_>>().try_into().map_err(|_| wrong())?;
    let [pool, weight, min_staked] = parts;
    let (pool, weight) = (pool.parse().map_err(|_| wrong())?, weight.parse().map_err(|_| wrong())?);
    let farm =
        Farm { pool, weight, min_staked: Amount::parse(min_staked, &[Asset::cw20("lp", "LP", 6)])?.value };
    farm.check().map_err(|error| Failure::usage(error.to_string()))?;
    Ok(farm)
}

async fn deposit(context: &Context, Liquidity { pool, lp, tx }: Liquidity) -> Outcome {
    let pool = context.swap().pool(pool).await?;
    let lp = match lp {
        Some(text) => lp_amount(&context.subject, &pool, &text)?,
        None => {
            let query = cw20::Cw20QueryMsg::Balance { address: tx.sender(context)?.to_string() };
            context.chain().smart::<cw20::BalanceResponse>(pool.lp_token.as_str(), &query).await?.balance
        }
    };
    let incentives = context.contract(INCENTIVES)?;
    let message = send_token(context, &tx, pool.lp_token.as_str(), incentives, lp, &Cw20HookMsg::Deposit {})?;
    submit(context, &tx, Draft::of(vec![message]).with_receipt(staked)).await
}

async fn withdraw(context: &Context, Liquidity { pool, lp, tx }: Liquidity) -> Outcome {
    let lp = match lp {
        Some(text) => lp_amount(&context.subject, &context.swap().pool(pool).await?, &text)?,
        None => {
            let stakes = own(context, &tx).await?.stakes;
            stakes.iter().find(|stake| stake.pool == pool).map_or(Uint128::zero(), |stake| stake.lp)
        }
    };
    submit_to_contract(context, &tx, INCENTIVES, &ExecuteMsg::Withdraw { pool, lp }).await
}

async fn own(context: &Context, tx: &TxArgs) -> Result<StakerResponse, Failure> {
    let address = tx.sender(context)?.to_string();
    Ok(context.incentives().staker(address).await?)
}

async fn harvest(context: &Context, pools: Vec<u32>, tx: &TxArgs) -> Outcome {
    let pools = if pools.is_empty() {
        let stakes = own(context, tx).await?.stakes;
        stakes.iter().filter(|stake| !stake.owed.is_zero()).map(|stake| stake.pool).collect()
    } else {
        pools
    };
    let address = tx.sender(context)?.to_string();
    let question = QueryMsg::SimulateHarvest { address, pools: pools.clone() };
    reward(context, tx, &Asked { question, msg: ExecuteMsg::Harvest { pools } }).await
}

async fn claim_trades(context: &Context, days: Vec<u32>, tx: &TxArgs) -> Outcome {
    let address = tx.sender(context)?.to_string();
    let days = if days.is_empty() { unclaimed(context, &address).await? } else { days };
    let question = QueryMsg::SimulateClaimTrades { address, days: days.clone() };
    reward(context, tx, &Asked { question, msg: ExecuteMsg::ClaimTrades { days } }).await
}

/// The recent completed days on which the account has rewards to claim.
async fn unclaimed(context: &Context, account: &str) -> Result<Vec<u32>, Failure> {
    let today = u32::try_from(context.now().await? / 86_400).unwrap_or(u32::MAX);
    let days = (0..today).rev().take(MAX_DAYS).collect();
    let response = context.incentives().days(days, Some(account.into())).await?;
    let open = |day: &&DayResponse| !day.claimed && !day.own_fees.is_zero();
    let days: Vec<u32> = response.days.iter().filter(open).map(|day| day.day).collect();
    if days.is_empty() {
        return Err(mars_client::Error::NotFound(format!(
            "{account} has no trades to claim rewards for in the last {MAX_DAYS} days; \
             to claim earlier days, give their numbers"
        ))
        .into());
    }
    context.say(format!("Claiming for the last {MAX_DAYS} days. To claim earlier days, give their numbers."));
    if context.incentives().simulate_claim_trades(account.into(), days.clone()).await?.receipt.is_some() {
        return Ok(days);
    }
    // A day that the budget does not cover must not hold up the others.
    let mut payable = vec![];
    for day in &days {
        if context
            .incentives()
            .simulate_claim_trades(account.into(), [&payable[..], &[*day]].concat())
            .await?
            .receipt
            .is_some()
        {
            payable.push(*day);
        }
    }
    Ok(if payable.is_empty() { days } else { payable })
}

async fn reward(context: &Context, tx: &TxArgs, asked: &Asked<QueryMsg, ExecuteMsg>) -> Outcome {
    let expected =
        |receipt: &HarvestReceipt| Ok(Output::new(json_of(receipt)?, harvest_receipt(context, receipt)?));
    submit_simulated(context, tx, INCENTIVES, asked, expected, Box::new(harvested)).await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pools_that_earn_are_typed_in_three_parts() {
        let typed = farm("1:50:9000LP").unwrap();
        assert_eq!(typed, Farm { pool: 1, weight: 50, min_staked: Uint128::new(9_000_000_000) });
        for wrong in ["1:50", "1:50:9000LP:1", "x:50:9000LP", "1:10001:9000LP", "1:50:0LP", "1:50:9USDC"] {
            assert!(farm(wrong).is_err(), "{wrong}");
        }
    }
}
