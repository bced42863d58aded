package main

import (
	"crypto/sha256"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"

	"cosmossdk.io/log"
	"github.com/cosmos/cosmos-sdk/testutil/sims"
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

func TestACheckThatPanicsIsLoggedAndDoesNotCharge(t *testing.T) {
	m := newMarket(t)
	tx := m.send(offer{from: alice})
	var logged strings.Builder
	q := *m.node().queue
	q.ante = func(sdk.Context, sdk.Tx, bool) (sdk.Context, error) { panic("a broken check") }
	require.False(t, q.charge(m.state().WithLogger(log.NewLogger(&logged)), q.waiting[0], 0))
	require.Contains(t, logged.String(), "a broken check")
	require.Contains(t, logged.String(), fmt.Sprintf("%X", sha256.Sum256(tx)))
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

func TestAFullMempoolTakesLittleMoreMemoryThanItsBytes(t *testing.T) {
	m := newMarket(t)
	// The default size, and a minimum so low that these bids may fill all unreserved slots.
	m.node().queue.queueSettings = must(readQueueSettings(sims.AppOptionsMap{"minimum-gas-prices": "0.00001uxms"}))
	heap := func() int {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return int(stats.HeapAlloc)
	}
	emptyCoins := &banktypes.MsgSend{FromAddress: alice.address().String(), Amount: make(sdk.Coins, maxEntries)}
	padding := execute(alice.address(), holder, `"`+strings.Repeat("a", 175_000)+`"`)
	require.NoError(t, m.BankKeeper.SendCoins(m.state(), holder, alice.address(), coins(t, "100000000uxms")))
	m.block()
	before := heap()
	m.flood(offer{from: alice, gas: fullBlock, messages: []sdk.Msg{emptyCoins, padding}})
	grown, size := heap()-before, len(slices.Concat(m.mempool...))
	require.Greater(t, size, 50_000_000)
	require.Less(t, grown, size*5/4)
}

func TestARestartedNodeAdmitsTransactionsBeforeItsFirstBlock(t *testing.T) {
	m := newMarket(t)
	m.run(ours)
	m.proposes(m.send(offer{from: guardian}))
}
