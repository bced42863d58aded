//! The steps that the demo's week is made of: transactions, rounds of the market, and proposals.

use std::path::Path;
use std::time::Duration;

use mars_client::Error;
use mars_client::io::atomic_file;
use mars_inspect::governance::latest::latest_of;
use mars_node::Node;

use super::WEEK;
use super::console::Console;
use super::market::{Prices, ROUNDS, Round};

const HOUR: u64 = 3_600;
/// The last round takes less, and must not end in the future.
const HEAD_START: u64 = 90;

pub type Done = Result<(), Error>;

pub struct Stage<'a, C> {
    pub console: C,
    pub node: &'a Node,
    /// At the end of the week.
    pub last_prices: Prices,
    /// In seconds since 1970.
    pub end: u64,
    /// The rounds that are still to come.
    rounds: &'static [Round],
}

impl<'a, C: Console> Stage<'a, C> {
    pub fn new(console: C, node: &'a Node, last_prices: Prices, end: u64) -> Self {
        Self { console, node, last_prices, end, rounds: ROUNDS }
    }

    /// Plays the rounds up to that hour.
    pub async fn until(&mut self, hour: u64) -> Done {
        while let [round, later @ ..] = self.rounds
            && round.hour <= hour
        {
            let prices = self.last_prices.at(*round);
            self.rounds = later;
            let time = self.end - WEEK - HEAD_START + round.hour * HOUR;
            let now = self.node.reader().time().0 / 1_000_000_000;
            self.wait(time.saturating_sub(now)).await?;
            self.feed(&prices).await?;
            self.send("keeper", ["treasury poke"]).await?;
            self.follow(&prices).await?;
            let (sold, bought) = if round.usdm < 0 { ("USDM", "USDC") } else { ("USDC", "USDM") };
            let amount = round.usdm.abs() * 1_000;
            self.send("trader", [&format!("swap sell {amount}{sold} {bought} --miner trader")]).await?;
        }
        Ok(())
    }

    pub async fn feed(&mut self, prices: &Prices) -> Done {
        self.send("feeder1", [&format!("oracle feed {} --from feeder2 --from feeder3", prices.reports())])
            .await
    }

    /// Trades the volatile pools to these prices.
    async fn follow(&mut self, prices: &Prices) -> Done {
        for (pool, symbols) in [(1, ["XMS", "USDC"]), (3, ["XMS", "USDM"]), (4, ["BTC", "USDC"])] {
            let mars = self.console.mars();
            let pool = mars.swap().pool(pool).await?;
            let trade = prices.arbitrage(&pool, symbols)?;
            self.send("trader", [&format!("swap sell {trade} --miner trader")]).await?;
        }
        Ok(())
    }

    pub async fn pass(&mut self, proposal: &str) -> Done {
        self.queue("deployer", proposal).await?;
        self.send("deployer", ["gov execute mine"]).await
    }

    /// Takes a proposal to the end of its timelock.
    pub async fn queue(&mut self, proposer: &str, proposal: &str) -> Done {
        let id = self.propose(proposer, proposal).await?;
        for voter in ["deployer", "staker"] {
            self.send(voter, [&format!("gov vote {id} yes")]).await?;
        }
        // The voting period and the longest timelock of deploy/local.toml.
        self.wait(12).await?;
        self.send(proposer, ["gov queue mine"]).await?;
        self.wait(7).await
    }

    /// Returns the proposal's id.
    pub async fn propose(&mut self, proposer: &str, proposal: &str) -> Result<u64, Error> {
        let file = self.write("proposal.toml", proposal)?;
        self.tx(proposer, "gov propose", &[&file]).await?;
        let mars = self.console.mars();
        Ok(latest_of(mars, &self.console.address(proposer)?).await?.proposal)
    }

    pub async fn send<const N: usize>(&mut self, from: &str, commands: [&str; N]) -> Done {
        for command in commands {
            self.tx(from, command, &[]).await?;
        }
        Ok(())
    }

    pub async fn tx(&mut self, from: &str, command: &str, arguments: &[&str]) -> Done {
        self.console.run(&format!("tx {command} --from {from}"), arguments).await.map(drop)
    }

    async fn wait(&self, seconds: u64) -> Done {
        self.node.increase_time(Duration::from_secs(seconds)).await.map_err(Error::internal)?;
        self.node.mine(1, None).await.map(drop).map_err(Error::internal)
    }

    /// Writes a file to the home, and returns its path.
    pub fn write(&self, name: &str, text: &str) -> Result<String, Error> {
        let path = self.console.file(name);
        atomic_file::write(&path, text)?;
        Ok(text_of(&path))
    }
}

pub fn text_of(path: &Path) -> String {
    path.to_string_lossy().into_owned()
}
