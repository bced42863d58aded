package main

import (
	"encoding/json"
	"testing"

	banktypes "github.com/cosmos/cosmos-sdk/x/bank/types"
	"github.com/stretchr/testify/require"
)

func TestAnExportWithAVoucherIsValid(t *testing.T) {
	c := launch(t, ours)
	validate := func() error {
		c.block()
		exported, err := c.ExportAppStateAndValidators(false, nil, nil)
		require.NoError(t, err)
		var state map[string]json.RawMessage
		require.NoError(t, json.Unmarshal(exported.AppState, &state))
		return acceptingVouchers(c.BasicModuleManager).ValidateGenesis(c.AppCodec(), c.TxConfig(), state)
	}
	require.True(t, c.receives(c.state(), transfer(holder.String(), "")))
	require.NoError(t, validate())

	c.BankKeeper.SetDenomMetaData(c.state(), banktypes.Metadata{Base: "uusdm"})
	require.ErrorContains(t, validate(), "name field cannot be blank")
}
