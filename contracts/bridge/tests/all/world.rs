//! Two mock chains: one with the bridge and its tokens, and a model of the counterparty's transfer
//! module. A failed call reverts, as on a real chain.

use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::testing::{message_info, mock_env, MockApi, MockQuerier};
use cosmwasm_std::{
    from_json, to_json_binary, Addr, Api, Binary, ContractResult, CosmosMsg, DepsMut, Empty, Env, Event,
    IbcAcknowledgement, IbcChannel, IbcChannelConnectMsg, IbcEndpoint, IbcMsg, IbcOrder, IbcPacket,
    IbcPacketAckMsg, IbcPacketReceiveMsg, IbcPacketTimeoutMsg, MemoryStorage, Order, QuerierWrapper, Reply,
    ReplyOn, Storage, SubMsg, SubMsgResult, SystemResult, Timestamp, Uint128, WasmMsg, WasmQuery,
};
use cw20::{BalanceResponse, Cw20ExecuteMsg, Cw20QueryMsg, Cw20ReceiveMsg};
use mars_bridge::error::ContractError;
use mars_bridge::packet::Packet;
use mars_bridge::{contract, ibc};
use mars_types::bridge::{ExecuteMsg, InstantiateMsg, LaneResponse, QueryMsg, TransferMsg};
use mars_types::{GuardianUnchecked, InvariantsResponse, Refusal, RefusalCode};
use serde::de::DeserializeOwned;

use super::{DAY, ONE};

/// The listed channel, and its other end.
pub const CHANNEL: &str = "channel-0";
pub const COUNTERPARTY_CHANNEL: &str = "channel-7";
pub const START: u64 = 1_700_006_400;
/// Units of each token that `alice` owns.
pub const INITIAL_BALANCE: u128 = 1_000_000_000 * ONE;

type Answer = Result<(Vec<SubMsg>, Vec<Event>), ContractError>;

pub fn account(name: &str) -> Addr {
    MockApi::default().with_prefix("mars").addr_make(name)
}

pub struct World {
    storage: MemoryStorage,
    /// Seconds since the start.
    pub now: u64,
    /// By token and account.
    balances: BTreeMap<(Addr, Addr), u128>,
    /// Accounts to which no token can be paid.
    pub blocked: BTreeSet<Addr>,
    /// Outbound transfers in flight.
    pub in_flight: Vec<IbcPacket>,
    /// Units of USDM on the other chain.
    pub bridged: u128,
    sequence: u64,
}

impl World {
    /// USDM is listed on one channel with these limits.
    pub fn new(out: u128, home: u128) -> Self {
        let mut world = Self::unlisted();
        world.connect(CHANNEL, COUNTERPARTY_CHANNEL, "connection-0");
        world.set_lane(CHANNEL, "usdm", out, home).unwrap();
        world
    }

    pub fn unlisted() -> Self {
        let balances =
            ["usdm", "xms"].map(|token| ((account(token), account("alice")), INITIAL_BALANCE)).into();
        let mut world = Self {
            storage: MemoryStorage::default(),
            now: 0,
            balances,
            blocked: BTreeSet::new(),
            in_flight: vec![],
            bridged: 0,
            sequence: 0,
        };
        let msg = InstantiateMsg {
            owner: account("owner").into_string(),
            guardian: Some(GuardianUnchecked {
                address: account("guardian").into_string(),
                sunset: START + 365 * DAY,
            }),
            usdm: account("usdm").into_string(),
            xms: account("xms").into_string(),
        };
        world.instantiate(msg).unwrap();
        world
    }

    pub fn instantiate(&mut self, msg: InstantiateMsg) -> Result<Vec<Event>, Refusal> {
        self.transact(|deps, env| {
            let response = contract::instantiate(deps, env, message_info(&account("owner"), &[]), msg)?;
            Ok((response.messages, response.events))
        })
    }

    pub fn execute(&mut self, sender: &str, msg: ExecuteMsg) -> Result<Vec<Event>, Refusal> {
        self.transact(|deps, env| {
            let response = contract::execute(deps, env, message_info(&account(sender), &[]), msg)?;
            Ok((response.messages, response.events))
        })
    }

    pub fn set_lane(
        &mut self,
        channel: &str,
        token: &str,
        out: u128,
        home: u128,
    ) -> Result<Vec<Event>, Refusal> {
        let token = account(token).into_string();
        let msg = ExecuteMsg::SetLane { channel: channel.into(), token, out: out.into(), home: home.into() };
        self.execute("owner", msg)
    }

    pub fn connect(&mut self, here: &str, there: &str, connection: &str) {
        let msg = IbcChannelConnectMsg::new_ack(channel(here, there, connection), "ics20-1");
        let connected = self.transact(|deps, env| {
            let response = ibc::ibc_channel_connect(deps, env, msg)?;
            Ok((response.messages, response.events))
        });
        connected.unwrap();
    }

    /// Sends alice's USDM to the other chain.
    pub fn send(&mut self, amount: u128) -> Result<IbcPacket, Refusal> {
        self.send_as("alice", "usdm", amount, &transfer())
    }

    pub fn send_as(
        &mut self,
        sender: &str,
        token: &str,
        amount: u128,
        transfer: &TransferMsg,
    ) -> Result<IbcPacket, Refusal> {
        let (sender, token) = (account(sender), account(token));
        let msg = to_json_binary(transfer).unwrap();
        let hook = Cw20ReceiveMsg { sender: sender.to_string(), amount: amount.into(), msg };
        let before = self.balances.clone();
        self.pay(&token, &sender, &account("bridge"), amount).expect("alice can afford it");
        let sent = self.transact(|deps, env| {
            let response =
                contract::execute(deps, env, message_info(&token, &[]), ExecuteMsg::Receive(hook))?;
            Ok((response.messages, response.events))
        });
        match sent {
            Ok(_) => Ok(self.in_flight.last().unwrap().clone()),
            Err(refusal) => {
                self.balances = before;
                Err(refusal)
            }
        }
    }

    /// Delivers the transfer to the other chain without acknowledging it yet.
    pub fn arrive(&mut self, packet: &IbcPacket) {
        self.settle(packet);
        self.bridged += amount(packet);
    }

    /// Acknowledges a delivered transfer.
    pub fn confirm(&mut self, packet: &IbcPacket) -> Vec<Event> {
        self.acknowledge(packet, br#"{"result":"AQ=="}"#).unwrap()
    }

    /// The transfer fails on the other chain.
    pub fn fail(&mut self, packet: &IbcPacket) -> Vec<Event> {
        self.settle(packet);
        self.acknowledge(packet, br#"{"error":"ABCI code: 1: error handling packet"}"#).unwrap()
    }

    pub fn acknowledge(&mut self, packet: &IbcPacket, data: &[u8]) -> Result<Vec<Event>, Refusal> {
        let acknowledgement = IbcAcknowledgement::new(Binary::from(data));
        let msg = IbcPacketAckMsg::new(acknowledgement, packet.clone(), account("relayer"));
        self.transact(|deps, env| {
            let response = ibc::ibc_packet_ack(deps, env, msg)?;
            Ok((response.messages, response.events))
        })
    }

    pub fn time_out(&mut self, packet: &IbcPacket) -> Vec<Event> {
        self.settle(packet);
        let msg = IbcPacketTimeoutMsg::new(packet.clone(), account("relayer"));
        let refunded = self.transact(|deps, env| {
            let response = ibc::ibc_packet_timeout(deps, env, msg)?;
            Ok((response.messages, response.events))
        });
        refunded.unwrap()
    }

    /// Sends USDM from the other chain to bob, refunding it there if the bridge rejects it.
    pub fn send_inbound(&mut self, amount: u128) -> Result<Vec<Event>, Refusal> {
        assert!(amount <= self.bridged, "only a hostile chain sends what it does not have");
        let returned = self.receive(home(amount))?;
        self.bridged -= amount;
        Ok(returned)
    }

    /// Any packet that the other chain might send.
    pub fn receive(&mut self, transfer: Packet) -> Result<Vec<Event>, Refusal> {
        self.receive_over(CHANNEL, COUNTERPARTY_CHANNEL, to_json_binary(&transfer).unwrap())
    }

    pub fn receive_over(&mut self, here: &str, there: &str, data: Binary) -> Result<Vec<Event>, Refusal> {
        let (from, to) = (end("transfer", there), end(&port(), here));
        let packet = IbcPacket::new(data, from, to, 1, Timestamp::from_seconds(START + 999 * DAY).into());
        let msg = IbcPacketReceiveMsg::new(packet, account("relayer"));
        self.transact(|deps, env| {
            let response = ibc::ibc_packet_receive(deps, env, msg)?;
            assert_eq!(response.acknowledgement.unwrap().as_slice(), br#"{"result":"AQ=="}"#);
            Ok((response.messages, response.events))
        })
    }

    pub fn query<T: DeserializeOwned>(&self, msg: QueryMsg) -> T {
        from_json(self.try_query(msg).unwrap()).unwrap()
    }

    pub fn try_query(&self, msg: QueryMsg) -> Result<Binary, Refusal> {
        let (api, querier) = (api(), self.querier());
        let deps =
            cosmwasm_std::Deps { storage: &self.storage, api: &api, querier: QuerierWrapper::new(&querier) };
        contract::query(deps, self.env(), msg).map_err(Refusal::from)
    }

    /// The lane of USDM.
    pub fn lane(&self) -> LaneResponse {
        self.query(QueryMsg::Lane { channel: CHANNEL.into(), token: account("usdm").into_string() })
    }

    /// Remaining outbound capacity, remaining inbound capacity, and the escrow.
    pub fn levels(&self) -> [u128; 3] {
        let lane = self.lane();
        [lane.out.level, lane.home.level, lane.outstanding].map(|amount| amount.u128())
    }

    pub fn balance(&self, token: &str, holder: &str) -> u128 {
        self.balances.get(&(account(token), account(holder))).copied().unwrap_or_default()
    }

    /// Asserts that the escrow equals the vouchers plus in-flight transfers, and that the bridge
    /// holds it.
    pub fn assert_accounting(&self) {
        let in_flight: u128 = self.in_flight.iter().map(amount).sum();
        assert_eq!(self.lane().outstanding.u128(), self.bridged + in_flight);
    }

    pub fn migrate(&mut self) -> Result<Vec<Event>, Refusal> {
        self.transact(|deps, env| {
            let response = contract::migrate(deps, env, mars_types::bridge::MigrateMsg {})?;
            Ok((response.messages, response.events))
        })
    }

    /// Runs a call and its messages, or undoes everything.
    pub fn transact(&mut self, call: impl FnOnce(DepsMut, Env) -> Answer) -> Result<Vec<Event>, Refusal> {
        let records: Vec<_> = self.storage.range(None, None, Order::Ascending).collect();
        let (balances, in_flight) = (self.balances.clone(), self.in_flight.clone());
        let result = self.run(call);
        if result.is_err() {
            self.storage = MemoryStorage::default();
            for (key, value) in records {
                self.storage.set(&key, &value);
            }
            (self.balances, self.in_flight) = (balances, in_flight);
        }
        let invariants: InvariantsResponse = self.query(QueryMsg::Invariants {});
        assert!(invariants.hold, "{invariants:?}");
        result
    }

    fn run(&mut self, call: impl FnOnce(DepsMut, Env) -> Answer) -> Result<Vec<Event>, Refusal> {
        let (api, querier, env) = (api(), self.querier(), self.env());
        let deps = DepsMut { storage: &mut self.storage, api: &api, querier: QuerierWrapper::new(&querier) };
        let (messages, mut events) = call(deps, env)?;
        for message in messages {
            events.extend(self.dispatch(message)?);
        }
        Ok(events)
    }

    fn dispatch(&mut self, message: SubMsg) -> Result<Vec<Event>, Refusal> {
        match message.msg {
            CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, .. }) => {
                let Cw20ExecuteMsg::Transfer { recipient, amount } = from_json(msg).unwrap() else {
                    panic!("the bridge only transfers tokens");
                };
                let (token, to) = (Addr::unchecked(contract_addr), Addr::unchecked(recipient));
                match self.pay(&token, &account("bridge"), &to, amount.u128()) {
                    Err(error) if message.reply_on == ReplyOn::Error => {
                        let result = SubMsgResult::Err(error.to_string());
                        let reply = Reply { id: message.id, payload: message.payload, gas_used: 0, result };
                        self.run(|deps, env| {
                            let response = contract::reply(deps, env, reply)?;
                            Ok((response.messages, response.events))
                        })
                    }
                    paid => paid.map(|()| vec![]),
                }
            }
            CosmosMsg::Ibc(IbcMsg::SendPacket { channel_id, data, timeout }) => {
                self.sequence += 1;
                let (from, to) = (end(&port(), &channel_id), end("transfer", COUNTERPARTY_CHANNEL));
                self.in_flight.push(IbcPacket::new(data, from, to, self.sequence, timeout));
                Ok(vec![])
            }
            other => panic!("{other:?}"),
        }
    }

    /// Mocks the token contract.
    fn pay(&mut self, token: &Addr, from: &Addr, to: &Addr, amount: u128) -> Result<(), Refusal> {
        if to == token || self.blocked.contains(to) {
            return Err(Refusal::new(RefusalCode::TokenItself, "the token refuses", to, "anyone else"));
        }
        let balance = self.balances.entry((token.clone(), from.clone())).or_default();
        let short = || Refusal::new(RefusalCode::Balance, "the balance is smaller", amount, *balance);
        *balance = balance.checked_sub(amount).ok_or_else(short)?;
        *self.balances.entry((token.clone(), to.clone())).or_default() += amount;
        Ok(())
    }

    /// The transfer is no longer in flight.
    fn settle(&mut self, packet: &IbcPacket) {
        let before = self.in_flight.len();
        self.in_flight.retain(|other| other.sequence != packet.sequence);
        assert_eq!(self.in_flight.len() + 1, before, "the chain accepts one outcome per packet");
    }

    fn env(&self) -> Env {
        let mut env = mock_env();
        env.block.time = Timestamp::from_seconds(START + self.now);
        env.contract.address = account("bridge");
        env
    }

    fn querier(&self) -> MockQuerier<Empty> {
        let mut querier = MockQuerier::new(&[]);
        querier.ibc.update(port(), &[]);
        let balances = self.balances.clone();
        querier.update_wasm(move |query| {
            // The owner is not a DAO, so it executes no light proposal.
            if let WasmQuery::Raw { contract_addr, .. } = query {
                return SystemResult::Err(cosmwasm_std::SystemError::NoSuchContract {
                    addr: contract_addr.clone(),
                });
            }
            let WasmQuery::Smart { contract_addr, msg } = query else { panic!("{query:?}") };
            let Cw20QueryMsg::Balance { address } = from_json(msg).unwrap() else { panic!("{msg}") };
            let key = (Addr::unchecked(contract_addr), Addr::unchecked(address));
            let balance = Uint128::new(balances.get(&key).copied().unwrap_or_default());
            SystemResult::Ok(ContractResult::Ok(to_json_binary(&BalanceResponse { balance }).unwrap()))
        });
        querier
    }
}

fn api() -> MockApi {
    let api = MockApi::default().with_prefix("mars");
    assert!(api.addr_validate(account("alice").as_str()).is_ok());
    api
}

pub fn port() -> String {
    format!("wasm.{}", account("bridge"))
}

fn end(port: &str, channel: &str) -> IbcEndpoint {
    IbcEndpoint { port_id: port.into(), channel_id: channel.into() }
}

pub fn channel(here: &str, there: &str, connection: &str) -> IbcChannel {
    let (here, there) = (end(&port(), here), end("transfer", there));
    IbcChannel::new(here, there, IbcOrder::Unordered, "ics20-1", connection)
}

/// To carol on the other chain, with defaults.
pub fn transfer() -> TransferMsg {
    TransferMsg { channel: CHANNEL.into(), remote_address: "osmo1carol".into(), timeout: None, memo: None }
}

/// USDM from carol to bob.
pub fn home(amount: u128) -> Packet {
    Packet {
        amount: amount.to_string(),
        denom: format!("transfer/{COUNTERPARTY_CHANNEL}/cw20:{}", account("usdm")),
        receiver: account("bob").into_string(),
        sender: "osmo1carol".into(),
        memo: None,
    }
}

fn amount(packet: &IbcPacket) -> u128 {
    Packet::parse(&packet.data).unwrap().units().unwrap().u128()
}

/// Asserts a refusal with this code, value and limit.
pub fn refused<T: std::fmt::Debug>(
    result: Result<T, Refusal>,
    code: RefusalCode,
    value: impl ToString,
    limit: impl ToString,
) {
    let refusal = result.expect_err("refused");
    assert_eq!(
        (refusal.code, &refusal.value, &refusal.limit),
        (code, &value.to_string(), &limit.to_string())
    );
}

/// The value of an attribute of the only event of this type.
pub fn attribute(events: &[Event], event: &str, key: &str) -> String {
    let mut found = events.iter().filter(|found| found.ty == event);
    let event = found.next().unwrap_or_else(|| panic!("no {event} in {events:?}"));
    assert!(found.next().is_none());
    event.attributes.iter().find(|attribute| attribute.key == key).unwrap().value.clone()
}
