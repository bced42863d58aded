//! Responses to the queries of Hyperlane's agents.

use cosmwasm_std::{Deps, Env, Storage};
use mars_types::hyperlane::agents::{
    IsmQuery, IsmResponse, MailboxQuery, MailboxResponse, MerkleHookQuery, MerkleHookResponse, NativeToken,
    TokenResponse, TokenType,
};

use crate::error::Result;
use crate::message::{keccak, Message};
use crate::signatures::assert_quorum;
use crate::state::{self, CONFIG, COUNT};
use crate::tree;

pub fn mailbox(storage: &dyn Storage, env: Env, query: MailboxQuery) -> Result<MailboxResponse> {
    Ok(match query {
        MailboxQuery::Nonce {} => MailboxResponse::Nonce(COUNT.load(storage)?),
        MailboxQuery::MessageDelivered { id } => {
            MailboxResponse::Delivered(state::unpaid(storage, &id)?.is_some_and(|rest| rest.is_zero()))
        }
        MailboxQuery::DefaultIsm {} => MailboxResponse::DefaultIsm(env.contract.address),
        MailboxQuery::RecipientIsm { .. } => MailboxResponse::Ism(env.contract.address),
    })
}

pub fn merkle_hook(storage: &dyn Storage, query: MerkleHookQuery) -> Result<MerkleHookResponse> {
    let count = COUNT.load(storage)?;
    Ok(match query {
        MerkleHookQuery::Count {} => MerkleHookResponse::Count { count },
        MerkleHookQuery::Tree {} => MerkleHookResponse::Tree {
            branch: tree::branch(storage)?.into_iter().map(Into::into).collect(),
            count,
        },
        MerkleHookQuery::CheckPoint {} => MerkleHookResponse::CheckPoint {
            root: tree::root(storage, count)?.into(),
            count: count.saturating_sub(1),
        },
    })
}

pub fn ism(deps: Deps, query: IsmQuery) -> Result<IsmResponse> {
    let terms_for = |message: &[u8]| state::terms(deps.storage, Message::decode(message)?.origin);
    Ok(match query {
        IsmQuery::ModuleType {} => IsmResponse::ModuleType { r#type: "message_id_multisig".into() },
        IsmQuery::VerifyInfo { message } => {
            let terms = terms_for(&message)?;
            IsmResponse::VerifyInfo { threshold: terms.threshold, validators: terms.validators }
        }
        IsmQuery::Verify { metadata, message } => {
            let quorum = assert_quorum(deps.api, &terms_for(&message)?, &keccak(&[&message]), &metadata);
            IsmResponse::Verify { verified: quorum.is_ok() }
        }
    })
}

pub fn token(storage: &dyn Storage) -> Result<TokenResponse> {
    Ok(TokenResponse {
        r#type: TokenType::Native(NativeToken::Fungible { denom: CONFIG.load(storage)?.denom }),
    })
}
