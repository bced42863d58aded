//! The proposal that a command is about.

use std::str::FromStr;

use mars_inspect::governance::latest::latest_of;
use mars_types::governance::ProposalSummary;

use crate::context::Context;
use crate::failure::Failure;
use crate::submit::flags::TxArgs;

#[derive(Debug, Clone, Copy)]
pub enum Chosen {
    Id(u64),
    /// The sender's latest.
    Mine,
}

impl FromStr for Chosen {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        match text.eq_ignore_ascii_case("mine") {
            true => Ok(Self::Mine),
            false => text.parse().map(Self::Id).map_err(|_| "expected a proposal's id, or mine".into()),
        }
    }
}

impl Chosen {
    pub async fn id(self, context: &Context, tx: &TxArgs) -> Result<u64, Failure> {
        match self {
            Self::Id(id) => Ok(id),
            Self::Mine => {
                let ProposalSummary { proposal, title, .. } =
                    latest_of(context, tx.sender(context)?.as_ref()).await?;
                context.say(format_args!("your latest proposal is {proposal}: {title:?}"));
                Ok(proposal)
            }
        }
    }
}
