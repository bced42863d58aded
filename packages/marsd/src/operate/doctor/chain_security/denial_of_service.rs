//! The defenses against a stranger who grows what a block or somebody else's transaction must process whole.

use super::modules::Modules;
use super::{Finding, Verdict, verdict};
use crate::context::Context;
use crate::operate::mars_chain::NODE;
use crate::operate::mars_chain::rules::DISABLED_MESSAGES;
use crate::output::figures::{count, length};

/// Each fee coin adds to the gas of the bond's claim, for every validator.
const MAX_FEE_COINS: usize = 10;

pub async fn fees(context: &Context, modules: Modules<'_>) -> Finding {
    let offered: Vec<&str> = context.network()?.fees.fee_tokens.iter().map(|token| &*token.denom).collect();
    Ok(judge_fees(&modules.chain.app_name().await?, &modules.fee_coins().await?, &offered))
}

pub fn judge_fees(app: &str, listed: &[String], offered: &[&str]) -> Verdict {
    const HARM: &str = "so fees in worthless coins can lock every stake";
    if app != NODE {
        return Err(format!("the node runs {app:?}, not {NODE}, {HARM}"));
    }
    if listed.is_empty() {
        return Err(format!("the chain lists no fee coins, {HARM}"));
    }
    let refused = offered.iter().filter(|denom| listed.iter().all(|one| one != *denom));
    let mut problems: Vec<String> =
        refused.map(|denom| format!("the network file pays in {denom}, which the chain refuses")).collect();
    if listed.len() > MAX_FEE_COINS {
        problems.push(format!("the chain lists {} fee coins, more than {MAX_FEE_COINS}", listed.len()));
    }
    verdict(problems, format!("a fee is one of {}", listed.join(", ")))
}

pub async fn messages(modules: Modules<'_>) -> Finding {
    Ok(judge_messages(&modules.disabled_messages().await?))
}

pub fn judge_messages(disabled: &[String]) -> Verdict {
    let open = DISABLED_MESSAGES.iter().filter(|message| disabled.iter().all(|one| one != *message));
    let others = disabled.iter().filter(|message| !DISABLED_MESSAGES.contains(&message.as_str()));
    let problems = (open.map(|message| format!("{message} is not disabled")))
        .chain(others.map(|message| format!("{message:?} is disabled")));
    verdict(problems.collect(), format!("{} are disabled", count(length(disabled.len()), "unused message")))
}
