//! Protobuf types for the Cosmos SDK messages this contract sends. Tests check the encoding against
//! cosmos-sdk-proto.

use prost::Message;

#[derive(Message)]
pub struct Coin {
    #[prost(string, tag = "1")]
    pub denom: String,
    #[prost(string, tag = "2")]
    pub amount: String,
}

impl From<cosmwasm_std::Coin> for Coin {
    fn from(coin: cosmwasm_std::Coin) -> Self {
        Self { denom: coin.denom, amount: coin.amount.to_string() }
    }
}

#[derive(Message)]
pub struct Any {
    #[prost(string, tag = "1")]
    pub type_url: String,
    #[prost(bytes, tag = "2")]
    pub value: Vec<u8>,
}

/// Encodes both `MsgDelegate` and `MsgUndelegate`, which have the same fields.
#[derive(Message)]
pub struct MsgDelegate {
    #[prost(string, tag = "1")]
    pub delegator: String,
    #[prost(string, tag = "2")]
    pub validator: String,
    #[prost(message, optional, tag = "3")]
    pub amount: Option<Coin>,
}

#[derive(Message)]
pub struct MsgBeginRedelegate {
    #[prost(string, tag = "1")]
    pub delegator: String,
    #[prost(string, tag = "2")]
    pub from: String,
    #[prost(string, tag = "3")]
    pub to: String,
    #[prost(message, optional, tag = "4")]
    pub amount: Option<Coin>,
}

#[derive(Message)]
pub struct MsgWithdrawDelegatorReward {
    #[prost(string, tag = "1")]
    pub delegator: String,
    #[prost(string, tag = "2")]
    pub validator: String,
}

#[derive(Message)]
pub struct MsgSubmitProposal {
    #[prost(message, repeated, tag = "1")]
    pub messages: Vec<Any>,
    #[prost(message, repeated, tag = "2")]
    pub initial_deposit: Vec<Coin>,
    #[prost(string, tag = "3")]
    pub proposer: String,
    #[prost(string, tag = "4")]
    pub metadata: String,
    #[prost(string, tag = "5")]
    pub title: String,
    #[prost(string, tag = "6")]
    pub summary: String,
    #[prost(bool, tag = "7")]
    pub expedited: bool,
}
