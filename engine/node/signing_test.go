package main

import (
	"testing"

	wasmtypes "github.com/CosmWasm/wasmd/x/wasm/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/cosmos/cosmos-sdk/types/tx/signing"
	"github.com/cosmos/cosmos-sdk/x/authz"
	gov "github.com/cosmos/cosmos-sdk/x/gov/types/v1"
	"github.com/stretchr/testify/require"
)

func (m *market) inAmino(message sdk.Msg) []byte {
	return m.signed(offer{from: alice, messages: []sdk.Msg{message}, mode: signing.SignMode_SIGN_MODE_LEGACY_AMINO_JSON})
}

// edited returns a transaction with one message, and the signature of another.
func (m *market) edited(signed, sent sdk.Msg) []byte {
	const length = 64
	original, tx := m.inAmino(signed), m.inAmino(sent)
	copy(tx[len(tx)-length:], original[len(original)-length:])
	return tx
}

func TestASignatureCoversWhoMayUpload(t *testing.T) {
	m := newMarket(t)
	proposal := func(access wasmtypes.AccessConfig) sdk.Msg {
		params := wasmtypes.Params{CodeUploadAccess: access, InstantiateDefaultPermission: wasmtypes.AccessTypeEverybody}
		update := &wasmtypes.MsgUpdateParams{Authority: m.WasmKeeper.GetAuthority(), Params: params}
		message, err := gov.NewMsgSubmitProposal([]sdk.Msg{update}, nil, alice.address().String(), "", "title", "summary", false)
		require.NoError(t, err)
		return message
	}
	nobody := proposal(wasmtypes.AllowNobody)
	require.Contains(t, m.block(m.edited(nobody, proposal(wasmtypes.AllowEverybody)))[0].Log, "signature verification failed")
	require.Empty(t, m.broadcast(m.inAmino(nobody)))
}

func TestNoTypeHasFieldsThatAminoWouldOmit(t *testing.T) {
	require.Greater(t, len(launch(t, ours).decodedTypes()), 1_000)
}

func TestAContractMessageHasNothingThatAminoWouldOmit(t *testing.T) {
	m := newMarket(t)
	call := func(text string) sdk.Msg {
		return &wasmtypes.MsgExecuteContract{Sender: alice.address().String(), Contract: holder.String(), Msg: []byte(text)}
	}
	granted := func(text string) sdk.Msg {
		message := authz.NewMsgExec(alice.address(), []sdk.Msg{call(text)})
		return &message
	}
	const signed = `{"a":[{"to":"\ufffd"},{"to":1}]}`
	for sent, reason := range map[string]string{
		`{"a":0,"a":[{"to":"\ufffd"},{"to":1}]}`:       `repeats the key "a"`,
		`{"a":[{"to":"\ufffd"},{"t\u006f":2,"to":1}]}`: `repeats the key "to"`,
		`{"a":[{"to":"` + "\xff" + `"},{"to":1}]}`:     "not JSON in UTF-8",
	} {
		for _, wrap := range []func(string) sdk.Msg{call, granted} {
			tx := m.edited(wrap(signed), wrap(sent))
			require.Contains(t, m.broadcast(tx), reason)
			require.Contains(t, m.block(tx)[0].Log, reason)
		}
	}
	require.Empty(t, m.broadcast(m.inAmino(granted(signed))))
	m.send(offer{from: alice, sequence: 1, messages: []sdk.Msg{call(`{"signed":0,"signed":"directly"}`)}})
}
