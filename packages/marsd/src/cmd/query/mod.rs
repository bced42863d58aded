pub mod account;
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
pub mod payments;
pub mod raise;
pub mod staking;
pub mod swap;
pub mod token;
pub mod treasury;
pub mod tx;
pub mod vesting;
pub mod wasm;

use crate::args::query::{Noun, Query};
use crate::context::Context;
use crate::failure::Outcome;
use crate::output::{Output, json_of};
use crate::render::deploy::contract_rows;
use crate::render::table::list;

impl Query {
    pub async fn run(self, context: &Context) -> Outcome {
        let chain = context.chain()?.at(self.height);
        match self.noun {
            Noun::Account { account } => account::run(context, &chain, &account).await,
            Noun::Contracts => contracts(context),
            Noun::Bank(bank) => bank.run(context, &chain).await,
            Noun::Auth(auth) => auth.run(context, &chain).await,
            Noun::Tx(tx) => tx.run(&chain).await,
            Noun::Block(block) => block.run(&chain, self.height).await,
            Noun::Wasm(wasm) => wasm.run(context, &chain).await,
            Noun::Token(token) => token.run(context, &chain).await,
            Noun::Oracle(oracle) => oracle.run(context, &chain).await,
            Noun::Treasury(treasury) => treasury.run(context, &chain).await,
            Noun::Staking(staking) => staking.run(context, &chain).await,
            Noun::Collector(collector) => collector.run(context, &chain).await,
            Noun::Gov(gov) => gov.run(context, &chain).await,
            Noun::Swap(swap) => swap.run(context, &chain).await,
            Noun::Vesting(vesting) => vesting.run(context, &chain).await,
            Noun::Incentives(incentives) => incentives.run(context, &chain).await,
            Noun::Notes(notes) => notes.run(context, &chain).await,
            Noun::Membership(membership) => membership.run(context, &chain).await,
            Noun::Payments(payments) => payments.run(context, &chain).await,
            Noun::Airdrop(airdrop) => airdrop.run(context, &chain).await,
            Noun::Genesis(genesis) => genesis.run(context, &chain).await,
            Noun::Sale(sale) => sale.run(context, &chain).await,
            Noun::Ibc(ibc) => ibc.run(&chain).await,
            Noun::Gateway(gateway) => gateway.run(context, &chain).await,
            Noun::Delegator(delegator) => delegator.run(context, &chain).await,
            Noun::Bridge(bridge) => bridge.run(context, &chain).await,
        }
    }
}

fn contracts(context: &Context) -> Outcome {
    let network = context.network()?;
    let table = list(&["contract", "address", ">code id"], contract_rows(network));
    Ok(Output::new(json_of(&network.mars.contracts)?, table))
}
