package consensus

import (
	"cmp"

	wasmkeeper "github.com/CosmWasm/wasmd/x/wasm/keeper"
	wasmvm "github.com/CosmWasm/wasmvm/v3/types"
	codectypes "github.com/cosmos/cosmos-sdk/codec/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
)

// freeWeight is enough for an ordinary message of a contract, which therefore costs the same as on stock wasmd.
const freeWeight = 8_000

// weighingMessenger applies a transaction's limits to each message that a contract sends. The proposer cannot know
// their weight in advance, so they pay it as gas.
type weighingMessenger struct {
	app  *App
	next wasmkeeper.Messenger
}

func (a *App) weighMessages(next wasmkeeper.Messenger) wasmkeeper.Messenger {
	return weighingMessenger{a, next}
}

func (m weighingMessenger) DispatchMsg(
	ctx sdk.Context, contract sdk.AccAddress, port string, message wasmvm.CosmosMsg,
) ([]sdk.Event, [][]byte, [][]*codectypes.Any, error) {
	w := Weight{types: m.app.InterfaceRegistry()}
	var err error
	if message.Any != nil {
		err = w.addAny(message.Any.TypeURL, message.Any.Value, 0)
	}
	if ibc := message.IBC; ibc != nil && ibc.Transfer != nil {
		w.addEscapes(ibc.Transfer.ToAddress)
		err = cmp.Or(err, w.addMemo(ibc.Transfer.Memo))
	}
	for _, coin := range coinsOf(message) {
		w.addCoin(coin.Denom)
		w.addText(len(coin.Amount))
	}
	if err := cmp.Or(err, w.checkWeight(), w.checkEnabled()); err != nil {
		return nil, nil, nil, err
	}
	ctx.GasMeter().ConsumeGas(max(w.Total(), freeWeight)-freeWeight, "weight")
	if err := chargeCompiling(ctx.GasMeter(), w.codes); err != nil {
		return nil, nil, nil, err
	}
	return m.next.DispatchMsg(ctx, contract, port, message)
}

// coinsOf returns a message's list of coins, which wasmd adds up one by one.
func coinsOf(message wasmvm.CosmosMsg) []wasmvm.Coin {
	switch bank, distribution, wasm := message.Bank, message.Distribution, message.Wasm; {
	case bank != nil && bank.Send != nil:
		return bank.Send.Amount
	case bank != nil && bank.Burn != nil:
		return bank.Burn.Amount
	case distribution != nil && distribution.FundCommunityPool != nil:
		return distribution.FundCommunityPool.Amount
	case wasm != nil && wasm.Execute != nil:
		return wasm.Execute.Funds
	case wasm != nil && wasm.Instantiate != nil:
		return wasm.Instantiate.Funds
	case wasm != nil && wasm.Instantiate2 != nil:
		return wasm.Instantiate2.Funds
	}
	return nil
}
