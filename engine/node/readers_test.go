package main

import (
	"bytes"
	"context"
	"errors"
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"cosmossdk.io/log"
	"cosmossdk.io/store/snapshots"
	snapshottypes "cosmossdk.io/store/snapshots/types"
	abci "github.com/cometbft/cometbft/abci/types"
	dbm "github.com/cosmos/cosmos-db"
	"github.com/cosmos/cosmos-sdk/client"
	"github.com/cosmos/cosmos-sdk/client/grpc/cmtservice"
	"github.com/cosmos/cosmos-sdk/codec"
	serverconfig "github.com/cosmos/cosmos-sdk/server/config"
	servergrpc "github.com/cosmos/cosmos-sdk/server/grpc"
	sdk "github.com/cosmos/cosmos-sdk/types"
	txtypes "github.com/cosmos/cosmos-sdk/types/tx"
	banktypes "github.com/cosmos/cosmos-sdk/x/bank/types"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
)

// serve starts the node's gRPC server, and connects to it.
func (c *chain) serve() *grpc.ClientConn {
	settings := client.Context{InterfaceRegistry: c.InterfaceRegistry(), TxConfig: c.TxConfig()}
	c.node().RegisterTxService(settings)
	c.node().RegisterTendermintService(settings)
	server, listener := must(servergrpc.NewGRPCServer(settings, c.node(), serverconfig.GRPCConfig{})), must(net.Listen("tcp", "127.0.0.1:0"))
	go func() { _ = server.Serve(listener) }()
	connection := must(grpc.NewClient(listener.Addr().String(), grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithDefaultCallOptions(grpc.ForceCodec(codec.NewProtoCodec(c.InterfaceRegistry()).GRPCCodec()))))
	c.t.Cleanup(func() {
		require.NoError(c.t, connection.Close())
		server.Stop()
	})
	return connection
}

// reads returns each way to read the state over gRPC.
func (c *chain) reads(tx []byte, account sdk.AccAddress, denom string) map[string]func(context.Context) error {
	connection := c.serve()
	return map[string]func(context.Context) error{
		"Simulate": func(ctx context.Context) error {
			_, err := txtypes.NewServiceClient(connection).Simulate(ctx, &txtypes.SimulateRequest{TxBytes: tx})
			return err
		},
		"ABCIQuery": func(ctx context.Context) error {
			response, err := cmtservice.NewServiceClient(connection).ABCIQuery(ctx, &cmtservice.ABCIQueryRequest{Path: "/app/simulate", Data: tx})
			if response.GetCode() != 0 {
				return errors.New(response.Log)
			}
			return err
		},
		"Balance": func(ctx context.Context) error {
			_, err := banktypes.NewQueryClient(connection).Balance(ctx, banktypes.NewQueryBalanceRequest(account, denom))
			return err
		},
	}
}

// watchedDB reports the reads and writes of keys that contain an address.
type watchedDB struct {
	dbm.DB
	address         sdk.AccAddress
	onRead, onWrite func()
}

func (w *watchedDB) Get(key []byte) ([]byte, error) {
	if bytes.Contains(key, w.address) {
		w.onRead()
	}
	return w.DB.Get(key)
}

func (w *watchedDB) NewBatchWithSize(size int) dbm.Batch {
	return watchedBatch{w.DB.NewBatchWithSize(size), w}
}

type watchedBatch struct {
	dbm.Batch
	db *watchedDB
}

func (w watchedBatch) Set(key, value []byte) error {
	if bytes.Contains(key, w.db.address) {
		w.db.onWrite()
	}
	return w.Batch.Set(key, value)
}

func TestReadsAndCommitsExcludeEachOther(t *testing.T) {
	for _, method := range []string{"Simulate", "ABCIQuery", "Balance"} {
		db := &watchedDB{DB: dbm.NewMemDB(), address: bob.address()}
		c := launchOn(t, db, ours)
		lanes := []*lane{c.node().readers.simulations, c.node().readers.queries}
		var reads, writes atomic.Int32
		db.onRead = func() {
			for _, l := range lanes {
				if l.state.TryAcquire(l.width) {
					l.open()
				} else {
					reads.Add(1)
				}
			}
		}
		db.onWrite = func() {
			writes.Add(1)
			for _, l := range lanes {
				require.False(t, l.state.TryAcquire(1), "a request could start during the commit")
			}
		}
		tx := c.sign(nil, banktypes.NewMsgSend(holder, bob.address(), sdk.Coins{dust}))
		require.NoError(t, c.reads(tx, bob.address(), dust.Denom)[method](t.Context()))
		require.NotZero(t, reads.Load(), "a commit could start during %s", method)
		c.succeed(tx)
		require.NotZero(t, writes.Load())
	}
}

func TestAFloodOfSimulationsTakesATenthOfTheNodesTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const simulation, blockTime, blocks = 2500 * time.Millisecond, time.Second, 1_000
		r := newReaders()
		ctx, stop := context.WithCancel(t.Context())
		var clients sync.WaitGroup
		var served atomic.Int32
		for range 200 {
			clients.Go(func() {
				for ctx.Err() == nil && r.simulations.enter(ctx) {
					time.Sleep(simulation)
					served.Add(1)
					r.simulations.leave()
				}
			})
		}
		start := time.Now()
		for range blocks {
			time.Sleep(blockTime)
			due := time.Now()
			r.exclude()()
			assert.LessOrEqual(t, time.Since(due), simulation)

			asked := time.Now()
			assert.True(t, r.queries.enter(ctx))
			r.queries.leave()
			assert.Zero(t, time.Since(asked), "a query has waited for simulations")
		}
		assert.LessOrEqual(t, time.Since(start)-blocks*blockTime, time.Since(start)/10+simulation)
		assert.Greater(t, served.Load(), int32(40))
		stop()
		clients.Wait()
	})
}

// CometBFT holds its mempool and its consensus state during a commit.
func TestRequestsThatCallCometBFTDoNotHoldUpACommit(t *testing.T) {
	c := launch(t, ours)
	transactions := txtypes.NewServiceClient(c.serve())
	defer c.node().readers.exclude()()
	_, err := transactions.BroadcastTx(t.Context(), &txtypes.BroadcastTxRequest{TxBytes: []byte{1}, Mode: txtypes.BroadcastMode_BROADCAST_MODE_SYNC})
	require.ErrorContains(t, err, "no RPC client is defined")
}

func TestRequestsDuringAStateSyncHideNothingOfTheSnapshot(t *testing.T) {
	source, joining := launch(t, ours), &chain{t: t, db: dbm.NewMemDB()}
	joining.run(ours)
	tx := source.payment(nil)
	admission := must(joining.abci.CheckTx(&abci.RequestCheckTx{Tx: tx}))
	simulation := must(joining.abci.Query(t.Context(), &abci.RequestQuery{Path: "/app/simulate", Data: tx}))
	for name, read := range joining.reads(tx, holder, "uxms") {
		require.ErrorContains(t, read(t.Context()), "is not ready", name)
	}

	files := must(snapshots.NewStore(dbm.NewMemDB(), t.TempDir()))
	manager := func(c *chain) *snapshots.Manager {
		return snapshots.NewManager(files, snapshottypes.SnapshotOptions{}, c.CommitMultiStore(), nil, log.NewNopLogger())
	}
	snapshot := must(manager(source).Create(uint64(source.LastBlockHeight())))
	require.NoError(t, manager(joining).RestoreLocalSnapshot(snapshot.Height, snapshot.Format))
	require.Equal(t, source.succeed(tx), joining.succeed(tx))
	require.Equal(t, source.LastCommitID(), joining.LastCommitID())
	require.Contains(t, admission.Log, "is not ready")
	require.Contains(t, simulation.Log, "is not ready")
}
