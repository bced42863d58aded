//! Pays an invoice: swaps the payment for the exact USDM amount, pays the merchant and refunds any excess.

use cosmwasm_std::{coins, Addr, CosmosMsg, Deps, DepsMut, Env, HexBinary, Response, Uint128};
use mars_access::{assert_not_paused, tokens};
use mars_math::{bps_of_ceil, minus, plus};
use mars_types::payments::{Invoice, PayReceipt, Switch};
use mars_types::swap::{self, Hop, SwapReceipt};
use mars_types::{events, Asset, AssetAmount, ListError, Simulation};

use crate::error::ContractError;
use crate::state::{Config, Payment, PaymentRecord, Signed, CONFIG, FEE, PAID, PAYMENTS, TOTALS};
use crate::{merchant, signature};

/// A signed invoice and the funds sent to pay it.
pub struct Offer {
    pub invoice: Invoice,
    pub signature: HexBinary,
    pub paid: AssetAmount,
    pub route: Vec<Hop>,
}

pub fn execute(
    deps: DepsMut,
    env: &Env,
    payer: Addr,
    refund_to: Addr,
    offer: Offer,
) -> Result<Response, ContractError> {
    let (PayReceipt { cost, change, fee, net, payout }, key) = validate_payment(deps.as_ref(), env, &offer)?;
    let Offer { invoice: Invoice { merchant, id: invoice, usdm, expiry }, paid, route, .. } = offer;
    let mut totals = TOTALS.may_load(deps.storage, merchant)?.unwrap_or_default();
    totals.payments = totals.payments.saturating_add(1);
    totals.paid = plus(totals.paid, usdm.u128())?;
    totals.fees = plus(totals.fees, fee.u128())?;
    let payment = Payment {
        invoice: invoice.clone(),
        payer: payer.clone(),
        refund_to: refund_to.clone(),
        usdm: usdm.u128(),
        fee: fee.u128(),
        refunded: 0,
        asset: paid.asset.clone(),
        amount: cost.u128(),
        time: env.block.time.seconds(),
    };
    let signed = Some(Signed { key: key.into(), expiry });
    TOTALS.save(deps.storage, merchant, &totals)?;
    PAYMENTS.save(deps.storage, (merchant, totals.payments), &PaymentRecord { payment, signed })?;
    PAID.save(deps.storage, (merchant, &invoice), &totals.payments)?;

    let config = CONFIG.load(deps.storage)?;
    let token = Asset::Cw20(config.usdm.clone());
    let mut messages = vec![];
    if paid.asset != token {
        messages.push(swap_message(&config, env, &paid.asset, cost, usdm, route)?);
    }
    for (asset, to, amount) in
        [(&token, &payout, net), (&token, &config.fee_collector, fee), (&paid.asset, &payer, change)]
    {
        if !amount.is_zero() {
            messages.push(tokens::pay(asset, to, amount)?);
        }
    }
    let (count, asset, paid) = (totals.payments, paid.asset, cost);
    let event =
        events::Paid { merchant, invoice, count, payer, refund_to, asset, paid, usdm, fee, net, payout };
    Ok(Response::new().add_attribute("action", "pay").add_event(event).add_messages(messages))
}

/// Simulates an invoice payment without changing state.
pub fn simulate(deps: Deps, env: &Env, offer: &Offer) -> Simulation<PayReceipt> {
    Simulation::of(validate_payment(deps, env, offer).map(|(receipt, _)| receipt))
}

/// Returns the receipt, and the key that signed the invoice.
fn validate_payment(deps: Deps, env: &Env, offer: &Offer) -> Result<(PayReceipt, HexBinary), ContractError> {
    let Offer { invoice, signature, paid, route } = offer;
    invoice.check()?;
    assert_not_paused(deps.storage, env, &Switch::Pay.to_string())?;
    let now = env.block.time.seconds();
    if now > invoice.expiry {
        return Err(ContractError::Expired { now, expiry: invoice.expiry });
    }
    let merchant = merchant::load(deps.storage, invoice.merchant)?;
    if PAID.has(deps.storage, (invoice.merchant, &invoice.id)) {
        return Err(ListError::duplicate("a payment for this invoice", &invoice.id).into());
    }
    let key = signature::verify(deps, env, &merchant, invoice, signature)?;
    let cost = quote_cost(deps, invoice.usdm, paid, route)?;
    let fee = bps_of_ceil(invoice.usdm.u128(), FEE.load(deps.storage)?.u128())?;
    let receipt = PayReceipt {
        cost: cost.into(),
        change: minus(paid.amount.u128(), cost)?.into(),
        fee: fee.into(),
        net: minus(invoice.usdm.u128(), fee)?.into(),
        payout: merchant.payout,
    };
    Ok((receipt, key))
}

/// Cost of `usdm` in the payment asset. The quote is exact, because the swap executes immediately afterward.
fn quote_cost(deps: Deps, usdm: Uint128, paid: &AssetAmount, route: &[Hop]) -> Result<u128, ContractError> {
    let Config { usdm: token, swap, .. } = CONFIG.load(deps.storage)?;
    let AssetAmount { asset, amount } = paid;
    if *asset == Asset::Cw20(token.clone()) {
        if *amount != usdm {
            return Err(ContractError::WrongAmount { amount: *amount, expected: usdm });
        }
        return Ok(usdm.u128());
    }
    let last = route.last().map(|hop| hop.ask.to_string()).unwrap_or_default();
    if last != Asset::Cw20(token.clone()).to_string() {
        return Err(ContractError::Route { last, usdm: token });
    }
    let query = swap::QueryMsg::SimulateSwapExactOut {
        offer: asset.clone().into(),
        amount_out: usdm,
        route: route.to_vec(),
        max_in: Some(*amount),
        deadline: None,
    };
    let quote: Simulation<SwapReceipt> = mars_access::query(deps.querier, &swap, &query)?;
    Ok(quote.result()?.offer.amount.u128())
}

fn swap_message(
    config: &Config,
    env: &Env,
    asset: &Asset,
    cost: Uint128,
    amount_out: Uint128,
    route: Vec<Hop>,
) -> Result<CosmosMsg, ContractError> {
    let deadline = env.block.time.seconds();
    let (recipient, miner) = (None, None);
    Ok(match asset {
        Asset::Native(denom) => {
            let swap = swap::ExecuteMsg::SwapExactOut { route, amount_out, deadline, recipient, miner };
            tokens::execute(&config.swap, &swap, coins(cost.u128(), denom))?
        }
        Asset::Cw20(token) => {
            let swap = swap::Cw20HookMsg::SwapExactOut { route, amount_out, deadline, recipient, miner };
            tokens::send(token, &config.swap, cost, &swap)?
        }
    })
}
