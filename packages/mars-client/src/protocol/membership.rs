//! The membership tokens.

use mars_types::membership::{
    AllNftInfoResponse, DropResponse, DropsResponse, MAX_DROPS, QueryMsg, RewardResponse, TokensResponse,
};

use crate::Result;
use crate::network::names::MEMBERSHIP;
use crate::protocol::list::PAGE;

contract! {
    /// The membership tokens.
    Membership = membership(MEMBERSHIP);

    Drop => fn drop(drop: u32) -> DropResponse;
    Reward => fn reward(token_id: String) -> RewardResponse;
    AllNftInfo => fn all_nft_info(token_id: String, include_expired: Option<bool>) -> AllNftInfoResponse;
}

impl Membership<'_> {
    /// Queries the ids of the membership tokens of an owner, or of all.
    pub async fn tokens_of(self, owner: Option<&str>) -> Result<Vec<String>> {
        let after = |last: Option<&String>| match owner {
            Some(owner) => QueryMsg::Tokens { owner: owner.into(), start_after: last.cloned(), limit: PAGE },
            None => QueryMsg::AllTokens { start_after: last.cloned(), limit: PAGE },
        };
        self.mars
            .chain()
            .list(self.mars.contract(MEMBERSHIP)?, after, |page: TokensResponse| page.tokens)
            .await
    }

    /// Queries all drops, without their art.
    pub async fn all_drops(self) -> Result<Vec<DropResponse>> {
        let query = QueryMsg::DropsWithoutArt { start_after: None, limit: Some(MAX_DROPS) };
        let DropsResponse { drops } = self.query(&query).await?;
        Ok(drops)
    }
}
