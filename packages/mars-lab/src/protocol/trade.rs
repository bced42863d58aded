//! The choice that the clients' `trade` makes for a holder who sells USDM for USDC.

use mars_client::trade::{Offer, Prices, Way, rank};
use mars_testing::Token::{Btc, Defi, Eth, Usdc, Xms};
use mars_types::AssetAmount;
use mars_types::oracle::{InspectResponse, QueryMsg};

use super::{Protocol, uint, whole};

impl Protocol {
    pub(super) fn choose_way(&self, usdm: u128) -> Option<Way> {
        let usdc = self.bench.asset(Usdc);
        let swapped = AssetAmount { asset: usdc.clone(), amount: uint(self.view.pool.sell(whole(usdm))) };
        let exit = self.bench.simulate_basket(None, Some(usdm), self.any_basket()).receipt;
        let mut offers = Vec::from_iter(exit.map(|receipt| Offer::new(Way::Exit, receipt.paid)));
        offers.push(Offer::new(Way::Swap, vec![swapped]));
        let pays = AssetAmount { asset: self.usdm(), amount: usdm.into() };
        rank(&self.oracle_prices(), &pays, &usdc, offers).first().map(|quote| quote.offer.way)
    }

    fn oracle_prices(&self) -> Prices {
        let mut prices = Prices::default();
        for token in [Usdc, Xms, Btc, Eth, Defi] {
            let query = QueryMsg::Inspect { asset: self.bench.unchecked(token) };
            if let Some(price) = self.bench.ask_oracle::<InspectResponse>(&query).price {
                prices.insert(self.bench.asset(token), token.decimals(), price.median);
            }
        }
        prices
    }
}
