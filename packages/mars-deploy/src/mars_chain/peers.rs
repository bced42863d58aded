//! The seeds and sentries of a chain file. They are published, so none may lead to a validator.

use std::collections::BTreeSet;
use std::fmt;
use std::net::{IpAddr, SocketAddr};
use std::num::NonZeroU16;

use serde::{Deserialize, Serialize};

use super::file::{ChainFile, NetworkType};

const ID_DIGITS: usize = 40;

/// Read from CometBFT's `ID@HOST:PORT`, and written in the form of the chain registry.
#[derive(Deserialize, Serialize)]
#[serde(try_from = "String")]
pub struct Peer {
    id: String,
    address: String,
}

impl TryFrom<String> for Peer {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        let (id, address) =
            text.split_once('@').ok_or_else(|| format!("{text:?} is not a peer like ID@HOST:26656"))?;
        if id.len() != ID_DIGITS || !id.chars().all(|c| matches!(c, '0'..='9' | 'a'..='f')) {
            return Err(format!("the node id {id:?} must have {ID_DIGITS} lowercase hex digits"));
        }
        let (host, _) = address
            .rsplit_once(':')
            .filter(|(_, port)| port.parse::<NonZeroU16>().is_ok_and(|parsed| parsed.to_string() == *port))
            .ok_or_else(|| format!("{address:?} must end with a port from 1 to 65535"))?;
        let is_label =
            |label: &str| !label.is_empty() && label.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
        if !host.split('.').all(is_label) && address.parse::<SocketAddr>().is_err() {
            return Err(format!("{host:?} is neither a host name nor an IP address"));
        }
        Ok(Self { id: id.into(), address: address.into() })
    }
}

impl fmt::Display for Peer {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}@{}", self.id, self.address)
    }
}

impl Peer {
    fn ip(&self) -> Option<IpAddr> {
        self.address.parse::<SocketAddr>().ok().map(|address| address.ip().to_canonical())
    }

    fn is_local(&self) -> bool {
        self.address.starts_with("localhost:")
            || self.ip().is_some_and(|ip| ip.is_loopback() || ip.is_unspecified())
    }

    fn is_private(&self) -> bool {
        self.is_local()
            || self.ip().is_some_and(|ip| match ip {
                IpAddr::V4(ip) => ip.is_private() || ip.is_link_local(),
                IpAddr::V6(ip) => ip.is_unique_local() || ip.is_unicast_link_local(),
            })
    }
}

/// A list for CometBFT's settings.
pub fn join<'a>(peers: impl Iterator<Item = &'a Peer>) -> String {
    Vec::from_iter(peers.map(Peer::to_string)).join(",")
}

pub fn check(file: &ChainFile) -> Result<(), String> {
    let mut seen = BTreeSet::new();
    for peer in file.peers() {
        if !seen.insert(&peer.id) {
            return Err(format!("the node {} is listed twice in seeds and sentries", peer.id));
        }
        if peer.is_private() && file.network_type != NetworkType::Devnet {
            return Err(format!("the peer {} has a private address; only a devnet accepts it", peer.address));
        }
    }
    Ok(())
}

/// A gentx's memo names the node that signed it, and becomes part of the genesis.
pub fn check_memo(file: &ChainFile, memo: &str) -> Result<(), String> {
    let Some((id, address)) = memo.split_once('@').filter(|(id, _)| id.len() == ID_DIGITS) else {
        return Ok(());
    };
    let node = Peer { id: id.into(), address: address.into() };
    if file.peers().any(|peer| peer.id == node.id) {
        return Err(format!("its node {id} is a validator, so it cannot be among the seeds or sentries"));
    }
    if !file.sentries.is_empty() && !node.is_local() {
        return Err(format!("its memo would publish the address {address}; sign it with --ip 127.0.0.1"));
    }
    Ok(())
}
