//! The comparison ignores only what changes from one build of wasmd to the next.

use mars_conformance::compare::without_locations;

#[test]
fn details_of_the_build_are_ignored() {
    let located = "no such code [CosmWasm/wasmd@v0.61.15/x/wasm/types/errors.go:1] with gas used: '7'";
    assert_eq!(without_locations(located), "no such code with gas used: '7'");
    assert_eq!(without_locations("recovered: nil\nstack:\ngoroutine 1"), "recovered: nil");
    assert_eq!(without_locations("proto:\u{a0}invalid field number"), "proto: invalid field number");
}

#[test]
fn everything_else_is_compared() {
    let text = "index out of range [1] with\u{a0}length 1";
    assert_eq!(without_locations(text), text);
}
