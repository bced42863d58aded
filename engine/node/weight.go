package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"strings"

	sdkerrors "github.com/cosmos/cosmos-sdk/types/errors"
	"github.com/cosmos/cosmos-sdk/types/tx/signing"
	"github.com/cosmos/gogoproto/proto"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// The SDK's gas counts bytes and storage. Weight counts the rest, in the same unit: decoding, validating and verifying.
// These figures are consensus. `scripts/bench blocks` shows whether they are high enough.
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

	maxWeight    = 10_000_000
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

// scale weighs encoded messages. It does not decode them, because that is part of the work.
type scale struct {
	size            uint64 // in bytes
	shape           uint64 // the weight of decoding, which each Amino signature adds again
	rest            uint64
	signatures      uint64
	aminoSignatures uint64
	coins           uint64
	denoms          map[string]bool

	codes    [][]byte // wasm to upload, which may be compressed
	disabled string   // the type of a disabled message, if there is one
}

func weighTx(tx []byte) (*scale, error) {
	s := &scale{size: uint64(len(tx)), rest: txWeight}
	return s, s.addNamed("cosmos.tx.v1beta1.Tx", tx, 0)
}

func (s *scale) weight() uint64 {
	return s.shape + s.rest + coinWeight*s.coins*uint64(len(s.denoms)) +
		s.signatures*(signatureWeight+s.size/8) + s.aminoSignatures*(s.shape+s.size)
}

func (s *scale) checkWeight() error {
	if weight := s.weight(); weight > maxWeight {
		return sdkerrors.ErrTxTooLarge.Wrapf("the weight is at least %d, but the max is %d", weight, maxWeight)
	}
	return nil
}

// addNamed ignores an unknown type, which the SDK refuses without decoding it.
func (s *scale) addNamed(name protoreflect.FullName, encoded []byte, depth int) error {
	found, _ := proto.HybridResolver.FindDescriptorByName(name)
	if message, ok := found.(protoreflect.MessageDescriptor); ok {
		return s.addMessage(message, encoded, depth)
	}
	return nil
}

func (s *scale) addAny(typeURL string, encoded []byte, depth int) error {
	if len(typeURL) > maxTypeBytes {
		return sdkerrors.ErrTxTooLarge.Wrapf("a type's name has %d bytes, but the max is %d", len(typeURL), maxTypeBytes)
	}
	name := protoreflect.FullName(strings.TrimPrefix(typeURL, "/"))
	if isDisabled(typeURL) {
		s.disabled = typeURL
	}
	outside := s.shape
	s.shape += anyWeight
	err := s.addNamed(name, encoded, depth)
	// To find a message's signer, the SDK encodes and decodes it again, at each level of nesting.
	s.rest += extraWeights[name] + (s.shape-outside)/2 + uint64(len(encoded))/4
	return err
}

// tally is what a message has of one field.
type tally struct {
	entries, bytes int
	last           []byte
}

func (s *scale) addMessage(message protoreflect.MessageDescriptor, encoded []byte, depth int) error {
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
		s.shape += fieldWeight
		var err error
		if field := message.Fields().ByNumber(number); field != nil {
			if err = tallies[field.Index()].add(field, value); err == nil && !isAny {
				err = s.addField(field, value, depth)
			}
		}
		if err := cmp.Or(err, s.checkWeight()); err != nil {
			return err
		}
	}
	if isAny {
		return s.addAny(string(tallies[0].last), tallies[1].last, depth+1)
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

func (s *scale) addField(field protoreflect.FieldDescriptor, value []byte, depth int) error {
	s.rest += extraWeights[field.FullName()]
	switch field.FullName() {
	case "cosmos.authz.v1beta1.MsgExec.msgs":
		outside := s.shape
		err := s.addMessage(field.Message(), value, depth+1)
		// A grant's filters each parse the message again.
		s.rest += authzWeight*uint64(len(value)) + 2*(s.shape-outside)
		return err
	case "cosmos.base.v1beta1.Coin.denom":
		s.addCoin(string(value))
	case "ibc.applications.transfer.v1.MsgTransfer.receiver":
		s.addEscapes(string(value))
	case "ibc.applications.transfer.v1.MsgTransfer.memo":
		return s.addMemo(string(value))
	case "ibc.core.channel.v1.Packet.data", "ibc.core.channel.v2.Payload.value":
		// One heavy packet must not fail a relayer's whole batch, so packets.go limits it instead.
		return nil
	case "cosmos.tx.v1beta1.ModeInfo.single":
		s.signatures++
	case "cosmos.tx.v1beta1.ModeInfo.Single.mode":
		if mode, _ := protowire.ConsumeVarint(value); signing.SignMode(mode) == signing.SignMode_SIGN_MODE_LEGACY_AMINO_JSON {
			s.aminoSignatures++
		}
	}
	switch {
	case field.Message() != nil:
		return s.addMessage(field.Message(), value, depth+1)
	case field.IsPacked():
		s.shape += fieldWeight * uint64(len(value))
	case field.Name() == "wasm_byte_code":
		s.codes = append(s.codes, value)
		s.rest += codeWeight
	case field.ParentFile().Package() == "cosmwasm.wasm.v1" && (field.Name() == "msg" || field.Name() == "messages"):
		s.shape += jsonWeight(value)
	case strings.HasPrefix(string(field.Name()), "proof_"):
		s.rest += proofWeight * uint64(len(value))
	default:
		s.addText(len(value))
	}
	return nil
}

func (s *scale) addCoin(denom string) {
	if s.denoms == nil {
		s.denoms = map[string]bool{}
	}
	s.denoms[denom] = true
	s.coins++
}

func (s *scale) addText(length int) {
	s.shape += uint64(length) * uint64(length) / lengthDivisor
}

// addEscapes pays for the bytes that a packet's JSON adds to a text, and that its event stores in hexadecimal.
func (s *scale) addEscapes(text string) {
	escaped, _ := json.Marshal(text) // cannot fail for a string
	s.rest += escapeWeight * uint64(len(escaped)-len(text))
}

func (s *scale) addMemo(memo string) error {
	s.addEscapes(memo)
	return checkMemo(memo)
}

// jsonWeight counts the keys and values of a text that starts like an object or an array.
func jsonWeight(text []byte) (weight uint64) {
	if text = bytes.TrimLeft(text, " \t\r\n"); len(text) == 0 || text[0] != '{' && text[0] != '[' {
		return 0
	}
	for i, quoted := 0, false; i < len(text); i++ {
		switch c := text[i]; {
		case c == '"':
			quoted = !quoted
		case quoted && c == '\\':
			i++
		case quoted:
		case c == '{' || c == '[':
			weight += jsonGroupWeight
		case c == ':' || c == ',':
			weight += jsonValueWeight
		case (c == 'e' || c == 'E') && '0' <= text[i-1] && text[i-1] <= '9':
			weight += exponentWeight
		}
	}
	return weight
}
