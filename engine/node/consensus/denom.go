package consensus

import sdk "github.com/cosmos/cosmos-sdk/types"

// defaultDenom is the coin in which x/distribution reports a reward of zero, in an event and in the message's response.
// The SDK does not ask the state, so this also holds on a chain that stakes another coin.
const defaultDenom = "uxms"

// No block reads this global for anything else. It is also the coin of the genesis that `init` writes.
func init() { sdk.DefaultBondDenom = defaultDenom }
