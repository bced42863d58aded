package main

import (
	"archive/tar"
	"encoding/base64"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"
	"time"

	wasmkeeper "github.com/CosmWasm/wasmd/x/wasm/keeper"
	"github.com/cosmos/cosmos-sdk/testutil/sims"
	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/cosmos/cosmos-sdk/types/tx/signing"
	transfertypes "github.com/cosmos/ibc-go/v10/modules/apps/transfer/types"
	clienttypes "github.com/cosmos/ibc-go/v10/modules/core/02-client/types"
	"github.com/stretchr/testify/require"
	"github.com/ulikunitz/xz"
)

// No recover catches a stack overflow, in Go or in the virtual machine, so one would end these tests as it would a node.

const (
	succeeds = "^$"
	tooHeavy = "the weight is at least"
	// largest is a little less than the mempool's limit for a transaction.
	largest = 1_000_000
)

func arrays(depth int) string {
	return strings.Repeat("[", depth) + strings.Repeat("]", depth)
}

func objects(depth int) string {
	return strings.Repeat(`{"a":`, depth) + "0" + strings.Repeat("}", depth)
}

// rawValues hides its depth in strings, each of which serde_json before 1.0.157 would parse anew (RUSTSEC-2026-0650).
func rawValues(maxBytes int) string {
	escape := strings.NewReplacer(`\`, `\u005c`, `"`, `\u0022`)
	for text := "1"; ; {
		next := `{"$serde_json::private::RawValue":"` + escape.Replace(strings.Repeat("[", 120)+text+strings.Repeat("]", 120)) + `"}`
		if len(next) > maxBytes {
			return text
		}
		text = next
	}
}

// storePrebuilt uploads one of our own contracts, and returns a function that instantiates it.
func (c *chain) storePrebuilt(name string) func(message string) sdk.AccAddress {
	file := must(os.Open("../../prebuilt/contracts.tar.xz"))
	defer file.Close()
	archive := tar.NewReader(must(xz.NewReader(file)))
	for found := ""; found != name; {
		found = must(archive.Next()).Name
	}
	keeper := wasmkeeper.NewGovPermissionKeeper(&c.WasmKeeper)
	code, _, err := keeper.Create(c.state(), holder, must(io.ReadAll(archive)), nil)
	require.NoError(c.t, err)
	return func(message string) sdk.AccAddress {
		address, _, err := keeper.Instantiate(c.state(), code, holder, nil, []byte(message), "test", nil)
		require.NoError(c.t, err)
		return address
	}
}

// roomyMarket has a real chain's mempool and blocks, and no peer.
func roomyMarket(t *testing.T) *market {
	m := &market{chain: launch(t, oursWith(sims.AppOptionsMap{"minimum-gas-prices": minGasPrices, "mempool.size": 5_000}))}
	params := m.GetConsensusParams(m.state())
	params.Block.MaxGas = 50_000_000
	require.NoError(t, m.StoreConsensusParams(m.state(), params))
	require.NoError(t, m.BankKeeper.SendCoins(m.state(), holder, alice.address(), uxms(500_000_000)))
	return m
}

// outcome passes alice's next transaction through a simulation, the mempool and a block, and returns why the mempool
// or else the block refuses it.
func (m *market) outcome(sign func(offer) []byte) string {
	m.block()
	tx := sign(offer{from: alice, sequence: m.nextSequence(alice), gas: 20_000_000})
	_, _, _ = m.Simulate(tx) // it only has to return
	refusal, result := m.broadcast(tx), m.block(tx)[0]
	if refusal == "" {
		return result.Log
	}
	require.True(m.t, result.IsErr(), "the mempool refuses what a block accepts: %.200s", refusal)
	return refusal
}

// signedAs gives a message that Amino cannot encode the signature of another.
func (m *market) signedAs(mode signing.SignMode, message sdk.Msg) func(offer) []byte {
	return func(o offer) []byte {
		if o.mode = mode; mode == direct || message.(sdk.HasValidateBasic).ValidateBasic() == nil {
			o.messages = []sdk.Msg{message}
		}
		return withMessage(m.signed(o), message)
	}
}

func TestADeeplyNestedTokenTransferIsHarmless(t *testing.T) {
	m := roomyMarket(t)
	token := m.storePrebuilt("usdm_cw20.wasm")(fmt.Sprintf(`{"minter":"%s"}`, alice.address()))
	m.enact(execute(alice.address(), token, fmt.Sprintf(`{"mint":{"recipient":"%s","amount":"100"}}`, alice.address())))
	for i, c := range []struct{ field, expected string }{
		{arrays(100), succeeds},
		{rawValues(900_000), succeeds},
		{arrays(9_998), "JSON is nested too deeply"},
		{objects(9_998), "JSON is nested too deeply"},
		// Go's parsers stop at 10,000 levels.
		{arrays(10_000), "payload msg: invalid"},
		{objects(10_000), "payload msg: invalid"},
		{arrays(largest / 2), tooHeavy},
		{objects(largest / 6), tooHeavy},
		{strings.Repeat("[", largest), tooHeavy},
	} {
		transfer := fmt.Sprintf(`{"transfer":{"recipient":"%s","amount":"1","unknown":%s}}`, holder, c.field)
		for _, mode := range []signing.SignMode{direct, amino} {
			found := m.outcome(m.signedAs(mode, execute(alice.address(), token, transfer)))
			require.Regexp(t, c.expected, found, "case %d, %s", i, mode)
		}
	}
}

func TestADeeplyNestedProposalIsHarmless(t *testing.T) {
	m := roomyMarket(t)
	// Without a supply, anyone may propose, though only once at a time.
	xms := m.storePrebuilt("usdm_cw20.wasm")(fmt.Sprintf(`{"minter":"%s"}`, holder))
	newDAO := m.storePrebuilt("mars_governance.wasm")
	for i, c := range []struct{ params, expected string }{
		{arrays(100), succeeds},
		{rawValues(44_000), succeeds},
		{arrays(22_000), succeeds},
		{objects(7_000), succeeds},
		{strings.Repeat("[", 44_000), succeeds},
		{arrays(largest / 3), "too many message bytes"},
	} {
		for _, mode := range []signing.SignMode{direct, amino} {
			dao := newDAO(fmt.Sprintf(`{"xms":"%s","pace":"network","sources":["%[1]s"],"contracts":[]}`, xms))
			// The DAO parses this call to classify it.
			call := fmt.Appendf(nil, `{"patch_params":{"contract":"%s","params":{"a":%s}}}`, dao, c.params)
			proposal := fmt.Sprintf(`{"propose":{"title":"a","description":"b","messages":[
				{"wasm":{"execute":{"contract_addr":"%s","funds":[],"msg":"%s"}}}]}}`, dao, base64.StdEncoding.EncodeToString(call))
			found := m.outcome(m.signedAs(mode, execute(alice.address(), dao, proposal)))
			require.Regexp(t, c.expected, found, "case %d, %s", i, mode)
		}
	}
}

func TestADeeplyNestedMemoIsHarmless(t *testing.T) {
	m := roomyMarket(t)
	for i, c := range []struct{ memo, expected string }{
		{arrays(128), succeeds},
		{objects(20_000), "memo too large"},
		{arrays(largest / 2), tooHeavy},
	} {
		for _, mode := range []signing.SignMode{direct, amino} {
			found := m.outcome(func(o offer) []byte {
				o.memo, o.mode = c.memo, mode
				return m.signed(o)
			})
			require.Regexp(t, c.expected, found, "case %d, %s", i, mode)
		}
	}
}

func TestADeeplyNestedIBCMemoIsHarmless(t *testing.T) {
	m := roomyMarket(t)
	b := m.bench()
	b.ibcLoads() // opens channel-0
	tomorrow := uint64(b.now.Add(24 * time.Hour).UnixNano())
	const heavyMemo = "the JSON in the transfer's memo weighs"
	for i, c := range []struct{ memo, sent, received string }{
		{objects(700), succeeds, succeeds},
		{objects(5_000), heavyMemo, heavyMemo},
		{arrays(10_000), heavyMemo, heavyMemo},
		// Go cannot parse these, so they are plain text.
		{`{"dest_callback":` + arrays(16_000) + "}", succeeds, succeeds},
		{strings.Repeat("[", 32_000), succeeds, succeeds},
		{arrays(largest / 2), "memo must not exceed 32768 bytes", "but the max is 50000"},
		{objects(largest / 8), "memo must not exceed 32768 bytes", "but the max is 50000"},
	} {
		send := transfertypes.NewMsgTransfer("transfer", "channel-0", dust, alice.address().String(), "a", clienttypes.ZeroHeight(), tomorrow, c.memo)
		for _, mode := range []signing.SignMode{direct, amino} {
			require.Regexp(t, c.sent, m.outcome(m.signedAs(mode, send)), "case %d, %s", i, mode)
		}
		for _, receives := range []func(sdk.Context, []byte) bool{m.receives, m.receivesOverV2} {
			ctx, refusal := m.state(), ""
			if !receives(ctx, transfer(holder.String(), c.memo)) {
				refusal = fmt.Sprint(ctx.EventManager().Events())
			}
			require.Regexp(t, c.received, refusal, "case %d, received", i)
		}
	}
}
