//! The parameter changes of a proposal file.

use cosmwasm_std::CosmosMsg;
use mars_types::governance::TimelockResponse;
use mars_types::{Contract, delegator};
use serde_json::{Value, json};

use super::{Action, Names, Proposal, Units};
use crate::chain::Chain;
use crate::network::Asset;
use crate::protocol::decode::Form;
use crate::protocol::older;
use crate::{Error, Result};

/// The parameters that a contract has now.
pub async fn current_params(chain: &Chain, contract: &str) -> Result<Value> {
    let config: Value = chain.smart(contract, &json!({"config": {}})).await?;
    config.get("params").cloned().ok_or_else(|| Error::Usage(format!("{contract} has no parameters")))
}

/// The parameters that differ from the baseline, or all of them if there is none.
pub(super) fn edited(
    units: &Units<'_>,
    contract: &str,
    params: &Value,
    baseline: Option<&str>,
) -> Result<Value> {
    let params = units.read(contract, Form::Params, params)?;
    let Some(baseline) = baseline else { return Ok(params) };
    let baseline = crate::io::json::parse(baseline)
        .map_err(|error| Error::Usage(format!("the baseline of {contract}: {error}")))?;
    changes(&params, &baseline).ok_or_else(|| {
        Error::Usage(format!(
            "no parameter of {contract} has been edited, so the proposal would change nothing"
        ))
    })
}

impl Proposal {
    /// The messages for the DAO on a chain, and their timelock.
    pub async fn for_dao(
        &self,
        chain: &Chain,
        names: &Names<'_>,
        assets: &[Asset],
    ) -> Result<(Vec<CosmosMsg>, Option<TimelockResponse>)> {
        let units = self.units(chain, names, assets).await?;
        let messages = self.encode(&units)?;
        let timelock = older::timelock(chain, &names("governance")?, &messages).await?;
        Ok((messages, timelock))
    }

    /// Asks the delegators in the messages what they stake. One that does not answer only takes base units.
    async fn units<'a>(&self, chain: &Chain, names: &'a Names<'a>, assets: &'a [Asset]) -> Result<Units<'a>> {
        let mut units = Units::new(names, assets);
        for action in &self.messages {
            if let Action::Execute { contract, .. } = action
                && matches!(units.contract(contract), Some(Contract::Delegator) | None)
                && let Ok(delegator::ConfigResponse { asset, .. }) =
                    chain.smart(&names(contract)?, &delegator::QueryMsg::Config {}).await
            {
                units.staked.insert(contract.clone(), asset.into());
            }
        }
        Ok(units)
    }
}

fn changes(wanted: &Value, current: &Value) -> Option<Value> {
    let (Value::Object(group), Value::Object(_)) = (wanted, current) else {
        return (wanted != current).then(|| wanted.clone());
    };
    let changed = group.iter().filter_map(|(name, value)| {
        let change = current.get(name).map_or_else(|| Some(value.clone()), |current| changes(value, current));
        Some((name.clone(), change?))
    });
    let changed: serde_json::Map<String, Value> = changed.collect();
    (!changed.is_empty()).then_some(changed.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn changes_keep_unknown_names_and_whole_lists() {
        let current = json!({"a": 1, "fee": {"x": 1, "y": 2}, "limit": {"x": 1}, "levels": [1, 2]});
        let wanted = json!({"a": 1, "b": 1, "fee": {"x": 1, "y": 3}, "limit": {"x": 1}, "levels": [1, 3]});
        assert_eq!(changes(&wanted, &current), Some(json!({"b": 1, "fee": {"y": 3}, "levels": [1, 3]})));
    }

    #[test]
    fn only_a_baseline_leaves_values_out() {
        let units = Units::new(&|name| Ok(name.into()), &[]);
        let params = json!({"a": 1, "b": 2});
        assert_eq!(edited(&units, "c", &params, None).unwrap(), params);
        assert_eq!(edited(&units, "c", &params, Some(r#"{"a":1,"b":1}"#)).unwrap(), json!({"b": 2}));
        let unedited = edited(&units, "c", &params, Some(&params.to_string())).unwrap_err();
        assert!(unedited.to_string().contains("would change nothing"));
    }
}
