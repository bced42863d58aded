//! Values gains at true prices, and compares them with the manual's table of what can be lost.

use std::fs;
use std::path::Path;

use cosmwasm_std::Decimal;
use mars_testing::Actor::Attacker;
use mars_testing::Token::{Btc, Usdc, Xms};

use super::law::Law;
use super::stage::Stage;
use super::world::{BACKING, World, times, value};
use crate::ONE;
use crate::simulation::DAY;

const PAGE: &str = "../../docs/protocol/losses.md";
/// The heading of the page's first table.
const AT_LAUNCH: &str = "At launch";
/// The heading of the table that has only the rows that differ in stage 2.
const LATER: &str = "In stage 2";
/// The one row for every way to take XMS from the reserve.
pub const DRAIN: &str = "Anybody takes XMS at a false price";

impl World {
    /// What the attacker owns, in µUSD. USDM counts as what it promises: one USDC in stage 1, and then a dollar.
    pub fn wealth(&self) -> u128 {
        let market = &self.scene.feeders.market;
        let usdm = if self.scene.stage == Stage::One { market[&Usdc] } else { Decimal::one() };
        let assets =
            [Usdc, Btc, Xms].map(|token| value(token, self.mars.balance(Attacker, token), market[&token]));
        assets.iter().sum::<u128>() + times(self.mars.usdm_of(Attacker), usdm)
    }

    /// The backing beyond a dollar per USDM, in µUSD.
    pub fn surplus(&self) -> u128 {
        let held = |token| value(token, self.mars.held(token), self.scene.feeders.market[&token]);
        BACKING.map(held).iter().sum::<u128>().saturating_sub(self.mars.usdm_supply())
    }

    /// The table's cell for this event in the current stage.
    pub fn cell(&self, event: &str) -> String {
        let titles: &[&str] = if self.scene.stage == Stage::One { &[AT_LAUNCH] } else { &[LATER, AT_LAUNCH] };
        let page = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(PAGE)).unwrap();
        let section = |title: &str| page.split("\n## ").find(|text| text.starts_with(title)).unwrap();
        let tables: String = titles.iter().copied().map(section).collect();
        let row = tables.lines().find(|line| line.starts_with(&format!("| {event}")));
        row.unwrap_or_else(|| panic!("the table of losses lacks {event:?}")).split('|').nth(3).unwrap().into()
    }

    /// The figures of that cell, in µUSD.
    pub fn figures(&self, event: &str) -> Vec<u128> {
        let parse = |figure: &str| {
            let digits = figure.chars().filter(|sign| *sign != ',').take_while(char::is_ascii_digit);
            digits.collect::<String>().parse::<u128>().unwrap() * ONE
        };
        self.cell(event).split('$').skip(1).map(parse).collect()
    }

    /// The first of them, or 0 if there is none.
    pub fn published(&self, event: &str) -> u128 {
        self.figures(event).first().copied().unwrap_or(0)
    }

    /// Values all XMS that `theft` takes from the reserve, whatever the thief pays for it. Checks and returns what
    /// exceeds the table's daily figure, counted from the first redemption.
    #[track_caller]
    pub fn check_drain(&mut self, theft: impl FnOnce(&mut Self)) -> u128 {
        let (reserve, earlier) = (self.mars.xms_of(&self.mars.treasury), self.scene.payouts.len());
        theft(self);
        let lost =
            value(Xms, reserve - self.mars.xms_of(&self.mars.treasury), self.scene.feeders.market[&Xms]);
        let seconds = self.scene.payouts.get(earlier).map_or(0, |(first, _)| self.mars.now() - first);
        let daily = self.figures(DRAIN).last().unwrap() * u128::from(seconds) / u128::from(DAY);
        self.check_loss(DRAIN, lost.saturating_sub(daily), 0)
    }

    /// Checks a loss in µUSD. If the table allows the surplus too, returns and records only the rest.
    #[track_caller]
    pub fn check_loss(&mut self, event: &'static str, loss: u128, surplus: u128) -> u128 {
        let (stage, cell) = (self.scene.stage, self.cell(event));
        let loss = if cell.contains("surplus") { loss.saturating_sub(surplus) } else { loss };
        let holds = loss / ONE <= self.published(event) / ONE;
        self.check(
            Law::BOUNDED_LOSS,
            holds,
            format_args!("{event}: ${} in stage {stage:?}, above{cell}", loss / ONE),
        );
        let tally = self.tally(event);
        tally.done += 1;
        tally.record(&format!("stage {stage:?}"), loss / ONE);
        loss
    }
}
