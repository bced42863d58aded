//! The chain of `mars-testing`. Generic code is compiled by the first crate that uses it, so this small, optimized
//! crate uses cw-multi-test and bech32 first.

use cosmwasm_std::{Addr, BlockInfo, CosmosMsg, Empty, Querier};
use cw_multi_test::error::AnyResult;
use cw_multi_test::{
    App, AppBuilder, AppResponse, BankKeeper, DistributionKeeper, FailingModule, GovAcceptingModule,
    IbcAcceptingModule, MockApiBech32, StakeKeeper, WasmKeeper,
};

use crate::{PREFIX, SharedStorage};

/// The test chain. All of its state is in one storage, its governance accepts every vote, and packets to other
/// chains are accepted and forgotten.
pub type Chain = App<
    BankKeeper,
    MockApiBech32,
    SharedStorage,
    FailingModule<Empty, Empty, Empty>,
    WasmKeeper<Empty, Empty>,
    StakeKeeper,
    DistributionKeeper,
    IbcAcceptingModule,
    GovAcceptingModule,
>;

pub fn new(block: BlockInfo) -> Chain {
    AppBuilder::new()
        .with_api(MockApiBech32::new(PREFIX))
        .with_storage(SharedStorage::default())
        .with_gov(GovAcceptingModule::new())
        .with_ibc(IbcAcceptingModule::new())
        .with_block(block)
        .build(|_, _, _| {})
}

pub fn address(name: &str) -> Addr {
    MockApiBech32::new(PREFIX).addr_make(name)
}

pub fn execute(chain: &mut Chain, sender: Addr, messages: Vec<CosmosMsg>) -> AnyResult<Vec<AppResponse>> {
    chain.execute_multi(sender, messages)
}

/// Nobody calls this. It makes this crate compile the queries too.
#[inline(never)]
pub fn querier(chain: &Chain) -> &dyn Querier {
    chain
}
