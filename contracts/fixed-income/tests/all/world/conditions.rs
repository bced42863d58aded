//! Time, prices and the state of the treasury.

use cosmwasm_std::Decimal;
use mars_testing::Actor::{Minter, Owner};
use mars_testing::{decimal, Token};
use mars_types::oracle::{self, FeederRules, PoolRules, SourceUnchecked};
use mars_types::{treasury, Asset};

use super::{usdc, World, DAY, ONE};

impl World {
    /// Advances to this block time, and reports all prices again.
    pub fn set_time(&mut self, time: u64) {
        self.mars.advance_fresh(time.checked_sub(self.mars.now()).expect("a time in the future"));
    }

    /// The three feeders report these percentages of `price`.
    pub fn set_band(&mut self, token: Token, price: &str, percentages: [u64; 3]) {
        self.mars.jump_price(token, price);
        let reports = percentages.map(|percent| (decimal(price) * Decimal::percent(percent)).to_string());
        self.mars.set_band(token, reports.each_ref().map(String::as_str));
    }

    /// Stops reporting a price, and waits until the last reports expire.
    pub fn expire_price(&mut self, token: Token) {
        self.mars.silence(token);
        self.mars.advance_fresh(FeederRules::default().max_age + 1);
    }

    /// Replaces a token's feeders with a pool at this price, and returns the pool's number.
    pub fn price_by_pool(&mut self, token: Token, dollars: u128) -> u32 {
        self.mars.silence(token);
        self.open_price_pool(self.mars.asset(token), [token.units(100), 100 * dollars * ONE])
    }

    /// Prices USDM by a pool of 100,000 USDM, and returns the pool's number.
    pub fn price_usdm(&mut self, cents: u128) -> u32 {
        self.open_price_pool(self.usdm.clone(), [100_000 * ONE, 1_000 * cents * ONE])
    }

    /// Makes a new pool with USDC the asset's price source, and waits a day for its averages.
    fn open_price_pool(&mut self, asset: Asset, reserves: [u128; 2]) -> u32 {
        let pool = self.mars.create_pool(&[asset.clone(), usdc()]);
        self.mars.provide(Minter, pool, &reserves).unwrap();
        let swap = self.mars.swap.to_string();
        let source = SourceUnchecked::Twap { swap, pools: vec![pool], rules: PoolRules::default() };
        self.mars.tell_oracle(Owner, &oracle::ExecuteMsg::SetSource { asset: asset.into(), source }).unwrap();
        self.advance_with_pools(DAY);
        pool
    }

    /// Advances in two blocks, because the oracle distrusts pools in the first block after a gap in the reports.
    pub fn advance_with_pools(&mut self, seconds: u64) {
        self.mars.advance_fresh(seconds - 1);
        self.mars.advance(1);
    }

    /// Mints until the supply cap leaves room for only `usdm`.
    pub fn leave_mint_room(&mut self, usdm: u128) {
        let excess = self.mars.epoch().room.u128() - usdm;
        assert_eq!(self.mars.mint(Minter, Token::Usdc, excess).unwrap().room.u128(), usdm);
    }

    pub fn start_recovery(&mut self) {
        self.mars.tell_treasury(Owner, &treasury::ExecuteMsg::DeclareRecovery {}).unwrap();
    }

    pub fn end_recovery(&mut self) {
        self.mars.tell_treasury(Owner, &treasury::ExecuteMsg::EndRecovery {}).unwrap();
    }
}
