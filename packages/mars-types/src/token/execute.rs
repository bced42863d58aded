use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Binary, Uint128};
use cw20::{Expiration, Logo};

/// The messages of cw20, in the same format as `cw20::Cw20ExecuteMsg`, and those that convert between tokens and
/// bank coins.
#[cw_serde]
pub enum ExecuteMsg {
    /// Moves tokens to an account. Attached coins become tokens of the sender first.
    Transfer { recipient: String, amount: Uint128 },
    /// Destroys tokens of the sender.
    Burn { amount: Uint128 },
    /// Moves tokens to a contract and calls it with `msg`. Attached coins become tokens of the sender first.
    Send { contract: String, amount: Uint128, msg: Binary },
    /// Lets `spender` move more of the sender's tokens. An expiry replaces the previous one.
    IncreaseAllowance { spender: String, amount: Uint128, expires: Option<Expiration> },
    /// Lets `spender` move fewer of the sender's tokens. An expiry replaces the previous one.
    DecreaseAllowance { spender: String, amount: Uint128, expires: Option<Expiration> },
    /// Spender: moves tokens of `owner` to an account.
    TransferFrom { owner: String, recipient: String, amount: Uint128 },
    /// Spender: moves tokens of `owner` to a contract and calls it with `msg`.
    SendFrom { owner: String, contract: String, amount: Uint128, msg: Binary },
    /// Spender: destroys tokens of `owner`.
    BurnFrom { owner: String, amount: Uint128 },
    /// Minter: creates tokens.
    Mint { recipient: String, amount: Uint128 },
    /// Always refused; the minter is permanent.
    UpdateMinter { new_minter: Option<String> },
    /// Always refused; there is no marketing data.
    UpdateMarketing { project: Option<String>, description: Option<String>, marketing: Option<String> },
    /// Always refused; there is no logo.
    UploadLogo(Logo),

    /// Anyone, once, with the unissued coins attached: opens conversion. Locks one of the sender's tokens for
    /// each coin that stays outside, and burns as many as the token's supply exceeds the coin's.
    OpenCoins {
        /// Maximum tokens to lock and burn together.
        max_locked: Uint128,
    },
    /// Converts tokens of the sender to coins. Converting nothing succeeds.
    ToCoins {
        /// Default: all of them.
        amount: Option<Uint128>,
        /// Default: the sender.
        recipient: Option<String>,
    },
    /// Converts the attached coins to tokens of the sender.
    FromCoins {},
    /// Anyone: converts tokens of an account until it has one whole coin for fees. Does nothing for a contract, or
    /// for an address that does not have 20 bytes.
    TopUp { account: String },
    /// Anyone: burns the locked tokens whose coins were slashed, burned, or sent here without a message.
    BurnLost {},
}
