//! Whether a payment is that of an invoice. The id does not say so, because every till of a merchant can sign any id.
//! `mars-sdk` follows the same rule: `settlements` in `tests/vectors/checkout.json`.

use cosmwasm_std::HexBinary;
use mars_types::payments::PaymentResponse;

use super::details::is_signed;
use crate::checkout::invoice::SignedInvoice;

impl SignedInvoice {
    /// Whether a payment to this merchant paid this invoice, and not another with its id. A payment from before
    /// version 0.20.0 of the contract counts if it has the amount and was made in time.
    pub fn is_settled_by(&self, payment: &PaymentResponse) -> bool {
        let text = self.invoice.signed_text(&self.chain_id, &self.contract);
        let is_signer = |key: &HexBinary| is_signed(&text, &self.signature, std::slice::from_ref(key));
        let expiry = self.invoice.expiry;
        payment.invoice == self.invoice.id
            && payment.usdm == self.invoice.usdm
            && payment.expiry.map_or(payment.time <= expiry, |paid| paid == expiry)
            && payment.key.as_ref().is_none_or(is_signer)
    }
}
