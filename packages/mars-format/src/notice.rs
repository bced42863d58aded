//! Puts the notices of a plan into words.

use cosmwasm_std::Decimal;
use mars_client::Mars;
use mars_client::network::names::DAO;
use mars_client::plan::Notice;
use mars_client::protocol::loans::{BadDebt, Overpayment};
use mars_client::protocol::pauses::Unlifted;
use mars_client::trade::{Coverage, Quote, WARN_LOSS, Warning, Way};
use mars_types::{Asset, Refusal, RefusalCode};

use crate::figures::{
    amounts, count, decimal, dollars, health_ratio, liquidation_price, percent, points, usd, usdm, utc,
};
use crate::pauses::{paused_until, stopped_by};
use crate::refusal::refusal_text;

const EXIT: &str = "to get the treasury's assets at once, use marsd tx treasury exit";

/// The text of a notice, without the word for its level.
pub fn text(mars: &Mars, notice: &Notice) -> String {
    match notice {
        Notice::Quote(warning, quote) => of_quote(mars, *warning, quote),
        Notice::Forfeits(assets) => format!("this exit forfeits {}", amounts(mars, assets)),
        Notice::OverLimit(best) => format!(
            "you would get {} for {} if you {}, but that can lose {} and is over its limit; see --max-loss",
            amounts(mars, &best.offer.gets),
            mars.show_amount(&best.pays.asset, best.pays.amount),
            best.offer.way,
            points(Some(best.loss()))
        ),
        Notice::PoolLoss(loss) => format!("this loses {} at the oracle's prices", points(Some(*loss))),
        Notice::Impact(None) => "price impact unknown: a pool has no price yet".into(),
        Notice::Impact(impact) => format!("price impact: {}", points(*impact)),
        Notice::RaisedMinimum { asset, least } => {
            format!(
                "the limit on loss raises your minimum to {}; see --max-loss",
                mars.show_amount(asset, *least)
            )
        }
        Notice::NoPrices { cause } => format!("the oracle's prices cannot be read: {cause}"),

        Notice::TreasuryPaysMore { treasury, swap } => {
            let (way, gets) = (treasury.way, amounts(mars, &treasury.gets));
            match swap.as_ref().map(|swap| amounts(mars, swap)) {
                Some(swap) => format!(
                    "the treasury pays more if you {way}: {gets} instead of {swap}; see marsd tx trade"
                ),
                None => format!("the treasury pays {gets} if you {way}; see marsd tx trade"),
            }
        }
        Notice::BetterWithoutGateway(direct) => {
            format!(
                "you get {} if you {} on this chain; see marsd tx trade",
                amounts(mars, &direct.gets),
                direct.way
            )
        }
        Notice::RaisedOrderMinimum(way) => {
            format!("the minimum was raised against front-running; --way {way} turns that off")
        }
        Notice::MinimumAboveQuote => "the minimum is above the quote, so the order would be refunded".into(),
        Notice::DeadlinePassed(deadline) => format!("the deadline, {}, has passed", utc(*deadline)),

        Notice::RedemptionLags { market, payout } => format!(
            "XMS has fallen to {} USD, but redemptions still value it at {} USD, and the queue can take a day or \
             longer; {EXIT}",
            price(*market),
            price(*payout)
        ),
        Notice::QueueWait(None) => {
            "XMS has no usable price, so the claim's wait is unknown, and may be weeks".into()
        }
        Notice::QueueWait(Some(days)) => {
            format!(
                "at today's limits, the claim waits at least {} to be paid in full; {EXIT}",
                count(*days, "day")
            )
        }
        Notice::ExitInstead { claim, fee, cost, gets } => format!(
            "cancelling costs {}; exiting {}pays {}: marsd tx treasury claim-basket --claim {claim}",
            usdm(*fee),
            cost.map(|cost| format!("costs {} and ", usd(cost))).unwrap_or_default(),
            amounts(mars, gets)
        ),

        Notice::Unhealthy { asset, health } => format!(
            "the loan's health would be {}: it can be liquidated when {} is below {}",
            health_ratio(health),
            mars.symbol(asset),
            liquidation_price(health)
        ),
        Notice::BadDebt(found) => bad_debt(found),
        Notice::UnpricedCollateral(asset) => {
            format!("{} has no price, so the loans that it secures may be insolvent", mars.symbol(asset))
        }
        Notice::EarlierDeadline(time) => {
            format!("this trade expires at {}, the latest deadline that it can have", utc(*time))
        }
        Notice::Allowance(allowance) => format!(
            "the limit allows for {} of interest until the deadline; whoever trades first can take that, and a \
             shorter --deadline lowers it",
            usdm(*allowance)
        ),
        Notice::ShortAtDeadline(cost) => format!(
            "this repayment will fail before its deadline: by then it costs {}, which is more than it sends",
            usdm(*cost)
        ),
        Notice::LiquidationWidensRoll => {
            "this loan may be liquidated in part before the roll executes; the new debt stays the same, and whoever \
             trades first can then take up to the amount liquidated"
                .into()
        }
        Notice::Overpays(found) => overpayment(found),
        Notice::LostInterest { interest, closed } => format!(
            "repaying costs face value while notes do not trade{}; if your loan is safe, waiting can save up to {} of \
             interest",
            closed.as_ref().map(|closed| format!(" ({})", why_closed(mars, closed))).unwrap_or_default(),
            usdm(*interest)
        ),
        Notice::ForeclosurePaused(pause) => {
            format!("an unpaid loan cannot be foreclosed now, because {}", why_closed(mars, pause))
        }

        Notice::InvoiceIdTaken(id) => {
            format!(
                "this link was not paid, and never can be: another invoice with the id {id} was paid instead"
            )
        }
        Notice::TillUnknown(id) => {
            format!("the contract did not record which till signed the paid invoice {id}")
        }
        Notice::SaleCoinPaused(asset) => format!(
            "the treasury has paused {}; if that coin has failed, the guardian should cancel the sale instead",
            mars.symbol(asset)
        ),
        Notice::UnreadablePause { cause } => format!("the treasury may have paused the sale's coin: {cause}"),
        Notice::PayrollsPruned { since } => format!(
            "earlier payrolls were searched only back to {}, where the node's blocks begin, not for {} days",
            utc(*since),
            mars_client::payroll::DAYS
        ),
        Notice::PayrollsUnread { cause } => {
            format!("earlier payrolls were not searched, so this one may have been paid already: {cause}")
        }
        Notice::UnknownRecipients { cause } => {
            format!("a recipient may be an LP token or another contract, and could not be looked up: {cause}")
        }
        Notice::BelongsToDao(name) if name == DAO => {
            "this will belong to the MarsDAO; for rewards and votes, use marsd tx staking stake".into()
        }
        Notice::BelongsToDao(name) => format!("anything sent to {name} will belong to the MarsDAO"),

        Notice::UnreadableSwitches { contract, cause } => {
            format!("{contract} is left out, because its pauses are unknown: {cause}")
        }
        Notice::OtherGuardian { contract, sender } => {
            format!("{contract} is left out, because {sender} is not its guardian")
        }
        Notice::SwitchRefused { switch, refused } => {
            format!("{}: left out, because {} refuses: {refused}", stopped_by(mars, switch), switch.contract)
        }
        Notice::Resting(switch) => format!(
            "{}: not paused: a guardian can pause it again from {}",
            stopped_by(mars, switch),
            utc(switch.state.guardian_rests_until)
        ),
        Notice::NotRenewable(switch) => {
            format!(
                "{}: already paused until {}, and cannot be renewed",
                stopped_by(mars, switch),
                paused_until(switch)
            )
        }
        Notice::Spared(switch) => format!(
            "{}: not paused, because liquidations need it; --stop-liquidations pauses it too",
            stopped_by(mars, switch)
        ),
        Notice::NothingSpared { cause } => {
            format!("this also pauses the prices that liquidations need: {cause}")
        }
        Notice::OtherPools { count: pools, needs_both } => format!(
            "this leaves out {} with a token that neither the network file nor the oracle lists; to stop one, run marsd \
             tx swap pause {}",
            count(*pools, "pool"),
            if *needs_both { "for swap:POOL and provide:POOL" } else { "swap:POOL" }
        ),
        Notice::OtherPoolsUnknown { cause } => format!("pools may be left out: {cause}"),
        Notice::UnpausingProposal(id) => format!(
            "proposal {id} lifts a pause, and anyone can execute it once it is ready; to stop it, run marsd tx gov veto \
             {id} --reason TEXT"
        ),
        Notice::UnpausingProposalsUnknown { cause } => {
            format!("proposals that lift pauses were not checked: {cause}")
        }
        Notice::StaysPaused(switch, why) => {
            let why = match why {
                Unlifted::Endless => "the guardian cannot lift it",
                Unlifted::Returns => {
                    "it keeps forged tokens from the escrow; marsd tx hyperlane unpause lifts it anyway"
                }
                Unlifted::Inbound => {
                    "it keeps forged vouchers from the escrow; marsd tx bridge unpause lifts it anyway"
                }
                Unlifted::InboundWithCooldown => {
                    "it could not be paused again for weeks; marsd tx bridge unpause lifts it anyway"
                }
            };
            format!(
                "{}: stays paused until {}, because {why}",
                stopped_by(mars, switch),
                paused_until(switch)
            )
        }
    }
}

/// Why a maturity's notes do not trade.
pub fn why_closed(mars: &Mars, refusal: &Refusal) -> String {
    let is_pause = refusal.code == RefusalCode::Paused;
    mars.with_symbols(&if is_pause { refusal_text(refusal) } else { refusal.message.clone() })
}

pub(crate) fn bad_debt(&BadDebt { amount, reserve, elsewhere, loss, .. }: &BadDebt) -> String {
    let others = (!elsewhere.is_zero())
        .then(|| format!(", from which other maturities may first take {}", usdm(elsewhere)));
    let outcome = match loss {
        Some(_) => format!(", so its notes can lose up to {}", points(loss)),
        None => "; you would share whatever it does not cover".into(),
    };
    format!(
        "insolvent loans of this maturity owe {} more than their collateral would fetch, and the loss reserve holds \
         {}{}{outcome}",
        usdm(amount),
        usdm(reserve),
        others.unwrap_or_default()
    )
}

pub(crate) fn overpayment(&Overpayment { paid, value, loss, .. }: &Overpayment) -> String {
    let (paid, value, loss) = (usdm(paid), usd(value), points(Some(loss)));
    format!(
        "you would pay {paid} for collateral that is worth {value} at the last reported price, and lose {loss}"
    )
}

fn of_quote(mars: &Mars, warning: Warning, quote: &Quote) -> String {
    let symbols =
        |assets: &[Asset]| assets.iter().map(|asset| mars.symbol(asset)).collect::<Vec<_>>().join(" and ");
    let noun = if quote.offer.way == Way::Redeem { "redemption".into() } else { quote.offer.way.to_string() };
    match warning {
        Warning::Loss if quote.distance <= Some(WARN_LOSS) => {
            format!("price impact: {}", points(quote.offer.impact))
        }
        Warning::Loss if quote.gets_value.is_none() => format!("this {noun} may lose all that it pays"),
        Warning::Loss => {
            let is_complete = quote.offer.gets.iter().all(|each| !quote.unpriced.contains(&each.asset));
            let (at_least, up_to) = if is_complete { ("", "") } else { ("at least ", "up to ") };
            let (paid, got, loss) =
                (dollars(quote.pays_value), dollars(quote.gets_value), points(quote.distance));
            format!(
                "this {noun} turns {paid} into {at_least}{got}, which is {up_to}{loss} below the oracle's prices"
            )
        }
        Warning::Unpriced => {
            let paid = quote.pays_value.is_none().then(|| quote.pays.asset.clone());
            let unpriced = symbols(&[paid.as_slice(), &quote.unpriced].concat());
            format!("this price cannot be checked, because the oracle has none for {unpriced}")
        }
        Warning::Stale => {
            let (fixed, reported): (Vec<_>, Vec<_>) =
                quote.stale.iter().cloned().partition(|it| quote.fixed.contains(it));
            let states = [(reported, "not current"), (fixed, "only assumed, and has been paused")];
            let states = states.iter().filter(|(assets, _)| !assets.is_empty());
            let states: Vec<_> = states
                .map(|(assets, state)| format!("the price of {} is {state}", symbols(assets)))
                .collect();
            format!("{}, so the {noun} may lose more than shown", states.join(", and "))
        }
        Warning::Held => format!(
            "the treasury's price of {} trails the reports; {}",
            symbols(&quote.held),
            match quote.offer.way {
                Way::Exit => "an exit may pay more once it has caught up",
                _ => "the figures shown use the reports, which may be wrong",
            }
        ),
        Warning::XmsWithheld => {
            "this exit includes no XMS for the shortfall: the reserve pays only while all prices are \
                                 current and redemptions are not paused, and you cannot claim it later"
                .into()
        }
        Warning::Uncovered => match &quote.offer.coverage {
            Some(Coverage::Known(coverage)) => format!(
                "at the last reported prices, the treasury's assets cover only {} of USDM, so an exit may return less \
                 than you pay",
                percent(Some(*coverage))
            ),
            Some(Coverage::Unknown(assets)) if !assets.is_empty() => {
                format!("USDM's coverage is unknown, because there is no price for {}", symbols(assets))
            }
            _ => "USDM's coverage cannot be read; see marsd query treasury solvency".into(),
        },
    }
}

/// To six decimals.
fn price(usd: Decimal) -> String {
    decimal(usd.atomics().multiply_ratio(1u128, 10u128.pow(12)), 6)
}
