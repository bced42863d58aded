package main

import (
	abci "github.com/cometbft/cometbft/abci/types"
	sdkerrors "github.com/cosmos/cosmos-sdk/types/errors"
	txtypes "github.com/cosmos/cosmos-sdk/types/tx"
)

// Simulate and TxEncode can take a transaction as a message instead of as bytes. The SDK decodes and encodes that without
// weighing it, which must not happen while a block may be waiting.

// rawRequest reads such a request without decoding its transaction: BodyBytes is its `tx`, and AuthInfoBytes its `tx_bytes`.
type rawRequest = txtypes.TxRaw

// decodeRequest decodes a gRPC request, but leaves a simulation's transaction as bytes, which the app's decoder weighs.
func decodeRequest(decode func(any) error, request any) error {
	simulation, ok := request.(*txtypes.SimulateRequest)
	if !ok {
		return decode(request)
	}
	var raw rawRequest
	err := decode(&raw)
	if simulation.TxBytes = raw.AuthInfoBytes; simulation.TxBytes == nil {
		simulation.TxBytes = raw.BodyBytes
	}
	return err
}

// weighEmbeddedTx fails if a query over RPC has a transaction beyond the limits.
func (n *node) weighEmbeddedTx(query *abci.RequestQuery) (err error) {
	if query.Path != "/cosmos.tx.v1beta1.Service/Simulate" && query.Path != "/cosmos.tx.v1beta1.Service/TxEncode" {
		return nil
	}
	var raw rawRequest
	if err := raw.Unmarshal(query.Data); err != nil {
		return sdkerrors.ErrInvalidRequest.Wrap(err.Error())
	}
	if _, err := n.Weigh(raw.BodyBytes); err != nil {
		return err
	}
	// Of a repeated field, only the last value was weighed.
	query.Data, err = raw.Marshal()
	return err
}
