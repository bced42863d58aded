use std::fmt;

use cosmwasm_schema::cw_serde;
use cosmwasm_schema::schemars::JsonSchema;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// Each code has a human-readable summary, optionally followed by a note on its `value` and `limit`
/// fields.
macro_rules! refusal_codes {
    ($($variant:ident $code:literal $summary:literal $($fields:literal)?)*) => {
        /// Error code, identical in a failed transaction and in a simulation. Codes are never
        /// renamed or reused.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, JsonSchema)]
        #[schemars(crate = "::cosmwasm_schema::schemars", rename_all = "snake_case")]
        pub enum RefusalCode {
            $(#[doc = $summary] $(#[doc = $fields])? $variant,)*
        }

        impl RefusalCode {
            pub const ALL: &'static [RefusalCode] = &[$(Self::$variant,)*];

            /// The code as it appears in errors and JSON.
            pub fn as_str(self) -> &'static str {
                match self { $(Self::$variant => $code,)* }
            }

            /// What the error means and what the caller can do about it.
            pub fn summary(self) -> &'static str {
                match self { $(Self::$variant => $summary,)* }
            }

            /// The [summary](Self::summary), and what value and limit are if that is not obvious.
            pub fn explain(self) -> &'static str {
                match self { $(Self::$variant => concat!($summary $(, " ", $fields)?),)* }
            }
        }
    };
}

refusal_codes! {
    Unauthorized "unauthorized" "The sender does not have the role that this message requires: owner, guardian before its sunset, feeder or minter."
    Paused "paused" "This operation is paused. Try again once the pause has ended." "The limit is the time at which the pause ends, or `owner` if only the owner can lift it."
    AlreadyPaused "already_paused" "The switch is already paused. This pause cannot be renewed."
    PauseResting "pause_resting" "The guardian paused this switch recently and cannot pause it again yet." "The limit is the time from which it can."
    NotListed "not_listed" "The asset is not registered, or was delisted, so it is not accepted."
    AlreadyListed "already_listed" "The asset is already registered. Its class and decimals never change."
    WrongFunds "wrong_funds" "The attached coins do not match what the message expects: one coin of a listed denom, or none at all."
    WrongToken "wrong_token" "This message must be sent with a different cw20 token."
    UnknownHook "unknown_hook" "This contract does not recognize the message inside the cw20 `Send`."
    InvalidInput "invalid_input" "A field of the message is invalid or out of bounds." "The error names the field, its value and the limit."
    DeadlinePassed "deadline_passed" "The transaction was executed after its deadline. Send it again with a later one."
    NoPrice "no_price" "There is no usable price: too few fresh reports, a paused or failing source, or no source at all. Try again later."
    BelowStableGate "below_stable_gate" "The stablecoin trades below the minimum price (0.995 by default) and is not accepted until it regains its peg."
    BootstrapLevelOne "bootstrap_level_one" "Only stablecoins are accepted until the treasury holds enough external assets."
    ClassLimit "class_limit" "The deposit would raise the share of this asset class above its maximum."
    AssetCap "asset_cap" "The deposit would raise the treasury's holding above the cap of this asset." "Both numbers are in units of the asset."
    MintLimit "mint_limit" "The mint exceeds the remaining daily limit. Mint less, or try again later: the limit refills over a day."
    SupplyCap "supply_cap" "After the mint, user-owned USDM would exceed `cap_user`, the amount that XMS supports in this epoch."
    CoverageShort "coverage_short" "User-owned USDM would exceed the external assets. Only surplus can pay for a mint with XMS, be staked elsewhere, or be paired with XMS in a pool; `fund_surplus` adds to it."
    SpendLimit "spend_limit" "The value exceeds the remaining daily spending limit, a share of the external assets that refills over a day." "Both numbers are in 10^-6 US dollars."
    MinOut "min_out" "The result would be less than the minimum that the caller accepts."
    TooSmall "too_small" "The amount is too small to yield anything."
    EpochBudget "epoch_budget" "The redemption exceeds the remaining epoch budget. It refills within 180 seconds."
    DayBudget "day_budget" "The redemption exceeds the remaining daily budget. It refills over 24 hours."
    ExitBudget "exit_budget" "The exit exceeds what the treasury can pay at once. Exit with a smaller amount, or sell the rest in a pool."
    ReserveShort "reserve_short" "The XMS reserve is too small to pay this redemption."
    ReserveLocked "reserve_locked" "XMS can be withdrawn from the reserve only outside recovery, while the redemption queue is empty, and if the remainder is worth at least half of the user-owned USDM."
    Stress "stress" "The price of XMS is moving too fast. While its 3-minute average is more than 5% below its 30-minute average, redemptions are only queued. Queued claims also wait while its price and that average are more than 10% apart."
    QueueAhead "queue_ahead" "Others are waiting in the redemption queue and are paid first. Join the queue, or wait."
    ClaimMinimum "claim_minimum" "The amount to be queued is below the minimum claim of 10 USDM. Redeem only what can be paid now, or queue at least 10 USDM."
    Recovery "recovery" "The protocol is in recovery, so minting and redeeming for XMS are closed. USDM can still be burned for a share of the treasury's assets."
    NoRecovery "no_recovery" "This is possible only while the protocol is in recovery."
    Unwinding "unwinding" "Only treasuries before 0.2.0 return this code: assets can be claimed once the treasury has withdrawn its positions, or 24 hours after recovery started."
    Disagree "disagree" "The price sources differ by more than the maximum deviation, so none of them can be trusted."
    PoolYoung "pool_young" "The pool that provides this price is too new." "The limit is the minimum age in seconds."
    PoolShallow "pool_shallow" "No pool is deep enough to provide this price." "Value and limit are in 10^-6 US dollars."
    OffPeg "off_peg" "The price is quoted in USDM, which trades below 0.95 or has no price of its own."
    PoolPrice "pool_price" "The pool price deviates from the oracle price by more than 0.3%, now or at the end of the previous block, so liquidity cannot be added or removed."
    SliceLimit "slice_limit" "Per epoch, at most 0.25% of user-owned USDM can be allocated to one pool."
    PositionCap "position_cap" "The position would exceed its cap, or the USDM minted for all positions would exceed 25% of user-owned USDM."
    ExitOnly "exit_only" "Liquidity can only be withdrawn from this position."
    TooMany "too_many" "The list or registry would exceed its maximum length."
    Duplicate "duplicate" "The entry already exists."
    NotFound "not_found" "There is no such entry."
    LimitRaise "limit_raise" "This message can only lower limits. The owner can raise them by replacing the parameters."
    RatioStep "ratio_step" "The support ratio can rise by at most 2,500 basis points within 30 days."
    SourceForbidden "source_forbidden" "This asset cannot have a price source of this kind. A fixed price for USDM would hide the loss of its peg, and the supply cap depends on the depth of pools for XMS."
    ReportTime "report_time" "The time of a price report must be later than that of the feeder's previous report, and not in the future."
    InvalidPrice "invalid_price" "Prices below 10^-12 US dollars are not valid."
    PowerShort "power_short" "The account did not have enough voting power as of the previous block to submit a proposal. Stake more XMS, or have votes delegated to you."
    NoPower "no_power" "The account had no voting power when the proposal was submitted. Later stakes count for later proposals."
    Voted "voted" "The account has already voted on this proposal. A vote is final."
    WrongStatus "wrong_status" "This is not possible in the current status of the proposal or event." "The limit lists the allowed statuses."
    TooEarly "too_early" "This is not possible yet." "The limit is the earliest allowed block time."
    BeyondVeto "beyond_veto" "The guardian cannot veto a proposal that only replaces guardians."
    ControlRatio "control_ratio" "External assets cannot be moved while the market value of XMS is unknown or less than twice their value."
    MessageFailed "message_failed" "One of the proposal's messages failed, so none took effect. The proposal can be executed again until it expires."
    Allowance "allowance" "The allowance is missing, has expired or is smaller than the amount."
    ExpiryPast "expiry_past" "The expiry of an allowance must be in the future."
    Balance "balance" "The amount exceeds the balance, stake or unbonding amount."
    Unreleased "unreleased" "Nothing has finished unbonding." "The limit is the first block time at which something will, or `nothing unbonds`."
    TokenItself "token_itself" "Tokens cannot be sent to the token's own contract, where they would be lost."
    NoMinter "no_minter" "Nobody can mint this token."
    NotInPool "not_in_pool" "The pool does not hold this asset, or the asset would be swapped for itself."
    EmptyPool "empty_pool" "The pool has no liquidity yet. Swaps are possible after the first deposit, which also sets the price."
    MaxIn "max_in" "The swap would cost more than the caller's maximum input."
    LiquidityShort "liquidity_short" "The pool does not hold enough of this asset."
    ShareLimit "share_limit" "The trade would raise the share of an asset in the stable pool above its maximum. Trades in the opposite direction and proportional withdrawals still work."
    RampStep "ramp_step" "A ramp can at most double or halve the amplification, and ramps must start at least a day apart."
    NotConverged "not_converged" "The pool's curve did not converge for this amount within 255 iterations. Nothing was changed."
    Window "window" "This action is outside its time window." "The limit gives the allowed times."
    AccountCap "account_cap" "The payment would exceed the sale's per-account cap." "Both numbers are in units of the asset."
    RaiseShort "raise_short" "The launch would raise less than its minimum. If it does not launch in time, all deposits become refundable."
    LaunchTerms "launch_terms" "A launch condition is not met: the stablecoin price, the headroom under the supply cap, the circulating XMS, or the surplus that seeds the XMS pool."
    Claimed "claimed" "This has already been claimed."
    Proof "proof" "The account, amount and proof do not match the published list at this index. Copy all three from this campaign's list."
    BudgetShort "budget_short" "The budget is insufficient or has not been funded yet."
    DateClosed "date_closed" "Notes can be traded until 24 hours before maturity and transferred until maturity. Choose a later maturity."
    BadDebt "bad_debt" "Bad debt exceeds 0.1% of this maturity's notes, so trading is suspended until the loss is covered."
    CollateralShort "collateral_short" "The debt would exceed the maximum LTV. Add collateral, or borrow less."
    Healthy "healthy" "The loan is neither overdue nor above its liquidation threshold, so it cannot be liquidated."
    DebtCap "debt_cap" "The debt against this asset would exceed its cap." "Both numbers are in 10^-6 notes."
    Worn "worn" "The token is equipped. Take it off first."
    Behind "behind" "A reward contract has not yet been notified that this token was unequipped. Anyone can send `tell` for the account that last equipped it."
    RewardWaits "reward_waits" "This token has an unclaimed reward that would be lost. Claim it first."
    SoldOut "sold_out" "All tokens of this drop have been minted."
    NotOnList "not_on_list" "The account is not on this drop's allowlist with this mint limit."
    DropLimit "drop_limit" "The account has reached its mint limit for this drop."
    BadSignature "bad_signature" "The invoice signature does not match any of the merchant's keys. Ask the merchant for a new invoice."
    RefundLimit "refund_limit" "Refunds cannot exceed what was paid." "Both numbers are in uusdm."
    WrongAmount "wrong_amount" "The payment must be for the exact amount due." "The limit is that amount."
    BridgeLimit "bridge_limit" "The amount exceeds the bridge's remaining capacity in this direction. It refills over a day, and sooner when transfers go the other way."
    MemoAsks "memo_asks" "The inbound transfer's memo requests a contract call or forwarding, which the bridge does not support. The transfer is refunded on the source chain."
    NotNewer "not_newer" "A contract can only be migrated to a newer version of itself."
    NoAnswer "no_answer" "A query to another contract, given as the value, failed or returned an unknown format. Nothing was changed. Query that contract directly to see its error."
    Overflow "overflow" "A number is too large. Nothing was changed."
    Chain "chain" "The chain or another contract returned an error."
    NoCoins "no_coins" "This token has no bank coin on this chain, or its coins have not been opened yet."
    CoinsOpen "coins_open" "The coins of this token are already open, and their denom is permanent."
    CoinSupply "coin_supply" "Too few coins exist, or backing those outside the token contract would take more tokens than the caller allows. Attach all unissued coins."
    BadOrder "bad_order" "The gateway cannot parse this transfer or its memo, or is not its receiver. The transfer is refunded on the chain that sent it."
    Undecided "undecided" "The MarsDAO has not decided how this delegator votes on the proposal."
    WrongVenue "wrong_venue" "This delegator's staking venue does not support the operation. Only the chain has validators and veto votes, and each venue has its own kind of proposal."
    RouteLimit "route_limit" "The amount exceeds the route's remaining daily limit in this direction. It refills over a day." "Both numbers are in uusdm."
    RouteCap "route_cap" "The transfer would put more USDM on the other chain than the route's cap allows." "The limit is the room below the cap, in uusdm."
    EscrowEmpty "escrow_empty" "The route's escrow is empty. This return can be paid once it has been refilled."
    BadMessage "bad_message" "The Hyperlane message is malformed, was not sent by the route's token, or is meant for another chain or contract."
    NoQuorum "no_quorum" "Too few of the route's current validators have signed this message. Signatures must be in the validators' order."
    Delivered "delivered" "This transfer has already been paid in full."
}

impl fmt::Display for RefusalCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl std::str::FromStr for RefusalCode {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        Self::ALL.iter().copied().find(|code| code.as_str() == text).ok_or(())
    }
}

// Derived implementations would be several times as large in each contract.
impl Serialize for RefusalCode {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}

impl<'de> Deserialize<'de> for RefusalCode {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let code = String::deserialize(deserializer)?;
        code.parse().map_err(|()| serde::de::Error::custom(format_args!("unknown refusal code {code}")))
    }
}

/// A structured contract error, with the rejected value and the limit it violated. Its `Display`
/// output is the on-chain error text.
#[cw_serde]
pub struct Refusal {
    pub code: RefusalCode,
    /// Human-readable description of the error.
    pub message: String,
    /// The rejected value; empty if there is none.
    pub value: String,
    /// The limit that was violated; empty if there is none.
    pub limit: String,
}

impl Refusal {
    pub fn new(
        code: RefusalCode,
        message: impl Into<String>,
        value: impl ToString,
        limit: impl ToString,
    ) -> Self {
        Self { code, message: message.into(), value: value.to_string(), limit: limit.to_string() }
    }

    /// Extracts the refusal from an error text, to which the chain adds context before and after.
    ///
    /// Returns the last `code: message (value V, limit L)` with a known code.
    pub fn find(text: &str) -> Option<Self> {
        let (head, limit) = text.rsplit_once(", limit ")?;
        let limit = limit.split(')').next()?;
        let (head, value) = head.rsplit_once(" (value ")?;
        let mut parts: Vec<&str> = head.split(": ").collect();
        while let Some(message) = parts.pop() {
            if let Some(code) = parts.last().and_then(|code| code.parse().ok()) {
                let start = head.rfind(message)?;
                return Some(Self::new(code, head.get(start..)?, value, limit));
            }
        }
        None
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {} (value {}, limit {})", self.code, self.message, self.value, self.limit)
    }
}

/// The outcome of a simulated call: either a receipt or an error.
#[cw_serde]
pub struct Simulation<T> {
    pub receipt: Option<T>,
    pub refusal: Option<Refusal>,
}

impl<T> Simulation<T> {
    pub fn of<E: Into<Refusal>>(result: Result<T, E>) -> Self {
        match result {
            Ok(receipt) => Self { receipt: Some(receipt), refusal: None },
            Err(error) => Self { receipt: None, refusal: Some(error.into()) },
        }
    }

    /// The receipt, or the refusal as an error.
    pub fn result(self) -> Result<T, Refusal> {
        self.receipt.ok_or_else(|| {
            self.refusal.unwrap_or_else(|| {
                Refusal::new(
                    RefusalCode::Chain,
                    "the simulation returned neither a receipt nor a refusal",
                    "",
                    "",
                )
            })
        })
    }
}

/// A field of a message or configuration is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("invalid value for {field} (value {value}, limit {limit})")]
pub struct InvalidInput {
    pub field: String,
    pub value: String,
    pub limit: String,
}

impl InvalidInput {
    pub fn new(field: impl Into<String>, value: impl ToString, limit: impl ToString) -> Self {
        Self { field: field.into(), value: value.to_string(), limit: limit.to_string() }
    }

    /// Rejects a `value` outside `min..=max`.
    pub fn unless_within<T: PartialOrd + fmt::Display>(
        field: &str,
        value: T,
        min: T,
        max: T,
    ) -> Result<(), Self> {
        if value < min || value > max {
            return Err(Self::new(field, value, format!("{min} to {max}")));
        }
        Ok(())
    }
}

impl From<InvalidInput> for Refusal {
    fn from(error: InvalidInput) -> Self {
        Self::new(
            RefusalCode::InvalidInput,
            format!("invalid value for {}", error.field),
            error.value,
            error.limit,
        )
    }
}

/// A list is too long, or an entry is a duplicate or missing.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", Refusal::from(self))]
pub enum ListError {
    /// `what` is the plural name of the entries.
    TooMany { what: &'static str, count: usize, max: usize },
    /// `what` is the name of the entry, with an article.
    Duplicate { what: &'static str, entry: String },
    /// `what` is the name of the entry, without an article.
    NotFound { what: &'static str, entry: String },
}

impl ListError {
    pub fn duplicate(what: &'static str, entry: impl ToString) -> Self {
        Self::Duplicate { what, entry: entry.to_string() }
    }

    pub fn not_found(what: &'static str, entry: impl ToString) -> Self {
        Self::NotFound { what, entry: entry.to_string() }
    }

    /// Rejects more than `max` entries.
    pub fn unless_at_most(what: &'static str, count: usize, max: usize) -> Result<(), Self> {
        if count > max { Err(Self::TooMany { what, count, max }) } else { Ok(()) }
    }
}

impl From<&ListError> for Refusal {
    fn from(error: &ListError) -> Self {
        use RefusalCode as Code;
        match error {
            ListError::TooMany { what, count, max } => {
                Self::new(Code::TooMany, format!("too many {what}"), count, max)
            }
            ListError::Duplicate { what, entry } => {
                Self::new(Code::Duplicate, format!("{what} already exists"), entry, "once")
            }
            ListError::NotFound { what, entry } => {
                Self::new(Code::NotFound, format!("there is no such {what}"), entry, "an existing entry")
            }
        }
    }
}
