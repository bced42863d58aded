//! Warns of a proposal that spends USDM's backing, or that sells for far less than it could get.

use cosmwasm_std::{CosmosMsg, Decimal, Uint128, WasmMsg};
use mars_client::network::names::SWAP;
use mars_client::protocol::decode;
use mars_client::protocol::value::Reserves;
use mars_client::{Error, Mars};
use mars_format::figures::{percent, usd};
use mars_format::refusal::Readable;
use mars_types::swap::{self, Hop, SwapReceipt};
use mars_types::treasury::{ExecuteMsg, SolvencyResponse};
use mars_types::{AssetUnchecked, Bps, Contract, Simulation, token};

use super::payouts::call_to;

/// A lower minimum, as a share of today's proceeds, gets a warning. A template's is 95%, and prices move.
const LEAST_PROCEEDS: Decimal = Decimal::percent(90);

pub async fn warnings(mars: &Mars, messages: &[CosmosMsg]) -> Vec<String> {
    let mut warnings = Vec::from_iter(shortfall(mars, messages).await.unwrap_or_else(|failure| {
        Some(format!(
            "whether its payments leave USDM short of backing cannot be checked: {}",
            failure.text()
        ))
    }));
    for (number, message) in (1u64..).zip(messages) {
        let Some(sale) = Sale::of(mars, message) else { continue };
        warnings.extend(sale.risk(mars).await.map(|risk| format!("message {number} {risk}")));
    }
    warnings
}

/// The treasury's `spend` is not limited to its surplus.
async fn shortfall(mars: &Mars, messages: &[CosmosMsg]) -> Result<Option<String>, Error> {
    let calls =
        || messages.iter().filter_map(|message| Some((call_to(mars, Contract::Treasury, message)?, message)));
    if !calls().any(|(call, _)| matches!(call, ExecuteMsg::Spend { .. })) {
        return Ok(None);
    }
    let (SolvencyResponse { fee_income, .. }, reserves) = Reserves::with_solvency(mars).await?;
    let worth = |asset: &AssetUnchecked, amount: Uint128| {
        let holding = reserves.holdings.iter().find(|it| AssetUnchecked::from(it.asset.clone()) == *asset)?;
        holding.value?.checked_multiply_ratio(amount, holding.amount).ok()
    };
    // An asset without a price counts as nothing, as it does for the treasury.
    let (before, owed) = (reserves.value.unwrap_or_default(), reserves.owed);
    let (mut after, mut fees) = (before, fee_income.map(|fees| fees.payable).unwrap_or_default());
    for (call, message) in calls() {
        match (call, message) {
            (ExecuteMsg::Spend { asset, amount, .. }, _) => {
                after = after.saturating_sub(worth(&asset, amount).unwrap_or_default());
            }
            (ExecuteMsg::PayFees { .. }, _) => {
                after = after.saturating_sub(std::mem::take(&mut fees).min(after.saturating_sub(owed)));
            }
            (ExecuteMsg::FundSurplus {}, CosmosMsg::Wasm(WasmMsg::Execute { funds, .. })) => {
                let gifts =
                    funds.iter().filter_map(|coin| worth(&AssetUnchecked::native(&coin.denom), coin.amount));
                after = gifts.fold(after, Uint128::saturating_add);
            }
            _ => {}
        }
    }
    let coverage = |value: Uint128| percent(value.checked_multiply_ratio(Bps::ONE.u128(), owed).ok());
    Ok((after < owed).then(|| {
        format!(
            "after this proposal, USDM is {} short of backing: coverage goes from {} to {}, because the treasury's surplus is only {}",
            usd(owed.saturating_sub(after)),
            coverage(before),
            coverage(after),
            usd(before.saturating_sub(owed)),
        )
    }))
}

/// A swap of a fixed amount.
struct Sale {
    offer: AssetUnchecked,
    amount: Uint128,
    route: Vec<Hop>,
    min_out: Uint128,
}

impl Sale {
    fn of(mars: &Mars, message: &CosmosMsg) -> Option<Self> {
        let CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, funds }) = message else { return None };
        if let Some(swap::ExecuteMsg::Swap { route, min_out, .. }) = call_to(mars, Contract::Swap, message) {
            let coin = funds.first()?;
            return Some(Self {
                offer: AssetUnchecked::native(&coin.denom),
                amount: coin.amount,
                route,
                min_out,
            });
        }
        let token::ExecuteMsg::Send { contract, amount, msg } = cosmwasm_std::from_json(msg).ok()? else {
            return None;
        };
        if mars.name(&contract.to_ascii_lowercase()) != SWAP {
            return None;
        }
        let hook = serde_json::from_value(decode::hook(Contract::Swap, &msg).message.ok()?).ok()?;
        let swap::Cw20HookMsg::Swap { route, min_out, .. } = hook else { return None };
        Some(Self { offer: AssetUnchecked::cw20(contract_addr.to_ascii_lowercase()), amount, route, min_out })
    }

    /// Anyone can execute a proposal, between two trades of their own. A swap that fails today is left to the
    /// proposal's simulation.
    async fn risk(self, mars: &Mars) -> Option<String> {
        let Self { offer, amount, route, min_out } = self;
        let sold = mars.show_amount(&offer, amount);
        let query = swap::QueryMsg::SimulateSwap { offer, amount, route, min_out: None, deadline: None };
        let simulation: Simulation<SwapReceipt> = mars.swap().query(&query).await.ok()?;
        let today = simulation.receipt?.ask;
        let [least, proceeds] = [min_out, today.amount].map(|amount| mars.show_amount(&today.asset, amount));
        (min_out < today.amount.mul_floor(LEAST_PROCEEDS)).then(|| {
            format!(
                "sells {sold} for as little as {least}, although the pools pay {proceeds} today; \
                 whoever executes the proposal can take the difference"
            )
        })
    }
}
