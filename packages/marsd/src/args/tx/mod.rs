pub mod airdrop;
pub mod authz;
pub mod bank;
pub mod bridge;
pub mod collector;
pub mod delegator;
pub mod file;
pub mod gateway;
pub mod gov;
pub mod ibc;
pub mod incentives;
pub mod membership;
pub mod notes;
pub mod oracle;
pub mod payments;
pub mod raise;
pub mod roles;
pub mod schedule;
pub mod staking;
pub mod swap;
pub mod terms;
pub mod token;
pub mod treasury;
pub mod vesting;
pub mod wasm;

use std::str::FromStr;
use std::time::Duration;

use clap::{Args, Subcommand};
use cosmwasm_std::Decimal;
use mars_client::network::GasPrice;
use mars_client::tx::GAS_ADJUSTMENT;

use mars_client::moment::duration;

#[derive(Debug, Subcommand)]
pub enum Tx {
    /// Send coins
    #[command(subcommand)]
    Bank(bank::Bank),
    /// Store, instantiate, execute and migrate contracts
    #[command(subcommand)]
    Wasm(wasm::Wasm),
    /// Send and burn cw20 tokens, and manage allowances
    #[command(subcommand)]
    Token(token::Token),
    /// Report prices and manage their sources
    #[command(subcommand)]
    Oracle(oracle::Oracle),
    /// Mint and redeem USDM, and manage the treasury
    #[command(subcommand)]
    Treasury(treasury::Treasury),
    /// Stake XMS, claim rewards and delegate votes
    #[command(subcommand)]
    Staking(staking::Staking),
    /// Convert fees to XMS for stakers
    #[command(subcommand)]
    Collector(collector::Collector),
    /// Submit, vote on and execute MarsDAO proposals
    #[command(subcommand)]
    Gov(gov::Gov),
    /// Swap, provide liquidity, and manage the pools
    #[command(subcommand)]
    Swap(swap::Swap),
    /// Claim vested XMS, and manage vesting plans
    #[command(subcommand)]
    Vesting(vesting::Vesting),
    /// Earn liquidity and trading rewards
    #[command(subcommand)]
    Incentives(incentives::Incentives),
    /// Lend and borrow USDM at a fixed rate until maturity
    #[command(subcommand)]
    Notes(notes::Notes),
    /// Pay invoices, and manage merchant accounts
    #[command(subcommand)]
    Payments(payments::Payments),
    /// Mint, wear and transfer membership tokens
    #[command(subcommand)]
    Membership(membership::Membership),
    /// Claim airdrops, and manage campaigns
    #[command(subcommand)]
    Airdrop(airdrop::Airdrop),
    /// Take part in the USDM launch
    #[command(subcommand)]
    Genesis(raise::Genesis),
    /// Take part in the XMS sale
    #[command(subcommand)]
    Sale(raise::Sale),
    /// Transfer funds to other chains
    #[command(subcommand)]
    Ibc(ibc::Ibc),
    /// Manage the USDM and XMS bridge
    #[command(subcommand)]
    Bridge(bridge::Bridge),
    /// Withdraw refunds for cross-chain orders, and manage the gateway
    #[command(subcommand)]
    Gateway(gateway::Gateway),
    /// Stake and vote for the MarsDAO on the chain and in other DAOs
    #[command(subcommand)]
    Delegator(delegator::Delegator),
    /// Guardian: pause everything that can be paused, in one transaction
    PauseAll(PauseAll),
    /// Guardian: let another key pause
    #[command(subcommand)]
    Authz(authz::Authz),
    /// Explain a transaction file before you sign it
    Show(file::Show),
    /// Send a transaction file that was signed elsewhere
    Broadcast(file::Broadcast),
}

#[derive(Debug, Args)]
pub struct PauseAll {
    /// Do not pause prices: if XMS has no price for a day while redemptions are queued, recovery starts
    ///
    /// A price that depends on a pool is still missing while that pool is paused.
    #[arg(long)]
    pub keep_prices: bool,
    /// Also pause the prices of loan collateral, which stops liquidations
    #[arg(long, conflicts_with = "keep_prices")]
    pub stop_liquidations: bool,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Clone, Args)]
pub struct TxArgs {
    /// Key to sign with, by name or address; any address with --generate-only or --dry-run
    #[arg(
        long,
        env = "MARSD_FROM",
        hide_env_values = true,
        value_name = "KEY",
        help_heading = "Transaction"
    )]
    pub from: String,
    /// Act for this account, which has given --from an authz grant
    #[arg(long, value_name = "ACCOUNT", help_heading = "Transaction")]
    pub on_behalf_of: Option<String>,
    /// Send without a signature, as the account or contract in --from; only works with marsd start
    #[arg(long, conflicts_with_all = ["no_wait", "generate_only"], help_heading = "Transaction")]
    pub impersonate: bool,
    #[command(flatten)]
    pub flags: TxFlags,
    /// Return once the node has accepted the transaction, before it is in a block
    #[arg(long, conflicts_with_all = ["dry_run", "generate_only"], help_heading = "Transaction")]
    pub no_wait: bool,
}

#[derive(Debug, Clone, Args)]
#[command(next_help_heading = "Transaction")]
pub struct TxFlags {
    /// Gas limit; auto simulates the transaction first, a number sends it without simulation
    #[arg(long, default_value = "auto", value_name = "auto|N")]
    pub gas: GasFlag,
    /// Factor to multiply simulated gas by
    #[arg(long, default_value_t = GAS_ADJUSTMENT, value_name = "FACTOR")]
    pub gas_adjustment: Decimal,
    /// Gas price, like 0.025umars or 0.000000025MARS [default: from the network file, in a coin that the payer has]
    #[arg(long, value_name = "PRICE", conflicts_with = "fees")]
    pub gas_prices: Option<GasPrice>,
    /// Fixed fee, like 5000umars
    #[arg(long, value_name = "AMOUNT")]
    pub fees: Option<String>,
    /// Pay the fee from an allowance of this account
    #[arg(long, value_name = "ACCOUNT")]
    pub fee_granter: Option<String>,
    /// Public note to add to the transaction
    #[arg(long, default_value = "", hide_default_value = true, value_name = "TEXT")]
    pub note: String,
    /// Do not ask for confirmation
    #[arg(short, long)]
    pub yes: bool,
    /// Show messages, expected result, gas and fee without signing or sending
    #[arg(long)]
    pub dry_run: bool,
    /// Print the unsigned transaction as JSON for wasmd tx sign; default deadlines leave a day to sign it
    #[arg(long, conflicts_with = "dry_run")]
    pub generate_only: bool,
    /// How long to wait for the transaction to be included in a block
    #[arg(long, default_value = "60s", value_name = "DURATION", value_parser = duration)]
    pub timeout: Duration,
}

#[derive(Debug, Clone, Copy)]
pub enum GasFlag {
    Auto,
    Exactly(u64),
}

impl FromStr for GasFlag {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        match text {
            "auto" => Ok(Self::Auto),
            number => number.parse().map(Self::Exactly).map_err(|_| "expected auto or a whole number".into()),
        }
    }
}
