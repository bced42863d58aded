//! The modules of wasmd that this chain does not run: staking, distribution, governance, minting, slashing, evidence
//! and upgrades. Their parameters are those of a new wasmd chain without inflation, and there is the one validator that
//! signs the blocks; everything else is empty.

use mars_codec::error::{Error, GrpcCode, Kind, Result};
use mars_codec::gotext;
use mars_codec::proto::cosmos::base::query::v1beta1::{PageRequest, PageResponse};
use mars_codec::proto::cosmos::base::v1beta1::Coin;
use mars_codec::proto::cosmos::crypto::ed25519;
use mars_codec::proto::cosmos::distribution::v1beta1 as distribution;
use mars_codec::proto::cosmos::evidence::v1beta1 as evidence;
use mars_codec::proto::cosmos::gov::{v1 as gov, v1beta1 as old_gov};
use mars_codec::proto::cosmos::mint::v1beta1 as mint;
use mars_codec::proto::cosmos::slashing::v1beta1 as slashing;
use mars_codec::proto::cosmos::staking::v1beta1 as staking;
use mars_codec::proto::cosmos::upgrade::v1beta1 as upgrade;
use mars_codec::proto::{Timestamp, any};
use mars_exec::context::Ctx;
use mars_exec::page::BOTH;
use prost::Message;
use tendermint_proto::google::protobuf::Duration;
use tendermint_proto::types::{BlockId, Header};

use crate::Call;

type Answer = Option<Result<Vec<u8>>>;

const DAY: i64 = 86_400;
const HISTORICAL_ENTRIES: u32 = 10_000;
const NO_VALIDATOR: Kind = Kind { codespace: "staking", code: 3, text: "validator does not exist" };
const NO_MODULE: Kind = Kind { codespace: "upgrade", code: 2, text: "module version not found" };
const NO_DELEGATION: Kind =
    Kind { codespace: "staking", code: 19, text: "no delegation for (address, validator) tuple" };

pub fn answer(call: &Call<'_>, service: &str, method: &str) -> Answer {
    match service {
        "cosmos.staking.v1beta1.Query" => staking(call, method),
        "cosmos.distribution.v1beta1.Query" => distribution(call, method),
        "cosmos.gov.v1.Query" => gov(call, method),
        "cosmos.gov.v1beta1.Query" => old_gov(call, method),
        "cosmos.mint.v1beta1.Query" => mint(call, method),
        "cosmos.slashing.v1beta1.Query" => slashing(call, method),
        "cosmos.evidence.v1beta1.Query" => evidence(call, method),
        "cosmos.upgrade.v1beta1.Query" => upgrade(call, method),
        _ => None,
    }
}

/// The pagination of an empty list.
fn empty_page() -> Option<PageResponse> {
    Some(PageResponse::default())
}

/// A page of a list with at most one item.
fn page<T>(item: Option<T>, request: Option<PageRequest>) -> Result<(Vec<T>, Option<PageResponse>)> {
    let request = request.unwrap_or_default();
    if request.offset > 0 && !request.key.is_empty() {
        return Err(Error::unregistered(BOTH));
    }
    let total = u64::from(item.is_some() && (request.count_total || request.limit == 0));
    let items = item.filter(|_| request.offset == 0 && request.key.is_empty()).into_iter().collect();
    Ok((items, Some(PageResponse { next_key: Vec::new(), total })))
}

/// The staking module reports most errors with this status.
fn internal(error: Error) -> Error {
    GrpcCode::Internal.error(error.to_string())
}

fn seconds(seconds: i64) -> Option<Duration> {
    Some(Duration { seconds, nanos: 0 })
}

/// A percentage in the encoding of decimals in messages: multiplied by 10^18.
fn percent(hundredths: u64) -> String {
    hundredths.saturating_mul(10_000_000_000_000_000).to_string()
}

/// Checks the address of a delegator.
fn check_delegator(ctx: &Ctx, address: &str) -> Result<()> {
    if address.is_empty() {
        return Err(GrpcCode::InvalidArgument.error("delegator address cannot be empty"));
    }
    ctx.address(address).map(|_| ())
}

fn check_validator(ctx: &Ctx, address: &str) -> Result<()> {
    if address.is_empty() {
        return Err(GrpcCode::InvalidArgument.error("validator address cannot be empty"));
    }
    mars_codec::address::decode(&format!("{}valoper", ctx.app.prefix), address).map(|_| ())
}

/// The operator address of the only validator.
fn operator(call: &Call<'_>) -> String {
    mars_codec::address::encode(&format!("{}valoper", call.ctx.app.prefix), call.validator.address)
}

/// The operator's account, which is the only delegator.
fn account(call: &Call<'_>) -> String {
    call.ctx.text(call.validator.address)
}

/// The stake that corresponds to the validator's power.
fn stake(call: &Call<'_>) -> String {
    u64::from(call.validator.power).saturating_mul(1_000_000).to_string()
}

fn validator_info(call: &Call<'_>) -> staking::Validator {
    staking::Validator {
        operator_address: operator(call),
        consensus_pubkey: Some(any(&ed25519::PubKey { key: call.validator.key.to_vec() })),
        status: staking::BondStatus::Bonded.into(),
        tokens: stake(call),
        delegator_shares: format!("{}{}", stake(call), "0".repeat(18)),
        description: Some(staking::Description {
            moniker: call.validator.moniker.to_owned(),
            ..Default::default()
        }),
        unbonding_time: Some(Timestamp::default()),
        commission: Some(staking::Commission {
            commission_rates: Some(staking::CommissionRates {
                rate: percent(0),
                max_rate: percent(0),
                max_change_rate: percent(0),
            }),
            update_time: Some(Timestamp::default()),
        }),
        min_self_delegation: "1".to_owned(),
        ..Default::default()
    }
}

fn self_delegation(call: &Call<'_>) -> staking::DelegationResponse {
    staking::DelegationResponse {
        delegation: Some(staking::Delegation {
            delegator_address: account(call),
            validator_address: operator(call),
            shares: validator_info(call).delegator_shares,
        }),
        balance: Some(Coin { denom: call.ctx.app.bond_denom.clone(), amount: stake(call) }),
    }
}

fn staking(call: &Call<'_>, method: &str) -> Answer {
    Some(match method {
        "Params" => call.respond(&staking::QueryParamsResponse {
            params: Some(staking::Params {
                unbonding_time: seconds(21 * DAY),
                max_validators: 100,
                max_entries: 7,
                historical_entries: HISTORICAL_ENTRIES,
                bond_denom: call.ctx.app.bond_denom.clone(),
                min_commission_rate: percent(0),
            }),
        }),
        "Pool" => call.respond(&staking::QueryPoolResponse {
            pool: Some(staking::Pool { not_bonded_tokens: "0".to_owned(), bonded_tokens: stake(call) }),
        }),
        "Validators" => call.handle(|_, request: staking::QueryValidatorsRequest| {
            let status = request.status;
            let requested = staking::BondStatus::from_str_name(&status);
            if !status.is_empty() && requested.is_none() {
                return Err(GrpcCode::InvalidArgument.error(format!("invalid validator status {status}")));
            }
            let is_bonded = status.is_empty() || requested == Some(staking::BondStatus::Bonded);
            let (validators, pagination) = page(is_bonded.then(|| validator_info(call)), request.pagination).map_err(internal)?;
            Ok(staking::QueryValidatorsResponse { validators, pagination })
        }),
        "Validator" => call.handle(|ctx, request: staking::QueryValidatorRequest| {
            check_validator(ctx, &request.validator_addr)?;
            if request.validator_addr != operator(call) {
                let text = format!("validator {} not found", request.validator_addr);
                return Err(GrpcCode::NotFound.error(text));
            }
            Ok(staking::QueryValidatorResponse { validator: Some(validator_info(call)) })
        }),
        "ValidatorDelegations" => call.handle(|ctx, request: staking::QueryValidatorDelegationsRequest| {
            check_validator(ctx, &request.validator_addr)?;
            let own = (request.validator_addr == operator(call)).then(|| self_delegation(call));
            let (delegation_responses, pagination) = page(own, request.pagination).map_err(internal)?;
            Ok(staking::QueryValidatorDelegationsResponse { delegation_responses, pagination })
        }),
        "ValidatorUnbondingDelegations" => {
            call.handle(|ctx, request: staking::QueryValidatorUnbondingDelegationsRequest| {
                check_validator(ctx, &request.validator_addr)?;
                Ok(staking::QueryValidatorUnbondingDelegationsResponse {
                    unbonding_responses: Vec::new(),
                    pagination: empty_page(),
                })
            })
        }
        "Delegation" => call.handle(|ctx, request: staking::QueryDelegationRequest| {
            let staking::QueryDelegationRequest { delegator_addr, validator_addr } = request;
            check_delegator(ctx, &delegator_addr)?;
            check_validator(ctx, &validator_addr)?;
            if delegator_addr == account(call) && validator_addr == operator(call) {
                return Ok(staking::QueryDelegationResponse { delegation_response: Some(self_delegation(call)) });
            }
            Err(GrpcCode::NotFound.error(format!(
                "delegation with delegator {delegator_addr} not found for validator {validator_addr}"
            )))
        }),
        "UnbondingDelegation" => call.handle(|ctx, request: staking::QueryUnbondingDelegationRequest| {
            let staking::QueryUnbondingDelegationRequest { delegator_addr, validator_addr } = request;
            check_delegator(ctx, &delegator_addr)?;
            check_validator(ctx, &validator_addr)?;
            Err::<staking::QueryUnbondingDelegationResponse, _>(GrpcCode::NotFound.error(format!(
                "unbonding delegation with delegator {delegator_addr} not found for validator {validator_addr}"
            )))
        }),
        "DelegatorDelegations" => call.handle(|ctx, request: staking::QueryDelegatorDelegationsRequest| {
            check_delegator(ctx, &request.delegator_addr)?;
            let own = (request.delegator_addr == account(call)).then(|| self_delegation(call));
            let (delegation_responses, pagination) = page(own, request.pagination).map_err(internal)?;
            Ok(staking::QueryDelegatorDelegationsResponse { delegation_responses, pagination })
        }),
        "DelegatorUnbondingDelegations" => {
            call.handle(|ctx, request: staking::QueryDelegatorUnbondingDelegationsRequest| {
                check_delegator(ctx, &request.delegator_addr)?;
                Ok(staking::QueryDelegatorUnbondingDelegationsResponse {
                    unbonding_responses: Vec::new(),
                    pagination: empty_page(),
                })
            })
        }
        "Redelegations" => call.handle(|ctx, request: staking::QueryRedelegationsRequest| {
            let (delegator, from, to) = (request.delegator_addr, request.src_validator_addr, request.dst_validator_addr);
            if !delegator.is_empty() && !from.is_empty() && !to.is_empty() {
                check_delegator(ctx, &delegator).map_err(internal)?;
                check_validator(ctx, &from).map_err(internal)?;
                check_validator(ctx, &to).map_err(internal)?;
                return Err(GrpcCode::Internal.error(format!(
                    "rpc error: code = NotFound desc = redelegation not found for delegator address \
                     {delegator} from validator address {from}"
                )));
            }
            if !delegator.is_empty() {
                check_delegator(ctx, &delegator)?;
            }
            Ok(staking::QueryRedelegationsResponse {
                redelegation_responses: Vec::new(),
                pagination: empty_page(),
            })
        }),
        "DelegatorValidators" => call.handle(|ctx, request: staking::QueryDelegatorValidatorsRequest| {
            check_delegator(ctx, &request.delegator_addr)?;
            let own = (request.delegator_addr == account(call)).then(|| validator_info(call));
            let (validators, pagination) = page(own, request.pagination).map_err(internal)?;
            Ok(staking::QueryDelegatorValidatorsResponse { validators, pagination })
        }),
        "DelegatorValidator" => call.handle(|ctx, request: staking::QueryDelegatorValidatorRequest| {
            check_delegator(ctx, &request.delegator_addr)?;
            check_validator(ctx, &request.validator_addr)?;
            if request.delegator_addr == account(call) && request.validator_addr == operator(call) {
                return Ok(staking::QueryDelegatorValidatorResponse { validator: Some(validator_info(call)) });
            }
            Err(GrpcCode::Internal.error(NO_DELEGATION.text))
        }),
        "HistoricalInfo" => historical_info(call, |_| None),
        _ => return None,
    })
}

/// Answers the staking module's query `HistoricalInfo`, given the header of the block at a height.
///
/// # Errors
/// The request is invalid, or the block is unknown or too old.
pub fn historical_info(call: &Call<'_>, header_at: impl FnOnce(u64) -> Option<Header>) -> Result<Vec<u8>> {
    call.handle(|ctx, request: staking::QueryHistoricalInfoRequest| {
        let height = u64::try_from(request.height)
            .map_err(|_| GrpcCode::InvalidArgument.error("height cannot be negative"))?;
        let is_recent = ctx.block.height.saturating_sub(height) < u64::from(HISTORICAL_ENTRIES);
        let Some(header) = header_at(height).filter(|_| is_recent) else {
            return Err(GrpcCode::NotFound.error(format!("historical info for height {height} not found")));
        };
        // The SDK is not told the other fields.
        let header = Header {
            version: Some(Default::default()),
            chain_id: header.chain_id,
            height: header.height,
            time: header.time,
            last_block_id: Some(BlockId { hash: Vec::new(), part_set_header: Some(Default::default()) }),
            next_validators_hash: header.next_validators_hash,
            app_hash: header.app_hash,
            proposer_address: header.proposer_address,
            ..Default::default()
        };
        let hist = staking::HistoricalInfo { header: Some(header), valset: vec![validator_info(call)] };
        Ok(staking::QueryHistoricalInfoResponse { hist: Some(hist) })
    })
}

#[allow(deprecated)] // deprecated fields are still part of the response
fn distribution(call: &Call<'_>, method: &str) -> Answer {
    Some(match method {
        "Params" => call.respond(&distribution::QueryParamsResponse {
            params: Some(distribution::Params {
                community_tax: percent(2),
                base_proposer_reward: percent(0),
                bonus_proposer_reward: percent(0),
                withdraw_addr_enabled: true,
            }),
        }),
        "CommunityPool" => call.handle(|_, _: distribution::QueryCommunityPoolRequest| {
            Err::<distribution::QueryCommunityPoolResponse, _>(mars_codec::error::sdk::INVALID_REQUEST.wrap(
                "external community pool is enabled - use the CommunityPool query exposed by the external \
                 community pool",
            ))
        }),
        "DelegationTotalRewards" => {
            call.handle(|ctx, request: distribution::QueryDelegationTotalRewardsRequest| {
                check_delegator(ctx, &request.delegator_address)?;
                let own = (request.delegator_address == account(call)).then(|| {
                    distribution::DelegationDelegatorReward {
                        validator_address: operator(call),
                        reward: Vec::new(),
                    }
                });
                Ok(distribution::QueryDelegationTotalRewardsResponse {
                    rewards: own.into_iter().collect(),
                    total: Vec::new(),
                })
            })
        }
        "DelegationRewards" => call.handle(|ctx, request: distribution::QueryDelegationRewardsRequest| {
            if request.delegator_address.is_empty() {
                return Err(GrpcCode::InvalidArgument.error("empty delegator address"));
            }
            require_operator(call, ctx, &request.validator_address)?;
            ctx.address(&request.delegator_address)?;
            if request.delegator_address != account(call) {
                return Err(NO_DELEGATION.plain());
            }
            Ok(distribution::QueryDelegationRewardsResponse::default())
        }),
        "DelegatorValidators" => {
            call.handle(|ctx, request: distribution::QueryDelegatorValidatorsRequest| {
                check_delegator(ctx, &request.delegator_address)?;
                let own = (request.delegator_address == account(call)).then(|| operator(call));
                Ok(distribution::QueryDelegatorValidatorsResponse { validators: own.into_iter().collect() })
            })
        }
        "DelegatorWithdrawAddress" => {
            call.handle(|ctx, request: distribution::QueryDelegatorWithdrawAddressRequest| {
                check_delegator(ctx, &request.delegator_address)?;
                Ok(distribution::QueryDelegatorWithdrawAddressResponse {
                    withdraw_address: request.delegator_address,
                })
            })
        }
        "ValidatorCommission" => {
            call.handle(|ctx, request: distribution::QueryValidatorCommissionRequest| {
                require_operator(call, ctx, &request.validator_address)?;
                Ok(distribution::QueryValidatorCommissionResponse { commission: Some(Default::default()) })
            })
        }
        "ValidatorOutstandingRewards" => {
            call.handle(|ctx, request: distribution::QueryValidatorOutstandingRewardsRequest| {
                require_operator(call, ctx, &request.validator_address)?;
                Ok(distribution::QueryValidatorOutstandingRewardsResponse {
                    rewards: Some(Default::default()),
                })
            })
        }
        "ValidatorDistributionInfo" => {
            call.handle(|ctx, request: distribution::QueryValidatorDistributionInfoRequest| {
                require_operator(call, ctx, &request.validator_address)?;
                Ok(distribution::QueryValidatorDistributionInfoResponse {
                    operator_address: account(call),
                    ..Default::default()
                })
            })
        }
        "ValidatorSlashes" => call.handle(|ctx, request: distribution::QueryValidatorSlashesRequest| {
            let (starting, ending) = (request.starting_height, request.ending_height);
            if request.validator_address.is_empty() {
                return Err(GrpcCode::InvalidArgument.error("empty validator address"));
            }
            if ending < starting {
                return Err(GrpcCode::InvalidArgument
                    .error(format!("starting height greater than ending height ({starting} > {ending})")));
            }
            check_validator(ctx, &request.validator_address)
                .map_err(|_| GrpcCode::InvalidArgument.error("invalid validator address"))?;
            Ok(distribution::QueryValidatorSlashesResponse { slashes: Vec::new(), pagination: empty_page() })
        }),
        _ => return None,
    })
}

fn require_operator(call: &Call<'_>, ctx: &Ctx, address: &str) -> Result<()> {
    if address.is_empty() {
        return Err(GrpcCode::InvalidArgument.error("empty validator address"));
    }
    check_validator(ctx, address)?;
    if address == operator(call) { Ok(()) } else { Err(NO_VALIDATOR.plain()) }
}

/// The quorum, the threshold and the veto threshold, in thousandths.
const TALLY: [u64; 3] = [334, 500, 334];

/// Formats thousandths as a decimal with a point, as in `cosmos.gov.v1`.
fn decimal(thousandths: u64) -> String {
    format!("{}.{:03}000000000000000", thousandths / 1_000, thousandths % 1_000)
}

fn deposit(ctx: &Ctx, amount: u64) -> Vec<Coin> {
    vec![Coin { denom: ctx.app.bond_denom.clone(), amount: amount.to_string() }]
}

fn gov_params(ctx: &Ctx) -> gov::Params {
    let [quorum, threshold, veto_threshold] = TALLY.map(decimal);
    gov::Params {
        min_deposit: deposit(ctx, 10_000_000),
        max_deposit_period: seconds(2 * DAY),
        voting_period: seconds(2 * DAY),
        quorum,
        threshold,
        veto_threshold,
        min_initial_deposit_ratio: decimal(0),
        proposal_cancel_ratio: decimal(500),
        proposal_cancel_dest: String::new(),
        expedited_voting_period: seconds(DAY),
        expedited_threshold: decimal(667),
        expedited_min_deposit: deposit(ctx, 50_000_000),
        burn_vote_quorum: false,
        burn_proposal_deposit_prevote: false,
        burn_vote_veto: true,
        min_deposit_ratio: decimal(10),
    }
}

#[derive(Clone, PartialEq, Message)]
struct QueryConstitutionResponse {
    #[prost(string, tag = "1")]
    constitution: String,
}

fn proposal_id(id: u64) -> Result<()> {
    if id == 0 { Err(GrpcCode::InvalidArgument.error("proposal id can not be 0")) } else { Ok(()) }
}

fn no_proposal(id: u64) -> Error {
    match proposal_id(id) {
        Ok(()) => GrpcCode::NotFound.error(format!("proposal {id} doesn't exist")),
        Err(error) => error,
    }
}

fn no_vote(ctx: &Ctx, id: u64, voter: &str) -> Error {
    match proposal_id(id) {
        Ok(()) if voter.is_empty() => GrpcCode::InvalidArgument.error("empty voter address"),
        Ok(()) if ctx.address(voter).is_err() => ctx.address(voter).err().unwrap_or_else(|| no_proposal(id)),
        Ok(()) => GrpcCode::InvalidArgument.error(format!("voter: {voter} not found for proposal: {id}")),
        Err(error) => error,
    }
}

fn no_deposit(id: u64, depositor: &str) -> Error {
    match proposal_id(id) {
        Ok(()) if depositor.is_empty() => GrpcCode::InvalidArgument.error("empty depositor address"),
        Ok(()) => GrpcCode::NotFound.error(format!(
            "collections: not found: key '(\"{id}\", \"{depositor}\")' of type \
                 github.com/cosmos/gogoproto/cosmos.gov.v1.Deposit"
        )),
        Err(error) => error,
    }
}

fn unknown_params(kind: &str) -> Error {
    match kind {
        "" => GrpcCode::InvalidArgument.error("params type cannot be empty"),
        kind => GrpcCode::InvalidArgument.error(format!("unknown params type: {kind}")),
    }
}

#[allow(deprecated)] // deprecated fields are still part of the response
fn gov(call: &Call<'_>, method: &str) -> Answer {
    Some(match method {
        "Params" => call.handle(|ctx, request: gov::QueryParamsRequest| {
            let params = gov_params(ctx);
            let mut answer = gov::QueryParamsResponse::default();
            match request.params_type.as_str() {
                "voting" => {
                    answer.voting_params = Some(gov::VotingParams { voting_period: params.voting_period });
                }
                "deposit" => {
                    answer.deposit_params = Some(gov::DepositParams {
                        min_deposit: params.min_deposit.clone(),
                        max_deposit_period: params.max_deposit_period,
                    });
                }
                "tallying" => {
                    answer.tally_params = Some(gov::TallyParams {
                        quorum: params.quorum.clone(),
                        threshold: params.threshold.clone(),
                        veto_threshold: params.veto_threshold.clone(),
                    });
                }
                // Without a type, only `params` is set.
                "" => {}
                other => return Err(unknown_params(other)),
            }
            answer.params = Some(params);
            Ok(answer)
        }),
        "Constitution" => call.respond(&QueryConstitutionResponse::default()),
        "Proposals" => {
            call.respond(&gov::QueryProposalsResponse { proposals: Vec::new(), pagination: empty_page() })
        }
        "Proposal" => call.handle(|_, request: gov::QueryProposalRequest| {
            Err::<gov::QueryProposalResponse, _>(no_proposal(request.proposal_id))
        }),
        "TallyResult" => call.handle(|_, request: gov::QueryTallyResultRequest| {
            Err::<gov::QueryTallyResultResponse, _>(no_proposal(request.proposal_id))
        }),
        "Votes" => call.handle(|_, request: gov::QueryVotesRequest| {
            proposal_id(request.proposal_id)?;
            Ok(gov::QueryVotesResponse { votes: Vec::new(), pagination: empty_page() })
        }),
        "Vote" => call.handle(|ctx, request: gov::QueryVoteRequest| {
            Err::<gov::QueryVoteResponse, _>(no_vote(ctx, request.proposal_id, &request.voter))
        }),
        "Deposits" => call.handle(|_, request: gov::QueryDepositsRequest| {
            proposal_id(request.proposal_id)?;
            Ok(gov::QueryDepositsResponse { deposits: Vec::new(), pagination: empty_page() })
        }),
        "Deposit" => call.handle(|_, request: gov::QueryDepositRequest| {
            Err::<gov::QueryDepositResponse, _>(no_deposit(request.proposal_id, &request.depositor))
        }),
        _ => return None,
    })
}

fn old_gov(call: &Call<'_>, method: &str) -> Answer {
    Some(match method {
        "Params" => call.handle(|ctx, request: old_gov::QueryParamsRequest| {
            let mut answer = old_gov::QueryParamsResponse {
                voting_params: Some(old_gov::VotingParams { voting_period: seconds(0) }),
                deposit_params: Some(old_gov::DepositParams {
                    min_deposit: Vec::new(),
                    max_deposit_period: seconds(0),
                }),
                tally_params: Some(old_gov::TallyParams {
                    quorum: b"0".to_vec(),
                    threshold: b"0".to_vec(),
                    veto_threshold: b"0".to_vec(),
                }),
            };
            let params = gov_params(ctx);
            match request.params_type.as_str() {
                "voting" => {
                    let voting_period = params.voting_period;
                    answer.voting_params = Some(old_gov::VotingParams { voting_period });
                }
                "deposit" => {
                    answer.deposit_params = Some(old_gov::DepositParams {
                        min_deposit: params.min_deposit,
                        max_deposit_period: params.max_deposit_period,
                    });
                }
                "tallying" => {
                    let [quorum, threshold, veto_threshold] = TALLY.map(|thousandths| {
                        thousandths.saturating_mul(1_000_000_000_000_000).to_string().into_bytes()
                    });
                    answer.tally_params = Some(old_gov::TallyParams { quorum, threshold, veto_threshold });
                }
                other => return Err(unknown_params(other)),
            }
            Ok(answer)
        }),
        "Proposals" => {
            call.respond(&old_gov::QueryProposalsResponse { proposals: Vec::new(), pagination: empty_page() })
        }
        "Proposal" => call.handle(|_, request: old_gov::QueryProposalRequest| {
            Err::<old_gov::QueryProposalResponse, _>(no_proposal(request.proposal_id))
        }),
        "TallyResult" => call.handle(|_, request: old_gov::QueryTallyResultRequest| {
            Err::<old_gov::QueryTallyResultResponse, _>(no_proposal(request.proposal_id))
        }),
        "Votes" => call.handle(|_, request: old_gov::QueryVotesRequest| {
            proposal_id(request.proposal_id)?;
            Ok(old_gov::QueryVotesResponse { votes: Vec::new(), pagination: empty_page() })
        }),
        "Vote" => call.handle(|ctx, request: old_gov::QueryVoteRequest| {
            Err::<old_gov::QueryVoteResponse, _>(no_vote(ctx, request.proposal_id, &request.voter))
        }),
        "Deposits" => call.handle(|_, request: old_gov::QueryDepositsRequest| {
            proposal_id(request.proposal_id)?;
            Ok(old_gov::QueryDepositsResponse { deposits: Vec::new(), pagination: empty_page() })
        }),
        "Deposit" => call.handle(|_, request: old_gov::QueryDepositRequest| {
            Err::<old_gov::QueryDepositResponse, _>(no_deposit(request.proposal_id, &request.depositor))
        }),
        _ => return None,
    })
}

fn mint(call: &Call<'_>, method: &str) -> Answer {
    Some(match method {
        "Params" => call.respond(&mint::QueryParamsResponse {
            params: Some(mint::Params {
                mint_denom: call.ctx.app.bond_denom.clone(),
                inflation_rate_change: percent(0),
                inflation_max: percent(0),
                inflation_min: percent(0),
                goal_bonded: percent(67),
                blocks_per_year: 6_311_520,
            }),
        }),
        "Inflation" => call.respond(&mint::QueryInflationResponse { inflation: b"0".to_vec() }),
        "AnnualProvisions" => {
            call.respond(&mint::QueryAnnualProvisionsResponse { annual_provisions: b"0".to_vec() })
        }
        _ => return None,
    })
}

/// The validator has signed every block.
fn signing_info(call: &Call<'_>) -> slashing::ValidatorSigningInfo {
    slashing::ValidatorSigningInfo {
        address: mars_codec::address::encode(
            &format!("{}valcons", call.ctx.app.prefix),
            call.validator.address,
        ),
        index_offset: i64::try_from(call.ctx.block.height.saturating_sub(1)).unwrap_or(i64::MAX),
        jailed_until: Some(Timestamp::default()),
        ..Default::default()
    }
}

fn slashing(call: &Call<'_>, method: &str) -> Answer {
    Some(match method {
        "Params" => call.respond(&slashing::QueryParamsResponse {
            params: Some(slashing::Params {
                signed_blocks_window: 100,
                min_signed_per_window: percent(50).into_bytes(),
                downtime_jail_duration: seconds(600),
                slash_fraction_double_sign: percent(5).into_bytes(),
                slash_fraction_downtime: percent(1).into_bytes(),
            }),
        }),
        "SigningInfos" => call.handle(|_, request: slashing::QuerySigningInfosRequest| {
            let (info, pagination) = page(Some(signing_info(call)), request.pagination)?;
            Ok(slashing::QuerySigningInfosResponse { info, pagination })
        }),
        "SigningInfo" => call.handle(|ctx, request: slashing::QuerySigningInfoRequest| {
            let address = request.cons_address;
            if address.is_empty() {
                return Err(GrpcCode::InvalidArgument.error("invalid request"));
            }
            if mars_codec::address::decode(&format!("{}valcons", ctx.app.prefix), &address)?
                == call.validator.address
            {
                return Ok(slashing::QuerySigningInfoResponse { val_signing_info: Some(signing_info(call)) });
            }
            Err(GrpcCode::NotFound.error(format!("SigningInfo not found for validator {address}")))
        }),
        _ => return None,
    })
}

fn evidence(call: &Call<'_>, method: &str) -> Answer {
    Some(match method {
        "AllEvidence" => call
            .respond(&evidence::QueryAllEvidenceResponse { evidence: Vec::new(), pagination: empty_page() }),
        "Evidence" => call.handle(|_, request: evidence::QueryEvidenceRequest| {
            let hash = request.hash;
            if hash.is_empty() {
                return Err(GrpcCode::InvalidArgument.error("invalid request; hash is empty"));
            }
            gotext::hex(&hash)
                .map_err(|reason| Error::unregistered(format!("invalid evidence hash: {reason}")))?;
            Err::<evidence::QueryEvidenceResponse, _>(
                GrpcCode::NotFound.error(format!("evidence {hash} not found")),
            )
        }),
        _ => return None,
    })
}

/// The modules of wasmd with their consensus versions.
const MODULE_VERSIONS: [(&str, u64); 24] = [
    ("07-tendermint", 0),
    ("auth", 5),
    ("authz", 2),
    ("bank", 4),
    ("circuit", 1),
    ("consensus", 1),
    ("distribution", 3),
    ("epochs", 1),
    ("evidence", 1),
    ("feegrant", 2),
    ("genutil", 1),
    ("gov", 5),
    ("group", 2),
    ("ibc", 8),
    ("interchainaccounts", 3),
    ("mint", 2),
    ("nft", 1),
    ("protocolpool", 1),
    ("slashing", 4),
    ("staking", 5),
    ("transfer", 6),
    ("upgrade", 2),
    ("vesting", 1),
    ("wasm", 4),
];

fn upgrade(call: &Call<'_>, method: &str) -> Answer {
    Some(match method {
        "CurrentPlan" => call.respond(&upgrade::QueryCurrentPlanResponse { plan: None }),
        "AppliedPlan" => call.respond(&upgrade::QueryAppliedPlanResponse { height: 0 }),
        "Authority" => {
            call.respond(&upgrade::QueryAuthorityResponse { address: call.ctx.app.authority.clone() })
        }
        "ModuleVersions" => call.handle(|_, request: upgrade::QueryModuleVersionsRequest| {
            let requested = request.module_name;
            let versions =
                MODULE_VERSIONS.iter().filter(|(name, _)| requested.is_empty() || requested == *name);
            let module_versions: Vec<_> = versions
                .map(|(name, version)| upgrade::ModuleVersion { name: (*name).to_owned(), version: *version })
                .collect();
            if module_versions.is_empty() {
                return Err(
                    NO_MODULE.wrap(format!("x/upgrade: QueryModuleVersions module {requested} not found"))
                );
            }
            Ok(upgrade::QueryModuleVersionsResponse { module_versions })
        }),
        _ => return None,
    })
}
