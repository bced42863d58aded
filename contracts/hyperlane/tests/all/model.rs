//! G12 under random sends, installments, forgeries, pauses and route changes. A model predicts every outcome.

use std::collections::BTreeSet;

use mars_testing::hyperlane::{terms, Burn, Validator, ETHEREUM, VALIDATORS};
use mars_testing::Actor::{Guardian, Minter, Owner};
use mars_testing::Mars;
use mars_types::hyperlane::{ExecuteMsg, Switch};
use mars_types::RefusalCode::{self, Delivered, EscrowEmpty, NoQuorum, Paused, RouteCap, RouteLimit};
use rand::rngs::StdRng;
use rand::seq::SliceRandom;
use rand::{Rng, SeedableRng};

use crate::{appoint, deliver_by, opened, revise, AVALANCHE, DAY, HOUR, ONE};

type Outcome = Result<(), RefusalCode>;

/// One direction of a route.
struct Lane {
    daily: u128,
    left: u128,
    paused_until: u64,
}

struct Return {
    burn: Burn,
    unpaid: u128,
    /// Those who signed a forgery. Any validators sign an honest burn.
    forgers: Option<Vec<Validator>>,
}

struct Route {
    domain: u32,
    validators: Vec<Validator>,
    cap: u128,
    out: Lane,
    home: Lane,
    escrow: u128,
    /// Tokens on the other chain.
    supply: u128,
    returns: Vec<Return>,
    /// What forgeries have taken and nobody has refilled.
    deficit: u128,
}

impl Route {
    fn new(domain: u32) -> Self {
        let lane = |daily| Lane { daily, left: daily, paused_until: 0 };
        Self {
            domain,
            validators: VALIDATORS[..3].into(),
            cap: 500_000 * ONE,
            out: lane(50_000 * ONE),
            home: lane(100_000 * ONE),
            escrow: 0,
            supply: 0,
            returns: vec![],
            deficit: 0,
        }
    }

    fn send(&mut self, mars: &mut Mars, amount: u128) -> Outcome {
        let room = self.cap.saturating_sub(self.escrow);
        let expected = match () {
            () if mars.now() < self.out.paused_until => Err(Paused),
            () if amount <= room.min(self.out.left) => Ok(()),
            () if self.out.left < room => Err(RouteLimit),
            () => Err(RouteCap),
        };
        assert_eq!(
            mars.send_to_remote(Minter, self.domain, amount).map(drop).map_err(|it| it.code),
            expected
        );
        expected?;
        self.out.left -= amount;
        self.escrow += amount;
        self.supply += amount;
        Ok(())
    }

    /// All returns go to the minter, so that it never runs out of coins.
    fn dispatch(&mut self, mars: &Mars, amount: u128, forgers: Option<Vec<Validator>>) {
        self.supply -= if forgers.is_some() { 0 } else { amount };
        let burn = mars.burn_remotely(self.domain, self.returns.len().try_into().unwrap(), Minter, amount);
        self.returns.push(Return { burn, unpaid: amount, forgers });
    }

    fn deliver(&mut self, mars: &mut Mars, index: usize) -> Outcome {
        let Return { burn, unpaid, forgers } = &mut self.returns[index];
        let signers = forgers.as_ref().unwrap_or(&self.validators);
        let expected = match () {
            () if *unpaid == 0 => Err(Delivered),
            () if mars.now() < self.home.paused_until => Err(Paused),
            () if *signers != self.validators => Err(NoQuorum),
            () if self.escrow == 0 => Err(EscrowEmpty),
            () if self.home.left == 0 => Err(RouteLimit),
            () => Ok(self.escrow.min(self.home.left).min(*unpaid)),
        };
        assert_eq!(deliver_by(mars, burn, signers).map_err(|it| it.code), expected);
        let paid = expected?;
        *unpaid -= paid;
        self.home.left -= paid;
        self.escrow -= paid;
        self.deficit += if forgers.is_some() { paid } else { 0 };
        Ok(())
    }

    fn toggle(&mut self, mars: &mut Mars, outbound: bool) {
        let (lane, switch) = if outbound {
            (&mut self.out, Switch::Out(self.domain))
        } else {
            (&mut self.home, Switch::Home(self.domain))
        };
        if mars.now() < lane.paused_until {
            mars.tell_hyperlane(Owner, &ExecuteMsg::Unpause { switch }).unwrap();
            lane.paused_until = 0;
        } else {
            mars.tell_hyperlane(Guardian, &ExecuteMsg::Pause { switch }).unwrap();
            lane.paused_until = mars.now() + 14 * DAY;
        }
    }

    fn resize(&mut self, mars: &mut Mars, cap: u128, out: u128, home: u128) {
        revise(mars, self.domain, |it| (it.cap, it.out, it.home) = (cap.into(), out.into(), home.into()))
            .unwrap();
        self.cap = cap;
        for (lane, daily) in [(&mut self.out, out), (&mut self.home, home)] {
            (lane.daily, lane.left) = (daily, lane.left.min(daily));
        }
    }

    fn replace_validators(&mut self, mars: &mut Mars) {
        self.validators.iter_mut().for_each(|validator| validator.0 += 5);
        appoint(mars, self.domain, &self.validators);
    }

    fn refill(&mut self, mars: &mut Mars) {
        if self.deficit > 0 {
            mars.pay_hyperlane(Minter, self.deficit, &ExecuteMsg::Refill { domain: self.domain }).unwrap();
            self.escrow += std::mem::take(&mut self.deficit);
        }
    }

    /// Returns the name and outcome of an action that can be refused.
    fn act(&mut self, mars: &mut Mars, rng: &mut StdRng) -> Option<(&'static str, Outcome)> {
        let count = self.returns.len();
        match rng.gen_range(0..30) {
            0..=8 => return Some(("send", self.send(mars, rng.gen_range(1..30_000 * ONE)))),
            9..=19 if count > 0 => {
                return Some(("deliver", self.deliver(mars, rng.gen_range(count.saturating_sub(4)..count))));
            }
            20..=22 if self.supply > 0 => self.dispatch(mars, rng.gen_range(1..=self.supply), None),
            23 => self.dispatch(mars, rng.gen_range(1..400_000 * ONE), Some(self.validators.clone())),
            24 => self.toggle(mars, rng.gen()),
            25 => self.replace_validators(mars),
            26 => self.refill(mars),
            27 => {
                let home = rng.gen_range(10_000..100_000);
                self.resize(
                    mars,
                    rng.gen_range(0..150_000) * ONE,
                    rng.gen_range(0..=home / 2) * ONE,
                    home * ONE,
                );
            }
            _ => {}
        }
        None
    }

    /// Time passes in multiples of three hours, in which whole USDM refill without rounding.
    fn age(&mut self, seconds: u64) {
        for lane in [&mut self.out, &mut self.home] {
            lane.left = lane.daily.min(lane.left + lane.daily * u128::from(seconds) / u128::from(DAY));
        }
    }

    fn assert_matches(&self, mars: &Mars) {
        let actual = mars.hyperlane_route(self.domain);
        let figures = [actual.escrow, actual.out.level, actual.home.level].map(u128::from);
        assert_eq!(figures, [self.escrow, self.out.left, self.home.left]);
        assert_eq!(
            [actual.out_paused, actual.home_paused],
            [&self.out, &self.home].map(|it| mars.now() < it.paused_until)
        );
    }

    /// After a refill, and once any pause has ended, every honest holder gets everything back.
    fn wind_up(&mut self, mars: &mut Mars) {
        self.refill(mars);
        if self.supply > 0 {
            self.dispatch(mars, self.supply, None);
        }
        while let Some(index) = self.returns.iter().position(|it| it.forgers.is_none() && it.unpaid > 0) {
            mars.advance(14 * DAY);
            self.age(14 * DAY);
            self.deliver(mars, index).unwrap();
        }
    }
}

#[test]
fn g12_a_route_loses_only_its_own_escrow_and_never_backing() {
    let mut seen = BTreeSet::new();
    for seed in 0..8 {
        println!("seed {seed}");
        let (mut mars, mut rng) = (opened(), StdRng::seed_from_u64(seed));
        mars.tell_hyperlane(Owner, &ExecuteMsg::SetRoute(terms(AVALANCHE))).unwrap();
        let mut routes = [ETHEREUM, AVALANCHE].map(Route::new);
        let backing = |mars: &Mars| (mars.app.dump_wasm_raw(&mars.treasury), mars.solvency().usdm_supply);
        let before = backing(&mars);
        for _ in 0..400 {
            let seconds = *[0, 0, 0, 0, 3 * HOUR, 3 * HOUR, 2 * DAY].choose(&mut rng).unwrap();
            mars.advance(seconds);
            routes.iter_mut().for_each(|route| route.age(seconds));
            seen.extend(routes.choose_mut(&mut rng).unwrap().act(&mut mars, &mut rng));
            routes.iter().for_each(|route| route.assert_matches(&mars));
            assert_eq!(mars.coins_of(&mars.hyperlane, "uusdm"), routes[0].escrow + routes[1].escrow);
        }
        routes.iter_mut().for_each(|route| route.wind_up(&mut mars));
        assert_eq!(mars.coins_of(&mars.hyperlane, "uusdm"), 0);
        assert!(backing(&mars) == before, "the treasury or the supply has changed");
        mars.assert_invariants();
    }
    assert_eq!(seen.len(), 4 + 6, "some outcome of a send or a delivery never occurred: {seen:?}");
}
