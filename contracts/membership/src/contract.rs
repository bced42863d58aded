use cosmwasm_std::{
    entry_point, to_json_binary, Addr, Binary, Deps, DepsMut, Env, MessageInfo, Reply, Response, Uint128,
};
use cw20::Cw20ReceiveMsg;
use mars_access::{nonpayable, parse_hook, Received};
use mars_types::checked_address;
use mars_types::circulating::Held;
use mars_types::membership::{
    Boosts, ContractInfoResponse, Cw20HookMsg, ExecuteMsg, InstantiateMsg, MigrateMsg, QueryMsg, Switch,
};
use mars_types::pause::GUARDIAN_PAUSE;
use mars_types::Simulation;

use crate::drops::Changes;
use crate::error::ContractError;
use crate::mint::{ListProof, Paid};
use crate::state::{
    Config, BOOSTS, CONFIG, DROP_COUNT, HELD, LAST_TOKEN, LISTENERS, PAUSES_APPLIED_UNTIL, UPDATED_AT,
};
use crate::{
    approvals, collection, drops, forge, mint, nft_query, paused_time, picture, query, reward, settings,
    token, transfer, wear,
};

const NAME: &str = "mars:membership";
const VERSION: &str = env!("CARGO_PKG_VERSION");
/// Supported cw20 hooks, listed in error messages.
const HOOKS: &str = "mint, reward";

type Result<T = Response> = std::result::Result<T, ContractError>;

#[entry_point]
pub fn instantiate(mut deps: DepsMut, env: Env, info: MessageInfo, msg: InstantiateMsg) -> Result {
    mars_access::initialize(deps.branch(), &env, &info, (NAME, VERSION), &msg.owner, msg.guardian)?;
    let config = Config {
        usdm: checked_address(deps.api, "usdm", &msg.usdm)?,
        xms: checked_address(deps.api, "xms", &msg.xms)?,
        fee_collector: checked_address(deps.api, "fee_collector", &msg.fee_collector)?,
    };
    CONFIG.save(deps.storage, &config)?;
    BOOSTS.save(deps.storage, &Boosts::default())?;
    LISTENERS.save(deps.storage, &vec![])?;
    DROP_COUNT.save(deps.storage, &0)?;
    LAST_TOKEN.save(deps.storage, &0)?;
    HELD.save(deps.storage, &Held::default())?;
    PAUSES_APPLIED_UNTIL.save(deps.storage, &env.block.time.seconds())?;
    UPDATED_AT.save(deps.storage, &env.block.time)?;
    Ok(Response::new().add_attribute("action", "instantiate").add_attribute("owner", msg.owner))
}

#[entry_point]
pub fn execute(deps: DepsMut, env: Env, info: MessageInfo, msg: ExecuteMsg) -> Result {
    nonpayable(&info)?;
    let (env, sender) = (&env, info.sender);
    match msg {
        ExecuteMsg::Receive(hook) => receive(deps, env, &sender, hook),
        ExecuteMsg::Mint { drop, proof, limit } => {
            let paid = Paid { token: None, amount: Uint128::zero() };
            mint::execute(deps, env, sender, drop, ListProof::new(proof, limit)?.as_ref(), &paid)
        }
        ExecuteMsg::Forge { keep, burn } => forge::execute(deps, env, sender, &keep, &burn),
        ExecuteMsg::Wear { token_id } => wear::wear(deps, sender, &token_id),
        ExecuteMsg::TakeOff { token_id } => wear::take_off(deps, sender, &token_id),
        ExecuteMsg::Tell { account } => wear::tell(deps, &account),
        ExecuteMsg::ClaimReward { token_ids } => reward::claim(deps, env, &sender, &token_ids),
        ExecuteMsg::EndReward { drop } => reward::end(deps, env, drop),
        ExecuteMsg::TransferNft { recipient, token_id } => {
            transfer::transfer(deps, env, &sender, &recipient, token_id)
        }
        ExecuteMsg::SendNft { contract, token_id, msg } => {
            transfer::send(deps, env, &sender, &contract, token_id, msg)
        }
        ExecuteMsg::Approve { spender, token_id, expires } => {
            let expires = Some(expires.unwrap_or_default());
            approvals::approve(deps, env, &sender, &spender, token_id, expires)
        }
        ExecuteMsg::Revoke { spender, token_id } => {
            approvals::approve(deps, env, &sender, &spender, token_id, None)
        }
        ExecuteMsg::ApproveAll { operator, expires } => {
            approvals::approve_all(deps, env, &sender, &operator, Some(expires.unwrap_or_default()))
        }
        ExecuteMsg::RevokeAll { operator } => approvals::approve_all(deps, env, &sender, &operator, None),
        ExecuteMsg::Burn { token_id } => transfer::burn_token(deps, env, &sender, token_id),
        ExecuteMsg::CreateDrop { drop } => drops::create(deps, env, &sender, drop),
        ExecuteMsg::UpdateDrop { drop, supply, end, list, open } => {
            drops::update(deps, env, &sender, drop, Changes { supply, end, list, open })
        }
        ExecuteMsg::SetBoosts { boosts } => settings::set_boosts(deps, &sender, boosts),
        ExecuteMsg::SetListeners { listeners } => settings::set_listeners(deps, &sender, &listeners),
        ExecuteMsg::Pause { switch } => {
            paused_time::save_extensions(deps.storage, env)?;
            let name = switch.to_string();
            Ok(mars_access::pause_switch(deps, env, &sender, &name, GUARDIAN_PAUSE)?)
        }
        ExecuteMsg::ConfirmPause { switch } => {
            paused_time::save_extensions(deps.storage, env)?;
            Ok(mars_access::confirm_pause(deps.storage, env, &sender, &switch.to_string())?)
        }
        ExecuteMsg::Unpause { switch } => {
            paused_time::save_extensions(deps.storage, env)?;
            Ok(mars_access::unpause(deps.storage, env, &sender, &switch.to_string())?)
        }
        ExecuteMsg::SetGuardian { guardian } => Ok(mars_access::set_guardian(deps, env, &sender, guardian)?),
        ExecuteMsg::UpdateOwnership(action) => Ok(mars_access::update_ownership(deps, env, &sender, action)?),
    }
}

/// Handles a cw20 hook. Any contract can call this, so each handler validates `token`.
fn receive(deps: DepsMut, env: &Env, token: &Addr, hook: Cw20ReceiveMsg) -> Result {
    let Received { sender, amount, message } = parse_hook(deps.api, hook, HOOKS)?;
    match message {
        Cw20HookMsg::Mint { drop, proof, limit } => {
            let paid = Paid { token: Some(token), amount };
            mint::execute(deps, env, sender, drop, ListProof::new(proof, limit)?.as_ref(), &paid)
        }
        Cw20HookMsg::Reward { drop, each, until } => {
            reward::fund(deps, env, &sender, (token, amount), drop, (each, until))
        }
    }
}

#[entry_point]
pub fn reply(deps: DepsMut, _env: Env, reply: Reply) -> Result {
    wear::reply(deps, &reply)
}

#[entry_point]
pub fn query(deps: Deps, env: Env, msg: QueryMsg) -> Result<Binary> {
    let (env, api) = (&env, deps.api);
    let account = |address: &str| checked_address(api, "account", address);
    Ok(match msg {
        QueryMsg::Config {} => to_json_binary(&query::config(deps)?),
        QueryMsg::Ownership {} | QueryMsg::GetCreatorOwnership {} | QueryMsg::GetMinterOwnership {} => {
            to_json_binary(&cw_ownable::get_ownership(deps.storage)?)
        }
        QueryMsg::Drop { drop } => to_json_binary(&query::drop(deps, env, drop)?),
        QueryMsg::Drops { start_after, limit } => {
            to_json_binary(&query::drops(deps, env, start_after, limit)?)
        }
        QueryMsg::DropsWithoutArt { start_after, limit } => {
            to_json_binary(&query::drops_without_art(deps, env, start_after, limit)?)
        }
        QueryMsg::Worn { account: address } => to_json_binary(&query::worn(deps, &account(&address)?)?),
        QueryMsg::Reward { token_id } => to_json_binary(&query::reward(deps, env, &token_id)?),
        QueryMsg::SimulateMint { drop, account: address, proof, limit } => {
            let (account, proof) = (account(&address)?, ListProof::new(proof, limit)?);
            to_json_binary(&Simulation::of(mint::simulate(deps, env, &account, drop, proof.as_ref())))
        }
        QueryMsg::NonCirculating {} => to_json_binary(&query::non_circulating(deps)?),
        QueryMsg::Pauses {} => to_json_binary(&mars_access::query_pauses(deps.storage, env, [Switch::Mint])?),
        QueryMsg::Invariants { start_after, limit } => {
            to_json_binary(&query::invariants(deps, env, start_after, limit)?)
        }

        QueryMsg::OwnerOf { token_id, include_expired } => {
            to_json_binary(&nft_query::owner_of(deps, env, &token_id, include_expired)?)
        }
        QueryMsg::Approval { token_id, spender, include_expired } => {
            to_json_binary(&nft_query::approval_of(deps, env, &token_id, &spender, include_expired)?)
        }
        QueryMsg::Approvals { token_id, include_expired } => {
            to_json_binary(&nft_query::approvals_of(deps, env, &token_id, include_expired)?)
        }
        QueryMsg::Operator { owner, operator, include_expired } => {
            to_json_binary(&nft_query::operator(deps, env, &owner, &operator, include_expired)?)
        }
        QueryMsg::AllOperators { owner, include_expired, start_after, limit } => {
            to_json_binary(&nft_query::operators(deps, env, &owner, include_expired, start_after, limit)?)
        }
        QueryMsg::NumTokens {} => to_json_binary(&nft_query::num_tokens(deps)?),
        QueryMsg::ContractInfo {} => to_json_binary(&ContractInfoResponse {
            name: collection::NAME.into(),
            symbol: collection::SYMBOL.into(),
        }),
        QueryMsg::NftInfo { token_id } => {
            to_json_binary(&picture::info(deps, env, &token::load(deps.storage, &token_id)?.1)?)
        }
        QueryMsg::AllNftInfo { token_id, include_expired } => {
            to_json_binary(&nft_query::all_info(deps, env, &token_id, include_expired)?)
        }
        QueryMsg::Tokens { owner, start_after, limit } => {
            to_json_binary(&nft_query::tokens(deps, Some(&owner), start_after, limit)?)
        }
        QueryMsg::AllTokens { start_after, limit } => {
            to_json_binary(&nft_query::tokens(deps, None, start_after, limit)?)
        }
        QueryMsg::Minter {} => to_json_binary(&nft_query::minter(deps)?),

        QueryMsg::GetCollectionInfoAndExtension {} => to_json_binary(&collection::info_and_extension(deps)?),
        QueryMsg::GetCollectionExtensionAttributes {} => to_json_binary(&collection::attributes()?),
        QueryMsg::GetAllInfo {} => to_json_binary(&collection::all_info(deps, env)?),
        QueryMsg::GetConfig {} => to_json_binary(&collection::config(deps, env)?),
        QueryMsg::GetWithdrawAddress {} => to_json_binary(&None::<String>),
        QueryMsg::CollectionInfo {} => to_json_binary(&collection::sg721_info(deps)?),
    }?)
}

#[entry_point]
pub fn migrate(deps: DepsMut, env: Env, _msg: MigrateMsg) -> Result {
    let response = mars_access::upgrade(deps.storage, NAME, VERSION)?;
    if !PAUSES_APPLIED_UNTIL.exists(deps.storage) {
        // Ignore pauses from before 0.16.0, so that ended drops do not reopen.
        PAUSES_APPLIED_UNTIL.save(deps.storage, &env.block.time.seconds())?;
    }
    UPDATED_AT.save(deps.storage, &env.block.time)?;
    Ok(response)
}
