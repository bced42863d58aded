package main

import (
	"time"

	"cosmossdk.io/log"
	abci "github.com/cometbft/cometbft/abci/types"
	cmttypes "github.com/cometbft/cometbft/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
)

// propose fills a block in the order of arrival while everything fits. A crowded block goes to the best bids that will
// really be paid. After an error or a panic, the SDK proposes CometBFT's choice: the oldest transactions.
func (q *queue) propose(ctx sdk.Context, request *abci.RequestPrepareProposal) (*abci.ResponsePrepareProposal, error) {
	txs := fill(q.waiting, blockGas(ctx), request.MaxTxBytes, func(*bid) bool { return true })
	if len(txs) == len(q.waiting) {
		return &abci.ResponsePrepareProposal{Txs: txs}, nil
	}

	start := time.Now()
	// The SDK discards this state. Signatures were verified on admission.
	stage := ctx.WithLogger(log.NewNopLogger()).WithIsSigverifyTx(false)
	// Staking rewards can decide whether a payment succeeds.
	if _, err := q.app.BeginBlocker(stage); err != nil {
		return nil, err
	}
	txs = fill(bestFirst(q.waiting), blockGas(ctx), request.MaxTxBytes, func(b *bid) bool {
		next, paid := q.charge(stage, b)
		// Messages can empty the account of a later payer. But a late proposal is worse than one with unpaid room.
		if paid && time.Since(start) < q.rehearsalTime {
			q.rehearse(next, b)
		}
		return paid
	})
	ctx.Logger().Warn("auctioned a crowded block", "height", request.Height, "waiting", len(q.waiting),
		"included", len(txs), "rehearsal_ms", time.Since(start).Milliseconds())
	return &abci.ResponsePrepareProposal{Txs: txs}, nil
}

// fill takes each bid that still fits and is accepted.
func fill(bids []*bid, gas uint64, bytes int64, accept func(*bid) bool) (txs [][]byte) {
	for _, b := range bids {
		size := cmttypes.ComputeProtoSizeForTxs([]cmttypes.Tx{b.bytes})
		if b.tx.GetGas() <= gas && size <= bytes && accept(b) {
			txs, gas, bytes = append(txs, b.bytes), gas-b.tx.GetGas(), bytes-size
		}
	}
	return txs
}

// rehearse runs a bid's messages as the block will.
func (q *queue) rehearse(ctx sdk.Context, b *bid) {
	atomically(ctx, func(branch sdk.Context) error {
		for _, message := range b.tx.GetMsgs() {
			if _, err := q.app.MsgServiceRouter().Handler(message)(branch, message); err != nil {
				return err
			}
		}
		return nil
	})
}
