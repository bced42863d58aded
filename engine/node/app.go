package main

import (
	"context"
	"fmt"
	"io"

	"cosmossdk.io/log"
	"cosmossdk.io/store/rootmulti"
	wasmd "github.com/CosmWasm/wasmd/app"
	wasmkeeper "github.com/CosmWasm/wasmd/x/wasm/keeper"
	abci "github.com/cometbft/cometbft/abci/types"
	cmtproto "github.com/cometbft/cometbft/proto/tendermint/types"
	dbm "github.com/cosmos/cosmos-db"
	"github.com/cosmos/cosmos-sdk/baseapp"
	"github.com/cosmos/cosmos-sdk/client"
	"github.com/cosmos/cosmos-sdk/server"
	"github.com/cosmos/cosmos-sdk/server/api"
	serverconfig "github.com/cosmos/cosmos-sdk/server/config"
	servertypes "github.com/cosmos/cosmos-sdk/server/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	sdkerrors "github.com/cosmos/cosmos-sdk/types/errors"
	"github.com/cosmos/cosmos-sdk/types/mempool"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/spf13/cast"
)

// appName is what the RPC method abci_info reports, and how `marsd doctor` tells this node from stock wasmd.
const appName = "marschaind"

// latest stands for the height of the last block.
const latest = -1

// node is wasmd's app, with the queue of waiting transactions and the gas price that results from it.
type node struct {
	*wasmd.WasmApp
	queue *queue
	quote *quote
}

// open builds the app, and loads its state at a height.
func open(
	logger log.Logger, db dbm.DB, trace io.Writer, height int64, settings servertypes.AppOptions,
	options ...func(*baseapp.BaseApp),
) (*node, error) {
	queueSettings, err := readQueueSettings(settings)
	if err != nil {
		return nil, err
	}
	// With any other, the setting mempool.max-txs would change which blocks this node accepts.
	options = append(options, baseapp.SetMempool(mempool.NoOpMempool{}))
	wasmOptions := []wasmkeeper.Option{wasmkeeper.WithMessageHandlerDecorator(weighMessages)}
	if cast.ToBool(settings.Get("telemetry.enabled")) {
		wasmOptions = append(wasmOptions, wasmkeeper.WithVMCacheMetrics(prometheus.DefaultRegisterer))
	}
	// Loading seals the app, so it has to wait until our parts are in place.
	app := wasmd.NewWasmApp(logger, db, trace, false, settings, wasmOptions, options...)
	app.SetName(appName)
	rules := verifyingOnce(app.AccountKeeper, queueSettings.places, trustingRelayers(queueSettings.relayers, app.AnteHandler()))
	rules = withFeeRule(app.BankKeeper, withLimits(withPlainJSON(rules)))
	n := &node{app, newQueue(queueSettings, app, rules), &quote{minPrices: queueSettings.minPrices}}
	app.SetTxDecoder(weighingFirst{app.TxConfig()}.TxDecoder())
	app.SetAnteHandler(n.afterRestart(n.quote.watch(n.queue.admit)))
	app.SetPostHandler(estimateWeight)
	app.SetPrepareProposal(n.queue.propose)
	app.SetProcessProposal(weighProposal)
	expireGradually(app)
	checkTransfers(app)
	registerUpgrades(app)

	if height != latest {
		return n, app.LoadHeight(height)
	}
	if err := app.LoadLatestVersion(); err != nil {
		return nil, err
	}
	// The virtual machine forgets its pins when the process ends.
	return n, app.WasmKeeper.InitializePinnedCodes(app.NewUncachedContext(true, cmtproto.Header{}))
}

// afterRestart gives admission and simulations the height and time of the last block. Until a restarted node commits
// one, the SDK assumes the genesis, where all account numbers are 0, so no pause could wait for that first block.
func (n *node) afterRestart(next sdk.AnteHandler) sdk.AnteHandler {
	return func(ctx sdk.Context, tx sdk.Tx, simulate bool) (sdk.Context, error) {
		if ctx.IsCheckTx() && ctx.BlockHeight() == 0 && n.LastBlockHeight() > 0 {
			last, err := n.CommitMultiStore().(*rootmulti.Store).GetCommitInfo(n.LastBlockHeight())
			if err != nil {
				return ctx, err
			}
			ctx = ctx.WithBlockHeight(last.Version).WithBlockTime(last.Timestamp)
		}
		return next(ctx, tx, simulate)
	}
}

func (n *node) CheckTx(request *abci.RequestCheckTx) (*abci.ResponseCheckTx, error) {
	if request.Type == abci.CheckTxType_Recheck {
		return n.queue.recheck(request.Tx), nil
	}
	return n.WasmApp.CheckTx(request)
}

func (n *node) FinalizeBlock(request *abci.RequestFinalizeBlock) (*abci.ResponseFinalizeBlock, error) {
	n.queue.remove(request.Txs)
	response, err := n.WasmApp.FinalizeBlock(request)
	for _, result := range response.GetTxResults() {
		result.Log = abridged(result.Log)
	}
	return response, err
}

func (n *node) Commit() (*abci.ResponseCommit, error) {
	response, err := n.WasmApp.Commit()
	if err != nil {
		return nil, err
	}
	ctx := n.GetContextForCheckTx(nil)
	n.quote.endBlock(blockGas(ctx), n.queue.hasBacklog())
	n.queue.refresh(ctx)
	return response, nil
}

// Query keeps the gas price out of the app's router, which transactions can reach, because it differs between nodes.
func (n *node) Query(ctx context.Context, request *abci.RequestQuery) (*abci.ResponseQuery, error) {
	if request.Path != gasPriceQuery && request.Path != gasPricesQuery {
		return n.WasmApp.Query(ctx, request)
	}
	value, err := n.quote.answer(request.Path, request.Data)
	if err != nil {
		return sdkerrors.QueryResult(err, false), nil
	}
	return &abci.ResponseQuery{Height: n.LastBlockHeight(), Value: value}, nil
}

func (n *node) RegisterAPIRoutes(server *api.Server, settings serverconfig.APIConfig) {
	n.quote.serve(server.Router)
	n.WasmApp.RegisterAPIRoutes(server, settings)
}

// RegisterTxService protects the query that decodes a stranger's transaction.
func (n *node) RegisterTxService(context client.Context) {
	n.WasmApp.RegisterTxService(context.WithTxConfig(weighingFirst{context.TxConfig}))
}

// openLatest opens the app for the SDK's commands, whose interface has no room for an error.
func openLatest(logger log.Logger, db dbm.DB, trace io.Writer, settings servertypes.AppOptions) servertypes.Application {
	app, err := open(logger, db, trace, latest, settings, server.DefaultBaseappOptions(settings)...)
	if err != nil {
		panic(fmt.Errorf("the node cannot start: %w", err))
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
