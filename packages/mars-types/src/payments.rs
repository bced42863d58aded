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

/// Maximum characters of a merchant's name.
pub const MAX_NAME: usize = 40;
/// Maximum length of an invoice id.
pub const MAX_ID: usize = 48;
/// Maximum till keys per merchant.
pub const MAX_KEYS: usize = 5;
/// Maximum fee.
pub const MAX_FEE: Bps = Bps(50);
/// Maximum entries per page.
pub const MAX_LIMIT: u32 = 100;
pub const DEFAULT_LIMIT: u32 = 30;

#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
    pub guardian: Option<GuardianUnchecked>,
    pub usdm: String,
    /// Exchanges other assets for USDM.
    pub swap: String,
    /// Receives the fee.
    pub fee_collector: String,
}

#[cw_serde]
pub struct MigrateMsg {}

/// What a merchant asks for. It costs nothing until it is paid, because only its signature exists before.
#[cw_serde]
pub struct Invoice {
    pub merchant: u32,
    /// Chosen by the merchant, and paid once: 1 to 48 of `A-Z a-z 0-9 . _ -`.
    pub id: String,
    /// uusdm: 0.01 to 1,000,000,000 USDM.
    pub usdm: Uint128,
    /// Last block time at which it can be paid, seconds.
    pub expiry: u64,
}

impl Invoice {
    pub fn check(&self) -> Result<(), InvalidInput> {
        let known = |byte: u8| byte.is_ascii_alphanumeric() || b"._-".contains(&byte);
        if !(1..=MAX_ID).contains(&self.id.len()) || !self.id.bytes().all(known) {
            return Err(InvalidInput::new("invoice id", &self.id, "1 to 48 of A-Z a-z 0-9 . _ -"));
        }
        let (least, most) = (Uint128::new(USDM / 100), Uint128::new(USDM.saturating_mul(1_000_000_000)));
        InvalidInput::unless_within("invoice (uusdm)", self.usdm, least, most)
    }

    /// The text whose SHA-256 a till key signs (secp256k1, 64 bytes). It is valid on one chain and for one contract.
    pub fn signed_text(&self, chain_id: &str, contract: &str) -> String {
        let Self { merchant, id, usdm, expiry } = self;
        format!("mars-invoice-1\n{chain_id}\n{contract}\n{merchant}\n{id}\n{usdm}\n{expiry}")
    }
}

#[cw_serde]
pub struct MerchantBase<T> {
    /// Can change everything here.
    pub owner: T,
    /// Receives the payments.
    pub payout: T,
    /// 1 to 40 characters of any script, including digits, spaces and `.,&'-`. Names are not unique.
    pub name: String,
    /// At most 5 compressed secp256k1 keys, 33 bytes each. They can sign invoices and nothing else.
    pub keys: Vec<HexBinary>,
}

pub type Merchant = MerchantBase<Addr>;
pub type MerchantUnchecked = MerchantBase<String>;

/// Whether a merchant's name may contain a character. Those that are invisible, change the direction of text or
/// have no agreed shape would let a name look like something that it is not.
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
        let compressed = |key: &HexBinary| key.len() == 33 && matches!(key.first(), Some(2 | 3));
        if let Some(key) = keys.iter().find(|key| !compressed(key)) {
            return Err(InvalidInput::new("key", key, "33 bytes, the first 02 or 03"));
        }
        let owner = crate::checked_address(api, "owner", &owner)?;
        let payout = crate::checked_address(api, "payout", &payout)?;
        Ok(Merchant { owner, payout, name, keys })
    }
}

#[cw_serde]
pub enum ExecuteMsg {
    /// Tokens sent to this contract with a [`Cw20HookMsg`].
    Receive(Cw20ReceiveMsg),
    /// Anyone: opens a merchant with the sender as its owner. Payments go to the owner unless `payout` is given.
    OpenMerchant { name: String, payout: Option<String>, keys: Vec<HexBinary> },
    /// Owner of the merchant: changes what is given. Another `owner` is only proposed, and takes over with
    /// `AcceptMerchant`.
    UpdateMerchant {
        merchant: u32,
        name: Option<String>,
        payout: Option<String>,
        keys: Option<Vec<HexBinary>>,
        /// Replaces an earlier proposal. The current owner's own address withdraws it.
        owner: Option<String>,
    },
    /// Anyone: pays an invoice with the attached coin. What is not needed is returned.
    Pay {
        invoice: Invoice,
        /// 64 bytes, by one of the merchant's keys.
        signature: HexBinary,
        /// From the asset paid to USDM.
        route: Vec<Hop>,
        /// Last block time at which this may be executed, Unix seconds.
        deadline: u64,
        /// Receives refunds. Default: the sender.
        refund_to: Option<String>,
    },

    /// Owner: sets the fee, 0 to 50 bp of an invoice.
    SetFee { fee: Bps },
    /// Owner or guardian: pauses a switch.
    Pause { switch: Switch },
    /// Owner: makes a guardian's pause last until it is lifted.
    ConfirmPause { switch: Switch },
    /// Owner: lifts a pause.
    Unpause { switch: Switch },
    /// Owner: replaces or removes the guardian. The sunset can only be moved earlier.
    SetGuardian { guardian: Option<GuardianUnchecked> },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),

    /// Proposed owner of the merchant: becomes its owner. From then on payments go to the sender, or to `payout`
    /// if it is given. The till keys stay.
    AcceptMerchant { merchant: u32, payout: Option<String> },
}

/// The message inside a cw20 `Send` to payments.
#[cw_serde]
pub enum Cw20HookMsg {
    /// Same as [`ExecuteMsg::Pay`], with the tokens sent. USDM needs no route, and has to be the exact amount.
    Pay {
        invoice: Invoice,
        signature: HexBinary,
        #[serde(default)]
        route: Vec<Hop>,
        /// Last block time at which this may be executed, Unix seconds.
        deadline: u64,
        refund_to: Option<String>,
    },
    /// With USDM, by the merchant's owner or payout address: refunds a payment in full or in part. Cannot be paused.
    Refund { merchant: u32, invoice: String },
}

#[cw_serde]
#[derive(Copy)]
pub enum Switch {
    /// Paying invoices. Refunds cannot be paused.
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
    /// Addresses, the guardian and the fee.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<String>)]
    Ownership {},
    /// One merchant.
    #[returns(MerchantResponse)]
    Merchant { merchant: u32 },
    /// Merchants in the order in which they opened. Limit 30 by default, 100 at most.
    #[returns(MerchantsResponse)]
    Merchants { start_after: Option<u32>, limit: Option<u32> },
    /// The payment with this invoice id; none while it is open. Compare its `usdm` with the amount that you asked
    /// for, because every till of the merchant can sign any id.
    #[returns(InvoiceResponse)]
    Invoice { merchant: u32, id: String },
    /// Payments of a merchant by their number. Limit 30 by default, 100 at most.
    #[returns(PaymentsResponse)]
    Payments { merchant: u32, start_after: Option<u64>, limit: Option<u32> },
    /// What paying with `amount` of an asset would do in this block.
    #[returns(crate::refusal::Simulation<PayReceipt>)]
    SimulatePay {
        invoice: Invoice,
        signature: HexBinary,
        asset: AssetUnchecked,
        amount: Uint128,
        route: Vec<Hop>,
    },
    /// What a refund by `sender` would do in this block.
    #[returns(crate::refusal::Simulation<RefundReceipt>)]
    SimulateRefund { merchant: u32, invoice: String, sender: String, usdm: Uint128 },
    /// All switches.
    #[returns(crate::pause::PausesResponse<Switch>)]
    Pauses {},
    /// The invariants of the books, recomputed, of up to `limit` merchants, 100 at most and by default.
    #[returns(crate::InvariantsResponse)]
    Invariants {
        /// Number of the last merchant of the previous page.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        start_after: Option<u32>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        limit: Option<u32>,
    },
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
    /// uusdm of all invoices paid, fees included.
    pub paid: Uint128,
    pub refunded: Uint128,
    pub fees: Uint128,
    /// The account that can take the merchant over with `AcceptMerchant`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proposed_owner: Option<Addr>,
}

#[cw_serde]
pub struct MerchantsResponse {
    pub merchants: Vec<MerchantResponse>,
}

#[cw_serde]
pub struct PaymentResponse {
    /// Number of the payment, from 1.
    pub payment: u64,
    pub invoice: String,
    pub payer: Addr,
    pub refund_to: Addr,
    /// uusdm of the invoice.
    pub usdm: Uint128,
    /// Part of it that is the fee.
    pub fee: Uint128,
    pub refunded: Uint128,
    /// What the payer paid with, and how much of it.
    pub asset: Asset,
    pub amount: Uint128,
    /// Block time, seconds.
    pub time: u64,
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
pub struct PayReceipt {
    /// Cost in units of the asset paid.
    pub cost: Uint128,
    /// Returned to the payer, in its units.
    pub change: Uint128,
    pub fee: Uint128,
    /// uusdm that the merchant receives.
    pub net: Uint128,
    pub payout: Addr,
}

#[cw_serde]
pub struct RefundReceipt {
    pub refund_to: Addr,
    /// uusdm refunded in all.
    pub refunded: Uint128,
    /// uusdm that can still be refunded.
    pub left: Uint128,
}
