//! Supplies the faucet with USDM. It mints only on demand, so a chain on which nobody asks keeps its supply.

use mars_client::{Error, Result};
use mars_types::AssetUnchecked;

use crate::demo::Console;

/// The denom of USDM as a coin.
pub const USDM: &str = "uusdm";

/// Mints USDM with the faucet's USDC, and leaves it in the faucet's account as coins.
pub async fn mint(mut console: impl Console) -> Result<()> {
    console.run("tx treasury mint 100USDC --from faucet", &[]).await?;
    let (mars, faucet) = (console.mars(), console.address("faucet")?);
    let both = mars.coins().balance(mars.chain(), &faucet, &AssetUnchecked::native(USDM)).await?;
    let coins = mars.chain().balance(&faucet, USDM).await?.amount.parse().map_err(Error::internal)?;
    let tokens = both.saturating_sub(coins);
    if !tokens.is_zero() {
        console.run("tx token to-coins --from faucet", &[&format!("{tokens}{USDM}")]).await?;
    }
    Ok(())
}
