//! The one check of recipients: it finds who receives value or ownership, and refuses those at which that is lost.
//!
//! The sender's own address is never checked, so nobody is kept from leaving. Only an address of 32 bytes is looked up,
//! and a look-up that fails is an error.

mod burn;
#[cfg(test)]
mod tests;
mod walk;

use std::collections::BTreeMap;
use std::fmt;

use cw20::{Cw20QueryMsg, TokenInfoResponse};
use futures_util::FutureExt;
use mars_types::Contract;

pub use self::burn::is_burn_address;
pub use self::walk::{in_messages, in_proposal};
use crate::chain::{Chain, modules, together};
use crate::io::text::quoted;
pub use crate::meaning::Role;
use crate::network::Network;
use crate::network::names::{COLLECTOR, DAO};
use crate::plan::Notice;
use crate::{AccountId, Error, Kind, Result};

/// The addresses of keys are shorter.
pub const CONTRACT_ADDRESS_BYTES: usize = 32;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Recipient {
    pub address: String,
    pub role: Role,
    /// Whether it is in a proposal, which voters will check.
    pub is_proposed: bool,
}

impl Recipient {
    pub fn new(role: Role, address: &str) -> Self {
        Self { address: address.into(), role, is_proposed: false }
    }
}

/// Why a recipient would lose what it gets.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Hazard {
    Burn,
    /// A module of the chain, by its name.
    Module(&'static str),
    /// A contract of the protocol that would not credit it, by its name.
    Ours(String),
    /// A cw20 token, by its symbol.
    Token(String),
    /// It may credit nobody, or be a wallet such as a multisig.
    UnknownContract,
}

/// A recipient that would lose what it gets, or may.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Risk {
    pub recipient: Recipient,
    pub hazard: Hazard,
}

impl fmt::Display for Risk {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let address = &self.recipient.address;
        let place = match &self.hazard {
            Hazard::Burn => return write!(f, "what goes to the burn address {address} is lost"),
            Hazard::Ours(name) if name == DAO => {
                return f.write_str("the MarsDAO would need a proposal to turn these coins back into tokens");
            }
            Hazard::UnknownContract => {
                return write!(
                    f,
                    "what goes to {address} may be lost: it is a contract, and most credit nobody"
                );
            }
            Hazard::Token(symbol) => {
                return write!(
                    f,
                    "what goes to {address} is lost: it is a contract, that of the token {}",
                    quoted(symbol)
                );
            }
            Hazard::Module(name) => format!("the chain's module {name}"),
            Hazard::Ours(name) => name.clone(),
        };
        write!(f, "what goes to {place} is lost: it credits nobody")
    }
}

/// The recipients that the user accepts whatever they are.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Gifts {
    Any,
    /// By address.
    Only(Vec<String>),
}

impl Default for Gifts {
    fn default() -> Self {
        Self::Only(vec![])
    }
}

impl From<bool> for Gifts {
    fn from(gift: bool) -> Self {
        if gift { Self::Any } else { Self::default() }
    }
}

/// Judges recipients on one network.
pub struct Check<'a> {
    network: &'a Network,
    /// By address. The chain's governance is not among them, because it can spend by proposal.
    modules: BTreeMap<String, &'static str>,
    chain: Option<&'a Chain>,
    gifts: Gifts,
    refuses_unknown_contracts: bool,
}

impl<'a> Check<'a> {
    /// Knows only the network file.
    pub fn new(network: &'a Network) -> Self {
        let unspendable = modules::ALL.into_iter().filter(|name| *name != modules::GOV);
        let modules =
            unspendable.filter_map(|name| Some((modules::address(&network.bech32_prefix, name)?, name)));
        Self {
            network,
            modules: modules.collect(),
            chain: None,
            gifts: Gifts::default(),
            refuses_unknown_contracts: false,
        }
    }

    /// Also finds tokens and other contracts, if there is a node.
    #[must_use]
    pub fn on(self, chain: Option<&'a Chain>) -> Self {
        Self { chain, ..self }
    }

    #[must_use]
    pub fn accepting(self, gifts: impl Into<Gifts>) -> Self {
        Self { gifts: gifts.into(), ..self }
    }

    /// For a person, who may have pasted the wrong address. A program pays contract wallets on purpose, and voters
    /// judge a proposal.
    #[must_use]
    pub fn refusing_unknown_contracts(self) -> Self {
        Self { refuses_unknown_contracts: true, ..self }
    }

    /// Fails with [`Error::Recipient`] for the first that is not accepted.
    pub async fn require_safe(&self, recipients: &[Recipient]) -> Result<Vec<Notice>> {
        let mut notices = vec![];
        let recipients = Vec::from_iter(recipients.iter().filter(|recipient| !self.is_gift(recipient)));
        // A refusal that needs no node comes before the failed look-up of a later recipient.
        let risks = recipients.iter().map(|recipient| self.risk(recipient).map(Ok::<_, Error>));
        for (recipient, risk) in recipients.iter().zip(together(risks).await?) {
            let Some(risk) = risk? else {
                notices.extend(self.dao_account(recipient).map(|name| Notice::BelongsToDao(name.into())));
                continue;
            };
            if risk.hazard != Hazard::UnknownContract
                || (self.refuses_unknown_contracts && !recipient.is_proposed)
            {
                return Err(Error::Recipient(Box::new(risk)));
            }
        }
        Ok(notices)
    }

    /// Like [`Check::require_safe`], without the node.
    pub fn require_safe_offline(&self, recipients: &[Recipient]) -> Result<()> {
        let mut risks = recipients.iter().filter(|it| !self.is_gift(it)).filter_map(|it| self.known_risk(it));
        risks.next().map_or(Ok(()), |risk| Err(Error::Recipient(Box::new(risk))))
    }

    /// What the address and the network file show.
    pub fn known_risk(&self, recipient: &Recipient) -> Option<Risk> {
        let Recipient { address, role, .. } = recipient;
        let hazard = if is_burn_address(address) {
            Hazard::Burn
        } else if *role == Role::Remote {
            return None;
        } else if let Some(name) = self.network.name_of(address) {
            Some(Hazard::Ours(name.into())).filter(|_| !can_receive(name, *role))?
        } else if let Some(module) = self.modules.get(address) {
            Hazard::Module(module)
        } else {
            Hazard::Token(self.network.cw20_asset(address)?.symbol.clone())
        };
        Some(Risk { recipient: recipient.clone(), hazard })
    }

    /// What the node shows too.
    pub async fn risk(&self, recipient: &Recipient) -> Result<Option<Risk>> {
        let (known, address) = (self.known_risk(recipient), recipient.address.as_str());
        let is_settled =
            known.is_some() || recipient.role == Role::Remote || self.network.name_of(address).is_some();
        let Some(chain) = self.chain.filter(|_| !is_settled && self.may_be_contract(address)) else {
            return Ok(known);
        };
        match chain.contract_info(address).await {
            // Other accounts have long addresses too, such as interchain accounts.
            Err(error) if error.kind() == Kind::NotFound => return Ok(None),
            found => found?,
        };
        let hazard = match chain.smart::<TokenInfoResponse>(address, &Cw20QueryMsg::TokenInfo {}).await {
            Ok(token) => Hazard::Token(token.symbol),
            Err(error) if error.kind() == Kind::Unreachable && !error.is_unexpected_contract_response() => {
                return Err(error);
            }
            Err(_) => Hazard::UnknownContract,
        };
        Ok(Some(Risk { recipient: recipient.clone(), hazard }))
    }

    fn may_be_contract(&self, address: &str) -> bool {
        let is_long = |id: AccountId| {
            id.prefix() == self.network.bech32_prefix && id.to_bytes().len() == CONTRACT_ADDRESS_BYTES
        };
        address.parse().is_ok_and(is_long)
    }

    fn is_gift(&self, recipient: &Recipient) -> bool {
        match &self.gifts {
            Gifts::Any => true,
            Gifts::Only(addresses) => addresses.contains(&recipient.address),
        }
    }

    /// The DAO or its delegator, if a user pays it: that is no stake.
    fn dao_account(&self, recipient: &Recipient) -> Option<&str> {
        let is_paid = recipient.role == Role::Payee && !recipient.is_proposed;
        self.network.name_of(&recipient.address).filter(|name| is_paid && *name != COLLECTOR)
    }
}

/// The DAO can spend or use anything by proposal. The collector distributes transfers, and a delegator stakes them.
fn can_receive(name: &str, role: Role) -> bool {
    match role {
        Role::Payee => {
            [DAO, COLLECTOR].contains(&name) || Contract::from_key(name) == Some(Contract::Delegator)
        }
        Role::Holder => name == DAO,
        _ => false,
    }
}
