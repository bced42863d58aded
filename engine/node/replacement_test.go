package main

import (
	"testing"

	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/stretchr/testify/require"
)

func TestAReplacementKeepsItsSignersLaterTransactions(t *testing.T) {
	m := newMarket(t)
	old, second := m.send(offer{from: alice}), m.send(offer{from: alice, sequence: 1, times: 3})
	backlog := m.send(offer{from: bob, gas: fullBlock, times: 1.05, messages: bob.burns(fullBlock)})
	require.Equal(t, [][]byte{backlog}, m.proposal())

	first := m.send(offer{from: alice, times: 1.1})
	third := m.send(offer{from: alice, sequence: 2, times: 3})
	require.Equal(t, [][]byte{first, second, third}, m.proposal())
	m.commit()
	require.Equal(t, [][]byte{second, backlog, first, third}, m.mempool)
	require.Contains(t, m.broadcast(old), "account sequence mismatch")
	m.proposes(first, second, third)
}

func TestOnlyTheSameTransactionAtAHigherPriceReplaces(t *testing.T) {
	m := newMarket(t)
	old := m.send(offer{from: alice})
	for _, other := range []offer{
		{from: alice, times: 1.09},
		{from: alice, gas: fullBlock},
		{from: alice, times: 2, memo: "another invoice"},
		{from: alice, times: 2, messages: []sdk.Msg{alice.pays(2)}},
	} {
		require.Contains(t, m.broadcast(m.signed(other)), "account sequence mismatch, expected 1, got 0")
	}
	require.Contains(t, m.broadcast(forged(m.signed(offer{from: alice, times: 2}))), "signature verification failed")
	require.Contains(t, m.broadcast(m.signed(offer{from: alice, fee: "40000001uxms"})), "insufficient funds")
	m.proposes(old, m.send(offer{from: alice, sequence: 1}))
}

func TestAReplacementNeedsOnlyItsOwnFee(t *testing.T) {
	m := newMarket(t)
	m.send(offer{from: alice, fee: "30000000uxms"})
	m.send(offer{from: alice, fee: "39000000uxms"})
	m.proposes(m.send(offer{from: alice, fee: "11000000uusdm"}))
}

func TestOnlyOneVersionExecutes(t *testing.T) {
	m := newMarket(t)
	old, replacement := m.send(offer{from: alice}), m.send(offer{from: alice, times: 2})
	// Another validator has not seen the replacement, and a third proposes it all the same.
	m.commit(old)
	require.Empty(t, m.mempool)
	require.Contains(t, m.broadcast(m.signed(offer{from: alice, times: 3})), "account sequence mismatch")
	require.Contains(t, m.commit(replacement)[0].Log, "account sequence mismatch")
	require.EqualValues(t, funds-16_000-1, m.BankKeeper.GetBalance(m.state(), alice.address(), "uxms").Amount.Int64())
}
