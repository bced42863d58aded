package main

import (
	"context"
	"math/rand"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	sdk "github.com/cosmos/cosmos-sdk/types"
	banktypes "github.com/cosmos/cosmos-sdk/x/bank/types"
	stakingtypes "github.com/cosmos/cosmos-sdk/x/staking/types"
	"github.com/stretchr/testify/require"
)

// market.commit compares the hashes, gas and events of every block. `make test-sim` runs this under the race detector.
func TestAProposerAgreesWithANodeThatOnlyExecutes(t *testing.T) {
	t.Run("this node", func(t *testing.T) { checkAgreement(t, ours, 1) })
	t.Run("stock wasmd", func(t *testing.T) { checkAgreement(t, stock, 2) })
}

func checkAgreement(t *testing.T, peer program, seed int64) {
	const blocks = 100
	m, random := newMarket(t), rand.New(rand.NewSource(seed))
	m.peer.run(peer)
	var contract sdk.AccAddress
	for _, c := range []*chain{m.chain, m.peer} {
		contract = c.reflector(alice)
		for _, u := range []user{alice, bob, carol} {
			require.NoError(t, c.BankKeeper.SendCoins(c.state(), holder, u.address(), coins(t, "1000000stake,200000000uxms")))
		}
	}
	m.commit()
	stop := m.simulateConstantly(m.sign(nil, instantiate(holder), banktypes.NewMsgSend(holder, alice.address(), sdk.Coins{dust})))
	defer stop()

	var succeeded, failed int
	for i := range blocks {
		if i == blocks/2 {
			m.upgradeAfterLostRounds(random, contract)
		}
		for _, result := range m.commit(m.playRounds(random, contract)...) {
			require.NotEmpty(t, result.Events, "unpaid: %s", result.Log)
			if result.IsOK() {
				succeeded++
			} else {
				failed++
			}
		}
	}
	require.Greater(t, min(succeeded, failed), blocks)
}

// playRounds takes the node through some rounds of a height, and returns the block of any of them.
func (m *market) playRounds(random *rand.Rand, contract sdk.AccAddress) [][]byte {
	candidates := [][][]byte{nil}
	for range random.Intn(5) {
		switch last := candidates[len(candidates)-1]; random.Intn(6) {
		case 0: // the node's proposal comes too late for its own vote
			candidates = append(candidates, m.prepare())
		case 1: // another validator proposes
			require.True(m.t, m.votesFor(last[:len(last)/2]...))
			candidates = append(candidates, last[:len(last)/2])
		case 2:
			require.False(m.t, m.votesFor(oversized))
		default:
			candidates = append(candidates, m.proposal())
		}
		// These arrive while the proposal executes.
		m.admitSome(random, contract)
		if random.Intn(2) == 0 {
			m.node().awaitExecution()
		}
	}
	return candidates[min(random.Intn(2*len(candidates)), len(candidates)-1)]
}

func (m *market) admitSome(random *rand.Rand, contract sdk.AccAddress) {
	for range random.Intn(10) {
		offers := []offer{
			{from: alice, messages: []sdk.Msg{reflected(alice.address(), contract, payOut(coins(m.t, "1junk")))}},
			{from: alice, messages: []sdk.Msg{instantiate(alice.address())}},
			{from: bob, messages: []sdk.Msg{stakingtypes.NewMsgDelegate(bob.address().String(), validator.String(), sdk.NewInt64Coin("stake", 999))}},
			{from: carol, messages: carol.burns(10_000 + random.Intn(400_000))},
			{from: carol, messages: []sdk.Msg{carol.pays(100 * funds)}},
			{from: relayer, expires: time.Unix(m.LastBlockHeight(), 1)},
		}
		o := offers[random.Intn(len(offers))]
		o.sequence = m.nextSequence(o.from)
		o.gas, o.times = 300_000, 1+random.Float64()
		require.Regexp(m.t, "^$|the mempool is crowded", m.broadcast(m.signed(o)))
	}
}

func (m *market) upgradeAfterLostRounds(random *rand.Rand, contract sdk.AccAddress) {
	m.node().simulations.close()
	migrations := m.planNext("next")
	m.node().simulations.open()
	m.peer.planNext("next")
	for range 3 {
		m.admitSome(random, contract)
		require.Empty(m.t, m.proposal())
	}
	m.commit()
	require.Equal(m.t, 1, *migrations)
}

// simulateConstantly simulates over gRPC until its result is called.
func (m *market) simulateConstantly(tx []byte) (stop func()) {
	var clients sync.WaitGroup
	var isOver atomic.Bool
	for name, simulate := range m.simulators(tx) {
		clients.Go(func() {
			for isLast := false; !isLast; isLast = isOver.Load() {
				if err := simulate(context.Background()); err != nil {
					m.t.Errorf("%s: %v", name, err)
					return
				}
			}
		})
	}
	return func() {
		isOver.Store(true)
		clients.Wait()
	}
}
