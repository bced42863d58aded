package main

import (
	"encoding/json"
	"fmt"
	"slices"

	wasmkeeper "github.com/CosmWasm/wasmd/x/wasm/keeper"
	"github.com/CosmWasm/wasmd/x/wasm/keeper/testdata"
	wasmtypes "github.com/CosmWasm/wasmd/x/wasm/types"
	wasmvm "github.com/CosmWasm/wasmvm/v3/types"
	codectypes "github.com/cosmos/cosmos-sdk/codec/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/cosmos/cosmos-sdk/x/authz"
	banktypes "github.com/cosmos/cosmos-sdk/x/bank/types"
	"github.com/stretchr/testify/require"
	"google.golang.org/protobuf/encoding/protowire"
)

// This file builds messages for the tests of the limits, and for their benchmark.

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func several[T any](count int, each func(int) T) []T {
	all := make([]T, count)
	for i := range all {
		all[i] = each(i)
	}
	return all
}

// field encodes a Protobuf field, for messages that the SDK's types cannot express.
func field(number protowire.Number, parts ...[]byte) []byte {
	return protowire.AppendBytes(protowire.AppendTag(nil, number, protowire.BytesType), slices.Concat(parts...))
}

func packed(message sdk.Msg) *codectypes.Any {
	if encoded, ok := message.(*codectypes.Any); ok {
		return encoded
	}
	return must(codectypes.NewAnyWithValue(message))
}

// extended appends fields to a message.
func extended(message sdk.Msg, fields []byte) sdk.Msg {
	base := packed(message)
	return &codectypes.Any{TypeUrl: base.TypeUrl, Value: slices.Concat(base.Value, fields)}
}

// nested wraps messages in several levels of authz.
func nested(grantee sdk.AccAddress, levels int, messages ...sdk.Msg) sdk.Msg {
	for range levels {
		inner := several(len(messages), func(i int) *codectypes.Any { return packed(messages[i]) })
		messages = []sdk.Msg{&authz.MsgExec{Grantee: grantee.String(), Msgs: inner}}
	}
	return messages[0]
}

func manyCoins(count int) sdk.Coins {
	return several(count, func(i int) sdk.Coin { return sdk.NewInt64Coin(fmt.Sprintf("c%04d", i), 1) })
}

// multiSend pays 1uxms to each receiver.
func multiSend(from sdk.AccAddress, receivers ...sdk.AccAddress) *banktypes.MsgMultiSend {
	outputs := several(len(receivers), func(i int) banktypes.Output { return banktypes.NewOutput(receivers[i], uxms(1)) })
	return banktypes.NewMsgMultiSend(banktypes.NewInput(from, uxms(int64(len(receivers)))), outputs)
}

func multiSendOf(from sdk.AccAddress, denoms, outputs int) sdk.Msg {
	message := multiSend(from, slices.Repeat([]sdk.AccAddress{from}, outputs)...)
	message.Outputs[0].Coins = manyCoins(denoms)
	return message
}

// newReflector creates wasmd's test contract, which sends whatever its owner asks for, as anybody's own DAO would.
func newReflector(ctx sdk.Context, wasm *wasmkeeper.Keeper, owner sdk.AccAddress) (sdk.AccAddress, error) {
	return newContract(ctx, wasm, owner, testdata.ReflectContractWasm(), "{}")
}

func newContract(ctx sdk.Context, wasm *wasmkeeper.Keeper, owner sdk.AccAddress, bytes []byte, message string) (sdk.AccAddress, error) {
	keeper := wasmkeeper.NewGovPermissionKeeper(wasm)
	code, _, err := keeper.Create(ctx, owner, bytes, nil)
	if err != nil {
		return nil, err
	}
	address, _, err := keeper.Instantiate(ctx, code, owner, nil, []byte(message), "test", nil)
	if err != nil {
		return nil, err
	}
	return address, keeper.PinCode(ctx, code)
}

func (c *chain) reflector(owner user) sdk.AccAddress {
	address := must(newReflector(c.state(), &c.WasmKeeper, owner.address()))
	require.NoError(c.t, c.BankKeeper.SendCoins(c.state(), holder, address, coins(c.t, "1000junk")))
	return address
}

// instantiate creates another reflector, if that is the chain's first code.
func instantiate(sender sdk.AccAddress) sdk.Msg {
	return &wasmtypes.MsgInstantiateContract{Sender: sender.String(), CodeID: 1, Label: "a", Msg: []byte("{}")}
}

func execute(sender, contract sdk.AccAddress, message string, funds ...sdk.Coin) sdk.Msg {
	return &wasmtypes.MsgExecuteContract{Sender: sender.String(), Contract: contract.String(), Msg: []byte(message), Funds: funds}
}

func reflected(owner, reflector sdk.AccAddress, messages ...wasmvm.CosmosMsg) sdk.Msg {
	return execute(owner, reflector, fmt.Sprintf(`{"reflect_msg":{"msgs":%s}}`, must(json.Marshal(messages))))
}

func asAny(message sdk.Msg) wasmvm.CosmosMsg {
	encoded := packed(message)
	return wasmvm.CosmosMsg{Any: &wasmvm.AnyMsg{TypeURL: encoded.TypeUrl, Value: encoded.Value}}
}

func payOut(coins sdk.Coins) wasmvm.CosmosMsg {
	send := wasmvm.SendMsg{ToAddress: holder.String(), Amount: wasmkeeper.ConvertSdkCoinsToWasmCoins(coins)}
	return wasmvm.CosmosMsg{Bank: &wasmvm.BankMsg{Send: &send}}
}
