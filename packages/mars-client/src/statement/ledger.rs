//! Everything that a merchant was paid and has refunded.

use std::collections::HashMap;

use cosmwasm_std::Uint128;
use mars_types::payments::{
    MerchantResponse, PaymentResponse, PaymentsResponse, QueryMsg, RefundResponse, RefundsResponse,
};

use super::RowKind;
use crate::Result;
use crate::chain::{Chain, together};
use crate::protocol::list::PAGE;

/// The most payments that the contract returns at once.
const PAYMENTS: usize = 100;

pub struct Ledger {
    pub chain_id: String,
    /// The lists have everything that happened before this time, in Unix seconds.
    pub time: u64,
    pub payments: Vec<PaymentResponse>,
    pub refunds: Vec<RefundResponse>,
}

pub struct Entry<'a> {
    pub kind: RowKind,
    /// An undated refund takes the time of its payment, so that it counts in exactly one period.
    pub time: u64,
    pub payment: &'a PaymentResponse,
    pub usdm: Uint128,
}

impl Ledger {
    /// A node may prune a block before a long list has been read, so the queries are not pinned to one. Both
    /// lists only grow, and refunds are read last, so every dated refund that counts in a payment's `refunded`
    /// is among them.
    pub async fn read(chain: &Chain, contract: &str, merchant: u32) -> Result<Self> {
        // The lists of a merchant that does not exist would be empty.
        let query = QueryMsg::Merchant { merchant };
        let (status, time, MerchantResponse { payments: count, .. }) =
            tokio::try_join!(chain.status(), chain.block_time(), chain.smart(contract, &query))?;
        let payments = payments(chain, contract, merchant, count).await?;
        let after = |last: Option<&RefundResponse>| QueryMsg::Refunds {
            merchant,
            start_after: last.map(|last| last.refund),
            limit: PAGE,
        };
        let refunds = chain.list(contract, after, |page: RefundsResponse| page.refunds).await?;
        Ok(Self { chain_id: status.chain_id, time, payments, refunds })
    }

    /// Payments and refunds, oldest first.
    pub fn entries(&self) -> Vec<Entry<'_>> {
        let refunds = &self.refunds;
        let first_refunds: HashMap<_, _> = refunds.iter().rev().map(|each| (each.payment, each)).collect();
        let mut entries = Vec::new();
        for payment in &self.payments {
            entries.push(Entry { kind: RowKind::Payment, time: payment.time, payment, usdm: payment.usdm });
            let first = first_refunds.get(&payment.payment);
            let usdm = first.map_or(payment.refunded, |first| first.refunded.saturating_sub(first.usdm));
            if !usdm.is_zero() {
                entries.push(Entry { kind: RowKind::UndatedRefund, time: payment.time, payment, usdm });
            }
        }
        let payments: HashMap<_, _> = self.payments.iter().map(|each| (each.payment, each)).collect();
        for refund in refunds {
            // It is missing if it was made while the refunds were being read.
            if let Some(&payment) = payments.get(&refund.payment) {
                entries.push(Entry { kind: RowKind::Refund, time: refund.time, payment, usdm: refund.usdm });
            }
        }
        entries.sort_by_key(|entry| entry.time);
        entries
    }
}

/// All payments of a merchant that has at least `count`. They are numbered from 1, so no page waits for another.
async fn payments(chain: &Chain, contract: &str, merchant: u32, count: u64) -> Result<Vec<PaymentResponse>> {
    let pages = (0..=count).step_by(PAYMENTS).map(|start| {
        let after = move |last: Option<&PaymentResponse>| QueryMsg::Payments {
            merchant,
            start_after: Some(last.map_or(start, |last| last.payment)),
            limit: PAGE,
        };
        let is_last = usize::try_from(count - start).is_ok_and(|left| left < PAYMENTS);
        let length = if is_last { usize::MAX } else { PAYMENTS };
        chain.list_up_to(contract, after, |page: PaymentsResponse| page.payments, length)
    });
    let all: Vec<PaymentResponse> = together(pages).await?.into_iter().flatten().collect();
    match (1..).zip(&all).find(|(number, found)| found.payment != *number) {
        Some((number, _)) => {
            Err(chain.protocol(format!("it left out payment {number} of merchant {merchant}")))
        }
        None => Ok(all),
    }
}
