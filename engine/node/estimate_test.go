package main

import (
	"slices"
	"strings"
	"testing"

	cryptotypes "github.com/cosmos/cosmos-sdk/crypto/types"
	multisigtypes "github.com/cosmos/cosmos-sdk/crypto/types/multisig"
	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/cosmos/cosmos-sdk/types/tx/signing"
	"github.com/cosmos/cosmos-sdk/x/authz"
	banktypes "github.com/cosmos/cosmos-sdk/x/bank/types"
	distr "github.com/cosmos/cosmos-sdk/x/distribution/types"
	"github.com/stretchr/testify/require"
)

// estimate simulates as clients do: without a signature or a gas limit.
func (c *chain) estimate(from sdk.AccAddress, key cryptotypes.PubKey, fee sdk.Coins, messages ...sdk.Msg) uint64 {
	account, builder := c.AccountKeeper.GetAccount(c.state(), from), c.TxConfig().NewTxBuilder()
	blank := signing.SignatureV2{PubKey: key, Data: &signing.SingleSignatureData{}, Sequence: account.GetSequence()}
	if group, ok := account.GetPubKey().(multisigtypes.PubKey); ok {
		blank.Data = multisigtypes.NewMultisig(len(group.GetPubKeys()))
	}
	require.NoError(c.t, builder.SetMsgs(messages...))
	require.NoError(c.t, builder.SetSignatures(blank))
	builder.SetFeeAmount(fee)
	gas, _, err := c.Simulate(must(c.TxConfig().TxEncoder()(builder.GetTx())))
	require.NoError(c.t, err)
	return gas.GasUsed
}

func TestASimulationWithoutAFeeCoversItsPayment(t *testing.T) {
	for _, denom := range []string{"uxms", "ibc/" + strings.Repeat("A", 64)} {
		c := launch(t, ours)
		b := c.bench()
		b.give(holder, sdk.NewCoins(sdk.NewInt64Coin(denom, 1e12)))
		c.block()
		cheapest := distr.NewMsgSetWithdrawAddress(holder, holder)
		estimate := c.estimate(holder, key.PubKey(), nil, cheapest)
		used := c.succeed(b.sign(load{messages: copies(1, cheapest), feeDenom: denom}, 0, 1_000_000))
		require.GreaterOrEqual(t, estimate, uint64(used))
		require.Less(t, estimate, uint64(used)*13/10)
	}
}

func TestASimulationCoversTheWeightOfSevenSignatures(t *testing.T) {
	c := launch(t, ours)
	b := c.bench()
	b.fund(b.seven)
	c.block()
	grants := func(from sdk.AccAddress) []sdk.Msg {
		return slices.Repeat([]sdk.Msg{must(authz.NewMsgGrant(from, bob.address(), banktypes.NewSendAuthorization(manyCoins(40), nil), nil))}, 3)
	}
	l := load{messages: func() []sdk.Msg { return grants(b.seven) }, multisig: true}
	for _, key := range []string{"unknown", "known"} {
		estimate := c.estimate(b.seven, nil, sdk.Coins{dust}, l.messages()...)
		tx := b.sign(l, 0, estimate*101/100)
		require.InEpsilon(t, c.weight(tx), estimate, 0.01, key)
		c.succeed(tx)
		require.Less(t, c.estimate(holder, nil, sdk.Coins{dust}, grants(holder)...), estimate/2, "a single key")
	}
}

func TestAPaymentOfSevenKeysFitsTheDefaultGasLimit(t *testing.T) {
	c := launch(t, ours)
	b := c.bench()
	b.fund(b.seven)
	require.Positive(t, c.succeed(b.sign(load{messages: copies(1, payment(b.seven)), multisig: true}, 0, 200_000)))
}
