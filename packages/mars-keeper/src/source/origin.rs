//! Fetches a price, with a time and a size limit.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::UNIX_EPOCH;

use cosmwasm_std::Decimal;
use mars_client::Mars;
use mars_client::io::text;
use mars_client::network::amount::find_asset;
use reqwest::Url;
use tokio::io::{AsyncRead, AsyncReadExt};

use super::fields::{Fields, number};
use crate::tick::asset_of;
use crate::web::{Backoff, Request, Web, WebError, in_time};
use crate::{environment, pool, price_list};

const MAX_BYTES: usize = 65_536;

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
                Self::Url(request, fields) => fields.read(&clients.get(request).await?),
                Self::File(file, fields) => read_file(file, fields).await,
                Self::List(list, name) => {
                    let prices = price_list::read(list).map_err(|error| error.to_string())?;
                    Ok((*prices.get(name).ok_or_else(|| format!("it has no price of {name}"))?, None))
                }
                Self::Command(program, arguments) => Ok((run(program, arguments).await?, None)),
                Self::Pool(name) => Ok((clients.pool_average(name).await?, None)),
            }
        };
        in_time(fetch).await.map_err(|error| error.to_string())?
    }
}

/// The clients for the chain and for servers.
pub struct Clients {
    mars: Mars,
    web: Web,
    /// By service.
    backoffs: RefCell<BTreeMap<String, Backoff>>,
}

impl Clients {
    pub fn new(mars: Mars) -> reqwest::Result<Self> {
        Ok(Self { mars, web: Web::new()?, backoffs: RefCell::default() })
    }

    async fn pool_average(&self, name: &str) -> Result<Decimal, String> {
        let asset = asset_of(find_asset(name, self.mars.file_assets()).map_err(|error| error.to_string())?);
        let averages = pool::averages(&self.mars, &asset).await.map_err(|error| error.to_string())?;
        Ok(averages.ok_or_else(|| format!("the oracle has no pool that prices {name}"))?.half_hour)
    }

    async fn get(&self, request: &Request) -> Result<Vec<u8>, String> {
        self.require_rested(&request.service)?;
        let response = self.web.send(request, None, MAX_BYTES).await;
        if let Err(WebError::Throttled(backoff)) = response {
            self.backoffs.borrow_mut().insert(request.service.clone(), backoff);
            self.require_rested(&request.service)?;
        }
        response.map_err(|error| error.to_string())
    }

    fn require_rested(&self, service: &str) -> Result<(), String> {
        if let Some(backoff) = self.backoffs.borrow().get(service)
            && let Some(wait) = backoff.remaining()
        {
            return Err(format!("HTTP status {}; retrying in {} s", backoff.status, wait.as_secs()));
        }
        Ok(())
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
