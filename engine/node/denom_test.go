package main

import (
	"testing"

	sdk "github.com/cosmos/cosmos-sdk/types"
	distr "github.com/cosmos/cosmos-sdk/x/distribution/types"
	"github.com/stretchr/testify/require"
)

func TestAZeroRewardIsReportedInUxms(t *testing.T) {
	c := launch(t, ours)
	result := c.block(c.sign(nil, distr.NewMsgWithdrawDelegatorReward(holder.String(), validator.String())))[0]
	require.Zero(t, result.Code, result.Log)

	var data sdk.TxMsgData
	var response distr.MsgWithdrawDelegatorRewardResponse
	require.NoError(t, data.Unmarshal(result.Data))
	require.NoError(t, response.Unmarshal(data.MsgResponses[0].Value))
	require.Equal(t, "0uxms", response.Amount.String())
	require.Contains(t, sdk.StringifyEvents(result.Events).String(), "withdraw_rewards\n\t\t\t- amount: 0uxms")
}

func TestTheDefaultGenesisStakesUxms(t *testing.T) {
	genesis := launch(t, ours).DefaultGenesis()
	require.Contains(t, string(genesis["staking"]), `"bond_denom":"uxms"`)
	for name, state := range genesis {
		require.NotContains(t, string(state), `"stake"`, name)
	}
}
