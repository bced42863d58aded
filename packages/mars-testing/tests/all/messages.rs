//! Generates docs/reference/messages.md: every message, query and event, with its documentation and its
//! actual behaviour.
//!
//! `scripts/generate messages` updates the page; otherwise it is only compared.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::{env, fs};

use cosmwasm_schema::schemars::schema::Schema;
use cosmwasm_schema::schemars::{JsonSchema, schema_for};
use mars_testing::{Contract, Entry, Manual, Role, Stop, Switch};
use mars_types::events::EVENTS;
use mars_types::{
    RefusalCode, airdrop, bridge, collector, delegator, fixed_income, gateway, genesis, governance,
    incentives, membership, oracle, outbox, payments, sale, staking, swap, token, treasury, vesting,
};

use super::audit::root;

const HEAD: &str = "\
# Messages and events

This page lists every contract's messages, queries and events. A name such as `receive: redeem`
means the `redeem` message inside a cw20 `Send`. The owner is the MarsDAO, and a guardian's powers
expire at its sunset.

`scripts/generate messages` generates the page. Descriptions come from the contracts' types. A test
(`packages/mars-testing/tests/all/messages.rs`) finds the senders, pauses and events by sending each
message as every role, under every pause and in every phase of the protocol.
";

/// Names and descriptions of a message's variants.
type Descriptions = BTreeMap<String, String>;

struct Chapter {
    contracts: &'static [Contract],
    about: &'static str,
    messages: Descriptions,
    hooks: Descriptions,
    queries: Descriptions,
}

fn chapters() -> Vec<Chapter> {
    use Contract::{
        Airdrop, Bridge, Collector, Delegator, FixedIncome, Gateway, Genesis, Governance, Incentives, Lp,
        Membership, Oracle, Outbox, Payments, Sale, Staking, Swap, Treasury, Usdm, Vesting, Xms,
    };
    let chapter =
        |contracts, about, messages, hooks, queries| Chapter { contracts, about, messages, hooks, queries };
    vec![
        chapter(
            &[Treasury],
            "Mints and redeems USDM, and holds its backing.",
            descriptions::<treasury::ExecuteMsg>(),
            descriptions::<treasury::Cw20HookMsg>(),
            descriptions::<treasury::QueryMsg>(),
        ),
        chapter(
            &[Swap],
            "Constant-product pools of two assets, and stable pools of two to four.",
            descriptions::<swap::ExecuteMsg>(),
            descriptions::<swap::Cw20HookMsg>(),
            descriptions::<swap::QueryMsg>(),
        ),
        chapter(
            &[Staking],
            "XMS staking, rewards and voting power.",
            descriptions::<staking::ExecuteMsg>(),
            descriptions::<staking::Cw20HookMsg>(),
            descriptions::<staking::QueryMsg>(),
        ),
        chapter(
            &[Collector],
            "Turns the protocol's fees into XMS for stakers.",
            descriptions::<collector::ExecuteMsg>(),
            Descriptions::new(),
            descriptions::<collector::QueryMsg>(),
        ),
        chapter(
            &[Governance],
            "The MarsDAO.",
            descriptions::<governance::ExecuteMsg>(),
            Descriptions::new(),
            descriptions::<governance::QueryMsg>(),
        ),
        chapter(
            &[Oracle],
            "Asset prices in US dollars.",
            descriptions::<oracle::ExecuteMsg>(),
            Descriptions::new(),
            descriptions::<oracle::QueryMsg>(),
        ),
        chapter(
            &[Vesting],
            "Releases XMS to beneficiaries over time. Unclaimed XMS carries voting power.",
            descriptions::<vesting::ExecuteMsg>(),
            descriptions::<vesting::Cw20HookMsg>(),
            descriptions::<vesting::QueryMsg>(),
        ),
        chapter(
            &[Genesis],
            "Converts stablecoin deposits to USDM at launch, on the same terms for every depositor.",
            descriptions::<genesis::ExecuteMsg>(),
            descriptions::<genesis::Cw20HookMsg>(),
            descriptions::<genesis::QueryMsg>(),
        ),
        chapter(
            &[Sale],
            "Sells XMS at a fixed price.",
            descriptions::<sale::ExecuteMsg>(),
            descriptions::<sale::Cw20HookMsg>(),
            descriptions::<sale::QueryMsg>(),
        ),
        chapter(
            &[Airdrop],
            "Merkle airdrops of XMS.",
            descriptions::<airdrop::ExecuteMsg>(),
            descriptions::<airdrop::Cw20HookMsg>(),
            descriptions::<airdrop::QueryMsg>(),
        ),
        chapter(
            &[Incentives],
            "Liquidity mining and trading rewards, paid in vesting XMS.",
            descriptions::<incentives::ExecuteMsg>(),
            descriptions::<incentives::Cw20HookMsg>(),
            descriptions::<incentives::QueryMsg>(),
        ),
        chapter(
            &[FixedIncome],
            "Fixed-rate, fixed-maturity lending and borrowing of USDM.",
            descriptions::<fixed_income::ExecuteMsg>(),
            descriptions::<fixed_income::Cw20HookMsg>(),
            descriptions::<fixed_income::QueryMsg>(),
        ),
        chapter(
            &[Membership],
            "NFTs (cw721) that boost rewards while equipped.",
            descriptions::<membership::ExecuteMsg>(),
            descriptions::<membership::Cw20HookMsg>(),
            descriptions::<membership::QueryMsg>(),
        ),
        chapter(
            &[Payments],
            "Invoices in USDM, paid with any asset.",
            descriptions::<payments::ExecuteMsg>(),
            descriptions::<payments::Cw20HookMsg>(),
            descriptions::<payments::QueryMsg>(),
        ),
        chapter(
            &[Bridge],
            "Transfers USDM and XMS to and from other chains over IBC.",
            descriptions::<bridge::ExecuteMsg>(),
            // The bridge's cw20 hook is not an enum.
            [("transfer".into(), "Sends USDM or XMS to an account on another chain.".into())].into(),
            descriptions::<bridge::QueryMsg>(),
        ),
        chapter(
            &[Gateway],
            "Mints, sells or exits USDM, or pays an invoice, for an inbound transfer or a caller on this chain.",
            descriptions::<gateway::ExecuteMsg>(),
            Descriptions::new(),
            descriptions::<gateway::QueryMsg>(),
        ),
        chapter(
            &[Outbox],
            "Forwards one account's gateway output to other chains, and holds its refunds.",
            descriptions::<outbox::ExecuteMsg>(),
            Descriptions::new(),
            descriptions::<outbox::QueryMsg>(),
        ),
        chapter(
            &[Delegator],
            "Stakes and votes with validators or in another DAO. The senders shown apply to the bond.",
            descriptions::<delegator::ExecuteMsg>(),
            Descriptions::new(),
            descriptions::<delegator::QueryMsg>(),
        ),
        chapter(
            &[Usdm, Xms, Lp],
            "The tokens. They support the cw20 messages and attributes, plus five messages for bank coins.",
            descriptions::<token::ExecuteMsg>(),
            Descriptions::new(),
            descriptions::<token::QueryMsg>(),
        ),
    ]
}

/// From the doc comments, through the JSON schema.
fn descriptions<M: JsonSchema>() -> Descriptions {
    let variants = schema_for!(M).schema.subschemas.and_then(|schemas| schemas.one_of).unwrap();
    variants.into_iter().flat_map(description).collect()
}

fn description(variant: Schema) -> Vec<(String, String)> {
    let variant = variant.into_object();
    let text = variant.metadata.and_then(|metadata| metadata.description).unwrap_or_default();
    // The first paragraph, without rustdoc links, which do not work outside of rustdoc.
    let text = text.split("\n\n").next().unwrap_or_default().replace('\n', " ");
    let text = text.replace("[`", "`").replace("`]", "`").replace("crate::", "");
    let words = variant.enum_values.into_iter().flatten().map(|word| word.as_str().unwrap().to_string());
    let keys = variant.object.into_iter().flat_map(|object| object.required);
    words.chain(keys).map(|name| (name, text.clone())).collect()
}

impl Chapter {
    /// The description of a message or of the variant inside it.
    fn description(&self, entry: &Entry) -> String {
        let (message, inside) = entry.message.split_once(": ").unwrap_or((&entry.message, ""));
        match message {
            "receive" => self.hooks[inside.split(": ").next().unwrap()].clone(),
            "update_ownership" => descriptions::<cw_ownable::Action>()[inside].clone(),
            _ => self.messages[message].clone(),
        }
    }

    fn write(&self, page: &mut String, entries: &[Entry]) {
        let names: Vec<&str> = self.contracts.iter().map(|contract| contract.title()).collect();
        writeln!(page, "\n## {}\n\n{}\n", names.join(", "), self.about).unwrap();
        let own = |contract: Contract| entries.iter().filter(move |entry| entry.contract == contract);
        match self.contracts {
            [contract] => {
                page.push_str(
                    "| message | sent by | paused by | events | description |\n|---|---|---|---|---|\n",
                );
                for entry in own(*contract) {
                    let stops = entry.pauses.iter().map(|(switch, stop)| {
                        let of = if switch.contract == *contract { "" } else { switch.contract.title() };
                        format!("{of} `{}`{}", switch.name, how(*stop)).trim_start().to_string()
                    });
                    let stops = stops.collect::<Vec<_>>().join(", ");
                    let events = entry.events.iter().map(|event| format!("`{event}`"));
                    let events = events.collect::<Vec<_>>().join(", ");
                    let (message, who, description) =
                        (&entry.message, senders(entry), self.description(entry));
                    writeln!(page, "| `{message}` | {who} | {stops} | {events} | {description} |").unwrap();
                }
            }
            contracts => {
                writeln!(page, "| message | {} | description |\n|---|---|---|---|---|", names.join(" | "))
                    .unwrap();
                for (at, entry) in own(contracts[0]).enumerate() {
                    let who = contracts.iter().map(|contract| senders(own(*contract).nth(at).unwrap()));
                    let who = who.collect::<Vec<_>>().join(" | ");
                    writeln!(page, "| `{}` | {who} | {} |", entry.message, self.description(entry)).unwrap();
                }
            }
        }
        page.push_str("\n| query | response |\n|---|---|\n");
        for (query, description) in &self.queries {
            assert!(!description.is_empty(), "{names:?}: the query {query} has no description");
            writeln!(page, "| `{query}` | {description} |").unwrap();
        }
    }

    /// Asserts that every message was tried and has a description.
    fn assert_complete(&self, entries: &[Entry]) {
        let known = self.messages.keys().map(String::as_str);
        let hooks: BTreeSet<&str> = self.hooks.keys().map(String::as_str).collect();
        for contract in self.contracts {
            let own = || entries.iter().filter(|entry| entry.contract == *contract);
            let tried: BTreeSet<&str> =
                own().map(|entry| entry.message.split(": ").next().unwrap()).collect();
            assert_eq!(tried, known.clone().collect(), "{}", contract.title());
            let tried: BTreeSet<&str> = own()
                .filter_map(|entry| entry.message.strip_prefix("receive: ")?.split(": ").next())
                .collect();
            assert_eq!(tried, hooks, "{}", contract.title());
            for entry in own() {
                assert!(
                    !self.description(entry).is_empty(),
                    "{}: {} has no description",
                    contract.title(),
                    entry.message
                );
            }
        }
    }
}

fn senders(entry: &Entry) -> String {
    match entry.senders.is_empty() {
        true => "nobody".into(),
        false => entry.senders.iter().map(|role| role.name()).collect::<Vec<_>>().join(", "),
    }
}

/// The code of the refusal unless it is `paused`, and whether it is rejected only from the next
/// epoch on.
fn how(stop: Stop) -> String {
    match (stop.code, stop.later) {
        (RefusalCode::Paused, _) => String::new(),
        (code, false) => format!(" (`{code}`)"),
        (code, true) => format!(" (`{code}` from the next epoch)"),
    }
}

fn write_roles(page: &mut String, entries: &[Entry]) {
    page.push_str("\n## Who may do what\n\n| role | messages |\n|---|---|\n");
    for role in Role::ALL {
        let mut by_contract: BTreeMap<Contract, Vec<String>> = BTreeMap::new();
        for entry in entries.iter().filter(|entry| entry.senders.contains(&role)) {
            by_contract.entry(entry.contract).or_default().push(format!("`{}`", entry.message));
        }
        // Contracts with the same permissions are listed together.
        let mut groups: Vec<(Vec<&str>, Vec<String>)> = vec![];
        for (contract, all) in by_contract {
            match groups.iter_mut().find(|(_, others)| *others == all) {
                Some((contracts, _)) => contracts.push(contract.title()),
                None => groups.push((vec![contract.title()], all)),
            }
        }
        let all =
            groups.iter().map(|(contracts, all)| format!("{}: {}", contracts.join(", "), all.join(", ")));
        writeln!(page, "| {} | {} |", role.name(), all.collect::<Vec<_>>().join("<br>")).unwrap();
    }
}

fn write_pauses(page: &mut String, entries: &[Entry]) {
    page.push_str(
        "\n## What each pause stops\n\nError codes other than `paused` are shown in parentheses: messages that need a price \
         or a pool fail while it is paused. Messages that are not listed cannot be paused.\n\n| contract | switch | stops \
         |\n|---|---|---|\n",
    );
    let mut stopped: BTreeMap<Switch, Vec<String>> = BTreeMap::new();
    for entry in entries {
        for (switch, stop) in &entry.pauses {
            let text = format!("{} `{}`{}", entry.contract.title(), entry.message, how(*stop));
            stopped.entry(*switch).or_default().push(text);
        }
    }
    for (switch, all) in stopped {
        writeln!(page, "| {} | `{}` | {} |", switch.contract.title(), switch.name, all.join(", ")).unwrap();
    }
}

fn write_events(page: &mut String, manual: &Manual) {
    page.push_str(
        "\n## Events\n\nOn the chain, names have the prefix `wasm-`, and `_contract_address` is the first attribute. \
         Lists are separated by commas.\n\n| event | contracts | description | attributes |\n|---|---|---|---|\n",
    );
    for event in EVENTS {
        let of: Vec<&str> = manual.emitters[event.name].iter().map(|contract| contract.title()).collect();
        let attributes = event.attributes.iter().map(|(name, about)| {
            assert!(!about.is_empty(), "{} {name} has no description", event.name);
            format!("`{name}`: {}", about.trim_end_matches('.'))
        });
        let attributes = attributes.collect::<Vec<_>>().join("<br>");
        writeln!(page, "| `{}` | {} | {} | {attributes} |", event.name, of.join(", "), event.meaning)
            .unwrap();
    }
}

#[test]
fn the_reference_page_matches_the_contracts() {
    let manual = Manual::generate();
    let mut page = HEAD.to_string();
    write_roles(&mut page, &manual.entries);
    write_pauses(&mut page, &manual.entries);
    for chapter in chapters() {
        chapter.assert_complete(&manual.entries);
        chapter.write(&mut page, &manual.entries);
    }
    let emitted: BTreeSet<&str> = manual.emitters.keys().map(String::as_str).collect();
    assert_eq!(emitted, EVENTS.iter().map(|event| event.name).collect());
    write_events(&mut page, &manual);

    let path = root().join("docs/reference/messages.md");
    if env::var_os("UPDATE_SNAPSHOTS").is_some() {
        fs::write(path, page).unwrap();
        return;
    }
    let committed = fs::read_to_string(path).unwrap_or_default();
    let stale = committed.lines().zip(page.lines()).find(|(there, here)| there != here);
    assert!(
        committed == page,
        "docs/reference/messages.md is out of date; run scripts/generate messages and review the changes. First difference: {stale:?}"
    );
}
