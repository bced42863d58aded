package main

import (
	"context"
	"os"
	"testing"

	upgradetypes "cosmossdk.io/x/upgrade/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/cosmos/cosmos-sdk/types/module"
	"github.com/stretchr/testify/require"
)

// oversized makes every validator reject its block.
var oversized = field(3, make([]byte, 20_000))

// planNext schedules an upgrade for the next block, and returns how often its migration has run.
func (c *chain) planNext(name string) (runs *int) {
	runs = new(int)
	c.UpgradeKeeper.SetUpgradeHandler(name, func(ctx context.Context, _ upgradetypes.Plan, from module.VersionMap) (module.VersionMap, error) {
		*runs++
		return from, c.BankKeeper.SendCoins(ctx, holder, carol.address(), sdk.Coins{dust})
	})
	require.NoError(c.t, c.UpgradeKeeper.ScheduleUpgrade(c.state(), upgradetypes.Plan{Name: name, Height: c.LastBlockHeight() + 1}))
	return runs
}

func TestAProposalExecutesOnceAndDuringTheVotes(t *testing.T) {
	m, runs := newMarket(t), 0
	m.node().queue.ante = inOrder(m.node().queue.ante, func(ctx sdk.Context, _ sdk.Tx, _ bool) (sdk.Context, error) {
		runs++
		return ctx, nil
	})
	tx := m.signed(offer{from: alice})
	require.True(t, m.votesFor(tx))
	m.node().awaitExecution()
	require.Equal(t, 1, runs)
	m.commit(tx)
	require.Equal(t, 1, runs)
}

// Votes decide the staking rewards, from which a later fee may be paid.
func TestATrialRunHasTheHeaderAndTheVotesOfItsBlock(t *testing.T) {
	m := newMarket(t)
	tx := m.send(offer{from: alice})
	var seen [][]any
	m.node().queue.ante = inOrder(m.node().queue.ante, func(ctx sdk.Context, _ sdk.Tx, _ bool) (sdk.Context, error) {
		seen = append(seen, []any{ctx.BlockHeader(), ctx.VoteInfos(), ctx.ExecMode()})
		return ctx, nil
	})
	m.proposes(tx)
	require.Len(t, seen, 2)
	require.Equal(t, seen[1], seen[0])
}

func TestABlockIsDecidedAfterAnotherWasRejected(t *testing.T) {
	m := newMarket(t)
	tx := m.signed(offer{from: alice})
	require.True(t, m.votesFor(tx))
	m.node().awaitExecution()
	require.False(t, m.votesFor(oversized))
	require.Zero(t, m.commit(tx)[0].Code)
}

func TestABlockWithoutAProposalInheritsNothingFromATrialRun(t *testing.T) {
	m := newMarket(t)
	m.send(offer{from: alice})
	require.Len(t, m.prepare(), 1)
	m.commit()
}

func TestAnOutdatedProgramStopsAfterADiscardedExecution(t *testing.T) {
	m := newMarket(t)
	m.planNext("future")
	m.block()
	tx := m.signed(offer{from: alice})
	for name, rounds := range map[string]func(){
		"a trial run":              func() { m.broadcast(tx); m.prepare() },
		"another proposal":         func() { m.votesFor(tx) },
		"another, then this block": func() { m.votesFor(tx); m.votesFor() },
	} {
		m.run(ours)
		rounds()
		_, err := m.finalize()
		require.ErrorContains(t, err, "upgrade handler is missing for future", name)
	}
}

func TestAnUpgradeWaitsUntilItsBlockIsDecided(t *testing.T) {
	m := newMarket(t)
	require.NoError(t, m.UpgradeKeeper.ScheduleUpgrade(m.state(), upgradetypes.Plan{Name: "next", Height: m.LastBlockHeight() + 1}))
	m.send(offer{from: alice})
	require.False(t, m.votesFor(make([][]byte, fullBlock/txWeight+1)...))
	require.Empty(t, m.proposal())
	m.node().awaitExecution()
	signal := must(m.UpgradeKeeper.GetUpgradeInfoPath())
	require.NoFileExists(t, signal)

	_, err := m.finalize()
	require.ErrorContains(t, err, `UPGRADE "next" NEEDED`)
	require.Contains(t, string(must(os.ReadFile(signal))), "next")
}
