package main

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/cometbft/cometbft/crypto"
	"github.com/cometbft/cometbft/crypto/ed25519"
	"github.com/cometbft/cometbft/crypto/secp256k1"
	cmtversion "github.com/cometbft/cometbft/proto/tendermint/version"
	cmttypes "github.com/cometbft/cometbft/types"
	"github.com/cometbft/cometbft/version"
	sdk "github.com/cosmos/cosmos-sdk/types"
	transfertypes "github.com/cosmos/ibc-go/v10/modules/apps/transfer/types"
	clienttypes "github.com/cosmos/ibc-go/v10/modules/core/02-client/types"
	connectiontypes "github.com/cosmos/ibc-go/v10/modules/core/03-connection/types"
	channeltypes "github.com/cosmos/ibc-go/v10/modules/core/04-channel/types"
	commitment "github.com/cosmos/ibc-go/v10/modules/core/23-commitment/types"
	host "github.com/cosmos/ibc-go/v10/modules/core/24-host"
	ibctm "github.com/cosmos/ibc-go/v10/modules/light-clients/07-tendermint"
	ics23 "github.com/cosmos/ics23/go"
)

// farHeight is that of a made-up chain. Its earlier heights are free for the roots of proofs.
const farHeight = 1 << 40

var longDenom = strings.Repeat("aa/"+strings.Repeat("a", 40)+"-1/", 11) + "coin"

func (b *bench) ibcLoads() []load {
	edClient, edHeader := b.lightClient(150, func(seed []byte) crypto.PrivKey { return ed25519.GenPrivKeyFromSecret(seed) })
	secpClient, secpHeader := b.lightClient(150, func(seed []byte) crypto.PrivKey { return secp256k1.GenPrivKeySecp256k1(seed) })
	b.openChannel(edClient)
	signer, tomorrow := b.one.String(), uint64(b.now.Add(24*time.Hour).UnixNano())
	packets := func(count int, denom, amount, memo string, proofDepth int) func() []sdk.Msg {
		data := transfertypes.NewFungibleTokenPacketData(denom, amount, "a", signer, memo).GetBytes()
		return fresh(count, func() sdk.Msg {
			b.serial++
			packet := channeltypes.NewPacket(data, uint64(b.serial), "transfer", "channel-0", "transfer", "channel-0", clienttypes.ZeroHeight(), tomorrow)
			return b.proven(edClient, packet, proofDepth)
		})
	}
	return []load{
		{name: "IBC headers", messages: copies(1, must(clienttypes.NewMsgUpdateClient(edClient, edHeader, signer)))},
		{name: "IBC headers with secp256k1", messages: copies(1, must(clienttypes.NewMsgUpdateClient(secpClient, secpHeader, signer)))},
		{name: "IBC evidence", messages: copies(1, must(clienttypes.NewMsgUpdateClient(edClient, ibctm.NewMisbehaviour(edClient, edHeader, edHeader), signer)))},
		{name: "IBC transfers with long memos", messages: copies(1,
			transfertypes.NewMsgTransfer("transfer", "channel-0", dust, signer, "a", clienttypes.ZeroHeight(), tomorrow, jsonList(600, `{"":0}`)))},
		{name: "IBC packets", messages: packets(30, "coin", "1", "", 0)},
		{name: "IBC packets with long proofs", messages: packets(5, "coin", "1", "", 1000)},
		{name: "IBC packets with long memos", messages: packets(1, "coin", "1", jsonList(600, `{"":0}`), 0)},
		{name: "IBC packets with long numbers", messages: packets(1, "coin", strings.Repeat("9", 49_000), "", 0)},
		{name: "IBC packets with long denoms", messages: packets(30, longDenom, "1", "", 0)},
		{name: "IBC transfers with long denoms", messages: fresh(30, func() sdk.Msg {
			voucher := transfertypes.ExtractDenomFromPath("transfer/channel-0/" + longDenom)
			coin := sdk.NewInt64Coin(voucher.IBCDenom(), 1)
			b.TransferKeeper.SetDenom(b.state(), voucher)
			b.give(b.one, sdk.Coins{coin})
			return transfertypes.NewMsgTransfer("transfer", "channel-0", coin, signer, "a", clienttypes.ZeroHeight(), tomorrow, "")
		})},
	}
}

// lightClient creates a client that needs nearly all of its validators, and returns a header that they have signed.
func (b *bench) lightClient(size int, newKey func(seed []byte) crypto.PrivKey) (string, *ibctm.Header) {
	keys := map[string]crypto.PrivKey{}
	set := cmttypes.NewValidatorSet(several(size, func(i int) *cmttypes.Validator {
		key := newKey(fmt.Append(nil, i))
		keys[key.PubKey().Address().String()] = key
		return cmttypes.NewValidator(key.PubKey(), 1)
	}))
	spec, trusted := *ics23.TendermintSpec, clienttypes.NewHeight(1, farHeight)
	spec.MaxDepth, spec.InnerSpec = 10_000, &ics23.InnerSpec{ChildOrder: []int32{0, 1}, ChildSize: 32, MaxPrefixLength: 1, Hash: ics23.HashOp_BITCOIN}
	client := ibctm.NewClientState("far-1", ibctm.Fraction{Numerator: 149, Denominator: 150}, time.Hour, 2*time.Hour, time.Hour,
		trusted, []*ics23.ProofSpec{&spec, &spec}, nil)
	state := ibctm.NewConsensusState(b.now, commitment.NewMerkleRoot(set.Hash()), set.Hash())
	id := must(b.IBCKeeper.ClientKeeper.CreateClient(b.state(), ibctm.ModuleName, must(client.Marshal()), must(state.Marshal())))

	header := cmttypes.Header{
		Version: cmtversion.Consensus{Block: version.BlockProtocol}, ChainID: "far-1", Height: farHeight + 2, Time: b.now.Add(time.Second),
		ValidatorsHash: set.Hash(), NextValidatorsHash: set.Hash(), AppHash: set.Hash(), ProposerAddress: set.Proposer.Address,
	}
	commit := cmttypes.Commit{Height: header.Height, BlockID: cmttypes.BlockID{Hash: header.Hash(), PartSetHeader: cmttypes.PartSetHeader{Total: 1, Hash: set.Hash()}}}
	for i, v := range set.Validators {
		commit.Signatures = append(commit.Signatures, cmttypes.CommitSig{BlockIDFlag: cmttypes.BlockIDFlagCommit, ValidatorAddress: v.Address, Timestamp: b.now})
		commit.Signatures[i].Signature = must(keys[v.Address.String()].Sign(commit.VoteSignBytes("far-1", int32(i))))
	}
	signed, validators := cmttypes.SignedHeader{Header: &header, Commit: &commit}, must(set.ToProto())
	return id, &ibctm.Header{SignedHeader: signed.ToProto(), ValidatorSet: validators, TrustedHeight: trusted, TrustedValidators: validators}
}

func (b *bench) openChannel(client string) {
	far := connectiontypes.NewCounterparty(client, "connection-0", commitment.NewMerklePrefix([]byte("ibc")))
	b.IBCKeeper.ConnectionKeeper.SetConnection(b.state(), "connection-0",
		connectiontypes.NewConnectionEnd(connectiontypes.OPEN, client, far, connectiontypes.GetCompatibleVersions(), 0))
	b.IBCKeeper.ChannelKeeper.SetChannel(b.state(), "transfer", "channel-0", channeltypes.NewChannel(channeltypes.OPEN,
		channeltypes.UNORDERED, channeltypes.NewCounterparty("transfer", "channel-0"), []string{"connection-0"}, transfertypes.V1))
	b.IBCKeeper.ChannelKeeper.SetNextSequenceSend(b.state(), "transfer", "channel-0", 1)
}

// proven delivers a packet.
func (b *bench) proven(client string, packet channeltypes.Packet, depth int) sdk.Msg {
	proof, height := b.prove(client, host.PacketCommitmentKey("transfer", "channel-0", packet.Sequence), channeltypes.CommitPacket(packet), depth)
	return channeltypes.NewMsgRecvPacket(packet, must(proof.Marshal()), height, b.one.String())
}

// prove returns the proof of an entry of the made-up chain, and gives the client its root. The height is the newest
// packet's sequence.
func (b *bench) prove(client string, key, value []byte, depth int) (commitment.MerkleProof, clienttypes.Height) {
	var proof commitment.MerkleProof
	root, path := value, slices.Repeat([]*ics23.InnerOp{{Hash: ics23.HashOp_BITCOIN}}, depth)
	for _, key := range [][]byte{key, []byte("ibc")} {
		step := &ics23.ExistenceProof{Key: key, Value: root, Leaf: ics23.TendermintSpec.LeafSpec, Path: path}
		proof.Proofs, root = append(proof.Proofs, &ics23.CommitmentProof{Proof: &ics23.CommitmentProof_Exist{Exist: step}}), must(step.Calculate())
	}
	height := clienttypes.NewHeight(1, uint64(b.serial))
	b.IBCKeeper.ClientKeeper.SetClientConsensusState(b.state(), client, height, ibctm.NewConsensusState(b.now, commitment.NewMerkleRoot(root), root))
	return proof, height
}
