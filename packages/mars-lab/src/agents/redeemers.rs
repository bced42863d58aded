//! Arbitrage below a dollar: buy coins for less than the protocol pays for them.

use crate::coin::Agent::Redeemers as Me;
use crate::world::World;

pub fn act(world: &mut World) {
    world.collect(Me);
    world.sell_paid_shares(Me);
    if world.view().shared_out {
        world.exit_queue(Me);
    }
    redeem(world);
    exit(world);
}

/// Redeems for share tokens. The required margin grows with each day in the queue.
fn redeem(world: &mut World) {
    for _ in 0..10 {
        let view = world.view();
        let Some(redemption) = view.redemption else { return };
        let (price, depth) = (world.market.share_usdc(), world.market.depth());
        let worth = redemption.usdc + redemption.shares * price * 0.995 * world.slip();
        let queued = redemption.now < 100.0;
        let days = if queued { 1.0 + view.queue / redemption.daily.max(1.0) } else { 0.0 };
        let bid = worth - world.behaviour.margin - world.behaviour.waiting * days;
        let capital = world.behaviour.capital * view.owned - world.coin.waiting(Me);
        if view.price >= bid || capital < 1_000.0 {
            return;
        }
        let max_usdc = if queued { capital } else { (redemption.now * view.price).min(capital) };
        let max_usdc =
            if redemption.shares > 0.0 { max_usdc.min(0.05 * depth / redemption.shares) } else { max_usdc };
        let Some(coins) = buy_until(world, bid, max_usdc) else { return };
        let rest = coins - world.redeem(Me, coins, true);
        if rest > 1.0 {
            world.sell(Me, rest);
        }
        if queued {
            return;
        }
    }
}

/// Exits for a share of the assets, which is paid immediately, so that the same capital can be used again.
fn exit(world: &mut World) {
    for _ in 0..20 {
        let view = world.view();
        let Some(exit) = view.exit.filter(|exit| exit.left > 1_000.0) else { return };
        let bid = exit.pays - world.behaviour.margin;
        if view.price >= bid {
            return;
        }
        let max_usdc = (exit.left * view.price).min(world.behaviour.capital * view.owned);
        let Some(coins) = buy_until(world, bid, max_usdc) else { return };
        let rest = coins - world.exit(Me, coins);
        if rest > 1.0 {
            world.sell(Me, rest);
        }
    }
}

/// Buys coins for at most `max_usdc` until the next one costs `price`. None if there is little to buy.
fn buy_until(world: &mut World, price: f64, max_usdc: f64) -> Option<f64> {
    let spend = world.view().pool.usdc_until(price).min(max_usdc);
    if spend < 200.0 { None } else { world.buy(Me, spend) }
}
