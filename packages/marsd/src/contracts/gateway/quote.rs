//! Quotes a mint through the gateway, or the better of a sale and an exit.

use clap::{Args, ValueEnum};
use cosmwasm_std::{Decimal, Uint128};
use mars_client::amount::Amount;
use mars_client::chain::Chain;
use mars_client::network::Asset;
use mars_client::trade::{self, Comparison, Offer, Prices, Quote, Way, trusted};
use mars_types::gateway::{PaymentsResponse, QueryMsg};
use mars_types::swap::Hop;
use mars_types::treasury::{self, MintReceipt};
use mars_types::{AssetAmount, Simulation};

use crate::context::names::{GATEWAY, TREASURY};
use crate::context::{Context, ask};
use crate::contracts::loss::{self, poor_price, warn_of_distance};
use crate::contracts::swap::pools::check_impact;
use crate::contracts::trade::amounts;
use crate::failure::Failure;
use crate::input::percent::{MAX_FORFEIT, MAX_IMPACT, Percent};
use crate::input::terms::ImpactArgs;

/// In basis points.
const TOTAL_LOSS: i64 = 10_000;

/// What an order would pay now.
pub struct Quoted {
    pub pays: Amount,
    pub gets: Amount,
    pub way: Way,
    /// Empty in the treasury.
    pub route: Vec<Hop>,
    /// For a sale that beats the exit: by how much.
    pub lead: Option<Uint128>,
    /// The rest of an exit's basket, which stays in the treasury.
    pub forfeits: Vec<AssetAmount>,
}

#[derive(Debug, Args)]
pub struct SaleArgs {
    /// Sell USDM this way instead of the better one
    #[arg(long)]
    way: Option<WayArg>,
    #[command(flatten)]
    impact: ImpactArgs,
    /// Maximum loss of an exit, in percent [default: 5; if it forfeits assets, 0.5 or a lower --max-impact].
    /// While the exit's prices are not current, it also limits a swap [default: 1]
    #[arg(long, value_name = "PERCENT")]
    max_loss: Option<Percent>,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum WayArg {
    Exit,
    Swap,
}

pub fn usdm(context: &Context) -> Result<Asset, Failure> {
    context.asset(&format!("cw20:{}", context.network()?.contract("usdm")?.address))
}

pub async fn mint(context: &Context, chain: &Chain, pays: Amount) -> Result<Quoted, Failure> {
    if pays.asset.cw20_address().is_some() {
        return Err(Failure::usage(format!("the gateway mints with IBC coins, not with {pays}")));
    }
    let (asset, amount) = ((&pays.asset).into(), pays.value);
    let query = treasury::QueryMsg::SimulateMint { asset, amount, min_out: None, deadline: None };
    let simulation: Simulation<MintReceipt> = ask(context, chain, TREASURY, &query).await?;
    let gets =
        Amount { value: simulation.result().map_err(Failure::would_refuse)?.usdm, asset: usdm(context)? };
    Ok(Quoted { pays, gets, way: Way::Mint, route: vec![], lead: None, forfeits: vec![] })
}

/// The gateway's payments contract. Fails if the gateway is from before the orders that exit or pay.
pub async fn payments(context: &Context, chain: &Chain) -> Result<PaymentsResponse, Failure> {
    ask(context, chain, GATEWAY, &QueryMsg::Payments {}).await.map_err(|failure| match failure {
        Failure::Outdated { refused, .. } => Failure::Outdated {
            message: "the gateway of this network is older than 0.18.0, and can only mint and sell".into(),
            refused,
        },
        other => other,
    })
}

impl SaleArgs {
    pub async fn quote(
        &self,
        context: &Context,
        chain: &Chain,
        pays: Amount,
        asset: Asset,
    ) -> Result<Quoted, Failure> {
        context.subject.trades(&pays.asset, &asset);
        let ways = self.ways(context, chain).await?;
        let here = trade::trade(chain, context.network()?, &pays, &asset).await?;
        let wanted = trusted((&asset).into());
        let is_wanted = |each: &AssetAmount| each.asset == wanted;

        let mut offers: Vec<Offer> = ways.iter().filter_map(|way| offer(&here, *way)).cloned().collect();
        for offer in &mut offers {
            offer.gets.retain(is_wanted);
        }
        let prices = Prices::query(chain, context.network()?, std::slice::from_ref(&wanted)).await?;
        let sold = AssetAmount { asset: trusted((&pays.asset).into()), amount: pays.value };
        let best = trade::rank(&prices, &sold, &wanted, offers).into_iter().find(|quote| !quote.other_assets);
        advise(context, &here, best.as_ref());
        let Some(mut best) = best else {
            let mut unavailable = here.unavailable.into_iter().filter(|each| ways.contains(&each.way));
            return Err(unavailable.find_map(|each| each.refusal).map_or_else(
                || Failure::usage(format!("the gateway has no way to turn {pays} into {}", asset.symbol)),
                Failure::would_refuse,
            ));
        };
        let basket = offer(&here, best.offer.way).into_iter().flat_map(|offer| &offer.gets);
        let forfeits: Vec<AssetAmount> = basket.filter(|each| !is_wanted(each)).cloned().collect();
        if !forfeits.is_empty() {
            best.mark_partial();
        }
        self.check(context, &best, &forfeits)?;
        let max_loss = self.max_loss.map_or(trade::WARN_LOSS, Percent::points);
        if self.way.is_none()
            && best.offer.way == Way::Swap
            && best.loss() > max_loss
            && here.is_exit_in_doubt()
        {
            let options = loss::alternatives(context, &here, &sold.asset);
            return Err(poor_price(best.loss(), max_loss, loss::doubt(&here), options));
        }
        let gets = Amount { value: best.offer.gets.iter().map(|each| each.amount).sum(), asset };
        Ok(Quoted { pays, gets, way: best.offer.way, route: best.offer.route, lead: best.lead, forfeits })
    }

    /// The exit comes first, and so wins a tie: no other trader can move its price.
    async fn ways(&self, context: &Context, chain: &Chain) -> Result<Vec<Way>, Failure> {
        match (self.way, payments(context, chain).await) {
            (Some(WayArg::Swap), _) | (None, Err(Failure::Outdated { .. })) => Ok(vec![Way::Swap]),
            (_, Err(failure)) => Err(failure),
            (Some(WayArg::Exit), Ok(_)) => Ok(vec![Way::Exit]),
            (None, Ok(_)) => Ok(vec![Way::Exit, Way::Swap]),
        }
    }

    fn check(&self, context: &Context, quote: &Quote, forfeits: &[AssetAmount]) -> Result<(), Failure> {
        if quote.offer.way == Way::Swap {
            warn_of_distance(context, quote);
            let impact = quote.offer.impact.map(|points| Decimal::bps(points.max(0).unsigned_abs()));
            return check_impact(context, impact, self.impact.max_impact);
        }
        loss::warn(context, quote);
        let (loss, default) = if forfeits.is_empty() {
            (quote.loss(), MAX_IMPACT)
        } else {
            context.warn(format!("this exit forfeits {}", amounts(context, forfeits)));
            // Without a price, the part that is delivered may be worth nothing.
            let loss = if quote.gets_value.is_some() { quote.loss() } else { TOTAL_LOSS };
            (loss, MAX_FORFEIT.min(self.impact.max_impact))
        };
        let max_loss = self.max_loss.unwrap_or(default);
        if loss > max_loss.points() {
            return Err(poor_price(loss, max_loss.points(), None, vec![]));
        }
        Ok(())
    }
}

fn offer(comparison: &Comparison, way: Way) -> Option<&Offer> {
    comparison.quotes.iter().map(|quote| &quote.offer).find(|offer| offer.way == way)
}

/// Says so if a trade on this chain is worth more than the gateway's `best`.
fn advise(context: &Context, here: &Comparison, best: Option<&Quote>) {
    if let Ok(direct) = here.choose(None, i64::MAX)
        && best.is_none_or(|best| best.gets_value < direct.gets_value)
    {
        context.say_before_asking(format!(
            "note: you get {} if you {} on this chain; see marsd tx trade",
            amounts(context, &direct.offer.gets),
            direct.offer.way
        ));
    }
}
