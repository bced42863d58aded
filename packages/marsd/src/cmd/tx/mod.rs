pub mod airdrop;
pub mod authz;
pub mod bank;
pub mod bridge;
pub mod coins;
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
pub mod pause_all;
pub mod payments;
pub mod raise;
pub mod staking;
pub mod swap;
pub mod token;
pub mod treasury;
pub mod vesting;
pub mod wasm;

use crate::args::tx::Tx;
use crate::context::Context;
use crate::failure::Outcome;

impl Tx {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Bank(bank) => bank.run(context).await,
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
            Self::Gateway(gateway) => gateway.run(context).await,
            Self::Delegator(delegator) => delegator.run(context).await,
            Self::PauseAll(args) => args.run(context).await,
            Self::Authz(authz) => authz.run(context).await,
            Self::Show(show) => show.run(context).await,
            Self::Broadcast(broadcast) => broadcast.run(context).await,
        }
    }
}
