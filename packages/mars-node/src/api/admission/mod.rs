//! Which web pages may call the servers.

mod check;
mod origin;

use std::io;
use std::net::SocketAddr;

use tokio::net::TcpListener;

pub(crate) use self::check::Check;
pub use self::check::Origins;
pub use self::origin::{InvalidOrigin, Origin};

/// The socket of a server, and the web pages that the server answers.
#[derive(Debug)]
pub struct Listener {
    pub(crate) socket: TcpListener,
    pub(crate) check: Check,
}

impl Listener {
    pub fn new(socket: TcpListener, origins: Origins) -> Self {
        let is_exposed = socket.local_addr().is_ok_and(|address| !address.ip().is_loopback());
        Self { socket, check: Check { origins, listens_on_loopback: !is_exposed, admits_links: false } }
    }

    /// # Errors
    /// The socket has no address.
    pub fn local_addr(&self) -> io::Result<SocketAddr> {
        self.socket.local_addr()
    }
}

impl From<TcpListener> for Listener {
    fn from(socket: TcpListener) -> Self {
        Self::new(socket, Origins::Local)
    }
}
