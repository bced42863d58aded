//! `mars-types` as released in 0.15.0.

use std::error::Error;
use std::fmt::{Debug, Display};
use std::str::FromStr;

use cosmwasm_schema::schemars::JsonSchema;
use cosmwasm_std::{Addr, Api, Decimal, Uint128};
use mars_control::ControlError;
use mars_math::MathError;
use mars_raise::ContractError;
use mars_types::asset::AssetBase;
use mars_types::governance::Role;
use mars_types::guardian::GuardianBase;
use mars_types::pause::{GuardianPause, PauseError};
use mars_types::{
    Asset, AssetAmount, AssetUnchecked, Bps, Contract, ContractInfo, Epoch, Guardian, GuardianUnchecked,
    InvalidInput, Invariant, InvariantsResponse, ListError, Pause, PauseSwitch, Price, PriceBand, Refusal,
    RefusalCode, Simulation, TokenBucket, checked_address,
};
use serde::Serialize;
use serde::de::DeserializeOwned;

constants! {
    Bps::ONE: Bps;
    Contract::ALL: [Contract; _];
    Epoch::SECONDS: u64;
    RefusalCode::ALL: &[RefusalCode];
}

aliases! {
    Asset = AssetBase<Addr>;
    AssetUnchecked = AssetBase<String>;
    Guardian = GuardianBase<Addr>;
    GuardianUnchecked = GuardianBase<String>;
}

constructs! {
    Bps { 0: u16 }
    PriceBand { low: Decimal, high: Decimal }
    Refusal { code: RefusalCode, message: String, value: String, limit: String }
}

constructs_variants! {
    Contract { Usdm, Xms, Lp, Oracle, Treasury, Swap, Staking, Collector, Vesting, Airdrop, Incentives,
        Genesis, Sale, FixedIncome, Membership, Payments, Bridge, Governance }
    RefusalCode { Unauthorized, Paused, AlreadyPaused, PauseResting, NotListed, AlreadyListed, WrongFunds,
        WrongToken, UnknownHook, InvalidInput, DeadlinePassed, NoPrice, BelowStableGate, BootstrapLevelOne,
        ClassLimit, AssetCap, MintLimit, SupplyCap, CoverageShort, SpendLimit, MinOut, TooSmall, EpochBudget,
        DayBudget, ExitBudget, ReserveShort, ReserveLocked, Stress, QueueAhead, ClaimMinimum, Recovery,
        NoRecovery, Unwinding, Disagree, PoolYoung, PoolShallow, OffPeg, PoolPrice, SliceLimit, PositionCap,
        ExitOnly, TooMany, Duplicate, NotFound, LimitRaise, RatioStep, SourceForbidden, ReportTime,
        InvalidPrice, PowerShort, NoPower, Voted, WrongStatus, TooEarly, BeyondVeto, ControlRatio,
        MessageFailed, Allowance, ExpiryPast, Balance, Unreleased, TokenItself, NoMinter, NotInPool,
        EmptyPool, MaxIn, LiquidityShort, ShareLimit, RampStep, NotConverged, Window, AccountCap, RaiseShort,
        LaunchTerms, Claimed, Proof, BudgetShort, DateClosed, BadDebt, CollateralShort, Healthy, DebtCap,
        Worn, Behind, RewardWaits, SoldOut, NotOnList, DropLimit, BadSignature, RefundLimit, WrongAmount,
        BridgeLimit, MemoAsks, NotNewer, NoAnswer, Overflow, Chain }
}

reads! {
    AssetAmount { asset: Asset, amount: Uint128 }
    TokenBucket { capacity: Uint128, level: Uint128, updated: u64 }
    ContractInfo { key: &'static str, name: &'static str, wasm: &'static str, role: Option<Role>,
        light: &'static [&'static str] }
    Epoch { 0: u64 }
    Invariant { name: String, left: String, relation: String, right: String, holds: bool }
    InvariantsResponse { hold: bool, invariants: Vec<Invariant> }
    Pause { since: u64, until: Option<u64> }
    PauseSwitch { pause: Option<Pause>, guardian_rests_until: u64 }
    Price { band: PriceBand, median: Decimal, age: u64 }
    InvalidInput { field: String, value: String, limit: String }
    Simulation<String> { receipt: Option<String>, refusal: Option<Refusal> }
}

matches_variants! {
    ListError {
        TooMany { what: &'static str, count: usize, max: usize },
        Duplicate { what: &'static str, entry: String },
        NotFound { what: &'static str, entry: String },
    }
}

implements! {
    [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] AssetAmount, Invariant,
        InvariantsResponse, Simulation<String>;
    [Copy + Debug + Default + Ord + Display + Serialize + DeserializeOwned + JsonSchema] Bps, Epoch;
    [Copy + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] TokenBucket, Pause, Price,
        PriceBand;
    [Copy + Debug + Ord] Contract;
    [Copy + Debug + Eq] ContractInfo;
    [Copy + Debug + Default + PartialEq + Serialize + DeserializeOwned + JsonSchema] PauseSwitch;
    [Clone + Eq + Error] InvalidInput, ListError;
    [Clone + Debug + PartialEq + Display + Serialize + DeserializeOwned + JsonSchema] Refusal;
    [Copy + Debug + Ord + Display + FromStr + Serialize + DeserializeOwned] RefusalCode;
}

converts! {
    Vec<Invariant> => InvariantsResponse;
    &ControlError => Refusal;
    ContractError => Refusal;
    InvalidInput => Refusal;
    &ListError => Refusal;
}

calls! {
    checked_address(&dyn Api, &str, &str) -> Result<Addr, InvalidInput>;
    Asset::key(&Asset) -> String;
    Asset::from_key(&str) -> Result<Asset, InvalidInput>;
    [I1: Into<String>] AssetUnchecked::native(I1) -> AssetUnchecked;
    [I1: Into<String>] AssetUnchecked::cw20(I1) -> AssetUnchecked;
    AssetUnchecked::check(&AssetUnchecked, &dyn Api) -> Result<Asset, InvalidInput>;
    Bps::u128(Bps) -> u128;
    TokenBucket::full(Uint128, u64) -> TokenBucket;
    TokenBucket::refilled(TokenBucket, u64, u64) -> Result<TokenBucket, MathError>;
    TokenBucket::resized(TokenBucket, Uint128) -> TokenBucket;
    TokenBucket::take(TokenBucket, Uint128) -> Result<TokenBucket, Uint128>;
    TokenBucket::give_back(TokenBucket, Uint128) -> TokenBucket;
    Contract::from_key(&str) -> Option<Contract>;
    Contract::name(Contract) -> &'static str;
    Contract::title(Contract) -> &'static str;
    Contract::is_token(Contract) -> bool;
    Contract::is_of_launch(Contract) -> bool;
    Contract::is_optional(Contract) -> bool;
    Contract::is_light(Role, &str) -> bool;
    Contract::info(Contract) -> ContractInfo;
    Epoch::at(u64) -> Epoch;
    Epoch::since(Epoch, Epoch) -> u64;
    Epoch::previous(Epoch) -> Epoch;
    Guardian::may_act(&Guardian, &Addr, u64) -> bool;
    GuardianUnchecked::check(&GuardianUnchecked, &dyn Api, u64, Option<u64>)
        -> Result<Guardian, InvalidInput>;
    [T: Display + PartialOrd, I1: Into<String>] Invariant::at_most(I1, T, T) -> Invariant;
    [I1: Into<String>, I2: Display, I3: Display] Invariant::at_most_unknown(I1, I2, I3) -> Invariant;
    [T: Display + PartialEq, I1: Into<String>] Invariant::equal(I1, T, T) -> Invariant;
    [T: Display + PartialOrd, I1: Into<String>] Invariant::sum(I1, T, T, bool) -> Invariant;
    PauseSwitch::paused(&PauseSwitch, u64) -> bool;
    PauseSwitch::by_owner(PauseSwitch, u64) -> PauseSwitch;
    PauseSwitch::by_guardian(PauseSwitch, u64, GuardianPause) -> Result<PauseSwitch, PauseError>;
    PauseSwitch::lifted(PauseSwitch) -> PauseSwitch;
    Price::joined(&Price, &Price) -> Price;
    PriceBand::exact(Decimal) -> PriceBand;
    PriceBand::low18(&PriceBand) -> u128;
    PriceBand::high18(&PriceBand) -> u128;
    [I1: Into<String>, I2: ToString, I3: ToString] InvalidInput::new(I1, I2, I3) -> InvalidInput;
    [T: PartialOrd + Display] InvalidInput::unless_within(&str, T, T, T) -> Result<(), InvalidInput>;
    [I1: ToString] ListError::duplicate(&'static str, I1) -> ListError;
    [I1: ToString] ListError::not_found(&'static str, I1) -> ListError;
    ListError::unless_at_most(&'static str, usize, usize) -> Result<(), ListError>;
    [I1: Into<String>, I2: ToString, I3: ToString] Refusal::new(RefusalCode, I1, I2, I3) -> Refusal;
    Refusal::find(&str) -> Option<Refusal>;
    RefusalCode::as_str(RefusalCode) -> &'static str;
    RefusalCode::summary(RefusalCode) -> &'static str;
    RefusalCode::explain(RefusalCode) -> &'static str;
    [T, E: Into<Refusal>] Simulation::of(Result<T, E>) -> Simulation<T>;
    [T] Simulation::result(Simulation<T>) -> Result<T, Refusal>;
}

mod address {
    use mars_types::address::checked_address;
}

mod airdrop {
    use std::fmt::Debug;

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, HexBinary, Uint128};
    use cw_ownable::Action;
    use cw20::Cw20ReceiveMsg;
    use mars_types::airdrop::{
        AFTER_PAUSE, CampaignResponse, CampaignsResponse, ClaimReceipt, ClaimedResponse, ConfigResponse,
        Cw20HookMsg, DEFAULT_LIMIT, DEFAULT_WINDOW, ExecuteMsg, InstantiateMsg, MAX_INDICES, MAX_LABEL,
        MAX_LEAVES, MAX_LIMIT, MigrateMsg, QueryMsg, window,
    };
    use mars_types::vesting::Schedule;
    use mars_types::{Guardian, GuardianUnchecked, InvalidInput};
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        MAX_LABEL: usize;
        MAX_LEAVES: u32;
        DEFAULT_WINDOW: u64;
        AFTER_PAUSE: u64;
        MAX_INDICES: usize;
        MAX_LIMIT: u32;
        DEFAULT_LIMIT: u32;
    }

    constructs! {
        InstantiateMsg { owner: String, guardian: Option<GuardianUnchecked>, xms: String, vesting: String }
        MigrateMsg {}
    }

    constructs_variants! {
        ExecuteMsg {
            Receive(Cw20ReceiveMsg),
            Claim { label: String, index: u32, amount: Uint128, proof: Vec<HexBinary> },
            Sweep { label: String },
            Pause { label: String },
            ConfirmPause { label: String },
            Unpause { label: String },
            SetGuardian { guardian: Option<GuardianUnchecked> },
            UpdateOwnership(Action),
        }
        Cw20HookMsg {
            Open { label: String, root: HexBinary, leaves: u32, start: Option<u64>, end: Option<u64>,
                schedule: Option<Schedule> },
        }
        QueryMsg {
            Config {},
            Ownership {},
            Campaigns { start_after: Option<String>, limit: Option<u32> },
            Claimed { label: String, indices: Vec<u32> },
            SimulateClaim { label: String, account: String, index: u32, amount: Uint128,
                proof: Vec<HexBinary> },
            NonCirculating {},
            Pauses { start_after: Option<String>, limit: Option<u32> },
            Invariants {},
        }
    }

    reads! {
        ConfigResponse { xms: Addr, vesting: Addr, guardian: Option<Guardian> }
        CampaignResponse { label: String, root: HexBinary, leaves: u32, start: u64, end: u64, left: Uint128,
            schedule: Option<Schedule> }
        CampaignsResponse { campaigns: Vec<CampaignResponse> }
        ClaimedResponse { claimed: Vec<bool> }
        ClaimReceipt { amount: Uint128, vests: bool, left: Uint128 }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] InstantiateMsg, MigrateMsg,
            ExecuteMsg, Cw20HookMsg, QueryMsg, ConfigResponse, CampaignResponse, CampaignsResponse,
            ClaimedResponse;
        [Copy + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] ClaimReceipt;
    }

    calls! {
        window(u64, Option<u64>, Option<u64>) -> Result<(u64, u64), InvalidInput>;
    }
}

mod asset {
    use std::fmt::Debug;
    use std::hash::Hash;

    use cosmwasm_schema::schemars::JsonSchema;
    use mars_types::asset::{Asset, AssetAmount, AssetBase, AssetUnchecked};
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constructs_variants! {
        AssetBase<String> { Native(String), Cw20(String) }
    }

    implements! {
        [Clone + Debug + Ord + Hash + Serialize + DeserializeOwned + JsonSchema] AssetBase<String>;
    }
}

mod bps {
    use mars_types::bps::Bps;
}

mod bridge {
    use std::fmt::{Debug, Display};

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, Uint128};
    use cw_ownable::Action;
    use cw20::Cw20ReceiveMsg;
    use mars_types::bridge::{
        ChannelResponse, ChannelsResponse, ConfigResponse, DEFAULT_LIMIT, DEFAULT_TIMEOUT,
        DEFAULT_USDM_LIMIT, DEFAULT_XMS_LIMIT, ExecuteMsg, InstantiateMsg, LaneResponse, LanesResponse,
        MAX_ADDRESS, MAX_AMOUNT, MAX_LANE_LIMIT, MAX_LANES, MAX_LIMIT, MAX_MEMO, MAX_TIMEOUT, MIN_HOME_LIMIT,
        MIN_TIMEOUT, MigrateMsg, OwedEntry, OwedResponse, PortResponse, QueryMsg, Switch, TransferMsg,
        TransferReceipt, WINDOW,
    };
    use mars_types::{Guardian, GuardianUnchecked, InvalidInput, TokenBucket};
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        MAX_LANES: usize;
        WINDOW: u64;
        MAX_LANE_LIMIT: Uint128;
        MIN_HOME_LIMIT: Uint128;
        DEFAULT_USDM_LIMIT: Uint128;
        DEFAULT_XMS_LIMIT: Uint128;
        MAX_AMOUNT: Uint128;
        MAX_ADDRESS: usize;
        MAX_MEMO: usize;
        DEFAULT_TIMEOUT: u64;
        MIN_TIMEOUT: u64;
        MAX_TIMEOUT: u64;
        MAX_LIMIT: u32;
        DEFAULT_LIMIT: u32;
    }

    constructs! {
        InstantiateMsg { owner: String, guardian: Option<GuardianUnchecked>, usdm: String, xms: String }
        MigrateMsg {}
        TransferMsg { channel: String, remote_address: String, timeout: Option<u64>, memo: Option<String> }
    }

    constructs_variants! {
        ExecuteMsg {
            Receive(Cw20ReceiveMsg),
            Claim { token: String, owner: Option<String> },
            SetLane { channel: String, token: String, out: Uint128, home: Uint128 },
            Pause { switch: Switch },
            ConfirmPause { switch: Switch },
            Unpause { switch: Switch },
            SetGuardian { guardian: Option<GuardianUnchecked> },
            UpdateOwnership(Action),
        }
        Switch { Out(String), Home(String) }
        QueryMsg {
            Config {},
            Ownership {},
            Port {},
            Channels { start_after: Option<String>, limit: Option<u32> },
            Lanes {},
            Lane { channel: String, token: String },
            Owed { token: String, start_after: Option<String>, limit: Option<u32> },
            SimulateTransfer { token: String, amount: Uint128, transfer: TransferMsg },
            Pauses {},
            Invariants {},
        }
    }

    reads! {
        ConfigResponse { usdm: Addr, xms: Addr, guardian: Option<Guardian> }
        PortResponse { port_id: String }
        ChannelResponse { channel: String, connection: String, counterparty_port: String,
            counterparty_channel: String, closed: bool }
        ChannelsResponse { channels: Vec<ChannelResponse> }
        LaneResponse { channel: String, token: Addr, outstanding: Uint128, out: TokenBucket,
            home: TokenBucket, home_floor: Uint128 }
        LanesResponse { lanes: Vec<LaneResponse> }
        OwedEntry { owner: Addr, amount: Uint128 }
        OwedResponse { total: Uint128, owed: Vec<OwedEntry> }
        TransferReceipt { amount: Uint128, timeout: u64, left: Uint128 }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] InstantiateMsg, MigrateMsg,
            ExecuteMsg, TransferMsg, QueryMsg, ConfigResponse, PortResponse, ChannelResponse,
            ChannelsResponse, LaneResponse, LanesResponse, OwedEntry, OwedResponse;
        [Clone + Debug + Eq + Display + Serialize + DeserializeOwned + JsonSchema] Switch;
        [Copy + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] TransferReceipt;
    }

    calls! {
        TransferMsg::check(&TransferMsg) -> Result<(), InvalidInput>;
        TransferMsg::seconds(&TransferMsg) -> u64;
        Switch::channel(&Switch) -> &str;
    }
}

mod bucket {
    use mars_types::bucket::TokenBucket;
}

mod circulating {
    use std::fmt::Debug;

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::Uint128;
    use mars_math::MathError;
    use mars_types::circulating::{HELD_KEY, Held, Line, NonCirculatingResponse, QueryMsg, Run};
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        HELD_KEY: &str;
        Run::BUCKET: u64;
        Run::PARTS: u64;
    }

    constructs_variants! {
        QueryMsg { NonCirculating {} }
    }

    reads! {
        NonCirculatingResponse { amount: Uint128 }
        Held { fixed: u128, lines: Vec<Line>, harvests: Vec<Run> }
        Line { total: u128, start: u64, period: u64, count: u64 }
        Run { made: u64, each: u128 }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] QueryMsg,
            NonCirculatingResponse;
        [Clone + Debug + Default + PartialEq + Serialize + DeserializeOwned] Held;
        [Copy + Debug + Eq + Serialize + DeserializeOwned] Line, Run;
    }

    calls! {
        Held::at(&Held, u64) -> Result<u128, MathError>;
        Line::released(&Line, u64) -> Result<u128, MathError>;
        Line::locked(&Line, u64) -> Result<u128, MathError>;
        Line::ended(&Line, u64) -> bool;
        Line::runs_with(&Line, &Line) -> bool;
        Run::bucket(u64) -> u64;
        Run::released(&Run, u64) -> Result<u128, MathError>;
        Run::locked(&Run, u64) -> Result<u128, MathError>;
        Run::ended(&Run, u64) -> bool;
    }
}

mod collector {
    use std::fmt::{Debug, Display};

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, Uint128};
    use cw_ownable::Action;
    use mars_types::collector::{
        ConfigResponse, ConvertReceipt, DistributeReceipt, ExecuteMsg, InstantiateMsg, MAX_ROUTES, MIN_AGE,
        MigrateMsg, Params, QueryMsg, RouteEntry, RoutesResponse, Switch, WINDOWS,
    };
    use mars_types::swap::Hop;
    use mars_types::{Asset, AssetUnchecked, Bps, Guardian, GuardianUnchecked, InvalidInput};
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        MAX_ROUTES: usize;
        WINDOWS: [u64; _];
        MIN_AGE: u64;
    }

    constructs! {
        InstantiateMsg { owner: String, guardian: Option<GuardianUnchecked>, xms: String, swap: String,
            staking: String, params: Option<Params> }
        MigrateMsg {}
        Params { interval: u64, slice: Bps, slippage: Bps, burn: Bps, retain: Bps }
    }

    constructs_variants! {
        ExecuteMsg {
            Convert { asset: AssetUnchecked },
            Distribute {},
            SetRoute { asset: AssetUnchecked, route: Option<Vec<Hop>> },
            UpdateParams { params: Params },
            Withdraw { asset: AssetUnchecked, amount: Uint128, recipient: String },
            Pause { switch: Switch },
            ConfirmPause { switch: Switch },
            Unpause { switch: Switch },
            SetGuardian { guardian: Option<GuardianUnchecked> },
            UpdateOwnership(Action),
        }
        Switch { Convert, Distribute }
        QueryMsg {
            Config {},
            Ownership {},
            Routes {},
            SimulateConvert { asset: AssetUnchecked },
            SimulateDistribute {},
            NonCirculating {},
            Pauses {},
            Invariants {},
        }
    }

    reads! {
        ConfigResponse { xms: Addr, swap: Addr, staking: Addr, guardian: Option<Guardian>, params: Params,
            retained: Uint128, next_distribution: u64 }
        RouteEntry { asset: Asset, route: Vec<Hop>, next_run: u64 }
        RoutesResponse { routes: Vec<RouteEntry> }
        ConvertReceipt { asset: Asset, amount: Uint128, fair: Uint128, min_out: Uint128, xms: Uint128,
            left: Uint128 }
        DistributeReceipt { to_stakers: Uint128, burned: Uint128, retained: Uint128 }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] InstantiateMsg, MigrateMsg,
            ExecuteMsg, QueryMsg, ConfigResponse, RouteEntry, RoutesResponse, ConvertReceipt;
        [Copy + Debug + Default + PartialEq + Serialize + DeserializeOwned + JsonSchema] Params;
        [Copy + Debug + PartialEq + Display + Serialize + DeserializeOwned + JsonSchema] Switch;
        [Copy + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] DistributeReceipt;
    }

    calls! {
        Params::check(&Params) -> Result<(), InvalidInput>;
    }
}

mod contract {
    use mars_types::contract::{Contract, ContractInfo};
}

mod epoch {
    use mars_types::epoch::Epoch;
}

mod events {
    use std::fmt::Debug;

    use cosmwasm_std::{Addr, Decimal, Uint128};
    use mars_types::events::{
        Airdropped, Allocated, AssetSet, BasketClaimed, BeneficiaryChanged, Boosted, Borrowed, BridgeArrived,
        BridgeChannel, BridgeOwed, BridgeRefunded, BridgedHome, BridgedOut, CampaignSet, Cancelled,
        ClaimCancelled, ClaimQueued, ClaimSettled, Claimed, CollateralMoved, CollateralSet, DaoSet,
        DateOpened, Delegated, DropSet, EVENTS, EpochClosed, EventKind, Executed, FarmPlanned, Feed,
        FeesCollected, FeesConverted, FeesDistributed, FeesWithdrawn, Forged, Granted, GuardianSet,
        Harvested, Hopped, LaneSet, LimitsSet, Liquidated, LiquidityAdded, LiquidityRemoved, Lost, LpBoosted,
        LpStaked, LpUnstaked, MerchantSet, MessageExecuted, Mint, Minted, NotesBought, NotesMoved, NotesPaid,
        NotesSold, OwnershipChanged, Paid, Paused, PlanSet, PoolCreated, PoolSet, PositionSet, Proposed,
        Queued, RaiseCancelled, RaiseClaimed, RaiseClosed, RaiseDeposited, RecoveryEnded, RecoveryStarted,
        Redeem, Refunded, RegistrySet, Removed, Repaid, ReserveFunded, ReserveWithdrawn, RouteSet, SourceSet,
        Spent, Staked, Streamed, Swapped, Swept, TermProvided, TermReserve, TermWithdrawn, TokenReward,
        TradeDay, TypedEvent, Unpaused, Unstaked, Vested, Vetoed, Voted, Withdrawn, Worn, list,
    };
    use mars_types::governance::Choice;
    use mars_types::treasury::RecoveryCause;
    use mars_types::{Asset, Epoch};

    constants! {
        EVENTS: &[EventKind];
    }

    reads! {
        EventKind { name: &'static str, meaning: &'static str, attributes: &'static [(&'static str,
            &'static str)] }
        Mint { sender: Addr, recipient: Addr, asset: Asset, amount: Uint128, price: Decimal, value: Uint128,
            fee: Uint128, usdm: Uint128 }
        Redeem { sender: Addr, recipient: Addr, usdm: Uint128, price: Decimal, fee: Uint128, xms: Uint128,
            reserve: Uint128 }
        ClaimQueued { id: u64, owner: Addr, usdm: Uint128 }
        ClaimSettled { id: u64, owner: Addr, burned: Uint128, paid: Uint128, price: Decimal,
            returned: Uint128, remaining: Uint128 }
        ClaimCancelled { id: u64, owner: Addr, returned: Uint128, fee: Uint128 }
        BasketClaimed { owner: Addr, recipient: Addr, usdm: Uint128, claim: String, paid: String }
        Allocated { sender: Addr, pool: u32, usdm: Uint128, amounts: String, lp: Uint128, reward: Uint128 }
        Removed { pool: u32, lp: Uint128, amounts: String, burned: Uint128, unwound: bool }
        PositionSet { pool: u32, cap: Uint128, exit_only: bool }
        Spent { asset: Asset, amount: Uint128, recipient: Addr }
        RecoveryStarted { cause: RecoveryCause, since: u64 }
        RecoveryEnded { by: String }
        EpochClosed { epoch: Epoch, circulating: Uint128, raw: String, ceiling: Uint128, cap_user: Uint128,
            user_owned: Uint128 }
        ReserveFunded { sender: Addr, amount: Uint128, reserve: Uint128 }
        ReserveWithdrawn { recipient: Addr, amount: Uint128, reserve: Uint128 }
        AssetSet { asset: Asset, level: u8, decimals: u8, cap: Uint128, listed: bool }
        RegistrySet { contracts: String }
        LimitsSet { sender: Addr, what: String }
        Paused { sender: Addr, switch: String, until: String }
        Unpaused { sender: Addr, switch: String }
        GuardianSet { guardian: String, sunset: u64 }
        OwnershipChanged { owner: String, pending_owner: String }
        Feed { feeder: Addr, asset: Asset, price: Decimal, time: u64, median: String }
        SourceSet { asset: Asset, source: String }
        Staked { staker: Addr, amount: Uint128, stake: Uint128, staked: Uint128 }
        Unstaked { staker: Addr, amount: Uint128, stake: Uint128, staked: Uint128, release: u64 }
        Withdrawn { staker: Addr, amount: Uint128 }
        Claimed { staker: Addr, amount: Uint128, restaked: bool }
        Delegated { staker: Addr, from: Addr, to: Addr, amount: Uint128 }
        Streamed { sender: Addr, stream: String, amount: Uint128, total: Uint128, duration: u64 }
        Proposed { proposal: u64, proposer: Addr, heavy: bool, messages: u64, starts: u64, ends: u64 }
        Voted { proposal: u64, voter: Addr, choice: Choice, power: Uint128 }
        Queued { proposal: u64, timelock: u64, doubled: bool, eta: u64, expires: u64 }
        Executed { proposal: u64, sender: Addr, messages: u64 }
        MessageExecuted { proposal: u64, message: u64 }
        Vetoed { proposal: u64, sender: Addr, reason: String }
        Cancelled { proposal: u64, sender: Addr }
        DaoSet { what: String }
        PoolCreated { pool: u32, kind: String, assets: String, lp_token: Addr, creator: Addr }
        PoolSet { pool: u32, what: String }
        LiquidityAdded { pool: u32, sender: Addr, recipient: Addr, amounts: String, fees: String, lp: Uint128,
            lp_supply: Uint128 }
        LiquidityRemoved { pool: u32, sender: Addr, recipient: Addr, lp: Uint128, amounts: String,
            fees: String, lp_supply: Uint128 }
        Swapped { sender: Addr, recipient: Addr, offer: Asset, offered: Uint128, ask: Asset,
            received: Uint128, route: String }
        Hopped { pool: u32, offer: Asset, offered: Uint128, ask: Asset, received: Uint128, fee: Uint128,
            protocol_fee: Uint128 }
        FeesCollected { sender: Addr, collector: Addr, asset: Asset, amount: Uint128 }
        FeesConverted { sender: Addr, asset: Asset, amount: Uint128, fair: Uint128, min_out: Uint128,
            xms: Uint128 }
        FeesDistributed { sender: Addr, to_stakers: Uint128, burned: Uint128, retained: Uint128 }
        FeesWithdrawn { recipient: Addr, asset: Asset, amount: Uint128 }
        RouteSet { asset: Asset, pools: String }
        PlanSet { grantor: Addr, plan: String, funded: Uint128, assigned: Uint128 }
        Granted { grantor: Addr, plan: String, account: Addr, amount: Uint128 }
        Vested { account: Addr, amount: Uint128, locked: Uint128 }
        BeneficiaryChanged { from: Addr, to: Addr, amount: Uint128 }
        CampaignSet { campaign: String, root: String, leaves: u32, start: u64, end: u64, left: Uint128 }
        Airdropped { campaign: String, index: u32, account: Addr, amount: Uint128, vests: bool }
        Swept { campaign: String, recipient: Addr, amount: Uint128 }
        FarmPlanned { pool: u32, weight: u16, total: Uint128, duration: u64 }
        LpStaked { pool: u32, staker: Addr, lp: Uint128, stake: Uint128, staked: Uint128 }
        LpUnstaked { pool: u32, staker: Addr, lp: Uint128, stake: Uint128, staked: Uint128 }
        Harvested { staker: Addr, source: String, entries: String, amount: Uint128 }
        TradeDay { day: u32, fees: Uint128, price: Decimal, grant: Uint128 }
        RaiseDeposited { account: Addr, amount: Uint128, deposit: Uint128, weight: Uint128,
            deposits: Uint128 }
        RaiseClosed { sender: Addr, deposits: Uint128, accepted: Uint128, usdm: Uint128, xms: Uint128 }
        RaiseClaimed { account: Addr, part: String, amount: Uint128 }
        RaiseCancelled { sender: Addr, deposits: Uint128 }
        DateOpened { date: u64, account: Addr, floor: u16, slope: u16 }
        NotesBought { date: u64, account: Addr, notes: Uint128, usdm: Uint128, fee: Uint128, held: Uint128 }
        NotesSold { date: u64, account: Addr, notes: Uint128, usdm: Uint128, fee: Uint128, held: Uint128 }
        NotesMoved { date: u64, from: Addr, to: Addr, notes: Uint128 }
        NotesPaid { date: u64, account: Addr, usdm: Uint128, received: Uint128 }
        TermProvided { date: u64, account: Addr, usdm: Uint128, notes: Uint128, units: Uint128,
            held: Uint128 }
        TermWithdrawn { date: u64, account: Addr, units: Uint128, usdm: Uint128, notes: Uint128,
            held: Uint128 }
        CollateralMoved { date: u64, borrower: Addr, asset: Asset, amount: Uint128, direction: String,
            collateral: Uint128 }
        Borrowed { date: u64, borrower: Addr, asset: Asset, notes: Uint128, usdm: Uint128, fee: Uint128,
            debt: Uint128 }
        Repaid { date: u64, borrower: Addr, sender: Addr, asset: Asset, notes: Uint128, usdm: Uint128,
            debt: Uint128 }
        Liquidated { date: u64, borrower: Addr, sender: Addr, asset: Asset, usdm: Uint128, taken: Uint128,
            debt: Uint128, collateral: Uint128 }
        Lost { date: u64, notes: Uint128, covered: Uint128, lost: Uint128 }
        TermReserve { sender: Addr, what: String, amount: Uint128, reserve: Uint128 }
        CollateralSet { asset: Asset, cap: Uint128, open: bool }
        MerchantSet { merchant: u32, owner: Addr, payout: Addr, name: String }
        Paid { merchant: u32, invoice: String, count: u64, payer: Addr, refund_to: Addr, asset: Asset,
            paid: Uint128, usdm: Uint128, fee: Uint128, net: Uint128, payout: Addr }
        Refunded { merchant: u32, invoice: String, usdm: Uint128, refunded: Uint128, left: Uint128 }
        DropSet { drop: u32, name: String, supply: u32, end: u64 }
        Minted { token_id: u64, drop: u32, number: u32, owner: Addr, price: Uint128 }
        Forged { token_id: u64, burned: u64, level: u8, owner: Addr }
        Worn { account: Addr, boost: u16, behind: bool }
        TokenReward { drop: u32, round: u32, what: String, amount: Uint128, left: Uint128 }
        Boosted { staker: Addr, boost: u16, bonus: Uint128 }
        LpBoosted { pool: u32, staker: Addr, boost: u16, bonus: Uint128 }
        BridgedOut { sender: Addr, channel: String, receiver: String, token: Addr, amount: Uint128,
            timeout: u64 }
        BridgedHome { sender: String, channel: String, receiver: Addr, token: Addr, amount: Uint128 }
        BridgeArrived { sender: Addr, channel: String, token: Addr, amount: Uint128 }
        BridgeRefunded { sender: Addr, channel: String, token: Addr, amount: Uint128 }
        BridgeOwed { owner: Addr, token: Addr, amount: Uint128 }
        LaneSet { channel: String, token: Addr, out: Uint128, home: Uint128 }
        BridgeChannel { channel: String, connection: String, counterparty: String, closed: bool }
    }

    implements! {
        [Copy + Debug] EventKind;
        [Clone + Debug + PartialEq] Mint, Redeem, ClaimQueued, ClaimSettled, ClaimCancelled, BasketClaimed,
            Allocated, Removed, PositionSet, Spent, RecoveryStarted, RecoveryEnded, EpochClosed,
            ReserveFunded, ReserveWithdrawn, AssetSet, RegistrySet, LimitsSet, Paused, Unpaused, GuardianSet,
            OwnershipChanged, Feed, SourceSet, Staked, Unstaked, Withdrawn, Claimed, Delegated, Streamed,
            Proposed, Voted, Queued, Executed, MessageExecuted, Vetoed, Cancelled, DaoSet, PoolCreated,
            PoolSet, LiquidityAdded, LiquidityRemoved, Swapped, Hopped, FeesCollected, FeesConverted,
            FeesDistributed, FeesWithdrawn, RouteSet, PlanSet, Granted, Vested, BeneficiaryChanged,
            CampaignSet, Airdropped, Swept, FarmPlanned, LpStaked, LpUnstaked, Harvested, TradeDay,
            RaiseDeposited, RaiseClosed, RaiseClaimed, RaiseCancelled, DateOpened, NotesBought, NotesSold,
            NotesMoved, NotesPaid, TermProvided, TermWithdrawn, CollateralMoved, Borrowed, Repaid, Liquidated,
            Lost, TermReserve, CollateralSet, MerchantSet, Paid, Refunded, DropSet, Minted, Forged, Worn,
            TokenReward, Boosted, LpBoosted, BridgedOut, BridgedHome, BridgeArrived, BridgeRefunded,
            BridgeOwed, LaneSet, BridgeChannel;
    }

    calls! {
        list(&[Uint128]) -> String;
    }
}

mod fixed_income {
    use std::fmt::{Debug, Display};

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, Uint128};
    use cw_ownable::Action;
    use cw20::Cw20ReceiveMsg;
    use mars_types::fixed_income::{
        AccountResponse, BorrowReceipt, CLOSING_TIME, ClaimReceipt, CollateralEntry, CollateralResponse,
        CollateralTerms, ConfigResponse, Cw20HookMsg, DAY, DEFAULT_LIMIT, DateResponse, DatesResponse,
        ExecuteMsg, InstantiateMsg, LOCKED_UNITS, LendReceipt, LiquidateReceipt, Loan, LoanKeyUnchecked,
        LoanResponse, LoansResponse, MAX_COLLATERAL, MAX_LENT, MAX_LIMIT, MAX_LOST, MIN_FIRST, MigrateMsg,
        Params, ProvideReceipt, QueryMsg, RepayReceipt, RollReceipt, SALE_AFTER, SALE_TIME, SellReceipt,
        Size, Switch, WithdrawReceipt,
    };
    use mars_types::treasury::Level;
    use mars_types::{Asset, AssetUnchecked, Bps, Guardian, GuardianUnchecked, InvalidInput, Refusal};
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        DAY: u64;
        MAX_COLLATERAL: usize;
        MIN_FIRST: Uint128;
        LOCKED_UNITS: Uint128;
        CLOSING_TIME: u64;
        MAX_LENT: u128;
        MAX_LOST: u128;
        SALE_AFTER: u64;
        SALE_TIME: u64;
        MAX_LIMIT: u32;
        DEFAULT_LIMIT: u32;
    }

    constructs! {
        InstantiateMsg { owner: String, guardian: Option<GuardianUnchecked>, usdm: String, treasury: String,
            oracle: String, fee_collector: String, params: Option<Params> }
        MigrateMsg {}
        CollateralTerms { factor: Bps, line: Bps }
        Params { floor: Bps, slope: Bps, fee: Bps, to_reserve: Bps, levels: [CollateralTerms; 3], bonus: Bps,
            least: Bps, late: Bps, grace: u64, min_debt: Uint128, goal: Bps }
        LoanKeyUnchecked { asset: AssetUnchecked, borrower: String }
    }

    constructs_variants! {
        ExecuteMsg {
            Receive(Cw20ReceiveMsg),
            Borrow { date: u64, asset: AssetUnchecked, notes: Uint128, min_out: Uint128, deadline: u64,
                recipient: Option<String> },
            Take { date: u64, asset: AssetUnchecked, amount: Uint128, recipient: Option<String> },
            Roll { from: u64, to: u64, asset: AssetUnchecked, notes: Uint128, min_out: Uint128,
                deadline: u64 },
            Sell { date: u64, notes: Uint128, min_out: Uint128, deadline: u64, recipient: Option<String> },
            Withdraw { date: u64, units: Uint128, recipient: Option<String> },
            Transfer { date: u64, notes: Uint128, to: String },
            Claim { date: u64, recipient: Option<String> },
            Collect {},
            ListCollateral { asset: AssetUnchecked, cap: Uint128 },
            UpdateCollateral { asset: AssetUnchecked, cap: Uint128, open: bool },
            UpdateParams { params: Params },
            LowerCap { asset: AssetUnchecked, cap: Uint128 },
            Pause { switch: Switch },
            ConfirmPause { switch: Switch },
            Unpause { switch: Switch },
            SetGuardian { guardian: Option<GuardianUnchecked> },
            UpdateOwnership(Action),
        }
        Cw20HookMsg {
            Lend { date: u64, notes: Uint128, deadline: u64, recipient: Option<String> },
            Provide { date: u64, buy: Uint128, min_units: Uint128, deadline: u64 },
            Repay { date: u64, asset: AssetUnchecked, borrower: Option<String>, notes: Uint128,
                deadline: u64 },
            Liquidate { date: u64, asset: AssetUnchecked, borrower: String, min_taken: Uint128, deadline: u64,
                recipient: Option<String> },
            Fund { date: Option<u64> },
            Borrow { date: u64, notes: Uint128, min_out: Uint128, deadline: u64, recipient: Option<String> },
        }
        Switch { Trade, Borrow }
        Size { Notes(Uint128), Usdm(Uint128) }
        QueryMsg {
            Config {},
            Ownership {},
            Collateral {},
            Dates { start_after: Option<u64>, limit: Option<u32> },
            Date { date: u64 },
            Account { date: u64, address: String },
            Loan { date: u64, asset: AssetUnchecked, borrower: String },
            Loans { date: u64, start_after: Option<LoanKeyUnchecked>, limit: Option<u32> },
            SimulateLend { date: u64, size: Size },
            SimulateProvide { date: u64, address: String, usdm: Uint128, buy: Option<Uint128> },
            SimulateRepay { date: u64, asset: AssetUnchecked, borrower: String, size: Size },
            SimulateLiquidate { date: u64, asset: AssetUnchecked, borrower: String, usdm: Uint128 },
            SimulateBorrow { date: u64, asset: AssetUnchecked, borrower: String, collateral: Uint128,
                size: Size },
            SimulateTake { date: u64, asset: AssetUnchecked, borrower: String, amount: Uint128 },
            SimulateRoll { from: u64, to: u64, asset: AssetUnchecked, borrower: String, size: Size },
            SimulateSell { date: u64, address: String, size: Size },
            SimulateWithdraw { date: u64, address: String, units: Uint128 },
            SimulateClaim { date: u64, address: String },
            Pauses {},
            Invariants {},
        }
    }

    reads! {
        ConfigResponse { usdm: Addr, treasury: Addr, oracle: Addr, fee_collector: Addr,
            guardian: Option<Guardian>, params: Params, reserve: Uint128, debt: Uint128 }
        CollateralEntry { asset: Asset, level: Level, decimals: u8, cap: Uint128, debt: Uint128,
            locked: Uint128, open: bool }
        CollateralResponse { collateral: Vec<CollateralEntry> }
        DateResponse { date: u64, rate: Uint128, borrow_rate: Uint128, lend_rate: Uint128, cash: Uint128,
            notes: Uint128, room: Uint128, units: Uint128, issued: Uint128, debt: Uint128, paid: Uint128,
            lost: Uint128, late: Uint128, claimed: Uint128, payout: Uint128, closed: Option<Refusal>,
            terms: Params }
        DatesResponse { dates: Vec<DateResponse>, can_open: Vec<u64> }
        AccountResponse { address: Addr, notes: Uint128, units: Uint128, received: Uint128 }
        LoanResponse { asset: Asset, borrower: Addr, loan: Loan, due: Uint128, late_after: Option<u64>,
            sale_from: Option<u64> }
        LoansResponse { loans: Vec<LoanResponse> }
        LendReceipt { notes: Uint128, cost: Uint128, fee: Uint128, yearly: Uint128 }
        SellReceipt { notes: Uint128, usdm: Uint128, fee: Uint128, yearly: Uint128 }
        ProvideReceipt { bought: Uint128, cost: Uint128, usdm: Uint128, notes: Uint128, units: Uint128 }
        WithdrawReceipt { usdm: Uint128, notes: Uint128 }
        ClaimReceipt { withdrawn: Uint128, paid: Uint128 }
        BorrowReceipt { notes: Uint128, usdm: Uint128, fee: Uint128, yearly: Uint128, loan: Loan }
        RollReceipt { notes: Uint128, usdm: Uint128, cost: Uint128, left: Uint128, loan: Loan }
        RepayReceipt { notes: Uint128, cost: Uint128, loan: Loan }
        LiquidateReceipt { most: Uint128, paid: Uint128, taken: Uint128, returned: Uint128,
            written_off: Uint128, loan: Loan }
        Loan { collateral: Uint128, debt: Uint128 }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] InstantiateMsg, MigrateMsg,
            ExecuteMsg, Cw20HookMsg, QueryMsg, ConfigResponse, CollateralEntry, CollateralResponse,
            DateResponse, DatesResponse, AccountResponse, LoanKeyUnchecked, LoanResponse, LoansResponse;
        [Copy + Debug + PartialEq + Display + Serialize + DeserializeOwned + JsonSchema] Switch;
        [Copy + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] CollateralTerms, Size,
            LendReceipt, SellReceipt, ProvideReceipt, WithdrawReceipt, ClaimReceipt, BorrowReceipt,
            RollReceipt, RepayReceipt, LiquidateReceipt;
        [Copy + Debug + Default + PartialEq + Serialize + DeserializeOwned + JsonSchema] Params, Loan;
    }

    calls! {
        Params::check(&Params) -> Result<(), InvalidInput>;
        Params::of_level(&Params, Level) -> Option<CollateralTerms>;
    }
}

mod genesis {
    use std::fmt::{Debug, Display};

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, Decimal, Uint128};
    use cw_ownable::Action;
    use cw20::Cw20ReceiveMsg;
    use mars_types::genesis::{
        BEST_CREDIT, BEST_TERMS, BONUS_PLAN, BONUS_VESTING, ClaimReceipt, ConfigResponse, Cw20HookMsg,
        EventResponse, ExecuteMsg, FULL_WEIGHT, InstantiateMsg, LAUNCH_WINDOW, Launched, MigrateMsg, Part,
        QueryMsg, Terms, TermsBase, TermsUnchecked,
    };
    use mars_types::launch::LaunchMode;
    use mars_types::raise::Status;
    use mars_types::{Asset, AssetUnchecked, Guardian, GuardianUnchecked, InvalidInput};
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        LAUNCH_WINDOW: u64;
        BEST_TERMS: u64;
        BEST_CREDIT: Decimal;
        FULL_WEIGHT: u64;
        BONUS_VESTING: u64;
        BONUS_PLAN: &str;
    }

    aliases! {
        Terms = TermsBase<Asset>;
        TermsUnchecked = TermsBase<AssetUnchecked>;
    }

    constructs! {
        InstantiateMsg { owner: String, guardian: Option<GuardianUnchecked>, xms: String, usdm: String,
            treasury: String, vesting: String, terms: TermsUnchecked }
        MigrateMsg {}
        TermsBase<String> { asset: String, start: u64, duration: u64, cap: Uint128, minimum: Uint128,
            bonus: Uint128, mode: LaunchMode }
    }

    constructs_variants! {
        Part { Usdm, Refund, Bonus }
        ExecuteMsg {
            Deposit {},
            Receive(Cw20ReceiveMsg),
            Launch {},
            Claim { part: Option<Part> },
            Recover {},
            Cancel {},
            Reschedule { start: u64 },
            SetGuardian { guardian: Option<GuardianUnchecked> },
            UpdateOwnership(Action),
        }
        Cw20HookMsg { Fund {}, Deposit {} }
        QueryMsg {
            Config {},
            Ownership {},
            Event {},
            Account { address: String },
            Accounts { start_after: Option<String>, limit: Option<u32> },
            SimulateLaunch {},
            SimulateClaim { address: String, part: Option<Part> },
            NonCirculating {},
            Pauses {},
            Invariants { start_after: Option<String>, limit: Option<u32> },
        }
    }

    reads! {
        ConfigResponse { xms: Addr, usdm: Addr, treasury: Addr, vesting: Addr, guardian: Option<Guardian>,
            terms: Terms }
        Launched { at: u64, accepted: Uint128, usdm: Uint128, bonus: Uint128 }
        EventResponse { status: Status, funded: bool, deposits: Uint128, weights: Uint128, end: u64,
            launch_until: u64, launched: Option<Launched> }
        ClaimReceipt { usdm: Uint128, refund: Uint128, bonus: Uint128, vesting: Uint128 }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] InstantiateMsg, MigrateMsg,
            TermsBase<String>, ExecuteMsg, Cw20HookMsg, QueryMsg, ConfigResponse, EventResponse;
        [Copy + Debug + Eq + Display + Serialize + DeserializeOwned + JsonSchema] Part;
        [Copy + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] Launched, ClaimReceipt;
    }

    calls! {
        [T] TermsBase::check(&TermsBase<T>) -> Result<(), InvalidInput>;
        [T] TermsBase::end(&TermsBase<T>) -> u64;
        TermsUnchecked::preset(AssetUnchecked, u64, LaunchMode) -> TermsUnchecked;
    }
}

mod governance {
    use std::fmt::{Debug, Display};

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, Binary, CosmosMsg, Uint128};
    use mars_types::governance::{
        Ballot, Choice, ConfigResponse, DEFAULT_LIMIT, ExecuteMsg, InstantiateMsg, LIGHT_MESSAGES,
        MAX_CONTRACTS, MAX_DESCRIPTION, MAX_DRY_RUN, MAX_LIMIT, MAX_MESSAGES, MAX_MESSAGES_BYTES, MAX_REASON,
        MAX_SOURCES, MAX_TIMELOCK, MAX_TITLE, Member, MemberBase, MemberUnchecked, MigrateMsg, Pace, Params,
        ProposalResponse, ProposalSummary, ProposalsResponse, QueryMsg, Receipt, ReceiptsResponse, Role,
        Status, TIMELOCK_BLOCKS, TREASURY_KEEPS_ASSETS, Tally, VoteResponse, VotesResponse, WeightResponse,
    };
    use mars_types::{Bps, Guardian, GuardianUnchecked, InvalidInput};
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        MAX_MESSAGES: usize;
        MAX_TITLE: usize;
        MAX_DESCRIPTION: usize;
        MAX_DRY_RUN: usize;
        MAX_REASON: usize;
        MAX_MESSAGES_BYTES: usize;
        MAX_SOURCES: usize;
        MAX_CONTRACTS: usize;
        MAX_TIMELOCK: u64;
        TIMELOCK_BLOCKS: u64;
        MAX_LIMIT: u32;
        DEFAULT_LIMIT: u32;
        LIGHT_MESSAGES: &[(Role, &[&str])];
        TREASURY_KEEPS_ASSETS: &[&str];
    }

    aliases! {
        Member = MemberBase<Addr>;
        MemberUnchecked = MemberBase<String>;
    }

    constructs! {
        InstantiateMsg { guardian: Option<GuardianUnchecked>, xms: String, sources: Vec<String>,
            contracts: Vec<MemberUnchecked>, pace: Pace, params: Option<Params> }
        MigrateMsg {}
        MemberBase<String> { role: Role, address: String }
        Params { threshold: Bps, quorum: Bps, heavy_quorum: Bps, delay: u64, voting: u64, timelock: u64,
            grace: u64 }
    }

    constructs_variants! {
        Pace { Network, Test }
        Role { Treasury, Oracle, Swap, Staking, Collector, Vesting, Airdrop, Incentives, Genesis, Sale, Other,
            FixedIncome, Membership, Payments, Bridge }
        Choice { For, Against, Abstain }
        ExecuteMsg {
            Propose { title: String, description: String, messages: Vec<CosmosMsg>, dry_run: Option<String> },
            Vote { proposal: u64, choice: Choice },
            ProposeWithout { sources: Vec<String>, title: String, description: String,
                messages: Vec<CosmosMsg>, dry_run: Option<String> },
            VoteWithout { sources: Vec<String>, proposal: u64, choice: Choice },
            Queue { proposal: u64 },
            Execute { proposal: u64 },
            Veto { proposal: u64, reason: String },
            Cancel { proposal: u64 },
            AcceptOwnership { contract: String },
            UpdateParams { params: Params },
            UpdateSources { add: Vec<String>, remove: Vec<String> },
            UpdateContracts { add: Vec<MemberUnchecked>, remove: Vec<String> },
            SetGuardian { guardian: Option<GuardianUnchecked> },
        }
        QueryMsg {
            Config {},
            Proposal { proposal: u64 },
            Proposals { start_before: Option<u64>, limit: Option<u32> },
            Vote { proposal: u64, voter: String },
            Votes { proposal: u64, start_after: Option<String>, limit: Option<u32> },
            Receipts { proposal: u64 },
            Power { address: String, height: Option<u64> },
            Weight { messages: Vec<CosmosMsg> },
            Invariants {},
        }
    }

    reads! {
        ConfigResponse { xms: Addr, guardian: Option<Guardian>, pace: Pace, params: Params,
            sources: Vec<Addr>, contracts: Vec<Member>, proposals: u64 }
        Tally { votes_for: Uint128, against: Uint128, abstain: Uint128 }
        ProposalResponse { proposal: u64, status: Status, proposer: Addr, title: String, description: String,
            messages: Vec<CosmosMsg>, dry_run: Option<String>, heavy: bool, snapshot_height: u64,
            supply: Uint128, quorum: Uint128, tally: Tally, starts: u64, ends: u64, eta: Option<u64>,
            expires: u64, closed_at: Option<u64> }
        ProposalSummary { proposal: u64, status: Status, proposer: Addr, title: String, heavy: bool,
            tally: Tally, quorum: Uint128, starts: u64, ends: u64, eta: Option<u64>, expires: u64 }
        ProposalsResponse { proposals: Vec<ProposalSummary> }
        Ballot { voter: Addr, choice: Choice, power: Uint128 }
        VoteResponse { vote: Option<Ballot> }
        VotesResponse { votes: Vec<Ballot> }
        Receipt { message: u64, data: Option<Binary> }
        ReceiptsResponse { executed_at: Option<u64>, receipts: Vec<Receipt> }
        WeightResponse { heavy: bool, heavy_messages: Vec<u64>, beyond_veto: bool }
    }

    matches_variants! {
        Status { Pending, Active, Defeated, Succeeded, Queued, Ready, Executed, Expired, Vetoed, Cancelled }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] InstantiateMsg, MigrateMsg,
            MemberBase<String>, ExecuteMsg, QueryMsg, ConfigResponse, ProposalResponse, ProposalSummary,
            ProposalsResponse, Ballot, VoteResponse, VotesResponse, Receipt, ReceiptsResponse, WeightResponse;
        [Copy + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] Pace, Tally;
        [Copy + Debug + Eq + Serialize + DeserializeOwned + JsonSchema] Role;
        [Copy + Debug + Default + PartialEq + Serialize + DeserializeOwned + JsonSchema] Params;
        [Copy + Debug + Eq + Display + Serialize + DeserializeOwned + JsonSchema] Choice, Status;
    }

    calls! {
        Params::check(&Params, Pace) -> Result<(), InvalidInput>;
    }
}

mod guardian {
    use std::fmt::Debug;

    use cosmwasm_schema::schemars::JsonSchema;
    use mars_types::guardian::{Guardian, GuardianBase, GuardianUnchecked};
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constructs! {
        GuardianBase<String> { address: String, sunset: u64 }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] GuardianBase<String>;
    }
}

mod incentives {
    use std::fmt::{Debug, Display};

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, Uint128};
    use cw_ownable::Action;
    use cw20::Cw20ReceiveMsg;
    use mars_types::incentives::{
        ConfigResponse, Cw20HookMsg, DEFAULT_LIMIT, DayResponse, DaysResponse, ExecuteMsg, Farm,
        HarvestReceipt, InstantiateMsg, MAX_DAYS, MAX_DURATION, MAX_LIMIT, MAX_POOLS, MAX_WEIGHT, MigrateMsg,
        Params, PoolResponse, PoolStaker, PoolsResponse, Purpose, QueryMsg, StakeResponse, StakerResponse,
        StakersResponse, Switch,
    };
    use mars_types::staking::StreamResponse;
    use mars_types::{Bps, Guardian, GuardianUnchecked, InvalidInput};
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        MAX_POOLS: usize;
        MAX_DAYS: usize;
        MAX_WEIGHT: u16;
        MAX_DURATION: u64;
        MAX_LIMIT: u32;
        DEFAULT_LIMIT: u32;
    }

    constructs! {
        InstantiateMsg { owner: String, guardian: Option<GuardianUnchecked>, xms: String, swap: String,
            oracle: String, vesting: String, params: Option<Params> }
        MigrateMsg {}
        Params { rate: Uint128, pot: Uint128, trade_share: Bps }
        Farm { pool: u32, weight: u16, min_staked: Uint128 }
    }

    constructs_variants! {
        Purpose { Mining, Trades }
        ExecuteMsg {
            Receive(Cw20ReceiveMsg),
            Minted { pool: u32, staker: String, lp: Uint128 },
            Withdraw { pool: u32, lp: Uint128 },
            Harvest { pools: Vec<u32> },
            ClaimTrades { days: Vec<u32> },
            SetPools { pools: Vec<Farm> },
            UpdateParams { params: Params },
            Pause { switch: Switch },
            ConfirmPause { switch: Switch },
            Unpause { switch: Switch },
            SetGuardian { guardian: Option<GuardianUnchecked> },
            UpdateOwnership(Action),
            Boost { account: String, bps: u16 },
            SetMembership { contract: Option<String> },
        }
        Cw20HookMsg { Deposit {}, Fund { purpose: Purpose } }
        Switch { Deposit, Trades }
        QueryMsg {
            Config {},
            Ownership {},
            Pools {},
            Staker { address: String },
            Stakers { pool: u32, start_after: Option<String>, limit: Option<u32> },
            Days { days: Vec<u32>, account: Option<String> },
            SimulateHarvest { address: String, pools: Vec<u32> },
            SimulateClaimTrades { address: String, days: Vec<u32> },
            NonCirculating {},
            Pauses {},
            Invariants {},
        }
    }

    reads! {
        ConfigResponse { xms: Addr, swap: Addr, oracle: Addr, vesting: Addr, guardian: Option<Guardian>,
            params: Params, membership: Option<Addr> }
        PoolResponse { pool: u32, lp_token: Addr, weight: u16, min_staked: Uint128, staked: Uint128,
            stream: StreamResponse, unclaimed: Uint128, bonus: Option<Uint128> }
        PoolsResponse { pools: Vec<PoolResponse>, spare: Uint128, trades: Uint128, granted: Uint128 }
        StakeResponse { pool: u32, lp: Uint128, owed: Uint128 }
        StakerResponse { address: Addr, stakes: Vec<StakeResponse> }
        PoolStaker { address: Addr, lp: Uint128, owed: Uint128 }
        StakersResponse { stakers: Vec<PoolStaker> }
        DayResponse { day: u32, fees: Uint128, grant: Option<Uint128>, own_fees: Uint128, claimed: bool }
        DaysResponse { days: Vec<DayResponse> }
        HarvestReceipt { amount: Uint128 }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] InstantiateMsg, MigrateMsg,
            ExecuteMsg, Cw20HookMsg, QueryMsg, ConfigResponse, PoolResponse, PoolsResponse, StakerResponse,
            PoolStaker, StakersResponse, DaysResponse;
        [Copy + Debug + Default + PartialEq + Serialize + DeserializeOwned + JsonSchema] Params;
        [Copy + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] Farm, StakeResponse,
            DayResponse, HarvestReceipt;
        [Copy + Debug + Eq + Serialize + DeserializeOwned + JsonSchema] Purpose;
        [Copy + Debug + PartialEq + Display + Serialize + DeserializeOwned + JsonSchema] Switch;
    }

    calls! {
        Params::check(&Params) -> Result<(), InvalidInput>;
        Farm::check(&Farm) -> Result<(), InvalidInput>;
    }
}

mod invariant {
    use mars_types::invariant::{Invariant, InvariantsResponse};
}

mod launch {
    use std::fmt::Debug;

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, Decimal, Uint128};
    use mars_types::Refusal;
    use mars_types::launch::{
        BONUS_AT_ONCE, LaunchMode, LaunchPool, LaunchReceipt, LaunchTerms, MIN_CIRCULATING,
        OPEN_PRICE_MULTIPLE, USDM_POOL_BPS, XMS_POOL_BPS, XMS_POOL_FLOOR, not_genesis,
    };
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        OPEN_PRICE_MULTIPLE: u128;
        BONUS_AT_ONCE: u128;
        MIN_CIRCULATING: Uint128;
        USDM_POOL_BPS: u128;
        XMS_POOL_BPS: [u128; _];
        XMS_POOL_FLOOR: u128;
    }

    constructs! {
        LaunchTerms { mode: LaunchMode, deposits: Uint128, cap: Uint128, bonus: Uint128 }
    }

    constructs_variants! {
        LaunchMode { Fresh { max_open_price: Decimal }, ExistingMarket {} }
    }

    reads! {
        LaunchPool { pool: u32, amounts: Vec<Uint128>, lp: Uint128 }
        LaunchReceipt { credited: Decimal, wanted: Uint128, accepted: Uint128, usdm: Uint128,
            open_price: Option<Decimal>, pools: Vec<LaunchPool>, cap_user: Uint128, ceiling: Uint128 }
    }

    implements! {
        [Copy + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] LaunchMode, LaunchTerms;
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] LaunchPool, LaunchReceipt;
    }

    calls! {
        not_genesis(&Addr) -> Refusal;
    }
}

mod membership {
    use std::fmt::{Debug, Display};

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, Binary, HexBinary, Uint128};
    use cw_ownable::Action;
    use cw20::{Cw20ReceiveMsg, Expiration};
    use mars_types::membership::{
        AllNftInfoResponse, Approval, ApprovalResponse, ApprovalsResponse, Boosts, Class, ConfigResponse,
        ContractInfoResponse, Cw20HookMsg, Cw721ReceiveMsg, DEFAULT_LIMIT, Drop, DropResponse, DropsResponse,
        ExecuteMsg, InstantiateMsg, List, ListenerMsg, MAX_APPROVALS, MAX_ART, MAX_BOOST, MAX_CLAIMS,
        MAX_DROPS, MAX_LEVEL, MAX_LIMIT, MAX_LIMIT_PER_ACCOUNT, MAX_LISTENERS, MAX_NAME, MAX_PRICE,
        MAX_SUPPLY, MAX_TEXT, Metadata, MigrateMsg, MintReceipt, MinterResponse, NftInfoResponse,
        NumTokensResponse, OpenSale, OperatorResponse, OperatorsResponse, OwnerOfResponse, Price, QueryMsg,
        REWARD_TIME, ReceiverMsg, RewardResponse, RewardRound, Switch, TokensResponse, Trait, WornResponse,
        WornToken,
    };
    use mars_types::{Guardian, GuardianUnchecked, InvalidInput};
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        MAX_DROPS: u32;
        MAX_LIMIT_PER_ACCOUNT: u32;
        MAX_LEVEL: u8;
        MAX_BOOST: u16;
        MAX_APPROVALS: usize;
        MAX_LISTENERS: usize;
        MAX_CLAIMS: usize;
        REWARD_TIME: [u64; _];
        MAX_LIMIT: u32;
        DEFAULT_LIMIT: u32;
        MAX_ART: usize;
        MAX_NAME: usize;
        MAX_TEXT: usize;
        MAX_SUPPLY: u32;
        MAX_PRICE: Uint128;
    }

    constructs! {
        InstantiateMsg { owner: String, guardian: Option<GuardianUnchecked>, usdm: String, xms: String,
            fee_collector: String }
        MigrateMsg {}
        Boosts { boarding_pass: u16, captain: u16, item: u16 }
        Cw721ReceiveMsg { sender: String, token_id: String, msg: Binary }
        List { root: HexBinary, start: u64 }
        OpenSale { start: u64, limit: u32 }
        Drop { class: Class, name: String, text: String, art: String, supply: u32, price: Option<Price>,
            list: Option<List>, open: Option<OpenSale>, end: u64 }
    }

    constructs_variants! {
        ExecuteMsg {
            Receive(Cw20ReceiveMsg),
            Mint { drop: u32, proof: Option<Vec<HexBinary>>, limit: Option<u32> },
            Forge { keep: String, burn: String },
            Wear { token_id: String },
            TakeOff { token_id: String },
            Tell { account: String },
            ClaimReward { token_ids: Vec<String> },
            EndReward { drop: u32 },
            TransferNft { recipient: String, token_id: String },
            SendNft { contract: String, token_id: String, msg: Binary },
            Approve { spender: String, token_id: String, expires: Option<Expiration> },
            Revoke { spender: String, token_id: String },
            ApproveAll { operator: String, expires: Option<Expiration> },
            RevokeAll { operator: String },
            Burn { token_id: String },
            CreateDrop { drop: Drop },
            UpdateDrop { drop: u32, supply: Option<u32>, end: Option<u64>, list: Option<List>,
                open: Option<OpenSale> },
            SetBoosts { boosts: Boosts },
            SetListeners { listeners: Vec<String> },
            Pause { switch: Switch },
            ConfirmPause { switch: Switch },
            Unpause { switch: Switch },
            SetGuardian { guardian: Option<GuardianUnchecked> },
            UpdateOwnership(Action),
        }
        Cw20HookMsg {
            Mint { drop: u32, proof: Option<Vec<HexBinary>>, limit: Option<u32> },
            Reward { drop: u32, each: Uint128, until: u64 },
        }
        ReceiverMsg { ReceiveNft(Cw721ReceiveMsg) }
        ListenerMsg { Boost { account: String, bps: u16 } }
        Switch { Mint }
        Class { BoardingPass, Captain, Item }
        Price { Usdm(Uint128), Xms(Uint128) }
        QueryMsg {
            Config {},
            Ownership {},
            Drop { drop: u32 },
            Drops { start_after: Option<u32>, limit: Option<u32> },
            Worn { account: String },
            Reward { token_id: String },
            SimulateMint { drop: u32, account: String, proof: Option<Vec<HexBinary>>, limit: Option<u32> },
            NonCirculating {},
            Pauses {},
            Invariants { start_after: Option<String>, limit: Option<u32> },
            OwnerOf { token_id: String, include_expired: Option<bool> },
            Approval { token_id: String, spender: String, include_expired: Option<bool> },
            Approvals { token_id: String, include_expired: Option<bool> },
            Operator { owner: String, operator: String, include_expired: Option<bool> },
            AllOperators { owner: String, include_expired: Option<bool>, start_after: Option<String>,
                limit: Option<u32> },
            NumTokens {},
            ContractInfo {},
            NftInfo { token_id: String },
            AllNftInfo { token_id: String, include_expired: Option<bool> },
            Tokens { owner: String, start_after: Option<String>, limit: Option<u32> },
            AllTokens { start_after: Option<String>, limit: Option<u32> },
            Minter {},
        }
    }

    reads! {
        ConfigResponse { usdm: Addr, xms: Addr, fee_collector: Addr, guardian: Option<Guardian>,
            boosts: Boosts, listeners: Vec<Addr> }
        DropResponse { drop: u32, details: Drop, minted: u32, alive: u32, reward: Option<RewardRound> }
        RewardRound { round: u32, each: Uint128, until: u64, left: Uint128 }
        DropsResponse { drops: Vec<DropResponse> }
        WornToken { token_id: String, class: Class, boost: u16 }
        WornResponse { tokens: Vec<WornToken>, boost: u16, behind: bool }
        RewardResponse { waiting: Uint128 }
        MintReceipt { token_id: String, number: u32 }
        Approval { spender: String, expires: Expiration }
        OwnerOfResponse { owner: String, approvals: Vec<Approval> }
        ApprovalResponse { approval: Approval }
        ApprovalsResponse { approvals: Vec<Approval> }
        OperatorResponse { approval: Approval }
        OperatorsResponse { operators: Vec<Approval> }
        NumTokensResponse { count: u64 }
        ContractInfoResponse { name: String, symbol: String }
        Trait { trait_type: String, value: String }
        Metadata { name: String, description: String, image: String, attributes: Vec<Trait> }
        NftInfoResponse { token_uri: Option<String>, extension: Metadata }
        AllNftInfoResponse { access: OwnerOfResponse, info: NftInfoResponse }
        TokensResponse { tokens: Vec<String> }
        MinterResponse { minter: Option<String> }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] InstantiateMsg, MigrateMsg,
            ExecuteMsg, Cw20HookMsg, Cw721ReceiveMsg, ReceiverMsg, ListenerMsg, List, Drop, QueryMsg,
            ConfigResponse, DropResponse, DropsResponse, WornToken, WornResponse, RewardResponse, MintReceipt,
            Approval, OwnerOfResponse, ApprovalResponse, ApprovalsResponse, OperatorResponse,
            OperatorsResponse, NumTokensResponse, ContractInfoResponse, Trait, Metadata, NftInfoResponse,
            AllNftInfoResponse, TokensResponse, MinterResponse;
        [Copy + Debug + Default + PartialEq + Serialize + DeserializeOwned + JsonSchema] Boosts;
        [Copy + Debug + PartialEq + Display + Serialize + DeserializeOwned + JsonSchema] Switch;
        [Copy + Debug + Eq + Display + Serialize + DeserializeOwned + JsonSchema] Class;
        [Copy + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] Price, OpenSale, RewardRound;
    }

    calls! {
        Boosts::check(&Boosts) -> Result<(), InvalidInput>;
        Boosts::of(&Boosts, Class, u8) -> u16;
        Price::amount(Price) -> Uint128;
        Drop::check(&Drop, u64) -> Result<(), InvalidInput>;
    }
}

mod oracle {
    use std::fmt::Debug;

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, Api, Decimal, Uint128};
    use cw_ownable::Action;
    use mars_types::oracle::{
        AcceptedMedian, ActionKind, ConfigResponse, ExecuteMsg, FeedEntry, FeederRules, FeedsResponse,
        InspectResponse, InstantiateMsg, Leg, MAX_ASSETS, MAX_CHAIN, MAX_FEEDERS, MAX_GUARDED, MAX_POOLS,
        MIN_FRESH, Market, MarketResponse, MigrateMsg, Peg, PoolRules, PriceResponse, PricesResponse,
        QueryMsg, Report, Source, SourceBase, SourceEntry, SourceUnchecked, SourcesResponse, Verdict,
    };
    use mars_types::{
        Asset, AssetUnchecked, Bps, Guardian, GuardianUnchecked, InvalidInput, PauseSwitch, Price, PriceBand,
        Refusal,
    };
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        MAX_ASSETS: usize;
        MAX_FEEDERS: usize;
        MAX_POOLS: usize;
        MAX_GUARDED: usize;
        MAX_CHAIN: usize;
        MIN_FRESH: u8;
        ActionKind::ALL: [ActionKind; _];
    }

    aliases! {
        Source = SourceBase<Addr>;
        SourceUnchecked = SourceBase<String>;
    }

    constructs! {
        InstantiateMsg { owner: String, guardian: Option<GuardianUnchecked>, usdm: String }
        MigrateMsg {}
        Report { asset: AssetUnchecked, price: Decimal, time: u64 }
        Market { mint: Decimal, redeem: Decimal, twap_30m: Decimal, twap_24h: Decimal, stress: bool,
            depth: Option<Uint128> }
        Peg { twap_30m: Decimal, age: u64 }
        FeederRules { max_age: u64, deviation: Bps, memory: u64, min_fresh: u8 }
        PoolRules { min_depth: Uint128, min_age: u64 }
    }

    constructs_variants! {
        ExecuteMsg {
            Feed { reports: Vec<Report> },
            SetSource { asset: AssetUnchecked, source: SourceUnchecked },
            RemoveSource { asset: AssetUnchecked },
            Pause { asset: AssetUnchecked },
            ConfirmPause { asset: AssetUnchecked },
            Unpause { asset: AssetUnchecked },
            SetGuardian { guardian: Option<GuardianUnchecked> },
            UpdateOwnership(Action),
        }
        QueryMsg {
            Config {},
            Ownership {},
            Price { asset: AssetUnchecked },
            Prices { assets: Vec<AssetUnchecked>, market: Option<AssetUnchecked> },
            Inspect { asset: AssetUnchecked },
            Market { asset: AssetUnchecked },
            Sources { start_after: Option<AssetUnchecked>, limit: Option<u32> },
            Feeds { asset: AssetUnchecked },
            Invariants {},
        }
        SourceBase<String> {
            Fixed { price: Decimal },
            Feeders { feeders: Vec<String>, rules: FeederRules },
            Twap { swap: String, pools: Vec<u32>, rules: PoolRules },
            Guarded { sources: Vec<SourceBase<String>>, bound: Bps },
        }
    }

    reads! {
        ConfigResponse { usdm: Addr, guardian: Option<Guardian> }
        PriceResponse { asset: Asset, price: Option<Price>, refusal: Option<Refusal> }
        Leg { asset: Asset, source: String, pool: Option<u32>, band: PriceBand }
        Verdict { action: ActionKind, refusal: Option<Refusal> }
        InspectResponse { asset: Asset, price: Option<Price>, path: Vec<Leg>, verdicts: Vec<Verdict> }
        PricesResponse { prices: Vec<PriceResponse>, market: Option<MarketResponse>, peg: Option<Peg> }
        MarketResponse { asset: Asset, market: Option<Market>, refusal: Option<Refusal> }
        SourceEntry { asset: Asset, source: Source, switch: PauseSwitch }
        SourcesResponse { sources: Vec<SourceEntry> }
        FeedEntry { feeder: Addr, price: Decimal, time: u64, fresh: bool }
        AcceptedMedian { price: Decimal, time: u64 }
        FeedsResponse { feeds: Vec<FeedEntry>, last_median: Option<AcceptedMedian> }
    }

    matches_variants! {
        ActionKind { Mint, Redeem, Liquidate, Display }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] InstantiateMsg, MigrateMsg,
            Report, ExecuteMsg, QueryMsg, ConfigResponse, PriceResponse, Leg, Verdict, InspectResponse,
            PricesResponse, MarketResponse, SourceEntry, SourcesResponse, FeedEntry, FeedsResponse,
            SourceBase<String>;
        [Copy + Debug + Eq + Serialize + DeserializeOwned + JsonSchema] ActionKind;
        [Copy + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] Market, Peg, AcceptedMedian;
        [Copy + Debug + Default + PartialEq + Serialize + DeserializeOwned + JsonSchema] FeederRules,
            PoolRules;
    }

    calls! {
        Market::of_band(PriceBand) -> Market;
        Source::parts(&Source) -> &[Source];
        Source::feeders(&Source) -> Option<(&[Addr], &FeederRules)>;
        Source::is_pooled(&Source) -> bool;
        Source::is_fixed(&Source) -> bool;
        SourceUnchecked::check(&SourceUnchecked, &dyn Api) -> Result<Source, InvalidInput>;
    }
}

mod pause {
    use std::fmt::Debug;

    use cosmwasm_schema::schemars::JsonSchema;
    use mars_types::pause::{
        GUARDIAN_BRIDGE_PAUSE, GUARDIAN_EXIT_PAUSE, GUARDIAN_PAUSE, GuardianPause, Pause, PauseEntry,
        PauseError, PauseRefused, PauseSwitch, PausesResponse,
    };
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        GUARDIAN_PAUSE: GuardianPause;
        GUARDIAN_EXIT_PAUSE: GuardianPause;
        GUARDIAN_BRIDGE_PAUSE: GuardianPause;
    }

    constructs! {
        GuardianPause { lapse: u64, rest: u64 }
    }

    reads! {
        PausesResponse<String> { pauses: Vec<PauseEntry<String>> }
        PauseEntry<String> { switch: String, state: PauseSwitch, paused: bool }
    }

    matches_variants! {
        PauseError { AlreadyPaused, Resting { until: u64 } }
    }

    implements! {
        [Copy + Debug + Eq] GuardianPause, PauseError;
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] PausesResponse<String>,
            PauseEntry<String>;
    }
}

mod payments {
    use std::fmt::{Debug, Display};

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, Api, HexBinary, Uint128};
    use cw_ownable::Action;
    use cw20::Cw20ReceiveMsg;
    use mars_types::payments::{
        ConfigResponse, Cw20HookMsg, DEFAULT_LIMIT, ExecuteMsg, InstantiateMsg, Invoice, InvoiceResponse,
        MAX_FEE, MAX_ID, MAX_KEYS, MAX_LIMIT, MAX_NAME, Merchant, MerchantBase, MerchantResponse,
        MerchantUnchecked, MerchantsResponse, MigrateMsg, PayReceipt, PaymentResponse, PaymentsResponse,
        QueryMsg, RefundReceipt, Switch,
    };
    use mars_types::swap::Hop;
    use mars_types::{Asset, AssetUnchecked, Bps, Guardian, GuardianUnchecked, InvalidInput};
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        MAX_NAME: usize;
        MAX_ID: usize;
        MAX_KEYS: usize;
        MAX_FEE: Bps;
        MAX_LIMIT: u32;
        DEFAULT_LIMIT: u32;
    }

    aliases! {
        Merchant = MerchantBase<Addr>;
        MerchantUnchecked = MerchantBase<String>;
    }

    constructs! {
        InstantiateMsg { owner: String, guardian: Option<GuardianUnchecked>, usdm: String, swap: String,
            fee_collector: String }
        MigrateMsg {}
        Invoice { merchant: u32, id: String, usdm: Uint128, expiry: u64 }
    }

    constructs_variants! {
        ExecuteMsg {
            Receive(Cw20ReceiveMsg),
            OpenMerchant { name: String, payout: Option<String>, keys: Vec<HexBinary> },
            UpdateMerchant { merchant: u32, name: Option<String>, payout: Option<String>,
                keys: Option<Vec<HexBinary>>, owner: Option<String> },
            Pay { invoice: Invoice, signature: HexBinary, route: Vec<Hop>, deadline: u64,
                refund_to: Option<String> },
            SetFee { fee: Bps },
            Pause { switch: Switch },
            ConfirmPause { switch: Switch },
            Unpause { switch: Switch },
            SetGuardian { guardian: Option<GuardianUnchecked> },
            UpdateOwnership(Action),
        }
        Cw20HookMsg {
            Pay { invoice: Invoice, signature: HexBinary, route: Vec<Hop>, deadline: u64,
                refund_to: Option<String> },
            Refund { merchant: u32, invoice: String },
        }
        Switch { Pay }
        QueryMsg {
            Config {},
            Ownership {},
            Merchant { merchant: u32 },
            Merchants { start_after: Option<u32>, limit: Option<u32> },
            Invoice { merchant: u32, id: String },
            Payments { merchant: u32, start_after: Option<u64>, limit: Option<u32> },
            SimulatePay { invoice: Invoice, signature: HexBinary, asset: AssetUnchecked, amount: Uint128,
                route: Vec<Hop> },
            SimulateRefund { merchant: u32, invoice: String, sender: String, usdm: Uint128 },
            Pauses {},
            Invariants { start_after: Option<u32>, limit: Option<u32> },
        }
    }

    reads! {
        MerchantBase<String> { owner: String, payout: String, name: String, keys: Vec<HexBinary> }
        ConfigResponse { usdm: Addr, swap: Addr, fee_collector: Addr, guardian: Option<Guardian>, fee: Bps }
        MerchantResponse { merchant: u32, details: Merchant, payments: u64, paid: Uint128, refunded: Uint128,
            fees: Uint128 }
        MerchantsResponse { merchants: Vec<MerchantResponse> }
        PaymentResponse { payment: u64, invoice: String, payer: Addr, refund_to: Addr, usdm: Uint128,
            fee: Uint128, refunded: Uint128, asset: Asset, amount: Uint128, time: u64 }
        InvoiceResponse { payment: Option<PaymentResponse> }
        PaymentsResponse { payments: Vec<PaymentResponse> }
        PayReceipt { cost: Uint128, change: Uint128, fee: Uint128, net: Uint128, payout: Addr }
        RefundReceipt { refund_to: Addr, refunded: Uint128, left: Uint128 }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] InstantiateMsg, MigrateMsg,
            Invoice, MerchantBase<String>, ExecuteMsg, Cw20HookMsg, QueryMsg, ConfigResponse,
            MerchantResponse, MerchantsResponse, PaymentResponse, InvoiceResponse, PaymentsResponse,
            PayReceipt, RefundReceipt;
        [Copy + Debug + PartialEq + Display + Serialize + DeserializeOwned + JsonSchema] Switch;
    }

    calls! {
        Invoice::check(&Invoice) -> Result<(), InvalidInput>;
        Invoice::signed_text(&Invoice, &str, &str) -> String;
        MerchantUnchecked::check(MerchantUnchecked, &dyn Api) -> Result<Merchant, InvalidInput>;
    }
}

mod price {
    use cosmwasm_std::Decimal;
    use mars_types::price::{Price, PriceBand, is_price};

    calls! {
        is_price(Decimal) -> bool;
    }
}

mod raise {
    use std::fmt::{Debug, Display};

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, Uint128};
    use mars_types::raise::{DEFAULT_LIMIT, DepositResponse, DepositsResponse, MAX_LIMIT, Status};
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        MAX_LIMIT: u32;
        DEFAULT_LIMIT: u32;
    }

    constructs_variants! {
        Status { Open, Closed, Cancelled, Expired }
    }

    reads! {
        DepositResponse { address: Addr, amount: Uint128, weight: Uint128, paid: Vec<String> }
        DepositsResponse { accounts: Vec<DepositResponse> }
    }

    implements! {
        [Copy + Debug + Eq + Display + Serialize + DeserializeOwned + JsonSchema] Status;
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] DepositResponse,
            DepositsResponse;
    }
}

mod refusal {
    use mars_types::refusal::{InvalidInput, ListError, Refusal, RefusalCode, Simulation};
}

mod sale {
    use std::fmt::{Debug, Display};

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, Decimal, Uint128};
    use cw_ownable::Action;
    use cw20::Cw20ReceiveMsg;
    use mars_types::raise::Status;
    use mars_types::sale::{
        ClaimReceipt, ConfigResponse, Cw20HookMsg, EventResponse, ExecuteMsg, InstantiateMsg, MAX_BONUS_BPS,
        MigrateMsg, Outcome, Part, QueryMsg, SALE_PLAN, Terms, TermsBase, TermsUnchecked,
    };
    use mars_types::{Asset, AssetUnchecked, Guardian, GuardianUnchecked, InvalidInput};
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        MAX_BONUS_BPS: u128;
        SALE_PLAN: &str;
    }

    aliases! {
        Terms = TermsBase<Asset>;
        TermsUnchecked = TermsBase<AssetUnchecked>;
    }

    constructs! {
        InstantiateMsg { owner: String, guardian: Option<GuardianUnchecked>, xms: String, vesting: String,
            staking: String, terms: TermsUnchecked }
        MigrateMsg {}
        TermsBase<String> { asset: String, decimals: u8, start: u64, duration: u64, supply: Uint128,
            price: Decimal, account_cap: Uint128, release: u64 }
    }

    constructs_variants! {
        Part { Refund, Xms }
        ExecuteMsg {
            Buy {},
            Receive(Cw20ReceiveMsg),
            Finish {},
            Claim { part: Option<Part> },
            FundStakers {},
            Collect {},
            Recover {},
            Cancel {},
            Reschedule { start: u64 },
            SetGuardian { guardian: Option<GuardianUnchecked> },
            UpdateOwnership(Action),
        }
        Cw20HookMsg { Fund {}, Buy {} }
        QueryMsg {
            Config {},
            Ownership {},
            Event {},
            Account { address: String },
            Accounts { start_after: Option<String>, limit: Option<u32> },
            SimulateFinish {},
            SimulateClaim { address: String, part: Option<Part> },
            NonCirculating {},
            Pauses {},
            Invariants { start_after: Option<String>, limit: Option<u32> },
        }
    }

    reads! {
        ConfigResponse { xms: Addr, vesting: Addr, staking: Addr, guardian: Option<Guardian>, terms: Terms }
        Outcome { accepted: Uint128, sold: Uint128, bonus: Uint128, returned: Uint128 }
        EventResponse { status: Status, funded: bool, deposits: Uint128, end: u64, outcome: Option<Outcome> }
        ClaimReceipt { refund: Uint128, vesting: Uint128 }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] InstantiateMsg, MigrateMsg,
            TermsBase<String>, ExecuteMsg, Cw20HookMsg, QueryMsg, ConfigResponse, EventResponse;
        [Copy + Debug + Eq + Display + Serialize + DeserializeOwned + JsonSchema] Part;
        [Copy + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] Outcome, ClaimReceipt;
    }

    calls! {
        [T] TermsBase::check(&TermsBase<T>) -> Result<(), InvalidInput>;
        [T] TermsBase::end(&TermsBase<T>) -> u64;
        TermsUnchecked::preset(AssetUnchecked, u8, u64) -> TermsUnchecked;
    }
}

mod staking {
    use std::fmt::{Debug, Display};

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, Uint128};
    use cw_ownable::Action;
    use cw20::Cw20ReceiveMsg;
    use mars_types::staking::{
        AprResponse, ConfigResponse, Cw20HookMsg, DEFAULT_LIMIT, Emission, ExecuteMsg, InstantiateMsg,
        MAX_BOOSTED, MAX_LIMIT, MAX_UNBONDINGS, MigrateMsg, Params, PoolResponse, QueryMsg, StakerResponse,
        StakersResponse, StreamResponse, Switch, Unbonding,
    };
    use mars_types::{Guardian, GuardianUnchecked, InvalidInput};
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        MAX_BOOSTED: Uint128;
        MAX_UNBONDINGS: usize;
        MAX_LIMIT: u32;
        DEFAULT_LIMIT: u32;
    }

    constructs! {
        InstantiateMsg { owner: String, guardian: Option<GuardianUnchecked>, xms: String,
            collector: Option<String>, emission: Option<Emission>, params: Option<Params> }
        MigrateMsg {}
        Emission { total: Uint128, duration: u64 }
        Params { unbonding: u64, buy_back_window: u64 }
    }

    constructs_variants! {
        ExecuteMsg {
            Receive(Cw20ReceiveMsg),
            Unstake { amount: Uint128 },
            Rebond { amount: Uint128 },
            Withdraw {},
            Claim { restake: bool },
            Delegate { to: Option<String> },
            PlanEmission { emission: Option<Emission> },
            SetCollector { collector: Option<String> },
            UpdateParams { params: Params },
            Pause { switch: Switch },
            ConfirmPause { switch: Switch },
            Unpause { switch: Switch },
            SetGuardian { guardian: Option<GuardianUnchecked> },
            UpdateOwnership(Action),
            Boost { account: String, bps: u16 },
            SetMembership { contract: Option<String> },
        }
        Cw20HookMsg { Stake {}, BuyBack {}, FundEmission {} }
        Switch { Stake }
        QueryMsg {
            Config {},
            Ownership {},
            Pool {},
            Apr {},
            Staker { address: String },
            Stakers { start_after: Option<String>, limit: Option<u32> },
            VotingPower { address: String, height: u64 },
            TotalPower { height: u64 },
            NonCirculating {},
            Pauses {},
            Invariants {},
        }
    }

    reads! {
        ConfigResponse { xms: Addr, collector: Option<Addr>, guardian: Option<Guardian>, params: Params,
            planned: Option<Emission>, membership: Option<Addr> }
        StreamResponse { total: Uint128, duration: u64, elapsed: u64, left: Uint128 }
        PoolResponse { staked: Uint128, unbonding: Uint128, unclaimed: Uint128, emission: StreamResponse,
            buy_back: StreamResponse, bonus: Option<Uint128> }
        AprResponse { emission_apr_360_days_bps: Option<Uint128>, year_days: u64, staked: Uint128 }
        Unbonding { amount: Uint128, release: u64 }
        StakerResponse { address: Addr, stake: Uint128, owed: Uint128, delegate: Option<Addr>, power: Uint128,
            unbonding: Vec<Unbonding>, boost: Option<u16> }
        StakersResponse { stakers: Vec<StakerResponse> }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] InstantiateMsg, MigrateMsg,
            ExecuteMsg, Cw20HookMsg, QueryMsg, ConfigResponse, StakerResponse, StakersResponse;
        [Copy + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] Emission, StreamResponse,
            PoolResponse, AprResponse, Unbonding;
        [Copy + Debug + Default + PartialEq + Serialize + DeserializeOwned + JsonSchema] Params;
        [Copy + Debug + PartialEq + Display + Serialize + DeserializeOwned + JsonSchema] Switch;
    }

    calls! {
        Emission::check(&Emission) -> Result<(), InvalidInput>;
        Params::check(&Params) -> Result<(), InvalidInput>;
    }
}

mod stream {
    use std::fmt::Debug;

    use mars_math::MathError;
    use mars_types::stream::Stream;
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    reads! {
        Stream { total: u128, duration: u64, elapsed: u64 }
    }

    implements! {
        [Copy + Debug + Default + PartialEq + Serialize + DeserializeOwned] Stream;
    }

    calls! {
        Stream::left(&Stream) -> Result<u128, MathError>;
        Stream::run(Stream, u64) -> Result<(Stream, u128), MathError>;
    }
}

mod swap {
    use std::fmt::{Debug, Display};

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, Decimal, Uint128, Uint256};
    use cw_ownable::Action;
    use cw20::Cw20ReceiveMsg;
    use mars_math::MathError;
    use mars_types::swap::{
        BasePrice, ConfigResponse, CreationFee, Cw20HookMsg, ExecuteMsg, Fee, Hop, HopReceipt,
        InstantiateMsg, LOCKED_LP, MAX_AMPLIFICATION, MAX_DECIMALS, MAX_HOPS, MAX_MINED_DAYS,
        MAX_POOL_ASSETS, MAX_POOLS_A_CALL, MAX_POOLS_PER_CALL, MAX_WINDOW, MAX_WINDOWS, MIN_RAMP, MigrateMsg,
        MinedDay, MinedResponse, Native, NativesResponse, NewPool, ObserveResponse, Params, PoolAsset,
        PoolInvariant, PoolKind, PoolObservation, PoolResponse, PoolsResponse, ProvideReceipt, QueryMsg,
        Ramp, SwapReceipt, Switch, WithdrawReceipt,
    };
    use mars_types::{
        Asset, AssetAmount, AssetUnchecked, Bps, Guardian, GuardianUnchecked, InvalidInput, PriceBand,
    };
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        MAX_HOPS: usize;
        MAX_POOL_ASSETS: usize;
        MAX_DECIMALS: u8;
        LOCKED_LP: Uint128;
        MAX_AMPLIFICATION: u32;
        MIN_RAMP: u64;
        MAX_POOLS_PER_CALL: usize;
        MAX_WINDOWS: usize;
        MAX_WINDOW: u64;
        MAX_MINED_DAYS: usize;
    }

    constructs! {
        InstantiateMsg { owner: String, guardian: Option<GuardianUnchecked>, fee_collector: String,
            lp_code_id: u64, params: Option<Params> }
        MigrateMsg {}
        Fee { total: Bps, protocol: Bps }
        Params { constant_product_fee: Fee, stable_fee: Fee, share_limit: Bps }
        CreationFee { asset: AssetUnchecked, amount: Uint128 }
        Hop { pool: u32, ask: AssetUnchecked }
    }

    constructs_variants! {
        NewPool { ConstantProduct {}, Stable { amplification: u32 } }
        ExecuteMsg {
            CreatePool { pool: NewPool, assets: Vec<AssetUnchecked> },
            Provide { pool: u32, amounts: Vec<Uint128>, min_lp: Uint128, deadline: u64,
                recipient: Option<String> },
            Swap { route: Vec<Hop>, min_out: Uint128, deadline: u64, recipient: Option<String>,
                miner: Option<String> },
            SwapExactOut { route: Vec<Hop>, amount_out: Uint128, deadline: u64, recipient: Option<String>,
                miner: Option<String> },
            Receive(Cw20ReceiveMsg),
            CollectFees { pools: Vec<u32> },
            UpdateConfig { fee_collector: Option<String>, lp_code_id: Option<u64> },
            UpdateParams { params: Params },
            SetCreationFee { fee: Option<CreationFee> },
            RegisterNative { denom: String, decimals: u8 },
            SetFee { pool: u32, fee: Fee },
            SetShareLimits { pool: u32, limits: Vec<Bps> },
            RampAmplification { pool: u32, target: u32, end: u64 },
            StopRamp { pool: u32 },
            SetMined { pool: u32, dollar: Option<AssetUnchecked> },
            SetFarm { farm: Option<String> },
            ReservePool { pool: u32, opener: Option<String> },
            SetPauser { pauser: Option<String> },
            Pause { switch: Switch },
            ConfirmPause { switch: Switch },
            Unpause { switch: Switch },
            SetGuardian { guardian: Option<GuardianUnchecked> },
            UpdateOwnership(Action),
        }
        Cw20HookMsg {
            Swap { route: Vec<Hop>, min_out: Uint128, deadline: u64, recipient: Option<String>,
                miner: Option<String> },
            SwapExactOut { route: Vec<Hop>, amount_out: Uint128, deadline: u64, recipient: Option<String>,
                miner: Option<String> },
            Provide { pool: u32, min_lp: Uint128, deadline: u64, recipient: Option<String> },
            Withdraw { pool: u32, min_outs: Vec<Uint128>, deadline: u64, recipient: Option<String> },
            WithdrawOne { pool: u32, asset: AssetUnchecked, min_out: Uint128, deadline: u64,
                recipient: Option<String> },
        }
        Switch { Swap(u32), Provide(u32) }
        QueryMsg {
            Config {},
            Ownership {},
            Pool { pool: u32 },
            PoolOf { stable: bool, assets: Vec<AssetUnchecked> },
            Pools { start_after: Option<u32>, limit: Option<u32> },
            Natives { start_after: Option<String>, limit: Option<u32> },
            SimulateSwap { offer: AssetUnchecked, amount: Uint128, route: Vec<Hop>, min_out: Option<Uint128>,
                deadline: Option<u64> },
            SimulateSwapExactOut { offer: AssetUnchecked, amount_out: Uint128, route: Vec<Hop>,
                max_in: Option<Uint128>, deadline: Option<u64> },
            SimulateProvide { pool: u32, amounts: Vec<Uint128>, min_lp: Option<Uint128>,
                deadline: Option<u64>, sender: Option<String> },
            SimulateWithdraw { pool: u32, lp: Uint128, min_outs: Option<Vec<Uint128>>,
                deadline: Option<u64> },
            SimulateWithdrawOne { pool: u32, lp: Uint128, asset: AssetUnchecked, min_out: Option<Uint128>,
                deadline: Option<u64> },
            Observe { pools: Vec<u32>, windows: Vec<u64> },
            Mined { days: Vec<u32>, account: Option<String> },
            Pauses { start_after: Option<u32>, limit: Option<u32> },
            Invariants {},
        }
    }

    reads! {
        ObserveResponse { time: u64, pools: Vec<PoolObservation> }
        PoolObservation { pool: u32, assets: Vec<PoolAsset>, reserves: Vec<Uint128>, lp_supply: Uint128,
            average_lp_supply: Option<Uint128>, invariant: PoolInvariant, age: u64, changed: Option<u64>,
            prices: Vec<BasePrice>, paused: bool }
        BasePrice { quote: Asset, spot: PriceBand, twaps: Vec<PriceBand> }
        ConfigResponse { fee_collector: Addr, lp_code_id: u64, creation_fee: Option<AssetAmount>,
            guardian: Option<Guardian>, pauser: Option<Addr>, farm: Option<Addr>, params: Params, pools: u32 }
        PoolAsset { asset: Asset, decimals: u8 }
        Ramp { from: u32, to: u32, start: u64, end: u64 }
        PoolResponse { pool: u32, kind: PoolKind, assets: Vec<PoolAsset>, fee: Fee, lp_token: Addr,
            lp_supply: Uint128, reserves: Vec<Uint128>, fees_owed: Vec<Uint128>, opened: Option<u64>,
            prices: Vec<PriceBand> }
        PoolsResponse { pools: Vec<PoolResponse> }
        Native { denom: String, decimals: u8 }
        NativesResponse { natives: Vec<Native> }
        MinedDay { day: u32, own: Uint128, all: Uint128 }
        MinedResponse { days: Vec<MinedDay> }
        HopReceipt { pool: u32, offer: AssetAmount, ask: AssetAmount, fee: Uint128, protocol_fee: Uint128 }
        SwapReceipt { offer: AssetAmount, ask: AssetAmount, hops: Vec<HopReceipt> }
        ProvideReceipt { pool: u32, amounts: Vec<Uint128>, fees: Vec<Uint128>, protocol_fees: Vec<Uint128>,
            lp: Uint128, locked: Uint128, lp_supply: Uint128 }
        WithdrawReceipt { pool: u32, lp: Uint128, amounts: Vec<Uint128>, fees: Vec<Uint128>,
            protocol_fees: Vec<Uint128>, lp_supply: Uint128 }
    }

    matches_variants! {
        PoolInvariant { ConstantProduct(Uint256), Stable(Uint256) }
        PoolKind { ConstantProduct {}, Stable { amplification: Decimal, ramp: Ramp, share_limits: Vec<Bps> } }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] InstantiateMsg, MigrateMsg,
            CreationFee, NewPool, Hop, ExecuteMsg, Cw20HookMsg, ObserveResponse, PoolObservation, BasePrice,
            QueryMsg, ConfigResponse, PoolAsset, PoolKind, PoolResponse, PoolsResponse, Native,
            NativesResponse, MinedResponse, HopReceipt, SwapReceipt, ProvideReceipt, WithdrawReceipt;
        [Copy + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] Fee, PoolInvariant, Ramp,
            MinedDay;
        [Copy + Debug + Default + PartialEq + Serialize + DeserializeOwned + JsonSchema] Params;
        [Copy + Debug + Eq + Display + Serialize + DeserializeOwned + JsonSchema] Switch;
    }

    calls! {
        Fee::check(&Fee) -> Result<(), InvalidInput>;
        Params::check(&Params) -> Result<(), InvalidInput>;
        PoolObservation::side_floor(&PoolObservation, usize, PriceBand) -> Result<u128, MathError>;
        PoolObservation::lasting_floor(&PoolObservation, u128) -> Result<u128, MathError>;
        BasePrice::span(&BasePrice) -> PriceBand;
    }
}

mod token {
    use std::fmt::Debug;

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, QuerierWrapper, StdResult, Uint128};
    use cw20::Cw20Coin;
    use mars_types::token::{
        DECIMALS, InstantiateMsg, LpInstantiateMsg, MigrateMsg, QueryMsg, UsdmInstantiateMsg, XMS_SUPPLY,
        XmsInstantiateMsg, query_supply,
    };
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        DECIMALS: u8;
        XMS_SUPPLY: Uint128;
    }

    constructs! {
        InstantiateMsg { minter: Option<String>, distribution: Option<Vec<Cw20Coin>>, name: Option<String>,
            symbol: Option<String> }
        UsdmInstantiateMsg { minter: String }
        XmsInstantiateMsg { distribution: Vec<Cw20Coin> }
        LpInstantiateMsg { name: String, symbol: String, minter: String }
        MigrateMsg {}
    }

    constructs_variants! {
        QueryMsg {
            Balance { address: String },
            TokenInfo {},
            Minter {},
            Allowance { owner: String, spender: String },
            AllAllowances { owner: String, start_after: Option<String>, limit: Option<u32> },
            AllAccounts { start_after: Option<String>, limit: Option<u32> },
            MarketingInfo {},
            DownloadLogo {},
            Invariants {},
        }
    }

    implements! {
        [Clone + Debug + Default + PartialEq + Serialize + DeserializeOwned + JsonSchema] InstantiateMsg;
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] UsdmInstantiateMsg,
            XmsInstantiateMsg, LpInstantiateMsg, MigrateMsg, QueryMsg;
    }

    converts! {
        UsdmInstantiateMsg => InstantiateMsg;
        XmsInstantiateMsg => InstantiateMsg;
        LpInstantiateMsg => InstantiateMsg;
    }

    calls! {
        query_supply(&QuerierWrapper, &Addr) -> StdResult<Uint128>;
    }
}

mod treasury {
    use std::fmt::{Debug, Display};

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, Binary, Decimal, QuerierWrapper, StdResult, Uint128};
    use cw_ownable::Action;
    use cw20::Cw20ReceiveMsg;
    use mars_types::launch::LaunchTerms;
    use mars_types::treasury::{
        ALLOCATE_BPS, AllocateReceipt, AssetCap, AssetEntry, AssetFloor, AssetsResponse, BasketReceipt,
        BasketTerms, Budget, CLOSING_KEY, CONTROL_RATIO, CancelReceipt, CapTerm, CeilingParams, ChainVote,
        ClaimEntry, ClaimsResponse, Clock, Clocks, ConfigResponse, ControlRatio, Cw20HookMsg, DAY,
        EXIT_BUDGET, EXIT_FEE, EXIT_PRICE_MARGIN, EpochResponse, ExecuteMsg, ExitWindowResponse,
        FREE_CANCEL_AGE, InstantiateMsg, KEEPER_BPS, KEEPER_MOST, Level, LowerLimits, MAX_ASSETS,
        MAX_DECIMALS, MAX_KEEPER_REWARD, MAX_NON_CIRCULATING, MAX_POSITIONS, MAX_SETTLE, MIN_CLAIM,
        MIN_EXIT_BUDGET, MigrateMsg, MintLimit, MintReceipt, MintRequirement, PARAMS_KEY, POOLED_USDM_BPS,
        POOLED_XMS_BPS, Params, PerLevel, Position, PositionEntry, PositionKind, PositionsResponse, QueryMsg,
        Queue, RATIO_STEP, RATIO_WINDOW, RECOVERY_CLOCK, RECOVERY_CLOSINGS, RECOVERY_ENDED_KEY, RECOVERY_GAP,
        RECOVERY_KEY, REMOVE_BPS, Recovery, RecoveryCause, RecoveryResponse, RedeemReceipt,
        SETTLE_BEFORE_REDEEM, SLICE_BPS, SettleReceipt, Settlement, SolvencyResponse, Switch, SwitchBase,
        SwitchUnchecked, UNWIND_WAIT, VOLATILE_MINT_FEE, query_control_ratio, query_recovery,
        query_recovery_ended, query_support_ratio,
    };
    use mars_types::{
        Asset, AssetAmount, AssetUnchecked, Bps, Epoch, Guardian, GuardianUnchecked, InvalidInput,
        Simulation, TokenBucket,
    };
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        MAX_ASSETS: usize;
        MAX_NON_CIRCULATING: usize;
        MAX_DECIMALS: u8;
        DAY: u64;
        EXIT_FEE: Bps;
        EXIT_BUDGET: Bps;
        MIN_EXIT_BUDGET: Bps;
        EXIT_PRICE_MARGIN: Bps;
        VOLATILE_MINT_FEE: Bps;
        MIN_CLAIM: Uint128;
        FREE_CANCEL_AGE: u64;
        MAX_SETTLE: u32;
        SETTLE_BEFORE_REDEEM: u32;
        RECOVERY_CLOCK: u64;
        RECOVERY_CLOSINGS: u32;
        RECOVERY_GAP: u64;
        MAX_POSITIONS: usize;
        SLICE_BPS: u128;
        ALLOCATE_BPS: u128;
        POOLED_USDM_BPS: u128;
        POOLED_XMS_BPS: u128;
        REMOVE_BPS: u128;
        CONTROL_RATIO: Uint128;
        KEEPER_BPS: u128;
        MAX_KEEPER_REWARD: Uint128;
        UNWIND_WAIT: u64;
        RATIO_STEP: Bps;
        RATIO_WINDOW: u64;
        Level::EXTERNAL: [Level; _];
        CLOSING_KEY: &str;
        PARAMS_KEY: &str;
        RECOVERY_KEY: &str;
        RECOVERY_ENDED_KEY: &str;
    }

    aliases! {
        Switch = SwitchBase<Asset>;
        SwitchUnchecked = SwitchBase<AssetUnchecked>;
    }

    constructs! {
        InstantiateMsg { owner: String, guardian: Option<GuardianUnchecked>, usdm: String, xms: String,
            oracle: String, params: Option<Params> }
        MigrateMsg {}
        BasketTerms { min_out: Vec<AssetFloor>, skip: Vec<AssetUnchecked>, deadline: u64,
            recipient: Option<String> }
        AssetFloor { asset: AssetUnchecked, least: Uint128 }
        LowerLimits { mint_rate: Option<Bps>, mint_floor: Option<Uint128>, epoch_budget: Option<Budget>,
            day_budget: Option<Budget>, spend_limit: Option<Bps>, asset_caps: Vec<AssetCap> }
        AssetCap { asset: AssetUnchecked, cap: Uint128 }
        PerLevel<Bps> { stable: Bps, gold: Bps, layer_one: Bps, defi: Bps, xms: Bps }
        Params { support_ratio: Bps, depth_multiple: u8, mint_fee: PerLevel<Bps>, class_limit: PerLevel<Bps>,
            bootstrap_floor: Uint128, stable_gate: Decimal, ceiling: CeilingParams, mint_limit: MintLimit,
            redemption_fee: Bps, epoch_budget: Budget, day_budget: Budget, spend_limit: Bps,
            exit_fee: Option<Bps>, exit_budget: Option<Bps> }
        CeilingParams { floor: Uint128, step: Bps, max_epochs: u8, day_growth: Bps }
        MintLimit { rate: Bps, floor: Uint128 }
        Budget { of_user_owned: Bps, of_depth: Bps }
    }

    constructs_variants! {
        ExecuteMsg {
            Mint { min_out: Uint128, deadline: u64, recipient: Option<String> },
            Receive(Cw20ReceiveMsg),
            Poke {},
            RecordNonCirculating { contract: String },
            Settle { limit: u32 },
            Cancel { id: u64 },
            ClaimBasket { id: u64, amount: Option<Uint128>, basket: BasketTerms },
            RegisterAsset { asset: AssetUnchecked, level: Level, decimals: u8, cap: Uint128 },
            UpdateAsset { asset: AssetUnchecked, cap: Option<Uint128>, listed: Option<bool> },
            UpdateNonCirculating { add: Vec<String>, remove: Vec<String> },
            SetGenesis { contract: Option<String> },
            Launch { terms: LaunchTerms, min_out: Uint128 },
            WithdrawReserve { amount: Uint128, recipient: String },
            Allocate { pool: u32, amount: Uint128, deadline: u64 },
            Unwind { pool: u32 },
            RegisterPosition { swap: String, pool: u32, kind: PositionKind, cap: Uint128 },
            UpdatePosition { pool: u32, cap: Option<Uint128>, exit_only: Option<bool> },
            UnregisterPosition { pool: u32 },
            Deposit { pool: u32, amounts: Vec<Uint128>, min_lp: Uint128, deadline: u64 },
            Remove { pool: u32, lp: Uint128, deadline: u64 },
            Spend { asset: AssetUnchecked, amount: Uint128, recipient: String },
            VoteChain { proposal: u64, option: ChainVote },
            CallDao { contract: String, msg: Binary },
            DeclareRecovery {},
            EndRecovery {},
            UpdateParams { params: Params },
            LowerLimits { limits: LowerLimits },
            Pause { switch: SwitchUnchecked },
            ConfirmPause { switch: SwitchUnchecked },
            Unpause { switch: SwitchUnchecked },
            SetGuardian { guardian: Option<GuardianUnchecked> },
            UpdateOwnership(Action),
        }
        Cw20HookMsg {
            Mint { min_out: Uint128, deadline: u64, recipient: Option<String> },
            Redeem { min_out: Uint128, deadline: u64, recipient: Option<String>, queue: bool },
            ClaimBasket { basket: BasketTerms },
            FundReserve {},
            Launch { terms: LaunchTerms, min_out: Uint128 },
        }
        ChainVote { Yes, No, Abstain, NoWithVeto }
        PositionKind { Usdm, Xms, Yield }
        SwitchBase<String> { Mint, Redeem, Settle, Allocate, Asset(String) }
        Level { Stable, Gold, LayerOne, DeFi, Xms }
        QueryMsg {
            Config {},
            Ownership {},
            SimulateMint { asset: AssetUnchecked, amount: Uint128, min_out: Option<Uint128>,
                deadline: Option<u64> },
            RequiredForMint { asset: AssetUnchecked, usdm: Uint128 },
            SimulateRedeem { usdm: Uint128, queue: bool, min_out: Option<Uint128>, deadline: Option<u64> },
            SimulateSettle { limit: u32 },
            SimulateCancel { id: u64 },
            SimulateClaimBasket { id: Option<u64>, amount: Option<Uint128>, basket: BasketTerms },
            Queue {},
            Claim { id: u64 },
            Claims { owner: Option<String>, start_after: Option<u64>, limit: Option<u32> },
            SimulateAllocate { pool: u32, amount: Uint128, deadline: Option<u64> },
            SimulateLaunch { asset: AssetUnchecked, terms: LaunchTerms },
            Positions {},
            ExitWindow {},
            Recovery {},
            Solvency {},
            Epoch {},
            Assets {},
            Pauses {},
            Invariants {},
        }
    }

    reads! {
        Position { swap: Addr, pool: u32, kind: PositionKind, lp_token: Addr, assets: Vec<Asset>,
            decimals: Vec<u8>, cap: Uint128, exit_only: bool, lp: Uint128, minted: Uint128,
            cost: Vec<Uint128>, sliced: Option<(Epoch, Uint128)> }
        ConfigResponse { usdm: Addr, xms: Addr, oracle: Addr, guardian: Option<Guardian>, params: Params,
            non_circulating: Vec<Addr>, genesis: Option<Addr> }
        ExitWindowResponse { fee: Bps, left: Uint128, budget: TokenBucket }
        PositionEntry { position: Position, fair: Vec<Uint128> }
        PositionsResponse { positions: Vec<PositionEntry>, treasury_owned_cap: Uint128,
            treasury_owned_now: Uint128 }
        Queue { head: u64, next: u64, waiting: Uint128, submitted: Uint128, paid: Uint128, cancelled: Uint128,
            returned: Uint128, claimed: Uint128 }
        ClaimEntry { id: u64, owner: Addr, usdm: Uint128, since: u64, free_from: u64 }
        ClaimsResponse { claims: Vec<ClaimEntry> }
        EpochResponse { epoch: Epoch, closed_at: u64, xms_price: Option<Decimal>, circulating: Uint128,
            depth: Option<Uint128>, price_term: Option<Uint128>, raw: Option<Uint128>, ceiling: Uint128,
            cap_user: Uint128, binding: CapTerm, user_owned: Uint128, room: Uint128, mint_limit: TokenBucket,
            epoch_budget: TokenBucket, day_budget: TokenBucket }
        SolvencyResponse { external: PerLevel<Uint128>, external_low: Uint128, external_high: Uint128,
            unpriced: Vec<Asset>, reserve: Uint128, usdm_supply: Uint128, user_owned: Uint128,
            treasury_owned_cap: Uint128, treasury_owned_now: Uint128, surplus: Uint128, spend_left: Uint128,
            coverage: Option<Uint128>, control_ratio: Option<Uint128>, cap_user: Uint128, room: Uint128,
            binding: CapTerm, fees_captured: Uint128, minted: Uint128, redeemed: Uint128, claimed: Uint128,
            queue: Uint128, recovery: Option<Recovery>, clocks: Clocks }
        AssetEntry { asset: Asset, level: Level, decimals: u8, cap: Uint128, listed: bool, held: Uint128 }
        AssetsResponse { assets: Vec<AssetEntry> }
        MintReceipt { asset: Asset, amount: Uint128, price: Decimal, value: Uint128, fee: Uint128,
            usdm: Uint128, room: Uint128 }
        MintRequirement { amount: Uint128, simulation: Simulation<MintReceipt> }
        RedeemReceipt { usdm: Uint128, price: Option<Decimal>, fee: Uint128, xms: Uint128, queued: Uint128,
            claim: Option<u64>, settled: Vec<Settlement>, epoch_budget: Uint128, day_budget: Uint128,
            reserve: Uint128 }
        Settlement { id: u64, owner: Addr, burned: Uint128, paid: Uint128, returned: Uint128,
            remaining: Uint128 }
        SettleReceipt { price: Decimal, claims: Vec<Settlement>, waiting: Uint128, epoch_budget: Uint128,
            day_budget: Uint128, reserve: Uint128 }
        CancelReceipt { id: u64, owner: Addr, returned: Uint128, fee: Uint128 }
        BasketReceipt { usdm: Uint128, paid: Vec<AssetAmount>, external_high: Uint128, user_owned: Uint128,
            remaining: Option<Uint128> }
        AllocateReceipt { pool: u32, amounts: Vec<Uint128>, usdm: Uint128, lp: Uint128, reward: Uint128 }
        Clock { since: u64, closings: u32 }
        Clocks { shortage: Option<Clock>, depeg: Option<Clock>, no_price: Option<Clock>,
            healed: Option<Clock> }
        Recovery { since: u64, cause: RecoveryCause }
        RecoveryResponse { running: Option<Recovery>, clocks: Clocks, claims_open: bool, ended: Option<u64> }
        ControlRatio { external_high: Uint128, all_priced: bool, ratio: Option<Uint128> }
    }

    matches_variants! {
        CapTerm { Price, Depth, Ceiling, NoPrice }
        RecoveryCause { Shortage, Depeg, NoPrice, Declared }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] InstantiateMsg, MigrateMsg,
            ExecuteMsg, Cw20HookMsg, Position, BasketTerms, AssetFloor, AssetCap, SwitchBase<String>,
            QueryMsg, ConfigResponse, ExitWindowResponse, PositionEntry, PositionsResponse, ClaimEntry,
            ClaimsResponse, EpochResponse, SolvencyResponse, AssetEntry, AssetsResponse, MintReceipt,
            MintRequirement, RedeemReceipt, Settlement, SettleReceipt, CancelReceipt, BasketReceipt,
            AllocateReceipt, RecoveryResponse;
        [Copy + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] ChainVote, PerLevel<Bps>,
            CeilingParams, MintLimit, Budget, Clock, Recovery, ControlRatio;
        [Copy + Debug + Eq + Serialize + DeserializeOwned + JsonSchema] PositionKind;
        [Clone + Debug + Default + PartialEq + Serialize + DeserializeOwned + JsonSchema] LowerLimits, Params;
        [Copy + Debug + Ord + Serialize + DeserializeOwned + JsonSchema] Level;
        [Copy + Debug + Default + PartialEq + Serialize + DeserializeOwned + JsonSchema] Queue, CapTerm,
            Clocks;
        [Copy + Debug + PartialEq + Display + Serialize + DeserializeOwned + JsonSchema] RecoveryCause;
    }

    calls! {
        Level::number(Level) -> u8;
        [T] PerLevel::get_mut(&mut PerLevel<T>, Level) -> &mut T;
        [T: Copy] PerLevel::get(&PerLevel<T>, Level) -> T;
        Params::exit_fee(&Params) -> Bps;
        Params::exit_budget(&Params) -> Bps;
        Params::complete(Params) -> Params;
        Params::check(&Params) -> Result<(), InvalidInput>;
        Params::check_redemption_budgets(&Params) -> Result<(), InvalidInput>;
        query_control_ratio(&QuerierWrapper, &Addr) -> StdResult<Option<ControlRatio>>;
        query_support_ratio(&QuerierWrapper, &Addr) -> StdResult<Option<Bps>>;
        query_recovery(&QuerierWrapper, &Addr) -> StdResult<Option<Recovery>>;
        query_recovery_ended(&QuerierWrapper, &Addr) -> StdResult<Option<u64>>;
    }
}

mod vesting {
    use std::fmt::Debug;

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, Uint128};
    use cw_ownable::Action;
    use cw20::Cw20ReceiveMsg;
    use mars_types::InvalidInput;
    use mars_types::circulating::Line;
    use mars_types::vesting::{
        AccountResponse, AccountsResponse, ClaimReceipt, ConfigResponse, Cw20HookMsg, DEFAULT_LIMIT,
        ExecuteMsg, Grant, GrantResponse, Grantor, GrantorBase, GrantorRole, GrantorUnchecked,
        HarvestResponse, InstantiateMsg, MAX_GRANTORS, MAX_GRANTS, MAX_LIMIT, MAX_NAME, MAX_PLANS,
        MigrateMsg, PlanKey, PlanResponse, PlansResponse, QueryMsg, Schedule, Start,
    };
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        MAX_PLANS: usize;
        MAX_NAME: usize;
        MAX_GRANTS: usize;
        MAX_GRANTORS: usize;
        MAX_LIMIT: u32;
        DEFAULT_LIMIT: u32;
    }

    aliases! {
        Grantor = GrantorBase<Addr>;
        GrantorUnchecked = GrantorBase<String>;
    }

    constructs! {
        InstantiateMsg { owner: String, xms: String, grantors: Vec<GrantorUnchecked> }
        MigrateMsg {}
        Schedule { start: Start, period: u64, count: u64 }
        GrantorBase<String> { address: String, role: GrantorRole }
        Grant { account: String, amount: Uint128 }
        PlanKey { grantor: String, name: String }
    }

    constructs_variants! {
        Start { AtLaunch, At(u64) }
        GrantorRole { Plans, Farm, Genesis }
        ExecuteMsg {
            Receive(Cw20ReceiveMsg),
            Assign { name: String, grants: Vec<Grant> },
            Recover { name: String, amount: Uint128, to: String },
            Begin {},
            Claim {},
            Delegate { to: Option<String> },
            Offer { to: Option<String> },
            Accept { from: String },
            SetGrantors { add: Vec<GrantorUnchecked>, remove: Vec<String> },
            UpdateOwnership(Action),
        }
        Cw20HookMsg {
            Open { name: String, schedule: Schedule },
            Fund { name: String },
            Harvest { to: String },
        }
        QueryMsg {
            Config {},
            Ownership {},
            Plans { start_after: Option<PlanKey>, limit: Option<u32> },
            Account { address: String },
            Accounts { start_after: Option<String>, limit: Option<u32> },
            SimulateClaim { address: String },
            VotingPower { address: String, height: u64 },
            TotalPower { height: u64 },
            NonCirculating {},
            Pauses {},
            Invariants {},
        }
    }

    reads! {
        ConfigResponse { xms: Addr, grantors: Vec<Grantor>, launched_at: Option<u64> }
        PlanResponse { grantor: Addr, name: String, schedule: Schedule, funded: Uint128, assigned: Uint128 }
        PlansResponse { plans: Vec<PlanResponse> }
        GrantResponse { schedule: Schedule, total: Uint128, released: Uint128 }
        HarvestResponse { part: Uint128, parts_left: u64, next_release: u64 }
        AccountResponse { address: Addr, claimable: Uint128, locked: Uint128, grants: Vec<GrantResponse>,
            harvests: Vec<HarvestResponse>, delegate: Option<Addr>, power: Uint128, offered_to: Option<Addr> }
        AccountsResponse { accounts: Vec<AccountResponse> }
        ClaimReceipt { paid: Uint128, locked: Uint128 }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] InstantiateMsg, MigrateMsg,
            GrantorBase<String>, Grant, ExecuteMsg, Cw20HookMsg, QueryMsg, ConfigResponse, PlanKey,
            PlanResponse, PlansResponse, AccountResponse, AccountsResponse;
        [Copy + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] Schedule, Start, GrantResponse,
            HarvestResponse, ClaimReceipt;
        [Copy + Debug + Eq + Serialize + DeserializeOwned + JsonSchema] GrantorRole;
    }

    calls! {
        Schedule::linear(u64, u64) -> Schedule;
        Schedule::monthly(Start, u64) -> Schedule;
        Schedule::check(&Schedule, u64) -> Result<(), InvalidInput>;
        Schedule::line(&Schedule, u128, Option<u64>) -> Line;
    }
}

mod voting {
    use std::fmt::Debug;

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::Uint128;
    use mars_types::voting::{QueryMsg, VotingPowerResponse};
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constructs_variants! {
        QueryMsg { VotingPower { address: String, height: u64 }, TotalPower { height: u64 } }
    }

    reads! {
        VotingPowerResponse { power: Uint128 }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] QueryMsg;
        [Copy + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] VotingPowerResponse;
    }
}
