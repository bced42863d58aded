package consensus

import (
	"encoding/json"
	"slices"
	"strings"

	wasmd "github.com/CosmWasm/wasmd/app"
	wasmkeeper "github.com/CosmWasm/wasmd/x/wasm/keeper"
	wasmtypes "github.com/CosmWasm/wasmd/x/wasm/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	sdkerrors "github.com/cosmos/cosmos-sdk/types/errors"
	callbacktypes "github.com/cosmos/ibc-go/v10/modules/apps/callbacks/types"
	transfertypes "github.com/cosmos/ibc-go/v10/modules/apps/transfer/types"
	channeltypes "github.com/cosmos/ibc-go/v10/modules/core/04-channel/types"
	channeltypesv2 "github.com/cosmos/ibc-go/v10/modules/core/04-channel/v2/types"
	porttypes "github.com/cosmos/ibc-go/v10/modules/core/05-port/types"
	ibcapi "github.com/cosmos/ibc-go/v10/modules/core/api"
	"github.com/cosmos/ibc-go/v10/modules/core/exported"
)

// mustBeCalled has the cw2 names of the contracts that people send coins to, and that credit them to nobody unless
// they are called. A contract that borrows such a name only refuses its own transfers.
var mustBeCalled = []string{"mars:gateway", "mars:treasury"}

// checkTransfers makes the chain refuse a transfer to one of those contracts whose memo does not call it, and one beyond
// the limits of packets.go, so that the other chain refunds it. A router cannot change a route, so this builds both of
// wasmd's again.
func checkTransfers(app *wasmd.WasmApp) {
	ports, classic := app.IBCKeeper.PortKeeper, porttypes.NewRouter()
	for _, name := range ports.Router.Keys() {
		module, _ := ports.Router.Route(name)
		if name == transfertypes.ModuleName {
			module = classicTransfers{module, &app.WasmKeeper}
		}
		classic.AddRoute(name, module)
	}
	classic.Seal()
	ports.Router = classic

	v2 := app.IBCKeeper.ChannelKeeperV2.Router
	app.IBCKeeper.SetRouterV2(ibcapi.NewRouter().
		AddRoute(transfertypes.PortID, v2Transfers{v2.Route(transfertypes.PortID), &app.WasmKeeper}).
		AddPrefixRoute(wasmkeeper.PortIDPrefixV2, v2.Route(wasmkeeper.PortIDPrefixV2)))
}

type classicTransfers struct {
	porttypes.IBCModule
	wasm *wasmkeeper.Keeper
}

func (t classicTransfers) OnRecvPacket(
	ctx sdk.Context, version string, packet channeltypes.Packet, relayer sdk.AccAddress,
) exported.Acknowledgement {
	data, err := readTransfer(packet.Data, transfertypes.EncodingJSON)
	if err == nil && !callsReceiver(data) {
		err = checkUncalled(ctx, t.wasm, data.Receiver)
	}
	if err != nil {
		emitRefusal(ctx, data, err)
		return channeltypes.NewErrorAcknowledgement(err)
	}
	return t.IBCModule.OnRecvPacket(ctx, version, packet, relayer)
}

// v2Transfers ignores the memo, because wasmd runs no callbacks over IBC v2.
type v2Transfers struct {
	ibcapi.IBCModule
	wasm *wasmkeeper.Keeper
}

func (t v2Transfers) OnRecvPacket(
	ctx sdk.Context, source, destination string, sequence uint64, payload channeltypesv2.Payload, relayer sdk.AccAddress,
) channeltypesv2.RecvPacketResult {
	data, err := readTransfer(payload.Value, payload.Encoding)
	if err == nil {
		err = checkUncalled(ctx, t.wasm, data.Receiver)
	}
	if err != nil {
		emitRefusal(ctx, data, err)
		return channeltypesv2.RecvPacketResult{Status: channeltypesv2.PacketStatus_Failure}
	}
	return t.IBCModule.OnRecvPacket(ctx, source, destination, sequence, payload, relayer)
}

// OnSendPacket checks a packet that its sender has encoded.
func (t v2Transfers) OnSendPacket(
	ctx sdk.Context, source, destination string, sequence uint64, payload channeltypesv2.Payload, sender sdk.AccAddress,
) error {
	if _, err := readTransfer(payload.Value, payload.Encoding); err != nil {
		return err
	}
	return t.IBCModule.OnSendPacket(ctx, source, destination, sequence, payload, sender)
}

func callsReceiver(data transfertypes.FungibleTokenPacketData) bool {
	callback, _ := data.GetCustomPacketData(callbacktypes.DestinationCallbackKey).(map[string]any)
	address, _ := callback[callbacktypes.CallbackAddressKey].(string)
	// Bech32 allows capitals.
	return strings.EqualFold(address, data.Receiver)
}

// checkUncalled fails if the receiver must be called.
func checkUncalled(ctx sdk.Context, wasm *wasmkeeper.Keeper, receiver string) error {
	address, err := sdk.AccAddressFromBech32(receiver)
	if err != nil || len(address) != wasmtypes.ContractAddrLen {
		return nil
	}
	var info struct{ Contract string }
	if json.Unmarshal(wasm.QueryRaw(ctx, address, []byte("contract_info")), &info) != nil ||
		!slices.Contains(mustBeCalled, info.Contract) {
		return nil
	}
	return sdkerrors.ErrInvalidRequest.Wrapf("the transfer does not call its receiver, the contract %s", info.Contract)
}

// emitRefusal gives the reason, because an acknowledgement has only a code.
func emitRefusal(ctx sdk.Context, data transfertypes.FungibleTokenPacketData, err error) {
	ctx.EventManager().EmitEvent(sdk.NewEvent(transfertypes.EventTypePacket,
		sdk.NewAttribute(transfertypes.AttributeKeySender, data.Sender),
		sdk.NewAttribute(transfertypes.AttributeKeyReceiver, data.Receiver),
		sdk.NewAttribute(transfertypes.AttributeKeyAckSuccess, "false"),
		sdk.NewAttribute(transfertypes.AttributeKeyAckError, err.Error()),
	))
}
