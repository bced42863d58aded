package main

import (
	"crypto/sha256"
	"slices"

	sdk "github.com/cosmos/cosmos-sdk/types"
	txtypes "github.com/cosmos/cosmos-sdk/types/tx"
	"github.com/cosmos/cosmos-sdk/x/auth/signing"
	authtypes "github.com/cosmos/cosmos-sdk/x/auth/types"
	"google.golang.org/protobuf/encoding/protowire"

	"mars/engine/node/consensus"
)

// minRaise is the 10% by which a replacement must raise the gas price, less what rounding can take.
const minRaise = 1.098

// outbidBy returns the waiting bid that a new one replaces, if any. At most one of the two can ever execute, because
// they have the same sequences.
//
// Both must also do the same. A wallet reads its sequence from the last block, so it signs a second payment with the
// sequence of a waiting one, which its user does not mean to cancel.
func (q *queue) outbidBy(b *bid) *bid {
	if len(b.turns) == 0 {
		return nil
	}
	old := q.byTurn[b.turns[0]]
	if old == nil || b.price <= minRaise*old.price || !slices.Equal(old.turns, b.turns) || old.purpose != b.purpose {
		return nil
	}
	return old
}

// purpose is the hash of a transaction's messages and memo.
type purpose [sha256.Size]byte

func purposeOf(tx signing.Tx) purpose {
	parts := protowire.AppendString(nil, tx.GetMemo())
	for _, message := range protoOf(tx).Body.Messages {
		parts = protowire.AppendBytes(protowire.AppendString(parts, message.TypeUrl), message.Value)
	}
	return sha256.Sum256(parts)
}

func protoOf(tx sdk.Tx) *txtypes.Tx {
	return tx.(interface{ GetProtoTx() *txtypes.Tx }).GetProtoTx()
}

// replace checks a bid as if the old one had never come, and puts it in its place. After an error, the SDK discards
// the changes to the mempool's state.
func (q *queue) replace(ctx sdk.Context, old, b *bid, tx signing.Tx) (sdk.Context, error) {
	if !old.fee.IsZero() {
		if err := q.app.BankKeeper.SendCoinsFromModuleToAccount(ctx, authtypes.FeeCollectorName, old.source, old.fee); err != nil {
			return ctx, err
		}
	}
	current, err := q.swapSequences(ctx, b.turns)
	if err != nil {
		return ctx, err
	}
	checked, err := q.check(ctx, b, tx)
	if err != nil {
		return checked, err
	}
	// The old bid may have stored its signer's key, so these checks were cheaper than a block's.
	b.gasForMessages = 0
	if _, err := q.swapSequences(ctx, current); err != nil {
		return checked, err
	}

	position := slices.Index(q.waiting, old)
	rank := newRanking(q.queueSettings, consensus.BlockGas(ctx), q.waiting[:position]).next(b)
	// A payer's share does not limit its replacements, so they get no reserved room.
	if err := q.checkRoom(b, min(rank, b.price)); err != nil {
		return checked, err
	}
	q.waiting[position] = b
	q.ranking = newRanking(q.queueSettings, consensus.BlockGas(ctx), q.waiting)
	delete(q.byKey, old.key)
	q.index(b)
	return checked, nil
}

// swapSequences sets the sequences of accounts, and returns those that they had.
func (q *queue) swapSequences(ctx sdk.Context, turns []turn) ([]turn, error) {
	var before []turn
	for _, next := range turns {
		account := q.app.AccountKeeper.GetAccount(ctx, sdk.AccAddress(next.signer))
		before = append(before, turn{next.signer, account.GetSequence()})
		if err := account.SetSequence(next.sequence); err != nil {
			return nil, err
		}
		q.app.AccountKeeper.SetAccount(ctx, account)
	}
	return before, nil
}
