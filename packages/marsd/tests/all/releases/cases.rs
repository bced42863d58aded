//! Reads lists of commands, whose format the first lines of `commands.txt` describe.

use serde_json::Value;

pub const EVERY_COMMAND: &str = include_str!("commands.txt");
pub const BEFORE_UPGRADE: &str = include_str!("before_upgrade.txt");

pub struct Case {
    pub command: &'static str,
    result: &'static str,
    /// Versions, each with the result of the releases before it.
    earlier: Vec<(&'static str, &'static str)>,
}

pub fn cases(list: &'static str) -> Vec<Case> {
    let lines = list.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    lines.map(parse).collect()
}

fn parse(line: &'static str) -> Case {
    let mut columns = line.split(" | ");
    let (command, result) = (columns.next().unwrap(), columns.next().expect(line));
    let earlier = columns.map(|column| column.strip_prefix("before ")?.split_once(": "));
    Case { command, result, earlier: earlier.collect::<Option<_>>().expect(line) }
}

fn numbers(version: &str) -> Vec<u32> {
    version.split('.').map(|number| number.parse().unwrap()).collect()
}

pub fn is_before(release: &str, other: &str) -> bool {
    numbers(release) < numbers(other)
}

impl Case {
    /// `results` are those of the commands so far.
    pub fn arguments(&self, results: &[Value]) -> Vec<String> {
        let field = |name: &str| {
            let value =
                results.iter().rev().find_map(|result| result.get(name).or(result["receipt"].get(name)))?;
            Some(value.as_str().map_or_else(|| value.to_string(), String::from))
        };
        let argument = |word: &str| word.strip_prefix('$').and_then(field).unwrap_or_else(|| word.into());
        self.command.split(' ').map(argument).collect()
    }

    /// The exit code, and a part of the output.
    pub fn expected(&self, release: &str) -> (i32, String) {
        let later = self.earlier.iter().filter(|(version, _)| is_before(release, version));
        let result =
            later.min_by_key(|(version, _)| numbers(version)).map_or(self.result, |(_, result)| *result);
        let error = result.strip_prefix("error ").and_then(|error| error.split_once(": "));
        let (code, part) = error.map_or((0, result), |(code, part)| (code.parse().unwrap(), part));
        (code, part.replace("$release", release))
    }
}
