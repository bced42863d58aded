package main

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"cosmossdk.io/collections"
	"cosmossdk.io/math"
	upgradetypes "cosmossdk.io/x/upgrade/types"
	abci "github.com/cometbft/cometbft/abci/types"
	cmttypes "github.com/cometbft/cometbft/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	authtypes "github.com/cosmos/cosmos-sdk/x/auth/types"
	govv1 "github.com/cosmos/cosmos-sdk/x/gov/types/v1"
	pooltypes "github.com/cosmos/cosmos-sdk/x/protocolpool/types"
	stakingtypes "github.com/cosmos/cosmos-sdk/x/staking/types"

	"mars/engine/node/consensus"
)

// These probes ask whether blocks would keep coming.

const (
	// minTxBytes is the room that a block must have for transactions, such as a proposal with its text.
	minTxBytes = 64 << 10
	// restartBlocks is how many blocks a healthy validator may miss at once.
	restartBlocks = 10
)

func (p *prober) plan(ctx sdk.Context) error {
	plan, err := p.UpgradeKeeper.GetUpgradePlan(ctx)
	switch {
	case errors.Is(err, upgradetypes.ErrNoUpgradePlanFound):
		return nil
	case err == nil && p.UpgradeKeeper.HasHandler(plan.Name):
		return fmt.Errorf("its nodes already know the plan %s", plan.Name)
	}
	return err
}

func (p *prober) blockSize(ctx sdk.Context) error {
	const unlimited = -1 // the SDK reads 0 gas in the same way, but CometBFT then admits no transaction
	params := ctx.ConsensusParams()
	if gas := params.Block.MaxGas; gas != unlimited && gas < consensus.MaxWeight {
		return fmt.Errorf("block.max_gas is %d, but one transaction can need %d", gas, consensus.MaxWeight)
	}
	validators := min(needed(p.StakingKeeper.MaxValidators(ctx)), cmttypes.MaxVotesCount)
	least := cmttypes.MaxOverheadForBlock + cmttypes.MaxHeaderBytes + cmttypes.MaxCommitBytes(int(validators)) +
		params.Evidence.MaxBytes + minTxBytes
	if bytes := params.Block.MaxBytes; bytes != unlimited && bytes < least {
		return fmt.Errorf("block.max_bytes is %d, but signatures, evidence and a proposal can need %d", bytes, least)
	}
	return nil
}

// evidence must expire before its validator can be removed, or x/evidence fails the block. It expires once it has
// passed both ages.
func (p *prober) evidence(ctx sdk.Context) error {
	unbonding, ages := needed(p.StakingKeeper.UnbondingTime(ctx)), ctx.ConsensusParams().Evidence
	if unbonding < ages.MaxAgeDuration || int64(unbonding/time.Second) < ages.MaxAgeNumBlocks {
		return fmt.Errorf("unbonding_time is %s, but evidence lasts for %s, and for %d blocks of a second",
			unbonding, ages.MaxAgeDuration, ages.MaxAgeNumBlocks)
	}
	return nil
}

// slashes must leave something, because x/staking fails the block if one empties a redelegation's unbonded destination.
func (p *prober) slashes(ctx sdk.Context) error {
	params := needed(p.SlashingKeeper.GetParams(ctx))
	switch all := math.LegacyOneDec(); {
	case params.SlashFractionDowntime.GTE(all):
		return errors.New("slash_fraction_downtime is 1, but must be less")
	case params.SlashFractionDoubleSign.GTE(all):
		return errors.New("slash_fraction_double_sign is 1, but must be less")
	}
	return nil
}

// inflation must stay off. Its coins could be exchanged for locked tokens, and with too few blocks_per_year, the supply
// overflows within hours and halts the chain. A test chain may keep the inflation that it has.
func (p *prober) inflation(ctx sdk.Context) error {
	params, today := needed(p.MintKeeper.Params.Get(ctx)), needed(p.MintKeeper.Params.Get(p.before))
	if params.InflationMax.IsPositive() && params.String() != today.String() {
		return fmt.Errorf("inflation_max is not 0, so %s can grow by %.4g%% every %d blocks",
			params.MintDenom, 100*needed(params.InflationMax.Float64()), params.BlocksPerYear)
	}
	return nil
}

// rewards mints and distributes as the start of a block does, with coins at every stage.
func (p *prober) rewards(ctx sdk.Context) error {
	for _, module := range []string{authtypes.FeeCollectorName, pooltypes.ProtocolPoolEscrowAccount} {
		coin := p.stakingCoin(ctx)
		p.fund(ctx, coin)
		need(p.BankKeeper.SendCoinsFromAccountToModule(ctx, newcomer, module, sdk.Coins{coin}))
	}
	need(p.MintKeeper.MintFn(ctx))
	signer := abci.Validator{Address: needed(p.largestValidator(ctx).GetConsAddr()), Power: 1}
	need(p.DistrKeeper.AllocateTokens(ctx, signer.Power, []abci.VoteInfo{{Validator: signer}}))
	return p.ProtocolPoolKeeper.DistributeFunds(ctx)
}

// validatorSet updates the set as the end of a block does, and checks it as CometBFT would.
func (p *prober) validatorSet(ctx sdk.Context) error {
	// The proposed count is lost in capValidators.
	if needed(p.StakingKeeper.MaxValidators(ctx)) > cmttypes.MaxVotesCount {
		return fmt.Errorf("max_validators is above CometBFT's max of %d", cmttypes.MaxVotesCount)
	}
	needed(p.StakingKeeper.ApplyAndReturnValidatorSetUpdates(ctx))
	allowed := ctx.ConsensusParams().Validator.PubKeyTypes
	return p.StakingKeeper.IterateBondedValidatorsByPower(ctx, func(_ int64, validator stakingtypes.ValidatorI) bool {
		if kind := needed(validator.ConsPubKey()).Type(); !slices.Contains(allowed, kind) {
			need(fmt.Errorf("pub_key_types is %q, but a validator's key is %s", allowed, kind))
		}
		return false
	})
}

// downtime applies the new window to the old one's count of missed blocks, as x/slashing does. By the end of the vote,
// each validator may have missed another hundredth of the old window, or restarted.
func (p *prober) downtime(ctx sdk.Context) error {
	margin := max(needed(p.SlashingKeeper.SignedBlocksWindow(p.before))/100, restartBlocks)
	allowed := needed(p.SlashingKeeper.SignedBlocksWindow(ctx)) - needed(p.SlashingKeeper.MinSignedPerWindow(ctx))
	jailed, all := math.ZeroInt(), math.ZeroInt()
	need(p.StakingKeeper.IterateBondedValidatorsByPower(ctx, func(_ int64, validator stakingtypes.ValidatorI) bool {
		all = all.Add(validator.GetTokens())
		if needed(p.SlashingKeeper.GetValidatorSigningInfo(ctx, needed(validator.GetConsAddr()))).MissedBlocksCounter+margin >= allowed {
			jailed = jailed.Add(validator.GetTokens())
		}
		return false
	}))
	if jailed.MulRaw(3).GT(all) {
		return fmt.Errorf("the slashing window allows %d missed blocks, and over a third of the stake is within %d of that", allowed, margin)
	}
	return nil
}

// refunds adds up the deposits, because refunding each would let a few hundred use up the gas.
func (p *prober) refunds(ctx sdk.Context) error {
	var owed sdk.Coins
	need(p.GovKeeper.Deposits.Walk(ctx, nil, func(_ collections.Pair[uint64, sdk.AccAddress], deposit govv1.Deposit) (bool, error) {
		owed = owed.Add(deposit.Amount...)
		return false, nil
	}))
	for _, coin := range owed {
		if held := p.BankKeeper.GetBalance(ctx, p.GovKeeper.ModuleAccountAddress(), coin.Denom); held.IsLT(coin) {
			return fmt.Errorf("governance's account holds %s, but owes %s", held, coin)
		}
	}
	return nil
}
