//! Transactions for the genesis event and the XMS sale.

use clap::{Args, Subcommand, ValueEnum};
use mars_client::chain::Included;
use mars_client::io::json::json_of;
use mars_client::io::moment::Moment;
use mars_client::network::names::{GENESIS, SALE};
use mars_client::trade::trusted;
use mars_types::launch::LaunchReceipt;
use mars_types::{Asset, genesis, sale};
use serde::Serialize;
use serde_json::json;

use super::show::{bought, claimed, closed, deposited, launch, outcome, part_of_genesis};
use super::terms::{genesis_terms, sale_terms};
use crate::context::Context;
use crate::contracts::standard::roles::Roles;
use crate::failure::Outcome;
use crate::output::Output;
use crate::submit::flags::TxArgs;
use crate::submit::payment::send_xms;
use crate::submit::simulated::{Asked, submit_simulated};
use crate::submit::{Draft, Receipt, submit, submit_to_contract};

#[derive(Debug, Subcommand)]
pub enum Genesis {
    /// Deposit funds to receive USDM at launch; you cannot withdraw before then
    Deposit(Payment),
    /// Launch USDM, within three days after deposits close
    Launch(TxArgs),
    /// Claim your USDM, your XMS bonus and any unused deposit
    Claim {
        /// Claim only this part
        #[arg(long)]
        part: Option<GenesisPart>,
        #[command(flatten)]
        tx: TxArgs,
    },
    #[command(flatten)]
    Event(Event),
}

#[derive(Debug, Subcommand)]
pub enum Sale {
    /// Buy XMS, which starts vesting when the sale ends
    Buy(Payment),
    /// Finalize the sale after it has ended
    ///
    /// A sale that names a treasury in its config waits while that treasury has paused its coin.
    Finish(TxArgs),
    /// Claim your XMS into vesting, and a refund of any unused payment
    Claim {
        /// Claim only this part
        #[arg(long)]
        part: Option<SalePart>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Send the stakers' XMS to the staking contract, which must have a planned emission of exactly that
    /// amount
    FundStakers(TxArgs),
    /// Send the proceeds to the owner
    Collect(TxArgs),
    #[command(flatten)]
    Event(Event),
}

/// Commands shared by the genesis event and the sale.
#[derive(Debug, Subcommand)]
pub enum Event {
    /// Fund the event with the exact amount of XMS on offer
    Fund {
        /// Amount, like 50000000XMS
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Return unallocated XMS to the owner
    Recover(TxArgs),
    /// Owner or guardian: cancel the event; depositors can then claim a full refund
    ///
    /// Anyone can cancel a sale if a pause of its coin still blocks it three days after its end.
    Cancel(TxArgs),
    /// Owner: change the start time, before the first deposit
    Reschedule {
        /// New start time: a duration from now, or a Unix timestamp
        start: Moment,
        #[command(flatten)]
        tx: TxArgs,
    },
    #[command(flatten)]
    Roles(Roles),
}

#[derive(Debug, Args)]
pub struct Payment {
    /// Amount to pay, like 100USDC
    pub amount: String,
    #[command(flatten)]
    pub tx: TxArgs,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub enum GenesisPart {
    Usdm,
    Refund,
    Bonus,
}

impl From<GenesisPart> for genesis::Part {
    fn from(part: GenesisPart) -> Self {
        match part {
            GenesisPart::Usdm => Self::Usdm,
            GenesisPart::Refund => Self::Refund,
            GenesisPart::Bonus => Self::Bonus,
        }
    }
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub enum SalePart {
    Refund,
    Xms,
}

impl From<SalePart> for sale::Part {
    fn from(part: SalePart) -> Self {
        match part {
            SalePart::Refund => Self::Refund,
            SalePart::Xms => Self::Xms,
        }
    }
}

/// Shows the event of a transaction, whose amounts are in units of this asset.
fn in_units_of(asset: &Asset, show: fn(&Context, &Asset, &Included) -> Option<Output>) -> Receipt {
    let asset = asset.clone();
    Box::new(move |context: &Context, tx: &Included| show(context, &asset, tx))
}

async fn deposit(
    context: &Context,
    tx: &TxArgs,
    contract: &str,
    amount: &str,
    msg: &impl Serialize,
) -> Outcome {
    let amount = context.amount(amount)?;
    context.subject.pays(&amount.asset);
    let receipt = in_units_of(&trusted((&amount.asset).into()), deposited);
    submit(context, tx, Draft::pay(context, tx, contract, &amount, msg)?.with_receipt(receipt)).await
}

impl Genesis {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Deposit(Payment { amount, tx }) => {
                deposit(context, &tx, GENESIS, &amount, &genesis::Cw20HookMsg::Deposit {}).await
            }
            Self::Launch(tx) => {
                let terms = genesis_terms(context).await?;
                let asked = Asked {
                    question: genesis::QueryMsg::SimulateLaunch {},
                    msg: genesis::ExecuteMsg::Launch {},
                };
                let expected = |receipt: &LaunchReceipt| {
                    Ok(Output::new(json_of(receipt)?, launch(context, &terms, receipt)?))
                };
                submit_simulated(context, &tx, GENESIS, &asked, expected, in_units_of(&terms.asset, closed))
                    .await
            }
            Self::Claim { part, tx } => {
                let (terms, part) = (genesis_terms(context).await?, part.map(Into::into));
                let address = tx.sender(context)?.to_string();
                let asked = Asked {
                    question: genesis::QueryMsg::SimulateClaim { address, part },
                    msg: genesis::ExecuteMsg::Claim { part },
                };
                let expected = |receipt: &genesis::ClaimReceipt| {
                    Ok(Output::new(json_of(receipt)?, part_of_genesis(context, &terms, receipt)?))
                };
                submit_simulated(context, &tx, GENESIS, &asked, expected, in_units_of(&terms.asset, claimed))
                    .await
            }
            Self::Event(event) => event.run(context, GENESIS).await,
        }
    }
}

impl Sale {
    pub async fn run(self, context: &Context) -> Outcome {
        let (msg, tx) = match self {
            Self::Buy(Payment { amount, tx }) => {
                return deposit(context, &tx, SALE, &amount, &sale::Cw20HookMsg::Buy {}).await;
            }
            Self::Finish(tx) => return finish(context, &tx).await,
            Self::Claim { part, tx } => return claim(context, part.map(Into::into), &tx).await,
            Self::FundStakers(tx) => (sale::ExecuteMsg::FundStakers {}, tx),
            Self::Collect(tx) => (sale::ExecuteMsg::Collect {}, tx),
            Self::Event(event) => return event.run(context, SALE).await,
        };
        submit_to_contract(context, &tx, SALE, &msg).await
    }
}

async fn finish(context: &Context, tx: &TxArgs) -> Outcome {
    let terms = sale_terms(context).await?;
    let (draft, receipt) = Draft::planned(context, context.sale().finish(&tx.actor(context)?).await)?;
    let expected = Output::of(&receipt, outcome(context, &terms, &receipt)?)?;
    submit(context, tx, draft.expecting(expected).with_receipt(in_units_of(&terms.asset, closed))).await
}

async fn claim(context: &Context, part: Option<sale::Part>, tx: &TxArgs) -> Outcome {
    let terms = sale_terms(context).await?;
    let address = tx.sender(context)?.to_string();
    let asked = Asked {
        question: sale::QueryMsg::SimulateClaim { address, part },
        msg: sale::ExecuteMsg::Claim { part },
    };
    let expected =
        |receipt: &sale::ClaimReceipt| Ok(Output::new(json_of(receipt)?, bought(context, &terms, receipt)?));
    submit_simulated(context, tx, SALE, &asked, expected, in_units_of(&terms.asset, claimed)).await
}

impl Event {
    pub async fn run(self, context: &Context, contract: &str) -> Outcome {
        let (msg, tx) = match self {
            Self::Fund { amount, tx } => {
                let receipt: Receipt = Box::new(|_, _| None);
                return send_xms(context, &tx, contract, &amount, &json!({"fund": {}}), receipt).await;
            }
            Self::Recover(tx) => (json!({"recover": {}}), tx),
            Self::Cancel(tx) => (json!({"cancel": {}}), tx),
            Self::Reschedule { start, tx } => {
                let start = context.time(start).await?;
                (json!({"reschedule": {"start": start}}), tx)
            }
            Self::Roles(roles) => return roles.run(context, contract).await,
        };
        submit_to_contract(context, &tx, contract, &msg).await
    }
}
