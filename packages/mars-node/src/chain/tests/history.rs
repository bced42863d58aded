//! Tests that a chain on disk stores all blocks and finds transactions in old ones.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

use proptest::prelude::{Just, ProptestConfig, Strategy, prop_oneof, proptest};
use proptest::sample::select;

use crate::chain::block::Block;
use crate::dev::unsigned_tx;
use crate::proto::any;
use crate::proto::cosmos::bank::v1beta1::MsgSend;
use crate::proto::cosmos::base::v1beta1::Coin;
use crate::tx::Tx;
use crate::{Chain, Disk, Genesis, Included, Memory, Query, Reader, Retention, address, auth};

const ADA: [u8; 20] = [1; 20];
const BEN: [u8; 20] = [2; 20];

fn text(account: [u8; 20]) -> String {
    address::encode("mars", &account)
}

fn genesis(id: &str) -> Genesis {
    let coins = "1000000umars";
    Genesis::new(id, "mars", "umars").with_account(text(ADA), coins).with_account(text(BEN), coins)
}

/// Block memory for a few transactions, and for any number of them.
const SMALL: usize = 10_000;
const UNLIMITED: usize = usize::MAX;

fn open(home: &Path, block_memory: usize) -> Chain {
    let disk = Disk::open(&home.join("chain.redb")).unwrap().with_block_memory(block_memory);
    Chain::new(genesis("history"), &home.join("code"), Box::new(disk), Retention::default()).unwrap()
}

fn in_memory(code: &Path) -> Chain {
    let retention = Retention { blocks: 1_000, states: 5 };
    Chain::new(genesis("history"), code, Box::new(Memory), retention).unwrap()
}

/// Produces a block, with a transaction if there is a sender.
fn mine(chain: &mut Chain, from: Option<[u8; 20]>) {
    chain.edit(|ctx| ctx.overrides().impersonate_everyone(true)).unwrap().unwrap();
    let txs = from.map(|from| {
        let sequence = auth::get(&chain.reader().context(), &from).unwrap().unwrap().sequence();
        let amount = vec![Coin { denom: "umars".to_owned(), amount: (1 + sequence).to_string() }];
        let send = MsgSend { from_address: text(from), to_address: text(BEN), amount };
        unsigned_tx(vec![any(&send)], sequence, 200_000, &[])
    });
    let time = chain.reader().time().0 + 1;
    let block = chain.produce_block(txs.into_iter().collect(), time).unwrap();
    assert!(block.results.iter().all(|result| result.code == 0), "{:?}", block.results);
}

fn places(found: Vec<Included>) -> Vec<(u64, u32)> {
    found.iter().map(|tx| (tx.block.height(), tx.index)).collect()
}

/// All blocks and search results of `reader`.
fn everything(reader: &Reader) -> BTreeMap<String, String> {
    let mut all = BTreeMap::new();
    all.insert("lowest".to_owned(), reader.lowest().to_string());
    for height in 1..=reader.height() {
        let block = reader.block(height).unwrap_or_else(|| panic!("block {height}"));
        let hash = block.id.hash.as_bytes().try_into().unwrap();
        assert_eq!(reader.block_by_hash(&hash).as_ref(), Some(&block));
        for bytes in &block.txs {
            let found = reader.tx(&Tx::hash(bytes)).unwrap_or_else(|| panic!("a transaction of {height}"));
            assert_eq!((&found.block, found.bytes()), (&block, bytes.as_slice()));
        }
        all.insert(format!("block {height}"), format!("{block:?}"));
    }
    let (ada, ben) = (text(ADA), text(BEN));
    for query in [
        format!("transfer.sender = '{ada}'"),
        format!("transfer.sender = '{ben}' AND transfer.amount CONTAINS 'umars' AND tx.height > 7"),
        format!("tx.acc_seq = '{ada}'"),
        "tx.height >= 3 AND tx.height < 40".to_owned(),
        "message.action EXISTS".to_owned(),
    ] {
        let parsed = Query::parse(&query).unwrap();
        for (descending, skip, limit) in [(false, 0, 100), (true, 0, 3), (false, 5, 4)] {
            let found = reader.search_txs(&parsed, descending, skip, limit);
            let text = format!("{} {:?}", found.total, places(found.items));
            all.insert(format!("{query} {descending} {skip}"), text);
        }
    }
    let heights = reader.search_blocks(&Query::parse("block.height > 2").unwrap(), true, 1, 4);
    let blocks: Vec<u64> = heights.items.iter().map(|block| block.height()).collect();
    all.insert("blocks".to_owned(), format!("{} {blocks:?}", heights.total));
    assert!(reader.tx(&[9; 32]).is_none() && reader.block_by_hash(&[9; 32]).is_none());
    all
}

#[derive(Debug, Clone, Copy)]
enum Step {
    Mine(u8),
    Snapshot,
    /// To any snapshot, also one of another branch of the history.
    Revert(usize),
    Reset,
    Reopen,
}

fn steps() -> impl Strategy<Value = Vec<Step>> {
    let step = prop_oneof![
        4 => (1..30_u8).prop_map(Step::Mine),
        2 => Just(Step::Snapshot),
        2 => (0..4_usize).prop_map(Step::Revert),
        1 => Just(Step::Reset),
        1 => Just(Step::Reopen),
    ];
    proptest::collection::vec(step, 1..9)
}

/// After any steps, a chain on disk must have the same blocks as one that keeps all of them in memory.
fn compare(steps: Vec<Step>, block_memory: usize) {
    let home = tempfile::tempdir().unwrap();
    let code = tempfile::tempdir().unwrap();
    let (mut disk, mut memory) = (open(home.path(), block_memory), in_memory(code.path()));
    let mut snapshots = Vec::new();
    for step in steps {
        match step {
            Step::Mine(blocks) => {
                for number in 0..blocks {
                    let from = [None, Some(ADA), Some(BEN)][usize::from(number) % 3];
                    mine(&mut disk, from);
                    mine(&mut memory, from);
                }
            }
            Step::Snapshot => snapshots.push((disk.snapshot(), memory.snapshot())),
            Step::Revert(index) => {
                if let Some((on_disk, in_memory)) = snapshots.get(index) {
                    disk.revert(on_disk).unwrap();
                    memory.revert(in_memory).unwrap();
                }
            }
            Step::Reset => {
                disk.reset(None).unwrap();
                memory.reset(None).unwrap();
            }
            Step::Reopen => {
                snapshots.clear();
                drop(disk);
                disk = open(home.path(), block_memory);
            }
        }
        let (on_disk, in_memory) = (everything(&disk.reader()), everything(&memory.reader()));
        for (query, expected) in &in_memory {
            assert_eq!(on_disk.get(query), Some(expected), "{query} after {step:?}");
        }
        assert_eq!(on_disk.len(), in_memory.len());
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(18))]

    #[test]
    fn all_blocks_are_stored_and_found(steps in steps(), block_memory in select(&[0, SMALL, UNLIMITED][..])) {
        let steps = [vec![Step::Mine(25), Step::Snapshot], steps, vec![Step::Mine(3), Step::Reopen]].concat();
        compare(steps, block_memory);
    }
}

#[test]
fn blocks_after_a_revert_are_found_after_a_restart() {
    for replaced in [1, 3, 8] {
        let steps = vec![
            Step::Mine(40),
            Step::Snapshot,
            Step::Mine(8),
            Step::Revert(0),
            Step::Mine(replaced),
            Step::Reopen,
            Step::Mine(29),
        ];
        compare(steps.clone(), UNLIMITED);
        compare(steps, SMALL);
    }
}

#[test]
fn blocks_that_replace_archived_ones_are_found_after_a_restart() {
    for back in [Step::Reset, Step::Revert(0)] {
        let steps = [
            Step::Mine(2),
            Step::Snapshot,
            Step::Mine(40),
            back,
            Step::Mine(2),
            Step::Reopen,
            Step::Mine(25),
        ];
        compare(steps.to_vec(), UNLIMITED);
    }
}

#[test]
fn large_blocks_leave_memory_early() {
    let home = tempfile::tempdir().unwrap();
    let mut chain = open(home.path(), SMALL);
    let mut blocks = Vec::new();
    for _ in 0..12 {
        mine(&mut chain, Some(ADA));
        blocks.push(Arc::downgrade(&chain.reader().block(0).unwrap()));
    }
    // This waits until the storage thread has finished with the last block.
    mine(&mut chain, None);
    let alive: Vec<bool> = blocks.iter().map(|block| block.strong_count() > 0).collect();
    let count = alive.iter().filter(|alive| **alive).count();
    assert!(alive.is_sorted() && (2..=4).contains(&count), "{alive:?}");
}

#[test]
fn an_archived_block_is_decoded_once_and_belongs_to_its_branch() {
    let home = tempfile::tempdir().unwrap();
    let mut chain = open(home.path(), 0);
    for sender in [ADA, BEN] {
        chain.reset(None).unwrap();
        mine(&mut chain, Some(sender));
        let produced = Block::clone(&chain.reader().block(1).unwrap());
        mine(&mut chain, Some(sender));
        let archived = chain.reader().block(1).unwrap();
        assert_eq!(*archived, produced);
        assert!(Arc::ptr_eq(&archived, &chain.reader().tx(&Tx::hash(&produced.txs[0])).unwrap().block));
    }
}

#[test]
fn past_states_and_exports_do_not_depend_on_block_memory() {
    let [small, unlimited] = [SMALL, UNLIMITED].map(|block_memory| {
        let home = tempfile::tempdir().unwrap();
        let mut chain = open(home.path(), block_memory);
        (0..25).for_each(|_| mine(&mut chain, Some(ADA)));
        drop(chain);
        let chain = open(home.path(), block_memory);
        let past = |height| {
            let reader = chain.reader().at(height).unwrap();
            (reader.time(), auth::get(&reader.context(), &ADA).unwrap().unwrap().sequence())
        };
        ((1..=25).map(past).collect::<Vec<_>>(), chain.stored().blocks)
    });
    assert_eq!(small, unlimited);
    assert_eq!((small.0[0].1, small.1.len()), (1, 20));
}

#[test]
fn an_export_fails_if_the_archive_cannot_be_read() {
    let home = tempfile::tempdir().unwrap();
    let mut chain = open(home.path(), SMALL);
    (0..12).for_each(|_| mine(&mut chain, Some(ADA)));
    let reader = chain.reader();
    assert_eq!(reader.export().unwrap().blocks.len(), 12);
    drop(chain);
    assert_eq!(reader.export().err().unwrap().0, "block 1 cannot be read from the archive");
}

#[test]
fn blocks_that_are_committed_together_can_exceed_block_memory() {
    let (home, code) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
    let (mut disk, mut memory) = (open(home.path(), SMALL), in_memory(code.path()));
    mine(&mut disk, None);
    mine(&mut memory, None);
    for _ in 0..10 {
        mine(&mut memory, Some(ADA));
        let block = memory.reader().block(0).unwrap();
        disk.make_block(block.txs.clone(), memory.reader().time().0).unwrap();
    }
    disk.commit_blocks().unwrap();
    let by_ada = Query::parse(&format!("transfer.sender = '{}'", text(ADA))).unwrap();
    let found = |chain: &Chain| places(chain.reader().search_txs(&by_ada, false, 0, 100).items);
    assert_eq!((found(&disk), found(&disk).len()), (found(&memory), 10));
}

#[test]
fn a_lower_retention_removes_old_blocks() {
    let home = tempfile::tempdir().unwrap();
    let mut chain = open(home.path(), UNLIMITED);
    (0..50).for_each(|_| mine(&mut chain, Some(ADA)));
    assert_eq!(chain.reader().lowest(), 1);
    drop(chain);
    let disk = Disk::open(&home.path().join("chain.redb")).unwrap();
    let retention = Retention { blocks: 10, states: 5 };
    let mut chain =
        Chain::new(genesis("history"), &home.path().join("code"), Box::new(disk), retention).unwrap();
    assert_eq!(chain.reader().lowest(), 41);
    mine(&mut chain, None);
    drop(chain);
    let chain = open(home.path(), UNLIMITED);
    assert_eq!((chain.reader().lowest(), chain.reader().block(41).is_none()), (42, true));
}
