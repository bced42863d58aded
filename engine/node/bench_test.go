package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"cosmossdk.io/log"
	"cosmossdk.io/math"
	"cosmossdk.io/store"
	"cosmossdk.io/store/rootmulti"
	cmtdb "github.com/cometbft/cometbft-db"
	abci "github.com/cometbft/cometbft/abci/types"
	cmtproto "github.com/cometbft/cometbft/proto/tendermint/types"
	"github.com/cometbft/cometbft/state/txindex"
	"github.com/cometbft/cometbft/state/txindex/kv"
	dbm "github.com/cosmos/cosmos-db"
	"github.com/cosmos/cosmos-sdk/baseapp"
	codectypes "github.com/cosmos/cosmos-sdk/codec/types"
	"github.com/cosmos/cosmos-sdk/crypto/keys/multisig"
	cryptotypes "github.com/cosmos/cosmos-sdk/crypto/types"
	multisigtypes "github.com/cosmos/cosmos-sdk/crypto/types/multisig"
	"github.com/cosmos/cosmos-sdk/testutil/sims"
	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/cosmos/cosmos-sdk/types/address"
	txtypes "github.com/cosmos/cosmos-sdk/types/tx"
	"github.com/cosmos/cosmos-sdk/types/tx/signing"
	authsigning "github.com/cosmos/cosmos-sdk/x/auth/signing"
	authtx "github.com/cosmos/cosmos-sdk/x/auth/tx"
	"github.com/stretchr/testify/require"
)

// load describes the transactions of a block.
type load struct {
	name     string
	messages func() []sdk.Msg // of the next transaction; may prepare the state
	fails    string           // the reason, if the transaction does its work and then fails
	multisig bool             // whether seven keys sign, in Amino
	feeDenom string           // instead of uxms
}

// BenchmarkBlocks is `scripts/bench blocks`. It runs on the data of a stopped Mars chain, and changes it.
func BenchmarkBlocks(t *testing.B) {
	b := openBench(t, os.Getenv("NETWORK_HOME"))
	type row struct {
		median float64
		text   string
	}
	var rows []row
	mints := b.mints()
	before := b.fullBlock(mints)
	for _, l := range slices.Concat(b.accountLoads(), b.contractLoads(), b.ibcLoads()) {
		if !strings.Contains(l.name, os.Getenv("LOAD_NAME")) {
			continue
		}
		times := several(3, func(int) float64 { return b.fullBlock(l) })
		slices.Sort(times)
		after := b.fullBlock(mints)
		peer := (before + after) / 2
		text := fmt.Sprintf("| %s | %.2f | %.1f× (%.1f–%.1f) |", l.name, times[1], times[1]/peer, times[0]/peer, times[2]/peer)
		fmt.Fprintln(os.Stderr, text)
		rows, before = append(rows, row{times[1] / peer, text}), after
	}
	require.NotEmpty(t, rows, "no load has that name")
	slices.SortFunc(rows, func(x, y row) int { return cmp.Compare(y.median, x.median) })
	fmt.Print("\n| a full block of | processor seconds | against mints |\n|---|---|---|\n")
	for _, r := range rows {
		fmt.Println(r.text)
	}
}

type bench struct {
	*node
	t          testing.TB
	index      *kv.TxIndex
	now        time.Time
	contracts  map[string]struct{ Address string }
	one, seven sdk.AccAddress // the senders: a key, and a multisig
	serial     int
}

var sevenKeys = multisig.NewLegacyAminoPubKey(7, slices.Repeat([]cryptotypes.PubKey{key.PubKey()}, 7))

func openBench(t *testing.B, home string) *bench {
	require.NotEmpty(t, home, "run scripts/bench blocks")
	var network struct {
		ChainID string `json:"chain_id"`
		Mars    struct {
			Contracts map[string]struct{ Address string }
		}
	}
	require.NoError(t, json.Unmarshal(must(os.ReadFile(filepath.Join(home, "client/network.json"))), &network))
	home = filepath.Join(home, "mars-0")
	n := must(open(log.NewNopLogger(), must(openState(home, dbm.GoLevelDBBackend)), nil, latest, sims.AppOptionsMap{"home": home},
		baseapp.SetChainID(network.ChainID), baseapp.SetInterBlockCache(store.NewCommitKVStoreCacheManager())))
	b := &bench{
		node: n, t: t, contracts: network.Mars.Contracts,
		now: must(n.CommitMultiStore().(*rootmulti.Store).GetCommitInfo(n.LastBlockHeight())).Timestamp,
		one: holder, seven: sdk.AccAddress(sevenKeys.Address()),
	}
	b.fund(b.one)
	b.fund(b.seven)
	return b
}

func (b *bench) state() sdk.Context {
	return b.NewUncachedContext(false, cmtproto.Header{ChainID: b.ChainID(), Height: b.LastBlockHeight(), Time: b.now})
}

func (b *bench) fund(account sdk.AccAddress) {
	b.give(account, manyCoins(30).Add(sdk.NewInt64Coin("uusdc", 1), sdk.NewInt64Coin("uxms", 1)).MulInt(math.NewInt(1e18)))
}

func (b *bench) give(account sdk.AccAddress, funds sdk.Coins) {
	require.NoError(b.t, b.BankKeeper.MintCoins(b.state(), "mint", funds))
	require.NoError(b.t, b.BankKeeper.SendCoinsFromModuleToAccount(b.state(), "mint", account, funds))
}

func (b *bench) stranger() sdk.AccAddress {
	b.serial++
	return address.Hash("stranger", fmt.Append(nil, b.serial))[:20]
}

// sign returns a load's next transaction, which follows so many others in its block.
func (b *bench) sign(l load, position, gas uint64) []byte {
	public, single := key.PubKey(), &signing.SingleSignatureData{SignMode: signing.SignMode_SIGN_MODE_DIRECT}
	var signature signing.SignatureData = single
	if l.multisig {
		all := multisigtypes.NewMultisig(7)
		for i := range 7 {
			multisigtypes.AddSignature(all, single, i)
		}
		public, signature, single.SignMode = sevenKeys, all, signing.SignMode_SIGN_MODE_LEGACY_AMINO_JSON
	}
	account, messages := b.AccountKeeper.GetAccount(b.state(), sdk.AccAddress(public.Address())), l.messages()
	signer := authsigning.SignerData{
		Address: account.GetAddress().String(), ChainID: b.ChainID(), AccountNumber: account.GetAccountNumber(),
		Sequence: account.GetSequence() + position, PubKey: public,
	}
	body := txtypes.TxBody{Messages: several(len(messages), func(i int) *codectypes.Any { return packed(messages[i]) })}
	encode := func() []byte {
		mode, bytes := authtx.SignatureDataToModeInfoAndSig(signature)
		info := txtypes.AuthInfo{
			SignerInfos: []*txtypes.SignerInfo{{PublicKey: packed(public), ModeInfo: mode, Sequence: signer.Sequence}},
			Fee:         &txtypes.Fee{GasLimit: gas, Amount: sdk.Coins{sdk.NewInt64Coin(cmp.Or(l.feeDenom, "uxms"), int64(gas/10))}},
		}
		return slices.Concat(field(1, must(body.Marshal())), field(2, must(info.Marshal())), field(3, bytes))
	}
	// A transaction that cannot be decoded stays unsigned.
	if tx, err := b.TxConfig().TxDecoder()(encode()); err == nil {
		text := must(authsigning.GetSignBytesAdapter(b.t.Context(), b.TxConfig().SignModeHandler(), single.SignMode, signer, tx))
		single.Signature = must(key.Sign(text))
	}
	return encode()
}

// run does a validator's work on a block whose transactions it has not seen. Time hardly moves, so prices stay current.
func (b *bench) run(txs ...[]byte) []*abci.ExecTxResult {
	height := b.LastBlockHeight() + 1
	b.now = b.now.Add(time.Millisecond)
	require.True(b.t, must(b.ProcessProposal(&abci.RequestProcessProposal{Height: height, Time: b.now, Txs: txs})).IsAccepted())
	results := must(b.FinalizeBlock(&abci.RequestFinalizeBlock{Height: height, Time: b.now, Txs: txs})).TxResults
	must(b.Commit())
	require.NoError(b.t, b.index.AddBatch(&txindex.Batch{Ops: several(len(txs), func(i int) *abci.TxResult {
		return &abci.TxResult{Height: height, Index: uint32(i), Tx: txs[i], Result: *results[i]}
	})}))
	return results
}

// fullBlock returns the processor seconds of a block, extrapolated to the room that its last transaction leaves empty.
func (b *bench) fullBlock(l load) float64 {
	// Compacting a shared index would count against the next block, and so flatter a load that precedes mints.
	index := must(cmtdb.NewGoLevelDB("index", b.t.TempDir()))
	defer func() { require.NoError(b.t, index.Close()) }()
	b.index = kv.NewTxIndex(index)
	limits := b.GetConsensusParams(b.state()).Block
	// share checks a result, and returns the part of a block that its transaction takes.
	share := func(tx []byte, result *abci.ExecTxResult) float64 {
		require.True(b.t, result.IsOK() == (l.fails == "") && strings.Contains(result.Log, l.fails), "%s: %.500s", l.name, result.Log)
		gas := max(must(b.Weigh(tx)).Total(), uint64(result.GasUsed))
		return max(float64(gas)/float64(limits.MaxGas), float64(len(tx))/float64(limits.MaxBytes))
	}
	sample := b.sign(l, 0, uint64(limits.MaxGas))
	_, err := b.Weigh(sample)
	require.NoError(b.t, err, l.name)
	b.run()
	each := share(sample, b.run(sample)[0])
	gas := uint64(min(1.1*each, 1) * float64(limits.MaxGas))
	txs := several(max(1, int(0.95/each)), func(i int) []byte { return b.sign(l, uint64(i), gas) })
	b.run()
	runtime.GC()

	start := processorTime()
	results := b.run(txs...)
	seconds, filled := (processorTime() - start).Seconds(), 0.0
	for i, result := range results {
		filled += share(txs[i], result)
	}
	return seconds / filled
}

func processorTime() time.Duration {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage) // fails only for invalid arguments
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
