//! Shops and their invoices.

mod pay;

use mars_types::payments::{InvoiceResponse, MerchantResponse, MerchantsResponse, QueryMsg};

pub use self::pay::{Bill, Paying};
use crate::Result;
use crate::network::names::PAYMENTS;
use crate::protocol::list::PAGE;

contract! {
    /// Shops and their invoices.
    Payments = payments(PAYMENTS);

    Merchant => fn merchant(merchant: u32) -> MerchantResponse;
    Invoice => fn invoice(merchant: u32, id: String) -> InvoiceResponse;
}

impl Payments<'_> {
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
