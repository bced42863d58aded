//go:build tools

// Package engine imports the command of stock wasmd, so that go.mod and go.sum cover all its dependencies.
// engine/build builds that command directly.
//
// go.mod requires newer versions of the Cosmos SDK, CometBFT, wasmvm and ibc-go than wasmd's own, and bytedance/sonic
// 1.15.5 in place of 1.14.2, which does not compile with Go 1.26. wasmd's replace lines are copied, because Go applies
// those of the main module only.
//
// A move to Cosmos SDK 0.55 must turn the block gas meter back on, because the limits of a transaction and the trial run
// need it, and must put the genesis's six bans into the node, because wasmd drops the circuit module. Account numbers
// become hashes that depend on a transaction's index, so check the trial run, the embedded chain and Keplr. marsd doctor
// must also learn CometBFT's new version. The SDK drops x/protocolpool, which holds our community pool: the move must carry
// over its funds, and keep its released messages and the stored proposals that contain them working.
package engine

import _ "github.com/CosmWasm/wasmd/cmd/wasmd"
