package main

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestABlockVerifiesSignaturesThatWereOnlySimulatedOrRefused(t *testing.T) {
	m := newMarket(t)
	tx := forged(m.signed(offer{from: alice}))
	_, _, err := m.Simulate(tx)
	require.NoError(t, err)
	require.Contains(t, m.broadcast(tx), "signature verification failed")
	m.send(offer{from: alice})
	require.Contains(t, m.commit(tx)[0].Log, "signature verification failed")
}

func TestABlockVerifiesASignatureAgainIfItsAccountDiffers(t *testing.T) {
	m := newMarket(t)
	renumbered, rekeyed := m.send(offer{from: alice}), m.send(offer{from: bob})
	for _, c := range []*chain{m.chain, m.peer} {
		one, other := c.AccountKeeper.GetAccount(c.state(), alice.address()), c.AccountKeeper.GetAccount(c.state(), bob.address())
		require.NoError(t, one.SetAccountNumber(1000))
		require.NoError(t, other.SetPubKey(carol.key().PubKey()))
		c.AccountKeeper.SetAccount(c.state(), one)
		c.AccountKeeper.SetAccount(c.state(), other)
	}
	for _, result := range m.commit(renumbered, rekeyed) {
		require.Contains(t, result.Log, "signature verification failed")
	}
}
