//! When the redemption queue should be settled, and when that is overdue.

use cosmwasm_std::Uint128;
use mars_types::Simulation;
use mars_types::treasury::{ClaimsResponse, EpochResponse, MAX_SETTLE, QueryMsg, Queue, SettleReceipt};

use crate::Result;
use crate::chain::Chain;
use crate::network::amount::decimal_text;

/// The budgets refill every second, so a call waits until they allow this much, in uusdm.
const MIN_ROOM: u128 = 100_000_000;
/// The time that keepers get for a new claim, in seconds.
const GRACE: u64 = 600;
/// The daily budget refills in this many half hours.
const HALF_HOURS: u128 = 48;
/// The rounds of checks that a keeper gets to move an overdue queue, as after a halt or a pause.
const PATIENCE: u32 = 3;

/// The queue's head, and all that it has paid.
type Progress = (u64, Uint128);

/// Waiting claims, while the treasury accepts `settle`.
pub struct Waiting {
    /// In uusdm.
    total: Uint128,
    /// When the first claim was queued.
    since: u64,
    /// The cancelled claims ahead of it. Each takes up one of the entries that a call handles.
    pub gaps: u64,
    progress: Progress,
    receipt: SettleReceipt,
    budgets: EpochResponse,
}

impl Waiting {
    pub async fn query(chain: &Chain, treasury: &str) -> Result<Option<Self>> {
        let query = QueryMsg::Claims { owner: None, start_after: None, limit: Some(1) };
        let ClaimsResponse { claims } = chain.smart(treasury, &query).await?;
        let Some(first) = claims.first() else { return Ok(None) };
        let simulated: Simulation<SettleReceipt> =
            chain.smart(treasury, &QueryMsg::SimulateSettle { limit: MAX_SETTLE }).await?;
        let Some(receipt) = simulated.receipt else { return Ok(None) };
        let Queue { head, paid, waiting, .. } = chain.smart(treasury, &QueryMsg::Queue {}).await?;
        let budgets = chain.smart(treasury, &QueryMsg::Epoch {}).await?;
        Ok(Some(Self {
            total: waiting,
            since: first.since,
            gaps: first.id.saturating_sub(head),
            progress: (head, paid),
            receipt,
            budgets,
        }))
    }

    /// What the next call pays, in uusdm.
    pub fn payable(&self) -> Uint128 {
        self.receipt.claims.iter().fold(Uint128::zero(), |sum, claim| sum.saturating_add(claim.burned))
    }

    /// Whether a call moves the queue, by more than the crumb that the budgets have regained since the last one.
    pub fn is_due(&self) -> bool {
        let EpochResponse { epoch_budget, day_budget, .. } = &self.budgets;
        let has_room = epoch_budget.level.min(day_budget.level).u128() >= self.min_room();
        let pays = !self.receipt.claims.is_empty() && (has_room || self.receipt.waiting.is_zero());
        pays || self.gaps >= MAX_SETTLE.into()
    }

    /// After a fall of XMS, the reserve's limit can keep a whole budget below [`MIN_ROOM`].
    fn min_room(&self) -> u128 {
        MIN_ROOM.min(self.budgets.epoch_budget.capacity.min(self.budgets.day_budget.capacity).u128() / 2)
    }

    /// Says what is wrong if both budgets have refilled further than a working keeper would let them.
    pub fn neglect(&self, now: u64) -> Option<String> {
        let EpochResponse { epoch_budget: epoch, day_budget: day, .. } = &self.budgets;
        let is_unused = epoch.level.u128() > epoch.capacity.u128() / 10 * 9
            && day.level.u128() > (day.capacity.u128() / HALF_HOURS).max(self.min_room() / 2 * 3);
        (self.is_due() && is_unused && now.saturating_sub(self.since) >= GRACE).then(|| {
            let [total, room] = [self.total, epoch.level.min(day.level)].map(|usdm| decimal_text(usdm, 6));
            let behind = match self.gaps {
                0 => String::new(),
                gaps => format!(" (cancelled claims ahead: {gaps})"),
            };
            format!(
                "{total} USDM wait although the budget has room for {room}{behind}; \
                 run a keeper, or marsd tx treasury settle"
            )
        })
    }
}

/// Where an overdue queue stands, and for how many rounds it has stood there.
#[derive(Debug, Default)]
pub struct Standstill(Option<(Progress, u32)>);

impl Standstill {
    /// Counts a round. Returns [`Waiting::neglect`], unless somebody may be catching up.
    pub fn observe(&mut self, waiting: Option<&Waiting>, now: u64) -> Option<String> {
        let before = self.0.take();
        let (progress, neglect) = (waiting?.progress, waiting?.neglect(now)?);
        let rounds =
            before.filter(|(at, _)| *at == progress).map_or(0, |(_, rounds)| rounds.saturating_add(1));
        self.0 = Some((progress, rounds));
        (rounds >= PATIENCE).then_some(neglect)
    }
}
