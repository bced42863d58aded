package consensus

import (
	"context"

	upgradetypes "cosmossdk.io/x/upgrade/types"
	wasmd "github.com/CosmWasm/wasmd/app"
	"github.com/CosmWasm/wasmd/app/upgrades/noop"
	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/cosmos/cosmos-sdk/types/module"
)

// LastPlan is the upgrade that brings the rules of this package. ../testdata/plans has a record of them.
const LastPlan = "surrogates"

// plans are the upgrades that this node can apply, by name, each with its change to the state. Never remove one: a
// node refuses to run without the last plan that its chain has applied. `marsd doctor` has these names too.
var plans = map[string]func(sdk.Context, *wasmd.WasmApp) error{
	"fee-coins": takeOver,
	// The rules of signing.go and transfers.go need no state, only that all nodes start them at the same height.
	"signing": takeOverIfStock,
	// Nor do those of limits.go, contracts.go, packets.go and grants.go.
	"limits": takeOverIfStock,
	// Nor do the weights of Amino signatures and of unknown types.
	"weights": takeOverIfStock,
	// Nor do the refusal of unpaired surrogates, and the coin of denom.go.
	LastPlan: takeOverIfStock,
}

// A node halts as soon as the chain schedules a plan that it already knows, so it must not know wasmd's own.
func init() {
	wasmd.Upgrades = nil
	for name := range plans {
		wasmd.Upgrades = append(wasmd.Upgrades, noop.NewUpgrade(name))
	}
}

// registerUpgrades makes each plan run the migrations of the modules, and then its own.
func registerUpgrades(app *wasmd.WasmApp) {
	for name, migrate := range plans {
		handler := func(ctx context.Context, _ upgradetypes.Plan, from module.VersionMap) (module.VersionMap, error) {
			to, err := app.ModuleManager.RunMigrations(ctx, app.Configurator(), from)
			if err != nil {
				return nil, err
			}
			return to, migrate(sdk.UnwrapSDKContext(ctx), app)
		}
		app.UpgradeKeeper.SetUpgradeHandler(name, handler)
	}
}
