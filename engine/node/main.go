// Command marschaind is the node of the Mars chain, and the client of its validators and multisig signers.
//
// It runs wasmd's app with the rules of the package consensus. This package has what each node may decide for itself:
// its mempool, how it fills and when it executes a block, the gas price and estimates. engine/build sets the address
// prefix, the home folder and the version when it links the binary.
//
//   - app.go: building the app, and the order of a transaction's checks, which is consensus
//   - queue.go, bids.go, replacement.go, relayers.go: which transactions wait in the mempool, and in which order
//   - auction.go, light_trial.go: filling a block in a trial run
//   - execution.go: executing that trial run, and a proposal during the votes
//   - price.go: the recommended gas price
//   - estimate.go, simulate_gov.go: gas estimates, and simulating a proposal's messages
//   - health_check.go, health_check_blocks.go, health_check_users.go: whether the chain could go on after those messages
//   - requests.go, queries.go, ranges.go, simulations.go, embedded_tx.go: serving requests without disturbing a block
//   - verified.go, database.go: verifying a signature only once, tuning the database, and surviving a crash
//   - repair_index.go, reindex/: repairing the index of transactions and blocks, at every start and on request
//   - export.go: exporting the state, and starting a chain from it
//   - main.go, commands.go, settings.go, godebug.go, genesis.go: the command line and the default settings
package main

import (
	"fmt"
	"os"
	"runtime/debug"

	wasmd "github.com/CosmWasm/wasmd/app"
	wasmtypes "github.com/CosmWasm/wasmd/x/wasm/types"
	servercmd "github.com/cosmos/cosmos-sdk/server/cmd"
	sdk "github.com/cosmos/cosmos-sdk/types"
)

// The SDK keeps the address format in a global, which must be set before anything encodes an address.
func init() {
	addresses := sdk.GetConfig()
	addresses.SetAddressVerifier(wasmtypes.VerifyAddressLen())
	addresses.SetBech32PrefixForAccount(wasmd.Bech32PrefixAccAddr, wasmd.Bech32PrefixAccPub)
	addresses.SetBech32PrefixForConsensusNode(wasmd.Bech32PrefixConsAddr, wasmd.Bech32PrefixConsPub)
	addresses.SetBech32PrefixForValidator(wasmd.Bech32PrefixValAddr, wasmd.Bech32PrefixValPub)
	addresses.Seal()
}

func main() {
	// Half as many collections as Go's default, for half as much heap again.
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(200)
	}
	if err := runCommand(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func runCommand() error {
	if err := keepGoDefaults(); err != nil {
		return err
	}
	root, err := rootCommand()
	if err != nil {
		return err
	}
	return servercmd.Execute(root, "", wasmd.DefaultNodeHome)
}
