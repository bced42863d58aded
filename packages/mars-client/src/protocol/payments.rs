//! Shops and their invoices.

use mars_types::payments::{InvoiceResponse, MerchantResponse, MerchantsResponse, QueryMsg};

use crate::network::names::PAYMENTS;
use crate::plan::{Declined, Reason};
use crate::protocol::list::PAGE;
use crate::recipient::{Check, Recipient, Role};
use crate::{Error, Result};

contract! {
    /// Shops and their invoices.
    Payments = payments(PAYMENTS);

    Merchant => fn merchant(merchant: u32) -> MerchantResponse;
    Invoice => fn invoice(merchant: u32, id: String) -> InvoiceResponse;
}

impl Payments<'_> {
    /// Declines a shop whose payout address loses what it gets. It is in no message, and may be any contract wallet.
    pub async fn check_payout(self, merchant: u32, payout: &str, gift: bool) -> Result<(), Declined> {
        let check = Check::new(self.mars.network()).on(Some(self.mars.chain())).accepting(gift);
        match check.require_safe(&[Recipient::new(Role::Payee, payout)]).await {
            Err(Error::Recipient(risk)) => Err(Reason::ShopPayout { merchant, risk: *risk }.into()),
            checked => Ok(checked.map(drop)?),
        }
    }

    /// Queries all merchants.
    pub async fn all_merchants(self) -> Result<Vec<MerchantResponse>> {
        let after = |last: Option<&MerchantResponse>| QueryMsg::Merchants {
            start_after: last.map(|last| last.merchant),
            limit: PAGE,
        };
        self.mars
            .chain()
            .list(self.mars.contract(PAYMENTS)?, after, |page: MerchantsResponse| page.merchants)
            .await
    }
}
