//! Where the signers of this chain publish their checkpoints. Anyone can be a signer, so locations are untrusted.

use cosmwasm_std::{to_hex, DepsMut, HexBinary, Response, Storage};
use mars_types::hyperlane::agents::StorageLocationsResponse;
use mars_types::hyperlane::{sized, MAX_LOCATION, MAX_LOCATIONS, MAX_VALIDATORS};
use mars_types::{events, InvalidInput, ListError};

use crate::error::Result;
use crate::message::keccak;
use crate::signatures::signer;
use crate::state::{CONFIG, LOCATIONS};

pub fn announce(
    deps: DepsMut,
    validator: &HexBinary,
    location: String,
    signature: &[u8],
) -> Result<Response> {
    let mut known = locations_of(deps.storage, validator)?;
    InvalidInput::unless_within("storage_location length", location.len(), 1, MAX_LOCATION)?;
    let config = CONFIG.load(deps.storage)?;
    let domain = keccak(&[&config.domain.to_be_bytes(), &config.address, b"HYPERLANE_ANNOUNCEMENT"]);
    let signer = signer(deps.api, &keccak(&[&domain, location.as_bytes()]), signature);
    if signer.is_none_or(|signer| *validator != signer) {
        return Err(
            InvalidInput::new("signer", signer.map_or_else(|| "nobody".into(), to_hex), validator).into()
        );
    }
    // Neither errors nor events quote the location, whose text could spoof them.
    if known.contains(&location) {
        return Err(ListError::duplicate("this location of the validator", validator).into());
    }
    known.push(location);
    ListError::unless_at_most("storage locations", known.len(), MAX_LOCATIONS)?;
    LOCATIONS.save(deps.storage, validator, &known)?;
    Ok(Response::new()
        .add_attribute("action", "announce")
        .add_event(events::LocationAnnounced { validator: validator.to_hex() }))
}

pub fn query_locations(
    storage: &dyn Storage,
    validators: Vec<HexBinary>,
) -> Result<StorageLocationsResponse> {
    ListError::unless_at_most("validators", validators.len(), MAX_VALIDATORS)?;
    let entry = |validator| locations_of(storage, &validator).map(|locations| (validator, locations));
    Ok(StorageLocationsResponse {
        storage_locations: validators.into_iter().map(entry).collect::<Result<_>>()?,
    })
}

fn locations_of(storage: &dyn Storage, validator: &HexBinary) -> Result<Vec<String>> {
    Ok(LOCATIONS.may_load(storage, &sized::<20>("validator", validator)?)?.unwrap_or_default())
}
