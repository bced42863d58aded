//! An HTTP client without root certificates. Loading those takes far longer than a request to a local server.

use reqwest::{Client, IntoUrl, Response};

pub fn client() -> Client {
    Client::builder().tls_built_in_root_certs(false).no_proxy().build().unwrap()
}

pub async fn get(url: impl IntoUrl) -> reqwest::Result<Response> {
    client().get(url).send().await
}
