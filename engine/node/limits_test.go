package main

import (
	"bytes"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/CosmWasm/wasmd/x/wasm/ioutils"
	"github.com/CosmWasm/wasmd/x/wasm/keeper/testdata"
	wasmtypes "github.com/CosmWasm/wasmd/x/wasm/types"
	codectypes "github.com/cosmos/cosmos-sdk/codec/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/cosmos/cosmos-sdk/types/tx/signing"
	"github.com/cosmos/cosmos-sdk/x/authz"
	banktypes "github.com/cosmos/cosmos-sdk/x/bank/types"
	govv1 "github.com/cosmos/cosmos-sdk/x/gov/types/v1"
	groups "github.com/cosmos/cosmos-sdk/x/group"
	"github.com/cosmos/gogoproto/proto"
	transfertypes "github.com/cosmos/ibc-go/v10/modules/apps/transfer/types"
	clienttypes "github.com/cosmos/ibc-go/v10/modules/core/02-client/types"
	ibctm "github.com/cosmos/ibc-go/v10/modules/light-clients/07-tendermint"
	ics23 "github.com/cosmos/ics23/go"
	"github.com/stretchr/testify/require"
	"google.golang.org/protobuf/reflect/protoreflect"

	"mars/engine/node/consensus"
)

// The tests do not take these from the rules, which they check.
const (
	txWeight    = 10_000
	maxEntries  = 2_000
	maxExpiries = 50
	compileGas  = 10
)

func TestEveryMessageTypeHasBeenExamined(t *testing.T) {
	var examined []string
	for line := range strings.Lines(string(must(os.ReadFile("testdata/messages.txt")))) {
		if words := strings.Fields(line); len(words) > 0 && words[0] != "#" {
			for _, name := range words[2:] {
				url := "/" + words[1] + ".Msg" + name
				require.Equal(t, words[0] == "disabled", consensus.IsDisabled(url), url)
				examined = append(examined, url)
			}
		}
	}
	known := launch(t, ours).InterfaceRegistry().ListImplementations(sdk.MsgInterfaceProtoName)
	require.ElementsMatch(t, examined, known, "find what bounds a new message's work, and add it to testdata/messages.txt")
}

func TestTheRulesNameOnlyFieldsThatExist(t *testing.T) {
	decoded := launch(t, ours).decodedTypes()
	names := regexp.MustCompile(`"((?:cosmos|ibc|tendermint)\.[\w.]+)"`).FindAllSubmatch(must(os.ReadFile("consensus/weight.go")), -1)
	require.NotEmpty(t, names)
	for _, name := range names {
		require.NotNil(t, decoded[protoreflect.FullName(name[1])], "%s", name[1])
	}
}

func TestTheLimitsHoldWhereverAMessageStands(t *testing.T) {
	m, from := newMarket(t), alice.address()
	contract := m.reflector(alice)
	m.block()
	// The limits come before the signatures, and the SDK cannot sign all of these.
	unsigned := func(message sdk.Msg) []byte {
		return slices.Concat(field(1, field(1, must(packed(message).Marshal()))), field(2, field(2)))
	}
	longRoot := &ibctm.ConsensusState{}
	longRoot.Root.Hash = make([]byte, 1025)
	wideTree := &ibctm.ClientState{ProofSpecs: []*ics23.ProofSpec{{InnerSpec: &ics23.InnerSpec{ChildOrder: make([]int32, 17)}}}}
	for reason, message := range map[string]sdk.Msg{
		"but the max is 10000000":                     multiSendOf(from, 600, 300),
		"the weight is at least":                      execute(from, contract, jsonList(400, "5e-324")),
		"memo weighs 251060, but the max is 200000":   &transfertypes.MsgTransfer{Memo: jsonList(10, "1e1")},
		"name has 258 bytes, but the max is 256":      &codectypes.Any{TypeUrl: strings.Repeat("a.", 129), Value: field(1)},
		"hash has 1025 bytes, but the max is 1024":    &clienttypes.MsgCreateClient{ConsensusState: packed(longRoot)},
		"MsgSend.amount has more than 2000 entries":   extended(alice.pays(1), bytes.Repeat(field(3), maxEntries)),
		"MsgSend.from_address is given twice":         extended(alice.pays(1), field(1)),
		"MsgSend is not valid Protobuf":               extended(alice.pays(1), []byte{0x0a, 0x05}),
		"is nested more than 32 levels deep":          nested(from, 20, alice.pays(1)),
		"child_order has 17 bytes, but the max is 16": &clienttypes.MsgCreateClient{ClientState: packed(wideTree)},
		`MsgCreateGroup" is disabled on this chain`:   &groups.MsgCreateGroup{Admin: from.String()},
	} {
		proposal := &govv1.MsgSubmitProposal{}
		proposal.Messages = append(proposal.Messages, packed(message))
		for _, outer := range []sdk.Msg{message, nested(from, 2, message), proposal} {
			tx := unsigned(outer)
			require.Contains(t, m.broadcast(tx), reason)
			_, _, err := m.Simulate(tx)
			require.ErrorContains(t, err, reason)
			require.Regexp(t, "tx parse error|is disabled", m.block(tx)[0].Log)
		}
		_, _, err := m.Simulate(m.signed(offer{from: alice, messages: []sdk.Msg{reflected(from, contract, asAny(message))}}))
		require.ErrorContains(t, err, reason)
	}
	longNumber := extended(alice.pays(1), field(3, field(2, bytes.Repeat([]byte("9"), 300_000))))
	require.Contains(t, m.broadcast(unsigned(longNumber)), "but the max is 10000000")

	call := reflected(from, contract, payOut(manyCoins(400)))
	result := m.block(m.signed(offer{from: alice, gas: fullBlock, messages: []sdk.Msg{call}}))[0]
	require.Contains(t, result.Log, "out of gas in location: weight")
}

func TestATransferWeighsWhatItsEventWillStore(t *testing.T) {
	c := launch(t, ours)
	require.Greater(t, c.weight(c.sign(nil, &transfertypes.MsgTransfer{Memo: strings.Repeat("<", 1000)})), uint64(100_000))
}

func TestATypeOfAnotherLibraryWeighsLikeAnUnknownOne(t *testing.T) {
	c := launch(t, ours)
	weight := func(url string) uint64 {
		return c.weight(field(1, field(1, field(1, []byte(url)), field(2, bytes.Repeat(field(1), 200)))))
	}
	must(proto.HybridResolver.FindDescriptorByName("google.rpc.DebugInfo"))
	require.Equal(t, weight("/google.rpc.DebugInfx"), weight("/google.rpc.DebugInfo"))
}

func TestOrdinaryTransactionsUseMoreGasThanTheyWeigh(t *testing.T) {
	m := newMarket(t)
	payroll := multiSend(alice.address(), slices.Repeat([]sdk.AccAddress{holder}, 100)...)
	for sequence, messages := range [][]sdk.Msg{{alice.pays(1)}, copies(50, alice.pays(1))(), {payroll}, {nested(alice.address(), 1, alice.pays(1))}} {
		tx := m.send(offer{from: alice, sequence: uint64(sequence), gas: fullBlock, messages: messages, mode: signing.SignMode_SIGN_MODE_LEGACY_AMINO_JSON})
		result := m.proposes(tx)[0]
		require.Zero(t, result.Code, result.Log)
		require.Less(t, m.weight(tx), uint64(result.GasUsed))
	}
}

func TestAHeavyTransactionPaysForItsWeightAndTakesThatRoom(t *testing.T) {
	m := newMarket(t)
	grant := must(authz.NewMsgGrant(alice.address(), holder, banktypes.NewSendAuthorization(manyCoins(240), nil), nil))
	heavy := offer{from: alice, gas: fullBlock / 2, messages: []sdk.Msg{grant}}
	require.Contains(t, m.broadcast(m.signed(heavy)), "the gas limit is 1000000, but must be at least the transaction's weight")

	estimate, _, err := m.Simulate(m.signed(heavy))
	require.NoError(t, err)
	heavy.gas = estimate.GasUsed/1000*1000 + 1000
	first := m.send(heavy)
	heavy.sequence++
	second := m.send(heavy)
	require.False(t, m.votesFor(first, second))
	require.Less(t, m.proposes(first)[0].GasUsed, int64(fullBlock/4))
	m.proposes(second)
}

func TestAnErrorThatQuotesItsMessageIsPaidForAndAbridged(t *testing.T) {
	c := launch(t, ours)
	tx := c.sign(nil, nested(holder, 8, execute(holder, holder, `"`+strings.Repeat("é", 5_000)+`"`)))
	require.Greater(t, c.weight(tx), uint64(800_000))
	log := c.block(tx)[0].Log
	require.LessOrEqual(t, len(log), maxLogBytes+len("…"))
	require.Regexp(t, "^failed to execute message.*….*no such contract", log)
}

func TestValidatorsRejectABlockOfFreeWork(t *testing.T) {
	m := newMarket(t)
	require.True(t, m.votesFor(make([][]byte, fullBlock/txWeight)...))
	require.False(t, m.votesFor(make([][]byte, fullBlock/txWeight+1)...))
	require.False(t, m.votesFor(field(3, make([]byte, 20_000))))
}

func TestAnUploadPaysForItsUncompressedSize(t *testing.T) {
	code := testdata.HackatomContractWasm()
	upload := &wasmtypes.MsgStoreCode{Sender: holder.String(), WASMByteCode: must(ioutils.GzipIt(code))}
	estimate := func(c *chain) uint64 {
		gas, _, err := c.Simulate(c.sign(coins(t, "1uxms"), upload))
		require.NoError(t, err)
		return gas.GasUsed
	}
	c := launch(t, ours)
	require.EqualValues(t, compileGas*len(code), estimate(c)-estimate(launch(t, stock)))
	require.Contains(t, c.block(c.sign(nil, upload))[0].Log, "bytes of wasm takes")
}

func TestGrantsThatExpireTogetherAreDeletedOverSeveralBlocks(t *testing.T) {
	c := launch(t, ours)
	expiry, payments := time.Unix(c.LastBlockHeight(), 1), authz.NewGenericAuthorization(sdk.MsgTypeURL(alice.pays(1)))
	for u := range user(2*maxExpiries + 1) {
		require.NoError(t, c.AuthzKeeper.SaveGrant(c.state(), holder, u.address(), payments, &expiry))
	}
	left := func() []authz.GrantAuthorization { return c.AuthzKeeper.ExportGenesis(c.state()).Authorization }
	c.block()
	require.Len(t, left(), maxExpiries+1)
	theft := &banktypes.MsgSend{FromAddress: left()[maxExpiries].Granter}
	require.Contains(t, c.block(c.sign(nil, nested(holder, 1, theft)))[0].Log, "authorization expired")
	c.block()
	require.Empty(t, left())
}
