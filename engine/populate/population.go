package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"slices"

	"cosmossdk.io/collections"
	"cosmossdk.io/math"
	wasmd "github.com/CosmWasm/wasmd/app"
	wasmtypes "github.com/CosmWasm/wasmd/x/wasm/types"
	"github.com/cosmos/cosmos-sdk/crypto/keys/secp256k1"
	cryptotypes "github.com/cosmos/cosmos-sdk/crypto/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	authtypes "github.com/cosmos/cosmos-sdk/x/auth/types"
)

// account is a line of JSON from tests/e2e/network/list-accounts.ts.
type account struct {
	Address sdk.AccAddress
	Number  uint64
	Pubkey  []byte
}

// population shares three of a donor's coins and both of its tokens among accounts, so that every supply stays the same.
type population struct {
	donor      sdk.AccAddress
	waiting    []account
	nextNumber uint64
}

func readPopulation(donor string, lines io.Reader) (p population, err error) {
	for decoder := json.NewDecoder(lines); decoder.More(); {
		var next account
		if err := decoder.Decode(&next); err != nil {
			return p, fmt.Errorf("account %d: %w", len(p.waiting)+1, err)
		}
		p.waiting = append(p.waiting, next)
		p.nextNumber = max(p.nextNumber, next.Number+1)
	}
	// In any other order, each block would rewrite much of the tree.
	slices.SortFunc(p.waiting, func(one, other account) int { return bytes.Compare(one.Address, other.Address) })
	p.donor, err = sdk.AccAddressFromBech32(donor)
	return p, err
}

// add creates the next accounts.
func (p *population) add(ctx sdk.Context, app *wasmd.WasmApp, limit int) error {
	batch := p.waiting[:min(limit, len(p.waiting))]
	for _, one := range batch {
		var key cryptotypes.PubKey
		if one.Pubkey != nil {
			key = &secp256k1.PubKey{Key: one.Pubkey}
		}
		app.AccountKeeper.SetAccount(ctx, authtypes.NewBaseAccount(one.Address, key, one.Number, 0))
	}
	for _, denom := range []string{"uusdc", "uusdm", "uxms"} {
		set := func(holder sdk.AccAddress, amount math.Int) error {
			return app.BankKeeper.Balances.Set(ctx, collections.Join(holder, denom), amount)
		}
		if err := p.share(batch, app.BankKeeper.GetBalance(ctx, p.donor, denom).Amount, set); err != nil {
			return fmt.Errorf("%s: %w", denom, err)
		}
	}
	if err := p.shareTokens(ctx, app, batch); err != nil {
		return err
	}
	p.waiting = p.waiting[len(batch):]
	return app.AccountKeeper.AccountNumber.Set(ctx, p.nextNumber)
}

func (p *population) shareTokens(ctx sdk.Context, app *wasmd.WasmApp, batch []account) error {
	store := ctx.KVStore(app.GetKey(wasmtypes.StoreKey))
	var tokens []sdk.AccAddress
	app.WasmKeeper.IterateContractInfo(ctx, func(contract sdk.AccAddress, _ wasmtypes.ContractInfo) bool {
		if store.Has(balanceKey(contract, p.donor)) {
			tokens = append(tokens, contract)
		}
		return false
	})
	if len(tokens) != 2 {
		return fmt.Errorf("the donor holds %d tokens instead of USDM and XMS", len(tokens))
	}
	for _, token := range tokens {
		var held math.Int
		if err := held.UnmarshalJSON(store.Get(balanceKey(token, p.donor))); err != nil {
			return err
		}
		set := func(holder sdk.AccAddress, amount math.Int) error {
			store.Set(balanceKey(token, holder), fmt.Appendf(nil, "%q", amount))
			return nil
		}
		if err := p.share(batch, held, set); err != nil {
			return fmt.Errorf("%s: %w", token, err)
		}
	}
	return nil
}

// share gives a batch its part of what the donor holds. The donor counts as one more account.
func (p *population) share(batch []account, held math.Int, set func(sdk.AccAddress, math.Int) error) error {
	each := held.QuoRaw(int64(len(p.waiting) + 1))
	if each.IsZero() {
		return fmt.Errorf("the donor has only %s for %d accounts", held, len(p.waiting))
	}
	for _, one := range batch {
		if err := set(one.Address, each); err != nil {
			return err
		}
	}
	return set(p.donor, held.Sub(each.MulRaw(int64(len(batch)))))
}

func balanceKey(token, holder sdk.AccAddress) []byte {
	return append(wasmtypes.GetContractStorePrefix(token), "\x00\x07balance"+holder.String()...)
}
