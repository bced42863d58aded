//! What each message of the protocol means, from `mars-types/meanings/messages.json`, which `mars-sdk` reads too.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use mars_types::Contract;
use serde::Deserialize;
use serde_json::Value;

/// By contract, and then by message.
static TABLE: LazyLock<BTreeMap<String, BTreeMap<String, Meaning>>> = LazyLock::new(|| {
    // A test parses it, so a build that passes has all of it.
    serde_json::from_str(include_str!("../../mars-types/meanings/messages.json")).unwrap_or_default()
});

/// What a string in a message is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Role {
    /// Receives plain transfers, now or later.
    Payee,
    /// Gets something for good that it must claim or use itself, such as notes, a grant or an NFT.
    Holder,
    /// Receives USDM or XMS as coins, which no contract of the protocol counts.
    CoinHolder,
    /// Receives on another chain.
    Remote,
    /// Gains a permission, or an offer that it must accept.
    Permission,
    /// The other party, or an account that is only referred to.
    Party,
    /// The contract that gets the message's `Hook` or `Call`.
    Target,
    /// A cw20 hook, in base64.
    Hook,
    /// A contract's message, in base64.
    Call,
    /// Messages that a DAO will send.
    Proposal,
    /// The memo of an outgoing ICS-20 transfer.
    Memo,
    Text,
}

#[derive(Debug, Deserialize)]
#[non_exhaustive]
pub struct Meaning {
    /// The action as users know it, like `treasury exit`.
    pub name: String,
    /// By a path like `grants.account`, which passes through lists.
    #[serde(default)]
    pub fields: BTreeMap<String, Role>,
    /// The protocol's contracts that credit the sender if this message names them as its recipient.
    #[serde(default)]
    pub accepts: Vec<String>,
}

impl Meaning {
    /// The entry for a message like `mint`, a hook like `hook.redeem`, or a gateway action like `action.sell`.
    pub fn of(contract: Contract, key: &str) -> Option<&'static Self> {
        let own = if contract.is_token() { "token" } else { contract.info().key };
        [own, "*"].into_iter().find_map(|group| TABLE.get(group)?.get(key))
    }

    /// The values in a message's body that have a role.
    pub fn values<'a>(&'a self, body: &'a Value) -> impl Iterator<Item = (Role, &'a Value)> {
        self.fields.iter().flat_map(move |(path, role)| {
            let entries =
                |value: &'a Value| value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice);
            let found = path.split('.').fold(vec![body], |found, name| {
                found.into_iter().filter_map(|value| value.get(name)).flat_map(entries).collect()
            });
            found.into_iter().map(|value| (*role, value))
        })
    }
}
