package main

import (
	"bytes"
	"strings"
	"time"

	"cosmossdk.io/x/feegrant"
	wasmtypes "github.com/CosmWasm/wasmd/x/wasm/types"
	wasmvm "github.com/CosmWasm/wasmvm/v3/types"
	codectypes "github.com/cosmos/cosmos-sdk/codec/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/cosmos/cosmos-sdk/types/address"
	distr "github.com/cosmos/cosmos-sdk/x/distribution/types"
	groups "github.com/cosmos/cosmos-sdk/x/group"
	transfertypes "github.com/cosmos/ibc-go/v10/modules/apps/transfer/types"
	clienttypes "github.com/cosmos/ibc-go/v10/modules/core/02-client/types"
	channeltypes "github.com/cosmos/ibc-go/v10/modules/core/04-channel/types"
)

// ruleLoads reach the rules that the benchmark's loads do not. They use the channel of ibcLoads.
func (b *bench) ruleLoads(contract sdk.AccAddress) []load {
	tomorrow := uint64(b.now.Add(24 * time.Hour).UnixNano())
	send := func(from sdk.AccAddress, memo string) sdk.Msg {
		return transfertypes.NewMsgTransfer("transfer", "channel-0", dust, from.String(), "<a>", clienttypes.ZeroHeight(), tomorrow, memo)
	}
	receive := func(receiver sdk.AccAddress, denom string) func() []sdk.Msg {
		return fresh(1, func() sdk.Msg {
			b.serial++
			data := transfertypes.NewFungibleTokenPacketData(denom, "1", "a", receiver.String(), "").GetBytes()
			packet := channeltypes.NewPacket(data, uint64(b.serial), "transfer", "channel-0", "transfer", "channel-0", clienttypes.ZeroHeight(), tomorrow)
			return b.proven("07-tendermint-0", packet, 0)
		})
	}
	byContract := func(message wasmvm.CosmosMsg) func() []sdk.Msg {
		return copies(1, reflected(b.one, contract, message))
	}
	gateway := sdk.AccAddress(address.Hash("gateway", nil))
	b.state().KVStore(b.GetKey(wasmtypes.StoreKey)).
		Set(append(wasmtypes.GetContractStorePrefix(gateway), "contract_info"...), []byte(`{"contract":"mars:gateway"}`))
	escapes := strings.Repeat(string(several(128, func(i int) byte { return byte(i) }))+"é\u2028\u2029\ufffd😀", 10)
	foreign := &codectypes.Any{TypeUrl: "/google.rpc.DebugInfo", Value: bytes.Repeat(field(1), 200)}
	disabled := &groups.MsgCreateGroup{Admin: b.one.String()}
	return []load{
		{name: "a fee in another coin", messages: copies(1, payment(b.one)), feeDenom: "junk"},
		{name: "a disabled message", messages: copies(1, disabled)},
		{name: "pruning allowances", messages: copies(1, &feegrant.MsgPruneAllowances{Pruner: b.one.String()})},
		{name: "a repeated field", messages: copies(1, extended(payment(b.one), field(1)))},
		{name: "one entry too many", messages: copies(1, extended(emptyCoins(b.one), field(3)))},
		{name: "the deepest nesting", messages: copies(1, nested(b.one, 14, payment(b.one)))},
		{name: "one level too many", messages: copies(1, nested(b.one, 15, payment(b.one)))},
		{name: "a repeated key, by a multisig", messages: copies(1, execute(b.seven, contract, `{"a":0,"a":1}`)), multisig: true},
		{name: "a foreign type", messages: copies(1, foreign)},
		{name: "a memo with every escape", messages: copies(1, send(b.one, escapes))},
		{name: "a memo of heavy JSON", messages: copies(1, send(b.one, jsonList(10, "1e1")))},
		{name: "a memo that only starts like JSON", messages: copies(1, send(b.one, "[refund] "+strings.Repeat("1e", 100)))},
		{name: "a packet that does not call the gateway", messages: receive(gateway, "coin")},
		{name: "a packet with too many hops", messages: receive(b.one, strings.Repeat("aa/a-1/", 12)+"coin")},
		{name: "a new contract", messages: copies(1, instantiate(b.one))},
		{name: "a contract's payment", messages: byContract(payOut(manyCoins(1)))},
		{name: "a contract's heavy payment", messages: byContract(payOut(manyCoins(30)))},
		{name: "a contract's disabled message", messages: byContract(asAny(disabled))},
		{name: "a contract's foreign type", messages: byContract(asAny(foreign))},
		{name: "a contract's memo that is not UTF-8", messages: byContract(asAny(send(contract, strings.Repeat("\xff", 200))))},
		{name: "a contract's transfer", messages: byContract(wasmvm.CosmosMsg{IBC: &wasmvm.IBCMsg{Transfer: &wasmvm.TransferMsg{
			ChannelID: "channel-0", ToAddress: "<a>", Amount: wasmvm.NewCoin(1, "uxms"), Timeout: wasmvm.IBCTimeout{Timestamp: tomorrow}, Memo: escapes,
		}}})},
		{name: "an unpaired surrogate, by a multisig", messages: copies(1, execute(b.seven, contract, `{"a":"\ud83d"}`)), multisig: true},
		{name: "a surrogate pair, by a multisig", messages: copies(1, execute(b.seven, contract, `{"a":"\ud83d\ude00"}`)), multisig: true},
		{name: "an unpaired surrogate, signed directly", messages: copies(1, execute(b.one, contract, `{"a":"\ud83d"}`))},
		{name: "a reward, and then none", messages: copies(2, distr.NewMsgWithdrawDelegatorReward(b.one.String(), validator.String()))},
		{name: "a source with two ports", messages: copies(1, uploadWithTwoPorts(b.seven)), multisig: true},
	}
}
