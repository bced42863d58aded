//! `mars-query` as released in 0.15.0.

use mars_codec::error::Error;
use mars_exec::context::Ctx;
use mars_query::{Call, Validator, answer, invalid_request};
use prost::{DecodeError, Message};

constructs! {
    Call<'static> { ctx: Ctx, validator: Validator<'static>, path: &'static str, request: &'static [u8] }
    Validator<'static> { moniker: &'static str, address: &'static [u8], key: &'static [u8], power: u32 }
}

calls! {
    answer(&Call<'_>, &str, &str) -> Option<Result<Vec<u8>, Error>>;
    [Q: Message + Default, A: Message, I1: FnOnce(&Ctx, Q) -> Result<A, Error>]
        Call::handle::<Q, A>(&Call<'_>, I1) -> Result<Vec<u8>, Error>;
    [A: Message] Call::respond(&Call<'_>, &A) -> Result<Vec<u8>, Error>;
    invalid_request(&str, &[u8], &DecodeError) -> Error;
}
