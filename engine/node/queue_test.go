package main

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// flood sends transactions until the mempool is too crowded for their price.
func (m *market) flood(o offer) {
	for ; ; o.sequence++ {
		if refusal := m.broadcast(m.signed(o)); refusal != "" {
			require.Contains(m.t, refusal, "the mempool is crowded: offer a higher gas price")
			return
		}
	}
}

func TestAHigherPriceOpensMoreOfTheMempool(t *testing.T) {
	m := newMarket(t)
	m.flood(offer{from: alice})
	require.Len(t, m.mempool, 40)
	m.flood(offer{from: bob, times: 4})
	require.Len(t, m.mempool, 48)
	m.flood(offer{from: feeder})
	require.Len(t, m.mempool, 50)

	m.commit()
	require.Len(t, m.mempool, 50, "newcomers stay for one proposal")
	best := append(append([][]byte{}, m.mempool[:15]...), m.mempool[40:]...)
	m.commit()
	require.Equal(t, best, m.mempool)
}

func TestWaitingEndsAndFreesTheSequence(t *testing.T) {
	m := newMarket(t)
	m.send(offer{from: alice})
	for range maxWait {
		m.commit()
	}
	require.Len(t, m.mempool, 1)
	m.commit()
	require.Empty(t, m.mempool)
	m.proposes(m.send(offer{from: alice, memo: "another"}))
}

func TestRefusedAndSimulatedTransactionsAreNotQueued(t *testing.T) {
	m := newMarket(t)
	require.Contains(t, m.broadcast(forged(m.signed(offer{from: feeder}))), "signature verification failed")
	require.Contains(t, m.broadcast(m.signed(offer{from: feeder, times: 0.5})), "insufficient fee")
	require.Contains(t, m.broadcast(m.signed(offer{from: feeder, gas: fullBlock + 1})), "exceeds block max gas")
	_, _, err := m.Simulate(m.signed(offer{from: alice}))
	require.NoError(t, err)
	m.proposes()
}
