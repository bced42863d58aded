//! The demo: the practice chain after a week of use.

mod console;
mod market;
mod stage;
mod week;

use mars_client::Error;
use mars_client::network::Network;
use mars_node::Node;

use self::stage::Stage;

pub use self::console::{Console, Printed};
pub use self::market::Prices;

/// The demo's default home in `~/.marsd`, and the setting that marks its network file.
pub const NAME: &str = "demo";

/// The folder in the demo's home with the lists of its airdrops, and their path in the web app.
pub const AIRDROPS: &str = "airdrops";

/// The number of past states that the demo keeps, since the web app draws its charts from them. It is a day of blocks.
pub const STATES: u64 = 172_800;

/// In seconds.
pub const WEEK: u64 = 7 * 86_400;

pub fn is_demo(network: &Network) -> bool {
    network.mars.other.get(NAME).is_some_and(|value| value == true)
}

/// Sends the week's transactions to a new deployment on a chain whose time is a week before `end`.
pub async fn play(
    node: &Node,
    console: impl Console,
    prices: Prices,
    end: u64,
    progress: &dyn Fn(&str),
) -> Result<(), Error> {
    Stage::new(console, node, prices, end).play(progress).await
}

/// Signs a new invoice of the demo's shop, and returns its link to the web app at `app`.
pub async fn invoice(mut console: impl Console, app: &str) -> Result<String, Error> {
    let id = format!("demo-{}", console.mars().now().await?);
    week::invoice(&mut console, &id, ("12.50", "Coffee and cake"), &format!("{app}/")).await
}
