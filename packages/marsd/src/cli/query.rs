//! The subcommands of `marsd query`.

use clap::{Args, Subcommand};
use mars_client::io::json::json_of;
use mars_types::Contract;

use crate::account;
use crate::context::Context;
use crate::contracts::{
    airdrop, bridge, collector, delegator, gateway, gov, hyperlane, incentives, membership, notes, oracle,
    payments, raise, staking, swap, token, treasury, vesting,
};
use crate::cosmos::{auth, bank, block, ibc, search, transaction, wasm};
use crate::failure::Outcome;
use crate::operate::deploy::show::contract_rows;
use crate::output::Output;
use crate::output::table::list;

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
    /// Show everything that an account has or owes
    Account {
        /// Account: an address, a key name or a contract name
        account: String,
        /// Look for liquidity in every pool, even if there are more than 100
        #[arg(long)]
        all_pools: bool,
    },
    /// List every change of an account's balances in a period
    ///
    /// The opening balance plus the rows equals the closing balance. If the node's history does not confirm
    /// that, nothing is printed, and the command exits with 5.
    Statement(account::statement::Statement),
    /// Bank balances and supply
    #[command(subcommand)]
    Bank(bank::query::Bank),
    /// Accounts
    #[command(subcommand)]
    Auth(auth::Auth),
    /// Show a transaction
    Tx(transaction::Transaction),
    /// Search for transactions by their events
    Txs(search::Txs),
    /// Show a block [default: latest]
    Block(block::Block),
    /// Contracts and their code
    #[command(subcommand)]
    Wasm(wasm::query::Wasm),
    /// Cw20 tokens
    #[command(subcommand)]
    Token(token::query::Token),
    /// Prices
    #[command(subcommand)]
    Oracle(oracle::query::Oracle),
    /// USDM backing, and the limits on mints, exits and redemptions
    #[command(subcommand)]
    Treasury(treasury::query::Treasury),
    /// Stakes, rewards and votes
    #[command(subcommand)]
    Staking(staking::query::Staking),
    /// Conversion of fees to XMS for stakers
    #[command(subcommand)]
    Collector(collector::query::Collector),
    /// MarsDAO proposals and votes
    #[command(subcommand)]
    Gov(gov::query::Gov),
    /// Pools, quotes and average prices
    #[command(subcommand)]
    Swap(swap::query::Swap),
    /// XMS vesting plans and balances
    #[command(subcommand)]
    Vesting(vesting::query::Vesting),
    /// Liquidity and trading rewards
    #[command(subcommand)]
    Incentives(incentives::query::Incentives),
    /// Fixed-rate loans and notes, by maturity
    #[command(subcommand)]
    Notes(notes::query::Notes),
    /// Merchants, invoices and payments
    #[command(subcommand)]
    Payments(payments::query::Payments),
    /// Membership tokens and drops
    #[command(subcommand)]
    Membership(membership::query::Membership),
    /// Airdrops
    #[command(subcommand)]
    Airdrop(airdrop::query::Airdrop),
    /// Deposits for the USDM launch
    #[command(subcommand)]
    Genesis(raise::query::Genesis),
    /// The XMS sale
    #[command(subcommand)]
    Sale(raise::query::Sale),
    /// IBC channels and denoms
    #[command(subcommand)]
    Ibc(ibc::query::Ibc),
    /// USDM and XMS on other chains
    #[command(subcommand)]
    Bridge(bridge::query::Bridge),
    /// USDM on Ethereum and other chains outside Cosmos
    #[command(subcommand)]
    Hyperlane(hyperlane::query::Hyperlane),
    /// Mint and sell USDM from other chains
    #[command(subcommand)]
    Gateway(Box<gateway::query::Gateway>),
    /// The MarsDAO's stakes and votes, on this chain and in other DAOs
    #[command(subcommand)]
    Delegator(delegator::query::Delegator),
}

impl Noun {
    /// The contract that is called, if the table of errors has entries of its own for it.
    fn contract(&self) -> Option<Contract> {
        Some(match self {
            Self::Collector(_) => Contract::Collector,
            Self::Delegator(_) => Contract::Delegator,
            Self::Gov(_) => Contract::Governance,
            Self::Membership(_) => Contract::Membership,
            Self::Notes(_) => Contract::FixedIncome,
            Self::Payments(_) => Contract::Payments,
            Self::Swap(_) => Contract::Swap,
            Self::Treasury(_) => Contract::Treasury,
            _ => return None,
        })
    }
}

impl Query {
    pub async fn run(self, context: &Context) -> Outcome {
        let context = &context.on(context.chain().clone().at(self.height));
        if let Some(contract) = self.noun.contract() {
            context.subject.calls(contract);
        }
        match self.noun {
            Noun::Account { account, all_pools } => account::query::run(context, &account, all_pools).await,
            Noun::Statement(statement) => statement.run(context).await,
            Noun::Contracts => contracts(context),
            Noun::Bank(bank) => bank.run(context).await,
            Noun::Auth(auth) => auth.run(context).await,
            Noun::Tx(tx) => tx.run(context).await,
            Noun::Txs(txs) => txs.run(context.chain()).await,
            Noun::Block(block) => block.run(context.chain(), self.height).await,
            Noun::Wasm(wasm) => wasm.run(context).await,
            Noun::Token(token) => token.run(context).await,
            Noun::Oracle(oracle) => oracle.run(context).await,
            Noun::Treasury(treasury) => treasury.run(context).await,
            Noun::Staking(staking) => staking.run(context).await,
            Noun::Collector(collector) => collector.run(context).await,
            Noun::Gov(gov) => gov.run(context).await,
            Noun::Swap(swap) => swap.run(context).await,
            Noun::Vesting(vesting) => vesting.run(context).await,
            Noun::Incentives(incentives) => incentives.run(context).await,
            Noun::Notes(notes) => notes.run(context).await,
            Noun::Membership(membership) => membership.run(context).await,
            Noun::Payments(payments) => payments.run(context).await,
            Noun::Airdrop(airdrop) => airdrop.run(context).await,
            Noun::Genesis(genesis) => genesis.run(context).await,
            Noun::Sale(sale) => sale.run(context).await,
            Noun::Ibc(ibc) => ibc.run(context.chain()).await,
            Noun::Gateway(gateway) => gateway.run(context).await,
            Noun::Delegator(delegator) => delegator.run(context).await,
            Noun::Hyperlane(hyperlane) => hyperlane.run(context).await,
            Noun::Bridge(bridge) => bridge.run(context).await,
        }
    }
}

fn contracts(context: &Context) -> Outcome {
    let network = context.network_file()?;
    let table = list(&["contract", "address", ">code id"], contract_rows(network));
    Ok(Output::new(json_of(&network.mars.contracts)?, table))
}
