//! Takes up the transaction of an earlier run of the same command, before anything is planned.
//!
//! | That transaction | This run |
//! |---|---|
//! | can still be included | sends it again, or replaces it at the same sequence if it offers a higher fee |
//! | has succeeded, and the command last ran within an hour | reports that |
//! | has succeeded otherwise, or cannot be traced | stops, because only the user knows whether to pay again |
//! | has failed, or can never be included | goes on, and signs a new one |

use std::fmt::Display;

use mars_client::chain::{Included, Standing};
use mars_client::network::GasPrice;
use mars_client::tx::{Bidding, FeeChoice, Replacement, Sent, Signer, Tip, TxOptions, offered_fee};
use mars_client::{Error, Kind};
use mars_devnet::controls::DevClient;

use super::flags::{TxArgs, TxFlags};
use super::replacements;
use crate::context::Context;
use crate::context::record::{Claim, Entry};
use crate::failure::Failure;
use crate::output::Output;
use crate::receipt::tx::{accepted, report_sent, with_receipt};

/// The command's result, or none if it is still to be done. The success of a setter counts only while it is the
/// account's latest transaction, because a later one may have undone it.
pub async fn take_up(
    context: &Context,
    args: &TxArgs,
    fingerprint: String,
    is_setter: bool,
) -> Result<Option<Output>, Failure> {
    let Some(entry) = take_over(context, fingerprint).await? else { return Ok(None) };
    let (sent, txhash) = (&entry.sent, entry.sent.txhash());
    let stop = |txhash, message| {
        context.record.settle();
        Err(Failure::Earlier { txhash, message })
    };
    let void = match standing(context, sent).await? {
        Standing::Included(Included { code: 0, txhash, .. })
            if is_setter && context.chain().has_sent_since(sent).await.map_err(unknown(sent))? =>
        {
            let message = format!(
                "an earlier run's transaction {txhash} has succeeded, but a later one may have undone it"
            );
            return stop(txhash, message);
        }
        Standing::Included(tx) if tx.code == 0 && entry.ran_recently() => {
            context.record.settle();
            context.note(format!(
                "nothing new was sent, because an earlier run of this command has succeeded, as {}; \
                 to do the same once more, run it again",
                tx.txhash
            ));
            return Ok(Some(earlier(with_receipt(context, &tx, None))));
        }
        Standing::Included(Included { code: 0, txhash, height, .. }) => {
            let message = format!(
                "a run of this command over an hour ago never learned that its transaction {txhash} has succeeded, \
                 in block {height}"
            );
            return stop(txhash, message);
        }
        Standing::Lookalike(other) => {
            let message = format!("an earlier run sent {txhash}, and {other} has done the same in its place");
            return stop(other, message);
        }
        Standing::Untraceable(why) => {
            let message =
                format!("an earlier run of this command sent {txhash}, and may have succeeded: {why}");
            return stop(txhash, message);
        }
        Standing::Included(tx) => format!("it failed in block {}", tx.height),
        Standing::Void(why) => why,
        Standing::Open => match send_again(context, args, sent.clone()).await {
            Ok(shown) => {
                context.record.settle();
                return Ok(Some(earlier(shown)));
            }
            Err(Failure::Client(error)) => match *error {
                Error::Failed { height, .. } => format!("it failed in block {height}"),
                Error::NotIncluded { reason, .. } => reason,
                error => return Err(error.into()),
            },
            Err(Failure::Cancelled) => return Err(unknown(sent)("you did not send it again")),
            Err(failure) => return Err(failure),
        },
    };
    context
        .note(format!("an earlier run's transaction {txhash} did nothing, so this run starts anew: {void}"));
    context.record.discard();
    Ok(None)
}

/// What to do after a timeout, if the command has a record. Another home folder knows only the versions named here.
pub fn advice(context: &Context) -> Option<String> {
    let sent = context.record.unsettled()?;
    let versions = replacements::versions(context, &sent.txhash()).ok()?.join(" ");
    Some(format!(
        "run the same command again with the same home folder, which cannot pay twice; \
         from anywhere else, first run marsd query tx {versions} --last-block {}",
        sent.last_block()?
    ))
}

/// Tells a script that this run has signed no new messages.
fn earlier(shown: Output) -> Output {
    shown.with_field("earlier_run", true.into())
}

async fn take_over(context: &Context, fingerprint: String) -> Result<Option<Entry>, Failure> {
    let mut retried = None;
    for entry in context.record.begin(fingerprint)? {
        let chain_id = match context.chain_id() {
            Some(chain_id) => chain_id.into(),
            None => context.chain().status().await.map_err(unknown(&entry.sent))?.chain_id,
        };
        if entry.sent.chain_id != chain_id {
            continue;
        }
        match context.record.take_over(&entry)? {
            Claim::Taken(entry) => return Ok(Some(entry)),
            Claim::BeingRetried => retried = Some(entry.sent),
            Claim::Unrelated => {}
        }
    }
    // Exit code 8 would tell a script to go on until it pays beside the other run.
    retried.map_or(Ok(None), |sent| {
        let txhash = sent.txhash();
        let message = format!("an earlier run of this command sent {txhash}, and another run is retrying it");
        Err(Failure::Earlier { txhash, message })
    })
}

/// Until a node has answered, the outcome stays unknown. Any other exit code would invite a payment from elsewhere.
fn unknown<E: Display>(sent: &Sent) -> impl Fn(E) -> Failure {
    move |error| {
        let reason = format!("an earlier run of this command sent it, and now: {error}");
        Error::Unconfirmed { txhash: sent.txhash(), reason, last_block: sent.last_block() }.into()
    }
}

async fn standing(context: &Context, sent: &Sent) -> Result<Standing, Failure> {
    let versions = replacements::versions(context, &sent.txhash())?;
    context.checked_status().await.map_err(unknown(sent))?;
    context.chain().standing(sent, &versions).await.map_err(unknown(sent))
}

/// A test chain can start again under the same id, or return to a snapshot. It then lacks the block after which the
/// transaction was signed. So does a node that lags, but its latest block is older, and the embedded chain never lags.
async fn was_reset(context: &Context, tip: &Tip) -> Result<bool, Error> {
    let status = context.checked_status().await?;
    if status.height >= tip.height {
        return Ok(context.chain().block_hash(tip.height).await? != tip.hash);
    }
    Ok(match DevClient::open(context)?.info().await {
        Ok((embedded, _)) => embedded.height < tip.height,
        Err(_) => status.block_time > tip.time,
    })
}

async fn send_again(context: &Context, args: &TxArgs, mut sent: Sent) -> Result<Output, Failure> {
    let (flags, txhash) = (&args.flags, sent.txhash());
    context.note(format!(
        "an earlier run's transaction {txhash} can still be included, so this run only repeats it"
    ));
    let key = context.key(&args.from)?;
    let options = flags.options_for(context, &sent).await.map_err(unless_local(&sent))?;
    let max_price = flags.max_price(context, &options).await.map_err(unless_local(&sent))?;
    let signer = context.signer(&sent.chain_id, &key)?.with_fee_granter(flags.fee_granter(context)?);
    let higher = higher_fee(context, &signer, &sent, &options).await;
    if args.needs_confirmation(context)? {
        let fee = higher.as_ref().map(|higher| context.show_coin(&higher.denom, &higher.fee.to_string()));
        let fee = fee.map(|fee| format!(", with a fee of {fee}")).unwrap_or_default();
        context.confirm(&format!("Send it again{fee}?"), false)?;
    }
    super::remember(context, &sent);
    let approve = |replacement: &Replacement| replacements::announce(context, replacement);
    match higher.filter(approve) {
        Some(higher) => sent.bytes = higher.bytes.into(),
        None => report_sent(context, &txhash),
    }
    let taken = context.chain().send_again(&sent, &replacements::versions(context, &txhash)?).await;
    if taken.is_err() && was_reset(context, &sent.signed_after).await.unwrap_or(false) {
        return Err(Error::NotIncluded { txhash, reason: "the chain has been reset since".into() }.into());
    }
    if args.no_wait {
        return Ok(accepted(taken.map(|()| sent.txhash())?));
    }
    let bidding = max_price.map(|price| Bidding { max_price: price.amount, approve: &approve });
    let tx = signer.follow(&sent.txhash(), bidding.as_ref(), flags.timeout).await?.success()?;
    Ok(with_receipt(context, &tx, None))
}

/// Like [`unknown`], but a mistake in the options or the network file stays what it is.
fn unless_local(sent: &Sent) -> impl Fn(Failure) -> Failure {
    move |failure| match failure {
        Failure::Client(error) if !matches!(error.kind(), Kind::Usage | Kind::Config) => {
            unknown(sent)(*error)
        }
        other => other,
    }
}

async fn higher_fee(
    context: &Context,
    signer: &Signer,
    sent: &Sent,
    options: &TxOptions,
) -> Option<Replacement> {
    let replacement = signer.replacement(&sent.bytes, options).await;
    replacement.inspect_err(|error| context.warn(format!("the fee is not raised: {error}"))).ok().flatten()
}

impl TxFlags {
    /// The options of this run. Unless they set the fee, it stays in the coin that the earlier run chose.
    async fn options_for(&self, context: &Context, sent: &Sent) -> Result<TxOptions, Failure> {
        let mut options = self.options(context)?;
        if let (FeeChoice::AtPrice(price), None) = (&mut options.fee, &self.gas_prices) {
            let offered = offered_fee(&sent.bytes).unwrap_or_default().amount;
            let is_offered = |listed: &GasPrice| offered.iter().any(|coin| coin.denom == listed.denom);
            let listed = context.coins().gas_prices()?.into_iter().find(is_offered);
            *price = self.current_price(context, listed.as_ref().unwrap_or(price)).await?;
        }
        Ok(options)
    }
}
