//! Lists that contracts return in pages.

use std::ops::Range;

use mars_types::airdrop::{self, CampaignResponse, CampaignsResponse};
use mars_types::fixed_income::{
    self, DateResponse, DatesResponse, LoanKeyUnchecked, LoanResponse, LoansResponse,
};
use mars_types::governance::{self, ProposalSummary, ProposalsResponse};
use mars_types::membership::{self, DropResponse, DropsResponse, MAX_DROPS, TokensResponse};
use mars_types::pause::{PauseEntry, PausesResponse};
use mars_types::payments::{self, MerchantResponse, MerchantsResponse};
use mars_types::swap::{self, PoolResponse, PoolsResponse};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::chain::Chain;
use crate::{Error, Result};

/// The `limit` for the largest page. A contract with a lower maximum returns fewer entries.
pub const PAGE: Option<u32> = Some(100);

impl Chain {
    /// Queries a list of a contract to its end. `after` makes the query for the page after an entry, or for the
    /// first page. `entries` takes the entries out of a response. Pages get shorter if the node runs out of gas.
    pub async fn list<Q: Serialize, R: DeserializeOwned, T>(
        &self,
        contract: &str,
        after: impl Fn(Option<&T>) -> Q,
        entries: impl FnMut(R) -> Vec<T>,
    ) -> Result<Vec<T>> {
        self.list_up_to(contract, after, entries, usize::MAX).await
    }

    /// Like [`Chain::list`], but returns only the first `count` entries.
    pub async fn list_up_to<Q: Serialize, R: DeserializeOwned, T>(
        &self,
        contract: &str,
        after: impl Fn(Option<&T>) -> Q,
        mut entries: impl FnMut(R) -> Vec<T>,
        count: usize,
    ) -> Result<Vec<T>> {
        let (mut all, mut longest) = (Vec::new(), u64::try_from(count).unwrap_or(u64::MAX));
        while all.len() < count {
            let mut query = serde_json::to_value(after(all.last()))
                .map_err(|error| Error::Internal(error.to_string()))?;
            let limit = lower_limit(&mut query, longest).unwrap_or_default();
            let page = match self.smart(contract, &query).await {
                Err(Error::Rejected(refused)) if refused.is_out_of_gas() && limit > 1 => {
                    longest = limit.div_ceil(4);
                    continue;
                }
                response => entries(response?),
            };
            if page.is_empty() {
                break;
            }
            all.extend(page);
        }
        all.truncate(count);
        Ok(all)
    }
}

/// Lowers the `limit` of a query to at most `longest`, and returns it.
fn lower_limit(query: &mut Value, longest: u64) -> Option<u64> {
    let field = query.as_object_mut()?.values_mut().next()?.get_mut("limit")?;
    let limit = field.as_u64()?.min(longest);
    *field = limit.into();
    Some(limit)
}

/// Queries the MarsDAO's proposals whose ids are in `ids`: at most `limit`, newest first.
pub async fn proposals(
    chain: &Chain,
    contract: &str,
    ids: Range<u64>,
    limit: usize,
) -> Result<Vec<ProposalSummary>> {
    let before = |last: Option<&ProposalSummary>| governance::QueryMsg::Proposals {
        start_before: Some(last.map_or(ids.end, |last| last.proposal)),
        limit: PAGE,
    };
    let entries = |ProposalsResponse { mut proposals }| {
        proposals.retain(|summary| ids.contains(&summary.proposal));
        proposals
    };
    chain.list_up_to(contract, before, entries, limit).await
}

/// Queries all pools of a swap contract.
pub async fn pools(chain: &Chain, contract: &str) -> Result<Vec<PoolResponse>> {
    let after = |last: Option<&PoolResponse>| swap::QueryMsg::Pools {
        start_after: last.map(|last| last.pool),
        limit: PAGE,
    };
    chain.list(contract, after, |page: PoolsResponse| page.pools).await
}

/// Queries the pause switches of all pools of a swap contract.
pub async fn swap_pauses(chain: &Chain, contract: &str) -> Result<Vec<PauseEntry<swap::Switch>>> {
    let after = |last: Option<&PauseEntry<swap::Switch>>| {
        let start_after = last.map(|entry| {
            let (swap::Switch::Swap(pool) | swap::Switch::Provide(pool)) = entry.switch;
            pool
        });
        swap::QueryMsg::Pauses { start_after, limit: PAGE }
    };
    chain.list(contract, after, |page: PausesResponse<_>| page.pauses).await
}

/// Queries all campaigns of an airdrop contract.
pub async fn campaigns(chain: &Chain, contract: &str) -> Result<Vec<CampaignResponse>> {
    let after = |last: Option<&CampaignResponse>| airdrop::QueryMsg::Campaigns {
        start_after: last.map(|last| last.label.clone()),
        limit: PAGE,
    };
    chain.list(contract, after, |page: CampaignsResponse| page.campaigns).await
}

/// Queries all merchants of a payments contract.
pub async fn merchants(chain: &Chain, contract: &str) -> Result<Vec<MerchantResponse>> {
    let after = |last: Option<&MerchantResponse>| payments::QueryMsg::Merchants {
        start_after: last.map(|last| last.merchant),
        limit: PAGE,
    };
    chain.list(contract, after, |page: MerchantsResponse| page.merchants).await
}

/// Queries all drops of a membership contract, without their art.
pub async fn drops(chain: &Chain, contract: &str) -> Result<Vec<DropResponse>> {
    let query = membership::QueryMsg::DropsWithoutArt { start_after: None, limit: Some(MAX_DROPS) };
    let DropsResponse { drops } = chain.smart(contract, &query).await?;
    Ok(drops)
}

/// Queries the ids of the membership tokens of an owner, or of all.
pub async fn tokens(chain: &Chain, contract: &str, owner: Option<&str>) -> Result<Vec<String>> {
    let after = |last: Option<&String>| match owner {
        Some(owner) => {
            membership::QueryMsg::Tokens { owner: owner.into(), start_after: last.cloned(), limit: PAGE }
        }
        None => membership::QueryMsg::AllTokens { start_after: last.cloned(), limit: PAGE },
    };
    chain.list(contract, after, |page: TokensResponse| page.tokens).await
}

/// Queries all maturities of a fixed-income contract.
pub async fn dates(chain: &Chain, contract: &str) -> Result<DatesResponse> {
    let after = |last: Option<&DateResponse>| fixed_income::QueryMsg::Dates {
        start_after: last.map(|last| last.date),
        limit: PAGE,
    };
    let mut can_open = Vec::new();
    let entries = |page: DatesResponse| {
        can_open = page.can_open;
        page.dates
    };
    let dates = chain.list(contract, after, entries).await?;
    Ok(DatesResponse { dates, can_open })
}

/// Queries a maturity's loans: all, or the first `limit`.
pub async fn loans(
    chain: &Chain,
    contract: &str,
    date: u64,
    limit: Option<u32>,
) -> Result<Vec<LoanResponse>> {
    let after = |last: Option<&LoanResponse>| {
        let start_after = last.map(|last| LoanKeyUnchecked {
            asset: last.asset.clone().into(),
            borrower: last.borrower.to_string(),
        });
        fixed_income::QueryMsg::Loans { date, start_after, limit: PAGE }
    };
    let count = limit.and_then(|limit| usize::try_from(limit).ok()).unwrap_or(usize::MAX);
    chain.list_up_to(contract, after, |page: LoansResponse| page.loans, count).await
}
