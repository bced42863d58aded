//! `mars-testing` as released in 0.15.0.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;

use cosmwasm_schema::schemars::JsonSchema;
use cosmwasm_std::{Addr, Coin, CosmosMsg, Decimal, Empty, Event, HexBinary, Uint128};
use cw_multi_test::{
    App, AppResponse, BankKeeper, DistributionKeeper, FailingModule, GovAcceptingModule, IbcAcceptingModule,
    MockApiBech32, StakeKeeper, WasmKeeper,
};
use cw2::ContractVersion;
use mars_testing::{
    Actor, Bill, CHANNEL, Chain, Contract, DropList, EMISSION, Entry, Manual, Mars, MarsBuilder, Meter, Mint,
    OnBench, Quirk, Redeem, Role, START, Script, SharedStorage, Snapshot, Stop, Switch, Token, Trade,
    USDM_USDC, Who, XMS_USDC, assert_coins_come_with, assert_every_variant, assert_senders,
    assert_senders_of_owned, attribute, decimal, event, hop, message, refused,
};
use mars_types::airdrop::CampaignResponse;
use mars_types::circulating::Held;
use mars_types::collector::{ConvertReceipt, DistributeReceipt};
use mars_types::fixed_income::{
    BorrowReceipt, DateResponse, DatesResponse, LendReceipt, LiquidateReceipt, LoanResponse, RepayReceipt,
};
use mars_types::governance::{Choice, ProposalResponse, Status, WeightResponse};
use mars_types::incentives::{PoolsResponse, Purpose, StakeResponse};
use mars_types::launch::{LaunchMode, LaunchReceipt};
use mars_types::membership::{Class, Drop};
use mars_types::oracle::{Market, Peg};
use mars_types::pause::PausesResponse;
use mars_types::payments::Invoice;
use mars_types::raise::DepositResponse;
use mars_types::sale::Outcome;
use mars_types::staking::{Emission, StakerResponse};
use mars_types::swap::{BasePrice, Hop, PoolObservation, SwapReceipt, WithdrawReceipt};
use mars_types::treasury::{
    AllocateReceipt, AssetEntry, BasketReceipt, BasketTerms, CancelReceipt, ClaimEntry, EpochResponse,
    ExitWindowResponse, Level, MintReceipt, PositionEntry, PositionKind, PositionsResponse, Queue,
    RecoveryResponse, RedeemReceipt, SettleReceipt, SolvencyResponse,
};
use mars_types::vesting::{AccountResponse, GrantorRole, PlanResponse, Schedule};
use mars_types::{
    Asset, AssetUnchecked, Bps, Epoch, InvariantsResponse, Price, PriceBand, Refusal, RefusalCode, Simulation,
};
use serde::Serialize;
use serde::de::DeserializeOwned;

constants! {
    Actor::FEEDERS: [Actor; _];
    Actor::FUNDED: [Actor; _];
    CHANNEL: &str;
    START: u64;
    Role::ALL: [Role; _];
    Quirk::WRONG_ANSWERS: [(Quirk, bool); _];
    EMISSION: Emission;
    USDM_USDC: u32;
    XMS_USDC: u32;
    Token::COLLATERAL: [Token; _];
    Token::ALL: [Token; _];
}

aliases! {
    Chain =
        App<BankKeeper, MockApiBech32, SharedStorage, FailingModule<Empty, Empty, Empty>, WasmKeeper<Empty, Empty>,
        StakeKeeper, DistributionKeeper, IbcAcceptingModule, GovAcceptingModule>;
}

constructs! {
    Mint { asset: Asset, amount: Uint128, min_out: Uint128, deadline: Option<u64>, recipient: Option<Addr> }
    Redeem { usdm: Uint128, min_out: Uint128, deadline: Option<u64>, recipient: Option<Addr>, queue: bool }
    Bill { title: String, description: String, messages: Vec<CosmosMsg>, dry_run: Option<String> }
    Script { market: Option<Market>, peg: Option<Peg>, prices: Vec<(Asset, Option<PriceBand>)> }
    Trade { offer: Asset, amount: u128, route: Vec<Hop>, min_out: u128, amount_out: Option<u128>,
        deadline: Option<u64>, recipient: Option<Addr>, miner: Option<Addr> }
}

constructs_variants! {
    Actor { Owner, Guardian, Minter, Trader, Keeper, Attacker, Stranger, Feeder(usize) }
    Role { Anyone, Staker, Proposer, ClaimOwner, Feeder, Guardian, Pauser, PendingOwner, Owner, Dao, Treasury,
        Swap, Collector, Holder, Incentives, Genesis, Membership }
    Quirk {
        None,
        TakesFee(Bps),
        RefusesTransfers,
        TransfersNothing,
        ReportsBalance(Uint128),
        FailsQueries,
        AnswersNonsense,
        ReportsDecimals(u8),
        Reenters(CosmosMsg),
    }
    Token { Usdc, Busd, Btc, Gold, Eth, Defi, Xms }
}

reads! {
    DropList { label: String, entries: Vec<(Addr, u128)> }
    Mars { app: Chain, usdm: Addr, xms: Addr, oracle: Addr, treasury: Addr, staking: Addr, governance: Addr,
        collector: Addr, vesting: Addr, airdrop: Addr, incentives: Addr, genesis: Addr, sale: Addr,
        fixed_income: Addr, membership: Addr, payments: Addr, bridge: Addr, swap: Addr, gold: Addr }
    Entry { contract: Contract, message: String, senders: BTreeSet<Role>, pauses: BTreeMap<Switch, Stop>,
        events: BTreeSet<String> }
    Manual { entries: Vec<Entry>, emitters: BTreeMap<String, BTreeSet<Contract>> }
    Stop { code: RefusalCode, later: bool }
    Switch { contract: Contract, name: &'static str }
}

implements! {
    [Clone + Debug] Mint, Redeem, Bill, Entry, Trade;
    [Copy + Debug + Ord] Actor, Role, Switch, Token;
    [Copy + Debug + Eq] Stop;
    [Clone + Debug + Default + PartialEq + Serialize + DeserializeOwned + JsonSchema] Script;
    [Default] Meter;
    [Clone + Debug + PartialEq + Serialize + DeserializeOwned + JsonSchema] Quirk;
    [Clone + Default + PartialEq] SharedStorage;
}

converts! {
    Option<Market> => Script;
    Market => Script;
}

calls! {
    Mint::of(Asset, u128) -> Mint;
    Mint::min_out(Mint, u128) -> Mint;
    Mint::deadline(Mint, u64) -> Mint;
    [I1: Who] Mint::recipient(Mint, I1) -> Mint;
    Redeem::of(u128) -> Redeem;
    Redeem::or_queue(Redeem) -> Redeem;
    Redeem::min_out(Redeem, u128) -> Redeem;
    Redeem::deadline(Redeem, u64) -> Redeem;
    [I1: Who] Redeem::recipient(Redeem, I1) -> Redeem;
    attribute(&Event, &str) -> &str;
    event(&AppResponse, &str) -> &Event;
    [T: Serialize + Debug] message(&Addr, &T, Vec<Coin>) -> CosmosMsg;
    Actor::addr(Actor) -> Addr;
    DropList::new(&Mars, &str, &[(Addr, u128)]) -> DropList;
    DropList::root(&DropList) -> HexBinary;
    DropList::leaves(&DropList) -> u32;
    DropList::sum(&DropList) -> u128;
    DropList::proof(&DropList, usize) -> Vec<HexBinary>;
    DropList::claim(&DropList, usize) -> mars_types::airdrop::ExecuteMsg;
    [M: JsonSchema + Serialize] assert_every_variant(&[M], &[&str]);
    [T: Debug, I1: ToString, I2: ToString] refused(Result<T, Refusal>, RefusalCode, I1, I2);
    [I1: Who] Mars::mint(&mut Mars, I1, Token, u128) -> Result<MintReceipt, Refusal>;
    [I1: Who] Mars::mint_with(&mut Mars, I1, Mint) -> Result<MintReceipt, Refusal>;
    Mars::mint_message(&Mars, &Mint) -> CosmosMsg;
    [I1: Who] Mars::redeem(&mut Mars, I1, u128) -> Result<RedeemReceipt, Refusal>;
    [I1: Who] Mars::redeem_with(&mut Mars, I1, Redeem) -> Result<RedeemReceipt, Refusal>;
    Mars::redeem_message(&Mars, &Redeem) -> CosmosMsg;
    [I1: Who] Mars::settle(&mut Mars, I1, u32) -> Result<SettleReceipt, Refusal>;
    [I1: Who] Mars::allocate(&mut Mars, I1, u32, u128) -> Result<AllocateReceipt, Refusal>;
    Mars::positions(&Mars) -> PositionsResponse;
    Mars::position(&Mars, u32) -> PositionEntry;
    Mars::register_position(&mut Mars, u32, PositionKind) -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::cancel_claim(&mut Mars, I1, u64) -> Result<CancelReceipt, Refusal>;
    [I1: Who] Mars::fund_reserve(&mut Mars, I1, u128) -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::poke(&mut Mars, I1) -> Result<AppResponse, Refusal>;
    Mars::register(&mut Mars, Token, u128) -> Result<AppResponse, Refusal>;
    [I1: FnOnce(&mut mars_types::treasury::Params)] Mars::update_params(&mut Mars, I1)
        -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::tell_treasury(&mut Mars, I1, &mars_types::treasury::ExecuteMsg)
        -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::tell_oracle(&mut Mars, I1, &mars_types::oracle::ExecuteMsg)
        -> Result<AppResponse, Refusal>;
    [I1: Serialize] Mars::send_message(&Mars, &Addr, u128, &I1) -> CosmosMsg;
    [I1: Who, I2: Who] Mars::give(&mut Mars, I1, I2, Token, u128);
    [I1: Who, I2: Who] Mars::give_usdm(&mut Mars, I1, I2, u128);
    [I1: Who] Mars::transact(&mut Mars, I1, Vec<CosmosMsg>) -> Result<AppResponse, Refusal>;
    [T: DeserializeOwned] Mars::ask_airdrop(&Mars, &mars_types::airdrop::QueryMsg) -> T;
    [I1: Who] Mars::tell_airdrop(&mut Mars, I1, &mars_types::airdrop::ExecuteMsg)
        -> Result<AppResponse, Refusal>;
    Mars::open_drop(&mut Mars, &DropList, u128, Option<Schedule>) -> Result<AppResponse, Refusal>;
    Mars::claim_drop(&mut Mars, &DropList, usize) -> Result<mars_types::airdrop::ClaimReceipt, Refusal>;
    [I1: Who] Mars::claim_drop_as(&mut Mars, I1, &mars_types::airdrop::ExecuteMsg)
        -> Result<mars_types::airdrop::ClaimReceipt, Refusal>;
    Mars::campaign(&Mars, &str) -> CampaignResponse;
    Mars::campaigns(&Mars) -> Vec<CampaignResponse>;
    Mars::assert_airdrop(&Mars);
    Mars::snapshot(&Mars) -> Snapshot;
    Mars::restore(&mut Mars, &Snapshot);
    [T, I1: FnOnce(&mut Mars) -> T] Mars::assert_unchanged(&mut Mars, I1) -> T;
    Mars::assert_invariants(&Mars);
    [T: DeserializeOwned] Mars::ask_bridge(&Mars, &mars_types::bridge::QueryMsg) -> T;
    [I1: Who] Mars::tell_bridge(&mut Mars, I1, &mars_types::bridge::ExecuteMsg)
        -> Result<AppResponse, Refusal>;
    Mars::open_bridge(&mut Mars);
    Mars::owe_refund(&mut Mars, &Addr, u128);
    Mars::bring_home(&mut Mars, &Addr, &Addr, u128) -> Result<AppResponse, Refusal>;
    Mars::time_out(&mut Mars, &Addr, &Addr, u128) -> Result<AppResponse, Refusal>;
    Mars::assert_bridge(&Mars);
    Mars::connect_collector(&mut Mars);
    [T: DeserializeOwned] Mars::ask_collector(&Mars, &mars_types::collector::QueryMsg) -> T;
    [I1: Who] Mars::tell_collector(&mut Mars, I1, &mars_types::collector::ExecuteMsg)
        -> Result<AppResponse, Refusal>;
    Mars::set_route(&mut Mars, &Asset, Vec<Hop>) -> Result<AppResponse, Refusal>;
    [I1: FnOnce(&mut mars_types::collector::Params)] Mars::set_collector_params(&mut Mars, I1);
    [I1: Who] Mars::convert(&mut Mars, I1, &Asset) -> Result<ConvertReceipt, Refusal>;
    [I1: Who] Mars::distribute(&mut Mars, I1) -> Result<DistributeReceipt, Refusal>;
    Mars::store_code(&mut Mars, Contract) -> u64;
    Mars::has(&Mars, Contract) -> bool;
    Mars::deploy() -> Mars;
    Mars::builder() -> MarsBuilder;
    Mars::asset(&Mars, Token) -> Asset;
    Mars::unchecked(&Mars, Token) -> AssetUnchecked;
    Mars::deploy_cw20(&mut Mars, Actor, &str, u8, u128) -> Addr;
    [I1: Who] Mars::claim_basket(&mut Mars, I1, u128) -> Result<BasketReceipt, Refusal>;
    Mars::any_basket(&Mars) -> BasketTerms;
    Mars::simulate_basket(&Mars, Option<u64>, Option<u128>, BasketTerms) -> Simulation<BasketReceipt>;
    [I1: Who] Mars::claim_basket_with(&mut Mars, I1, Option<u64>, Option<u128>, BasketTerms)
        -> Result<BasketReceipt, Refusal>;
    Mars::accept_collateral(&mut Mars);
    [T: DeserializeOwned] Mars::ask_fixed_income(&Mars, &mars_types::fixed_income::QueryMsg) -> T;
    [I1: Who] Mars::tell_fixed_income(&mut Mars, I1, &mars_types::fixed_income::ExecuteMsg)
        -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::lend(&mut Mars, I1, u64, u128) -> Result<LendReceipt, Refusal>;
    [I1: Who] Mars::provide_term(&mut Mars, I1, u64, u128)
        -> Result<mars_types::fixed_income::ProvideReceipt, Refusal>;
    [I1: Who] Mars::borrow(&mut Mars, I1, u64, Coin, u128) -> Result<BorrowReceipt, Refusal>;
    [I1: Who] Mars::repay(&mut Mars, I1, u64, &Asset, u128) -> Result<RepayReceipt, Refusal>;
    [I1: Who] Mars::liquidate(&mut Mars, I1, &LoanResponse, u64, u128) -> Result<LiquidateReceipt, Refusal>;
    [I1: Who] Mars::claim_notes(&mut Mars, I1, u64) -> Result<u128, Refusal>;
    Mars::dates(&Mars) -> DatesResponse;
    Mars::date(&Mars, u64) -> DateResponse;
    Mars::loans(&Mars, u64) -> Vec<LoanResponse>;
    Mars::assert_fixed_income(&Mars);
    Mars::genesis_terms(&Mars, LaunchMode) -> mars_types::genesis::TermsUnchecked;
    Mars::new_genesis(&mut Mars, mars_types::genesis::TermsUnchecked) -> Result<(), Refusal>;
    Mars::unfunded_genesis(&mut Mars, mars_types::genesis::TermsUnchecked) -> Result<Addr, Refusal>;
    [T: DeserializeOwned] Mars::ask_genesis(&Mars, &mars_types::genesis::QueryMsg) -> T;
    [I1: Who] Mars::tell_genesis(&mut Mars, I1, &mars_types::genesis::ExecuteMsg)
        -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::deposit_genesis(&mut Mars, I1, Token, u128) -> Result<AppResponse, Refusal>;
    Mars::genesis_event(&Mars) -> mars_types::genesis::EventResponse;
    [I1: Who] Mars::genesis_deposit(&Mars, I1) -> DepositResponse;
    [I1: Who] Mars::launch(&mut Mars, I1) -> Result<LaunchReceipt, Refusal>;
    [I1: Who] Mars::claim_genesis(&mut Mars, I1, Option<mars_types::genesis::Part>)
        -> Result<mars_types::genesis::ClaimReceipt, Refusal>;
    Mars::assert_genesis(&Mars);
    Mars::owned(&Mars) -> [&Addr; 14];
    Mars::hand_over(&mut Mars);
    [T: DeserializeOwned] Mars::ask_governance(&Mars, &mars_types::governance::QueryMsg) -> T;
    [I1: Who] Mars::tell_governance(&mut Mars, I1, &mars_types::governance::ExecuteMsg)
        -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::propose(&mut Mars, I1, Bill) -> Result<u64, Refusal>;
    [I1: Who] Mars::vote(&mut Mars, I1, u64, Choice) -> Result<AppResponse, Refusal>;
    Mars::queue(&mut Mars, u64) -> Result<AppResponse, Refusal>;
    Mars::execute(&mut Mars, u64) -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::veto(&mut Mars, I1, u64) -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::cancel(&mut Mars, I1, u64) -> Result<AppResponse, Refusal>;
    Mars::proposal(&Mars, u64) -> ProposalResponse;
    Mars::status(&Mars, u64) -> Status;
    Mars::weight(&Mars, &[CosmosMsg]) -> WeightResponse;
    [T: Serialize + Debug] Mars::call(&Mars, &Addr, &T) -> CosmosMsg;
    Mars::until_vote(&mut Mars, u64);
    Mars::until_decided(&mut Mars, u64);
    Mars::until_ready(&mut Mars, u64);
    Mars::pass(&mut Mars, &[Actor], Bill) -> u64;
    Mars::assert_governance(&Mars);
    Mars::deploy_holder(&mut Mars, u128) -> Addr;
    Mars::set_holder(&mut Mars, &Addr, Option<u128>);
    Mars::exhaust_gas(&mut Mars, &Addr);
    Mars::break_contract(&mut Mars, &Addr);
    Mars::connect_incentives(&mut Mars);
    [T: DeserializeOwned] Mars::ask_incentives(&Mars, &mars_types::incentives::QueryMsg) -> T;
    [I1: Who] Mars::tell_incentives(&mut Mars, I1, &mars_types::incentives::ExecuteMsg)
        -> Result<AppResponse, Refusal>;
    Mars::set_farms(&mut Mars, &[(u32, u16)]) -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::fund_rewards(&mut Mars, I1, Purpose, u128) -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::deposit_lp(&mut Mars, I1, u32, u128) -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::withdraw_lp(&mut Mars, I1, u32, u128) -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::harvest(&mut Mars, I1, &[u32]) -> Result<u128, Refusal>;
    [I1: Who] Mars::claim_trades(&mut Mars, I1, &[u32]) -> Result<u128, Refusal>;
    [I1: Who] Mars::pretend_mined(&mut Mars, u32, I1, u128);
    Mars::farms(&Mars) -> PoolsResponse;
    Mars::farm(&Mars, u32) -> mars_types::incentives::PoolResponse;
    [I1: Who] Mars::farmed(&Mars, I1, u32) -> StakeResponse;
    Mars::assert_incentives(&Mars);
    Mars::who(&Mars, Role) -> Addr;
    [I1: Into<Script>] Mars::script_market(&mut Mars, I1);
    Mars::connect_membership(&mut Mars);
    Mars::free_drop(&Mars, Class) -> Drop;
    Mars::deploy_marketplace(&mut Mars) -> Addr;
    [T: DeserializeOwned] Mars::ask_membership(&Mars, &mars_types::membership::QueryMsg) -> T;
    [I1: Who] Mars::tell_membership(&mut Mars, I1, &mars_types::membership::ExecuteMsg)
        -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::tokens_of(&Mars, I1) -> Vec<String>;
    Mars::assert_membership(&Mars);
    Mars::deploy_odd(&mut Mars, u8, u128) -> Addr;
    Mars::set_quirk(&mut Mars, &Addr, &Quirk);
    [T: DeserializeOwned] Mars::ask_payments(&Mars, &mars_types::payments::QueryMsg) -> T;
    [I1: Who] Mars::tell_payments(&mut Mars, I1, &mars_types::payments::ExecuteMsg)
        -> Result<AppResponse, Refusal>;
    Mars::till_key(&Mars) -> HexBinary;
    Mars::sign_invoice(&Mars, &Invoice) -> HexBinary;
    Mars::assert_payments(&Mars);
    Mars::now(&Mars) -> u64;
    Mars::epoch_now(&Mars) -> Epoch;
    Mars::advance(&mut Mars, u64);
    Mars::halt(&mut Mars, u64);
    Mars::advance_fresh(&mut Mars, u64);
    Mars::next_epoch(&mut Mars);
    Mars::next_day(&mut Mars);
    Mars::set_price(&mut Mars, Token, &str);
    Mars::set_band(&mut Mars, Token, [&str; 3]);
    Mars::move_price(&mut Mars, Token, &str);
    Mars::jump_price(&mut Mars, Token, &str);
    Mars::fix_price(&mut Mars, Token, &str);
    Mars::remove_price(&mut Mars, Token);
    Mars::silence(&mut Mars, Token);
    Mars::restore_feeders(&mut Mars, Token, &str);
    Mars::refresh(&mut Mars);
    [T: DeserializeOwned] Mars::ask_treasury(&Mars, &mars_types::treasury::QueryMsg) -> T;
    [T: DeserializeOwned] Mars::ask_oracle(&Mars, &mars_types::oracle::QueryMsg) -> T;
    Mars::config(&Mars) -> mars_types::treasury::ConfigResponse;
    Mars::solvency(&Mars) -> SolvencyResponse;
    Mars::epoch(&Mars) -> EpochResponse;
    Mars::assets(&Mars) -> Vec<AssetEntry>;
    Mars::redemption_queue(&Mars) -> Queue;
    Mars::waiting_claim(&Mars, u64) -> Result<ClaimEntry, Refusal>;
    Mars::exit_window(&Mars) -> ExitWindowResponse;
    Mars::recovery(&Mars) -> RecoveryResponse;
    Mars::pauses(&Mars) -> PausesResponse<mars_types::treasury::Switch>;
    Mars::treasury_invariants(&Mars) -> InvariantsResponse;
    Mars::entry(&Mars, Token) -> AssetEntry;
    Mars::held(&Mars, Token) -> u128;
    Mars::price(&Mars, Token) -> Result<Price, Refusal>;
    [I1: Who] Mars::balance(&Mars, I1, Token) -> u128;
    [I1: Who] Mars::balance_of(&Mars, I1, &Asset) -> u128;
    [I1: Who] Mars::usdm_of(&Mars, I1) -> u128;
    [I1: Who] Mars::xms_of(&Mars, I1) -> u128;
    Mars::usdm_supply(&Mars) -> u128;
    Mars::xms_supply(&Mars) -> u128;
    Mars::version(&Mars, Contract) -> ContractVersion;
    Mars::set_stored_version(&mut Mars, Contract, &str, &str);
    Mars::migrate(&mut Mars, Contract) -> Result<AppResponse, Refusal>;
    Mars::assert_migrates_only_forward(&mut Mars, Contract);
    Mars::export_state(&Mars) -> String;
    Mars::import_state(&str) -> Mars;
    Mars::sale_terms(&Mars) -> mars_types::sale::TermsUnchecked;
    Mars::new_sale(&mut Mars, mars_types::sale::TermsUnchecked) -> Result<(), Refusal>;
    Mars::unfunded_sale(&mut Mars, mars_types::sale::TermsUnchecked) -> Result<Addr, Refusal>;
    [T: DeserializeOwned] Mars::ask_sale(&Mars, &mars_types::sale::QueryMsg) -> T;
    [I1: Who] Mars::tell_sale(&mut Mars, I1, &mars_types::sale::ExecuteMsg) -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::buy(&mut Mars, I1, u128) -> Result<AppResponse, Refusal>;
    Mars::sale_event(&Mars) -> mars_types::sale::EventResponse;
    [I1: Who] Mars::sale_deposit(&Mars, I1) -> DepositResponse;
    [I1: Who] Mars::finish_sale(&mut Mars, I1) -> Result<Outcome, Refusal>;
    [I1: Who] Mars::claim_sale(&mut Mars, I1, Option<mars_types::sale::Part>)
        -> Result<mars_types::sale::ClaimReceipt, Refusal>;
    Mars::assert_sale(&Mars);
    [T: DeserializeOwned] Mars::ask_staking(&Mars, &mars_types::staking::QueryMsg) -> T;
    [I1: Who] Mars::tell_staking(&mut Mars, I1, &mars_types::staking::ExecuteMsg)
        -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::send_to_staking(&mut Mars, I1, u128, &mars_types::staking::Cw20HookMsg)
        -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::stake(&mut Mars, I1, u128) -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::unstake(&mut Mars, I1, u128) -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::rebond(&mut Mars, I1, u128) -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::withdraw_stake(&mut Mars, I1) -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::claim(&mut Mars, I1) -> Result<u128, Refusal>;
    [I1: Who] Mars::restake(&mut Mars, I1) -> Result<u128, Refusal>;
    [I1: Who, I2: Who] Mars::delegate(&mut Mars, I1, I2) -> Result<AppResponse, Refusal>;
    Mars::fund_emission(&mut Mars);
    [I1: Who] Mars::buy_back(&mut Mars, I1, u128) -> Result<AppResponse, Refusal>;
    Mars::pool(&Mars) -> mars_types::staking::PoolResponse;
    [I1: Who] Mars::staker(&Mars, I1) -> StakerResponse;
    [I1: Who] Mars::owed(&Mars, I1) -> u128;
    [I1: Who] Mars::power_at(&Mars, I1, u64) -> u128;
    Mars::total_power_at(&Mars, u64) -> u128;
    Mars::height(&Mars) -> u64;
    Mars::stakers(&Mars) -> Vec<StakerResponse>;
    Mars::assert_staking(&Mars);
    Mars::open_pools(&mut Mars);
    Mars::create_pool(&mut Mars, &[Asset]) -> u32;
    Mars::create_stable(&mut Mars, u32, &[Asset]) -> u32;
    [I1: Who] Mars::tell_swap(&mut Mars, I1, &mars_types::swap::ExecuteMsg) -> Result<AppResponse, Refusal>;
    [T: DeserializeOwned] Mars::ask_swap(&Mars, &mars_types::swap::QueryMsg) -> T;
    Mars::swap_pool(&Mars, u32) -> mars_types::swap::PoolResponse;
    Mars::reserves(&Mars, u32) -> Vec<u128>;
    Mars::observe(&Mars, u32, &[u64]) -> PoolObservation;
    Mars::base_price(&Mars, u32, &[u64]) -> BasePrice;
    [I1: Who] Mars::lp_of(&Mars, I1, u32) -> u128;
    Mars::swap_invariants(&Mars) -> InvariantsResponse;
    [I1: Who] Mars::swap(&mut Mars, I1, &Asset, u128, &[Hop]) -> Result<SwapReceipt, Refusal>;
    [I1: Who] Mars::swap_with(&mut Mars, I1, &Trade) -> Result<SwapReceipt, Refusal>;
    Mars::simulation(&Mars, &Trade) -> mars_types::swap::QueryMsg;
    Mars::swap_message(&Mars, &Trade) -> CosmosMsg;
    Mars::send_to_swap(&Mars, &Addr, u128, &mars_types::swap::Cw20HookMsg) -> CosmosMsg;
    [I1: Who] Mars::provide(&mut Mars, I1, u32, &[u128]) -> Result<mars_types::swap::ProvideReceipt, Refusal>;
    [I1: Who] Mars::provide_with(&mut Mars, I1, u32, &[u128], u128)
        -> Result<mars_types::swap::ProvideReceipt, Refusal>;
    Mars::provide_messages(&Mars, u32, &[u128], u128, u64) -> Vec<CosmosMsg>;
    [I1: Who] Mars::withdraw(&mut Mars, I1, u32, u128) -> Result<WithdrawReceipt, Refusal>;
    [I1: Who] Mars::withdraw_one(&mut Mars, I1, u32, u128, &Asset) -> Result<WithdrawReceipt, Refusal>;
    Mars::pool_value(&Mars, &mars_types::swap::PoolResponse) -> u128;
    [I1: Who] Mars::add_grantor(&mut Mars, I1, GrantorRole);
    [T: DeserializeOwned] Mars::ask_vesting(&Mars, &mars_types::vesting::QueryMsg) -> T;
    [I1: Who] Mars::tell_vesting(&mut Mars, I1, &mars_types::vesting::ExecuteMsg)
        -> Result<AppResponse, Refusal>;
    [I1: Who, I2: Serialize] Mars::send_xms(&mut Mars, I1, &Addr, u128, &I2) -> Result<AppResponse, Refusal>;
    [I1: Who, I2: Serialize] Mars::send_token(&mut Mars, I1, &Addr, &Addr, u128, &I2)
        -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::open_plan(&mut Mars, I1, &str, u128, Schedule) -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::assign(&mut Mars, I1, &str, &[(Addr, u128)]) -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::claim_vested(&mut Mars, I1) -> Result<u128, Refusal>;
    [I1: Who, I2: Who] Mars::harvest_to(&mut Mars, I1, I2, u128) -> Result<u128, Refusal>;
    [I1: Who] Mars::vesting_account(&Mars, I1) -> AccountResponse;
    Mars::vesting_config(&Mars) -> mars_types::vesting::ConfigResponse;
    [I1: Who] Mars::vesting_power_at(&Mars, I1, u64) -> u128;
    Mars::vesting_total_at(&Mars, u64) -> u128;
    Mars::non_circulating(&Mars, &Addr) -> u128;
    Mars::held_record(&Mars, &Addr) -> Held;
    Mars::vesting_accounts(&Mars) -> Vec<AccountResponse>;
    Mars::plans(&Mars) -> Vec<PlanResponse>;
    Mars::assert_vesting(&Mars);
    [I1: FnOnce(&mut mars_types::treasury::Params)] MarsBuilder::params(MarsBuilder, I1) -> MarsBuilder;
    MarsBuilder::price(MarsBuilder, Token, &str) -> MarsBuilder;
    MarsBuilder::xms_price(MarsBuilder, &str) -> MarsBuilder;
    MarsBuilder::reserve(MarsBuilder, u128) -> MarsBuilder;
    MarsBuilder::guardian_for(MarsBuilder, u64) -> MarsBuilder;
    MarsBuilder::build(MarsBuilder) -> Mars;
    Bill::of(Vec<CosmosMsg>) -> Bill;
    Bill::text() -> Bill;
    Manual::generate() -> Manual;
    Role::name(Role) -> &'static str;
    assert_coins_come_with(Contract, &[&str]);
    assert_senders(Contract, &[(&[Role], &[&str])]);
    assert_senders_of_owned(Contract, &[(&[Role], &[&str])]);
    Meter::gas(&Meter) -> usize;
    decimal(&str) -> Decimal;
    SharedStorage::changed(&SharedStorage, &SharedStorage) -> Vec<Vec<u8>>;
    Trade::of(Asset, u128, Vec<Hop>) -> Trade;
    Trade::min_out(Trade, u128) -> Trade;
    Trade::exactly(Trade, u128) -> Trade;
    Trade::deadline(Trade, u64) -> Trade;
    [I1: Who] Trade::recipient(Trade, I1) -> Trade;
    [I1: Who] Trade::mined_by(Trade, I1) -> Trade;
    hop(u32, &Asset) -> Hop;
    Token::denom(Token) -> Option<&'static str>;
    Token::decimals(Token) -> u8;
    Token::level(Token) -> Level;
    Token::initial_price(Token) -> &'static str;
    Token::units(Token, u128) -> u128;
}
