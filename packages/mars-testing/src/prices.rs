//! Time and prices. Three feeders report every price to the oracle.

use cosmwasm_std::{Decimal, Uint128};
use mars_types::epoch::Epoch;
use mars_types::oracle::{ExecuteMsg, InspectResponse, QueryMsg, Report, SourceUnchecked};
use oracle::state::FEEDS;

use crate::actors::Actor::{self, Owner};
use crate::deploy::{Feed, Mars};
use crate::tokens::Token;

const BLOCK_SECONDS: u64 = 5;

/// Parses a price such as `"0.25"`.
pub fn decimal(text: &str) -> Decimal {
    text.parse().unwrap()
}

impl Mars {
    pub fn now(&self) -> u64 {
        self.app.block_info().time.seconds()
    }

    pub fn epoch_now(&self) -> Epoch {
        Epoch::at(self.now())
    }

    /// Advances by `seconds`, and by as many blocks as a chain produces in that time. No prices are reported.
    pub fn advance(&mut self, seconds: u64) {
        self.next_block(seconds, (seconds / BLOCK_SECONDS).max(1));
    }

    /// Advances by `seconds` and a single block, as if the chain had been halted.
    pub fn halt(&mut self, seconds: u64) {
        self.next_block(seconds, 1);
    }

    fn next_block(&mut self, seconds: u64, blocks: u64) {
        self.app.update_block(|block| {
            block.time = block.time.plus_seconds(seconds);
            block.height += blocks;
        });
    }

    /// Advances by `seconds`, then reports all prices again.
    pub fn advance_fresh(&mut self, seconds: u64) {
        self.advance(seconds);
        self.refresh();
    }

    /// Advances to the first second of the next epoch, then reports all prices again.
    pub fn next_epoch(&mut self) {
        self.advance_fresh(Epoch::SECONDS - self.now() % Epoch::SECONDS);
    }

    /// Advances to the first second of the next UTC day, then reports all prices again.
    pub fn next_day(&mut self) {
        self.advance_fresh(86_400 - self.now() % 86_400);
    }

    /// Reports a price, under the oracle's speed limit. Waits a second if it was already reported
    /// in this one.
    pub fn set_price(&mut self, token: Token, price: &str) {
        self.report(token, [decimal(price); 3]);
    }

    /// Reports a different price from each feeder. The band spans all three.
    pub fn set_band(&mut self, token: Token, prices: [&str; 3]) {
        self.report(token, prices.map(decimal));
    }

    /// Moves a price in steps of at most 2% and one second each, then reports all other prices
    /// again. The oracle's speed limit is skipped, as if the market had taken its time.
    pub fn move_price(&mut self, token: Token, price: &str) {
        self.rush_price(token, price);
        self.skip_speed_limit(token);
    }

    /// Same as [`Mars::move_price`], but under the oracle's speed limit.
    pub fn rush_price(&mut self, token: Token, price: &str) {
        let target = decimal(price);
        let mut at = self.median(token);
        while at != target {
            let ratio = |bps: u128| at.atomics().multiply_ratio(bps, 10_000u128);
            let up = Decimal::new(ratio(10_200));
            let down = Decimal::new(ratio(9_800) + Uint128::one());
            at = target.clamp(down, up);
            self.report(token, [at; 3]);
        }
        self.refresh();
    }

    /// Advances by 600 seconds and sets any price. The oracle's speed limit is skipped.
    pub fn jump_price(&mut self, token: Token, price: &str) {
        self.advance(600);
        self.report(token, [decimal(price); 3]);
        self.refresh();
        self.skip_speed_limit(token);
    }

    fn skip_speed_limit(&mut self, token: Token) {
        let (key, address) = (self.asset(token).key(), self.oracle.clone());
        let mut storage = self.app.contract_storage_mut(&address);
        let mut feed = FEEDS.load(&*storage, &key).unwrap();
        feed.anchor = None;
        FEEDS.save(&mut *storage, &key, &feed).unwrap();
    }

    /// Replaces the feeders of a token with a fixed price. Takes no time.
    pub fn fix_price(&mut self, token: Token, price: &str) {
        self.feeds.remove(&token);
        let msg = ExecuteMsg::SetSource {
            asset: self.unchecked(token),
            source: SourceUnchecked::Fixed { price: decimal(price) },
        };
        self.tell_oracle(Owner, &msg).unwrap();
    }

    /// Removes the source of a token's price.
    pub fn remove_price(&mut self, token: Token) {
        self.feeds.remove(&token);
        let asset = self.unchecked(token);
        self.tell_oracle(Owner, &ExecuteMsg::RemoveSource { asset }).unwrap();
    }

    /// Stops reporting a token's price, which stays valid as long as the last reports.
    pub fn silence(&mut self, token: Token) {
        self.feeds.remove(&token).unwrap();
    }

    /// Returns to feeders, without any earlier reports.
    pub fn restore_feeders(&mut self, token: Token, price: &str) {
        // Setting another source in between removes the earlier reports.
        self.fix_price(token, price);
        let asset = self.asset(token);
        self.set_feeders(asset);
        self.report(token, [decimal(price); 3]);
    }

    /// Reports all prices again that were not reported in this second.
    pub fn refresh(&mut self) {
        let now = self.now();
        let due: Vec<(Token, [Decimal; 3])> = self
            .feeds
            .iter()
            .filter(|(_, feed)| feed.time != Some(now))
            .map(|(token, feed)| (*token, feed.prices))
            .collect();
        self.feed(&due);
    }

    fn report(&mut self, token: Token, prices: [Decimal; 3]) {
        let now = self.now();
        if self.feeds.get(&token).is_some_and(|feed| feed.time == Some(now)) {
            self.advance(1);
        }
        self.feed(&[(token, prices)]);
        let low = prices.iter().min().copied();
        let high = prices.iter().max().copied();
        self.price(token).expect("a price after three reports that agree");
        let reported: InspectResponse = self.ask_oracle(&QueryMsg::Inspect { asset: self.unchecked(token) });
        let price = reported.price.unwrap();
        assert_eq!((Some(price.band.low), Some(price.band.high)), (low, high));
    }

    fn feed(&mut self, prices: &[(Token, [Decimal; 3])]) {
        if prices.is_empty() {
            return;
        }
        let time = self.now();
        for (number, feeder) in Actor::FEEDERS.into_iter().enumerate() {
            let reports = prices
                .iter()
                .map(|(token, prices)| Report { asset: self.unchecked(*token), price: prices[number], time })
                .collect();
            self.tell_oracle(feeder, &ExecuteMsg::Feed { reports }).unwrap();
        }
        for (token, prices) in prices {
            let feed = Feed { prices: *prices, time: Some(time) };
            self.feeds.insert(*token, feed);
        }
    }

    fn median(&self, token: Token) -> Decimal {
        let mut prices = self.feeds[&token].prices;
        prices.sort();
        prices[1]
    }
}
