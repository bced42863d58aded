package main

import (
	"testing"

	wasmtypes "github.com/CosmWasm/wasmd/x/wasm/types"
	abci "github.com/cometbft/cometbft/abci/types"
	codectypes "github.com/cosmos/cosmos-sdk/codec/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	txtypes "github.com/cosmos/cosmos-sdk/types/tx"
	"github.com/cosmos/cosmos-sdk/types/tx/signing"
	"github.com/cosmos/cosmos-sdk/x/authz"
	gov "github.com/cosmos/cosmos-sdk/x/gov/types/v1"
	oldgov "github.com/cosmos/cosmos-sdk/x/gov/types/v1beta1"
	"github.com/stretchr/testify/require"
)

const (
	direct = signing.SignMode_SIGN_MODE_DIRECT
	amino  = signing.SignMode_SIGN_MODE_LEGACY_AMINO_JSON
)

func (m *market) inAmino(message sdk.Msg) []byte {
	return m.signed(offer{from: alice, messages: []sdk.Msg{message}, mode: amino})
}

// edited returns a transaction with one message, and the signature of another.
func (m *market) edited(signed, sent sdk.Msg) []byte {
	return withMessage(m.inAmino(signed), sent)
}

// withMessage replaces a transaction's messages, and keeps its signatures.
func withMessage(tx []byte, message sdk.Msg) []byte {
	var raw txtypes.TxRaw
	var body txtypes.TxBody
	need(raw.Unmarshal(tx))
	need(body.Unmarshal(raw.BodyBytes))
	body.Messages = []*codectypes.Any{packed(message)}
	raw.BodyBytes = must(body.Marshal())
	return must(raw.Marshal())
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

// carriers returns every way in which alice can sign a contract message.
func carriers(text string) map[string]sdk.Msg {
	from, contract, msg, code := alice.address().String(), holder.String(), []byte(text), []byte("\x00asm")
	all := map[string]sdk.Msg{
		"execute":      &wasmtypes.MsgExecuteContract{Sender: from, Contract: contract, Msg: msg},
		"instantiate":  &wasmtypes.MsgInstantiateContract{Sender: from, CodeID: 1, Label: "a", Msg: msg},
		"instantiate2": &wasmtypes.MsgInstantiateContract2{Sender: from, CodeID: 1, Label: "a", Salt: []byte{1}, Msg: msg},
		"migrate":      &wasmtypes.MsgMigrateContract{Sender: from, Contract: contract, CodeID: 1, Msg: msg},
		"sudo":         &wasmtypes.MsgSudoContract{Authority: from, Contract: contract, Msg: msg},

		"store and instantiate": &wasmtypes.MsgStoreAndInstantiateContract{Authority: from, WASMByteCode: code, Label: "a", Msg: msg},
		"store and migrate":     &wasmtypes.MsgStoreAndMigrateContract{Authority: from, WASMByteCode: code, Contract: contract, Msg: msg},
	}
	content := &wasmtypes.SudoContractProposal{Title: "a", Description: "b", Contract: contract, Msg: msg}
	all["an old proposal"] = must(oldgov.NewMsgSubmitProposal(content, nil, alice.address()))
	all["an old proposal's content"] = must(gov.NewLegacyContent(content, from))
	wrapped := map[string]sdk.Msg{}
	for name, message := range all {
		granted := nested(alice.address(), 2, alice.pays(1), message)
		wrapped[name], wrapped[name+", in authz"] = message, granted
		for suffix, inner := range map[string]sdk.Msg{", in a proposal": message, ", in authz in a proposal": granted} {
			wrapped[name+suffix] = must(gov.NewMsgSubmitProposal([]sdk.Msg{inner}, nil, from, "", "a", "b", false))
		}
	}
	return wrapped
}

func TestAnUnpairedSurrogateCannotBorrowASignature(t *testing.T) {
	m := newMarket(t)
	signed, sent := carriers(`{"a":"\ufffd\n\ufffd"}`), carriers(`{"a":"\ud83d\n\ude00"}`)
	const reason = `a contract message has the unpaired surrogate \ud83d`
	for name := range signed {
		o := offer{from: alice, sequence: m.nextSequence(alice), gas: fullBlock, messages: []sdk.Msg{signed[name]}, mode: amino}
		edited := withMessage(m.signed(o), sent[name])
		require.Contains(t, m.broadcast(edited), reason, name)
		require.Contains(t, m.block(edited)[0].Log, reason, name)

		m.block(m.send(o))
		o.sequence, o.messages, o.mode = o.sequence+1, []sdk.Msg{sent[name]}, direct
		m.block(m.send(o))
	}
}

func TestAMultisigCannotSignAnUnpairedSurrogate(t *testing.T) {
	b := launch(t, ours).bench()
	b.fund(b.seven)
	tx := b.sign(load{messages: copies(1, execute(b.seven, holder, `{"\udc00":0}`)), multisig: true}, 0, gas)
	block := must(b.FinalizeBlock(&abci.RequestFinalizeBlock{Height: b.LastBlockHeight() + 1, Time: b.now, Txs: [][]byte{tx}}))
	require.Contains(t, block.TxResults[0].Log, `unpaired surrogate \udc00`)
}

// The check cannot read a list of contract messages, but neither can the encoder that a signature needs.
func TestAminoCannotSignAGrantThatListsContractMessages(t *testing.T) {
	m := newMarket(t)
	filtered := must(wasmtypes.NewContractGrant(holder, wasmtypes.NewMaxCallsLimit(1), wasmtypes.NewAcceptedMessagesFilter([]byte("{}"))))
	grant := must(authz.NewMsgGrant(alice.address(), holder, wasmtypes.NewContractExecutionAuthorization(*filtered), nil))
	require.Contains(t, m.broadcast(m.edited(alice.pays(1), grant)), "signature verification failed")
}
