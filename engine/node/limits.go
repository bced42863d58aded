package main

import (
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

// maxLogBytes is how much of an error the node stores. That is not consensus, and nobody pays for it.
const maxLogBytes = 4_096

// disabledTypes are the prefixes of messages that have no use on this chain. testdata/messages.txt gives the reasons.
var disabledTypes = []string{
	"/cosmos.evidence.",
	"/cosmos.group.",
	"/cosmos.nft.",
	"/ibc.applications.interchain_accounts.host.v1.MsgModuleQuerySafe",
}

func isDisabled(typeURL string) bool {
	return slices.ContainsFunc(disabledTypes, func(prefix string) bool { return strings.HasPrefix(typeURL, prefix) })
}

func (s *scale) checkEnabled() error {
	if s.disabled != "" {
		return sdkerrors.ErrUnauthorized.Wrapf("tx type not allowed: %.128q is disabled on this chain", s.disabled)
	}
	return nil
}

// weighingFirst decodes only transactions that are within the limits of weight.go.
type weighingFirst struct{ client.TxConfig }

func (w weighingFirst) TxDecoder() sdk.TxDecoder {
	decode := w.TxConfig.TxDecoder()
	return func(tx []byte) (sdk.Tx, error) {
		if _, err := weighTx(tx); err != nil {
			return nil, err
		}
		return decode(tx)
	}
}

type scaleKey struct{}

// scaleOf returns what withLimits has found in a transaction that it passed.
func scaleOf(ctx sdk.Context) *scale {
	return ctx.Value(scaleKey{}).(*scale)
}

// withLimits makes a transaction ask, and so pay, for at least its weight. Ordinary ones use more gas than they weigh,
// and cost the same as on stock wasmd.
func withLimits(next sdk.AnteHandler) sdk.AnteHandler {
	return func(ctx sdk.Context, tx sdk.Tx, simulate bool) (sdk.Context, error) {
		gas := tx.(sdk.FeeTx).GetGas()
		s, err := weighTx(ctx.TxBytes())
		if err == nil {
			err = s.checkEnabled()
		}
		if err == nil && !simulate {
			err = checkGasLimit(ctx, gas, s.weight())
		}
		if err != nil {
			// The result reports this meter's limit as the gas wanted.
			return ctx.WithGasMeter(storetypes.NewGasMeter(gas)), err
		}
		if ctx, err = next(ctx.WithValue(scaleKey{}, s), tx, simulate); err != nil || ctx.IsReCheckTx() {
			return ctx, err
		}
		return ctx, chargeCompiling(ctx.GasMeter(), s.codes)
	}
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

// estimateWeight is the app's post handler. It makes a simulation report a gas limit that withLimits accepts.
func estimateWeight(ctx sdk.Context, _ sdk.Tx, simulate, _ bool) (sdk.Context, error) {
	if used, weight := ctx.GasMeter().GasConsumed(), scaleOf(ctx).weight(); simulate && used < weight {
		ctx.GasMeter().ConsumeGas(weight-used, "weight")
	}
	return ctx, nil
}

// weighProposal votes against a block that weighs more than the block gas. The block's gas meter cannot bound that
// work, because a dishonest proposer can list transactions that fail before they use any gas.
func weighProposal(ctx sdk.Context, request *abci.RequestProcessProposal) (*abci.ResponseProcessProposal, error) {
	var weight uint64
	for _, tx := range request.Txs {
		s, err := weighTx(tx)
		if err != nil {
			return nil, err
		}
		if weight += s.weight(); weight > blockGas(ctx) {
			return nil, sdkerrors.ErrTxTooLarge.Wrapf("the block weighs at least %d, but the max is %d", weight, blockGas(ctx))
		}
	}
	return &abci.ResponseProcessProposal{Status: abci.ResponseProcessProposal_ACCEPT}, nil
}

// abridged keeps both ends of a long error, because its cause comes last.
func abridged(log string) string {
	if len(log) <= maxLogBytes {
		return log
	}
	return strings.ToValidUTF8(log[:maxLogBytes/2]+"…"+log[len(log)-maxLogBytes/2:], "")
}
