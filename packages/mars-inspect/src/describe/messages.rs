//! Puts messages into words, without querying the chain.

use std::collections::BTreeMap;
use std::{iter, mem};

use cosmwasm_std::{BankMsg, Binary, Coin, CosmosMsg, WasmMsg};
use mars_client::Mars;
use mars_client::network::names::{DAO, HYPERLANE};
use mars_client::proto::cosmwasm::wasm::v1::ContractInfo;
use mars_client::protocol::decode::{self, Decoded};
use mars_client::protocol::listed_assets::is_lp_token;
use mars_client::protocol::units::asset_beside;
use mars_client::recipient::{self, Check};
use mars_deploy::releases::{Released, VERSION};
use mars_types::hyperlane::RouteTerms;
use mars_types::{AssetUnchecked, Contract};
use serde::Deserialize;
use serde_json::{Value, json};

use super::changes::{self, Change};
use super::parameters::{Parameter, without_indexes};
use super::settings::{Replaced, merge};
use super::text::{quoted, raw};
use super::values::{NONE, all_params, coins, leaves, leaves_in, word};
use super::{Description, Facts, Settings, omitted, routes};
use crate::doctor::decimals::Declared;

pub fn describe_all(mars: &Mars, facts: &mut Facts, messages: &[CosmosMsg]) -> Vec<Description> {
    let mut writer = Writer { mars, facts, notes: Description::default() };
    let describe = |message| {
        let line = writer.message(message);
        writer.check_recipients(message);
        Description { line, ..mem::take(&mut writer.notes) }
    };
    messages.iter().map(describe).collect()
}

struct Writer<'a> {
    mars: &'a Mars,
    facts: &'a mut Facts,
    /// What was found in the current message.
    notes: Description,
}

impl Writer<'_> {
    fn message(&mut self, message: &CosmosMsg) -> String {
        let mars = self.mars;
        let name = |address: &str| word(mars, &canonical(address));
        let with = |funds: &[Coin]| {
            if funds.is_empty() { String::new() } else { format!(" with {}", coins(mars, funds)) }
        };
        match message {
            CosmosMsg::Bank(BankMsg::Send { to_address, amount }) => {
                format!("send {} to {}", coins(mars, amount), name(to_address))
            }
            CosmosMsg::Bank(BankMsg::Burn { amount }) => format!("burn {}", coins(mars, amount)),
            CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, funds }) => {
                let call = self.call(&canonical(contract_addr), msg, decode::execute);
                format!("{}{}: {call}", name(contract_addr), with(funds))
            }
            CosmosMsg::Wasm(WasmMsg::Instantiate { admin, code_id, msg, funds, label }) => format!(
                "instantiate {}{}: label {}, admin {}, msg {}",
                self.code(*code_id, None),
                with(funds),
                quoted(label),
                admin.as_deref().map_or(NONE.into(), name),
                undecoded(msg)
            ),
            CosmosMsg::Wasm(WasmMsg::Migrate { contract_addr, new_code_id, msg }) => {
                self.facts.migrated.insert(canonical(contract_addr));
                let old = self.info(contract_addr).map(|info| mem::replace(&mut info.code_id, *new_code_id));
                let change = old.map(|old| format!(", code: {old} → {new_code_id}")).unwrap_or_default();
                format!(
                    "{} is migrated to {} with {}{change}",
                    name(contract_addr),
                    self.code(*new_code_id, self.contract(&canonical(contract_addr))),
                    undecoded(msg)
                )
            }
            CosmosMsg::Wasm(WasmMsg::UpdateAdmin { contract_addr, admin }) => {
                format!(
                    "{} becomes the admin of {}{}",
                    name(admin),
                    name(contract_addr),
                    self.admin(contract_addr, admin)
                )
            }
            CosmosMsg::Wasm(WasmMsg::ClearAdmin { contract_addr }) => {
                format!(
                    "{} can never be migrated again{}",
                    name(contract_addr),
                    self.admin(contract_addr, "")
                )
            }
            other => {
                self.notes
                    .warnings
                    .push("marsd cannot check this kind of message, which could change any setting".into());
                undecoded(&serde_json::to_vec(other).unwrap_or_default())
            }
        }
    }

    fn info(&mut self, address: &str) -> Option<&mut ContractInfo> {
        self.notes.contracts.push(canonical(address));
        self.facts.contracts.get_mut(&canonical(address))
    }

    /// Compares a contract's new admin with its old one, if that is known.
    fn admin(&mut self, address: &str, new: &str) -> String {
        let old = self.info(address).map(|info| mem::replace(&mut info.admin, new.into()));
        let name =
            |admin: &str| if admin.is_empty() { NONE.into() } else { word(self.mars, &canonical(admin)) };
        old.map(|old| format!(", admin: {} → {}", name(&old), name(new))).unwrap_or_default()
    }

    /// Warns of each recipient that would lose what it gets, or may.
    fn check_recipients(&mut self, message: &CosmosMsg) {
        let (network, dao) = (self.mars.network(), self.mars.contract(DAO).unwrap_or_default());
        let (check, sender) = (Check::new(network), self.facts.sender.as_deref().unwrap_or(dao));
        for recipient in recipient::in_proposal(network, sender, message) {
            let risk =
                check.known_risk(&recipient).or_else(|| self.facts.risks.get(&recipient.address).cloned());
            self.notes.warnings.extend(risk.map(|risk| risk.to_string()));
            self.notes.recipients.push(recipient);
        }
    }

    fn shop(&mut self, merchant: u32) -> String {
        self.notes.merchants.push(merchant);
        match self.facts.merchants.get(&merchant) {
            Some(shop) => {
                format!("to the shop {} with the payout address {}", quoted(&shop.name), shop.payout)
            }
            None => "to a shop whose name and payout address are unknown".into(),
        }
    }

    /// Identifies a code. `target` is the contract that is migrated to it.
    fn code(&mut self, id: u64, target: Option<Contract>) -> String {
        self.notes.code_ids.push(id);
        let warnings = &mut self.notes.warnings;
        let Some(checksum) = self.facts.checksums.get(&id) else {
            warnings.push(format!("the checksum of code {id} is unknown, so it could be any code"));
            return format!("code {id}");
        };
        let Some(released) = Released::find(checksum) else {
            warnings.push(format!(
                "code {id} is not part of any release up to {VERSION}; if it claims to be of a later one, check it \
                 with that release's marsd"
            ));
            return format!("code {id} (checksum {checksum})");
        };
        if let Some(target) = target.filter(|target| !released.is(*target)) {
            warnings.push(format!("code {id} is {released}, not the {} contract", target.info().key));
        }
        format!("code {id} (checksum {checksum}) [{released}]")
    }

    /// The contract of the network file or the LP token at this address.
    fn contract(&self, address: &str) -> Option<Contract> {
        match self.mars.name(address) {
            name if name != address => Contract::from_key(&name),
            _ => self
                .mars
                .listed(&AssetUnchecked::cw20(address))
                .is_some_and(is_lp_token)
                .then_some(Contract::Lp),
        }
    }

    /// Warns if a call registers an asset with other decimals than it has.
    fn check_decimals(&mut self, contract: Contract, body: &Value) {
        let denom = || Some(AssetUnchecked::native(body.get("denom")?.as_str()?));
        if let Some(asset) = asset_beside("of:asset", body).or_else(denom)
            && let Some(Ok(decimals)) = body.get("decimals").map(u8::deserialize)
        {
            self.notes
                .warnings
                .extend(Declared { contract: contract.info().key, asset, decimals }.conflict(self.mars));
        }
    }

    /// Decodes a message as the protocol contract at this address would, and records the fields it ignores.
    fn read(&mut self, address: &str, decode: impl FnOnce(Contract) -> Decoded) -> Option<(Contract, Value)> {
        let name = self.mars.name(address);
        let contract = self.contract(address)?;
        let Decoded { message, unknown, irregular, .. } = decode(contract);
        let warnings = &mut self.notes.warnings;
        match &message {
            Err(reason) => {
                warnings.push(format!("the message for {name} cannot be decoded: {}", quoted(reason)))
            }
            Ok(_) => warnings.extend(unknown.iter().map(|field| {
                let value =
                    field.value.as_str().map_or_else(|| raw(field.value.to_string().as_bytes()), quoted);
                let nearest =
                    field.nearest.as_ref().map(|nearest| format!("; the nearest valid name is {nearest}"));
                format!(
                    "{name} ignores the field {} with the value {value}{}",
                    quoted(&field.path),
                    nearest.unwrap_or_default()
                )
            })),
        }
        if let Some(reason) = irregular.filter(|_| message.is_ok()) {
            warnings.push(format!(
                "{name} ignores a part that is irregular JSON: {}",
                quoted(&reason.to_string())
            ));
        }
        if self.facts.migrated.contains(address) {
            warnings.push(format!("{name} gets new code first, which may read this message differently"));
        } else if message.is_ok() {
            self.notes.ignored.extend(unknown);
        } else {
            self.notes.refused.extend(unknown);
            self.notes.malformed = message.clone().err();
        }
        Some((contract, message.ok()?))
    }

    fn call(&mut self, address: &str, message: &[u8], decode: fn(Contract, &[u8]) -> Decoded) -> String {
        let Some((contract, mut call)) = self.read(address, |contract| decode(contract, message)) else {
            return undecoded(message);
        };
        if let Some(params) = call.pointer("/update_params/params") {
            return format!("update_params: {}", self.settings(address, params, true));
        }
        if let (Some(Value::String(target)), Some(params)) =
            (call.pointer("/patch_params/contract"), call.pointer("/patch_params/params"))
        {
            let settings = match self.read(target, |contract| decode::patch(contract, params)) {
                Some((_, params)) => self.settings(target, &params, false),
                None => undecoded(params.to_string().as_bytes()),
            };
            return format!("patch_params of {}: {settings}", word(self.mars, target));
        }
        if contract == Contract::Hyperlane
            && let Some(Ok(terms)) = call.get("set_route").map(RouteTerms::deserialize)
        {
            return self.route(terms);
        }
        let body = call.as_object().and_then(|call| call.values().next()).unwrap_or(&Value::Null);

        self.check_decimals(contract, body);
        let shop = body
            .pointer("/invoice/merchant")
            .and_then(|id| id.as_u64()?.try_into().ok())
            .map(|merchant| self.shop(merchant));
        let nested = self.take_nested(contract, address, &mut call);
        if contract == Contract::Delegator {
            self.notes.delegators.push(address.into());
        }
        let base = match contract {
            Contract::Lp => Some(AssetUnchecked::cw20(address)),
            _ => self.facts.staked.get(address).cloned().flatten(),
        };
        let key = contract.info().key;
        let replaced = Replaced::find(key, address, &mut call, &mut self.facts.responses);
        let fields =
            changes::in_call(&call, &replaced, |call| leaves_in(self.mars, key, base.as_ref(), call));
        self.notes.queries.extend(replaced.missing);
        self.note_parameters(key, &fields);
        // The bridge's hook message is the only one without a name.
        let verb = call.as_object().filter(|call| call.len() == 1).and_then(|call| call.keys().next());
        let fields = iter::once(changes::listed(&fields, verb.map_or("", String::as_str)));
        let fields = fields.chain(shop).chain(nested).collect::<Vec<_>>().join(", ");
        match verb {
            Some(verb) if fields == "{}" => verb.clone(),
            Some(verb) => format!("{verb}: {fields}"),
            None => fields,
        }
    }

    /// Adds the parameters among a call's fields to the legend, each once.
    fn note_parameters(&mut self, contract: &str, fields: &[Change]) {
        for Change { path, .. } in fields
            .iter()
            .filter(|field| !field.is_unchanged() && field.new != NONE && !omitted::is_meaning(&field.new))
        {
            let Some(parameter) = Parameter::find(contract, path) else { continue };
            let field = path.split_once('.').map_or(path.as_str(), |(_, field)| field);
            let explanation = parameter.explain(&without_indexes(field), None);
            if !self.notes.parameters.contains(&explanation) {
                self.notes.parameters.push(explanation);
            }
        }
    }

    /// Takes the field with further messages out of a call, and describes it.
    fn take_nested(&mut self, contract: Contract, address: &str, call: &mut Value) -> Option<String> {
        let (verb, Value::Object(fields)) = call.as_object_mut()?.iter_mut().next()? else { return None };
        if let Some(messages) = fields.get("messages") {
            let messages: Vec<CosmosMsg> = serde_json::from_value(messages.clone()).ok()?;
            fields.remove("messages");
            // They are only proposed, so they change nothing for the messages after this one.
            let before = self.facts.clone();
            let texts: Vec<String> =
                messages.iter().map(|message| format!("({})", self.message(message))).collect();
            *self.facts = before;
            return Some(format!("messages [{}]", texts.join(", ")));
        }
        let msg = Binary::from_base64(fields.get("msg")?.as_str()?).ok()?;
        fields.remove("msg");
        let text = match (verb.as_str(), fields.get("contract").and_then(Value::as_str)) {
            ("receive", _) => self.call(address, &msg, decode::hook),
            ("call_dao", Some(target)) => self.call(target, &msg, decode::execute),
            (_, Some(target)) if contract.is_token() => self.call(target, &msg, decode::hook),
            _ => undecoded(&msg),
        };
        Some(format!("msg ({text})"))
    }

    /// Lists a contract's parameters.
    fn settings(&mut self, address: &str, params: &Value, replaces_all: bool) -> String {
        if params.as_object().is_some_and(serde_json::Map::is_empty) {
            return "no parameters".into();
        }
        let contract = self.mars.name(address);
        let read = if replaces_all { all_params } else { leaves };
        let values = read(self.mars, &contract, params);
        let query = (address.to_string(), json!({"config": {}}).to_string());
        let mut before = BTreeMap::new();
        match self.facts.responses.get_mut(&query).map(|config| config.as_mut()?.get_mut("params")) {
            Some(Some(in_force)) => {
                before.extend(all_params(self.mars, &contract, in_force));
                if replaces_all { *in_force = params.clone() } else { merge(in_force, params) }
            }
            Some(None) => {
                before.extend(values.iter().map(|(name, _)| (name.clone(), changes::UNKNOWN.into())))
            }
            None => self.notes.queries.push(query),
        }
        let text = self.changes(&contract, "params", &before, &values);
        self.notes.settings.push(Settings { contract: address.into(), values });
        text
    }

    /// Lists the terms of a Hyperlane route.
    fn route(&mut self, terms: RouteTerms) -> String {
        let mut before = BTreeMap::new();
        if let Some(in_force) = &mut self.facts.routes {
            let old = in_force.insert(terms.domain, terms.clone());
            self.notes.warnings.extend(routes::warnings(old.as_ref(), &terms));
            before.extend(old.iter().flat_map(|old| routes::values(self.mars, old)));
        }

        let changes = self.changes(HYPERLANE, "set_route", &before, &routes::values(self.mars, &terms));
        let text = format!("set_route to {}: {changes}", word(self.mars, &terms.name));
        self.notes.routes.push(terms);
        text
    }

    /// Lists the values below `path`. If those in force are known, the changes come first, as `name: old → new`.
    fn changes(
        &mut self,
        contract: &str,
        path: &str,
        in_force: &BTreeMap<String, String>,
        values: &[(String, String)],
    ) -> String {
        let compare = |(name, new): &(String, String)| Change {
            path: name.clone(),
            old: in_force.get(name).cloned(),
            new: new.clone(),
        };
        let fields: Vec<Change> = values.iter().map(compare).collect();
        for field in fields.iter().filter(|field| !field.is_unchanged()) {
            let parameter = Parameter::find(contract, &format!("{path}.{}", field.path));
            self.notes.parameters.extend(parameter.map(|it| it.explain(&field.path, Some(&field.values()))));
        }
        changes::listed(&fields, "")
    }
}

fn undecoded(message: &[u8]) -> String {
    format!("[not decoded] {}", raw(message))
}

/// The chain accepts an address in upper case too.
fn canonical(address: &str) -> String {
    if address.contains(char::is_lowercase) { address.into() } else { address.to_ascii_lowercase() }
}
