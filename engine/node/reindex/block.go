package reindex

import (
	"errors"
	"fmt"

	abci "github.com/cometbft/cometbft/abci/types"
	"github.com/cometbft/cometbft/state"
	"github.com/cometbft/cometbft/types"
)

// hole is what the index lacks of one block. CometBFT writes a block's events and its transactions separately, so
// either can be missing alone.
type hole struct {
	events    *types.EventDataNewBlockEvents
	txs       []*abci.TxResult
	noResults bool // the node has discarded what would fill it
}

// holeAt returns nil if the index has all of a block. It reads the block's results only if in doubt.
func (s *stores) holeAt(height int64) (*hole, error) {
	block := s.blocks.LoadBlock(height)
	if block == nil {
		return nil, errors.New("blockstore.db lacks it")
	}
	hasEvents, err := s.blockIndex.Has(height)
	if err != nil {
		return nil, err
	}
	inDoubt := !hasEvents
	indexed := make(map[types.TxKey]*abci.TxResult, len(block.Txs))
	for i, tx := range block.Txs {
		entry, err := s.txIndex.Get(tx.Hash())
		if err != nil {
			return nil, fmt.Errorf("transaction %X: %w", tx.Hash(), err)
		}
		indexed[tx.Key()] = entry
		isThisCopy := entry != nil && entry.Height == height && int(entry.Index) == i
		inDoubt = inDoubt || !isThisCopy && replaceable(entry)
	}
	if !inDoubt {
		return nil, nil
	}

	results, err := s.resultsAt(height)
	if err != nil {
		return nil, err
	}
	if results == nil {
		return &hole{noResults: true}, nil
	}
	if len(results.TxResults) != len(block.Txs) {
		return nil, fmt.Errorf("it has %d transactions, but state.db has %d results", len(block.Txs), len(results.TxResults))
	}
	var found hole
	if !hasEvents {
		found.events = &types.EventDataNewBlockEvents{Height: height, Events: results.Events, NumTxs: int64(len(block.Txs))}
	}
	for i, tx := range block.Txs {
		result := results.TxResults[i]
		if entry := indexed[tx.Key()]; entry == nil || replaceable(entry) && tookEffect(result) {
			entry = &abci.TxResult{Height: height, Index: uint32(i), Tx: tx, Result: *result}
			indexed[tx.Key()], found.txs = entry, append(found.txs, entry)
		}
	}
	if found.events == nil && found.txs == nil {
		return nil, nil
	}
	return &found, nil
}

// tookEffect tells whether a transaction has used its sequence: it succeeded, or has the events of paying its fee.
// A proposer can list the same bytes again, but only one copy can take effect. The index has room for one result, and
// should have that copy's, whereas CometBFT keeps the last.
func tookEffect(result *abci.ExecTxResult) bool {
	return result.IsOK() || len(result.Events) > 0
}

func replaceable(entry *abci.TxResult) bool {
	return entry == nil || !tookEffect(&entry.Result)
}

// resultsAt returns nil if the node has discarded a block's results.
func (s *stores) resultsAt(height int64) (*abci.ResponseFinalizeBlock, error) {
	results, err := s.states.LoadFinalizeBlockResponse(height)
	if !errors.As(err, &state.ErrNoABCIResponsesForHeight{}) {
		return results, err
	}
	// Even with discard_abci_responses, the node keeps the newest results. The error says that they are another block's.
	if height == s.last {
		if results, err := s.states.LoadLastFinalizeBlockResponse(height); err == nil {
			return results, nil
		}
	}
	return nil, nil
}
