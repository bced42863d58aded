//! Finds the protocol's own tokens.

use cosmwasm_std::{Addr, Deps};
use cw20::MinterResponse;
use mars_types::{token, treasury, Asset};
use serde::Deserialize;

use crate::error::ContractError;
use crate::state::USDM;

/// The XMS token of the treasury, which is the USDM minter. `None` if the treasury is not deployed yet.
pub fn find_xms(deps: Deps) -> Result<Option<Asset>, ContractError> {
    #[derive(Deserialize)]
    struct Config {
        xms: Addr,
    }
    let usdm = USDM.load(deps.storage)?;
    let minter = deps.querier.query_wasm_smart::<Option<MinterResponse>>(usdm, &token::QueryMsg::Minter {});
    let Ok(Some(MinterResponse { minter, .. })) = minter else {
        return Ok(None);
    };
    let config = deps.querier.query_wasm_smart::<Config>(&minter, &treasury::QueryMsg::Config {});
    Ok(config.ok().map(|config| Asset::Cw20(config.xms)))
}

/// USDM or XMS, if `denom` is its bank coin. The token must say so, because on a host chain `uxms` may be somebody
/// else's coin.
pub fn of_coin(deps: Deps, denom: &str) -> Result<Option<Asset>, ContractError> {
    let has_coin = |asset: &Asset| match asset {
        Asset::Cw20(token) => {
            token::query_coin(&deps.querier, token).is_ok_and(|coin| coin.as_deref() == Some(denom))
        }
        Asset::Native(_) => false,
    };
    let usdm = Asset::Cw20(USDM.load(deps.storage)?);
    if has_coin(&usdm) {
        return Ok(Some(usdm));
    }
    Ok(find_xms(deps)?.filter(has_coin))
}
