package main

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"cosmossdk.io/collections"
	storetypes "cosmossdk.io/store/types"
	circuittypes "cosmossdk.io/x/circuit/types"
	wasmtypes "github.com/CosmWasm/wasmd/x/wasm/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	sdkerrors "github.com/cosmos/cosmos-sdk/types/errors"
	"github.com/cosmos/cosmos-sdk/types/tx/signing"
	authtypes "github.com/cosmos/cosmos-sdk/x/auth/types"
	govv1 "github.com/cosmos/cosmos-sdk/x/gov/types/v1"
	minttypes "github.com/cosmos/cosmos-sdk/x/mint/types"
	stakingtypes "github.com/cosmos/cosmos-sdk/x/staking/types"

	"mars/engine/node/consensus"
)

// These probes ask whether people could still stake and pass a proposal, which can undo any other mistake.

const (
	// minVote is the time to notice a proposal and get a vote into a block. Clients know how long the DAO needs.
	minVote = 30 * time.Second
	// maxPeriod is the longest vote or unbonding that is not taken for a mistake in the unit.
	maxPeriod = 365 * 24 * time.Hour
	// maxDepositPercent of the supply is ten times the Mars chain's expedited deposit.
	maxDepositPercent = 5
	// checksGas is what the probes pay for the checks of one transaction. Their own price is a parameter under trial.
	checksGas = 60_000
)

// newcomer is the new account that sends the probes' transactions. Nobody has its key.
var newcomer = authtypes.NewModuleAddress("outlook")

var vitalMessages = []string{
	// To keep validators, to vote with and without the bond, and to enable any other message.
	"/cosmos.circuit.v1.MsgResetCircuitBreaker",
	"/cosmos.gov.v1.MsgSubmitProposal",
	"/cosmos.gov.v1.MsgVote",
	"/cosmos.slashing.v1beta1.MsgUnjail",
	"/cosmwasm.wasm.v1.MsgExecuteContract",
	// To let the guard pause, and the backing return to its issuer.
	"/cosmos.authz.v1beta1.MsgExec",
	"/ibc.applications.transfer.v1.MsgTransfer",
	"/ibc.core.channel.v1.MsgAcknowledgement",
	"/ibc.core.channel.v1.MsgRecvPacket",
	"/ibc.core.channel.v1.MsgTimeout",
	"/ibc.core.client.v1.MsgUpdateClient",
}

// circuitProbes has one for each message, so that one that is disabled today hides no other.
func circuitProbes() (list []probe) {
	for _, url := range vitalMessages {
		try := func(p *prober, ctx sdk.Context) error { return p.enabled(ctx, url) }
		list = append(list, probe{"a vital message would be disabled", try})
	}
	return list
}

func (p *prober) enabled(ctx sdk.Context, url string) error {
	if !needed(p.CircuitKeeper.IsAllowed(ctx, url)) {
		return fmt.Errorf("the circuit breaker stops %s", url)
	}
	return nil
}

// breakers objects to the right to disable any message, as marsd doctor does. Without MsgSend, nobody can exit.
func (p *prober) breakers(ctx sdk.Context) error {
	for _, message := range p.messages {
		if grant, ok := message.(*circuittypes.MsgAuthorizeCircuitBreaker); ok {
			rights, err := p.CircuitKeeper.Permissions.Get(ctx, needed(sdk.AccAddressFromBech32(grant.Grantee)))
			if err != nil && !errors.Is(err, collections.ErrNotFound) {
				return err
			}
			if rights.Level != circuittypes.Permissions_LEVEL_NONE_UNSPECIFIED {
				return fmt.Errorf("%s has %s %q", grant.Grantee, rights.Level, rights.LimitTypeUrls)
			}
		}
	}
	return nil
}

// votingPeriod only objects to a step in the wrong direction, because test chains vote within seconds.
func (p *prober) votingPeriod(ctx sdk.Context) error {
	params, today := needed(p.GovKeeper.Params.Get(ctx)), needed(p.GovKeeper.Params.Get(p.before))
	switch regular, expedited := *params.VotingPeriod, *params.ExpeditedVotingPeriod; {
	case regular > max(maxPeriod, *today.VotingPeriod):
		return fmt.Errorf("voting_period is %s, more than %s", regular, maxPeriod)
	case regular < min(minVote, *today.VotingPeriod):
		return fmt.Errorf("voting_period is %s, less than %s", regular, minVote)
	case expedited < min(minVote, *today.ExpeditedVotingPeriod):
		return fmt.Errorf("expedited_voting_period is %s, less than %s", expedited, minVote)
	}
	return nil
}

// deposits cannot be tried, because most of a coin's supply may be unissued or locked in a contract.
func (p *prober) deposits(ctx sdk.Context) error {
	params := needed(p.GovKeeper.Params.Get(ctx))
	supply := p.BankKeeper.GetSupply(ctx, p.stakingCoin(p.before).Denom)
	limit := sdk.NewCoin(supply.Denom, supply.Amount.MulRaw(maxDepositPercent).QuoRaw(100))
	for _, coin := range slices.Concat(params.MinDeposit, params.ExpeditedMinDeposit) {
		if coin.Denom != limit.Denom {
			return fmt.Errorf("it is in %s, not in the staking coin %s", coin.Denom, limit.Denom)
		}
		if limit.IsLT(coin) {
			return fmt.Errorf("it is %s, but %d%% of the supply is %s", coin, maxDepositPercent, limit)
		}
	}
	return nil
}

func (p *prober) stake(ctx sdk.Context) error {
	if unbonding := needed(p.StakingKeeper.UnbondingTime(ctx)); unbonding > maxPeriod {
		return fmt.Errorf("unbonding_time is %s, more than %s", unbonding, maxPeriod)
	}
	coin := p.stakingCoin(ctx)
	// After a slash, shares are rounded, so not quite all of a stake can leave.
	validator := p.delegate(ctx, coin.Add(coin))
	return p.transact(ctx, stakingtypes.NewMsgUndelegate(newcomer.String(), validator, coin))
}

// pass takes a proposal from its deposit to its refund, with 99% of the stake for it.
func (p *prober) pass(ctx sdk.Context, expedited bool) error {
	id, majority := p.submit(ctx, expedited), p.stakingCoin(ctx)
	majority.Amount = needed(p.StakingKeeper.TotalBondedTokens(ctx)).MulRaw(99)
	p.delegate(ctx, majority)
	need(p.transact(ctx, govv1.NewMsgVote(newcomer, id, govv1.OptionYes, "")))
	passes, _, _, err := p.GovKeeper.Tally(ctx, needed(p.GovKeeper.Proposals.Get(ctx, id)))
	need(err)
	if !passes {
		return errors.New("99% of the stake does not reach the quorum and the threshold")
	}
	return p.GovKeeper.RefundAndDeleteDeposits(ctx, id)
}

// bondVotes calls the bond as a keeper does. Whatever contract a client names, it runs as in any other simulation.
func (p *prober) bondVotes(ctx sdk.Context) error {
	if p.bond == nil {
		return nil
	}
	id := p.submit(ctx, false)
	call := fmt.Appendf(nil, `{"vote":{"proposal":%d}}`, id)
	need(p.transact(ctx, &wasmtypes.MsgExecuteContract{Sender: newcomer.String(), Contract: p.bond.String(), Msg: call}))
	if !needed(p.GovKeeper.Votes.Has(ctx, collections.Join(id, p.bond))) {
		return errors.New("its contract casts no vote")
	}
	return nil
}

// submit opens the vote on a proposal of ordinary size, and returns its id.
func (p *prober) submit(ctx sdk.Context, expedited bool) uint64 {
	params, id := needed(p.GovKeeper.Params.Get(ctx)), needed(p.GovKeeper.ProposalID.Peek(ctx))
	deposit := govv1.Proposal{Expedited: expedited}.GetMinDepositFromParams(params)
	// The SDK's error would not name the parameter.
	if params.MinDepositRatio == "" {
		need(errors.New("min_deposit_ratio is missing"))
	}
	p.fund(ctx, deposit...)
	need(p.transact(ctx, &govv1.MsgSubmitProposal{
		Proposer: newcomer.String(), InitialDeposit: deposit, Expedited: expedited,
		Title: "-", Metadata: "-", Summary: strings.Repeat("-", 1_000),
	}))
	return id
}

// delegate stakes new coins with the largest validator, and returns its address.
func (p *prober) delegate(ctx sdk.Context, coin sdk.Coin) string {
	validator := p.largestValidator(ctx)
	if needed(p.StakingKeeper.TotalBondedTokens(ctx)).LT(validator.GetTokens()) {
		need(fmt.Errorf("bond_denom is %s, but the stakes are in another coin", coin.Denom))
	}
	p.fund(ctx, coin)
	need(p.transact(ctx, stakingtypes.NewMsgDelegate(newcomer.String(), validator.GetOperator(), coin)))
	return validator.GetOperator()
}

func (p *prober) largestValidator(ctx sdk.Context) (largest stakingtypes.ValidatorI) {
	need(p.StakingKeeper.IterateBondedValidatorsByPower(ctx, func(_ int64, validator stakingtypes.ValidatorI) bool {
		largest = validator
		return true
	}))
	if largest == nil {
		need(errors.New("no validator is bonded"))
	}
	return largest
}

// stakingCoin is one unit of voting power.
func (p *prober) stakingCoin(ctx sdk.Context) sdk.Coin {
	return sdk.NewCoin(needed(p.StakingKeeper.BondDenom(ctx)), sdk.DefaultPowerReduction)
}

func (p *prober) fund(ctx sdk.Context, coins ...sdk.Coin) {
	need(p.BankKeeper.MintCoins(ctx, minttypes.ModuleName, coins))
	need(p.BankKeeper.SendCoinsFromModuleToAccount(ctx, minttypes.ModuleName, newcomer, coins))
}

// transact runs a transaction of that new account. It has no fee, so that only payFee depends on paying one.
func (p *prober) transact(ctx sdk.Context, message sdk.Msg) error {
	need(p.check(ctx, message))
	_, err := p.MsgServiceRouter().Handler(message)(ctx, message)
	return err
}

// check applies the chain's rules to a simulated transaction, which leaves the queue and the known signatures alone.
func (p *prober) check(ctx sdk.Context, message sdk.Msg, fee ...sdk.Coin) error {
	ctx.GasMeter().ConsumeGas(checksGas, "checks")
	// The SDK's error would not name the message.
	need(p.enabled(ctx, sdk.MsgTypeURL(message)))
	builder := p.TxConfig().NewTxBuilder()
	builder.SetFeeAmount(fee)
	need(builder.SetMsgs(message))
	sequence := needed(p.AccountKeeper.GetSequence(ctx, newcomer))
	need(builder.SetSignatures(signing.SignatureV2{Data: &signing.SingleSignatureData{}, Sequence: sequence}))
	encoded := needed(p.TxConfig().TxEncoder()(builder.GetTx()))

	// blockSize judges the block's gas, from which wasmd would take this simulation's limit.
	ctx = ctx.WithConsensusParams(p.before.ConsensusParams()).WithGasMeter(storetypes.NewInfiniteGasMeter())
	checked, err := p.queue.ante(ctx.WithTxBytes(encoded), builder.GetTx(), true)
	if errors.Is(err, sdkerrors.ErrOutOfGas) || err == nil && checked.GasMeter().GasConsumed() > consensus.MaxWeight {
		costs := p.AccountKeeper.GetParams(ctx)
		return fmt.Errorf("at %d gas a byte and %d a signature, a transaction needs over %d",
			costs.TxSizeCostPerByte, costs.SigVerifyCostSecp256k1, consensus.MaxWeight)
	}
	return err
}
