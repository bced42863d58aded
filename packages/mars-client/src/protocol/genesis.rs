//! The genesis event, which launches USDM.

use mars_types::genesis::{ConfigResponse, EventResponse, QueryMsg};

use crate::network::names::GENESIS;

contract! {
    /// The genesis event, which launches USDM.
    Genesis = genesis(GENESIS);

    Config => fn config() -> ConfigResponse;
    Event => fn event() -> EventResponse;
}
