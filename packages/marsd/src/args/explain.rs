use clap::Args;

/// Without arguments, lists all known codes.
#[derive(Debug, Args)]
pub struct Explain {
    /// sdk, wasm or undefined for chain errors; mars, or omit it, for errors from the protocol's contracts
    pub codespace: Option<String>,
    /// The code: a number for the chain, a word like supply_cap for the protocol
    pub code: Option<String>,
}
