//! Two thirds of the staked XMS can pass any proposal and sign any block. The DAO's bond makes that
//! expensive, unless a few validators hold it.

use std::collections::BTreeMap;

use cosmwasm_std::{Decimal, Uint128};
use cw20::{Cw20QueryMsg, TokenInfoResponse};
use mars_client::Mars;
use mars_client::chain::Chain;
use mars_client::coins::Coins;
use mars_client::network::names::DAO;
use mars_format::figures::{count, length, usd};
use mars_types::AssetUnchecked;
use mars_types::delegator::{self, BOND, HoldingsResponse};
use mars_types::governance::{ConfigResponse, Pace};
use mars_types::oracle::{self, PricesResponse};

use super::{Finding, Verdict, verdict, xms};

/// The stakes of the active validators, the largest first.
pub struct Stakes(Vec<Uint128>);

impl Stakes {
    pub fn new(validators: &BTreeMap<String, Uint128>) -> Self {
        let mut stakes: Vec<Uint128> = validators.values().copied().collect();
        stakes.sort_unstable_by(|one, other| other.cmp(one));
        Self(stakes)
    }

    pub fn total(&self) -> Uint128 {
        self.largest(self.0.len())
    }

    /// How many validators it takes to have more than this fraction of the power.
    pub fn fewest_above(&self, numerator: u8, denominator: u8) -> usize {
        let bound = self.total().full_mul(numerator);
        (1..self.0.len()).find(|n| self.largest(*n).full_mul(denominator) > bound).unwrap_or(self.0.len())
    }

    fn largest(&self, validators: usize) -> Uint128 {
        self.0.iter().take(validators).copied().fold(Uint128::zero(), Uint128::saturating_add)
    }

    pub fn judge(&self, pace: Pace) -> Verdict {
        let found = format!(
            "{} of {} can sign any block",
            self.fewest_above(2, 3),
            count(length(self.0.len()), "validator")
        );
        match (self.largest(3).full_mul(2u8) >= self.total().into(), pace) {
            (false, _) => Ok(found),
            (true, Pace::Test) => Ok(format!("{found}, which is enough only for tests")),
            (true, _) => {
                Err(format!("three validators hold half of the power, and {found}; spread the bond"))
            }
        }
    }
}

pub async fn validators(chain: &Chain, pace: Pace) -> Finding {
    Ok(Stakes::new(&chain.bonded_validators().await?).judge(pace))
}

/// The deployer has no rights after the deployment, but it may still have most of the XMS.
pub async fn deployer(mars: &Mars, dao: &ConfigResponse) -> Finding {
    let network = mars.network_file()?;
    let chain = mars.chain();
    let (info, validators) =
        tokio::try_join!(chain.contract_info(mars.contract(DAO)?), chain.bonded_validators())?;
    let held =
        Coins::of(network).balance(chain, &info.creator, &AssetUnchecked::cw20(dao.xms.as_str())).await?;
    Ok(judge_deployer(held, Stakes::new(&validators).total(), dao.pace))
}

fn judge_deployer(held: Uint128, staked: Uint128, pace: Pace) -> Verdict {
    if held < staked.saturating_add(staked) {
        return Ok(xms(held));
    }
    let found = format!("{}, enough to control the chain alone", xms(held));
    if pace == Pace::Test { Ok(found) } else { Err(format!("{found}; distribute it")) }
}

pub async fn bond(mars: &Mars, dao: &ConfigResponse) -> Finding {
    if !mars.has(BOND) {
        return Ok(Err("the MarsDAO has no bond, so the validators alone can take the treasury".into()));
    }
    let (treasury, oracle) = (mars.treasury(), mars.oracle());
    let question =
        oracle::QueryMsg::Prices { assets: vec![AssetUnchecked::cw20(dao.xms.as_str())], market: None };
    let (holdings, active, token, solvency, response) = tokio::try_join!(
        mars.ask::<HoldingsResponse>(BOND, &delegator::QueryMsg::Holdings {}),
        mars.chain().bonded_validators(),
        mars.chain().smart::<TokenInfoResponse>(dao.xms.as_str(), &Cw20QueryMsg::TokenInfo {}),
        treasury.solvency(),
        oracle.query(&question),
    )?;
    let PricesResponse { prices, .. } = response;
    // Stake with a jailed or inactive validator neither votes nor signs.
    let counted = holdings.delegations.iter().filter(|one| active.contains_key(&one.validator));
    let bonded = counted.map(|one| one.amount).fold(Uint128::zero(), Uint128::saturating_add);

    let quorum = token.total_supply.checked_mul_ceil(Decimal::bps(dao.params.heavy_quorum.0.into()));
    let price = prices.into_iter().find_map(|entry| entry.price).map(|price| price.band.low);
    let assets = solvency.unpriced.is_empty().then_some(solvency.external_high);
    Ok(judge_bond(bonded, quorum.unwrap_or(Uint128::MAX), price, assets))
}

/// `assets` are in µUSD.
fn judge_bond(
    bonded: Uint128,
    heavy_quorum: Uint128,
    price: Option<Decimal>,
    assets: Option<Uint128>,
) -> Verdict {
    let attack = bonded.saturating_add(bonded);
    let found = format!("outvoting its {} with active validators takes {}", xms(bonded), xms(attack));
    let mut problems = Vec::new();
    if attack < heavy_quorum {
        problems.push(format!("less than the DAO's heavy quorum of {}", xms(heavy_quorum)));
    }
    match price.and_then(|price| attack.checked_mul_floor(price).ok()).zip(assets) {
        Some((cost, assets)) if cost < assets => {
            problems.push(format!("worth {}, less than the treasury's {}", usd(cost), usd(assets)));
        }
        Some(_) => (),
        None => problems.push("a price is missing to compare that with the treasury".into()),
    }
    verdict(problems, found.clone()).map_err(|problems| format!("{found}: {problems}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stakes(amounts: &[u128]) -> Stakes {
        Stakes::new(
            &amounts.iter().enumerate().map(|(at, amount)| (at.to_string(), Uint128::new(*amount))).collect(),
        )
    }

    #[test]
    fn three_validators_must_hold_less_than_half() {
        assert_eq!(stakes(&[1; 7]).judge(Pace::Network).unwrap(), "5 of 7 validators can sign any block");
        assert!(stakes(&[1; 6]).judge(Pace::Network).unwrap_err().contains("5 of 6 validators"));
        assert!(stakes(&[1, 1, 1, 1, 1, 1, 1, 1, 1, 5]).judge(Pace::Network).is_err());
        assert!(stakes(&[]).judge(Pace::Network).is_err());
        assert!(stakes(&[1; 4]).judge(Pace::Test).is_ok());
    }

    #[test]
    fn the_deployer_must_not_outweigh_the_stake() {
        let judge = |held, pace| judge_deployer(Uint128::new(held), Uint128::new(150), pace);
        assert!(judge(299, Pace::Network).is_ok());
        assert!(judge(300, Pace::Network).is_err());
        assert!(judge(300, Pace::Test).is_ok());
    }

    #[test]
    fn twice_the_bond_must_reach_the_heavy_quorum_and_the_treasury() {
        let million = |whole: u128| Uint128::new(whole * 10u128.pow(12));
        let price = Some(Decimal::percent(25));
        let judge =
            |bonded, price, assets| judge_bond(million(bonded), million(100), price, Some(million(assets)));
        assert!(judge(150, price, 75).is_ok());
        assert!(judge(150, price, 76).unwrap_err().contains("worth 75,000,000 USD"));
        assert!(judge(50, price, 1).is_ok());
        assert!(judge(49, price, 1).unwrap_err().contains("heavy quorum of 100,000,000 XMS"));
        assert!(judge(150, None, 1).unwrap_err().contains("a price is missing"));
    }
}
