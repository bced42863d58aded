//! The template that sells the DAO's XMS for USDM.

use cosmwasm_std::Decimal;
use mars_client::network::amount::Amount;
use mars_client::network::names::SWAP;
use mars_client::proposal::{Action, Proposal};
use mars_client::protocol::swap::{Pair, Swapped};
use mars_format::figures::amount_text;
use mars_format::percent::Percent;
use serde_json::json;

use super::args::SaleArgs;
use crate::context::Context;
use crate::context::assets::of_token;
use crate::failure::{Failure, Outcome};
use crate::output::Output;

/// Wider than a trade's, because the vote and the timelock take days.
const SLIPPAGE: Percent = Percent(Decimal::percent(5));
/// A proposal expires by itself, so the swap's own deadline must never come first.
const DEADLINE: &str = "2100-01-01T00:00Z";

pub async fn template(context: &Context, minimum: &str, args: &SaleArgs) -> Outcome {
    let Sale { message, description } =
        Sale::quote(context, &of_token(context, minimum, "usdm")?, args).await?;
    let (title, description) =
        ("Sell XMS for USDM".into(), format!("Explain your proposal here. {description}"));
    Ok(Output::plain(Proposal { title, description, messages: vec![message] }.to_toml()?))
}

pub struct Sale {
    pub message: Action,
    pub description: String,
}

impl Sale {
    /// Sells enough XMS to bring the `minimum` of USDM even after the price has fallen by the slippage.
    pub async fn quote(context: &Context, minimum: &Amount, args: &SaleArgs) -> Result<Self, Failure> {
        let (xms, usdm) = (context.asset("XMS")?, &minimum.asset);
        context.subject.trades(&xms, usdm);
        let slippage = args.slippage.unwrap_or(SLIPPAGE);
        let pair = Pair { offer: (&xms).into(), ask: usdm.into(), with_pools: vec![] };
        let Swapped { receipt, quote, .. } = context
            .quoted(context.swap().sale_for(&pair, minimum.value, &args.loss.limits(slippage)).await)?;
        let [least, today] = [minimum.value, receipt.ask.amount].map(|value| amount_text(value, usdm));
        let sold = Amount { value: receipt.offer.amount, asset: xms };

        let terms = format!("{} for at least {least}", amount_text(sold.value, &sold.asset));
        context.say(format!(
            "sells {terms}; today that brings {today}, and the DAO keeps what it does not pay out"
        ));
        context.note(format!(
            "if XMS falls by more than {slippage} %, the proposal fails; \
             whoever executes it can push the proceeds down to the minimum"
        ));
        let swap = json!({"swap": {"route": quote.offer.route, "min_out": minimum.to_string(), "deadline": DEADLINE}});
        Ok(Self {
            message: Action::Send { to: SWAP.into(), amount: sold.to_string(), msg: Some(swap) },
            description: format!("The DAO sells {terms}."),
        })
    }
}
