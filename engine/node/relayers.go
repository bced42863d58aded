package main

import (
	"errors"
	"slices"

	sdk "github.com/cosmos/cosmos-sdk/types"
	channeltypes "github.com/cosmos/ibc-go/v10/modules/core/04-channel/types"
)

// trustingRelayers admits a listed relayer's packets although a copy of them is waiting. An attacker could otherwise hold
// them up with a copy that is never paid. ibc-go makes that check last, and only for the mempool.
func trustingRelayers(relayers []string, next sdk.AnteHandler) sdk.AnteHandler {
	return func(ctx sdk.Context, tx sdk.Tx, simulate bool) (sdk.Context, error) {
		ctx, err := next(ctx, tx, simulate)
		if errors.Is(err, channeltypes.ErrRedundantTx) && slices.Contains(relayers, string(tx.(sdk.FeeTx).FeePayer())) {
			return ctx, nil
		}
		return ctx, err
	}
}
