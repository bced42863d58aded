//! What `marsd up` prints when everything is ready.

use std::path::Path;
use std::time::Duration;

use mars_client::network::Network;
use mars_devnet::announcement::Announcement;
use mars_devnet::app;
use serde_json::json;

use crate::local::start;
use crate::operate::deploy::show::contract_rows;
use crate::output::Output;
use crate::output::table::list;

pub struct Ready<'a> {
    pub chain: &'a Announcement,
    pub network: &'a Network,
    /// URL of the web app.
    pub app: String,
    /// The link of an invoice that the demo's visitors can pay.
    pub invoice: Option<String>,
    pub home: &'a Path,
    pub prices: &'a Path,
    /// Whether USDM can be minted from the start.
    pub is_launched: bool,
    /// Lines on how the chain differs from the launch.
    pub notes: String,
    pub took: Duration,
}

impl Ready<'_> {
    pub fn output(&self) -> Output {
        let mut json = start::show::json(self.chain);
        if let Some(fields) = json.as_object_mut() {
            fields.insert("app".into(), json!(app::is_built_in().then_some(&self.app)));
            fields.insert("prices".into(), json!(self.prices.to_string_lossy()));
            fields.extend(self.invoice.iter().map(|link| ("invoice".into(), json!(link))));
            fields.insert("contracts".into(), json!(self.network.mars.contracts));
        }
        let contracts = list(&["contract", "address", ">code id"], contract_rows(self.network));
        let mut app = if app::is_built_in() {
            format!("The web app: {}", named(&self.app))
        } else {
            app::MISSING.into()
        };
        app.extend(self.invoice.iter().map(|link| format!("\nAn invoice to pay: {link}")));
        let text = format!(
            "\n{contracts}\n\n{}\nTo change a price, edit {}. The logs are in {}.\n\
             Everything is ready after {} s. Stop it with Ctrl-C.\n\n{}\n{app}\n\nTry in another terminal\n{}",
            start::show::tables(self.chain),
            self.prices.display(),
            self.home.display(),
            self.took.as_secs(),
            self.notes,
            self.commands().iter().map(|command| format!("  {command}\n")).collect::<String>(),
        );
        Output::new(json, text).with_brief(&self.app)
    }

    /// Commands that work as printed, whatever the PATH and the home are.
    fn commands(&self) -> Vec<String> {
        let mut commands = Vec::new();
        if let Ok(program) = std::env::current_exe()
            && let Some(folder) = program.parent()
        {
            commands.push(format!("export PATH={}:$PATH", quoted(folder)));
        }
        if std::env::home_dir().is_none_or(|home| home.join(".marsd") != self.home) {
            let home = std::path::absolute(self.home).unwrap_or_else(|_| self.home.into());
            commands.push(format!("export MARSD_HOME={}", quoted(&home)));
        }
        let examples: &[&str] = match self.is_launched {
            true => &[
                "marsd tx treasury mint 100USDC --from minter",
                "marsd query account minter",
                "marsd query treasury solvency",
            ],
            false => &["marsd query genesis event"],
        };
        commands.extend(examples.iter().map(|example| example.to_string()));
        commands
    }
}

/// Passkeys need a host name.
pub fn named(url: &str) -> String {
    url.replace("//127.0.0.1:", "//localhost:")
}

/// A path as one word of a shell.
pub fn quoted(path: &Path) -> String {
    let text = path.to_string_lossy();
    match text.chars().all(|c| c.is_ascii_alphanumeric() || "/._-".contains(c)) {
        true => text.into_owned(),
        false => format!("'{}'", text.replace('\'', r"'\''")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_are_quoted_for_the_shell() {
        assert_eq!(quoted(Path::new("/opt/mars-1.0/bin")), "/opt/mars-1.0/bin");
        assert_eq!(quoted(Path::new("/my $files/it's")), r"'/my $files/it'\''s'");
    }
}
