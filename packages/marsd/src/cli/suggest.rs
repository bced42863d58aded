//! Suggests commands from other groups for one that does not exist, such as `tx treasury mint` for `tx mint`.

use clap::Command;
use clap::error::{ContextKind, ContextValue, Error};

use super::STYLES;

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
