package main

import (
	"errors"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"testing"

	"github.com/CosmWasm/wasmd/x/wasm"
	"github.com/cometbft/cometbft/crypto"
	"github.com/cometbft/cometbft/crypto/ed25519"
	sdk "github.com/cosmos/cosmos-sdk/types"
	authtypes "github.com/cosmos/cosmos-sdk/x/auth/types"
	transfertypes "github.com/cosmos/ibc-go/v10/modules/apps/transfer/types"
	clienttypes "github.com/cosmos/ibc-go/v10/modules/core/02-client/types"
	channeltypes "github.com/cosmos/ibc-go/v10/modules/core/04-channel/types"
	host "github.com/cosmos/ibc-go/v10/modules/core/24-host"
	ics23 "github.com/cosmos/ics23/go"
	"github.com/stretchr/testify/require"

	"mars/engine/node/consensus"
)

// Hermes fills a batch by count and size. If it then needs too much gas, Hermes tries the same batch for ever.
func TestEveryBatchOfTheRelayerFits(t *testing.T) {
	hermes := must(exec.Command("../../scripts/tools/hermes-config", "keys", "3000",
		"mars-local-1", "mars", "1", "2", "injective-1", "inj", "3", "4").Output())
	setting := func(name string) float64 { return numberAfter(t, hermes, name+" = ") }
	limit := func(file, name string) float64 {
		return numberAfter(t, must(os.ReadFile("../../packages/"+file)), name)
	}

	c := launch(t, ours)
	b := &bench{node: c.node(), t: t, now: c.state().BlockTime(), one: holder}
	client, header := b.lightClient(200, func(seed []byte) crypto.PrivKey { return ed25519.GenPrivKeyFromSecret(seed) })
	b.openChannel(client)
	// measure executes a message, and returns its transaction and the gas for all but its bytes.
	measure := func(message sdk.Msg) ([]byte, uint64) {
		tx := c.sign(nil, message)
		used := uint64(c.succeed(tx))
		t.Logf("%T: %d bytes, %d gas, a weight of %d", message, len(tx), used, c.weight(tx))
		return tx, used - authtypes.DefaultTxSizeCostPerByte*uint64(len(tx))
	}
	update, dearest := measure(must(clienttypes.NewMsgUpdateClient(client, header, holder.String())))
	for _, message := range []sdk.Msg{b.firstArrival(client), b.refusal(client), b.timeout(client)} {
		_, used := measure(message)
		dearest = max(dearest, used+wasm.DefaultMaxIBCCallbackGas)
	}
	require.Len(t, c.BankKeeper.GetAllBalances(c.state(), traveler), 3, "each packet must have paid out")

	size := setting("max_tx_size")
	batch := setting("max_msg_num")*float64(dearest) + size*float64(authtypes.DefaultTxSizeCostPerByte)
	t.Logf("a batch can need %.0f gas", batch)
	require.LessOrEqual(t, batch, limit("mars-deploy/assets/launch/configure-node", "wasm.simulation_gas_limit "))
	require.LessOrEqual(t, batch, setting("default_gas"), "Hermes takes this for a batch that it cannot simulate yet")
	require.LessOrEqual(t, setting("default_gas")*setting("gas_multiplier"), setting("max_gas"))
	require.LessOrEqual(t, setting("max_gas"), limit("mars-deploy/src/mars_chain/rules.rs", "MAX_BLOCK_GAS: u64 = ")/2,
		"urgent payers can take half of a block")

	// No message weighs more for its size than an update.
	updates := size / float64(len(update))
	require.GreaterOrEqual(t, updates, 1.0)
	require.LessOrEqual(t, updates*float64(c.weight(update)), min(batch, consensus.MaxWeight))
	// A broadcast is Base64 in JSON.
	require.LessOrEqual(t, size*4/3+1024, 1024*limit("mars-deploy/assets/launch/nginx.conf", "client_max_body_size "))
}

func numberAfter(t *testing.T, text []byte, prefix string) float64 {
	found := regexp.MustCompile(regexp.QuoteMeta(prefix) + `([\d_.]+)`).FindSubmatch(text)
	require.NotNil(t, found, "no number follows %q", prefix)
	return must(strconv.ParseFloat(string(found[1]), 64))
}

var traveler = sdk.AccAddress("has no account yet..")

// travelersPacket times out at a height of its destination.
func (b *bench) travelersPacket(denom string, timeout uint64) channeltypes.Packet {
	b.serial++
	data := transfertypes.NewFungibleTokenPacketData(denom, "1", traveler.String(), traveler.String(), "").GetBytes()
	return channeltypes.NewPacket(data, uint64(b.serial), "transfer", "channel-0", "transfer", "channel-0", clienttypes.NewHeight(1, timeout), 0)
}

// firstArrival makes the chain store a denom and an account.
func (b *bench) firstArrival(client string) sdk.Msg {
	return b.proven(client, b.travelersPacket(longDenom, farHeight), 0)
}

// overdue returns a packet with a voucher that this chain has sent home.
func (b *bench) overdue(denom string) channeltypes.Packet {
	packet := b.travelersPacket("transfer/channel-0/"+denom, 1)
	b.IBCKeeper.ChannelKeeper.SetPacketCommitment(b.state(), "transfer", "channel-0", packet.Sequence, channeltypes.CommitPacket(packet))
	return packet
}

func (b *bench) refusal(client string) sdk.Msg {
	packet, answer := b.overdue("refused"), channeltypes.NewErrorAcknowledgement(errors.ErrUnsupported).Acknowledgement()
	key := host.PacketAcknowledgementKey("transfer", "channel-0", packet.Sequence)
	proof, height := b.prove(client, key, channeltypes.CommitAcknowledgement(answer), 0)
	return channeltypes.NewMsgAcknowledgement(packet, answer, must(proof.Marshal()), height, b.one.String())
}

func (b *bench) timeout(client string) sdk.Msg {
	packet := b.overdue("late")
	// The store's only entry sorts before any receipt.
	proof, height := b.prove(client, []byte("a"), []byte("a"), 0)
	proof.Proofs[0].Proof = &ics23.CommitmentProof_Nonexist{Nonexist: &ics23.NonExistenceProof{Left: proof.Proofs[0].GetExist()}}
	return channeltypes.NewMsgTimeout(packet, 1, must(proof.Marshal()), height, b.one.String())
}
