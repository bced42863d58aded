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

// gasPrice is the price that the node recommends: the fees of the costliest recent block that left somebody out,
// spread over a full block's gas. Keeping out a higher bid costs more than that block did. The fees of waiting bids do
// not count, because they cost nothing.
type gasPrice struct {
	minPrices sdk.DecCoins
	fees      []sdk.Coins // of the current block
	asked     uint64      // the gas that they bought, which exceeds the block gas if much of it stays unused
	// The fees of the last blocks, in full blocks at the minimum price. One is too few, because a small transaction can
	// displace a large one.
	recent  [5]float64
	percent atomic.Int64 // the highest of those; REST requests read it at any time
}

// beginBlock forgets the fees of the last execution, which may have been discarded.
func (g *gasPrice) beginBlock() {
	g.fees, g.asked = nil, 0
}

// noteFee notes what a transaction of the block has paid.
func (g *gasPrice) noteFee(ctx sdk.Context, tx sdk.Tx, _ bool) (sdk.Context, error) {
	if paying, ok := tx.(sdk.FeeTx); ok && ctx.ExecMode() == sdk.ExecModeFinalize {
		g.fees = append(g.fees, paying.GetFee())
		g.asked += paying.GetGas()
	}
	return ctx, nil
}

// endBlock ignores a block that had room for everybody. Otherwise, the margin that clients add would compound.
func (g *gasPrice) endBlock(blockGas uint64, crowded bool) {
	if !crowded {
		g.fees = nil
	}
	var gas float64
	for _, fee := range g.fees {
		gas += gasFor(fee, g.minPrices)
	}
	copy(g.recent[1:], g.recent[:])
	g.recent[0] = gas / float64(max(blockGas, g.asked))
	g.percent.Store(int64(min(100*slices.Max(g.recent[:])+0.5, 1e12)))
}

func (g *gasPrice) prices() sdk.DecCoins {
	return g.minPrices.MulDec(math.LegacyNewDecWithPrec(max(100, g.percent.Load()), 2))
}

func (g *gasPrice) price(denom string) (sdk.DecCoin, error) {
	for _, price := range g.prices() {
		if price.Denom == denom {
			return price, nil
		}
	}
	return sdk.DecCoin{}, sdkerrors.ErrInvalidRequest.Wrapf(
		"this node has no gas price in %.128q; its minimum-gas-prices are %q", denom, g.minPrices)
}

// answer encodes the response to either query. The denom of a request and the prices of a response are field 1.
func (g *gasPrice) answer(path string, request []byte) (response []byte, err error) {
	var denom wrapperspb.StringValue
	if err := proto.Unmarshal(request, &denom); err != nil {
		return nil, sdkerrors.ErrInvalidRequest.Wrap(err.Error())
	}
	prices := g.prices()
	// CosmJS sends its denom to the query for all prices, and takes the last one.
	if path == gasPriceQuery || denom.Value != "" {
		price, err := g.price(denom.Value)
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
func (g *gasPrice) serve(router *mux.Router) {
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
		reply(out, http.StatusOK, map[string]any{"prices": append(sdk.DecCoins{}, g.prices()...)})
	})
	router.HandleFunc("/feemarket/v1/gas_price/{denom:.+}", func(out http.ResponseWriter, request *http.Request) {
		if price, err := g.price(mux.Vars(request)["denom"]); err != nil {
			reply(out, http.StatusBadRequest, map[string]any{"code": codes.InvalidArgument, "message": err.Error()})
		} else {
			reply(out, http.StatusOK, map[string]any{"price": price})
		}
	})
}
