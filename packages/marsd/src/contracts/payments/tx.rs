//! Invoice payments and merchant management.

use clap::Subcommand;
use cosmwasm_std::HexBinary;
use mars_client::coins::Lookup;
use mars_client::network::names::PAYMENTS;
use mars_types::payments::{Cw20HookMsg, ExecuteMsg, Switch};
use mars_types::{Bps, events};

use super::lookup::payment_of;
use super::pay::Pay;
use super::shop_name::normalized;
use super::show::merchant_set;
use crate::context::Context;
use crate::context::assets::of_token;
use crate::contracts::standard::roles::Roles;
use crate::failure::{Failure, Outcome};
use crate::receipt::event::show_income;
use crate::submit::flags::TxArgs;
use crate::submit::terms::Gift;
use crate::submit::{Draft, execute, submit, submit_to_contract};

#[derive(Debug, Subcommand)]
pub enum Payments {
    /// Pay an invoice
    Pay(Pay),
    /// Merchant: refund a payment, in full or in part
    Refund {
        /// Merchant id
        merchant: u32,
        /// Invoice id
        invoice: String,
        /// Amount, like 12.5USDM
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Register as a merchant
    Open {
        /// Merchant name, up to 40 characters: letters of any script, digits, spaces and .,&'-
        name: String,
        /// Till keys, which sign invoices: key names, or public keys in hexadecimal
        #[arg(long = "till", value_name = "KEY")]
        tills: Vec<String>,
        /// Account that receives the payments [default: the sender]
        #[arg(long, value_name = "ACCOUNT")]
        payout: Option<String>,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Merchant: update the name, tills, payout account or owner
    Update {
        /// Merchant id
        merchant: u32,
        /// New merchant name
        #[arg(long)]
        name: Option<String>,
        /// Replace all till keys
        #[arg(long = "till", value_name = "KEY")]
        tills: Vec<String>,
        /// Account that receives the payments
        #[arg(long, value_name = "ACCOUNT")]
        payout: Option<String>,
        #[command(flatten)]
        gift: Gift,
        /// Offer ownership to another account, which must accept it; pass your own account to withdraw the
        /// offer
        #[arg(long, value_name = "ACCOUNT")]
        owner: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Accept ownership of a merchant account
    Accept {
        /// Merchant id
        merchant: u32,
        /// Account that receives the payments [default: the sender]
        #[arg(long, value_name = "ACCOUNT")]
        payout: Option<String>,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the payment fee, in basis points
    SetFee {
        /// Fee, in basis points
        fee: u16,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner or guardian: pause payments; refunds are not affected
    Pause(TxArgs),
    /// Owner: extend a guardian's pause until the owner lifts it
    ConfirmPause(TxArgs),
    /// Owner or guardian: lift a pause; when the guardian does, it ends an hour later
    Unpause(TxArgs),
    #[command(flatten)]
    Roles(Roles),
}

impl Payments {
    pub async fn run(self, context: &Context) -> Outcome {
        let switch = Switch::Pay;
        let (msg, tx) = match self {
            Self::Pay(args) => return args.run(context).await,
            Self::Refund { merchant, invoice, amount, tx } => {
                let usdm = of_token(context, &amount, "usdm")?;
                let payment = match tx.flags.lookup() {
                    Lookup::Nothing => None,
                    // The transaction reports whatever is wrong.
                    _ => payment_of(context, merchant, &invoice).await.ok().and_then(|found| found.payment),
                };
                let invoice = payment.map_or(invoice, |payment| payment.invoice);
                let hook = Cw20HookMsg::Refund { merchant, invoice };
                let draft = Draft::pay(context, &tx, PAYMENTS, &usdm, &hook)?;
                return submit(context, &tx, draft.with_receipt(show_income::<events::Refunded>)).await;
            }
            Self::Open { name, tills, payout, gift, tx } => {
                let payout = payout.map(|account| context.address(&account)).transpose()?;
                let msg = ExecuteMsg::OpenMerchant {
                    name: normalized(&name),
                    payout,
                    keys: keys(context, &tills)?,
                };
                let receipt = Box::new(merchant_set);
                return execute(context, &tx.accepting(gift), PAYMENTS, &msg, receipt).await;
            }
            Self::Update { merchant, name, tills, payout, gift, owner, tx } => {
                let keys = if tills.is_empty() { None } else { Some(keys(context, &tills)?) };
                let payout = payout.map(|account| context.address(&account)).transpose()?;
                let owner = owner.map(|account| context.address(&account)).transpose()?;
                if let Some(owner) = &owner
                    && owner != tx.sender(context)?.as_ref()
                {
                    context
                        .say(format!("{owner} becomes the owner with: marsd tx payments accept {merchant}"));
                }
                let name = name.as_deref().map(normalized);
                let msg = ExecuteMsg::UpdateMerchant { merchant, name, payout, keys, owner };
                return execute(context, &tx.accepting(gift), PAYMENTS, &msg, Box::new(merchant_set)).await;
            }
            Self::Accept { merchant, payout, gift, tx } => {
                let payout = payout.map(|account| context.address(&account)).transpose()?;
                let msg = ExecuteMsg::AcceptMerchant { merchant, payout };
                let receipt = Box::new(merchant_set);
                return execute(context, &tx.accepting(gift), PAYMENTS, &msg, receipt).await;
            }
            Self::SetFee { fee, tx } => (ExecuteMsg::SetFee { fee: Bps(fee) }, tx),
            Self::Pause(tx) => (ExecuteMsg::Pause { switch }, tx),
            Self::ConfirmPause(tx) => (ExecuteMsg::ConfirmPause { switch }, tx),
            Self::Unpause(tx) => (ExecuteMsg::Unpause { switch }, tx),
            Self::Roles(roles) => return roles.run(context, PAYMENTS).await,
        };
        submit_to_contract(context, &tx, PAYMENTS, &msg).await
    }
}

/// Public keys of tills, given in hexadecimal or by their names in the keyring.
fn keys(context: &Context, tills: &[String]) -> Result<Vec<HexBinary>, Failure> {
    let key = |till: &String| match HexBinary::from_hex(till) {
        Ok(key) if key.len() == 33 => Ok(key),
        _ => Ok(context.key(till)?.public.to_bytes().into()),
    };
    tills.iter().map(key).collect()
}
