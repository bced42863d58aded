pub mod airdrop;
pub mod auth;
pub mod bank;
pub mod block;
pub mod bridge;
pub mod collector;
pub mod contract;
pub mod delegator;
pub mod gateway;
pub mod gov;
pub mod ibc;
pub mod incentives;
pub mod membership;
pub mod notes;
pub mod oracle;
pub mod page;
pub mod payments;
pub mod raise;
pub mod staking;
pub mod swap;
pub mod token;
pub mod treasury;
pub mod tx;
pub mod vesting;
pub mod wasm;

use clap::{Args, Subcommand};

#[derive(Debug, Args)]
#[command(subcommand_required = true, arg_required_else_help = true)]
pub struct Query {
    /// Height to query the state at [default: latest]
    #[arg(long, global = true, value_name = "N")]
    pub height: Option<u64>,
    #[command(subcommand)]
    pub noun: Noun,
}

#[derive(Debug, Subcommand)]
pub enum Noun {
    /// List the protocol's contracts
    Contracts,
    /// Show an account's coins, tokens, liquidity, stake, claims and votes
    Account {
        /// Account: an address, a key name or a contract name
        account: String,
    },
    /// Bank balances and supply
    #[command(subcommand)]
    Bank(bank::Bank),
    /// Accounts
    #[command(subcommand)]
    Auth(auth::Auth),
    /// Show a transaction
    Tx(tx::Transaction),
    /// Show a block [default: latest]
    Block(block::Block),
    /// Contracts and their code
    #[command(subcommand)]
    Wasm(wasm::Wasm),
    /// Cw20 tokens
    #[command(subcommand)]
    Token(token::Token),
    /// Prices
    #[command(subcommand)]
    Oracle(oracle::Oracle),
    /// USDM backing, and mint and redemption limits
    #[command(subcommand)]
    Treasury(treasury::Treasury),
    /// Stakes, rewards and votes
    #[command(subcommand)]
    Staking(staking::Staking),
    /// Conversion of fees to XMS for stakers
    #[command(subcommand)]
    Collector(collector::Collector),
    /// MarsDAO proposals and votes
    #[command(subcommand)]
    Gov(gov::Gov),
    /// Pools, quotes and average prices
    #[command(subcommand)]
    Swap(swap::Swap),
    /// XMS vesting plans and balances
    #[command(subcommand)]
    Vesting(vesting::Vesting),
    /// Liquidity and trading rewards
    #[command(subcommand)]
    Incentives(incentives::Incentives),
    /// Fixed-rate loans and notes, by maturity
    #[command(subcommand)]
    Notes(notes::Notes),
    /// Merchants, invoices and payments
    #[command(subcommand)]
    Payments(payments::Payments),
    /// Membership tokens and drops
    #[command(subcommand)]
    Membership(membership::Membership),
    /// Airdrops
    #[command(subcommand)]
    Airdrop(airdrop::Airdrop),
    /// Deposits for the USDM launch
    #[command(subcommand)]
    Genesis(raise::Genesis),
    /// The XMS sale
    #[command(subcommand)]
    Sale(raise::Sale),
    /// IBC channels and denoms
    #[command(subcommand)]
    Ibc(ibc::Ibc),
    /// USDM and XMS on other chains
    #[command(subcommand)]
    Bridge(bridge::Bridge),
    /// Mint and sell USDM from other chains
    #[command(subcommand)]
    Gateway(gateway::Gateway),
    /// The MarsDAO's stakes and votes, on this chain and in other DAOs
    #[command(subcommand)]
    Delegator(delegator::Delegator),
}
