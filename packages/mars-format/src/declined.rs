//! Says why an action declined, and what would go through.

use mars_client::network::amount::decimal_text;
use mars_client::network::names::{DAO, GATEWAY, HYPERLANE, STAKING, SWAP, TREASURY};
use mars_client::plan::{Advice, Reason};
use mars_client::recipient::{Hazard, Risk, Role};
use mars_client::trade::{Comparison, Limits, NoQuote, Purpose, Unavailable, Way};
use mars_client::{Error, Mars};
use mars_types::Refusal;
use mars_types::governance::MAX_MESSAGES;

use crate::figures::{amount_text, amounts, day, dollars, points, usdm};
use crate::notice::{bad_debt, overpayment};
use crate::refusal::refusal_text_about;
use crate::subject::Subject;

/// A reason in words.
pub enum Explained {
    Failed(Error),
    /// The contract would refuse. `advice` replaces the usual hint of the refusal's code.
    Refused {
        refusal: Box<Refusal>,
        advice: Option<String>,
    },
    /// A rule of the client stops it.
    Guarded {
        message: String,
        hint: String,
    },
}

pub fn explain(mars: &Mars, subject: &Subject, reason: Reason) -> Explained {
    let plain = reason.to_string();
    let (message, hint) = match reason {
        Reason::Failed(error) => return Explained::Failed(error),
        Reason::Refused { refusal, advice } => {
            return Explained::Refused {
                refusal: Box::new(refusal),
                advice: advice.map(|it| advise(mars, &it)),
            };
        }
        Reason::NoQuote { why, ways, limits, goal } => {
            return no_quote(mars, subject, why, &ways, &limits, &goal);
        }
        Reason::Pool(why) => {
            let smaller = matches!(why, NoQuote::PoorPrice { by_impact: true, .. }).then(|| SMALLER.into());
            return over_limit(why, "", Vec::from_iter(smaller));
        }
        Reason::BadDebt(found) => (
            bad_debt(&found),
            format!("choose another maturity, or {}", accept_loss(found.loss.unwrap_or_default())),
        ),
        Reason::Overpays(found) => {
            (overpayment(&found), format!("wait for a better price, or {}", accept_loss(found.loss)))
        }
        Reason::BidWithoutMinimum(lot) => (
            format!(
                "the collateral has no price, so this would be a bid in its auction, for {}",
                amounts(mars, &[lot])
            ),
            "to bid, set the minimum collateral to receive with --min-taken".into(),
        ),
        Reason::CreationFee { fee, max } => (
            format!("creating a pool costs {}, more than the maximum of {max}", amounts(mars, &[fee])),
            "raise --max-creation-fee".into(),
        ),
        Reason::InvoicePaid(_) => (plain, "every invoice needs its own --id".into()),
        Reason::ShopPayout { .. } => {
            (plain, "the shop must change its payout address; to proceed anyway, add --gift".into())
        }
        Reason::EndlessPauses => (plain, "the MarsDAO can lift these pauses by proposal".into()),
        Reason::NarrowerGrant { dropped, .. } => (
            plain,
            format!("add --contract {}; to narrow a grant, revoke it first", dropped.join(" --contract ")),
        ),
        Reason::ListedRecipient { risk, .. } => {
            (plain, format!("{}={}", recipient_hint(&risk), mars.name(&risk.recipient.address)))
        }
        Reason::SolanaMailbox(_) => (plain, "name the recipient's wallet".into()),
        Reason::SolanaWithoutKey(_) => {
            (plain, "name the recipient's wallet; for the vault of a multisig, pass --allow-off-curve".into())
        }
        Reason::TooManyPayments { .. } => (plain, "split the list; nothing was paid".into()),
        Reason::PayrollPaid { txhash, .. } => (
            plain,
            format!(
                "nothing was paid now; see marsd query tx {txhash}. If this is another payroll, give it another --note"
            ),
        ),
        Reason::ListExceedsFunds { total, payer, balance } => {
            let [total, balance] = [total.value, balance].map(|value| amount_text(value, &total.asset));
            let message = format!("the list pays {total}, but {} has {balance}", mars.name(&payer));
            (message, "add funds or shorten the list; nothing was paid".into())
        }
        Reason::TooManyMessages { max, .. } => {
            let upgrade = (max < MAX_MESSAGES).then(|| format!("; an upgraded MarsDAO takes {MAX_MESSAGES}"));
            (plain, format!("split it into several proposals{}", upgrade.unwrap_or_default()))
        }
        Reason::MalformedMessage { .. } => {
            (plain, r#"correct the file; values can have units, like "100000XMS", "7d" or "0.5%""#.into())
        }
        Reason::DeployerFunds(_) => (plain, "nothing was sent; --dry-run shows the whole plan".into()),
        Reason::NoFee { denom, fee, spendable } => (
            format!("this leaves too little for the fee of {}", mars.show_coin(&denom, &fee)),
            format!("at most {} can be spent", mars.show_coin(&denom, &spendable.to_string())),
        ),
        Reason::MissingSignatures(_) => (
            plain,
            "nothing was sent; collect the missing signatures and combine them with wasmd tx multisign"
                .into(),
        ),
        Reason::AlreadyExecuted { txhash, .. } => (
            plain,
            format!("nothing was sent now; signing it again would repeat it. See marsd query tx {txhash}"),
        ),
        Reason::GasLimit { .. } => (plain, "nothing was sent; generate and sign it again".into()),
        Reason::NotNext { txhash, .. } => (
            plain,
            format!("before you sign it again, check that it was not sent already: marsd query tx {txhash}"),
        ),
    };
    Explained::Guarded { message, hint }
}

/// Suggests the command that was probably meant. Ends with the flag that accepts the recipient.
pub fn recipient_hint(Risk { recipient, hazard }: &Risk) -> String {
    let name = if let Hazard::Ours(name) = hazard { name.as_str() } else { "" };
    let instead = match (name, recipient.role) {
        _ if *hazard == Hazard::UnknownContract => {
            return "to deposit, send the contract's own message with marsd tx wasm execute, or tx token send --msg; if it \
                    is a wallet, such as a multisig or a DAO, add --gift"
                .into();
        }
        (DAO, _) => "marsd tx token send gives it tokens",
        (STAKING, Role::Payee) => "to stake XMS, which earns rewards and votes: marsd tx staking stake",
        (TREASURY, Role::Payee) => {
            "to trade with it: marsd tx treasury mint, redeem or exit; to give it funds: marsd tx treasury fund-reserve or \
             fund-surplus"
        }
        (SWAP, Role::Payee) => "to swap: marsd tx swap sell; to provide liquidity: marsd tx swap provide",
        (GATEWAY, Role::Payee) => "to place an order: marsd tx gateway order",
        (HYPERLANE, Role::Payee) => {
            "to send USDM to another chain: marsd tx hyperlane send; to donate it to an escrow: marsd tx hyperlane refill"
        }
        _ => "choose another recipient",
    };
    format!(
        "{instead}; to proceed anyway, add {}",
        if recipient.is_proposed { "--allow-failing" } else { "--gift" }
    )
}

/// Why a way cannot take a trade, like "cannot mint: …".
pub fn cannot(
    mars: &Mars,
    subject: &Subject,
    Unavailable { way, refusal, capacity, .. }: &Unavailable,
) -> String {
    let why =
        refusal.as_ref().map_or("no route can fill this amount".into(), |it| refusal_text_about(it, subject));
    let never = capacity
        .map(|most| format!("; waiting does not help, because the limit refills only to {}", usdm(most)));
    format!("cannot {way}: {}{}", mars.with_symbols(&why), never.unwrap_or_default())
}

const SMALLER: &str = "try a smaller amount";

fn advise(mars: &Mars, advice: &Advice) -> String {
    let queue = "add --queue to put the rest into the redemption queue, which is paid as budgets refill";
    match advice {
        Advice::Provide { date, usdm } => format!(
            "to earn a variable rate as soon as anyone borrows: marsd tx notes provide {} {}USDM",
            day(*date),
            decimal_text(*usdm, 6)
        ),
        Advice::RepayPart => "use --amount to repay part of the loan".into(),
        Advice::Budget { capacity, .. } if capacity.is_zero() => {
            format!("nothing can be redeemed before the next epoch, within 3 minutes: wait, or {queue}")
        }
        Advice::Budget { is_daily, capacity, usdm: asked } => {
            let (period, refills) =
                if *is_daily { ("a day", "over 24 hours") } else { ("an epoch", "within 3 minutes") };
            let most = usdm(*capacity);
            match asked > capacity {
                true => format!(
                    "at most {most} can be redeemed in {period}, so waiting does not help: redeem less at a time, or {queue}"
                ),
                false => format!("the budget of {most} refills {refills}: wait, redeem less, or {queue}"),
            }
        }
        Advice::NewInvoice => "ask the shop for a new invoice".into(),
        Advice::PayMore(cost) => {
            format!("the invoice costs {}; raise --with", mars.show_amount(&cost.asset, cost.amount))
        }
    }
}

fn no_quote(
    mars: &Mars,
    subject: &Subject,
    why: NoQuote,
    ways: &Comparison,
    limits: &Limits,
    goal: &str,
) -> Explained {
    let mut options =
        if limits.purpose == Purpose::Exit { vec![] } else { alternatives(mars, subject, ways) };
    let advice = (!options.is_empty()).then(|| options.join(", or "));
    match why {
        NoQuote::Refused(refusal) => Explained::Refused { refusal, advice },
        NoQuote::NoWay => {
            let advice = advice.map(|advice| format!("; you can {advice}")).unwrap_or_default();
            Explained::Failed(Error::usage(match limits.way {
                Some(way) => format!("--way {way} cannot {goal}{advice}"),
                None => format!("neither the pools nor the treasury can {goal}{advice}"),
            }))
        }
        NoQuote::Impact { .. } => over_limit(why, "", options),
        NoQuote::PoorPrice { max_loss, .. } => {
            let refused = ways.treasury_refusal();
            if limits.purpose == Purpose::Payment {
                options.push("pay with another asset".into());
            } else if refused.is_none_or(|it| it.fits.is_none())
                && ways.candidates(limits.way).any(|it| it.smaller_helps(max_loss))
            {
                options.push(SMALLER.into());
            }
            let refusal = refused.and_then(|it| {
                Some(format!("; the treasury {} [{}]", cannot(mars, subject, it), it.refusal.as_ref()?.code))
            });
            over_limit(why, &refusal.or_else(|| doubt(ways)).unwrap_or_default(), options)
        }
    }
}

/// `options` are other ways to trade.
fn over_limit(why: NoQuote, cause: &str, mut options: Vec<String>) -> Explained {
    let message = match why {
        NoQuote::PoorPrice { loss, max_loss, by_impact } => {
            options.push(accept_loss(loss));
            let [loss, max_loss] = [loss, max_loss].map(|figure| points(Some(figure)));
            let measure = if by_impact { " by its price impact" } else { "" };
            format!("the trade can lose {loss}{measure}, more than the maximum of {max_loss}{cause}")
        }
        NoQuote::Impact { impact, max_impact } => {
            // Pieces in quick succession lose as much as the whole.
            options.push("trade a part and wait for the price to recover".into());
            options.push(format!(
                "accept the impact with --max-impact {}",
                whole_percent(impact.saturating_add(1))
            ));
            let [impact, max] = [impact, max_impact].map(|figure| points(Some(figure)));
            format!(
                "the price impact of {impact} is above the maximum of {max}: the trade is too large for the pools"
            )
        }
        other => return Explained::Failed(Error::internal(other)),
    };
    Explained::Guarded { message, hint: options.join(", or ") }
}

/// The hint that names the flag for a loss of this many basis points.
fn accept_loss(loss: i64) -> String {
    format!("accept the loss with --max-loss {}", whole_percent(loss))
}

fn whole_percent(points: i64) -> u64 {
    points.unsigned_abs().div_ceil(100).min(100)
}

/// What the treasury offers in place of the trade.
fn alternatives(mars: &Mars, subject: &Subject, ways: &Comparison) -> Vec<String> {
    let fits = ways.unavailable.iter().find_map(|each| each.fits).zip(subject.paid());
    let fits = fits.map(|(amount, asset)| {
        format!("trade {} now, which the treasury still takes", amount_text(amount, &asset))
    });
    let exit = ways.on_this_chain().candidates(Some(Way::Exit));
    let exit =
        exit.map(|exit| format!("get {} with marsd tx treasury exit", amounts(mars, &exit.offer.gets)));
    fits.into_iter().chain(exit).collect()
}

/// Why a swap may lose less than usual, if the exit is the reason.
fn doubt(ways: &Comparison) -> Option<String> {
    let exit = ways.on_this_chain().candidates(Some(Way::Exit)).next().filter(|_| ways.is_exit_in_doubt())?;
    let worth = dollars(Some(exit.gets_value?));
    Some(format!("; an exit is worth {worth} at the last reports, but more if those are wrong or missing"))
}
