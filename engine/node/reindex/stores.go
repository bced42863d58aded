// Package reindex fills the holes in CometBFT's index of transactions and blocks, from the blocks and results that a
// stopped node has stored.
//
// CometBFT indexes a block in the background, after it has saved the block's state, and stops the indexer before
// consensus. So any stop, even a clean one, can leave out the last blocks, and CometBFT never returns to them.
//
//   - stores.go: opening a node's databases
//   - block.go: comparing one block with the index
//   - repair.go: choosing the blocks, and writing what they lack
//   - report.go: what a repair has done
package reindex

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	dbm "github.com/cometbft/cometbft-db"
	"github.com/cometbft/cometbft/config"
	"github.com/cometbft/cometbft/state"
	"github.com/cometbft/cometbft/state/indexer"
	"github.com/cometbft/cometbft/state/indexer/block"
	"github.com/cometbft/cometbft/state/txindex"
	"github.com/cometbft/cometbft/store"
)

var (
	// ErrNoIndex covers PostgreSQL too, because the node answers no query from it.
	ErrNoIndex  = errors.New("the node keeps no index of its own")
	ErrNoBlocks = errors.New("the node has no blocks")
	ErrInUse    = errors.New("another process is using the node's data")
)

type stores struct {
	blocks     *store.BlockStore
	states     state.Store
	txIndex    txindex.TxIndexer
	blockIndex indexer.BlockIndexer

	// The blocks that the node has executed and not pruned.
	first, last int64
}

// withStores runs work on a node's databases, and closes them. It creates none on a node that has never run.
func withStores(settings *config.Config, work func(*stores) error) (err error) {
	if kind := settings.TxIndex.Indexer; kind != "kv" {
		return fmt.Errorf(`%w: tx_index.indexer in config.toml is %q, not "kv"`, ErrNoIndex, kind)
	}
	noBlocks := fmt.Errorf("%w in %s", ErrNoBlocks, settings.DBDir())
	if _, err := os.Stat(filepath.Join(settings.DBDir(), "blockstore.db")); errors.Is(err, fs.ErrNotExist) {
		return noBlocks
	}

	var opened []dbm.DB
	defer func() {
		// CometBFT's stores panic on what they cannot read.
		if cause := recover(); cause != nil {
			err = fmt.Errorf("the data in %s cannot be read: %v", settings.DBDir(), cause)
		}
		for _, db := range opened {
			err = errors.Join(err, db.Close())
		}
	}()
	open := func(which *config.DBContext) (dbm.DB, error) {
		db, err := config.DefaultDBProvider(which)
		if errors.Is(err, syscall.EWOULDBLOCK) {
			return nil, fmt.Errorf("%w in %s", ErrInUse, settings.DBDir())
		}
		if err != nil {
			return nil, fmt.Errorf("cannot open %s.db in %s: %w", which.ID, settings.DBDir(), err)
		}
		opened = append(opened, db)
		return db, nil
	}

	blockDB, err := open(&config.DBContext{ID: "blockstore", Config: settings})
	if err != nil {
		return err
	}
	stateDB, err := open(&config.DBContext{ID: "state", Config: settings})
	if err != nil {
		return err
	}
	// Ignoring discard_abci_responses keeps the results from before it was set readable.
	s := &stores{blocks: store.NewBlockStore(blockDB), states: state.NewStore(stateDB, state.StoreOptions{})}
	saved, err := s.states.Load()
	if err != nil {
		return fmt.Errorf("cannot read state.db in %s: %w", settings.DBDir(), err)
	}
	// A stored block beyond the saved state has no final results. The next start replays it, and indexes it as usual.
	s.first, s.last = s.blocks.Base(), min(s.blocks.Height(), saved.LastBlockHeight)
	if s.first == 0 || s.last < s.first {
		return noBlocks
	}
	if s.txIndex, s.blockIndex, err = block.IndexerFromConfig(settings, open, saved.ChainID); err != nil {
		return err
	}
	return work(s)
}
