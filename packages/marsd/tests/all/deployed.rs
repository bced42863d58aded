//! One deployment for all tests whose subject is not the deployment.

use std::env;
use std::fs::{self, File};
use std::path::Path;
use std::process::Command;
use std::sync::LazyLock;
use std::time::SystemTime;

use crate::bench::Home;
use crate::up::up;

/// Identifies this run of the tests. Nextest gives each test its own process, and `cargo test` does not.
static RUN: LazyLock<String> =
    LazyLock::new(|| env::var("NEXTEST_RUN_ID").unwrap_or_else(|_| format!("{:?}", SystemTime::now())));

impl Home {
    /// As `marsd up` leaves it. The first test of a run deploys, and the others get a copy.
    pub fn deployed() -> Self {
        let shared = Path::new(env!("CARGO_TARGET_TMPDIR")).join("deployed");
        let lock = File::create(shared.with_extension("lock")).unwrap();
        lock.lock().unwrap();
        let (home, stamp) = (Self::empty(), shared.join("run"));
        if fs::read_to_string(&stamp).is_ok_and(|run| run == *RUN) {
            copy(&shared, home.folder.path());
        } else {
            up(&home, &[]).stop();
            if shared.exists() {
                fs::remove_dir_all(&shared).unwrap();
            }
            copy(home.folder.path(), &shared);
            fs::write(stamp, &*RUN).unwrap();
        }
        home
    }
}

fn copy(from: &Path, to: &Path) {
    assert!(Command::new("cp").arg("-Rp").arg(from.join(".")).arg(to).status().unwrap().success());
}
