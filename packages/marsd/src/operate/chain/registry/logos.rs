//! The web app's logos. Each registry accepts only pictures that it hosts itself, so each gets a copy.

use mars_deploy::mars_chain::{USDM, XMS};
use serde_json::{Map, Value, json};

/// A PNG of 256 by 256 pixels, the only size that Keplr accepts.
#[derive(Clone, Copy)]
pub struct Logo {
    pub file: &'static str,
    pub bytes: &'static [u8],
}

macro_rules! logo {
    ($file:literal) => {
        Logo {
            file: $file,
            bytes: include_bytes!(concat!(env!("CARGO_MANIFEST_DIR"), "/../../app/public/logos/", $file)),
        }
    };
}

pub const CHAIN: Logo = logo!("chain.png");
const COINS: [(&str, Logo); 2] = [(XMS.denom, logo!("xms.png")), (USDM.denom, logo!("usdm.png"))];

pub fn all() -> impl Iterator<Item = Logo> {
    std::iter::once(CHAIN).chain(COINS.map(|(_, logo)| logo))
}

pub fn of_coin(denom: &str) -> Option<Logo> {
    COINS.into_iter().find_map(|(coin, logo)| (coin == denom).then_some(logo))
}

impl Logo {
    /// Adds the logo to a chain or an asset in `folder` of the chain registry, unless that has its own. Returns the
    /// logo only if it was added, because the registry rejects unused pictures.
    pub fn add_to(self, entry: &mut Map<String, Value>, folder: &str) -> Option<Self> {
        const REGISTRY: &str = "https://raw.githubusercontent.com/cosmos/chain-registry/master";
        if entry.contains_key("logo_URIs") || entry.contains_key("images") {
            return None;
        }
        let image = json!({"png": format!("{REGISTRY}/{folder}/images/{}", self.file)});
        entry.insert("images".into(), json!([image]));
        entry.insert("logo_URIs".into(), image);
        Some(self)
    }
}
