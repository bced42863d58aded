//! Builds and verifies airdrop lists, without sending transactions.

mod build;
mod funding;
mod verify;

use crate::args::airdrop::Airdrop;
use crate::context::Context;
use crate::failure::Outcome;

impl Airdrop {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Build(build) => build.run(context),
            Self::Verify(verify) => verify.run(context).await,
        }
    }
}
