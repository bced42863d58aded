//! Chooses the top-ups that a transaction carries. None of them may make it fail.

use cosmwasm_std::Uint128;
use mars_types::token::TOP_UP;

/// The signer pays for top-ups, so neither a contract nor a node may ask for more. A proposal can pay this many.
const MAX_TOP_UPS: usize = 32;

/// Whether an account with these coins is topped up. If any shortfall counted, a top-up would follow every fee.
pub fn is_short(coins: Uint128) -> bool {
    coins.u128() < TOP_UP.u128() / 2
}

/// The top-ups that no simulation has ruled out yet.
pub struct TopUps<T> {
    /// The index of the first top-up among the transaction's messages.
    start: usize,
    waiting: Vec<T>,
    limit: usize,
}

impl<T> TopUps<T> {
    /// Top-ups that follow `start` other messages.
    pub fn after(start: usize, waiting: Vec<T>) -> Self {
        Self { start, waiting, limit: MAX_TOP_UPS }
    }

    /// The top-ups to simulate next.
    pub fn batch(&self) -> &[T] {
        self.waiting.get(..self.limit).unwrap_or(&self.waiting)
    }

    /// Drops the top-up that a failed simulation names, because the bank refuses to pay the chain's modules. After
    /// any other failure, such as a lack of gas, it shrinks the batch.
    pub fn reject(&mut self, log: &str) {
        let named = failed_message(log).filter(|_| !log.contains("out of gas"));
        match named.and_then(|index| index.checked_sub(self.start)) {
            Some(refused) if refused < self.batch().len() => drop(self.waiting.remove(refused)),
            _ => self.shrink(),
        }
    }

    /// Leaves out the last quarter of the batch.
    pub fn shrink(&mut self) {
        self.limit = self.batch().len() * 3 / 4;
    }
}

fn failed_message(log: &str) -> Option<usize> {
    log.split_once("message index: ")?.1.split(':').next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::vectors::{cases, field};

    const START: usize = 2;

    /// The chain's error for a transaction with these top-ups.
    fn failure(batch: &[usize], refused: &[usize], room: usize) -> Option<String> {
        match batch.iter().take(room).position(|payee| refused.contains(payee)) {
            Some(at) => {
                Some(format!("failed to execute message; message index: {}: unauthorized", START + at))
            }
            None => (batch.len() > room).then(|| format!("message index: {}: out of gas", START + room)),
        }
    }

    #[test]
    fn shared_vectors() {
        for case in cases("conversions", "top_ups") {
            let (payees, refused) = (0..field(&case, "payees"), field::<Vec<usize>>(&case, "refused"));
            let mut top_ups = TopUps::after(START, payees.clone().collect());
            let mut simulations = 0;
            while !top_ups.batch().is_empty() {
                simulations += 1;
                let Some(log) = failure(top_ups.batch(), &refused, field(&case, "room")) else { break };
                top_ups.reject(&log);
            }
            let left_out: Vec<usize> = payees.filter(|payee| !top_ups.batch().contains(payee)).collect();
            assert_eq!(left_out, field::<Vec<usize>>(&case, "left_out"), "{case}");
            assert_eq!(simulations, field::<usize>(&case, "simulations"), "{case}");
        }
        for case in cases("conversions", "short_of_coins") {
            assert_eq!(is_short(field(&case, "coins")), field::<bool>(&case, "is_short"), "{case}");
        }
    }

    #[test]
    fn an_index_outside_the_batch_blames_no_payee() {
        for index in ["1", "6", "99999999999999999999999"] {
            let mut top_ups = TopUps::after(START, vec![0, 1, 2, 3]);
            top_ups.reject(&format!("failed to execute message; message index: {index}: no"));
            assert_eq!(top_ups.batch(), [0, 1, 2]);
        }
    }
}
