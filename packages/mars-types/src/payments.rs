//! Payments: merchants receive USDM for invoices, whatever asset the buyer pays with.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, Api, HexBinary, Uint128};
use cw_ownable::Action;
use cw20::Cw20ReceiveMsg;

use crate::asset::{Asset, AssetUnchecked};
use crate::bps::Bps;
use crate::guardian::{Guardian, GuardianUnchecked};
use crate::refusal::InvalidInput;
use crate::swap::Hop;

const USDM: u128 = 1_000_000;

/// Maximum length of a merchant's name, in characters.
pub const MAX_NAME: usize = 40;
/// Maximum length of an invoice id.
pub const MAX_ID: usize = 48;
/// Maximum number of invoice signing keys per merchant.
pub const MAX_KEYS: usize = 5;
/// Maximum payment fee.
pub const MAX_FEE: Bps = Bps(50);
/// Maximum entries per page.
pub const MAX_LIMIT: u32 = 100;
pub const DEFAULT_LIMIT: u32 = 30;

#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
    pub guardian: Option<GuardianUnchecked>,
    pub usdm: String,
    /// Swap contract, which converts other assets to USDM.
    pub swap: String,
    /// Recipient of payment fees.
    pub fee_collector: String,
}

#[cw_serde]
pub struct MigrateMsg {}

/// A merchant's payment request. It is signed off chain, so issuing one costs no gas.
#[cw_serde]
pub struct Invoice {
    pub merchant: u32,
    /// Invoice id chosen by the merchant: 1 to 48 characters from `A-Z a-z 0-9 . _ -`. Each id can be paid
    /// once.
    pub id: String,
    /// Amount due, in uusdm: 0.01 to 1,000,000,000 USDM.
    pub usdm: Uint128,
    /// Payment deadline (inclusive), in Unix seconds.
    pub expiry: u64,
}

impl Invoice {
    pub fn check(&self) -> Result<(), InvalidInput> {
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"._-".contains(&byte);
        if !(1..=MAX_ID).contains(&self.id.len()) || !self.id.bytes().all(is_allowed) {
            return Err(InvalidInput::new(
                "invoice id",
                &self.id,
                "1 to 48 characters from A-Z a-z 0-9 . _ -",
            ));
        }
        let (min, max) = (Uint128::new(USDM / 100), Uint128::new(USDM.saturating_mul(1_000_000_000)));
        InvalidInput::unless_within("invoice (uusdm)", self.usdm, min, max)
    }

    /// The signing payload, bound to one chain and contract. The merchant signs its SHA-256 hash with
    /// secp256k1 (a 64-byte signature).
    pub fn signed_text(&self, chain_id: &str, contract: &str) -> String {
        let Self { merchant, id, usdm, expiry } = self;
        format!("mars-invoice-1\n{chain_id}\n{contract}\n{merchant}\n{id}\n{usdm}\n{expiry}")
    }
}

#[cw_serde]
pub struct MerchantBase<T> {
    /// Account that can update the merchant's settings.
    pub owner: T,
    /// Address that receives the merchant's payments.
    pub payout: T,
    /// Display name: 1 to 40 characters in any script, including digits, spaces and `.,&'-`. Names are not
    /// unique.
    pub name: String,
    /// Up to 5 compressed secp256k1 public keys, 33 bytes each. They are authorized only to sign invoices.
    pub keys: Vec<HexBinary>,
}

pub type Merchant = MerchantBase<Addr>;
pub type MerchantUnchecked = MerchantBase<String>;

/// Whether a character is allowed in a merchant's name. Invisible, bidirectional and private-use characters
/// are excluded to prevent spoofing.
fn is_name_character(character: char) -> bool {
    if character.is_ascii() {
        return character.is_ascii_alphanumeric() || " .,&'-".contains(character);
    }
    // Unicode's default ignorable code points, the blank Braille pattern, and the private use areas.
    let is_hidden = matches!(
        u32::from(character),
        0xad | 0x34f | 0x61c | 0x115f..=0x1160 | 0x17b4..=0x17b5 | 0x180b..=0x180f | 0x200b..=0x200f
            | 0x202a..=0x202e | 0x2060..=0x206f | 0x2800 | 0x3164 | 0xe000..=0xf8ff | 0xfe00..=0xfe0f | 0xfeff
            | 0xffa0 | 0xfff0..=0xffff | 0x1bca0..=0x1bca3 | 0x1d173..=0x1d17a | 0xe0000..
    );
    !(is_hidden || character.is_control() || character.is_whitespace())
}

impl MerchantUnchecked {
    pub fn check(self, api: &dyn Api) -> Result<Merchant, InvalidInput> {
        let Self { owner, payout, name, keys } = self;
        let length = name.chars().count();
        if !(1..=MAX_NAME).contains(&length) || !name.chars().all(is_name_character) || name.trim() != name {
            return Err(InvalidInput::new("name", name, "1 to 40 letters, digits, spaces and .,&'-"));
        }
        InvalidInput::unless_within("number of keys", keys.len(), 0, MAX_KEYS)?;
        let is_compressed = |key: &HexBinary| key.len() == 33 && matches!(key.first(), Some(2 | 3));
        if let Some(key) = keys.iter().find(|key| !is_compressed(key)) {
            return Err(InvalidInput::new("key", key, "33 bytes starting with 02 or 03"));
        }
        let owner = crate::checked_address(api, "owner", &owner)?;
        let payout = crate::checked_address(api, "payout", &payout)?;
        Ok(Merchant { owner, payout, name, keys })
    }
}

#[cw_serde]
pub enum ExecuteMsg {
    /// cw20 receive hook. The payload is a [`Cw20HookMsg`].
    Receive(Cw20ReceiveMsg),
    /// Anyone: registers a merchant owned by the sender. Payments go to the owner unless `payout` is given.
    OpenMerchant { name: String, payout: Option<String>, keys: Vec<HexBinary> },
    /// Owner of the merchant: updates the given fields. A new `owner` must accept with `AcceptMerchant`.
    UpdateMerchant {
        merchant: u32,
        name: Option<String>,
        payout: Option<String>,
        keys: Option<Vec<HexBinary>>,
        /// Proposed new owner, replacing any pending one. Pass the current owner to cancel the transfer.
        owner: Option<String>,
    },
    /// Anyone: pays an invoice with the attached coin. Any excess is returned.
    Pay {
        invoice: Invoice,
        /// 64-byte invoice signature from one of the merchant's keys.
        signature: HexBinary,
        /// Swap route from the payment asset to USDM.
        route: Vec<Hop>,
        /// Latest block time at which the message can execute, in Unix seconds.
        deadline: u64,
        /// Refund address. Defaults to the sender.
        refund_to: Option<String>,
    },

    /// Owner: sets the payment fee, 0 to 50 bp of the invoice amount.
    SetFee { fee: Bps },
    /// Owner or guardian: pauses the operations that `switch` controls.
    Pause { switch: Switch },
    /// Owner: confirms a guardian's pause, so that it lasts until the owner lifts it.
    ConfirmPause { switch: Switch },
    /// Owner: lifts a pause. The guardian can end a time-limited pause, with an hour's delay.
    Unpause { switch: Switch },
    /// Owner: replaces or removes the guardian. The sunset can only be moved earlier.
    SetGuardian { guardian: Option<GuardianUnchecked> },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),

    /// Proposed owner of the merchant: accepts ownership. Future payments go to `payout`, which defaults to
    /// the sender. The signing keys are unchanged.
    AcceptMerchant { merchant: u32, payout: Option<String> },
}

/// Payload of a cw20 `Send` to the payments contract.
#[cw_serde]
pub enum Cw20HookMsg {
    /// Same as [`ExecuteMsg::Pay`], for cw20 tokens. A USDM payment needs no route and must match the invoice
    /// exactly.
    Pay {
        invoice: Invoice,
        signature: HexBinary,
        #[serde(default)]
        route: Vec<Hop>,
        /// Latest block time at which the message can execute, in Unix seconds.
        deadline: u64,
        refund_to: Option<String>,
    },
    /// Merchant's owner or payout address, with USDM: refunds a payment in full or in part. Cannot be paused.
    Refund { merchant: u32, invoice: String },
}

#[cw_serde]
#[derive(Copy)]
pub enum Switch {
    /// Pauses invoice payments. Refunds cannot be paused.
    Pay,
}

impl std::fmt::Display for Switch {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Pay => "pay",
        })
    }
}

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// Contract addresses, the guardian and the payment fee.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<String>)]
    Ownership {},
    /// A merchant's settings and payment totals.
    #[returns(MerchantResponse)]
    Merchant { merchant: u32 },
    /// Merchants in order of registration. `limit` defaults to 30 and is capped at 100.
    #[returns(MerchantsResponse)]
    Merchants { start_after: Option<u32>, limit: Option<u32> },
    /// The payment for an invoice id, or null if it is unpaid. Check its `usdm`, `key` and `expiry` against
    /// your invoice, because any of the merchant's keys can sign any id.
    #[returns(InvoiceResponse)]
    Invoice { merchant: u32, id: String },
    /// A merchant's payments, oldest first. `limit` defaults to 30 and is capped at 100.
    #[returns(PaymentsResponse)]
    Payments { merchant: u32, start_after: Option<u64>, limit: Option<u32> },
    /// Simulates paying an invoice with `amount` base units of `asset`.
    #[returns(crate::refusal::Simulation<PayReceipt>)]
    SimulatePay {
        invoice: Invoice,
        signature: HexBinary,
        asset: AssetUnchecked,
        amount: Uint128,
        route: Vec<Hop>,
    },
    /// Simulates a refund by `sender` at the current block.
    #[returns(crate::refusal::Simulation<RefundReceipt>)]
    SimulateRefund { merchant: u32, invoice: String, sender: String, usdm: Uint128 },
    /// The status of every pause switch.
    #[returns(crate::pause::PausesResponse<Switch>)]
    Pauses {},
    /// Checks the accounting invariants over a page of merchants. `limit` defaults to its maximum of 100.
    #[returns(crate::InvariantsResponse)]
    Invariants {
        /// Id of the last merchant on the previous page.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        start_after: Option<u32>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        limit: Option<u32>,
    },
    /// A merchant's refunds, oldest first. `limit` defaults to 30 and is capped at 100. Refunds made before
    /// version 0.18.0 are not listed, but count in each payment's `refunded`.
    #[returns(RefundsResponse)]
    Refunds { merchant: u32, start_after: Option<u64>, limit: Option<u32> },
}

#[cw_serde]
pub struct ConfigResponse {
    pub usdm: Addr,
    pub swap: Addr,
    pub fee_collector: Addr,
    pub guardian: Option<Guardian>,
    pub fee: Bps,
}

#[cw_serde]
pub struct MerchantResponse {
    pub merchant: u32,
    pub details: Merchant,
    /// Number of payments.
    pub payments: u64,
    /// Gross payment volume, including fees, in uusdm.
    pub paid: Uint128,
    pub refunded: Uint128,
    pub fees: Uint128,
    /// Pending owner, who can accept ownership with `AcceptMerchant`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proposed_owner: Option<Addr>,
}

#[cw_serde]
pub struct MerchantsResponse {
    pub merchants: Vec<MerchantResponse>,
}

#[cw_serde]
pub struct PaymentResponse {
    /// Per-merchant payment number, starting at 1.
    pub payment: u64,
    pub invoice: String,
    pub payer: Addr,
    pub refund_to: Addr,
    /// Invoice amount, in uusdm.
    pub usdm: Uint128,
    /// Fee deducted from the invoice amount, in uusdm.
    pub fee: Uint128,
    pub refunded: Uint128,
    /// Asset used for the payment.
    pub asset: Asset,
    /// Amount spent, in base units of the payment asset.
    pub amount: Uint128,
    /// Time of payment, in Unix seconds.
    pub time: u64,
    /// Public key that signed the invoice. Absent from payments made before version 0.20.0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key: Option<HexBinary>,
    /// The invoice's payment deadline, in Unix seconds. Absent from payments made before version 0.20.0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expiry: Option<u64>,
}

#[cw_serde]
pub struct InvoiceResponse {
    pub payment: Option<PaymentResponse>,
}

#[cw_serde]
pub struct PaymentsResponse {
    pub payments: Vec<PaymentResponse>,
}

#[cw_serde]
pub struct RefundResponse {
    /// Per-merchant refund number, starting at 1.
    pub refund: u64,
    /// Number of the refunded payment.
    pub payment: u64,
    pub invoice: String,
    pub refund_to: Addr,
    /// Amount of this refund, in uusdm.
    pub usdm: Uint128,
    /// Total refunded on the payment up to and including this refund, in uusdm.
    pub refunded: Uint128,
    /// Time of the refund, in Unix seconds.
    pub time: u64,
}

#[cw_serde]
pub struct RefundsResponse {
    pub refunds: Vec<RefundResponse>,
}

#[cw_serde]
pub struct PayReceipt {
    /// Amount spent, in base units of the payment asset.
    pub cost: Uint128,
    /// Change returned to the payer, in base units of the payment asset.
    pub change: Uint128,
    pub fee: Uint128,
    /// Amount that the merchant receives after the fee, in uusdm.
    pub net: Uint128,
    pub payout: Addr,
}

#[cw_serde]
pub struct RefundReceipt {
    pub refund_to: Addr,
    /// Total refunded on this payment, in uusdm.
    pub refunded: Uint128,
    /// Remaining refundable amount, in uusdm.
    pub left: Uint128,
}
