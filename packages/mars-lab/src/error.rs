use std::path::PathBuf;

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("{}: {error}", path.display())]
    File { path: PathBuf, error: std::io::Error },
    #[error("{} is not a valid scenario: {reason}", path.display())]
    Scenario { path: PathBuf, reason: String },
    #[error("there is no scenario {name:?}, only {known}")]
    UnknownScenario { name: String, known: String },
    #[error("{} does not contain treasury parameters: {reason}", path.display())]
    ParamChange { path: PathBuf, reason: String },
    #[error("marsd query {query}: {reason}")]
    Chain { query: String, reason: String },
    #[error("proposal {proposal} does not change the treasury's parameters")]
    NoParameters { proposal: u64 },
    #[error("invalid treasury parameters: {0}")]
    Parameters(String),
    #[error(
        "the protocol cannot reach this start, because the supply or the treasury's liquidity falls short: after 60 days there are {reached:.0} of {wanted:.0} USDM"
    )]
    Start { wanted: f64, reached: f64 },
    #[error("{scenario}, {coin}: the agents' records and their balances differ by {amount:.2} {what}")]
    Balances { scenario: String, coin: &'static str, what: &'static str, amount: f64 },
    #[error("{} is outdated: run scripts/lab --update", path.display())]
    Outdated { path: PathBuf },
    #[error("{} is missing the table marker: {begin}", path.display())]
    NoTable { path: PathBuf, begin: &'static str },
}
