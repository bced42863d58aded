//go:build tools

// Package engine imports the command of stock wasmd, so that go.mod and go.sum cover all its dependencies.
// engine/build builds that command directly.
//
// go.mod requires newer versions of the Cosmos SDK, CometBFT, wasmvm and ibc-go than wasmd's own, and bytedance/sonic
// 1.15.5 in place of 1.14.2, which does not compile with Go 1.26. wasmd's replace lines are copied, because Go applies
// those of the main module only.
//
// The move to wasmd 0.80, with Cosmos SDK 0.55, needs one plan, and must:
//
//   - turn the block gas meter back on, because the limits of a transaction and the trial run need it
//   - put the genesis's six bans into the node, because wasmd drops the circuit module
//   - delete the stores of circuit, group, nft and epochs
//   - carry over the funds of x/protocolpool, and keep its messages and the stored proposals that contain them working
//   - run the migration of fee grants, or the first one that expires halts the chain
//   - weigh or disable MsgRotateConsPubKey
//   - try the trial run, the embedded chain and every signer with new account numbers, which are hashes of at least 2⁶³
//   - try Hermes against ibc-go 11, and teach marsd doctor CometBFT's new version
//   - drop our check of contract messages in consensus/signing.go, if wasmd's own refuses the same
package engine

import _ "github.com/CosmWasm/wasmd/cmd/wasmd"
