//! Keeps the parsing of large requests from delaying other clients.

use std::future::poll_fn;
use std::pin::pin;

use tokio::runtime::{Handle, RuntimeFlavor};
use tokio::task::block_in_place;

/// Smaller requests are parsed within a few milliseconds.
const LARGE_BYTES: usize = 256 * 1024;

/// Runs the `handler` of a request of `bytes`. If the request is large, the thread's other tasks move to
/// another thread in the meantime.
pub async fn offload<T>(bytes: usize, handler: impl Future<Output = T>) -> T {
    let blocks = bytes >= LARGE_BYTES && Handle::current().runtime_flavor() == RuntimeFlavor::MultiThread;
    let mut handler = pin!(handler);
    poll_fn(|cx| match blocks {
        true => block_in_place(|| handler.as_mut().poll(cx)),
        false => handler.as_mut().poll(cx),
    })
    .await
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc;
    use std::time::Duration;

    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 1)]
    async fn other_tasks_run_while_a_large_request_blocks_its_thread() {
        let handler = async {
            let (sender, receiver) = mpsc::channel();
            tokio::spawn(async move { sender.send(()) });
            receiver.recv_timeout(Duration::from_secs(60))
        };
        assert_eq!(tokio::spawn(offload(LARGE_BYTES, handler)).await.unwrap(), Ok(()));
    }
}
