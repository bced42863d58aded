package main

import (
	"os"
	"testing"

	wasmtypes "github.com/CosmWasm/wasmd/x/wasm/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/stretchr/testify/require"
)

// uploadWithTwoPorts needs no right to upload. With the defaults of Go 1.25, it pays its fee and then fails. With those
// of 1.26, it is invalid and pays nothing. testdata/plans has its result.
func uploadWithTwoPorts(from sdk.AccAddress) *wasmtypes.MsgStoreAndInstantiateContract {
	return &wasmtypes.MsgStoreAndInstantiateContract{
		Authority: from.String(), WASMByteCode: []byte("\x00asm"), Label: "a", Msg: []byte("{}"),
		Source: "http://a:1:2/", Builder: "a/b:1", CodeHash: []byte{1},
	}
}

func TestGoParsesURLsAsInTheLastPlan(t *testing.T) {
	require.NoError(t, uploadWithTwoPorts(holder).ValidateBasic(), "consensus has changed; look at the line godebug in go.mod")
}

func TestTheEnvironmentCannotChangeHowGoParsesURLs(t *testing.T) {
	t.Setenv("GODEBUG", "urlstrictcolons=1,http2client=0,urlstrictcolons=1")
	require.ErrorContains(t, uploadWithTwoPorts(holder).ValidateBasic(), "invalid port")

	require.NoError(t, keepGoDefaults())
	require.NoError(t, uploadWithTwoPorts(holder).ValidateBasic())
	require.Equal(t, "http2client=0", os.Getenv("GODEBUG"))
}
