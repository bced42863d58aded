//! Suggests commands from other groups for one that does not exist, such as `tx treasury mint` for `tx mint`.

use clap::Command;
use clap::error::{ContextKind, ContextValue, Error};

use super::STYLES;

/// Commands of other Cosmos binaries, and what to use instead. `marschaind` has the chain's own modules.
const FROM_COSMOS: &[(&str, &[&str])] = &[
    ("marsd init", &["marsd up", "marschaind init"]),
    ("marsd config", &["marsd network --help"]),
    ("marsd comet", &["marschaind comet"]),
    ("marsd tendermint", &["marschaind comet"]),
    ("marsd tx sign", &["marschaind tx sign"]),
    ("marsd tx multisign", &["marschaind tx multisign"]),
    ("marsd tx ibc-transfer", &["marsd tx ibc transfer"]),
    ("marsd tx distribution", &["marsd tx staking claim", "marschaind tx distribution"]),
    ("marsd tx slashing", &["marschaind tx slashing"]),
    ("marsd tx upgrade", &["marschaind tx upgrade"]),
    ("marsd tx gov deposit", &["marschaind tx gov deposit"]),
    ("marsd tx gov submit-legacy-proposal", &["marsd tx gov propose"]),
    ("marsd tx gov weighted-vote", &["marsd tx gov vote"]),
    ("marsd tx staking unbond", &["marsd tx staking unstake", "marschaind tx staking unbond"]),
    ("marsd tx staking redelegate", &["marschaind tx staking redelegate"]),
    ("marsd tx staking create-validator", &["marschaind tx staking create-validator"]),
    ("marsd query distribution", &["marsd query account", "marschaind query distribution"]),
    ("marsd query upgrade", &["marschaind query upgrade"]),
    ("marsd query gov deposits", &["marschaind query gov deposits"]),
    ("marsd query staking delegations", &["marsd query account", "marschaind query staking delegations"]),
    ("marsd query staking params", &["marsd query staking config"]),
    ("marsd query staking validators", &["marschaind query staking validators"]),
];

/// A command with the words that run it.
struct Located<'a> {
    path: String,
    command: &'a Command,
}

/// Replaces clap's guess, which only compares spellings within one group, if the unknown word names a command.
pub fn other_commands(mut error: Error, root: &Command) -> Error {
    let (Some(word), Some(usage)) =
        (error.get(ContextKind::InvalidSubcommand), error.get(ContextKind::Usage))
    else {
        return error;
    };
    let found = candidates(root, &usage.to_string(), &word.to_string());
    if !found.is_empty() {
        let valid = STYLES.get_valid();
        let tips = found.iter().map(|path| format!("try '{valid}{path}{valid:#}'").into());
        error.remove(ContextKind::SuggestedSubcommand);
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(tips.collect()));
    }
    error
}

/// The commands that `word` may mean in the group with this `usage` line. The first search with a result decides.
fn candidates(root: &Command, usage: &str, word: &str) -> Vec<String> {
    let root = Located { path: root.get_name().into(), command: root };
    let everywhere = root.descendants();
    let group = usage.split_whitespace().fold(root, |group, name| group.child(name).unwrap_or(group));
    let typed = format!("{} {word}", group.path);
    if let Some((_, instead)) = FROM_COSMOS.iter().find(|(command, _)| *command == typed) {
        return instead.iter().map(ToString::to_string).collect();
    }
    let (children, below) = (group.children().collect(), group.descendants());

    let is_word = |text: &str| text.trim_end_matches('s').eq_ignore_ascii_case(word.trim_end_matches('s'));
    let has_word = |text: &str| text.split([' ', '-', ',']).any(|part| !part.is_empty() && is_word(part));
    let named = |command: &Command| is_word(command.get_name());
    let partly_named = |command: &Command| has_word(command.get_name());
    let is_group_about = |command: &Command| {
        command.has_subcommands() && command.get_about().is_some_and(|about| has_word(&about.to_string()))
    };
    let search = |among: &Vec<Located>, matches: &dyn Fn(&Command) -> bool| -> Vec<String> {
        among.iter().filter(|each| matches(each.command)).map(|each| each.path.clone()).collect()
    };
    let searches = [
        search(&children, &partly_named),
        search(&below, &named),
        search(&children, &is_group_about),
        search(&everywhere, &named),
    ];
    searches.into_iter().find(|found| !found.is_empty()).unwrap_or_default()
}

impl<'a> Located<'a> {
    fn children(&self) -> impl Iterator<Item = Located<'a>> {
        let locate =
            |command: &'a Command| Self { path: format!("{} {}", self.path, command.get_name()), command };
        self.command.get_subcommands().map(locate)
    }

    fn child(&self, name: &str) -> Option<Self> {
        self.children().find(|child| child.command.get_name() == name)
    }

    fn descendants(&self) -> Vec<Self> {
        let mut all = Vec::new();
        for child in self.children() {
            let below = child.descendants();
            all.push(child);
            all.extend(below);
        }
        all
    }
}
