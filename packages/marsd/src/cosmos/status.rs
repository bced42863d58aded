use mars_client::Error;
use mars_format::figures::utc;

use crate::context::Context;
use crate::failure::Outcome;
use crate::output::Output;
use crate::output::table::fields;

pub async fn run(context: &Context) -> Outcome {
    let status = context.checked_status().await?;
    let json = serde_json::to_value(&status).map_err(|e| Error::Internal(e.to_string()))?;
    let rows = [
        ("node", context.chain().node().to_string()),
        ("chain id", status.chain_id),
        ("moniker", status.moniker),
        ("CometBFT", status.version),
        ("height", status.height.to_string()),
        ("block time", utc(status.block_time)),
        ("catching up", status.catching_up.to_string()),
    ];
    Ok(Output::new(json, fields(rows)))
}
