//! Attack: an inbound memo requests a contract call that would never run.

use mars_types::RefusalCode::MemoAsks;

use super::world::{home, World};
use super::ONE;

#[test]
fn a_memo_that_asks_for_more_than_a_transfer_is_refunded() {
    let mut world = World::new(1_000_000 * ONE, 1_000_000 * ONE);
    world.send(100 * ONE).unwrap();
    let mut returned = |memo: &str| {
        let mut transfer = home(1);
        transfer.memo = Some(memo.into());
        world.receive(transfer).map(drop).map_err(|refusal| refusal.code)
    };
    let deep = format!(r#"{{"wasm":{}{}}}"#, "[".repeat(10_000), "]".repeat(10_000));
    let asks = [
        r#"{"wasm":{"contract":"mars1x","msg":{"a":[1,2.5,null]}}}"#,
        r#" {"other":1,"forward":{"port":"transfer"}}"#,
        r#"{"dest_callback":{"address":"mars1x"}}"#,
        r#"{"wasm":1,"wasm":2}"#,
        // Unparsable here, but another implementation might accept it.
        "{wasm}",
        &deep,
    ];
    for memo in asks {
        assert_eq!(returned(memo), Err(MemoAsks), "{memo:.80}");
    }
    let plain = [
        "",
        "104711",
        "hello",
        "{}",
        r#"{"src_callback":{"address":"x"}}"#,
        r#"[{"wasm":1}]"#,
        r#""wasm""#,
        "ü <&>",
    ];
    for memo in plain {
        assert_eq!(returned(memo), Ok(()), "{memo}");
    }
}
