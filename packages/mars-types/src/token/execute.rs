use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Binary, Uint128};
use cw20::{Expiration, Logo};

/// The cw20 messages, in the same format as `cw20::Cw20ExecuteMsg`, and those that convert between
/// tokens and bank coins.
#[cw_serde]
pub enum ExecuteMsg {
    /// Transfers tokens to an account. Any attached coins are first converted to tokens.
    Transfer { recipient: String, amount: Uint128 },
    /// Burns the sender's tokens.
    Burn { amount: Uint128 },
    /// Transfers tokens to a contract and calls it with `msg`. Any attached coins are first
    /// converted to tokens.
    Send { contract: String, amount: Uint128, msg: Binary },
    /// Increases the allowance of `spender`. If set, `expires` replaces the previous expiry.
    IncreaseAllowance { spender: String, amount: Uint128, expires: Option<Expiration> },
    /// Decreases the allowance of `spender`. If set, `expires` replaces the previous expiry.
    DecreaseAllowance { spender: String, amount: Uint128, expires: Option<Expiration> },
    /// Spender: transfers tokens from `owner` to an account.
    TransferFrom { owner: String, recipient: String, amount: Uint128 },
    /// Spender: transfers tokens from `owner` to a contract and calls it with `msg`.
    SendFrom { owner: String, contract: String, amount: Uint128, msg: Binary },
    /// Spender: burns tokens held by `owner`.
    BurnFrom { owner: String, amount: Uint128 },
    /// Minter: mints tokens.
    Mint { recipient: String, amount: Uint128 },
    /// Always rejected; the minter cannot be changed.
    UpdateMinter { new_minter: Option<String> },
    /// Always rejected; marketing info is not supported.
    UpdateMarketing { project: Option<String>, description: Option<String>, marketing: Option<String> },
    /// Always rejected; token logos are not supported.
    UploadLogo(Logo),

    /// Anyone, once: enables conversion between cw20 tokens and bank coins. The unissued coins must be
    /// attached. Locks one of the sender's tokens for each coin in circulation, and burns the sender's tokens
    /// to remove any excess of token supply over coin supply.
    OpenCoins {
        /// Maximum total of tokens to lock and burn, in base units.
        max_locked: Uint128,
    },
    /// Converts the sender's tokens to bank coins. A zero amount is a no-op.
    ToCoins {
        /// Amount to convert, in base units. Defaults to the whole balance.
        amount: Option<Uint128>,
        /// Recipient of the coins. Defaults to the sender.
        recipient: Option<String>,
    },
    /// Converts the attached bank coins to tokens.
    FromCoins {},
    /// Anyone: tops up an account's bank balance to one whole coin for gas by converting its cw20 tokens.
    /// Does nothing for contracts, or for addresses that are not 20 bytes long.
    TopUp { account: String },
    /// Anyone: burns the cw20 backing of bank coins that were slashed, burned, or sent to this contract by a
    /// plain bank transfer.
    BurnLost {},
}
