//! The production deployment, what goes on around it, and the checking of laws.

use std::fmt::{Arguments, Debug};

use cosmwasm_std::{Addr, CosmosMsg, Decimal, Uint128, to_json_binary};
use cw20::Cw20ExecuteMsg;
use mars_deploy::deployment::Deployment;
use mars_testing::{Mars, Snapshot, Token, Who};
use mars_types::{Asset, Bps, fixed_income, governance, treasury};
use serde::Serialize;

use super::dao::{self, Passed};
use super::feeders::Feeders;
use super::guard::Guard;
use super::guardian::Switch;
use super::law::{Law, Party};
use super::loans::LoanKey;
use super::minting::Mints;
use super::stage::Stage;
use super::{Act, all_actions, deployment, exits, launch, light};
use crate::simulation::action::Action;
use crate::simulation::search::{Log, Simulator, Tallies, Tally};
use crate::simulation::{DAY, Outcome};
use crate::{ONE, totals};

/// The treasury's external assets. In stage 1, BTC only secures loans.
pub const BACKING: [Token; 2] = [Token::Usdc, Token::Btc];

/// What the simulator knows besides the chain's state.
#[derive(Clone, Default)]
pub struct Scene {
    steps: usize,
    pub stage: Stage,
    pub dishonest: Vec<Party>,
    pub has_hostile_majority: bool,
    /// Whether the DAO has the quorum of the deployment file, instead of a lower one.
    pub has_full_quorum: bool,
    pub feeders: Feeders,
    pub guard: Guard,
    /// The switches that the guardian keeps paused, and when it last paused each.
    pub held: Vec<(Switch, u64)>,
    pub passed: Vec<Passed>,
    pub mints: Mints,
    pub loans: Vec<LoanKey>,
    /// The treasury's balances of [`BACKING`] after the last step or exit.
    pub backing: [u128; 2],
    /// Its XMS after the last step or payout.
    pub reserve: u128,
    /// Time and amount of all XMS that has left the reserve other than in an exit.
    pub payouts: Vec<(u64, u128)>,
    pub light: light::Ledger,
}

pub struct World {
    pub mars: Mars,
    pub scene: Scene,
    /// The treasury's parameters at deployment.
    pub params: treasury::Params,
    pub loan_terms: fixed_income::Params,
    /// The quorum of light proposals at deployment.
    pub quorum: Bps,
    /// The end of the guardian's term.
    pub sunset: u64,
    beginning: Snapshot,
    laws: Vec<Law>,
    tallies: Tallies,
    log: Log,
}

impl Simulator for World {
    fn create(log: Log) -> Self {
        Self::new(&deployment::load(), Law::selected().collect(), log)
    }

    fn play(&mut self, scenario: &[Action]) {
        self.mars.restore(&self.beginning);
        self.scene = Scene::default();
        for action in scenario {
            self.perform(action, all_actions().find(|(name, ..)| *name == action.name).unwrap().2);
        }
        totals::assert_totals(&self.mars);
    }

    fn results(self) -> (Tallies, Log) {
        (self.tallies, self.log)
    }
}

impl World {
    /// Deploys the file. Only these laws are checked.
    pub fn new(file: &Deployment, laws: Vec<Law>, log: Log) -> Self {
        let mut mars = deployment::deploy(file);
        launch::distribute_xms(&mut mars);
        let dao: governance::ConfigResponse = mars.ask_governance(&governance::QueryMsg::Config {});
        dao::set_quorum(&mut mars, dao::LOW_QUORUM);
        let config = mars.config();
        let loans: fixed_income::ConfigResponse = mars.ask_fixed_income(&fixed_income::QueryMsg::Config {});
        Self {
            beginning: mars.snapshot(),
            mars,
            scene: Scene::default(),
            params: config.params,
            loan_terms: loans.params,
            quorum: dao.params.quorum,
            sunset: config.guardian.unwrap().sunset,
            laws,
            tallies: Tallies::new(),
            log,
        }
    }

    /// Takes one step, and checks the laws that apply to every step.
    pub fn perform(&mut self, action: &Action, act: Act) {
        let name = action.name;
        self.note(format_args!("{name}"));
        let outcome = act(self, &mut action.dice());
        self.note(format_args!("  {outcome:?}"));
        let tally = self.tally(name);
        match outcome {
            Outcome::Done => tally.done += 1,
            Outcome::Idle => tally.idle += 1,
            Outcome::Refused(refusal) => *tally.refused.entry(refusal.code).or_default() += 1,
        }
        exits::check_backing(self);
        self.scene.steps += 1;
        if self.scene.steps.is_multiple_of(totals::INTERVAL) {
            totals::assert_totals(&self.mars);
        }
    }

    pub fn is_honest(&self, party: Party) -> bool {
        !self.scene.dishonest.contains(&party)
    }

    pub fn applies(&self, law: Law) -> bool {
        law.trusts.iter().all(|party| self.is_honest(*party)) && self.laws.contains(&law)
    }

    /// Checks a law whose premise has been reached, and counts that.
    #[track_caller]
    pub fn check(&mut self, law: Law, holds: bool, facts: Arguments) {
        if self.applies(law) {
            assert!(holds, "{}: {facts}", law.name);
            self.tally(law.name).done += 1;
        }
    }

    /// In every period that ends now, the amounts in `history` total at most one limit, plus one per day.
    #[track_caller]
    pub fn check_daily_limit(&mut self, law: Law, history: &[(u64, u128)], limit: u128) {
        let (now, mut total) = (self.mars.now(), 0);
        let excess = history.iter().rev().find_map(|(time, amount)| {
            total += amount;
            (total > limit + limit * u128::from(now - time) / u128::from(DAY)).then_some(now - time)
        });
        if total > limit / 2 {
            self.check(law, excess.is_none(), format_args!("{total} in {excess:?} s, limit {limit}"));
        }
    }

    pub fn tally(&mut self, name: &'static str) -> &mut Tally {
        self.tallies.entry(name).or_default()
    }

    pub fn note(&mut self, text: Arguments) {
        if let Some(log) = &mut self.log {
            log.push(format!("{} {text}", self.mars.now()));
        }
    }

    /// Tries something out, then undoes it.
    pub fn fork<T>(&mut self, attempt: impl FnOnce(&mut Self) -> T) -> T {
        let (chain, scene) = (self.mars.snapshot(), self.scene.clone());
        let result = attempt(self);
        self.mars.restore(&chain);
        self.scene = scene;
        result
    }

    pub fn tell(&mut self, who: impl Who + Debug, call: CosmosMsg) -> Outcome {
        self.note(format_args!("  {who:?}: {call:?}"));
        self.mars.transact(who, vec![call]).into()
    }

    pub fn usdm(&self) -> Asset {
        Asset::Cw20(self.mars.usdm.clone())
    }

    /// A message that sends USDM to a contract's hook.
    pub fn with_usdm(&self, contract: &Addr, usdm: u128, hook: &impl Serialize) -> CosmosMsg {
        let (contract, msg) = (contract.into(), to_json_binary(hook).unwrap());
        self.mars.call(&self.mars.usdm, &Cw20ExecuteMsg::Send { contract, amount: usdm.into(), msg })
    }
}

impl Outcome {
    pub fn is_done(&self) -> bool {
        matches!(self, Self::Done)
    }
}

pub fn times(amount: u128, factor: Decimal) -> u128 {
    Uint128::new(amount).mul_floor(factor).u128()
}

/// The value of base units in µUSD, rounded down.
pub fn value(token: Token, units: u128, price: Decimal) -> u128 {
    times(units * ONE, price) / token.units(1)
}
