//go:build nightly

package reindex

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// stop is a signal, and the line of the node's log at which it is sent.
type stop struct {
	signal syscall.Signal
	block  int // the line counts from this block with transactions on; the first may be one that the handshake replays
	line   string
}

var stops = []stop{
	{syscall.SIGTERM, 3, "finalized block"},
	{syscall.SIGKILL, 3, "indexed block events"},
	{syscall.SIGTERM, 3, "committed state"},
	{syscall.SIGKILL, 3, "committed state"},
	{syscall.SIGTERM, 3, "indexed block events"},
	// These interrupt a block, its replay, and then the indexing of that replay.
	{syscall.SIGKILL, 3, "finalized block"},
	{syscall.SIGKILL, 1, "finalized block"},
	{syscall.SIGKILL, 1, "indexed block events"},
	{syscall.SIGTERM, 1, "finalized block"},
	{syscall.SIGKILL, 2, "executed block"},
}

func TestTheIndexHasEveryTransactionAfterTwentyRestartsUnderLoad(t *testing.T) {
	v := newValidator(t)
	endLoad := v.load()
	for i := range 20 {
		next := stops[i%len(stops)]
		running := v.start()
		for range next.block {
			running.await("a block with transactions", func(line string) bool {
				return strings.Contains(line, "finalized block") && !strings.Contains(line, "num_txs_res=0")
			})
		}
		if next.line != "finalized block" {
			running.awaitText(next.line)
		}
		running.stop(next.signal)
	}
	endLoad()
	txs := v.checkIndex()
	repairs := strings.Count(v.log.String(), "repaired the index")
	t.Logf("the index has all %d transactions, after %d repairs", txs, repairs)
	require.Positive(t, repairs, "no stop left a hole, so this test has shown nothing")

	// The command rebuilds the same index from nothing.
	require.Contains(t, v.run("repair-index"), "blocks repaired: none")
	require.NoError(t, os.RemoveAll(filepath.Join(v.home, "data", "tx_index.db")))
	require.Contains(t, v.run("repair-index"), fmt.Sprintf("transactions indexed: %d\n", txs))
	require.Equal(t, txs, v.checkIndex())
}

// checkIndex starts the node, compares its index with all blocks over RPC, and returns the number of transactions.
func (v *validator) checkIndex() (txs int) {
	t, ctx := v.t, v.t.Context()
	running := v.start()
	defer running.stop(syscall.SIGTERM)
	running.awaitText("Starting RPC HTTP server")
	last := must(v.rpc.Status(ctx)).SyncInfo.LatestBlockHeight
	// The indexer works in order, so it has then finished the blocks up to last.
	running.await("the indexer", func(line string) bool {
		return strings.Contains(line, "indexed block events") && strings.Contains(line, fmt.Sprintf("height=%d ", last+2))
	})

	one := 1
	for height := int64(1); height <= last; height++ {
		blocks := must(v.rpc.BlockSearch(ctx, fmt.Sprint("block.height = ", height), nil, nil, ""))
		require.Equal(t, 1, blocks.TotalCount, "block %d", height)
		block, results := must(v.rpc.Block(ctx, &height)).Block, must(v.rpc.BlockResults(ctx, &height))
		for i, tx := range block.Txs {
			found, err := v.rpc.Tx(ctx, tx.Hash(), false)
			require.NoError(t, err, "block %d", height)
			require.Equal(t, height, found.Height)
			require.Equal(t, *results.TxsResults[i], found.TxResult)
			require.Zero(t, found.TxResult.Code, found.TxResult.Log)
		}
		txs += len(block.Txs)
	}
	require.Equal(t, txs, must(v.rpc.TxSearch(ctx, "message.module = 'bank'", false, &one, &one, "")).TotalCount)

	refusal, err := v.command("repair-index").CombinedOutput()
	require.Error(t, err)
	require.Equal(t, "another process is using the node's data in "+v.home+"/data; stop the node first\n", string(refusal))
	return txs
}
