//! Every event of the contracts. docs/reference/messages.md is generated from this file.
//!
//! On the chain, the type of an event is the name given here with the prefix `wasm-`, and its attributes are
//! the fields in order. Lists are separated by commas.

use cosmwasm_std::{Addr, Decimal, Event, Uint128};

use crate::asset::Asset;
use crate::epoch::Epoch;
use crate::governance::Choice;
use crate::treasury::RecoveryCause;

/// Amounts in the format of event attributes.
pub fn list(amounts: &[Uint128]) -> String {
    amounts.iter().map(Uint128::to_string).collect::<Vec<_>>().join(",")
}

/// An event of a contract.
pub trait TypedEvent {
    /// Type without the prefix `wasm-`, which the chain adds.
    const TYPE: &'static str;
    /// Names of the attributes, in order.
    const ATTRIBUTES: &'static [&'static str];
}

/// Description of an event.
#[derive(Clone, Copy, Debug)]
pub struct EventKind {
    /// Type without the prefix `wasm-`, which the chain adds.
    pub name: &'static str,
    /// What happened.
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
        /// In units of the asset.
        amount: Uint128,
        /// US dollars credited per whole token.
        price: Decimal,
        /// µUSD, rounded down.
        value: Uint128,
        /// Fee, as uusdm that were not minted.
        fee: Uint128,
        /// uusdm minted.
        usdm: Uint128,
    }
    /// USDM was burned for XMS from the reserve.
    "mars_redeem" Redeem {
        /// Account that sent the USDM.
        sender: Addr,
        /// Account that received the XMS.
        recipient: Addr,
        /// uusdm burned.
        usdm: Uint128,
        /// US dollars per whole XMS.
        price: Decimal,
        /// Fee, as uxms that stay in the reserve.
        fee: Uint128,
        /// uxms paid.
        xms: Uint128,
        /// uxms left in the reserve.
        reserve: Uint128,
    }
    /// USDM was added to the redemption queue.
    "mars_claim_queued" ClaimQueued {
        /// Id of the claim. Claims are paid in this order.
        id: u64,
        /// Account that will be paid.
        owner: Addr,
        /// uusdm waiting.
        usdm: Uint128,
    }
    /// A queued claim was paid in full or in part.
    "mars_claim_settled" ClaimSettled {
        /// Id of the claim.
        id: u64,
        /// Account that was paid.
        owner: Addr,
        /// uusdm burned.
        burned: Uint128,
        /// uxms paid.
        paid: Uint128,
        /// US dollars per whole XMS.
        price: Decimal,
        /// uusdm returned because it is too little to be paid.
        returned: Uint128,
        /// uusdm still waiting.
        remaining: Uint128,
    }
    /// A queued claim was cancelled by its owner.
    "mars_claim_cancelled" ClaimCancelled {
        /// Id of the claim.
        id: u64,
        /// Account that received the USDM.
        owner: Addr,
        /// uusdm returned.
        returned: Uint128,
        /// uusdm burned as a fee.
        fee: Uint128,
    }
    /// USDM was burned for a share of the treasury's assets.
    "mars_basket_claimed" BasketClaimed {
        /// Account whose USDM was burned.
        owner: Addr,
        /// Account that received the assets.
        recipient: Addr,
        /// uusdm burned.
        usdm: Uint128,
        /// Id of the queued claim, or `none` if USDM was sent.
        claim: String,
        /// Amounts and their assets.
        paid: String,
    }
    /// The treasury added liquidity to a pool.
    "mars_allocated" Allocated {
        /// Account that called.
        sender: Addr,
        /// Id of the pool.
        pool: u32,
        /// uusdm minted for the pool.
        usdm: Uint128,
        /// Amounts added, in units of the pool's assets.
        amounts: String,
        /// LP units received.
        lp: Uint128,
        /// uusdm paid to the caller.
        reward: Uint128,
    }
    /// The treasury withdrew liquidity from a pool.
    "mars_removed" Removed {
        /// Id of the pool.
        pool: u32,
        /// LP units burned.
        lp: Uint128,
        /// Amounts received, in units of the pool's assets.
        amounts: String,
        /// uusdm received and burned.
        burned: Uint128,
        /// Whether it was withdrawn in recovery instead of by the owner.
        unwound: bool,
    }
    /// A position in a pool was registered or changed.
    "mars_position" PositionSet {
        /// Id of the pool.
        pool: u32,
        /// Maximum cost, µUSD.
        cap: Uint128,
        /// Whether liquidity can only be withdrawn.
        exit_only: bool,
    }
    /// The owner spent an external asset.
    "mars_spent" Spent {
        /// Asset that was spent.
        asset: Asset,
        /// In units of the asset.
        amount: Uint128,
        /// Account that received it.
        recipient: Addr,
    }
    /// Recovery started.
    "mars_recovery_started" RecoveryStarted {
        /// `shortage`, `depeg`, `no_price` or `declared`.
        cause: RecoveryCause,
        /// Block time, seconds.
        since: u64,
    }
    /// Recovery ended.
    "mars_recovery_ended" RecoveryEnded {
        /// `clock` if automatically, or `owner`.
        by: String,
    }
    /// An epoch was closed, which sets new limits.
    "mars_epoch" EpochClosed {
        /// First epoch in which these limits apply.
        epoch: Epoch,
        /// uxms in circulation.
        circulating: Uint128,
        /// uusdm that XMS supports before the ceiling is applied, or `none` if XMS has no price.
        raw: String,
        /// Ceiling in uusdm.
        ceiling: Uint128,
        /// Maximum user-owned uusdm: the lower of both; without a price, at most the previous cap.
        cap_user: Uint128,
        /// User-owned uusdm.
        user_owned: Uint128,
    }
    /// XMS was added to the redemption reserve.
    "mars_reserve_funded" ReserveFunded {
        /// Account that sent it.
        sender: Addr,
        /// uxms added.
        amount: Uint128,
        /// uxms in the reserve.
        reserve: Uint128,
    }
    /// A stablecoin was given to the treasury as surplus.
    "mars_surplus_funded" SurplusFunded {
        /// Account that sent it.
        sender: Addr,
        /// The stablecoin.
        asset: Asset,
        /// Units of it.
        amount: Uint128,
    }
    /// The owner withdrew XMS from the redemption reserve.
    "mars_reserve_withdrawn" ReserveWithdrawn {
        /// Account that received it.
        recipient: Addr,
        /// uxms withdrawn.
        amount: Uint128,
        /// uxms left in the reserve.
        reserve: Uint128,
    }
    /// An asset was registered, changed or delisted.
    "mars_asset" AssetSet {
        /// Asset that was changed.
        asset: Asset,
        /// Class of the asset, 1 to 5.
        level: u8,
        /// Decimals of the asset.
        decimals: u8,
        /// Maximum holding, in units of the asset.
        cap: Uint128,
        /// Whether it is accepted.
        listed: bool,
    }
    /// The registry of contracts that hold non-circulating XMS was changed.
    "mars_registry" RegistrySet {
        /// All registered contracts.
        contracts: String,
    }
    /// The owner replaced parameters, or the guardian lowered limits.
    "mars_limits" LimitsSet {
        /// Account that called.
        sender: Addr,
        /// What was changed.
        what: String,
    }
    /// A switch was paused.
    "mars_pause" Paused {
        /// Account that called.
        sender: Addr,
        /// Name of the switch.
        switch: String,
        /// First block time in seconds at which the pause has ended, or `owner` if it lasts until the owner
        /// lifts it.
        until: String,
    }
    /// The owner lifted a pause.
    "mars_unpause" Unpaused {
        /// The owner.
        sender: Addr,
        /// Name of the switch.
        switch: String,
    }
    /// The guardian was replaced or removed.
    "mars_guardian" GuardianSet {
        /// Its address, or `none`.
        guardian: String,
        /// First block time in seconds at which the guardian has no power.
        sunset: u64,
    }
    /// Ownership was offered or accepted.
    "mars_ownership" OwnershipChanged {
        /// Current owner.
        owner: String,
        /// Account that can accept the ownership, or `none`.
        pending_owner: String,
    }
    /// A feeder reported a price.
    "mars_feed" Feed {
        /// Account that reported.
        feeder: Addr,
        /// Asset of the price.
        asset: Asset,
        /// US dollars per whole token.
        price: Decimal,
        /// When it was observed, seconds.
        time: u64,
        /// Median of all fresh reports, or `none` if there are too few.
        median: String,
    }
    /// The price source of an asset was set or removed.
    "mars_source" SourceSet {
        /// Asset that was changed.
        asset: Asset,
        /// The source as JSON, or `none`.
        source: String,
    }
    /// XMS was staked, by sending it or by restaking.
    "mars_stake" Staked {
        /// Owner of the stake.
        staker: Addr,
        /// uxms added.
        amount: Uint128,
        /// uxms staked by this account now.
        stake: Uint128,
        /// uxms staked by all accounts now.
        staked: Uint128,
    }
    /// XMS was unstaked and is unbonding.
    "mars_unstake" Unstaked {
        /// Owner of the stake.
        staker: Addr,
        /// uxms unstaked.
        amount: Uint128,
        /// uxms still staked by this account.
        stake: Uint128,
        /// uxms still staked by all accounts.
        staked: Uint128,
        /// First block time at which it can be withdrawn, seconds.
        release: u64,
    }
    /// Unbonded XMS was paid out.
    "mars_withdraw" Withdrawn {
        /// Account that received it.
        staker: Addr,
        /// uxms paid.
        amount: Uint128,
    }
    /// Staking rewards were paid out or restaked.
    "mars_claim" Claimed {
        /// Account that earned them.
        staker: Addr,
        /// uxms claimed.
        amount: Uint128,
        /// Whether they were staked again.
        restaked: bool,
    }
    /// The votes of a stake or of vesting XMS were delegated or taken back.
    "mars_delegate" Delegated {
        /// Owner of the stake.
        staker: Addr,
        /// Account that voted with it before.
        from: Addr,
        /// Account that votes with it now.
        to: Addr,
        /// Votes, uxms.
        amount: Uint128,
    }
    /// A reward stream was started or topped up.
    "mars_stream" Streamed {
        /// Account that sent the XMS.
        sender: Addr,
        /// `emission` or `buy_back`.
        stream: String,
        /// uxms added.
        amount: Uint128,
        /// uxms to be distributed from now on, including what was left of the previous stream.
        total: Uint128,
        /// Duration in seconds.
        duration: u64,
    }
    /// A proposal was submitted.
    "mars_proposal" Proposed {
        /// Id of the proposal.
        proposal: u64,
        /// Account that submitted it.
        proposer: Addr,
        /// Whether it needs the heavy quorum.
        heavy: bool,
        /// Number of messages.
        messages: u64,
        /// First block time of voting, seconds.
        starts: u64,
        /// Block time at which voting has ended, seconds.
        ends: u64,
    }
    /// A vote was cast.
    "mars_vote" Voted {
        /// Id of the proposal.
        proposal: u64,
        /// Account that voted.
        voter: Addr,
        /// `for`, `against` or `abstain`.
        choice: Choice,
        /// Voting power, uxms.
        power: Uint128,
    }
    /// A passed proposal was queued, which starts its timelock.
    "mars_queue" Queued {
        /// Id of the proposal.
        proposal: u64,
        /// Timelock in seconds.
        timelock: u64,
        /// Whether the timelock was doubled.
        doubled: bool,
        /// First block time at which it can be executed, seconds.
        eta: u64,
        /// Last block time at which it can be executed, seconds.
        expires: u64,
    }
    /// A proposal was executed.
    "mars_execute" Executed {
        /// Id of the proposal.
        proposal: u64,
        /// Account that called.
        sender: Addr,
        /// Number of messages.
        messages: u64,
    }
    /// A message of a proposal was executed.
    "mars_message" MessageExecuted {
        /// Id of the proposal.
        proposal: u64,
        /// Number of the message, starting at 1.
        message: u64,
    }
    /// The guardian vetoed a proposal.
    "mars_veto" Vetoed {
        /// Id of the proposal.
        proposal: u64,
        /// The guardian.
        sender: Addr,
        /// Reason given by the guardian.
        reason: String,
    }
    /// A proposal was cancelled.
    "mars_cancel" Cancelled {
        /// Id of the proposal.
        proposal: u64,
        /// Account that called.
        sender: Addr,
    }
    /// The DAO's parameters or registries were changed.
    "mars_dao" DaoSet {
        /// Name of the message that changed them.
        what: String,
    }
    /// A pool was created, still without liquidity.
    "mars_pool" PoolCreated {
        /// Id of the pool.
        pool: u32,
        /// `constant_product` or `stable`.
        kind: String,
        /// Assets in the order of the pool.
        assets: String,
        /// LP token of the pool.
        lp_token: Addr,
        /// Account that created it.
        creator: Addr,
    }
    /// The owner changed a setting of a pool, or of new pools.
    "mars_pool_set" PoolSet {
        /// Id of the pool; 0 for the contract itself.
        pool: u32,
        /// What was changed.
        what: String,
    }
    /// Liquidity was added to a pool.
    "mars_liquidity_added" LiquidityAdded {
        /// Id of the pool.
        pool: u32,
        /// Account that paid.
        sender: Addr,
        /// Account that received the LP tokens.
        recipient: Addr,
        /// Amounts added, in units of the pool's assets.
        amounts: String,
        /// Fees for the imbalance, in units of the pool's assets.
        fees: String,
        /// LP units minted.
        lp: Uint128,
        /// Total LP units now.
        lp_supply: Uint128,
    }
    /// Liquidity was withdrawn from a pool.
    "mars_liquidity_removed" LiquidityRemoved {
        /// Id of the pool.
        pool: u32,
        /// Account that sent the LP tokens.
        sender: Addr,
        /// Account that received the assets.
        recipient: Addr,
        /// LP units burned.
        lp: Uint128,
        /// Amounts withdrawn, in units of the pool's assets.
        amounts: String,
        /// Fees for the imbalance, in units of the pool's assets.
        fees: String,
        /// Total LP units now.
        lp_supply: Uint128,
    }
    /// A swap was executed. One `mars_hop` per pool follows, in the order of the route.
    "mars_swap" Swapped {
        /// Account that paid.
        sender: Addr,
        /// Account that received the result.
        recipient: Addr,
        /// Asset that was paid.
        offer: Asset,
        /// Amount paid, in its units.
        offered: Uint128,
        /// Asset that was bought.
        ask: Asset,
        /// Amount received, in its units.
        received: Uint128,
        /// Ids of the pools.
        route: String,
    }
    /// One pool on the route of a swap.
    "mars_hop" Hopped {
        /// Id of the pool.
        pool: u32,
        /// Asset that was paid to the pool.
        offer: Asset,
        /// Amount paid, in its units.
        offered: Uint128,
        /// Asset that was bought.
        ask: Asset,
        /// Amount bought, in its units, after fees.
        received: Uint128,
        /// Total fee, in units of the asset bought.
        fee: Uint128,
        /// The protocol's share of the fee.
        protocol_fee: Uint128,
    }
    /// The protocol's fees in one asset were sent to the fee collector.
    "mars_fees" FeesCollected {
        /// Account that called.
        sender: Addr,
        /// The fee collector.
        collector: Addr,
        /// Asset of the fees.
        asset: Asset,
        /// In units of the asset.
        amount: Uint128,
    }
    /// The fee collector swapped an asset for XMS.
    "mars_fees_converted" FeesConverted {
        /// Account that called.
        sender: Addr,
        /// Asset that was swapped.
        asset: Asset,
        /// In units of the asset.
        amount: Uint128,
        /// uxms that it was worth at the pools' average prices.
        fair: Uint128,
        /// Minimum uxms accepted.
        min_out: Uint128,
        /// uxms bought.
        xms: Uint128,
    }
    /// The fee collector distributed XMS.
    "mars_fees_distributed" FeesDistributed {
        /// Account that called.
        sender: Addr,
        /// uxms streamed to stakers.
        to_stakers: Uint128,
        /// uxms burned.
        burned: Uint128,
        /// uxms retained for the owner.
        retained: Uint128,
    }
    /// The owner withdrew an asset without a route, or retained XMS.
    "mars_fees_withdrawn" FeesWithdrawn {
        /// Account that received it.
        recipient: Addr,
        /// Asset that was withdrawn.
        asset: Asset,
        /// In units of the asset.
        amount: Uint128,
    }
    /// The route from an asset to XMS was set or removed.
    "mars_route" RouteSet {
        /// Asset that was changed.
        asset: Asset,
        /// Ids of the pools, or `none`.
        pools: String,
    }
    /// A vesting plan was opened, funded, assigned or recovered from.
    "mars_plan" PlanSet {
        /// Grantor of the plan.
        grantor: Addr,
        /// Name of the plan.
        plan: String,
        /// uxms funded, without those withdrawn.
        funded: Uint128,
        /// uxms assigned to accounts.
        assigned: Uint128,
    }
    /// An account received vesting XMS.
    "mars_grant" Granted {
        /// Who assigned it.
        grantor: Addr,
        /// Name of the plan, or `harvest` for rewards.
        plan: String,
        /// Recipient.
        account: Addr,
        /// uxms, released or not.
        amount: Uint128,
    }
    /// Vesting paid out what was released.
    "mars_vested" Vested {
        /// Recipient.
        account: Addr,
        /// uxms paid.
        amount: Uint128,
        /// uxms of the account not released yet.
        locked: Uint128,
    }
    /// An account took over the vesting XMS of another.
    "mars_beneficiary" BeneficiaryChanged {
        /// Previous owner.
        from: Addr,
        /// New owner.
        to: Addr,
        /// uxms, released or not.
        amount: Uint128,
    }
    /// An airdrop campaign was opened, topped up or cancelled, or its end postponed.
    "mars_campaign" CampaignSet {
        /// Label of the campaign.
        campaign: String,
        /// Merkle root of the list, hexadecimal.
        root: String,
        /// Number of accounts in the list.
        leaves: u32,
        /// First block time at which claims are possible, seconds.
        start: u64,
        /// First block time at which claims are no longer possible, seconds.
        end: u64,
        /// uxms not claimed yet.
        left: Uint128,
    }
    /// An account claimed its part of an airdrop.
    "mars_airdrop" Airdropped {
        /// Label of the campaign.
        campaign: String,
        /// Index in the list.
        index: u32,
        /// Recipient.
        account: Addr,
        /// uxms.
        amount: Uint128,
        /// Whether the XMS vests.
        vests: bool,
    }
    /// The unclaimed rest of an airdrop was sent to the owner.
    "mars_swept" Swept {
        /// Label of the campaign.
        campaign: String,
        /// Recipient.
        recipient: Addr,
        /// uxms.
        amount: Uint128,
    }
    /// The rewards of a pool were recalculated.
    "mars_farm" FarmPlanned {
        /// Id of the pool.
        pool: u32,
        /// Share of the rate relative to the sum of all weights.
        weight: u16,
        /// uxms that it distributes from now on.
        total: Uint128,
        /// Duration in seconds, not counting time in which too little is staked.
        duration: u64,
    }
    /// The owner took back XMS from a budget for rewards.
    "mars_budget_recovered" BudgetRecovered {
        /// `mining` or `trades`.
        purpose: String,
        /// Recipient.
        recipient: Addr,
        /// uxms.
        amount: Uint128,
    }
    /// LP tokens were staked for rewards.
    "mars_lp_staked" LpStaked {
        /// Id of the pool.
        pool: u32,
        /// Owner of the LP tokens.
        staker: Addr,
        /// LP units added.
        lp: Uint128,
        /// LP units staked by the account afterwards.
        stake: Uint128,
        /// LP units staked by all accounts afterwards.
        staked: Uint128,
    }
    /// Staked LP tokens were withdrawn.
    "mars_lp_unstaked" LpUnstaked {
        /// Id of the pool.
        pool: u32,
        /// Owner of the LP tokens.
        staker: Addr,
        /// LP units withdrawn.
        lp: Uint128,
        /// LP units staked by the account afterwards.
        stake: Uint128,
        /// LP units staked by all accounts afterwards.
        staked: Uint128,
    }
    /// Rewards for liquidity or trades were moved to vesting.
    "mars_harvest" Harvested {
        /// Owner of the rewards.
        staker: Addr,
        /// `pools` or `days`.
        source: String,
        /// Ids of the pools, or numbers of the days.
        entries: String,
        /// uxms.
        amount: Uint128,
    }
    /// The first claim of a day determined the rewards for its trades.
    "mars_trade_day" TradeDay {
        /// Block time ÷ 86,400, rounded down.
        day: u32,
        /// Fees that count for rewards, µUSD.
        fees: Uint128,
        /// Price used, US dollars per whole XMS.
        price: Decimal,
        /// uxms for all traders.
        grant: Uint128,
    }
    /// An account deposited into genesis or paid into the sale.
    "mars_raise_deposit" RaiseDeposited {
        /// The account.
        account: Addr,
        /// In units of the asset.
        amount: Uint128,
        /// Total deposit of the account, in units of the asset.
        deposit: Uint128,
        /// Its weight for the bonus: units × seconds; 0 in a sale.
        weight: Uint128,
        /// All deposits, in units of the asset.
        deposits: Uint128,
    }
    /// Genesis was launched, or the sale finished.
    "mars_raise_closed" RaiseClosed {
        /// Sender of the message.
        sender: Addr,
        /// All deposits, in units of the asset.
        deposits: Uint128,
        /// Accepted deposits, in units of the asset.
        accepted: Uint128,
        /// uusdm for depositors; 0 in a sale.
        usdm: Uint128,
        /// uxms for depositors.
        xms: Uint128,
    }
    /// A depositor claimed a part.
    "mars_raise_claim" RaiseClaimed {
        /// The account.
        account: Addr,
        /// `usdm`, `refund`, `bonus` or `xms`.
        part: String,
        /// In units of what was paid.
        amount: Uint128,
    }
    /// Genesis or the sale was cancelled: every deposit can be claimed back.
    "mars_raise_cancelled" RaiseCancelled {
        /// The owner or the guardian.
        sender: Addr,
        /// All deposits, in units of the asset.
        deposits: Uint128,
    }
    /// The first provision opened a date for notes.
    "mars_date_opened" DateOpened {
        /// Block time at which its notes are due, seconds.
        date: u64,
        /// First provider.
        account: Addr,
        /// Yearly rate in bp while nothing is lent.
        floor: u16,
        /// How much higher it would be in bp if everything were lent.
        slope: u16,
    }
    /// Notes were bought from the pool of their date.
    "mars_notes_bought" NotesBought {
        /// Date of the notes.
        date: u64,
        /// Account that received them.
        account: Addr,
        /// Notes, in 10^-6.
        notes: Uint128,
        /// uusdm paid.
        usdm: Uint128,
        /// Part of it that is the fee.
        fee: Uint128,
        /// Notes of the account afterwards.
        held: Uint128,
    }
    /// Notes were sold to the pool of their date.
    "mars_notes_sold" NotesSold {
        /// Date of the notes.
        date: u64,
        /// Account that sold them.
        account: Addr,
        /// Notes, in 10^-6.
        notes: Uint128,
        /// uusdm received.
        usdm: Uint128,
        /// uusdm deducted as a fee.
        fee: Uint128,
        /// Notes of the account afterwards.
        held: Uint128,
    }
    /// Notes were transferred.
    "mars_notes_moved" NotesMoved {
        /// Date of the notes.
        date: u64,
        /// Previous owner.
        from: Addr,
        /// New owner.
        to: Addr,
        /// Notes, in 10^-6.
        notes: Uint128,
    }
    /// Notes were paid, in full or in part.
    "mars_notes_paid" NotesPaid {
        /// Date of the notes.
        date: u64,
        /// Owner of the notes.
        account: Addr,
        /// uusdm paid for notes.
        usdm: Uint128,
        /// uusdm that the account has received for them in all.
        received: Uint128,
    }
    /// USDM and notes were provided to the pool of a date.
    "mars_term_provided" TermProvided {
        /// Date of the pool.
        date: u64,
        /// The provider.
        account: Addr,
        /// uusdm provided.
        usdm: Uint128,
        /// Notes provided, in 10^-6.
        notes: Uint128,
        /// Units received.
        units: Uint128,
        /// Units of the account afterwards.
        held: Uint128,
    }
    /// USDM and notes were withdrawn from the pool of a date.
    "mars_term_withdrawn" TermWithdrawn {
        /// Date of the pool.
        date: u64,
        /// The provider.
        account: Addr,
        /// Units taken back.
        units: Uint128,
        /// uusdm withdrawn.
        usdm: Uint128,
        /// Notes withdrawn, in 10^-6.
        notes: Uint128,
        /// Units of the account afterwards.
        held: Uint128,
    }
    /// Collateral of a loan was added, withdrawn or taken along to another date.
    "mars_collateral_moved" CollateralMoved {
        /// Date of the loan.
        date: u64,
        /// The borrower.
        borrower: Addr,
        /// The collateral.
        asset: Asset,
        /// In units of the asset.
        amount: Uint128,
        /// `in` or `out`.
        direction: String,
        /// Collateral of the loan afterwards, in units of the asset.
        collateral: Uint128,
    }
    /// Notes were made and sold for a borrower.
    "mars_borrowed" Borrowed {
        /// Date of the loan.
        date: u64,
        /// The borrower.
        borrower: Addr,
        /// The collateral.
        asset: Asset,
        /// Notes made, in 10^-6.
        notes: Uint128,
        /// uusdm that they yielded.
        usdm: Uint128,
        /// uusdm deducted as a fee.
        fee: Uint128,
        /// Debt of the loan afterwards, in 10^-6 notes.
        debt: Uint128,
    }
    /// A loan was repaid, in full or in part.
    "mars_repaid" Repaid {
        /// Date of the loan.
        date: u64,
        /// The borrower.
        borrower: Addr,
        /// Account that paid.
        sender: Addr,
        /// The collateral.
        asset: Asset,
        /// Notes of debt repaid, in 10^-6.
        notes: Uint128,
        /// uusdm paid.
        usdm: Uint128,
        /// Debt of the loan afterwards, in 10^-6 notes.
        debt: Uint128,
    }
    /// A loan was liquidated or auctioned, or it was foreclosed without a payment.
    "mars_liquidated" Liquidated {
        /// Date of the loan.
        date: u64,
        /// The borrower.
        borrower: Addr,
        /// Account that paid.
        sender: Addr,
        /// The collateral.
        asset: Asset,
        /// uusdm paid.
        usdm: Uint128,
        /// Collateral taken, in units of the asset.
        taken: Uint128,
        /// Debt of the loan afterwards, in 10^-6 notes.
        debt: Uint128,
        /// Collateral of the loan afterwards, in units of the asset.
        collateral: Uint128,
    }
    /// The auction of overdue collateral without a price was started, or its clock was advanced.
    "mars_auction" Auction {
        /// Maturity of the loan.
        date: u64,
        /// The borrower.
        borrower: Addr,
        /// Account that called.
        sender: Addr,
        /// The collateral.
        asset: Asset,
        /// Seconds of the auction that have counted.
        elapsed: u64,
        /// Largest possible bid, uusdm.
        max_bid: Uint128,
        /// Units of the collateral that it would buy.
        lot: Uint128,
    }
    /// Notes were paid with foreclosed collateral.
    "mars_collateral_claimed" CollateralClaimed {
        /// Maturity of the notes.
        date: u64,
        /// Account that holds them.
        account: Addr,
        /// The collateral.
        asset: Asset,
        /// In units of the asset.
        amount: Uint128,
    }
    /// Debt was written off because its collateral did not suffice.
    "mars_loss" Lost {
        /// Date of the loan.
        date: u64,
        /// Notes written off, in 10^-6.
        notes: Uint128,
        /// uusdm that the reserve paid for them.
        covered: Uint128,
        /// Notes of the date that nobody pays, in all.
        lost: Uint128,
    }
    /// The reserve for losses was funded, made good a loss or paid out its surplus.
    "mars_term_reserve" TermReserve {
        /// Account that called.
        sender: Addr,
        /// `fund`, `make_good` or `collect`.
        what: String,
        /// uusdm.
        amount: Uint128,
        /// uusdm in the reserve afterwards.
        reserve: Uint128,
    }
    /// An asset was accepted as collateral, or changed.
    "mars_collateral" CollateralSet {
        /// The asset.
        asset: Asset,
        /// Maximum debt against it, in 10^-6 notes.
        cap: Uint128,
        /// Whether new debt is possible.
        open: bool,
    }
    /// A merchant was opened or changed.
    "mars_merchant" MerchantSet {
        /// Number of the merchant.
        merchant: u32,
        /// Its owner.
        owner: Addr,
        /// Account that receives payments.
        payout: Addr,
        /// Its name, which is not unique.
        name: String,
    }
    /// An invoice was paid.
    "mars_payment" Paid {
        /// Number of the merchant.
        merchant: u32,
        /// Id of the invoice.
        invoice: String,
        /// Number of the payment, from 1.
        count: u64,
        /// Account that paid.
        payer: Addr,
        /// Account that receives refunds.
        refund_to: Addr,
        /// Asset that was paid with.
        asset: Asset,
        /// In units of the asset.
        paid: Uint128,
        /// uusdm of the invoice.
        usdm: Uint128,
        /// uusdm deducted as a fee.
        fee: Uint128,
        /// uusdm that the merchant received.
        net: Uint128,
        /// Account that received it.
        payout: Addr,
    }
    /// A payment was refunded, in full or in part.
    "mars_refund" Refunded {
        /// Number of the merchant.
        merchant: u32,
        /// Id of the invoice.
        invoice: String,
        /// uusdm refunded now.
        usdm: Uint128,
        /// uusdm refunded in all.
        refunded: Uint128,
        /// uusdm that can still be refunded.
        left: Uint128,
    }
    /// A drop was created or changed.
    "mars_drop" DropSet {
        /// Number of the drop.
        drop: u32,
        /// Its name.
        name: String,
        /// Maximum number of tokens.
        supply: u32,
        /// Last block time at which tokens can be minted, seconds.
        end: u64,
    }
    /// A membership token was minted.
    "mars_minted" Minted {
        /// Id of the token.
        token_id: u64,
        /// Number of the drop.
        drop: u32,
        /// Number of the token in its drop.
        number: u32,
        /// Account that received it.
        owner: Addr,
        /// Price, in uusdm or uxms.
        price: Uint128,
    }
    /// An item was burned to raise the level of another one.
    "mars_forged" Forged {
        /// Id of the token that was raised.
        token_id: u64,
        /// Id of the token that was burned.
        burned: u64,
        /// Its level now.
        level: u8,
        /// Owner of both.
        owner: Addr,
    }
    /// A token was put on or taken off, or a listener failed when it was.
    "mars_worn" Worn {
        /// The account.
        account: Addr,
        /// Boost of the account afterwards, in bp.
        boost: u16,
        /// Whether a listener still has to be told.
        behind: bool,
    }
    /// A reward for the tokens of a drop was funded, claimed or ended.
    "mars_token_reward" TokenReward {
        /// Number of the drop.
        drop: u32,
        /// Number of the round.
        round: u32,
        /// `fund`, `claim` or `end`.
        what: String,
        /// uxms received or paid.
        amount: Uint128,
        /// uxms not claimed yet.
        left: Uint128,
    }
    /// The boost of a stake was changed.
    "mars_boost" Boosted {
        /// Owner of the stake.
        staker: Addr,
        /// In bp of at most 100,000 XMS.
        boost: u16,
        /// Sum of what boosts add to stakes, uxms.
        bonus: Uint128,
    }
    /// The boost of staked LP tokens was changed.
    "mars_lp_boost" LpBoosted {
        /// Number of the pool.
        pool: u32,
        /// Owner of the stake.
        staker: Addr,
        /// In bp of at most the minimum stake of the pool.
        boost: u16,
        /// Sum of what boosts add to stakes, LP units.
        bonus: Uint128,
    }
    /// USDM or XMS left for another chain.
    "mars_bridge_out" BridgedOut {
        /// Account that sent it.
        sender: Addr,
        /// Channel on this chain.
        channel: String,
        /// Recipient on the other chain.
        receiver: String,
        /// Token contract.
        token: Addr,
        /// In units of the token.
        amount: Uint128,
        /// Time from which it can no longer arrive, seconds.
        timeout: u64,
    }
    /// USDM or XMS returned from another chain.
    "mars_bridge_home" BridgedHome {
        /// Account on the other chain that sent it.
        sender: String,
        /// Channel on this chain.
        channel: String,
        /// Account that received it.
        receiver: Addr,
        /// Token contract.
        token: Addr,
        /// In units of the token.
        amount: Uint128,
    }
    /// A transfer arrived on the other chain.
    "mars_bridge_arrived" BridgeArrived {
        /// Account that sent it.
        sender: Addr,
        /// Channel on this chain.
        channel: String,
        /// Token contract.
        token: Addr,
        /// In units of the token.
        amount: Uint128,
    }
    /// A transfer failed on the other chain or timed out, and was refunded.
    "mars_bridge_refunded" BridgeRefunded {
        /// Account that sent it.
        sender: Addr,
        /// Channel on this chain.
        channel: String,
        /// Token contract.
        token: Addr,
        /// In units of the token.
        amount: Uint128,
    }
    /// A refund could not be paid and is owed to its owner, or was claimed.
    "mars_bridge_owed" BridgeOwed {
        /// Account that can claim it.
        owner: Addr,
        /// Token contract.
        token: Addr,
        /// Units of the token owed from now on.
        amount: Uint128,
    }
    /// A token was listed on a channel, or its limits were changed.
    "mars_bridge_lane" LaneSet {
        /// Channel on this chain.
        channel: String,
        /// Token contract.
        token: Addr,
        /// Units of the token that can leave per day.
        out: Uint128,
        /// Units of the token that can return per day, at least.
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
        /// Whether it is closed.
        closed: bool,
    }
    /// Conversion between a token and its bank coin was opened.
    "mars_coins_opened" CoinsOpened {
        /// Account whose tokens were locked and burned.
        sender: Addr,
        /// Denom of the coin.
        denom: String,
        /// Units of the token locked for coins that were already outside.
        locked: Uint128,
        /// Units of the token burned because their coins no longer exist.
        burned: Uint128,
    }
    /// Tokens were converted to coins.
    "mars_to_coins" ToCoins {
        /// Account whose tokens were locked.
        owner: Addr,
        /// Account that received the coins.
        recipient: Addr,
        /// Denom of the coin.
        denom: String,
        /// In units of the coin.
        amount: Uint128,
    }
    /// Coins were converted to tokens.
    "mars_from_coins" FromCoins {
        /// Account that received the tokens.
        owner: Addr,
        /// Denom of the coin.
        denom: String,
        /// In units of the coin.
        amount: Uint128,
    }
    /// Locked tokens were burned because their coins are lost.
    "mars_lost_burned" LostBurned {
        /// Denom of the coin.
        denom: String,
        /// In units of the coin.
        amount: Uint128,
    }
    /// The gateway carried out an order from another chain.
    "mars_gateway_order" GatewayOrder {
        /// Account on this chain that owns the result.
        owner: Addr,
        /// Channel on this chain on which the order arrived.
        channel: String,
        /// Sequence of its packet.
        sequence: u64,
        /// Denom of the result.
        denom: String,
        /// In units of the coin.
        amount: Uint128,
        /// The owner, or the owner's outbox if the result is forwarded.
        recipient: Addr,
    }
    /// Coins that had arrived without an order were taken out of the gateway.
    "mars_gateway_swept" GatewaySwept {
        /// Account that received them.
        recipient: Addr,
        /// Denom of the coin.
        denom: String,
        /// In units of the coin.
        amount: Uint128,
    }
    /// An outbox sent coins to another chain.
    "mars_outbox_sent" OutboxSent {
        /// Account that owns a refund.
        owner: Addr,
        /// Channel on this chain.
        channel: String,
        /// Recipient on the other chain.
        receiver: String,
        /// Denom of the coin.
        denom: String,
        /// In units of the coin.
        amount: Uint128,
    }
    /// An outbox paid a refund to its owner.
    "mars_outbox_withdrawn" OutboxWithdrawn {
        /// Account that was paid.
        owner: Addr,
        /// Denom of the coin.
        denom: String,
        /// In units of the coin.
        amount: Uint128,
    }
    /// A delegator staked assets.
    "mars_venue_staked" VenueStaked {
        /// The staked asset.
        asset: Asset,
        /// In units of the asset.
        amount: Uint128,
        /// The validator, or the staking contract of the other DAO.
        validator: String,
    }
    /// A delegator unstaked assets.
    "mars_venue_unstaked" VenueUnstaked {
        /// The staked asset.
        asset: Asset,
        /// In units of the asset.
        amount: Uint128,
        /// The validator, or the staking contract of the other DAO.
        validator: String,
    }
    /// The owner of a delegator decided how it votes.
    "mars_venue_decided" VenueDecided {
        /// Number of the proposal at the venue.
        proposal: u64,
        /// `yes`, `no`, `abstain` or `no_with_veto`.
        option: String,
    }
    /// A delegator voted.
    "mars_venue_voted" VenueVoted {
        /// Number of the proposal at the venue.
        proposal: u64,
        /// `yes`, `no`, `abstain` or `no_with_veto`.
        option: String,
    }
    /// A delegator sent assets home.
    "mars_given_back" GivenBack {
        /// Asset that was sent.
        asset: Asset,
        /// In units of the asset.
        amount: Uint128,
        /// The treasury or the DAO.
        recipient: Addr,
    }
    /// The treasury booked assets that had been staked elsewhere.
    "mars_taken_back" TakenBack {
        /// Contract that returned them.
        sender: Addr,
        /// Asset that was returned.
        asset: Asset,
        /// In units of the asset.
        amount: Uint128,
    }
}
