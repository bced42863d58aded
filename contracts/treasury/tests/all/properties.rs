//! Random sequences of all messages by users, feeders, the guardian, the owner and an attacker, while time
//! passes and prices move.
//!
//! Balances add up to the supply and cover the ledgers, every USDM was paid for, the queue is accounted for and
//! paid in order, a pause affects only its switch, and the guardian cannot increase anybody's assets. The harness
//! also checks caps and class limits after every mint, and that simulations match executions.

use mars_testing::Actor::{self, Attacker, Minter, Trader};
use mars_testing::Token;
use proptest::prelude::*;
use proptest::test_runner::FileFailurePersistence;

use self::world::World;

mod calls;
mod world;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Terms {
    Any,
    /// More than the fair result.
    Greedy,
    /// A second ago.
    Late,
}

#[derive(Clone, Debug)]
pub enum Step {
    Mint {
        who: Actor,
        token: Token,
        /// µUSD at the initial price.
        value: u64,
        terms: Terms,
    },
    Redeem {
        who: Actor,
        /// Basis points of the user's balance.
        share: u16,
        queue: bool,
        terms: Terms,
    },
    Settle {
        limit: u32,
    },
    /// One of the claims, by its owner or by somebody else.
    Cancel {
        claim: usize,
        own: bool,
    },
    /// From a claim, or from a user's balance.
    Basket {
        claim: Option<usize>,
        who: Actor,
        share: u16,
    },
    Allocate {
        pool: u32,
        amount: u64,
    },
    /// Percentage of the position, by the owner; or all of it by anyone in recovery.
    WithdrawLiquidity {
        pool: u32,
        part: u8,
        unwind: bool,
    },
    /// Through one of the pools, in either direction.
    Trade {
        pool: u32,
        forth: bool,
        value: u64,
    },
    OwnerDeclaresRecovery,
    OwnerEndsRecovery,
    Fund {
        who: Actor,
        xms: u64,
    },
    Poke,
    Transfer {
        from: Actor,
        to: Actor,
        share: u16,
    },
    Burn {
        who: Actor,
        share: u16,
    },
    Donate {
        token: Token,
        value: u64,
    },
    Wait {
        seconds: u32,
        fresh: bool,
    },
    NextEpoch,
    /// To this percentage of the price.
    Price {
        token: Token,
        percent: u16,
    },
    Disagree {
        token: Token,
        low: u16,
        high: u16,
    },
    StopReports {
        token: Token,
    },
    ResumeReports {
        token: Token,
    },
    GuardianPauses {
        switch: usize,
    },
    GuardianLowers {
        mint_rate: u16,
        mint_floor: u64,
        of_user_owned: u16,
        cap: Option<(Token, u64)>,
    },
    OwnerPauses {
        switch: usize,
    },
    OwnerLifts {
        switch: usize,
    },
    OwnerConfirms {
        switch: usize,
    },
    OwnerUpdatesParams {
        fee: u16,
        limit: u16,
        step: u16,
        floor: u64,
        rate: u16,
    },
    OwnerUpdatesAsset {
        token: Token,
        listed: bool,
        cap: Option<u64>,
    },
    OwnerWithdraws {
        xms: u64,
    },
    OwnerRegisters {
        holder: Option<u64>,
    },
    HolderReports {
        xms: Option<u64>,
    },
    Attack {
        kind: u8,
        amount: u64,
    },
}

fn steps() -> impl Strategy<Value = Vec<Step>> {
    let user = || prop::sample::select(vec![Minter, Trader, Attacker]);
    let token = || prop::sample::select(Token::ALL.to_vec());
    // Log-uniform amounts, from dust to very large.
    let amount = || (0u32..13, 1u64..10_000).prop_map(|(exponent, digits)| digits * 10u64.pow(exponent));
    // Up to $100,000, which a new treasury accepts.
    let worth = || (0u32..9, 1u64..1_000).prop_map(|(exponent, digits)| digits * 10u64.pow(exponent));
    let terms = || prop_oneof![8 => Just(Terms::Any), 1 => Just(Terms::Greedy), 1 => Just(Terms::Late)];
    let switch = || 0usize..10;
    let step = prop_oneof![
        16 => (user(), token(), worth(), terms())
            .prop_map(|(who, token, value, terms)| Step::Mint { who, token, value, terms }),
        10 => (user(), 1u16..=250, any::<bool>(), terms())
            .prop_map(|(who, share, queue, terms)| Step::Redeem { who, share, queue, terms }),
        2 => (user(), 1_000u16..=5_000, Just(true), Just(Terms::Any))
            .prop_map(|(who, share, queue, terms)| Step::Redeem { who, share, queue, terms }),
        4 => (0u32..=31).prop_map(|limit| Step::Settle { limit }),
        2 => (0usize..5, prop::bool::weighted(0.8)).prop_map(|(claim, own)| Step::Cancel { claim, own }),
        4 => (proptest::option::of(0usize..5), user(), 1u16..=10_000)
            .prop_map(|(claim, who, share)| Step::Basket { claim, who, share }),
        4 => (1u32..=2, amount()).prop_map(|(pool, amount)| Step::Allocate { pool, amount }),
        2 => (1u32..=2, 1u8..=100, any::<bool>())
            .prop_map(|(pool, part, unwind)| Step::WithdrawLiquidity { pool, part, unwind }),
        2 => (1u32..=2, any::<bool>(), worth())
            .prop_map(|(pool, forth, value)| Step::Trade { pool, forth, value }),
        1 => Just(Step::OwnerDeclaresRecovery),
        2 => Just(Step::OwnerEndsRecovery),
        1 => (user(), amount()).prop_map(|(who, xms)| Step::Fund { who, xms }),
        2 => Just(Step::Poke),
        2 => (user(), user(), 0u16..=10_000).prop_map(|(from, to, share)| Step::Transfer { from, to, share }),
        1 => (user(), 0u16..=10_000).prop_map(|(who, share)| Step::Burn { who, share }),
        1 => (token(), amount()).prop_map(|(token, value)| Step::Donate { token, value }),
        4 => (1u32..400, any::<bool>()).prop_map(|(seconds, fresh)| Step::Wait { seconds, fresh }),
        1 => (1u32..2_000_000, Just(true)).prop_map(|(seconds, fresh)| Step::Wait { seconds, fresh }),
        6 => Just(Step::NextEpoch),
        3 => (token(), 30u16..300).prop_map(|(token, percent)| Step::Price { token, percent }),
        3 => (token(), 0u16..=200, 0u16..=200).prop_map(|(token, low, high)| Step::Disagree { token, low, high }),
        1 => token().prop_map(|token| Step::StopReports { token }),
        2 => token().prop_map(|token| Step::ResumeReports { token }),
        1 => switch().prop_map(|switch| Step::GuardianPauses { switch }),
        1 => (0u16..600, amount(), 40u16..110, proptest::option::of((token(), amount()))).prop_map(
            |(mint_rate, mint_floor, of_user_owned, cap)| Step::GuardianLowers {
                mint_rate, mint_floor, of_user_owned, cap
            }
        ),
        1 => switch().prop_map(|switch| Step::OwnerPauses { switch }),
        3 => switch().prop_map(|switch| Step::OwnerLifts { switch }),
        1 => switch().prop_map(|switch| Step::OwnerConfirms { switch }),
        2 => (0u16..=110, 0u16..=10_100, 0u16..=510, amount(), 0u16..=10_100).prop_map(
            |(fee, limit, step, floor, rate)| Step::OwnerUpdatesParams { fee, limit, step, floor, rate }
        ),
        2 => (token(), prop::bool::weighted(0.8), proptest::option::of(amount()))
            .prop_map(|(token, listed, cap)| Step::OwnerUpdatesAsset { token, listed, cap }),
        1 => amount().prop_map(|xms| Step::OwnerWithdraws { xms }),
        1 => proptest::option::of(amount()).prop_map(|holder| Step::OwnerRegisters { holder }),
        1 => proptest::option::of(amount()).prop_map(|xms| Step::HolderReports { xms }),
        2 => (any::<u8>(), amount()).prop_map(|(kind, amount)| Step::Attack { kind, amount }),
    ];
    prop::collection::vec(step, 1..60)
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 32,
        failure_persistence: Some(Box::new(FileFailurePersistence::Direct("tests/all/properties.regressions"))),
        ..ProptestConfig::default()
    })]

    #[test]
    fn no_sequence_of_calls_violates_an_invariant(steps in steps()) {
        let mut world = World::new();
        world.check();
        for step in &steps {
            world.apply(step);
        }
    }
}
