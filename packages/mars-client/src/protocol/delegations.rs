//! What the chain's own modules hold for an account: its stake, its rewards and its deposits on proposals.

use cosmrs::AccountId;
use cosmrs::proto::cosmos::base::query::v1beta1::PageResponse;
use cosmrs::proto::cosmos::base::v1beta1::{Coin as ProtoCoin, DecCoin};
use cosmrs::proto::cosmos::distribution::v1beta1 as distribution;
use cosmrs::proto::cosmos::gov::v1 as gov;
use cosmrs::proto::cosmos::staking::v1beta1 as staking;
use cosmwasm_std::{Coin, Decimal256, Uint256};
use futures_util::try_join;
use prost::Message;
use serde::Serialize;

use crate::chain::{Chain, first_page, next_page, together};
use crate::{Error, Result};

#[derive(Debug, Default, Serialize)]
pub struct ChainStake {
    pub delegations: Vec<Delegation>,
    pub unbonding: Vec<Unbonding>,
    pub rewards: Vec<Coin>,
    /// Of the account's own validator.
    pub commission: Vec<Coin>,
}

#[derive(Debug, Serialize)]
pub struct Delegation {
    pub validator: String,
    pub balance: Coin,
}

#[derive(Debug, Serialize)]
pub struct Unbonding {
    pub validator: String,
    pub balance: Coin,
    /// In Unix seconds.
    pub release: u64,
}

/// A deposit on an open proposal of the chain's governance.
#[derive(Debug, Serialize)]
pub struct ProposalDeposit {
    pub proposal: u64,
    pub amount: Vec<Coin>,
}

impl ChainStake {
    /// It is empty on a chain without a staking module.
    pub async fn query(chain: &Chain, account: &str) -> Result<Self> {
        let params =
            chain.query("/cosmos.staking.v1beta1.Query/Params", &staking::QueryParamsRequest {}).await;
        let Some(staking::QueryParamsResponse { params }) = if_served(params)? else {
            return Ok(Self::default());
        };
        let denom = params.unwrap_or_default().bond_denom;
        let (delegations, unbonding) =
            try_join!(delegations(chain, account), unbonding(chain, account, &denom))?;
        let mut stake = Self { delegations, unbonding, ..Self::default() };
        if !stake.delegations.is_empty() {
            let request =
                distribution::QueryDelegationTotalRewardsRequest { delegator_address: account.into() };
            let response: distribution::QueryDelegationTotalRewardsResponse =
                chain.query("/cosmos.distribution.v1beta1.Query/DelegationTotalRewards", &request).await?;
            stake.rewards = whole_coins(chain, response.total)?;
        }
        if let Some(validator_address) = stake.own_validator(account) {
            let request = distribution::QueryValidatorCommissionRequest { validator_address };
            let response: distribution::QueryValidatorCommissionResponse =
                chain.query("/cosmos.distribution.v1beta1.Query/ValidatorCommission", &request).await?;
            stake.commission = whole_coins(chain, response.commission.unwrap_or_default().commission)?;
        }
        Ok(stake)
    }

    /// An operator's address has the bytes of its account.
    fn own_validator(&self, account: &str) -> Option<String> {
        let bytes = |address: &str| address.parse().ok().as_ref().map(AccountId::to_bytes);
        let own = bytes(account)?;
        let bonded = self.delegations.iter().map(|it| &it.validator);
        let mut validators = bonded.chain(self.unbonding.iter().map(|it| &it.validator));
        validators.find(|validator| bytes(validator).as_ref() == Some(&own)).cloned()
    }
}

async fn delegations(chain: &Chain, account: &str) -> Result<Vec<Delegation>> {
    let (mut all, mut pagination) = (vec![], first_page());
    while pagination.is_some() {
        let request =
            staking::QueryDelegatorDelegationsRequest { delegator_addr: account.into(), pagination };
        let page: staking::QueryDelegatorDelegationsResponse =
            chain.query("/cosmos.staking.v1beta1.Query/DelegatorDelegations", &request).await?;
        for staking::DelegationResponse { delegation, balance } in page.delegation_responses {
            let validator = delegation.unwrap_or_default().validator_address;
            all.push(Delegation { validator, balance: coin(chain, balance.unwrap_or_default())? });
        }
        pagination = next_page(page.pagination);
    }
    Ok(all)
}

async fn unbonding(chain: &Chain, account: &str, denom: &str) -> Result<Vec<Unbonding>> {
    let (mut all, mut pagination) = (vec![], first_page());
    while pagination.is_some() {
        let request =
            staking::QueryDelegatorUnbondingDelegationsRequest { delegator_addr: account.into(), pagination };
        let page: staking::QueryDelegatorUnbondingDelegationsResponse =
            chain.query("/cosmos.staking.v1beta1.Query/DelegatorUnbondingDelegations", &request).await?;
        for staking::UnbondingDelegation { validator_address, entries, .. } in page.unbonding_responses {
            for entry in entries {
                all.push(Unbonding {
                    validator: validator_address.clone(),
                    balance: coin(chain, ProtoCoin { denom: denom.into(), amount: entry.balance })?,
                    release: entry.completion_time.unwrap_or_default().seconds.try_into().unwrap_or(0),
                });
            }
        }
        pagination = next_page(page.pagination);
    }
    Ok(all)
}

/// Omits the proposer's texts, which need not be UTF-8.
#[derive(Message)]
struct ProposalId {
    #[prost(uint64, tag = "1")]
    id: u64,
}

#[derive(Message)]
struct ProposalIds {
    #[prost(message, repeated, tag = "1")]
    proposals: Vec<ProposalId>,
    #[prost(message, optional, tag = "2")]
    pagination: Option<PageResponse>,
}

/// The chain deletes a deposit when its proposal closes.
pub async fn proposal_deposits(chain: &Chain, account: &str) -> Result<Vec<ProposalDeposit>> {
    let (mut all, mut pagination) = (vec![], first_page());
    while pagination.is_some() {
        let request =
            gov::QueryProposalsRequest { depositor: account.into(), pagination, ..Default::default() };
        let page = chain.query("/cosmos.gov.v1.Query/Proposals", &request).await;
        let Some(ProposalIds { proposals, pagination: next }) = if_served(page)? else { break };
        let deposits = proposals.into_iter().map(|ProposalId { id }| async move {
            let request = gov::QueryDepositRequest { proposal_id: id, depositor: account.into() };
            let response: gov::QueryDepositResponse =
                chain.query("/cosmos.gov.v1.Query/Deposit", &request).await?;
            let coins = response.deposit.unwrap_or_default().amount.into_iter().map(|it| coin(chain, it));
            coins.collect::<Result<_>>().map(|amount| ProposalDeposit { proposal: id, amount })
        });
        all.extend(together(deposits).await?);
        pagination = next_page(next);
    }
    Ok(all)
}

/// None if the chain lacks the module.
fn if_served<T>(response: Result<T>) -> Result<Option<T>> {
    match response {
        Err(Error::Rejected(refused)) if refused.log.contains("unknown query path") => Ok(None),
        response => response.map(Some),
    }
}

fn coin(chain: &Chain, ProtoCoin { denom, amount }: ProtoCoin) -> Result<Coin> {
    let invalid = |_| chain.protocol(format!("{amount:?} is not an amount of {denom}"));
    Ok(Coin { amount: amount.parse().map_err(invalid)?, denom })
}

/// What a withdrawal would pay. The amounts come with 18 more digits, and no decimal point.
fn whole_coins(chain: &Chain, coins: Vec<DecCoin>) -> Result<Vec<Coin>> {
    let mut whole = vec![];
    for DecCoin { denom, amount } in coins {
        let atomics: Uint256 =
            amount.parse().map_err(|_| chain.protocol(format!("{amount:?} is not an amount of {denom}")))?;
        let amount = Decimal256::new(atomics).to_uint_floor();
        if !amount.is_zero() {
            whole.push(coin(chain, ProtoCoin { denom, amount: amount.to_string() })?);
        }
    }
    Ok(whole)
}
