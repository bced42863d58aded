//! The Hyperlane routes.

use mars_types::hyperlane::{ConfigResponse, QueryMsg, RoutesResponse, Switch};
use mars_types::pause::PausesResponse;

use crate::network::names::HYPERLANE;

contract! {
    /// The Hyperlane routes.
    Hyperlane = hyperlane(HYPERLANE);

    Config => fn config() -> ConfigResponse;
    Routes => fn routes() -> RoutesResponse;
    Pauses => fn pauses() -> PausesResponse<Switch>;
}
