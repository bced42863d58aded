//! The airdrop campaigns, and their lists, published as files that contain each recipient's proof.

mod published;

use mars_types::airdrop::{CampaignResponse, CampaignsResponse, QueryMsg};

pub use published::{Claim, PART, Published, Summary};

pub(crate) use published::compact;

use crate::Result;
use crate::network::names::AIRDROP;
use crate::protocol::list::PAGE;
pub use crate::table::Entry;

contract! {
    /// The airdrop campaigns.
    Airdrop = airdrop(AIRDROP);
}

impl Airdrop<'_> {
    /// Queries all campaigns.
    pub async fn all_campaigns(self) -> Result<Vec<CampaignResponse>> {
        let after = |last: Option<&CampaignResponse>| QueryMsg::Campaigns {
            start_after: last.map(|last| last.label.clone()),
            limit: PAGE,
        };
        self.mars
            .chain()
            .list(self.mars.contract(AIRDROP)?, after, |page: CampaignsResponse| page.campaigns)
            .await
    }
}

#[cfg(test)]
mod tests {
    use std::fmt::Write as _;
    use std::fs;

    use cosmrs::AccountId;

    use super::*;
    use crate::table::{Layout, Table, Unit};

    /// Nanoseconds of computing by this thread, whatever else the machine does.
    fn computed() -> u64 {
        let times = fs::read_to_string("/proc/thread-self/schedstat").unwrap();
        times.split_whitespace().next().unwrap().parse().unwrap()
    }

    /// The time to build and verify a list of so many accounts.
    fn cost(accounts: u32) -> u64 {
        let mut table = String::new();
        for number in 0..accounts {
            // Not in the order of the list.
            let bytes = [&number.wrapping_mul(2_654_435_761).to_be_bytes()[..], &[7; 16]].concat();
            writeln!(table, "{},{}.5", AccountId::new("mars", &bytes).unwrap(), number % 100).unwrap();
        }
        let item = |line: &str| format!("{{\"address\": \"{}}}", line.replace(',', "\", \"amount\": "));
        let json = format!("[{}]", table.lines().map(item).collect::<Vec<_>>().join(",\n"));
        let folder = tempfile::tempdir().unwrap();
        let start = computed();
        let parse =
            |text| Table::parse(text, "mars", &[], &Layout::default(), Unit::Xms, None).unwrap().entries;
        let entries = parse(&table);
        let list = Published::write(folder.path(), "mars1airdrop", "june", &entries).unwrap();
        assert_eq!(list.verify().unwrap(), parse(&json));
        computed() - start
    }

    /// Ten times as many accounts would take a hundred times as long if each were compared with all others.
    #[test]
    fn the_cost_of_a_list_grows_with_its_length() {
        let (short, long) = (cost(2_000), cost(20_000));
        assert!(long < 30 * short, "{short} ns for 2,000 accounts, {long} ns for 20,000");
    }
}
