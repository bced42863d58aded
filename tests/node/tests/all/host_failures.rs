//! A failure of the computer halts the chain, and never becomes the result of a transaction.

use std::fs;
use std::path::Path;

use mars_node::{Chain, ChainError, Disk, Retention};

use crate::redb::{genesis, tiny};
use crate::sender::Sender;

fn open(home: &Path) -> Chain {
    let disk = Disk::open(&home.join("chain.redb")).unwrap();
    Chain::new(genesis(), &home.join("code"), Box::new(disk), Retention::default()).unwrap()
}

/// Produces a block with `tx`, and returns its log.
fn mine(chain: &mut Chain, tx: &[u8]) -> Result<String, ChainError> {
    let time = chain.reader().time().0 + 1;
    Ok(chain.produce_block(vec![tx.to_vec()], time)?.results[0].log.clone())
}

#[test]
fn a_transaction_can_be_repeated_after_code_could_not_be_written_or_read() {
    let home = tempfile::tempdir().unwrap();
    let (codes, aside) = (home.path().join("code/state/wasm"), home.path().join("aside"));
    let mut sender = Sender::new(genesis().chain_id.leak());
    // A contract's own failure is a result like any other.
    for (tx, trap) in [(sender.store(tiny(0)), false), (sender.instantiate(1), true)] {
        let mut chain = open(home.path());
        let height = chain.reader().height();
        fs::rename(&codes, &aside).unwrap();
        assert!(!chain.simulate(&tx).is_ok());
        assert_eq!(chain.app().vm.host_failure(), None, "a simulation halts nothing");
        let error = mine(&mut chain, &tx).unwrap_err();
        assert!(error.to_string().contains("Error opening Wasm file"), "{error}");
        assert_eq!(chain.require_running(), Err(error));
        drop(chain);

        fs::rename(&aside, &codes).unwrap();
        let mut chain = open(home.path());
        assert_eq!(chain.reader().height(), height);
        let log = mine(&mut chain, &tx).unwrap();
        assert!(if trap { log.contains("guest/host communication") } else { log.is_empty() }, "{log}");
    }
}
