use mars_client::chain::Chain;
use serde_json::{Value, json};

use super::fields::number;
use super::preset::Preset;
use super::*;
use crate::node::clock;

fn reader(source: &Value) -> Result<Reader, String> {
    let source: Source = serde_json::from_value(source.clone()).map_err(|error| error.to_string())?;
    source.reader("BTC", &Endpoints::new())
}

fn command(script: &str) -> Value {
    json!({"command": ["sh", "-c", script]})
}

async fn read(source: &Value, now: u64) -> Result<String, String> {
    let network = serde_json::from_value(json!({"chain_id": "c", "bech32_prefix": "mars"})).unwrap();
    let clients =
        Clients::new(mars_client::Mars::new(Chain::new("http://127.0.0.1:1").unwrap(), network)).unwrap();
    Ok(reader(source)?.read(&clients, now).await?.price.to_string())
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
    let source = |path: &str, time: Option<&str>| json!({"file": file, "path": path, "time": time});
    assert_eq!(read(&source("/BTC/usd", Some("/time")), 1_800_000_060).await, Ok("61000".into()));
    assert!(read(&source("/BTC/usd", Some("/time")), 1_800_000_061).await.unwrap_err().contains("61 s old"));
    let now = clock();
    assert_eq!(read(&source("/XMS", None), now).await, Ok("0.25".into()));
    assert!(read(&source("/XMS", None), now + 100).await.is_err());
    assert!(read(&source("/ETH", None), now).await.unwrap_err().contains("/ETH"));
}

/// Reads the price at `/usd` of a file with this content, with the time at `/time`.
async fn read_file(content: impl AsRef<[u8]>, now: u64) -> Result<String, String> {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, content).unwrap();
    read(&json!({"file": file.path(), "path": "/usd", "time": "/time"}), now).await
}

#[tokio::test]
async fn prices_expire_in_whatever_form_their_time_is() {
    for time in [
        "1800000000",
        "1800000000.123",
        "1.8e12",
        "1800000000999",
        r#""1800000000000000""#,
        r#""2027-01-15T08:00:00.5Z""#,
    ] {
        let json = format!(r#"{{"usd": 2, "time": {time}}}"#);
        assert_eq!(read_file(&json, 1_800_000_060).await, Ok("2".into()), "{time}");
        assert!(read_file(&json, 1_800_000_061).await.unwrap_err().contains("61 s old"), "{time}");
        assert!(read_file(&json, 1_799_999_939).await.unwrap_err().contains("61 s in the future"), "{time}");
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
    let url = |url: &str| reader(&json!({"url": url, "path": "/a"})).map(drop);
    for good in ["https://prices.example.org/btc", "http://127.0.0.1:8080/btc", "http://[::1]/btc"] {
        assert_eq!(url(good), Ok(()), "{good}");
    }
    for bad in ["http://prices.example.org/btc", "ftp://127.0.0.1/btc", "file:///etc/passwd", "btc"] {
        assert!(url(bad).is_err(), "{bad}");
    }
}

#[test]
fn numbers_are_scaled_and_cut_to_18_decimals() {
    for (text, exponent, expected) in [
        ("6000000000000", -8, "60000"),
        ("1.2345678901234568e-5", 0, "0.000012345678901234"),
        ("6.0E+4", 2, "6000000"),
        ("60000000000000000000000", -18, "60000"),
        ("1e-400", 0, "0"),
    ] {
        assert_eq!(number(text, exponent).unwrap().to_string(), expected, "{text}");
    }
    for wrong in ["", "-1", "1,5", "1.2.3", "NaN", "1e21", "1e32767", "1e", "0.0000000000000000001x"] {
        assert_eq!(number(wrong, 1), None, "{wrong}");
    }
}

#[test]
fn an_error_with_status_200_is_no_price() {
    for (preset, body, why) in [
        (Preset::Kraken, r#"{"error": ["EGeneral:Too many requests"]}"#, "Too many requests"),
        (Preset::Kraken, r#"{"error": [], "result": {"A": {"c": ["1"]}, "B": {"c": ["2"]}}}"#, "no price"),
        (Preset::Okx, r#"{"code": "51001", "msg": "No such\nmarket", "data": []}"#, r"No such\nmarket"),
        (Preset::Pyth, r#"{"parsed": [{"price": {"price": "6000000000000"}}]}"#, "no exponent"),
    ] {
        let refused = preset.fields().read(body.as_bytes()).unwrap_err();
        assert!(refused.contains(why), "{refused}");
    }
}

#[test]
fn any_number_of_assets_stays_within_the_free_quota() {
    for count in 1..=5 {
        let mut readers: Vec<Reader> = (0..count).map(|_| reader(&json!("coingecko")).unwrap()).collect();
        let mut timed = reader(&json!({"preset": "coingecko", "interval": "1m"})).unwrap();
        share_quota(readers.iter_mut().chain([&mut timed]));
        let monthly: u64 = readers.iter().map(|reader| 31 * 86_400 / reader.interval.as_secs()).sum();
        assert!((8_000..=10_000).contains(&monthly), "{monthly}");
        assert!(readers.iter().all(|reader| reader.max_age > reader.interval.as_secs()));
        assert_eq!(timed.interval.as_secs(), 60);
    }
}

#[test]
fn mistakes_are_named() {
    for (source, named) in [
        (json!("krakn"), "expected one of `coinbase`, `kraken`"),
        (json!("pyth"), "set market"),
        (json!({"url": "http://127.0.0.1:1"}), "path is missing"),
        (json!({"url": "http://127.0.0.1:1", "preset": "okx"}), "exactly one"),
        (json!({"preset": "kraken", "market": "XBTEUR"}), "set quote"),
        (json!({"preset": "binance", "market": "BTCFDUSD"}), "set quote"),
        (json!({"preset": "okx", "market": "BTC-PYUSD"}), "set quote"),
        (json!({"preset": "kraken", "intervall": "1m"}), "unknown field `intervall`"),
        (json!({"preset": "kraken", "interval": "1h"}), "1s to 300s"),
        (json!({"command": ["p"], "exponent": -8}), "exponent does not apply"),
    ] {
        let refused = reader(&source).unwrap_err();
        assert!(refused.contains(named), "{refused}");
    }
}

#[tokio::test]
async fn names_and_errors_have_no_secrets() {
    for source in [
        json!({"url": "http://me:secret@127.0.0.1:1/secret?key=secret", "path": "/a"}),
        json!({"url": "http://127.0.0.1:1", "path": "/a", "headers": {"key": "secret\n"}}),
        json!({"url": "http://127.0.0.1:1/${secret}", "path": "/a"}),
        command("echo secret"),
    ] {
        let shown = reader(&source).unwrap().name + &read(&source, 0).await.unwrap_err();
        assert!(!shown.contains("secret"), "{shown}");
    }
}
