//! What 0.16.0 added to `mars-query`.

use mars_codec::error::Error;
use mars_query::{Call, historical_info};
use tendermint_proto::types::Header;

calls! {
    [I1: FnOnce(u64) -> Option<Header>] historical_info(&Call, I1) -> Result<Vec<u8>, Error>;
}
