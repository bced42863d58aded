package main

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"

	wasmtypes "github.com/CosmWasm/wasmd/x/wasm/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	transfertypes "github.com/cosmos/ibc-go/v10/modules/apps/transfer/types"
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
	for reason, memo := range map[string]string{
		"but the max is 50000":  strings.Repeat("<", 32_000),
		"but the max is 200000": jsonList(4000, "5e-324"),
	} {
		packet := channeltypes.Packet{Data: transfer(holder.String(), memo)}
		require.Less(t, must(weighTx(c.sign(nil, &channeltypes.MsgRecvPacket{Packet: packet}))).weight(), uint64(100_000))
		ctx := c.state()
		require.False(t, c.receives(ctx, packet.Data))
		require.Contains(t, fmt.Sprint(ctx.EventManager().Events()), reason)
	}
}
