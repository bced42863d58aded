package main

import (
	"bytes"
	"errors"
	"sync"

	storetypes "cosmossdk.io/store/types"
	abci "github.com/cometbft/cometbft/abci/types"
	cmtproto "github.com/cometbft/cometbft/proto/tendermint/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
)

// The node uses the SDK's optimistic execution for two things: a proposer's trial run, whose result it always discards,
// and executing a proposal during the votes. The SDK keeps that result if the decided block has the same hash.

// trialHash is no block's hash, so the SDK never keeps a trial run.
var trialHash = []byte("trial run")

var errTrialOver = errors.New("the trial run is over")

// tryBlock lets the SDK begin the requested block, and calls fill where the transactions belong. It does not call fill
// if the block cannot begin early: the first of a chain, that of an upgrade, or that of a halt. Such a block is
// proposed empty, and executes only after the decision.
func (n *node) tryBlock(request *abci.RequestPrepareProposal, votes []abci.VoteInfo, fill func(sdk.Context)) error {
	n.abortExecution()
	n.fill = fill
	defer func() { n.fill = nil }()
	_, err := n.ProcessProposal(&abci.RequestProcessProposal{
		Hash: trialHash, Height: request.Height, Time: request.Time, Misbehavior: request.Misbehavior,
		ProposerAddress: request.ProposerAddress, NextValidatorsHash: request.NextValidatorsHash,
		ProposedLastCommit: abci.CommitInfo{Round: request.LocalLastCommit.Round, Votes: votes},
	})
	// Do not reset the execution here. The SDK would no longer know of its writes, and a block that is decided without
	// a call of ProcessProposal would inherit them.
	n.awaitExecution()
	return err
}

func (n *node) beginBlock(ctx sdk.Context) (sdk.BeginBlock, error) {
	n.gasPrice.beginBlock()
	return n.BeginBlocker(ctx)
}

func (n *node) endBlock(ctx sdk.Context) (sdk.EndBlock, error) {
	if n.fill != nil {
		n.fill(ctx)
		return sdk.EndBlock{}, errTrialOver
	}
	return n.EndBlocker(ctx)
}

// ProcessProposal votes on a block, and starts to execute it if the vote is yes.
func (n *node) ProcessProposal(request *abci.RequestProcessProposal) (*abci.ResponseProcessProposal, error) {
	n.abortExecution()
	// An upgrade waits for the decision. A slow migration would lose rounds, and an outdated binary would tell
	// Cosmovisor to stop it before it has voted.
	if ctx := n.NewUncachedContext(false, cmtproto.Header{}); n.isUpgradeDue(ctx, request.Height) {
		response, err := n.CheckProposal(ctx.WithConsensusParams(n.GetConsensusParams(ctx)), request)
		if err != nil {
			n.Logger().Error("failed to process proposal", "height", request.Height, "err", err)
			return &abci.ResponseProcessProposal{Status: abci.ResponseProcessProposal_REJECT}, nil
		}
		return response, nil
	}
	// The SDK is about to drop the writes of the last execution. If it then rejected this proposal, it would still keep
	// that execution's result, and could commit it without them.
	n.execution.Reset()
	n.proposalHash = request.Hash
	n.simulations.close()
	defer n.simulations.open()
	return n.App.ProcessProposal(request)
}

func (n *node) isUpgradeDue(ctx sdk.Context, height int64) bool {
	plan, err := n.UpgradeKeeper.GetUpgradePlan(ctx)
	return err == nil && plan.ShouldExecute(height)
}

// finalize returns the result of the decided block, and executes it unless that has happened during the votes.
func (n *node) finalize(request *abci.RequestFinalizeBlock) (*abci.ResponseFinalizeBlock, error) {
	isProposal := bytes.Equal(request.Hash, n.proposalHash)
	if isProposal {
		n.awaitExecution()
	} else {
		n.abortExecution()
	}
	defer n.execution.Reset()
	n.simulations.close()
	defer n.simulations.open()
	// These are the SDK's own conditions for keeping the execution. Nothing could undo the writes of any other.
	if isProposal && n.execution.Initialized() && !n.execution.AbortIfNeeded(request.Hash) {
		if result, _ := n.execution.WaitResult(); result != nil {
			n.writeStores()
		}
	}
	return n.App.FinalizeBlock(request)
}

// writeStores puts the decided block's changes into the stores' trees, which the SDK would do for one store after another.
// On a large state, each change reads many nodes from the database. The trees share nothing else, and each gets its
// changes in the SDK's order, so their hashes are the same. If the database fails, a writer's panic ends the process,
// and the node executes the block again after a restart.
func (n *node) writeStores() {
	state := n.GetContextForFinalizeBlock(nil).MultiStore()
	if state.TracingEnabled() {
		return // all stores would write to one trace
	}
	var writers sync.WaitGroup
	for _, key := range n.GetStoreKeys() {
		writers.Go(state.GetKVStore(key).(storetypes.CacheWrap).Write)
	}
	writers.Wait()
}

func (n *node) awaitExecution() {
	if n.execution.Initialized() {
		_, _ = n.execution.WaitResult() // FinalizeBlock returns it
	}
}

// abortExecution ends an execution whose result will not be used.
func (n *node) abortExecution() {
	if n.execution.Initialized() {
		n.execution.Abort()
		// x/upgrade checks only once in a process whether the binary is outdated, and that may have been here.
		n.UpgradeKeeper.SetDowngradeVerified(false)
	}
}

// Close does not take the database from a running execution.
func (n *node) Close() error {
	n.abortExecution()
	return n.App.Close()
}
