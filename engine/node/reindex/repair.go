package reindex

import (
	"fmt"

	"github.com/cometbft/cometbft/config"
	"github.com/cometbft/cometbft/state/txindex"
)

const (
	// The indexer works in order, so a stop leaves holes only after its last complete block. This margin also finds
	// those of an earlier stop that was not repaired.
	completeInARow = 100
	// MaxRecent keeps a start quick even if the whole index is missing, as on a node that has run without one.
	MaxRecent = 1_000
)

// Recent repairs the end of the index. Its work does not grow with the chain.
func Recent(settings *config.Config) (report Report, _ error) {
	err := withStores(settings, func(s *stores) error {
		limit := max(s.first, s.last-MaxRecent+1)
		oldestHole := s.last + 1
		for height := s.last; height >= max(limit, oldestHole-completeInARow); height-- {
			found, err := s.holeAt(height)
			if err != nil {
				return fmt.Errorf("cannot check block %d: %w", height, err)
			}
			if found != nil {
				oldestHole = height
			}
		}
		report.CutShort = oldestHole == limit && limit > s.first
		return s.repair(oldestHole, &report, func(int64, int64) {})
	})
	return report, err
}

// Since repairs all blocks from a height on, except pruned ones. It calls progress after each block. The report is valid
// even after an error.
func Since(settings *config.Config, from int64, progress func(height, last int64)) (report Report, _ error) {
	err := withStores(settings, func(s *stores) error {
		if from > s.last {
			return fmt.Errorf("cannot begin at block %d, because the node's last block is %d", from, s.last)
		}
		return s.repair(max(from, s.first), &report, progress)
	})
	return report, err
}

// repair goes from old to new, as the indexer does, so that Recent finds what an interrupted repair has left.
func (s *stores) repair(from int64, report *Report, progress func(height, last int64)) error {
	for height := from; height <= s.last; height++ {
		found, err := s.holeAt(height)
		switch {
		case err != nil:
			return fmt.Errorf("cannot check block %d: %w", height, err)
		case found == nil:
		case found.noResults:
			report.Lost.add(height)
		default:
			if err := s.fill(found); err != nil {
				return fmt.Errorf("cannot index block %d: %w", height, err)
			}
			report.Repaired.add(height)
			report.Txs += len(found.txs)
		}
		report.Checked.add(height)
		progress(height, s.last)
	}
	return nil
}

func (s *stores) fill(found *hole) error {
	if found.events != nil {
		if err := s.blockIndex.Index(*found.events); err != nil {
			return err
		}
	}
	if found.txs == nil {
		return nil
	}
	return s.txIndex.AddBatch(&txindex.Batch{Ops: found.txs})
}
