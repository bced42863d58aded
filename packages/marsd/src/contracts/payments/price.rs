//! The amount of an invoice, in USDM or in the shop's own currency.

use std::time::UNIX_EPOCH;

use clap::Args;
use cosmwasm_std::{Decimal, Fraction, Uint128};
use mars_client::checkout::{Currency, LocalPrice, Rate};
use mars_format::figures::utc;
use unicode_normalization::UnicodeNormalization;

use crate::context::Context;
use crate::context::assets::of_token;
use crate::failure::Failure;

#[derive(Debug, Args)]
pub struct PriceArgs {
    /// Amount due, like 12.5USDM, or a price in your currency, like 85.50MXN or 600JPY
    amount: String,
    /// Units of your currency per USDM, like 17.1 for MXN or 0.85 for EUR
    #[arg(long, conflicts_with = "rate_source")]
    rate: Option<String>,
    /// Take the rate from this JSON service; it must be at most 7 days old
    #[arg(long, value_name = "URL")]
    rate_source: Option<String>,
}

impl PriceArgs {
    /// The uusdm that the buyer owes, and the local price if there is one.
    pub async fn due(&self, context: &Context) -> Result<(Uint128, Option<LocalPrice>), Failure> {
        let (number, currency) = split(&self.amount);
        let rate = match (currency, &self.rate, &self.rate_source) {
            (None, None, None) => return Ok((of_token(context, &self.amount, "usdm")?.value, None)),
            (None, ..) => {
                return Err(Failure::usage(format!(
                    "a rate needs a price with its ISO 4217 currency code, like 85.50MXN, but the amount is {:?}",
                    self.amount
                )));
            }
            (Some(currency), None, None) => {
                return Err(Failure::usage(format!(
                    "there is no rate for {currency}; give the {currency} per USDM with --rate, or name a --rate-source"
                )));
            }
            (Some(currency), Some(typed), _) => {
                Rate::typed(typed, currency).map_err(|error| Failure::usage(format!("--rate {error}")))?
            }
            (Some(currency), None, Some(url)) => {
                Rate::fetch(url, currency, UNIX_EPOCH.elapsed().map_err(Failure::internal)?.as_secs()).await?
            }
        };
        let price = LocalPrice::new(number, &rate)?;
        if let Some(time) = rate.time {
            context.say(format!("the source's rate is dated {}", utc(time)));
        } else if let Some(worth) = inverse(&rate.value) {
            // Euros and pounds are usually quoted the other way around.
            context.say(format!("at this rate, 1 {} = {worth} USDM", rate.currency));
        }
        Ok((price.usdm()?, Some(price)))
    }
}

/// One divided by a rate, cut off after two decimals or two significant digits, whichever comes later.
fn inverse(rate: &str) -> Option<String> {
    let exact = rate.parse::<Decimal>().ok()?.inv()?.to_string();
    let last =
        exact.find(|digit| !matches!(digit, '0' | '.'))?.max(exact.find('.').unwrap_or(exact.len()) + 1) + 1;
    Some(exact.chars().take(last + 1).collect())
}

/// The number in a price, and the currency whose code comes before or after it.
fn split(price: &str) -> (&str, Option<Currency>) {
    let code: String = price.chars().filter(|c| c.is_alphabetic()).nfkc().collect();
    (price.trim().trim_matches(char::is_alphabetic), code.parse().ok())
}
