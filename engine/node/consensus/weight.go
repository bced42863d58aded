package consensus

import (
	"cmp"
	"strings"

	codectypes "github.com/cosmos/cosmos-sdk/codec/types"
	sdkerrors "github.com/cosmos/cosmos-sdk/types/errors"
	"github.com/cosmos/cosmos-sdk/types/tx/signing"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// The SDK's gas counts bytes and storage. Weight counts the rest, in the same unit: decoding, validating and verifying.
// `scripts/bench blocks` shows whether these figures are high enough.
const (
	txWeight        = 10_000
	anyWeight       = 1_500 // a message, or another value that names its type
	fieldWeight     = 100
	jsonValueWeight = 60
	jsonGroupWeight = 200    // an object or an array
	exponentWeight  = 25_000 // Go parses some of these numbers slowly, and each authz filter parses them again
	escapeWeight    = 20
	authzWeight     = 10 // for each byte at each level, because an error quotes the whole message
	proofWeight     = 20 // for each byte, because four can ask for a hash
	signatureWeight = 5_000
	codeWeight      = 200_000 // uncompressing it, to learn its gas
	coinWeight      = 20      // for each denom, because adding a coin sorts all the others
	lengthDivisor   = 4_096   // any text may be parsed as a number, in a time that grows with the square of its length

	MaxWeight    = 10_000_000
	maxDepth     = 32
	maxEntries   = 2_000 // of a list
	maxTypeBytes = 256   // looking up a type tries each part of its name
)

// extraWeights are for fields and messages that cause more work than their shape shows.
var extraWeights = map[protoreflect.FullName]uint64{
	// It steps over every allowance that the block has deleted so far.
	"cosmos.feegrant.v1beta1.MsgPruneAllowances": 1_000_000,
	// A light client verifies each vote up to three times.
	"tendermint.types.CommitSig.signature":  3_000,
	"tendermint.crypto.PublicKey.secp256k1": 20_000,
}

// maxBytes limits fields that are read again and again, or in later transactions. A list's entries share its limit.
var maxBytes = map[protoreflect.FullName]int{
	"cosmos.tx.v1beta1.Tx.auth_info":        16_384,
	"cosmos.tx.v1beta1.Tx.signatures":       16_384,
	"cosmos.ics23.v1.InnerSpec.child_order": 16,

	// An IBC client stores these, and the error of every failed proof quotes them.
	"ibc.core.client.v2.MsgRegisterCounterparty.counterparty_merkle_prefix": 1_024,
	"ibc.core.commitment.v1.MerkleRoot.hash":                                1_024,
	"ibc.lightclients.tendermint.v1.ClientState.proof_specs":                1_024,
	"ibc.lightclients.tendermint.v1.ClientState.upgrade_path":               1_024,
	"tendermint.types.Header.app_hash":                                      1_024,
}

// Weight is the weight of a transaction, or of a contract's message. Weighing does not decode them, because that is part
// of the work.
type Weight struct {
	types codectypes.InterfaceRegistry

	size            uint64 // in bytes
	shape           uint64 // the weight of decoding
	signed          uint64 // the size and shape of the body and the fee, which each Amino signature encodes again
	rest            uint64
	signatures      uint64
	aminoSignatures uint64
	coins           uint64
	denoms          map[string]bool

	codes    [][]byte // wasm to upload, which may be compressed
	disabled string   // the type of a disabled message, if there is one
}

// Weigh fails if a transaction is beyond a limit, and then returns the weight up to there.
func (a *App) Weigh(tx []byte) (*Weight, error) {
	w := &Weight{types: a.InterfaceRegistry(), size: uint64(len(tx)), rest: txWeight}
	return w, w.addNamed("cosmos.tx.v1beta1.Tx", tx, 0)
}

// Total returns the weight in units of gas.
func (w *Weight) Total() uint64 {
	return w.shape + w.rest + coinWeight*w.coins*uint64(len(w.denoms)) +
		w.signatures*(signatureWeight+w.size/8) + w.aminoSignatures*w.signed
}

// Decoding returns the part of the weight that is for decoding once.
func (w *Weight) Decoding() uint64 {
	return w.shape
}

func (w *Weight) checkWeight() error {
	if weight := w.Total(); weight > MaxWeight {
		return sdkerrors.ErrTxTooLarge.Wrapf("the weight is at least %d, but the max is %d", weight, MaxWeight)
	}
	return nil
}

func (w *Weight) addNamed(name protoreflect.FullName, encoded []byte, depth int) error {
	found, _ := w.types.FindDescriptorByName(name)
	if message, ok := found.(protoreflect.MessageDescriptor); ok {
		return w.addMessage(message, encoded, depth)
	}
	return nil
}

func (w *Weight) addAny(typeURL string, encoded []byte, depth int) error {
	if len(typeURL) > maxTypeBytes {
		return sdkerrors.ErrTxTooLarge.Wrapf("a type's name has %d bytes, but the max is %d", len(typeURL), maxTypeBytes)
	}
	if IsDisabled(typeURL) {
		w.disabled = typeURL
	}
	outside := w.shape
	w.shape += anyWeight
	// The SDK refuses other types without decoding them. Which of those the binary contains depends on its libraries.
	var err error
	if _, unknown := w.types.Resolve(typeURL); unknown == nil {
		name := protoreflect.FullName(strings.TrimPrefix(typeURL, "/"))
		err = w.addNamed(name, encoded, depth)
		w.rest += extraWeights[name]
	}
	// To find a message's signer, the SDK encodes and decodes it again, at each level of nesting.
	w.rest += (w.shape-outside)/2 + uint64(len(encoded))/4
	return err
}

// tally is what a message has of one field.
type tally struct {
	entries, bytes int
	last           []byte
}

func (w *Weight) addMessage(message protoreflect.MessageDescriptor, encoded []byte, depth int) error {
	if depth > maxDepth {
		return sdkerrors.ErrTxTooLarge.Wrapf("%s is nested more than %d levels deep", message.FullName(), maxDepth)
	}
	isAny := message.FullName() == "google.protobuf.Any"
	tallies := make([]tally, message.Fields().Len())
	for len(encoded) > 0 {
		number, value, length := nextField(encoded)
		if length < 0 {
			return sdkerrors.ErrTxDecode.Wrapf("%s is not valid Protobuf", message.FullName())
		}
		encoded = encoded[length:]
		w.shape += fieldWeight
		var err error
		if field := message.Fields().ByNumber(number); field != nil {
			if err = tallies[field.Index()].add(field, value); err == nil && !isAny {
				err = w.addField(field, value, depth)
			}
		}
		if err := cmp.Or(err, w.checkWeight()); err != nil {
			return err
		}
	}
	if isAny {
		return w.addAny(string(tallies[0].last), tallies[1].last, depth+1)
	}
	return nil
}

// nextField returns a negative length if the field is malformed, or is one of Protobuf's obsolete groups.
func nextField(encoded []byte) (number protowire.Number, value []byte, length int) {
	number, kind, start := protowire.ConsumeTag(encoded)
	if start < 0 || kind == protowire.StartGroupType {
		return 0, nil, -1
	}
	if length = protowire.ConsumeFieldValue(number, kind, encoded[start:]); length < 0 {
		return 0, nil, -1
	}
	value = encoded[start : start+length]
	if kind == protowire.BytesType {
		value, _ = protowire.ConsumeBytes(value)
	}
	return number, value, start + length
}

func (t *tally) add(field protoreflect.FieldDescriptor, value []byte) error {
	*t = tally{t.entries + 1, t.bytes + len(value), value}
	switch limit, limited := maxBytes[field.FullName()]; {
	case t.entries > 1 && field.Cardinality() != protoreflect.Repeated:
		// A decoder would merge the values, and so join their lists.
		return sdkerrors.ErrTxDecode.Wrapf("%s is given twice", field.FullName())
	case t.entries > maxEntries:
		return sdkerrors.ErrTxTooLarge.Wrapf("%s has more than %d entries", field.FullName(), maxEntries)
	case limited && t.bytes > limit:
		return sdkerrors.ErrTxTooLarge.Wrapf("%s has %d bytes, but the max is %d", field.FullName(), t.bytes, limit)
	}
	return nil
}

func (w *Weight) addField(field protoreflect.FieldDescriptor, value []byte, depth int) error {
	w.rest += extraWeights[field.FullName()]
	switch field.FullName() {
	case "cosmos.tx.v1beta1.Tx.body", "cosmos.tx.v1beta1.AuthInfo.fee":
		outside := w.shape
		err := w.addMessage(field.Message(), value, depth+1)
		w.signed += uint64(len(value)) + w.shape - outside
		return err
	case "cosmos.authz.v1beta1.MsgExec.msgs":
		outside := w.shape
		err := w.addMessage(field.Message(), value, depth+1)
		// A grant's filters each parse the message again.
		w.rest += authzWeight*uint64(len(value)) + 2*(w.shape-outside)
		return err
	case "cosmos.base.v1beta1.Coin.denom":
		w.addCoin(string(value))
	case "ibc.applications.transfer.v1.MsgTransfer.receiver":
		w.addEscapes(string(value))
	case "ibc.applications.transfer.v1.MsgTransfer.memo":
		return w.addMemo(string(value))
	case "ibc.core.channel.v1.Packet.data", "ibc.core.channel.v2.Payload.value":
		// One heavy packet must not fail a relayer's whole batch, so packets.go limits it instead.
		return nil
	case "cosmos.tx.v1beta1.ModeInfo.single":
		w.signatures++
	case "cosmos.tx.v1beta1.ModeInfo.Single.mode":
		if mode, _ := protowire.ConsumeVarint(value); signing.SignMode(mode) == signing.SignMode_SIGN_MODE_LEGACY_AMINO_JSON {
			w.aminoSignatures++
		}
	}
	switch {
	case field.Message() != nil:
		return w.addMessage(field.Message(), value, depth+1)
	case field.IsPacked():
		w.shape += fieldWeight * uint64(len(value))
	case field.Name() == "wasm_byte_code":
		w.codes = append(w.codes, value)
		w.rest += codeWeight
	case field.ParentFile().Package() == "cosmwasm.wasm.v1" && (field.Name() == "msg" || field.Name() == "messages"):
		w.shape += jsonWeight(value)
	case strings.HasPrefix(string(field.Name()), "proof_"):
		w.rest += proofWeight * uint64(len(value))
	default:
		w.addText(len(value))
	}
	return nil
}

func (w *Weight) addCoin(denom string) {
	if w.denoms == nil {
		w.denoms = map[string]bool{}
	}
	w.denoms[denom] = true
	w.coins++
}

func (w *Weight) addText(length int) {
	w.shape += uint64(length) * uint64(length) / lengthDivisor
}

// addEscapes pays for the bytes that a packet's JSON adds to a text, and that its event stores in hexadecimal.
func (w *Weight) addEscapes(text string) {
	w.rest += escapeWeight * escapedBytes(text)
}

func (w *Weight) addMemo(memo string) error {
	w.addEscapes(memo)
	return checkMemo(memo)
}
