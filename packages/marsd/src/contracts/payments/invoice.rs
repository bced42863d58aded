//! Signs invoices, which cost nothing until they are paid.

use std::path::PathBuf;

use clap::Args;
use mars_client::Error;
use mars_client::checkout::Details;
use mars_client::checkout::invoice::SignedInvoice;
use mars_client::io::atomic_file;
use mars_client::io::moment::Moment;
use mars_client::network::names::PAYMENTS;
use mars_client::plan::Reason;
use mars_types::RefusalCode;
use mars_types::payments::{self};
use qrcode::render::svg;
use qrcode::render::unicode::Dense1x2;
use qrcode::{EcLevel, QrCode};
use serde_json::json;

use super::details::with_details;
use super::lookup::payment_of;
use super::price::PriceArgs;
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::table::fields;

use crate::submit::terms::Gift;

#[derive(Debug, Args)]
pub struct Invoice {
    #[command(flatten)]
    pub price: PriceArgs,
    /// Merchant id; marsd query payments merchants lists them
    #[arg(long, value_name = "N")]
    pub merchant: u32,
    /// Unique invoice id; each id can be paid only once. A local price or any other detail adds ._d to it
    #[arg(long)]
    pub id: String,
    /// Name of the till key that signs the invoice
    #[arg(long, value_name = "KEY")]
    pub till: String,
    /// What the buyer pays for, in up to 140 characters
    #[arg(long, value_name = "TEXT")]
    pub description: Option<String>,
    /// Your order number, in up to 64 characters; unlike the id, it stays off the chain
    #[arg(long, value_name = "TEXT")]
    pub reference: Option<String>,
    /// The https page of your shop that the buyer returns to
    #[arg(long, value_name = "URL")]
    pub return_url: Option<String>,
    /// When the invoice expires: a duration from now, or a Unix timestamp
    #[arg(long, value_name = "TIME", default_value = "15m")]
    pub expires: Moment,
    /// URL of the payment page that the link opens
    #[arg(long, value_name = "URL", default_value = "http://127.0.0.1:8180/")]
    pub page: String,
    /// Also write the QR code as an SVG image
    #[arg(long, value_name = "FILE")]
    pub qr: Option<PathBuf>,
    #[command(flatten)]
    pub gift: Gift,
}

impl Invoice {
    pub async fn run(self, context: &Context) -> Outcome {
        if self.page.contains(|c: char| c == '#' || c.is_whitespace()) {
            return Err(Failure::usage(format!(
                "--page {:?} has a # or white space, which would break the link",
                self.page
            )));
        }
        let status = context.checked_status().await?;
        let (usdm, price) = self.price.due(context).await?;
        let invoice = payments::Invoice {
            merchant: self.merchant,
            id: self.id,
            usdm,
            expiry: context.time(self.expires).await?,
        };
        invoice.check().map_err(|error| Failure::usage(error.to_string()))?;
        let (contract, id) = (context.contract(PAYMENTS)?.to_string(), invoice.id.clone());
        let till = context.open(&context.key(&self.till)?)?;
        let Self { description, reference, return_url, .. } = self;
        let details = Details { description, reference, return_url, price };
        let issued = details.issue(&till, &status.chain_id, &contract, invoice)?;
        assert_payable(context, &issued.signed, &self.till, self.gift).await?;
        if let Some(twin) = payment_of(context, self.merchant, &id).await?.payment {
            return Err(context.declined(Reason::InvoicePaid(twin.invoice)));
        }
        let link = issued.link(&self.page);
        // The lowest level of error correction gives the smallest code.
        let code = QrCode::with_error_correction_level(&link, EcLevel::L);
        let code =
            code.map_err(|error| Error::Usage(format!("{link} does not fit into a QR code: {error}")))?;
        if let Some(file) = &self.qr {
            let picture = code.render::<svg::Color>().min_dimensions(480, 480).build();
            atomic_file::write(file, picture)?;
        }
        // Terminals mostly show light text on a dark background.
        let shown = code.render::<Dense1x2>().dark_color(Dense1x2::Light).light_color(Dense1x2::Dark).build();
        let invoice = &issued.signed.invoice;
        let table = fields([("invoice", invoice.id.clone()), ("amount", context.show_token("usdm", usdm)?)]);
        let output =
            Output::new(json!({"link": link, "invoice": invoice}), format!("{link}\n\n{shown}\n{table}"));
        Ok(with_details(output, &issued.details).with_brief(link))
    }
}

/// Simulates a payment, so that the merchant sees any rejection before the customer does.
async fn assert_payable(
    context: &Context,
    signed: &SignedInvoice,
    till: &str,
    gift: Gift,
) -> Result<(), Failure> {
    let simulation =
        context.payments().simulate(signed, context.usdm()?, signed.invoice.usdm, vec![]).await?;
    let merchant = signed.invoice.merchant;
    let receipt = simulation.result().map_err(|refusal| {
        let advice = match refusal.code {
            RefusalCode::NotFound => Some("marsd query payments merchants lists them".into()),
            RefusalCode::BadSignature => {
                Some(format!("{till} is not a till of merchant {merchant}; check --merchant and --till"))
            }
            RefusalCode::Duplicate => Some("every invoice needs its own --id".into()),
            RefusalCode::DeadlinePassed => Some("--expires has to be in the future".into()),
            _ => None,
        };
        Failure::WouldRefuse { refusal: Box::new(refusal), advice }
    })?;
    context
        .payments()
        .check_payout(merchant, receipt.payout.as_str(), gift.gift)
        .await
        .map_err(|declined| context.declined(declined))
}
