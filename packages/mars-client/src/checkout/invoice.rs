//! Payment links, which carry a signed invoice in the URL fragment so that it never reaches the web server.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use mars_types::payments::Invoice;

const START: &str = "#pay=1&";

/// A signed invoice, with the chain and contract on which to pay it.
#[derive(Debug, Clone, PartialEq)]
pub struct SignedInvoice {
    pub chain_id: String,
    /// The payments contract.
    pub contract: String,
    pub invoice: Invoice,
    /// 64 bytes.
    pub signature: Vec<u8>,
}

/// Why a text is not a valid payment link.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum LinkError {
    #[error("this is not a payment link; expected #pay=1 in it")]
    Kind,
    #[error("the payment link has no valid {0}")]
    Field(&'static str),
}

impl SignedInvoice {
    /// The link on a page, such as `https://pay.example/`.
    pub fn link(&self, page: &str) -> String {
        let Self { chain_id, contract, invoice, signature } = self;
        let Invoice { merchant, id, usdm, expiry } = invoice;
        let signature = URL_SAFE_NO_PAD.encode(signature);
        format!(
            "{page}#pay=1&n={chain_id}&c={contract}&m={merchant}&i={id}&u={usdm}&x={expiry}&s={signature}"
        )
    }

    /// Reads a link, which may have white space around it. The chain decides whether the signature is right.
    pub fn parse(link: &str) -> Result<Self, LinkError> {
        if !link.contains(START) {
            return Err(LinkError::Kind);
        }
        let field = |name: &'static str, key: &str| link_field(link, key).ok_or(LinkError::Field(name));
        let signature = URL_SAFE_NO_PAD.decode(field("signature", "s")?).ok();
        let invoice = Invoice {
            merchant: field("merchant", "m")?.parse().map_err(|_| LinkError::Field("merchant"))?,
            id: field("id", "i")?.into(),
            usdm: field("amount", "u")?.parse().map_err(|_| LinkError::Field("amount"))?,
            expiry: field("expiry", "x")?.parse().map_err(|_| LinkError::Field("expiry"))?,
        };
        invoice.check().map_err(|_| LinkError::Field("invoice"))?;
        Ok(Self {
            chain_id: field("chain", "n")?.into(),
            contract: field("contract", "c")?.into(),
            invoice,
            signature: signature.filter(|bytes| bytes.len() == 64).ok_or(LinkError::Field("signature"))?,
        })
    }
}

/// The first value of a key in a payment link.
pub(crate) fn link_field<'a>(link: &'a str, key: &str) -> Option<&'a str> {
    let (_, fields) = link.trim().split_once(START)?;
    fields.split('&').find_map(|field| field.strip_prefix(key)?.strip_prefix('='))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_is_read_as_it_was_written() {
        let invoice =
            Invoice { merchant: 1, id: "A-1001".into(), usdm: 12_500_000u128.into(), expiry: 1_800_000_900 };
        let signed = SignedInvoice {
            chain_id: "mars-1".into(),
            contract: "mars1payments".into(),
            invoice,
            signature: vec![255; 64],
        };
        let link = signed.link("https://pay.example/");
        assert!(
            link.starts_with(
                "https://pay.example/#pay=1&n=mars-1&c=mars1payments&m=1&i=A-1001&u=12500000&x="
            )
        );
        assert_eq!(SignedInvoice::parse(&format!(" {link}\u{a0}\r\n")), Ok(signed.clone()));
        assert_eq!(SignedInvoice::parse(&link), Ok(signed));
        assert_eq!(SignedInvoice::parse("https://pay.example/"), Err(LinkError::Kind));
        assert_eq!(SignedInvoice::parse(&link.replace("&u=", "&v=")), Err(LinkError::Field("amount")));
        assert_eq!(SignedInvoice::parse(&link.replace("&s=", "&s=A")), Err(LinkError::Field("signature")));
    }
}
