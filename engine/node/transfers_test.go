package main

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"

	wasmtypes "github.com/CosmWasm/wasmd/x/wasm/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	transfertypes "github.com/cosmos/ibc-go/v10/modules/apps/transfer/types"
	clienttypesv2 "github.com/cosmos/ibc-go/v10/modules/core/02-client/v2/types"
	channeltypes "github.com/cosmos/ibc-go/v10/modules/core/04-channel/types"
	channeltypesv2 "github.com/cosmos/ibc-go/v10/modules/core/04-channel/v2/types"
	"github.com/stretchr/testify/require"
)

// contract returns an address whose storage has this cw2 name.
func (c *chain) contract(name string) string {
	address := sha256.Sum256([]byte(name))
	key := append(wasmtypes.GetContractStorePrefix(address[:]), "contract_info"...)
	c.state().KVStore(c.GetKey(wasmtypes.StoreKey)).Set(key, fmt.Appendf(nil, `{"contract":%q,"version":"1"}`, name))
	return sdk.AccAddress(address[:]).String()
}

func transfer(receiver, memo string) []byte {
	return transfertypes.NewFungibleTokenPacketData("uusdc", "5", "sender", receiver, memo).GetBytes()
}

func (c *chain) receives(ctx sdk.Context, data []byte) bool {
	module, _ := c.IBCKeeper.PortKeeper.Route("transfer")
	packet := channeltypes.Packet{
		SourcePort: "transfer", SourceChannel: "channel-0", DestinationPort: "transfer", DestinationChannel: "channel-0", Data: data,
	}
	return module.OnRecvPacket(ctx, transfertypes.V1, packet, holder).Success()
}

func (c *chain) receivesOverV2(ctx sdk.Context, data []byte) bool {
	const client = "07-tendermint-0"
	payload := channeltypesv2.NewPayload("transfer", "transfer", transfertypes.V1, transfertypes.EncodingJSON, data)
	result := c.IBCKeeper.ChannelKeeperV2.Router.Route("transfer").OnRecvPacket(ctx, client, client, 1, payload, holder)
	return result.Status == channeltypesv2.PacketStatus_Success
}

func TestATransferThatWouldBeStrandedIsRefused(t *testing.T) {
	c := launch(t, ours)
	gateway := c.contract("mars:gateway")
	calling := func(address string) string { return fmt.Sprintf(`{"dest_callback":{"address":%q}}`, address) }
	memos := []string{"", "a note", `{"wasm":{}}`, `{"dest_callback":1}`, `{"dest_callback":{"address":{}}}`, calling(holder.String())}

	for _, receives := range []func(sdk.Context, []byte) bool{c.receives, c.receivesOverV2} {
		for _, receiver := range []string{gateway, strings.ToUpper(gateway), c.contract("mars:treasury")} {
			for _, memo := range memos {
				ctx := c.state()
				require.False(t, receives(ctx, transfer(receiver, memo)), memo)
				require.Contains(t, fmt.Sprint(ctx.EventManager().Events()), "does not call its receiver")
			}
		}
		require.True(t, receives(c.state(), transfer(holder.String(), "")))
		require.True(t, receives(c.state(), transfer(c.contract("mars:governance"), "")))
	}
	order := transfer(gateway, calling(gateway))
	require.True(t, c.receives(c.state(), order))
	require.False(t, c.receivesOverV2(c.state(), order))
}

func TestAHeavyPacketIsRefundedAndDoesNotFailItsBatch(t *testing.T) {
	c := launch(t, ours)
	for reason, data := range map[string]transfertypes.FungibleTokenPacketData{
		"but the max is 50000":  {Denom: "coin", Memo: strings.Repeat("a", 200_000)},
		"but the max is 200000": {Denom: "coin", Memo: jsonList(4000, "5e-324")},
		"79 digits":             {Denom: "coin", Amount: "1" + strings.Repeat("0", 78)},
		"513 bytes in 1 parts":  {Denom: strings.Repeat("<", 513)},
		"88 bytes in 25 parts":  {Denom: strings.Repeat("aa/a-1/", 12) + "coin"},
	} {
		data.Amount, data.Sender, data.Receiver = cmp.Or(data.Amount, "1"), holder.String(), holder.String()
		relay := &channeltypes.MsgRecvPacket{Packet: channeltypes.Packet{Data: data.GetBytes()}}
		require.Less(t, c.weight(c.sign(nil, relay)), uint64(100_000))
		for _, receives := range []func(sdk.Context, []byte) bool{c.receives, c.receivesOverV2} {
			ctx := c.state()
			require.False(t, receives(ctx, data.GetBytes()))
			require.Contains(t, fmt.Sprint(ctx.EventManager().Events()), reason)
		}
		for _, encoding := range []string{transfertypes.EncodingJSON, transfertypes.EncodingProtobuf, transfertypes.EncodingABI} {
			if encoding == transfertypes.EncodingABI && data.Amount != "1" {
				continue // its amounts have a fixed size
			}
			payload := channeltypesv2.Payload{Encoding: encoding, Value: must(transfertypes.MarshalPacketData(data, transfertypes.V1, encoding))}
			err := c.IBCKeeper.ChannelKeeperV2.Router.Route("transfer").OnSendPacket(c.state(), "", "", 1, payload, holder)
			require.ErrorContains(t, err, reason)
		}
	}
}

func TestOnlyAListedRelayerMayRepeatAPacket(t *testing.T) {
	m := newMarket(t)
	const client = "07-tendermint-0"
	m.IBCKeeper.ClientV2Keeper.SetClientCounterparty(m.state(), client, clienttypesv2.CounterpartyInfo{ClientId: client})
	m.IBCKeeper.ChannelKeeperV2.SetPacketReceipt(m.state(), client, 1)
	m.block()
	payload := channeltypesv2.NewPayload("transfer", "transfer", transfertypes.V1, transfertypes.EncodingJSON, transfer("a", ""))
	relay := func(from user) offer {
		return offer{from: from, messages: []sdk.Msg{&channeltypesv2.MsgRecvPacket{
			Packet: channeltypesv2.NewPacket(1, client, client, 1000, payload), ProofCommitment: []byte{1}, Signer: from.address().String(),
		}}}
	}
	require.Contains(t, m.broadcast(m.signed(relay(alice))), "packet messages are redundant")
	require.Contains(t, m.broadcast(forged(m.signed(relay(relayer)))), "signature verification failed")
	tx := m.send(relay(relayer))
	require.Equal(t, [][]byte{tx}, m.proposal())
}
