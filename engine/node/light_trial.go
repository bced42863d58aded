package main

import (
	"math/big"
	"slices"
	"time"

	storetypes "cosmossdk.io/store/types"
	circuittypes "cosmossdk.io/x/circuit/types"
	wasmtypes "github.com/CosmWasm/wasmd/x/wasm/types"
	sdk "github.com/cosmos/cosmos-sdk/types"
	"github.com/cosmos/cosmos-sdk/types/address"
	authzkeeper "github.com/cosmos/cosmos-sdk/x/authz/keeper"
	banktypes "github.com/cosmos/cosmos-sdk/x/bank/types"
)

// While all gas limits fit into a block, its trial run only has to show that each bid pays its fee. Messages matter to
// that only if they can make a later bid fail its checks. So the trial run executes the bids up to the last one that is
// in doubt, and only checks the rest. A bid is beyond doubt if:
//
//   - it has one signer, who pays its own fee in one coin, and has given no authz grant (under another signer's grant,
//     a delegation could enlarge that account, and so the gas of the checks);
//   - that signer's earlier bids are only payments and contract calls, and it has more than they and this fee can take;
//   - its gas limit leaves room for checks that cost more than in the trial run;
//   - no transaction can change the checks themselves.
//
// None of this is consensus. A mistake here would put an unpaid transaction into a block, but cannot split the chain.

// spareGas is the most that skipped messages can add to a bid's checks. They can lengthen the balances of its payer and
// of the fee collector to 78 digits, and each digit costs 30 gas to write and 3 for every read.
const spareGas = 7_500

// spareGasOnAdmission also allows for checks that have become costlier since: they may have deleted a balance, and now
// write one. A bid with less is executed, so that it is not left out for lack of spareGas.
const spareGasOnAdmission = 3 * spareGas

// outlayOf returns how much of its fee's coin a transaction can take from its payer, or nil if that is unknown.
func outlayOf(tx sdk.FeeTx) *big.Int {
	if len(tx.GetFee()) != 1 {
		return nil
	}
	fee := tx.GetFee()[0]
	outlay := fee.Amount.BigInt()
	for _, message := range tx.GetMsgs() {
		var sent sdk.Coins
		switch message := message.(type) {
		case *banktypes.MsgSend:
			sent = message.Amount
		case *wasmtypes.MsgExecuteContract:
			sent = message.Funds
		default:
			return nil
		}
		// Nothing has validated a payment's coins yet.
		for _, coin := range sent {
			if coin.Denom == fee.Denom && !coin.IsNil() && coin.IsPositive() {
				outlay.Add(outlay, coin.Amount.BigInt())
			}
		}
	}
	return outlay
}

// mustExecute returns how many of the first bids the trial run must execute.
func (q *queue) mustExecute(ctx sdk.Context, bids []*bid) (count int) {
	if q.canChangeChecks(ctx) {
		return len(bids)
	}
	// Nobody pays for these reads, and one grant can have a megabyte.
	deadline := time.Now().Add(q.timeLimit / 10)
	floors := map[string]floor{} // of the accounts that earlier bids involve
	for i, b := range bids {
		if !time.Now().Before(deadline) {
			return len(bids)
		}
		var sure floor
		if len(b.turns) == 1 && len(b.fee) == 1 && b.fee[0].IsPositive() && string(b.source) == b.payer {
			var isKnown bool
			if sure, isKnown = floors[b.payer]; !isKnown {
				sure = q.floorOf(ctx, b.source, b.fee[0].Denom)
			}
		}
		if !sure.exceeds(b.fee) || b.gasForMessages < spareGasOnAdmission {
			count = i + 1
		}
		for _, turn := range b.turns {
			floors[turn.signer] = floor{}
		}
		floors[string(b.source)] = sure.less(b.fee, b.outlay)
	}
	return count
}

// floor is the least that an account can spend of one coin. The zero value promises nothing.
type floor struct {
	denom  string
	amount *big.Int
}

// exceeds does not accept an equal fee. Deleting an empty balance takes far less gas than writing one that a skipped
// message has topped up.
func (f floor) exceeds(fee sdk.Coins) bool {
	return f.amount != nil && f.denom == fee[0].Denom && f.amount.Cmp(fee[0].Amount.BigInt()) > 0
}

func (f floor) less(fee sdk.Coins, outlay *big.Int) floor {
	if outlay == nil || !f.exceeds(fee) {
		return floor{}
	}
	return floor{f.denom, new(big.Int).Sub(f.amount, outlay)}
}

func (q *queue) floorOf(ctx sdk.Context, account sdk.AccAddress, denom string) floor {
	if q.hasGranted(ctx, account) {
		return floor{}
	}
	// SpendableCoin would panic if a vesting account had less than is locked.
	balance, locked := q.app.BankKeeper.GetBalance(ctx, account, denom), q.app.BankKeeper.LockedCoins(ctx, account)
	return floor{denom, balance.Amount.Sub(locked.AmountOf(denom)).BigInt()}
}

// canChangeChecks reports whether a transaction could trip the circuit breaker, or change a parameter such as the fee
// coins. Governance itself acts only at the end of a block, but it can delegate those rights.
func (q *queue) canChangeChecks(ctx sdk.Context) (can bool) {
	err := q.app.CircuitKeeper.Permissions.Walk(ctx, nil, func(_ []byte, rights circuittypes.Permissions) (bool, error) {
		can = rights.Level != circuittypes.Permissions_LEVEL_NONE_UNSPECIFIED
		return can, nil
	})
	return can || err != nil || q.hasGranted(ctx, q.app.CircuitKeeper.GetAuthority())
}

// hasGranted reports whether others can act for an account.
func (q *queue) hasGranted(ctx sdk.Context, account sdk.AccAddress) bool {
	store := ctx.MultiStore().GetKVStore(q.app.GetKey(authzkeeper.StoreKey))
	grants := storetypes.KVStorePrefixIterator(store, slices.Concat(authzkeeper.GrantKey, address.MustLengthPrefix(account)))
	defer grants.Close()
	return grants.Valid()
}
