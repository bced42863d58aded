use std::net::{IpAddr, SocketAddr};

use clap::Args;
use mars_devnet::app::{self, Site};
use mars_node::admission::{Listener, Origins};
use serde_json::json;
use tokio::net::TcpListener;

use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::local::ports;
use crate::output::{Output, say};

/// Serves the web app until Ctrl-C, for the network in the network file. The app connects to the node
/// directly, so the node must be reachable from the browser.
#[derive(Debug, Args)]
pub struct App {
    /// Address to listen on
    #[arg(long, value_name = "ADDR", default_value = "127.0.0.1")]
    pub host: IpAddr,
    /// Port to listen on; 0 picks a free port
    #[arg(long, value_name = "PORT", default_value_t = 8_180)]
    pub port: u16,
}

impl App {
    pub async fn run(self, context: &Context) -> Outcome {
        let chain_id = &context.network_file()?.chain_id;
        let address = SocketAddr::new(self.host, self.port);
        let socket = TcpListener::bind(address).await.map_err(|error| {
            Failure::config(format!("{address}: {error}; choose another one with --port"))
        })?;
        // It serves only public files, often behind a proxy that passes on a public host name.
        let listener = Listener::new(socket, Origins::All);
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
