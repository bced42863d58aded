package main

import (
	"bytes"
	"encoding/json"
	"math/rand"
	"testing"
	"time"

	"cosmossdk.io/log"
	"cosmossdk.io/math"
	"cosmossdk.io/store"
	wasmd "github.com/CosmWasm/wasmd/app"
	abci "github.com/cometbft/cometbft/abci/types"
	cmtproto "github.com/cometbft/cometbft/proto/tendermint/types"
	cmttypes "github.com/cometbft/cometbft/types"
	dbm "github.com/cosmos/cosmos-db"
	"github.com/cosmos/cosmos-sdk/baseapp"
	"github.com/cosmos/cosmos-sdk/crypto/keys/ed25519"
	"github.com/cosmos/cosmos-sdk/crypto/keys/secp256k1"
	servertypes "github.com/cosmos/cosmos-sdk/server/types"
	"github.com/cosmos/cosmos-sdk/testutil/sims"
	sdk "github.com/cosmos/cosmos-sdk/types"
	authtypes "github.com/cosmos/cosmos-sdk/x/auth/types"
	banktypes "github.com/cosmos/cosmos-sdk/x/bank/types"
	genutiltypes "github.com/cosmos/cosmos-sdk/x/genutil/types"
	stakingtypes "github.com/cosmos/cosmos-sdk/x/staking/types"
	"github.com/stretchr/testify/require"
)

const (
	chainID = "test-1"
	gas     = 2_000_000
)

var (
	key     = secp256k1.GenPrivKeyFromSecret([]byte("holder"))
	voteKey = ed25519.GenPrivKeyFromSecret([]byte("validator")).PubKey()
	// The holder has all coins, and operates the only validator.
	holder    = sdk.AccAddress(key.PubKey().Address())
	validator = sdk.ValAddress(holder)
	vote      = abci.VoteInfo{Validator: abci.Validator{Address: voteKey.Address(), Power: 7}, BlockIdFlag: cmtproto.BlockIDFlagCommit}
)

// chain is an app without consensus. Its blocks hold whatever a test proposes, as a dishonest validator's could.
type chain struct {
	*wasmd.WasmApp
	abci servertypes.ABCI // the same app, as CometBFT sees it
	t    *testing.T
	db   dbm.DB
}

// program starts an app on a database.
type program func(*testing.T, dbm.DB) (*wasmd.WasmApp, servertypes.ABCI)

var ours = oursWith(sims.AppOptionsMap{})

func oursWith(settings sims.AppOptionsMap) program {
	return func(t *testing.T, db dbm.DB) (*wasmd.WasmApp, servertypes.ABCI) {
		settings["home"] = t.TempDir()
		prices, _ := settings["minimum-gas-prices"].(string)
		app, err := open(log.NewNopLogger(), db, nil, latest, settings, baseapp.SetChainID(chainID), baseapp.SetMinGasPrices(prices),
			baseapp.SetInterBlockCache(store.NewCommitKVStoreCacheManager()))
		require.NoError(t, err)
		t.Cleanup(app.abortExecution)
		return app.WasmApp, app
	}
}

func stock(t *testing.T, db dbm.DB) (*wasmd.WasmApp, servertypes.ABCI) {
	ourPlans := wasmd.Upgrades
	defer func() { wasmd.Upgrades = ourPlans }()
	wasmd.Upgrades = nil
	settings := sims.NewAppOptionsWithFlagHome(t.TempDir())
	app := wasmd.NewWasmApp(log.NewNopLogger(), db, nil, true, settings, nil, baseapp.SetChainID(chainID))
	return app, app
}

func (c *chain) run(start program) {
	c.WasmApp, c.abci = start(c.t, c.db)
}

func (c *chain) node() *node {
	return c.abci.(*node)
}

func (c *chain) weight(tx []byte) uint64 {
	return must(c.node().Weigh(tx)).Total()
}

func coins(t *testing.T, text string) sdk.Coins {
	parsed, err := sdk.ParseCoinsNormalized(text)
	require.NoError(t, err)
	return parsed
}

// launch starts a chain with these fee coins.
func launch(t *testing.T, start program, listed ...string) *chain {
	return launchOn(t, dbm.NewMemDB(), start, listed...)
}

func launchOn(t *testing.T, db dbm.DB, start program, listed ...string) *chain {
	c := &chain{t: t, db: db}
	c.run(start)
	codec, genesis := c.AppCodec(), c.DefaultGenesis()
	// A staking coin of its own keeps the stake apart from the fees.
	for name, state := range genesis {
		genesis[name] = bytes.ReplaceAll(state, []byte(`"uxms"`), []byte(`"stake"`))
	}

	accounts := authtypes.GenesisAccounts{authtypes.NewBaseAccountWithAddress(holder)}
	genesis[authtypes.ModuleName] = codec.MustMarshalJSON(authtypes.NewGenesisState(authtypes.DefaultParams(), accounts))
	bank := banktypes.DefaultGenesisState()
	funds := coins(t, "1000000000junk,1000000000scrap,1000000000stake,1000000000uusdm,1000000000uxms")
	bank.Balances = []banktypes.Balance{{Address: holder.String(), Coins: funds}}
	for _, denom := range listed {
		bank.SendEnabled = append(bank.SendEnabled, banktypes.SendEnabled{Denom: denom, Enabled: true})
	}
	genesis[banktypes.ModuleName] = codec.MustMarshalJSON(bank)
	// As on the Mars chain, nothing is minted.
	genesis["mint"] = json.RawMessage(`{"minter": {"inflation": "0", "annual_provisions": "0"}, "params": {
		"mint_denom": "stake", "inflation_rate_change": "0", "inflation_max": "0", "inflation_min": "0",
		"goal_bonded": "0.67", "blocks_per_year": "1"}}`)

	tenth := math.LegacyNewDecWithPrec(1, 1)
	create, err := stakingtypes.NewMsgCreateValidator(validator.String(), voteKey, sdk.NewInt64Coin("stake", 7_000_000),
		stakingtypes.Description{Moniker: "only"}, stakingtypes.NewCommissionRates(tenth, tenth, tenth), math.OneInt())
	require.NoError(t, err)
	gentxs := genutiltypes.NewGenesisStateFromTx(c.TxConfig().TxJSONEncoder(), []sdk.Tx{c.signAt(0, nil, create)})
	genesis[genutiltypes.ModuleName] = codec.MustMarshalJSON(gentxs)

	state, err := json.Marshal(genesis)
	require.NoError(t, err)
	_, err = c.abci.InitChain(&abci.RequestInitChain{ChainId: chainID, ConsensusParams: sims.DefaultConsensusParams, AppStateBytes: state})
	require.NoError(t, err)
	c.block()
	return c
}

// state reads and writes the state of the last block.
func (c *chain) state() sdk.Context {
	return c.NewUncachedContext(false, cmtproto.Header{Height: c.LastBlockHeight(), Time: time.Unix(c.LastBlockHeight(), 0)})
}

func (c *chain) signAt(sequence uint64, fee sdk.Coins, messages ...sdk.Msg) sdk.Tx {
	tx, err := sims.GenSignedMockTx(rand.New(rand.NewSource(1)), c.TxConfig(), messages, fee, gas, chainID,
		[]uint64{0}, []uint64{sequence}, key)
	require.NoError(c.t, err)
	return tx
}

// sign returns the holder's next transaction.
func (c *chain) sign(fee sdk.Coins, messages ...sdk.Msg) []byte {
	sequence := c.AccountKeeper.GetAccount(c.state(), holder).GetSequence()
	bytes, err := c.TxConfig().TxEncoder()(c.signAt(sequence, fee, messages...))
	require.NoError(c.t, err)
	return bytes
}

func (c *chain) payment(fee sdk.Coins) []byte {
	return c.sign(fee, banktypes.NewMsgSend(holder, holder, coins(c.t, "1uusdm")))
}

func (c *chain) finalize(txs ...[]byte) (*abci.ResponseFinalizeBlock, error) {
	return c.abci.FinalizeBlock(blockOf(c.LastBlockHeight()+1, txs))
}

func blockOf(height int64, txs [][]byte) *abci.RequestFinalizeBlock {
	return &abci.RequestFinalizeBlock{
		Hash: cmttypes.ToTxs(txs).Hash(), Height: height, Time: time.Unix(height, 0), Txs: txs,
		DecidedLastCommit: abci.CommitInfo{Votes: []abci.VoteInfo{vote}},
	}
}

// block executes and commits a block.
func (c *chain) block(txs ...[]byte) []*abci.ExecTxResult {
	response, err := c.finalize(txs...)
	require.NoError(c.t, err)
	_, err = c.abci.Commit()
	require.NoError(c.t, err)
	return response.TxResults
}

// succeed executes a transaction in a block of its own, and returns the gas that it used.
func (c *chain) succeed(tx []byte) int64 {
	result := c.block(tx)[0]
	require.Zero(c.t, result.Code, result.Log)
	return result.GasUsed
}
