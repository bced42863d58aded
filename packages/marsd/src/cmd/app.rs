use std::net::SocketAddr;

use serde_json::json;
use tokio::net::TcpListener;

use crate::app::{self, Site};
use crate::args::app::App;
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::{Output, say};
use crate::ports;

impl App {
    pub async fn run(self, context: &Context) -> Outcome {
        let chain_id = &context.network()?.chain_id;
        let address = SocketAddr::new(self.host, self.port);
        let listener = TcpListener::bind(address).await.map_err(|error| {
            Failure::config(format!("{address}: {error}; choose another one with --port"))
        })?;
        let url = ports::url(&listener)?;
        if !app::is_built_in() {
            say(app::MISSING);
        }
        let text = format!("The web app of {chain_id}: {url}\nStop it with Ctrl-C.");
        let announcement = Output::new(json!({ "app": url, "chain_id": chain_id }), text).with_brief(&url);
        announcement.print_line(context.globals.style()).map_err(Failure::internal)?;
        let site = Site { network: context.network_path().into(), node: context.globals.node.clone() };
        app::serve(listener, site).await.map_err(Failure::internal)?;
        Ok(Output::nothing())
    }
}
