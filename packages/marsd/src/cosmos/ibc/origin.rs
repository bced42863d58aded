//! Where coins of other chains come from.

use mars_client::chain::Chain;
use mars_client::interchain::ibc::{Client, Denom, TRANSFER_PORT};

use crate::failure::Failure;

/// Finds the path of a coin, and the client of the chain that issues it. That chain is only known here if the coin came
/// directly.
pub async fn origin(chain: &Chain, denom: &str) -> Result<(Denom, Option<Client>), Failure> {
    if !denom.starts_with("ibc/") {
        return Err(Failure::usage(format!("{denom} is not an IBC denom like ibc/HASH")));
    }
    let found = chain.ibc_denom(denom).await?;
    let client = match found.trace.as_slice() {
        [hop] => Some(chain.ibc_client_of(hop).await?),
        _ => None,
    };
    Ok((found, client))
}

/// Finds the chain that issues a coin to mint USDM with. Such a coin must have come directly, because every chain on its
/// path can issue it.
pub async fn direct_origin(chain: &Chain, denom: &str) -> Result<(Denom, Client), Failure> {
    let (found, client) = origin(chain, denom).await?;
    let client = client.ok_or_else(|| {
        let hops = found.trace.len();
        Failure::usage(format!(
            "{denom} came over {hops} channels; only coins that came directly are accepted"
        ))
    })?;
    let direct = found.trace.iter().all(|hop| hop.port_id == TRANSFER_PORT);
    if !direct || !client.is_active() {
        let (id, status) = (&client.id, client.status.to_lowercase());
        return Err(Failure::usage(format!("{denom} cannot be sent back: its client {id} is {status}")));
    }
    Ok((found, client))
}
