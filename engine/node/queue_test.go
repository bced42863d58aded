package main

import (
	"runtime"
	"slices"
	"testing"

	sdk "github.com/cosmos/cosmos-sdk/types"
	banktypes "github.com/cosmos/cosmos-sdk/x/bank/types"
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

func TestARelayerKeepsItsPlacesInAClosedMempool(t *testing.T) {
	m := newMarket(t)
	m.flood(offer{from: alice, times: 8})
	m.flood(offer{from: relayer})
	packets := slices.Clone(m.mempool[52:])
	require.Len(t, packets, 10)
	m.commit()
	require.Equal(t, packets, m.mempool[25:])
	m.send(offer{from: bob})
}

func TestWaitingTransactionsTakeLittleMoreMemoryThanTheirBytes(t *testing.T) {
	m := newMarket(t)
	m.abci.(*node).queue.places = 5_000
	heap := func() int {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return int(stats.HeapAlloc)
	}
	message := &banktypes.MsgSend{FromAddress: alice.address().String(), Amount: make(sdk.Coins, maxEntries)}
	before, size := heap(), 0
	for sequence := range uint64(100) {
		size += len(m.send(offer{from: alice, sequence: sequence, gas: fullBlock, messages: []sdk.Msg{message}}))
	}
	require.Less(t, heap()-before, 3*size)
	require.Len(t, m.mempool, 100)
}

func TestARestartedNodeAdmitsTransactionsBeforeItsFirstBlock(t *testing.T) {
	m := newMarket(t)
	m.run(ours)
	m.proposes(m.send(offer{from: guardian}))
}
