package main

import (
	"slices"
	"time"

	abci "github.com/cometbft/cometbft/abci/types"
	cmttypes "github.com/cometbft/cometbft/types"
	sdk "github.com/cosmos/cosmos-sdk/types"

	"mars/engine/node/consensus"
)

// propose fills a block in the order of arrival while everything fits. A crowded block goes to the best bids.
func (n *node) propose(ctx sdk.Context, request *abci.RequestPrepareProposal) (*abci.ResponsePrepareProposal, error) {
	start, bids, proposal := time.Now(), n.queue.waiting, &abci.ResponsePrepareProposal{}
	if len(bids) == 0 {
		return proposal, nil
	}
	block := room{consensus.BlockGas(ctx), request.MaxTxBytes}
	isCrowded := !block.fitsAll(bids)
	if isCrowded {
		bids = bestFirst(bids)
	}
	err := n.tryBlock(request, ctx.VoteInfos(), func(trial sdk.Context) {
		executed := len(bids)
		if !isCrowded {
			executed = n.queue.mustExecute(trial, bids)
		}
		proposal.Txs = n.queue.fill(trial, block, bids, executed)
	})
	if isCrowded {
		ctx.Logger().Warn("auctioned a crowded block", "height", request.Height, "waiting", len(bids),
			"included", len(proposal.Txs), "rehearsal_ms", time.Since(start).Milliseconds())
	}
	return proposal, err
}

// fill takes each bid that pays, and whose gas limit fits into what the earlier ones have left. The trial run has the
// block's state, header and order, so a bid that it executes will use exactly the same gas again. Those after the first
// `executed` are only checked (see light_trial.go), and count with their limits. A proposer that runs out of time ends its
// block, so that it neither misses its turn nor adds bids unseen. Only gas bounds how long the bids that it has merely
// checked will take to execute.
func (q *queue) fill(trial sdk.Context, left room, bids []*bid, executed int) (txs [][]byte) {
	deadline := time.Now().Add(q.timeLimit)
	for i, b := range bids {
		if left.fits(b) && q.isTurnOf(trial, b) && q.mayPay(trial, b) {
			used, paid := b.gas, false
			if i < executed {
				used, paid = q.try(trial, b)
			} else {
				paid = q.charge(trial.WithIsSigverifyTx(true), b, spareGas)
			}
			if paid {
				txs = append(txs, b.bytes)
				left.take(b, max(used, b.weight))
			}
		}
		if time.Now().After(deadline) {
			break
		}
	}
	return txs
}

// try has the SDK execute a bid as the next transaction of the trial run. One that does not pay leaves no trace.
func (q *queue) try(trial sdk.Context, b *bid) (gasUsed uint64, paid bool) {
	meter := trial.BlockGasMeter()
	before := meter.GasConsumed()
	// Despite its name, this is no simulation: it calls what FinalizeBlock calls for each transaction.
	_, _, _ = q.app.SimTxFinalizeBlock(func(sdk.Tx) ([]byte, error) { return b.bytes, nil }, nil)
	gasUsed = meter.GasConsumed() - before
	// The SDK takes the fee and the sequences together, whether or not the messages then succeed.
	if q.isTurnOf(trial, b) {
		meter.RefundGas(gasUsed, "left out")
		return 0, false
	}
	return gasUsed, true
}

func (q *queue) isTurnOf(ctx sdk.Context, b *bid) bool {
	return !slices.ContainsFunc(b.turns, func(t turn) bool {
		sequence, err := q.app.AccountKeeper.GetSequence(ctx, sdk.AccAddress(t.signer))
		return err != nil || sequence != t.sequence
	})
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
