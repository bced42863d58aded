//! Submits transactions: simulation, confirmation, signing and receipt.

mod draft;
mod fee;
pub mod flags;
pub mod max;
mod outdated;
pub mod payment;
pub mod payroll;
mod prepare;
mod recipients;
pub mod replacements;
pub mod retry;
pub mod simulated;
pub mod terms;

use cosmwasm_std::Uint128;
use mars_client::coins::Lookup;
use mars_client::keyring::{Backend, KeyInfo};
use mars_client::network::amount::Amount;
use mars_client::plan::Sender;
use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::trade::Order;
use mars_client::tx::{Bidding, FeeChoice, Gas, Progress, Replacement, Sent, Signer, TxOptions, message};
use mars_client::{AccountId, Any, Kind};
use mars_devnet::controls::impersonated;
use mars_format::tx_file::{self, TxFile};
use mars_types::AssetUnchecked;
use serde::Serialize;
use serde_json::Value;

pub use self::draft::{Draft, Receipt};
use self::flags::{GasFlag, TxArgs, TxFlags};
use self::prepare::Ready;
use self::terms::Terms;
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::{Output, print_tx};
use crate::receipt::tx::{Cost, accepted, preview, report_progress, report_sent, with_receipt};
use crate::receipt::tx_file::explained;

impl TxArgs {
    /// The sender that contracts see.
    pub fn sender(&self, context: &Context) -> Result<AccountId, Failure> {
        self.granter(context)?.map_or_else(|| self.signer(context), Ok)
    }

    /// The sender, for an action.
    pub fn actor(&self, context: &Context) -> Result<Sender, Failure> {
        Ok(Sender { address: self.sender(context)?.to_string(), simulates: self.flags.simulates() })
    }

    fn granter(&self, context: &Context) -> Result<Option<AccountId>, Failure> {
        self.on_behalf_of.as_deref().map(|granter| account(context, granter)).transpose()
    }

    /// Simulates as the account that signs, without opening its key.
    fn estimator(&self, context: &Context, chain_id: &str) -> Result<Signer, Failure> {
        let estimator = match self.key(context)?.filter(|_| !self.flags.generate_only) {
            Some(key) => Signer::watch_only(context.chain().clone(), chain_id, context.prefix(), key.public)?,
            None if self.impersonate => {
                Signer::unsigned(context.chain().clone(), chain_id, self.signer(context)?)
            }
            None => Signer::for_address(context.chain().clone(), chain_id, self.signer(context)?),
        };
        Ok(estimator.with_fee_granter(self.flags.fee_granter(context)?).up_to_sequence(self.max_sequence))
    }

    /// The account that signs.
    pub fn signer(&self, context: &Context) -> Result<AccountId, Failure> {
        match self.key(context)? {
            Some(key) => Ok(key.public.address(context.prefix())?),
            None => account(context, &self.from),
        }
    }

    /// Runs a part of the command, and meanwhile reads what its transaction will need.
    pub async fn reading_ahead<T>(&self, context: &Context, job: impl Future<Output = T>) -> T {
        match self.signer(context) {
            Ok(signer) if self.flags.lookup() != Lookup::Nothing => {
                let reads = Box::pin(context.coins().read_ahead(context.chain(), signer.as_ref()));
                context.chain().reading_ahead(reads, job).await
            }
            _ => job.await,
        }
    }

    fn needs_confirmation(&self, context: &Context) -> Result<bool, Failure> {
        Ok(!self.flags.yes && context.keyring()?.backend() == Backend::File)
    }

    /// The key of `--from`. An address needs none if nothing is signed here.
    fn key(&self, context: &Context) -> Result<Option<KeyInfo>, Failure> {
        if self.impersonate {
            return Ok(None);
        }
        let signs = !self.flags.dry_run && !self.flags.generate_only;
        match context.key(&self.from) {
            Err(_) if !signs && self.from.trim().parse::<AccountId>().is_ok() => Ok(None),
            key => key.map(Some),
        }
    }
}

/// Resolves an address, or the name of a key or a contract.
pub fn account(context: &Context, who: &str) -> Result<AccountId, Failure> {
    let address = context.address(who)?;
    address.parse().map_err(|_| Failure::usage(format!("{address} is not a valid address")))
}

impl TxFlags {
    pub fn fee_granter(&self, context: &Context) -> Result<Option<AccountId>, Failure> {
        self.fee_granter.as_deref().map(|granter| account(context, granter)).transpose()
    }

    /// The unsigned transaction of any account, as JSON. With a fixed gas limit this needs no node.
    pub async fn unsigned(
        &self,
        context: &Context,
        signer: AccountId,
        messages: &[Any],
    ) -> Result<String, Failure> {
        let chain_id = self.chain_id(context).await?;
        let options = self.current_options(context).await?;
        let signer = Signer::for_address(context.chain().clone(), &chain_id, signer)
            .with_fee_granter(self.fee_granter(context)?);
        unsigned(&signer, messages, &options).await
    }

    async fn chain_id(&self, context: &Context) -> Result<String, Failure> {
        Ok(match self.lookup() {
            Lookup::Nothing => context.chain_id().unwrap_or_default().into(),
            _ => context.checked_status().await?.chain_id,
        })
    }

    /// Whether the transaction is simulated before signing.
    pub fn simulates(&self) -> bool {
        self.dry_run || matches!(self.gas, GasFlag::Auto)
    }

    pub fn options(&self, context: &Context) -> Result<TxOptions, Failure> {
        let fee = match (&self.fees, &self.gas_prices) {
            (Some(fees), _) => FeeChoice::Coins(coins(context, fees)?),
            (None, Some(price)) => FeeChoice::AtPrice(match context.network_file() {
                Ok(_) => context.coins().chosen_gas_price(price)?,
                Err(_) => price.clone(),
            }),
            (None, None) => {
                context.coins().check_listed_gas_prices()?;
                let token = context.network_file()?.fees.fee_tokens.first().ok_or_else(|| {
                    Failure::config("the network file has no fees.fee_tokens; set --gas-prices or --fees")
                })?;
                FeeChoice::AtPrice(token.gas_price()?)
            }
        };
        let gas = match self.gas {
            GasFlag::Auto => Gas::Auto { adjustment: self.gas_adjustment },
            GasFlag::Exactly(limit) => Gas::Exactly(limit),
        };
        Ok(TxOptions { gas, fee, note: self.note.clone() })
    }
}

impl Terms {
    pub async fn order<'a>(&self, context: &'a Context) -> Result<Order<'a>, Failure> {
        let deadline = context.time(self.limits.deadline).await?;
        let mut order = Order::new(context.network_file()?, self.tx.sender(context)?.as_ref(), deadline);
        order.recipient = self.recipient.as_deref().map(|name| context.address(name)).transpose()?;
        order.gift = self.gift.gift;
        Ok(order)
    }

    pub fn tx(&self) -> TxArgs {
        self.tx.clone().accepting(self.gift)
    }
}

/// Signs and sends a transaction, or only shows it with `--dry-run`, or prints it with `--generate-only`.
pub async fn submit(context: &Context, args: &TxArgs, draft: Draft) -> Outcome {
    let messages = draft.messages.clone();
    context.notify(&draft.notices);
    let context = &context.remembering();
    match args.reading_ahead(context, Box::pin(send(context, args, draft))).await {
        Err(failure) => Err(outdated::explain(context, &messages, failure).await),
        sent => sent,
    }
}

async fn send(context: &Context, args: &TxArgs, draft: Draft) -> Outcome {
    let flags = &args.flags;
    // Mistakes in the flags are reported even without a node.
    flags.options(context)?;
    let fee_granter = flags.fee_granter(context)?;
    args.check_recipients(context, &draft.messages).await?;
    let chain_id = flags.chain_id(context).await?;

    let (key, estimator) = (args.key(context)?, args.estimator(context, &chain_id)?);
    let Ready { messages, mut options } =
        flags.prepare(context, &estimator, args.granter(context)?.as_ref(), draft.messages).await?;
    if flags.generate_only {
        return generate(context, &unsigned(&estimator, &messages, &options).await?, draft.expected).await;
    }
    let max_price = flags.max_price(context, &options).await?.filter(|_| !args.no_wait);
    let needs_confirmation = key.is_some() && args.needs_confirmation(context)?;
    if flags.dry_run || needs_confirmation {
        let estimate = estimator.estimate(&messages, &options).await?;
        let described: Vec<Value> = messages.iter().map(message::describe).collect();
        let max_fee = match &max_price {
            Some(price) => Some(fee::coin(price, price.times(estimate.gas_limit)?)),
            None => None,
        };
        let cost = Cost { estimate: &estimate, max_fee, fee_granter: fee_granter.as_ref() };
        let preview = preview(context, &described, draft.expected.as_ref(), cost, &options.note);
        if flags.dry_run {
            return Ok(preview);
        }
        context.printer.before_asking(preview.text());
        context.confirm("Sign and send?", false)?;
        // The answer may have taken longer than a deadline allows.
        args.reading_ahead(context, estimator.estimate(&messages, &options)).await?;
        // The fee and its limit stay as they were confirmed.
        options.gas = Gas::Exactly(estimate.gas_limit);
    }
    let report = |progress| match progress {
        Progress::Signed(sent) => {
            remember(context, &sent);
            report_sent(context, &sent.txhash());
        }
        other => report_progress(context, other),
    };
    let Some(key) = key else {
        let sending = estimator.send(&messages, &options, flags.timeout, &report);
        let tx = impersonated(context, estimator.address(), sending).await?;
        return Ok(with_receipt(context, &tx, (draft.receipt)(context, &tx)));
    };
    let signer =
        context.signer(&chain_id, &key)?.with_fee_granter(fee_granter).up_to_sequence(args.max_sequence);
    if args.no_wait {
        return Ok(accepted(settled(context, signer.broadcast(&messages, &options, &report).await)?));
    }
    let approve = |replacement: &Replacement| replacements::announce(context, replacement);
    let bidding = max_price.map(|price| Bidding { max_price: price.amount, approve: &approve });
    let sent = signer.send_bidding(&messages, &options, bidding.as_ref(), flags.timeout, &report).await;
    let tx = settled(context, sent)?;
    Ok(with_receipt(context, &tx, (draft.receipt)(context, &tx)))
}

/// A full disk must not keep anybody from an exit, so the transaction is sent without a record too.
fn remember(context: &Context, sent: &Sent) {
    if let Err(error) = context.record.write(sent) {
        context.warn(format!(
            "{} cannot be written: {error}; if this run does not learn the outcome of {}, running it again could pay \
             twice",
            context.record.folder().display(),
            sent.txhash()
        ));
    }
}

fn settled<T>(context: &Context, sent: mars_client::Result<T>) -> mars_client::Result<T> {
    if !sent.as_ref().is_err_and(|error| error.kind() == Kind::TimedOut) {
        context.record.settle();
    }
    sent
}

async fn unsigned(signer: &Signer, messages: &[Any], options: &TxOptions) -> Result<String, Failure> {
    let estimate = signer.estimate(messages, options).await?;
    Ok(tx_file::unsigned(messages, &options.note, &signer.fee(&estimate))?)
}

/// Prints the unsigned transaction, and explains it on standard error as its signers will see it.
async fn generate(context: &Context, json: &str, expected: Option<Output>) -> Outcome {
    if let Some(expected) = expected {
        context.say(expected.text().trim_end());
    }
    let (explanation, warnings) = explained(context, &TxFile::parse(json).map_err(Failure::internal)?).await;
    context.printer.explain(explanation.text(), &warnings);
    print_tx(json)?;
    Ok(Output::nothing())
}

/// Submits [one call](Draft::call).
pub async fn submit_to_contract(
    context: &Context,
    args: &TxArgs,
    contract: &str,
    msg: &impl Serialize,
) -> Outcome {
    submit(context, args, Draft::call(context, args, contract, msg)?).await
}

/// Like [`submit_to_contract`], with a receipt of its own.
pub async fn execute(
    context: &Context,
    args: &TxArgs,
    contract: &str,
    msg: &impl Serialize,
    receipt: Receipt,
) -> Outcome {
    submit(context, args, Draft::call(context, args, contract, msg)?.with_receipt(receipt)).await
}

/// Parses coins of the bank module, separated by commas.
pub fn coins(context: &Context, text: &str) -> Result<Vec<Coin>, Failure> {
    context.amounts(text)?.iter().map(|amount| coin(context, amount)).collect()
}

/// An amount as the bank module knows it.
pub fn coin(context: &Context, amount: &Amount) -> Result<Coin, Failure> {
    let denom = context.coins().denom(&(&amount.asset).into()).ok_or_else(|| {
        Failure::usage(format!(
            "{amount} is a cw20 token, not a coin of the bank module; see marsd tx token send"
        ))
    })?;
    Ok(Coin { denom, amount: amount.value.to_string() })
}

/// A message that sends cw20 tokens to a contract together with `hook`.
pub fn send_token(
    context: &Context,
    tx: &TxArgs,
    token: &str,
    contract: &str,
    amount: Uint128,
    hook: &impl Serialize,
) -> Result<Any, Failure> {
    let sender = tx.sender(context)?;
    Ok(message::pay(sender.as_ref(), contract, &AssetUnchecked::cw20(token), amount, hook)?)
}
