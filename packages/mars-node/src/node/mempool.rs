//! The transactions that wait for a block.

use std::collections::{HashSet, VecDeque};

use mars_codec::tx::Tx;

/// Transactions in the order of their arrival. Adding or finding one takes constant time.
#[derive(Clone, Default)]
pub(crate) struct Mempool {
    txs: VecDeque<([u8; 32], Vec<u8>)>,
    hashes: HashSet<[u8; 32]>,
    bytes: usize,
}

impl Mempool {
    pub fn len(&self) -> usize {
        self.txs.len()
    }

    pub fn is_empty(&self) -> bool {
        self.txs.is_empty()
    }

    /// The size of all transactions.
    pub fn bytes(&self) -> usize {
        self.bytes
    }

    pub fn contains(&self, hash: &[u8; 32]) -> bool {
        self.hashes.contains(hash)
    }

    /// Adds a transaction, unless it is already there.
    pub fn push(&mut self, hash: [u8; 32], tx: Vec<u8>) {
        if self.hashes.insert(hash) {
            self.bytes += tx.len();
            self.txs.push_back((hash, tx));
        }
    }

    /// Copies of the transactions after the `count` oldest ones.
    pub fn skip(&self, count: usize) -> impl Iterator<Item = Vec<u8>> {
        self.txs.iter().skip(count).map(|(_, tx)| tx.clone())
    }

    /// All transactions, oldest first.
    pub fn to_vec(&self) -> Vec<Vec<u8>> {
        self.oldest(usize::MAX)
    }

    /// The oldest transactions that fit into `max_bytes`. The first one always fits, so that it cannot block
    /// the others.
    pub fn oldest(&self, max_bytes: usize) -> Vec<Vec<u8>> {
        let (mut txs, mut bytes) = (Vec::new(), 0);
        for (_, tx) in &self.txs {
            bytes += tx.len();
            if bytes > max_bytes && !txs.is_empty() {
                break;
            }
            txs.push(tx.clone());
        }
        txs
    }

    /// Removes the `count` oldest transactions.
    pub fn remove_oldest(&mut self, count: usize) {
        for (hash, tx) in self.txs.drain(..count.min(self.txs.len())) {
            self.hashes.remove(&hash);
            self.bytes -= tx.len();
        }
    }

    /// Removes the transactions for which `keep` is false. It is called for the oldest first.
    pub fn retain(&mut self, mut keep: impl FnMut(&[u8; 32], &[u8]) -> bool) {
        for (hash, tx) in std::mem::take(self).txs {
            if keep(&hash, &tx) {
                self.push(hash, tx);
            }
        }
    }
}

impl FromIterator<Vec<u8>> for Mempool {
    fn from_iter<I: IntoIterator<Item = Vec<u8>>>(txs: I) -> Self {
        let mut mempool = Self::default();
        txs.into_iter().for_each(|tx| mempool.push(Tx::hash(&tx), tx));
        mempool
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn mempool(sizes: &[usize]) -> Mempool {
        sizes.iter().map(|size| vec![0; *size]).collect()
    }

    #[test]
    fn a_block_takes_the_oldest_transactions_that_fit_and_at_least_one() {
        let sizes = |max| mempool(&[5, 3, 4, 1]).oldest(max).iter().map(Vec::len).collect::<Vec<_>>();
        assert_eq!([2, 8, 11, 13].map(sizes), [vec![5], vec![5, 3], vec![5, 3], vec![5, 3, 4, 1]]);
    }

    #[test]
    fn removed_transactions_are_neither_found_nor_counted() {
        let mut mempool = mempool(&[5, 3, 3, 4, 1]);
        assert_eq!((mempool.len(), mempool.bytes()), (4, 13));
        mempool.remove_oldest(1);
        assert_eq!((mempool.contains(&Tx::hash(&[0; 5])), mempool.bytes()), (false, 8));
        mempool.retain(|_, tx| tx.len() != 4);
        assert_eq!([3, 4, 1].map(|size| mempool.contains(&Tx::hash(&vec![0; size]))), [true, false, true]);
        assert_eq!((mempool.len(), mempool.bytes()), (2, 4));
    }
}
