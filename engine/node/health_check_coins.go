package main

import (
	"errors"
	"fmt"
	"slices"

	sdk "github.com/cosmos/cosmos-sdk/types"
	banktypes "github.com/cosmos/cosmos-sdk/x/bank/types"
	govv1 "github.com/cosmos/cosmos-sdk/x/gov/types/v1"
	ibcexported "github.com/cosmos/ibc-go/v10/modules/core/exported"

	"mars/engine/node/consensus"
)

// These probes ask whether people could still pay. An omitted switch means "off", so several look for one that was on.

// payFee needs one coin that exists, and that both the chain and this node accept.
func (p *prober) payFee(ctx sdk.Context) error {
	var denoms []string
	listed := consensus.FeeCoins(ctx, p.BankKeeper)
	for _, price := range p.gasPrice.minPrices {
		denoms = append(denoms, price.Denom)
	}
	if denoms == nil {
		denoms = append(slices.Clone(listed), p.stakingCoin(ctx).Denom)
	}
	for _, denom := range denoms {
		if p.BankKeeper.HasSupply(ctx, denom) && (listed == nil || slices.Contains(listed, denom)) {
			fee := sdk.NewInt64Coin(denom, 1)
			p.fund(ctx, fee)
			return p.check(ctx, govv1.NewMsgVote(newcomer, 1, govv1.OptionYes, ""), fee)
		}
	}
	return fmt.Errorf("none of the fee coins %q both exists and has a gas price on this node", listed)
}

func (p *prober) send(ctx sdk.Context) error {
	coin := p.stakingCoin(ctx)
	p.fund(ctx, coin)
	return p.transact(ctx, banktypes.NewMsgSend(newcomer, newcomer, sdk.Coins{coin}))
}

// feeList must keep a coin, or consensus.CheckFee accepts any fee.
func (p *prober) feeList(ctx sdk.Context) error {
	if consensus.FeeCoins(ctx, p.BankKeeper) == nil && consensus.FeeCoins(p.before, p.BankKeeper) != nil {
		return errors.New("no fee coin is listed, so a fee can be in any coins")
	}
	return nil
}

// frozenCoins reads the switches, because third parties can create more coins than a probe could send.
func (p *prober) frozenCoins(ctx sdk.Context) error {
	bank := p.BankKeeper
	if bank.GetParams(p.before).DefaultSendEnabled && !bank.GetParams(ctx).DefaultSendEnabled {
		return errors.New("default_send_enabled is false or missing, so only fee coins can be sent")
	}
	for _, entry := range slices.Concat(bank.GetAllSendEnabledEntries(ctx), bank.GetAllSendEnabledEntries(p.before)) {
		if bank.IsSendEnabledDenom(p.before, entry.Denom) && !bank.IsSendEnabledDenom(ctx, entry.Denom) {
			return fmt.Errorf("enabled is false or missing for %s", entry.Denom)
		}
	}
	return nil
}

// transfers let the backing arrive, and return to its issuer.
func (p *prober) transfers(ctx sdk.Context) error {
	allowsClients := func(ctx sdk.Context) bool {
		return p.IBCKeeper.ClientKeeper.GetParams(ctx).IsAllowedClient(ibcexported.Tendermint)
	}
	switch params, today := p.TransferKeeper.GetParams(ctx), p.TransferKeeper.GetParams(p.before); {
	case today.SendEnabled && !params.SendEnabled:
		return errors.New("send_enabled is false or missing")
	case today.ReceiveEnabled && !params.ReceiveEnabled:
		return errors.New("receive_enabled is false or missing")
	case allowsClients(p.before) && !allowsClients(ctx):
		return fmt.Errorf("allowed_clients lacks %s", ibcexported.Tendermint)
	}
	return nil
}
