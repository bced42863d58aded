package main

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	wasmtypes "github.com/CosmWasm/wasmd/x/wasm/types"
	cmtconfig "github.com/cometbft/cometbft/config"
	"github.com/cosmos/cosmos-sdk/client"
	clientconfig "github.com/cosmos/cosmos-sdk/client/config"
	"github.com/cosmos/cosmos-sdk/server"
	serverconfig "github.com/cosmos/cosmos-sdk/server/config"
	servertypes "github.com/cosmos/cosmos-sdk/server/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/spf13/cast"
	"github.com/spf13/cobra"
)

// minGasPrices are the prices in the network file that `marsd chain collect` writes.
const minGasPrices = "0.02uusdm,0.08uxms"

const marsTemplate = `
[mars]
# The addresses of the feeders, the guardian and the guards. In a crowded block, the transactions whose fees they pay go
# first, each address within an equal share of half the block's gas.
urgent-payers = []

# The addresses of IBC relayers. They have equal shares of a tenth of the mempool, but bid for blocks like anybody else.
relayers = []
`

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

	if err := writeCometDefaults(context.HomeDir); err != nil {
		return err
	}
	template := serverconfig.DefaultConfigTemplate + wasmtypes.DefaultConfigTemplate() + marsTemplate
	return server.InterceptConfigsPreRunHandler(command, template, appDefaults(), cometDefaults())
}

func appDefaults() appSettings {
	settings := appSettings{*serverconfig.DefaultConfig(), wasmtypes.DefaultNodeConfig()}
	settings.MinGasPrices = minGasPrices
	// A block's gas. Without a limit, one query could read the whole state.
	settings.QueryGasLimit = 50_000_000
	// Nodes of each store's tree. On a large state, the SDK's 781,250 take gigabytes more, and save no time.
	settings.IAVLCacheSize = 200_000
	return settings
}

func cometDefaults() *cmtconfig.Config {
	settings := cmtconfig.DefaultConfig()
	settings.Consensus.TimeoutCommit = time.Second
	// Sixteen full blocks.
	settings.Mempool.MaxTxsBytes = 64 << 20
	// The size of the batches that CosmJS sends. With less, its batch client hangs.
	settings.RPC.MaxRequestBatchSize = 20
	return settings
}

// writeCometDefaults creates config.toml if it is missing. The SDK would replace a block time of one second with five.
func writeCometDefaults(home string) error {
	file := filepath.Join(home, cmtconfig.DefaultConfigDir, cmtconfig.DefaultConfigFileName)
	if _, err := os.Stat(file); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	cmtconfig.EnsureRoot(home)
	cmtconfig.WriteConfigFile(file, cometDefaults())
	return nil
}

type queueSettings struct {
	minPrices    sdk.DecCoins
	urgentPayers []string // the bytes of their addresses
	relayers     []string
	places       int // slots in CometBFT's mempool
	placeBytes   int // a longer transaction takes several slots
	maxTxBytes   int

	timeLimit time.Duration // for a trial run or a recheck: half of what other validators wait for a proposal
}

func readQueueSettings(settings servertypes.AppOptions) (q queueSettings, err error) {
	if recheck := settings.Get("mempool.recheck"); recheck != nil && !cast.ToBool(recheck) {
		return q, errors.New("config.toml: mempool.recheck must be true, or outbid transactions would fill the mempool")
	}
	defaults := cometDefaults()
	q.timeLimit = cmp.Or(cast.ToDuration(settings.Get("consensus.timeout_propose")), defaults.Consensus.TimeoutPropose) / 2
	q.places = cmp.Or(cast.ToInt(settings.Get("mempool.size")), defaults.Mempool.Size)
	q.maxTxBytes = cmp.Or(cast.ToInt(settings.Get("mempool.max_tx_bytes")), defaults.Mempool.MaxTxBytes)
	q.placeBytes = max(1, cmp.Or(cast.ToInt(settings.Get("mempool.max_txs_bytes")), int(defaults.Mempool.MaxTxsBytes))/q.places)

	if q.urgentPayers, err = readAddresses(settings, "mars.urgent-payers"); err != nil {
		return q, err
	}
	if q.relayers, err = readAddresses(settings, "mars.relayers"); err != nil {
		return q, err
	}
	q.minPrices, err = sdk.ParseDecCoins(cast.ToString(settings.Get(server.FlagMinGasPrices)))
	return q, err
}

func readAddresses(settings servertypes.AppOptions, name string) (addresses []string, err error) {
	// `config set` and environment variables give a list as one text.
	list := strings.Join(cast.ToStringSlice(settings.Get(name)), " ")
	for _, text := range strings.Fields(strings.ReplaceAll(list, ",", " ")) {
		address, err := sdk.AccAddressFromBech32(text)
		if err != nil {
			return nil, fmt.Errorf("app.toml: %s: %q is not an address: %w", name, text, err)
		}
		if !slices.Contains(addresses, string(address)) {
			addresses = append(addresses, string(address))
		}
	}
	return addresses, nil
}
