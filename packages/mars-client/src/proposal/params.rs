//! Fits the parameter changes of a proposal file to the chain.

use serde_json::{Value, json};

use super::{Action, Names, Proposal};
use crate::chain::Chain;
use crate::{Error, Kind, Result, decode};

/// The parameters that a contract has now.
pub async fn current_params(chain: &Chain, contract: &str) -> Result<Value> {
    let config: Value = chain.smart(contract, &json!({"config": {}})).await?;
    config.get("params").cloned().ok_or_else(|| Error::Usage(format!("{contract} has no parameters")))
}

impl Proposal {
    /// Reduces each `patch_params` to the values that differ from today's, so that a file can list them all.
    /// For a DAO from before 0.16.0, which lacks that message, it becomes an `update_params`.
    pub async fn with_changes_only(mut self, chain: &Chain, names: &Names<'_>) -> Result<Self> {
        for action in &mut self.messages {
            let Action::PatchParams { contract, params } = action else { continue };
            let current = current_params(chain, &names(contract)?).await?;
            if can_patch(chain, &names("governance")?).await? {
                *params = changes(params, &current).unwrap_or_else(|| json!({}));
            } else {
                let all = decode::patched(&current, params)
                    .map_err(|error| Error::Usage(format!("the parameters of {contract}: {error}")))?;
                let msg = json!({"update_params": {"params": all}});
                *action = Action::Execute { contract: contract.clone(), msg, funds: None };
            }
        }
        Ok(self)
    }
}

/// The query `timelock` was added in the same release as `patch_params`.
async fn can_patch(chain: &Chain, dao: &str) -> Result<bool> {
    match chain.smart::<Value>(dao, &json!({"timelock": {"messages": []}})).await {
        Err(error) if error.kind() == Kind::Rejected => Ok(false),
        response => response.map(|_| true),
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
        assert_eq!(changes(&current, &current), None);
    }
}
