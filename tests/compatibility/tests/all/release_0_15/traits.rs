//! Implementations of the traits of 0.15.0, so a new required item is a break. Those of `Backend` and `Who`
//! are in the program of 0.1.0.

use cosmwasm_std::Addr;
use mars_node::backend::Archive;
use mars_node::{Backend, BackendError, Disk, PendingBlock, Retention};
use mars_testing::{Contract, Mars, OnBench};
use mars_types::events::{Mint, TypedEvent};
use mars_votes::{Voter, Votes};
use serde::{Deserialize, Serialize};

use crate::uses::any;

#[derive(Default, Serialize, Deserialize)]
struct Own;

impl TypedEvent for Own {
    const TYPE: &'static str = "own";
    const ATTRIBUTES: &'static [&'static str] = &[];
}

impl Voter for Own {
    type Former = Self;

    fn votes(&self) -> Votes {
        any()
    }

    fn set_votes(&mut self, _: Votes) {}
}

impl OnBench for Own {
    fn address(self, _: &Mars) -> &Addr {
        any()
    }

    fn code(self) -> Box<dyn cw_multi_test::Contract<cosmwasm_std::Empty>> {
        any()
    }
}

implements! {
    [Backend] Disk, mars_node::Memory;
    [OnBench] Contract;
    [TypedEvent + Into<cosmwasm_std::Event>] Mint;
    [Voter] Votes;
    [mars_testing::Who] mars_testing::Actor, Addr, &Addr;
}

calls! {
    Backend::archive(&Disk) -> Archive;
    Backend::block_memory(&Disk) -> Option<usize>;
    Backend::commit_and_archive(&mut Disk, &[PendingBlock], Retention, u64) -> Result<(), BackendError>;
}
