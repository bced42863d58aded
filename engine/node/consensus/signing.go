package consensus

import (
	"bytes"
	"encoding/json"
	"io"
	"slices"
	"strconv"
	"unicode"
	"unicode/utf16"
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
// it has only the last value of a repeated key, and U+FFFD in place of an unpaired surrogate or a byte that is not UTF-8.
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
	if err := checkSurrogates(text); err != nil {
		return err
	}
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	return checkKeys(decoder)
}

// checkSurrogates fails at the first escape of a UTF-16 surrogate that is not half of a pair. The text must be valid JSON.
func checkSurrogates(text []byte) error {
	const length = len(`\u0000`)
	for i := 0; i < len(text); i++ {
		if text[i] != '\\' {
			continue
		}
		switch unit := escapedUnit(text[i:]); {
		case !utf16.IsSurrogate(unit):
			i++ // the next character may be a backslash
		case utf16.DecodeRune(unit, escapedUnit(text[i+length:])) != unicode.ReplacementChar:
			i += 2*length - 1
		default:
			return sdkerrors.ErrInvalidRequest.Wrapf("a contract message has the unpaired surrogate %s", text[i:i+length])
		}
	}
	return nil
}

// escapedUnit returns the number in the \u escape with which a part of valid JSON starts, or 0 if there is none.
func escapedUnit(text []byte) rune {
	digits, found := bytes.CutPrefix(text, []byte(`\u`))
	if !found {
		return 0
	}
	unit, _ := strconv.ParseUint(string(digits[:4]), 16, 16)
	return rune(unit)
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
