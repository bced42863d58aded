//! Everything that a merchant was paid and has refunded.

use std::collections::HashMap;

use cosmwasm_std::Uint128;
use mars_types::payments::{
    MerchantResponse, PaymentResponse, PaymentsResponse, QueryMsg, RefundResponse, RefundsResponse,
};

use super::RowKind;
use crate::Result;
use crate::chain::Chain;
use crate::protocol::list::PAGE;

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
        let chain_id = chain.status().await?.chain_id;
        let time = chain.block_time().await?;
        // The lists of a merchant that does not exist would be empty.
        chain.smart::<MerchantResponse>(contract, &QueryMsg::Merchant { merchant }).await?;

        let after = |last: Option<&PaymentResponse>| QueryMsg::Payments {
            merchant,
            start_after: last.map(|last| last.payment),
            limit: PAGE,
        };
        let payments = chain.list(contract, after, |page: PaymentsResponse| page.payments).await?;

        let after = |last: Option<&RefundResponse>| QueryMsg::Refunds {
            merchant,
            start_after: last.map(|last| last.refund),
            limit: PAGE,
        };
        let refunds = chain.list(contract, after, |page: RefundsResponse| page.refunds).await?;
        Ok(Self { chain_id, time, payments, refunds })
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
