//! Reads the supply of a route's token from a Solana node. It does not read burns.

use cosmwasm_std::Binary;
use mars_client::interchain::hyperlane::address::show;
use mars_client::interchain::hyperlane::solana::{mint, program_address};
use mars_types::hyperlane::{RouteTerms, Word};
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::json;

use super::error::{RequestError, Result, RouteError};
use super::rpc::Node;

const GET_ACCOUNTS: &str = "getMultipleAccounts";
const CLOCK: &str = "SysvarC1ock11111111111111111111111111111111";
const TOKEN_SEED: &str = "hyperlane_message_recipient-handle-account_metas";
const OUTBOX_SEED: &str = "hyperlane-outbox";

// The offsets of fields in their accounts.
const TOKEN_MAILBOX: usize = 2;
const OUTBOX_DOMAIN: usize = 1;
const MINT_SUPPLY: usize = 36;
const MINT_DECIMALS: usize = 44;
const CLOCK_TIME: usize = 32;

pub struct SolanaToken<'a> {
    node: &'a Node,
    mint: Word,
}

impl<'a> SolanaToken<'a> {
    /// Checks that the node is on the route's chain.
    pub async fn find(node: &'a Node, terms: &RouteTerms) -> Result<Self> {
        let no_token = || node.lacks("token", &terms.router);
        let mailbox: Word =
            program_field(node, &terms.router, TOKEN_SEED, TOKEN_MAILBOX).await?.ok_or_else(no_token)?;
        let domain = program_field(node, &mailbox, OUTBOX_SEED, OUTBOX_DOMAIN).await?;
        let domain = u32::from_le_bytes(domain.ok_or_else(|| node.lacks("mailbox", &mailbox))?);
        node.require_domain(domain.into(), terms.domain)?;
        Ok(Self { node, mint: mint(&terms.router).ok_or_else(no_token)? })
    }

    /// The supply in uusdm, and the time of its block.
    pub async fn supply(&self) -> Result<(u128, u64)> {
        let found = accounts(self.node, &[&show(&self.mint), CLOCK]).await?;
        let (supply, [decimals]) = Option::zip(found.field(0, MINT_SUPPLY), found.field(0, MINT_DECIMALS))
            .ok_or_else(|| self.node.lacks("mint", &self.mint))?;
        if decimals != 6 {
            return Err(RouteError::Decimals(decimals));
        }
        let time = found
            .field(1, CLOCK_TIME)
            .ok_or_else(|| self.node.failed(GET_ACCOUNTS, RequestError::Malformed))?;
        Ok((u64::from_le_bytes(supply).into(), u64::from_le_bytes(time)))
    }
}

/// A field of the account that a program derives from `seed`.
async fn program_field<const N: usize>(
    node: &Node,
    program: &[u8],
    seed: &str,
    offset: usize,
) -> Result<Option<[u8; N]>> {
    let Some(address) = program_address(program, seed.as_bytes()) else { return Ok(None) };
    Ok(accounts(node, &[&show(&address)]).await?.field(0, offset))
}

/// Reads accounts as of one block. A confirmed block is newer than any that validators sign, which leaves a margin
/// for the drift of Solana's clock.
async fn accounts(node: &Node, addresses: &[&str]) -> Result<Accounts> {
    node.ask(GET_ACCOUNTS, json!([addresses, {"encoding": "base64", "commitment": "confirmed"}])).await
}

#[derive(Deserialize)]
struct Accounts {
    value: Vec<Option<Account>>,
}

#[derive(Deserialize)]
struct Account {
    /// With the name of its encoding.
    data: (Binary, IgnoredAny),
}

impl Accounts {
    fn field<const N: usize>(&self, account: usize, offset: usize) -> Option<[u8; N]> {
        self.value.get(account)?.as_ref()?.data.0.get(offset..)?.first_chunk().copied()
    }
}
