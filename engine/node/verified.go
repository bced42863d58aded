package main

import (
	"crypto/sha256"
	"fmt"

	storetypes "cosmossdk.io/store/types"
	cmttypes "github.com/cometbft/cometbft/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/cosmos/cosmos-sdk/x/auth/ante"
	"github.com/cosmos/cosmos-sdk/x/auth/signing"
	"github.com/hashicorp/golang-lru/v2/expirable"
)

// maxRemembered is the most signers that a transaction can have and still be verified only once.
const maxRemembered = 2

// verifyingOnce spares a block the signatures that this node has verified on admission. The SDK charges their gas and
// checks their sequences either way, so a node that never saw the transaction gets the same result.
func verifyingOnce(accounts ante.AccountKeeper, capacity int, next sdk.AnteHandler) sdk.AnteHandler {
	verified := expirable.NewLRU[cmttypes.TxKey, string](capacity, nil, 0)
	return func(ctx sdk.Context, tx sdk.Tx, simulate bool) (sdk.Context, error) {
		if simulate || ctx.IsReCheckTx() || !ctx.IsSigverifyTx() {
			return next(ctx, tx, simulate)
		}
		key := cmttypes.Tx(ctx.TxBytes()).Key()
		if !ctx.IsCheckTx() {
			state, found := verified.Peek(key)
			return next(ctx.WithIsSigverifyTx(!found || state == "" || state != signedState(ctx, accounts, tx)), tx, false)
		}
		state := signedState(ctx, accounts, tx)
		ctx, err := next(ctx, tx, false)
		if err == nil {
			verified.Add(key, state)
		}
		return ctx, err
	}
}

// signedState hashes everything, besides a transaction's bytes, that decides whether its signatures are valid. It
// returns nothing if they must be verified again.
func signedState(ctx sdk.Context, accounts ante.AccountKeeper, tx sdk.Tx) string {
	// Before the first block, all account numbers count as 0.
	state := fmt.Appendf(nil, "%q %t", ctx.ChainID(), ctx.BlockHeight() == 0)
	// After an error, the SDK refuses the transaction.
	signers, _ := tx.(signing.Tx).GetSigners()
	// These reads use no gas.
	if len(signers) > maxRemembered {
		return ""
	}
	for _, signer := range signers {
		account := accounts.GetAccount(ctx.WithGasMeter(storetypes.NewInfiniteGasMeter()), signer)
		if account == nil {
			return ""
		}
		state = fmt.Appendf(state, ", %d", account.GetAccountNumber())
		if key := account.GetPubKey(); key != nil {
			state = fmt.Appendf(state, " %s %x", key.Type(), key.Bytes())
		}
	}
	hash := sha256.Sum256(state)
	return string(hash[:])
}
