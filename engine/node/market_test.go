package main

import (
	"bytes"
	"cmp"
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	abci "github.com/cometbft/cometbft/abci/types"
	cmttypes "github.com/cometbft/cometbft/types"
	clienttx "github.com/cosmos/cosmos-sdk/client/tx"
	"github.com/cosmos/cosmos-sdk/crypto/keys/secp256k1"
	"github.com/cosmos/cosmos-sdk/testutil/sims"
	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/cosmos/cosmos-sdk/types/tx/signing"
	authsigning "github.com/cosmos/cosmos-sdk/x/auth/signing"
	banktypes "github.com/cosmos/cosmos-sdk/x/bank/types"
	"github.com/stretchr/testify/require"
)

const (
	fullBlock = 2_000_000  // gas
	funds     = 40_000_000 // of each user, in both fee coins
)

// user is the number of an account.
type user int

const (
	feeder user = iota
	guardian
	relayer
	alice
	bob
	carol
	users
)

func (u user) key() *secp256k1.PrivKey { return secp256k1.GenPrivKeyFromSecret([]byte{byte(u)}) }

func (u user) address() sdk.AccAddress { return sdk.AccAddress(u.key().PubKey().Address()) }

func (u user) pays(uxms int64) sdk.Msg {
	return banktypes.NewMsgSend(u.address(), holder, sdk.NewCoins(sdk.NewInt64Coin("uxms", uxms)))
}

// burns returns messages that use up this much gas.
func (u user) burns(gas int) []sdk.Msg {
	return slices.Repeat([]sdk.Msg{u.pays(1)}, gas/10_000)
}

// market is a chain with small blocks, and a mempool of 100 slots that it keeps as CometBFT does. Stock wasmd executes
// each of its blocks too, and must get the same results.
type market struct {
	*chain
	peer    *chain
	mempool [][]byte
}

func newMarket(t *testing.T) *market {
	m := &market{peer: launch(t, stock), chain: launch(t, oursWith(sims.AppOptionsMap{
		"minimum-gas-prices":        minGasPrices,
		"consensus.timeout_propose": "1h",
		"mempool.size":              100,
		"mars.urgent-payers":        []string{feeder.address().String(), guardian.address().String()},
		"mars.relayers":             relayer.address().String(),
	}))}
	for _, c := range []*chain{m.chain, m.peer} {
		for u := range users {
			each := coins(t, fmt.Sprintf("%duusdm,%[1]duxms", funds))
			require.NoError(t, c.BankKeeper.SendCoins(c.state(), holder, u.address(), each))
		}
		params := c.GetConsensusParams(c.state())
		params.Block.MaxGas = fullBlock
		require.NoError(t, c.StoreConsensusParams(c.state(), params))
	}
	m.commit()
	return m
}

// offer describes a transaction. By default, it pays 1uxms to the holder, with a tenth of a block at the minimum price.
type offer struct {
	from     user
	sequence uint64
	gas      uint64
	times    float64 // the minimum price in uxms
	fee      string  // instead of times
	memo     string
	expires  time.Time
	messages []sdk.Msg
	mode     signing.SignMode
	granter  sdk.AccAddress // of the fee
}

func (m *market) signed(o offer) []byte {
	builder, gas := m.TxConfig().NewTxBuilder(), cmp.Or(o.gas, fullBlock/10)
	if o.messages == nil {
		o.messages = []sdk.Msg{o.from.pays(1)}
	}
	require.NoError(m.t, builder.SetMsgs(o.messages...))
	builder.SetGasLimit(gas)
	builder.SetFeeAmount(coins(m.t, cmp.Or(o.fee, fmt.Sprintf("%.0fuxms", math.Round(float64(gas)*0.08*cmp.Or(o.times, 1))))))
	builder.SetMemo(o.memo)
	builder.SetFeeGranter(o.granter)
	builder.SetTimeoutTimestamp(o.expires)

	key, mode := o.from.key(), cmp.Or(o.mode, signing.SignMode_SIGN_MODE_DIRECT)
	blank := signing.SignatureV2{PubKey: key.PubKey(), Data: &signing.SingleSignatureData{SignMode: mode}, Sequence: o.sequence}
	require.NoError(m.t, builder.SetSignatures(blank))
	signer := authsigning.SignerData{
		Address: o.from.address().String(), ChainID: chainID, Sequence: o.sequence, PubKey: key.PubKey(),
		AccountNumber: m.AccountKeeper.GetAccount(m.state(), o.from.address()).GetAccountNumber(),
	}
	signature, err := clienttx.SignWithPrivKey(m.t.Context(), mode, signer, builder, key, m.TxConfig(), o.sequence)
	require.NoError(m.t, err)
	require.NoError(m.t, builder.SetSignatures(signature))
	tx, err := m.TxConfig().TxEncoder()(builder.GetTx())
	require.NoError(m.t, err)
	return tx
}

// broadcast returns why the node refuses a transaction, or nothing.
func (m *market) broadcast(tx []byte) string {
	response, err := m.abci.CheckTx(&abci.RequestCheckTx{Tx: tx})
	require.NoError(m.t, err)
	if response.IsOK() {
		m.mempool = append(m.mempool, tx)
	}
	return response.Log
}

func (m *market) send(o offer) []byte {
	tx := m.signed(o)
	require.Empty(m.t, m.broadcast(tx))
	return tx
}

// nextSequence counts the user's waiting transactions.
func (m *market) nextSequence(u user) uint64 {
	return must(m.AccountKeeper.GetSequence(m.GetContextForCheckTx(nil), u.address()))
}

// proposal returns the node's next block, and has the node vote for it.
func (m *market) proposal() [][]byte {
	txs := m.prepare()
	require.True(m.t, m.votesFor(txs...))
	return txs
}

func (m *market) prepare() [][]byte {
	response, err := m.abci.PrepareProposal(m.proposalRequest())
	require.NoError(m.t, err)
	return response.Txs
}

func (m *market) proposalRequest() *abci.RequestPrepareProposal {
	height := m.LastBlockHeight() + 1
	return &abci.RequestPrepareProposal{
		Height: height, Time: time.Unix(height, 0), MaxTxBytes: 1 << 20,
		LocalLastCommit: abci.ExtendedCommitInfo{Votes: []abci.ExtendedVoteInfo{{Validator: vote.Validator, BlockIdFlag: vote.BlockIdFlag}}},
	}
}

func (m *market) votesFor(txs ...[]byte) bool {
	height := m.LastBlockHeight() + 1
	response, err := m.abci.ProcessProposal(&abci.RequestProcessProposal{
		Hash: cmttypes.ToTxs(txs).Hash(), Height: height, Time: time.Unix(height, 0), Txs: txs,
		ProposedLastCommit: abci.CommitInfo{Votes: []abci.VoteInfo{vote}},
	})
	require.NoError(m.t, err)
	return response.IsAccepted()
}

// proposes checks the node's next block, and commits it.
func (m *market) proposes(txs ...[]byte) []*abci.ExecTxResult {
	m.t.Helper()
	require.Equal(m.t, txs, m.proposal())
	return m.commit(txs...)
}

func (m *market) commit(txs ...[]byte) []*abci.ExecTxResult {
	block, expected := must(m.finalize(txs...)), must(m.peer.finalize(txs...))
	require.Len(m.t, block.TxResults, len(txs))
	for i, result := range block.TxResults {
		expected.TxResults[i].Log = result.Log // is not consensus
	}
	require.Equal(m.t, expected, block)
	must(m.abci.Commit())
	must(m.peer.abci.Commit())
	require.Equal(m.t, m.peer.LastCommitID(), m.LastCommitID())
	m.mempool = slices.DeleteFunc(m.mempool, func(tx []byte) bool {
		if slices.ContainsFunc(txs, func(included []byte) bool { return bytes.Equal(tx, included) }) {
			return true
		}
		response, err := m.abci.CheckTx(&abci.RequestCheckTx{Tx: tx, Type: abci.CheckTxType_Recheck})
		require.NoError(m.t, err)
		return response.IsErr()
	})
	return block.TxResults
}

// forged returns a transaction with a wrong signature.
func forged(tx []byte) []byte {
	tx = slices.Clone(tx)
	tx[len(tx)-1]++
	return tx
}
