//! The LP token of one pool as an asset of another. LP tokens are burned when sent to the swap contract, so
//! such a pool would count tokens that no longer exist, and pay out those that others left in the contract,
//! including the locked ones. So LP tokens cannot be assets of pools.

use mars_testing::Actor::{Attacker, Owner};
use mars_testing::Token::Usdc;
use mars_testing::{refused, Mars, XMS_USDC};
use mars_types::swap::{ExecuteMsg, NewPool};
use mars_types::{Asset, RefusalCode};

#[test]
fn an_lp_token_cannot_be_an_asset_of_a_pool() {
    let mut mars = Mars::deploy();
    mars.open_pools();
    let usdc = mars.asset(Usdc);
    let lp = Asset::Cw20(mars.swap_pool(XMS_USDC).lp_token);
    for (who, pool) in
        [(Attacker, NewPool::ConstantProduct {}), (Owner, NewPool::Stable { amplification: 100 })]
    {
        for assets in [[&lp, &usdc], [&usdc, &lp]] {
            let assets = assets.map(|asset| asset.clone().into()).into();
            let create = ExecuteMsg::CreatePool { pool: pool.clone(), assets };
            let refusal = mars.assert_unchanged(|mars| mars.tell_swap(who, &create));
            refused(refusal, RefusalCode::InvalidInput, &lp, "not an LP token");
        }
    }
}
