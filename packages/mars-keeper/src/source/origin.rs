//! Fetches a price, with a time and a size limit.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::{Duration, UNIX_EPOCH};

use cosmwasm_std::Decimal;
use mars_client::amount::find_asset;
use mars_client::chain::Chain;
use mars_client::network::Network;
use mars_client::rpc::is_local;
use mars_client::{http, text};
use reqwest::{Client, StatusCode, Url};
use serde_json::Value;
use tokio::io::{AsyncRead, AsyncReadExt};
use tokio::time::{Instant, timeout};

use super::fields::{Fields, number};
use crate::jobs::asset_of;
use crate::{environment, pool, price_list};

const TIMEOUT: Duration = Duration::from_secs(5);
const MAX_BYTES: usize = 65_536;
/// The backoff after a 429 without `Retry-After`, and the maximum backoff with one.
const DEFAULT_REST: Duration = Duration::from_secs(30);
const MAX_REST: Duration = Duration::from_secs(3_600);

#[derive(Debug)]
pub enum Origin {
    Url(Request, Fields),
    /// A file that another program updates. Without a time in it, its modification time counts.
    File(PathBuf, Fields),
    /// An entry of a [list](crate::price_list) that is edited by hand. It never gets old, so it is for test chains.
    List(PathBuf, String),
    /// A program with its arguments, run without a shell. It prints a price and nothing else.
    Command(String, Vec<String>),
    /// The half-hour average of the pool that the oracle uses for the asset with this name.
    Pool(String),
}

/// An HTTP request. Its address and headers can name variables of the environment.
#[derive(Debug)]
pub struct Request {
    pub url: String,
    pub headers: BTreeMap<String, String>,
    /// Requests to the same service share its `Retry-After`.
    pub service: String,
}

impl Origin {
    /// Identifies the underlying source, however the settings spell it.
    pub fn identity(&self) -> (String, Vec<String>) {
        let real = |file: &Path| file.canonicalize().unwrap_or_else(|_| file.into()).display().to_string();
        match self {
            Self::Url(Request { url, .. }, fields) => {
                let url = url.split('#').next().unwrap_or_default();
                (Url::parse(url).map_or_else(|_| url.into(), String::from), vec![fields.price.clone()])
            }
            Self::File(file, fields) => (real(file), vec![fields.price.clone()]),
            Self::List(list, name) => (real(list), vec![name.clone()]),
            Self::Command(program, arguments) => (program.clone(), arguments.clone()),
            Self::Pool(name) => (String::new(), vec![name.clone()]),
        }
    }

    /// Returns the price, and its time if that is known.
    pub async fn fetch(&self, clients: &Clients) -> Result<(Decimal, Option<u64>), String> {
        let fetch = async {
            match self {
                Self::Url(request, fields) => fields.read(&clients.send(request, None, MAX_BYTES).await?),
                Self::File(file, fields) => read_file(file, fields).await,
                Self::List(list, name) => {
                    let prices = price_list::read(list).map_err(|error| error.to_string())?;
                    Ok((*prices.get(name).ok_or_else(|| format!("it has no price of {name}"))?, None))
                }
                Self::Command(program, arguments) => Ok((run(program, arguments).await?, None)),
                Self::Pool(name) => Ok((clients.pool_average(name).await?, None)),
            }
        };
        in_time(fetch).await
    }
}

async fn in_time<T>(fetch: impl Future<Output = Result<T, String>>) -> Result<T, String> {
    timeout(TIMEOUT, fetch).await.map_err(|_| format!("no response within {} s", TIMEOUT.as_secs()))?
}

/// The clients for the chain and for servers. The latter follow no redirects, so a source cannot send them and their
/// keys to another host.
pub struct Clients {
    chain: Chain,
    network: Network,
    remote: Client,
    /// Without the system's proxy, which cannot reach servers on this machine.
    local: Client,
    /// The end of each service's backoff, and the HTTP status that caused it.
    resting: RefCell<BTreeMap<String, (Instant, StatusCode)>>,
}

impl Clients {
    pub fn new(chain: Chain, network: Network) -> reqwest::Result<Self> {
        let builder =
            || Client::builder().user_agent(http::USER_AGENT).redirect(reqwest::redirect::Policy::none());
        Ok(Self {
            chain,
            network,
            remote: builder().build()?,
            local: builder().no_proxy().build()?,
            resting: RefCell::default(),
        })
    }

    async fn pool_average(&self, name: &str) -> Result<Decimal, String> {
        let asset = asset_of(find_asset(name, &self.network.assets).map_err(|error| error.to_string())?);
        let averages =
            pool::averages(&self.chain, &self.network, &asset).await.map_err(|error| error.to_string())?;
        Ok(averages.ok_or_else(|| format!("the oracle has no pool that prices {name}"))?.half_hour)
    }

    /// Posts JSON, with the time limit and backoff of a price source.
    pub async fn post(&self, request: &Request, body: &Value, max_bytes: usize) -> Result<Vec<u8>, String> {
        in_time(self.send(request, Some(body), max_bytes)).await
    }

    async fn send(
        &self,
        request: &Request,
        body: Option<&Value>,
        max_bytes: usize,
    ) -> Result<Vec<u8>, String> {
        let Request { url, headers, service } = request;
        self.require_rested(service)?;
        let url = secure_url(&environment::expand(url)?)?;
        let client = if is_local(&url) { &self.local } else { &self.remote };
        let mut request = match body {
            Some(body) => client.post(url).json(body),
            None => client.get(url),
        };
        for (name, value) in headers {
            request = request.header(name, environment::expand(value)?);
        }
        let response = request.send().await.map_err(http::cause)?;
        let status = response.status();
        if status.is_success() {
            return http::body(response, max_bytes).await;
        }
        let default = (status == StatusCode::TOO_MANY_REQUESTS).then_some(DEFAULT_REST);
        if let Some(rest) = http::retry_after(response.headers()).or(default) {
            self.resting.borrow_mut().insert(service.clone(), (Instant::now() + rest.min(MAX_REST), status));
            self.require_rested(service)?;
        }
        let advice = if status.is_redirection() { "; name the final address" } else { "" };
        Err(format!("HTTP status {status}{advice}"))
    }

    fn require_rested(&self, service: &str) -> Result<(), String> {
        let now = Instant::now();
        match self.resting.borrow().get(service) {
            Some((until, status)) if *until > now => {
                Err(format!("HTTP status {status}; retrying in {} s", (*until - now).as_secs()))
            }
            _ => Ok(()),
        }
    }
}

/// Parses a URL, and rejects it if responses could be altered in transit.
pub fn secure_url(url: &str) -> Result<Url, String> {
    let url = Url::parse(url).map_err(|error| format!("the address is not valid: {error}"))?;
    match url.scheme() {
        "https" => Ok(url),
        "http" if is_local(&url) => Ok(url),
        _ => Err("expected https://, or http:// to this machine".into()),
    }
}

async fn read_file(file: &Path, fields: &Fields) -> Result<(Decimal, Option<u64>), String> {
    let open = tokio::fs::File::open(file).await.map_err(|error| error.to_string())?;
    let modified = open.metadata().await.and_then(|data| data.modified());
    let modified = modified.ok().and_then(|time| time.duration_since(UNIX_EPOCH).ok());
    let (price, time) = fields.read(&read_limited(open).await?)?;
    Ok((price, time.or(modified.map(|time| time.as_secs()))))
}

async fn run(program: &str, arguments: &[String]) -> Result<Decimal, String> {
    let mut child = environment::command(program, arguments)
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .kill_on_drop(true)
        .spawn()
        .map_err(|error| error.to_string())?;
    let printed = read_limited(child.stdout.take().ok_or("it has no output")?).await?;
    let status = child.wait().await.map_err(|error| error.to_string())?;
    if !status.success() {
        return Err(format!("it ended with {status}"));
    }
    let price = number(&text::decode(&printed).map_err(|error| error.to_string())?, 0);
    price.ok_or_else(|| "its output is not a number like 0.25".into())
}

async fn read_limited(reader: impl AsyncRead + Unpin) -> Result<Vec<u8>, String> {
    let mut bytes = Vec::new();
    let limit = u64::try_from(MAX_BYTES).unwrap_or(u64::MAX).saturating_add(1);
    reader.take(limit).read_to_end(&mut bytes).await.map_err(|error| error.to_string())?;
    if bytes.len() > MAX_BYTES { Err(format!("more than {MAX_BYTES} bytes")) } else { Ok(bytes) }
}
