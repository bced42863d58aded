//! Completes the parameters in a deployment file, which needs to name only those that it changes.

use mars_client::{Error, Result};
use mars_types::{Contract, collector, fixed_income, governance, incentives, staking, swap, treasury};
use serde_json::{Value, json};

use super::file::ContractSpec;

/// The field of an instantiate message that holds the parameters.
pub(super) const FIELD: &str = "params";

/// Copies every parameter that `own` lacks from `base`, at any depth. A list is one parameter.
pub(super) fn fill(own: &mut Value, base: &Value) {
    let (Value::Object(own), Value::Object(base)) = (own, base) else { return };
    for (name, value) in base {
        own.entry(name).and_modify(|own| fill(own, value)).or_insert_with(|| value.clone());
    }
}

/// A contract accepts all of its parameters or none, so this adds the defaults if the file names any.
pub(super) fn fill_defaults(spec: &mut ContractSpec) -> Result<()> {
    let (Some(defaults), Some(own)) = (spec.kind().and_then(defaults), spec.init.get_mut(FIELD)) else {
        return Ok(());
    };
    if let Some(path) = first_unknown(own, &defaults) {
        return Err(Error::Config(format!("contract {} has no parameter {FIELD}.{path}", spec.name)));
    }
    fill(own, &defaults);
    Ok(())
}

fn first_unknown(own: &Value, defaults: &Value) -> Option<String> {
    own.as_object()?.iter().find_map(|(name, value)| match defaults.get(name) {
        Some(default) => first_unknown(value, default).map(|path| format!("{name}.{path}")),
        None => Some(name.clone()),
    })
}

/// As the contract's `config` query reports them, so that the next run finds no difference.
fn defaults(contract: Contract) -> Option<Value> {
    Some(match contract {
        Contract::Collector => json!(collector::Params::default()),
        Contract::FixedIncome => json!(fixed_income::Params::default()),
        Contract::Governance => json!(governance::Params::default()),
        Contract::Incentives => json!(incentives::Params::default()),
        Contract::Staking => json!(staking::Params::default()),
        Contract::Swap => json!(swap::Params::default()),
        Contract::Treasury => json!(treasury::Params::default().complete()),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use mars_types::Bps;

    use super::*;
    use crate::deployment::shipped;

    /// The parameters of `contract` in a file that extends the local one with `text`.
    fn params(contract: &str, text: &str) -> Value {
        let contracts = shipped::extended("local.toml", text).unwrap().contracts;
        contracts.iter().find(|spec| spec.name == contract).unwrap().init[FIELD].clone()
    }

    #[test]
    fn unnamed_parameters_have_their_defaults() {
        let mut expected = treasury::Params { exit_fee: Some(Bps(9)), ..Default::default() }.complete();
        expected.day_budget.of_depth = Bps(1_250);
        let text = "[init.treasury.params]\nexit_fee = 9\nday_budget.of_depth = 1250";
        assert_eq!(params("treasury", text), json!(expected));
        assert_eq!(params("staking", text), Value::Null);
    }

    #[test]
    fn a_misspelled_parameter_does_not_fall_back_on_the_default() {
        let refused = shipped::extended("local.toml", "init.treasury.params.mint_limit.rat = 1").unwrap_err();
        assert!(refused.to_string().contains("treasury has no parameter params.mint_limit.rat"), "{refused}");
    }

    #[test]
    fn inherited_parameters_come_before_defaults() {
        let mut expected = params("governance", "");
        assert_eq!(expected["delay"], 1);
        expected["voting"] = json!(600);
        assert_eq!(params("governance", "init.governance.params.voting = 600"), expected);
    }
}
