//! Burning USDM for a share of the treasury's assets. Every claim is checked: nobody gets more than
//! a dollar per coin, the remaining coins keep at least what they had of each asset, and the next
//! holder to exit gets as much.

use std::collections::BTreeMap;

use cosmwasm_std::{Addr, Uint128};
use mars_math::PRICE_ONE;
use mars_types::oracle::{self, PricesResponse};
use mars_types::treasury::{
    AssetEntry, BasketReceipt, BasketTerms, Cw20HookMsg, EXIT_MAX_PREMIUM, EXIT_PRICE_MARGIN, ExecuteMsg,
    Level, Position, PositionKind, QueryMsg,
};
use mars_types::{Asset, AssetAmount, Bps, Price, Refusal, Simulation};

use crate::actions::{agree, attribute, event, message, unauthorized};
use crate::actors::Who;
use crate::deploy::Mars;
use crate::tokens::Token;

/// The treasury's own assets, and the USDM that they are shared among.
struct Shared {
    units: Vec<(Asset, Uint128)>,
    usdm: Uint128,
}

/// Value of a whole token in an exit, in US dollars with 18 decimals.
struct Counted {
    price18: u128,
    decimals: u8,
}

impl Counted {
    fn value(&self, amount: Uint128) -> u128 {
        mars_math::value_ceil(amount.u128(), self.price18, self.decimals).unwrap()
    }
}

fn price_of(prices: &PricesResponse, asset: &Asset) -> Option<Price> {
    let entry = prices.prices.iter().find(|entry| entry.asset == *asset)?;
    Some(entry.price?.at_least(entry.anchor))
}

fn median18(price: Price) -> u128 {
    price.median.atomics().u128()
}

impl Mars {
    /// Burns USDM for a share of all assets, without a minimum.
    pub fn claim_basket(&mut self, who: impl Who, usdm: u128) -> Result<BasketReceipt, Refusal> {
        let terms = self.any_basket();
        self.claim_basket_with(who, None, Some(usdm), terms)
    }

    /// Terms that accept anything.
    pub fn any_basket(&self) -> BasketTerms {
        BasketTerms { min_out: vec![], skip: vec![], deadline: self.now(), recipient: None }
    }

    /// What a claim would pay now.
    pub fn simulate_basket(
        &self,
        id: Option<u64>,
        usdm: Option<u128>,
        basket: BasketTerms,
    ) -> Simulation<BasketReceipt> {
        self.ask_treasury(&QueryMsg::SimulateClaimBasket { id, amount: usdm.map(Uint128::new), basket })
    }

    /// Simulates and executes a claim, for USDM that is sent or for the queued claim `id`.
    pub fn claim_basket_with(
        &mut self,
        who: impl Who,
        id: Option<u64>,
        usdm: Option<u128>,
        basket: BasketTerms,
    ) -> Result<BasketReceipt, Refusal> {
        let who = who.address();
        let recipient = basket.recipient.clone().map_or_else(|| who.clone(), Addr::unchecked);
        let simulated = self.simulate_basket(id, usdm, basket.clone());
        let mut assets: Vec<Asset> = self.assets().into_iter().map(|entry| entry.asset).collect();
        let xms = self.asset(Token::Xms);
        if !assets.contains(&xms) {
            assets.push(xms);
        }
        let owned = |mars: &Self, who: &Addr| -> Vec<u128> {
            assets.iter().map(|asset| mars.balance_of(who, asset)).collect()
        };
        let before = (
            owned(self, &recipient),
            owned(self, &self.treasury),
            self.usdm_supply(),
            self.redemption_queue().waiting,
        );
        let (shared, counted) = (self.shared(), self.counted());
        let skips = !basket.skip.is_empty();
        let message = match id {
            Some(id) => {
                let amount = usdm.map(Uint128::new);
                message(&self.treasury, &ExecuteMsg::ClaimBasket { id, amount, basket }, vec![])
            }
            None => {
                let hook = Cw20HookMsg::ClaimBasket { basket };
                self.send_message(&self.usdm, usdm.unwrap_or_default(), &hook)
            }
        };
        let executed = self.transact(who.clone(), vec![message]);
        // Simulations do not depend on the sender.
        if let Some(refusal) = unauthorized(&executed) {
            return Err(refusal);
        }
        agree(simulated, executed, |receipt, response| {
            let event = event(response, "mars_basket_claimed");
            assert_eq!(attribute(event, "owner"), who.as_str());
            assert_eq!(attribute(event, "recipient"), recipient.as_str());
            assert_eq!(attribute(event, "usdm"), receipt.usdm.to_string());
            assert_eq!(self.usdm_supply(), before.2 - receipt.usdm.u128());
            for (at, asset) in assets.iter().enumerate() {
                let paid = receipt.paid.iter().find(|paid| paid.asset == *asset);
                let paid = paid.map_or(0, |paid| paid.amount.u128());
                assert_eq!(self.balance_of(&recipient, asset), before.0[at] + paid);
                assert_eq!(self.balance_of(&self.treasury, asset), before.1[at] - paid);
            }
            let from_queue = if id.is_some() { receipt.usdm } else { Uint128::zero() };
            assert_eq!(self.redemption_queue().waiting, before.3 - from_queue);
            self.assert_nobody_lost(&shared, receipt);
            // Assets that the claimant skips may be worth more than what is paid instead.
            if !skips {
                self.assert_next_gets_as_much(&counted, receipt);
            }
        })
    }

    /// The treasury's own assets and reserve, and the USDM not covered by its liquidity in pools. In
    /// recovery, once assets can be claimed, all user-owned USDM.
    fn shared(&self) -> Shared {
        let solvency = self.solvency();
        let entries = self.assets();
        let external = entries.iter().filter(|entry| entry.level != Level::Xms);
        let mut units: Vec<_> = external.map(|entry| (entry.asset.clone(), entry.held)).collect();
        units.push((self.asset(Token::Xms), solvency.reserve));
        if self.basket_open() {
            return Shared { units, usdm: solvency.user_owned };
        }
        let mut pooled = BTreeMap::<String, Uint128>::new();
        let is_backing = |position: &Position| position.kind != PositionKind::Xms || position.exit_only;
        for entry in self.positions().positions.into_iter().filter(|entry| is_backing(&entry.position)) {
            for (asset, fair) in entry.position.assets.iter().zip(entry.fair) {
                *pooled.entry(asset.to_string()).or_default() += fair;
            }
        }
        let prices = self.prices(&entries);
        let of = |asset: &Asset| pooled.get(&asset.to_string()).copied().unwrap_or_default();
        let mut covered = of(&Asset::Cw20(self.usdm.clone()));
        for entry in entries.iter().filter(|entry| entry.level == Level::Stable) {
            let price = self.stablecoin_price18(&prices, entry);
            let value = mars_math::value_floor(of(&entry.asset).u128(), price.min(PRICE_ONE), entry.decimals);
            covered += Uint128::new(value.unwrap());
        }
        Shared { units, usdm: solvency.usdm_supply.saturating_sub(covered) }
    }

    /// Whether assets can be claimed in recovery. The query also reports a recovery that would
    /// start with the next epoch close.
    fn basket_open(&self) -> bool {
        self.exit_window().fee == Bps(0)
    }

    /// The prices that the treasury queries for an exit.
    fn prices(&self, entries: &[AssetEntry]) -> PricesResponse {
        let external = entries.iter().filter(|entry| entry.level != Level::Xms);
        self.ask_oracle(&oracle::QueryMsg::Prices {
            assets: external.map(|entry| entry.asset.clone().into()).collect(),
            market: Some(self.unchecked(Token::Xms)),
        })
    }

    /// A volatile asset counts at its high price, but between 2% and 25% above its median, and
    /// without a price at the last known one. XMS counts at its redemption price.
    fn counted(&self) -> BTreeMap<String, Counted> {
        let margin = if self.basket_open() { 0 } else { EXIT_PRICE_MARGIN.u128() };
        let entries = self.assets();
        let prices = self.prices(&entries);
        let mut counted = BTreeMap::new();
        for entry in entries.iter().filter(|entry| entry.level != Level::Xms) {
            let price = price_of(&prices, &entry.asset);
            let price18 = if entry.level == Level::Stable {
                self.stablecoin_price18(&prices, entry)
            } else {
                price.or_else(|| self.last_known(&entry.asset)).map_or(0, |price| {
                    let median = median18(price);
                    let above = |bps| median + mars_math::bps_of_ceil(median, bps).unwrap();
                    price.band.high18().clamp(above(margin), above(EXIT_MAX_PREMIUM.u128()))
                })
            };
            counted.insert(entry.asset.to_string(), Counted { price18, decimals: entry.decimals });
        }
        if let Some(market) = prices.market.and_then(|market| market.market) {
            let price18 = market.redeem.atomics().u128();
            counted.insert(self.asset(Token::Xms).to_string(), Counted { price18, decimals: 6 });
        } else if self.recovery().running.is_some() {
            // A recovery may pay XMS at a price from before it lost its market. No query shows that price.
            counted.insert(self.asset(Token::Xms).to_string(), Counted { price18: 0, decimals: 6 });
        }
        counted
    }

    /// The median up to $1.05, or the highest report up to a dollar. Without a price, the last known one, at most a dollar.
    fn stablecoin_price18(&self, prices: &PricesResponse, entry: &AssetEntry) -> u128 {
        let value =
            |price: Price| median18(price).min(PRICE_ONE / 100 * 105).max(price.band.high18().min(PRICE_ONE));
        match price_of(prices, &entry.asset) {
            Some(price) => value(price),
            None if entry.held.is_zero() => PRICE_ONE,
            None => self.last_known(&entry.asset).map_or(PRICE_ONE, value).min(PRICE_ONE),
        }
    }

    fn last_known(&self, asset: &Asset) -> Option<Price> {
        let inspect = oracle::QueryMsg::Inspect { asset: asset.clone().into() };
        let seen: oracle::InspectResponse = self.app.wrap().query_wasm_smart(&self.oracle, &inspect).ok()?;
        Some(seen.price?.at_least(seen.anchor))
    }

    #[track_caller]
    fn assert_nobody_lost(&self, before: &Shared, receipt: &BasketReceipt) {
        let after = self.shared();
        let rest = before.usdm.saturating_sub(receipt.usdm);
        for ((asset, units), (_, left)) in before.units.iter().zip(&after.units) {
            assert!(
                left.full_mul(before.usdm) >= units.full_mul(rest),
                "{asset}: {units} for {}, then {left} for {rest}",
                before.usdm
            );
        }
    }

    /// The next claim can get slightly less because each asset is rounded.
    #[track_caller]
    fn assert_next_gets_as_much(&self, counted: &BTreeMap<String, Counted>, first: &BasketReceipt) {
        let worth = |receipt: &BasketReceipt| -> u128 {
            let value = |paid: &AssetAmount| counted[&paid.asset.to_string()].value(paid.amount);
            receipt.paid.iter().map(value).sum()
        };
        let units: u128 = counted.values().map(|counted| counted.value(Uint128::one()) + 2).sum();
        let got = worth(first);
        assert!(got <= first.usdm.u128() + units, "{got} for {}", first.usdm);
        if let Some(next) = self.simulate_basket(None, Some(first.usdm.u128()), self.any_basket()).receipt {
            let rounding = units + got.saturating_mul(units) / next.external_high.u128().max(1);
            assert!(worth(&next) + rounding >= got, "{first:?}, then {next:?}");
        }
    }
}
