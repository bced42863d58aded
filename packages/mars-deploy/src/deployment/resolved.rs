//! Compares a contract in the deployment file with the one on the chain.

use std::collections::BTreeMap;

use mars_client::chain::Chain;
use mars_client::protocol::older;
use mars_client::{Kind, Result};
use mars_types::Contract;
use serde_json::{Value, json};

use super::changes::{Authority, Changes, Owners};
use super::existing::Existing;
use super::file::ContractSpec;
use super::plan::Call;
use super::{coins, difference};

/// A contract of the file, with names replaced by addresses.
pub(super) struct ResolvedContract<'a> {
    pub spec: &'a ContractSpec,
    /// Checksum of the code in the artifacts folder.
    pub checksum: &'a str,
    pub admin: Option<&'a str>,
    pub msg: &'a Value,
}

/// Checksums of codes.
pub(super) struct Codes<'a> {
    /// By their names in the file.
    pub named: &'a BTreeMap<String, String>,
    /// By code id.
    pub checksums: &'a BTreeMap<u64, String>,
}

impl ResolvedContract<'_> {
    /// Adds all differences to `changes`. Returns whether the code in the file has to be stored for one of
    /// them.
    pub async fn compare(
        &self,
        chain: &Chain,
        existing: &Existing,
        codes: &Codes<'_>,
        owners: &Owners<'_>,
        changes: &mut Changes,
    ) -> Result<bool> {
        let (name, info) = (&self.spec.name, &existing.info);
        let admin = owners.identify(&info.admin);
        let code_differs =
            codes.checksums.get(&info.code_id).is_none_or(|checksum| checksum != self.checksum);
        if code_differs {
            let detail = format!("its code {} differs from {}", info.code_id, self.spec.wasm.display());
            changes.decide(&admin, "change", name, detail, Some(Call::Migrate(self.checksum.into())));
        }
        if info.admin != self.admin.unwrap_or_default() {
            let shown = |admin: &str| if admin.is_empty() { "nobody".to_string() } else { admin.to_string() };
            let expected = self.admin.unwrap_or_default();
            let detail = format!("its admin is {}, the file says {}", shown(&info.admin), shown(expected));
            let call = self.admin.map(|admin| Call::SetAdmin(admin.into()));
            changes.decide(&admin, "change", name, detail, call);
        }
        if info.label != self.spec.label {
            let detail = format!("its label is {:?}, the file says {:?}", info.label, self.spec.label);
            changes.decide(&Authority::Nobody, "change", name, detail, None);
        }
        let config = match chain.smart::<Value>(&existing.address, &json!({"config": {}})).await {
            Ok(config) => Some(with_code_names(config, codes)),
            Err(error) if error.kind() == Kind::Rejected => None,
            Err(error) => return Err(error),
        };
        let mut init = with_code_names(chain.instantiation(&existing.address).await?, codes);
        // The coin has been compared already. A migration may have named it.
        if let (Some(denom), Some(init)) = (self.spec.coin(), init.as_object_mut()) {
            init.insert(coins::FIELD.into(), denom.into());
        }
        // A sale that was created without a treasury cannot get one.
        if let (Some(Contract::Sale), Some(treasury)) = (self.spec.kind(), self.msg.get("treasury")) {
            older::add_treasury_to_sale(&mut init, treasury.clone());
        }
        for found in difference::of_message(self.msg, &init, config.as_ref()) {
            changes.decide(
                &owners.owner_of(name),
                "change",
                name,
                found.detail,
                found.call.map(Call::Execute),
            );
        }
        Ok(code_differs && matches!(admin, Authority::Deployer | Authority::Dao))
    }
}

/// Replaces code ids by the names used in the file, like `${code lp}`, if the checksum is that of the named
/// code.
fn with_code_names(mut message: Value, codes: &Codes<'_>) -> Value {
    let fields = message.as_object_mut().into_iter().flat_map(serde_json::Map::iter_mut);
    for (_, value) in fields.filter(|(name, _)| name.ends_with("code_id") || name.ends_with("_code")) {
        let checksum = value.as_u64().and_then(|id| codes.checksums.get(&id));
        let named = codes.named.iter().find(|(_, named)| Some(*named) == checksum);
        if let Some((name, _)) = named {
            *value = format!("${{code {name}}}").into();
        }
    }
    message
}
