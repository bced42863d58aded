//! Anyone who can mint USDM or XMS coins can exchange them for all the locked tokens.

use mars_client::{Error, Mars};
use mars_codec::proto::cosmos::mint::v1beta1::Params;
use mars_format::figures::decimal;
use mars_types::token::{CoinsResponse, QueryMsg};

use super::modules::Modules;
use super::{Verdict, if_supported, verdict};

/// None if the token has no coin.
pub async fn check(mars: &Mars, modules: Modules<'_>, token: &str) -> Result<Option<Verdict>, Error> {
    let address = mars.contract(token)?;
    let response = if_supported(modules.chain.smart(address, &QueryMsg::Coins {}).await)?;
    let Some(CoinsResponse { denom: Some(denom), open, locked, outside, .. }) = response else {
        return Ok(None);
    };
    if !open {
        return Ok(Some(Err(format!(
            "{denom} is not open, so nothing backs it; see marsd tx token open-coins"
        ))));
    }
    let mut problems = Vec::new();
    let amounts = format!("{} coins circulate for {} locked tokens", decimal(outside, 6), decimal(locked, 6));
    if outside > locked {
        problems.push(format!("some are counterfeit: {amounts}"));
    }
    let (mint, can_send) = tokio::join!(modules.mint(), modules.can_send(&denom));
    if if_supported(mint)?.is_some_and(|mint| inflates(&mint, &denom)) {
        problems.push(format!("the chain's inflation can create {denom}"));
    }
    if denom.starts_with("factory/") {
        match if_supported(modules.factory_admin(&denom).await)? {
            Some(admin) if admin.is_empty() => (),
            Some(admin) => problems.push(format!("{admin} can mint {denom}")),
            None => problems.push(format!("the chain does not report who can mint {denom}")),
        }
    }
    if !can_send? {
        problems.push(format!("the chain has disabled sending {denom}"));
    }
    Ok(Some(verdict(problems, amounts)))
}

/// The module keeps the rate between these two bounds.
fn inflates(mint: &Params, denom: &str) -> bool {
    let is_positive = |rate: &str| rate.contains(|digit| ('1'..='9').contains(&digit));
    mint.mint_denom == denom && (is_positive(&mint.inflation_max) || is_positive(&mint.inflation_min))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_inflation_of_the_coin_itself_counts() {
        let mint =
            |max: &str| Params { mint_denom: "uxms".into(), inflation_max: max.into(), ..Params::default() };
        assert!(inflates(&mint("1"), "uxms"));
        assert!(!inflates(&mint("200000000000000000"), "uusdm"));
        assert!(!inflates(&mint("0"), "uxms"));
    }
}
