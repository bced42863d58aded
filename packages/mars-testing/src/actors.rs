use cosmwasm_std::Addr;

/// Accounts used in tests. Each has the same address in every deployment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Actor {
    /// Deploys and owns every contract.
    Owner,
    Guardian,
    /// Has collateral, and mints.
    Minter,
    /// Has collateral and XMS.
    Trader,
    /// Makes the permissionless calls.
    Keeper,
    /// Has as much as the others, but no role.
    Attacker,
    /// Has neither funds nor a role.
    Stranger,
    /// One of three: 0, 1 or 2.
    Feeder(usize),
}

impl Actor {
    pub const FEEDERS: [Self; 3] = [Self::Feeder(0), Self::Feeder(1), Self::Feeder(2)];
    /// Accounts with collateral from the start.
    pub const FUNDED: [Self; 5] = [Self::Owner, Self::Minter, Self::Trader, Self::Keeper, Self::Attacker];

    pub fn addr(self) -> Addr {
        let name = match self {
            Self::Owner => "owner".to_string(),
            Self::Guardian => "guardian".to_string(),
            Self::Minter => "minter".to_string(),
            Self::Trader => "trader".to_string(),
            Self::Keeper => "keeper".to_string(),
            Self::Attacker => "attacker".to_string(),
            Self::Stranger => "stranger".to_string(),
            Self::Feeder(number) => format!("feeder{number}"),
        };
        mars_sandbox::chain::address(&name)
    }
}

/// Anything with an address: an actor, account or contract.
pub trait Who {
    fn address(self) -> Addr;
}

impl Who for Actor {
    fn address(self) -> Addr {
        self.addr()
    }
}

impl Who for Addr {
    fn address(self) -> Addr {
        self
    }
}

impl Who for &Addr {
    fn address(self) -> Addr {
        self.clone()
    }
}
