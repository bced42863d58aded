package consensus

import (
	"bytes"
	"encoding/json"
	"io"
	"slices"
	"unicode/utf8"

	"cosmossdk.io/x/tx/signing/aminojson"
	sdk "github.com/cosmos/cosmos-sdk/types"
	sdkerrors "github.com/cosmos/cosmos-sdk/types/errors"
	"github.com/cosmos/cosmos-sdk/types/tx/signing"
	authsigning "github.com/cosmos/cosmos-sdk/x/auth/signing"
	"github.com/cosmos/gogoproto/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// gogoproto leaves a type empty if its file is registered after a file that uses it. Amino JSON, in which Ledgers and
// multisigs sign and the command line prints, then omits its fields, such as who may upload code. The merged registry
// links all files again.
func init() {
	files, err := proto.MergedRegistry()
	if err != nil {
		panic(err)
	}
	proto.HybridResolver = files
}

// NewPlainJSONCheck returns a check that refuses contract messages with parts that their Amino signature does not cover:
// it has only the last value of a repeated key, and no bytes that are not UTF-8.
func NewPlainJSONCheck() sdk.AnteHandler {
	// The encoder finds every contract message, also in grants and proposals.
	finder := aminojson.NewEncoder(aminojson.EncoderOptions{}).DefineFieldEncoding("inline_json",
		func(_ *aminojson.Encoder, value protoreflect.Value, _ io.Writer) error {
			text, _ := value.Interface().([]byte)
			return checkPlainJSON(text)
		})
	return func(ctx sdk.Context, tx sdk.Tx, simulate bool) (sdk.Context, error) {
		if simulate || ctx.IsReCheckTx() {
			return ctx, nil
		}
		signatures, err := tx.(authsigning.Tx).GetSignaturesV2()
		if err != nil || !slices.ContainsFunc(signatures, func(s signing.SignatureV2) bool { return usesAmino(s.Data) }) {
			return ctx, err
		}
		messages, err := tx.GetMsgsV2()
		for i := 0; err == nil && i < len(messages); i++ {
			_, err = finder.Marshal(messages[i])
		}
		return ctx, err
	}
}

func usesAmino(signature signing.SignatureData) bool {
	if multi, ok := signature.(*signing.MultiSignatureData); ok {
		return slices.ContainsFunc(multi.Signatures, usesAmino)
	}
	single, ok := signature.(*signing.SingleSignatureData)
	return ok && single.SignMode == signing.SignMode_SIGN_MODE_LEGACY_AMINO_JSON
}

func checkPlainJSON(text []byte) error {
	// This also limits the depth.
	if !json.Valid(text) || !utf8.Valid(text) {
		return sdkerrors.ErrInvalidRequest.Wrap("a contract message is not JSON in UTF-8")
	}
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	return checkKeys(decoder)
}

// checkKeys reads one value, and fails if an object in it repeats a key.
func checkKeys(text *json.Decoder) error {
	first, err := text.Token()
	if first != json.Delim('{') && first != json.Delim('[') {
		return err
	}
	for seen := map[json.Token]bool{}; text.More(); {
		if first == json.Delim('{') {
			key, err := text.Token()
			if err != nil {
				return err
			}
			if seen[key] {
				return sdkerrors.ErrInvalidRequest.Wrapf("a contract message repeats the key %.128q", key)
			}
			seen[key] = true
		}
		if err := checkKeys(text); err != nil {
			return err
		}
	}
	_, err = text.Token()
	return err
}
