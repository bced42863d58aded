//! Opens the ports of a local chain.

use std::net::SocketAddr;

use tokio::net::TcpListener;

use super::start::Ports;
use crate::failure::Failure;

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

    pub async fn listen(&self, port: u16) -> Result<TcpListener, Failure> {
        let address = self.address(port)?;
        TcpListener::bind(address)
            .await
            .map_err(|error| Failure::config(format!("{address}: {error}; --port-offset moves all ports")))
    }
}

pub fn url(listener: &TcpListener) -> Result<String, Failure> {
    Ok(format!("http://{}", listener.local_addr().map_err(Failure::internal)?))
}
