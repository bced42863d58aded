// Command populate builds the state of scripts/bench chain. It runs stock wasmd as a chain's only validator, adds
// accounts at the end of each block, and stops when it has added them all. A genesis would have to fit into memory.
//
// With --block-gas, it also changes the block gas, for which governance would need days.
//
// Nobody can replay these blocks, but any node can continue from the last one.
//
//	usage: populate start DONOR [--block-gas N] [FLAG OF wasmd]... <ACCOUNTS
package main

import (
	"io"
	stdlog "log"
	"os"
	"syscall"

	"cosmossdk.io/log"
	wasmd "github.com/CosmWasm/wasmd/app"
	cmtconfig "github.com/cometbft/cometbft/config"
	dbm "github.com/cosmos/cosmos-db"
	"github.com/cosmos/cosmos-sdk/baseapp"
	"github.com/cosmos/cosmos-sdk/server"
	servercmd "github.com/cosmos/cosmos-sdk/server/cmd"
	servertypes "github.com/cosmos/cosmos-sdk/server/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/spf13/cast"
	"github.com/spf13/cobra"
)

const (
	accountsPerBlock = 10_000
	blockGasFlag     = "block-gas"
)

func main() {
	addresses := sdk.GetConfig()
	addresses.SetBech32PrefixForAccount("mars", "marspub")
	addresses.SetBech32PrefixForConsensusNode("marsvalcons", "marsvalconspub")
	addresses.SetBech32PrefixForValidator("marsvaloper", "marsvaloperpub")

	var people population
	command := server.StartCmd(people.openApp, "")
	command.Flags().Int64(blockGasFlag, 0, "the new max gas of a block")
	command.Args = cobra.ExactArgs(1)
	command.PersistentPreRunE = func(command *cobra.Command, arguments []string) (err error) {
		if people, err = readPopulation(arguments[0], os.Stdin); err != nil {
			return err
		}
		return server.InterceptConfigsPreRunHandler(command, "", nil, cmtconfig.DefaultConfig())
	}
	root := &cobra.Command{Use: "populate", SilenceUsage: true}
	root.AddCommand(command)
	if servercmd.Execute(root, "", "") != nil {
		os.Exit(1)
	}
}

func (p *population) openApp(logger log.Logger, db dbm.DB, trace io.Writer, settings servertypes.AppOptions) servertypes.Application {
	// Few nodes of the tree are read again.
	options := append(server.DefaultBaseappOptions(settings), baseapp.SetIAVLCacheSize(1_000))
	app := wasmd.NewWasmApp(logger, db, trace, false, settings, nil, options...)
	blockGas := cast.ToInt64(settings.Get(blockGasFlag))
	app.SetEndBlocker(func(ctx sdk.Context) (sdk.EndBlock, error) {
		switch params := app.GetConsensusParams(ctx); {
		case blockGas != 0 && params.Block.MaxGas != blockGas:
			params.Block.MaxGas = blockGas
			check(app.StoreConsensusParams(ctx, params))
		case len(p.waiting) > 0:
			check(p.add(ctx, app, accountsPerBlock))
		default:
			check(syscall.Kill(os.Getpid(), syscall.SIGTERM))
		}
		return app.EndBlocker(ctx)
	})
	check(app.LoadLatestVersion())
	return app
}

// check exits on an error, because CometBFT would halt the chain and keep running.
func check(err error) {
	if err != nil {
		stdlog.Fatal(err)
	}
}
