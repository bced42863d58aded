package main

import (
	"context"
	"strings"

	abci "github.com/cometbft/cometbft/abci/types"
	"github.com/cosmos/cosmos-sdk/client"
	"github.com/cosmos/cosmos-sdk/server/api"
	serverconfig "github.com/cosmos/cosmos-sdk/server/config"
	sdkerrors "github.com/cosmos/cosmos-sdk/types/errors"
	gogogrpc "github.com/cosmos/gogoproto/grpc"

	"mars/engine/node/consensus"
)

// This file has the calls of CometBFT and of the SDK's servers that the node handles differently from wasmd.

// maxLogBytes is how much of an error the node stores. Nobody pays for it.
const maxLogBytes = 4_096

func (n *node) InitChain(request *abci.RequestInitChain) (*abci.ResponseInitChain, error) {
	n.hasState = true
	return n.App.InitChain(request)
}

// checkReady fails while the node waits for a snapshot. The SDK's cache would remember every key that was read as
// missing, and hide the snapshot's value from later blocks. The gRPC server makes this check itself.
func (n *node) checkReady() error {
	if n.hasState = n.hasState || n.LastBlockHeight() > 0; !n.hasState {
		return sdkerrors.ErrInvalidHeight.Wrapf("%s is not ready; please wait for first block", appName)
	}
	return nil
}

func (n *node) CheckTx(request *abci.RequestCheckTx) (*abci.ResponseCheckTx, error) {
	if request.Type == abci.CheckTxType_Recheck {
		return n.queue.recheck(request.Tx), nil
	}
	if err := n.checkReady(); err != nil {
		return sdkerrors.ResponseCheckTxWithEvents(err, 0, 0, nil, false), nil
	}
	return n.App.CheckTx(request)
}

func (n *node) FinalizeBlock(request *abci.RequestFinalizeBlock) (*abci.ResponseFinalizeBlock, error) {
	n.queue.remove(request.Txs)
	response, err := n.finalize(request)
	for _, result := range response.GetTxResults() {
		result.Log = abridged(result.Log)
	}
	return response, err
}

// abridged keeps both ends of a long error, because its cause comes last.
func abridged(log string) string {
	if len(log) <= maxLogBytes {
		return log
	}
	return strings.ToValidUTF8(log[:maxLogBytes/2]+"…"+log[len(log)-maxLogBytes/2:], "")
}

func (n *node) Commit() (*abci.ResponseCommit, error) {
	// Until the queue is refreshed, a simulation would also miss the sequences of waiting transactions.
	n.simulations.close()
	defer n.simulations.open()
	response, err := n.commit()
	if err != nil {
		return nil, err
	}
	ctx := n.GetContextForCheckTx(nil)
	n.gasPrice.endBlock(consensus.BlockGas(ctx), n.queue.hasBacklog())
	n.queue.refresh(ctx)
	return response, nil
}

func (n *node) commit() (*abci.ResponseCommit, error) {
	n.committing.Lock()
	defer n.committing.Unlock()
	n.db.isCommitting.Store(true)
	defer n.db.isCommitting.Store(false)
	return n.App.Commit()
}

// Query keeps the gas price out of the app's router, which transactions can reach, because it differs between nodes.
func (n *node) Query(ctx context.Context, request *abci.RequestQuery) (*abci.ResponseQuery, error) {
	if request.Path == gasPriceQuery || request.Path == gasPricesQuery {
		value, err := n.gasPrice.answer(request.Path, request.Data)
		if err != nil {
			return sdkerrors.QueryResult(err, false), nil
		}
		return &abci.ResponseQuery{Height: n.LastBlockHeight(), Value: value}, nil
	}
	// CometBFT can ask whether to accept a peer, which it needs for the snapshot.
	if err := n.checkReady(); err != nil && !strings.HasPrefix(request.Path, "/p2p/") {
		return sdkerrors.QueryResult(err, false), nil
	}
	if err := n.weighEmbeddedTx(request); err != nil {
		return sdkerrors.QueryResult(err, false), nil
	}
	return n.queryExceptRanges(ctx, request)
}

func (n *node) RegisterGRPCServerWithSkipCheckHeader(server gogogrpc.Server, skip bool) {
	const envelopeBytes = 1_024 // what a request has besides its transaction
	n.App.RegisterGRPCServerWithSkipCheckHeader(serverWithLane{server, n.simulations, n.queue.maxTxBytes + envelopeBytes}, skip)
}

func (n *node) RegisterAPIRoutes(server *api.Server, settings serverconfig.APIConfig) {
	n.gasPrice.serve(server.Router)
	n.App.RegisterAPIRoutes(server, settings)
}

// RegisterTxService protects the query that decodes an untrusted transaction.
func (n *node) RegisterTxService(context client.Context) {
	n.App.RegisterTxService(context.WithTxConfig(n.WeighingFirst(context.TxConfig)))
}
