//! Secrets in the environment.

use tokio::process::Command;

/// One of the operator's programs. It inherits the environment without the passphrases of `marsd`.
pub fn command(program: &str, arguments: &[String]) -> Command {
    let mut command = Command::new(program);
    command.args(arguments);
    for (name, _) in std::env::vars_os() {
        if name.to_str().is_some_and(|name| name.starts_with("MARSD_") && name.ends_with("_PASSPHRASE")) {
            command.env_remove(name);
        }
    }
    command
}

/// Replaces each `${NAME}` by that variable of the environment.
pub fn expand(text: &str) -> Result<String, String> {
    let mut parts = text.split("${");
    let mut expanded = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let (name, rest) = part.split_once('}').ok_or("a ${ has no }")?;
        // Anything else may be the secret itself, which the error must not repeat.
        if !name.bytes().all(|byte| matches!(byte, b'A'..=b'Z' | b'0'..=b'9' | b'_')) {
            return Err("the name of an environment variable must be in upper case, like API_KEY".into());
        }
        let value = std::env::var(name).ok().filter(|value| !value.trim().is_empty());
        expanded += value.ok_or_else(|| format!("the environment variable {name} is not set"))?.trim();
        expanded += rest;
    }
    Ok(expanded)
}
