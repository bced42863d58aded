//! Compiling is the most expensive thing that a node does, so it compiles each code once.

use std::{fs, thread};

use mars_exec::wasm::Vm;
use mars_node::{Chain, Dev, Retention};

use crate::redb::{CHAIN, modules, open, tiny};
use crate::sender::{Sender, probe};

/// Simulates a transaction and includes it, as clients do.
fn send(chain: &mut Chain, tx: Vec<u8>) {
    assert_eq!(chain.simulate(&tx).log, "");
    let time = chain.reader().time().0 + 1;
    assert_eq!(chain.produce_block(vec![tx], time).unwrap().results[0].log, "");
}

#[test]
fn a_code_is_compiled_once_for_simulations_blocks_calls_and_restarts() {
    let (home, mut sender) = (tempfile::tempdir().unwrap(), Sender::new(CHAIN));
    let mut chain = open(home.path(), Retention::default());
    for tx in [sender.store(probe()), sender.store(probe()), sender.instantiate(1), sender.instantiate(2)] {
        send(&mut chain, tx);
    }
    assert_eq!(chain.app().vm.compilations(), 1);
    drop(chain);

    let mut chain = open(home.path(), Retention::default());
    send(&mut chain, sender.instantiate(1));
    assert_eq!(chain.app().vm.compilations(), 0);
}

#[test]
fn a_restart_deletes_compiled_code_that_has_a_hole_or_was_never_run() {
    let (home, mut sender) = (tempfile::tempdir().unwrap(), Sender::new(CHAIN));
    let mut chain = open(home.path(), Retention::default());
    send(&mut chain, sender.store(probe()));
    send(&mut chain, sender.instantiate(1));
    let module = modules(home.path()).remove(0);
    chain.app().vm.store(&tiny(0), false).unwrap();
    assert_eq!(modules(home.path()).len(), 2);
    drop(chain);

    // What a power failure can leave.
    let mut bytes = fs::read(&module).unwrap();
    let middle = bytes.len() / 2;
    bytes[middle..].fill(0);
    fs::write(&module, bytes).unwrap();
    for compilations in [1, 0] {
        let mut chain = open(home.path(), Retention::default());
        send(&mut chain, sender.instantiate(1));
        assert_eq!(chain.app().vm.compilations(), compilations);
        assert_eq!(modules(home.path()), std::slice::from_ref(&module));
    }
}

#[test]
fn threads_that_need_the_same_code_wait_for_one_compilation() {
    let home = tempfile::tempdir().unwrap();
    let (vm, code) = (&Vm::new(home.path()).unwrap(), &probe());
    thread::scope(|scope| {
        for persist in [false, true, false, true] {
            scope.spawn(move || vm.store(code, persist).unwrap());
        }
    });
    assert_eq!(vm.compilations(), 1);
}

#[test]
fn of_many_codes_the_first_invalid_one_is_reported_every_time() {
    let home = tempfile::tempdir().unwrap();
    let vm = Vm::new(home.path()).unwrap();
    let codes: [&[u8]; 4] = [&tiny(0), b"first", &tiny(1), b"second"];
    for _ in 0..2 {
        let error = vm.store(b"first", true).unwrap_err();
        assert_eq!(vm.store_all(&codes), Err((codes[1], error)));
    }
}

#[tokio::test]
async fn a_dump_has_its_codes_compiled_once() {
    let (source, target) = (Dev::start().await.unwrap(), Dev::start().await.unwrap());
    for number in [0, 1, 2, 1] {
        source.store_code(&source.accounts()[0], tiny(number)).await.unwrap();
    }
    for _ in 0..2 {
        target.load(source.dump().await.unwrap()).await.unwrap();
        assert_eq!(target.reader().app().vm.compilations(), 3);
    }
}
