//! Runs the Rust example of `docs/guides/integrate.md`, with the other names that the manual promises.

use cosmwasm_std::Decimal;
use mars_client::chain::Chain;
use mars_client::coins::{Coins, Lookup};
use mars_client::keyring::{Backend, Keyring};
use mars_client::network::amount::{Amount, find_asset};
use mars_client::trade::{Order, trade};
use mars_client::tx::{FeeChoice, Gas, Signer, TxOptions};

use crate::bench::{HANG, Home, MINTER};
use crate::protocol::{Protocol, units};
use crate::up::up;

#[test]
fn the_example_below_is_that_of_the_manual() {
    let page = include_str!("../../../../docs/guides/integrate.md");
    let words = |text: &str| text.split_whitespace().collect::<String>();
    let examples: Vec<_> = page.split("```").filter_map(|block| block.strip_prefix("rust")).collect();
    assert_eq!(examples.len(), 1);
    assert!(words(include_str!("manual.rs")).contains(&words(examples[0])), "{}", examples[0]);
}

#[tokio::test]
async fn the_example_sells_usdm_at_the_best_price() -> Result<(), Box<dyn std::error::Error>> {
    let home = Home::deployed();
    let _running = up(&home, &[]);
    let mars = Protocol::new(home);
    mars.run("tx treasury mint 1000USDC --from minter");
    let balance = || units(&mars.run("query bank balance minter USDC")["balance"]["amount"]);
    let before = balance();
    let (network, sender, deadline) = (mars.network(), MINTER, u32::MAX.into());
    let chain = Chain::new(network.rpc().unwrap())?.impatient();
    let pays = Amount::parse("1000USDM", &network.assets)?;
    let usdc = find_asset("USDC", &network.assets)?.clone();

    let ways = trade(&chain, &network, &pays, &usdc).await?;
    let message = Order::new(&network, sender, deadline).execute(ways.best()?, Decimal::permille(5))?;

    let key = Keyring::new(&mars.path("."), Backend::Test).open("minter", None)?;
    let signer = Signer::new(Chain::new(network.rpc().unwrap())?, &network.chain_id, "mars", key)?;
    let prepared = Coins::of(&network).prepare(&signer, None, vec![message], Lookup::Payouts).await?;
    let fee = FeeChoice::AtPrice("0.03umars".parse()?);
    let options = TxOptions { gas: Gas::Exactly(3_000_000), fee, note: String::new() };
    signer.send(&prepared.messages, &options, HANG, &|_| ()).await?;
    let paid = balance() - before;
    assert_eq!(paid, ways.best()?.offer.gets[0].amount.u128());
    assert!(paid >= 999_500_000, "an exit would pay more than {paid}");
    Ok(())
}
