use clap::Args;
use mars_client::Error;
use mars_types::RefusalCode;
use serde_json::json;

use super::{Failure, Outcome, chain_codes};
use crate::output::Output;
use crate::output::table::list;

/// Without arguments, lists all known codes.
#[derive(Debug, Args)]
pub struct Explain {
    /// sdk, wasm or undefined for chain errors; mars, or omit it, for errors from the protocol's contracts
    pub codespace: Option<String>,
    /// The code: a number for the chain, a word like supply_cap for the protocol
    pub code: Option<String>,
}

/// Codespace for refusals of the protocol's contracts.
const MARS_CODESPACE: &str = "mars";

impl Explain {
    pub fn run(self) -> Outcome {
        let (codespace, code) = match (self.codespace, self.code) {
            (Some(codespace), Some(code)) => (codespace, code),
            (Some(code), None) if code.parse::<RefusalCode>().is_ok() => (MARS_CODESPACE.into(), code),
            (Some(word), None) => {
                return Err(Failure::usage(format!(
                    "{word:?} is not a code of the protocol; for a code of the chain, add its codespace, like sdk 32"
                )));
            }
            (None, _) => return Ok(all()),
        };
        let found = match codespace.as_str() {
            MARS_CODESPACE => code.parse::<RefusalCode>().ok().map(RefusalCode::explain),
            _ => code.parse().ok().and_then(|number| chain_codes::chain_code(&codespace, number)),
        };
        let text = found.ok_or_else(|| {
            Error::NotFound(format!(
                "unknown code {code:?} of codespace {codespace:?}; marsd explain lists all codes"
            ))
        })?;
        Ok(Output::new(json!({"codespace": codespace, "code": code, "explanation": text}), text))
    }
}

fn all() -> Output {
    let chain = chain_codes::chain_codes()
        .map(|(codespace, code, text)| [codespace.to_string(), code.to_string(), text.to_string()]);
    let refusals = RefusalCode::ALL
        .iter()
        .map(|code| [MARS_CODESPACE.into(), code.as_str().into(), code.explain().into()]);
    let rows: Vec<[String; 3]> = chain.chain(refusals).collect();
    let json = rows
        .iter()
        .map(|[codespace, code, text]| json!({"codespace": codespace, "code": code, "explanation": text}));
    Output::new(json.collect(), list(&["codespace", "code", "explanation"], rows))
}
