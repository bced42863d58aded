//! Reads a contract's storage page by page, and skips the keys that the caller does not want.

use cosmrs::proto::cosmos::base::query::v1beta1::PageRequest;
use cosmrs::proto::cosmwasm::wasm::v1::{Model, QueryAllContractStateRequest, QueryAllContractStateResponse};

use crate::Result;
use crate::chain::Chain;

/// The most entries that wasmd returns at once.
pub const MAX_PAGE: u64 = 100;

/// The entries whose keys `seek` leaves unchanged. For any other key, `seek` returns the next one that may be wanted,
/// or none if there is no such key. `progress` gets the number of entries after each page.
pub async fn scan(
    chain: &Chain,
    contract: &str,
    page_size: u64,
    seek: impl Fn(&[u8]) -> Option<Vec<u8>>,
    mut progress: impl FnMut(usize),
) -> Result<Vec<Model>> {
    let (mut found, mut next) = (vec![], seek(&[]));
    while let Some(start) = next {
        let page = PageRequest { key: start.clone(), limit: page_size, ..Default::default() };
        let request = QueryAllContractStateRequest { address: contract.into(), pagination: Some(page) };
        let QueryAllContractStateResponse { models, pagination } =
            chain.query("/cosmwasm.wasm.v1.Query/AllContractState", &request).await?;
        found.extend(models.into_iter().filter(|model| seek(&model.key).as_ref() == Some(&model.key)));
        progress(found.len());
        next = pagination.filter(|page| !page.next_key.is_empty()).and_then(|page| seek(&page.next_key));
        if next.as_ref().is_some_and(|next| *next <= start) {
            return Err(chain.protocol("it repeats a page of a contract's storage".into()));
        }
    }
    Ok(found)
}
