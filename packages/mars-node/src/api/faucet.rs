//! A faucet compatible with `@cosmjs/faucet`: it has the same paths, request bodies, errors and error texts.
//! It pays with ordinary transactions from its own account.
//!
//! In addition, it accepts bodies of type `text/plain`, because that is the default of `fetch`, and so of
//! `@cosmjs/faucet-client` 0.34.

use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;
use std::time::{Duration, Instant};

use axum::extract::{Request, State};
use axum::http::{HeaderMap, Method, StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::routing::any as any_method;
use axum::{Json, Router};
use k256::ecdsa::signature::Signer;
use k256::ecdsa::{Signature, SigningKey};
use mars_codec::address;
use mars_codec::coin::Coin;
use mars_codec::error::{Result as ChainResult, sdk};
use mars_codec::proto::cosmos::bank::v1beta1::MsgSend;
use mars_codec::proto::cosmos::crypto::secp256k1;
use mars_codec::proto::cosmos::tx::v1beta1::{
    AuthInfo, Fee, ModeInfo, SignDoc, SignerInfo, TxRaw, mode_info,
};
use mars_codec::proto::{TxBody, any};
use mars_codec::tx::PubKey;
use mars_exec::{auth, bank};
use prost::Message;
use serde_json::{Value, json};
use tokio::sync::{Mutex, mpsc, oneshot};
use tokio_util::sync::CancellationToken;
use tower_http::cors::{AllowHeaders, AllowOrigin, CorsLayer};

use crate::api::admission::Listener;
use crate::api::http::body::{self, BodyError};
use crate::api::http::connections::{self, Limits, Protocol};
use crate::chain::Reader;
use crate::node::Node;

/// The default credit in base units, as in CosmJS.
pub const CREDIT: u64 = 10_000_000;
/// Gas limit of a payment. A payment that creates an account uses about 100,000.
const GAS: u64 = 200_000;
/// Maximum size of a request body in bytes.
const BODY_BYTES: usize = 64 * 1024;
/// Timeout for reading a request.
const READ_TIMEOUT: Duration = Duration::from_secs(10);
const LIMITS: Limits = Limits { protocol: Protocol::Http1, connections: 100, read_timeout: READ_TIMEOUT };
/// Maximum number of addresses whose cooldown is stored. If there are more, those whose cooldown has ended
/// are removed.
const MAX_COOLDOWNS: usize = 10_000;

/// The settings of a faucet.
#[derive(Debug, Clone)]
pub struct Options {
    /// The key of the account that pays.
    pub key: SigningKey,
    /// The credit for each denomination. `None` for [`CREDIT`] of every denomination that the account has.
    pub credits: Option<Vec<Coin>>,
    /// The minimum time between two credits to the same address.
    pub cooldown: Duration,
    /// How long to wait for the block of a payment.
    pub inclusion: Duration,
    /// The node's RPC address, which the status includes.
    pub node_url: String,
    pub supplier: Option<Supplier>,
}

/// Gives the faucet's account more of a coin whenever it has too little for a credit.
#[derive(Debug, Clone)]
pub struct Supplier {
    pub denom: String,
    pub orders: mpsc::Sender<Order>,
}

/// The supplier answers once the coins are in a block, or with the reason why they are not.
pub type Order = oneshot::Sender<Result<(), String>>;

impl Options {
    /// A faucet that pays from the account of `key`, for the node with its RPC at `node_url`, with the
    /// cooldown of CosmJS.
    pub fn new(key: SigningKey, node_url: impl Into<String>) -> Self {
        Self {
            key,
            credits: None,
            cooldown: Duration::from_secs(20),
            inclusion: Duration::from_secs(10),
            node_url: node_url.into(),
            supplier: None,
        }
    }
}

/// Why a credit was rejected. The texts are those of `@cosmjs/faucet`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FaucetError {
    NotPost,
    NotJson,
    TooLarge,
    Unreadable,
    NotAnObject,
    Ticker,
    NotAString(&'static str),
    Empty(&'static str),
    NotAnAddress,
    /// The cooldown of the address has not ended.
    TooSoon(Duration),
    /// The faucet does not have this coin, or not enough of it. Contains the available denominations.
    NotAvailable(Vec<String>),
    /// The payment failed. The reason is in the log.
    Failed,
}

impl FaucetError {
    fn status(&self) -> StatusCode {
        match self {
            // CosmJS responds with 405 instead of 429 during the cooldown.
            Self::NotPost | Self::TooSoon(_) => StatusCode::METHOD_NOT_ALLOWED,
            Self::NotJson => StatusCode::UNSUPPORTED_MEDIA_TYPE,
            Self::TooLarge => StatusCode::PAYLOAD_TOO_LARGE,
            Self::Unreadable
            | Self::NotAnObject
            | Self::Ticker
            | Self::NotAString(_)
            | Self::Empty(_)
            | Self::NotAnAddress => StatusCode::BAD_REQUEST,
            Self::NotAvailable(_) => StatusCode::UNPROCESSABLE_ENTITY,
            Self::Failed => StatusCode::INTERNAL_SERVER_ERROR,
        }
    }
}

impl std::fmt::Display for FaucetError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::NotPost => f.write_str("This endpoint requires a POST request"),
            Self::NotJson => f.write_str("Content-type application/json expected"),
            Self::TooLarge => write!(f, "The request body must not exceed {BODY_BYTES} bytes."),
            Self::Unreadable => f.write_str("Request body must be JSON."),
            Self::NotAnObject => f.write_str("Request body must be a dictionary."),
            Self::Ticker => {
                f.write_str("The 'ticker' field was removed in CosmJS 0.23. Please use 'denom' instead.")
            }
            Self::NotAString(name) => write!(f, "Property '{name}' must be a string."),
            Self::Empty(name) => write!(f, "Property '{name}' must not be empty."),
            Self::NotAnAddress => f.write_str("Address is not in the expected format for this chain."),
            Self::TooSoon(cooldown) => write!(
                f,
                "Too many request for the same address. Blocked to prevent draining. Please wait {} seconds and \
                 try it again!",
                cooldown.as_secs_f64()
            ),
            Self::NotAvailable(denoms) => {
                write!(f, "Token is not available. Available tokens are: {}", denoms.join(","))
            }
            Self::Failed => f.write_str("Sending tokens failed"),
        }
    }
}

impl IntoResponse for FaucetError {
    fn into_response(self) -> Response {
        (self.status(), self.to_string()).into_response()
    }
}

struct Faucet {
    node: Node,
    options: Options,
    account: Vec<u8>,
    /// The time of the last credit to each address.
    credited: Mutex<HashMap<Vec<u8>, Instant>>,
    /// Held from reading the account's sequence until the transaction is in the mempool.
    sequence_lock: Mutex<()>,
    /// Held from reading the balance of the supplied coin until its payment is in a block.
    stock_lock: Mutex<()>,
}

/// Serves the faucet of `node` on `listener` until `stop`, then finishes the current requests.
pub fn serve(
    listener: Listener,
    node: Node,
    options: Options,
    stop: CancellationToken,
) -> impl Future<Output = ()> {
    async move {
        let faucet = Faucet {
            account: account(&options.key),
            node,
            options,
            credited: Mutex::default(),
            sequence_lock: Mutex::default(),
            stock_lock: Mutex::default(),
        };
        let cors = CorsLayer::new()
            .allow_origin(AllowOrigin::mirror_request())
            .allow_methods([Method::GET, Method::HEAD, Method::POST])
            .allow_headers(AllowHeaders::mirror_request());
        let router = Router::new()
            .route("/", any_method(welcome))
            .route("/healthz", any_method(welcome))
            .route("/status", any_method(status))
            .route("/credit", any_method(credit))
            .layer(cors)
            .with_state(Arc::new(faucet));
        connections::serve(listener, router, LIMITS, stop).await;
    }
}

/// The address of `key`.
pub fn account(key: &SigningKey) -> Vec<u8> {
    PubKey::Secp256k1(public(key)).address()
}

fn public(key: &SigningKey) -> Vec<u8> {
    key.verifying_key().to_encoded_point(true).as_bytes().to_vec()
}

async fn welcome() -> &'static str {
    "Welcome to the faucet!\n\nGET /status for the available coins. POST {\"address\", \"denom\"} to /credit \
     to receive some.\n"
}

async fn status(State(faucet): State<Arc<Faucet>>) -> Response {
    match faucet.status() {
        Ok(status) => Json(status).into_response(),
        Err(error) => {
            tracing::warn!(%error, "the faucet cannot read its account");
            StatusCode::INTERNAL_SERVER_ERROR.into_response()
        }
    }
}

async fn credit(State(faucet): State<Arc<Faucet>>, request: Request) -> Result<&'static str, FaucetError> {
    let (head, body) = request.into_parts();
    if head.method != Method::POST {
        return Err(FaucetError::NotPost);
    }
    if !is_json(&head.headers) {
        return Err(FaucetError::NotJson);
    }
    let bytes = body::read(body, BODY_BYTES).await.map_err(|error| match error {
        BodyError::TooLarge => FaucetError::TooLarge,
        BodyError::TimedOut | BodyError::Other(_) => FaucetError::Unreadable,
    })?;
    let body: Value = serde_json::from_slice(&bytes).map_err(|_| FaucetError::Unreadable)?;
    let Value::Object(body) = body else { return Err(FaucetError::NotAnObject) };
    if body.contains_key("ticker") {
        return Err(FaucetError::Ticker);
    }
    let text = |name| match body.get(name).and_then(Value::as_str) {
        None => Err(FaucetError::NotAString(name)),
        Some("") => Err(FaucetError::Empty(name)),
        Some(text) => Ok(text),
    };
    faucet.credit(text("address")?, text("denom")?).await?;
    Ok("ok")
}

fn covers(balances: &[Coin], credit: &Coin) -> bool {
    balances.iter().any(|coin| coin.denom == credit.denom && coin.amount >= credit.amount)
}

fn is_json(headers: &HeaderMap) -> bool {
    let kind = headers.get(header::CONTENT_TYPE).and_then(|kind| kind.to_str().ok()).unwrap_or_default();
    let kind = kind.split(';').next().unwrap_or_default().trim();
    ["application/json", "text/plain"].iter().any(|known| kind.eq_ignore_ascii_case(known))
}

impl Faucet {
    fn reader(&self) -> &Reader {
        self.node.reader()
    }

    fn balances(&self) -> ChainResult<Vec<Coin>> {
        bank::balances(&self.reader().context(), &self.account)
    }

    /// The credit for each denomination.
    fn credits(&self, balances: &[Coin]) -> Vec<Coin> {
        match &self.options.credits {
            Some(credits) => credits.clone(),
            None => {
                let supplied = self.options.supplier.iter().map(|supplier| &supplier.denom);
                let denoms: BTreeSet<_> = balances.iter().map(|coin| &coin.denom).chain(supplied).collect();
                denoms.into_iter().map(|denom| Coin::new(denom, CREDIT)).collect()
            }
        }
    }

    fn supplier_of(&self, credit: &Coin) -> Option<&Supplier> {
        self.options.supplier.as_ref().filter(|supplier| supplier.denom == credit.denom)
    }

    /// The credits that the balance or the supplier covers.
    fn available(&self, balances: &[Coin]) -> Vec<Coin> {
        let is_available = |credit: &Coin| covers(balances, credit) || self.supplier_of(credit).is_some();
        self.credits(balances).into_iter().filter(is_available).collect()
    }

    fn status(&self) -> ChainResult<Value> {
        let balances = self.balances()?;
        let denoms = |coins: Vec<Coin>| coins.into_iter().map(|coin| coin.denom).collect::<Vec<_>>();
        let balance: Vec<Value> = balances
            .iter()
            .map(|coin| json!({ "denom": coin.denom, "amount": coin.amount.to_string() }))
            .collect();
        let genesis = self.reader().genesis();
        Ok(json!({
            "status": "ok",
            "nodeUrl": self.options.node_url,
            "chainId": genesis.chain_id,
            "chainTokens": denoms(self.credits(&balances)),
            "availableTokens": denoms(self.available(&balances)),
            "holder": { "address": address::encode(&genesis.prefix, &self.account), "balance": balance },
            "distributors": [],
        }))
    }

    async fn credit(&self, to: &str, denom: &str) -> Result<(), FaucetError> {
        let receiver =
            address::decode(&self.reader().genesis().prefix, to).map_err(|_| FaucetError::NotAnAddress)?;
        let failed = |reason: String| {
            tracing::warn!(to, denom, reason, "the faucet could not pay");
            FaucetError::Failed
        };
        let mut credited = self.credited.lock().await;
        let cooldown = self.options.cooldown;
        if credited.get(&receiver).is_some_and(|last| last.elapsed() < cooldown) {
            return Err(FaucetError::TooSoon(cooldown));
        }
        let balances = self.balances().map_err(|error| failed(error.to_string()))?;
        let available = self.available(&balances);
        let Some(amount) = available.iter().find(|credit| credit.denom == denom) else {
            return Err(FaucetError::NotAvailable(available.into_iter().map(|coin| coin.denom).collect()));
        };
        // Stored before the payment, so that concurrent requests are rejected.
        if credited.len() >= MAX_COOLDOWNS {
            credited.retain(|_, last| last.elapsed() < cooldown);
        }
        credited.insert(receiver, Instant::now());
        drop(credited);
        match self.supplier_of(amount) {
            Some(supplier) => self.restock_and_pay(supplier, to, amount).await,
            None => self.pay(to, amount).await,
        }
        .map_err(failed)?;
        tracing::info!(to, %amount, "the faucet paid");
        Ok(())
    }

    async fn restock_and_pay(&self, supplier: &Supplier, to: &str, amount: &Coin) -> Result<(), String> {
        let _stock = self.stock_lock.lock().await;
        if !covers(&self.balances().map_err(|error| error.to_string())?, amount) {
            // The supplier signs with the faucet's key.
            let _locked = self.sequence_lock.lock().await;
            let (order, answer) = oneshot::channel();
            supplier.orders.send(order).await.map_err(|error| error.to_string())?;
            answer.await.map_err(|error| error.to_string())??;
        }
        self.pay(to, amount).await
    }

    /// Pays `amount`, and waits until the payment is in a block.
    async fn pay(&self, to: &str, amount: &Coin) -> Result<(), String> {
        let mut blocks = self.node.subscribe();
        let sent = {
            let _locked = self.sequence_lock.lock().await;
            let tx = self.sign(to, amount).map_err(|error| error.to_string())?;
            self.node.broadcast(tx).await.map_err(|error| error.to_string())?
        };
        if !sent.check.is_ok() {
            return Err(sent.check.log);
        }
        let inclusion = async {
            loop {
                if let Some(included) = self.reader().tx(&sent.hash) {
                    return Ok(included);
                }
                // The transaction is also found if the subscription missed its block.
                if let Err(tokio::sync::broadcast::error::RecvError::Closed) = blocks.recv().await {
                    return Err("the node has stopped".to_owned());
                }
            }
        };
        let waited = tokio::time::timeout(self.options.inclusion, inclusion).await;
        let included = waited.map_err(|_| "timed out waiting for its block".to_owned())??;
        match included.result() {
            Some(result) if result.is_ok() => Ok(()),
            result => Err(result.map(|result| result.log.clone()).unwrap_or_default()),
        }
    }

    /// Signs a payment, with the sequence after the account's pending transactions.
    fn sign(&self, to: &str, amount: &Coin) -> ChainResult<Vec<u8>> {
        let genesis = self.reader().genesis();
        let account = self.reader().checked_account(&self.account)?;
        let account = account.ok_or_else(|| sdk::UNKNOWN_ADDRESS.wrap("the faucet has no account"))?;
        let msg = MsgSend {
            from_address: address::encode(&genesis.prefix, &self.account),
            to_address: to.to_owned(),
            amount: vec![amount.to_proto()],
        };
        let body_bytes = TxBody { messages: vec![any(&msg)], ..TxBody::default() }.encode_to_vec();
        let prices = self.reader().gas_prices();
        let fee = prices.first().map(|price| auth::fee_at(price, GAS)).transpose()?;
        let amount = fee.filter(|fee| !fee.amount.is_zero()).map(|fee| fee.to_proto()).into_iter().collect();
        let signer = SignerInfo {
            public_key: Some(any(&secp256k1::PubKey { key: public(&self.options.key) })),
            mode_info: Some(ModeInfo { sum: Some(mode_info::Sum::Single(mode_info::Single { mode: 1 })) }),
            sequence: account.sequence(),
        };
        #[allow(deprecated)]
        let auth_info = AuthInfo {
            signer_infos: vec![signer],
            fee: Some(Fee { amount, gas_limit: GAS, ..Fee::default() }),
            tip: None,
        };
        let auth_info_bytes = auth_info.encode_to_vec();
        let document = SignDoc {
            body_bytes: body_bytes.clone(),
            auth_info_bytes: auth_info_bytes.clone(),
            chain_id: genesis.chain_id.clone(),
            account_number: account.number(),
        };
        let signature: Signature = self.options.key.sign(&document.encode_to_vec());
        let signatures = vec![signature.to_bytes().to_vec()];
        Ok(TxRaw { body_bytes, auth_info_bytes, signatures }.encode_to_vec())
    }
}
