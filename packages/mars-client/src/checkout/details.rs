//! What a link says beyond its invoice. The chain never sees it, so clients verify the till's second signature.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use cosmwasm_std::HexBinary;
use k256::ecdsa::signature::Verifier;
use k256::ecdsa::{Signature, VerifyingKey};
use mars_types::payments::{Invoice, MAX_ID};
use reqwest::Url;
use serde::{Deserialize, Serialize};

use super::{CheckoutError, LocalPrice};
use crate::checkout::invoice::{SignedInvoice, link_field};
use crate::keyring::Key;

/// Ends the id of an invoice with details. The chain verifies the id, so nobody can remove them unnoticed.
pub const DETAILS_MARK: &str = "._d";
const SIGNATURE_BYTES: usize = 64;

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Details {
    /// One line of up to 140 characters.
    pub description: Option<String>,
    /// The shop's order number: one line of up to 64 characters.
    pub reference: Option<String>,
    /// Where the buyer goes afterwards: an https URL of up to 300 characters.
    pub return_url: Option<String>,
    pub price: Option<LocalPrice>,
}

/// An invoice and its details, as the till signed them.
#[derive(Debug, Clone, PartialEq)]
pub struct Issued {
    pub signed: SignedInvoice,
    pub details: Details,
    attachment: Option<String>,
}

impl Issued {
    /// The link on a page, such as `https://pay.example/`.
    pub fn link(&self, page: &str) -> String {
        let link = self.signed.link(page);
        match &self.attachment {
            Some(attachment) => format!("{link}&d={attachment}"),
            None => link,
        }
    }
}

impl Details {
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// Signs an invoice with these details. Unless they are empty, its id gains [`DETAILS_MARK`].
    pub fn issue(
        self,
        till: &Key,
        chain_id: &str,
        contract: &str,
        mut invoice: Invoice,
    ) -> Result<Issued, CheckoutError> {
        // Only the issuer tidies text: a buyer's client refuses what is hidden.
        let [description, reference] =
            [&self.description, &self.reference].map(|text| text.as_deref().map(one_line));
        let details = Self { description, reference, ..self }.checked(&invoice)?;
        let mark = if details.is_empty() { "" } else { DETAILS_MARK };
        let max = MAX_ID - mark.len();
        if !(1..=max).contains(&invoice.id.len()) || invoice.id.ends_with(DETAILS_MARK) {
            return Err(CheckoutError::Id { id: invoice.id, max });
        }
        invoice.id.push_str(mark);
        let signature = till.sign(invoice.signed_text(chain_id, contract).as_bytes());
        let signed =
            SignedInvoice { chain_id: chain_id.into(), contract: contract.into(), invoice, signature };
        let attachment = (!details.is_empty()).then(|| {
            let lines = details.lines();
            let signature = till.sign(signed_text(&signed, &lines).as_bytes());
            URL_SAFE_NO_PAD.encode([signature, lines.into_bytes()].concat())
        });
        Ok(Issued { signed, details, attachment })
    }

    /// The details in `link`, if one of the merchant's `keys` signed them for this invoice.
    pub fn verify(link: &str, signed: &SignedInvoice, keys: &[HexBinary]) -> Result<Self, CheckoutError> {
        let bytes = match link_field(link, "d") {
            Some(attachment) => URL_SAFE_NO_PAD.decode(attachment).map_err(|_| CheckoutError::Altered)?,
            None if signed.invoice.id.ends_with(DETAILS_MARK) => return Err(CheckoutError::Stripped),
            None => return Ok(Self::default()),
        };
        let (signature, lines) = bytes.split_at_checked(SIGNATURE_BYTES).ok_or(CheckoutError::Altered)?;
        let lines = String::from_utf8_lossy(lines);
        if !is_signed(&signed_text(signed, &lines), signature, keys) {
            return Err(CheckoutError::Altered);
        }
        let mut lines = lines.split('\n');
        let [description, reference, return_url, currency, amount, rate] =
            std::array::from_fn(|_| lines.next().unwrap_or_default().to_string());
        let price = (!currency.is_empty()).then_some(LocalPrice { currency, amount, rate });
        // Anyone can open a shop, so a signature does not make the text safe.
        Self {
            description: Some(description),
            reference: Some(reference),
            return_url: Some(return_url),
            price,
        }
        .checked(&signed.invoice)
    }

    fn lines(&self) -> String {
        let [description, reference, return_url] = [&self.description, &self.reference, &self.return_url]
            .map(|text| text.as_deref().unwrap_or_default());
        let [currency, amount, rate] = match &self.price {
            Some(price) => [&price.currency, &price.amount, &price.rate].map(String::as_str),
            None => [""; 3],
        };
        [description, reference, return_url, currency, amount, rate].join("\n")
    }

    /// Validates the details, trims them, and leaves out the empty ones.
    fn checked(self, invoice: &Invoice) -> Result<Self, CheckoutError> {
        if let Some(price) = &self.price {
            if price.currency.len() != 3 || !price.currency.bytes().all(|byte| byte.is_ascii_uppercase()) {
                return Err(CheckoutError::Currency(price.currency.clone()));
            }
            let (local, asked) = (price.usdm()?, invoice.usdm);
            if local != asked {
                return Err(CheckoutError::Mismatch { local, asked });
            }
        }
        Ok(Self {
            description: line("description", self.description.as_deref(), 140)?,
            reference: line("reference", self.reference.as_deref(), 64)?,
            return_url: return_link(self.return_url.as_deref())?,
            price: self.price,
        })
    }
}

fn signed_text(signed: &SignedInvoice, lines: &str) -> String {
    format!("mars-details-1\n{}\n{lines}", signed.invoice.signed_text(&signed.chain_id, &signed.contract))
}

pub(super) fn is_signed(text: &str, signature: &[u8], keys: &[HexBinary]) -> bool {
    let Ok(signature) = Signature::from_slice(signature) else { return false };
    // Like the chain, accept the high-S signatures that OpenSSL makes.
    let signature = signature.normalize_s().unwrap_or(signature);
    let mut keys = keys.iter().filter_map(|key| VerifyingKey::from_sec1_bytes(key).ok());
    keys.any(|key| key.verify(text.as_bytes(), &signature).is_ok())
}

fn one_line(text: &str) -> String {
    let text = text.replace(is_hint, "");
    let parts = text.split(|character| matches!(character, '\t'..='\r' | '\u{85}' | '\u{2028}' | '\u{2029}'));
    parts.map(str::trim).filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" ")
}

/// Hints for wrapping and direction, as in Thai text or a price formatted for Hebrew. An override is no mere hint.
fn is_hint(character: char) -> bool {
    matches!(u32::from(character), 0x61c | 0x200b | 0x200e | 0x200f | 0x202a..=0x202c | 0x2060 | 0x2066..=0x2069 | 0xfeff)
}

fn line(field: &'static str, typed: Option<&str>, max: usize) -> Result<Option<String>, CheckoutError> {
    let text = typed.unwrap_or_default().trim();
    let length = text.chars().count();
    if length > max {
        return Err(CheckoutError::Length { field, length, max });
    }
    match text.chars().find(|character| is_hidden(*character)) {
        Some(hidden) => Err(CheckoutError::Character { field, code: hidden.into() }),
        None => Ok((length > 0).then(|| text.into())),
    }
}

/// Control, invisible and bidirectional characters. Persian and emoji need the joiners, so those are allowed.
fn is_hidden(character: char) -> bool {
    character.is_control()
        || matches!(u32::from(character), 0x61c | 0x200b | 0x200e | 0x200f | 0x2028..=0x202e | 0x2060..=0x206f | 0xfeff)
}

/// In ASCII, so that a look-alike host shows as Punycode.
fn return_link(typed: Option<&str>) -> Result<Option<String>, CheckoutError> {
    let Some(text) = line("return link", typed, 300)? else { return Ok(None) };
    let url = Url::parse(&text).ok().filter(|url| {
        let is_local =
            url.scheme() == "http" && matches!(url.host_str(), Some("localhost" | "127.0.0.1" | "[::1]"));
        (url.scheme() == "https" || is_local) && url.username().is_empty() && url.password().is_none()
    });
    line("return link", Some(url.ok_or(CheckoutError::ReturnUrl(text))?.as_str()), 300)
}
