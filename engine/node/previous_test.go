//go:build nightly

package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	wasmtypes "github.com/CosmWasm/wasmd/x/wasm/types"
	abciclient "github.com/cometbft/cometbft/abci/client"
	abci "github.com/cometbft/cometbft/abci/types"
	dbm "github.com/cosmos/cosmos-db"
	"github.com/stretchr/testify/require"
)

// The test must be linked with the address prefix of that node, as `make test-sim` does.
func TestThePreviousReleaseAgreesWithRandomBlocks(t *testing.T) {
	c := newCrowd(t, ours, 3)
	previous := c.startOnCopy(os.Getenv("MARS_PREVIOUS_NODE"))
	c.play(1_000, func(txs [][]byte, results []*abci.ExecTxResult) {
		block := must(previous.FinalizeBlock(t.Context(), blockOf(c.LastBlockHeight(), txs)))
		must(previous.Commit(t.Context(), &abci.RequestCommit{}))
		require.Equal(t, c.LastCommitID().Hash, block.AppHash)
		for i, result := range block.TxResults {
			result.Log = results[i].Log // is not consensus
			require.Equal(t, results[i].String(), result.String())
		}
	})
}

// startOnCopy starts a node's binary on a copy of the chain's state, without CometBFT.
func (c *chain) startOnCopy(program string) abciclient.Client {
	home := c.t.TempDir()
	write := func(content []byte, path ...string) {
		file := filepath.Join(home, filepath.Join(path...))
		require.NoError(c.t, os.MkdirAll(filepath.Dir(file), 0o700))
		require.NoError(c.t, os.WriteFile(file, content, 0o600))
	}
	write(fmt.Appendf(nil, `{"chain_id": %q}`, chainID), "config", "genesis.json")
	c.WasmKeeper.IterateCodeInfos(c.state(), func(id uint64, code wasmtypes.CodeInfo) bool {
		write(must(c.WasmKeeper.GetByteCode(c.state(), id)), "wasm", "wasm", "state", "wasm", fmt.Sprintf("%x.wasm", code.CodeHash))
		return false
	})
	db, all := must(dbm.NewDB("application", dbm.GoLevelDBBackend, filepath.Join(home, "data"))), must(c.db.Iterator(nil, nil))
	for ; all.Valid(); all.Next() {
		require.NoError(c.t, db.Set(all.Key(), all.Value()))
	}
	require.NoError(c.t, all.Close())
	require.NoError(c.t, db.Close())

	socket := "unix://" + filepath.Join(home, "abci")
	node := exec.CommandContext(c.t.Context(), program, "start", "--home", home, "--with-comet=false", "--address", socket,
		"--minimum-gas-prices", minGasPrices, "--grpc.enable=false", "--log_level", "error")
	node.Stdout, node.Stderr = os.Stderr, os.Stderr
	require.NoError(c.t, node.Start(), "MARS_PREVIOUS_NODE must name what engine/build-previous prints")
	c.t.Cleanup(func() { _ = node.Wait() }) // reports that the test's end has killed it
	require.Eventually(c.t, func() bool {
		_, err := os.Stat(filepath.Join(home, "abci"))
		return err == nil
	}, time.Minute, 100*time.Millisecond, "the node did not start")
	client := abciclient.NewSocketClient(socket, true)
	require.NoError(c.t, client.Start())
	return client
}
