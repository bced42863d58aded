//! Pays an invoice. A failed query declines it.

use cosmwasm_std::Uint128;
use futures_util::join;
use mars_types::payments::{InvoiceResponse, MerchantResponse, PayReceipt, QueryMsg};
use mars_types::swap::Hop;
use mars_types::treasury::{self, MintReceipt};
use mars_types::{AssetAmount, AssetUnchecked, RefusalCode, Simulation};

use super::Payments;
use crate::checkout::invoice::SignedInvoice;
use crate::checkout::{Details, Funding, Payment};
use crate::coins::Funds;
use crate::network::names::PAYMENTS;
use crate::plan::{Advice, Declined, Notice, Planned, Planner, Reason};
use crate::recipient::{Check, Recipient, Role};
use crate::trade::{Limits, Order, Purpose, Quote, compare_payments, trusted, with_margin};
use crate::{Error, Result};

/// An invoice that can be paid now.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Bill {
    pub signed: SignedInvoice,
    pub shop: MerchantResponse,
    pub details: Details,
}

#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Paying {
    pub bill: Bill,
    pub payment: Payment,
    /// Of the payment's asset, without its margin.
    pub cost: Uint128,
    /// None for USDM.
    pub quote: Option<Quote>,
}

impl Payments<'_> {
    /// Pays a link in USDM, or `with` at most an amount of any asset, which is minted or swapped. The order's recipient
    /// gets any refund, and the invoice's expiry replaces its deadline.
    pub async fn pay(
        self,
        order: Order<'_>,
        link: &str,
        with: Option<AssetAmount>,
        limits: &Limits,
    ) -> Planned<Paying> {
        let mut plan = Planner::new(self.mars, &order.sender);
        let bill = self.bill(&mut plan, link, order.gift).await?;
        let (usdm, due) = (self.mars.usdm()?, bill.signed.invoice.usdm);
        let (asset, max) = with.map_or((usdm.clone(), due), |it| (it.asset.into(), it.amount));
        let (mut funding, mut cost, mut amount, mut quote) = (Funding::Usdm, due, due.min(max), None);
        if asset != usdm {
            let (ways, funds) = join!(
                compare_payments(self.mars, &asset, due),
                Funds::query(self.mars, &order.sender, &asset)
            );
            let ways = ways?;
            let goal = format!("pay this invoice with {}", self.mars.symbol(&asset));
            let chosen =
                quote.insert(plan.choose(&ways, &Limits { purpose: Purpose::Payment, ..*limits }, goal)?);
            (funding, cost) = (Funding::of(chosen), chosen.pays.amount);
            let max = funds?.affordable(cost, max);
            amount = with_margin(self.mars, chosen, limits.slippage, max).await?;
        }
        let refusal = match funding.clone() {
            Funding::Usdm => self.simulate(&bill.signed, asset.clone(), amount, vec![]).await?.refusal,
            Funding::Swap(route) => self.simulate(&bill.signed, asset.clone(), amount, route).await?.refusal,
            Funding::Mint => {
                let (asset, min_out) = (asset.clone(), Some(due));
                let query = treasury::QueryMsg::SimulateMint { asset, amount, min_out, deadline: None };
                self.mars.treasury().query::<Simulation<MintReceipt>>(&query).await?.refusal
            }
        };
        if let Some(refusal) = refusal {
            let advice =
                (amount < cost).then(|| Advice::PayMore(AssetAmount { asset: trusted(asset), amount: cost }));
            return Err(plan.refuse(refusal, advice));
        }
        let payment = Payment { funding, asset, amount, refund_to: order.recipient };
        plan.messages = payment.clone().unchecked(self.mars.network(), &order.sender, &bill.signed)?;
        plan.finish_checked(Paying { bill, payment, cost, quote }, order.gift, Some(self.mars.chain())).await
    }

    /// Simulates the payment of an invoice, by a route from another asset unless that is empty.
    pub async fn simulate(
        self,
        signed: &SignedInvoice,
        asset: AssetUnchecked,
        amount: Uint128,
        route: Vec<Hop>,
    ) -> Result<Simulation<PayReceipt>> {
        let (invoice, signature) = (signed.invoice.clone(), signed.signature.clone().into());
        self.query(&QueryMsg::SimulatePay { invoice, signature, asset, amount, route }).await
    }

    /// The invoice of a link, if it was issued for this chain and its payments contract.
    pub async fn invoice_in(self, link: &str) -> Result<SignedInvoice> {
        let signed = SignedInvoice::parse(link).map_err(|error| Error::usage(error.to_string()))?;
        let chain_id = self.mars.checked_status().await?.chain_id;
        if signed.contract != self.mars.contract(PAYMENTS)? || signed.chain_id != chain_id {
            return Err(Error::usage("the link is for another network"));
        }
        Ok(signed)
    }

    /// The payment of exactly this invoice. A notice says if another one has taken its id.
    pub async fn payment_of(self, signed: &SignedInvoice) -> Planned<InvoiceResponse> {
        let (mut plan, id) = (Planner::quoting(self.mars), signed.invoice.id.clone());
        let mut answer = self.invoice(signed.invoice.merchant, id.clone()).await?;
        if answer.payment.take_if(|payment| !signed.is_settled_by(payment)).is_some() {
            plan.notice(Notice::InvoiceIdTaken(id));
        } else if answer.payment.as_ref().is_some_and(|payment| payment.key.is_none()) {
            plan.notice(Notice::TillUnknown(id));
        }
        Ok(plan.finish(answer))
    }

    /// Declines a shop whose payout address loses what it gets. It is in no message, and may be any contract wallet.
    pub async fn check_payout(self, merchant: u32, payout: &str, gift: bool) -> Result<(), Declined> {
        let check = Check::new(self.mars.network()).on(Some(self.mars.chain())).accepting(gift);
        match check.require_safe(&[Recipient::new(Role::Payee, payout)]).await {
            Err(Error::Recipient(risk)) => Err(Reason::ShopPayout { merchant, risk: *risk }.into()),
            checked => Ok(checked.map(drop)?),
        }
    }

    pub(crate) async fn bill(self, plan: &mut Planner<'_>, link: &str, gift: bool) -> Result<Bill, Declined> {
        let signed = self.invoice_in(link).await?;
        let (simulation, shop) = join!(
            self.simulate(&signed, self.mars.usdm()?, signed.invoice.usdm, vec![]),
            self.merchant(signed.invoice.merchant),
        );
        if let Some(refusal) = simulation?.refusal {
            let mut advice = None;
            if refusal.code == RefusalCode::Duplicate {
                let found = self.payment_of(&signed).await?;
                plan.notices.extend(found.notices);
                advice = found.expected.payment.is_none().then_some(Advice::NewInvoice);
            }
            return Err(plan.refuse(refusal, advice));
        }
        let shop = shop?;
        let details = Details::verify(link, &signed, &shop.details.keys).map_err(Error::from)?;
        self.check_payout(shop.merchant, shop.details.payout.as_str(), gift).await?;
        Ok(Bill { signed, shop, details })
    }
}
