//! The subcommands of `marsd tx`.

use clap::Subcommand;
use mars_types::Contract;

use crate::context::Context;
use crate::contracts::{
    airdrop, bridge, collector, delegator, gateway, gov, hyperlane, incentives, membership, notes, oracle,
    payments, raise, staking, swap, token, trade, treasury, vesting,
};
use crate::cosmos::{authz, bank, ibc, tx_file, wasm};
use crate::failure::Outcome;
use crate::operate::pauses::{PauseAll, unpause_all};
use crate::submit::flags::TxArgs;

#[derive(Debug, Subcommand)]
pub enum Tx {
    /// Trade one asset for another at the best price, in the pools or the treasury
    Trade(trade::Trade),
    /// Send coins
    #[command(subcommand)]
    Bank(bank::tx::Bank),
    /// Pay every account in a spreadsheet, in one transaction; needs --total, and --note as a name that is paid only once
    Payroll(token::payroll::Pay),
    /// Store, instantiate, execute and migrate contracts
    #[command(subcommand)]
    Wasm(wasm::tx::Wasm),
    /// Send and burn cw20 tokens, and manage allowances
    #[command(subcommand)]
    Token(token::tx::Token),
    /// Report prices and manage their sources
    #[command(subcommand)]
    Oracle(oracle::tx::Oracle),
    /// Mint USDM, exit to its backing or redeem it for XMS, and manage the treasury
    #[command(subcommand)]
    Treasury(treasury::args::Treasury),
    /// Stake XMS, claim rewards and delegate votes
    #[command(subcommand)]
    Staking(staking::tx::Staking),
    /// Convert fees to XMS for stakers
    #[command(subcommand)]
    Collector(collector::tx::Collector),
    /// Submit, vote on and execute MarsDAO proposals
    #[command(subcommand, after_help = gov::args::EXAMPLE)]
    Gov(gov::args::Gov),
    /// Swap, provide liquidity, and manage the pools
    #[command(subcommand)]
    Swap(swap::args::Swap),
    /// Claim vested XMS, and manage vesting plans
    #[command(subcommand)]
    Vesting(vesting::tx::Vesting),
    /// Earn liquidity and trading rewards
    #[command(subcommand)]
    Incentives(incentives::tx::Incentives),
    /// Lend and borrow USDM in loans with a fixed rate and maturity
    #[command(subcommand)]
    Notes(notes::args::Notes),
    /// Pay invoices, and manage merchant accounts
    #[command(subcommand)]
    Payments(payments::tx::Payments),
    /// Mint, wear and transfer membership tokens
    #[command(subcommand)]
    Membership(membership::tx::Membership),
    /// Claim airdrops, and manage campaigns
    #[command(subcommand)]
    Airdrop(airdrop::tx::Airdrop),
    /// Take part in the USDM launch
    #[command(subcommand)]
    Genesis(raise::tx::Genesis),
    /// Take part in the XMS sale
    #[command(subcommand)]
    Sale(raise::tx::Sale),
    /// Transfer funds to other chains
    #[command(subcommand)]
    Ibc(ibc::tx::Ibc),
    /// Manage the USDM and XMS bridge
    #[command(subcommand)]
    Bridge(bridge::tx::Bridge),
    /// Send USDM to Ethereum and other chains outside Cosmos
    #[command(subcommand)]
    Hyperlane(hyperlane::tx::Hyperlane),
    /// Place orders with the gateway, withdraw their refunds, and manage it
    #[command(subcommand)]
    Gateway(gateway::tx::Gateway),
    /// Stake and vote for the MarsDAO on the chain and in other DAOs
    #[command(subcommand)]
    Delegator(delegator::tx::Delegator),
    /// Guardian: pause everything that can be paused and renew running pauses, in one transaction
    PauseAll(PauseAll),
    /// Guardian: end a false alarm; the pauses end an hour later
    ///
    /// The bridge's inbound transfers and Hyperlane's returns stay paused.
    UnpauseAll(TxArgs),
    /// Guardian: let another key pause
    #[command(subcommand)]
    Authz(authz::Authz),
    /// Explain a transaction file before you sign it
    Show(tx_file::Show),
    /// Send a transaction file that was signed elsewhere
    Broadcast(tx_file::Broadcast),
}

impl Tx {
    /// The contract that is called, if the table of errors has entries of its own for it.
    fn contract(&self) -> Option<Contract> {
        Some(match self {
            Self::Collector(_) => Contract::Collector,
            Self::Delegator(_) => Contract::Delegator,
            Self::Gov(_) => Contract::Governance,
            Self::Hyperlane(_) => Contract::Hyperlane,
            Self::Membership(_) => Contract::Membership,
            Self::Notes(_) => Contract::FixedIncome,
            Self::Payments(_) => Contract::Payments,
            Self::Swap(_) => Contract::Swap,
            Self::Treasury(_) => Contract::Treasury,
            _ => return None,
        })
    }

    pub async fn run(self, context: &Context) -> Outcome {
        if let Some(contract) = self.contract() {
            context.subject.calls(contract);
        }
        match self {
            Self::Trade(trade) => trade.run(context).await,
            Self::Bank(bank) => bank.run(context).await,
            Self::Payroll(pay) => pay.run(context).await,
            Self::Wasm(wasm) => wasm.run(context).await,
            Self::Token(token) => token.run(context).await,
            Self::Oracle(oracle) => oracle.run(context).await,
            Self::Treasury(treasury) => treasury.run(context).await,
            Self::Staking(staking) => staking.run(context).await,
            Self::Collector(collector) => collector.run(context).await,
            Self::Gov(gov) => gov.run(context).await,
            Self::Swap(swap) => swap.run(context).await,
            Self::Vesting(vesting) => vesting.run(context).await,
            Self::Incentives(incentives) => incentives.run(context).await,
            Self::Notes(notes) => notes.run(context).await,
            Self::Membership(membership) => membership.run(context).await,
            Self::Payments(payments) => payments.run(context).await,
            Self::Airdrop(airdrop) => airdrop.run(context).await,
            Self::Genesis(genesis) => genesis.run(context).await,
            Self::Sale(sale) => sale.run(context).await,
            Self::Ibc(ibc) => ibc.run(context).await,
            Self::Bridge(bridge) => bridge.run(context).await,
            Self::Hyperlane(hyperlane) => hyperlane.run(context).await,
            Self::Gateway(gateway) => gateway.run(context).await,
            Self::Delegator(delegator) => delegator.run(context).await,
            Self::PauseAll(args) => args.run(context).await,
            Self::UnpauseAll(tx) => unpause_all(context, &tx).await,
            Self::Authz(authz) => authz.run(context).await,
            Self::Show(show) => show.run(context).await,
            Self::Broadcast(broadcast) => broadcast.run(context).await,
        }
    }
}
