//! The chain's active validators.

use std::collections::BTreeMap;

use cosmrs::proto::cosmos::base::query::v1beta1::PageResponse;
use cosmrs::proto::cosmos::staking::v1beta1 as staking;
use cosmwasm_std::Uint128;
use prost::Message;

use crate::chain::{Chain, first_page, next_page};
use crate::{Error, Result};

/// A node that returns more pages than this is broken.
const MAX_PAGES: usize = 100;

/// Omits the description, in which the chain accepts bytes that are not UTF-8.
#[derive(Message)]
struct Validator {
    #[prost(string, tag = "1")]
    operator_address: String,
    #[prost(string, tag = "5")]
    tokens: String,
}

#[derive(Message)]
struct Page {
    #[prost(message, repeated, tag = "1")]
    validators: Vec<Validator>,
    #[prost(message, optional, tag = "2")]
    pagination: Option<PageResponse>,
}

impl Chain {
    /// Queries the stake of each validator in the active set, by operator address.
    pub async fn bonded_validators(&self) -> Result<BTreeMap<String, Uint128>> {
        let (mut stakes, mut pagination) = (BTreeMap::new(), first_page());
        for _ in 0..MAX_PAGES {
            let status = staking::BondStatus::Bonded.as_str_name().into();
            let request = staking::QueryValidatorsRequest { status, pagination };
            let page: Page = self.query("/cosmos.staking.v1beta1.Query/Validators", &request).await?;
            for Validator { operator_address, tokens } in page.validators {
                let invalid = |_| Error::Internal(format!("the node sent {tokens:?} as a validator's stake"));
                stakes.insert(operator_address, tokens.parse().map_err(invalid)?);
            }
            pagination = next_page(page.pagination);
            if pagination.is_none() {
                return Ok(stakes);
            }
        }
        Err(Error::Internal(format!("the node has more than {MAX_PAGES} pages of validators")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_moniker_that_is_not_utf8_does_not_hide_the_validator() {
        let bytes: &[u8] = b"\x0a\x01v\x2a\x017\x3a\x03\x0a\x01\xff";
        assert!(staking::Validator::decode(bytes).is_err());
        let Validator { operator_address, tokens } = Validator::decode(bytes).unwrap();
        assert_eq!([operator_address, tokens], ["v", "7"]);
    }
}
