//! The two stages of a deployment.

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

const PRODUCTION: &str = include_str!("../../../deploy/mainnet.toml");

#[derive(Clone, Copy, Debug, Default, PartialEq, Deserialize, Serialize)]
#[serde(try_from = "u8", into = "u8")]
pub enum Stage {
    /// USDC is the only backing, at a fixed price. The treasury has the parameters of `deploy/mainnet.toml`.
    One = 1,
    /// Feeders price all backing. The treasury has its default parameters.
    #[default]
    Two = 2,
}

impl Stage {
    /// The treasury's parameters that differ from the defaults.
    pub fn params(self) -> Map<String, Value> {
        match (self, production_setting("/init/treasury/params")) {
            (Self::One, Some(Value::Object(params))) => params,
            _ => Map::new(),
        }
    }
}

/// The value at a JSON pointer in `deploy/mainnet.toml`.
pub(crate) fn production_setting(pointer: &str) -> Option<Value> {
    toml::from_str::<Value>(PRODUCTION).ok()?.pointer(pointer).cloned()
}

impl TryFrom<u8> for Stage {
    type Error = String;

    fn try_from(number: u8) -> Result<Self, String> {
        match number {
            1 => Ok(Self::One),
            2 => Ok(Self::Two),
            _ => Err(format!("stage must be 1 or 2, not {number}")),
        }
    }
}

impl From<Stage> for u8 {
    fn from(stage: Stage) -> Self {
        stage as Self
    }
}
