//! The gateway and its outboxes, with a stand-in for the chain's transfer module.

use cosmwasm_std::{
    Addr, BankMsg, Coin, CosmosMsg, DepsMut, Env, Event, IbcAcknowledgement, IbcDestinationCallbackMsg,
    IbcEndpoint, IbcMsg, IbcPacket, MessageInfo, Response, StdAck, to_json_binary, to_json_string,
};
use cw_multi_test::{AppResponse, ContractWrapper, MockApiBech32};
use mars_types::gateway::{
    Action, ExecuteMsg, Forward, InstantiateMsg, Memo, Order, OutboxResponse, QueryMsg,
};
use mars_types::oracle::SourceUnchecked;
use mars_types::treasury::Level;
use mars_types::{Asset, AssetUnchecked, Refusal};
use serde::de::DeserializeOwned;

use crate::actions::message;
use crate::actors::Who;
use crate::asserts::assert_known;
use crate::contract::{Code, Contract};
use crate::deploy::Mars;
use crate::prices::decimal;

/// The `uusdc` of the other chain, received over `channel-1`.
pub const IBC_USDC: &str = "ibc/65D0BEC6DAD96C7F5043D1E54E54B6BB5D5B3AEC3FF6CEBB75B9E059F3580EA3";
/// The ends of the transfer channel.
const HERE: &str = "channel-1";
const THERE: &str = "channel-7";

/// Holds the coins that were sent to other chains.
pub fn escrow() -> Addr {
    MockApiBech32::new("mars").addr_make("escrow")
}

/// cw-multi-test has no callbacks, so `sudo` stands for them.
pub(crate) fn gateway_code() -> Code {
    use gateway::contract::{execute, ibc_destination_callback, instantiate, migrate, query};
    let callback = |deps: DepsMut, env, msg| {
        ibc_destination_callback(deps, env, msg)
            .map(|called| Response::new().add_submessages(called.messages))
    };
    Box::new(ContractWrapper::new(execute, instantiate, query).with_migrate(migrate).with_sudo(callback))
}

/// Each transfer moves its coins to the [`escrow`], and is reported as the `json` of an event `ibc_transfer`.
pub(crate) fn outbox_code() -> Code {
    fn execute(
        deps: DepsMut,
        env: Env,
        info: MessageInfo,
        msg: mars_types::outbox::ExecuteMsg,
    ) -> Result<Response, Refusal> {
        let mut response =
            outbox::contract::execute(deps, env, info, msg).map_err(|error| Refusal::from(&error))?;
        for sent in &mut response.messages {
            if let CosmosMsg::Ibc(transfer @ IbcMsg::Transfer { amount, .. }) = &sent.msg {
                response.events.push(
                    Event::new("ibc_transfer").add_attribute("json", to_json_string(transfer).unwrap()),
                );
                sent.msg = BankMsg::Send { to_address: escrow().into(), amount: vec![amount.clone()] }.into();
            }
        }
        Ok(response)
    }
    Box::new(ContractWrapper::new(execute, outbox::contract::instantiate, outbox::contract::query))
}

impl Mars {
    /// Deploys the gateway, and lists [`IBC_USDC`].
    pub fn open_gateway(&mut self) {
        let msg = InstantiateMsg {
            owner: self.treasury_owner().into(),
            usdm: self.usdm.to_string(),
            treasury: self.treasury.to_string(),
            swap: self.swap.to_string(),
            outbox_code: self.store_code(Contract::Outbox),
        };
        self.gateway = self.install(Contract::Gateway, &msg);
        self.list_at_a_dollar(AssetUnchecked::native(IBC_USDC), Level::Stable);
    }

    /// Lets the gateway's orders pay invoices.
    pub fn connect_gateway(&mut self) {
        let set = ExecuteMsg::SetPayments { contract: self.payments.to_string() };
        self.transact(self.treasury_owner(), vec![message(&self.gateway, &set, vec![])]).unwrap();
    }

    /// An account on this chain places an order.
    pub fn place_order(
        &mut self,
        who: impl Who,
        funds: Vec<Coin>,
        order: Order,
    ) -> Result<AppResponse, Refusal> {
        self.transact(who, vec![message(&self.gateway, &ExecuteMsg::Order(order), funds)])
    }

    /// Lists another asset of 6 decimals, with a fixed price.
    pub fn list_at_a_dollar(&mut self, asset: AssetUnchecked, level: Level) {
        let (owner, source) = (self.treasury_owner(), SourceUnchecked::Fixed { price: decimal("1") });
        self.tell_oracle(&owner, &mars_types::oracle::ExecuteMsg::SetSource { asset: asset.clone(), source })
            .unwrap();
        let register = mars_types::treasury::ExecuteMsg::RegisterAsset {
            asset,
            level,
            decimals: 6,
            cap: u64::MAX.into(),
        };
        self.tell_treasury(&owner, &register).unwrap();
    }

    /// Creates [`Mars::outbox`] for `owner`, by an order that mints `uusdm` and sends it to the other chain.
    pub fn open_outbox(&mut self, owner: impl Who, uusdm: u128) {
        let owner = owner.address();
        let order = self.order_and_return(&owner, Action::Mint { min_out: uusdm.into() });
        self.send_order(Coin::new(uusdm, IBC_USDC), order).unwrap();
        self.outbox = self.outbox_of(owner).address;
    }

    pub fn ask_gateway<T: DeserializeOwned>(&self, msg: &QueryMsg) -> T {
        self.app.wrap().query_wasm_smart(&self.gateway, msg).unwrap()
    }

    pub fn outbox_of(&self, owner: impl Who) -> OutboxResponse {
        self.ask_gateway(&QueryMsg::Outbox { owner: owner.address().into() })
    }

    /// An order whose result stays on this chain.
    pub fn order(&self, owner: impl Who, action: Action) -> Order {
        Order { action, deadline: self.now(), owner: owner.address().into(), forward: None }
    }

    /// An order whose result goes to the chain that sent it.
    pub fn order_and_return(&self, owner: impl Who, action: Action) -> Order {
        let forward = Forward { receiver: "osmo1carol".into(), channel: None, timeout: None, memo: None };
        Order { forward: Some(forward), ..self.order(owner, action) }
    }

    /// The other chain transfers [`IBC_USDC`], or coins from the [`escrow`], to the gateway.
    pub fn send_order(&mut self, coin: Coin, order: Order) -> Result<AppResponse, Refusal> {
        let callback = self.order_callback(&coin, order);
        self.relay(coin, &callback)
    }

    /// The destination callback for such a transfer.
    pub fn order_callback(&self, coin: &Coin, order: Order) -> IbcDestinationCallbackMsg {
        let data = bridge::packet::Packet {
            amount: coin.amount.to_string(),
            denom: if coin.denom == IBC_USDC {
                "uusdc".into()
            } else {
                format!("transfer/{THERE}/{}", coin.denom)
            },
            receiver: self.gateway.to_string(),
            sender: "osmo1carol".into(),
            memo: Some(to_json_string(&Memo::new(&self.gateway, order)).unwrap()),
        };
        let [here, there] =
            [HERE, THERE].map(|id| IbcEndpoint { port_id: "transfer".into(), channel_id: id.into() });
        let timeout = self.app.block_info().time.plus_seconds(600).into();
        IbcDestinationCallbackMsg {
            packet: IbcPacket::new(to_json_binary(&data).unwrap(), there, here, 1, timeout),
            ack: IbcAcknowledgement::new(StdAck::success([1])),
        }
    }

    /// Credits `coin` to the gateway and calls it. An error undoes both.
    pub fn relay(
        &mut self,
        coin: Coin,
        callback: &IbcDestinationCallbackMsg,
    ) -> Result<AppResponse, Refusal> {
        let (before, gateway) = (self.snapshot(), self.gateway.clone());
        if coin.denom == IBC_USDC {
            self.create_coins(&gateway, coin);
        } else {
            self.refund(&gateway, coin);
        }
        let called = self.app.wasm_sudo(gateway, callback);
        called.inspect(|response| assert_known(&response.events)).map_err(|error| {
            self.restore(&before);
            let text = format!("{error:#}");
            Refusal::find(&text).unwrap_or_else(|| panic!("an error without a refusal: {text}"))
        })
    }

    /// The [`escrow`] pays coins back, without a callback.
    pub fn refund(&mut self, to: impl Who, coin: Coin) {
        self.give_asset(escrow(), to.address(), &Asset::Native(coin.denom), coin.amount.u128());
    }
}
