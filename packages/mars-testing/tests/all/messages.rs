//! Generates docs/reference/messages.md: every message, query and event, with its documentation and its
//! actual behaviour.
//!
//! `scripts/generate messages` updates the page; otherwise it is only compared.

mod long;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

use cosmwasm_schema::schemars::schema::Schema;
use cosmwasm_schema::schemars::{JsonSchema, schema_for};
use mars_testing::{Contract, Entry, Manual, Role, Stop, Switch};
use mars_types::events::EVENTS;
use mars_types::{
    RefusalCode, airdrop, bridge, collector, delegator, fixed_income, gateway, genesis, governance,
    hyperlane, incentives, membership, oracle, outbox, payments, sale, staking, swap, token, treasury,
    vesting,
};

const HEAD: &str = "\
# Messages and events

This page lists every contract's messages, queries and events. A name such as `receive: redeem`
means the `redeem` message inside a cw20 `Send`, and `claim: restake` is one way to use `claim`. The
owner is the MarsDAO, and a guardian's powers expire at its sunset.

`scripts/generate messages` generates the page. Descriptions come from the contracts' types. A test
(`packages/mars-testing/tests/all/messages.rs`) finds the senders, pauses and events by sending
sample messages as every role, under every pause and in many states of the protocol.
";

const BEFORE_PAUSES: &str = "
## What each pause stops

A pause of an asset, pool, channel, route or campaign stops only the calls that depend on it. Error codes
other than `paused` are in parentheses. Every sample that a row does not list succeeded under that
pause, but the notes below the table describe further effects.

| contract | switch | stops |
|---|---|---|
";

/// Effects that no sample shows.
const AFTER_PAUSES: &str = "
- A pool provides no price while its swaps, or the price of its quote asset, are paused. If that
  was the last usable pool in the XMS price source, everything in the row `asset XMS` stops too.
- `asset XMS` stops a mint at once if it deposits XMS or closes an epoch.
- `trade` stops `liquidate`, `auction` and `foreclose` only by postponing the day on which a loan is
  late, by up to 14 days. An undercollateralized loan can still be liquidated.
- Pauses affect a delegator only if it stakes the treasury's assets. Its `give_back` still returns
  unstaked funds, but `stake` and `propose_chain` fail while an asset in the treasury has no price.
- A proposal cannot be executed while a pause stops one of its messages. If it moves the treasury's
  assets, it can be neither queued nor executed while the last epoch close lacked a price.
- A pause also stops the cw20 `send` that carries a stopped message.
- An exit is never paused, but pays no XMS for a shortfall while `redeem` or the XMS price is paused.
  Early repayment of a loan costs face value while a pause stops `sell`.
";

/// Messages from mars-access, which the page describes once.
const COMMON: [&str; 5] = ["pause", "confirm_pause", "unpause", "set_guardian", "update_ownership"];

/// Messages that emit no event of the protocol. Any other sample without one has skipped a branch.
const SILENT: [(Contract, &[&str]); 6] = [
    (Contract::Treasury, &["record_non_circulating", "vote_chain", "call_dao"]),
    (Contract::Vesting, &["begin", "offer"]),
    (Contract::Genesis, &["receive: fund", "recover"]),
    (Contract::Sale, &["receive: fund", "collect", "recover"]),
    (
        Contract::Membership,
        &["transfer_nft", "send_nft", "approve", "revoke", "approve_all", "revoke_all", "burn"],
    ),
    (Contract::Delegator, &["propose", "claim"]),
];

const EMERGENCY: &str = include_str!("../../../../docs/operate/emergency.md");

/// What that page tells the guardian: a contract, its switch, and its messages that must stop.
const MUST_STOP: [(Contract, &str, &[&str]); 13] = [
    (Contract::Treasury, "mint", &["mint", "receive: mint"]),
    (Contract::Treasury, "asset", &["mint", "receive: mint"]),
    (Contract::Treasury, "redeem", &["receive: redeem", "receive: redeem: at once"]),
    (Contract::Treasury, "settle", &["settle"]),
    (Contract::Treasury, "allocate", &["allocate", "allocate: XMS position"]),
    (Contract::FixedIncome, "borrow", &["borrow", "receive: borrow", "roll"]),
    (Contract::FixedIncome, "trade", &["borrow", "receive: borrow", "roll", "receive: lend", "sell"]),
    (Contract::Swap, "swap:POOL", &["swap", "receive: swap", "swap_exact_out", "receive: swap_exact_out"]),
    (Contract::Swap, "provide:POOL", &["provide", "receive: provide"]),
    (Contract::Staking, "stake", &["receive: stake"]),
    (Contract::Bridge, "out:CHANNEL", &["receive: transfer"]),
    (Contract::Hyperlane, "out:DOMAIN", &["transfer_remote"]),
    (Contract::Hyperlane, "home:DOMAIN", &["process"]),
];

/// What the same page says that nobody can pause, besides the common messages.
const NEVER_STOPPED: [(Contract, &[&str]); 8] = [
    (Contract::Usdm, &["transfer", "transfer_from"]),
    (Contract::Xms, &["transfer", "transfer_from"]),
    (Contract::Treasury, &["receive: claim_basket", "claim_basket", "cancel"]),
    (Contract::Gateway, &["order: exit"]),
    (Contract::Swap, &["receive: withdraw"]),
    (Contract::Staking, &["unstake", "withdraw", "claim"]),
    (Contract::Governance, &["vote"]),
    (Contract::FixedIncome, &["receive: repay", "withdraw", "claim"]),
];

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
        Airdrop, Bridge, Collector, Delegator, FixedIncome, Gateway, Genesis, Governance, Hyperlane,
        Incentives, Lp, Membership, Oracle, Outbox, Payments, Sale, Staking, Swap, Treasury, Usdm, Vesting,
        Xms,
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
            &[Hyperlane],
            "Locks USDM while tokens stand for it on a chain outside Cosmos.",
            descriptions::<hyperlane::ExecuteMsg>(),
            Descriptions::new(),
            descriptions::<hyperlane::QueryMsg>(),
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

    /// Whether the table of common messages covers this one: it behaves as in `model`, the treasury. Only
    /// `pause` has descriptions that say more than the treasury's.
    fn is_common(&self, entry: &Entry, model: &Self, entries: &[Entry]) -> bool {
        let Some(usual) = common(entries).find(|usual| usual.message == entry.message) else { return false };
        (&entry.senders, &entry.events) == (&usual.senders, &usual.events)
            && (entry.message != "pause" || self.description(entry) == model.description(usual))
    }

    fn write(&self, page: &mut String, entries: &[Entry], model: &Self) {
        let names: Vec<&str> = self.contracts.iter().map(|contract| contract.title()).collect();
        writeln!(page, "\n## {}\n\n{}", names.join(", "), self.about).unwrap();
        let own = |contract: Contract| entries.iter().filter(move |entry| entry.contract == contract);
        match self.contracts {
            [contract] => {
                let (shared, special): (Vec<&Entry>, _) =
                    own(*contract).partition(|entry| self.is_common(entry, model, entries));
                if !shared.is_empty() {
                    page.push_str("See also the [common messages](#common-messages).\n");
                }
                page.push_str(
                    "\n| message | sent by | paused by | events | description |\n|---|---|---|---|---|\n",
                );
                let mut previous = String::new();
                for entry in special {
                    let stops = entry.pauses.iter().map(|(switch, stop)| {
                        let of = if switch.contract == *contract { "" } else { switch.contract.title() };
                        format!("{of} `{}`{}", switch.name, how(*stop)).trim_start().to_string()
                    });
                    let stops = stops.collect::<Vec<_>>().join(", ");
                    let (message, who, events) = (&entry.message, senders(entry), events(entry));
                    let description = self.description(entry);
                    let shown = if description == previous { "As above." } else { &description };
                    writeln!(page, "| `{message}` | {who} | {stops} | {events} | {shown} |").unwrap();
                    previous = description;
                }
            }
            contracts => {
                writeln!(page, "\n| message | {} | description |\n|---|---|---|---|---|", names.join(" | "))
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

fn events(entry: &Entry) -> String {
    entry.events.iter().map(|event| format!("`{event}`")).collect::<Vec<_>>().join(", ")
}

fn has_common_name(entry: &Entry) -> bool {
    COMMON.contains(&entry.message.split(": ").next().unwrap())
}

/// The common messages, as the treasury has them.
fn common(entries: &[Entry]) -> impl Iterator<Item = &Entry> {
    entries.iter().filter(|entry| entry.contract == Contract::Treasury && has_common_name(entry))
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
    page.push_str(BEFORE_PAUSES);
    // Packets are not messages. contracts/bridge/tests/all/forged_vouchers.rs tests this switch.
    let inbound = Switch { contract: Contract::Bridge, name: "home:CHANNEL" };
    let mut stopped: BTreeMap<Switch, Vec<String>> =
        BTreeMap::from([(inbound, vec!["inbound transfers, which the other chain refunds".into()])]);
    for entry in entries {
        for (switch, stop) in &entry.pauses {
            let text = format!("{} `{}`{}", entry.contract.title(), entry.message, how(*stop));
            stopped.entry(*switch).or_default().push(text);
        }
    }
    for (switch, all) in stopped {
        writeln!(page, "| {} | `{}` | {} |", switch.contract.title(), switch.name, all.join(", ")).unwrap();
    }
    page.push_str(AFTER_PAUSES);
}

fn write_common(page: &mut String, entries: &[Entry], chapters: &[Chapter]) {
    page.push_str(
        "\n## Common messages\n\nNo pause stops these messages. If a contract's version differs, its own section \
         lists it.\n\n| message | contracts | sent by | events | description |\n|---|---|---|---|---|\n",
    );
    let model = &chapters[0];
    for usual in common(entries) {
        let having = chapters.iter().flat_map(|chapter| {
            let own = entries.iter().filter(|entry| chapter.contracts.contains(&entry.contract));
            own.filter(|entry| entry.message == usual.message && chapter.is_common(entry, model, entries))
        });
        let contracts = having.map(|entry| entry.contract.title()).collect::<Vec<_>>().join(", ");
        let (message, who, events) = (&usual.message, senders(usual), events(usual));
        writeln!(page, "| `{message}` | {contracts} | {who} | {events} | {} |", model.description(usual))
            .unwrap();
    }
}

/// Compares what the samples did with expectations that do not come from them.
fn assert_as_expected(entries: &[Entry]) {
    let entry = |contract: Contract, message: &str| {
        entries.iter().find(|entry| entry.contract == contract && entry.message == message).unwrap()
    };
    for (contract, name, messages) in MUST_STOP {
        for entry in messages.iter().map(|message| entry(contract, message)) {
            assert!(entry.pauses.contains_key(&Switch { contract, name }), "{name} does not stop {entry:?}");
        }
    }
    for entry in entries {
        let may = |role: Role| entry.senders.contains(&role);
        let knows_stakes = matches!(entry.contract, Contract::Staking | Contract::Governance);
        assert!(knows_stakes || !may(Role::Staker), "a stake does not matter to {entry:?}");
        let knows_claims = entry.contract == Contract::Treasury;
        assert!(knows_claims || !may(Role::ClaimOwner), "a queued claim does not matter to {entry:?}");
    }
    let never_stopped = NEVER_STOPPED
        .iter()
        .flat_map(|(contract, messages)| messages.iter().map(|message| entry(*contract, message)));
    for entry in never_stopped.chain(entries.iter().filter(|entry| has_common_name(entry))) {
        assert!(entry.pauses.is_empty(), "a pause stops {entry:?}");
    }
    for entry in entries.iter().filter(|entry| !entry.contract.is_token() && !entry.senders.is_empty()) {
        let is_silent = SILENT.iter().any(|(contract, messages)| {
            *contract == entry.contract && messages.contains(&entry.message.as_str())
        });
        assert_eq!(entry.events.is_empty(), is_silent, "{entry:?}");
    }
}

/// The guardian's table must have a command for every switch.
fn assert_every_pause_is_listed(entries: &[Entry]) {
    let heading = "Pause a single feature";
    let section = EMERGENCY.split("\n## ").find(|section| section.starts_with(heading)).unwrap();
    let commands: String = section.lines().filter_map(|row| row.split('|').nth(2)).collect();
    // No sample can arrive over the bridge.
    let inbound = Switch { contract: Contract::Bridge, name: "home:CHANNEL" };
    for Switch { contract, name } in entries.iter().flat_map(|entry| entry.pauses.keys()).chain([&inbound]) {
        let command = match (contract, *name) {
            (Contract::Staking, "stake") | (Contract::Payments, "pay") | (Contract::Membership, "mint") => {
                format!("{} pause", contract.title())
            }
            (Contract::FixedIncome, _) => format!("notes pause {name}"),
            (_, "asset" | "asset XMS") => format!("{} pause ASSET", contract.title()),
            _ => format!("{} pause {}", contract.title(), name.replace("DOMAIN", "CHAIN")),
        };
        assert!(commands.contains(&format!("`{command}`")), "{heading:?} lacks `{command}`");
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

fn page() -> String {
    let manual = Manual::generate();
    assert_as_expected(&manual.entries);
    assert_every_pause_is_listed(&manual.entries);
    let (mut page, chapters) = (HEAD.to_string(), chapters());
    write_roles(&mut page, &manual.entries);
    write_pauses(&mut page, &manual.entries);
    write_common(&mut page, &manual.entries, &chapters);
    for chapter in &chapters {
        chapter.assert_complete(&manual.entries);
        chapter.write(&mut page, &manual.entries, &chapters[0]);
    }
    let emitted: BTreeSet<&str> = manual.emitters.keys().map(String::as_str).collect();
    assert_eq!(emitted, EVENTS.iter().map(|event| event.name).collect());
    write_events(&mut page, &manual);
    page
}
