//! Bytes given as text on the command line.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use clap::Args;

use crate::failure::Failure;

#[derive(Debug, Args)]
#[group(multiple = false)]
pub struct Encoding {
    /// Use the text as is
    #[arg(long)]
    pub ascii: bool,
    /// The text is hexadecimal (default)
    #[arg(long)]
    pub hex: bool,
    /// The text is base64
    #[arg(long)]
    pub b64: bool,
}

impl Encoding {
    pub fn decode(&self, text: &str) -> Result<Vec<u8>, Failure> {
        if self.ascii {
            return Ok(text.as_bytes().to_vec());
        }
        if self.b64 {
            return BASE64_STANDARD
                .decode(text)
                .map_err(|e| Failure::usage(format!("{text:?} is not base64: {e}")));
        }
        hex::decode(text)
            .map_err(|e| Failure::usage(format!("{text:?} is not hexadecimal: {e}; --ascii uses it as is")))
    }
}

#[derive(Debug, Args)]
pub struct Salt {
    /// 1 to 64 bytes, hexadecimal unless --ascii or --b64 is given
    pub salt: String,
    #[command(flatten)]
    pub encoding: Encoding,
}

impl Salt {
    pub fn bytes(&self) -> Result<Vec<u8>, Failure> {
        let bytes = self.encoding.decode(&self.salt)?;
        match bytes.len() {
            1..=64 => Ok(bytes),
            length => Err(Failure::usage(format!("the salt has {length} bytes; 1 to 64 are allowed"))),
        }
    }
}
