//! The codes that a contract has run.

use cosmrs::proto::cosmwasm::wasm::v1::{
    ContractCodeHistoryEntry, QueryContractHistoryRequest, QueryContractHistoryResponse,
};

use crate::Result;
use crate::chain::{Chain, first_page, next_page};

/// A contract's instantiation and migrations, oldest first. Fails with `NotFound` if there is no such contract.
pub async fn code_history(chain: &Chain, contract: &str) -> Result<Vec<ContractCodeHistoryEntry>> {
    // The node would return an empty history.
    chain.contract_info(contract).await?;
    let (mut entries, mut pagination) = (vec![], first_page());
    while pagination.is_some() {
        let request = QueryContractHistoryRequest { address: contract.into(), pagination };
        let page: QueryContractHistoryResponse =
            chain.query("/cosmwasm.wasm.v1.Query/ContractHistory", &request).await?;
        entries.extend(page.entries);
        pagination = next_page(page.pagination);
    }
    Ok(entries)
}
