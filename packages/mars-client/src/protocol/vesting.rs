//! The vesting of XMS.

use mars_types::vesting::{AccountResponse, QueryMsg};

use crate::network::names::VESTING;

contract! {
    /// The vesting of XMS.
    Vesting = vesting(VESTING);

    Account => fn account(address: String) -> AccountResponse;
}
