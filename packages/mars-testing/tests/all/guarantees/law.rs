//! The guarantees, split into laws that can fail separately. Their figures come from the manual's page of
//! guarantees, never from a contract's constants.

use std::env;

use Party::{AllFeeders, Dao, Guardian, MostFeeders};

/// A party that a guarantee may trust. Holders, traders, keepers, borrowers, liquidators, vesting XMS, light
/// majorities and whoever orders a block are never trusted.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Party {
    AllFeeders,
    /// Three of the five.
    MostFeeders,
    Guardian,
    /// The majority of staked XMS. A hostile one counts as honest until it has executed a harmful proposal.
    Dao,
}

#[derive(Clone, Copy, PartialEq)]
pub struct Law {
    pub name: &'static str,
    /// The law is checked only while these parties are honest.
    pub trusts: &'static [Party],
}

macro_rules! laws {
    ($($law:ident $name:literal $trusts:tt)*) => {
        impl Law {
            $(pub const $law: Self = Self { name: $name, trusts: &$trusts };)*
            pub const ALL: &[Self] = &[$(Self::$law),*];
        }
    };
}

laws! {
    EXIT_IS_OPEN "G1/all-usdm-can-exit-at-once" [Dao]
    EXIT_PAYS_SHARE "G1/an-exit-pays-its-share" [Dao]
    XMS_FOR_SHORTFALL "G1/xms-covers-only-a-shortfall" [Dao]
    BACKING_STAYS "G1/only-exits-take-backing" [Dao]
    RESERVE_STAYS "G1/only-payouts-take-the-reserve" [Dao]
    QUICK_IS_HARMLESS "G2/quick-proposals-lower-no-exit" []
    SEVEN_DAYS "G2/harm-waits-seven-days" []
    BOND_WAITS "G2/the-bond-waits-seven-days" []
    PRICE_EXISTS "G3/three-feeders-give-a-price" [MostFeeders, Dao]
    PRICE_IS_HONEST "G3/the-price-follows-them" [MostFeeders, Dao]
    XMS_IS_HONEST "G3/xms-follows-them-too" [MostFeeders, Dao]
    FULL_CREDIT "G3/a-minority-cannot-cut-a-mint" [MostFeeders, Dao]
    SLOW_EXIT_PRICE "G4/exit-prices-fall-slowly" [Dao]
    SLOW_RISE "G4/prices-rise-slowly" [Dao]
    XMS_AT_AVERAGE "G4/reports-cannot-cheapen-xms" [Dao]
    SLOW_LIQUIDATION "G4/loan-prices-fall-slowly" [Dao]
    FROZEN_PRICE "G4/a-paused-price-stays" [Dao]
    NO_GAP "G4/pauses-have-no-gap" [Guardian, Dao]
    LIFT "G5/a-pause-ends-in-an-hour" [Guardian, Dao]
    CALM_GUARD "G5/true-reports-pause-nothing" [AllFeeders, Guardian, Dao]
    CHEAP_LATENESS "G5/lateness-costs-little" [AllFeeders, Guardian, Dao]
    MINT_LIMIT "G6/one-mint-limit-a-day" [Dao]
    POOL_RECOVERS "G6/a-pushed-price-recovers" [Dao]
    WITHIN_LIMITS "G7/a-message-keeps-its-limits" []
    PRICED_FORECLOSURE "G8/foreclosure-with-a-price" [MostFeeders, Dao]
    UNPRICED_FORECLOSURE "G8/foreclosure-without-a-price" [MostFeeders, Dao]
    FAIR_AUCTION "G8/nothing-is-sold-for-nothing" [MostFeeders, Dao]
    NO_HEAD_START "G8/doubtful-notes-do-not-trade" [MostFeeders, Dao]
    PAUSED_COLLATERAL "G8/paused-collateral-is-not-foreclosed" [MostFeeders, Dao]
    STAKERS_REFUSE "G9/stakers-can-refuse" []
    ONE_MAJORITY "G9/also-a-light-proposal" []
    EXIT_AT_PAR "G10/an-exit-pays-one-usdc" [Dao]
    DAILY_XMS "G11/redemptions-pay-one-limit-a-day" [Dao]
    XMS_PER_USDM "G11/an-exit-pays-limited-xms" [Dao]
    BOUNDED_LOSS "losses/no-gain-exceeds-the-table" [Dao]
    NO_FALSE_START "recovery/a-pause-starts-none" [Dao]
    NO_FALSE_END "recovery/a-pause-ends-none" [Dao]
    DEPOSITS_STAY "light/deposits-and-collateral-come-back" [AllFeeders, Dao]
    LIQUIDITY_STAYS "light/pools-keep-their-liquidity" [Dao]
    NO_OTHER_GAIN "light/the-trader-gains-nothing-else" [AllFeeders, Dao]
}

impl Law {
    /// Whether only the search of `light.rs` checks it.
    pub fn is_light(&self) -> bool {
        self.name.starts_with("light/")
    }

    /// The laws whose names start with `MARS_SIMULATION_LAW`: all of them by default.
    pub fn selected() -> impl Iterator<Item = Self> {
        let prefix = env::var("MARS_SIMULATION_LAW").unwrap_or_default();
        assert!(Self::ALL.iter().any(|law| law.name.starts_with(&prefix)), "no law starts with {prefix}");
        Self::ALL.iter().copied().filter(move |law| law.name.starts_with(&prefix))
    }
}
