package main

import (
	"testing"
	"time"

	abci "github.com/cometbft/cometbft/abci/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	sdkerrors "github.com/cosmos/cosmos-sdk/types/errors"
	banktypes "github.com/cosmos/cosmos-sdk/x/bank/types"
	"github.com/stretchr/testify/require"
)

func TestWhileEverythingFitsNoFeeBuysAnEarlierPlace(t *testing.T) {
	m := newMarket(t)
	m.proposes(m.send(offer{from: alice}), m.send(offer{from: bob, times: 50}), m.send(offer{from: feeder}))
}

func TestACrowdedBlockGoesToTheHighestMultipleOfEachCoinsMinimum(t *testing.T) {
	m := newMarket(t)
	first := m.send(offer{from: alice, gas: fullBlock, times: 2})
	roundedUp := m.send(offer{from: bob, gas: fullBlock, fee: "320001uxms"})
	best := m.send(offer{from: carol, gas: fullBlock, fee: "81000uusdm"})
	m.proposes(best)
	m.proposes(first)
	m.proposes(roundedUp)
}

func TestATransactionDoesNotOutrankItsSignersEarlierOne(t *testing.T) {
	m := newMarket(t)
	cheap, dear := m.send(offer{from: alice}), m.send(offer{from: alice, sequence: 1, times: 9})
	m.proposes(m.send(offer{from: bob, gas: fullBlock, times: 2}), cheap, dear)
}

func TestUrgentPayersGoFirstWithinTheirShares(t *testing.T) {
	m := newMarket(t)
	rich := m.send(offer{from: alice, gas: fullBlock / 2, times: 200, messages: alice.burns(fullBlock / 2)})
	report := m.send(offer{from: feeder, gas: fullBlock / 4, messages: feeder.burns(fullBlock / 4)})
	beyondShare := m.send(offer{from: feeder, sequence: 1, gas: fullBlock / 4})
	pause := m.send(offer{from: guardian, gas: fullBlock / 4})
	m.proposes(report, pause, rich)

	m.send(offer{from: bob, gas: fullBlock, times: 200})
	m.proposes(beyondShare)
}

func TestABidThatWillNotBePaidTakesNoRoom(t *testing.T) {
	m := newMarket(t)
	const fee = fullBlock / 10 * 0.08 * 20
	var paying [][]byte
	for sequence, messages := range [][]sdk.Msg{
		alice.burns(fullBlock / 10),                // runs out of gas
		{alice.pays(funds - 2*fee), alice.pays(1)}, // fails, so she keeps the coins
		{alice.pays(funds - 3*fee)},                // empties her account
	} {
		paying = append(paying, m.send(offer{from: alice, sequence: uint64(sequence), times: 20, messages: messages}))
	}
	m.send(offer{from: alice, sequence: 3, gas: fullBlock * 0.7, times: 20})

	results := m.proposes(append(paying, m.send(offer{from: bob}))...)
	require.Equal(t, sdkerrors.ErrOutOfGas.ABCICode(), results[0].Code)
	require.Equal(t, sdkerrors.ErrInsufficientFunds.ABCICode(), results[1].Code)
	require.Zero(t, results[2].Code)
	require.Empty(t, m.mempool)
}

func TestAQuietBlockHasNothingUnpaid(t *testing.T) {
	m := newMarket(t)
	m.send(offer{from: bob, expires: time.Unix(m.LastBlockHeight(), 1)})
	m.send(offer{from: bob, sequence: 1})
	emptying := m.send(offer{from: alice, messages: []sdk.Msg{alice.pays(funds - 16_000)}})
	m.send(offer{from: alice, sequence: 1})
	m.proposes(emptying)
	require.Empty(t, m.mempool)
}

func TestAProposerThatRunsOutOfTimeEndsItsBlock(t *testing.T) {
	m := newMarket(t)
	m.node().queue.timeLimit = 0
	m.send(offer{from: bob})
	m.send(offer{from: alice, gas: fullBlock, times: 2})
	m.proposes(m.send(offer{from: guardian}))
}

func TestACrowdedBlockIsFilledByUsedGas(t *testing.T) {
	m := newMarket(t)
	m.flood(offer{from: alice})
	var used int64
	for _, result := range m.commit(m.proposal()...) {
		require.Zero(t, result.Code, result.Log)
		used += result.GasUsed
	}
	require.Greater(t, used, int64(fullBlock*0.9))
}

// A new contract stores the gas that its block has used so far, so its own gas depends on that.
func TestTheTrialRunHasTheBlocksGasToTheLastUnit(t *testing.T) {
	const lent = funds - 30_000
	run := func(gas uint64) []*abci.ExecTxResult {
		m := newMarket(t)
		require.Equal(t, m.reflector(alice), m.peer.reflector(alice))
		m.commit()
		loan := sdk.NewCoins(sdk.NewInt64Coin("uxms", lent))
		m.send(offer{from: alice, messages: []sdk.Msg{banktypes.NewMsgSend(alice.address(), bob.address(), loan)}})
		repay := banktypes.NewMsgSend(bob.address(), alice.address(), loan)
		m.send(offer{from: bob, gas: gas, fee: "50000uxms", messages: []sdk.Msg{instantiate(bob.address()), repay}})
		m.send(offer{from: alice, sequence: 1}) // needs the repayment for its fee
		return m.commit(m.proposal()...)
	}
	needed := uint64(run(400_000)[1].GasUsed)
	require.Len(t, run(needed), 3)
	short := run(needed - 1)
	require.Contains(t, short[1].Log, "out of gas")
	require.Len(t, short, 2)
}

func TestABidThatFailsItsChecksLeavesNoTraceInTheTrialRun(t *testing.T) {
	m := newMarket(t)
	m.send(offer{from: alice, times: 2, memo: "too long from now on"})
	whole := m.send(offer{from: bob, gas: fullBlock})
	for _, c := range []*chain{m.chain, m.peer} {
		params := c.AccountKeeper.GetParams(c.state())
		params.MaxMemoCharacters = 1
		require.NoError(t, c.AccountKeeper.Params.Set(c.state(), params))
	}
	m.proposes(whole)
}

// The trial run tells from a bid's sequences whether it has paid.
func TestEveryTransactionTakesASequence(t *testing.T) {
	require.False(t, launch(t, ours).AccountKeeper.UnorderedTransactionsEnabled())
}

func TestATransactionThatMayNotFitItsBlockPaysNothing(t *testing.T) {
	m := newMarket(t)
	results := m.block(m.signed(offer{from: alice}), m.signed(offer{from: bob, gas: fullBlock}))
	require.Equal(t, abci.CodeTypeOK, results[0].Code)
	require.Contains(t, results[1].Log, "the gas limit is 2000000, but the block has only")
	require.EqualValues(t, funds, m.BankKeeper.GetBalance(m.state(), bob.address(), "uxms").Amount.Int64())
}
