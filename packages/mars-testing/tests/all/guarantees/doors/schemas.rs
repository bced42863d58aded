//! Every message and hook of every contract, with its JSON schema.

use std::rc::Rc;

use cosmwasm_schema::schemars::schema_for;
use mars_testing::Contract;
use serde_json::{Value, json};

pub struct Message {
    pub contract: Contract,
    /// Such as `swap provide` or `swap receive: provide`.
    pub name: String,
    /// Whether it comes inside a cw20 `Send`.
    pub is_hook: bool,
    pub schema: Value,
    /// The types that the schema refers to.
    pub definitions: Rc<Value>,
}

pub fn messages() -> Vec<Message> {
    let mut all = vec![];
    for contract in Contract::ALL {
        let (execute, hooks) = schemas(contract);
        let mut own = variants(contract, &execute, false);
        let count = own.len();
        own.retain(|message| !message.name.ends_with(" receive"));
        assert_eq!(own.len() < count, hooks.is_some(), "the hooks of {contract:?}");
        all.extend(own.into_iter().chain(hooks.iter().flat_map(|hooks| variants(contract, hooks, true))));
    }
    all
}

fn variants(contract: Contract, root: &Value, is_hook: bool) -> Vec<Message> {
    let definitions = Rc::new(root["definitions"].clone());
    let prefix = if is_hook { "receive: " } else { "" };
    let message = |name: &str, schema: &Value| Message {
        contract,
        name: format!("{} {prefix}{name}", contract.info().key),
        is_hook,
        schema: schema.clone(),
        definitions: Rc::clone(&definitions),
    };
    match root["oneOf"].as_array() {
        Some(variants) => {
            variants.iter().map(|it| message(it["required"][0].as_str().unwrap(), it)).collect()
        }
        // The bridge's only hook is not an enum.
        None => vec![message("transfer", root)],
    }
}

fn schemas(contract: Contract) -> (Value, Option<Value>) {
    macro_rules! of {
        ($module:ident) => {
            (json!(schema_for!(mars_types::$module::ExecuteMsg)), None)
        };
        ($module:ident, $hook:ident) => {
            (
                json!(schema_for!(mars_types::$module::ExecuteMsg)),
                Some(json!(schema_for!(mars_types::$module::$hook))),
            )
        };
    }
    match contract {
        Contract::Usdm | Contract::Xms | Contract::Lp => of!(token),
        Contract::Oracle => of!(oracle),
        Contract::Treasury => of!(treasury, Cw20HookMsg),
        Contract::Swap => of!(swap, Cw20HookMsg),
        Contract::Staking => of!(staking, Cw20HookMsg),
        Contract::Collector => of!(collector),
        Contract::Governance => of!(governance),
        Contract::Vesting => of!(vesting, Cw20HookMsg),
        Contract::Airdrop => of!(airdrop, Cw20HookMsg),
        Contract::Incentives => of!(incentives, Cw20HookMsg),
        Contract::Genesis => of!(genesis, Cw20HookMsg),
        Contract::Sale => of!(sale, Cw20HookMsg),
        Contract::FixedIncome => of!(fixed_income, Cw20HookMsg),
        Contract::Membership => of!(membership, Cw20HookMsg),
        Contract::Payments => of!(payments, Cw20HookMsg),
        Contract::Bridge => of!(bridge, TransferMsg),
        Contract::Gateway => of!(gateway),
        Contract::Outbox => of!(outbox),
        Contract::Delegator => of!(delegator),
        Contract::Hyperlane => of!(hyperlane),
    }
}
