package main

import (
	"encoding/json"
	"net/http"
	"slices"
	"sync/atomic"

	"cosmossdk.io/math"
	sdk "github.com/cosmos/cosmos-sdk/types"
	sdkerrors "github.com/cosmos/cosmos-sdk/types/errors"
	"github.com/gorilla/mux"
	"google.golang.org/grpc/codes"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/wrapperspb"
)

// Wallets and relayers know how to ask Skip's feemarket module for the gas price, so the node answers in its name.
const (
	gasPriceQuery  = "/feemarket.feemarket.v1.Query/GasPrice"
	gasPricesQuery = "/feemarket.feemarket.v1.Query/GasPrices"
)

// quote is the gas price that the node recommends: the fees of the dearest recent block that left somebody out,
// spread over a full block's gas. Keeping out a higher bid costs more than that block did. The fees of waiting bids do
// not count, because they cost nothing.
type quote struct {
	minPrices sdk.DecCoins
	fees      []sdk.Coins // of the current block
	asked     uint64      // the gas that they bought, which exceeds the block gas if much of it stays unused
	// The fees of the last blocks, in full blocks at the minimum price. One is too few, because a small transaction can
	// displace a large one.
	recent  [5]float64
	percent atomic.Int64 // the highest of those; REST requests read it at any time
}

// watch notes the fees that the transactions of a block pay.
func (q *quote) watch(next sdk.AnteHandler) sdk.AnteHandler {
	return func(ctx sdk.Context, tx sdk.Tx, simulate bool) (sdk.Context, error) {
		ctx, err := next(ctx, tx, simulate)
		if paying, ok := tx.(sdk.FeeTx); ok && err == nil && ctx.ExecMode() == sdk.ExecModeFinalize {
			q.fees = append(q.fees, paying.GetFee())
			q.asked += paying.GetGas()
		}
		return ctx, err
	}
}

// endBlock ignores a block that had room for everybody. Otherwise, the margin that clients add would compound.
func (q *quote) endBlock(blockGas uint64, crowded bool) {
	if !crowded {
		q.fees = nil
	}
	var gas float64
	for _, fee := range q.fees {
		gas += gasFor(fee, q.minPrices)
	}
	copy(q.recent[1:], q.recent[:])
	q.recent[0], q.fees, q.asked = gas/float64(max(blockGas, q.asked)), nil, 0
	q.percent.Store(int64(min(100*slices.Max(q.recent[:])+0.5, 1e12)))
}

func (q *quote) prices() sdk.DecCoins {
	return q.minPrices.MulDec(math.LegacyNewDecWithPrec(max(100, q.percent.Load()), 2))
}

func (q *quote) price(denom string) (sdk.DecCoin, error) {
	for _, price := range q.prices() {
		if price.Denom == denom {
			return price, nil
		}
	}
	return sdk.DecCoin{}, sdkerrors.ErrInvalidRequest.Wrapf(
		"this node has no gas price in %.128q; its minimum-gas-prices are %q", denom, q.minPrices)
}

// answer encodes the response to either query. The denom of a request and the prices of a response are field 1.
func (q *quote) answer(path string, request []byte) (response []byte, err error) {
	prices := q.prices()
	if path == gasPriceQuery {
		var denom wrapperspb.StringValue
		if err := proto.Unmarshal(request, &denom); err != nil {
			return nil, sdkerrors.ErrInvalidRequest.Wrap(err.Error())
		}
		price, err := q.price(denom.Value)
		if err != nil {
			return nil, err
		}
		prices = sdk.DecCoins{price}
	}
	for _, price := range prices {
		encoded, err := price.Marshal()
		if err != nil {
			return nil, err
		}
		response = protowire.AppendBytes(protowire.AppendTag(response, 1, protowire.BytesType), encoded)
	}
	return response, nil
}

// serve adds the REST paths of both queries.
func (q *quote) serve(router *mux.Router) {
	reply := func(out http.ResponseWriter, status int, body map[string]any) {
		out.Header().Set("Content-Type", "application/json")
		out.WriteHeader(status)
		_ = json.NewEncoder(out).Encode(body) // fails only if the client has gone
	}
	// Keplr probes this path to learn whether it should ask for prices.
	router.HandleFunc("/feemarket/v1/params", func(out http.ResponseWriter, _ *http.Request) {
		reply(out, http.StatusOK, map[string]any{"params": map[string]bool{"enabled": true}})
	})
	router.HandleFunc("/feemarket/v1/gas_prices", func(out http.ResponseWriter, _ *http.Request) {
		reply(out, http.StatusOK, map[string]any{"prices": append(sdk.DecCoins{}, q.prices()...)})
	})
	router.HandleFunc("/feemarket/v1/gas_price/{denom:.+}", func(out http.ResponseWriter, request *http.Request) {
		if price, err := q.price(mux.Vars(request)["denom"]); err != nil {
			reply(out, http.StatusBadRequest, map[string]any{"code": codes.InvalidArgument, "message": err.Error()})
		} else {
			reply(out, http.StatusOK, map[string]any{"price": price})
		}
	})
}
