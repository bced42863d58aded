package reindex

import (
	"fmt"
	"os"
	"testing"

	abci "github.com/cometbft/cometbft/abci/types"
	"github.com/stretchr/testify/require"
)

func TestAStartRepairsTheLastBlock(t *testing.T) {
	for name, reached := range map[string]stage{"not indexed": stateSaved, "indexed without its transactions": eventsIndexed} {
		t.Run(name, func(t *testing.T) {
			n := newNode(t)
			n.payments(2, complete)
			n.block(reached, success("a"), failure("b"), unpaid("c"))

			report := n.repairRecent()
			require.Equal(t, "3", report.Repaired.String())
			require.Equal(t, 3, report.Txs)
			b := &abci.TxResult{Height: 3, Index: 1, Tx: []byte("b"), Result: failure("b").result}
			require.Equal(t, b, n.entry("b"))
			require.Equal(t, []*abci.TxResult{b}, n.searchTxs("fee.id = 'b'"))
			require.Len(t, n.searchTxs("tx.height = 3"), 3)
			require.Equal(t, []int64{3}, n.searchBlocks("end.id = 'block3'"))
			require.Zero(t, n.repairRecent())
		})
	}
}

func TestAStartRepairsAnEmptyBlock(t *testing.T) {
	n := newNode(t)
	n.block(stateSaved)
	require.Equal(t, "1", n.repairRecent().Repaired.String())
	require.Equal(t, []int64{1}, n.searchBlocks("end.id = 'block1'"))
}

func TestAStartLeavesAnUnfinishedBlockToTheHandshake(t *testing.T) {
	n := newNode(t)
	n.payments(1, stateSaved)
	n.payments(1, resultsSaved)
	require.Equal(t, "1", n.repairRecent().Repaired.String())
	require.Nil(t, n.entry("tx2"))

	// The node is killed again, after the handshake has saved the state.
	n.saveState(2)
	require.Equal(t, "2", n.repairRecent().Repaired.String())
}

func TestAStartFollowsALongLagEvenAfterAnInterruptedRepair(t *testing.T) {
	n := newNode(t)
	n.payments(5, complete)
	n.payments(250, stateSaved)
	n.stop()
	_, err := Since(n.settings, 0, func(height, _ int64) {
		if height == 120 {
			panic("killed")
		}
	})
	require.ErrorContains(t, err, "killed")

	report := n.repairRecent()
	require.Equal(t, "121-255", report.Repaired.String())
	require.False(t, report.CutShort)
	require.Len(t, n.searchTxs("tx.height > 0"), 255)
}

func TestAStartLeavesOldHolesToTheCommand(t *testing.T) {
	n := newNode(t)
	for _, completeBlocks := range []int{100, 99, 99} {
		n.payments(1, stateSaved)
		n.payments(completeBlocks, complete)
	}
	require.Equal(t, "102, 202", n.repairRecent().Repaired.String())
	require.Empty(t, must(n.repairSince(2)).Repaired)

	report := must(n.repairSince(0))
	require.Equal(t, "1-301", report.Checked.String())
	require.Equal(t, "1", report.Repaired.String())
	require.NotNil(t, n.entry("tx1"))

	_, err := n.repairSince(302)
	require.EqualError(t, err, "cannot begin at block 302, because the node's last block is 301")
}

func TestAStartDoesNotRebuildAWholeIndex(t *testing.T) {
	n := newNode(t)
	for range 1_003 {
		n.block(stateSaved)
	}
	report := n.repairRecent()
	require.Equal(t, "4-1003", report.Repaired.String())
	require.True(t, report.CutShort)
	require.Equal(t, "1-3", must(n.repairSince(0)).Repaired.String())
}

func TestTheIndexGetsTheCopyThatTookEffect(t *testing.T) {
	for _, effective := range []listed{success("a"), failure("a")} {
		for position, copies := range [][]listed{{effective, unpaid("a")}, {unpaid("a"), effective}} {
			check := func(name string, height, index int, write func(*node)) {
				t.Run(fmt.Sprintf("code %d at position %d, %s", effective.result.Code, position, name), func(t *testing.T) {
					n := newNode(t)
					write(n)
					n.repairRecent()
					expected := &abci.TxResult{Height: int64(height), Index: uint32(index), Tx: []byte("a"), Result: effective.result}
					require.Equal(t, expected, n.entry("a"))
					require.Empty(t, must(n.repairSince(0)).Repaired)
				})
			}
			stages := map[string]stage{"missing": stateSaved, "indexed": complete}
			for firstName, first := range stages {
				check("one block "+firstName, 1, position, func(n *node) { n.block(first, copies...) })
				for secondName, second := range stages {
					check(firstName+" then "+secondName, 1+position, 0, func(n *node) {
						n.block(first, copies[0])
						n.block(second, copies[1])
					})
				}
			}
		}
	}
}

func TestTwoUnpaidCopiesAreNoHole(t *testing.T) {
	n := newNode(t)
	n.block(complete, unpaid("a"))
	n.block(complete, unpaid("a"))
	require.Zero(t, n.repairRecent())
}

func TestPrunedBlocksAreSkipped(t *testing.T) {
	n := newNode(t)
	n.payments(5, stateSaved)
	_, _, err := n.blocks.PruneBlocks(4, n.state)
	require.NoError(t, err)
	report := n.repairRecent()
	require.Equal(t, "4-5", report.Repaired.String())
	require.False(t, report.CutShort)
	require.Equal(t, "4-5", must(n.repairSince(1)).Checked.String())
}

func TestAStateSyncedNodeIsRepairedFromItsFirstBlock(t *testing.T) {
	n := newNode(t)
	n.saveState(5_000)
	_, err := n.repairSince(0)
	require.ErrorIs(t, err, ErrNoBlocks)

	n.payments(2, stateSaved)
	require.Equal(t, "5001-5002", n.repairRecent().Repaired.String())
}

func TestDiscardedResultsAreReported(t *testing.T) {
	n := newNode(t)
	n.payments(1, stateSaved)
	n.stop()
	n.settings.Storage.DiscardABCIResponses = true
	n.payments(1, complete)
	n.payments(3, stateSaved)
	report := n.repairRecent()
	require.Equal(t, "1, 5", report.Repaired.String())
	require.Equal(t, "3-4", report.Lost.String())

	// The newest results are now those of an unfinished block.
	n.payments(1, stateSaved)
	n.payments(1, resultsSaved)
	require.Equal(t, "3-4, 6", n.repairRecent().Lost.String())
}

func TestAnEmptyHomeStaysEmpty(t *testing.T) {
	n := newNode(t)
	_, err := Recent(n.settings)
	require.ErrorIs(t, err, ErrNoBlocks)
	require.Empty(t, must(os.ReadDir(n.settings.RootDir)))
}

func TestOtherIndexersAreLeftAlone(t *testing.T) {
	n := newNode(t)
	n.payments(1, stateSaved)
	for _, n.settings.TxIndex.Indexer = range []string{"null", "psql"} {
		_, err := n.repairSince(0)
		require.ErrorIs(t, err, ErrNoIndex)
		require.ErrorContains(t, err, n.settings.TxIndex.Indexer)
	}
}

func TestARunningNodeIsLeftAlone(t *testing.T) {
	n := newNode(t)
	n.payments(1, stateSaved)
	_, err := Recent(n.settings)
	require.ErrorIs(t, err, ErrInUse)
}

func TestDamagedDataIsAnErrorAndReleasesTheDatabases(t *testing.T) {
	n := newNode(t)
	n.payments(2, stateSaved)
	require.NoError(t, n.open["blockstore"].Set([]byte("H:2"), []byte("damaged")))
	report, err := n.repairSince(0)
	require.ErrorContains(t, err, "cannot be read")
	require.Equal(t, "1", report.Repaired.String())
	require.NotNil(t, n.entry("tx1"))
}
