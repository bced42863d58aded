package main

import (
	"fmt"
	"slices"
	"strings"

	"cosmossdk.io/log"
	storetypes "cosmossdk.io/store/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	sdkerrors "github.com/cosmos/cosmos-sdk/types/errors"
)

// A simulation as governance ends with an event that says whether the chain could go on after its messages. This is
// only advice: no block runs any of it.

const (
	// healthCheckEvent cannot come from a contract, because wasmd starts the types of their events with "wasm".
	healthCheckEvent = "outlook"
	// healthCheckMemo starts a memo that may go on with the address of the DAO's bond.
	healthCheckMemo = "outlook:"
	// maxProbeGas is for all probes together. They also stay within what the messages have left of the simulation's limit.
	maxProbeGas = 15_000_000
)

// The attributes of the event.
const (
	obstacle = "obstacle" // a probe fails because of the messages
	existing = "existing" // it fails in the same way without them
	untried  = "untried"  // it ran out of gas
)

// A probe may change nothing but its context's state. So none runs the blockers of x/upgrade, which writes a file and
// its keeper's fields, or of x/gov, which executes other proposals. None moves the clock, because third parties fill the
// queues that would then be due.
type probe struct {
	failure string
	try     func(*prober, sdk.Context) error
}

// probes has those last whose cost an attacker can raise.
var probes = append(circuitProbes(), []probe{
	{"the upgrade would halt the chain", (*prober).plan},
	{"blocks would be too small", (*prober).blockSize},
	{"late evidence could halt the chain", (*prober).evidence},
	{"a slash could halt the chain", (*prober).slashes},
	{"inflation would mint unbacked coins", (*prober).inflation},
	{"votes would be too short or too long", (*prober).votingPeriod},
	{"one account could disable messages without a vote", (*prober).breakers},
	{"the deposit could be out of reach", (*prober).deposits},
	{"nobody could pay a fee", (*prober).payFee},
	{"coins would be frozen", (*prober).frozenCoins},
	{"worthless fees could lock every stake", (*prober).feeList},
	{"IBC transfers would stop", (*prober).transfers},
	{"nobody could send the staking coin", (*prober).send},
	{"nobody could stake and unstake", (*prober).stake},
	{"paying rewards would halt the chain", (*prober).rewards},
	{"no proposal could pass", func(p *prober, ctx sdk.Context) error { return p.pass(ctx, false) }},
	{"no expedited proposal could pass", func(p *prober, ctx sdk.Context) error { return p.pass(ctx, true) }},
	{"a change of stake could halt the chain", (*prober).validatorSet},
	{"jailing could halt the chain", (*prober).downtime},
	{"refunding deposits would halt the chain", (*prober).refunds},
	{"the bond could not vote", (*prober).bondVotes},
}...)

// prober has what the probes of one simulation share.
type prober struct {
	*node
	before   sdk.Context // without the messages' writes
	messages []sdk.Msg
	bond     sdk.AccAddress // nil unless the client names it
}

// withHealthCheck adds the event to a post handler's result. The gas that the simulation reports excludes the probes.
func (n *node) withHealthCheck(first sdk.PostHandler) sdk.PostHandler {
	return func(ctx sdk.Context, tx sdk.Tx, simulate, succeeded bool) (sdk.Context, error) {
		ctx, err := first(ctx, tx, simulate, succeeded)
		before, asGovernance := ctx.Value(stateBeforeKey{}).(storetypes.MultiStore)
		if err != nil || !succeeded || !asGovernance {
			return ctx, err
		}
		meter := storetypes.NewGasMeter(min(ctx.GasMeter().GasRemaining(), maxProbeGas))
		after := ctx.WithGasMeter(meter).WithLogger(log.NewNopLogger())
		p := &prober{node: n, before: after.WithMultiStore(before), messages: tx.GetMsgs()}
		if bond, found := strings.CutPrefix(tx.(sdk.TxWithMemo).GetMemo(), healthCheckMemo); found && bond != "" {
			if p.bond, err = sdk.AccAddressFromBech32(bond); err != nil {
				return ctx, sdkerrors.ErrInvalidAddress.Wrapf("the bond in the memo: %s", err)
			}
		}
		ctx.EventManager().EmitEvent(sdk.NewEvent(healthCheckEvent, p.findings(after)...))
		return ctx, nil
	}
}

// findings reports each cause once, with the first probe that it fails.
func (p *prober) findings(after sdk.Context) (found []sdk.Attribute) {
	var causes []string
	for _, probe := range probes {
		cause := p.causeOfFailure(after, probe)
		if cause == "" || slices.Contains(causes, cause) {
			continue
		}
		causes = append(causes, cause)
		kind := obstacle
		if p.causeOfFailure(p.before, probe) == cause {
			kind = existing
		}
		if meter := after.GasMeter(); meter.IsOutOfGas() {
			text := fmt.Sprintf("the %d gas for probes ran out while asking whether %s", meter.Limit(), probe.failure)
			return append(found, sdk.NewAttribute(untried, text))
		}
		found = append(found, sdk.NewAttribute(kind, strings.ToValidUTF8(fmt.Sprintf("%s: %.300s", probe.failure, cause), "")))
	}
	return found
}

// causeOfFailure runs a probe on a copy of the state, and returns its error or panic, if any.
func (p *prober) causeOfFailure(ctx sdk.Context, probe probe) (cause string) {
	defer func() {
		switch reason := recover().(type) {
		case nil:
		case error:
			cause = reason.Error()
		default:
			cause = fmt.Sprint(reason)
		}
	}()
	ctx, _ = ctx.CacheContext()
	if err := probe.try(p, ctx.WithConsensusParams(p.GetConsensusParams(ctx))); err != nil {
		return err.Error()
	}
	return ""
}

// need fails a probe at an error. The SDK itself fails them by panics, so causeOfFailure recovers either.
func need(err error) {
	if err != nil {
		panic(err)
	}
}

// needed is need for a call with a result.
func needed[T any](value T, err error) T {
	need(err)
	return value
}
