//! The gateway for orders from other chains.

use mars_types::gateway::{OutboxResponse, OutboxesResponse, PaymentsResponse, QueryMsg};

use crate::network::names::GATEWAY;

contract! {
    /// The gateway for orders from other chains.
    Gateway = gateway(GATEWAY);

    Outbox => fn outbox(owner: String) -> OutboxResponse;
    Outboxes => fn outboxes(start_after: Option<String>, limit: Option<u32>) -> OutboxesResponse;
    Payments => fn payments() -> PaymentsResponse;
}
