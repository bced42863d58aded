//! Guards against plain transfers to contracts of the protocol, which would not credit anyone.

use crate::context::Context;
use crate::context::names::{COLLECTOR, DAO, STAKING, SWAP, TREASURY};
use crate::failure::Failure;

/// Fails if the amounts would be lost, and suggests the command that was probably intended. `allowed` is set
/// if the caller used `flag` to send them anyway.
pub fn assert_not_lost(
    context: &Context,
    recipient: &str,
    amounts: &str,
    allowed: bool,
    flag: &str,
) -> Result<(), Failure> {
    let contract = context.name(recipient);
    // The collector distributes everything it holds to stakers.
    if allowed || contract == recipient || contract == COLLECTOR {
        return Ok(());
    }
    if let Some(amount) = context.amounts(amounts)?.first() {
        let token = amount.asset.cw20_address().map(|address| context.name(address)).unwrap_or_default();
        let suggestion = match (contract.as_str(), token.as_str()) {
            (STAKING | DAO, "xms") => "to stake it, which earns rewards and votes: marsd tx staking stake",
            (TREASURY, "xms") => "to add it to the redemption reserve: marsd tx treasury fund-reserve",
            (TREASURY, "usdm") => "to redeem it for XMS: marsd tx treasury redeem",
            (TREASURY, _) => {
                "to mint USDM with it: marsd tx treasury mint; to give it as surplus: marsd tx treasury fund-surplus"
            }
            (SWAP, _) => "to swap it: marsd tx swap sell; to provide liquidity: marsd tx swap provide",
            _ => "the contract cannot use it",
        };
        return Err(Failure::Guarded {
            message: format!("{amounts} would be lost: {contract} does not credit plain transfers"),
            hint: format!("{suggestion}; to send it anyway, add {flag}"),
        });
    }
    Ok(())
}
