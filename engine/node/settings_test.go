package main

import (
	"os"
	"path/filepath"
	"testing"

	servercmd "github.com/cosmos/cosmos-sdk/server/cmd"
	"github.com/cosmos/cosmos-sdk/testutil/sims"
	"github.com/stretchr/testify/require"
)

func TestInitWritesTheSettingsOfTheMarsChain(t *testing.T) {
	home := t.TempDir()
	root, err := rootCommand()
	require.NoError(t, err)
	root.SetArgs([]string{"init", "alice", "--home", home})
	require.NoError(t, servercmd.Execute(root, "", home))

	for file, lines := range map[string][]string{
		"app.toml": {
			`minimum-gas-prices = "0.02uusdm,0.08uxms"`, `query-gas-limit = "50000000"`, "iavl-cache-size = 200000", "urgent-payers = []",
		},
		"config.toml": {`moniker = "alice"`, `timeout_commit = "1s"`, "max_txs_bytes = 67108864", "max_request_batch_size = 20"},
	} {
		text, err := os.ReadFile(filepath.Join(home, "config", file))
		require.NoError(t, err)
		for _, line := range lines {
			require.Contains(t, string(text), "\n"+line+"\n")
		}
	}
}

func TestUrgentPayersAreAListOrAText(t *testing.T) {
	one, other := feeder.address(), guardian.address()
	for _, payers := range []any{[]any{one.String(), other.String(), one.String()}, one.String() + "," + other.String()} {
		settings, err := readQueueSettings(sims.AppOptionsMap{"mars.urgent-payers": payers})
		require.NoError(t, err)
		require.Equal(t, []string{string(one), string(other)}, settings.urgentPayers)
	}
}

func TestSettingsThatWouldBreakTheQueueAreRefused(t *testing.T) {
	_, err := readQueueSettings(sims.AppOptionsMap{"mars.urgent-payers": []string{"guardian"}})
	require.ErrorContains(t, err, `mars.urgent-payers: "guardian" is not an address`)
	_, err = readQueueSettings(sims.AppOptionsMap{"mempool.recheck": false})
	require.ErrorContains(t, err, "mempool.recheck must be true")
}
