//! Tells whether two command lines ask for the same transaction.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use clap::parser::ValueSource;
use clap::{ArgMatches, FromArgMatches, Id};
use mars_client::AccountId;
use mars_client::io::{source, text};
use mars_client::network::amount::{Amount, find_asset};
use mars_client::tx::hash;
use serde_json::json;

use super::tx::Tx;
use crate::context::Context;
use crate::submit::flags::TxArgs;

/// Options that do not change what is paid. The account stands for `from`, and the record names the chain.
const INCIDENTAL: [&str; 17] = [
    "from",
    "home",
    "keyring_backend",
    "network",
    "node",
    "chain_id", // Where the key and the chain are.
    "output",
    "quiet",
    "yes",
    "gift",
    "timeout",
    "no_wait", // Output, confirmation and waiting.
    "gas",
    "gas_adjustment",
    "gas_prices",
    "fees",
    "fee_granter",
];

/// These must act whenever they are run, and do no harm twice.
const URGENT: [&str; 5] = ["pause", "unpause", "confirm-pause", "pause-all", "unpause-all"];

/// How the names of commands begin that set something, which a later transaction can set back.
const SETTERS: [&str; 9] =
    ["set-", "update", "delegate", "vote", "grant", "revoke", "approve", "decrease-", "transfer-ownership"];

/// The arguments of `bank send` and `bank multi-send`, whose first may be the sender.
const BANK_ARGUMENTS: [&str; 4] = ["to", "amount", "last", "account"];

/// A command that makes one transaction.
pub struct Invocation<'a> {
    pub tx: TxArgs,
    names: Vec<&'a str>,
    arguments: &'a ArgMatches,
    /// Stands for [`BANK_ARGUMENTS`].
    after_sender: Option<Vec<&'a str>>,
}

impl<'a> Invocation<'a> {
    /// None for price reports, deployments and signed files, which have other options.
    pub fn of(context: &Context, command: &'a Tx, mut arguments: &'a ArgMatches) -> Option<Self> {
        let mut names = Vec::new();
        while let Some((name, inner)) = arguments.subcommand() {
            names.push(name);
            arguments = inner;
        }
        if arguments.ids().all(|id| id != "impersonate") {
            return None;
        }
        let (tx, after_sender) = match command {
            Tx::Bank(bank) => bank.parts(context).map(|(tx, rest)| (tx, Some(rest))).ok()?,
            _ => (TxArgs::from_arg_matches(arguments).ok()?, None),
        };
        Some(Self { tx, names, arguments, after_sender })
    }

    pub fn keeps_a_record(&self) -> bool {
        let signs = !(self.tx.flags.dry_run || self.tx.flags.generate_only || self.tx.impersonate);
        signs && !self.names.iter().any(|name| URGENT.contains(name))
    }

    pub fn is_setter(&self) -> bool {
        self.names.last().is_some_and(|name| SETTERS.iter().any(|start| name.starts_with(start)))
    }

    /// A hash of the account, the command, its arguments and the content of the files that they name.
    pub fn fingerprint(&self, context: &Context, account: &AccountId) -> String {
        let counts = |id: &&str| !INCIDENTAL.contains(id) && !self.is_group(id);
        let ids = self.arguments.ids().map(Id::as_str).filter(counts);
        let mut arguments: BTreeMap<_, _> = ids.map(|id| (id, self.values(context, id))).collect();
        // A switch that a later release adds must not hide the records of this one.
        let is_default = |id| self.arguments.value_source(id) == Some(ValueSource::DefaultValue);
        arguments.retain(|id, values| !(is_default(id) && *values == ["false"]));
        if let Some(words) = &self.after_sender {
            arguments.retain(|id, _| !BANK_ARGUMENTS.contains(id));
            arguments.insert("to", words.iter().map(|word| meaning(context, word)).collect());
        }
        hash(json!([account, self.names, arguments]).to_string().as_bytes())
    }

    fn is_group(&self, id: &str) -> bool {
        matches!(self.arguments.try_get_many::<Id>(id), Ok(Some(_)))
    }

    fn values(&self, context: &Context, id: &str) -> Vec<String> {
        if let Ok(Some(paths)) = self.arguments.try_get_many::<PathBuf>(id) {
            return paths.map(|path| content(path)).collect();
        }
        let texts = self.arguments.get_raw(id).into_iter().flatten().map(|text| text.to_string_lossy());
        texts.map(|text| if id == "note" { text.trim().into() } else { meaning(context, &text) }).collect()
    }
}

/// One spelling of an amount, an asset or an account, so that `1.0USDM` is `1USDM`, and a key is its address.
fn meaning(context: &Context, text: &str) -> String {
    let text = text.trim();
    let assets = context.network_file().map_or(&[][..], |network| &network.assets);
    if let Ok(amounts) = Amount::parse_list(text, assets) {
        return amounts.iter().map(|amount| format!("{} {},", amount.value, amount.asset.base)).collect();
    }
    match find_asset(text, assets) {
        Ok(asset) => asset.cw20_address().unwrap_or(&asset.base).into(),
        Err(_) => context.address(text).unwrap_or_else(|_| text.into()),
    }
}

/// A file's name, encoding and line endings do not count. The folder of an airdrop has a summary with its root.
fn content(path: &Path) -> String {
    match source::peek(path).or_else(|_| std::fs::read(path.join("summary.json"))) {
        Ok(bytes) => hash(&text::decode(&bytes).map_or(bytes, String::into_bytes)),
        Err(_) => path.canonicalize().unwrap_or_else(|_| path.into()).display().to_string(),
    }
}

#[cfg(test)]
mod tests {
    use std::any::TypeId;

    use clap::{Command, CommandFactory};

    use super::*;
    use crate::cli::{self, Cli};

    fn leaves(command: &Command, path: String) -> Vec<(String, &Command)> {
        let inner = command.get_subcommands().flat_map(|it| leaves(it, format!("{path} {}", it.get_name())));
        if command.has_subcommands() { inner.collect() } else { vec![(path.clone(), command)] }
    }

    #[test]
    fn every_command_that_signs_has_a_fingerprint_of_its_files() {
        let tree = Cli::command();
        let (mut without, mut names_its_sender) = (Vec::new(), Vec::new());
        for (path, command) in leaves(tree.find_subcommand("tx").unwrap(), "tx".into()) {
            let has = |id: &str| command.get_arguments().any(|argument| argument.get_id() == id);
            if !has("impersonate") {
                without.extend(has("from").then_some(path));
                continue;
            }
            for argument in command.get_arguments() {
                if argument.get_id() == "from" && !argument.is_required_set() {
                    names_its_sender.push(path.clone());
                }
                let name = argument.get_value_names().map(|names| names.join(" ")).unwrap_or_default();
                let is_path = argument.get_value_parser().type_id() == TypeId::of::<PathBuf>();
                assert!(is_path || !["FILE", "TABLE", "FOLDER"].contains(&&*name), "{path}: {name}");
            }
        }
        assert_eq!(without, ["tx oracle feed"]);
        assert_eq!(names_its_sender, ["tx bank send", "tx bank multi-send"]);
    }

    fn fingerprint(line: &str) -> Option<String> {
        let matches =
            Cli::command().try_get_matches_from(format!("marsd tx {line} --from a").split(' ')).unwrap();
        let account = AccountId::new("mars", &[1; 20]).unwrap();
        let cli::Command::Tx(tx) = Cli::from_arg_matches(&matches).unwrap().command else { unreachable!() };
        let context = Context::for_tests();
        Invocation::of(&context, &tx, &matches)
            .filter(Invocation::keeps_a_record)
            .map(|invocation| invocation.fingerprint(&context, &account))
    }

    #[test]
    fn only_what_is_paid_counts() {
        let first = fingerprint("trade 5USDM XMS").unwrap();
        for same in [
            "trade 5.0usdm xms --yes --quiet --output json --no-wait --timeout 1s",
            "trade 5000000uusdm XMS --gas 1 --fees 1umars --fee-granter b --node http://127.0.0.1:1",
        ] {
            assert_eq!(fingerprint(same).unwrap(), first, "{same}");
        }
        for other in ["6USDM XMS", "5USDM USDC", "5USDM XMS --note a", "5USDM XMS --on-behalf-of b"] {
            assert_ne!(fingerprint(&format!("trade {other}")).unwrap(), first, "{other}");
        }
    }

    #[test]
    fn an_explicit_false_counts() {
        let update = "treasury update-asset USDC --cap 5";
        assert_ne!(fingerprint(update), fingerprint(&format!("{update} --listed false")));
    }

    #[test]
    fn urgent_commands_and_drafts_keep_no_record() {
        for line in
            ["pause-all", "unpause-all", "staking pause", "oracle feed XMS=1", "trade 5USDM XMS --dry-run"]
        {
            assert_eq!(fingerprint(line), None, "{line}");
        }
    }
}
