//! The effect of a proposal's messages on a campaign.

use cosmwasm_std::{CosmosMsg, HexBinary, WasmMsg, from_json};
use cw20::Cw20ExecuteMsg;
use mars_client::protocol::airdrop::Summary;
use mars_types::airdrop::{Cw20HookMsg, ExecuteMsg};

#[derive(Debug, Default, PartialEq, Eq)]
pub struct Funding {
    /// The root and the number of accounts, if the messages open the campaign.
    pub opens: Option<(HexBinary, u32)>,
    /// uxms.
    pub sent: u128,
    pub cancels: bool,
}

impl Funding {
    /// Decodes the messages as the contracts will. `xms` is the address of the token.
    pub fn of(messages: &[CosmosMsg], list: &Summary, xms: &str) -> Self {
        let mut funding = Self::default();
        for message in messages {
            let CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, .. }) = message else { continue };
            // The chain also accepts addresses in upper case.
            if contract_addr.eq_ignore_ascii_case(&list.contract) {
                funding.cancels |=
                    matches!(from_json(msg), Ok(ExecuteMsg::Cancel { label }) if label == list.label);
            } else if contract_addr.eq_ignore_ascii_case(xms)
                && let Ok(
                    Cw20ExecuteMsg::Send { contract, amount, msg }
                    | Cw20ExecuteMsg::SendFrom { contract, amount, msg, .. },
                ) = from_json(msg)
                && contract.eq_ignore_ascii_case(&list.contract)
            {
                match from_json(msg) {
                    Ok(Cw20HookMsg::Open { label, root, leaves, .. }) if label == list.label => {
                        funding.opens.get_or_insert((root, leaves));
                    }
                    Ok(Cw20HookMsg::Fund { label }) if label == list.label => {}
                    _ => continue,
                }
                funding.sent = funding.sent.saturating_add(amount.u128());
            }
        }
        funding
    }
}

#[cfg(test)]
mod tests {
    use cosmwasm_std::{to_json_binary, wasm_execute};
    use mars_client::protocol::airdrop::Entry;

    use super::*;

    fn send(token: &str, to: &str, amount: u128, hook: &Cw20HookMsg) -> CosmosMsg {
        let msg = to_json_binary(hook).unwrap();
        let send = Cw20ExecuteMsg::Send { contract: to.into(), amount: amount.into(), msg };
        wasm_execute(token, &send, vec![]).unwrap().into()
    }

    #[test]
    fn only_xms_for_this_campaign_counts() {
        let list = Summary::of("airdrop", "june", &[Entry { account: "a".into(), amount: 1 }]).unwrap();
        let root = HexBinary::from([7; 32]);
        let open = Cw20HookMsg::Open {
            label: "june".into(),
            root: root.clone(),
            leaves: 2,
            start: None,
            end: None,
            schedule: None,
        };
        let fund = |label: &str| Cw20HookMsg::Fund { label: label.into() };
        let cancel = |label: &str| {
            CosmosMsg::from(
                wasm_execute("AIRDROP", &ExecuteMsg::Cancel { label: label.into() }, vec![]).unwrap(),
            )
        };
        let messages = [
            send("xms", "airdrop", 1, &open),
            send("xms", "airdrop", 2, &fund("june")),
            send("xms", "airdrop", 4, &fund("july")),
            send("usdm", "airdrop", 8, &fund("june")),
            send("xms", "stranger", 16, &fund("june")),
            cancel("july"),
        ];
        assert_eq!(
            Funding::of(&messages, &list, "xms"),
            Funding { opens: Some((root, 2)), sent: 3, cancels: false }
        );
        assert!(Funding::of(&[cancel("june")], &list, "xms").cancels);
    }
}
