package main

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"cosmossdk.io/math"
	upgradetypes "cosmossdk.io/x/upgrade/types"
	"github.com/CosmWasm/wasmd/x/wasm/keeper/testdata"
	"github.com/cosmos/cosmos-sdk/crypto/keys/ed25519"
	"github.com/cosmos/cosmos-sdk/testutil/sims"
	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/cosmos/cosmos-sdk/types/tx/signing"
	authtypes "github.com/cosmos/cosmos-sdk/x/auth/types"
	banktypes "github.com/cosmos/cosmos-sdk/x/bank/types"
	govv1 "github.com/cosmos/cosmos-sdk/x/gov/types/v1"
	pooltypes "github.com/cosmos/cosmos-sdk/x/protocolpool/types"
	stakingtypes "github.com/cosmos/cosmos-sdk/x/staking/types"
	"github.com/cosmos/gogoproto/proto"
	transfertypes "github.com/cosmos/ibc-go/v10/modules/apps/transfer/types"
	clienttypes "github.com/cosmos/ibc-go/v10/modules/core/02-client/types"
	"github.com/stretchr/testify/require"
)

var governor = authtypes.NewModuleAddress("gov")

// governed has the settings of a proxied node, and an open proposal.
func governed(t *testing.T) *chain {
	c := launch(t, oursWith(sims.AppOptionsMap{"wasm.simulation_gas_limit": "15000000", "minimum-gas-prices": minGasPrices}), "uxms", "uusdm")
	c.enact(c.changing("consensus", `"block":{"max_bytes":"4194304","max_gas":"50000000"}`))
	// The default is 5% of this chain's supply, and more after a slash.
	c.enact(c.changing("gov", `"expedited_min_deposit":[{"denom":"stake","amount":"45000000"}]`))
	c.enact(must(govv1.NewMsgSubmitProposal(nil, coins(t, "10000000stake"), holder.String(), "-", "-", "-", false)))
	return c
}

// enact executes messages without a signature or a vote.
func (c *chain) enact(messages ...sdk.Msg) {
	for _, message := range messages {
		must(c.MsgServiceRouter().Handler(message)(c.state(), message))
	}
	c.block()
}

func (c *chain) asGovernance(memo string, messages ...sdk.Msg) []byte {
	builder := c.TxConfig().NewTxBuilder()
	builder.SetMemo(memo)
	require.NoError(c.t, builder.SetMsgs(messages...))
	require.NoError(c.t, builder.SetSignatures(signing.SignatureV2{Data: &signing.SingleSignatureData{}}))
	return must(c.TxConfig().TxEncoder()(builder.GetTx()))
}

// healthCheck simulates messages as governance, and returns a line for each finding.
func (c *chain) healthCheck(memo string, messages ...sdk.Msg) (findings string, err error) {
	_, result, err := c.Simulate(c.asGovernance(memo, messages...))
	if err != nil {
		return "", err
	}
	last := result.Events[len(result.Events)-1]
	require.Equal(c.t, healthCheckEvent, last.Type)
	for _, found := range last.Attributes {
		findings += found.Key + ": " + found.Value + "\n"
	}
	return findings, nil
}

// decree is a message of governance, with its other fields in JSON.
func (c *chain) decree(name, fields string) (message sdk.Msg) {
	text := fmt.Appendf(nil, `{"@type":"/cosmos.%s","authority":"%s",%s}`, name, governor, fields)
	require.NoError(c.t, c.AppCodec().UnmarshalInterfaceJSON(text, &message))
	return message
}

// changing replaces some of a module's parameters. Of a field that is given twice, the last counts.
func (c *chain) changing(module, fields string) sdk.Msg {
	ctx := c.state()
	auth, gov, staking := c.AccountKeeper.GetParams(ctx), must(c.GovKeeper.Params.Get(ctx)), must(c.StakingKeeper.GetParams(ctx))
	slashing, mint, comet := must(c.SlashingKeeper.GetParams(ctx)), must(c.MintKeeper.Params.Get(ctx)), c.GetConsensusParams(ctx)
	encode := c.AppCodec().MustMarshalJSON
	if module == "consensus" {
		return c.decree("consensus.v1.MsgUpdateParams", fmt.Sprintf(`"block":%s,"evidence":%s,"validator":%s,%s`,
			encode(comet.Block), encode(comet.Evidence), encode(comet.Validator), fields))
	}
	params := map[string]proto.Message{"auth": &auth, "gov": &gov, "staking": &staking, "slashing": &slashing, "mint": &mint}[module]
	name := strings.NewReplacer("cosmos.", "", "Params", "MsgUpdateParams").Replace(proto.MessageName(params))
	return c.decree(name, fmt.Sprintf(`"params":%s,%s}`, strings.TrimSuffix(string(encode(params)), "}"), fields))
}

func (c *chain) breaker(verb, url string) sdk.Msg {
	return c.decree("circuit.v1.Msg"+verb+"CircuitBreaker", `"msg_type_urls":["`+url+`"]`)
}

func (c *chain) authorizing(permissions string) (message sdk.Msg) {
	require.NoError(c.t, c.AppCodec().UnmarshalInterfaceJSON(fmt.Appendf(nil,
		`{"@type":"/cosmos.circuit.v1.MsgAuthorizeCircuitBreaker","granter":"%s","grantee":"%s","permissions":{%s}}`,
		governor, holder, permissions), &message))
	return message
}

func scheduling(name string) sdk.Msg {
	return &upgradetypes.MsgSoftwareUpgrade{Authority: governor.String(), Plan: upgradetypes.Plan{Name: name, Height: 1000}}
}

func TestTheHealthCheckNamesEachMistakeAndLeavesNoTrace(t *testing.T) {
	c, untouched := governed(t), governed(t)
	onlyFeeCoin := func(denom string) sdk.Msg {
		return c.decree("bank.v1beta1.MsgSetSendEnabled", `"send_enabled":[{"denom":"`+denom+`","enabled":true}],"use_default_for":["uxms","uusdm"]`)
	}
	for cause, message := range map[string]sdk.Msg{
		"holds 9999999stake, but owes":   banktypes.NewMsgSend(governor, holder, coins(t, "1stake")),
		"already know the plan weights":  scheduling("weights"),
		"key is ed25519":                 c.changing("consensus", `"validator":{"pub_key_types":["secp256k1"]}`),
		"max_bytes is 20000":             c.changing("consensus", `"block":{"max_bytes":"20000","max_gas":"-1"}`),
		"max_gas is 100000":              c.changing("consensus", `"block":{"max_bytes":"-1","max_gas":"100000"}`),
		"max_gas is 0":                   c.changing("consensus", `"block":{"max_bytes":"-1"}`),
		"for 9000000 blocks":             c.changing("consensus", `"evidence":{"max_age_num_blocks":"9000000","max_age_duration":"1s"}`),
		"min_deposit_ratio is missing":   c.changing("gov", `"min_deposit_ratio":""`),
		"decimal string":                 c.changing("gov", `"min_deposit_ratio":"1%"`),
		"deposit is too small":           c.changing("gov", `"min_deposit_ratio":"10"`),
		"it is in uusdm":                 c.changing("gov", `"min_deposit":[{"denom":"uusdm","amount":"1"}]`),
		"it is in XMS":                   c.changing("gov", `"min_deposit":[{"denom":"XMS","amount":"1"}]`),
		"it is 50000001stake":            c.changing("gov", `"expedited_min_deposit":[{"denom":"stake","amount":"50000001"}]`),
		"no proposal.*99% of the stake":  c.changing("gov", `"quorum":"1"`),
		"no expedited.*99% of the stake": c.changing("gov", `"expedited_threshold":"1"`),
		"voting_period is 14ms":          c.changing("gov", `"voting_period":"0.014s","expedited_voting_period":"0.011s"`),
		"expedited_voting_period is 11s": c.changing("gov", `"expedited_voting_period":"11s"`),
		"voting_period is 336000h":       c.changing("gov", `"voting_period":"1209600000s"`),
		"at 1000000 gas a byte":          c.changing("auth", `"tx_size_cost_per_byte":"1000000"`),
		"12000000 a signature":           c.changing("auth", `"sig_verify_cost_secp256k1":"12000000"`),
		"bond_denom is uusdm":            c.changing("staking", `"bond_denom":"uusdm"`),
		"unbonding_time is 1h":           c.changing("staking", `"unbonding_time":"3600s"`),
		"unbonding_time is 504000h":      c.changing("staking", `"unbonding_time":"1814400000s"`),
		"max_validators is above":        c.changing("staking", `"max_validators":4000000000`),
		"downtime is 1":                  c.changing("slashing", `"slash_fraction_downtime":"1"`),
		"double_sign is 1":               c.changing("slashing", `"slash_fraction_double_sign":"1"`),
		"allows 5 missed":                c.changing("slashing", `"signed_blocks_window":"10"`),
		"allows 0 missed":                c.changing("slashing", `"min_signed_per_window":"1"`),
		`fee coins \["XMS"`:              onlyFeeCoin("XMS"),
		`fee coins \["junk"`:             onlyFeeCoin("junk"),
		"missing for uusdm":              c.decree("bank.v1beta1.MsgSetSendEnabled", `"send_enabled":[{"denom":"uusdm"}]`),
		"missing for ibc/NEW":            c.decree("bank.v1beta1.MsgSetSendEnabled", `"send_enabled":[{"denom":"ibc/NEW"}]`),
		"no fee coin is listed":          c.decree("bank.v1beta1.MsgSetSendEnabled", `"use_default_for":["uxms","uusdm"]`),
		"default_send_enabled is false":  c.decree("bank.v1beta1.MsgUpdateParams", `"params":{}`),
		"stop: send_enabled is false":    transfertypes.NewMsgUpdateParams(governor.String(), transfertypes.Params{ReceiveEnabled: true}),
		"receive_enabled is false":       transfertypes.NewMsgUpdateParams(governor.String(), transfertypes.Params{SendEnabled: true}),
		"lacks 07-tendermint":            clienttypes.NewMsgUpdateParams(governor.String(), clienttypes.NewParams("08-wasm")),
		"stake transfers":                c.decree("bank.v1beta1.MsgUpdateParams", `"params":{}`),
		"stops .*MsgSubmitProposal":      c.breaker("Trip", "/cosmos.gov.v1.MsgSubmitProposal"),
		"stops .*MsgExecuteContract":     c.breaker("Trip", "/cosmwasm.wasm.v1.MsgExecuteContract"),
		"stops .*MsgUndelegate":          c.breaker("Trip", "/cosmos.staking.v1beta1.MsgUndelegate"),
		"stops .*MsgUpdateClient":        c.breaker("Trip", "/ibc.core.client.v1.MsgUpdateClient"),
		"stops .*authz.*MsgExec":         c.breaker("Trip", "/cosmos.authz.v1beta1.MsgExec"),
		"by 20% every 6 blocks":          c.changing("mint", `"inflation_max":"0.2","blocks_per_year":"6"`),
		"has LEVEL_SOME_MSGS.*MsgSend":   c.authorizing(`"level":"LEVEL_SOME_MSGS","limit_type_urls":["/cosmos.bank.v1beta1.MsgSend"]`),
		"has LEVEL_ALL_MSGS":             c.authorizing(`"level":"LEVEL_ALL_MSGS"`),
	} {
		findings, err := c.healthCheck(healthCheckMemo, message)
		t.Run(cause, func(t *testing.T) {
			require.NoError(t, err)
			require.Regexp(t, "(?m)^obstacle: .*"+cause, findings)
			require.NotContains(t, findings, untried)
		})
	}
	require.Empty(t, c.node().queue.waiting)
	require.Nil(t, c.AccountKeeper.GetAccount(c.GetContextForCheckTx(nil), newcomer))
	c.block()
	untouched.block()
	require.Equal(t, untouched.LastCommitID(), c.LastCommitID())
}

func TestSoundProposalsHaveAClearHealthCheck(t *testing.T) {
	c, gift := governed(t), coins(t, "5stake")
	c.enact(banktypes.NewMsgSend(holder, governor, gift), banktypes.NewMsgSend(holder, newcomer, gift))
	must(c.StakingKeeper.Slash(c.state(), sdk.ConsAddress(voteKey.Address()), c.LastBlockHeight(), 7, math.LegacyNewDecWithPrec(7, 2)))
	c.block()
	for _, message := range []sdk.Msg{
		scheduling("next"),
		banktypes.NewMsgSend(governor, holder, gift),
		c.changing("consensus", `"block":{"max_bytes":"8000000","max_gas":"80000000"}`),
		c.changing("consensus", `"block":{"max_bytes":"-1","max_gas":"-1"}`),
		c.changing("gov", `"quorum":"0.9","min_initial_deposit_ratio":"1","voting_period":"120s","expedited_voting_period":"45s"`),
		c.changing("auth", `"tx_size_cost_per_byte":"100"`),
		c.changing("staking", `"max_validators":150,"min_commission_rate":"0.2"`),
		c.changing("slashing", `"signed_blocks_window":"20000"`),
		c.changing("slashing", `"signed_blocks_window":"50"`),
		c.changing("mint", `"blocks_per_year":"31536000"`),
		c.decree("bank.v1beta1.MsgSetSendEnabled", `"use_default_for":["uusdm"]`),
		c.decree("bank.v1beta1.MsgSetSendEnabled", `"send_enabled":[{"denom":"ibc/NEW","enabled":true}]`),
		c.changing("gov", `"min_deposit":[{"denom":"stake","amount":"40000000"}]`),
		clienttypes.NewMsgUpdateParams(governor.String(), clienttypes.NewParams("07-tendermint", "08-wasm")),
		c.breaker("Trip", "/cosmos.staking.v1beta1.MsgEditValidator"),
		c.authorizing(`"level":"LEVEL_NONE_UNSPECIFIED"`),
	} {
		require.Empty(t, must(c.healthCheck("", message)), message)
	}
}

func TestAnExistingObstacleIsNotBlamedOnAProposal(t *testing.T) {
	c := governed(t)
	const unjail = "/cosmos.slashing.v1beta1.MsgUnjail"
	repairs := []sdk.Msg{c.breaker("Reset", unjail), c.changing("staking", `"max_entries":7`)}
	c.enact(c.breaker("Trip", unjail), c.changing("staking", `"unbonding_time":"3600s"`))
	require.Regexp(t, "^existing: late evidence.*\n$", must(c.healthCheck(healthCheckMemo, repairs[0])))
	require.Empty(t, must(c.healthCheck(healthCheckMemo, repairs...)))
	require.Contains(t, must(c.healthCheck(healthCheckMemo, c.changing("staking", `"unbonding_time":"60s"`))), "obstacle: late evidence")
	require.Contains(t, must(c.healthCheck(healthCheckMemo, c.breaker("Trip", "/cosmwasm.wasm.v1.MsgExecuteContract"))), "obstacle: a vital")
}

func TestAShorterWindowKeepsTheBlocksThatWereMissed(t *testing.T) {
	c, address := governed(t), sdk.ConsAddress(voteKey.Address())
	info := must(c.SlashingKeeper.GetValidatorSigningInfo(c.state(), address))
	info.MissedBlocksCounter = 30
	require.NoError(t, c.SlashingKeeper.SetValidatorSigningInfo(c.state(), address, info))
	c.block()
	require.Contains(t, must(c.healthCheck("", c.changing("slashing", `"signed_blocks_window":"50"`))), "obstacle: jailing")
}

func TestRewardsAreTriedWithCoinsThatNoBlockHasHadYet(t *testing.T) {
	c := governed(t)
	fund := pooltypes.ContinuousFund{Recipient: holder.String(), Percentage: math.LegacyNewDec(2)}
	require.NoError(t, c.ProtocolPoolKeeper.ContinuousFunds.Set(c.state(), holder, fund))
	c.block()
	require.Contains(t, must(c.healthCheck("", scheduling("next"))), "existing: paying rewards would halt the chain")
}

func TestTheHealthCheckNeedsNoMemo(t *testing.T) {
	c := governed(t)
	findings := must(c.healthCheck("", c.breaker("Trip", "/cosmos.gov.v1.MsgVote")))
	require.Regexp(t, "^obstacle: .*the circuit breaker stops /cosmos.gov.v1.MsgVote", findings)
}

func TestContractsInAHealthCheckRunWithinItsGas(t *testing.T) {
	c := launch(t, oursWith(sims.AppOptionsMap{"wasm.simulation_gas_limit": "4000000"}))
	contract := must(newContract(c.state(), &c.WasmKeeper, holder, testdata.HackatomContractWasm(),
		fmt.Sprintf(`{"verifier":"%s","beneficiary":"%[1]s"}`, holder)))
	c.block()
	_, err := c.healthCheck(healthCheckMemo, execute(governor, contract, `{"cpu_loop":{}}`))
	require.ErrorContains(t, err, "out of gas")
	require.Regexp(t, "existing: the bond could not vote: .*unknown variant", must(c.healthCheck(healthCheckMemo+contract.String(), scheduling("next"))))

	costly := slices.Repeat([]sdk.Msg{c.changing("gov", `"quorum":"0.5"`)}, 250)
	require.Regexp(t, `untried: the \d+ gas for probes ran out`, must(c.healthCheck(healthCheckMemo, costly...)))
}

func TestASimulationNeverStoresAHugeValidatorCount(t *testing.T) {
	c := governed(t)
	gasUsed := func(count string) uint64 {
		info, _, err := c.Simulate(c.asGovernance("", c.changing("staking", `"max_validators":`+count)))
		require.NoError(t, err)
		return info.GasUsed
	}
	// The larger number has three more bytes in the transaction. Storing them would cost gas too.
	require.Equal(t, 3*authtypes.DefaultTxSizeCostPerByte, gasUsed("4000000000")-gasUsed("10001"))
}

func TestAFullSetOfValidatorsFitsAProxiedSimulation(t *testing.T) {
	c, stake, rate := governed(t), sdk.NewInt64Coin("stake", 1_000_000), math.LegacyOneDec()
	text := func(length int) string { return strings.Repeat("-", length) }
	longest := stakingtypes.NewDescription(text(70), text(3_000), text(140), text(140), text(280))
	var messages []sdk.Msg
	for i := range 99 {
		operator := fmt.Appendf(nil, "%020d", i)
		messages = append(messages, banktypes.NewMsgSend(holder, operator, sdk.Coins{stake}),
			must(stakingtypes.NewMsgCreateValidator(sdk.ValAddress(operator).String(), ed25519.GenPrivKeyFromSecret(operator).PubKey(),
				stake, longest, stakingtypes.NewCommissionRates(rate, rate, rate), math.OneInt())))
	}
	c.enact(messages...)
	require.Empty(t, must(c.healthCheck(healthCheckMemo, scheduling("next"))))
	require.Regexp(t, "^obstacle: no proposal.*\n$", must(c.healthCheck(healthCheckMemo, c.changing("gov", `"quorum":"1"`))))
}
