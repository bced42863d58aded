//! The output of `marsd query account`.

use std::collections::BTreeMap;

use cosmwasm_std::{Coin, Uint128};
use mars_client::io::json::json_of;
use mars_client::protocol::delegations::{ChainStake, ProposalDeposit};
use mars_client::protocol::loans::{Lending, OwnLoan};
use mars_format::figures::{day, decimal, health_ratio, liquidation_price, lp_text, utc};
use mars_types::fixed_income::DAY;
use mars_types::governance::Choice;
use mars_types::incentives::{MAX_DAYS, StakeResponse};
use mars_types::staking::StakerResponse;
use mars_types::treasury::ClaimEntry;
use mars_types::vesting::AccountResponse;
use mars_types::{Asset, AssetAmount, AssetUnchecked};
use serde::Serialize;
use serde_json::Value;

use super::claims::{Membership, Raise, TradingReward};
use crate::context::Context;
use crate::contracts::notes::show::yearly;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::table::list;

/// A part that could not be read is none, and `unreadable` says why.
#[derive(Serialize)]
pub struct Account {
    pub address: String,
    /// Of the block, in Unix seconds.
    pub time: u64,
    /// In the SDK's JSON form.
    pub coins: Value,
    pub tokens: Option<Vec<Token>>,
    pub liquidity: Option<Vec<Liquidity>>,
    /// The number of pools in which the account may have more.
    pub unchecked_pools: Option<u64>,
    /// LP tokens that are staked for XMS.
    pub mining: Option<Vec<StakeResponse>>,
    /// Also none on a network without this contract, like `vesting`.
    pub staking: Option<StakerResponse>,
    pub vesting: Option<AccountResponse>,
    pub claims: Option<Vec<ClaimEntry>>,
    /// On active proposals.
    pub votes: Option<Vec<Vote>>,
    pub loans: Option<Vec<OwnLoan>>,
    pub lending: Option<Vec<Lending>>,
    pub raises: Option<Vec<Raise>>,
    pub trading_rewards: Option<Vec<TradingReward>>,
    pub memberships: Option<Vec<Membership>>,
    pub outbox: Option<Vec<AssetAmount>>,
    pub bridge_refunds: Option<Vec<AssetAmount>>,
    /// The campaigns in which the account may have a claim.
    pub unchecked_airdrops: Option<Vec<String>>,
    pub chain_stake: Option<ChainStake>,
    pub proposal_deposits: Option<Vec<ProposalDeposit>>,
    pub unreadable: BTreeMap<&'static str, String>,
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

const UNKNOWN: &str = "unknown";

impl Account {
    pub fn output(&self, context: &Context) -> Outcome {
        let mut rows = Rows { context, account: self, rows: vec![] };
        rows.balances()?;
        rows.loans()?;
        rows.lending()?;
        rows.stake()?;
        rows.chain_stake();
        rows.claims()?;
        rows.rewards()?;
        for Vote { proposal, title, ends, choice } in self.votes.iter().flatten() {
            let choice = choice.map_or("not yet".into(), |choice| choice.to_string());
            rows.add("vote", choice, format!("proposal {proposal} ({title}), until {}", utc(*ends)));
        }
        for (part, reason) in &self.unreadable {
            rows.add(part, UNKNOWN.into(), format!("could not be read: {reason}"));
        }
        let table = list(&["", ">amount", "detail"], rows.rows);
        let limits =
            format!("not shown: transfers in transit, and trading rewards older than {MAX_DAYS} days");
        Ok(Output::new(json_of(self)?, format!("{}\n{table}\n{limits}", self.address)))
    }
}

struct Rows<'a> {
    context: &'a Context,
    account: &'a Account,
    rows: Vec<[String; 3]>,
}

impl Rows<'_> {
    fn add(&mut self, what: &str, amount: String, detail: impl Into<String>) {
        self.rows.push([what.into(), amount, detail.into()]);
    }

    fn usdm(&self, value: Uint128) -> Result<String, Failure> {
        Ok(self.context.show_token("usdm", value)?)
    }

    fn xms(&self, value: Uint128) -> Result<String, Failure> {
        Ok(self.context.show_token("xms", value)?)
    }

    fn coin(&self, coin: &Coin) -> String {
        self.context.show_coin(&coin.denom, &coin.amount.to_string())
    }

    fn amount(&self, AssetAmount { asset, amount }: &AssetAmount) -> String {
        match asset {
            Asset::Native(denom) => self.context.show_coin(denom, &amount.to_string()),
            Asset::Cw20(_) => self.context.show_amount(asset, *amount),
        }
    }

    fn balances(&mut self) -> Result<(), Failure> {
        let Self { context, account, .. } = *self;
        for coin in account.coins.as_array().into_iter().flatten() {
            let field = |name: &str| coin.get(name).and_then(Value::as_str).unwrap_or_default();
            self.add("coin", context.show_coin(field("denom"), field("amount")), "");
        }
        for entry in account.tokens.iter().flatten() {
            self.add("token", context.show_amount(&AssetUnchecked::cw20(&entry.contract), entry.balance), "");
        }
        for Liquidity { pool, lp, assets } in account.liquidity.iter().flatten() {
            let assets: Vec<String> = assets.iter().map(|part| self.amount(part)).collect();
            self.add("liquidity", lp_text(*lp), format!("{} in pool {pool}", assets.join(" + ")));
        }
        for StakeResponse { pool, lp, owed } in account.mining.iter().flatten() {
            self.add("staked liquidity", lp_text(*lp), format!("in pool {pool}"));
            let harvest = format!("harvest them with marsd tx incentives harvest {pool}");
            self.add("liquidity rewards", self.xms(*owed)?, harvest);
        }
        Ok(())
    }

    fn loans(&mut self) -> Result<(), Failure> {
        let Self { context, account, .. } = *self;
        for OwnLoan { date, loan, health } in account.loans.iter().flatten() {
            let (collateral, date) = (context.show_amount(&loan.asset, loan.loan.collateral), day(*date));
            if loan.due.is_zero() {
                self.add("collateral", collateral, format!("withdraw it with marsd tx notes take {date}"));
                continue;
            }
            let due = match loan.late_after {
                Some(late) if late < account.time => {
                    format!("overdue since {date}, so anyone can liquidate it")
                }
                _ => format!("due {date}"),
            };
            self.add("debt", format!("-{}", self.usdm(loan.due)?), due);
            let risk =
                format!("health {}, liquidation price {}", health_ratio(health), liquidation_price(health));
            self.add("collateral", collateral, risk);
        }
        Ok(())
    }

    fn lending(&mut self) -> Result<(), Failure> {
        for own in self.account.lending.iter().flatten() {
            let mut terms = format!("due {}", day(own.date));
            if !own.lost.is_zero() {
                terms += &format!(", expected payout {} %", decimal(own.payout, 2));
            }
            let claim = format!("marsd tx notes claim {}", day(own.date));
            if !own.notes.is_zero() {
                let received = match own.received.is_zero() {
                    true => String::new(),
                    false => format!(", {} received", self.usdm(own.received)?),
                };
                self.add("notes", self.usdm(own.notes)?, format!("{terms}{received}"));
            }
            if !own.units.is_zero() {
                let apr = own.provider_apr.map(|apr| format!(", yields {}", yearly(apr))).unwrap_or_default();
                let detail = format!("{} of it in notes {terms}{apr}", self.usdm(own.pool_notes)?);
                self.add("lending pool", self.usdm(own.pool_usdm.saturating_add(own.pool_notes))?, detail);
            }
            if !own.claimable.is_zero() {
                self.add("  of which claimable", self.usdm(own.claimable)?, format!("claim it with {claim}"));
            }
            for collateral in &own.foreclosed {
                self.add("foreclosed collateral", self.amount(collateral), format!("claim it with {claim}"));
            }
        }
        Ok(())
    }

    fn stake(&mut self) -> Result<(), Failure> {
        let Self { context, account, .. } = *self;
        if let Some(staker) = &account.staking {
            self.add("stake", self.xms(staker.stake)?, "");
            self.add("staking rewards", self.xms(staker.owed)?, "claim them with marsd tx staking claim");
            for part in &staker.unbonding {
                self.add("unbonding", self.xms(part.amount)?, format!("until {}", utc(part.release)));
            }
            let delegation = staker
                .delegate
                .as_ref()
                .map(|to| format!("own votes delegated to {}", context.name(to.as_str())));
            self.add("voting power", self.xms(staker.power)?, delegation.unwrap_or_default());
        }
        if let Some(AccountResponse { locked, claimable, .. }) = &account.vesting {
            if !locked.is_zero() {
                self.add("vesting", self.xms(*locked)?, "still vesting");
            }
            if !claimable.is_zero() {
                self.add("vested", self.xms(*claimable)?, "claim it with marsd tx vesting claim");
            }
        }
        Ok(())
    }

    fn chain_stake(&mut self) {
        if let Some(ChainStake { delegations, unbonding, rewards, commission }) = &self.account.chain_stake {
            for part in delegations {
                self.add("delegation", self.coin(&part.balance), format!("to {}", part.validator));
            }
            for part in unbonding {
                let detail = format!("until {}, from {}", utc(part.release), part.validator);
                self.add("undelegating", self.coin(&part.balance), detail);
            }
            for coin in rewards {
                self.add("delegation rewards", self.coin(coin), "");
            }
            for coin in commission {
                self.add("validator commission", self.coin(coin), "");
            }
        }
        for ProposalDeposit { proposal, amount } in self.account.proposal_deposits.iter().flatten() {
            for coin in amount {
                self.add("deposit", self.coin(coin), format!("on proposal {proposal} of the chain"));
            }
        }
    }

    fn claims(&mut self) -> Result<(), Failure> {
        let Self { context, account, .. } = *self;
        for claim in account.claims.iter().flatten() {
            let detail = format!("claim {} of the redemption queue, since {}", claim.id, utc(claim.since));
            self.add("waiting", self.usdm(claim.usdm)?, detail);
        }
        for Raise { contract, asset, deposit, claimable } in account.raises.iter().flatten() {
            let Some(payout) = claimable else {
                self.add(
                    &format!("{contract} deposit"),
                    context.show_amount(asset, *deposit),
                    "not settled yet",
                );
                continue;
            };
            let xms = payout.bonus.saturating_add(payout.vesting);
            let refund = context.show_amount(asset, payout.refund);
            let parts =
                [(payout.refund, refund), (payout.usdm, self.usdm(payout.usdm)?), (xms, self.xms(xms)?)];
            for (_, amount) in parts.into_iter().filter(|(value, _)| !value.is_zero()) {
                self.add(
                    &format!("{contract} payout"),
                    amount,
                    format!("claim it with marsd tx {contract} claim"),
                );
            }
        }
        for refund in account.outbox.iter().flatten() {
            self.add("outbox", self.amount(refund), "claim it with marsd tx gateway withdraw");
        }
        for refund in account.bridge_refunds.iter().flatten() {
            self.add("bridge refund", self.amount(refund), "claim it with marsd tx bridge claim");
        }
        Ok(())
    }

    fn rewards(&mut self) -> Result<(), Failure> {
        let account = self.account;
        for reward in account.trading_rewards.iter().flatten() {
            let date = day(u64::from(reward.day) * DAY);
            let (amount, advice) = match reward.xms {
                Some(xms) => (self.xms(xms)?, "claim it with marsd tx incentives claim-trades"),
                None => (UNKNOWN.into(), "it cannot be claimed yet"),
            };
            self.add("trading reward", amount, format!("for {date}; {advice}"));
        }
        for Membership { token_id, reward } in account.memberships.iter().flatten() {
            self.add("membership", "1".into(), format!("token {token_id}"));
            if !reward.is_zero() {
                self.add(
                    "member reward",
                    self.xms(*reward)?,
                    "claim it with marsd tx membership claim-reward",
                );
            }
        }
        for label in account.unchecked_airdrops.iter().flatten() {
            self.add("airdrop", UNKNOWN.into(), format!("look for this account in the list of {label:?}"));
        }
        Ok(())
    }
}
