package main

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"slices"
	"strings"
	"time"

	"cosmossdk.io/x/feegrant"
	"github.com/CosmWasm/wasmd/x/wasm/ioutils"
	"github.com/CosmWasm/wasmd/x/wasm/keeper/testdata"
	wasmtypes "github.com/CosmWasm/wasmd/x/wasm/types"
	wasmvm "github.com/CosmWasm/wasmvm/v3/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/cosmos/cosmos-sdk/x/authz"
	banktypes "github.com/cosmos/cosmos-sdk/x/bank/types"
	distr "github.com/cosmos/cosmos-sdk/x/distribution/types"
	govv1 "github.com/cosmos/cosmos-sdk/x/gov/types/v1"
	stakingtypes "github.com/cosmos/cosmos-sdk/x/staking/types"
	"github.com/stretchr/testify/require"
)

var dust = sdk.NewInt64Coin("uxms", 1)

func copies(count int, message sdk.Msg) func() []sdk.Msg {
	return func() []sdk.Msg { return slices.Repeat([]sdk.Msg{message}, count) }
}

func fresh(count int, next func() sdk.Msg) func() []sdk.Msg {
	return func() []sdk.Msg { return several(count, func(int) sdk.Msg { return next() }) }
}

func payment(from sdk.AccAddress) sdk.Msg {
	return banktypes.NewMsgSend(from, from, sdk.Coins{dust})
}

func emptyCoins(from sdk.AccAddress) sdk.Msg {
	return extended(payment(from), bytes.Repeat(field(3), maxEntries-1))
}

func jsonList(count int, value string) string {
	return `{"a":[` + strings.Repeat(value+",", count) + `0]}`
}

func (b *bench) contract(name string) sdk.AccAddress {
	return sdk.MustAccAddressFromBech32(b.contracts[name].Address)
}

func (b *bench) mints() load {
	mint := fmt.Sprintf(`{"mint":{"min_out":"1","deadline":%d}}`, b.now.Unix()+3600)
	return load{name: "mints", messages: copies(1, execute(b.one, b.contract("treasury"), mint, sdk.NewInt64Coin("uusdc", 1e6)))}
}

func (b *bench) accountLoads() []load {
	operator := must(b.StakingKeeper.GetAllValidators(b.state()))[0].OperatorAddress
	stake := sdk.NewInt64Coin(must(b.StakingKeeper.BondDenom(b.state())), 1e6)
	proposal := must(b.GovKeeper.SubmitProposal(b.state(), nil, "", "a", "b", b.one, false))
	require.NoError(b.t, b.GovKeeper.ActivateVotingPeriod(b.state(), proposal))
	cheapest, tomorrow := distr.NewMsgSetWithdrawAddress(b.one, b.one), b.now.Add(24*time.Hour)
	return []load{
		{name: "payments", messages: copies(1, payment(b.one))},
		{name: "payments of a multisig", messages: copies(1, payment(b.seven)), multisig: true},
		{name: "payments of 30 coins", messages: fresh(1, func() sdk.Msg { return banktypes.NewMsgSend(b.one, b.stranger(), manyCoins(30)) })},
		{name: "multi-sends to one account", messages: copies(1, multiSend(b.one, slices.Repeat([]sdk.AccAddress{b.seven}, maxEntries)...))},
		{name: "multi-sends to new accounts", messages: fresh(1, func() sdk.Msg {
			return multiSend(b.one, several(500, func(int) sdk.AccAddress { return b.stranger() })...)
		})},
		{name: "multi-sends of many coins", messages: copies(1, multiSendOf(b.one, 70, maxEntries)), fails: "sum inputs != sum outputs"},
		{name: "empty fields", messages: copies(10, emptyCoins(b.one)), fails: "invalid coins"},
		{name: "empty fields, nested", messages: copies(1, nested(b.one, 8, emptyCoins(b.one))), fails: "invalid coins"},
		{name: "empty fields, by a multisig", messages: copies(1, emptyCoins(b.seven)), fails: "invalid coins", multisig: true},
		{name: "nested text, by a multisig", fails: "invalid to address", multisig: true,
			messages: copies(10, nested(b.seven, 8, &banktypes.MsgSend{FromAddress: b.seven.String(), ToAddress: strings.Repeat("<", 2000)}))},
		{name: "long numbers", fails: "invalid vote option", messages: copies(1, govv1.NewMsgVoteWeighted(b.one, proposal.Id,
			govv1.WeightedVoteOptions{{Option: govv1.OptionYes, Weight: strings.Repeat("9", 50_000)}}, ""))},
		{name: "small messages", messages: copies(1000, cheapest)},
		{name: "small messages, nested", messages: copies(1, nested(b.one, 8, copies(80, cheapest)()...))},
		{name: "votes", messages: copies(500, govv1.NewMsgVote(b.one, proposal.Id, govv1.OptionYes, ""))},
		{name: "delegations", messages: copies(50, stakingtypes.NewMsgDelegate(b.one.String(), operator, stake))},
		{name: "grants", messages: fresh(200, func() sdk.Msg {
			return must(authz.NewMsgGrant(b.one, b.stranger(), authz.NewGenericAuthorization(sdk.MsgTypeURL(cheapest)), &tomorrow))
		})},
		{name: "fee allowances", messages: fresh(200, func() sdk.Msg {
			return must(feegrant.NewMsgGrantAllowance(&feegrant.BasicAllowance{Expiration: &tomorrow}, b.one, b.stranger()))
		})},
	}
}

func (b *bench) contractLoads() []load {
	token, reflector := b.contract("usdm"), must(newReflector(b.state(), &b.WasmKeeper, b.one))
	b.fund(reflector)
	params := b.WasmKeeper.GetParams(b.state())
	params.CodeUploadAccess = wasmtypes.AccessTypeAnyOfAddresses.With(b.one)
	require.NoError(b.t, b.WasmKeeper.SetParams(b.state(), params))
	codeOf := func(contract sdk.AccAddress) uint64 { return b.WasmKeeper.GetContractInfo(b.state(), contract).CodeID }
	largest := must(ioutils.GzipIt(must(b.WasmKeeper.GetByteCode(b.state(), codeOf(b.contract("treasury"))))))

	// Each grant parses the message again.
	filtered := must(wasmtypes.NewContractGrant(token, wasmtypes.NewMaxCallsLimit(1), wasmtypes.NewAcceptedMessageKeysFilter("b")))
	grants := wasmtypes.NewContractExecutionAuthorization(slices.Repeat([]wasmtypes.ContractGrant{*filtered}, 48)...)
	require.NoError(b.t, b.AuthzKeeper.SaveGrant(b.state(), b.one, b.seven, grants, nil))

	// None of our contracts loops like wasmd's test contract, so only an uploader can build this load.
	looping := must(newContract(b.state(), &b.WasmKeeper, b.one, testdata.HackatomContractWasm(),
		fmt.Sprintf(`{"verifier":"%s","beneficiary":"%[1]s"}`, b.one)))

	approve := fmt.Sprintf(`{"increase_allowance":{"spender":"%s","amount":"1"}}`, b.seven)
	call := wasmvm.CosmosMsg{Wasm: &wasmvm.WasmMsg{Execute: &wasmvm.ExecuteMsg{ContractAddr: token.String(), Msg: []byte(approve)}}}
	hook := fmt.Sprintf(`{"send":{"contract":"%s","amount":"1","msg":"%s"}}`, b.contract("treasury"),
		base64.StdEncoding.EncodeToString([]byte(`{"`+strings.Repeat(`\n`, 100_000)+`":0}`)))
	const refused = "execute wasm contract failed"
	return []load{
		{name: "small contract calls", messages: copies(200, execute(b.one, token, approve))},
		{name: "small calls between contracts", messages: copies(1, reflected(b.one, reflector, slices.Repeat([]wasmvm.CosmosMsg{call}, 200)...))},
		{name: "long calls between contracts", messages: copies(1, execute(b.one, token, hook)), fails: refused},
		{name: "a contract's payments of many coins", messages: copies(1, reflected(b.one, reflector, payOut(manyCoins(200)))), fails: "insufficient funds"},
		{name: "long errors, nested", messages: copies(1, nested(b.one, 8, execute(b.one, b.one, `"`+strings.Repeat("é", 20_000)+`"`))), fails: "no such contract"},
		{name: "new contracts", messages: copies(50, &wasmtypes.MsgInstantiateContract{
			Sender: b.one.String(), CodeID: codeOf(token), Label: "a", Msg: fmt.Appendf(nil, `{"minter":"%s"}`, b.one),
		})},
		{name: "JSON values, by a multisig", messages: copies(1, execute(b.seven, token, jsonList(2000, `{"":0}`))), fails: refused, multisig: true},
		{name: "JSON text, by a multisig", messages: copies(1, execute(b.seven, token, `"`+strings.Repeat("<", 100_000)+`"`)), fails: refused, multisig: true},
		{name: "JSON values, under grants", messages: copies(1, nested(b.one, 1, execute(b.seven, token, jsonList(2000, `{"":0}`)))), fails: "unauthorized"},
		{name: "JSON numbers, under grants", messages: copies(1, nested(b.one, 1, execute(b.seven, token, jsonList(50, "5e-324")))), fails: "unauthorized"},
		// These use as much gas as they weigh, for different work.
		{name: "small contract calls and empty fields", fails: "invalid coins", messages: func() []sdk.Msg {
			return slices.Concat(copies(200, execute(b.one, token, approve))(), copies(8, emptyCoins(b.one))())
		}},
		{name: "an uploader's endless loop", messages: copies(1, execute(b.one, looping, `{"cpu_loop":{}}`)), fails: "out of gas"},
		{name: "uploads", messages: copies(1, &wasmtypes.MsgStoreCode{Sender: b.one.String(), WASMByteCode: largest})},
	}
}
