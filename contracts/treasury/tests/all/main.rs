//! Tests of the treasury with the whole protocol deployed. Each attack scenario has its own file.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

/// One USDM, XMS, USDC, BUSD or US dollar.
pub const ONE: u128 = 1_000_000;
pub const THOUSAND: u128 = 1_000 * ONE;
pub const MILLION: u128 = 1_000 * THOUSAND;

/// Larger classes and lower fees than the defaults, for round numbers.
pub fn wide_classes() -> mars_testing::MarsBuilder {
    use mars_types::Bps;
    mars_testing::Mars::builder().params(|params| {
        params.class_limit.gold = Bps(3_000);
        params.class_limit.layer_one = Bps(2_500);
        params.class_limit.defi = Bps(1_000);
        params.mint_fee.gold = Bps(10);
        params.mint_fee.layer_one = Bps(10);
        params.mint_fee.defi = Bps(30);
    })
}

mod absurd_opening;
mod access;
mod allocate_sandwich;
mod allocation_limits;
mod allocations;
mod assets;
mod backing;
mod borrowed_liquidity;
mod budgets_cut_for_a_block;
mod cap_pump;
mod circulating;
mod depth;
mod donation_moves_nothing;
mod drained_by_vote;
mod empty_initial_budget;
mod epochs;
mod exit_attacks;
mod exit_prices;
mod exit_window;
mod fake_token_mint;
mod false_fall;
mod false_rise;
mod fee_income;
mod flash_sequences;
mod grown;
mod guardian_overreach;
mod halted_chain;
mod hostile_token;
mod late_feeders;
mod launch;
mod layers;
mod limits;
mod migrate;
mod mint;
mod mint_refusals;
mod moving_market;
mod own_pool_cap_bypass;
mod ownership;
mod params;
mod pauses;
mod permanent_stress;
mod poisoned_claim;
mod positions;
mod properties;
mod pushed_exit;
mod queue;
mod queue_jump;
mod recovery;
mod recovery_claims;
mod recovery_pauses;
mod redeem;
mod reserve_drain;
mod reserve_limits;
mod round_trip_profit;
mod roundings;
mod runs;
mod same_block_budget_split;
mod solvency;
mod stale_price_mint;
mod surplus;
mod votes_elsewhere;
mod xms_deposits;
mod xms_pairing_split;
