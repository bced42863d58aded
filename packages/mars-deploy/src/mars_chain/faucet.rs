//! The settings of CosmJS's faucet. It gives out only test coins, because free XMS could be staked.

use super::file::{ChainFile, TestCoin};

const TEMPLATE: &str = include_str!("../../assets/launch/faucet.env");

/// How many requests for a coin the faucet's balance lasts.
const CREDITS: u64 = 100_000;

pub fn check(file: &ChainFile) -> Result<(), String> {
    if file.faucet.is_none() {
        return Ok(());
    }
    if file.faucet_fee_coins().next().is_none() {
        return Err("a faucet needs a test coin that pays fees: uusdc, or one in gas_prices".into());
    }
    for TestCoin { denom, each, .. } in &file.test_coins {
        if denom.len() > 20 || !denom.chars().all(|c| c.is_ascii_lowercase()) {
            return Err(format!("the faucet cannot send {denom:?}: use at most 20 lowercase letters"));
        }
        if each.get() < CREDITS {
            return Err(format!("each is {each} for {denom}, but a faucet needs at least {CREDITS}"));
        }
    }
    Ok(())
}

/// The faucet's environment, if the chain has one.
pub fn settings(file: &ChainFile) -> Option<String> {
    let (denom, price) = file.faucet_fee_coins().next()?;
    let denoms = file.test_coins.iter().map(|coin| coin.denom.as_str());
    let credits = file.test_coins.iter().map(|coin| {
        format!("FAUCET_CREDIT_AMOUNT_{}={}", coin.denom.to_uppercase(), coin.each.get() / CREDITS)
    });
    Some(
        TEMPLATE
            .replace("{{prefix}}", &file.bech32_prefix)
            .replace("{{gas_price}}", &format!("{price}{denom}"))
            .replace("{{denoms}}", &Vec::from_iter(denoms).join(","))
            .replace("{{credits}}", &Vec::from_iter(credits).join("\n")),
    )
}
