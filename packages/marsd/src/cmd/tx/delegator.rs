use cosmwasm_std::Uint128;
use cw_ownable::Action;
use mars_client::chain::Included;
use mars_client::message;
use mars_types::delegator::{ConfigResponse, ExecuteMsg, QueryMsg};
use mars_types::events::{GivenBack, VenueDecided, VenueStaked, VenueUnstaked, VenueVoted};

use crate::args::tx::delegator::{Call, Delegator, Name, Stake};
use crate::context::Context;
use crate::context::assets::amount_of_asset;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::render::event::show_moved;
use crate::submit::{Draft, submit};

impl Delegator {
    pub async fn run(self, context: &Context) -> Outcome {
        let (msg, name, tx) = match self {
            Self::Vote { name, proposal, tx } => (ExecuteMsg::Vote { proposal }, name, tx),
            Self::Claim(Call { name, tx }) => (ExecuteMsg::Claim {}, name, tx),
            Self::GiveBack { name, asset, tx } => {
                let asset = asset.map(|asset| context.asset_id(&asset)).transpose()?;
                (ExecuteMsg::GiveBack { asset }, name, tx)
            }
            Self::Stake(Stake { name, amount, validator, tx }) => {
                (ExecuteMsg::Stake { amount: name.units(context, &amount).await?, validator }, name, tx)
            }
            Self::Unstake(Stake { name, amount, validator, tx }) => {
                (ExecuteMsg::Unstake { amount: name.units(context, &amount).await?, validator }, name, tx)
            }
            Self::Release { name, amount, tx } => {
                (ExecuteMsg::Release { amount: name.units(context, &amount).await? }, name, tx)
            }
            Self::Redelegate { name, amount, source, destination, tx } => {
                let amount = name.units(context, &amount).await?;
                (ExecuteMsg::Redelegate { amount, from: source, to: destination }, name, tx)
            }
            Self::Decide { name, proposal, option, tx } => {
                (ExecuteMsg::Decide { proposal, option: option.into() }, name, tx)
            }
            Self::TransferOwnership { name, transfer } => {
                (ExecuteMsg::UpdateOwnership(transfer.action(context)?), name, transfer.tx)
            }
            Self::AcceptOwnership(Call { name, tx }) => {
                (ExecuteMsg::UpdateOwnership(Action::AcceptOwnership), name, tx)
            }
        };
        let address = context.delegator(&name.delegator).await?;
        let messages = vec![message::execute(tx.sender(context)?.as_ref(), &address, &msg, vec![])?];
        submit(context, context.chain()?, &tx, Draft { messages, expected: None, receipt: Box::new(receipt) })
            .await
    }
}

impl Name {
    /// Parses an amount, which must be of the asset that this delegator stakes.
    async fn units(&self, context: &Context, amount: &str) -> Result<Uint128, Failure> {
        let address = context.delegator(&self.delegator).await?;
        let config: ConfigResponse = context.chain()?.smart(&address, &QueryMsg::Config {}).await?;
        amount_of_asset(context, amount, &config.asset.into())
    }
}

fn receipt(context: &Context, tx: &Included) -> Option<Output> {
    show_moved::<VenueStaked>(context, tx)
        .or_else(|| show_moved::<VenueUnstaked>(context, tx))
        .or_else(|| show_moved::<VenueDecided>(context, tx))
        .or_else(|| show_moved::<VenueVoted>(context, tx))
        .or_else(|| show_moved::<GivenBack>(context, tx))
}
