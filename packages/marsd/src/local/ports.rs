//! Opens the ports of a local chain.

use std::net::SocketAddr;
use std::str::FromStr;

use mars_node::admission::{InvalidOrigin, Listener, Origin, Origins};
use tokio::net::TcpListener;

use super::start::Ports;
use crate::failure::Failure;

/// A value of `--allow-origin`.
#[derive(Debug, Clone)]
pub enum AllowedOrigin {
    Any,
    One(Origin),
}

impl FromStr for AllowedOrigin {
    type Err = InvalidOrigin;

    fn from_str(text: &str) -> Result<Self, InvalidOrigin> {
        if text == "*" { Ok(Self::Any) } else { text.parse().map(Self::One) }
    }
}

impl Ports {
    /// The port if it is given. Otherwise the default, or 0 if the RPC port is 0: that is how people run several
    /// chains on one machine.
    pub fn or_default(&self, port: Option<u16>, default: u16) -> u16 {
        port.unwrap_or(if self.rpc_port == 0 { 0 } else { default })
    }

    /// The address for a port, with the offset added.
    pub fn address(&self, port: u16) -> Result<SocketAddr, Failure> {
        let offset = if port == 0 { 0 } else { self.port_offset };
        let port = port
            .checked_add(offset)
            .ok_or_else(|| Failure::usage(format!("--port-offset {offset} results in a port above 65535")))?;
        Ok(SocketAddr::new(self.host, port))
    }

    fn origins(&self) -> Origins {
        let listed = self.allow_origin.iter().map(|allowed| match allowed {
            AllowedOrigin::Any => None,
            AllowedOrigin::One(origin) => Some(origin.clone()),
        });
        match listed.collect::<Option<Vec<Origin>>>() {
            None => Origins::All,
            Some(listed) if listed.is_empty() => Origins::Local,
            Some(listed) => Origins::LocalAnd(listed),
        }
    }

    pub async fn listen(&self, port: u16) -> Result<Listener, Failure> {
        let address = self.address(port)?;
        TcpListener::bind(address)
            .await
            .map(|socket| Listener::new(socket, self.origins()))
            .map_err(|error| Failure::config(format!("{address}: {error}; --port-offset moves all ports")))
    }
}

pub fn url(listener: &Listener) -> Result<String, Failure> {
    Ok(format!("http://{}", listener.local_addr().map_err(Failure::internal)?))
}
