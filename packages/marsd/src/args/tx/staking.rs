use clap::{Args, Subcommand};

use crate::args::tx::TxArgs;
use crate::args::tx::roles::Roles;
use mars_client::moment::seconds;

#[derive(Debug, Subcommand)]
pub enum Staking {
    /// Stake XMS to earn rewards and vote
    Stake(Amount),
    /// Unstake XMS; it can be withdrawn after the unbonding period
    Unstake(Amount),
    /// Restake XMS that is unbonding
    Rebond(Amount),
    /// Withdraw XMS that has finished unbonding
    Withdraw(TxArgs),
    /// Claim all rewards
    Claim {
        /// Stake the rewards instead of paying them out
        #[arg(long)]
        restake: bool,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Delegate the voting power of your stake
    Delegate(Delegate),
    /// Collector or owner: stream XMS to stakers over a day
    BuyBack(Amount),
    /// Start the planned emission by funding its exact total
    FundEmission(Amount),
    /// Owner: plan the next emission, which starts when it is funded
    PlanEmission {
        /// Amount, like 461501XMS
        #[arg(required_unless_present = "none", requires = "over")]
        amount: Option<String>,
        /// Duration, like 180d
        #[arg(value_parser = seconds)]
        over: Option<std::time::Duration>,
        /// Cancel the planned emission
        #[arg(long, conflicts_with = "amount")]
        none: bool,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the fee collector
    SetCollector {
        /// Contract: an address or a contract name
        collector: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the membership contract, which provides reward boosts
    SetMembership(SetMembership),
    /// Owner: replace all parameters
    UpdateParams {
        /// Time from unstaking to withdrawal, like 7d
        #[arg(long, value_parser = seconds, value_name = "DURATION")]
        unbonding: std::time::Duration,
        /// Time over which a buy-back is paid out, like 1d
        #[arg(long, value_parser = seconds, value_name = "DURATION")]
        buy_back_window: std::time::Duration,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner or guardian: pause new stakes
    Pause(TxArgs),
    /// Owner: extend a guardian's pause until the owner lifts it
    ConfirmPause(TxArgs),
    /// Owner: lift a pause
    Unpause(TxArgs),
    #[command(flatten)]
    Roles(Roles),
}

#[derive(Debug, Args)]
pub struct Amount {
    /// Amount, like 100XMS
    pub amount: String,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct SetMembership {
    /// Contract: an address or a contract name
    #[arg(required_unless_present = "none")]
    pub contract: Option<String>,
    /// Stop accepting boosts
    #[arg(long, conflicts_with = "contract")]
    pub none: bool,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Args)]
pub struct Delegate {
    /// Account: an address, a key name or a contract name
    #[arg(required_unless_present = "back")]
    pub to: Option<String>,
    /// Revoke the delegation
    #[arg(long, conflicts_with = "to")]
    pub back: bool,
    #[command(flatten)]
    pub tx: TxArgs,
}
