//! Checks the node's servers as a browser would use them.

use std::time::Duration;

use mars_format::figures::span;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::time::timeout;

pub const TIMEOUT: Duration = Duration::from_secs(5);

/// Status line and CORS header of an HTTP response.
pub struct Response {
    status: String,
    allowed_origin: Option<String>,
}

impl Response {
    pub fn ok(self, address: &str) -> Result<String, String> {
        match self.status.contains(" 200 ") {
            true => Ok(format!("{address} answers")),
            false => Err(format!("{address} answers {}", self.status)),
        }
    }
}

/// Checks whether web pages of any origin can read responses of this server.
pub async fn cors(address: &str, path: &str) -> Result<String, String> {
    if is_tls(address) {
        return Ok(not_probed(address));
    }
    match http(address, path).await?.allowed_origin {
        Some(origin) => Ok(format!("open to {origin}")),
        None => Err(format!("{address} sends no Access-Control-Allow-Origin: no web page can use it")),
    }
}

/// Servers with TLS are not probed, because they are not on this machine.
pub fn is_tls(address: &str) -> bool {
    address.starts_with("https://")
}

pub fn not_probed(address: &str) -> String {
    format!("{address} was not probed because it uses TLS")
}

/// Sends a GET request with an `Origin` header, as a browser does.
pub async fn http(address: &str, path: &str) -> Result<Response, String> {
    let host = host(address)?;
    let exchange = async {
        let mut stream = connect(address).await?;
        let request = format!(
            "GET {path} HTTP/1.1\r\nHost: {host}\r\nOrigin: http://localhost:5173\r\nConnection: close\r\n\r\n"
        );
        let lost = |e: std::io::Error| format!("{address}: {e}");
        stream.write_all(request.as_bytes()).await.map_err(lost)?;
        let mut response = Vec::new();
        stream.read_to_end(&mut response).await.map_err(lost)?;
        Ok::<_, String>(String::from_utf8_lossy(&response).into_owned())
    };
    let text: String = match timeout(TIMEOUT, exchange).await {
        Ok(text) => text?,
        Err(_) => return Err(format!("{address} did not respond within {}", span(TIMEOUT.as_secs()))),
    };
    let mut lines = text.lines();
    let status = lines.next().unwrap_or_default().to_string();
    let header = lines.take_while(|line| !line.is_empty()).find_map(|line| {
        let (name, value) = line.split_once(':')?;
        name.eq_ignore_ascii_case("access-control-allow-origin").then(|| value.trim().to_string())
    });
    Ok(Response { status, allowed_origin: header })
}

pub async fn connect(address: &str) -> Result<TcpStream, String> {
    let host = host(address)?;
    match timeout(TIMEOUT, TcpStream::connect(host)).await {
        Ok(stream) => stream.map_err(|e| format!("{address}: {e}")),
        Err(_) => Err(format!("{address} did not respond within {}", span(TIMEOUT.as_secs()))),
    }
}

/// `HOST:PORT` of an address.
pub fn host(address: &str) -> Result<&str, String> {
    let bare = ["http://", "tcp://"].iter().find_map(|scheme| address.strip_prefix(scheme));
    let host = bare.unwrap_or(address).split('/').next().unwrap_or_default();
    if host.contains(':') { Ok(host) } else { Err(format!("{address} has no port")) }
}
