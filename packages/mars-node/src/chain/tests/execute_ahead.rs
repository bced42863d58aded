//! Tests that executing transactions before their block is produced gives the same block.

use crate::dev::unsigned_tx;
use crate::proto::any;
use crate::proto::cosmos::bank::v1beta1::MsgSend;
use crate::proto::cosmos::base::v1beta1::Coin;
use crate::{Chain, Genesis, Memory, Retention, address, bank, coin};

const SENDER: [u8; 20] = [1; 20];

fn chain(code: &tempfile::TempDir) -> Chain {
    let genesis =
        Genesis::new("ahead", "mars", "umars").with_account(address::encode("mars", &SENDER), "10umars");
    let mut chain = Chain::new(genesis, code.path(), Box::new(Memory), Retention::default()).unwrap();
    chain.edit(|ctx| ctx.overrides().impersonate_everyone(true)).unwrap().unwrap();
    chain
}

fn sends(amounts: &[u64]) -> Vec<Vec<u8>> {
    let send = |amount: &u64| MsgSend {
        from_address: address::encode("mars", &SENDER),
        to_address: address::encode("mars", &[2; 20]),
        amount: vec![Coin { denom: "umars".to_owned(), amount: amount.to_string() }],
    };
    amounts.iter().map(|amount| unsigned_tx(vec![any(&send(amount))], 0, 200_000, &[])).collect()
}

#[test]
fn executing_ahead_never_changes_a_block() {
    let unchanged: fn(&mut Chain) = |_| ();
    let drained: fn(&mut Chain) = |chain| {
        let one = coin::Coin::new("umars", 1_u64);
        chain.edit(|ctx| bank::overwrite(ctx, &SENDER, &one)).unwrap().unwrap();
    };
    let advanced: fn(&mut Chain) = |chain| {
        chain.produce_block(Vec::new(), chain.reader().time().0 + 1).unwrap();
    };
    // The amounts of the block, its delay, what happens before it, and whether the work can be reused.
    for (amounts, delay, meanwhile, is_reused) in [
        (&[4, 5][..], 0, unchanged, true),
        (&[4, 5, 6], 0, unchanged, true),
        (&[4], 0, unchanged, false),
        (&[5, 4], 0, unchanged, false),
        (&[4, 5], 1, unchanged, false),
        (&[4, 5], 0, drained, false),
        (&[4, 5], 0, advanced, false),
    ] {
        let folders = [(); 2].map(|()| tempfile::tempdir().unwrap());
        let [mut ahead, mut plain] = folders.each_ref().map(chain);
        let time = plain.reader().time().0 + 10;
        for arrived in [&[4][..], &[4, 5]] {
            ahead.execute_ahead(|executed| sends(arrived).into_iter().skip(executed), time);
        }
        meanwhile(&mut ahead);
        meanwhile(&mut plain);
        let txs = sends(amounts);
        let given = txs[0].as_ptr();
        let block = ahead.produce_block(txs, time + delay).unwrap();
        assert_eq!(block, plain.produce_block(sends(amounts), time + delay).unwrap());
        // The block has the copy of a transaction that was executed.
        assert_eq!(block.txs[0].as_ptr() != given, is_reused, "{amounts:?} {delay}");
    }
}
