//! Liquidates late or undercollateralized loans, several in one transaction. Where it can, the keeper turns the
//! collateral back into USDM in the same transaction, so that its balance lasts through a crash.
//!
//! A [`Series`] reads the loans once. Each batch is then planned after the one before it has executed, with the
//! prices, pools and balance of that moment, so the queries grow in proportion to the loans.

mod market;
mod pace;
mod payment;
#[cfg(test)]
mod tests;

use cosmwasm_std::{Addr, Uint128};
use futures_util::{StreamExt, stream};
use mars_client::{Error, Kind, Result};
use mars_types::{Asset, RefusalCode};
use sha2::{Digest, Sha256};

use self::market::{Market, Sale};
use self::pace::MAX_BATCH;
pub use self::pace::Pace;
use self::payment::{Payment, Quote};
use crate::loans::{self, Debt, Priced, Troubled};
use crate::tick::{Call, Tick};

/// Queries that wait for the node at the same time.
const PARALLEL_QUERIES: usize = 8;
/// The loans that were passed over get another look after this many payments for each of them.
const PAYMENTS_PER_RETRY: usize = 4;
/// So many of the worst of them get one before each batch, or as many as the batch has loans.
const MIN_RETRIES: usize = 4;
/// Transactions that wait for a block at the same time, if a rival contests every one.
const PARALLEL_LOANS: usize = 20;
/// The balance reserved for fees if the keeper pays them in USDM, in uusdm.
const FEE_RESERVE: Uint128 = Uint128::new(10_000_000);

/// One pass over the loans. The caller asks for a batch, tries it, and tells the series how that went.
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
            has_retried: false,
            payments: 0,
            pace: pace.resumed(),
            failures: vec![],
        }
    }

    /// Plans a batch of at most `max_loans` for the loan on which lenders could lose most, and the next ones with the
    /// same collateral.
    pub async fn next(&mut self, tick: Tick<'_>, max_loans: usize) -> Result<Step> {
        let troubled = self.queue(&loans::prices(tick).await?, tick.now);
        let total = troubled.iter().fold(Uint128::zero(), |sum, (_, it)| sum.saturating_add(it.loan.due));
        let min = troubled.iter().map(|(_, it)| it.min_part.min(it.loan.due)).min().unwrap_or_default();
        let mut open = troubled.iter().filter(|(id, _)| self.is(*id, State::Open)).peekable();
        let Some(asset) = open.peek().map(|(_, it)| it.loan.asset.clone()) else { return Ok(Step::End) };
        let next = open.filter(|(_, it)| it.loan.asset == asset).take(self.window).cloned().collect();

        let left = Uint128::new(tick.balance(&self.account, &self.usdm).await?).saturating_sub(self.reserved);
        if left < min {
            return Err(Error::Config(format!(
                "{} has {left} uusdm to liquidate with, and needs at least {min}",
                self.account
            )));
        }
        let funds =
            Funds { left, max: left.min(self.max_usdm), total, loans: self.pace.size().min(max_loans) };
        (self.window, self.last_max) = (MAX_BATCH, funds.max);
        let payments = self.quote(tick, next, funds.max).await?;
        match self.batch(tick, &asset, payments, funds).await {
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

    /// Returns the batches to send together with `first`, which is among them.
    ///
    /// A rival who reads the mempool can fail any transaction by taking one of its loans, and so slow a crash to one loan
    /// a block. Against several transactions, it must take a loan of each, which serves the lenders just as well. Together
    /// they pay no more than one batch may.
    pub async fn spread(&mut self, tick: Tick<'_>, first: Batch, max_loans: usize) -> Vec<Batch> {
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
            step = self.next(tick, 1).await;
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
        tick: Tick<'_>,
        loans: Vec<(usize, Troubled)>,
        max: Uint128,
    ) -> Result<Vec<Payment>> {
        let quote = async |(id, loan)| (id, Payment::quote(tick, id, loan, max).await);
        let quotes: Vec<_> = stream::iter(loans).map(quote).buffered(PARALLEL_QUERIES).collect().await;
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

    /// The collateral of a batch is either all sold or all kept, as the first of its loans requires.
    async fn batch(
        &mut self,
        tick: Tick<'_>,
        asset: &Asset,
        payments: Vec<Payment>,
        funds: Funds,
    ) -> Result<Option<Batch>> {
        if payments.is_empty() {
            return Ok(None);
        }
        let market = Market::query(tick, asset, &self.usdm, self.pace.is_contested()).await?;
        let affordable = funds.affordable(&payments);
        if let Some(sale) = market.sale(affordable).await? {
            return self.cut(tick, asset, affordable, payments.len(), Some(sale)).map(Some);
        }

        let alone = stream::iter(payments.chunks(1)).map(|payment| market.sale(payment));
        let alone: Vec<_> = alone.buffered(PARALLEL_QUERIES).collect().await;
        let (mut sold, mut kept, mut sells, mut left) = (vec![], vec![], None, funds.left);
        for (payment, sale) in payments.into_iter().zip(alone) {
            if sale?.is_some() {
                sells.get_or_insert(true);
                sold.push(payment);
            } else if !payment.is_bonus_growing() && market.may_hold(&payment, funds.covers(&payment, left)) {
                sells.get_or_insert(false);
                left = left.saturating_sub(payment.amount);
                kept.push(payment);
            } else {
                self.set(payment.id, State::PassedOver);
            }
        }
        if sells == Some(false) {
            return self.cut(tick, asset, funds.affordable(&kept), kept.len(), None).map(Some);
        }
        // A smaller sale moves the price less, and may fit under a cap.
        let mut part = funds.affordable(&sold);
        while let Some(first) = part.first() {
            if let Some(sale) = market.sale(part).await? {
                return self.cut(tick, asset, part, sold.len(), Some(sale)).map(Some);
            }
            if part.len() == 1 {
                self.set(first.id, State::PassedOver);
            }
            part = part.split_at(part.len() / 2).0;
        }
        Ok(None)
    }

    /// Makes a batch of the first of `quoted` payments. If that leaves some out, the next batch quotes fewer.
    fn cut(
        &mut self,
        tick: Tick<'_>,
        asset: &Asset,
        payments: &[Payment],
        quoted: usize,
        sale: Option<Sale>,
    ) -> Result<Batch> {
        if payments.len() < quoted {
            self.window = payments.len().saturating_mul(2).min(MAX_BATCH);
        }
        let amount = sum(payments, |it| it.amount);
        let is_sold = sale.is_some();
        let then = if is_sold { "sold" } else { "kept, because nobody pays enough for it" };
        let why = match payments {
            [only] => format!(
                "the loan of {} can be liquidated for {amount} uusdm; its collateral is {then}",
                only.troubled.loan.borrower
            ),
            _ => format!(
                "{} loans against {} can be liquidated for {amount} uusdm; their collateral is {then}",
                payments.len(),
                tick.symbol(asset)
            ),
        };
        let worth = sale.as_ref().map_or_else(|| sum(payments, |it| it.value), |sale| sale.min_out);
        let reward = worth.saturating_sub(sum(payments, |it| it.receipt.paid));
        let messages =
            payments.iter().map(|it| it.message(tick, &self.usdm)).chain(sale.map(|sale| Ok(sale.message)));
        let call = Call { messages: messages.collect::<Result<_>>()?, why, reward };
        Ok(Batch { call, asset: asset.clone(), payments: payments.into(), is_sold })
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

/// What a batch has to work with. Amounts are in uusdm.
#[derive(Clone, Copy)]
struct Funds {
    /// The keeper's balance.
    left: Uint128,
    /// The most that a batch may pay.
    max: Uint128,
    /// The debt of all loans that can be liquidated.
    total: Uint128,
    /// The most loans that a batch may have.
    loans: usize,
}

impl Funds {
    /// As many of the first payments as fit into one batch.
    fn affordable(self, payments: &[Payment]) -> &[Payment] {
        let rests = payments.iter().take(self.loans).scan(self.max, |rest, payment| {
            *rest = rest.checked_sub(payment.amount).ok()?;
            Some(())
        });
        payments.split_at(rests.count()).0
    }

    /// Whether the balance covers a loan, if earlier payments of the batch leave `left`.
    fn covers(self, Payment { troubled, .. }: &Payment, left: Uint128) -> bool {
        // Behind the speed limit a sale soon pays, and many small loans would empty the key just like a large one.
        if troubled.collateral.is_held_up() { self.left >= self.total } else { left >= troubled.loan.due }
    }
}

fn sum(payments: &[Payment], of: impl Fn(&Payment) -> Uint128) -> Uint128 {
    payments.iter().map(of).fold(Uint128::zero(), Uint128::saturating_add)
}
