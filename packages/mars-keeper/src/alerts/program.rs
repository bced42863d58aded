//! The operator's alert command, which receives the notices.

use std::io::ErrorKind;
use std::process::Stdio;
use std::time::Duration;

use serde::Serialize;
use tokio::io::AsyncWriteExt;
use tokio::time::timeout;

use crate::environment;

const TIMEOUT: Duration = Duration::from_secs(10);

/// Runs the command, unless it is empty, with the notice as JSON on its standard input.
pub async fn run(command: &[String], notice: &impl Serialize) -> Result<(), String> {
    let Some((program, arguments)) = command.split_first() else { return Ok(()) };
    let json = serde_json::to_string(notice).map_err(|error| error.to_string())? + "\n";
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

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn the_program_receives_a_line_of_json_and_can_fail() {
        let file = tempfile::NamedTempFile::new().unwrap();
        let script = format!("cat > {}; exit 3", file.path().display());
        let failure = run(&["sh", "-c", &script].map(String::from), &["mint; $(id)"]).await.unwrap_err();
        assert!(failure.contains("exit status: 3"), "{failure}");
        assert_eq!(std::fs::read_to_string(file).unwrap(), "[\"mint; $(id)\"]\n");
    }
}
