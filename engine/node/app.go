package main

import (
	"fmt"
	"io"

	"cosmossdk.io/log"
	wasmd "github.com/CosmWasm/wasmd/app"
	wasmkeeper "github.com/CosmWasm/wasmd/x/wasm/keeper"
	cmtproto "github.com/cometbft/cometbft/proto/tendermint/types"
	dbm "github.com/cosmos/cosmos-db"
	"github.com/cosmos/cosmos-sdk/baseapp"
	"github.com/cosmos/cosmos-sdk/server"
	servertypes "github.com/cosmos/cosmos-sdk/server/types"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/spf13/cast"
)

// appName is what the RPC method abci_info reports, and how `marsd doctor` tells this node from stock wasmd.
const appName = "marschaind"

// latest stands for the height of the last block.
const latest = -1

// open builds the app, and loads its state at a height.
func open(
	logger log.Logger, db dbm.DB, trace io.Writer, height int64, settings servertypes.AppOptions,
	options ...func(*baseapp.BaseApp),
) (*wasmd.WasmApp, error) {
	var wasmOptions []wasmkeeper.Option
	if cast.ToBool(settings.Get("telemetry.enabled")) {
		wasmOptions = append(wasmOptions, wasmkeeper.WithVMCacheMetrics(prometheus.DefaultRegisterer))
	}
	// Loading seals the app, so it has to wait until our parts are in place.
	app := wasmd.NewWasmApp(logger, db, trace, false, settings, wasmOptions, options...)
	app.SetName(appName)
	app.SetAnteHandler(withFeeRule(app.BankKeeper, app.AnteHandler()))
	registerUpgrades(app)

	if height != latest {
		return app, app.LoadHeight(height)
	}
	if err := app.LoadLatestVersion(); err != nil {
		return nil, err
	}
	// The virtual machine forgets its pins when the process ends.
	return app, app.WasmKeeper.InitializePinnedCodes(app.NewUncachedContext(true, cmtproto.Header{}))
}

// openLatest opens the app for the SDK's commands, whose interface has no room for an error.
func openLatest(logger log.Logger, db dbm.DB, trace io.Writer, settings servertypes.AppOptions) servertypes.Application {
	app, err := open(logger, db, trace, latest, settings, server.DefaultBaseappOptions(settings)...)
	if err != nil {
		panic(fmt.Errorf("the state cannot be loaded: %w", err))
	}
	return app
}

func export(
	logger log.Logger, db dbm.DB, trace io.Writer, height int64, forZeroHeight bool, keepUnjailed []string,
	settings servertypes.AppOptions, modules []string,
) (servertypes.ExportedApp, error) {
	app, err := open(logger, db, trace, height, settings)
	if err != nil {
		return servertypes.ExportedApp{}, err
	}
	return app.ExportAppStateAndValidators(forZeroHeight, keepUnjailed, modules)
}
