//! Queries what is needed to describe messages.

use std::collections::{BTreeMap, BTreeSet, btree_set};

use cosmwasm_std::CosmosMsg;
use futures_util::try_join;
use mars_client::chain::together;
use mars_client::proto::cosmwasm::wasm::v1::ContractInfo;
use mars_client::recipient::{Check, Risk};
use mars_client::{Error, Kind, Mars};
use mars_types::hyperlane::{RouteTerms, RoutesResponse};
use mars_types::payments::{Merchant, MerchantResponse};
use mars_types::{AssetUnchecked, delegator};
use serde_json::Value;

use super::messages::describe_all;
use super::settings::Responses;

/// What is known about the chain when a message executes. Each message updates it for the next.
#[derive(Debug, Default, Clone)]
pub struct Facts {
    /// Who sends the messages, unless it is the MarsDAO.
    pub sender: Option<String>,
    /// The responses that hold the current settings.
    pub responses: Responses,
    /// The code and the admin of contracts, by address.
    pub contracts: BTreeMap<String, ContractInfo>,
    /// The terms of the Hyperlane routes by domain, if they are known.
    pub routes: Option<BTreeMap<u32, RouteTerms>>,
    pub checksums: BTreeMap<u64, String>,
    pub merchants: BTreeMap<u32, Merchant>,
    /// The asset that each delegator stakes, by its address; `None` if the query fails.
    pub staked: BTreeMap<String, Option<AssetUnchecked>>,
    /// Contracts that earlier messages migrate.
    pub migrated: BTreeSet<String>,
    /// The recipients that only the node shows to be tokens or other contracts, by address.
    pub risks: BTreeMap<String, Risk>,
    /// Those of the transaction's messages so far.
    pub warnings: Vec<String>,
}

impl Facts {
    /// Queries what these messages refer to. Settings are compared only if the messages can still be executed.
    pub(super) async fn load(
        &mut self,
        mars: &Mars,
        messages: &[CosmosMsg],
        is_upcoming: bool,
    ) -> Result<(), Error> {
        let drafts =
            describe_all(mars, &mut Self { sender: self.sender.clone(), ..Self::default() }, messages);
        let (chain, upcoming) = (mars.chain(), if is_upcoming { drafts.as_slice() } else { &[] });
        let codes =
            missing(&self.checksums, drafts.iter().flat_map(|it| &it.code_ids)).map(|id| async move {
                let code = existing(chain.code(*id).await)?;
                Ok::<_, Error>(code.map(|(code, _)| (*id, hex::encode(code.data_hash))))
            });
        let staked =
            missing(&self.staked, drafts.iter().flat_map(|it| &it.delegators)).map(|address| async move {
                let config: Option<delegator::ConfigResponse> =
                    existing(chain.smart(address, &delegator::QueryMsg::Config {}).await)?;
                Ok((address.clone(), config.map(|config| config.asset.into())))
            });
        let check = &Check::new(mars.network()).on(Some(chain));
        let recipients = upcoming.iter().flat_map(|it| &it.recipients);
        let risks = recipients.filter(|it| check.known_risk(it).is_none()).map(|it| check.risk(it));
        let responses =
            missing(&self.responses, upcoming.iter().flat_map(|it| &it.queries)).map(|key| async move {
                let (address, query) = key;
                let query: Value = serde_json::from_str(query).unwrap_or_default();
                // A contract that cannot be queried may be the very one that a proposal repairs.
                match chain.smart(address, &query).await {
                    Err(error @ Error::Unreachable { .. }) => Err(error),
                    response => Ok((key.clone(), response.ok())),
                }
            });
        let contracts = missing(&self.contracts, upcoming.iter().flat_map(|it| &it.contracts)).map(
            |address| async move {
                Ok(chain.contract_info(address).await.ok().map(|info| (address.clone(), info)))
            },
        );
        let merchants =
            missing(&self.merchants, upcoming.iter().flat_map(|it| &it.merchants)).map(|id| async move {
                let shop: Option<MerchantResponse> = existing(mars.payments().merchant(*id).await)?;
                Ok(shop.map(|shop| (*id, shop.details)))
            });
        let (codes, staked, risks, responses, contracts, merchants) = try_join!(
            together(codes),
            together(staked),
            together(risks),
            together(responses),
            together(contracts),
            together(merchants),
        )?;
        self.checksums.extend(codes.into_iter().flatten());
        self.staked.extend(staked);
        self.risks.extend(risks.into_iter().flatten().map(|risk| (risk.recipient.address.clone(), risk)));
        self.responses.extend(responses);
        self.contracts.extend(contracts.into_iter().flatten());
        self.merchants.extend(merchants.into_iter().flatten());
        if self.routes.is_none() && upcoming.iter().any(|it| !it.routes.is_empty()) {
            let found: Option<RoutesResponse> = existing(mars.hyperlane().routes().await)?;
            self.routes = found.map(|found| {
                found.routes.into_iter().map(|route| (route.terms.domain, route.terms)).collect()
            });
        }
        Ok(())
    }
}

/// The keys that `known` lacks, each once.
fn missing<'a, K: Ord, V>(
    known: &BTreeMap<K, V>,
    keys: impl Iterator<Item = &'a K>,
) -> btree_set::IntoIter<&'a K> {
    BTreeSet::from_iter(keys.filter(|key| !known.contains_key(key))).into_iter()
}

fn existing<T>(response: mars_client::Result<T>) -> mars_client::Result<Option<T>> {
    match response {
        Err(error) if matches!(error.kind(), Kind::NotFound | Kind::Rejected) => Ok(None),
        response => response.map(Some),
    }
}
