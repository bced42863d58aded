package main

import (
	"fmt"
	"math/rand"
	"testing"
	"time"

	"cosmossdk.io/x/feegrant"
	abci "github.com/cometbft/cometbft/abci/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	banktypes "github.com/cosmos/cosmos-sdk/x/bank/types"
	"github.com/stretchr/testify/require"
)

func TestRandomQuietBlocksAreThoseOfAFullTrialRun(t *testing.T) {
	ignore := func([][]byte, []*abci.ExecTxResult) {}
	t.Run("beside stock wasmd", func(t *testing.T) { newCrowd(t, stock, 1).play(200, ignore) })
	t.Run("beside this node", func(t *testing.T) { newCrowd(t, ours, 2).play(200, ignore) })
}

// onBlock gets each block that a crowd commits.
type onBlock func(txs [][]byte, results []*abci.ExecTxResult)

// crowd is a market whose users have little more than their fees, and keep taking them from each other.
type crowd struct {
	*market
	random    *rand.Rand
	contracts map[user]sdk.AccAddress
}

var members = []user{relayer, alice, bob, carol}

func newCrowd(t *testing.T, peer program, seed int64) *crowd {
	c := &crowd{newMarket(t), rand.New(rand.NewSource(seed)), map[user]sdk.AccAddress{}}
	c.peer.run(peer)
	c.onBoth(func(on *chain) {
		for _, u := range members {
			c.contracts[u] = on.reflector(u)
			require.NoError(t, on.BankKeeper.SendCoins(on.state(), holder, c.contracts[u], uxms(funds)))
		}
		on.lock(carol, uxms(funds), 100_000)
		params := on.GetConsensusParams(on.state())
		params.Block.MaxGas = 50_000_000
		require.NoError(t, on.StoreConsensusParams(on.state(), params))
	})
	return c
}

// play proposes and commits blocks. The peer executes them too.
func (c *crowd) play(blocks int, committed onBlock) {
	var leftOut, executed, onlyChecked int
	for range blocks {
		c.refill(committed)
		for range c.random.Intn(6) {
			// Admission refuses many, for lack of a fee or of an allowance.
			c.broadcast(c.signed(c.randomOffer()))
		}
		waiting, count := len(c.mempool), c.mustExecute()
		expected, txs := c.afterFullTrialRun(), c.proposal()
		require.Equal(c.t, expected, txs)
		results := c.commit(txs...)
		requirePaid(c.t, results)
		committed(txs, results)
		leftOut, executed, onlyChecked = leftOut+waiting-len(txs), executed+count, onlyChecked+waiting-count
	}
	c.t.Logf("%d bids were executed, %d only checked, and %d left out", executed, onlyChecked, leftOut)
	require.Greater(c.t, min(leftOut, executed, onlyChecked), blocks/10)
}

// refill has the feeder top up whoever is short, in a block of its own.
func (c *crowd) refill(committed onBlock) {
	var gifts []sdk.Msg
	for _, u := range members {
		if c.spendable(u) < 3*usualFee {
			gift := banktypes.NewMsgSend(feeder.address(), u.address(), uxms(usualFee*int64(2+c.random.Intn(4))))
			gifts = append(gifts, gift)
		}
	}
	if gifts != nil {
		tx := c.signed(offer{from: feeder, sequence: c.nextSequence(feeder), fee: "1uusdm", messages: gifts})
		committed([][]byte{tx}, c.commit(tx))
	}
}

func (c *crowd) spendable(u user) int64 {
	return c.BankKeeper.SpendableCoins(c.state(), u.address()).AmountOf("uxms").Int64()
}

func (c *crowd) randomOffer() offer {
	pick := func() user { return members[c.random.Intn(len(members))] }
	from, other := pick(), pick()
	// Nearly all that a user has, to within a unit of some fees.
	most := func(u user) sdk.Coins {
		return uxms(max(1, c.spendable(u)-usualFee*int64(c.random.Intn(3))+int64(c.random.Intn(3)-1)))
	}
	own, others := c.contracts[from], c.contracts[other]
	drain := banktypes.NewMsgSend(other.address(), feeder.address(), most(other))
	revoke := feegrant.NewMsgRevokeAllowance(from.address(), other.address())
	messages := []sdk.Msg{
		from.pays(1),
		banktypes.NewMsgSend(from.address(), feeder.address(), most(from)),
		banktypes.NewMsgSend(from.address(), other.address(), most(from)),
		execute(from.address(), own, fmt.Sprintf(`{"change_owner":{"owner":"%s"}}`, from.address()), most(from)...),
		reflected(from.address(), own, asAny(banktypes.NewMsgSend(own, other.address(), uxms(usualFee)))),
		underGrant(from.address(), drain),
	}
	// On stock wasmd, this message of a contract would not pay for its weight.
	if _, weighs := c.peer.abci.(*node); weighs {
		messages = append(messages, reflected(from.address(), own, asAny(underGrant(own, drain))))
	}
	// With more grants, every bid would be in doubt.
	if c.random.Intn(5) == 0 {
		messages = []sdk.Msg{c.grantOfPayments(from, other.address()), c.grantOfPayments(from, others), allowanceOf(from, other), &revoke}
	}
	o := offer{from: from, sequence: c.nextSequence(from), messages: []sdk.Msg{messages[c.random.Intn(len(messages))]}}
	switch c.random.Intn(12) {
	case 0:
		o.granter = other.address()
	case 1:
		o.fee = "4000uusdm"
	case 2:
		o.expires = time.Unix(c.LastBlockHeight(), 1)
	}
	return o
}
