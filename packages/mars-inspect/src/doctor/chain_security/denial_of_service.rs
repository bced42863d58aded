//! The defenses against an attacker who grows what a block or somebody else's transaction must process whole.

use mars_client::Mars;
use mars_deploy::mars_chain::NODE;
use mars_deploy::mars_chain::rules::DISABLED_MESSAGES;
use mars_format::figures::{count, length};

use super::modules::Modules;
use super::{Finding, Verdict, verdict};

/// Each fee coin adds to the gas of the bond's claim, for every validator.
const MAX_FEE_COINS: usize = 10;

pub async fn fees(mars: &Mars, modules: Modules<'_>) -> Finding {
    let offered: Vec<&str> = mars.network_file()?.fees.fee_tokens.iter().map(|token| &*token.denom).collect();
    let (app, listed) = tokio::try_join!(modules.chain.app_name(), modules.fee_coins())?;
    Ok(judge_fees(&app, &listed, &offered))
}

fn judge_fees(app: &str, listed: &[String], offered: &[&str]) -> Verdict {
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

fn judge_messages(disabled: &[String]) -> Verdict {
    let open = DISABLED_MESSAGES.iter().filter(|message| disabled.iter().all(|one| one != *message));
    let others = disabled.iter().filter(|message| !DISABLED_MESSAGES.contains(&message.as_str()));
    let problems = (open.map(|message| format!("{message} is not disabled")))
        .chain(others.map(|message| format!("{message:?} is disabled")));
    verdict(problems.collect(), format!("{} are disabled", count(length(disabled.len()), "unused message")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fees_need_our_node_and_a_short_list_with_the_coins_of_the_network_file() {
        let listed = ["uusdm", "uxms"].map(String::from);
        assert_eq!(judge_fees(NODE, &listed, &["uusdm"]).unwrap(), "a fee is one of uusdm, uxms");
        for (verdict, reason) in [
            (judge_fees("WasmApp", &listed, &[]), "runs \"WasmApp\""),
            (judge_fees(NODE, &[], &["uusdm"]), "lists no fee coins"),
            (judge_fees(NODE, &listed, &["uusdm", "ibc/AB"]), "pays in ibc/AB"),
            (judge_fees(NODE, &vec!["uusdm".into(); 11], &[]), "11 fee coins, more than 10"),
        ] {
            assert!(verdict.unwrap_err().contains(reason), "{reason}");
        }
    }

    #[test]
    fn exactly_the_messages_of_the_genesis_are_disabled() {
        let mut disabled = Vec::from_iter(DISABLED_MESSAGES.iter().map(ToString::to_string));
        assert!(judge_messages(&disabled).is_ok());
        disabled[1] = "/cosmos.gov.v1.MsgVote".into();
        assert_eq!(
            judge_messages(&disabled).unwrap_err(),
            "/cosmos.group.v1.MsgSubmitProposal is not disabled; \"/cosmos.gov.v1.MsgVote\" is disabled"
        );
    }
}
