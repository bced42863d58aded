//! Random reports over time, compared with a model that keeps the complete history.

use cosmwasm_std::{Decimal, Uint128};
use mars_types::oracle::{ExecuteMsg, FeederRules, InspectResponse, QueryMsg};
use mars_types::{Bps, RefusalCode};
use proptest::prelude::*;

use super::setup::{report, uusdc, Oracle, START};

/// An accepted report.
#[derive(Clone, Copy)]
struct ModelReport {
    price: u128,
    time: u64,
}

struct Model {
    rules: FeederRules,
    said: Vec<Option<ModelReport>>,
    /// Price and time of the last accepted median.
    median: Option<(u128, u64)>,
}

impl Model {
    /// Prices that count: recent enough, and close to the median of all that are.
    fn priced(&self, now: u64) -> Vec<u128> {
        let recent = self.near(None, now);
        self.near(self.enough(&recent).then(|| Self::middle(&recent)), now)
    }

    fn near(&self, median: Option<u128>, now: u64) -> Vec<u128> {
        let mut prices: Vec<u128> = self
            .said
            .iter()
            .flatten()
            .filter(|said| said.time + self.rules.max_age >= now)
            .filter(|said| {
                median.is_none_or(|median| {
                    said.price.abs_diff(median) * 10_000 <= u128::from(self.rules.deviation.0) * median
                })
            })
            .map(|said| said.price)
            .collect();
        prices.sort();
        prices
    }

    fn middle(prices: &[u128]) -> u128 {
        let half = prices.len() / 2;
        match prices.len() % 2 {
            1 => prices[half],
            _ => (prices[half - 1] + prices[half]) / 2,
        }
    }

    fn enough(&self, prices: &[u128]) -> bool {
        prices.len() >= usize::from(self.rules.min_fresh)
    }

    fn hear(&mut self, feeder: usize, price: u128, time: u64, now: u64) -> bool {
        let late = self.said[feeder].is_some_and(|said| time <= said.time);
        if late || time > now || price < 1_000_000 {
            return false;
        }
        self.said[feeder] = Some(ModelReport { price, time });
        let counting = self.priced(now);
        if self.enough(&counting) {
            self.median = Some((Self::middle(&counting), now));
        }
        true
    }
}

#[derive(Clone, Debug)]
struct Step {
    wait: u64,
    feeder: usize,
    price: u128,
    /// Age of the report; negative if in the future.
    seen: i64,
    /// Seconds from the report to the query.
    idle: u64,
}

fn step(feeders: usize) -> impl Strategy<Value = Step> {
    // Usually close to one dollar and to the limits, sometimes far away, sometimes invalid.
    let one = 1_000_000_000_000_000_000u128;
    let price = prop_oneof![
        12 => (9_600u128..10_400).prop_map(move |bp| one / 10_000 * bp),
        4 => prop::sample::select(vec![98u128, 100, 102]).prop_map(move |percent| one / 100 * percent),
        2 => one / 2..one * 2,
        1 => 0..2_000_000u128,
    ];
    let wait = prop_oneof![10 => 0..40u64, 3 => 100..140u64, 1 => 590..620u64];
    let idle = prop_oneof![3 => Just(0u64), 1 => 1..70u64];
    (wait, 0..feeders, price, -1..60i64, idle).prop_map(|(wait, feeder, price, seen, idle)| Step {
        wait,
        feeder,
        price,
        seen,
        idle,
    })
}

fn scenario() -> impl Strategy<Value = (usize, FeederRules, Vec<Step>)> {
    (3usize..6, 3u8..5, 30..200u64, 10..400u16, 60..700u64).prop_flat_map(
        |(feeders, min_fresh, max_age, deviation, memory)| {
            let min_fresh = min_fresh.min(u8::try_from(feeders).unwrap());
            let rules = FeederRules { max_age, deviation: Bps(deviation), memory, min_fresh };
            (Just(feeders), Just(rules), prop::collection::vec(step(feeders), 1..60))
        },
    )
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(300))]

    #[test]
    fn the_price_matches_the_model((feeders, rules, steps) in scenario()) {
        let mut oracle = Oracle::empty();
        let source = oracle.source(feeders, rules);
        oracle.owner_does(ExecuteMsg::SetSource { asset: uusdc(), source }).unwrap();
        let mut model = Model { rules, said: vec![None; feeders], median: None };
        for step in steps {
            oracle.wait(step.wait);
            let now = oracle.now();
            let time = now.saturating_add_signed(-step.seen);
            let text = Decimal::new(Uint128::new(step.price)).to_string();
            let msg = ExecuteMsg::Feed { reports: vec![report(uusdc(), &text, time)] };
            let outcome = oracle.execute(&oracle.feeders[step.feeder].clone(), msg);
            prop_assert_eq!(outcome.is_ok(), model.hear(step.feeder, step.price, time, now), "{:?}", outcome);

            oracle.wait(step.idle);
            let counting = model.priced(oracle.now());
            let answer = oracle.price();
            if model.enough(&counting) {
                // The speed limit can only widen the band that was reported.
                let limited = answer.price.unwrap();
                let price = oracle.query::<InspectResponse>(QueryMsg::Inspect { asset: uusdc() }).price.unwrap();
                prop_assert!(limited.band.low <= price.band.low.min(limited.median));
                prop_assert!(limited.band.high >= price.band.high.max(limited.median));
                let (low, high) = (price.band.low18(), price.band.high18());
                let median = price.median.atomics().u128();
                prop_assert!(low <= median && median <= high);
                prop_assert_eq!(low, counting[0]);
                prop_assert_eq!(high, counting[counting.len() - 1]);
                prop_assert_eq!(median, Model::middle(&counting));
                prop_assert!(price.age <= rules.max_age);
            } else {
                let refusal = answer.refusal.unwrap();
                prop_assert_eq!(refusal.code, RefusalCode::NoPrice);
                prop_assert_eq!(refusal.value, counting.len().to_string());
                prop_assert_eq!(refusal.limit, rules.min_fresh.to_string());
            }
            let median = oracle.last_median().map(|(price, time)| (price.atomics().u128(), time));
            prop_assert_eq!(median, model.median);
            prop_assert!(median.is_none_or(|(_, time)| time >= START));
            oracle.assert_invariants();
        }
    }

    /// Three honest feeders agree within 2%, wherever the market goes. The other two report anything.
    #[test]
    fn two_liars_of_five_change_little(
        rounds in prop::collection::vec(
            (1..200u32, prop::array::uniform3(10_000u32..=10_200), prop::array::uniform2(9_500u32..10_700)),
            1..10,
        )
    ) {
        let mut oracle = Oracle::with_feeders(5);
        for (market, honest, lies) in rounds {
            let at = |bp: &u32| Decimal::from_ratio(market * bp, 10_000u32);
            oracle.wait(30);
            for (feeder, bp) in lies.iter().chain(&honest).enumerate() {
                oracle.report(feeder, &at(bp).to_string()).unwrap();
            }
            prop_assert!(oracle.band().is_some());
            let (least, most) = (honest.iter().map(at).min().unwrap(), honest.iter().map(at).max().unwrap());
            let price = oracle.query::<InspectResponse>(QueryMsg::Inspect { asset: uusdc() }).price.unwrap();
            prop_assert!((least..=most).contains(&price.median));
            prop_assert!(price.band.low >= least * Decimal::percent(98));
            prop_assert!(price.band.high <= most * Decimal::percent(102));
        }
    }
}
