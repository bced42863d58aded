//! Which web pages the ports of a local chain answer.

use std::fs;
use std::io::{Read, Write};
use std::net::TcpStream;

use super::up;
use crate::bench::Home;
use crate::start::Running;

const FOREIGN_PAGE: &str = "Host: localhost\r\nOrigin: https://news.example";
const FOREIGN_HOST: &str = "Host: news.example";
const FOREIGN_LINK: &str = "Host: localhost\r\nSec-Fetch-Site: cross-site";

/// The reason, if the server of that name refuses a request with these headers.
fn refusal(chain: &Running, server: &str, method: &str, headers: &str) -> Option<String> {
    let address = chain.output[server].as_str().unwrap().split('/').nth(2).unwrap();
    let mut stream = TcpStream::connect(address).unwrap();
    write!(stream, "{method} / HTTP/1.1\r\n{headers}\r\nConnection: close\r\n\r\n").unwrap();
    let mut response = String::new();
    stream.read_to_string(&mut response).unwrap();
    let (head, body) = response.split_once("\r\n\r\n").unwrap();
    head.starts_with("HTTP/1.1 403").then(|| body.to_owned())
}

#[test]
fn every_port_refuses_foreign_pages_and_names_the_flag() {
    let home = Home::empty();
    let chain = up(&home, &[]);
    // A marsd without the web app has no address for it.
    let app = chain.output["app"].is_string().then_some("app");
    for server in ["rpc", "rest", "faucet", "metrics"].into_iter().chain(app) {
        for method in ["GET", "POST", "OPTIONS"] {
            let page = refusal(&chain, server, method, FOREIGN_PAGE).unwrap();
            assert!(page.contains("--allow-origin https://news.example"), "{server}: {page}");
        }
        let host = refusal(&chain, server, "GET", FOREIGN_HOST).unwrap();
        assert!(host.contains("the host \"news.example\"") && host.contains("--allow-origin"), "{host}");
        match refusal(&chain, server, "GET", FOREIGN_LINK) {
            Some(link) => assert!(server != "app" && link.contains("of other sites"), "{server}: {link}"),
            None => assert_eq!(server, "app"),
        }
        assert_eq!(refusal(&chain, server, "GET", "Host: localhost\r\nOrigin: http://localhost:5173"), None);
    }
    chain.stop();
    let log = fs::read_to_string(home.folder.path().join("chain.log")).unwrap();
    assert!(log.contains("--allow-origin https://news.example"), "{log}");
}

#[test]
fn flags_admit_more() {
    for (flags, admitted) in [
        (&["--allow-origin", "https://other.example"][..], [false, true, false]),
        (
            &["--allow-origin", "https://other.example", "--allow-origin", "https://news.example/"],
            [true, true, false],
        ),
        (&["--allow-origin", "*"], [true; 3]),
        (&["--public"], [true; 3]),
    ] {
        let home = Home::empty();
        let chain = Running::with(&home, &[&["--memory"], flags].concat());
        let admits = |headers| refusal(&chain, "rpc", "GET", headers).is_none();
        assert_eq!([FOREIGN_PAGE, FOREIGN_HOST, FOREIGN_LINK].map(admits), admitted, "{flags:?}");
        chain.stop();
    }
}
