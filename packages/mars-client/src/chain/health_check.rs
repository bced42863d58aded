//! Asks a node whether the chain could go on after a proposal to its own governance.

use std::fmt;

use cosmrs::Any;
use cosmrs::proto::cosmos::gov::v1::MsgUpdateParams;
use mars_types::Contract;
use mars_types::delegator::BOND;
use mars_types::governance::{ConfigResponse, MAX_TIMELOCK, Params, QueryMsg};
use prost::Message;

use crate::chain::governance::{DISABLED_MESSAGES, Proposal, spends};
use crate::chain::{Chain, Simulation};
use crate::io::text::escaped;
use crate::{Error, Mars, Result, tx};

/// The type of the node's event. Those of contracts start with `wasm`, so none can forge it.
const EVENT: &str = "outlook";
/// How every node refuses to simulate a message as governance.
const UNSUPPORTED: &str = "not supported for module accounts";
const RESET: &str = "/cosmos.circuit.v1.MsgResetCircuitBreaker";

/// What a simulation on today's state shows.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct HealthCheck {
    /// Those that the proposal causes.
    pub obstacles: Vec<Obstacle>,
    /// Those that the chain has with and without it.
    pub existing: Vec<Obstacle>,
    /// Why there may be others.
    pub gap: Option<Gap>,
}

/// Something that halts the chain, or keeps people from paying, staking or voting.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Obstacle {
    /// A few plain words, such as "no proposal could pass".
    pub effect: String,
    /// May contain untrusted text.
    pub cause: String,
}

/// Why not everything was tried. The texts are untrusted.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Gap {
    /// A message fails.
    Fails(String),
    /// The messages need more gas than the node simulates.
    OutOfGas,
    /// The node does not run some of the messages.
    Unsupported,
    /// The node refuses the messages before it runs them, or those that it can run fail.
    Refused(String),
    /// The node did not answer.
    NotSimulated(String),
    /// The messages ran, but the node tried nothing after them, like `marschaind` before 0.21.0.
    NotProbed,
    /// The messages ran, but only some of the checks.
    Unfinished(String),
}

impl HealthCheck {
    /// Never fails, so that nobody can hide a proposal by making its simulation fail.
    pub async fn of(mars: &Mars, proposal: &Proposal) -> Self {
        let (chain, address) = (mars.chain(), |name: &str| mars.contract(name).ok());
        let memo = format!("{EVENT}:{}", address(BOND).unwrap_or_default());
        let (mut health_check, untried) = Self::simulated(chain, proposal, &memo).await;
        health_check.obstacles.extend(evident(proposal, &untried));
        if let Some(dao) = address(Contract::Governance.info().key) {
            match outruns_dao(chain, dao, &proposal.unwrapped_messages()).await {
                Ok(obstacle) => health_check.obstacles.extend(obstacle),
                Err(error) => {
                    health_check.gap = health_check.gap.or(Some(Gap::Unfinished(error.to_string())))
                }
            }
        }
        health_check
    }

    /// What is known without a node.
    pub fn not_simulated(proposal: &Proposal, reason: &str) -> Self {
        let obstacles = evident(proposal, &proposal.unwrapped_messages());
        Self { obstacles, ..Gap::NotSimulated(reason.into()).into() }
    }

    /// Whether everything was tried, and nothing found.
    pub fn is_clear(&self) -> bool {
        *self == Self::default()
    }

    /// Leaves out the messages that the node refuses to run, so that a pin cannot hide a mistake beside it. Also returns
    /// the messages after which the probes did not all run.
    async fn simulated(chain: &Chain, proposal: &Proposal, memo: &str) -> (Self, Vec<Any>) {
        let (mut messages, mut rest) = (proposal.messages.clone(), proposal.unwrapped_messages());
        let (mut health_check, mut untried, mut is_partial) = (Self::default(), Vec::new(), false);
        // A node names all types that it refuses: first the proposal's, then those that were inside a `MsgExec`.
        for _ in 0..3 {
            if messages.is_empty() {
                break;
            }
            let answer = tx::simulate_unsigned(chain, &messages, memo).await;
            let log =
                answer.as_ref().err().and_then(Error::refused).map(|it| it.log.clone()).unwrap_or_default();
            let is_named = |message: &Any| log.split(' ').any(|word| word == message.type_url);
            health_check = answer.map_or_else(|error| Gap::of(&error).into(), |ran| Self::read(&ran));
            if health_check.gap != Some(Gap::Unsupported) || !messages.iter().any(is_named) {
                break;
            }
            untried.extend(rest.extract_if(.., |message| is_named(message)));
            (messages, is_partial) = (rest.clone(), true);
        }
        if health_check.gap.is_some() {
            untried.extend(rest);
        }
        if is_partial {
            health_check.gap = Some(match health_check.gap {
                Some(Gap::OutOfGas) => Gap::OutOfGas,
                // The rest may have failed for lack of the others.
                Some(Gap::Fails(reason) | Gap::Refused(reason)) => Gap::Refused(format!(
                    "this node runs only some of its messages, and those fail: {reason}"
                )),
                _ => Gap::Unsupported,
            });
        }
        (health_check, untried)
    }

    fn read(simulation: &Simulation) -> Self {
        let Some(event) = simulation.events.last().filter(|event| event.kind == EVENT) else {
            return Gap::NotProbed.into();
        };
        let mut health_check = Self::default();
        for found in &event.attributes {
            match (found.key.as_str(), found.value.split_once(": ")) {
                ("obstacle", Some((effect, cause))) => {
                    health_check.obstacles.push(Obstacle::new(effect, cause))
                }
                ("existing", Some((effect, cause))) => {
                    health_check.existing.push(Obstacle::new(effect, cause))
                }
                _ => health_check.gap = Some(Gap::Unfinished(found.value.clone())),
            }
        }
        health_check
    }
}

impl From<Gap> for HealthCheck {
    fn from(gap: Gap) -> Self {
        Self { gap: Some(gap), ..Self::default() }
    }
}

impl Obstacle {
    pub fn new(effect: &str, cause: &str) -> Self {
        const MAX_EFFECT: usize = 60;
        let plain = effect.chars().filter(|c| c.is_ascii_alphanumeric() || *c == ' ');
        Self { effect: plain.take(MAX_EFFECT).collect(), cause: cause.into() }
    }
}

impl fmt::Display for Obstacle {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.effect, escaped(&self.cause))
    }
}

impl Gap {
    /// Whether the proposal was tried and did not get through. Other gaps say nothing about it.
    pub fn is_failure(&self) -> bool {
        match self {
            Self::Fails(_) | Self::OutOfGas | Self::Refused(_) => true,
            Self::Unsupported | Self::NotSimulated(_) | Self::NotProbed | Self::Unfinished(_) => false,
        }
    }

    fn of(error: &Error) -> Self {
        match error {
            Error::Rejected(refused) if refused.is_out_of_gas() => Self::OutOfGas,
            Error::Rejected(refused) if refused.is_of_a_message() => Self::Fails(refused.to_string()),
            Error::Rejected(refused) if refused.log.contains(UNSUPPORTED) => Self::Unsupported,
            Error::Rejected(_) => Self::Refused(error.to_string()),
            _ => Self::NotSimulated(error.to_string()),
        }
    }
}

/// Continues a sentence that starts with "the proposal".
impl fmt::Display for Gap {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const UNTRIED: &str = "was not simulated, so it may fail";
        match self {
            Self::Fails(reason) => {
                write!(
                    f,
                    "would fail today: {}; if it succeeds later, it may stop the chain",
                    escaped(reason)
                )
            }
            Self::OutOfGas => write!(
                f,
                "{UNTRIED}: it ran out of gas; a passed proposal has no gas limit, so an endless call would halt the chain"
            ),
            Self::Unsupported => write!(f, "{UNTRIED}: this node does not simulate such messages"),
            Self::Refused(reason) => write!(f, "fails its simulation: {}", escaped(reason)),
            Self::NotSimulated(reason) => write!(f, "{UNTRIED}: {}", escaped(reason)),
            Self::NotProbed => {
                write!(f, "runs on today's state, but this node did not try whether the chain could go on")
            }
            Self::Unfinished(reason) => {
                write!(f, "was only partly checked, so it may stop the chain: {}", escaped(reason))
            }
        }
    }
}

#[derive(Message)]
struct MsgResetCircuitBreaker {
    #[prost(bytes = "vec", repeated, tag = "3")]
    msg_type_urls: Vec<Vec<u8>>,
}

/// The obstacles that can be read from the messages. `untried` are those whose spending no probe has judged.
fn evident(proposal: &Proposal, untried: &[Any]) -> Vec<Obstacle> {
    let mut found = Vec::new();
    // Even a payment that fails today succeeds as soon as somebody makes another deposit.
    if untried.iter().any(spends) {
        let cause = "a payment or a grant could not be tried, and may take them from governance's account";
        found.push(Obstacle::new("refunding deposits could halt the chain", cause));
    }
    let messages = proposal.unwrapped_messages();
    let enabled: Vec<Vec<u8>> = messages
        .iter()
        .filter(|any| any.type_url == RESET)
        .flat_map(|any| {
            MsgResetCircuitBreaker::decode(any.value.as_slice()).unwrap_or_default().msg_type_urls
        })
        .collect();
    for url in DISABLED_MESSAGES.iter().filter(|url| enabled.iter().any(|it| it == url.as_bytes())) {
        found.push(Obstacle::new("anyone could jam the chain or an account", &format!("it enables {url}")));
    }
    found
}

/// The most seconds that the MarsDAO needs to decide how its stake votes.
pub fn decision_time(dao: &Params) -> u64 {
    dao.delay.saturating_add(dao.voting).saturating_add(dao.timelock.saturating_mul(2).min(MAX_TIMELOCK))
}

/// Finds a vote that the messages make too short for the DAO, whose pace the node does not know.
async fn outruns_dao(chain: &Chain, dao: &str, messages: &[Any]) -> Result<Option<Obstacle>> {
    let last = messages.iter().rfind(|message| message.type_url == "/cosmos.gov.v1.MsgUpdateParams");
    let Some(params) = last.and_then(|any| MsgUpdateParams::decode(any.value.as_slice()).ok()?.params) else {
        return Ok(None);
    };
    let config: ConfigResponse = chain.smart(dao, &QueryMsg::Config {}).await?;
    let needed = decision_time(&config.params);
    for (name, period, expedited) in [
        ("voting_period", params.voting_period, false),
        ("expedited_voting_period", params.expedited_voting_period, true),
    ] {
        let seconds = period.and_then(|period| u64::try_from(period.seconds).ok()).unwrap_or(0);
        if seconds < needed && seconds < chain.voting_period(expedited).await? {
            let cause = format!("{name} is {seconds} seconds, but the DAO needs up to {needed}");
            return Ok(Some(Obstacle::new("votes would end before the DAO decides for the bond", &cause)));
        }
    }
    Ok(None)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn read(kind: &str, findings: &[(&str, &str)]) -> HealthCheck {
        let attributes: Vec<_> =
            findings.iter().map(|(key, value)| json!({"key": key, "value": value})).collect();
        let events = serde_json::from_value(json!([{"type": kind, "attributes": attributes}])).unwrap();
        HealthCheck::read(&Simulation { gas_used: 0, events })
    }

    #[test]
    fn only_the_nodes_own_empty_answer_is_clear() {
        assert!(read("outlook", &[]).is_clear());
        assert_eq!(read("wasm-outlook", &[]), HealthCheck::from(Gap::NotProbed));
        for key in ["existing", "untried", "of a later release"] {
            let health_check = read("outlook", &[(key, "a: b")]);
            assert!(!health_check.is_clear() && health_check.obstacles.is_empty(), "{key}");
        }
    }

    #[test]
    fn a_refusal_is_a_failure_unless_the_node_cannot_simulate() {
        let refusal = |log: &str| {
            Gap::of(&Error::Rejected(crate::Refused { codespace: "sdk".into(), code: 6, log: log.into() }))
        };
        assert!(refusal("failed to execute message; message index: 0: quorum too large").is_failure());
        assert!(refusal("empty code ids").is_failure());
        assert!(!refusal(UNSUPPORTED).is_failure());
        assert!(!Gap::of(&Error::Internal("no answer".into())).is_failure());
    }

    #[test]
    fn only_a_message_that_must_stay_disabled_is_an_obstacle_to_enable() {
        let msg_type_urls =
            vec![b"/cosmos.gov.v1.MsgVote".into(), b"/cosmos.group.v1.MsgSubmitProposal".into()];
        let reset =
            Any { type_url: RESET.into(), value: MsgResetCircuitBreaker { msg_type_urls }.encode_to_vec() };
        let causes = evident(&Proposal::draft(vec![reset], false), &[]).into_iter().map(|found| found.cause);
        assert_eq!(Vec::from_iter(causes), ["it enables /cosmos.group.v1.MsgSubmitProposal"]);
    }

    #[test]
    fn an_obstacle_cannot_add_a_line() {
        let health_check = read("outlook", &[("obstacle", "no\n <vote>: a: b\nc")]);
        assert_eq!(health_check.obstacles[0].to_string(), r#"no vote: "a: b\nc""#);
    }
}
