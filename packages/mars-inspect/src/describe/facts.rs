//! Queries what is needed to describe messages.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::CosmosMsg;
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
        let check = Check::new(mars.network()).on(Some(mars.chain()));
        for draft in
            describe_all(mars, &mut Self { sender: self.sender.clone(), ..Self::default() }, messages)
        {
            for id in draft.code_ids {
                if self.checksums.contains_key(&id) {
                    continue;
                }
                let code = existing(mars.chain().code(id).await)?;
                self.checksums.extend(code.map(|(code, _)| (id, hex::encode(code.data_hash))));
            }
            for address in draft.delegators {
                if let Entry::Vacant(entry) = self.staked.entry(address) {
                    let config: Option<delegator::ConfigResponse> =
                        existing(mars.chain().smart(entry.key(), &delegator::QueryMsg::Config {}).await)?;
                    entry.insert(config.map(|config| config.asset.into()));
                }
            }
            if !is_upcoming {
                continue;
            }
            for recipient in draft.recipients.iter().filter(|it| check.known_risk(it).is_none()) {
                self.risks.extend(check.risk(recipient).await?.map(|risk| (recipient.address.clone(), risk)));
            }
            for query in draft.queries {
                let Entry::Vacant(entry) = self.responses.entry(query) else { continue };
                let (address, query) = entry.key();
                let query: Value = serde_json::from_str(query).unwrap_or_default();
                // A contract that cannot be queried may be the very one that a proposal repairs.
                let response = match mars.chain().smart(address, &query).await {
                    Err(error @ Error::Unreachable { .. }) => return Err(error),
                    response => response.ok(),
                };
                entry.insert(response);
            }
            for address in draft.contracts {
                if let Entry::Vacant(entry) = self.contracts.entry(address)
                    && let Ok(info) = mars.chain().contract_info(entry.key()).await
                {
                    entry.insert(info);
                }
            }
            if self.routes.is_none() && !draft.routes.is_empty() {
                let found: Option<RoutesResponse> = existing(mars.hyperlane().routes().await)?;
                self.routes = found.map(|found| {
                    found.routes.into_iter().map(|route| (route.terms.domain, route.terms)).collect()
                });
            }
            for merchant in draft.merchants {
                let shop: Option<MerchantResponse> = existing(mars.payments().merchant(merchant).await)?;
                self.merchants.extend(shop.map(|shop| (merchant, shop.details)));
            }
        }
        Ok(())
    }
}

fn existing<T>(response: mars_client::Result<T>) -> mars_client::Result<Option<T>> {
    match response {
        Err(error) if matches!(error.kind(), Kind::NotFound | Kind::Rejected) => Ok(None),
        response => response.map(Some),
    }
}
