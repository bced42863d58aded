package consensus

import (
	"math"
	"slices"
	"strings"

	storetypes "cosmossdk.io/store/types"
	"github.com/CosmWasm/wasmd/x/wasm/ioutils"
	wasmtypes "github.com/CosmWasm/wasmd/x/wasm/types"
	abci "github.com/cometbft/cometbft/abci/types"
	"github.com/cosmos/cosmos-sdk/client"
	sdk "github.com/cosmos/cosmos-sdk/types"
	sdkerrors "github.com/cosmos/cosmos-sdk/types/errors"
)

// compileGas is what a byte of uncompressed wasm costs, on top of wasmd's 3.
const compileGas = 10

// disabledTypes are the prefixes of messages that have no use on this chain. ../testdata/messages.txt gives the reasons.
var disabledTypes = []string{
	"/cosmos.evidence.",
	"/cosmos.group.",
	"/cosmos.nft.",
	"/ibc.applications.interchain_accounts.host.v1.MsgModuleQuerySafe",
}

// IsDisabled reports whether the chain refuses a type of message.
func IsDisabled(typeURL string) bool {
	return slices.ContainsFunc(disabledTypes, func(prefix string) bool { return strings.HasPrefix(typeURL, prefix) })
}

func (w *Weight) checkEnabled() error {
	if w.disabled != "" {
		return sdkerrors.ErrUnauthorized.Wrapf("tx type not allowed: %.128q is disabled on this chain", w.disabled)
	}
	return nil
}

// WeighingFirst returns a configuration that decodes only transactions within the limits of weight.go.
func (a *App) WeighingFirst(config client.TxConfig) client.TxConfig {
	return weighingFirst{config, a}
}

type weighingFirst struct {
	client.TxConfig
	app *App
}

func (w weighingFirst) TxDecoder() sdk.TxDecoder {
	decode := w.TxConfig.TxDecoder()
	return func(tx []byte) (sdk.Tx, error) {
		if _, err := w.app.Weigh(tx); err != nil {
			return nil, err
		}
		return decode(tx)
	}
}

type weightKey struct{}

// WeightOf returns the weight of a transaction that CheckLimits has passed.
func WeightOf(ctx sdk.Context) *Weight {
	return ctx.Value(weightKey{}).(*Weight)
}

// CheckLimits makes a transaction ask, and so pay, for at least its weight. Ordinary ones use more gas than they weigh,
// and cost the same as on stock wasmd.
func (a *App) CheckLimits(ctx sdk.Context, tx sdk.Tx, simulate bool) (sdk.Context, error) {
	w, err := a.Weigh(ctx.TxBytes())
	if err == nil {
		err = w.checkEnabled()
	}
	if err == nil && !simulate {
		err = checkGasLimit(ctx, tx.(sdk.FeeTx).GetGas(), w.Total())
	}
	if err != nil {
		return refuse(ctx, tx, err)
	}
	return ctx.WithValue(weightKey{}, w), nil
}

// refuse ends a transaction that wasmd has not yet given a gas meter. The result reports its limit as the gas wanted.
func refuse(ctx sdk.Context, tx sdk.Tx, err error) (sdk.Context, error) {
	return ctx.WithGasMeter(storetypes.NewGasMeter(tx.(sdk.FeeTx).GetGas())), err
}

func checkGasLimit(ctx sdk.Context, gas, weight uint64) error {
	if gas < weight {
		return sdkerrors.ErrOutOfGas.Wrapf("the gas limit is %d, but must be at least the transaction's weight, %d", gas, weight)
	}
	// The SDK would take the fee, run the messages, and only then fail them. No honest proposer lets it come to this.
	if block := ctx.BlockGasMeter(); ctx.ExecMode() == sdk.ExecModeFinalize && gas > block.GasRemaining() {
		return sdkerrors.ErrOutOfGas.Wrapf("no block gas left: the gas limit is %d, but the block has only %d", gas, block.GasRemaining())
	}
	return nil
}

// ChargeUploads makes a transaction pay for compiling its code.
func ChargeUploads(ctx sdk.Context, _ sdk.Tx, _ bool) (sdk.Context, error) {
	if ctx.IsReCheckTx() {
		return ctx, nil
	}
	return ctx, chargeCompiling(ctx.GasMeter(), WeightOf(ctx).codes)
}

// chargeCompiling does not panic, because the SDK would then forget the gas that an ante handler has used.
func chargeCompiling(meter storetypes.GasMeter, codes [][]byte) error {
	for _, code := range codes {
		size := len(code)
		if ioutils.IsGzip(code) {
			size = wasmtypes.MaxWasmSize
			if wasm, err := ioutils.Uncompress(code, int64(size)); err == nil {
				size = max(len(wasm), len(code))
			}
		}
		gas, left := compileGas*uint64(size), meter.GasRemaining()
		meter.ConsumeGas(min(gas, left), "compiling wasm")
		if gas > left {
			return sdkerrors.ErrOutOfGas.Wrapf("compiling %d bytes of wasm takes %d gas, but only %d is left", size, gas, left)
		}
	}
	return nil
}

// CheckProposal votes against a block that weighs more than the block gas. The block's gas meter cannot bound that
// work, because a dishonest proposer can list transactions that fail before they use any gas.
func (a *App) CheckProposal(ctx sdk.Context, request *abci.RequestProcessProposal) (*abci.ResponseProcessProposal, error) {
	var weight uint64
	for _, tx := range request.Txs {
		w, err := a.Weigh(tx)
		if err != nil {
			return nil, err
		}
		if weight += w.Total(); weight > BlockGas(ctx) {
			return nil, sdkerrors.ErrTxTooLarge.Wrapf("the block weighs at least %d, but the max is %d", weight, BlockGas(ctx))
		}
	}
	return &abci.ResponseProcessProposal{Status: abci.ResponseProcessProposal_ACCEPT}, nil
}

// BlockGas returns the max gas of a block.
func BlockGas(ctx sdk.Context) uint64 {
	if block := ctx.ConsensusParams().Block; block != nil && block.MaxGas > 0 {
		return uint64(block.MaxGas)
	}
	return math.MaxInt64
}
