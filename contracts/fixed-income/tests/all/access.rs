//! Who may send what, and which messages take coins.

use cosmwasm_std::Coin;
use cw_ownable::Action;
use mars_types::fixed_income::{Cw20HookMsg, ExecuteMsg, Params, Switch};
use mars_types::RefusalCode;

use super::world::{btc, usdc, World, BTC, DATE, ONE};

#[test]
fn settings_need_the_owner_and_pauses_the_guardian() {
    let asset = || btc().into();
    let of_owner = [
        ExecuteMsg::ListCollateral { asset: asset(), cap: ONE.into() },
        ExecuteMsg::UpdateCollateral { asset: asset(), cap: ONE.into(), open: true },
        ExecuteMsg::UpdateParams { params: Params::default() },
        ExecuteMsg::SetReserveFloor { floor: ONE.into() },
        ExecuteMsg::ConfirmPause { switch: Switch::Trade },
        ExecuteMsg::Unpause { switch: Switch::Trade },
        ExecuteMsg::SetGuardian { guardian: None },
        ExecuteMsg::UpdateOwnership(Action::RenounceOwnership),
    ];
    let of_guardian = [
        ExecuteMsg::LowerCap { asset: asset(), cap: ONE.into() },
        ExecuteMsg::Pause { switch: Switch::Trade },
    ];
    let mut world = World::state_a();
    let code = |world: &mut World, who: &str, msg: &ExecuteMsg| {
        world.tell(who, msg).err().map(|refusal| refusal.code)
    };
    for msg in &of_owner {
        for who in ["guardian", "ada"] {
            assert_eq!(code(&mut world, who, msg), Some(RefusalCode::Unauthorized), "{who}: {msg:?}");
        }
        assert_ne!(code(&mut world, "owner", msg), Some(RefusalCode::Unauthorized), "{msg:?}");
    }
    let mut world = World::state_a();
    for msg in &of_guardian {
        assert_eq!(code(&mut world, "ada", msg), Some(RefusalCode::Unauthorized), "{msg:?}");
        assert_eq!(code(&mut world, "guardian", msg), None, "{msg:?}");
    }
}

/// Nobody spends what belongs to somebody else: every message is about the sender.
#[test]
fn a_stranger_has_nothing_to_sell_take_or_claim() {
    let mut world = World::state_a();
    assert_eq!(world.sell("ada", DATE, ONE).unwrap_err().code, RefusalCode::Balance);
    assert_eq!(world.withdraw("ada", DATE, ONE).unwrap_err().code, RefusalCode::Balance);
    assert_eq!(world.take("ada", &btc(), 1).unwrap_err().code, RefusalCode::NotFound);
    assert_eq!(world.roll("ada", [DATE, DATE + 1], &btc(), ONE).unwrap_err().code, RefusalCode::NotFound);
    world.chain.set_time(DATE);
    assert_eq!(world.claim("ada", DATE).unwrap_err().code, RefusalCode::TooSmall);
}

#[test]
fn only_usdm_pays_and_only_borrowing_takes_coins() {
    let mut world = World::state_a();
    let (ada, owner, contract) = (world.account("ada"), world.account("owner"), world.contract.clone());
    let fake = world.chain.token(&owner, "FAKE");
    world.chain.mint(&owner, &mars_types::Asset::Cw20(fake.clone()), &ada, 1_000 * ONE);
    let lend = Cw20HookMsg::Lend { date: DATE, notes: ONE.into(), deadline: u64::MAX, recipient: None };
    for hook in [lend, Cw20HookMsg::Fund { date: None }] {
        let refusal = world.chain.send(&ada, &fake, &contract, ONE, &hook).unwrap_err();
        assert_eq!(refusal.code, RefusalCode::WrongToken);
    }
    let refusal = world.chain.send(&ada, &fake, &contract, ONE, &"borrow").unwrap_err();
    assert_eq!(refusal.code, RefusalCode::UnknownHook);
    world.give("ada", &usdc(), ONE);
    let coins = [Coin::new(ONE, "uusdc")];
    let take = ExecuteMsg::Take { date: DATE, asset: btc().into(), amount: BTC.into(), recipient: None };
    for msg in [take, ExecuteMsg::Collect {}] {
        let refusal = world.chain.execute(&ada, &contract, &msg, &coins).unwrap_err();
        assert_eq!(refusal.code, RefusalCode::WrongFunds);
    }
}
