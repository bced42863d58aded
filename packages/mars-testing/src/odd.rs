//! Cw20 tokens that break the rules. Each is cw20-base with a quirk that can be changed at any time.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{
    Addr, Binary, CosmosMsg, Deps, DepsMut, Env, MessageInfo, Response, StdError, StdResult, SubMsg, Uint128,
    to_json_binary,
};
use cw_multi_test::{ContractWrapper, Executor};
use cw_storage_plus::Item;
use cw20::{BalanceResponse, Cw20Coin, Cw20ExecuteMsg, Cw20ReceiveMsg, TokenInfoResponse};
use cw20_base::ContractError;
use mars_types::{Bps, Refusal, RefusalCode};

use crate::actors::Actor::{self, Attacker};
use crate::deploy::Mars;

const QUIRK: Item<Quirk> = Item::new("quirk");

/// How a token misbehaves.
#[cw_serde]
pub enum Quirk {
    /// Behaves like cw20-base.
    None,
    /// Keeps this share of every transfer, but reports the full amount.
    TakesFee(Bps),
    /// Rejects all transfers.
    RefusesTransfers,
    /// Transfers nothing, but reports success.
    TransfersNothing,
    /// Reports this balance for every account.
    ReportsBalance(Uint128),
    /// Fails every query.
    FailsQueries,
    /// Answers every query with invalid data.
    AnswersNonsense,
    /// Reports this number of decimals.
    ReportsDecimals(u8),
    /// Executes a message during the next transfer, before the recipient is called.
    Reenters(CosmosMsg),
}

impl Quirk {
    /// Wrong answers to queries, and whether they hide the balance.
    pub const WRONG_ANSWERS: [(Self, bool); 5] = [
        (Self::ReportsBalance(Uint128::MAX), false),
        (Self::FailsQueries, true),
        (Self::AnswersNonsense, true),
        (Self::ReportsDecimals(0), false),
        (Self::ReportsDecimals(255), false),
    ];
}

impl Mars {
    /// Deploys a token without a quirk. Each of [`Actor::FUNDED`] owns `each` units.
    pub fn deploy_odd(&mut self, decimals: u8, each: u128) -> Addr {
        let code = self.app.store_code(Box::new(ContractWrapper::new(execute, instantiate, query)));
        let initial_balances = Actor::FUNDED
            .map(|holder| Cw20Coin { address: holder.addr().into_string(), amount: Uint128::new(each) });
        let msg = cw20_base::msg::InstantiateMsg {
            name: "Quirky token".into(),
            symbol: "ODD".into(),
            decimals,
            initial_balances: initial_balances.into(),
            mint: None,
            marketing: None,
        };
        self.app.instantiate_contract(code, Attacker.addr(), &msg, &[], "odd", None).unwrap()
    }

    pub fn set_quirk(&mut self, token: &Addr, quirk: &Quirk) {
        QUIRK.save(&mut *self.app.contract_storage_mut(token), quirk).unwrap();
    }
}

fn instantiate(
    deps: DepsMut,
    env: Env,
    info: MessageInfo,
    msg: cw20_base::msg::InstantiateMsg,
) -> Result<Response, ContractError> {
    QUIRK.save(deps.storage, &Quirk::None)?;
    cw20_base::contract::instantiate(deps, env, info, msg)
}

fn execute(
    deps: DepsMut,
    env: Env,
    info: MessageInfo,
    msg: Cw20ExecuteMsg,
) -> Result<Response, ContractError> {
    use Cw20ExecuteMsg::{Send, SendFrom, Transfer, TransferFrom};
    if !matches!(msg, Send { .. } | SendFrom { .. } | Transfer { .. } | TransferFrom { .. }) {
        return cw20_base::contract::execute(deps, env, info, msg);
    }
    match QUIRK.load(deps.storage)? {
        Quirk::RefusesTransfers => {
            let refusal = Refusal::new(RefusalCode::Chain, "the token refuses transfers", "", "");
            Err(StdError::generic_err(refusal.to_string()).into())
        }
        Quirk::TransfersNothing => Ok(Response::new().add_messages(receive_message(&info, &msg)?)),
        Quirk::TakesFee(part) => {
            let rest = |amount: Uint128| amount.multiply_ratio(10_000 - part.u128(), 10_000u128);
            let hook = receive_message(&info, &msg)?;
            let taxed = match msg {
                Send { contract: recipient, amount, .. } | Transfer { recipient, amount } => {
                    Transfer { recipient, amount: rest(amount) }
                }
                SendFrom { owner, contract: recipient, amount, .. }
                | TransferFrom { owner, recipient, amount } => {
                    TransferFrom { owner, recipient, amount: rest(amount) }
                }
                other => other,
            };
            Ok(cw20_base::contract::execute(deps, env, info, taxed)?.add_messages(hook))
        }
        Quirk::Reenters(call) => {
            QUIRK.save(deps.storage, &Quirk::None)?;
            let mut response = cw20_base::contract::execute(deps, env, info, msg)?;
            response.messages.insert(0, SubMsg::new(call));
            Ok(response)
        }
        _ => cw20_base::contract::execute(deps, env, info, msg),
    }
}

/// The message for the recipient of a `Send`.
fn receive_message(info: &MessageInfo, msg: &Cw20ExecuteMsg) -> StdResult<Option<CosmosMsg>> {
    match msg.clone() {
        Cw20ExecuteMsg::Send { contract, amount, msg }
        | Cw20ExecuteMsg::SendFrom { contract, amount, msg, .. } => {
            let hook = Cw20ReceiveMsg { sender: info.sender.to_string(), amount, msg };
            hook.into_cosmos_msg(contract).map(Some)
        }
        _ => Ok(None),
    }
}

fn query(deps: Deps, env: Env, msg: cw20_base::msg::QueryMsg) -> StdResult<Binary> {
    use cw20_base::msg::QueryMsg::{Balance, TokenInfo};
    match (QUIRK.load(deps.storage)?, &msg) {
        (Quirk::FailsQueries, _) => Err(StdError::generic_err("the token fails queries")),
        (Quirk::AnswersNonsense, _) => Ok(Binary::from(br#"{"blah":[7]}"#.as_slice())),
        (Quirk::ReportsBalance(balance), Balance { .. }) => to_json_binary(&BalanceResponse { balance }),
        (Quirk::ReportsDecimals(decimals), TokenInfo {}) => {
            let info = cw20_base::contract::query_token_info(deps)?;
            to_json_binary(&TokenInfoResponse { decimals, ..info })
        }
        _ => cw20_base::contract::query(deps, env, msg),
    }
}
