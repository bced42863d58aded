//! Tests of a running node: block production, time and subscriptions.

use std::time::Duration;

use mars_node::store::Change;
use mars_node::{
    Backend, BackendError, Broadcast, Chain, ClockSource, Genesis, Memory, Mining, Node, NodeError,
    PendingBlock, Retention, Settings, Stored,
};

use crate::redb;
use crate::sender::Sender;

struct Running {
    node: Node,
    _code: tempfile::TempDir,
}

impl Drop for Running {
    fn drop(&mut self) {
        self.node.stop();
    }
}

fn start(mining: Mining) -> Running {
    let code = tempfile::tempdir().unwrap();
    let genesis = Genesis::new("test-1", "mars", "umars");
    let chain = Chain::new(genesis, code.path(), Box::new(Memory), Retention::default()).unwrap();
    let settings =
        Settings { mining, clock: ClockSource::Steps(Duration::from_secs(5)), ..Settings::default() };
    Running { node: Node::start(chain, settings).unwrap(), _code: code }
}

fn wait<T>(work: impl Future<Output = T>) -> T {
    tokio::runtime::Builder::new_current_thread().build().unwrap().block_on(work)
}

#[test]
fn the_first_block_is_produced_immediately() {
    let running = start(Mining::Manual);
    assert_eq!(running.node.reader().height(), 1);
}

#[test]
fn time_advances_by_steps_and_on_request() {
    let Running { node, .. } = &start(Mining::Manual);
    let reader = node.reader();
    let start = reader.time().0;
    let seconds = |time: u64| (time - start) / 1_000_000_000;
    wait(async {
        node.mine(1, None).await.unwrap();
        assert_eq!(seconds(reader.time().0), 5);
        node.increase_time(Duration::from_secs(100)).await.unwrap();
        node.mine(2, None).await.unwrap();
        assert_eq!(seconds(reader.time().0), 115);
        node.mine(3, Some(Duration::from_secs(60))).await.unwrap();
        assert_eq!(seconds(reader.time().0), 240);
        let last = reader.time().0;
        let past = node.set_next_block_time(last).await.unwrap_err();
        assert_eq!(past, NodeError::Past { last, given: last });
        node.set_next_block_time(last + 1).await.unwrap();
        node.mine(1, None).await.unwrap();
        assert_eq!(reader.time().0, last + 1);
    });
}

/// A node whose latest block is an hour ahead of the computer's clock.
fn ahead_of_the_clock() -> Running {
    let code = tempfile::tempdir().unwrap();
    let genesis = Genesis::new("test-1", "mars", "umars");
    let mut chain = Chain::new(genesis, code.path(), Box::new(Memory), Retention::default()).unwrap();
    let now = u64::try_from(std::time::UNIX_EPOCH.elapsed().unwrap().as_nanos()).unwrap();
    chain.produce_block(vec![], now + 3_600_000_000_000).unwrap();
    let settings = Settings { mining: Mining::Manual, ..Settings::default() };
    Running { node: Node::start(chain, settings).unwrap(), _code: code }
}

#[test]
fn time_continues_if_the_chain_is_ahead_of_the_clock() {
    let Running { node, .. } = &ahead_of_the_clock();
    let reader = node.reader();
    let pause = Duration::from_millis(30);
    let mut last = reader.time().0;
    for travel in [false, true, false] {
        if travel {
            last += 1_000_000_000_000;
            wait(node.set_next_block_time(last)).unwrap();
            node.mine_blocking(1, None).unwrap();
        }
        std::thread::sleep(pause);
        node.mine_blocking(1, None).unwrap();
        let elapsed = Duration::from_nanos(reader.time().0 - last);
        assert!((pause..Duration::from_secs(60)).contains(&elapsed), "{elapsed:?} elapsed");
        last = reader.time().0;
    }
}

#[test]
fn queries_see_the_time_of_the_next_block() {
    let Running { node, .. } = &start(Mining::Manual);
    let reader = node.reader();
    let last = reader.time().0;
    let seen = || (reader.now().0 - last, reader.context().block.time.0 - last);
    let second = 1_000_000_000;
    assert_eq!(seen(), (5 * second, 5 * second));
    wait(node.increase_time(Duration::from_secs(100))).unwrap();
    assert_eq!(seen(), (105 * second, 105 * second));
    wait(node.set_next_block_time(last + 7)).unwrap();
    assert_eq!(seen(), (7, 7));
    node.mine_blocking(1, None).unwrap();
    assert_eq!((reader.time().0 - last, reader.at(1).unwrap().now().0), (7, last));
}

#[test]
fn switching_to_automatic_mining_includes_the_mempool() {
    let code = tempfile::tempdir().unwrap();
    let chain = Chain::new(crate::redb::genesis(), code.path(), Box::new(Memory), Retention::default());
    let settings = Settings { mining: Mining::Manual, ..Settings::default() };
    let running = Running { node: Node::start(chain.unwrap(), settings).unwrap(), _code: code };
    let node = &running.node;
    let mut sender = crate::sender::Sender::new(crate::redb::CHAIN);
    wait(async {
        let first = node.broadcast(sender.send(1)).await.unwrap();
        assert!(first.included.is_none());
        let snapshot = node.snapshot().await.unwrap();
        node.set_mining(Mining::Auto).await.unwrap();
        assert_eq!(node.reader().tx(&first.hash).unwrap().block.height(), 2);
        // After a revert, the restored mempool is included immediately.
        node.revert(snapshot).await.unwrap();
        assert_eq!((node.reader().height(), node.pending().await.unwrap().len()), (2, 0));
        let second = node.broadcast(sender.send(1)).await.unwrap();
        assert_eq!(second.included.unwrap().block.height(), 3);
    });
}

#[test]
fn reverts_restore_the_time_and_remove_later_snapshots() {
    let Running { node, .. } = &start(Mining::Manual);
    wait(async {
        let first = node.snapshot().await.unwrap();
        let time = node.reader().time();
        node.increase_time(Duration::from_secs(1_000)).await.unwrap();
        node.mine(3, None).await.unwrap();
        let second = node.snapshot().await.unwrap();
        node.revert(first).await.unwrap();
        assert_eq!((node.reader().height(), node.reader().time()), (1, time));
        node.mine(1, None).await.unwrap();
        assert_eq!(node.reader().time().0 - time.0, 5_000_000_000);
        for gone in [first, second, 99] {
            assert_eq!(node.revert(gone).await.unwrap_err(), NodeError::NoSnapshot(gone));
        }
    });
}

#[test]
fn manual_mining_stops_the_interval() {
    let Running { node, .. } = &start(Mining::Interval(Duration::from_millis(5)));
    let mut blocks = node.subscribe();
    let heard =
        wait(async { (blocks.recv().await.unwrap().height(), blocks.recv().await.unwrap().height()) });
    assert_eq!(heard.0 + 1, heard.1);
    wait(node.set_mining(Mining::Manual)).unwrap();
    let height = node.reader().height();
    wait(node.pending()).unwrap();
    assert_eq!(node.reader().height(), height);
}

#[test]
fn blocks_are_produced_while_requests_keep_arriving() {
    let interval = Duration::from_millis(20);
    let Running { node, .. } = &start(Mining::Interval(interval));
    let (seen, heights) = std::sync::mpsc::channel();
    // All are queued at once, and each takes a whole interval.
    let requests = (0..10).map(|_| {
        let seen = seen.clone();
        node.edit(move |ctx| {
            std::thread::sleep(interval);
            seen.send(ctx.block.height).unwrap();
            Ok(())
        })
    });
    wait(futures_util::future::try_join_all(requests)).unwrap();
    let heights: Vec<u64> = heights.try_iter().collect();
    assert!(heights.len() == 10 && heights.is_sorted_by(|one, next| one < next), "{heights:?}");
}

#[test]
fn blocks_at_an_interval_follow_the_clock_and_its_controls() {
    const HOUR: Duration = Duration::from_secs(3_600);
    let code = tempfile::tempdir().unwrap();
    let chain = Chain::new(redb::genesis(), code.path(), Box::new(Memory), Retention::default()).unwrap();
    let settings = Settings { mining: Mining::Interval(HOUR), ..Settings::default() };
    let Running { node, .. } = &Running { node: Node::start(chain, settings).unwrap(), _code: code };
    let mut sender = Sender::new(redb::CHAIN);
    let now = || std::time::UNIX_EPOCH.elapsed().unwrap();
    // Sends a transaction, runs `control`, and checks that its block is `ahead` of the computer's clock.
    let mut check = |ahead: Duration, control: &dyn Fn()| {
        let (mut blocks, before) = (node.subscribe(), now());
        let sent = node.broadcast_blocking(sender.send(1)).unwrap();
        control();
        while node.reader().tx(&sent.hash).is_none() {
            let _ = wait(blocks.recv());
        }
        let included = node.reader().tx(&sent.hash).unwrap();
        let time = Duration::from_nanos(mars_node::chain::block_time(&included.block).0) - ahead;
        let tolerance = Duration::from_secs(1);
        assert!((before - tolerance..now() + tolerance).contains(&time), "{time:?} after {before:?}");
        assert!(included.result().unwrap().is_ok());
    };
    let speed_up = || wait(node.set_mining(Mining::Interval(Duration::from_millis(20)))).unwrap();
    check(Duration::ZERO, &|| drop(node.mine_blocking(1, None).unwrap()));
    check(24 * HOUR, &|| {
        wait(node.increase_time(24 * HOUR)).unwrap();
        speed_up();
    });
    check(24 * HOUR, &|| ());
}

#[test]
fn invalid_transactions_are_rejected() {
    let Running { node, .. } = &start(Mining::Auto);
    let Broadcast { check, included, .. } = node.broadcast_blocking(b"nonsense".to_vec()).unwrap();
    assert_eq!((check.code, check.codespace.as_str(), included.is_none()), (2, "sdk", true));
    let Broadcast { check, .. } = node.broadcast_blocking(vec![0; 3_000_000]).unwrap();
    assert_eq!((check.code, node.reader().height()), (21, 1));
}

#[test]
fn a_stopped_node_returns_an_error() {
    let running = start(Mining::Auto);
    running.node.stop();
    running.node.stop();
    assert_eq!(running.node.mine_blocking(1, None).unwrap_err(), NodeError::Stopped);
    assert_eq!(running.node.reader().height(), 1);
}

/// Storage that takes a while for each block.
struct SlowDisk;

impl Backend for SlowDisk {
    fn load(&mut self) -> Result<Option<Stored>, BackendError> {
        Ok(None)
    }

    fn commit(&mut self, _: &[PendingBlock], _: Retention) -> Result<(), BackendError> {
        std::thread::sleep(Duration::from_millis(50));
        Ok(())
    }

    fn edit(&mut self, _: &[Change], _: &[u8]) -> Result<(), BackendError> {
        Ok(())
    }

    fn replace(&mut self, _: &Stored, _: &Stored) -> Result<(), BackendError> {
        Ok(())
    }
}

#[test]
fn blocks_are_visible_once_they_are_stored() {
    let code = tempfile::tempdir().unwrap();
    let chain = Chain::new(redb::genesis(), code.path(), Box::new(SlowDisk), Retention::default()).unwrap();
    let settings = Settings { mining: Mining::Interval(Duration::from_millis(1)), ..Settings::default() };
    let running = Running { node: Node::start(chain, settings).unwrap(), _code: code };
    let sent = running.node.broadcast_blocking(Sender::new(redb::CHAIN).send(1)).unwrap();
    assert_eq!((sent.check.code, sent.included.is_none()), (0, true));
    while !wait(running.node.pending()).unwrap().is_empty() {}
    wait(running.node.stored()).unwrap();
    assert!(running.node.reader().tx(&sent.hash).is_some());
}
