package main

import (
	abci "github.com/cometbft/cometbft/abci/types"
	stakingtypes "github.com/cosmos/cosmos-sdk/x/staking/types"
	"math/rand"
	"testing"
	"time"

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
	m.abci.(*node).queue.timeLimit = 0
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

func TestEveryTransactionUsesTheGasOfItsRehearsal(t *testing.T) {
	m, random := newMarket(t), rand.New(rand.NewSource(1))
	q, sequences := m.abci.(*node).queue, map[user]uint64{}
	contract := m.reflector(alice)
	require.Equal(t, contract, m.peer.reflector(alice))
	for _, c := range []*chain{m.chain, m.peer} {
		require.NoError(t, c.BankKeeper.SendCoins(c.state(), holder, bob.address(), coins(t, "100000stake")))
	}
	m.commit()
	var rehearsed []sdk.Context
	rules := q.ante
	q.ante = func(ctx sdk.Context, tx sdk.Tx, simulate bool) (sdk.Context, error) {
		ctx, err := rules(ctx, tx, simulate)
		if ctx.ExecMode() == sdk.ExecModePrepareProposal {
			rehearsed = append(rehearsed, ctx)
		}
		return ctx, err
	}
	for range 10 {
		for range 8 {
			offers := []offer{
				{from: alice, messages: []sdk.Msg{reflected(alice.address(), contract, payOut(coins(t, "1junk")))}},
				{from: bob, messages: []sdk.Msg{stakingtypes.NewMsgDelegate(bob.address().String(), validator.String(), sdk.NewInt64Coin("stake", 999))}},
				{from: carol, messages: carol.burns(10_000 + random.Intn(400_000))},
				{from: carol, messages: []sdk.Msg{carol.pays(funds)}},
			}
			o := offers[random.Intn(len(offers))]
			o.sequence, o.gas, o.times = sequences[o.from], 300_000, 1+random.Float64()
			m.send(o)
			sequences[o.from]++
		}
		rehearsed = nil
		results := m.commit(m.proposal()...)
		require.Len(t, rehearsed, len(results))
		for i, result := range results {
			require.EqualValues(t, result.GasUsed, rehearsed[i].GasMeter().GasConsumed())
		}
	}
}

func TestATransactionThatMayNotFitItsBlockPaysNothing(t *testing.T) {
	m := newMarket(t)
	results := m.block(m.signed(offer{from: alice}), m.signed(offer{from: bob, gas: fullBlock}))
	require.Equal(t, abci.CodeTypeOK, results[0].Code)
	require.Contains(t, results[1].Log, "the gas limit is 2000000, but the block has only")
	require.EqualValues(t, funds, m.BankKeeper.GetBalance(m.state(), bob.address(), "uxms").Amount.Int64())
}
