//! What 0.16.0 added to `mars-types`.

use mars_types::{Contract, RefusalCode};

constructs_variants! {
    Contract { Gateway, Outbox, Delegator }
    RefusalCode { NoCoins, CoinsOpen, CoinSupply, BadOrder, Undecided, WrongVenue }
}

mod airdrop {
    use mars_types::airdrop::{Cw20HookMsg, ExecuteMsg};

    constructs_variants! {
        ExecuteMsg { Cancel { label: String } }
        Cw20HookMsg { Fund { label: String } }
    }
}

mod delegator {
    use std::fmt::Debug;

    use cosmwasm_schema::QueryResponses;
    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, Binary, Coin, CosmosMsg, Uint128};
    use cw_ownable::Action;
    use mars_types::delegator::{
        BOND, ChainMessage, ChainVote, ConfigResponse, DecisionResponse, DecisionsResponse, Delegation,
        ExecuteMsg, HoldingsResponse, InstantiateMsg, MAX_VALIDATORS, MigrateMsg, NAME_PREFIX, QueryMsg,
        Venue, VenueBase, VenueUnchecked,
    };
    use mars_types::{Asset, AssetUnchecked};
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        BOND: &str;
        NAME_PREFIX: &str;
        MAX_VALIDATORS: usize;
    }

    aliases! {
        Venue = VenueBase<Addr>;
        VenueUnchecked = VenueBase<String>;
    }

    constructs! {
        InstantiateMsg { owner: String, treasury: String, asset: AssetUnchecked, home: String,
            venue: VenueUnchecked }
        MigrateMsg {}
        ChainMessage { type_url: String, value: Binary }
    }

    constructs_variants! {
        VenueBase<String> { Chain {}, Contract { staking: String, proposals: String } }
        ExecuteMsg {
            Stake { amount: Uint128, validator: Option<String> },
            Redelegate { amount: Uint128, from: String, to: String },
            Unstake { amount: Uint128, validator: Option<String> },
            Decide { proposal: u64, option: ChainVote },
            Vote { proposal: u64 },
            Propose { title: String, description: String, messages: Vec<CosmosMsg> },
            ProposeChain { title: String, description: String, messages: Vec<ChainMessage>, deposit: Uint128,
                expedited: bool },
            Claim {},
            GiveBack { asset: Option<AssetUnchecked> },
            UpdateOwnership(Action),
            Release { amount: Uint128 },
        }
        QueryMsg {
            Config {},
            Ownership {},
            Holdings {},
            Decision { proposal: u64 },
            Decisions { start_before: Option<u64>, limit: Option<u32> },
            NonCirculating {},
            Invariants {},
        }
    }

    reads! {
        ConfigResponse { treasury: Addr, asset: Asset, home: Addr, venue: Venue, bond: bool }
        HoldingsResponse { staked: Uint128, returning: Uint128, claimable: Uint128, idle: Uint128,
            delegations: Vec<Delegation> }
        Delegation { validator: String, amount: Uint128, rewards: Vec<Coin> }
        DecisionResponse { proposal: u64, option: Option<ChainVote>, decided: bool, cast: bool }
        DecisionsResponse { decisions: Vec<DecisionResponse> }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] InstantiateMsg, MigrateMsg,
            VenueBase<String>, ExecuteMsg, ChainMessage, ConfigResponse, HoldingsResponse, Delegation,
            DecisionResponse, DecisionsResponse;
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema + QueryResponses] QueryMsg;
    }
}

mod events {
    use std::fmt::Debug;

    use cosmwasm_std::{Addr, Uint128};
    use mars_types::Asset;
    use mars_types::events::{
        Auction, BudgetRecovered, CoinsOpened, CollateralClaimed, FromCoins, GatewayOrder, GatewaySwept,
        GivenBack, LostBurned, OutboxSent, OutboxWithdrawn, SurplusFunded, TakenBack, ToCoins, TypedEvent,
        VenueDecided, VenueStaked, VenueUnstaked, VenueVoted,
    };

    reads! {
        SurplusFunded { sender: Addr, asset: Asset, amount: Uint128 }
        BudgetRecovered { purpose: String, recipient: Addr, amount: Uint128 }
        Auction { date: u64, borrower: Addr, sender: Addr, asset: Asset, elapsed: u64, max_bid: Uint128,
            lot: Uint128 }
        CollateralClaimed { date: u64, account: Addr, asset: Asset, amount: Uint128 }
        CoinsOpened { sender: Addr, denom: String, locked: Uint128, burned: Uint128 }
        ToCoins { owner: Addr, recipient: Addr, denom: String, amount: Uint128 }
        FromCoins { owner: Addr, denom: String, amount: Uint128 }
        LostBurned { denom: String, amount: Uint128 }
        GatewayOrder { owner: Addr, channel: String, sequence: u64, denom: String, amount: Uint128,
            recipient: Addr }
        GatewaySwept { recipient: Addr, denom: String, amount: Uint128 }
        OutboxSent { owner: Addr, channel: String, receiver: String, denom: String, amount: Uint128 }
        OutboxWithdrawn { owner: Addr, denom: String, amount: Uint128 }
        VenueStaked { asset: Asset, amount: Uint128, validator: String }
        VenueUnstaked { asset: Asset, amount: Uint128, validator: String }
        VenueDecided { proposal: u64, option: String }
        VenueVoted { proposal: u64, option: String }
        GivenBack { asset: Asset, amount: Uint128, recipient: Addr }
        TakenBack { sender: Addr, asset: Asset, amount: Uint128 }
    }

    implements! {
        [Clone + Debug + PartialEq + TypedEvent] SurplusFunded, BudgetRecovered, Auction, CollateralClaimed,
            CoinsOpened, ToCoins, FromCoins, LostBurned, GatewayOrder, GatewaySwept, OutboxSent,
            OutboxWithdrawn, VenueStaked, VenueUnstaked, VenueDecided, VenueVoted, GivenBack, TakenBack;
    }
}

mod fixed_income {
    use std::fmt::Debug;

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::Uint128;
    use mars_types::fixed_income::{
        AUCTION_STEP, AuctionReceipt, ExecuteMsg, FORECLOSE_AFTER, ForecloseReceipt, ForeclosedEntry,
        ForeclosedResponse, Loan, QueryMsg, ReserveResponse,
    };
    use mars_types::{Asset, AssetUnchecked};
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        AUCTION_STEP: u64;
        FORECLOSE_AFTER: u64;
    }

    constructs_variants! {
        ExecuteMsg {
            Auction { date: u64, asset: AssetUnchecked, borrower: String },
            Foreclose { date: u64, asset: AssetUnchecked, borrower: String },
            ClaimCollateral { date: u64, asset: AssetUnchecked, recipient: Option<String> },
            Cover { date: u64 },
            SetReserveFloor { floor: Uint128 },
        }
        QueryMsg {
            SimulateAuction { date: u64, asset: AssetUnchecked, borrower: String },
            SimulateForeclose { date: u64, asset: AssetUnchecked, borrower: String },
            Foreclosed { date: u64, address: String },
            Reserve {},
        }
    }

    reads! {
        ForeclosedEntry { asset: Asset, notes: Uint128, amount: Uint128, claimable: Uint128 }
        ForeclosedResponse { foreclosed: Vec<ForeclosedEntry> }
        ReserveResponse { reserve: Uint128, funded: Uint128, floor: Uint128, target: Uint128, lost: Uint128,
            surplus: Uint128 }
        AuctionReceipt { last_call: Option<u64>, elapsed: u64, max_bid: Uint128, lot: Uint128 }
        ForecloseReceipt { taken: Uint128, written_off: Uint128, loan: Loan }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] ForeclosedEntry,
            ForeclosedResponse, ReserveResponse;
        [Copy + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] AuctionReceipt,
            ForecloseReceipt;
    }
}

mod gateway {
    use std::fmt::Debug;

    use cosmwasm_schema::QueryResponses;
    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, Uint128};
    use mars_types::InvalidInput;
    use mars_types::gateway::{
        Action, Callback, ConfigResponse, DEFAULT_TIMEOUT, ExecuteMsg, Forward, InstantiateMsg, MAX_TIMEOUT,
        MIN_TIMEOUT, Memo, MigrateMsg, Order, OutboxResponse, OutboxesResponse, QueryMsg,
    };
    use mars_types::swap::Hop;
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        DEFAULT_TIMEOUT: u64;
        MIN_TIMEOUT: u64;
        MAX_TIMEOUT: u64;
    }

    constructs! {
        InstantiateMsg { owner: String, usdm: String, treasury: String, swap: String, outbox_code: u64 }
        MigrateMsg {}
        Memo { dest_callback: Callback, mars: Order, src_callback: Option<Callback> }
        Callback { address: String }
        Order { action: Action, deadline: u64, owner: String, forward: Option<Forward> }
        Forward { receiver: String, channel: Option<String>, timeout: Option<u64>, memo: Option<String> }
    }

    constructs_variants! {
        Action { Mint { min_out: Uint128 }, Sell { route: Vec<Hop>, min_out: Uint128 } }
        ExecuteMsg {
            Deliver {},
            Sweep { denom: String, recipient: String },
            UpdateOwnership(cw_ownable::Action),
        }
        QueryMsg {
            Config {},
            Ownership {},
            Outbox { owner: String },
            Outboxes { start_after: Option<String>, limit: Option<u32> },
            Invariants {},
        }
    }

    reads! {
        ConfigResponse { usdm: Addr, treasury: Addr, swap: Addr, outbox_code: u64 }
        OutboxResponse { owner: Addr, address: Addr, exists: bool }
        OutboxesResponse { outboxes: Vec<OutboxResponse> }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] InstantiateMsg, MigrateMsg,
            Memo, Callback, Order, Action, Forward, ExecuteMsg, ConfigResponse, OutboxResponse,
            OutboxesResponse;
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema + QueryResponses] QueryMsg;
    }

    calls! {
        [I1: Into<String>] Memo::new(I1, Order) -> Memo;
        Forward::check(&Forward) -> Result<(), InvalidInput>;
    }
}

mod governance {
    use std::collections::BTreeMap;
    use std::fmt::Debug;

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::CosmosMsg;
    use mars_types::InvalidInput;
    use mars_types::governance::{
        BEYOND_VETO_DAYS, CirculatingVotesResponse, ExecuteMsg, HANDOVER_DAYS, LIGHT_EXECUTION_KEY, Pace,
        ParamValue, QueryMsg, Tally, TimelockReason, TimelockResponse,
    };
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        BEYOND_VETO_DAYS: u64;
        HANDOVER_DAYS: u64;
        LIGHT_EXECUTION_KEY: &str;
    }

    constructs_variants! {
        ExecuteMsg { PatchParams { contract: String, params: ParamValue } }
        ParamValue { Number(u64), Text(String), List(Vec<ParamValue>), Group(BTreeMap<String, ParamValue>) }
        QueryMsg {
            CirculatingVotes { proposal: u64 },
            Timelock { messages: Vec<CosmosMsg> },
            VoteOf { proposal: u64, voter: String },
        }
    }

    reads! {
        CirculatingVotesResponse { tally: Option<Tally> }
        TimelockResponse { seconds: u64, reason: TimelockReason }
    }

    matches_variants! {
        TimelockReason { Standard, Doubled, Handover, BeyondVeto }
    }

    implements! {
        [Clone + Debug + Eq + Serialize + DeserializeOwned + JsonSchema] ParamValue;
        [Copy + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] CirculatingVotesResponse,
            TimelockResponse;
        [Copy + Debug + Eq + Serialize + DeserializeOwned + JsonSchema] TimelockReason;
    }

    calls! {
        Pace::seconds(Pace, u64) -> u64;
        ParamValue::patched(ParamValue, ParamValue) -> Result<ParamValue, InvalidInput>;
    }
}

mod incentives {
    use std::fmt::Display;

    use cosmwasm_std::Uint128;
    use mars_types::incentives::{ExecuteMsg, Purpose};

    constructs_variants! {
        ExecuteMsg { Recover { purpose: Purpose, amount: Option<Uint128> } }
    }

    implements! {
        [Display] Purpose;
    }
}

mod membership {
    use std::fmt::Debug;

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, Binary, Decimal, Timestamp};
    use cw_ownable::Ownership;
    use mars_types::InvalidInput;
    use mars_types::membership::{
        AllInfoResponse, CollectionAttribute, CollectionConfigResponse, CollectionExtension, CollectionInfo,
        CollectionInfoAndExtensionResponse, CollectionInfoResponse, Drop, QueryMsg, RoyaltyInfo,
        WasmContractInfo,
    };
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constructs_variants! {
        QueryMsg {
            DropsWithoutArt { start_after: Option<u32>, limit: Option<u32> },
            GetCollectionInfoAndExtension {},
            GetCollectionExtensionAttributes {},
            GetAllInfo {},
            GetConfig {},
            GetCreatorOwnership {},
            GetMinterOwnership {},
            GetWithdrawAddress {},
            CollectionInfo {},
        }
    }

    reads! {
        CollectionInfo { name: String, symbol: String, updated_at: Timestamp }
        CollectionExtension { description: String, image: String, external_link: Option<String>,
            explicit_content: Option<bool>, start_trading_time: Option<Timestamp>,
            royalty_info: Option<RoyaltyInfo> }
        RoyaltyInfo { payment_address: String, share: Decimal }
        CollectionAttribute { key: String, value: Binary }
        WasmContractInfo { code_id: u64, creator: Addr, admin: Option<Addr>, pinned: bool,
            ibc_port: Option<String> }
        CollectionInfoAndExtensionResponse { name: String, symbol: String, extension: CollectionExtension,
            updated_at: Timestamp }
        AllInfoResponse { contract_info: WasmContractInfo, collection_info: CollectionInfo,
            collection_extension: Vec<CollectionAttribute>, num_tokens: u64 }
        CollectionConfigResponse { num_tokens: u64, minter_ownership: Ownership<Addr>,
            creator_ownership: Ownership<Addr>, withdraw_address: Option<String>,
            collection_info: CollectionInfo, collection_extension: CollectionExtension,
            contract_info: WasmContractInfo }
        CollectionInfoResponse { creator: String, description: String, image: String,
            external_link: Option<String>, explicit_content: Option<bool>,
            start_trading_time: Option<Timestamp>, royalty_info: Option<RoyaltyInfo> }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] CollectionInfo,
            CollectionExtension, RoyaltyInfo, CollectionAttribute, WasmContractInfo,
            CollectionInfoAndExtensionResponse, AllInfoResponse, CollectionConfigResponse,
            CollectionInfoResponse;
    }

    calls! {
        Drop::check_terms(&Drop, u64) -> Result<(), InvalidInput>;
    }
}

mod oracle {
    use std::fmt::Debug;

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::Addr;
    use mars_types::Asset;
    use mars_types::oracle::{QueryMsg, RedemptionPausesResponse, SwapPool};
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constructs_variants! {
        QueryMsg { RedemptionPauses {} }
    }

    reads! {
        SwapPool { swap: Addr, pool: u32 }
        RedemptionPausesResponse { assets: Vec<Asset>, pools: Vec<SwapPool>, rests_until: u64 }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] SwapPool;
        [Clone + Debug + Default + PartialEq + Serialize + DeserializeOwned + JsonSchema]
            RedemptionPausesResponse;
    }
}

mod outbox {
    use std::fmt::Debug;

    use cosmwasm_schema::QueryResponses;
    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, Coin};
    use mars_types::outbox::{ConfigResponse, ExecuteMsg, InstantiateMsg, QueryMsg};
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constructs! {
        InstantiateMsg { owner: String }
    }

    constructs_variants! {
        ExecuteMsg {
            Send { coin: Coin, channel: String, receiver: String, timeout: u64, memo: Option<String> },
            Withdraw { denom: String },
        }
        QueryMsg { Config {} }
    }

    reads! {
        ConfigResponse { gateway: Addr, owner: Addr }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] InstantiateMsg, ExecuteMsg,
            ConfigResponse;
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema + QueryResponses] QueryMsg;
    }
}

mod pause {
    use mars_types::pause::{GuardianPause, PauseError};

    calls! {
        GuardianPause::shared(GuardianPause, u64, u64) -> Result<GuardianPause, PauseError>;
    }
}

mod payments {
    use cosmwasm_std::Addr;
    use mars_types::payments::{ExecuteMsg, MerchantResponse};

    constructs_variants! {
        ExecuteMsg { AcceptMerchant { merchant: u32, payout: Option<String> } }
    }

    reads! {
        MerchantResponse { proposed_owner: Option<Addr> }
    }
}

mod token {
    use std::fmt::Debug;

    use cosmwasm_schema::schemars::JsonSchema;
    use cosmwasm_std::{Addr, Binary, QuerierWrapper, StdResult, Uint128};
    use cw20::{Expiration, Logo};
    use mars_types::token::{
        COIN_KEY, CoinsResponse, ExecuteMsg, MIN_COIN_SUPPLY, QueryMsg, TOP_UP, WithCoin, query_balance,
        query_coin,
    };
    use serde::Serialize;
    use serde::de::DeserializeOwned;

    constants! {
        TOP_UP: Uint128;
        MIN_COIN_SUPPLY: Uint128;
        COIN_KEY: &str;
    }

    constructs_variants! {
        QueryMsg {
            AllSpenderAllowances { spender: String, start_after: Option<String>, limit: Option<u32> },
            Coins {},
        }
        ExecuteMsg {
            Transfer { recipient: String, amount: Uint128 },
            Burn { amount: Uint128 },
            Send { contract: String, amount: Uint128, msg: Binary },
            IncreaseAllowance { spender: String, amount: Uint128, expires: Option<Expiration> },
            DecreaseAllowance { spender: String, amount: Uint128, expires: Option<Expiration> },
            TransferFrom { owner: String, recipient: String, amount: Uint128 },
            SendFrom { owner: String, contract: String, amount: Uint128, msg: Binary },
            BurnFrom { owner: String, amount: Uint128 },
            Mint { recipient: String, amount: Uint128 },
            UpdateMinter { new_minter: Option<String> },
            UpdateMarketing { project: Option<String>, description: Option<String>,
                marketing: Option<String> },
            UploadLogo(Logo),
            OpenCoins { max_locked: Uint128 },
            ToCoins { amount: Option<Uint128>, recipient: Option<String> },
            FromCoins {},
            TopUp { account: String },
            BurnLost {},
        }
    }

    constructs! {
        WithCoin<String> { msg: String, coin: Option<String> }
    }

    reads! {
        CoinsResponse { denom: Option<String>, open: bool, locked: Uint128, outside: Uint128 }
    }

    implements! {
        [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] ExecuteMsg, WithCoin<String>,
            CoinsResponse;
    }

    calls! {
        query_balance(&QuerierWrapper, &Addr, &Addr) -> StdResult<Uint128>;
        query_coin(&QuerierWrapper, &Addr) -> StdResult<Option<String>>;
    }
}

mod treasury {
    use cosmwasm_std::{Addr, QuerierWrapper, StdResult};
    use mars_types::treasury::{
        Cw20HookMsg, EXIT_MAX_PREMIUM, EXIT_MAX_STABLECOIN, EXIT_XMS_FLOOR, ExecuteMsg, MAX_CLAIM_PRICE,
        REGISTRY_KEY, query_is_listed,
    };
    use mars_types::{Asset, Bps};

    constants! {
        EXIT_MAX_PREMIUM: Bps;
        EXIT_MAX_STABLECOIN: Bps;
        EXIT_XMS_FLOOR: Bps;
        MAX_CLAIM_PRICE: Bps;
        REGISTRY_KEY: &str;
    }

    constructs_variants! {
        ExecuteMsg { FundSurplus {}, TakeBack {} }
        Cw20HookMsg { FundSurplus {}, TakeBack {} }
    }

    calls! {
        query_is_listed(&QuerierWrapper, &Addr, &Asset) -> StdResult<bool>;
    }
}

mod vesting {
    use cosmwasm_std::Uint128;
    use mars_types::vesting::{ExecuteMsg, OFFER_LIFETIME};

    constants! {
        OFFER_LIFETIME: u64;
    }

    constructs_variants! {
        ExecuteMsg { RecoverFrom { grantor: String, name: String, amount: Uint128, to: String } }
    }
}
