use mars_client::ibc::ConnectionEnd;
use marsd::tested::channels::{End, file};

#[test]
fn the_chains_are_in_alphabetical_order_with_their_own_ids() {
    let end = |chain_name, n: u8| End {
        chain_name,
        chain_id: format!("{chain_name}-1"),
        connection: ConnectionEnd {
            client_id: format!("07-tendermint-{n}"),
            connection_id: format!("connection-{n}"),
        },
        channel_id: format!("channel-{n}"),
    };
    let (path, content) = file("..", [end("mars", 0), end("injective", 9)]);
    assert_eq!(path, "_IBC/injective-mars.json");
    assert_eq!(content["chain_1"]["connection_id"], "connection-9");
    assert_eq!(content["channels"][0]["chain_1"]["channel_id"], "channel-9");
}
