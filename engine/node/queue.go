package main

import (
	"math"
	"slices"

	wasmd "github.com/CosmWasm/wasmd/app"
	abci "github.com/cometbft/cometbft/abci/types"
	cmttypes "github.com/cometbft/cometbft/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	sdkerrors "github.com/cosmos/cosmos-sdk/types/errors"
	"github.com/cosmos/cosmos-sdk/x/auth/signing"
)

// maxWait is how many blocks a transaction may wait. Until it is gone, it holds up its signers' later ones.
const maxWait = 10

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
	b := &bid{tx: signed, bytes: bytes, key: bytes.Key(), turns: turnsOf(signed), price: priceOf(signed, q.minPrices)}
	if old := q.outbidBy(b); old != nil {
		return q.replace(ctx, old, b)
	}
	ctx, err := q.ante(ctx, tx, false)
	if err != nil {
		return ctx, err
	}
	b.payer = string(signed.FeePayer())
	if q.ranking == nil {
		q.ranking = newRanking(q.urgentPayers, blockGas(ctx), nil)
	}
	if err := q.checkRoom(b, q.ranking.next(b)); err != nil {
		return ctx, err
	}
	q.push(b)
	return ctx, nil
}

// checkRoom keeps the mempool from filling up, because CometBFT would then refuse everybody without asking the app.
// The minimum price may fill 40% of it, and each doubling 4% more. The last 20% are for urgent payers.
func (q *queue) checkRoom(b *bid, rank float64) error {
	share := min(0.4+0.04*math.Log2(max(rank, 1)), 0.8)
	if rank != urgent && float64(q.taken+q.placesOf(b)) > share*float64(q.places) {
		return sdkerrors.ErrInsufficientFee.Wrap("the mempool is crowded: offer a higher gas price")
	}
	return nil
}

func (q *queue) placesOf(b *bid) int {
	return 1 + len(b.bytes)/q.placeBytes
}

func (q *queue) push(b *bid) {
	q.waiting = append(q.waiting, b)
	q.ranking.add(b)
	q.index(b)
}

func (q *queue) index(b *bid) {
	q.byKey[b.key], q.byTurn[b.turns[0]] = b, b
	q.taken += q.placesOf(b)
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
	// The best bids keep a quarter of the mempool. A newcomer stays for one proposal in any case, so bids that will
	// never be paid cannot push it out.
	stays, room := map[*bid]bool{}, q.places/4
	for _, b := range bestFirst(q.waiting) {
		room -= q.placesOf(b)
		stays[b] = b.age == 0 || room >= 0 && b.age < maxWait
	}
	before := q.waiting
	q.waiting, q.taken, q.ranking = nil, 0, newRanking(q.urgentPayers, blockGas(ctx), nil)
	clear(q.byKey)
	clear(q.byTurn)
	for _, b := range before {
		if !stays[b] {
			continue
		}
		if _, paid := q.charge(ctx.WithIsReCheckTx(true), b); paid {
			b.age++
			q.push(b)
		}
	}
}

// recheck tells CometBFT what refresh has decided.
func (q *queue) recheck(tx cmttypes.Tx) *abci.ResponseCheckTx {
	if b := q.byKey[tx.Key()]; b != nil {
		return &abci.ResponseCheckTx{GasWanted: int64(b.tx.GetGas())}
	}
	err := sdkerrors.ErrInvalidRequest.Wrap("the transaction was outbid or replaced, or is no longer valid")
	return sdkerrors.ResponseCheckTxWithEvents(err, 0, 0, nil, false)
}

// charge takes a bid's fee and sequences from a state, and returns the context for its messages.
func (q *queue) charge(ctx sdk.Context, b *bid) (next sdk.Context, paid bool) {
	paid = atomically(ctx.WithTxBytes(b.bytes), func(branch sdk.Context) (err error) {
		next, err = q.ante(branch, b.tx, false)
		return err
	})
	return next.WithMultiStore(ctx.MultiStore()), paid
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
