package main

import (
	"slices"
	"time"

	"cosmossdk.io/log"
	abci "github.com/cometbft/cometbft/abci/types"
	cmttypes "github.com/cometbft/cometbft/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
)

// propose fills a block in the order of arrival while everything fits. A crowded block goes to the best bids. After an
// error or a panic, the SDK proposes CometBFT's choice: the oldest transactions.
func (q *queue) propose(ctx sdk.Context, request *abci.RequestPrepareProposal) (*abci.ResponsePrepareProposal, error) {
	if len(q.waiting) == 0 {
		return &abci.ResponsePrepareProposal{}, nil
	}
	start := time.Now()
	// The SDK discards this state.
	stage := ctx.WithLogger(log.NewNopLogger())
	// Staking rewards can decide whether a payment succeeds.
	if _, err := q.app.BeginBlocker(stage); err != nil {
		return nil, err
	}
	block := room{blockGas(ctx), request.MaxTxBytes}
	if block.fitsAll(q.waiting) {
		return &abci.ResponsePrepareProposal{Txs: q.fill(stage, block, q.waiting)}, nil
	}
	txs := q.fill(stage, block, bestFirst(q.waiting))
	ctx.Logger().Warn("auctioned a crowded block", "height", request.Height, "waiting", len(q.waiting),
		"included", len(txs), "rehearsal_ms", time.Since(start).Milliseconds())
	return &abci.ResponsePrepareProposal{Txs: txs}, nil
}

// fill rehearses the block, and takes each bid that pays, and whose gas limit fits into what the earlier ones have left.
// The rehearsal has the block's state, header and order, so every transaction will use exactly the same gas again. That
// is why a proposer that runs out of time ends its block, instead of adding bids unseen.
func (q *queue) fill(stage sdk.Context, left room, bids []*bid) (txs [][]byte) {
	deadline := time.Now().Add(q.timeLimit)
	heldUp := map[string]bool{} // signers whose earlier bid was left out
	for _, b := range bids {
		var used uint64
		var paid bool
		if left.fits(b) && !slices.ContainsFunc(b.turns, func(t turn) bool { return heldUp[t.signer] }) {
			used, paid = q.rehearse(stage, b)
		}
		if paid {
			txs = append(txs, b.bytes)
			left.take(b, max(used, b.weight))
		} else {
			heldUp[b.turns[0].signer] = true
		}
		if time.Now().After(deadline) {
			break
		}
	}
	return txs
}

// rehearse runs a bid as the block will.
func (q *queue) rehearse(stage sdk.Context, b *bid) (gasUsed uint64, paid bool) {
	ctx, tx, paid := q.charge(stage, b)
	if !paid {
		return 0, false
	}
	atomically(ctx, func(branch sdk.Context) error {
		for _, message := range tx.GetMsgs() {
			if _, err := q.app.MsgServiceRouter().Handler(message)(branch, message); err != nil {
				return err
			}
		}
		return nil
	})
	return ctx.GasMeter().GasConsumedToLimit(), true
}

// room is what is left of a block.
type room struct {
	gas   uint64
	bytes int64
}

func (r *room) fits(b *bid) bool {
	return b.gas <= r.gas && sizeInBlock(b) <= r.bytes
}

func (r *room) take(b *bid, gas uint64) {
	r.gas -= gas
	r.bytes -= sizeInBlock(b)
}

// fitsAll reports whether the bids would fit even if each used its whole gas limit.
func (r *room) fitsAll(bids []*bid) bool {
	left := *r
	for _, b := range bids {
		if !left.fits(b) {
			return false
		}
		left.take(b, b.gas)
	}
	return true
}

func sizeInBlock(b *bid) int64 {
	return cmttypes.ComputeProtoSizeForTxs([]cmttypes.Tx{b.bytes})
}
