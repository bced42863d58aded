//! A key that sends transactions, within a daily limit for fees.

use std::path::PathBuf;
use std::time::Duration;

use cosmwasm_std::{Decimal, Uint128};
use mars_client::chain::{Chain, Included};
use mars_client::coins::Coins;
use mars_client::keyring::Key;
use mars_client::network::{GasPrice, Network};
use mars_client::tx::{FeeChoice, GAS_ADJUSTMENT, Gas, Signer, TxOptions};
use mars_client::{AccountId, Any, Error, Result};

use crate::jobs::Call;

/// Number of blocks for which a transaction is valid.
const VALID_BLOCKS: u64 = 3;
/// How long to wait for these blocks.
const WAIT: Duration = Duration::from_secs(60);
const DAY: u64 = 86_400;
/// Factor for the next try after the chain refused a gas price.
const RAISE: Decimal = Decimal::percent(150);
/// For how long a raised gas price is paid before the usual one is tried again, seconds.
const RAISED_FOR: u64 = 600;

pub struct Account {
    key: Key,
    /// Locked while a transaction is signed and sent.
    lock: PathBuf,
    pub address: AccountId,
    /// The account that it acts for, through an authz grant.
    granter: Option<AccountId>,
    chain_id: String,
    bid: Bid,
    spent: Spent,
}

/// The gas price to offer.
struct Bid {
    price: GasPrice,
    usual: Decimal,
    max: Decimal,
    raised_until: u64,
}

impl Bid {
    fn new(price: GasPrice, max: Decimal) -> Self {
        Self { usual: price.amount, price, max, raised_until: 0 }
    }

    /// Returns false if the price cannot rise any further.
    fn raise(&mut self, now: u64) -> bool {
        let raised = self.price.amount.saturating_mul(RAISE).min(self.max);
        if raised <= self.price.amount {
            return false;
        }
        self.price.amount = raised;
        self.raised_until = now.saturating_add(RAISED_FOR);
        true
    }

    fn expire(&mut self, now: u64) {
        if now >= self.raised_until {
            self.price.amount = self.usual;
        }
    }
}

/// Fees paid on a UTC day, in base units.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Spent {
    day: u64,
    amount: Uint128,
}

impl Spent {
    /// The fees paid on the day of `now`.
    fn at(self, now: u64) -> Self {
        let day = now.checked_div(DAY).unwrap_or(0);
        if day == self.day { self } else { Self { day, amount: Uint128::zero() } }
    }
}

impl Account {
    pub fn new(
        key: Key,
        lock: PathBuf,
        prefix: &str,
        chain_id: &str,
        [price, max_price]: [GasPrice; 2],
    ) -> Result<Self> {
        if price.denom != max_price.denom {
            return Err(Error::Config(format!(
                "max_gas_price is in {}, but fees are paid in {}",
                max_price.denom, price.denom
            )));
        }
        let address = key.public().address(prefix)?;
        let bid = Bid::new(price, max_price.amount);
        Ok(Self {
            key,
            lock,
            address,
            granter: None,
            chain_id: chain_id.into(),
            bid,
            spent: Spent::default(),
        })
    }

    pub fn on_behalf_of(self, granter: Option<AccountId>) -> Self {
        Self { granter, ..self }
    }

    /// The sender that contracts see.
    pub fn sender(&self) -> &str {
        self.granter.as_ref().unwrap_or(&self.address).as_ref()
    }

    /// The messages with which this account makes a call, with conversions between tokens and coins.
    pub async fn messages(&self, chain: &Chain, network: &Network, call: &Call) -> Result<Vec<Any>> {
        let (signer, messages) = (self.signer(chain)?, call.encode(network, self.sender())?);
        Ok(Coins::of(network)
            .prepare(&signer, self.granter.as_ref(), messages, call.lookup())
            .await?
            .messages)
    }

    /// Simulates messages, and returns their fee in base units of the fee coin.
    pub async fn cost(&self, chain: &Chain, messages: &[Any]) -> Result<Uint128> {
        let estimate = self
            .signer(chain)?
            .estimate(messages, &self.options(Gas::Auto { adjustment: GAS_ADJUSTMENT }))
            .await?;
        let fee = estimate.fee.first().and_then(|coin| coin.amount.parse::<u128>().ok());
        Ok(Uint128::new(fee.unwrap_or(0)))
    }

    /// Sends messages if their fee is within `max_daily_spend`. Returns the transaction and its fee.
    pub async fn send(
        &mut self,
        chain: &Chain,
        messages: &[Any],
        max_daily_spend: Uint128,
        now: u64,
    ) -> Result<(Included, Uint128)> {
        self.bid.expire(now);
        loop {
            let cost = self.cost(chain, messages).await?;
            let spent = self.spent.at(now);
            let after = spent.amount.saturating_add(cost);
            if after > max_daily_spend {
                let denom = &self.bid.price.denom;
                return Err(Error::Usage(format!("the fee of {cost}{denom} exceeds what is left for today")));
            }
            let options = self.options(Gas::Auto { adjustment: GAS_ADJUSTMENT });
            match self.signer(chain)?.send(messages, &options, WAIT, &|_| {}).await {
                Err(Error::Rejected(refused)) if refused.codespace == "sdk" && refused.code == 13 => {
                    if !self.bid.raise(now) {
                        return Err(Error::Rejected(refused));
                    }
                }
                outcome => {
                    // Transactions that fail in a block cost their fee too.
                    if matches!(outcome, Ok(_) | Err(Error::Failed { .. } | Error::TimedOut { .. })) {
                        self.spent = Spent { amount: after, ..spent };
                    }
                    return Ok((outcome?, cost));
                }
            }
        }
    }

    /// A new signer for each call, so that the sequence always comes from the node in use.
    fn signer(&self, chain: &Chain) -> Result<Signer> {
        let prefix = self.address.prefix();
        let signer = Signer::new(chain.clone(), &self.chain_id, prefix, self.key.clone())?;
        Ok(signer.with_lock_file(self.lock.clone()).valid_for(VALID_BLOCKS))
    }

    fn options(&self, gas: Gas) -> TxOptions {
        TxOptions { gas, fee: FeeChoice::AtPrice(self.bid.price.clone()), note: String::new() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_gas_price_rises_to_its_limit_and_comes_down_after_ten_minutes() {
        let mut bid = Bid::new("0.04umars".parse().unwrap(), Decimal::percent(8));
        assert_eq!([bid.raise(100), bid.raise(101), bid.raise(102)], [true, true, false]);
        bid.expire(700);
        assert_eq!(bid.price.amount, Decimal::percent(8));
        bid.expire(701);
        assert_eq!(bid.price.amount, Decimal::percent(4));
    }

    #[test]
    fn a_new_day_begins_with_nothing_spent() {
        let spent = Spent { day: 1, amount: Uint128::new(5) };
        assert_eq!(spent.at(2 * DAY - 1), spent);
        assert_eq!(spent.at(2 * DAY), Spent { day: 2, amount: Uint128::zero() });
    }
}
