//! The IBC bridge for cw20 tokens.

use mars_types::bridge::{LanesResponse, PortResponse, QueryMsg};

use crate::network::names::BRIDGE;

contract! {
    /// The IBC bridge for cw20 tokens.
    Bridge = bridge(BRIDGE);

    Port => fn port() -> PortResponse;
    Lanes => fn lanes() -> LanesResponse;
}
