//! Codes that are stored in a simulation: the transaction does not compile them again, and what never follows is deleted.

use std::path::Path;

use mars_exec::wasm::Vm;

use crate::redb::tiny;

fn files(home: &Path) -> usize {
    std::fs::read_dir(home.join("state/wasm")).unwrap().count()
}

#[test]
fn a_simulated_code_is_missing_until_a_transaction_stores_it() {
    let home = tempfile::tempdir().unwrap();
    let vm = Vm::new(home.path()).unwrap();
    let checksum = vm.store(&tiny(0), false).unwrap();
    let error = "Error calling the VM: Cache error: Error opening Wasm file for reading";
    assert_eq!(vm.code(&checksum).unwrap_err().0, error);
    assert_eq!(vm.analyze(&checksum).unwrap_err().0, error);
    assert_eq!(vm.store(&tiny(0), true).unwrap(), checksum);
    assert_eq!(vm.code(&checksum).unwrap(), tiny(0));
    assert_eq!(vm.analyze(&checksum).unwrap().entrypoints.len(), 1);
}

#[test]
fn simulations_fill_no_disk_and_delete_nothing_that_was_stored() {
    let home = tempfile::tempdir().unwrap();
    let vm = Vm::new(home.path()).unwrap();
    let stored = [vm.store(&tiny(0), true).unwrap(), vm.store(&tiny(1), false).unwrap()];
    vm.store(&tiny(1), true).unwrap();
    for number in 0..40 {
        vm.store(&tiny(number), false).unwrap();
    }
    assert_eq!(files(home.path()), 2 + 16);
    assert_eq!(crate::redb::files(&home.path().join("cache")).len(), 2 + 16);
    for (checksum, number) in stored.iter().zip(0..) {
        assert_eq!(vm.code(checksum).unwrap(), tiny(number));
    }
    // One that was deleted in the meantime is compiled again.
    let deleted = vm.store(&tiny(5), true).unwrap();
    assert_eq!(vm.code(&deleted).unwrap(), tiny(5));
}
