package consensus

import (
	"cosmossdk.io/math"
	wasmd "github.com/CosmWasm/wasmd/app"
	wasmtypes "github.com/CosmWasm/wasmd/x/wasm/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
)

// escrowOffset is what the genesis and takeOver add to the escrow counters. It dwarfs every real supply.
var escrowOffset = math.NewIntWithDecimal(1, 36)

// takeOverIfStock lets a chain on stock wasmd skip the earlier plans. A chain that was launched on this node has not
// applied them either, but its genesis has raised the escrow counter of the staking coin.
func takeOverIfStock(ctx sdk.Context, app *wasmd.WasmApp) error {
	for _, plan := range []string{"fee-coins", "signing", "limits", "weights"} {
		if applied, err := app.UpgradeKeeper.GetDoneHeight(ctx, plan); err != nil || applied != 0 {
			return err
		}
	}
	denom, err := app.StakingKeeper.BondDenom(ctx)
	if err != nil || app.TransferKeeper.GetTotalEscrowForDenom(ctx, denom).Amount.GT(escrowOffset.QuoRaw(2)) {
		return err
	}
	return takeOver(ctx, app)
}

// takeOver brings a chain that was launched on stock wasmd 0.61 into line with today's genesis, where no message can.
// The proposal that schedules it lists the fee coins.
func takeOver(ctx sdk.Context, app *wasmd.WasmApp) error {
	if err := dropValidatorHistory(ctx, app); err != nil {
		return err
	}
	giveCodesToGovernance(ctx, app)
	raiseEscrowCounters(ctx, app)
	return dropForeignRewards(ctx, app)
}

// dropValidatorHistory stops x/staking from copying all validators in every block, with descriptions that an attacker
// can fill. Nothing reads the copies, and with the parameter at 0, nothing would prune them.
func dropValidatorHistory(ctx sdk.Context, app *wasmd.WasmApp) error {
	params, err := app.StakingKeeper.GetParams(ctx)
	if err != nil {
		return err
	}
	for height := max(ctx.BlockHeight()-int64(params.HistoricalEntries), 0); height < ctx.BlockHeight(); height++ {
		if err := app.StakingKeeper.DeleteHistoricalInfo(ctx, height); err != nil {
			return err
		}
	}
	params.HistoricalEntries = 0
	return app.StakingKeeper.SetParams(ctx, params)
}

// giveCodesToGovernance makes x/gov the creator of all codes, because a creator can forbid instantiating its code.
func giveCodesToGovernance(ctx sdk.Context, app *wasmd.WasmApp) {
	var codes []wasmtypes.Code
	app.WasmKeeper.IterateCodeInfos(ctx, func(id uint64, info wasmtypes.CodeInfo) (stop bool) {
		codes = append(codes, wasmtypes.Code{CodeID: id, CodeInfo: info})
		return false
	})
	// The keeper has no method for this.
	store := ctx.KVStore(app.GetKey(wasmtypes.StoreKey))
	for _, code := range codes {
		code.CodeInfo.Creator = app.WasmKeeper.GetAuthority()
		store.Set(wasmtypes.GetCodeKey(code.CodeID), app.AppCodec().MustMarshal(&code.CodeInfo))
	}
}

// raiseEscrowCounters keeps returns of the fee coins working. ibc-go has one counter of escrowed coins for all
// channels, and panics if a return would take it below zero. Anyone can lower it, by sending coins to the escrow of a
// made-up channel and returning them.
func raiseEscrowCounters(ctx sdk.Context, app *wasmd.WasmApp) {
	for _, denom := range FeeCoins(ctx, app.BankKeeper) {
		counter := app.TransferKeeper.GetTotalEscrowForDenom(ctx, denom)
		// A counter that would overflow is out of reach already.
		if raised, err := counter.Amount.SafeAdd(escrowOffset); err == nil {
			app.TransferKeeper.SetTotalEscrowForDenom(ctx, sdk.NewCoin(denom, raised))
		}
	}
}
