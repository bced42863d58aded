// Package consensus has the rules that the Mars chain adds to wasmd's. All nodes must apply them alike, so a change to
// what this package accepts, charges or stores needs a new upgrade plan. Nothing here depends on a node's settings.
//
//   - fees.go: which coins may pay a fee
//   - weight.go, json.go, limits.go: a transaction's weight, the limits of a transaction and of a block, and the
//     disabled messages
//   - contracts.go: the same limits for the messages that a contract sends
//   - transfers.go, packets.go: which incoming IBC transfers are refunded
//   - signing.go: what an Amino signature covers
//   - denom.go: the coin of a zero reward
//   - grants.go: how many expired grants a block deletes
//   - upgrades.go, takeover.go, rewards.go: the upgrade plans, and their changes to the state
//   - toolchain.go: the version of Go, whose standard library decides some results
package consensus

import (
	"io"

	"cosmossdk.io/log"
	wasmd "github.com/CosmWasm/wasmd/app"
	wasmkeeper "github.com/CosmWasm/wasmd/x/wasm/keeper"
	dbm "github.com/cosmos/cosmos-db"
	"github.com/cosmos/cosmos-sdk/baseapp"
	servertypes "github.com/cosmos/cosmos-sdk/server/types"
	"github.com/cosmos/cosmos-sdk/types/mempool"
)

// App is wasmd's app with the Mars chain's rules.
type App struct{ *wasmd.WasmApp }

// NewApp installs all rules except the checks of a transaction, which the caller must put around wasmd's ante handler.
// It does not load the state, because that seals the app.
func NewApp(
	logger log.Logger, db dbm.DB, trace io.Writer, settings servertypes.AppOptions, wasmOptions []wasmkeeper.Option,
	options ...func(*baseapp.BaseApp),
) *App {
	app := &App{}
	// With any other, the setting mempool.max-txs would change which blocks this node accepts.
	options = append(options, baseapp.SetMempool(mempool.NoOpMempool{}))
	wasmOptions = append(wasmOptions, wasmkeeper.WithMessageHandlerDecorator(app.weighMessages))
	app.WasmApp = wasmd.NewWasmApp(logger, db, trace, false, settings, wasmOptions, options...)
	app.SetTxDecoder(app.WeighingFirst(app.TxConfig()).TxDecoder())
	app.SetProcessProposal(app.CheckProposal)
	expireGradually(app.WasmApp)
	checkTransfers(app.WasmApp)
	registerUpgrades(app.WasmApp)
	return app
}
