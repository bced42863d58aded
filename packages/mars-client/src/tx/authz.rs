//! Lets one account act for another, with the chain's authz module.

use cosmrs::Any;
use cosmrs::proto::Timestamp;
use cosmrs::proto::cosmos::authz::v1beta1::{
    Grant, MsgExec, MsgGrant, MsgRevoke, QueryGrantsRequest, QueryGrantsResponse,
};
use cosmrs::proto::cosmwasm::wasm::v1::{
    AcceptedMessageKeysFilter, ContractExecutionAuthorization, ContractGrant, MaxCallsLimit,
    MsgExecuteContract,
};
use prost::Name;
use serde::Serialize;

use crate::Result;
use crate::chain::Chain;
use crate::tx::message::{any, unpack};

/// A grant must limit either calls or coins. With a limit on calls, no coins can be attached.
const MAX_PAUSES: u64 = 1_000_000;

/// Sends messages of other accounts, which have granted them to `grantee`.
pub fn exec(grantee: &str, messages: Vec<Any>) -> Any {
    any(&MsgExec { grantee: grantee.into(), msgs: messages })
}

/// Lets `grantee` send `pause` to these contracts and nothing else, until `expires` in seconds since 1970. It
/// replaces an earlier grant to execute contracts.
pub fn grant_pause(granter: &str, grantee: &str, contracts: &[&str], expires: Option<u64>) -> Any {
    let grants = contracts.iter().map(|&contract| ContractGrant {
        contract: contract.into(),
        limit: Some(any(&MaxCallsLimit { remaining: MAX_PAUSES })),
        filter: Some(any(&AcceptedMessageKeysFilter { keys: vec!["pause".into()] })),
    });
    let grant = Grant {
        authorization: Some(any(&ContractExecutionAuthorization { grants: grants.collect() })),
        expiration: expires.map(|time| Timestamp { seconds: time.try_into().unwrap_or(i64::MAX), nanos: 0 }),
    };
    any(&MsgGrant { granter: granter.into(), grantee: grantee.into(), grant: Some(grant) })
}

/// Ends the grant of `grantee` to execute contracts.
pub fn revoke(granter: &str, grantee: &str) -> Any {
    let msg_type_url = MsgExecuteContract::type_url();
    any(&MsgRevoke { granter: granter.into(), grantee: grantee.into(), msg_type_url })
}

impl Chain {
    /// When the grant of `grantee` to execute contracts expires, in seconds since 1970. None: never.
    pub async fn grant_expiry(&self, granter: &str, grantee: &str) -> Result<Option<u64>> {
        let grants = self.grants(granter, grantee).await?.grants;
        Ok(grants.into_iter().find_map(|grant| grant.expiration?.seconds.try_into().ok()))
    }

    /// The contracts that `grantee` may call with a grant like that of [`grant_pause`].
    pub async fn granted_contracts(&self, granter: &str, grantee: &str) -> Result<Vec<String>> {
        let grants = self.grants(granter, grantee).await?.grants;
        let permissions = grants.iter().filter_map(|grant| permissions(grant.authorization.as_ref()?));
        Ok(permissions.flatten().map(|permission| permission.contract).collect())
    }

    async fn grants(&self, granter: &str, grantee: &str) -> Result<QueryGrantsResponse> {
        let msg_type_url = MsgExecuteContract::type_url();
        let request = QueryGrantsRequest {
            granter: granter.into(),
            grantee: grantee.into(),
            msg_type_url,
            pagination: None,
        };
        self.query("/cosmos.authz.v1beta1.Query/Grants", &request).await
    }
}

/// What a grantee may send to one contract, without coins.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Permission {
    pub contract: String,
    /// Names of the messages.
    pub messages: Vec<String>,
    pub max_calls: u64,
}

/// Reads an authorization like that of [`grant_pause`]. None if any part of it has another form.
pub fn permissions(authorization: &Any) -> Option<Vec<Permission>> {
    let permission = |ContractGrant { contract, limit, filter }| {
        let messages = unpack::<AcceptedMessageKeysFilter>(&filter?)?.keys;
        Some(Permission { contract, messages, max_calls: unpack::<MaxCallsLimit>(&limit?)?.remaining })
    };
    unpack::<ContractExecutionAuthorization>(authorization)?.grants.into_iter().map(permission).collect()
}
