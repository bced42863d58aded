//! Queries of the chain's own modules, as they are or as a proposal would leave them.

use std::str::FromStr;

use mars_client::chain::Chain;
use mars_client::network::GasPrice;
use mars_client::{Error, Result};
use mars_codec::proto::cosmos::authz::v1beta1 as authz;
use mars_codec::proto::cosmos::bank::v1beta1 as bank;
use mars_codec::proto::cosmos::base::query::v1beta1::{PageRequest, PageResponse};
use mars_codec::proto::cosmos::base::v1beta1::Coin;
use mars_codec::proto::cosmos::gov::v1 as gov;
use mars_codec::proto::cosmos::mint::v1beta1 as mint;
use mars_codec::proto::cosmos::staking::v1beta1 as staking;
use mars_codec::proto::cosmos::upgrade::v1beta1 as upgrade;
use mars_codec::proto::{QueryPinnedCodesResponse, wasm};
use mars_deploy::mars_chain::rules::Rules;
use prost::Message;

use super::edits::{Edit, WASM};

/// A node that returns more pages than this is broken.
const MAX_PAGES: usize = 100;

#[derive(Clone, Copy)]
pub struct Modules<'a> {
    pub chain: &'a Chain,
    edits: &'a [Edit],
}

/// Of a message for which `cosmos-sdk-proto` has no type, the first field. As a message, a `String` is
/// likewise the first field.
#[derive(Message)]
struct First<T: Message + Default> {
    #[prost(message, required, tag = "1")]
    field: T,
}

#[derive(Message)]
struct Strings {
    #[prost(string, repeated, tag = "1")]
    values: Vec<String>,
}

#[derive(Message)]
struct BlockParams {
    #[prost(int64, tag = "2")]
    max_gas: i64,
}

#[derive(Message)]
struct CircuitAccounts {
    #[prost(message, repeated, tag = "1")]
    accounts: Vec<CircuitAccount>,
    #[prost(message, optional, tag = "2")]
    pagination: Option<PageResponse>,
}

#[derive(Message)]
struct CircuitAccount {
    #[prost(string, tag = "1")]
    address: String,
    /// The level of its permissions; 0 once they are revoked.
    #[prost(message, required, tag = "2")]
    level: i32,
}

impl<'a> Modules<'a> {
    pub fn today(chain: &'a Chain) -> Self {
        Self::after(chain, &[])
    }

    pub fn after(chain: &'a Chain, edits: &'a [Edit]) -> Self {
        Self { chain, edits }
    }

    pub async fn staking(&self) -> Result<staking::Params> {
        self.params("cosmos.staking.v1beta1").await
    }

    pub async fn mint(&self) -> Result<mint::Params> {
        self.params("cosmos.mint.v1beta1").await
    }

    pub async fn upload_access(&self) -> Result<wasm::AccessConfig> {
        let mut params: wasm::Params = self.stored_params(WASM).await?;
        for edit in self.edits {
            edit.apply_to_params(WASM, &mut params);
            if let Edit::Uploaders(members) = edit {
                members.apply_to(&mut params.code_upload_access.get_or_insert_default().addresses);
            }
        }
        Ok(params.code_upload_access.unwrap_or_default())
    }

    /// None if there is no limit.
    pub async fn max_block_gas(&self) -> Result<Option<u64>> {
        const MODULE: &str = "cosmos.consensus.v1";
        let block = self.edited(MODULE, self.stored_params::<First<BlockParams>>(MODULE).await?.field);
        Ok(u64::try_from(block.max_gas).ok().filter(|gas| *gas > 0))
    }

    pub async fn allowed_clients(&self) -> Result<Vec<String>> {
        let params: First<Strings> = self.chain.query("/ibc.core.client.v1.Query/ClientParams", &()).await?;
        Ok(self.edited("ibc.core.client.v1", params.field).values)
    }

    pub async fn rules(&self) -> Result<Rules> {
        let request = gov::QueryParamsRequest { params_type: "tallying".into() };
        let (staking, response): (_, gov::QueryParamsResponse) =
            tokio::try_join!(self.staking(), self.chain.query("/cosmos.gov.v1.Query/Params", &request))?;
        let gov = self.edited("cosmos.gov.v1", response.params.unwrap_or_default());
        let deposit = |coins: &[Coin]| {
            let coin = coins.iter().find(|coin| coin.denom == staking.bond_denom);
            number(coin.map_or("", |coin| &coin.amount))
        };
        let [voting, expedited_voting, unbonding] =
            [gov.voting_period, gov.expedited_voting_period, staking.unbonding_time]
                .map(|period| period.and_then(|period| u64::try_from(period.seconds).ok()).unwrap_or(0));
        Ok(Rules {
            quorum: number(&gov.quorum)?,
            threshold: number(&gov.threshold)?,
            expedited_threshold: number(&gov.expedited_threshold)?,
            deposit: deposit(&gov.min_deposit)?,
            expedited_deposit: deposit(&gov.expedited_min_deposit)?,
            initial_deposit_ratio: number(&gov.min_initial_deposit_ratio)?,
            voting,
            expedited_voting,
            unbonding,
        })
    }

    pub async fn upgrade_plan(&self) -> Result<Option<upgrade::Plan>> {
        let response: upgrade::QueryCurrentPlanResponse =
            self.chain.query("/cosmos.upgrade.v1beta1.Query/CurrentPlan", &()).await?;
        Ok(response.plan)
    }

    pub async fn pinned_codes(&self) -> Result<Vec<u64>> {
        let request = |page| wasm::QueryPinnedCodesRequest { pagination: Some(page) };
        let split = |page: QueryPinnedCodesResponse| (page.code_ids, page.pagination);
        let mut pinned = self.all("/cosmwasm.wasm.v1.Query/PinnedCodes", request, split).await?;
        for edit in self.edits {
            if let Edit::Pins(members) = edit {
                members.apply_to(&mut pinned);
            }
        }
        Ok(pinned)
    }

    /// Accounts that may send messages in the name of `granter`.
    pub async fn grantees(&self, granter: &str) -> Result<Vec<String>> {
        let request =
            |page| authz::QueryGranterGrantsRequest { granter: granter.into(), pagination: Some(page) };
        let split = |page: authz::QueryGranterGrantsResponse| (page.grants, page.pagination);
        let grants = self.all("/cosmos.authz.v1beta1.Query/GranterGrants", request, split).await?;
        Ok(grants.into_iter().map(|grant| grant.grantee).collect())
    }

    /// Accounts that may disable types of messages.
    pub async fn circuit_breakers(&self) -> Result<Vec<String>> {
        let split = |page: CircuitAccounts| (page.accounts, page.pagination);
        let accounts = self.all("/cosmos.circuit.v1.Query/Accounts", |field| First { field }, split).await?;
        Ok(accounts.into_iter().filter(|account| account.level != 0).map(|account| account.address).collect())
    }

    pub async fn disabled_messages(&self) -> Result<Vec<String>> {
        let mut list: Strings = self.chain.query("/cosmos.circuit.v1.Query/DisabledList", &()).await?;
        for edit in self.edits {
            if let Edit::DisabledMessages(members) = edit {
                members.apply_to(&mut list.values);
            }
        }
        Ok(list.values)
    }

    pub async fn can_send(&self, denom: &str) -> Result<bool> {
        let request = bank::QuerySendEnabledRequest { denoms: vec![denom.into()], pagination: None };
        let response: bank::QuerySendEnabledResponse =
            self.chain.query("/cosmos.bank.v1beta1.Query/SendEnabled", &request).await?;
        match self.edited_sending(response.send_enabled).iter().find(|entry| entry.denom == denom) {
            Some(entry) => Ok(entry.enabled),
            None => Ok(self.params::<bank::Params>("cosmos.bank.v1beta1").await?.default_send_enabled),
        }
    }

    /// The denoms that the Mars chain's node accepts as a fee.
    pub async fn fee_coins(&self) -> Result<Vec<String>> {
        let request = |page| bank::QuerySendEnabledRequest { denoms: vec![], pagination: Some(page) };
        let split = |page: bank::QuerySendEnabledResponse| (page.send_enabled, page.pagination);
        let entries = self.all("/cosmos.bank.v1beta1.Query/SendEnabled", request, split).await?;
        let entries = self.edited_sending(entries).into_iter();
        Ok(entries.filter(|entry| entry.enabled).map(|entry| entry.denom).collect())
    }

    /// The node's own `minimum-gas-prices`.
    pub async fn min_gas_prices(&self) -> Result<Vec<GasPrice>> {
        let prices: String = self.chain.query("/cosmos.base.node.v1beta1.Service/Config", &()).await?;
        prices.split_terminator(',').map(str::parse).collect()
    }

    /// Who can mint a denom of the token factory. Empty if nobody can.
    pub async fn factory_admin(&self, denom: &str) -> Result<String> {
        let path = "/osmosis.tokenfactory.v1beta1.Query/DenomAuthorityMetadata";
        Ok(self.chain.query::<String, First<String>>(path, &denom.into()).await?.field)
    }

    fn edited<T: Message + Default>(&self, module: &str, mut params: T) -> T {
        self.edits.iter().for_each(|edit| edit.apply_to_params(module, &mut params));
        params
    }

    fn edited_sending(&self, mut entries: Vec<bank::SendEnabled>) -> Vec<bank::SendEnabled> {
        self.edits.iter().for_each(|edit| edit.apply_to_sending(&mut entries));
        entries
    }

    async fn params<T: Message + Default>(&self, module: &str) -> Result<T> {
        Ok(self.edited(module, self.stored_params(module).await?))
    }

    async fn stored_params<T: Message + Default>(&self, module: &str) -> Result<T> {
        Ok(self.chain.query::<(), First<T>>(&format!("/{module}.Query/Params"), &()).await?.field)
    }

    async fn all<Request: Message, Page: Message + Default, T>(
        &self,
        path: &str,
        request: impl Fn(PageRequest) -> Request,
        split: impl Fn(Page) -> (Vec<T>, Option<PageResponse>),
    ) -> Result<Vec<T>> {
        let (mut all, mut key) = (Vec::new(), Vec::new());
        for _ in 0..MAX_PAGES {
            let page = PageRequest { key, limit: 100, ..Default::default() };
            let (entries, next) = split(self.chain.query(path, &request(page)).await?);
            all.extend(entries);
            key = next.unwrap_or_default().next_key;
            if key.is_empty() {
                return Ok(all);
            }
        }
        Err(Error::Internal(format!("the node has more than {MAX_PAGES} pages for {path}")))
    }
}

/// Protobuf leaves out a field that is not set, which counts as zero.
fn number<T: FromStr + Default>(text: &str) -> Result<T> {
    if text.is_empty() {
        return Ok(T::default());
    }
    text.parse().map_err(|_| Error::Internal(format!("the chain's parameter {text:?} is not a number")))
}
