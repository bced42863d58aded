//! Finds out whether the bank coins that a file names for USDM and XMS are open, or can be opened.

use cosmwasm_std::Uint128;
use mars_client::chain::Chain;
use mars_client::proto::cosmos::bank::v1beta1::{QuerySupplyOfRequest, QuerySupplyOfResponse};
use mars_client::protocol::older;
use mars_client::{Error, Result};
use mars_types::Contract;
use mars_types::token::{MIN_COIN_SUPPLY, XMS_SUPPLY};

use super::file::ContractSpec;
use super::funds::units;

/// The field of a token's instantiate message that names its coin.
pub(super) const FIELD: &str = "coin";

/// The coin of a token.
#[derive(Debug, Clone)]
pub(super) struct TokenCoin {
    /// Name of the token's contract.
    pub token: String,
    pub denom: String,
    /// None once the coins are open.
    pub opening: Option<Opening>,
}

/// The amounts of `open_coins`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Opening {
    /// Coins that the deployer sends to the token.
    pub attached: Uint128,
    /// Coins that it keeps for fees.
    pub kept: Uint128,
    /// Its tokens that back all other coins, or are burned for those that the chain has burned.
    pub max_locked: Uint128,
}

/// Why a token cannot have the coin that the file names.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub(super) enum Obstacle {
    #[error("the chain has no {denom}")]
    Absent { denom: String },
    #[error("the chain has {supply} {denom}, the minimum is {MIN_COIN_SUPPLY}")]
    Scarce { denom: String, supply: Uint128 },
    #[error("the deployer holds only {held} of the chain's {supply} {denom}")]
    NotHeld { denom: String, held: Uint128, supply: Uint128 },
    #[error(
        "{token} was created without {denom}, which its admin can name by migrating with {{\"coin\":{denom:?}}}"
    )]
    Unnamed { token: String, denom: String },
}

impl ContractSpec {
    /// The denom that the file names for USDM or XMS.
    pub(super) fn coin(&self) -> Option<&str> {
        self.init.get(FIELD)?.as_str().filter(|_| matches!(self.kind(), Some(Contract::Usdm | Contract::Xms)))
    }
}

/// Looks up the coin `denom` of a token, which has an `address` if it exists. The deployer wants to `keep` some.
pub(super) async fn find(
    chain: &Chain,
    deployer: &str,
    spec: &ContractSpec,
    address: Option<&str>,
    denom: &str,
    keep: Uint128,
) -> Result<Result<TokenCoin, Obstacle>> {
    let (token, denom) = (spec.name.clone(), denom.to_string());
    let request = QuerySupplyOfRequest { denom: denom.clone() };
    let supply: QuerySupplyOfResponse = chain.query("/cosmos.bank.v1beta1.Query/SupplyOf", &request).await?;
    let supply = supply.amount.as_ref().map(units).transpose()?.unwrap_or_default();
    if let Some(address) = address {
        match older::coins(chain, address).await?.and_then(|state| Some((state.denom?, state.open))) {
            Some((named, _)) if named != denom => {
                return Err(Error::Config(format!("the coin of {token} is {named}, the file says {denom}")));
            }
            Some((_, true)) => return Ok(Ok(TokenCoin { token, denom, opening: None })),
            None if !supply.is_zero() => return Ok(Err(Obstacle::Unnamed { token, denom })),
            _ => {}
        }
    }
    let held = units(&chain.balance(deployer, &denom).await?)?;
    let tokens = if spec.kind() == Some(Contract::Xms) { XMS_SUPPLY } else { Uint128::zero() };
    Ok(opening(&denom, supply, tokens, held, keep).map(|opening| TokenCoin {
        token,
        denom,
        opening: Some(opening),
    }))
}

/// Fees and slashes after this calculation do not change it: fees are paid from what is kept, and a slashed coin
/// costs a burned token instead of a locked one.
fn opening(
    denom: &str,
    supply: Uint128,
    tokens: Uint128,
    held: Uint128,
    keep: Uint128,
) -> Result<Opening, Obstacle> {
    let denom = denom.into();
    if supply.is_zero() {
        return Err(Obstacle::Absent { denom });
    }
    if supply < MIN_COIN_SUPPLY {
        return Err(Obstacle::Scarce { denom, supply });
    }
    if held <= supply.saturating_sub(held) {
        return Err(Obstacle::NotHeld { denom, held, supply });
    }
    let attached = held.saturating_sub(keep);
    Ok(Opening { attached, kept: keep.min(held), max_locked: supply.max(tokens).saturating_sub(attached) })
}

/// Whether a deployment may go on without any coins. Where value is at stake, a coin that the deployer does not
/// hold is more likely a mistake in the genesis or the file.
pub(super) fn are_dispensable(found: &[TokenCoin], obstacles: &[Obstacle], is_for_tests: bool) -> bool {
    let is_harmless =
        |obstacle: &Obstacle| matches!(obstacle, Obstacle::Absent { .. } | Obstacle::Unnamed { .. });
    found.is_empty() && (is_for_tests || obstacles.iter().all(is_harmless))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of_xms(supply: u128, held: u128, keep: u128) -> Result<Opening, Obstacle> {
        opening("uxms", supply.into(), XMS_SUPPLY, held.into(), keep.into())
    }

    #[test]
    fn the_deployer_covers_stakes_slashes_and_its_own_reserve() {
        let (all, staked, slashed, keep) = (XMS_SUPPLY.u128(), 4_000, 200, 10);
        let found = of_xms(all - slashed, all - slashed - staked, keep).unwrap();
        assert_eq!((found.attached.u128(), found.max_locked.u128()), (all - 4_210, 4_210));
        assert!(of_xms(all, all, 0).unwrap().max_locked.is_zero());
    }

    #[test]
    fn only_a_chain_without_both_coins_is_accepted_where_value_is_at_stake() {
        let all = XMS_SUPPLY.u128();
        let absent = [of_xms(0, 0, 0).unwrap_err()];
        assert!(are_dispensable(&[], &absent, false));
        for mistake in [of_xms(all, all / 2, 0), of_xms(1_000, 1_000, 0)] {
            let mistake = [mistake.unwrap_err()];
            assert!(are_dispensable(&[], &mistake, true) && !are_dispensable(&[], &mistake, false));
        }
        let usdm = TokenCoin { token: "usdm".into(), denom: "uusdm".into(), opening: None };
        assert!(!are_dispensable(&[usdm], &absent, true));
    }
}
