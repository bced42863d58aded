package main

import (
	wasmtypes "github.com/CosmWasm/wasmd/x/wasm/types"
	cmtconfig "github.com/cometbft/cometbft/config"
	"github.com/cosmos/cosmos-sdk/client"
	clientconfig "github.com/cosmos/cosmos-sdk/client/config"
	"github.com/cosmos/cosmos-sdk/server"
	serverconfig "github.com/cosmos/cosmos-sdk/server/config"
	"github.com/spf13/cobra"
)

// minGasPrices are the prices in the network file that `marsd chain collect` writes.
const minGasPrices = "0.02uusdm,0.08uxms"

// appSettings is the content of app.toml.
type appSettings struct {
	serverconfig.Config `mapstructure:",squash"`
	Wasm                wasmtypes.NodeConfig `mapstructure:"wasm"`
}

// loadSettings reads client.toml, app.toml and config.toml for a command, and writes those that are missing.
func loadSettings(command *cobra.Command, base client.Context) error {
	// Otherwise cobra prints results to the standard error.
	command.SetOut(command.OutOrStdout())

	// The flags name the folder of client.toml, and then override it.
	context, err := client.ReadPersistentCommandFlags(base.WithCmdContext(command.Context()), command.Flags())
	if err != nil {
		return err
	}
	if context, err = clientconfig.ReadFromClientConfig(context); err != nil {
		return err
	}
	if err := client.SetCmdClientContextHandler(context, command); err != nil {
		return err
	}

	defaults := appSettings{*serverconfig.DefaultConfig(), wasmtypes.DefaultNodeConfig()}
	defaults.MinGasPrices = minGasPrices
	template := serverconfig.DefaultConfigTemplate + wasmtypes.DefaultConfigTemplate()
	return server.InterceptConfigsPreRunHandler(command, template, defaults, cmtconfig.DefaultConfig())
}
