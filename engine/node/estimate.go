package main

import (
	"math"
	"slices"

	storetypes "cosmossdk.io/store/types"
	wasmtypes "github.com/CosmWasm/wasmd/x/wasm/types"
	codectypes "github.com/cosmos/cosmos-sdk/codec/types"
	"github.com/cosmos/cosmos-sdk/crypto/keys/multisig"
	"github.com/cosmos/cosmos-sdk/crypto/keys/secp256k1"
	cryptotypes "github.com/cosmos/cosmos-sdk/crypto/types"
	multisigtypes "github.com/cosmos/cosmos-sdk/crypto/types/multisig"
	sdk "github.com/cosmos/cosmos-sdk/types"
	txtypes "github.com/cosmos/cosmos-sdk/types/tx"
	"github.com/cosmos/cosmos-sdk/types/tx/signing"
	"github.com/cosmos/cosmos-sdk/x/auth/ante"
	authsigning "github.com/cosmos/cosmos-sdk/x/auth/signing"
	authtx "github.com/cosmos/cosmos-sdk/x/auth/tx"
	authtypes "github.com/cosmos/cosmos-sdk/x/auth/types"

	"mars/engine/node/consensus"
)

// Clients simulate a transaction without its signatures, and many without its fee. The node reports the gas limit that
// the finished transaction needs.

const (
	feeGas     = 30_000 // paying a fee in an IBC voucher, which has the longest denom
	maxMembers = int(authtypes.DefaultTxSigLimit)
)

type signedWeightKey struct{}

// weighAsSigned notes what a simulated transaction will weigh once all members of its multisigs have signed. It must
// precede wasmd's checks, which give an account without a key a made-up one.
func (n *node) weighAsSigned(ctx sdk.Context, tx sdk.Tx, simulate bool) (sdk.Context, error) {
	if !simulate {
		return ctx, nil
	}
	draft := protoOf(tx)
	signers, err := tx.(authsigning.Tx).GetSigners()
	// wasmd's checks explain what is wrong with these.
	if err != nil || len(signers) > maxMembers || len(signers) != len(draft.AuthInfo.SignerInfos) || len(signers) != len(draft.Signatures) {
		return ctx, nil
	}
	info := *draft.AuthInfo
	info.SignerInfos = slices.Clone(info.SignerInfos)
	signed := txtypes.Tx{Body: draft.Body, AuthInfo: &info, Signatures: slices.Clone(draft.Signatures)}
	for i, signer := range signers {
		if members := n.membersOf(ctx, signer, info.SignerInfos[i]); members > 0 {
			if info.SignerInfos[i], signed.Signatures[i], err = blankMultisig(members); err != nil {
				return ctx, err
			}
		}
	}
	encoded, err := signed.Marshal()
	if err != nil {
		return ctx, err
	}
	// Beyond the max weight, the transaction can still pass with fewer signatures.
	weight, _ := n.Weigh(encoded)
	return ctx.WithValue(signedWeightKey{}, min(weight.Total(), consensus.MaxWeight)), nil
}

// membersOf returns the size of a signer's multisig: 0 if it has none, and the max if its key is unknown.
func (n *node) membersOf(ctx sdk.Context, signer sdk.AccAddress, info *txtypes.SignerInfo) int {
	var key cryptotypes.PubKey
	if account := n.AccountKeeper.GetAccount(ctx.WithGasMeter(storetypes.NewInfiniteGasMeter()), signer); account != nil {
		key = account.GetPubKey()
	}
	if key == nil && info.PublicKey != nil && len(info.PublicKey.Value) > 0 {
		key, _ = info.PublicKey.GetCachedValue().(cryptotypes.PubKey)
	}
	switch _, isMultisig := key.(multisigtypes.PubKey); {
	case isMultisig:
		return min(ante.CountSubKeys(key), maxMembers)
	case key == nil && len(signer) != wasmtypes.ContractAddrLen:
		return maxMembers
	}
	return 0
}

// blankMultisig has the shape of a multisig whose members have all signed in Amino.
func blankMultisig(members int) (*txtypes.SignerInfo, []byte, error) {
	member := &secp256k1.PubKey{Key: make([]byte, secp256k1.PubKeySize)}
	key, err := codectypes.NewAnyWithValue(multisig.NewLegacyAminoPubKey(members, slices.Repeat([]cryptotypes.PubKey{member}, members)))
	one := &signing.SingleSignatureData{SignMode: signing.SignMode_SIGN_MODE_LEGACY_AMINO_JSON, Signature: make([]byte, 64)}
	all := multisigtypes.NewMultisig(members)
	for i := range members {
		multisigtypes.AddSignature(all, one, i)
	}
	mode, signature := authtx.SignatureDataToModeInfoAndSig(all)
	return &txtypes.SignerInfo{PublicKey: key, ModeInfo: mode, Sequence: math.MaxUint32}, signature, err
}

// completeEstimate is the app's post handler. It raises a simulation's gas to the weight, and adds a missing fee's.
func completeEstimate(ctx sdk.Context, tx sdk.Tx, simulate, succeeded bool) (sdk.Context, error) {
	if !simulate || !succeeded {
		return ctx, nil
	}
	meter := ctx.GasMeter()
	signedWeight, _ := ctx.Value(signedWeightKey{}).(uint64)
	needed := max(meter.GasConsumed(), consensus.WeightOf(ctx).Total(), signedWeight)
	if tx.(sdk.FeeTx).GetFee().IsZero() {
		needed += feeGas
	}
	// The node's limit for simulations is on their work, so a margin must not fail one.
	meter.ConsumeGas(min(needed-meter.GasConsumed(), meter.GasRemaining()), "estimate")
	return ctx, nil
}
