use std::path::PathBuf;

use clap::Args;
use mars_client::moment::Moment;

#[derive(Debug, Args)]
pub struct Invoice {
    /// Amount due, like 12.5USDM
    pub amount: String,
    /// Merchant id; marsd query payments merchants lists them
    #[arg(long, value_name = "N")]
    pub merchant: u32,
    /// Unique invoice id; each id can be paid only once
    #[arg(long)]
    pub id: String,
    /// Name of the till key that signs the invoice
    #[arg(long, value_name = "KEY")]
    pub till: String,
    /// When the invoice expires: a duration from now, or a Unix timestamp
    #[arg(long, value_name = "TIME", default_value = "15m")]
    pub expires: Moment,
    /// URL of the payment page that the link opens
    #[arg(long, value_name = "URL", default_value = "http://127.0.0.1:8180/")]
    pub page: String,
    /// Also write the QR code as an SVG image
    #[arg(long, value_name = "FILE")]
    pub qr: Option<PathBuf>,
}
