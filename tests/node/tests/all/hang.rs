//! The one time limit of these tests. It only catches hangs, so that a slow machine does not fail them.

use std::time::Duration;

pub const HANG: Duration = Duration::from_secs(300);

pub async fn eventually<T>(future: impl Future<Output = T>) -> T {
    tokio::time::timeout(HANG, future).await.expect("the test hangs")
}
