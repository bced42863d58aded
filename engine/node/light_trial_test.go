package main

import (
	"fmt"
	"math/big"
	"math/rand"
	"strings"
	"testing"
	"time"

	"cosmossdk.io/math"
	circuittypes "cosmossdk.io/x/circuit/types"
	"cosmossdk.io/x/feegrant"
	abci "github.com/cometbft/cometbft/abci/types"
	"github.com/cosmos/cosmos-sdk/testutil/sims"
	sdk "github.com/cosmos/cosmos-sdk/types"
	authtypes "github.com/cosmos/cosmos-sdk/x/auth/types"
	vestingtypes "github.com/cosmos/cosmos-sdk/x/auth/vesting/types"
	"github.com/cosmos/cosmos-sdk/x/authz"
	banktypes "github.com/cosmos/cosmos-sdk/x/bank/types"
	"github.com/stretchr/testify/require"

	"mars/engine/node/consensus"
)

// usualFee is that of an offer with the default gas and price, in uxms.
const usualFee = 16_000

func (m *market) mustExecute() int {
	return m.node().queue.mustExecute(m.state(), m.node().queue.waiting)
}

// onBoth changes the state of the node and of its peer, and commits a block.
func (m *market) onBoth(change func(*chain)) {
	change(m.chain)
	change(m.peer)
	m.commit()
}

func uxms(amount int64) sdk.Coins { return sdk.NewCoins(sdk.NewInt64Coin("uxms", amount)) }

// grantOfPayments lasts for three blocks.
func (m *market) grantOfPayments(granter user, grantee sdk.AccAddress) sdk.Msg {
	right, end := authz.NewGenericAuthorization(sdk.MsgTypeURL(granter.pays(1))), time.Unix(m.LastBlockHeight()+4, 0)
	return must(authz.NewMsgGrant(granter.address(), grantee, right, &end))
}

func underGrant(grantee sdk.AccAddress, message sdk.Msg) sdk.Msg {
	exec := authz.NewMsgExec(grantee, []sdk.Msg{message})
	return &exec
}

func allowanceOf(granter, grantee user) sdk.Msg {
	return must(feegrant.NewMsgGrantAllowance(&feegrant.BasicAllowance{}, granter.address(), grantee.address()))
}

// lock makes a user a vesting account, whose coins unlock evenly until a time.
func (c *chain) lock(u user, coins sdk.Coins, end int64) {
	base := c.AccountKeeper.GetAccount(c.state(), u.address()).(*authtypes.BaseAccount)
	c.AccountKeeper.SetAccount(c.state(), must(vestingtypes.NewContinuousVestingAccount(base, coins, c.LastBlockHeight(), end)))
}

func TestAQuietTrialRunExecutesNoMessageThatCannotTakeAFee(t *testing.T) {
	m := newMarket(t)
	txs := [][]byte{m.send(offer{from: alice}), m.send(offer{from: alice, sequence: 1}), m.send(offer{from: bob})}
	require.Zero(t, m.mustExecute())
	m.proposes(txs...)
}

func TestATrialRunExecutesOnlyUpToTheLastBidInDoubt(t *testing.T) {
	m := newMarket(t)
	m.proposes(m.send(offer{from: alice, messages: []sdk.Msg{m.grantOfPayments(alice, bob.address())}}))
	taking := m.send(offer{from: bob, messages: []sdk.Msg{underGrant(bob.address(), alice.pays(funds-usualFee))}})
	m.send(offer{from: alice, sequence: 1})
	last := m.send(offer{from: carol})
	require.Equal(t, 2, m.mustExecute())
	m.proposes(taking, last)
}

func TestABidIsLeftOutAfterAnyMessageThatTakesItsFee(t *testing.T) {
	const rest = funds - usualFee
	var contract sdk.AccAddress
	for name, taking := range map[string]func() sdk.Msg{
		"a payment":       func() sdk.Msg { return alice.pays(rest) },
		"another message": func() sdk.Msg { return underGrant(alice.address(), alice.pays(rest)) },
		"a contract call": func() sdk.Msg {
			return execute(alice.address(), contract, fmt.Sprintf(`{"change_owner":{"owner":"%s"}}`, holder), uxms(rest)...)
		},
	} {
		t.Run(name, func(t *testing.T) {
			m := newMarket(t)
			m.onBoth(func(c *chain) { contract = c.reflector(alice) })
			first := m.send(offer{from: alice, messages: []sdk.Msg{taking()}})
			m.send(offer{from: alice, sequence: 1})
			m.proposes(first)
		})
	}
}

func TestAPaymentCanTakeTheCoinOfALaterFee(t *testing.T) {
	m := newMarket(t)
	first := m.send(offer{from: alice, fee: "4000uusdm", messages: []sdk.Msg{alice.pays(funds)}})
	m.send(offer{from: alice, sequence: 1})
	m.proposes(first)
}

func TestAGrantedFeeCountsAgainstItsGranter(t *testing.T) {
	m := newMarket(t)
	m.proposes(m.send(offer{from: alice, messages: []sdk.Msg{allowanceOf(alice, bob)}}))
	own := m.send(offer{from: alice, sequence: 1, messages: []sdk.Msg{alice.pays(funds - 3*usualFee - 1)}})
	granted := m.send(offer{from: bob, granter: alice.address()})
	m.send(offer{from: alice, sequence: 2})
	m.proposes(own, granted)
}

func TestASecondSignerCanSpendItsLaterFee(t *testing.T) {
	m := newMarket(t)
	number := func(u user) uint64 { return m.AccountKeeper.GetAccount(m.state(), u.address()).GetAccountNumber() }
	joint := must(m.TxConfig().TxEncoder()(must(sims.GenSignedMockTx(rand.New(rand.NewSource(1)), m.TxConfig(),
		[]sdk.Msg{alice.pays(1), bob.pays(funds)}, uxms(2*usualFee), fullBlock/5, chainID,
		[]uint64{number(alice), number(bob)}, []uint64{0, 0}, alice.key(), bob.key()))))
	require.Empty(t, m.broadcast(joint))
	m.send(offer{from: bob, sequence: 1})
	m.proposes(joint)
}

func TestABidThatMayEmptyItsBalanceIsInDoubt(t *testing.T) {
	for left, executed := range map[int64]int{usualFee: 2, usualFee + 1: 0} {
		m := newMarket(t)
		m.send(offer{from: alice, messages: []sdk.Msg{alice.pays(funds - usualFee - left)}})
		m.send(offer{from: alice, sequence: 1})
		require.Equal(t, executed, m.mustExecute())
	}
}

func TestAReplacementIsInDoubt(t *testing.T) {
	m := newMarket(t)
	m.send(offer{from: alice})
	m.send(offer{from: alice, times: 2})
	require.Equal(t, 1, m.mustExecute())
}

func TestAProposerWithNoTimeToTellExecutesEveryBid(t *testing.T) {
	m := newMarket(t)
	m.send(offer{from: alice})
	m.send(offer{from: bob})
	m.node().queue.timeLimit = 0
	require.Equal(t, 2, m.mustExecute())
}

func TestLockedCoinsPayNoFee(t *testing.T) {
	m := newMarket(t)
	m.onBoth(func(c *chain) { c.lock(alice, uxms(funds/2), 1<<40) })
	first := m.send(offer{from: alice, messages: []sdk.Msg{alice.pays(funds/2 - usualFee)}})
	m.send(offer{from: alice, sequence: 1})
	m.proposes(first)
}

func TestNoBidIsUnpaidAfterATransactionThatChangesTheChecks(t *testing.T) {
	trip := func(authority sdk.AccAddress) sdk.Msg {
		return &circuittypes.MsgTripCircuitBreaker{Authority: authority.String(), MsgTypeUrls: []string{sdk.MsgTypeURL(bob.pays(1))}}
	}
	t.Run("with a right to trip the circuit breaker", func(t *testing.T) {
		m := newMarket(t)
		m.onBoth(func(c *chain) {
			rights := circuittypes.Permissions{Level: circuittypes.Permissions_LEVEL_ALL_MSGS}
			require.NoError(t, c.CircuitKeeper.Permissions.Set(c.state(), alice.address(), rights))
		})
		tripping := m.send(offer{from: alice, messages: []sdk.Msg{trip(alice.address())}})
		m.send(offer{from: bob})
		m.proposes(tripping)
	})
	t.Run("with a grant from governance", func(t *testing.T) {
		m := newMarket(t)
		gov := sdk.AccAddress(m.CircuitKeeper.GetAuthority())
		m.onBoth(func(c *chain) {
			right := authz.NewGenericAuthorization(sdk.MsgTypeURL(trip(gov)))
			require.NoError(t, c.AuthzKeeper.SaveGrant(c.state(), alice.address(), gov, right, nil))
		})
		tripping := m.send(offer{from: alice, messages: []sdk.Msg{underGrant(alice.address(), trip(gov))}})
		m.send(offer{from: bob})
		m.proposes(tripping)
	})
}

// A third party's payment makes the checks of Bob's bid costlier, so a gas limit that was enough on admission may not be.
func TestNoGasLimitIsTooLowOnlyInTheBlock(t *testing.T) {
	fortune := sdk.NewCoins(sdk.NewCoin("uxms", math.NewIntFromBigInt(new(big.Int).Lsh(big.NewInt(1), 255))))
	m := newMarket(t)
	m.proposes(m.send(offer{from: bob})) // stores his key, which later checks need not do
	var checks uint64
	for spare := uint64(300); spare <= spareGasOnAdmission+1_300; spare += 1_000 {
		m.onBoth(func(c *chain) {
			if c.BankKeeper.GetSupply(c.state(), "uxms").Amount.IsUint64() {
				require.NoError(t, c.BankKeeper.MintCoins(c.state(), "mint", fortune))
				require.NoError(t, c.BankKeeper.SendCoinsFromModuleToAccount(c.state(), "mint", alice.address(), fortune))
			} else {
				require.NoError(t, c.BankKeeper.SendCoins(c.state(), bob.address(), alice.address(), fortune))
			}
		})
		giving := []sdk.Msg{banktypes.NewMsgSend(alice.address(), bob.address(), fortune)}
		m.send(offer{from: alice, sequence: m.nextSequence(alice), messages: giving})
		// The first round measures the checks.
		tight := offer{from: bob, sequence: m.nextSequence(bob), fee: "16000uxms"}
		if checks > 0 {
			tight.gas = checks + spare
		}
		m.send(tight)
		if checks == 0 {
			checks = fullBlock/10 - m.node().queue.waiting[1].gasForMessages
		}
		expected := m.afterFullTrialRun()
		requirePaid(t, m.proposes(expected...))
	}
}

// Admission deletes Bob's balance. After a top-up, the checks write it under a long key instead.
func TestABidWhoseChecksHaveBecomeDearerStillGetsIn(t *testing.T) {
	voucher := "ibc/" + strings.Repeat("A", 64)
	m := newMarket(t)
	checksOfChain := m.node().queue.ante
	m.node().queue.ante = func(ctx sdk.Context, tx sdk.Tx, simulate bool) (sdk.Context, error) {
		return checksOfChain(ctx.WithMinGasPrices(nil), tx, simulate) // so that the voucher can pay
	}
	give := func(amount int64) {
		m.onBoth(func(c *chain) {
			gift := sdk.NewCoins(sdk.NewInt64Coin(voucher, amount))
			require.NoError(t, c.BankKeeper.MintCoins(c.state(), "mint", gift))
			require.NoError(t, c.BankKeeper.SendCoinsFromModuleToAccount(c.state(), "mint", bob.address(), gift))
		})
	}
	m.proposes(m.send(offer{from: bob})) // stores his key
	give(4_000)
	measuring := m.send(offer{from: bob, sequence: 1, fee: "4000" + voucher})
	checks := fullBlock/10 - m.node().queue.waiting[0].gasForMessages
	m.proposes(measuring)

	give(4_000)
	tight := m.send(offer{from: bob, sequence: 2, fee: "4000" + voucher, gas: checks + 2*spareGas + 100})
	give(1_000_000_000_000)
	requirePaid(t, m.proposes(tight))
}

// afterFullTrialRun returns the block that executing every bid would give.
func (m *market) afterFullTrialRun() (txs [][]byte) {
	n, bids := m.node(), m.node().queue.waiting
	require.NoError(m.t, n.tryBlock(m.proposalRequest(), []abci.VoteInfo{vote}, func(trial sdk.Context) {
		txs = n.queue.fill(trial, room{consensus.BlockGas(trial), 1 << 20}, bids, len(bids))
	}))
	return txs
}

func requirePaid(t *testing.T, results []*abci.ExecTxResult) {
	t.Helper()
	for _, result := range results {
		require.NotEmpty(t, result.Events, "unpaid: %s", result.Log)
	}
}
