//! What 0.16.0 added to `mars-testing`.

use cosmwasm_std::{Addr, Coin, CosmosMsg, IbcDestinationCallbackMsg};
use cw_multi_test::AppResponse;
use mars_testing::{IBC_USDC, Mars, Role, Token, Who, escrow};
use mars_types::delegator::{ExecuteMsg, HoldingsResponse, QueryMsg, VenueUnchecked};
use mars_types::gateway::{Action, Order, OutboxResponse};
use mars_types::governance::{Tally, TimelockResponse};
use mars_types::token::CoinsResponse;
use mars_types::treasury::Level;
use mars_types::{AssetUnchecked, Refusal};
use serde::de::DeserializeOwned;

constants! {
    IBC_USDC: &str;
}

constructs_variants! {
    Role { Gateway, Delegator }
}

reads! {
    Mars { gateway: Addr, outbox: Addr, delegator: Addr }
}

calls! {
    [I1: Who] Mars::fund_surplus(&mut Mars, I1, Token, u128) -> Result<AppResponse, Refusal>;
    Mars::acknowledge(&mut Mars, &Addr, &Addr, u128) -> Result<AppResponse, Refusal>;
    Mars::connect_channel(&mut Mars, &str) -> Result<AppResponse, Refusal>;
    Mars::close_channel(&mut Mars, &str) -> Result<AppResponse, Refusal>;
    Mars::open_coins(&mut Mars);
    Mars::name_coin(&mut Mars, &Addr, &str) -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::create_coins(&mut Mars, I1, Coin);
    [I1: Who] Mars::destroy_coins(&mut Mars, I1, u128, &str);
    [I1: Who, I2: Who] Mars::pay_coins(&mut Mars, I1, I2, &Addr, u128) -> Result<AppResponse, Refusal>;
    Mars::coins(&Mars, &Addr) -> CoinsResponse;
    [I1: Who] Mars::coins_of(&Mars, I1, &str) -> u128;
    Mars::key_address(&Mars, u8) -> Addr;
    Mars::assert_coins(&Mars);
    Mars::open_bond(&mut Mars);
    Mars::deploy_delegator(&mut Mars, Token, &Addr, VenueUnchecked) -> Addr;
    Mars::deploy_validators(&mut Mars, &str) -> VenueUnchecked;
    Mars::deploy_other_dao(&mut Mars) -> VenueUnchecked;
    Mars::slash(&mut Mars, &str, u128);
    [I1: Who] Mars::pay_fee(&mut Mars, I1, Coin);
    Mars::finish_unbonding(&mut Mars, &Addr);
    [I1: Who] Mars::tell_delegator(&mut Mars, I1, &Addr, &ExecuteMsg) -> Result<AppResponse, Refusal>;
    [T: DeserializeOwned] Mars::ask_delegator::<T>(&Mars, &Addr, &QueryMsg) -> T;
    Mars::holdings(&Mars, &Addr) -> HoldingsResponse;
    Mars::open_gateway(&mut Mars);
    Mars::list_at_a_dollar(&mut Mars, AssetUnchecked, Level);
    [I1: Who] Mars::open_outbox(&mut Mars, I1, u128);
    [T: DeserializeOwned] Mars::ask_gateway::<T>(&Mars, &mars_types::gateway::QueryMsg) -> T;
    [I1: Who] Mars::outbox_of(&Mars, I1) -> OutboxResponse;
    [I1: Who] Mars::order(&Mars, I1, Action) -> Order;
    [I1: Who] Mars::order_and_return(&Mars, I1, Action) -> Order;
    Mars::send_order(&mut Mars, Coin, Order) -> Result<AppResponse, Refusal>;
    Mars::order_callback(&Mars, &Coin, Order) -> IbcDestinationCallbackMsg;
    Mars::relay(&mut Mars, Coin, &IbcDestinationCallbackMsg) -> Result<AppResponse, Refusal>;
    [I1: Who] Mars::refund(&mut Mars, I1, Coin);
    Mars::circulating_votes(&Mars, u64) -> Option<Tally>;
    Mars::timelock(&Mars, &[CosmosMsg]) -> TimelockResponse;
    Mars::rush_price(&mut Mars, Token, &str);
    escrow() -> Addr;
}
