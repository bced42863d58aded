package main

import (
	"slices"
	"testing"

	sdk "github.com/cosmos/cosmos-sdk/types"
	sdkerrors "github.com/cosmos/cosmos-sdk/types/errors"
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
	m.proposes(m.send(offer{from: bob, gas: fullBlock, times: 2}))
	m.proposes(cheap, dear)
}

func TestUrgentPayersGoFirstWithinTheirShares(t *testing.T) {
	m := newMarket(t)
	rich := m.send(offer{from: alice, gas: fullBlock / 2, times: 200})
	report := m.send(offer{from: feeder, gas: fullBlock / 4})
	beyondShare := m.send(offer{from: feeder, sequence: 1})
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
		slices.Repeat([]sdk.Msg{alice.pays(1)}, 30), // runs out of gas
		{alice.pays(funds - 2*fee), alice.pays(1)},  // fails, so she keeps the coins
		{alice.pays(funds - 3*fee)},                 // empties her account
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

func TestAProposerThatRunsOutOfTimeStillRanksAndFillsItsBlock(t *testing.T) {
	m := newMarket(t)
	m.abci.(*node).queue.rehearsalTime = 0
	m.send(offer{from: bob})
	emptying := m.send(offer{from: alice, times: 2, messages: []sdk.Msg{alice.pays(funds - 32_000)}})
	unpaid := m.send(offer{from: alice, sequence: 1, gas: fullBlock * 0.8, times: 2})
	m.proposes(m.send(offer{from: guardian}), emptying, unpaid)
}
