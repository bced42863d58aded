package reindex

import (
	"fmt"
	"testing"

	dbm "github.com/cometbft/cometbft-db"
	abci "github.com/cometbft/cometbft/abci/types"
	"github.com/cometbft/cometbft/config"
	"github.com/cometbft/cometbft/crypto/ed25519"
	"github.com/cometbft/cometbft/libs/pubsub/query"
	"github.com/cometbft/cometbft/state"
	"github.com/cometbft/cometbft/state/indexer/block"
	"github.com/cometbft/cometbft/state/txindex"
	"github.com/cometbft/cometbft/store"
	"github.com/cometbft/cometbft/types"
	"github.com/stretchr/testify/require"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// stage is how far a node got with a block before it stopped.
type stage int

const (
	resultsSaved stage = iota
	stateSaved
	eventsIndexed
	complete
)

// listed is a transaction in a block.
type listed struct {
	tx     string
	result abci.ExecTxResult
}

func event(kind, value string) []abci.Event {
	return []abci.Event{{Type: kind, Attributes: []abci.EventAttribute{{Key: "id", Value: value, Index: true}}}}
}

func success(tx string) listed { return listed{tx, abci.ExecTxResult{Events: event("pay", tx)}} }
func failure(tx string) listed {
	return listed{tx, abci.ExecTxResult{Code: 5, Events: event("fee", tx)}}
}
func unpaid(tx string) listed { return listed{tx, abci.ExecTxResult{Code: 32}} }

// node writes a home folder with CometBFT's own stores, in CometBFT's order.
type node struct {
	stores
	t        *testing.T
	settings *config.Config
	state    state.State
	open     map[string]dbm.DB
}

func newNode(t *testing.T) *node {
	t.Parallel() // the tests mostly wait for the disk
	validator := types.GenesisValidator{PubKey: ed25519.GenPrivKeyFromSecret(nil).PubKey(), Power: 1}
	genesis := &types.GenesisDoc{ChainID: "test-1", Validators: []types.GenesisValidator{validator}}
	n := &node{t: t, settings: config.DefaultConfig().SetRoot(t.TempDir()), state: must(state.MakeGenesisState(genesis))}
	t.Cleanup(n.stop)
	return n
}

// unsynced saves the tests thousands of waits for the disk.
type unsynced struct{ dbm.DB }

func (u unsynced) SetSync(key, value []byte) error { return u.Set(key, value) }
func (u unsynced) NewBatch() dbm.Batch             { return unsyncedBatch{u.DB.NewBatch()} }

type unsyncedBatch struct{ dbm.Batch }

func (u unsyncedBatch) WriteSync() error { return u.Write() }

func (n *node) start() {
	if n.open != nil {
		return
	}
	n.open = map[string]dbm.DB{}
	open := func(which *config.DBContext) (dbm.DB, error) {
		n.open[which.ID] = unsynced{must(config.DefaultDBProvider(which))}
		return n.open[which.ID], nil
	}
	n.blocks = store.NewBlockStore(must(open(&config.DBContext{ID: "blockstore", Config: n.settings})))
	n.states = state.NewStore(must(open(&config.DBContext{ID: "state", Config: n.settings})),
		state.StoreOptions{DiscardABCIResponses: n.settings.Storage.DiscardABCIResponses})
	var err error
	n.txIndex, n.blockIndex, err = block.IndexerFromConfig(n.settings, open, n.state.ChainID)
	require.NoError(n.t, err)
}

func (n *node) stop() {
	for _, db := range n.open {
		require.NoError(n.t, db.Close())
	}
	n.open = nil
}

func (n *node) block(reached stage, content ...listed) {
	n.start()
	height := n.state.LastBlockHeight + 1
	results := &abci.ResponseFinalizeBlock{AppHash: []byte{1}, Events: event("end", fmt.Sprint("block", height))}
	var txs types.Txs
	var batch txindex.Batch
	for i, each := range content {
		txs, results.TxResults = append(txs, types.Tx(each.tx)), append(results.TxResults, &each.result)
		batch.Ops = append(batch.Ops, &abci.TxResult{Height: height, Index: uint32(i), Tx: txs[i], Result: each.result})
	}
	made := types.MakeBlock(height, txs, &types.Commit{}, nil)
	made.ProposerAddress, made.ValidatorsHash = n.state.Validators.Proposer.Address, n.state.Validators.Hash()
	n.blocks.SaveBlock(made, must(made.MakePartSet(types.BlockPartSizeBytes)), &types.Commit{Height: height})
	require.NoError(n.t, n.states.SaveFinalizeBlockResponse(height, results))
	if reached >= stateSaved {
		n.saveState(height)
	}
	if reached >= eventsIndexed {
		require.NoError(n.t, n.blockIndex.Index(types.EventDataNewBlockEvents{Height: height, Events: results.Events}))
	}
	if reached >= complete {
		require.NoError(n.t, n.txIndex.AddBatch(&batch))
	}
}

func (n *node) saveState(height int64) {
	n.start()
	n.state.LastBlockHeight, n.state.LastValidators = height, n.state.Validators
	require.NoError(n.t, n.states.Save(n.state))
}

// payments adds blocks that each have one transaction, named after the height: tx1, tx2 and so on.
func (n *node) payments(blocks int, reached stage) {
	for range blocks {
		n.block(reached, success(fmt.Sprint("tx", n.state.LastBlockHeight+1)))
	}
}

func (n *node) repairRecent() Report {
	n.stop()
	return must(Recent(n.settings))
}

func (n *node) repairSince(from int64) (Report, error) {
	n.stop()
	return Since(n.settings, from, func(int64, int64) {})
}

func (n *node) entry(tx string) *abci.TxResult {
	n.start()
	return must(n.txIndex.Get(types.Tx(tx).Hash()))
}

func (n *node) searchTxs(condition string) []*abci.TxResult {
	n.start()
	return must(n.txIndex.Search(n.t.Context(), query.MustCompile(condition)))
}

func (n *node) searchBlocks(condition string) []int64 {
	n.start()
	return must(n.blockIndex.Search(n.t.Context(), query.MustCompile(condition)))
}
