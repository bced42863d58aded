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
	txs = fill(bestFirst(q.waiting), blockGas(ctx), request.MaxTxBytes, func(b *bid) bool { return q.rehearse(stage, b) })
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

// rehearse runs a transaction as the block will, and reports whether it pays its fee. Its messages run too, because
// they can empty the account of a later payer.
func (q *queue) rehearse(ctx sdk.Context, b *bid) bool {
	ctx, paid := q.charge(ctx, b)
	if paid {
		atomically(ctx, func(branch sdk.Context) error {
			for _, message := range b.tx.GetMsgs() {
				if _, err := q.app.MsgServiceRouter().Handler(message)(branch, message); err != nil {
					return err
				}
			}
			return nil
		})
	}
	return paid
}
