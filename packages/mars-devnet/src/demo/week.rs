//! What the test accounts do in the demo's week.
//!
//! The accounts that the web app offers to visitors get USDM and a stake, and leave the open vote and the airdrop to
//! them. `voter` does nothing, because the manual's examples need all of its XMS.

use std::fs;

use mars_client::Error;
use mars_format::figures::day;
use mars_types::fixed_income::{self, DatesResponse};

use super::AIRDROPS;
use super::console::Console;
use super::market::{FIRST, LAST};
use super::stage::{Done, Stage, text_of};

/// It is also the shop's till.
const SHOPKEEPER: &str = "staker";

const REWARDS: &str = include_str!("../../assets/demo/rewards.toml");
const LONG_VOTES: &str = include_str!("../../assets/demo/long-votes.toml");
const SHORT_VOTES: &str = include_str!("../../assets/demo/short-votes.toml");
const BASE_RATE: &str = include_str!("../../assets/demo/base-rate.toml");

impl<C: Console> Stage<'_, C> {
    pub async fn play(mut self, progress: &dyn Fn(&str)) -> Done {
        progress("day 1: pools, farms, stakes and the first proposal");
        self.open().await?;
        self.until(12).await?;
        self.join_the_launch().await?;

        progress("day 2: the collection goes on sale");
        self.until(36).await?;
        self.finish_the_sale().await?;
        self.issue_the_collection().await?;

        progress("day 3: loans");
        self.until(48).await?;
        self.open_loan_markets().await?;

        progress("day 4: the launch ends, and a shop opens");
        self.until(74).await?;
        self.finish_the_launch().await?;
        self.until(84).await?;
        self.tx(SHOPKEEPER, &format!("payments open --till {SHOPKEEPER}"), &["Demo Cafe"]).await?;
        self.buy("trader", ("4.20", "A flat white")).await?;

        progress("day 5: an airdrop, and a long vote");
        self.until(96).await?;
        self.open_the_airdrop().await?;
        self.until(108).await?;
        self.open_a_long_vote().await?;

        progress("day 6: a buyback");
        self.until(120).await?;
        self.buy_back().await?;
        let xms = self.last_prices.worth(10_000, "XMS");
        self.send("minter", [&format!("swap sell {xms} USDC --miner minter")]).await?;
        self.buy("keeper", ("18.00", "Lunch")).await?;
        self.until(132).await?;
        self.send("trader", ["treasury exit 40000USDM", "treasury redeem 2000USDM"]).await?;

        progress("day 7: harvests, and more trades");
        self.until(152).await?;
        self.send("minter", ["incentives harvest", "staking claim"]).await?;
        self.buy("minter", ("7.50", "A sandwich")).await?;
        self.until(166).await?;
        self.buy_back().await?;
        // A new maturity may have come up.
        self.open_loan_markets().await?;
        self.until(LAST.hour).await
    }

    async fn open(&mut self) -> Done {
        self.feed(&self.last_prices.at(FIRST)).await?;
        self.send("deployer", ["incentives deposit 1", "incentives deposit 2"]).await?;
        self.send("trader", ["treasury mint 180000USDC"]).await?;
        self.send("staker", ["treasury mint 50000USDC"]).await?;
        self.send(
            "minter",
            ["treasury mint 25000USDC", "swap provide 2 5000USDM,5000USDC", "incentives deposit 2"],
        )
        .await?;
        // Enough for any proposal.
        self.send("deployer", ["staking stake 100000000XMS"]).await?;
        for account in ["keeper", "guardian", "feeder1"] {
            self.send("deployer", [&format!("token send {account} 3000000XMS")]).await?;
        }
        for account in ["minter", "trader", "staker", "keeper", "guardian", "feeder1"] {
            self.send(account, ["staking stake 3000000XMS"]).await?;
        }
        for account in ["keeper", "guardian"] {
            self.send(account, ["treasury mint 5000USDC"]).await?;
        }
        self.pass(REWARDS).await
    }

    async fn join_the_launch(&mut self) -> Done {
        self.send("minter", ["genesis deposit 20000USDC", "sale buy 5000USDC"]).await?;
        self.send("trader", ["genesis deposit 150000USDC", "sale buy 40000USDC"]).await?;
        self.send("staker", ["genesis deposit 280000USDC", "sale buy 75000USDC"]).await
    }

    async fn finish_the_sale(&mut self) -> Done {
        self.send("keeper", ["sale finish"]).await?;
        self.send("minter", ["sale claim"]).await
    }

    async fn finish_the_launch(&mut self) -> Done {
        self.send("keeper", ["genesis launch"]).await?;
        for depositor in ["minter", "trader", "staker"] {
            self.send(depositor, ["genesis claim"]).await?;
        }
        self.send("staker", ["swap provide 2 200000USDM,200000USDC", "incentives deposit 2"]).await
    }

    async fn issue_the_collection(&mut self) -> Done {
        let proposal = self.console.run("tx gov template collection", &[]).await?;
        self.pass(&proposal.text).await?;
        self.send("staker", ["membership mint 7", "membership wear 1"]).await?;
        self.send("trader", ["membership mint 3", "membership mint 5"]).await
    }

    /// Opens each maturity that can still be traded for some days after the week.
    async fn open_loan_markets(&mut self) -> Done {
        let (mars, query) =
            (self.console.mars(), fixed_income::QueryMsg::Dates { start_after: None, limit: None });
        let DatesResponse { can_open, .. } = mars.loans().query(&query).await?;
        let prices = self.last_prices.clone();
        let lasting = can_open.into_iter().filter(|maturity| *maturity > self.end + 4 * 86_400);
        for (maturity, debt) in lasting.collect::<Vec<_>>().into_iter().zip([24_000, 30_000, 36_000]) {
            let (date, collateral) = (day(maturity), prices.worth(3 * debt, "BTC"));
            self.send("deployer", ["treasury mint 81000USDC", &format!("notes provide {date} 80000USDM")])
                .await?;
            self.send("trader", [&format!("notes borrow {date} {debt}USDM --collateral {collateral}")])
                .await?;
            self.send("staker", [&format!("notes lend {date} 5000USDM")]).await?;
            self.send("minter", [&format!("notes lend {date} 1000USDM")]).await?;
        }
        Ok(())
    }

    async fn open_the_airdrop(&mut self) -> Done {
        let mut table = "address,amount\n".to_string();
        for account in ["minter", "trader", "staker", "voter", "keeper", "guardian", "feeder1"] {
            table += &format!("{},2500\n", self.console.address(account)?);
        }
        let folder = self.console.file(AIRDROPS).join("early-users");
        let table = self.write("airdrop.csv", &table)?;
        self.console.run("airdrop build --label early-users --folder", &[&text_of(&folder), &table]).await?;
        self.send("deployer", ["token send governance 17500XMS"]).await?;
        self.pass(&fs::read_to_string(folder.join("proposal.toml")).map_err(Error::internal)?).await?;
        self.tx("feeder1", "airdrop claim", &[&text_of(&folder)]).await
    }

    /// A proposal keeps the voting period that it began with. So the DAO lengthens the period for one proposal, and
    /// decides beforehand to shorten it again.
    async fn open_a_long_vote(&mut self) -> Done {
        self.queue("minter", LONG_VOTES).await?;
        self.queue("trader", SHORT_VOTES).await?;
        // What stays is short of the quorum, so that visitors decide the vote.
        self.send("deployer", ["staking unstake 78000000XMS"]).await?;
        self.send("minter", ["gov execute mine"]).await?;
        let proposal = self.propose("deployer", BASE_RATE).await?;
        self.send("deployer", [&format!("gov vote {proposal} yes"), "staking unstake 18000000XMS"]).await?;
        self.send("feeder1", [&format!("gov vote {proposal} no")]).await?;
        self.send("trader", ["gov execute mine"]).await
    }

    async fn buy_back(&mut self) -> Done {
        let commands = [
            "swap collect-fees 1 2 3 4",
            "collector convert USDC",
            "collector convert USDM",
            "collector distribute",
        ];
        self.send("keeper", commands).await
    }

    async fn buy(&mut self, buyer: &str, purchase: (&str, &str)) -> Done {
        let id = format!("order-{}", self.node.reader().height());
        let link = invoice(&mut self.console, &id, purchase, "http://localhost/").await?;
        self.tx(buyer, "payments pay --with 20USDC", &[&link]).await
    }
}

/// Signs an invoice of the shop for a price in USDM and its description, and returns its link.
pub async fn invoice(
    console: &mut impl Console,
    id: &str,
    (price, description): (&str, &str),
    page: &str,
) -> Result<String, Error> {
    let command =
        format!("invoice {price}USDM --merchant 1 --till {SHOPKEEPER} --id {id} --expires 7d --page {page}");
    let signed = console.run(&command, &["--description", description]).await?;
    let link = signed.json.get("link").and_then(|link| link.as_str());
    link.map(String::from).ok_or_else(|| Error::internal("the invoice has no link"))
}
