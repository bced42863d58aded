//! Bridge calls, queries and invariants. There is no counterparty chain, but tests can deliver
//! packets as a relayer would. The full IBC tests are in contracts/bridge.

use ::bridge::error::ContractError;
use ::bridge::ibc;
use ::bridge::packet::Packet;
use ::bridge::state::{CHANNELS, Channel, OWED, TOTAL_OWED};
use cosmwasm_std::testing::{MockApi, MockQuerier, mock_env};
use cosmwasm_std::{
    Addr, DepsMut, Empty, Env, IbcAcknowledgement, IbcChannel, IbcChannelCloseMsg, IbcChannelConnectMsg,
    IbcEndpoint, IbcOrder, IbcPacket, IbcPacketAckMsg, IbcPacketReceiveMsg, IbcPacketTimeoutMsg,
    QuerierWrapper, SubMsg, Timestamp, Uint128, to_json_binary,
};
use cw_multi_test::AppResponse;
use mars_types::bridge::{ExecuteMsg, InstantiateMsg, MIN_HOME_LIMIT, QueryMsg};
use mars_types::{GuardianUnchecked, Refusal};
use serde::de::DeserializeOwned;

use crate::actions::message;
use crate::actors::Actor::{self, Owner};
use crate::actors::Who;
use crate::asserts::assert_hold;
use crate::contract::Contract;
use crate::deploy::Mars;

/// The channel of [`Mars::open_bridge`], and its other end.
pub const CHANNEL: &str = "channel-0";
const THERE: &str = "channel-7";

impl Mars {
    pub(crate) fn deploy_bridge(&mut self, guardian: Option<GuardianUnchecked>) -> Addr {
        let (usdm, xms) = (self.usdm.to_string(), self.xms.to_string());
        self.install(
            Contract::Bridge,
            &InstantiateMsg { owner: Owner.addr().into_string(), guardian, usdm, xms },
        )
    }

    pub fn ask_bridge<T: DeserializeOwned>(&self, msg: &QueryMsg) -> T {
        self.app.wrap().query_wasm_smart(&self.bridge, msg).unwrap()
    }

    pub fn tell_bridge(&mut self, who: impl Who, msg: &ExecuteMsg) -> Result<AppResponse, Refusal> {
        self.transact(who, vec![message(&self.bridge, msg, vec![])])
    }

    /// Lists USDM on a channel, as if a relayer had connected it.
    pub fn open_bridge(&mut self) {
        let channel = Channel {
            connection: "connection-0".into(),
            counterparty_port: "transfer".into(),
            counterparty_channel: THERE.into(),
            closed: false,
        };
        let bridge = self.bridge.clone();
        CHANNELS.save(&mut *self.app.contract_storage_mut(&bridge), CHANNEL, &channel).unwrap();
        let token = self.usdm.to_string();
        let lane =
            ExecuteMsg::SetLane { channel: CHANNEL.into(), token, out: MIN_HOME_LIMIT, home: MIN_HOME_LIMIT };
        self.tell_bridge(Owner, &lane).unwrap();
    }

    /// Simulates a failed USDM refund, funded by the owner.
    pub fn owe_refund(&mut self, owner: &Addr, uusdm: u128) {
        let (bridge, usdm, amount) = (self.bridge.clone(), self.usdm.clone(), Uint128::new(uusdm));
        self.give_usdm(Owner, &bridge, uusdm);
        let mut storage = self.app.contract_storage_mut(&bridge);
        OWED.save(&mut *storage, (&usdm, owner), &amount).unwrap();
        TOTAL_OWED.save(&mut *storage, &usdm, &amount).unwrap();
    }

    /// Delivers an inbound transfer.
    pub fn bring_home(&mut self, token: &Addr, to: &Addr, amount: u128) -> Result<AppResponse, Refusal> {
        let packet = Packet {
            amount: amount.to_string(),
            denom: format!("transfer/{THERE}/cw20:{token}"),
            receiver: to.to_string(),
            sender: "osmo1carol".into(),
            memo: None,
        };
        let [here, there] = self.ends();
        let packet = ibc_packet(&packet, there, here);
        self.deliver(|deps, env| {
            let msg = IbcPacketReceiveMsg::new(packet, Actor::Keeper.addr());
            Ok(ibc::ibc_packet_receive(deps, env, msg)?.messages)
        })
    }

    /// Times out an outbound transfer.
    pub fn time_out(&mut self, token: &Addr, sender: &Addr, amount: u128) -> Result<AppResponse, Refusal> {
        let packet = self.sent(token, sender, amount);
        self.deliver(|deps, env| {
            let msg = IbcPacketTimeoutMsg::new(packet, Actor::Keeper.addr());
            Ok(ibc::ibc_packet_timeout(deps, env, msg)?.messages)
        })
    }

    /// Acknowledges an outbound transfer.
    pub fn acknowledge(&mut self, token: &Addr, sender: &Addr, amount: u128) -> Result<AppResponse, Refusal> {
        let packet = self.sent(token, sender, amount);
        let success = IbcAcknowledgement::new(br#"{"result":"AQ=="}"#);
        self.deliver(|deps, env| {
            let msg = IbcPacketAckMsg::new(success, packet, Actor::Keeper.addr());
            Ok(ibc::ibc_packet_ack(deps, env, msg)?.messages)
        })
    }

    /// A relayer connects another channel over the connection of [`CHANNEL`].
    pub fn connect_channel(&mut self, id: &str) -> Result<AppResponse, Refusal> {
        let msg = IbcChannelConnectMsg::new_confirm(self.channel(id));
        self.deliver(|deps, env| Ok(ibc::ibc_channel_connect(deps, env, msg)?.messages))
    }

    /// The other chain closes a channel.
    pub fn close_channel(&mut self, id: &str) -> Result<AppResponse, Refusal> {
        let msg = IbcChannelCloseMsg::new_confirm(self.channel(id));
        self.deliver(|deps, env| Ok(ibc::ibc_channel_close(deps, env, msg)?.messages))
    }

    fn channel(&self, id: &str) -> IbcChannel {
        let [here, there] = self.ends();
        let here = IbcEndpoint { channel_id: id.into(), ..here };
        IbcChannel::new(here, there, IbcOrder::Unordered, "ics20-1", "connection-0")
    }

    /// The packet of an outbound transfer.
    fn sent(&self, token: &Addr, sender: &Addr, amount: u128) -> IbcPacket {
        let packet = Packet {
            amount: amount.to_string(),
            denom: format!("cw20:{token}"),
            receiver: "osmo1carol".into(),
            sender: sender.to_string(),
            memo: None,
        };
        let [here, there] = self.ends();
        ibc_packet(&packet, here, there)
    }

    fn ends(&self) -> [IbcEndpoint; 2] {
        let end = |port_id, channel: &str| IbcEndpoint { port_id, channel_id: channel.into() };
        [end(format!("wasm.{}", self.bridge), CHANNEL), end("transfer".into(), THERE)]
    }

    /// Calls an IBC entry point and executes its payments. An error reverts all changes.
    fn deliver(
        &mut self,
        call: impl FnOnce(DepsMut, Env) -> Result<Vec<SubMsg>, ContractError>,
    ) -> Result<AppResponse, Refusal> {
        let before = self.snapshot();
        let bridge = self.bridge.clone();
        let mut env = mock_env();
        env.block = self.app.block_info();
        env.contract.address = bridge.clone();
        let (api, querier) = (MockApi::default().with_prefix("mars"), MockQuerier::<Empty>::new(&[]));
        let answer = {
            let mut storage = self.app.contract_storage_mut(&bridge);
            let querier = QuerierWrapper::new(&querier);
            call(DepsMut { storage: &mut *storage, api: &api, querier }, env)
        };
        let paid = answer.map_err(Refusal::from).and_then(|messages| {
            self.transact(&bridge, messages.into_iter().map(|message| message.msg).collect())
        });
        if paid.is_err() {
            self.restore(&before);
        }
        paid
    }

    #[track_caller]
    pub fn assert_bridge(&self) {
        if self.has(Contract::Bridge) {
            assert_hold("bridge", &self.ask_bridge(&QueryMsg::Invariants {}));
        }
    }
}

fn ibc_packet(transfer: &Packet, from: IbcEndpoint, to: IbcEndpoint) -> IbcPacket {
    let never = Timestamp::from_nanos(u64::MAX);
    IbcPacket::new(to_json_binary(transfer).unwrap(), from, to, 1, never.into())
}
