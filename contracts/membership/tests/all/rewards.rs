//! Rewards of tokens: M11, and attacks 7 and 9.

use mars_sandbox::refused;
use mars_types::circulating::NonCirculatingResponse;
use mars_types::membership::{Cw20HookMsg, ExecuteMsg, NftInfoResponse, QueryMsg, RewardResponse};
use mars_types::RefusalCode;

use super::world::{code, World, DAY, NOW, ONE};

const EACH: u128 = 5 * ONE;

fn fund(world: &mut World, who: &str, amount: u128, days: u64) -> Result<(), mars_types::Refusal> {
    let until = world.chain.now() + days * DAY;
    let reward = Cw20HookMsg::Reward { drop: 2, each: EACH.into(), until };
    world.send(who, &world.xms.clone(), amount, &reward).map(|_| ())
}

fn claim(tokens: &[&str]) -> ExecuteMsg {
    ExecuteMsg::ClaimReward { token_ids: tokens.iter().map(ToString::to_string).collect() }
}

#[test]
fn m11_enough_for_every_token() {
    let mut world = World::new();
    for number in 0..991 {
        world
            .tell(&format!("member{}", number / 100), &ExecuteMsg::Mint { drop: 2, proof: None, limit: None })
            .unwrap();
    }
    world.tell("member0", &ExecuteMsg::Burn { token_id: "1".into() }).unwrap();
    assert_eq!(code(fund(&mut world, "member0", 4_950 * ONE, 30)), RefusalCode::Unauthorized);
    for days in [6, 366] {
        assert_eq!(code(fund(&mut world, "owner", 4_950 * ONE, days)), RefusalCode::InvalidInput);
    }
    fund(&mut world, "owner", 4_950 * ONE, 30).unwrap();
    let reward = world.drop(2).reward.unwrap();
    assert_eq!((reward.each.u128(), reward.left.u128()), (EACH, 4_950 * ONE));
    world.assert_invariants();
}

/// The vote was about three tokens, and then holders burned or minted some.
#[test]
fn a_voted_reward_is_paid_to_any_number_of_tokens() {
    for (tokens, each, returned) in [(0, 0, 3 * EACH), (2, EACH, EACH), (3, EACH, 0), (7, 2_142_857, 1)] {
        let mut world = World::new();
        let ids: Vec<String> = (0..tokens).map(|_| world.mint("ada", 2).unwrap()).collect();
        let before = world.balance("owner", &world.xms);
        fund(&mut world, "owner", 3 * EACH, 30).unwrap();
        assert_eq!(world.balance("owner", &world.xms) - before, returned, "{tokens} tokens");
        world.assert_invariants();
        for id in &ids {
            world.tell("ada", &claim(&[id])).unwrap();
        }
        assert_eq!(world.balance("ada", &world.xms), tokens * each, "{tokens} tokens");
        assert_eq!(world.ask::<NonCirculatingResponse>(&QueryMsg::NonCirculating {}).amount.u128(), 0);
    }
}

#[test]
fn each_token_brings_its_reward_once() {
    let mut world = World::new();
    let [one, other] = [0; 2].map(|_| world.mint("ada", 2).unwrap());
    assert_eq!(code(world.tell("ada", &claim(&[&one]))), RefusalCode::NotFound);
    fund(&mut world, "owner", 2 * EACH, 30).unwrap();
    refused(fund(&mut world, "owner", 2 * EACH, 30), RefusalCode::TooEarly, NOW, NOW + 30 * DAY + 1);
    // Made after the funding.
    let late = world.mint("ada", 2).unwrap();
    refused(world.tell("ada", &claim(&[&late])), RefusalCode::Duplicate, &late, "once");
    refused(world.tell("ada", &claim(&[&one, &one])), RefusalCode::Duplicate, &one, "once");
    world.tell("ada", &claim(&[&one])).unwrap();
    assert_eq!(world.balance("ada", &world.xms), EACH);
    // A buyer sees which token still brings it, and nobody burns that by mistake.
    let waits = |world: &World, token: &str| {
        let told: NftInfoResponse = world.ask(&QueryMsg::NftInfo { token_id: token.into() });
        let reward: RewardResponse = world.ask(&QueryMsg::Reward { token_id: token.into() });
        let shown = told.extension.attributes.iter().any(|entry| entry.trait_type == "reward");
        assert_eq!(shown, !reward.waiting.is_zero());
        shown
    };
    assert_eq!([&one, &other, &late].map(|token| waits(&world, token)), [false, true, false]);
    let burn = ExecuteMsg::Burn { token_id: other.clone() };
    refused(world.tell("ada", &burn), RefusalCode::RewardWaits, &other, "claimed");
    world.transfer("ada", "bo", &other).unwrap();
    assert_eq!(code(world.tell("ada", &claim(&[&other]))), RefusalCode::Unauthorized);
    world.tell("bo", &claim(&[&other])).unwrap();
    world.assert_invariants();
}

#[test]
fn what_nobody_claimed_goes_to_the_fee_collector() {
    let mut world = World::new();
    let token = world.mint("ada", 2).unwrap();
    fund(&mut world, "owner", EACH, 7).unwrap();
    let held =
        |world: &World| world.ask::<NonCirculatingResponse>(&QueryMsg::NonCirculating {}).amount.u128();
    assert_eq!(held(&world), EACH);
    let end = ExecuteMsg::EndReward { drop: 2 };
    refused(world.tell("bo", &end), RefusalCode::TooEarly, NOW, NOW + 7 * DAY + 1);
    world.chain.advance(7 * DAY + 1);
    assert_eq!(code(world.tell("ada", &claim(&[&token]))), RefusalCode::NotFound);
    world.tell("bo", &end).unwrap();
    assert_eq!((held(&world), world.balance("collector", &world.xms)), (0, EACH));
    assert_eq!(code(world.tell("bo", &end)), RefusalCode::NotFound);
    // The next round pays again, and ends the one before if nobody did.
    for _ in 0..2 {
        fund(&mut world, "owner", EACH, 7).unwrap();
        world.chain.advance(7 * DAY + 1);
    }
    assert_eq!(world.balance("collector", &world.xms), 2 * EACH);
    world.assert_invariants();
}
