//! The output of `marsd query account`.

use cosmwasm_std::Uint128;
use mars_client::io::json::json_of;
use mars_format::figures::{lp_text, utc};
use mars_inspect::view::token;
use mars_types::governance::Choice;
use mars_types::incentives::StakeResponse;
use mars_types::staking::StakerResponse;
use mars_types::treasury::ClaimEntry;
use mars_types::vesting::AccountResponse;
use mars_types::{AssetAmount, AssetUnchecked};
use serde::Serialize;
use serde_json::Value;

use crate::context::Context;
use crate::failure::Outcome;
use crate::output::Output;
use crate::output::table::list;

#[derive(Serialize)]
pub struct Account {
    pub address: String,
    /// In the SDK's JSON form.
    pub coins: Value,
    pub tokens: Vec<Token>,
    pub liquidity: Vec<Liquidity>,
    /// The number of pools in which the account may have more.
    pub unchecked_pools: u64,
    /// LP tokens that are staked for XMS.
    pub mining: Vec<StakeResponse>,
    pub staking: Option<StakerResponse>,
    pub vesting: Option<AccountResponse>,
    pub claims: Vec<ClaimEntry>,
    /// On active proposals.
    pub votes: Vec<Vote>,
}

#[derive(Serialize)]
pub struct Token {
    pub contract: String,
    pub symbol: String,
    pub balance: Uint128,
}

#[derive(Serialize)]
pub struct Liquidity {
    pub pool: u32,
    pub lp: Uint128,
    /// The LP tokens' share of the reserves.
    pub assets: Vec<AssetAmount>,
}

#[derive(Serialize)]
pub struct Vote {
    pub proposal: u64,
    pub title: String,
    /// Block time at which voting ends.
    pub ends: u64,
    /// None if the account has not voted.
    pub choice: Option<Choice>,
}

impl Account {
    pub fn new(address: String) -> Self {
        Self {
            address,
            coins: Value::Null,
            unchecked_pools: 0,
            tokens: Vec::new(),
            liquidity: Vec::new(),
            mining: Vec::new(),
            staking: None,
            vesting: None,
            claims: Vec::new(),
            votes: Vec::new(),
        }
    }

    pub fn output(&self, context: &Context) -> Outcome {
        let mut rows: Vec<[String; 3]> = Vec::new();
        let mut row = |what: &str, amount: String, detail: String| rows.push([what.into(), amount, detail]);
        for coin in self.coins.as_array().into_iter().flatten() {
            let field = |name: &str| coin.get(name).and_then(Value::as_str).unwrap_or_default();
            row("coin", context.show_coin(field("denom"), field("amount")), String::new());
        }
        for entry in &self.tokens {
            let amount = context.show_amount(&AssetUnchecked::cw20(&entry.contract), entry.balance);
            row("token", amount, String::new());
        }
        for Liquidity { pool, lp, assets } in &self.liquidity {
            let assets: Vec<String> =
                assets.iter().map(|part| context.show_amount(&part.asset, part.amount)).collect();
            row("liquidity", lp_text(*lp), format!("{} in pool {pool}", assets.join(" + ")));
        }
        let xms = |value| token(context, "xms", value);
        for StakeResponse { pool, lp, owed } in &self.mining {
            row("staked liquidity", lp_text(*lp), format!("in pool {pool}"));
            row(
                "liquidity rewards",
                xms(*owed)?,
                format!("harvest them with marsd tx incentives harvest {pool}"),
            );
        }
        if let Some(staker) = &self.staking {
            row("stake", xms(staker.stake)?, String::new());
            row("staking rewards", xms(staker.owed)?, "claim them with marsd tx staking claim".into());
            for part in &staker.unbonding {
                row("unbonding", xms(part.amount)?, format!("until {}", utc(part.release)));
            }
            let delegation = staker
                .delegate
                .as_ref()
                .map(|to| format!("own votes delegated to {}", context.name(to.as_str())));
            row("voting power", xms(staker.power)?, delegation.unwrap_or_default());
        }
        if let Some(AccountResponse { locked, claimable, .. }) = &self.vesting {
            if !locked.is_zero() {
                row("vesting", xms(*locked)?, "still vesting".into());
            }
            if !claimable.is_zero() {
                row("vested", xms(*claimable)?, "claim it with marsd tx vesting claim".into());
            }
        }
        for claim in &self.claims {
            let detail = format!("claim {} of the redemption queue, since {}", claim.id, utc(claim.since));
            row("waiting", token(context, "usdm", claim.usdm)?, detail);
        }
        for vote in &self.votes {
            let choice = vote.choice.map_or("not yet".into(), |choice| choice.to_string());
            row(
                "vote",
                choice,
                format!("proposal {} ({}), until {}", vote.proposal, vote.title, utc(vote.ends)),
            );
        }
        let table = list(&["", ">amount", "detail"], rows);
        Ok(Output::new(json_of(self)?, format!("{}\n{table}", self.address)))
    }
}
