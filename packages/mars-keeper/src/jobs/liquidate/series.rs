//! One pass over the loans: which of them are quoted next, and what a batch's outcome means for the rest.

#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use cosmwasm_std::{Addr, Uint128};
use futures_util::future::{OptionFuture, join_all};
use futures_util::join;
use mars_client::{Error, Kind, Mars, Result};
use mars_types::{Asset, RefusalCode};
use sha2::{Digest, Sha256};

use super::choice::{Choice, Funds, choose};
use super::market::{Market, Sale};
use super::pace::{MAX_BATCH, Pace};
use super::payment::{Payment, Quote, sum};
use crate::loans::{self, Debt, Priced, Troubled};
use crate::tick::{Call, Tick};

/// The loans that were passed over get another look after this many payments for each of them.
const PAYMENTS_PER_RETRY: usize = 4;
/// So many of the worst of them get one before each batch, or as many as the batch has loans.
const MIN_RETRIES: usize = 4;
/// Transactions that wait for a block at the same time, if a rival contests every one.
const PARALLEL_LOANS: usize = 20;
/// The balance reserved for fees if the keeper pays them in USDM, in uusdm.
const FEE_RESERVE: Uint128 = Uint128::new(10_000_000);

/// The caller asks for a batch, tries it, and tells the series how that went.
pub struct Series {
    account: String,
    usdm: Asset,
    /// The most that one transaction pays, in uusdm.
    max_usdm: Uint128,
    /// That, or the balance at the last step if it was less.
    last_max: Uint128,
    /// The part of the balance that is not for the next batch, in uusdm.
    reserved: Uint128,
    entries: Vec<Entry>,
    /// Where this keeper begins among loans of about equal rank. Keepers go round them in the same order, each from
    /// its own random start, so that their batches rarely overlap.
    start: u64,
    /// How many loans the next step quotes.
    window: usize,
    /// What [`Series::look_ahead`] has found for the next step, by id.
    ahead: BTreeMap<usize, Payment>,
    /// Whether the worst loans that were passed over have had a look since the last payment.
    has_retried: bool,
    /// Payments since the loans that were passed over last got a look.
    payments: usize,
    /// The caller keeps this for the next series.
    pub pace: Pace,
    /// Why loans could not be liquidated. The caller takes these.
    pub failures: Vec<Error>,
}

struct Entry {
    debt: Debt,
    /// Its position in the order that all keepers share.
    place: u64,
    state: State,
    has_failed: bool,
}

impl Entry {
    fn new(debt: Debt) -> Self {
        let digest = Sha256::digest(format!("{} {}", debt.loan.borrower, debt.date));
        let place = digest.first_chunk().copied().map_or(0, u64::from_be_bytes);
        Self { debt, place, state: State::Open, has_failed: false }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Open,
    /// In another of the batches that are being planned together.
    Planned,
    /// Not worth liquidating for now.
    PassedOver,
    /// Left to the next series.
    Dropped,
    /// Somebody else has repaid or liquidated it.
    Gone,
}

/// The chain after the last batch. It serves all steps until the next one is sent.
pub struct Moment {
    prices: Vec<Priced>,
    /// The keeper's USDM, in uusdm.
    balance: Uint128,
    market: Option<Market>,
}

/// Loans with the same collateral, and the transaction that liquidates them.
pub struct Batch {
    pub call: Call,
    asset: Asset,
    payments: Vec<Payment>,
    is_sold: bool,
}

pub enum Step {
    Batch(Batch),
    /// None of the next loans can be liquidated, but others may be.
    Skip,
    End,
}

impl Series {
    /// Reads the loans. None if there are none.
    pub async fn read(
        tick: Tick<'_>,
        account: &str,
        max_usdm: Uint128,
        fee_denom: &str,
        pace: Pace,
    ) -> Result<Option<Self>> {
        if loans::securing_debt(tick).await?.is_empty() {
            return Ok(None);
        }
        let usdm = Asset::Cw20(Addr::unchecked(tick.contract("usdm")?));
        let pays_fees = tick.coins().denom(&usdm.clone().into()).as_deref() == Some(fee_denom);
        let reserved = if pays_fees { FEE_RESERVE } else { Uint128::zero() };
        let entries = loans::debts(tick).await?.into_iter().map(Entry::new).collect();
        Ok(Some(Self { entries, ..Self::new(account, usdm, max_usdm, reserved, pace) }))
    }

    fn new(account: &str, usdm: Asset, max_usdm: Uint128, reserved: Uint128, pace: Pace) -> Self {
        Self {
            account: account.into(),
            usdm,
            max_usdm,
            last_max: max_usdm,
            reserved,
            entries: vec![],
            start: rand::random(),
            window: MAX_BATCH,
            ahead: BTreeMap::new(),
            has_retried: false,
            payments: 0,
            pace: pace.resumed(),
            failures: vec![],
        }
    }

    pub async fn moment(&self, tick: Tick<'_>) -> Result<Moment> {
        let expected = self.ahead.values().next().map(|payment| &payment.troubled.loan.asset);
        let market = OptionFuture::from(expected.map(|asset| Market::query(tick.mars, asset, &self.usdm)));
        let (prices, balance, market) =
            join!(loans::prices(tick), tick.balance(&self.account, &self.usdm), market);
        // The step that needs the market reads it again, and meets its error.
        Ok(Moment { prices: prices?, balance: balance?.into(), market: market.and_then(Result::ok) })
    }

    /// Plans a batch of at most `max_loans` for the loan on which lenders could lose most, and the next ones with the
    /// same collateral.
    pub async fn next(&mut self, tick: Tick<'_>, moment: &mut Moment, max_loans: usize) -> Result<Step> {
        let troubled = self.queue(&moment.prices, tick.now);
        let total = troubled.iter().fold(Uint128::zero(), |sum, (_, it)| sum.saturating_add(it.loan.due));
        let min = troubled.iter().map(|(_, it)| it.min_part.min(it.loan.due)).min().unwrap_or_default();
        let next = self.upcoming(&troubled);
        let Some(asset) = next.first().map(|(_, it)| it.loan.asset.clone()) else { return Ok(Step::End) };

        let left = moment.balance.saturating_sub(self.reserved);
        if left < min {
            return Err(Error::Config(format!(
                "{} has {left} uusdm to liquidate with, and needs at least {min}",
                self.account
            )));
        }
        let funds =
            Funds { left, max: left.min(self.max_usdm), total, loans: self.pace.size().min(max_loans) };
        (self.window, self.last_max) = (MAX_BATCH, funds.max);
        let payments = self.quote(tick.mars, next, funds.max).await?;
        match self.batch(tick, moment, &asset, &payments, funds).await {
            Ok(Some(batch)) if !self.retry_before(&batch, &troubled) => Ok(Step::Batch(batch)),
            Ok(_) => Ok(Step::Skip),
            Err(error) if error.kind() == Kind::Unreachable => Err(error),
            Err(error) => {
                self.drop_all(&asset);
                self.failures.push(error);
                Ok(Step::Skip)
            }
        }
    }

    /// Quotes the loans that follow if `sent` succeeds, which changes nothing about them. It keeps only the quotes that
    /// pay, so the next step asks again about every other loan, and meets any error itself.
    pub async fn look_ahead(&mut self, tick: Tick<'_>, moment: &Moment, sent: &Batch) {
        let mut queue = self.queue(&moment.prices, tick.now);
        queue.retain(|(id, _)| sent.payments.iter().all(|payment| payment.id != *id));
        let quote = |(id, loan)| Quote::query(tick.mars, id, loan, self.last_max);
        let quotes = join_all(self.upcoming(&queue).into_iter().map(quote)).await;
        for quote in quotes {
            if let Ok(Quote::Pays(payment)) = quote {
                self.ahead.insert(payment.id, *payment);
            }
        }
    }

    /// Returns the batches to send together with `first`, which is among them.
    ///
    /// A rival who reads the mempool can fail any transaction by taking one of its loans, and so slow a crash to one loan
    /// a block. Against several transactions, it must take a loan of each, which serves the lenders just as well. Together
    /// they pay no more than one batch may.
    pub async fn spread(
        &mut self,
        tick: Tick<'_>,
        moment: &mut Moment,
        first: Batch,
        max_loans: usize,
    ) -> Vec<Batch> {
        let count = if self.pace.is_contested() { PARALLEL_LOANS.min(max_loans) } else { 1 };
        let (mut batches, mut total, mut step) = (vec![], Uint128::zero(), Ok(Step::Batch(first)));
        loop {
            match step {
                Ok(Step::Skip) => {}
                Ok(Step::Batch(batch)) => {
                    total = total.saturating_add(sum(&batch.payments, |it| it.amount));
                    if !batches.is_empty() && (total > self.last_max || !batch.is_sold) {
                        break;
                    }
                    batch.payments.iter().for_each(|it| self.set(it.id, State::Planned));
                    batches.push(batch);
                }
                // The next step meets the error again.
                Ok(Step::End) | Err(_) => break,
            }
            if batches.len() >= count {
                break;
            }
            step = self.next(tick, moment, 1).await;
        }
        let planned = self.entries.iter_mut().filter(|entry| entry.state == State::Planned);
        planned.for_each(|entry| entry.state = State::Open);
        self.pace.end_contest();
        batches
    }

    /// The loans that can be liquidated, with their ids, in the order in which this keeper takes them.
    fn queue(&self, prices: &[Priced], now: u64) -> Vec<(usize, Troubled)> {
        let known = self.entries.iter().enumerate().filter(|(_, entry)| entry.state != State::Gone);
        let mut queue: Vec<_> =
            known.filter_map(|(id, entry)| Some((id, entry.debt.troubled(prices, now)?))).collect();
        let turn = |id: usize| self.entries.get(id).map(|entry| entry.place.wrapping_sub(self.start));
        queue.sort_by_cached_key(|(id, it)| (it.rough_rank(), turn(*id)));
        queue
    }

    /// The first open loans of a queue that have the collateral of the very first.
    fn upcoming(&self, queue: &[(usize, Troubled)]) -> Vec<(usize, Troubled)> {
        let mut open = queue.iter().filter(|(id, _)| self.is(*id, State::Open)).peekable();
        let Some(asset) = open.peek().map(|(_, it)| it.loan.asset.clone()) else { return vec![] };
        open.filter(|(_, it)| it.loan.asset == asset).take(self.window).cloned().collect()
    }

    /// Reopens the worst loans that were passed over, if the batch would take lesser ones first: what has made it
    /// pay may have made them pay too. Returns whether there were any.
    fn retry_before(&mut self, batch: &Batch, queue: &[(usize, Troubled)]) -> bool {
        let Some(last) = batch.payments.last().filter(|_| !self.has_retried) else { return false };
        let worse = queue.iter().take_while(|(_, it)| it.rough_rank() < last.troubled.rough_rank());
        let passed_over = worse.map(|(id, _)| *id).filter(|id| self.is(*id, State::PassedOver));
        let ids: Vec<_> = passed_over.take(batch.payments.len().max(MIN_RETRIES)).collect();
        self.has_retried = !ids.is_empty();
        ids.into_iter().for_each(|id| self.set(id, State::Open));
        self.has_retried
    }

    /// The payments that would buy collateral for less than its value.
    async fn quote(
        &mut self,
        mars: &Mars,
        loans: Vec<(usize, Troubled)>,
        max: Uint128,
    ) -> Result<Vec<Payment>> {
        let ahead = std::mem::take(&mut self.ahead);
        let quote = async |(id, loan): (usize, Troubled)| match ahead.get(&id) {
            Some(early) if early.still_holds(&loan, max) => (id, Ok(Quote::of(id, loan, early.receipt, max))),
            _ => (id, Quote::query(mars, id, loan, max).await),
        };
        let quotes = join_all(loans.into_iter().map(quote)).await;
        let mut payments = vec![];
        for (id, quote) in quotes {
            match quote {
                Ok(Quote::Pays(payment)) => payments.push(*payment),
                Ok(Quote::Waits) => self.set(id, State::PassedOver),
                Ok(Quote::Gone) => {
                    self.set(id, State::Gone);
                    // Going on from here would catch up with the rival.
                    self.start = rand::random();
                }
                Err(error) if error.kind() == Kind::Unreachable => return Err(error),
                Err(error) => {
                    self.set(id, State::Dropped);
                    self.failures.push(error);
                }
            }
        }
        Ok(payments)
    }

    /// Fetches the quotes of sales until the choice can be made.
    async fn batch(
        &mut self,
        tick: Tick<'_>,
        moment: &mut Moment,
        asset: &Asset,
        payments: &[Payment],
        funds: Funds,
    ) -> Result<Option<Batch>> {
        if payments.is_empty() {
            return Ok(None);
        }
        let market = match moment.market.take().filter(|market| market.asset == *asset) {
            Some(market) => market,
            None => Market::query(tick.mars, asset, &self.usdm).await?,
        };
        let market = moment.market.insert(market);
        let Choice { payments, sale, is_cut, passed_over } = loop {
            match choose(payments, market, funds) {
                Ok(choice) => break choice,
                Err(unquoted) => market.ask(tick.mars, unquoted).await?,
            }
        };
        passed_over.into_iter().for_each(|id| self.set(id, State::PassedOver));
        if payments.is_empty() {
            return Ok(None);
        }
        if is_cut {
            self.window = payments.len().saturating_mul(2).min(MAX_BATCH);
        }
        let call = self.call(tick, market, &payments, sale)?;
        Ok(Some(Batch { call, asset: asset.clone(), payments, is_sold: sale.is_some() }))
    }

    fn call(
        &self,
        tick: Tick<'_>,
        market: &Market,
        payments: &[Payment],
        sale: Option<Sale>,
    ) -> Result<Call> {
        let (amount, paid) = (sum(payments, |it| it.amount), sum(payments, |it| it.receipt.paid));
        let then = if sale.is_some() { "sold" } else { "kept, because nobody pays enough for it" };
        let why = match payments {
            [only] => format!(
                "the loan of {} can be liquidated for {amount} uusdm; its collateral is {then}",
                only.troubled.loan.borrower
            ),
            _ => format!(
                "{} loans against {} can be liquidated for {amount} uusdm; their collateral is {then}",
                payments.len(),
                tick.symbol(&market.asset)
            ),
        };
        let worth = sale.map_or_else(|| sum(payments, |it| it.value), |sale| sale.min_out);
        // In a contest, other sales are sent at the same time and move the price. Each only has to recover its payment.
        let enough = if self.pace.is_contested() { paid } else { Uint128::MAX };
        let sale = sale.map(|sale| market.message(tick, Sale { min_out: sale.min_out.min(enough), ..sale }));
        let messages = payments.iter().map(|it| it.message(tick, &self.usdm)).chain(sale);
        Ok(Call { messages: messages.collect::<Result<_>>()?, why, reward: worth.saturating_sub(paid) })
    }

    /// The batch has executed. What remains of its loans stays in the series.
    pub fn paid(&mut self, batch: &Batch) {
        for Payment { id, receipt, .. } in &batch.payments {
            if let Some(Entry { debt: Debt { loan, .. }, has_failed, .. }) = self.entries.get_mut(*id) {
                loan.due =
                    loan.due.checked_multiply_ratio(receipt.loan.debt, loan.loan.debt).unwrap_or_default();
                (loan.loan, *has_failed) = (receipt.loan, false);
            }
        }
        self.pace.succeeded(batch.payments.len());
        self.has_retried = false;
        self.payments = self.payments.saturating_add(batch.payments.len());
        let passed_over: Vec<_> =
            self.entries.iter_mut().filter(|it| it.state == State::PassedOver).collect();
        if self.payments >= passed_over.len().saturating_mul(PAYMENTS_PER_RETRY) {
            passed_over.into_iter().for_each(|entry| entry.state = State::Open);
            self.payments = 0;
        }
    }

    /// The batch will not be sent. Later ones with its collateral would depend on the prices that it leaves behind.
    pub fn only_planned(&mut self, batch: &Batch) {
        if !batch.is_sold {
            self.reserved = self.reserved.saturating_add(sum(&batch.payments, |it| it.amount));
        }
        self.drop_all(&batch.asset);
        self.window = MAX_BATCH;
    }

    /// The batch is not worth its fee, though a part of it may be.
    pub fn not_worth(&mut self, batch: &Batch) {
        match batch.payments.as_slice() {
            [only] => self.set(only.id, State::PassedOver),
            all => self.pace.halve(all.len()),
        }
    }

    /// The batch was rejected, or has failed in a block. A loan is given up once it has failed twice on its own,
    /// because only the quote in between tells a lost race from a fault. Returns an error that no loan causes.
    pub fn failed(&mut self, batch: &Batch, error: Error) -> Result<()> {
        // A rival who has taken these loans may have taken the next ones too.
        self.ahead.clear();
        self.pace.failed(batch.payments.len(), &error);
        // The day's budget may still pay for fewer loans.
        if !matches!(error.kind(), Kind::Rejected | Kind::Failed | Kind::Usage) {
            return Err(error);
        }
        // It passed its simulation, so a rival is probably at work on the same loans.
        if error.kind() == Kind::Failed {
            self.start = rand::random();
        }
        let [only] = batch.payments.as_slice() else { return Ok(()) };
        let Some(refused) = error.refused().filter(|it| it.is_of_a_message() || it.is_out_of_gas()) else {
            return Err(error);
        };
        let Some(entry) = self.entries.get_mut(only.id) else { return Ok(()) };
        if refused.refusal().is_some_and(|refusal| refusal.code == RefusalCode::Paused) {
            entry.state = State::Dropped;
        } else if std::mem::replace(&mut entry.has_failed, true) {
            entry.state = State::Dropped;
            self.failures.push(error);
        }
        Ok(())
    }

    fn is(&self, id: usize, state: State) -> bool {
        self.entries.get(id).is_some_and(|entry| entry.state == state)
    }

    fn set(&mut self, id: usize, state: State) {
        if let Some(entry) = self.entries.get_mut(id) {
            entry.state = state;
        }
    }

    fn drop_all(&mut self, asset: &Asset) {
        let entries = self.entries.iter_mut().filter(|it| it.debt.loan.asset == *asset);
        entries.filter(|it| it.state != State::Gone).for_each(|entry| entry.state = State::Dropped);
    }
}
