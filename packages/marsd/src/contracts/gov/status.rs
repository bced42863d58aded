//! The states by which `query gov proposals` filters.

use mars_types::governance::Status::{self, *};

pub type Wanted = &'static [Status];

static ALL: [Status; 10] =
    [Pending, Active, Defeated, Succeeded, Queued, Ready, Executed, Expired, Vetoed, Cancelled];

/// Also accepts the Cosmos SDK's names, like `voting-period` or `PROPOSAL_STATUS_PASSED`.
pub fn parse(text: &str) -> Result<Wanted, String> {
    let name = text.trim().to_lowercase().replace('-', "_");
    Ok(match name.trim_start_matches("proposal_status_") {
        "voting_period" => &[Active],
        "passed" => &[Succeeded, Queued, Ready, Executed],
        "rejected" => &[Defeated, Vetoed],
        name => {
            ALL.iter().find(|status| status.to_string() == name).map(std::slice::from_ref).ok_or_else(
                || format!("expected one of {}", ALL.map(|status| status.to_string()).join(", ")),
            )?
        }
    })
}
