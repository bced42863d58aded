package main

import (
	"fmt"
	"math"
	"slices"
	"time"

	abci "github.com/cometbft/cometbft/abci/types"
	cmttypes "github.com/cometbft/cometbft/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	sdkerrors "github.com/cosmos/cosmos-sdk/types/errors"
	"github.com/cosmos/cosmos-sdk/x/auth/signing"

	"mars/engine/node/consensus"
)

// maxWait is how many blocks a transaction may wait. Until it is gone, it holds up its signers' later ones.
const maxWait = 10

// placeWeight is the weight of decoding for which a transaction takes another slot, as it does for its bytes.
const placeWeight = 40_000

// queue decides which transactions stay in CometBFT's mempool, and in which order. CometBFT itself would show a
// proposer only the oldest.
//
// It needs no lock, because CometBFT makes one call at a time, and simulations and executing blocks leave it alone.
type queue struct {
	queueSettings
	app  *consensus.App
	ante sdk.AnteHandler // the chain's rules, without the queue

	waiting []*bid // oldest first
	byKey   map[cmttypes.TxKey]*bid
	byTurn  map[turn]*bid // by that of the first signer
	ranking *ranking      // nil until the first bid or block, because the state has the block gas
	taken   int           // slots in CometBFT's mempool, which keeps replaced bids until the next block
}

func newQueue(settings queueSettings, app *consensus.App, ante sdk.AnteHandler) *queue {
	return &queue{queueSettings: settings, app: app, ante: ante, byKey: map[cmttypes.TxKey]*bid{}, byTurn: map[turn]*bid{}}
}

// admit applies the chain's rules to every transaction, and queues those that enter the mempool.
func (q *queue) admit(ctx sdk.Context, tx sdk.Tx, simulate bool) (sdk.Context, error) {
	signed, ok := tx.(signing.Tx)
	if !ok || simulate || !ctx.IsCheckTx() {
		return q.ante(ctx, tx, simulate)
	}
	bytes := cmttypes.Tx(ctx.TxBytes())
	b := &bid{
		bytes: bytes, key: bytes.Key(), purpose: purposeOf(signed), turns: turnsOf(signed), gas: signed.GetGas(),
		price: priceOf(signed, q.minPrices), expiry: signed.GetTimeoutTimeStamp(),
	}
	if old := q.outbidBy(b); old != nil {
		return q.replace(ctx, old, b, signed)
	}
	ctx, err := q.check(ctx, b, signed)
	if err != nil {
		return ctx, err
	}
	if q.ranking == nil {
		q.ranking = newRanking(q.queueSettings, consensus.BlockGas(ctx), nil)
	}
	if err := q.checkRoom(b, q.ranking.next(b)); err != nil && !q.ranking.reserves(b) {
		return ctx, err
	}
	q.push(b)
	return ctx, nil
}

// check applies the chain's rules to a new bid, and completes it.
func (q *queue) check(ctx sdk.Context, b *bid, tx signing.Tx) (sdk.Context, error) {
	ctx, err := q.ante(ctx, tx, false)
	if err != nil {
		return ctx, err
	}
	weight := consensus.WeightOf(ctx)
	b.payer, b.source, b.fee, b.weight = string(tx.FeePayer()), tx.FeeGranter(), tx.GetFee(), weight.Total()
	if b.source == nil {
		b.source = tx.FeePayer()
	}
	b.outlay, b.gasForMessages = outlayOf(tx), ctx.GasMeter().GasRemaining()
	b.places = 1 + max(len(b.bytes)/q.placeBytes, int(weight.Decoding()/placeWeight))
	return ctx, nil
}

// checkRoom keeps the mempool from filling up, because CometBFT would then refuse everybody without asking the app.
// The minimum price may fill 40% of it, and each doubling 4% more. The last 20% are for urgent payers and relayers.
func (q *queue) checkRoom(b *bid, rank float64) error {
	share := min(0.4+0.04*math.Log2(max(rank, 1)), 0.8)
	if rank != urgent && float64(q.taken+b.places) > share*float64(q.places) {
		return sdkerrors.ErrInsufficientFee.Wrap("the mempool is crowded: offer a higher gas price")
	}
	return nil
}

func (q *queue) push(b *bid) {
	q.waiting = append(q.waiting, b)
	q.ranking.add(b)
	q.index(b)
}

func (q *queue) index(b *bid) {
	q.byKey[b.key], q.byTurn[b.turns[0]] = b, b
	q.taken += b.places
}

// remove forgets the transactions of a block.
func (q *queue) remove(txs [][]byte) {
	for _, tx := range txs {
		if b := q.byKey[cmttypes.Tx(tx).Key()]; b != nil {
			delete(q.byKey, b.key)
			delete(q.byTurn, b.turns[0])
		}
	}
	q.waiting = slices.DeleteFunc(q.waiting, func(b *bid) bool { return q.byKey[b.key] == nil })
}

// hasBacklog reports, between remove and refresh, whether the block left out a bid. A new bid does not count, because
// it may have arrived after the proposal.
func (q *queue) hasBacklog() bool {
	return slices.ContainsFunc(q.waiting, func(b *bid) bool { return b.age > 0 })
}

// refresh rebuilds the queue, and the mempool's state, after a block. It does not leave that to CometBFT's recheck,
// which has a replacement behind its signer's later transactions.
func (q *queue) refresh(ctx sdk.Context) {
	// The best bids keep a quarter of the mempool, so that the minimum price finds room after every block. Nobody pays
	// for checking them again, so that has a time limit too.
	stays, places, deadline := map[*bid]bool{}, q.places/4, time.Now().Add(q.timeLimit)
	for _, b := range bestFirst(q.waiting) {
		if b.age >= maxWait || !b.reserved && (b.places > places || time.Now().After(deadline)) {
			continue
		}
		stays[b] = q.mayPay(ctx, b) && q.charge(ctx.WithIsReCheckTx(true), b, 0)
		if stays[b] && !b.reserved {
			places -= b.places
		}
	}
	before := q.waiting
	q.waiting, q.taken, q.ranking = nil, 0, newRanking(q.queueSettings, consensus.BlockGas(ctx), nil)
	clear(q.byKey)
	clear(q.byTurn)
	for _, b := range before {
		if stays[b] {
			b.age++
			q.push(b)
		}
	}
}

// recheck tells CometBFT what refresh has decided.
func (q *queue) recheck(tx cmttypes.Tx) *abci.ResponseCheckTx {
	if b := q.byKey[tx.Key()]; b != nil {
		return &abci.ResponseCheckTx{GasWanted: int64(b.gas)}
	}
	err := sdkerrors.ErrInvalidRequest.Wrap("the transaction was outbid or replaced, or is no longer valid")
	return sdkerrors.ResponseCheckTxWithEvents(err, 0, 0, nil, false)
}

// mayPay finds what the chain's checks would, but without decoding, which can take far longer.
func (q *queue) mayPay(ctx sdk.Context, b *bid) bool {
	lacks := func(coin sdk.Coin) bool {
		return !coin.IsNil() && coin.IsPositive() && !q.app.BankKeeper.HasBalance(ctx, b.source, coin)
	}
	hasExpired := b.expiry.Unix() > 0 && b.expiry.Before(ctx.BlockTime())
	return !hasExpired && !slices.ContainsFunc(b.fee, lacks)
}

// charge takes a bid's fee and sequences from a state, unless a check fails or panics, or they leave less than minGas.
func (q *queue) charge(ctx sdk.Context, b *bid, minGas uint64) (paid bool) {
	defer func() {
		if reason := recover(); reason != nil {
			ctx.Logger().Error("dropped a waiting transaction because its check panicked", "hash", fmt.Sprintf("%X", b.key), "reason", reason)
		}
	}()
	tx, err := q.app.TxConfig().TxDecoder()(b.bytes)
	if err != nil {
		return false
	}
	branch, write := ctx.WithTxBytes(b.bytes).WithEventManager(sdk.NewEventManager()).CacheContext()
	if checked, err := q.ante(branch, tx, false); err != nil || checked.GasMeter().GasRemaining() < minGas {
		return false
	}
	write()
	return true
}
