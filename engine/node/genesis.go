package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/cosmos/cosmos-sdk/client"
	"github.com/cosmos/cosmos-sdk/codec"
	"github.com/cosmos/cosmos-sdk/types/module"
	"github.com/cosmos/cosmos-sdk/x/bank"
	banktypes "github.com/cosmos/cosmos-sdk/x/bank/types"
)

// acceptingVouchers returns modules with which `genesis validate` accepts an export that has IBC vouchers. ibc-go gives
// each voucher metadata that x/bank calls invalid, but imports.
func acceptingVouchers(modules module.BasicManager) module.BasicManager {
	modules = maps.Clone(modules)
	modules[banktypes.ModuleName] = bankWithVouchers{}
	return modules
}

type bankWithVouchers struct{ bank.AppModuleBasic }

func (bankWithVouchers) ValidateGenesis(codec codec.JSONCodec, _ client.TxEncodingConfig, text json.RawMessage) error {
	var state banktypes.GenesisState
	if err := codec.UnmarshalJSON(text, &state); err != nil {
		return fmt.Errorf("the state of the bank module cannot be read: %w", err)
	}
	state.DenomMetadata = slices.DeleteFunc(state.DenomMetadata, func(coin banktypes.Metadata) bool {
		return strings.HasPrefix(coin.Base, "ibc/")
	})
	return state.Validate()
}
