package main

import (
	"math"
	"slices"
	"time"

	wasmd "github.com/CosmWasm/wasmd/app"
	abci "github.com/cometbft/cometbft/abci/types"
	cmttypes "github.com/cometbft/cometbft/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	sdkerrors "github.com/cosmos/cosmos-sdk/types/errors"
	"github.com/cosmos/cosmos-sdk/x/auth/signing"
)

// maxWait is how many blocks a transaction may wait. Until it is gone, it holds up its signers' later ones.
const maxWait = 10

// placeWeight is the weight of decoding for which a transaction takes another place, as it does for its bytes.
const placeWeight = 40_000

// queue decides which transactions stay in CometBFT's mempool, and in which order. CometBFT itself would show a
// proposer only the oldest. None of this is consensus.
//
// It needs no lock, because CometBFT makes one call at a time, and simulations leave it alone.
type queue struct {
	queueSettings
	app  *wasmd.WasmApp
	ante sdk.AnteHandler // the chain's rules, without the queue

	waiting []*bid // oldest first
	byKey   map[cmttypes.TxKey]*bid
	byTurn  map[turn]*bid // by that of the first signer
	ranking *ranking      // nil until the first bid or block, because the state has the block gas
	taken   int           // places in CometBFT's mempool, which keeps replaced bids until the next block
}

func newQueue(settings queueSettings, app *wasmd.WasmApp, ante sdk.AnteHandler) *queue {
	return &queue{queueSettings: settings, app: app, ante: ante, byKey: map[cmttypes.TxKey]*bid{}, byTurn: map[turn]*bid{}}
}

// admit is the app's ante handler. It queues the transactions that enter the mempool, and passes on all others.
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
		q.ranking = newRanking(q.queueSettings, blockGas(ctx), nil)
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
	b.payer, b.source, b.fee, b.weight = string(tx.FeePayer()), tx.FeeGranter(), tx.GetFee(), scaleOf(ctx).weight()
	if b.source == nil {
		b.source = tx.FeePayer()
	}
	b.places = 1 + max(len(b.bytes)/q.placeBytes, int(scaleOf(ctx).shape/placeWeight))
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

// hasBacklog reports, between remove and refresh, whether the block left out a bid. A newcomer does not count, because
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
		if _, _, stays[b] = q.charge(ctx.WithIsReCheckTx(true), b); stays[b] && !b.reserved {
			places -= b.places
		}
	}
	before := q.waiting
	q.waiting, q.taken, q.ranking = nil, 0, newRanking(q.queueSettings, blockGas(ctx), nil)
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

// charge takes a bid's fee and sequences from a state, and returns the context for its messages.
func (q *queue) charge(ctx sdk.Context, b *bid) (next sdk.Context, tx sdk.Tx, paid bool) {
	// The rules would find this too, but only after decoding, which can take far longer.
	lacks := func(coin sdk.Coin) bool {
		return !coin.IsNil() && coin.IsPositive() && !q.app.BankKeeper.HasBalance(ctx, b.source, coin)
	}
	if b.expiry.Unix() > 0 && b.expiry.Before(ctx.BlockTime()) || slices.ContainsFunc(b.fee, lacks) {
		return ctx, nil, false
	}
	paid = atomically(ctx.WithTxBytes(b.bytes), func(branch sdk.Context) (err error) {
		if tx, err = q.app.TxConfig().TxDecoder()(b.bytes); err == nil {
			next, err = q.ante(branch, tx, false)
		}
		return err
	})
	return next.WithMultiStore(ctx.MultiStore()), tx, paid
}

// atomically keeps the writes of a step, unless it fails or panics, as it does when it runs out of gas.
func atomically(ctx sdk.Context, step func(sdk.Context) error) (succeeded bool) {
	defer func() { _ = recover() }()
	branch := ctx.MultiStore().CacheMultiStore()
	if step(ctx.WithMultiStore(branch).WithEventManager(sdk.NewEventManager())) != nil {
		return false
	}
	branch.Write()
	return true
}

func blockGas(ctx sdk.Context) uint64 {
	if block := ctx.ConsensusParams().Block; block != nil && block.MaxGas > 0 {
		return uint64(block.MaxGas)
	}
	return math.MaxInt64
}
