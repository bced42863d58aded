//! One number of a proposal file, with its unit.

use cosmwasm_std::{Decimal, Uint128};

use crate::io::moment::{self, MomentError};
use crate::network::Asset;
use crate::network::amount::{Amount, AmountError, decimal_text};

const NANOS_PER_SECOND: u64 = 1_000_000_000;

/// What a field counts.
pub(super) enum Quantity {
    BasisPoints,
    Seconds,
    Time,
    Nanos,
    /// Base units, of an asset that may be unknown.
    Amount(Option<Asset>),
    /// Base units of an asset to which the message gives other decimals than it has.
    Conflicting {
        asset: Asset,
        stated: u8,
    },
    /// Whole units, as a decimal.
    Price(Asset),
}

/// Why a text does not fit its field.
#[derive(Debug, thiserror::Error)]
pub(super) enum QuantityError {
    #[error("{0:?} is not a percentage with at most two decimals, like \"0.5%\"")]
    Percent(String),
    #[error("{0:?} is not a date with its time and zone, like \"2027-01-31T18:00Z\"")]
    Date(String),
    #[error("{text:?} is not an amount of {symbol}, like \"1.5 {symbol}\"")]
    OtherAsset { text: String, symbol: String },
    #[error(
        "{0:?} cannot be converted, because its asset is unknown; write an amount like \"1500000 base units\""
    )]
    UnknownAsset(String),
    #[error("the message gives {symbol} {stated} decimals, but it has {known}")]
    Decimals { symbol: String, stated: u8, known: u32 },
    #[error(transparent)]
    Amount(#[from] AmountError),
    #[error(transparent)]
    Duration(#[from] MomentError),
}

impl Quantity {
    /// The number that a contract reads for `text`.
    pub fn parse(&self, text: &str) -> Result<String, QuantityError> {
        let date = || moment::date(text).map_err(|_| QuantityError::Date(text.into()));
        Ok(match self {
            Self::BasisPoints => {
                basis_points(text).ok_or_else(|| QuantityError::Percent(text.into()))?.to_string()
            }
            Self::Seconds => moment::seconds(text)?.as_secs().to_string(),
            Self::Time => (date()? / NANOS_PER_SECOND).to_string(),
            Self::Nanos => date()?.to_string(),
            Self::Amount(asset) => match (text.strip_suffix(" base units").map(str::parse::<u128>), asset) {
                (Some(Ok(units)), _) => units.to_string(),
                (_, Some(asset)) => amount(text, asset)?.to_string(),
                (_, None) => return Err(QuantityError::UnknownAsset(text.into())),
            },
            Self::Conflicting { asset, stated } => {
                Self::Amount(None).parse(text).map_err(|_| QuantityError::Decimals {
                    symbol: asset.symbol.clone(),
                    stated: *stated,
                    known: asset.decimals(),
                })?
            }
            Self::Price(asset) => decimal_text(amount(text, asset)?, asset.decimals()),
        })
    }

    /// A text that [`Self::parse`] turns into exactly this number, if there is one.
    pub fn format(&self, number: &str) -> Option<String> {
        let text = match self {
            Self::BasisPoints => format!("{}%", decimal_text(number.parse().ok()?, 2)),
            Self::Seconds => duration(number.parse().ok()?),
            Self::Time => moment::utc(number.parse().ok()?),
            Self::Amount(Some(asset)) => {
                format!("{}{}", decimal_text(number.parse().ok()?, asset.decimals()), asset.symbol)
            }
            Self::Price(asset) => format!("{number}{}", asset.symbol),
            Self::Nanos | Self::Amount(None) | Self::Conflicting { .. } => return None,
        };
        (self.parse(&text).ok()? == number).then_some(text)
    }
}

fn basis_points(text: &str) -> Option<Uint128> {
    let percent: Decimal = text.strip_suffix('%')?.trim_end().parse().ok()?;
    let points = percent.checked_mul(Decimal::percent(10_000)).ok()?;
    (points.floor() == points).then(|| points.to_uint_floor())
}

fn amount(text: &str, asset: &Asset) -> Result<Uint128, QuantityError> {
    match Amount::parse(text, std::slice::from_ref(asset)) {
        Err(AmountError::Unknown { .. } | AmountError::Form { .. }) if !text.contains(',') => {
            Err(QuantityError::OtherAsset { text: text.into(), symbol: asset.symbol.clone() })
        }
        amount => Ok(amount?.value),
    }
}

fn duration(seconds: u64) -> String {
    let mut units = [(86_400, 'd'), (3_600, 'h'), (60, 'm')].into_iter();
    let (length, unit) = units.find(|(length, _)| seconds.is_multiple_of(*length)).unwrap_or((1, 's'));
    format!("{}{unit}", seconds / length)
}
