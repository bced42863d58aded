//go:build nightly

package main

import (
	"encoding/json"
	"io"
	"slices"
	"testing"
	"time"

	"cosmossdk.io/log"
	"cosmossdk.io/store/rootmulti"
	wasmd "github.com/CosmWasm/wasmd/app"
	abci "github.com/cometbft/cometbft/abci/types"
	dbm "github.com/cosmos/cosmos-db"
	"github.com/cosmos/cosmos-sdk/baseapp"
	servertypes "github.com/cosmos/cosmos-sdk/server/types"
	"github.com/cosmos/cosmos-sdk/testutil/sims"
	"github.com/cosmos/cosmos-sdk/testutil/simsx"
	"github.com/cosmos/cosmos-sdk/types/module"
	simtypes "github.com/cosmos/cosmos-sdk/types/simulation"
	simcli "github.com/cosmos/cosmos-sdk/x/simulation/client/cli"
	"github.com/stretchr/testify/require"
)

// The SDK's simulator sends random messages of all modules, from a random genesis. They pass our checks of a transaction,
// but not our mempool or proposer. `make test-sim` runs it.

func init() { simcli.GetSimulatorFlags() }

func openForSimulator(
	logger log.Logger, db dbm.DB, trace io.Writer, _ bool, settings servertypes.AppOptions, options ...func(*baseapp.BaseApp),
) *node {
	n := must(open(logger, db, trace, latest, settings, options...))
	manager := n.SimulationManager()
	manager.Modules = slices.DeleteFunc(manager.Modules, func(m module.AppModuleSimulation) bool {
		return slices.Contains([]string{"group", "nft"}, m.(module.HasName).Name()) // their messages are disabled
	})
	return n
}

func randomGenesis(n *node) simsx.SimStateFactory {
	return simsx.SimStateFactory{
		Codec: n.AppCodec(), BlockedAddr: wasmd.BlockedAddresses(), AccountSource: n.AccountKeeper, BalanceSource: n.BankKeeper,
		AppStateFn: sims.AppStateFn(n.AppCodec(), n.SimulationManager(), n.DefaultGenesis()),
	}
}

// runSimulator returns the hash, the time and the export of the last block.
func runSimulator(t *testing.T) (hash []byte, end time.Time, exported servertypes.ExportedApp) {
	config := simcli.NewConfigFromFlags()
	config.ChainID = simsx.SimAppChainID
	defer func() {
		if t.Skipped() {
			t.Errorf("the seed %d leaves no validator, so nothing was checked; choose another", config.Seed)
		}
	}()
	simsx.RunWithSeed(t, config, openForSimulator, randomGenesis, config.Seed, nil,
		func(_ testing.TB, run simsx.TestInstance[*node], _ []simtypes.Account) {
			last := must(run.App.CommitMultiStore().(*rootmulti.Store).GetCommitInfo(run.App.LastBlockHeight()))
			hash, end, exported = last.Hash(), last.Timestamp, must(run.App.ExportAppStateAndValidators(false, nil, nil))
		})
	return hash, end, exported
}

func TestTheSDKsSimulator(t *testing.T) {
	hash, end, exported := runSimulator(t)

	t.Run("a second run has the same hash", func(t *testing.T) {
		again, _, _ := runSimulator(t)
		require.Equal(t, hash, again)
	})
	t.Run("an import changes nothing", func(t *testing.T) {
		var before map[string]json.RawMessage
		require.NoError(t, json.Unmarshal(exported.AppState, &before))
		c := imported(t, exported, end)
		after := must(c.ModuleManager.ExportGenesis(c.NewContext(false), c.AppCodec()))
		for name, state := range before {
			require.JSONEq(t, string(state), string(must(json.Marshal(after[name]))), name)
		}
	})
	t.Run("an import makes blocks after everything has expired", func(t *testing.T) {
		later := end.AddDate(10, 0, 0)
		c := imported(t, exported, later)
		for block := range int64(3) {
			must(c.abci.FinalizeBlock(&abci.RequestFinalizeBlock{Height: exported.Height + block, Time: later.AddDate(0, 0, int(block))}))
			must(c.abci.Commit())
		}
	})
}
