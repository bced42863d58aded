//! A websocket: calls, which are handled one after another, and subscriptions. A client that does not read
//! its messages loses its subscriptions and then its connection, so nothing waits for it.

use std::collections::BTreeMap;
use std::future::Future;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use axum::extract::ws::{CloseFrame, Message, WebSocket, close_code};
use mars_codec::gotext;
use mars_exec::app::TxResult;
use serde::Serialize;
use serde_json::value::RawValue;
use tokio::sync::broadcast::error::RecvError;
use tokio::time::{Instant, MissedTickBehavior};

use super::RpcServer;
use super::envelope::{Code, Id, Request, Response, raw};
use super::methods::{self, Answer, Failure, MAX_QUERY_BYTES, MISSING_ARGUMENTS, SUBSCRIPTIONS, tx_hash};
use super::params::Params;
use super::shape::{self, Empty};
use crate::api::http::connections::Permit;
use crate::api::offload::offload;
use crate::chain::block::Block;
use crate::chain::index::{self, Fact, Query};

/// Timeout for writing a message.
const WRITE_WAIT: Duration = Duration::from_secs(10);
/// Timeout for receiving data from a client, which is sent a ping before that.
const READ_WAIT: Duration = Duration::from_secs(30);
const PING_PERIOD: Duration = Duration::from_secs(27);

struct Subscription {
    id: Id,
    text: String,
    query: Query,
}

/// The subscriptions of a connection. It counts towards the limit of subscribers while it has any.
struct Subscriptions<'a> {
    server: &'a RpcServer,
    items: Vec<Subscription>,
}

/// Adds a subscriber, unless the limit is reached.
fn add_subscriber(count: &AtomicUsize, max: usize) -> bool {
    count.fetch_update(Ordering::SeqCst, Ordering::SeqCst, |count| (count < max).then_some(count + 1)).is_ok()
}

impl Subscriptions<'_> {
    fn add(&mut self, id: Id, text: String) -> Result<(), String> {
        let options = &self.server.options;
        let clients = options.subscription_clients;
        if self.items.is_empty() && self.server.subscribers.load(Ordering::SeqCst) >= clients {
            return Err(format!("max_subscription_clients {clients} reached"));
        }
        let max = options.subscriptions_per_client;
        if self.items.len() >= max {
            return Err(format!("max_subscriptions_per_client {max} reached"));
        }
        if text.len() > MAX_QUERY_BYTES {
            return Err("maximum query length exceeded".to_owned());
        }
        let query = Query::parse(&text).map_err(|error| error.to_string())?;
        if self.items.iter().any(|item| item.query == query) {
            return Err("already subscribed".to_owned());
        }
        if self.items.is_empty() && !add_subscriber(&self.server.subscribers, clients) {
            return Err(format!("max_subscription_clients {clients} reached"));
        }
        self.items.push(Subscription { id, text, query });
        Ok(())
    }

    /// Removes the subscriptions for which `matches` returns true. There must be at least one.
    fn remove(&mut self, matches: impl Fn(&Subscription) -> bool) -> Result<(), String> {
        let before = self.items.len();
        self.items.retain(|item| !matches(item));
        if self.items.len() == before {
            return Err("subscription not found".to_owned());
        }
        if self.items.is_empty() {
            self.server.subscribers.fetch_sub(1, Ordering::SeqCst);
        }
        Ok(())
    }

    fn change(&mut self, request: &Request, params: &Params) -> Answer {
        let query = || params.string("query").map_err(|text| Failure::Params(params.kind(), text));
        match request.method.as_str() {
            "subscribe" => self.add(request.id.clone(), query()?)?,
            "unsubscribe" => {
                let query = Query::parse(&query()?).map_err(|error| error.to_string())?;
                self.remove(|item| item.query == query)?;
            }
            _ => self.remove(|_| true)?,
        }
        Ok(raw(&Empty {})?)
    }
}

impl Drop for Subscriptions<'_> {
    fn drop(&mut self) {
        // It is fine if there are none.
        let _ = self.remove(|_| true);
    }
}

/// The response to a failed call on a websocket.
fn response(failure: Failure, id: Id) -> Response {
    match failure {
        Failure::NoParams => {
            Response::error(Some(Id::URI), Code::Internal, format!("WSJSONRPC: {MISSING_ARGUMENTS}"))
        }
        Failure::Params(kind, text) => Response::error(
            Some(id),
            Code::Internal,
            format!("error converting {kind} params to arguments: {text}"),
        ),
        other => other.response(id),
    }
}

type Call<'a> = Pin<Box<dyn Future<Output = Response> + Send + 'a>>;

enum Step<'a> {
    Reply(Response),
    Call(Call<'a>),
    Nothing,
}

fn step<'a>(server: &'a Arc<RpcServer>, subscriptions: &mut Subscriptions<'_>, text: &str) -> Step<'a> {
    // Only the first value in the message counts.
    let first = match gotext::first(text) {
        Ok(Some(value)) => value,
        Ok(None) => return Step::Reply(Response::parse_error("EOF")),
        Err(error) => return Step::Reply(Response::parse_error(&error)),
    };
    let request = match Request::parse(first) {
        Ok(Some(request)) => request,
        Ok(None) => return Step::Nothing,
        Err(error) => return Step::Reply(Response::parse_error(&error)),
    };
    let id = request.id.clone();
    if SUBSCRIPTIONS.iter().any(|(name, _)| *name == request.method) {
        let answer = methods::arguments(&request, &SUBSCRIPTIONS)
            .and_then(|params| subscriptions.change(&request, &params));
        return Step::Reply(match answer {
            Ok(result) => Response::result(id, result),
            Err(failure) => response(failure, id),
        });
    }
    Step::Call(Box::pin(async move {
        match methods::dispatch(server, &request).await {
            Ok(result) => Response::result(id, result),
            Err(failure) => response(failure, id),
        }
    }))
}

/// The response of a websocket without subscriptions to `text`.
#[cfg(any(test, feature = "fuzz"))]
pub async fn respond(server: &Arc<RpcServer>, text: &str) -> Option<Vec<u8>> {
    let mut subscriptions = Subscriptions { server, items: Vec::new() };
    match step(server, &mut subscriptions, text) {
        Step::Reply(reply) => Some(reply.bytes()),
        Step::Call(call) => Some(call.await.bytes()),
        Step::Nothing => None,
    }
}

/// Serves a websocket until either side closes it. The permit counts its connection towards the limit.
pub async fn serve(server: Arc<RpcServer>, mut socket: WebSocket, _permit: Permit) {
    let mut subscriptions = Subscriptions { server: &server, items: Vec::new() };
    let mut blocks = server.node.subscribe();
    let mut ping = tokio::time::interval_at(Instant::now() + PING_PERIOD, PING_PERIOD);
    ping.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let mut last_received = Instant::now();
    let mut call: Option<Call<'_>> = None;
    loop {
        let mut out = Vec::new();
        tokio::select! {
            () = server.stop.cancelled() => {
                let reason = "subscription was canceled (reason: CometBFT exited)";
                out.extend(subscriptions.items.iter().map(|item| cancel(item, reason)));
                let _ = send(&mut socket, out).await;
                let _ = tokio::time::timeout(WRITE_WAIT, socket.send(Message::Close(None))).await;
                return;
            }
            reply = finish(&mut call) => {
                call = None;
                out.push(reply.bytes());
            }
            // Calls are handled one after another, so the next one is read when the current one has finished.
            message = socket.recv(), if call.is_none() => {
                last_received = Instant::now();
                let text = match message {
                    Some(Ok(Message::Text(text))) => text.as_str().to_owned(),
                    Some(Ok(Message::Binary(bytes))) => String::from_utf8_lossy(&bytes).into_owned(),
                    Some(Ok(Message::Ping(_) | Message::Pong(_))) => continue,
                    // Receiving once more sends the closing handshake.
                    Some(Ok(Message::Close(_))) => {
                        let _ = tokio::time::timeout(WRITE_WAIT, socket.recv()).await;
                        return;
                    }
                    Some(Err(error)) => {
                        let _ = tokio::time::timeout(WRITE_WAIT, socket.send(close_message(&error))).await;
                        return;
                    }
                    None => return,
                };
                match offload(text.len(), async { step(&server, &mut subscriptions, &text) }).await {
                    Step::Reply(reply) => out.push(reply.bytes()),
                    Step::Call(next) => call = Some(Box::pin(offload(text.len(), next))),
                    Step::Nothing => {}
                }
            }
            block = blocks.recv() => match block {
                Ok(block) => out = push(&server, &subscriptions.items, &block),
                Err(RecvError::Lagged(_)) => {
                    let reason = "subscription was canceled (reason: client is not pulling messages fast enough)";
                    out.extend(subscriptions.items.iter().map(|item| cancel(item, reason)));
                    // It is fine if there were none.
                    let _ = subscriptions.remove(|_| true);
                }
                Err(RecvError::Closed) => return,
            },
            _ = ping.tick() => {
                if tokio::time::timeout(WRITE_WAIT, socket.send(Message::Ping(Vec::new().into()))).await.is_err() {
                    return;
                }
            }
            () = tokio::time::sleep_until(last_received + READ_WAIT), if call.is_none() => return,
        }
        if !send(&mut socket, out).await {
            return;
        }
    }
}

/// The closing message after a protocol error of the client.
fn close_message(error: &axum::Error) -> Message {
    let too_large = error.to_string().contains("too long");
    let code = if too_large { close_code::SIZE } else { close_code::PROTOCOL };
    Message::Close(Some(CloseFrame { code, reason: "".into() }))
}

/// Waits for the response of the current call, or forever if there is none.
async fn finish(call: &mut Option<Call<'_>>) -> Response {
    match call {
        Some(call) => call.await,
        None => std::future::pending().await,
    }
}

async fn send(socket: &mut WebSocket, messages: Vec<Vec<u8>>) -> bool {
    for message in messages {
        let Ok(text) = String::from_utf8(message) else { return false };
        let written = tokio::time::timeout(WRITE_WAIT, socket.send(Message::Text(text.into()))).await;
        if !matches!(written, Ok(Ok(()))) {
            return false;
        }
    }
    true
}

fn cancel(subscription: &Subscription, reason: &str) -> Vec<u8> {
    Response::error(Some(subscription.id.clone()), Code::Server, reason).bytes()
}

/// The events of a block for subscribers.
enum BlockEvent<'a> {
    Block,
    Header,
    Events,
    Tx { index: u32, bytes: &'a [u8], hash: String, result: &'a TxResult },
}

impl BlockEvent<'_> {
    fn name(&self) -> &'static str {
        match self {
            Self::Block => "NewBlock",
            Self::Header => "NewBlockHeader",
            Self::Events => "NewBlockEvents",
            Self::Tx { .. } => "Tx",
        }
    }

    fn tag(&self) -> &'static str {
        match self {
            Self::Block => "tendermint/event/NewBlock",
            Self::Header => "tendermint/event/NewBlockHeader",
            Self::Events => "tendermint/event/NewBlockEvents",
            Self::Tx { .. } => "tendermint/event/Tx",
        }
    }

    fn value(&self, server: &RpcServer, block: &Block) -> Result<Box<RawValue>, String> {
        #[derive(Serialize)]
        struct Header {
            header: shape::Header,
        }
        match self {
            Self::Block => raw(&shape::NewBlock::new(block, server.node.reader().max_block_gas())),
            Self::Header => raw(&Header { header: (&block.header).into() }),
            Self::Events => raw(&shape::NewBlockEvents::from(block)),
            Self::Tx { index, bytes, result, .. } => raw(&shape::TxEvent::new(block, *index, bytes, result)),
        }
    }
}

/// The attributes that queries of subscriptions can match.
fn facts<'a>(event: &'a BlockEvent<'a>, block: &'a Block, height: &'a str) -> Vec<Fact<'a>> {
    let events = match event {
        BlockEvent::Header => &[][..],
        BlockEvent::Block | BlockEvent::Events => &block.events,
        BlockEvent::Tx { result, .. } => &result.events,
    };
    let mut facts: Vec<Fact<'a>> =
        index::facts(events).filter(|fact| !fact.kind.is_empty() && !fact.name.is_empty()).collect();
    facts.push(Fact { kind: "tm", name: "event", value: event.name() });
    if let BlockEvent::Tx { hash, .. } = event {
        facts.push(Fact { kind: "tx", name: "hash", value: hash });
        facts.push(Fact { kind: "tx", name: "height", value: height });
    }
    facts
}

/// The messages about `block` for `subscriptions`.
fn push(server: &RpcServer, subscriptions: &[Subscription], block: &Block) -> Vec<Vec<u8>> {
    let mut messages = Vec::new();
    if subscriptions.is_empty() {
        return messages;
    }
    let height = block.height().to_string();
    let txs = (0..).zip(&block.txs).zip(&block.results).map(|((index, bytes), result)| BlockEvent::Tx {
        index,
        bytes,
        hash: tx_hash(bytes),
        result,
    });
    for event in [BlockEvent::Block, BlockEvent::Header, BlockEvent::Events].into_iter().chain(txs) {
        let facts = facts(&event, block, &height);
        let mut value = None;
        for item in subscriptions.iter().filter(|item| item.query.matches(&facts)) {
            if value.is_none() {
                value = event.value(server, block).ok();
            }
            let Some(value) = &value else { continue };
            let mut events: BTreeMap<String, Vec<&str>> = BTreeMap::new();
            for Fact { kind, name, value } in &facts {
                events.entry(format!("{kind}.{name}")).or_default().push(value);
            }
            let data = shape::PushedData { r#type: event.tag(), value };
            let pushed = shape::Pushed { query: &item.text, data, events };
            messages
                .extend(raw(&pushed).ok().map(|pushed| Response::result(item.id.clone(), pushed).bytes()));
        }
    }
    messages
}
