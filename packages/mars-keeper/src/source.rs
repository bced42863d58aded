//! Price sources: a server, a file or a program, each with a time and a size limit.

use std::fmt;
use std::path::PathBuf;
use std::process::Stdio;
use std::time::{Duration, UNIX_EPOCH};

use cosmwasm_std::Decimal;
use mars_client::moment::{Moment, MomentError};
use mars_client::rpc::is_local;
use mars_client::{decimal, json, text};
use reqwest::{Client, RequestBuilder, Url};
use serde::Deserialize;
use serde_json::Value;
use tokio::io::{AsyncRead, AsyncReadExt};
use tokio::process::Command;
use tokio::time::timeout;

use crate::price_list;

const TIMEOUT: Duration = Duration::from_secs(5);
const MAX_BYTES: usize = 65_536;
/// Maximum difference between the time of a price and the clock, seconds.
const MAX_AGE: u64 = 60;

/// Paths are JSON pointers, like `/data/amount`. At `time` is a date with its zone, or a time since 1970 in seconds or
/// a smaller unit.
#[derive(Debug, Clone, Deserialize)]
#[serde(untagged, deny_unknown_fields)]
pub enum Source {
    /// An answer to GET.
    Url { url: String, path: String, time: Option<String> },
    /// A file that another program updates. Without `time`, the file's modification time is used.
    File { file: PathBuf, path: String, time: Option<String> },
    /// The price of `name` in a [list](crate::price_list) that is edited by hand. It never gets old, so it is only
    /// for test chains.
    List { list: PathBuf, name: String },
    /// A program, run without a shell, that prints a price and nothing else.
    Command { command: Vec<String> },
}

impl fmt::Display for Source {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Url { url, .. } => f.write_str(url),
            Self::File { file, .. } => write!(f, "{}", file.display()),
            Self::List { list, .. } => write!(f, "{}", list.display()),
            Self::Command { command } => f.write_str(&command.join(" ")),
        }
    }
}

/// The clients for [`Source::Url`]. They follow no redirects, so a source cannot send them to another host.
pub struct Http {
    remote: Client,
    /// Without the system's proxy, which cannot reach servers on this machine.
    local: Client,
}

impl Http {
    pub fn new() -> reqwest::Result<Self> {
        let builder = || Client::builder().timeout(TIMEOUT).redirect(reqwest::redirect::Policy::none());
        Ok(Self { remote: builder().build()?, local: builder().no_proxy().build()? })
    }

    fn get(&self, url: &str) -> RequestBuilder {
        let client = if url.parse().is_ok_and(|url| is_local(&url)) { &self.local } else { &self.remote };
        client.get(url)
    }
}

impl Source {
    /// Checks the settings.
    pub fn check(&self) -> Result<(), String> {
        match self {
            Self::Url { url, .. } => {
                let parsed: Url = url.parse().map_err(|error| format!("{error}"))?;
                match parsed.scheme() {
                    "https" => Ok(()),
                    "http" if is_local(&parsed) => Ok(()),
                    _ => Err("expected https://, or http:// to this machine".into()),
                }
            }
            Self::File { .. } | Self::List { .. } => Ok(()),
            Self::Command { command } if command.is_empty() => Err("there is no program to run".into()),
            Self::Command { .. } => Ok(()),
        }
    }

    /// Reads the price, in US dollars per whole token.
    pub async fn read(&self, http: &Http, now: u64) -> Result<Decimal, String> {
        let read = timeout(TIMEOUT, self.fetch(http)).await;
        let (price, time) = read.map_err(|_| format!("no answer within {} s", TIMEOUT.as_secs()))??;
        if let Some(time) = time.filter(|time| time.abs_diff(now) > MAX_AGE) {
            let when = if time < now { "old" } else { "in the future" };
            return Err(format!("the price is {} s {when}, the limit is {MAX_AGE}", time.abs_diff(now)));
        }
        match decimal::parse(&price).map_err(|error| error.to_string())? {
            price if price.is_zero() => Err("the price is 0".into()),
            price => Ok(price),
        }
    }

    /// Returns the price as text, and its time if it is known.
    async fn fetch(&self, http: &Http) -> Result<(String, Option<u64>), String> {
        match self {
            Self::Url { url, path, time } => {
                let answer = http.get(url).send().await.and_then(|answer| answer.error_for_status());
                let mut answer = answer.map_err(|error| error.to_string())?;
                if answer.status().is_redirection() {
                    return Err(format!("it answers {}; name the final address", answer.status()));
                }
                let mut bytes = Vec::new();
                while let Some(chunk) = answer.chunk().await.map_err(|error| error.to_string())? {
                    bytes.extend_from_slice(&chunk);
                    within_limit(bytes.len())?;
                }
                parse(&bytes, path, time.as_deref())
            }
            Self::File { file, path, time } => {
                let open = tokio::fs::File::open(file).await.map_err(|error| error.to_string())?;
                let modified = open.metadata().await.and_then(|data| data.modified());
                let modified = modified.ok().and_then(|time| time.duration_since(UNIX_EPOCH).ok());
                let (price, time) = parse(&read_limited(open).await?, path, time.as_deref())?;
                Ok((price, time.or(modified.map(|time| time.as_secs()))))
            }
            Self::List { list, name } => {
                let prices = price_list::read(list).map_err(|error| error.to_string())?;
                let price = prices.get(name).ok_or_else(|| format!("it has no price of {name}"))?;
                Ok((price.to_string(), None))
            }
            Self::Command { command } => {
                let (program, arguments) = command.split_first().ok_or("there is no program to run")?;
                let mut child = Command::new(program)
                    .args(arguments)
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
                Ok((text::decode(&printed).map_err(|error| error.to_string())?.trim().into(), None))
            }
        }
    }
}

async fn read_limited(reader: impl AsyncRead + Unpin) -> Result<Vec<u8>, String> {
    let mut bytes = Vec::new();
    let limit = u64::try_from(MAX_BYTES).unwrap_or(u64::MAX).saturating_add(1);
    reader.take(limit).read_to_end(&mut bytes).await.map_err(|error| error.to_string())?;
    within_limit(bytes.len())?;
    Ok(bytes)
}

fn within_limit(length: usize) -> Result<(), String> {
    if length > MAX_BYTES { Err(format!("more than {MAX_BYTES} bytes")) } else { Ok(()) }
}

/// Finds the price and its time in JSON.
fn parse(bytes: &[u8], path: &str, time: Option<&str>) -> Result<(String, Option<u64>), String> {
    let invalid = |error: &dyn fmt::Display| format!("not JSON: {error}");
    let text = text::decode(bytes).map_err(|error| invalid(&error))?;
    // Unlike `json::parse`, this accepts huge numbers, which other fields of an answer may have.
    let checked = json::message(&text).map_err(|error| invalid(&error))?;
    let json: Value = serde_json::from_str(checked.get()).map_err(|error| invalid(&error))?;
    let field = |path: &str| match json.pointer(path) {
        Some(Value::String(text)) => Ok(text.clone()),
        Some(Value::Number(number)) => Ok(number.to_string()),
        _ => Err(format!("there is no number at {path}")),
    };
    let seconds = |path| match field(path)?.parse() {
        Ok(Moment::At(seconds)) | Err(MomentError::Unit { seconds, .. }) => Ok(seconds),
        _ => Err(format!("there is no date or time since 1970 at {path}")),
    };
    Ok((field(path)?, time.map(seconds).transpose()?))
}

#[cfg(test)]
mod tests {
    use std::time::SystemTime;

    use super::*;

    fn command(script: &str) -> Source {
        Source::Command { command: ["sh", "-c", script].map(String::from).into() }
    }

    async fn read(source: &Source, now: u64) -> Result<String, String> {
        source.read(&Http::new().unwrap(), now).await.map(|price| price.to_string())
    }

    #[tokio::test]
    async fn programs_print_a_price() {
        assert_eq!(read(&command("echo 60000.5"), 0).await, Ok("60000.5".into()));
        for (script, why) in [
            ("echo 0", "is 0"),
            ("echo -5", "not a number"),
            ("echo 5; exit 3", "exit status: 3"),
            ("head -c 70000 /dev/zero", "more than 65536"),
        ] {
            let refused = read(&command(script), 0).await.unwrap_err();
            assert!(refused.contains(why), "{refused}");
        }
    }

    #[tokio::test]
    async fn files_expire_after_a_minute() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("prices.json");
        std::fs::write(&file, r#"{"time": 1800000000, "BTC": {"usd": "6.1e4"}, "XMS": 0.25}"#).unwrap();
        let source = |path: &str, time: Option<&str>| Source::File {
            file: file.clone(),
            path: path.into(),
            time: time.map(Into::into),
        };
        assert_eq!(read(&source("/BTC/usd", Some("/time")), 1_800_000_060).await, Ok("61000".into()));
        assert!(
            read(&source("/BTC/usd", Some("/time")), 1_800_000_061).await.unwrap_err().contains("61 s old")
        );
        let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_secs();
        assert_eq!(read(&source("/XMS", None), now).await, Ok("0.25".into()));
        assert!(read(&source("/XMS", None), now + 100).await.is_err());
        assert!(read(&source("/ETH", None), now).await.unwrap_err().contains("/ETH"));
    }

    /// Reads the price at `/usd` of a file with this content, with the time at `/time`.
    async fn read_file(content: impl AsRef<[u8]>, now: u64) -> Result<String, String> {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&file, content).unwrap();
        read(&Source::File { file: file.path().into(), path: "/usd".into(), time: Some("/time".into()) }, now)
            .await
    }

    #[tokio::test]
    async fn prices_expire_in_whatever_form_their_time_is() {
        for time in ["1800000000", "1800000000999", r#""1800000000000000""#, r#""2027-01-15T08:00:00.5Z""#] {
            let json = format!(r#"{{"usd": 2, "time": {time}}}"#);
            assert_eq!(read_file(&json, 1_800_000_060).await, Ok("2".into()), "{time}");
            assert!(read_file(&json, 1_800_000_061).await.unwrap_err().contains("61 s old"), "{time}");
            assert!(
                read_file(&json, 1_799_999_939).await.unwrap_err().contains("61 s in the future"),
                "{time}"
            );
        }
    }

    #[tokio::test]
    async fn files_are_read_as_programs_save_them() {
        let json = "\u{feff}{\"usd\": 2,\r\n\"time\": 1800000000, \"volume\": 100000000000000000000000}\r\n";
        let utf16: Vec<u8> = json.encode_utf16().flat_map(u16::to_le_bytes).collect();
        for saved in [json.as_bytes(), &utf16] {
            assert_eq!(read_file(saved, 1_800_000_000).await, Ok("2".into()));
        }
        let twice = read_file(r#"{"usd": 2, "usd": 3, "time": 1800000000}"#, 1_800_000_000).await;
        assert!(twice.unwrap_err().contains("appears twice"));
    }

    #[test]
    fn only_encrypted_or_local_servers_are_allowed() {
        let url = |url: &str| Source::Url { url: url.into(), path: "/a".into(), time: None }.check();
        for good in ["https://prices.example.org/btc", "http://127.0.0.1:8080/btc", "http://[::1]/btc"] {
            assert_eq!(url(good), Ok(()), "{good}");
        }
        for bad in ["http://prices.example.org/btc", "ftp://127.0.0.1/btc", "file:///etc/passwd", "btc"] {
            assert!(url(bad).is_err(), "{bad}");
        }
    }
}
