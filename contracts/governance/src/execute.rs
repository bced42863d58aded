use cosmwasm_std::{Addr, DepsMut, Env, Reply, Response, SubMsg, SubMsgResult};
use mars_types::events;
use mars_types::governance::Status;

use crate::control_ratio;
use crate::error::ContractError;
use crate::propose::count;
use crate::state::{self, Proposal, Stage, CONTENTS, LIGHT_EXECUTION, PROPOSALS, RECEIPTS};
use crate::weight::Registry;

/// Reply IDs are `proposal ID × REPLY_ID_STRIDE + message position`.
const REPLY_ID_STRIDE: u64 = 256;

/// Executes all messages in order, or none (R64). The proposal is marked as executed first, so that no
/// message can execute it again.
pub fn execute(deps: DepsMut, env: &Env, sender: Addr, id: u64) -> Result<Response, ContractError> {
    let (proposal, votes) = state::load(deps.storage, id)?;
    let status = proposal.status(&votes, &env.block);
    if status != Status::Ready {
        return Err(ContractError::WrongStatus { status, allowed: "ready" });
    }
    let messages = CONTENTS.load(deps.storage, id)?.messages;
    control_ratio::assert_assets_movable(deps.as_ref(), &Registry::load(deps.storage, env)?, &messages)?;
    // Reentrancy guard. A light proposal can call untrusted code, such as a token that swap fees
    // are paid in. A nested execution would clear the flag and make the outer proposal's remaining
    // pauses indefinite.
    if LIGHT_EXECUTION.exists(deps.storage) {
        return Err(ContractError::WrongStatus {
            status,
            allowed: "ready; a light proposal cannot execute another proposal",
        });
    }
    if !proposal.heavy {
        LIGHT_EXECUTION.save(deps.storage, &count(&messages))?;
    }
    PROPOSALS.save(
        deps.storage,
        id,
        &Proposal { stage: Stage::Executed { at: env.block.time.seconds() }, ..proposal },
    )?;
    let executed = events::Executed { proposal: id, sender, messages: count(&messages) };
    let first = id.saturating_mul(REPLY_ID_STRIDE);
    let numbered = (first.saturating_add(1)..).zip(messages);
    Ok(Response::new()
        .add_attribute("action", "execute")
        .add_event(executed)
        .add_submessages(numbered.map(|(reply, message)| SubMsg::reply_always(message, reply))))
}

/// Stores the result of a message, or fails the whole execution with its error.
pub fn reply(deps: DepsMut, reply: Reply) -> Result<Response, ContractError> {
    let unknown = || ContractError::UnknownReply { id: reply.id };
    let proposal = reply.id.checked_div(REPLY_ID_STRIDE).ok_or_else(unknown)?;
    let message = reply.id.checked_rem(REPLY_ID_STRIDE).ok_or_else(unknown)?;
    let stage = state::load(deps.storage, proposal).map_err(|_| unknown())?.0.stage;
    if !matches!(stage, Stage::Executed { .. }) {
        return Err(unknown());
    }
    match reply.result {
        SubMsgResult::Err(error) => Err(ContractError::MessageFailed { proposal, message, error }),
        #[allow(deprecated, reason = "only `data` is set by all supported chain versions")]
        SubMsgResult::Ok(response) => {
            if LIGHT_EXECUTION.may_load(deps.storage)? == Some(message) {
                LIGHT_EXECUTION.remove(deps.storage);
            }
            RECEIPTS.save(deps.storage, (proposal, message), &response.data)?;
            Ok(Response::new().add_event(events::MessageExecuted { proposal, message }))
        }
    }
}
