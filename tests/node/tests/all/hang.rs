//! The time limits of these tests.

use std::time::Duration;

/// It only catches hangs, so that a slow machine fails no test.
pub const HANG: Duration = Duration::from_secs(300);

pub async fn eventually<T>(future: impl Future<Output = T>) -> T {
    tokio::time::timeout(HANG, future).await.expect("the test hangs")
}

/// Asserts that a server does not simply wait for its default read timeout of 10 seconds. It compares timers, not work.
pub async fn before_read_timeout<T>(future: impl Future<Output = T>) -> T {
    tokio::time::timeout(Duration::from_secs(9), future)
        .await
        .expect("the server waits for its default timeout")
}
