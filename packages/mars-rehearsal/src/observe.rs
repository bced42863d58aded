//! Measures the protocol on the copy, and compares two such measurements.

use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::{Addr, Decimal, Uint128};
use mars_client::Error;
use mars_client::protocol::value::Reserves;
use mars_format::figures::grouped;
use mars_format::refusal::{Readable, coded_text};
use mars_format::subject::Subject;
use mars_inspect::doctor::{self, decimals};
use mars_inspect::treasury::backing::{coverage, total};
use mars_types::AssetUnchecked;
use mars_types::oracle::{PriceResponse, SourceEntry};
use mars_types::treasury::{EpochResponse, SolvencyResponse};

use crate::market::{Market, sources};
use crate::probes::{Probes, Served};
use crate::reading::{Kind, Reading, is_worse};
use crate::replica::Replica;
use crate::report::{Finding, Report};

#[derive(Default)]
pub struct Observation {
    readings: Vec<(String, Reading)>,
    pub served: Served,
    feeders: BTreeSet<Addr>,
    /// The coins that the network file does not list, with the decimals that a contract has for them.
    unlisted: BTreeSet<(String, u8)>,
    doctor: doctor::Concerns,
}

impl Observation {
    pub async fn of(replica: &mut Replica, market: &Market) -> Result<Self, Error> {
        let mut seen = Self::default();
        let prices = seen.prices(replica, market).await;
        seen.balance_sheet(replica).await?;
        let loans = loans(replica).await.unwrap_or_else(|failure| Reading::refused(&failure.text()));
        seen.readings.push(("loans to liquidate".into(), loans));
        let declared = decimals::declared(&replica.mars).await?;
        for declared in declared.iter().filter(|it| replica.mars.file_asset(&it.asset).is_none()) {
            // A token reports its own decimals.
            if let AssetUnchecked::Native(denom) = &declared.asset {
                seen.unlisted.insert((denom.clone(), declared.decimals));
            }
        }
        let Self { readings, served, .. } = &mut seen;
        Probes { replica, market, prices, declared: &declared, readings, served }.run().await?;
        seen.doctor = doctor::concerns(&replica.mars, replica.now()).await?;
        Ok(seen)
    }

    /// Records the oracle's prices. Returns those to value assets at: today's, or else the oracle's.
    async fn prices(&mut self, replica: &Replica, market: &Market) -> BTreeMap<AssetUnchecked, Decimal> {
        let mut prices = market.prices();
        for SourceEntry { asset, source, .. } in sources(replica).await {
            self.feeders.extend(source.feeders().iter().flat_map(|(feeders, _)| *feeders).cloned());
            let reading = match replica.mars.oracle().price(asset.clone().into()).await {
                Ok(PriceResponse { price: Some(price), .. }) => {
                    prices.entry(asset.clone().into()).or_insert(price.median);
                    Reading {
                        text: format!("{} USD", grouped(&price.median.to_string())),
                        kind: Kind::Price(price.median),
                    }
                }
                Ok(response) => {
                    let mars = &replica.mars;
                    let text =
                        response.refusal.map(|it| mars.with_symbols(&coded_text(&it, &Subject::default())));
                    Reading::refused(&text.unwrap_or_default())
                }
                Err(failure) => Reading::refused(&failure.text_in(&replica.mars, &Subject::default())),
            };
            self.readings.push((format!("price of {}", replica.mars.symbol(&asset)), reading));
        }
        prices
    }

    async fn balance_sheet(&mut self, replica: &Replica) -> Result<(), Error> {
        let sheet: SolvencyResponse = match replica.mars.treasury().solvency().await {
            Ok(sheet) => sheet,
            Err(failure) => {
                self.readings.push(("backing".into(), Reading::refused(&failure.text())));
                return Ok(());
            }
        };
        if let Ok(EpochResponse { mint_limit, .. }) = replica.mars.treasury().epoch().await {
            let limit = replica.mars.show_token("usdm", mint_limit.capacity)?;
            self.readings.push(("daily mint limit".into(), Reading::figure(limit)));
        }
        match Reserves::with_solvency(&replica.mars).await {
            Ok((_, backing)) => self.readings.extend([
                ("backing".into(), Reading::figure(total(backing.holdings.iter()))),
                ("coverage".into(), Reading::figure(coverage(&backing))),
            ]),
            Err(error) => self.readings.push(("backing".into(), Reading::refused(&error.text()))),
        }
        let figures = [
            ("reserve", replica.mars.show_token("xms", sheet.reserve)?),
            ("room under the supply cap", replica.mars.show_token("usdm", sheet.room)?),
        ];
        self.readings.extend(figures.map(|(subject, text)| (subject.into(), Reading::figure(text))));
        Ok(())
    }

    fn reading(&self, subject: &str) -> Option<&Reading> {
        self.readings.iter().find(|(own, _)| own == subject).map(|(_, reading)| reading)
    }

    /// The findings of `doctor` that the other observation lacks.
    fn concerns_beyond(&self, other: &Self) -> impl Iterator<Item = (String, String)> {
        self.doctor.iter().filter_map(|(check, found)| {
            let is_new = |part: &&String| other.doctor.get(check).is_none_or(|known| !known.contains(part));
            let new: Vec<&str> = found.iter().filter(is_new).map(String::as_str).collect();
            (!new.is_empty()).then(|| (format!("doctor, {check}"), new.join("; ")))
        })
    }

    /// Reports how this observation, with the proposal, differs from the one without it.
    pub fn compare(&self, without: &Self, report: &mut Report) {
        let gone = without.readings.iter().filter(|(subject, reading)| {
            self.reading(subject).is_none() && !matches!(reading.kind, Kind::Size(_))
        });
        for (subject, _) in self.readings.iter().chain(gone) {
            let sides = [without, self].map(|side| side.reading(subject));
            let [old, new] = sides.map(|reading| reading.map(|it| &it.kind));

            let [before, after] = sides.map(|reading| reading.map_or("none", |it| &it.text));
            if is_worse(old, new) {
                report.warnings.push(Finding::change(subject, before, after));
            } else if let Some(Kind::Refused) = new {
                let text = if before == after {
                    format!("with or without the proposal, {after}")
                } else {
                    format!("{before} → {after}")
                };
                report.not_rehearsed.push(Finding::new(subject, text));
            } else if before != after {
                report.changes.push(Finding::change(subject, before, after));
            }
        }
        for (check, found) in self.concerns_beyond(without) {
            report.warnings.push(Finding::new(check, found));
        }
        for (check, found) in without.concerns_beyond(self) {
            report.changes.push(Finding::change(&check, &found, "no longer so"));
        }
        for feeder in self.feeders.difference(&without.feeders) {
            let text = "it will report, although it is no feeder today";
            report.assumptions.push(Finding::new(format!("the feeder {feeder}"), text));
        }
        for (denom, decimals) in self.unlisted.difference(&without.unlisted) {
            let text = "the network file does not list this coin; confirm them with its issuer";
            report.not_rehearsed.push(Finding::new(format!("the {decimals} decimals of {denom}"), text));
        }
    }
}

async fn loans(replica: &Replica) -> Result<Reading, Error> {
    let loans = mars_keeper::liquidatable(&replica.mars, replica.now()).await?;
    let due = loans.iter().fold(Uint128::zero(), |sum, (_, loan)| sum.saturating_add(loan.due));
    let text = match loans.len() {
        0 => "0".into(),
        count => format!("{count}, with {}", replica.mars.show_token("usdm", due)?),
    };
    let keys = loans.iter().map(|(maturity, loan)| format!("{maturity} {} {}", loan.asset, loan.borrower));
    Ok(Reading { text, kind: Kind::Unsound(keys.collect()) })
}
