//! Liquidates late or undercollateralized loans, several in one transaction. Where it can, the keeper turns the
//! collateral back into USDM in the same transaction, so that its balance lasts through a crash.
//!
//! A [`Series`] reads the loans once. Each batch is then planned after the one before it has executed, with the
//! prices, pools and balance of that moment, so the queries grow in proportion to the loans.

mod market;
mod payment;

use cosmwasm_std::{Addr, Uint128};
use futures_util::{StreamExt, stream};
use mars_client::coins::Coins;
use mars_client::{Error, Kind, Refused, Result};
use mars_types::{Asset, RefusalCode};

use self::market::{Market, Sale};
use self::payment::{Payment, Quote};
use super::{Call, View};
use crate::loans::{self, Debt, Troubled};

/// Loans in one transaction. Their gas limit of about 20 million leaves half of the Mars chain's block to prices and
/// trades.
const MAX_BATCH: usize = 40;
/// Queries that wait for the node at the same time.
const PARALLEL_QUERIES: usize = 8;
/// The loans that were passed over get another look after this many payments for each of them.
const PAYMENTS_PER_RETRY: usize = 4;
/// The balance reserved for fees if the keeper pays them in USDM, in uusdm.
const FEE_RESERVE: Uint128 = Uint128::new(10_000_000);

/// One pass over the loans. The caller asks for a batch, tries it, and tells the series how that went.
pub struct Series {
    account: String,
    usdm: Asset,
    /// The most that one transaction pays, in uusdm.
    max_usdm: Uint128,
    /// The part of the balance that is not for the next batch, in uusdm.
    reserved: Uint128,
    entries: Vec<Entry>,
    /// How many loans the next batch may have. Failures halve it, until the loan that causes them is alone.
    size: usize,
    /// Lower than [`MAX_BATCH`] if the node has too little gas for a simulation.
    max_size: usize,
    /// Payments since the loans that were passed over last got a look.
    payments: usize,
    /// Why loans could not be liquidated. The caller takes these.
    pub failures: Vec<Error>,
}

struct Entry {
    debt: Debt,
    state: State,
    has_failed: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Open,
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
        view: View<'_>,
        account: &str,
        max_usdm: Uint128,
        fee_denom: &str,
    ) -> Result<Option<Self>> {
        if loans::securing_debt(view).await?.is_empty() {
            return Ok(None);
        }
        let usdm = Asset::Cw20(Addr::unchecked(view.address("usdm")?));
        let pays_fees = Coins::of(view.network).denom(&usdm.clone().into()).as_deref() == Some(fee_denom);
        let entry = |debt| Entry { debt, state: State::Open, has_failed: false };
        Ok(Some(Self {
            account: account.into(),
            usdm,
            max_usdm,
            reserved: if pays_fees { FEE_RESERVE } else { Uint128::zero() },
            entries: loans::debts(view).await?.into_iter().map(entry).collect(),
            size: MAX_BATCH,
            max_size: MAX_BATCH,
            payments: 0,
            failures: vec![],
        }))
    }

    /// Plans a batch for the loan on which lenders could lose most, and the next ones with the same collateral.
    pub async fn next(&mut self, view: View<'_>) -> Result<Step> {
        let prices = loans::prices(view).await?;
        let known = self.entries.iter().enumerate().filter(|(_, entry)| entry.state != State::Gone);
        let mut troubled: Vec<(usize, Troubled)> =
            known.filter_map(|(id, entry)| Some((id, entry.debt.troubled(&prices, view.now)?))).collect();
        let total = troubled.iter().fold(Uint128::zero(), |sum, (_, it)| sum.saturating_add(it.loan.due));
        let min = troubled.iter().map(|(_, it)| it.min_part.min(it.loan.due)).min().unwrap_or_default();
        troubled.retain(|(id, _)| self.entries.get(*id).is_some_and(|entry| entry.state == State::Open));
        troubled.sort_by_key(|(_, it)| it.rank());
        let Some(asset) = troubled.first().map(|(_, it)| it.loan.asset.clone()) else { return Ok(Step::End) };

        let left = Uint128::new(view.balance(&self.account, &self.usdm).await?).saturating_sub(self.reserved);
        if left < min {
            return Err(Error::Config(format!(
                "{} has {left} uusdm to liquidate with, and needs at least {min}",
                self.account
            )));
        }
        let funds = Funds { left, max: left.min(self.max_usdm), total };
        let next = troubled.into_iter().filter(|(_, it)| it.loan.asset == asset).take(self.size).collect();
        let payments = self.quote(view, next, funds.max).await?;
        match self.batch(view, &asset, payments, funds).await {
            Ok(batch) => Ok(batch.map_or(Step::Skip, Step::Batch)),
            Err(error) if error.kind() == Kind::Unreachable => Err(error),
            Err(error) => {
                self.drop_all(&asset);
                self.failures.push(error);
                Ok(Step::Skip)
            }
        }
    }

    /// The payments that would buy collateral for less than its value.
    async fn quote(
        &mut self,
        view: View<'_>,
        loans: Vec<(usize, Troubled)>,
        max: Uint128,
    ) -> Result<Vec<Payment>> {
        let quote = async |(id, loan)| (id, Payment::quote(view, id, loan, max).await);
        let quotes: Vec<_> = stream::iter(loans).map(quote).buffered(PARALLEL_QUERIES).collect().await;
        let mut payments = vec![];
        for (id, quote) in quotes {
            match quote {
                Ok(Quote::Pays(payment)) => payments.push(*payment),
                Ok(Quote::Waits) => self.set(id, State::PassedOver),
                Ok(Quote::Gone) => {
                    self.set(id, State::Gone);
                    // A lost race explains a failure. Otherwise rivals would shrink each other's batches.
                    self.resize(self.size.saturating_add(1));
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
        view: View<'_>,
        asset: &Asset,
        payments: Vec<Payment>,
        funds: Funds,
    ) -> Result<Option<Batch>> {
        if payments.is_empty() {
            self.resize(self.max_size);
            return Ok(None);
        }
        let market = Market::query(view, asset, &self.usdm).await?;
        let affordable = funds.affordable(&payments);
        if let Some(sale) = market.sale(affordable).await? {
            return self.cut(view, asset, affordable, payments.len(), Some(sale)).map(Some);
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
            return self.cut(view, asset, funds.affordable(&kept), kept.len(), None).map(Some);
        }
        // A smaller sale moves the price less, and may fit under a cap.
        let mut part = funds.affordable(&sold);
        while let Some(first) = part.first() {
            if let Some(sale) = market.sale(part).await? {
                return self.cut(view, asset, part, sold.len(), Some(sale)).map(Some);
            }
            if part.len() == 1 {
                self.set(first.id, State::PassedOver);
            }
            part = part.split_at(part.len() / 2).0;
        }
        self.resize(self.size.saturating_mul(2));
        Ok(None)
    }

    /// Makes a batch of the first of `quoted` payments. If that leaves some out, the next batch quotes fewer.
    fn cut(
        &mut self,
        view: View<'_>,
        asset: &Asset,
        payments: &[Payment],
        quoted: usize,
        sale: Option<Sale>,
    ) -> Result<Batch> {
        if payments.len() < quoted {
            self.resize(payments.len());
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
                view.symbol(asset)
            ),
        };
        let worth = sale.as_ref().map_or_else(|| sum(payments, |it| it.value), |sale| sale.min_out);
        let reward = worth.saturating_sub(sum(payments, |it| it.receipt.paid));
        let messages =
            payments.iter().map(|it| it.message(view, &self.usdm)).chain(sale.map(|sale| Ok(sale.message)));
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
        self.resize(self.size.saturating_mul(2));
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
        self.resize(self.max_size);
    }

    /// The batch is not worth its fee, though a part of it may be.
    pub fn not_worth(&mut self, batch: &Batch) {
        match batch.payments.as_slice() {
            [only] => self.set(only.id, State::PassedOver),
            all => self.resize(all.len() / 2),
        }
    }

    /// The batch was rejected, or has failed in a block. A loan is given up once it has failed twice on its own,
    /// because only the quote in between tells a lost race from a fault. Returns an error that no loan causes.
    pub fn failed(&mut self, batch: &Batch, error: Error) -> Result<()> {
        if !matches!(error.kind(), Kind::Rejected | Kind::Failed) {
            return Err(error);
        }
        let refused = error.refused();
        let [only] = batch.payments.as_slice() else {
            let count = batch.payments.len();
            if refused.is_some_and(Refused::is_out_of_gas) {
                self.max_size = count.saturating_mul(2) / 3;
            }
            self.resize(count / 2);
            return Ok(());
        };
        let Some(refused) = refused.filter(|it| it.is_of_a_message() || it.is_out_of_gas()) else {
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

    fn resize(&mut self, size: usize) {
        self.size = size.min(self.max_size).max(1);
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

/// Amounts in uusdm.
#[derive(Clone, Copy)]
struct Funds {
    /// The keeper's balance.
    left: Uint128,
    /// The most that a batch may pay.
    max: Uint128,
    /// The debt of all loans that can be liquidated.
    total: Uint128,
}

impl Funds {
    /// As many of the first payments as fit into one batch.
    fn affordable(self, payments: &[Payment]) -> &[Payment] {
        let rests = payments.iter().scan(self.max, |rest, payment| {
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
