//! The gRPC query services of wasmd's modules. They read only the state; queries about blocks and
//! transactions are in `mars-node`.

mod auth;
mod authz;
mod bank;
mod call;
mod economy;
mod empty;
mod feegrant;
mod wasm;

use mars_codec::error::Result;

pub use call::{Call, Validator, invalid_request};
pub use economy::historical_info;

/// The encoded response of `method` of `service`, or `None` if no module has that method.
pub fn answer(call: &Call<'_>, service: &str, method: &str) -> Option<Result<Vec<u8>>> {
    match service {
        "cosmos.auth.v1beta1.Query" => auth::answer(call, method),
        "cosmos.authz.v1beta1.Query" => authz::answer(call, method),
        "cosmos.bank.v1beta1.Query" => bank::answer(call, method),
        "cosmos.feegrant.v1beta1.Query" => feegrant::answer(call, method),
        "cosmwasm.wasm.v1.Query" => wasm::answer(call, method),
        _ => economy::answer(call, service, method).or_else(|| empty::answer(call, service, method)),
    }
}
