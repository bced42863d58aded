//! Attack: vouchers of another channel, port or token.

use cosmwasm_std::to_json_binary;
use mars_types::RefusalCode::{InvalidInput, NotListed};

use super::world::{account, home, World, CHANNEL, COUNTERPARTY_CHANNEL};
use super::ONE;

#[test]
fn vouchers_return_only_over_their_own_channel() {
    let mut world = World::new(1_000_000 * ONE, 1_000_000 * ONE);
    world.send(100 * ONE).unwrap();
    let (usdm, xms) = (account("usdm"), account("xms"));
    let cases = [
        (format!("transfer/channel-8/cw20:{usdm}"), InvalidInput),
        (format!("wasm.osmo1bridge/{COUNTERPARTY_CHANNEL}/cw20:{usdm}"), InvalidInput),
        (format!("transfer/channel-1/transfer/{COUNTERPARTY_CHANNEL}/cw20:{usdm}"), InvalidInput),
        (format!("cw20:{usdm}"), InvalidInput),
        (format!("transfer/{COUNTERPARTY_CHANNEL}/{usdm}"), InvalidInput),
        ("uosmo".to_string(), InvalidInput),
        (String::new(), InvalidInput),
        (format!("transfer/{COUNTERPARTY_CHANNEL}/cw20:{xms}"), NotListed),
        (format!("transfer/{COUNTERPARTY_CHANNEL}/cw20:"), NotListed),
    ];
    for (denom, code) in cases {
        let mut forged = home(ONE);
        forged.denom = denom;
        let refusal = world.receive(forged).unwrap_err();
        assert_eq!(refusal.code, code, "{refusal}");
    }
    // Another channel to the same chain, with a denom that is right for it.
    world.connect("channel-1", "channel-8", "connection-0");
    let mut forged = home(ONE);
    forged.denom = format!("transfer/channel-8/cw20:{usdm}");
    let refusal = world.receive_over("channel-1", "channel-8", to_json_binary(&forged).unwrap()).unwrap_err();
    assert_eq!(refusal.code, NotListed);
    world.receive_over(CHANNEL, COUNTERPARTY_CHANNEL, to_json_binary(&home(ONE)).unwrap()).unwrap();
}
