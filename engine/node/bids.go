package main

import (
	"cmp"
	"math"
	"math/big"
	"slices"
	"time"

	cmttypes "github.com/cometbft/cometbft/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/cosmos/cosmos-sdk/x/auth/signing"
)

// urgent is the rank of a transaction that goes first, whatever it offers.
const urgent = math.MaxFloat64

// bid is a transaction that waits for a block. It is not kept decoded, which can take 80 times the memory.
type bid struct {
	bytes   cmttypes.Tx
	key     cmttypes.TxKey
	purpose purpose
	turns   []turn    // one for each signer
	gas     uint64    // its limit
	price   float64   // as a multiple of the minimum gas price of the fee's coin
	age     int       // in blocks
	expiry  time.Time // zero or the Unix epoch if it has none

	// Known once the chain's rules have passed it.
	payer  string         // the bytes of the fee payer's address
	source sdk.AccAddress // of the fee: the granter, or else the payer
	fee    sdk.Coins
	weight uint64
	places int // mempool slots

	// See light_trial.go.
	outlay         *big.Int
	gasForMessages uint64 // what the checks left on admission

	// Set by a ranking.
	rank     float64
	reserved bool // whether it has a relayer's slots
}

// turn is a sequence number of an account. The chain executes at most one transaction for each.
type turn struct {
	signer   string // the bytes of the address
	sequence uint64
}

// turnsOf returns nothing for a malformed transaction, which the SDK will refuse.
func turnsOf(tx signing.Tx) []turn {
	signers, err := tx.GetSigners()
	if err != nil {
		return nil
	}
	signatures, err := tx.GetSignaturesV2()
	if err != nil || len(signatures) != len(signers) {
		return nil
	}
	turns := make([]turn, len(signers))
	for i, signer := range signers {
		turns[i] = turn{string(signer), signatures[i].Sequence}
	}
	return turns
}

// priceOf is rounded, so that a fee that was rounded up to a whole coin does not outbid the same gas price.
func priceOf(tx sdk.FeeTx, minPrices sdk.DecCoins) float64 {
	return math.Round(1000*gasFor(tx.GetFee(), minPrices)/float64(max(tx.GetGas(), 1))) / 1000
}

// gasFor returns the gas that a fee buys at these prices.
func gasFor(fee sdk.Coins, prices sdk.DecCoins) (gas float64) {
	for _, coin := range fee {
		for _, price := range prices {
			if price.Denom == coin.Denom && !coin.IsNil() {
				amount, _ := coin.Amount.BigInt().Float64()
				atomics, _ := price.Amount.BigInt().Float64()
				gas += amount * 1e18 / atomics
			}
		}
	}
	return gas
}

// ranking gives bids their ranks, in the order of their arrival.
type ranking struct {
	urgentGas     map[string]uint64  // what is left of each urgent payer's share
	relayerPlaces map[string]int     // and of each relayer's
	lastRanks     map[string]float64 // by signer
}

// newRanking gives the urgent payers equal shares of half a block, and the relayers of a tenth of the mempool. Then it
// ranks the bids that wait already.
func newRanking(settings queueSettings, blockGas uint64, waiting []*bid) *ranking {
	r := &ranking{map[string]uint64{}, map[string]int{}, map[string]float64{}}
	for _, payer := range settings.urgentPayers {
		r.urgentGas[payer] = blockGas / 2 / uint64(len(settings.urgentPayers))
	}
	for _, relayer := range settings.relayers {
		r.relayerPlaces[relayer] = settings.places / 10 / len(settings.relayers)
	}
	for _, b := range waiting {
		r.add(b)
	}
	return r
}

// next returns the rank that a bid would get.
func (r *ranking) next(b *bid) float64 {
	rank := b.price
	if left, found := r.urgentGas[b.payer]; found && b.gas <= left {
		rank = urgent
	}
	// No bid outranks its signers' earlier ones, so a stable sort keeps their sequences in order.
	for _, turn := range b.turns {
		if earlier, found := r.lastRanks[turn.signer]; found {
			rank = min(rank, earlier)
		}
	}
	return rank
}

func (r *ranking) reserves(b *bid) bool {
	return b.places <= r.relayerPlaces[b.payer]
}

func (r *ranking) add(b *bid) {
	b.rank = r.next(b)
	if b.rank == urgent {
		r.urgentGas[b.payer] -= b.gas
	}
	if b.reserved = r.reserves(b); b.reserved {
		r.relayerPlaces[b.payer] -= b.places
	}
	for _, turn := range b.turns {
		r.lastRanks[turn.signer] = b.rank
	}
}

// bestFirst returns a sorted copy. Of equal bids, the older comes first.
func bestFirst(bids []*bid) []*bid {
	return slices.SortedStableFunc(slices.Values(bids), func(a, b *bid) int { return cmp.Compare(b.rank, a.rank) })
}
