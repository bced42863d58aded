//! Static metadata for the protocol's contracts, shared by the DAO, the client, tests and scripts.

use crate::delegator;
use crate::governance::Role;

/// Static metadata for one contract.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ContractInfo {
    /// Name in network and deployment files, and on the command line.
    pub key: &'static str,
    /// Name in the contract's version record (cw2).
    pub name: &'static str,
    /// Name of the wasm artifact built by `scripts/build-wasm`.
    pub wasm: &'static str,
    /// Role under which the MarsDAO registers the contract.
    pub role: Option<Role>,
    /// Messages allowed in a light (standard-quorum) proposal. All others need the heavy quorum:
    /// unknown messages, and those that move assets, call outside the protocol, pause indefinitely,
    /// unpause the treasury, a price or a bridge, raise a debt cap, or change owners, admins, guardians, code,
    /// price sources, the support ratio, a pool's curve or registries. The simulator of the guarantees must try
    /// each entry, and bound what it can cost.
    pub light: &'static [&'static str],
}

macro_rules! contracts {
    ($($(#[$doc:meta])* $contract:ident { $($field:ident: $value:expr,)* })*) => {
        /// One of the protocol's contracts.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Contract {
            $($(#[$doc])* $contract,)*
        }

        impl Contract {
            pub const ALL: [Self; [$(stringify!($contract)),*].len()] = [$(Self::$contract),*];

            pub const fn info(self) -> ContractInfo {
                match self {
                    $(Self::$contract => ContractInfo { $($field: $value,)* },)*
                }
            }
        }
    };
}

contracts! {
    Usdm {
        key: "usdm",
        name: "mars:usdm-cw20",
        wasm: "usdm_cw20.wasm",
        role: None,
        light: &[],
    }
    Xms {
        key: "xms",
        name: "mars:xms-cw20",
        wasm: "xms_cw20.wasm",
        role: None,
        light: &[],
    }
    /// LP token. Each pool has its own, which is never migrated.
    Lp {
        key: "lp",
        name: "mars:lp-cw20",
        wasm: "lp_cw20.wasm",
        role: None,
        light: &[],
    }
    Oracle {
        key: "oracle",
        name: "mars:oracle",
        wasm: "mars_oracle.wasm",
        role: Some(Role::Oracle),
        light: &["pause"],
    }
    Treasury {
        key: "treasury",
        name: "mars:treasury",
        wasm: "mars_treasury.wasm",
        role: Some(Role::Treasury),
        light: &["poke", "record_non_circulating", "lower_limits", "pause"],
    }
    Swap {
        key: "swap",
        name: "mars:swap",
        wasm: "mars_swap.wasm",
        role: Some(Role::Swap),
        light: &[
            "create_pool",
            "collect_fees",
            "update_params",
            "set_creation_fee",
            "set_fee",
            "stop_ramp",
            "pause",
            "unpause",
        ],
    }
    Staking {
        key: "staking",
        name: "mars:staking",
        wasm: "mars_staking.wasm",
        role: Some(Role::Staking),
        light: &["plan_emission", "update_params", "pause", "unpause"],
    }
    Collector {
        key: "collector",
        name: "mars:collector",
        wasm: "mars_collector.wasm",
        role: Some(Role::Collector),
        light: &["convert", "distribute", "update_params", "pause", "unpause"],
    }
    Vesting {
        key: "vesting",
        name: "mars:vesting",
        wasm: "mars_vesting.wasm",
        role: Some(Role::Vesting),
        light: &[],
    }
    Airdrop {
        key: "airdrop",
        name: "mars:airdrop",
        wasm: "mars_airdrop.wasm",
        role: Some(Role::Airdrop),
        light: &["pause", "unpause"],
    }
    Incentives {
        key: "incentives",
        name: "mars:incentives",
        wasm: "mars_incentives.wasm",
        role: Some(Role::Incentives),
        light: &["update_params", "pause", "unpause"],
    }
    Genesis {
        key: "genesis",
        name: "mars:genesis",
        wasm: "mars_genesis.wasm",
        role: Some(Role::Genesis),
        light: &[],
    }
    Sale {
        key: "sale",
        name: "mars:sale",
        wasm: "mars_sale.wasm",
        role: Some(Role::Sale),
        light: &[],
    }
    FixedIncome {
        key: "fixed-income",
        name: "mars:fixed-income",
        wasm: "mars_fixed_income.wasm",
        role: Some(Role::FixedIncome),
        light: &["update_params", "lower_cap", "pause", "unpause"],
    }
    Membership {
        key: "membership",
        name: "mars:membership",
        wasm: "mars_membership.wasm",
        role: Some(Role::Membership),
        light: &["create_drop", "update_drop", "pause", "unpause"],
    }
    Payments {
        key: "payments",
        name: "mars:payments",
        wasm: "mars_payments.wasm",
        role: Some(Role::Payments),
        light: &["set_fee", "pause", "unpause"],
    }
    /// A light `unpause` could open the escrow to a chain that forges vouchers.
    Bridge {
        key: "bridge",
        name: "mars:bridge",
        wasm: "mars_bridge.wasm",
        role: Some(Role::Bridge),
        light: &["pause"],
    }
    /// The MarsDAO. Any change to its own settings needs the heavy quorum.
    Governance {
        key: "governance",
        name: "mars:governance",
        wasm: "mars_governance.wasm",
        role: None,
        light: &[],
    }
    Gateway {
        key: "gateway",
        name: "mars:gateway",
        wasm: "mars_gateway.wasm",
        role: Some(Role::Other),
        light: &[],
    }
    /// Gateway outbox. Each user has their own, which is never migrated.
    Outbox {
        key: "outbox",
        name: "mars:outbox",
        wasm: "mars_outbox.wasm",
        role: None,
        light: &[],
    }
    /// Stakes and votes on the DAO's behalf. Each staking venue has one instance, named `bond` or
    /// `delegator-NAME` in network files.
    Delegator {
        key: "delegator",
        name: "mars:delegator",
        wasm: "mars_delegator.wasm",
        role: Some(Role::Other),
        light: &[],
    }
    /// Nothing is light, because a light `unpause` could take effect before a route has new validators.
    Hyperlane {
        key: "hyperlane",
        name: "mars:hyperlane",
        wasm: "mars_hyperlane.wasm",
        role: Some(Role::Other),
        light: &[],
    }
}

impl Contract {
    /// Looks up a contract by its key in a network file.
    pub fn from_key(key: &str) -> Option<Self> {
        if key == delegator::BOND || key.starts_with(delegator::NAME_PREFIX) {
            return Some(Self::Delegator);
        }
        Self::ALL.into_iter().find(|contract| contract.info().key == key)
    }

    /// Name in the contract's version record (cw2).
    pub const fn name(self) -> &'static str {
        self.info().name
    }

    /// Contract name without the `mars:` prefix, used for directory names and display.
    pub fn title(self) -> &'static str {
        self.name().trim_start_matches("mars:")
    }

    pub const fn is_token(self) -> bool {
        matches!(self, Self::Usdm | Self::Xms | Self::Lp)
    }

    /// Whether this is a token launch contract: vesting, airdrop, incentives, genesis or sale.
    pub const fn is_of_launch(self) -> bool {
        matches!(self, Self::Vesting | Self::Airdrop | Self::Incentives | Self::Genesis | Self::Sale)
    }

    /// Whether the protocol can be deployed without this contract.
    pub const fn is_optional(self) -> bool {
        self.is_of_launch()
            || matches!(self, Self::FixedIncome | Self::Membership | Self::Payments | Self::Bridge)
            || matches!(self, Self::Gateway | Self::Outbox | Self::Delegator | Self::Hyperlane)
    }

    /// Whether a light (standard-quorum) proposal may send `message` to a contract registered as `role`.
    pub fn is_light(role: Role, message: &str) -> bool {
        let mut contracts = Self::ALL.iter().map(|contract| contract.info());
        contracts.any(|info| info.role == Some(role) && info.light.contains(&message))
    }
}
