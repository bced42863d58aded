use clap::Subcommand;
use mars_client::io::json::json_of;
use mars_client::network::names::ORACLE;
use mars_format::figures::{count, grouped, length, percent, span, utc};
use mars_format::pauses::until;
use mars_inspect::oracle::reports::{Ignored, reports, sources, why_no_price};
use mars_types::oracle::Source;
use mars_types::{AssetUnchecked, Price};

use super::show::price_table;
use crate::context::Context;
use crate::contracts::standard::query::ContractQuery;
use crate::failure::Outcome;
use crate::output::Output;
use crate::output::table::{fields_of, list};

#[derive(Debug, Subcommand)]
pub enum Oracle {
    /// Show the price of an asset, or why it has none
    Price {
        /// Symbol, denom, native:DENOM or cw20:ADDRESS
        asset: String,
    },
    /// Show how a price is derived, and which actions could use it
    Inspect {
        /// Symbol, denom, native:DENOM or cw20:ADDRESS
        asset: String,
    },
    /// Show prices [default: of every asset that has a source]
    Prices {
        /// Symbols, denoms, native:DENOM or cw20:ADDRESS
        assets: Vec<String>,
    },
    /// Show the market data used for mint limits and redemptions
    Market {
        /// Symbol, denom, native:DENOM or cw20:ADDRESS
        #[arg(default_value = "XMS")]
        asset: String,
    },
    /// Show where each asset's price comes from
    Sources,
    /// Show the feeder reports for an asset, and why any are ignored
    Feeds {
        /// Symbol, denom, native:DENOM or cw20:ADDRESS
        asset: String,
    },
    /// Show the USDM token and the guardian
    Config,
    /// Show the owner and any pending ownership transfer
    Ownership,
    /// Check the contract's invariants
    Invariants,
}

impl Oracle {
    pub async fn run(self, context: &Context) -> Outcome {
        match self {
            Self::Price { asset } => {
                let response = context.oracle().price(context.asset_id(&asset)?).await?;
                let json = json_of(&response)?;
                Ok(Output::new(json, price_table(context, &[response]).await?))
            }
            Self::Inspect { asset } => {
                let response = context.oracle().inspect(context.asset_id(&asset)?).await?;
                let mut rows: Vec<[String; 3]> = response
                    .path
                    .iter()
                    .map(|step| {
                        let source = step
                            .pool
                            .map_or(step.source.clone(), |pool| format!("{} of pool {pool}", step.source));
                        let band = format!("{} to {}", step.band.low, step.band.high);
                        [context.symbol(&step.asset), source, band]
                    })
                    .collect();
                // The legs show the reports, even while a pause has frozen the price.
                if let Some(price) = response.limited_price() {
                    let row = |what: &str, price: Price| {
                        let band =
                            format!("{} to {}, median {}", price.band.low, price.band.high, price.median);
                        [context.symbol(&response.asset), what.into(), band]
                    };
                    rows.push(row("resulting price", price));
                    rows.extend(response.anchor.map(|_| row("in exits", price.at_least(response.anchor))));
                }
                for verdict in &response.verdicts {
                    let state = match &verdict.refusal {
                        Some(refusal) => why_no_price(context, &response.asset, refusal).await,
                        None => "open".into(),
                    };
                    rows.push(["for".into(), format!("{:?}", verdict.action).to_lowercase(), state]);
                }
                Ok(Output::new(json_of(&response)?, list(&["asset", "source", "band"], rows)))
            }
            Self::Prices { assets } => {
                let assets = if assets.is_empty() {
                    sources(context).await?.sources.into_iter().map(|s| s.asset.into()).collect()
                } else {
                    assets
                        .iter()
                        .map(|name| context.asset_id(name))
                        .collect::<Result<Vec<AssetUnchecked>, _>>()?
                };
                let response = context.oracle().prices(assets, None).await?;
                Ok(Output::new(json_of(&response)?, price_table(context, &response.prices).await?))
            }
            Self::Market { asset } => {
                let response = context.oracle().market(context.asset_id(&asset)?).await?;
                Ok(fields_of(json_of(&response)?))
            }
            Self::Sources => {
                let response = sources(context).await?;
                let now = context.now().await?;
                let rows = response.sources.iter().map(|entry| {
                    let kind = match &entry.source {
                        Source::Fixed { price } => format!("fixed at {} USD", grouped(&price.to_string())),
                        Source::Feeders { feeders, rules } => format!(
                            "{} of {}, no older than {} and within {} of the last price",
                            rules.min_fresh,
                            count(length(feeders.len()), "feeder"),
                            span(rules.max_age),
                            percent(Some(rules.deviation.u128().into()))
                        ),
                        Source::Twap { pools, .. } => {
                            let pools: Vec<String> = pools.iter().map(u32::to_string).collect();
                            format!("average price of pool {}", pools.join(", "))
                        }
                        Source::Guarded { sources, bound } => {
                            format!(
                                "{} no more than {} apart",
                                count(length(sources.len()), "source"),
                                percent(Some(bound.u128().into()))
                            )
                        }
                    };
                    let pause = entry.switch.pause.filter(|_| entry.switch.paused(now));
                    let pause =
                        pause.map_or("-".into(), |pause| format!("paused until {}", until(pause.until)));
                    [context.symbol(&entry.asset), kind, pause]
                });
                Ok(Output::new(json_of(&response)?, list(&["asset", "source", "pause"], rows)))
            }
            Self::Feeds { asset } => {
                let reports = reports(context, &context.asset_id(&asset)?).await?;
                let rows = reports.feeds.feeds.iter().map(|report| {
                    let state = match reports.ignored(report) {
                        None => "counts".into(),
                        Some(Ignored::TooOld(age)) => format!("too old: {}", span(age)),
                        Some(Ignored::OutOfBand(distance)) => {
                            format!("out of band: {distance} % from the median of the current reports")
                        }
                    };
                    [report.feeder.to_string(), grouped(&report.price.to_string()), utc(report.time), state]
                });
                Ok(Output::new(json_of(&reports.feeds)?, list(&["feeder", ">price", "time", "state"], rows)))
            }
            Self::Config => ContractQuery::Config.run(context, ORACLE).await,
            Self::Ownership => ContractQuery::Ownership.run(context, ORACLE).await,
            Self::Invariants => ContractQuery::Invariants.run(context, ORACLE).await,
        }
    }
}
