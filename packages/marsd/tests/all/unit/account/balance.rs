use cosmwasm_std::Uint128;
use marsd::tested::balance::Funds;

#[test]
fn the_margin_gives_way_to_the_fee() {
    let sent = |balance: u128| {
        let funds = Funds { balance: balance.into(), fee: Uint128::new(3) };
        funds.affordable(Uint128::new(100), Uint128::new(110)).u128()
    };
    assert_eq!([200, 110, 102, 99].map(sent), [110, 107, 100, 110]);
}
