//! Burns USDM for a share of the treasury's assets. Nobody is kept from leaving: the loss has no default limit, and an
//! exit goes on without prices.

use cosmwasm_std::Uint128;
use mars_types::AssetUnchecked;
use mars_types::treasury::{AssetFloor, BasketReceipt, BasketTerms, CancelReceipt, ExecuteMsg};

use super::Treasury;
use crate::network::names::TREASURY;
use crate::plan::{Declined, Notice, Planned, Planner, Sender};
use crate::trade::{Deal, Limits, Order, Priced, Purpose, appraise};

/// What a holder accepts in an exit.
#[derive(Debug, Clone)]
pub struct Basket {
    /// Without any, they follow from the simulation and the slippage.
    pub min_out: Vec<AssetFloor>,
    /// The assets to forgo.
    pub skip: Vec<AssetUnchecked>,
    pub limits: Limits,
    /// See [`Sender::simulates`]. If not, an exit with minimums and without a limit on its loss needs no node.
    pub simulates: bool,
}

/// None if the exit was not simulated.
type Exit = Option<Priced<BasketReceipt>>;

impl Treasury<'_> {
    pub async fn exit(self, order: Order<'_>, usdm: Uint128, basket: &Basket) -> Planned<Exit> {
        let (mut plan, gift) = (Planner::new(self.mars, &order.sender), order.gift);
        let (terms, exit) = self.terms(&mut plan, &order, None, Some(usdm), basket).await?;
        plan.messages.push(order.exit(usdm, terms.min_out, terms.skip)?);
        let chain = exit.as_ref().map(|_| self.mars.chain());
        plan.finish_checked(exit, gift, chain).await
    }

    /// Exits with a claim in the redemption queue, by default all of it.
    pub async fn exit_claim(
        self,
        order: Order<'_>,
        id: u64,
        amount: Option<Uint128>,
        basket: &Basket,
    ) -> Planned<Exit> {
        let mut plan = Planner::new(self.mars, &order.sender);
        let (basket, exit) = self.terms(&mut plan, &order, Some(id), amount, basket).await?;
        plan.call(TREASURY, &ExecuteMsg::ClaimBasket { id, amount, basket })?;
        let chain = exit.as_ref().map(|_| self.mars.chain());
        plan.finish_checked(exit, order.gift, chain).await
    }

    /// Cancels a claim. If that costs a fee, a notice puts it beside the cost of exiting with the claim.
    pub async fn cancel(self, sender: &Sender, id: u64) -> Planned<Option<CancelReceipt>> {
        let (mut plan, mut receipt) = (Planner::new(self.mars, &sender.address), None);
        if sender.simulates {
            let CancelReceipt { fee, .. } = receipt.insert(plan.receipt(self.simulate_cancel(id).await?)?);
            if !fee.is_zero() {
                plan.notices.extend(self.exit_instead(id, *fee).await);
            }
        }
        plan.call(TREASURY, &ExecuteMsg::Cancel { id })?;
        Ok(plan.finish(receipt))
    }

    async fn terms(
        self,
        plan: &mut Planner<'_>,
        order: &Order<'_>,
        id: Option<u64>,
        amount: Option<Uint128>,
        basket: &Basket,
    ) -> Result<(BasketTerms, Exit), Declined> {
        let Basket { min_out, skip, limits, simulates } = basket.clone();
        let mut terms =
            BasketTerms { min_out, skip, deadline: order.deadline, recipient: order.recipient.clone() };
        if !simulates && !terms.min_out.is_empty() && limits.max_loss.is_none() {
            return Ok((terms, None));
        }
        let receipt = plan.receipt(self.simulate_claim_basket(id, amount, terms.clone()).await?)?;
        let limits = Limits { purpose: Purpose::Exit, ..limits };
        let quote = plan.check(Deal::exit(self.mars.network(), &terms, &receipt)?, &limits).await?;
        let floors =
            if terms.min_out.is_empty() { quote.floors(limits.slippage) } else { limits.loss_floors(&quote) };
        for floor in floors {
            match terms.min_out.iter_mut().find(|own| own.asset == floor.asset) {
                Some(own) => own.least = own.least.max(floor.least),
                None => terms.min_out.push(floor),
            }
        }
        Ok((terms, Some(Priced { receipt, quote })))
    }

    async fn exit_instead(self, claim: u64, fee: Uint128) -> Option<Notice> {
        let terms = BasketTerms { min_out: vec![], skip: vec![], deadline: u32::MAX.into(), recipient: None };
        let receipt = self.simulate_claim_basket(Some(claim), None, terms.clone()).await.ok()?.receipt?;
        let Deal { pays, offer } = Deal::exit(self.mars.network(), &terms, &receipt).ok()?;
        let exit = appraise(self.mars, &pays, offer).await.ok()?;
        let worth = exit.gets_value.filter(|_| exit.unpriced.is_empty() && exit.stale.is_empty());
        let cost = worth.map(|worth| pays.amount.saturating_sub(worth));
        Some(Notice::ExitInstead { claim, fee, cost, gets: exit.offer.gets })
    }
}
