//! A call of a gRPC method.

use mars_codec::error::{Error, GrpcCode, Result, UNREADABLE};
use mars_codec::interface::Interface;
use mars_exec::context::Ctx;
use prost::Message;

/// A request, and the chain that it is about.
pub struct Call<'a> {
    /// The state at the requested height.
    pub ctx: Ctx,
    /// The only validator.
    pub validator: Validator<'a>,
    /// The path of the method.
    pub path: &'a str,
    /// The encoded request.
    pub request: &'a [u8],
}

/// The validator that signs the blocks.
pub struct Validator<'a> {
    /// Its name.
    pub moniker: &'a str,
    /// Its consensus address.
    pub address: &'a [u8],
    /// Its ed25519 public key.
    pub key: &'a [u8],
    /// Its voting power.
    pub power: u32,
}

impl Call<'_> {
    /// Decodes the request and encodes the response of `handle`.
    ///
    /// # Errors
    /// The request is invalid, or `handle` fails.
    pub fn handle<Q, A>(&self, handle: impl FnOnce(&Ctx, Q) -> Result<A>) -> Result<Vec<u8>>
    where
        Q: Message + Default,
        A: Message,
    {
        let request =
            Q::decode(self.request).map_err(|error| invalid_request(self.path, self.request, &error))?;
        Ok(handle(&self.ctx, request)?.encode_to_vec())
    }

    /// Returns `answer` without reading the request.
    pub fn respond<A: Message>(&self, answer: &A) -> Result<Vec<u8>> {
        Ok(answer.encode_to_vec())
    }
}

/// The error for a request that cannot be decoded for the method at `path`.
pub fn invalid_request(path: &str, request: &[u8], error: &prost::DecodeError) -> Error {
    let kind =
        Interface::recorded().ok().and_then(|interface| interface.method(path)).map(|method| method.input());
    let reason = kind.and_then(|kind| mars_codec::tx::decode_error(kind.full_name(), request));
    GrpcCode::Internal.error(format!("{UNREADABLE}{}", reason.unwrap_or_else(|| error.to_string())))
}
