//! Events emitted by the contracts. docs/reference/messages.md is generated from this file.
//!
//! On the chain, the type of an event is the name given here with the prefix `wasm-`, and its attributes are
//! the fields in order. Lists are separated by commas.

use cosmwasm_std::{Addr, Decimal, Event, Uint128};

use crate::asset::Asset;
use crate::epoch::Epoch;
use crate::governance::Choice;
use crate::treasury::RecoveryCause;

/// Formats amounts as a comma-separated event attribute.
pub fn list(amounts: &[Uint128]) -> String {
    amounts.iter().map(Uint128::to_string).collect::<Vec<_>>().join(",")
}

/// A contract event with a fixed type and attribute list.
pub trait TypedEvent {
    /// Event type, without the `wasm-` prefix that the chain adds.
    const TYPE: &'static str;
    /// Names of the attributes, in order.
    const ATTRIBUTES: &'static [&'static str];
}

/// Description of an event.
#[derive(Clone, Copy, Debug)]
pub struct EventKind {
    /// Event type, without the `wasm-` prefix that the chain adds.
    pub name: &'static str,
    /// Human-readable description of the event.
    pub meaning: &'static str,
    /// Names and descriptions of the attributes, in order.
    pub attributes: &'static [(&'static str, &'static str)],
}

macro_rules! events {
    ($(
        $(#[doc = $doc:literal])*
        $type:literal $name:ident { $($(#[doc = $about:literal])* $field:ident: $kind:ty),* $(,)? }
    )*) => {
        $(
            $(#[doc = $doc])*
            #[derive(Clone, Debug, PartialEq)]
            pub struct $name { $($(#[doc = $about])* pub $field: $kind),* }

            impl TypedEvent for $name {
                const TYPE: &'static str = $type;
                const ATTRIBUTES: &'static [&'static str] = &[$(stringify!($field)),*];
            }

            impl From<$name> for Event {
                fn from(event: $name) -> Event {
                    Event::new($type)$(.add_attribute(stringify!($field), event.$field.to_string()))*
                }
            }
        )*

        /// Every event of every contract, for documentation and clients.
        pub const EVENTS: &[EventKind] = &[$(EventKind {
            name: $type,
            meaning: concat!($($doc),*).trim_ascii_start(),
            attributes: &[$((stringify!($field), concat!($($about),*).trim_ascii_start())),*],
        }),*];
    };
}

events! {
    /// USDM was minted against an asset.
    "mars_mint" Mint {
        /// Account that paid.
        sender: Addr,
        /// Account that received the USDM.
        recipient: Addr,
        /// Asset that was paid.
        asset: Asset,
        /// Amount deposited, in base units.
        amount: Uint128,
        /// US dollars credited per whole token.
        price: Decimal,
        /// Deposit value in µUSD, rounded down.
        value: Uint128,
        /// Mint fee, deducted from the USDM minted, in uusdm.
        fee: Uint128,
        /// USDM minted, in uusdm.
        usdm: Uint128,
    }
    /// USDM was burned for XMS from the reserve.
    "mars_redeem" Redeem {
        /// Account that sent the USDM.
        sender: Addr,
        /// Account that received the XMS.
        recipient: Addr,
        /// USDM burned, in uusdm.
        usdm: Uint128,
        /// XMS price, in USD.
        price: Decimal,
        /// Redemption fee, which stays in the reserve, in uxms.
        fee: Uint128,
        /// XMS paid, in uxms.
        xms: Uint128,
        /// XMS left in the reserve, in uxms.
        reserve: Uint128,
    }
    /// USDM was added to the redemption queue.
    "mars_claim_queued" ClaimQueued {
        /// The claim ID. Claims are paid in this order.
        id: u64,
        /// Account that will be paid.
        owner: Addr,
        /// Amount queued, in uusdm.
        usdm: Uint128,
    }
    /// A queued claim was paid in full or in part.
    "mars_claim_settled" ClaimSettled {
        /// The claim ID.
        id: u64,
        /// Account that was paid.
        owner: Addr,
        /// USDM burned, in uusdm.
        burned: Uint128,
        /// XMS paid, in uxms.
        paid: Uint128,
        /// XMS price, in USD.
        price: Decimal,
        /// Dust returned because it is too small to redeem, in uusdm.
        returned: Uint128,
        /// Amount still queued, in uusdm.
        remaining: Uint128,
    }
    /// A queued claim was cancelled by its owner.
    "mars_claim_cancelled" ClaimCancelled {
        /// The claim ID.
        id: u64,
        /// Account that received the USDM.
        owner: Addr,
        /// USDM returned, in uusdm.
        returned: Uint128,
        /// USDM burned as a fee, in uusdm.
        fee: Uint128,
    }
    /// A holder exited, burning USDM for a share of the treasury's assets.
    "mars_basket_claimed" BasketClaimed {
        /// Account whose USDM was burned.
        owner: Addr,
        /// Account that received the assets.
        recipient: Addr,
        /// USDM burned, in uusdm.
        usdm: Uint128,
        /// ID of the queued claim, or `none` if USDM was sent.
        claim: String,
        /// Assets paid out, with their amounts in base units.
        paid: String,
    }
    /// The treasury added liquidity to a pool.
    "mars_allocated" Allocated {
        /// The caller.
        sender: Addr,
        /// The pool ID.
        pool: u32,
        /// USDM minted for the pool, in uusdm.
        usdm: Uint128,
        /// Amounts added, in base units of the pool's assets.
        amounts: String,
        /// LP tokens received, in base units.
        lp: Uint128,
        /// USDM paid to the caller, in uusdm.
        reward: Uint128,
    }
    /// The treasury withdrew liquidity from a pool.
    "mars_removed" Removed {
        /// The pool ID.
        pool: u32,
        /// LP tokens burned, in base units.
        lp: Uint128,
        /// Amounts received, in base units of the pool's assets.
        amounts: String,
        /// USDM received and burned, in uusdm.
        burned: Uint128,
        /// Whether the position was unwound in recovery rather than by the owner.
        unwound: bool,
    }
    /// A treasury liquidity position was registered or updated.
    "mars_position" PositionSet {
        /// The pool ID.
        pool: u32,
        /// Cap on the position's cost basis, in µUSD.
        cap: Uint128,
        /// Whether liquidity can only be withdrawn.
        exit_only: bool,
    }
    /// The owner spent a treasury asset other than XMS or USDM.
    "mars_spent" Spent {
        /// Asset that was spent.
        asset: Asset,
        /// Amount, in base units of the asset.
        amount: Uint128,
        /// The recipient.
        recipient: Addr,
    }
    /// The treasury entered recovery mode.
    "mars_recovery_started" RecoveryStarted {
        /// Recovery trigger: `shortage`, `depeg`, `no_price` or `declared`.
        cause: RecoveryCause,
        /// Start of recovery, in Unix seconds.
        since: u64,
    }
    /// The treasury left recovery mode.
    "mars_recovery_ended" RecoveryEnded {
        /// `clock` if recovery ended automatically, otherwise `owner`.
        by: String,
    }
    /// An epoch closed and the limits were recalculated.
    "mars_epoch" EpochClosed {
        /// First epoch in which these limits apply.
        epoch: Epoch,
        /// XMS in circulation, in uxms.
        circulating: Uint128,
        /// USDM supply cap implied by the XMS market cap before the ceiling applies, in uusdm, or `none` if
        /// XMS has no price.
        raw: String,
        /// Supply ceiling, in uusdm.
        ceiling: Uint128,
        /// Cap on user-owned USDM, in uusdm: the lower of `raw` and `ceiling`. It cannot rise while
        /// XMS has no price.
        cap_user: Uint128,
        /// User-owned USDM, in uusdm.
        user_owned: Uint128,
    }
    /// XMS was added to the redemption reserve.
    "mars_reserve_funded" ReserveFunded {
        /// The sender.
        sender: Addr,
        /// XMS added, in uxms.
        amount: Uint128,
        /// XMS in the reserve, in uxms.
        reserve: Uint128,
    }
    /// A stablecoin was donated to the treasury as surplus.
    "mars_surplus_funded" SurplusFunded {
        /// The sender.
        sender: Addr,
        /// The stablecoin.
        asset: Asset,
        /// Amount donated, in base units.
        amount: Uint128,
    }
    /// The owner withdrew XMS from the redemption reserve.
    "mars_reserve_withdrawn" ReserveWithdrawn {
        /// The recipient.
        recipient: Addr,
        /// XMS withdrawn, in uxms.
        amount: Uint128,
        /// XMS left in the reserve, in uxms.
        reserve: Uint128,
    }
    /// An asset was registered, changed or delisted.
    "mars_asset" AssetSet {
        /// The asset being configured.
        asset: Asset,
        /// Asset class, 1 to 5.
        level: u8,
        /// Decimals of the asset.
        decimals: u8,
        /// Maximum holding, in base units of the asset.
        cap: Uint128,
        /// Whether the treasury accepts the asset.
        listed: bool,
    }
    /// The registry of contracts that hold non-circulating XMS was changed.
    "mars_registry" RegistrySet {
        /// All registered contracts.
        contracts: String,
    }
    /// The owner replaced parameters, or the guardian lowered limits.
    "mars_limits" LimitsSet {
        /// The caller.
        sender: Addr,
        /// Identifies the setting that changed.
        what: String,
    }
    /// An operation was paused, or the end of its pause changed.
    "mars_pause" Paused {
        /// The caller.
        sender: Addr,
        /// Name of the pause switch.
        switch: String,
        /// Expiry of the pause in Unix seconds, or `owner` if it lasts until the owner unpauses.
        until: String,
    }
    /// The owner lifted a pause.
    "mars_unpause" Unpaused {
        /// The owner.
        sender: Addr,
        /// Name of the pause switch.
        switch: String,
    }
    /// The guardian was replaced or removed.
    "mars_guardian" GuardianSet {
        /// The new guardian's address, or `none`.
        guardian: String,
        /// Time at which the guardian's powers expire, in Unix seconds.
        sunset: u64,
    }
    /// An ownership transfer was proposed or accepted.
    "mars_ownership" OwnershipChanged {
        /// Current owner.
        owner: String,
        /// The pending owner, or `none`.
        pending_owner: String,
    }
    /// A feeder reported a price.
    "mars_feed" Feed {
        /// Feeder that submitted the price.
        feeder: Addr,
        /// Asset being priced.
        asset: Asset,
        /// US dollars per whole token.
        price: Decimal,
        /// Observation time, in Unix seconds.
        time: u64,
        /// Median of all fresh reports, or `none` if there are too few.
        median: String,
    }
    /// The price source of an asset was set or removed.
    "mars_source" SourceSet {
        /// The asset being configured.
        asset: Asset,
        /// The source as JSON, or `none`.
        source: String,
    }
    /// XMS was staked or restaked.
    "mars_stake" Staked {
        /// Owner of the stake.
        staker: Addr,
        /// XMS added, in uxms.
        amount: Uint128,
        /// The account's resulting stake, in uxms.
        stake: Uint128,
        /// Resulting total stake, in uxms.
        staked: Uint128,
    }
    /// XMS was unstaked and is unbonding.
    "mars_unstake" Unstaked {
        /// Owner of the stake.
        staker: Addr,
        /// XMS unstaked, in uxms.
        amount: Uint128,
        /// The account's remaining stake, in uxms.
        stake: Uint128,
        /// Remaining total stake, in uxms.
        staked: Uint128,
        /// End of the unbonding period, in Unix seconds.
        release: u64,
    }
    /// Unbonded XMS was paid out.
    "mars_withdraw" Withdrawn {
        /// The recipient.
        staker: Addr,
        /// XMS paid, in uxms.
        amount: Uint128,
    }
    /// Staking rewards were paid out or restaked.
    "mars_claim" Claimed {
        /// Account that earned the rewards.
        staker: Addr,
        /// XMS claimed, in uxms.
        amount: Uint128,
        /// Whether the rewards were restaked.
        restaked: bool,
    }
    /// The voting power of staked or vesting XMS was delegated or undelegated.
    "mars_delegate" Delegated {
        /// Owner of the stake.
        staker: Addr,
        /// Previous delegate.
        from: Addr,
        /// New delegate.
        to: Addr,
        /// Voting power moved, in uxms.
        amount: Uint128,
    }
    /// A reward stream was started or topped up.
    "mars_stream" Streamed {
        /// Account that sent the XMS.
        sender: Addr,
        /// Stream type: `emission` or `buy_back`.
        stream: String,
        /// XMS added, in uxms.
        amount: Uint128,
        /// Rewards to distribute, including the remainder of the previous stream, in uxms.
        total: Uint128,
        /// Duration in seconds.
        duration: u64,
    }
    /// A proposal was submitted.
    "mars_proposal" Proposed {
        /// The proposal ID.
        proposal: u64,
        /// Account that submitted the proposal.
        proposer: Addr,
        /// Whether the proposal needs the heavy quorum.
        heavy: bool,
        /// Number of messages.
        messages: u64,
        /// Start of the voting period, in Unix seconds.
        starts: u64,
        /// End of the voting period (exclusive), in Unix seconds.
        ends: u64,
    }
    /// A vote was cast.
    "mars_vote" Voted {
        /// The proposal ID.
        proposal: u64,
        /// Account that voted.
        voter: Addr,
        /// `for`, `against` or `abstain`.
        choice: Choice,
        /// Voting power, in uxms.
        power: Uint128,
    }
    /// A passed proposal was queued, which starts its timelock.
    "mars_queue" Queued {
        /// The proposal ID.
        proposal: u64,
        /// Timelock in seconds.
        timelock: u64,
        /// Whether the timelock was doubled.
        doubled: bool,
        /// Earliest execution time, in Unix seconds.
        eta: u64,
        /// Latest execution time, in Unix seconds.
        expires: u64,
    }
    /// A proposal was executed.
    "mars_execute" Executed {
        /// The proposal ID.
        proposal: u64,
        /// The caller.
        sender: Addr,
        /// Number of messages.
        messages: u64,
    }
    /// One of a proposal's messages was executed.
    "mars_message" MessageExecuted {
        /// The proposal ID.
        proposal: u64,
        /// Position of the message in the proposal, starting at 1.
        message: u64,
    }
    /// The guardian vetoed a proposal.
    "mars_veto" Vetoed {
        /// The proposal ID.
        proposal: u64,
        /// The guardian.
        sender: Addr,
        /// Reason given by the guardian.
        reason: String,
    }
    /// A proposal was cancelled.
    "mars_cancel" Cancelled {
        /// The proposal ID.
        proposal: u64,
        /// The caller.
        sender: Addr,
    }
    /// The DAO's parameters or registries were changed.
    "mars_dao" DaoSet {
        /// Name of the message that made the change.
        what: String,
    }
    /// An empty pool was created.
    "mars_pool" PoolCreated {
        /// The pool ID.
        pool: u32,
        /// Pool type: `constant_product` or `stable`.
        kind: String,
        /// The pool's assets, in order.
        assets: String,
        /// LP token of the pool.
        lp_token: Addr,
        /// Account that created the pool.
        creator: Addr,
    }
    /// The owner changed a pool setting or a contract-wide swap setting.
    "mars_pool_set" PoolSet {
        /// The pool ID, or 0 for a contract-wide setting.
        pool: u32,
        /// Identifies the setting that changed.
        what: String,
    }
    /// Liquidity was added to a pool.
    "mars_liquidity_added" LiquidityAdded {
        /// The pool ID.
        pool: u32,
        /// Account that paid.
        sender: Addr,
        /// Account that received the LP tokens.
        recipient: Addr,
        /// Amounts added, in base units of the pool's assets.
        amounts: String,
        /// Imbalance fees, in base units of the pool's assets.
        fees: String,
        /// LP tokens minted, in base units.
        lp: Uint128,
        /// Resulting LP token supply, in base units.
        lp_supply: Uint128,
    }
    /// Liquidity was withdrawn from a pool.
    "mars_liquidity_removed" LiquidityRemoved {
        /// The pool ID.
        pool: u32,
        /// Account that sent the LP tokens.
        sender: Addr,
        /// Account that received the assets.
        recipient: Addr,
        /// LP tokens burned, in base units.
        lp: Uint128,
        /// Amounts withdrawn, in base units of the pool's assets.
        amounts: String,
        /// Imbalance fees, in base units of the pool's assets.
        fees: String,
        /// Resulting LP token supply, in base units.
        lp_supply: Uint128,
    }
    /// A swap was executed. One `mars_hop` per pool follows, in the order of the route.
    "mars_swap" Swapped {
        /// Account that paid.
        sender: Addr,
        /// Account that received the swap output.
        recipient: Addr,
        /// Asset that was paid.
        offer: Asset,
        /// Amount paid, in base units.
        offered: Uint128,
        /// Asset that was bought.
        ask: Asset,
        /// Amount received, in base units.
        received: Uint128,
        /// Pool IDs along the route.
        route: String,
    }
    /// One hop of a swap route was executed.
    "mars_hop" Hopped {
        /// The pool ID.
        pool: u32,
        /// Asset that was paid to the pool.
        offer: Asset,
        /// Amount paid, in base units.
        offered: Uint128,
        /// Asset that was bought.
        ask: Asset,
        /// Amount bought, in base units, after fees.
        received: Uint128,
        /// Total fee, in base units of the asset bought.
        fee: Uint128,
        /// The protocol's share of the fee, in base units of the asset bought.
        protocol_fee: Uint128,
    }
    /// The protocol's fees in one asset were sent to the fee collector.
    "mars_fees" FeesCollected {
        /// The caller.
        sender: Addr,
        /// The fee collector.
        collector: Addr,
        /// Asset in which the fees were collected.
        asset: Asset,
        /// Amount, in base units of the asset.
        amount: Uint128,
    }
    /// The fee collector swapped an asset for XMS.
    "mars_fees_converted" FeesConverted {
        /// The caller.
        sender: Addr,
        /// Asset that was swapped.
        asset: Asset,
        /// Amount, in base units of the asset.
        amount: Uint128,
        /// Value of the input at the pools' average prices, in uxms.
        fair: Uint128,
        /// Minimum output, in uxms.
        min_out: Uint128,
        /// XMS bought, in uxms.
        xms: Uint128,
    }
    /// The fee collector distributed XMS.
    "mars_fees_distributed" FeesDistributed {
        /// The caller.
        sender: Addr,
        /// XMS streamed to stakers, in uxms.
        to_stakers: Uint128,
        /// XMS burned, in uxms.
        burned: Uint128,
        /// XMS retained for the owner, in uxms.
        retained: Uint128,
    }
    /// The owner withdrew retained XMS, or an asset with no swap route, from the fee collector.
    "mars_fees_withdrawn" FeesWithdrawn {
        /// The recipient.
        recipient: Addr,
        /// Asset that was withdrawn.
        asset: Asset,
        /// Amount, in base units of the asset.
        amount: Uint128,
    }
    /// The route from an asset to XMS was set or removed.
    "mars_route" RouteSet {
        /// The asset being configured.
        asset: Asset,
        /// Pool IDs along the route, or `none`.
        pools: String,
    }
    /// A vesting plan was opened or funded, or its XMS was assigned or withdrawn.
    "mars_plan" PlanSet {
        /// Grantor of the vesting plan.
        grantor: Addr,
        /// Name of the vesting plan.
        plan: String,
        /// Total funding net of withdrawals, in uxms.
        funded: Uint128,
        /// XMS assigned to accounts, in uxms.
        assigned: Uint128,
    }
    /// An account received vesting XMS.
    "mars_grant" Granted {
        /// Account that made the grant.
        grantor: Addr,
        /// Name of the vesting plan, or `harvest` for rewards.
        plan: String,
        /// Recipient.
        account: Addr,
        /// Total grant, vested and unvested, in uxms.
        amount: Uint128,
    }
    /// Vested XMS was paid out.
    "mars_vested" Vested {
        /// Recipient.
        account: Addr,
        /// XMS paid, in uxms.
        amount: Uint128,
        /// The account's unvested balance, in uxms.
        locked: Uint128,
    }
    /// A vesting balance was transferred to a new beneficiary.
    "mars_beneficiary" BeneficiaryChanged {
        /// Previous owner.
        from: Addr,
        /// New owner.
        to: Addr,
        /// Amount transferred, vested and unvested, in uxms.
        amount: Uint128,
    }
    /// An airdrop campaign was opened, topped up, extended or cancelled.
    "mars_campaign" CampaignSet {
        /// Label of the campaign.
        campaign: String,
        /// Merkle root of the recipient list, in hex.
        root: String,
        /// Number of airdrop recipients.
        leaves: u32,
        /// Start of the claim period, in Unix seconds.
        start: u64,
        /// End of the claim period (exclusive), in Unix seconds.
        end: u64,
        /// Unclaimed XMS, in uxms.
        left: Uint128,
    }
    /// An account claimed its airdrop allocation.
    "mars_airdrop" Airdropped {
        /// Label of the campaign.
        campaign: String,
        /// Index in the recipient list.
        index: u32,
        /// Recipient.
        account: Addr,
        /// Amount claimed, in uxms.
        amount: Uint128,
        /// Whether the XMS vests.
        vests: bool,
    }
    /// The unclaimed remainder of an airdrop was swept to the owner.
    "mars_swept" Swept {
        /// Label of the campaign.
        campaign: String,
        /// Recipient.
        recipient: Addr,
        /// Amount swept, in uxms.
        amount: Uint128,
    }
    /// A pool's reward stream was recalculated.
    "mars_farm" FarmPlanned {
        /// The pool ID.
        pool: u32,
        /// The pool's reward weight, relative to the sum of all weights.
        weight: u16,
        /// Rewards left to distribute, in uxms.
        total: Uint128,
        /// Stream duration in seconds, excluding any time below the minimum stake.
        duration: u64,
    }
    /// The owner withdrew XMS from a reward budget.
    "mars_budget_recovered" BudgetRecovered {
        /// Reward budget: `mining` or `trades`.
        purpose: String,
        /// Recipient.
        recipient: Addr,
        /// Amount withdrawn, in uxms.
        amount: Uint128,
    }
    /// LP tokens were staked for rewards.
    "mars_lp_staked" LpStaked {
        /// The pool ID.
        pool: u32,
        /// Owner of the LP tokens.
        staker: Addr,
        /// LP tokens staked, in base units.
        lp: Uint128,
        /// The account's resulting stake, in LP token base units.
        stake: Uint128,
        /// The pool's resulting total stake, in LP token base units.
        staked: Uint128,
    }
    /// Staked LP tokens were withdrawn.
    "mars_lp_unstaked" LpUnstaked {
        /// The pool ID.
        pool: u32,
        /// Owner of the LP tokens.
        staker: Addr,
        /// LP tokens withdrawn, in base units.
        lp: Uint128,
        /// The account's resulting stake, in LP token base units.
        stake: Uint128,
        /// The pool's resulting total stake, in LP token base units.
        staked: Uint128,
    }
    /// Liquidity mining or trading rewards were harvested into vesting.
    "mars_harvest" Harvested {
        /// Owner of the rewards.
        staker: Addr,
        /// Reward source: `pools` for liquidity mining, or `days` for trading rewards.
        source: String,
        /// The pool IDs or day numbers that were harvested.
        entries: String,
        /// Amount harvested, in uxms.
        amount: Uint128,
    }
    /// A day's trading rewards were finalized by the first claim.
    "mars_trade_day" TradeDay {
        /// Day number: Unix time ÷ 86,400, rounded down.
        day: u32,
        /// Fees eligible for trading rewards, in µUSD.
        fees: Uint128,
        /// XMS price used to calculate the rewards, in USD.
        price: Decimal,
        /// Total trading rewards for the day, in uxms.
        grant: Uint128,
    }
    /// An account deposited into the genesis event or the token sale.
    "mars_raise_deposit" RaiseDeposited {
        /// The account.
        account: Addr,
        /// Amount, in base units of the asset.
        amount: Uint128,
        /// Total deposit of the account, in base units of the asset.
        deposit: Uint128,
        /// The account's bonus weight, in base units × seconds. Always 0 in a sale.
        weight: Uint128,
        /// Total deposits, in base units of the asset.
        deposits: Uint128,
    }
    /// The genesis event launched, or the token sale was finalized.
    "mars_raise_closed" RaiseClosed {
        /// Sender of the message.
        sender: Addr,
        /// Total deposits, in base units of the asset.
        deposits: Uint128,
        /// Accepted deposits, in base units of the asset.
        accepted: Uint128,
        /// USDM allocated to depositors, in uusdm. Always 0 in a sale.
        usdm: Uint128,
        /// XMS allocated to depositors, in uxms.
        xms: Uint128,
    }
    /// A depositor claimed USDM, XMS, a bonus or a refund.
    "mars_raise_claim" RaiseClaimed {
        /// The account.
        account: Addr,
        /// Claim type: `usdm`, `refund`, `bonus` or `xms`.
        part: String,
        /// Amount claimed, in base units.
        amount: Uint128,
    }
    /// The genesis event or the token sale was cancelled, and all deposits are refundable.
    "mars_raise_cancelled" RaiseCancelled {
        /// The owner or the guardian.
        sender: Addr,
        /// Total deposits, in base units of the asset.
        deposits: Uint128,
    }
    /// The first liquidity deposit opened a new maturity.
    "mars_date_opened" DateOpened {
        /// Maturity, in Unix seconds.
        date: u64,
        /// First liquidity provider.
        account: Addr,
        /// Annual interest rate at zero utilization, in bp.
        floor: u16,
        /// Rate increase from zero to full utilization, in bp.
        slope: u16,
    }
    /// Notes were bought from a maturity's pool.
    "mars_notes_bought" NotesBought {
        /// Maturity of the notes, in Unix seconds.
        date: u64,
        /// Account that received the notes.
        account: Addr,
        /// Amount of notes, in base units.
        notes: Uint128,
        /// USDM paid, in uusdm.
        usdm: Uint128,
        /// Fee included in the payment, in uusdm.
        fee: Uint128,
        /// The account's resulting note balance, in base units.
        held: Uint128,
    }
    /// Notes were sold to a maturity's pool.
    "mars_notes_sold" NotesSold {
        /// Maturity of the notes, in Unix seconds.
        date: u64,
        /// Account that sold the notes.
        account: Addr,
        /// Amount of notes, in base units.
        notes: Uint128,
        /// USDM received, in uusdm.
        usdm: Uint128,
        /// USDM deducted as a fee, in uusdm.
        fee: Uint128,
        /// The account's resulting note balance, in base units.
        held: Uint128,
    }
    /// Notes were transferred.
    "mars_notes_moved" NotesMoved {
        /// Maturity of the notes, in Unix seconds.
        date: u64,
        /// Previous owner.
        from: Addr,
        /// New owner.
        to: Addr,
        /// Amount of notes, in base units.
        notes: Uint128,
    }
    /// Matured notes were paid out, in full or in part.
    "mars_notes_paid" NotesPaid {
        /// Maturity of the notes, in Unix seconds.
        date: u64,
        /// Owner of the notes.
        account: Addr,
        /// USDM paid for notes, in uusdm.
        usdm: Uint128,
        /// Cumulative payout to the account for these notes, in uusdm.
        received: Uint128,
    }
    /// USDM and notes were added to a maturity's pool.
    "mars_term_provided" TermProvided {
        /// Maturity of the pool, in Unix seconds.
        date: u64,
        /// The provider.
        account: Addr,
        /// USDM provided, in uusdm.
        usdm: Uint128,
        /// Notes provided, in base units.
        notes: Uint128,
        /// Pool shares minted.
        units: Uint128,
        /// The account's resulting pool shares.
        held: Uint128,
    }
    /// USDM and notes were withdrawn from a maturity's pool.
    "mars_term_withdrawn" TermWithdrawn {
        /// Maturity of the pool, in Unix seconds.
        date: u64,
        /// The provider.
        account: Addr,
        /// Pool shares burned.
        units: Uint128,
        /// USDM withdrawn, in uusdm.
        usdm: Uint128,
        /// Notes withdrawn, in base units.
        notes: Uint128,
        /// The account's remaining pool shares.
        held: Uint128,
    }
    /// Loan collateral was deposited, withdrawn or rolled over to another maturity.
    "mars_collateral_moved" CollateralMoved {
        /// Maturity of the loan, in Unix seconds.
        date: u64,
        /// The borrower.
        borrower: Addr,
        /// The collateral.
        asset: Asset,
        /// Amount, in base units of the asset.
        amount: Uint128,
        /// `in` if collateral was added, or `out` if it was removed.
        direction: String,
        /// The loan's resulting collateral, in base units of the asset.
        collateral: Uint128,
    }
    /// A borrower took on debt by minting and selling notes.
    "mars_borrowed" Borrowed {
        /// Maturity of the loan, in Unix seconds.
        date: u64,
        /// The borrower.
        borrower: Addr,
        /// The collateral.
        asset: Asset,
        /// Notes minted, in base units.
        notes: Uint128,
        /// Loan proceeds, in uusdm.
        usdm: Uint128,
        /// USDM deducted as a fee, in uusdm.
        fee: Uint128,
        /// The loan's resulting debt, in micro-notes.
        debt: Uint128,
    }
    /// A loan was repaid, in full or in part.
    "mars_repaid" Repaid {
        /// Maturity of the loan, in Unix seconds.
        date: u64,
        /// The borrower.
        borrower: Addr,
        /// Account that paid.
        sender: Addr,
        /// The collateral.
        asset: Asset,
        /// Debt repaid, in micro-notes.
        notes: Uint128,
        /// USDM paid, in uusdm.
        usdm: Uint128,
        /// The loan's resulting debt, in micro-notes.
        debt: Uint128,
    }
    /// A loan was liquidated or auctioned, or it was foreclosed without a payment.
    "mars_liquidated" Liquidated {
        /// Maturity of the loan, in Unix seconds.
        date: u64,
        /// The borrower.
        borrower: Addr,
        /// Account that paid.
        sender: Addr,
        /// The collateral.
        asset: Asset,
        /// USDM paid, in uusdm.
        usdm: Uint128,
        /// Collateral seized, in base units.
        taken: Uint128,
        /// The loan's resulting debt, in micro-notes.
        debt: Uint128,
        /// The loan's resulting collateral, in base units of the asset.
        collateral: Uint128,
    }
    /// An auction of an overdue loan's unpriced collateral was started or advanced.
    "mars_auction" Auction {
        /// Maturity of the loan, in Unix seconds.
        date: u64,
        /// The borrower.
        borrower: Addr,
        /// The caller.
        sender: Addr,
        /// The collateral.
        asset: Asset,
        /// Elapsed auction time, in seconds.
        elapsed: u64,
        /// Largest possible bid, in uusdm.
        max_bid: Uint128,
        /// Collateral that the largest bid would buy, in base units.
        lot: Uint128,
    }
    /// A noteholder claimed foreclosed collateral.
    "mars_collateral_claimed" CollateralClaimed {
        /// Maturity of the notes, in Unix seconds.
        date: u64,
        /// The noteholder.
        account: Addr,
        /// The collateral.
        asset: Asset,
        /// Amount, in base units of the asset.
        amount: Uint128,
    }
    /// Bad debt was written off.
    "mars_loss" Lost {
        /// Maturity of the loan, in Unix seconds.
        date: u64,
        /// Notes written off, in base units.
        notes: Uint128,
        /// Loss covered by the reserve, in uusdm.
        covered: Uint128,
        /// Total uncovered bad debt for this maturity, in micro-notes.
        lost: Uint128,
    }
    /// The loss reserve was funded, covered bad debt or paid out its surplus.
    "mars_term_reserve" TermReserve {
        /// The caller.
        sender: Addr,
        /// Reserve operation: `fund`, `make_good` (bad debt covered) or `collect`.
        what: String,
        /// Amount moved, in uusdm.
        amount: Uint128,
        /// Resulting reserve balance, in uusdm.
        reserve: Uint128,
    }
    /// A collateral asset was listed or updated.
    "mars_collateral" CollateralSet {
        /// The asset.
        asset: Asset,
        /// Debt ceiling for this collateral, in micro-notes.
        cap: Uint128,
        /// Whether new borrowing is enabled.
        open: bool,
    }
    /// A merchant was registered or updated.
    "mars_merchant" MerchantSet {
        /// The merchant ID.
        merchant: u32,
        /// The merchant's owner.
        owner: Addr,
        /// Account that receives payments.
        payout: Addr,
        /// The merchant's name, which need not be unique.
        name: String,
    }
    /// An invoice was paid.
    "mars_payment" Paid {
        /// The merchant ID.
        merchant: u32,
        /// The invoice ID.
        invoice: String,
        /// Payment sequence number, starting at 1.
        count: u64,
        /// Account that paid.
        payer: Addr,
        /// Account that receives refunds.
        refund_to: Addr,
        /// Payment asset.
        asset: Asset,
        /// Amount, in base units of the asset.
        paid: Uint128,
        /// Invoice amount, in uusdm.
        usdm: Uint128,
        /// USDM deducted as a fee, in uusdm.
        fee: Uint128,
        /// USDM that the merchant received, in uusdm.
        net: Uint128,
        /// The recipient.
        payout: Addr,
    }
    /// A payment was refunded, in full or in part.
    "mars_refund" Refunded {
        /// The merchant ID.
        merchant: u32,
        /// The invoice ID.
        invoice: String,
        /// Amount of this refund, in uusdm.
        usdm: Uint128,
        /// Total refunded so far, in uusdm.
        refunded: Uint128,
        /// USDM that can still be refunded, in uusdm.
        left: Uint128,
    }
    /// An NFT drop was created or updated.
    "mars_drop" DropSet {
        /// The drop ID.
        drop: u32,
        /// Name of the drop.
        name: String,
        /// Maximum number of tokens.
        supply: u32,
        /// End of the mint period (inclusive), in Unix seconds.
        end: u64,
    }
    /// A membership token was minted.
    "mars_minted" Minted {
        /// The token ID.
        token_id: u64,
        /// The drop ID.
        drop: u32,
        /// The token's serial number within its drop.
        number: u32,
        /// The recipient.
        owner: Addr,
        /// Price, in uusdm or uxms.
        price: Uint128,
    }
    /// An item NFT was burned to upgrade another.
    "mars_forged" Forged {
        /// ID of the upgraded token.
        token_id: u64,
        /// ID of the token that was burned.
        burned: u64,
        /// The upgraded token's new level.
        level: u8,
        /// Owner of both tokens.
        owner: Addr,
    }
    /// A membership NFT was equipped or unequipped, or a listener contract could not be notified of the
    /// change.
    "mars_worn" Worn {
        /// The account.
        account: Addr,
        /// The account's resulting boost, in bp.
        boost: u16,
        /// Whether a listener contract has yet to be notified of the new boost.
        behind: bool,
    }
    /// A reward round for a drop's tokens was funded, claimed or ended.
    "mars_token_reward" TokenReward {
        /// The drop ID.
        drop: u32,
        /// Round number.
        round: u32,
        /// Reward operation: `fund`, `claim` or `end`.
        what: String,
        /// XMS received or paid, in uxms.
        amount: Uint128,
        /// Unclaimed XMS, in uxms.
        left: Uint128,
    }
    /// A staker's reward boost changed.
    "mars_boost" Boosted {
        /// Owner of the stake.
        staker: Addr,
        /// Reward boost in bp, applied to at most 100,000 XMS of the stake.
        boost: u16,
        /// Total reward weight added by boosts, in uxms.
        bonus: Uint128,
    }
    /// An LP staker's reward boost changed.
    "mars_lp_boost" LpBoosted {
        /// The pool ID.
        pool: u32,
        /// Owner of the stake.
        staker: Addr,
        /// Reward boost in bp, applied to at most `min_staked` LP tokens.
        boost: u16,
        /// Total reward weight added by boosts, in LP token base units.
        bonus: Uint128,
    }
    /// USDM or XMS was sent to another chain.
    "mars_bridge_out" BridgedOut {
        /// The sender.
        sender: Addr,
        /// Channel on this chain.
        channel: String,
        /// Recipient on the other chain.
        receiver: String,
        /// Token contract.
        token: Addr,
        /// Amount, in base units of the token.
        amount: Uint128,
        /// Transfer timeout, in Unix seconds.
        timeout: u64,
    }
    /// USDM or XMS returned from another chain.
    "mars_bridge_home" BridgedHome {
        /// Sender on the other chain.
        sender: String,
        /// Channel on this chain.
        channel: String,
        /// The recipient.
        receiver: Addr,
        /// Token contract.
        token: Addr,
        /// Amount, in base units of the token.
        amount: Uint128,
    }
    /// The destination chain acknowledged an outbound transfer.
    "mars_bridge_arrived" BridgeArrived {
        /// The sender.
        sender: Addr,
        /// Channel on this chain.
        channel: String,
        /// Token contract.
        token: Addr,
        /// Amount, in base units of the token.
        amount: Uint128,
    }
    /// A transfer failed on the other chain or timed out, and was refunded.
    "mars_bridge_refunded" BridgeRefunded {
        /// The sender.
        sender: Addr,
        /// Channel on this chain.
        channel: String,
        /// Token contract.
        token: Addr,
        /// Amount, in base units of the token.
        amount: Uint128,
    }
    /// A failed refund was recorded, or was later claimed.
    "mars_bridge_owed" BridgeOwed {
        /// Account that the refund is owed to.
        owner: Addr,
        /// Token contract.
        token: Addr,
        /// Amount still owed, in base units.
        amount: Uint128,
    }
    /// A token was listed on a channel, or its limits were changed.
    "mars_bridge_lane" LaneSet {
        /// Channel on this chain.
        channel: String,
        /// Token contract.
        token: Addr,
        /// Daily outbound limit, in base units.
        out: Uint128,
        /// Minimum daily inbound limit, in base units.
        home: Uint128,
    }
    /// A channel was connected, or closed by the other chain.
    "mars_bridge_channel" BridgeChannel {
        /// Channel on this chain.
        channel: String,
        /// Connection on this chain.
        connection: String,
        /// Channel on the other chain.
        counterparty: String,
        /// Whether the channel is closed.
        closed: bool,
    }
    /// Conversion between a token and its bank coin was enabled.
    "mars_coins_opened" CoinsOpened {
        /// Account whose tokens were locked and burned.
        sender: Addr,
        /// Denom of the coin.
        denom: String,
        /// Tokens locked to back the coins already in circulation, in base units.
        locked: Uint128,
        /// Tokens burned because the corresponding native coins no longer exist, in base units.
        burned: Uint128,
    }
    /// cw20 tokens were converted to native coins.
    "mars_to_coins" ToCoins {
        /// Account whose tokens were locked.
        owner: Addr,
        /// Account that received the coins.
        recipient: Addr,
        /// Denom of the coin.
        denom: String,
        /// Amount, in base units of the coin.
        amount: Uint128,
    }
    /// Native coins were converted to cw20 tokens.
    "mars_from_coins" FromCoins {
        /// Account that received the tokens.
        owner: Addr,
        /// Denom of the coin.
        denom: String,
        /// Amount, in base units of the coin.
        amount: Uint128,
    }
    /// Locked cw20 tokens were burned because the native coins they backed are unrecoverable.
    "mars_lost_burned" LostBurned {
        /// Denom of the coin.
        denom: String,
        /// Amount, in base units of the coin.
        amount: Uint128,
    }
    /// The gateway executed an order.
    "mars_gateway_order" GatewayOrder {
        /// Account on this chain that owns the output.
        owner: Addr,
        /// Local channel on which the order arrived, or `none` for the `order` message.
        channel: String,
        /// Packet sequence number, or 0 for the `order` message.
        sequence: u64,
        /// Output denom.
        denom: String,
        /// Amount, in base units of the coin. For a payment, this is the change, which may be 0.
        amount: Uint128,
        /// The owner, or the owner's outbox if the output is forwarded.
        recipient: Addr,
    }
    /// Coins that arrived without an order were swept from the gateway.
    "mars_gateway_swept" GatewaySwept {
        /// The recipient.
        recipient: Addr,
        /// Denom of the coin.
        denom: String,
        /// Amount, in base units of the coin.
        amount: Uint128,
    }
    /// An outbox sent coins to another chain.
    "mars_outbox_sent" OutboxSent {
        /// Account entitled to any refund.
        owner: Addr,
        /// Channel on this chain.
        channel: String,
        /// Recipient on the other chain.
        receiver: String,
        /// Denom of the coin.
        denom: String,
        /// Amount, in base units of the coin.
        amount: Uint128,
    }
    /// An outbox paid a refund to its owner.
    "mars_outbox_withdrawn" OutboxWithdrawn {
        /// Account that was paid.
        owner: Addr,
        /// Denom of the coin.
        denom: String,
        /// Amount, in base units of the coin.
        amount: Uint128,
    }
    /// A delegator staked assets.
    "mars_venue_staked" VenueStaked {
        /// The staked asset.
        asset: Asset,
        /// Amount, in base units of the asset.
        amount: Uint128,
        /// The validator, or the staking contract of the external DAO.
        validator: String,
    }
    /// A delegator unstaked assets.
    "mars_venue_unstaked" VenueUnstaked {
        /// The staked asset.
        asset: Asset,
        /// Amount, in base units of the asset.
        amount: Uint128,
        /// The validator, or the staking contract of the external DAO.
        validator: String,
    }
    /// A delegator's owner chose its vote on a proposal.
    "mars_venue_decided" VenueDecided {
        /// Proposal ID on the chain or in the external DAO.
        proposal: u64,
        /// `yes`, `no`, `abstain` or `no_with_veto`.
        option: String,
    }
    /// A delegator voted.
    "mars_venue_voted" VenueVoted {
        /// Proposal ID on the chain or in the external DAO.
        proposal: u64,
        /// `yes`, `no`, `abstain` or `no_with_veto`.
        option: String,
    }
    /// A delegator returned assets to the treasury or the DAO.
    "mars_given_back" GivenBack {
        /// Asset that was sent.
        asset: Asset,
        /// Amount, in base units of the asset.
        amount: Uint128,
        /// The treasury or the DAO.
        recipient: Addr,
    }
    /// The treasury recorded the return of externally staked assets.
    "mars_taken_back" TakenBack {
        /// Contract that returned the assets.
        sender: Addr,
        /// Asset that was returned.
        asset: Asset,
        /// Amount, in base units of the asset.
        amount: Uint128,
    }
    /// USDM was locked for a transfer over Hyperlane.
    "mars_route_sent" RouteSent {
        /// Account that paid.
        sender: Addr,
        /// The other chain's domain.
        domain: u32,
        /// Account on the other chain, in hex without padding.
        recipient: String,
        /// What the recipient gets, in uusdm.
        amount: Uint128,
        /// The route's fee, paid on top, in uusdm.
        fee: Uint128,
        /// Keccak-256 hash of the message, in hex.
        message_id: String,
    }
    /// A return over Hyperlane was paid, in full or in part.
    "mars_route_returned" RouteReturned {
        /// The other chain's domain.
        domain: u32,
        /// Account that was paid.
        recipient: Addr,
        /// This installment, in uusdm.
        amount: Uint128,
        /// What remains to be paid, in uusdm.
        unpaid: Uint128,
        /// Keccak-256 hash of the message, in hex.
        message_id: String,
    }
    /// USDM was donated to a route's escrow.
    "mars_route_refilled" RouteRefilled {
        /// Account that paid.
        sender: Addr,
        /// The other chain's domain.
        domain: u32,
        /// Amount, in uusdm.
        amount: Uint128,
    }
    /// A Hyperlane validator announced where it publishes checkpoints.
    "mars_location_announced" LocationAnnounced {
        /// The validator's Ethereum address, in hex.
        validator: String,
    }
    /// For Hyperlane's agents: an outbound message.
    "mailbox_dispatch" MailboxDispatch {
        /// The whole message, in hex.
        message: String,
        /// The other chain's domain.
        destination: u32,
    }
    /// For Hyperlane's agents: the ID of an outbound message.
    "mailbox_dispatch_id" MailboxDispatchId {
        /// Keccak-256 hash of the message, in hex.
        message_id: String,
    }
    /// For Hyperlane's agents: an inbound message has been paid in full.
    "mailbox_process_id" MailboxProcessId {
        /// Keccak-256 hash of the message, in hex.
        message_id: String,
    }
    /// For Hyperlane's agents: a leaf was appended to the Merkle tree.
    "hpl_hook_merkle::post_dispatch" PostDispatch {
        /// Keccak-256 hash of the message, in hex.
        message_id: String,
        /// Index of the leaf.
        index: u32,
    }
}
