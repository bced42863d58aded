package main

import (
	"testing"

	upgradetypes "cosmossdk.io/x/upgrade/types"
	wasmtypes "github.com/CosmWasm/wasmd/x/wasm/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	authtypes "github.com/cosmos/cosmos-sdk/x/auth/types"
	"github.com/cosmos/cosmos-sdk/x/authz"
	banktypes "github.com/cosmos/cosmos-sdk/x/bank/types"
	"github.com/stretchr/testify/require"
)

func TestAProposalCanBeSimulatedAndLeavesNoTrace(t *testing.T) {
	c := launch(t, ours)
	c.block()
	gov := authtypes.NewModuleAddress("gov")
	simulate := func(messages ...sdk.Msg) error {
		_, err := c.healthCheck("", messages...)
		return err
	}
	upgrade := &upgradetypes.MsgSoftwareUpgrade{Authority: gov.String(), Plan: upgradetypes.Plan{Name: "next", Height: 1000}}
	require.NoError(t, simulate(upgrade))
	require.ErrorContains(t, simulate(banktypes.NewMsgSend(gov, holder, coins(t, "1uxms"))), "insufficient funds")

	unpin := &wasmtypes.MsgUnpinCodes{Authority: gov.String(), CodeIDs: []uint64{1}}
	wrapped := authz.NewMsgExec(gov, []sdk.Msg{unpin})
	for _, message := range []sdk.Msg{unpin, &wrapped} {
		require.ErrorContains(t, simulate(upgrade, message), "simulating "+sdk.MsgTypeURL(message)+" is not supported for module accounts")
	}

	c.block()
	require.Nil(t, c.AccountKeeper.GetAccount(c.state(), gov).GetPubKey())
	_, err := c.UpgradeKeeper.GetUpgradePlan(c.state())
	require.ErrorIs(t, err, upgradetypes.ErrNoUpgradePlanFound)
}
