package main

import (
	"net/http/httptest"
	"testing"

	abci "github.com/cometbft/cometbft/abci/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/gorilla/mux"
	"github.com/stretchr/testify/require"
)

func (m *market) ask(path, request string) *abci.ResponseQuery {
	response, err := m.abci.Query(m.t.Context(), &abci.RequestQuery{Path: path, Data: []byte(request)})
	require.NoError(m.t, err)
	return response
}

func (m *market) usdmPrice() float64 {
	var price sdk.DecCoin
	require.NoError(m.t, price.Unmarshal(m.ask(gasPriceQuery, "\x0a\x05uusdm").Value[2:]))
	return price.Amount.MustFloat64()
}

func TestThePriceIsWhatTheDearestOfFiveBlocksPaid(t *testing.T) {
	m := newMarket(t)
	paid := m.send(offer{from: alice, gas: fullBlock / 2, times: 6})
	m.send(offer{from: bob, gas: fullBlock, times: 100})
	m.proposal()
	m.commit(m.signed(offer{from: carol, fee: "900000000uxms"}))
	require.Equal(t, 0.02, m.usdmPrice(), "waiting, tried and unpaid bids do not count")

	m.commit(paid)
	for range 5 {
		require.Equal(t, 0.06, m.usdmPrice())
		m.commit()
	}
	require.Equal(t, 0.02, m.usdmPrice())
}

func TestThePriceStaysWhileNobodyIsLeftOut(t *testing.T) {
	m := newMarket(t)
	m.proposes(m.send(offer{from: alice, times: 1000}))
	require.Equal(t, 0.02, m.usdmPrice(), "one high fee on an idle chain")

	nearlyFull := offer{from: bob, gas: fullBlock * 95 / 100, times: 1.25}
	next := m.send(nearlyFull)
	for range 3 {
		proposed := next
		nearlyFull.sequence++
		next = m.send(nearlyFull)
		m.commit(proposed)
		require.Equal(t, 0.02, m.usdmPrice(), "the next bid arrived after the proposal")
	}
}

func TestPricesHaveTheFormatsOfFeemarket(t *testing.T) {
	m := newMarket(t)
	require.Equal(t, "\x0a\x1a\x0a\x05uusdm\x12\x1120000000000000000\x0a\x19\x0a\x04uxms\x12\x1180000000000000000",
		string(m.ask(gasPricesQuery, "").Value))
	require.Equal(t, m.ask(gasPriceQuery, "\x0a\x05uusdm"), m.ask(gasPricesQuery, "\x0a\x05uusdm"), "as CosmJS asks")
	require.Contains(t, m.ask(gasPriceQuery, "\x0a\x04junk").Log, `no gas price in "junk"`)
	require.Contains(t, m.ask(gasPriceQuery, "\x0a\x09").Log, "cannot parse")

	router := mux.NewRouter()
	(&gasPrice{minPrices: sdk.NewDecCoins(sdk.NewInt64DecCoin("ibc/AB", 2))}).serve(router)
	for path, expected := range map[string]string{
		"gas_prices":       `{"prices":[{"denom":"ibc/AB","amount":"2.000000000000000000"}]}`,
		"gas_price/ibc/AB": `{"price":{"denom":"ibc/AB","amount":"2.000000000000000000"}}`,
		"gas_price/junk":   `{"code":3,"message":"this node has no gas price in`,
		"params":           `{"params":{"enabled":true}}`,
	} {
		response := httptest.NewRecorder()
		router.ServeHTTP(response, httptest.NewRequest("GET", "/feemarket/v1/"+path, nil))
		require.Contains(t, response.Body.String(), expected)
	}
}

func TestUnusedGasDoesNotRaiseThePrice(t *testing.T) {
	m := newMarket(t)
	m.send(offer{from: bob, gas: fullBlock})
	m.commit()
	m.flood(offer{from: alice, times: 2})
	require.Greater(t, len(m.commit(m.proposal()...)), 20)
	require.Equal(t, 0.04, m.usdmPrice())
}
