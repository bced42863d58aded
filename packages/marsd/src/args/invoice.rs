use std::path::PathBuf;

use clap::Args;
use mars_client::moment::Moment;

#[derive(Debug, Args)]
pub struct Invoice {
    /// What is to be paid, like 12.5USDM
    pub amount: String,
    /// Number of the merchant; marsd query payments merchants lists them
    #[arg(long, value_name = "N")]
    pub merchant: u32,
    /// Id of the invoice, which can be paid once
    #[arg(long)]
    pub id: String,
    /// Key of the till: a name in the keyring
    #[arg(long, value_name = "KEY")]
    pub till: String,
    /// When it expires: a duration from now, or seconds since 1970
    #[arg(long, value_name = "MOMENT", default_value = "15m")]
    pub expires: Moment,
    /// Page that the link opens
    #[arg(long, value_name = "URL", default_value = "http://127.0.0.1:8180/")]
    pub page: String,
    /// Also write the QR code as an SVG picture
    #[arg(long, value_name = "FILE")]
    pub qr: Option<PathBuf>,
}
