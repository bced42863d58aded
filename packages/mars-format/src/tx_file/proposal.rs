//! The JSON file that `marschaind tx gov submit-proposal` reads.

use std::path::Path;

use mars_client::chain::governance::Proposal;
use mars_client::io::text;
use mars_client::{Any, Error};
use mars_codec::address;
use mars_codec::interface::{Interface, set_option};
use serde_json::value::RawValue;

use super::{ANY, Fields, from_json, message_json, reason};

pub fn load(path: &Path, prefix: &str) -> Result<Proposal, Error> {
    parse(&text::read("proposal file", path)?, &address::encode(prefix, &address::module("gov")))
        .map_err(|reason| Error::config(format!("proposal file {}: {reason}", path.display())))
}

pub fn parse(text: &str, governance: &str) -> Result<Proposal, String> {
    let mut fields = Fields::new();
    for (name, value) in serde_json::from_str::<Fields>(text).map_err(reason)? {
        // Go ignores the case of these names, and takes a long s for an s.
        let name = name.replace('ſ', "s").to_ascii_lowercase();
        if fields.insert(name.clone(), value).is_some() {
            return Err(format!("the field {name:?} is given twice"));
        }
    }
    let listed = fields.get("messages").ok_or("it has no list of messages")?;
    let listed: Vec<&RawValue> = serde_json::from_str(listed.get()).map_err(reason)?;
    let messages = (1u64..).zip(listed).map(|(number, json)| {
        message(json.get(), governance).map_err(|reason| format!("message {number}: {reason}"))
    });
    let expedited = fields.get("expedited").is_some_and(|value| value.get() == "true");
    Ok(Proposal::draft(messages.collect::<Result<_, _>>()?, expedited))
}

fn message(json: &str, governance: &str) -> Result<Any, String> {
    let message: Any = from_json(ANY, json)?;
    // A node would simulate it as that account, without any probes.
    if let Some((field, address)) = signer(&message.type_url, &message_json(&message)?)
        && !address.eq_ignore_ascii_case(governance)
    {
        return Err(format!("its {field} is {address:?}, but must be the chain's governance, {governance}"));
    }
    Ok(message)
}

/// The field that names a message's signer, and its value. None if the signer is nested, as in a `MsgMultiSend`.
fn signer(type_url: &str, json: &str) -> Option<(String, String)> {
    let interface = Interface::recorded().ok()?;
    let option = interface.option("cosmos.msg.v1.signer");
    let names = set_option(&interface.message(type_url)?.options(), option.as_ref())?;
    let name = names.as_list()?.first()?.as_str()?;
    let fields: Fields = serde_json::from_str(json).ok()?;
    let address = fields.get(name).map_or(Ok(String::new()), |value| serde_json::from_str(value.get()));
    Some((name.into(), address.ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    const FILE: &str = r#"{"expedited": true, "messages": [
    {"@type": "/cosmos.bank.v1beta1.MsgSend", "from_address": "gov", "to_address": "ada"},
    {"@type": "/cosmos.authz.v1beta1.MsgExec", "grantee": "gov", "msgs": [
        {"@type": "/cosmos.auth.v1beta1.MsgUpdateParams", "params": {"sig_verify_cost_ed25519": "5"}}]}]}"#;

    #[test]
    fn fields_may_have_any_name_that_the_node_accepts() {
        let usual = parse(FILE, "gov").unwrap();
        for (name, other) in [
            ("from_address", "fromAddress"),
            ("sig_verify_cost_ed25519", "sigVerifyCostEd25519"),
            ("messages", "Messages"),
            ("expedited", "Expedited"),
        ] {
            assert_eq!(parse(&FILE.replace(name, other), "gov").as_ref(), Ok(&usual), "{other}");
        }
    }

    #[test]
    fn no_field_is_skipped() {
        for (name, other, reason) in [
            ("expedited", "Messages", r#"the field "messages" is given twice"#),
            ("expedited", "meſſages", r#"the field "messages" is given twice"#),
            ("to_address", "toaddress", r#"message 1: unknown field "toaddress""#),
            ("sig_verify_cost_ed25519", "sigVerifyCost", r#"message 2: unknown field "sigVerifyCost""#),
            (
                r#""ada""#,
                r#""ada", "toAddress": "eve""#,
                r#"message 1: the field "to_address" is given twice, also as "toAddress""#,
            ),
            (
                r#""from_address": "gov""#,
                r#""fromAddress": "eve""#,
                r#"message 1: its from_address is "eve", but must be the chain's governance, gov"#,
            ),
        ] {
            assert_eq!(parse(&FILE.replace(name, other), "gov"), Err(reason.into()));
        }
    }
}
