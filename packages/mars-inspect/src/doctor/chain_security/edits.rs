//! What the messages of a chain proposal would do to the settings that the checks read.

use mars_client::Any;
use mars_codec::proto::cosmos::bank::v1beta1::{MsgSetSendEnabled, SendEnabled};
use prost::Message;

pub const WASM: &str = "cosmwasm.wasm.v1";

/// The effect of one message.
pub enum Edit {
    /// A module, and all its parameters, still encoded. Of consensus, only those of the block.
    Params(String, Vec<u8>),
    Uploaders(Members<String>),
    DisabledMessages(Members<String>),
    Pins(Members<u64>),
    Sending(MsgSetSendEnabled),
}

/// A change to a set.
pub enum Members<T> {
    Add(Vec<T>),
    Remove(Vec<T>),
}

/// Of a `MsgUpdateParams`, the field after its signer.
#[derive(Message)]
struct Params {
    #[prost(bytes = "vec", tag = "2")]
    params: Vec<u8>,
}

/// The list in a message that has only that and its signer. `MsgResetCircuitBreaker` skips a tag.
#[derive(Message)]
struct Texts {
    #[prost(string, repeated, tag = "2")]
    second: Vec<String>,
    #[prost(string, repeated, tag = "3")]
    third: Vec<String>,
}

#[derive(Message)]
struct Codes {
    #[prost(uint64, repeated, tag = "2")]
    ids: Vec<u64>,
}

impl Edit {
    pub fn of(message: &Any) -> Option<Self> {
        use Members::{Add, Remove};
        let (module, name) = message.type_url.strip_prefix('/')?.rsplit_once('.')?;
        let bytes = message.value.as_slice();
        let (texts, codes) = (|| Texts::decode(bytes).ok(), || Codes::decode(bytes).ok());
        Some(match (module, name) {
            (_, "MsgUpdateParams") => Self::Params(module.into(), Params::decode(bytes).ok()?.params),
            (WASM, "MsgAddCodeUploadParamsAddresses") => Self::Uploaders(Add(texts()?.second)),
            (WASM, "MsgRemoveCodeUploadParamsAddresses") => Self::Uploaders(Remove(texts()?.second)),
            (WASM, "MsgPinCodes") => Self::Pins(Add(codes()?.ids)),
            (WASM, "MsgUnpinCodes") => Self::Pins(Remove(codes()?.ids)),
            ("cosmos.circuit.v1", "MsgTripCircuitBreaker") => Self::DisabledMessages(Add(texts()?.second)),
            ("cosmos.circuit.v1", "MsgResetCircuitBreaker") => Self::DisabledMessages(Remove(texts()?.third)),
            ("cosmos.bank.v1beta1", "MsgSetSendEnabled") => {
                Self::Sending(MsgSetSendEnabled::decode(bytes).ok()?)
            }
            _ => return None,
        })
    }

    /// Replaces the parameters of `module`, if this sets them.
    pub fn apply_to_params<T: Message + Default>(&self, module: &str, params: &mut T) {
        if let Self::Params(edited, bytes) = self
            && edited == module
        {
            *params = T::decode(bytes.as_slice()).unwrap_or_default();
        }
    }

    pub fn apply_to_sending(&self, entries: &mut Vec<SendEnabled>) {
        let Self::Sending(MsgSetSendEnabled { send_enabled, use_default_for, .. }) = self else { return };
        entries.retain(|old| send_enabled.iter().all(|new| new.denom != old.denom));
        entries.extend_from_slice(send_enabled);
        entries.retain(|entry| !use_default_for.contains(&entry.denom));
    }
}

impl<T: Clone + PartialEq> Members<T> {
    pub fn apply_to(&self, set: &mut Vec<T>) {
        let (Self::Add(members) | Self::Remove(members)) = self;
        set.retain(|member| !members.contains(member));
        if let Self::Add(members) = self {
            set.extend_from_slice(members);
        }
    }
}

#[cfg(test)]
mod tests {
    use mars_codec::proto::cosmos::staking::v1beta1::Params;
    use mars_format::tx_file::proposal::parse;
    use serde_json::{Value, json};

    use super::*;

    fn edit(kind: &str, mut message: Value) -> Edit {
        message["@type"] = kind.into();
        message["authority"] = "gov".into();
        Edit::of(&parse(&json!({"messages": [message]}).to_string(), "gov").unwrap().messages[0]).unwrap()
    }

    #[test]
    fn parameters_replace_all_those_of_their_own_module() {
        let edit =
            edit("/cosmos.staking.v1beta1.MsgUpdateParams", json!({"params": {"historical_entries": 5}}));
        let mut params = Params { max_entries: 7, ..Params::default() };
        edit.apply_to_params("cosmos.gov.v1", &mut params);
        assert_eq!((params.historical_entries, params.max_entries), (0, 7));
        edit.apply_to_params("cosmos.staking.v1beta1", &mut params);
        assert_eq!((params.historical_entries, params.max_entries), (5, 0));
    }

    #[test]
    fn sets_gain_and_lose_members() {
        for (kind, field, after) in [
            ("/cosmwasm.wasm.v1.MsgAddCodeUploadParamsAddresses", "addresses", "a b c"),
            ("/cosmwasm.wasm.v1.MsgRemoveCodeUploadParamsAddresses", "addresses", "a"),
            ("/cosmos.circuit.v1.MsgTripCircuitBreaker", "msg_type_urls", "a b c"),
            ("/cosmos.circuit.v1.MsgResetCircuitBreaker", "msg_type_urls", "a"),
        ] {
            let mut set = vec!["a".to_string(), "b".into()];
            match (edit(kind, json!({field: ["b", "c"]})), field) {
                (Edit::Uploaders(members), "addresses")
                | (Edit::DisabledMessages(members), "msg_type_urls") => members.apply_to(&mut set),
                _ => panic!("{kind} edits another set"),
            }
            assert_eq!(set.join(" "), after, "{kind}");
        }
        let pins = |kind| edit(kind, json!({"code_ids": ["3"]}));
        assert!(matches!(pins("/cosmwasm.wasm.v1.MsgPinCodes"), Edit::Pins(Members::Add(ids)) if ids == [3]));
        assert!(
            matches!(pins("/cosmwasm.wasm.v1.MsgUnpinCodes"), Edit::Pins(Members::Remove(ids)) if ids == [3])
        );
    }

    #[test]
    fn a_coin_can_be_listed_frozen_or_removed() {
        let entry = |denom: &str, enabled| SendEnabled { denom: denom.into(), enabled };
        let mut entries = ["kept", "frozen", "removed"].map(|denom| entry(denom, true)).to_vec();
        let set = json!([{"denom": "frozen"}, {"denom": "new", "enabled": true}]);
        edit(
            "/cosmos.bank.v1beta1.MsgSetSendEnabled",
            json!({"send_enabled": set, "use_default_for": ["removed"]}),
        )
        .apply_to_sending(&mut entries);
        assert_eq!(entries, [entry("kept", true), entry("frozen", false), entry("new", true)]);
    }
}
