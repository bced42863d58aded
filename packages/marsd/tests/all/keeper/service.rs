//! A keeper or a watcher as a running process.

use std::process::{Child, Command};
use std::time::{Duration, Instant};
use std::{fs, thread};

use tempfile::NamedTempFile;

use crate::bench::{HANG, Home};
use crate::start::http;

pub struct Service {
    process: Child,
    log: NamedTempFile,
}

impl Service {
    pub fn start(home: &Home, arguments: &[&str]) -> Self {
        let log = NamedTempFile::new().unwrap();
        let mut command = home.command(arguments);
        command.env("MARSD_KEYRING_PASSPHRASE", "secret words").current_dir(home.folder.path());
        Self { process: command.stderr(log.reopen().unwrap()).spawn().unwrap(), log }
    }

    pub fn log(&self) -> String {
        fs::read_to_string(&self.log).unwrap()
    }

    pub fn until<T>(&self, what: &str, found: impl Fn() -> Option<T>) -> T {
        let deadline = Instant::now() + HANG;
        loop {
            if let Some(found) = found() {
                return found;
            }
            assert!(Instant::now() < deadline, "waited for {what}:\n{}", self.log());
            thread::sleep(Duration::from_millis(50));
        }
    }

    /// Waits for a line that contains this text, and returns the rest of it.
    pub fn logs(&self, text: &str) -> String {
        self.until(text, || Some(self.log().split_once(text)?.1.split_once('\n')?.0.into()))
    }

    /// Waits for the first round of checks.
    pub fn metrics(&self) -> String {
        let url = self.logs("metrics: ");
        let is_checked = |text: &String| !text.contains("mars_keeper_check_timestamp_seconds 0");
        self.until("a round of checks", || Some(http("GET", &url, "")).filter(is_checked))
    }

    pub fn reload(&self) {
        assert!(
            Command::new("kill").args(["-HUP", &self.process.id().to_string()]).status().unwrap().success()
        );
    }
}

impl Drop for Service {
    fn drop(&mut self) {
        self.process.kill().ok();
        self.process.wait().ok();
    }
}
