package main

import (
	"testing"

	abci "github.com/cometbft/cometbft/abci/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	sdkerrors "github.com/cosmos/cosmos-sdk/types/errors"
	"github.com/stretchr/testify/require"
)

func TestOtherFeesAreRefusedInMempoolSimulationAndBlock(t *testing.T) {
	c := launch(t, ours, "uusdm", "uxms")
	c.BankKeeper.SetSendEnabled(c.state(), "scrap", false)
	c.block()
	before := c.BankKeeper.GetAllBalances(c.state(), holder)

	for reason, fee := range map[string]sdk.Coins{
		`the fee is in "junk", but must be one of uusdm, uxms`: coins(t, "5junk"),
		`the fee is in "scrap"`:                                coins(t, "5scrap"),
		"the fee has 2 coins, but must be one of uusdm, uxms":  coins(t, "5uusdm,5uxms"),
		"the fee has 2 coins":                                  {sdk.NewInt64Coin("junk", 0), sdk.NewInt64Coin("uusdm", 5)},
		"the fee has 3 coins":                                  coins(t, "5junk,5scrap,5uusdm"),
	} {
		tx := c.payment(fee)
		checked, err := c.CheckTx(&abci.RequestCheckTx{Tx: tx})
		require.NoError(t, err)
		require.Contains(t, checked.Log, reason)
		_, _, err = c.Simulate(tx)
		require.ErrorContains(t, err, reason)

		result := c.block(tx)[0]
		require.Contains(t, result.Log, reason)
		require.Equal(t, sdkerrors.ErrInvalidCoins.ABCICode(), result.Code)
		require.EqualValues(t, gas, result.GasWanted)
	}
	require.Equal(t, before, c.BankKeeper.GetAllBalances(c.state(), holder))
}

func TestAnAcceptedFeeUsesTheGasOfStockWasmd(t *testing.T) {
	one, other := launch(t, ours, "uusdm", "uxms"), launch(t, stock, "uusdm", "uxms")
	for _, fee := range []sdk.Coins{nil, {sdk.NewInt64Coin("junk", 0)}, coins(t, "5uusdm"), coins(t, "5uxms")} {
		require.Equal(t, other.succeed(other.payment(fee)), one.succeed(one.payment(fee)), fee)
	}
	require.Equal(t, other.LastCommitID(), one.LastCommitID())
}

func TestTheRuleFollowsTheList(t *testing.T) {
	c := launch(t, ours)
	c.succeed(c.payment(coins(t, "5junk,5scrap")))

	c.BankKeeper.SetSendEnabled(c.state(), "uusdm", true)
	require.NotZero(t, c.block(c.payment(coins(t, "5junk")))[0].Code)

	c.BankKeeper.SetSendEnabled(c.state(), "junk", true)
	c.succeed(c.payment(coins(t, "5junk")))
}
