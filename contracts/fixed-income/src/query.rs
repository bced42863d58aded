use cosmwasm_std::{Addr, Deps, Env, StdResult};
use mars_math::{bps_of_floor, minus, plus, ratio_bps_floor};
use mars_types::fixed_income::{
    AccountResponse, CollateralEntry, CollateralResponse, ConfigResponse, DateResponse, DatesResponse,
    LoanKeyUnchecked, LoanResponse, LoansResponse, DEFAULT_LIMIT, MAX_LIMIT,
};
use mars_types::{checked_address, Asset, Bps};

use crate::borrower::{Borrower, LoanKey};
use crate::error::ContractError;
use crate::market::Market;
use crate::overdue::Overdue;
use crate::pause_checks::assert_traded;
use crate::state::{Holder, Term, Totals, COLLATERAL, CONFIG, LOANS, PARAMS, TERMS, TOTALS};

pub fn config(deps: Deps) -> Result<ConfigResponse, ContractError> {
    let config = CONFIG.load(deps.storage)?;
    let Totals { reserve, debt, .. } = TOTALS.load(deps.storage)?;
    Ok(ConfigResponse {
        usdm: config.usdm,
        treasury: config.treasury,
        oracle: config.oracle,
        fee_collector: config.fee_collector,
        guardian: mars_access::guardian(deps.storage)?,
        params: PARAMS.load(deps.storage)?,
        reserve: reserve.into(),
        debt: debt.into(),
    })
}

pub fn collateral(deps: Deps) -> Result<CollateralResponse, ContractError> {
    let mut collateral = vec![];
    for key in COLLATERAL.keys_after(deps.storage, None, usize::MAX)? {
        if let Some(entry) = COLLATERAL.may_load(deps.storage, &key)? {
            collateral.push(CollateralEntry {
                asset: Asset::from_key(&key)?,
                level: entry.level,
                decimals: entry.decimals,
                cap: entry.cap.into(),
                debt: entry.debt.into(),
                locked: entry.locked.into(),
                open: entry.open,
            });
        }
    }
    Ok(CollateralResponse { collateral })
}

/// Returns a page of existing maturities, plus the maturities that can be opened now.
pub fn dates(
    deps: Deps,
    env: &Env,
    start_after: Option<u64>,
    limit: Option<u32>,
) -> Result<DatesResponse, ContractError> {
    let dates = TERMS.keys_after(deps.storage, start_after, page_size(limit))?;
    let mut can_open = crate::dates::next(env.block.time.seconds());
    can_open.retain(|maturity| {
        crate::dates::load_or_new(deps.storage, env, *maturity).is_ok_and(|market| market.term.units == 0)
    });
    let dates: Result<_, _> = dates.into_iter().map(|maturity| self::date(deps, env, maturity)).collect();
    Ok(DatesResponse { dates: dates?, can_open })
}

/// Returns the rates, pool balances and debt totals for one maturity.
pub fn date(deps: Deps, env: &Env, maturity: u64) -> Result<DateResponse, ContractError> {
    let market = Market::load(deps.storage, env, maturity)?;
    let Term { params, cash, notes, units, issued, debt, paid, lost, late, claimed } = market.term;
    let rate = market.pool()?.rate_bps_floor()?;
    let fee = bps_of_floor(rate, params.fee.u128())?;
    let payout = match issued {
        0 => Bps::ONE.u128(),
        issued => ratio_bps_floor(minus(plus(issued, late)?, lost)?, issued)?,
    };
    Ok(DateResponse {
        date: maturity,
        rate: rate.into(),
        borrow_rate: plus(rate, fee)?.into(),
        lend_rate: rate.saturating_sub(fee).into(),
        cash: cash.into(),
        notes: notes.into(),
        room: market.room()?.into(),
        units: units.into(),
        issued: issued.into(),
        debt: debt.into(),
        paid: paid.into(),
        lost: lost.into(),
        late: late.into(),
        claimed: claimed.into(),
        payout: payout.into(),
        closed: assert_traded(deps, env, &market).err().map(Into::into),
        terms: params,
    })
}

pub fn account(deps: Deps, maturity: u64, address: Addr) -> Result<AccountResponse, ContractError> {
    let Holder { notes, units, received } = Holder::load(deps.storage, maturity, &address)?;
    Ok(AccountResponse { address, notes: notes.into(), units: units.into(), received: received.into() })
}

pub fn loan(deps: Deps, env: &Env, key: &LoanKey) -> Result<LoanResponse, ContractError> {
    let borrower = Borrower::existing(deps, env, key)?;
    let overdue = Overdue::query(deps, &borrower.market)?;
    Ok(LoanResponse {
        asset: key.asset.clone(),
        due: borrower.due()?.into(),
        loan: borrower.loan.into(),
        borrower: borrower.account,
        late_after: overdue.late_after(),
        sale_from: Some(overdue.earliest_auction_time()),
    })
}

pub fn loans(
    deps: Deps,
    env: &Env,
    maturity: u64,
    start_after: Option<LoanKeyUnchecked>,
    limit: Option<u32>,
) -> Result<LoansResponse, ContractError> {
    let after = start_after
        .map(|key| {
            let borrower = checked_address(deps.api, "borrower", &key.borrower)?;
            Ok::<_, ContractError>((key.asset.check(deps.api)?.key(), borrower))
        })
        .transpose()?;
    let limit = page_size(limit);
    let mut loans = vec![];
    for asset in COLLATERAL.keys_after(deps.storage, None, usize::MAX)? {
        let after = match &after {
            Some((last, _)) if asset < *last => continue,
            Some((last, borrower)) if asset == *last => Some(borrower),
            _ => None,
        };
        let remaining = limit.saturating_sub(loans.len());
        let borrowers: StdResult<Vec<Addr>> =
            LOANS.keys_under(deps.storage, (maturity, &asset), after, remaining);
        for borrower in borrowers? {
            let key = LoanKey { date: maturity, asset: Asset::from_key(&asset)?, borrower };
            loans.push(loan(deps, env, &key)?);
        }
    }
    Ok(LoansResponse { loans })
}

fn page_size(limit: Option<u32>) -> usize {
    usize::try_from(limit.unwrap_or(DEFAULT_LIMIT).min(MAX_LIMIT)).unwrap_or(usize::MAX)
}
