//! Checks that a campaign, or a proposal for it, pays everyone on a published list.

use cosmwasm_std::HexBinary;
use mars_client::Error;
use mars_client::io::text::quoted;
use mars_client::network::names::DAO;
use mars_client::proposal::{Simulated, dry_run};
use mars_client::protocol::airdrop::{Entry, Summary};
use mars_client::protocol::governance::is_open;
use mars_format::figures::utc;
use mars_format::refusal::refusal_text;
use mars_types::airdrop::{self, CampaignResponse, ClaimedResponse, MAX_INDICES};
use mars_types::governance::ProposalResponse;
use serde_json::json;

use super::Verify;
use super::funding::Funding;
use crate::context::Context;
use crate::contracts::airdrop::campaigns::{campaigns, published};
use crate::contracts::airdrop::show::{summary, xms};
use crate::failure::{Failure, Outcome};

type Result<T> = std::result::Result<T, Failure>;

impl Verify {
    pub async fn run(self, context: &Context) -> Outcome {
        let (list, entries) = published(context, &self.list)?;
        let proofs = ("proofs", "all valid".to_string());
        if self.offline {
            return summary(&list, [proofs, ("funding", "not checked".into())], []);
        }
        // At one height, because claims change both what is left and what is owed.
        let context = &context.pinned().await?;
        let campaign = campaigns(context).await?.into_iter().find(|found| found.label == list.label);
        let check = Check { context, list: &list, entries: &entries };
        let found = match (self.proposal, &campaign) {
            (Some(id), _) => vec![check.proposal(&check.load(id).await?, campaign.as_ref()).await?],
            (None, Some(campaign)) => vec![check.campaign(campaign).await?],
            (None, None) => check.open_proposals().await?,
        };
        let json = found
            .iter()
            .map(|found| json!({"proposal": found.proposal, "amount": found.uxms.to_string()}))
            .collect();
        let rows = found.into_iter().map(|found| ("funding", found.text));
        summary(&list, [proofs].into_iter().chain(rows), [("funding", json)])
    }
}

/// A campaign's funding, now or after a proposal.
struct Funds {
    proposal: Option<u64>,
    uxms: u128,
    text: String,
}

struct Check<'a> {
    context: &'a Context,

    list: &'a Summary,
    entries: &'a [Entry],
}

impl Check<'_> {
    async fn campaign(&self, campaign: &CampaignResponse) -> Result<Funds> {
        self.same_list("the campaign", &campaign.root, campaign.leaves)?;
        let uxms = campaign.left.u128();
        let has_ended = self.context.chain().status().await?.block_time >= campaign.end;
        // Once it has been swept or cancelled, it owes nothing.
        if !has_ended || uxms > 0 {
            covers("the campaign has", uxms, self.unclaimed(uxms).await?)?;
        }
        let text = match has_ended {
            true => format!("the campaign ended at {}", utc(campaign.end)),
            false => format!("the campaign has {}, enough for all open claims", xms(uxms)),
        };
        Ok(Funds { proposal: None, uxms, text })
    }

    /// Checks every proposal that would open the campaign, because any of them may pass.
    async fn open_proposals(&self) -> Result<Vec<Funds>> {
        let mut found = vec![];
        for proposal in self.context.governance().open().await? {
            if self.funding(&proposal)?.opens.is_some() {
                found.push(self.proposal(&proposal, None).await?);
            }
        }
        if found.is_empty() {
            let label = quoted(&self.list.label);
            let missing = format!(
                "there is no campaign {label}, and no open proposal for it; --offline checks only the list"
            );
            return Err(Error::NotFound(missing).into());
        }
        Ok(found)
    }

    async fn proposal(
        &self,
        proposal: &ProposalResponse,
        campaign: Option<&CampaignResponse>,
    ) -> Result<Funds> {
        let (name, status) = (format!("proposal {}", proposal.proposal), proposal.status);
        let refused = |why: String| Err(Failure::config(format!("{name} {why}")));
        if !is_open(status) {
            return refused(format!("is {status}; leave out --proposal to check the campaign"));
        }
        let Funding { opens, sent, cancels } = self.funding(proposal)?;
        let (uxms, owed) = match (opens, campaign) {
            _ if cancels => return refused("cancels the campaign".into()),
            (Some((root, leaves)), _) => {
                self.same_list(&name, &root, leaves)?;
                (sent, self.list.uxms()?)
            }
            (None, Some(campaign)) if sent > 0 => {
                self.same_list("the campaign", &campaign.root, campaign.leaves)?;
                let uxms = campaign.left.u128().saturating_add(sent);
                (uxms, self.unclaimed(0).await?)
            }
            _ => {
                return refused(format!(
                    "neither opens nor tops up the campaign {}",
                    quoted(&self.list.label)
                ));
            }
        };
        covers(&format!("after {name} the campaign would have"), uxms, owed)?;
        // For example, the DAO may not have the XMS.
        let dao = self.context.contract(DAO)?;
        let caveat = match dry_run(self.context.chain(), dao, &proposal.messages).await?.outcome {
            Simulated::Fails(why) => {
                let why = why.refusal().map_or_else(|| why.to_string(), |refusal| refusal_text(&refusal));
                return refused(format!("matches the list, but would fail now: {why}"));
            }
            Simulated::Unknown => ", but cannot be simulated",
            Simulated::Succeeds => "",
        };
        let surplus = match uxms.saturating_sub(owed) {
            0 => "enough for all open claims".into(),
            surplus => format!("{} more than the list needs", xms(surplus)),
        };
        let text = format!("{name} ({status}) sends {}, {surplus}{caveat}", xms(sent));
        Ok(Funds { proposal: Some(proposal.proposal), uxms, text })
    }

    async fn load(&self, proposal: u64) -> Result<ProposalResponse> {
        Ok(self.context.governance().proposal(proposal).await?)
    }

    fn funding(&self, proposal: &ProposalResponse) -> Result<Funding> {
        Ok(Funding::of(&proposal.messages, self.list, self.context.contract("xms")?))
    }

    fn same_list(&self, subject: &str, root: &HexBinary, leaves: u32) -> Result<()> {
        if root.to_hex() == self.list.root && leaves == self.list.leaves {
            return Ok(());
        }
        Err(Failure::config(format!(
            "{subject} has root {root} of {leaves} accounts, the list {} of {}",
            self.list.root, self.list.leaves
        )))
    }

    /// The uxms that have not been claimed. To save queries, it stops counting down once `enough` covers them.
    async fn unclaimed(&self, enough: u128) -> Result<u128> {
        let mut owed = self.list.uxms()?;
        let mut indices = 0..self.list.leaves;
        for entries in self.entries.chunks(MAX_INDICES) {
            if owed <= enough {
                break;
            }
            let indices = indices.by_ref().take(entries.len()).collect();
            let query = airdrop::QueryMsg::Claimed { label: self.list.label.clone(), indices };
            let ClaimedResponse { claimed } = self.context.chain().smart(&self.list.contract, &query).await?;
            let paid = entries.iter().zip(claimed).filter(|(_, claimed)| *claimed);
            owed = paid.fold(owed, |owed, (entry, _)| owed.saturating_sub(entry.amount));
        }
        Ok(owed)
    }
}

fn covers(subject: &str, uxms: u128, owed: u128) -> Result<()> {
    match owed.saturating_sub(uxms) {
        0 => Ok(()),
        short => Err(Failure::config(format!(
            "{subject} {} for open claims of {}: it is short by {}",
            xms(uxms),
            xms(owed),
            xms(short)
        ))),
    }
}
