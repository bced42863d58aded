//! Alerts for the operator.

use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::process::Stdio;
use std::time::Duration;

use serde::Serialize;
use tokio::io::AsyncWriteExt;
use tokio::time::timeout;

use crate::environment;

/// An alert that stays is repeated after this time, seconds.
const REPEAT: u64 = 3_600;
/// Proposals stay open for weeks.
const REPEAT_PROPOSAL: u64 = 86_400;
const TIMEOUT: Duration = Duration::from_secs(10);

/// Something that the operator should look at. `kind` and `about` identify it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Alert {
    pub kind: &'static str,
    pub about: String,
    pub text: String,
}

impl Alert {
    pub fn new(kind: &'static str, about: impl Into<String>, text: impl Into<String>) -> Self {
        // Errors of nodes and contracts must not be able to forge a line of the log.
        let [about, text] = [about.into(), text.into()].map(|text| text.replace(char::is_control, " "));
        Self { kind, about, text }
    }

    fn key(&self) -> (&'static str, String) {
        (self.kind, self.about.clone())
    }
}

#[derive(Debug, Default)]
pub struct Alerts {
    /// Program and arguments; empty: alerts only appear in the log.
    command: Vec<String>,
    /// When each alert was last sent, by kind and subject.
    sent: BTreeMap<(&'static str, String), u64>,
}

impl Alerts {
    pub fn new(command: Vec<String>) -> Self {
        Self { command, sent: BTreeMap::new() }
    }

    /// Returns the alerts to send now: new ones, and those to repeat. Alerts that have ended are forgotten.
    pub fn due(&mut self, now: u64, alerts: Vec<Alert>) -> Vec<Alert> {
        self.sent.retain(|sent, _| alerts.iter().any(|alert| alert.key() == *sent));
        let mut due = vec![];
        for alert in alerts {
            let sent = self.sent.get(&alert.key()).copied();
            let repeat = if alert.kind == "proposal" { REPEAT_PROPOSAL } else { REPEAT };
            if sent.is_none_or(|sent| now.saturating_sub(sent) >= repeat) {
                self.sent.insert(alert.key(), now);
                due.push(alert);
            }
        }
        due
    }

    /// Sends an alert. If that fails, it is due again in the next round.
    pub async fn send(&mut self, alert: &Alert) -> Result<(), String> {
        let sent = self.run(alert).await;
        if sent.is_err() {
            self.sent.remove(&alert.key());
        }
        sent
    }

    /// Runs the operator's program with the alert as JSON on its standard input.
    async fn run(&self, alert: &Alert) -> Result<(), String> {
        let Some((program, arguments)) = self.command.split_first() else { return Ok(()) };
        let json = serde_json::to_string(alert).map_err(|error| error.to_string())? + "\n";
        let run = async {
            let mut child =
                environment::command(program, arguments).stdin(Stdio::piped()).kill_on_drop(true).spawn()?;
            if let Some(mut stdin) = child.stdin.take() {
                match stdin.write_all(json.as_bytes()).await {
                    // The program does not have to read it.
                    Err(error) if error.kind() == ErrorKind::BrokenPipe => {}
                    written => written?,
                }
            }
            child.wait().await
        };
        match timeout(TIMEOUT, run).await {
            Ok(Ok(status)) if status.success() => Ok(()),
            Ok(Ok(status)) => Err(format!("{program} ended with {status}")),
            Ok(Err(error)) => Err(format!("{program}: {error}")),
            Err(_) => Err(format!("{program} took longer than {} s", TIMEOUT.as_secs())),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn alert(about: &str) -> Alert {
        Alert::new("pause", about, "why")
    }

    #[test]
    fn alerts_are_repeated_every_hour_and_when_they_return() {
        let mut alerts = Alerts::default();
        assert_eq!(alerts.due(0, vec![alert("mint"), alert("redeem")]).len(), 2);
        assert_eq!(alerts.due(60, vec![alert("mint"), alert("redeem")]), []);
        assert_eq!(alerts.due(REPEAT, vec![alert("mint")]), [alert("mint")]);
        assert_eq!(alerts.due(REPEAT + 1, vec![alert("mint"), alert("redeem")]), [alert("redeem")]);
    }

    #[tokio::test]
    async fn the_program_receives_json() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("alert");
        let script = format!("cat > {}", file.display());
        let mut alerts = Alerts::new(["sh", "-c", &script].map(String::from).into());
        alerts.send(&alert("mint; rm -rf $HOME")).await.unwrap();
        let received: serde_json::Value = serde_json::from_slice(&std::fs::read(file).unwrap()).unwrap();
        assert_eq!(
            received,
            serde_json::json!({"kind": "pause", "about": "mint; rm -rf $HOME", "text": "why"})
        );
    }

    #[tokio::test]
    async fn an_alert_that_was_not_delivered_is_due_again() {
        let mut broken = Alerts::new(["sh", "-c", "exit 3"].map(String::from).into());
        assert_eq!(broken.due(0, vec![alert("mint")]), [alert("mint")]);
        assert!(broken.send(&alert("mint")).await.unwrap_err().contains("exit status: 3"));
        assert_eq!(broken.due(60, vec![alert("mint")]), [alert("mint")]);
    }
}
