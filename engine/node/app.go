package main

import (
	"fmt"
	"io"
	"runtime"
	"sync"

	"cosmossdk.io/log"
	"cosmossdk.io/store/rootmulti"
	wasmkeeper "github.com/CosmWasm/wasmd/x/wasm/keeper"
	cmtproto "github.com/cometbft/cometbft/proto/tendermint/types"
	dbm "github.com/cosmos/cosmos-db"
	"github.com/cosmos/cosmos-sdk/baseapp"
	"github.com/cosmos/cosmos-sdk/baseapp/oe"
	"github.com/cosmos/cosmos-sdk/server"
	servertypes "github.com/cosmos/cosmos-sdk/server/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/spf13/cast"

	"mars/engine/node/consensus"
)

// appName is what the RPC method abci_info reports, and how `marsd doctor` tells this node from stock wasmd.
const appName = "marschaind"

// latest stands for the height of the last block.
const latest = -1

// node is the chain's app, with this node's own policy.
type node struct {
	*consensus.App
	db          *wholeCommits
	queue       *queue
	gasPrice    *gasPrice
	simulations *lane
	committing  sync.RWMutex // see queries.go
	hasState    bool         // see checkReady

	// See execution.go.
	execution    *oe.OptimisticExecution
	proposalHash []byte
	fill         func(sdk.Context) // during a trial run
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
	if err := discardUnfinishedState(db); err != nil {
		return nil, err
	}
	var wasmOptions []wasmkeeper.Option
	if cast.ToBool(settings.Get("telemetry.enabled")) {
		wasmOptions = append(wasmOptions, wasmkeeper.WithVMCacheMetrics(prometheus.DefaultRegisterer))
	}
	n := &node{gasPrice: &gasPrice{minPrices: queueSettings.minPrices}, simulations: newLane(int64(max(1, runtime.GOMAXPROCS(0)/2)))}
	options = append(options, baseapp.SetOptimisticExecution(func(e *oe.OptimisticExecution) { n.execution = e }))
	n.db = &wholeCommits{DB: db}
	app := consensus.NewApp(logger, n.db, trace, settings, wasmOptions, options...)
	n.App = app

	// These checks and their order are consensus. The two wrappers change no result in a block.
	wasmdChecks := verifyingOnce(app.AccountKeeper, queueSettings.places, trustingRelayers(queueSettings.relayers, app.AnteHandler()))
	n.queue = newQueue(queueSettings, app, inOrder(
		app.CheckFee,
		app.CheckLimits,
		wasmdChecks, // which take the fee and verify the signatures
		consensus.NewPlainJSONCheck(),
		consensus.ChargeUploads,
	))
	app.SetAnteHandler(inOrder(
		n.afterRestart,
		n.simulateAsGovernance,
		n.weighAsSigned,
		n.queue.admit, // which runs the checks above
		n.gasPrice.noteFee,
	))
	app.SetPostHandler(n.withHealthCheck(completeEstimate))
	app.SetInitChainer(n.importGenesis)
	app.SetPrepareProposal(n.propose)
	app.SetBeginBlocker(n.beginBlock)
	app.SetEndBlocker(n.endBlock)
	app.SetQueryMultiStore(queryStores{app.CommitMultiStore().(*rootmulti.Store), &n.committing})
	app.SetName(appName)

	if height != latest {
		return n, app.LoadHeight(height)
	}
	if err := app.LoadLatestVersion(); err != nil {
		return nil, err
	}
	// The virtual machine forgets its pins when the process ends.
	return n, app.WasmKeeper.InitializePinnedCodes(app.NewUncachedContext(true, cmtproto.Header{}))
}

// inOrder runs steps until one fails.
func inOrder(steps ...sdk.AnteHandler) sdk.AnteHandler {
	return func(ctx sdk.Context, tx sdk.Tx, simulate bool) (_ sdk.Context, err error) {
		for _, step := range steps {
			if ctx, err = step(ctx, tx, simulate); err != nil {
				break
			}
		}
		return ctx, err
	}
}

// afterRestart gives admission and simulations the height and time of the last block. Until a restarted node commits
// one, the SDK assumes the genesis, where all account numbers are 0, so no pause could wait for that first block.
func (n *node) afterRestart(ctx sdk.Context, _ sdk.Tx, _ bool) (sdk.Context, error) {
	if !ctx.IsCheckTx() || ctx.BlockHeight() != 0 || n.LastBlockHeight() == 0 {
		return ctx, nil
	}
	last, err := n.CommitMultiStore().(*rootmulti.Store).GetCommitInfo(n.LastBlockHeight())
	if err != nil {
		return ctx, err
	}
	return ctx.WithBlockHeight(last.Version).WithBlockTime(last.Timestamp), nil
}

// openLatest opens the app for the SDK's commands, whose interface has no room for an error.
func openLatest(logger log.Logger, db dbm.DB, trace io.Writer, settings servertypes.AppOptions) servertypes.Application {
	app, err := open(logger, db, trace, latest, settings, server.DefaultBaseappOptions(settings)...)
	if err != nil {
		panic(fmt.Errorf("the node cannot start: %w", err))
	}
	return app
}
