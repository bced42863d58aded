//! Lists the commands of the guardian and of the owner apart from those that anyone can use.

use clap::{Command, CommandFactory, Error};

use super::{Cli, STYLES};

const FOR_ANYONE: &str = "Commands";

/// The other headings, each with the roles that begin the summaries of its commands, as in `Owner: start recovery`.
const FOR_ROLES: [(&str, &[&str]); 2] = [
    ("Commands for the guardian", &["Guardian", "Owner or guardian", "Owner, guardian or pauser"]),
    ("Commands for the owner, which is the MarsDAO", &["Owner", "Owner or genesis", "Collector or owner"]),
];

/// Divides a help text by role, by parsing the arguments again. That takes time, so only lists of commands do it.
pub fn by_role(help: Error) -> Error {
    if !help.to_string().contains(&format!("\n{FOR_ANYONE}:\n")) {
        return help;
    }
    divide(Cli::command(), "").try_get_matches().err().unwrap_or(help)
}

/// Clap has only one list per group, so this hides that list and writes its own. The result is of no use for
/// completions or manual pages.
fn divide(group: Command, parents: &str) -> Command {
    let path = format!("{parents}{} ", group.get_name());
    let group = group.mut_subcommands(|command| divide(command, &path));
    if group.get_subcommands().all(|command| heading(command) == FOR_ANYONE) {
        return group;
    }
    let headings = [FOR_ANYONE].into_iter().chain(FOR_ROLES.map(|(heading, _)| heading));
    let sections: String = headings.filter_map(|heading| section(&group, heading)).collect();
    let literal = STYLES.get_literal();
    group
        .help_template(format!(
            "{{about-with-newline}}\n{{usage-heading}} {{usage}}\n\n{sections}{{all-args}}{{after-help}}"
        ))
        // Clap omits <COMMAND> if all commands are hidden.
        .override_usage(format!("{literal}{}{literal:#} [OPTIONS] <COMMAND>", path.trim_end()))
        .mut_subcommands(|command| command.hide(true))
}

fn heading(command: &Command) -> &'static str {
    let summary = command.get_about().map(ToString::to_string).unwrap_or_default();
    let role = summary.split_once(": ").map_or("", |(role, _)| role);
    FOR_ROLES.iter().find(|(_, roles)| roles.contains(&role)).map_or(FOR_ANYONE, |(heading, _)| heading)
}

/// The commands under one heading, formatted by clap. None if the group has none.
fn section(group: &Command, title: &str) -> Option<String> {
    let commands = group.get_subcommands().filter(|command| heading(command) == title);
    let mut list = Command::new("section")
        .styles(STYLES)
        .subcommands(commands.cloned())
        .disable_help_subcommand(title != FOR_ANYONE)
        .help_template("{subcommands}");
    let header = STYLES.get_header();
    list.has_subcommands().then(|| format!("{header}{title}:{header:#}\n{}\n", list.render_help().ansi()))
}
