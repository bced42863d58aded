package main

import (
	"testing"

	"cosmossdk.io/math"
	upgradetypes "cosmossdk.io/x/upgrade/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	authtypes "github.com/cosmos/cosmos-sdk/x/auth/types"
	distr "github.com/cosmos/cosmos-sdk/x/distribution/types"
	pooltypes "github.com/cosmos/cosmos-sdk/x/protocolpool/types"
	stakingtypes "github.com/cosmos/cosmos-sdk/x/staking/types"
	"github.com/stretchr/testify/require"

	"mars/engine/node/consensus"
)

const pollutedFee = "1001junk,1001scrap,1001uusdm"

// polluted returns a chain of stock wasmd that has foreign coins in every kind of reward, and in its last fee.
func polluted(t *testing.T) *chain {
	c := launch(t, stock)
	delegate := stakingtypes.NewMsgDelegate(holder.String(), validator.String(), sdk.NewInt64Coin("stake", 3))
	for range 3 {
		c.succeed(c.sign(coins(t, pollutedFee), delegate))
	}
	c.succeed(c.payment(coins(t, pollutedFee)))
	return c
}

func (c *chain) takeOver(listed ...string) {
	c.upgrade(consensus.LastPlan, listed...)
}

// upgrade does what the proposal does, and changes the binary when stock wasmd stops.
func (c *chain) upgrade(name string, listed ...string) {
	for _, denom := range listed {
		c.BankKeeper.SetSendEnabled(c.state(), denom, true)
	}
	plan := upgradetypes.Plan{Name: name, Height: c.LastBlockHeight() + 2}
	require.NoError(c.t, c.UpgradeKeeper.ScheduleUpgrade(c.state(), plan))
	c.succeed(c.payment(coins(c.t, pollutedFee)))
	_, err := c.finalize()
	require.ErrorContains(c.t, err, `UPGRADE "`+name+`" NEEDED`)
	c.run(ours)
	c.block()
}

// withdraw claims all rewards, and returns the holder's balance.
func (c *chain) withdraw() sdk.Coins {
	c.succeed(c.sign(nil,
		distr.NewMsgWithdrawDelegatorReward(holder.String(), validator.String()),
		distr.NewMsgWithdrawValidatorCommission(validator.String()),
	))
	return c.BankKeeper.GetAllBalances(c.state(), holder)
}

func TestTheTakeoverDropsOnlyForeignRewards(t *testing.T) {
	c, unlisted := polluted(t), polluted(t)
	c.takeOver("uusdm")
	unlisted.takeOver()
	junk := c.BankKeeper.GetBalance(c.state(), holder, "junk")

	rewards := string(c.AppCodec().MustMarshalJSON(c.DistrKeeper.ExportGenesis(c.state())))
	require.Contains(t, rewards, "uusdm")
	require.NotContains(t, rewards, "junk")
	junkOf := func(module string) sdk.Coin {
		return c.BankKeeper.GetBalance(c.state(), authtypes.NewModuleAddress(module), "junk")
	}
	// The escrow has the community tax of earlier blocks.
	pool := junkOf(pooltypes.ModuleName).Add(junkOf(pooltypes.ProtocolPoolEscrowAccount))
	require.Equal(t, c.BankKeeper.GetSupply(c.state(), "junk"), junk.Add(pool))

	cleaned, untouched := c.withdraw(), unlisted.withdraw()
	require.Equal(t, untouched.AmountOf("uusdm"), cleaned.AmountOf("uusdm"))
	require.Equal(t, junk.Amount, cleaned.AmountOf("junk"))
	require.True(t, untouched.AmountOf("junk").GT(junk.Amount), "without a list, all rewards stay")

	require.NotZero(t, c.block(c.payment(coins(t, pollutedFee)))[0].Code)
	c.succeed(c.sign(nil, stakingtypes.NewMsgUndelegate(holder.String(), validator.String(), sdk.NewInt64Coin("stake", 9))))
}

func TestTheTakeoverEndsTheValidatorHistory(t *testing.T) {
	c := polluted(t)
	entries := func() int {
		history, err := c.StakingKeeper.GetAllHistoricalInfo(c.state())
		require.NoError(t, err)
		return len(history)
	}
	require.NotZero(t, entries())
	c.takeOver("uusdm")
	c.block()
	require.Zero(t, entries())
}

func TestAfterTheTakeoverCoinsReturnThatNoTransferHasEscrowed(t *testing.T) {
	c := polluted(t)
	escrow, coin := sdk.AccAddress("a made-up channel"), sdk.NewInt64Coin("uusdm", 1_000_000)
	giveBack := func() {
		state, _ := c.state().CacheContext()
		require.NoError(t, c.BankKeeper.SendCoins(state, holder, escrow, sdk.NewCoins(coin)))
		require.NoError(t, c.TransferKeeper.UnescrowCoin(state, escrow, holder, coin))
	}
	require.Panics(t, giveBack)
	c.takeOver("uusdm")
	require.NotPanics(t, giveBack)
}

func TestStockWasmdCannotContinueAfterTheTakeover(t *testing.T) {
	c := polluted(t)
	c.takeOver("uusdm")
	c.run(ours)
	c.block()

	c.run(stock)
	_, err := c.finalize()
	require.ErrorContains(t, err, "upgrade handler is missing for "+consensus.LastPlan)
}

func TestAChainIsTakenOverOnlyOnce(t *testing.T) {
	escrowOffset := math.NewIntWithDecimal(1, 36)
	launched := launch(t, ours, "stake", "uusdm")
	for _, denom := range []string{"stake", "uusdm"} {
		launched.TransferKeeper.SetTotalEscrowForDenom(launched.state(), sdk.NewCoin(denom, escrowOffset)) // as its genesis does
	}
	chains := []*chain{launched}
	for _, earlier := range []string{"fee-coins", "signing", "limits", "weights"} {
		moved := polluted(t)
		moved.upgrade(earlier, "uusdm")
		chains = append(chains, moved)
	}

	for _, c := range chains {
		plan := upgradetypes.Plan{Name: consensus.LastPlan, Height: c.LastBlockHeight() + 1}
		require.NoError(t, c.UpgradeKeeper.ScheduleUpgrade(c.state(), plan))
		c.block()
		applied, err := c.UpgradeKeeper.GetDoneHeight(c.state(), plan.Name)
		require.NoError(t, err)
		require.Equal(t, plan.Height, applied)
		require.Equal(t, escrowOffset, c.TransferKeeper.GetTotalEscrowForDenom(c.state(), "uusdm").Amount)
	}
}

func TestThePlanOfWasmdIsUnknown(t *testing.T) {
	require.False(t, launch(t, ours).UpgradeKeeper.HasHandler("v0.60"))
}
