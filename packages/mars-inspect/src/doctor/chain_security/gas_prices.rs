//! A coin pays fees only if the chain lists it, the node has a price for it, and clients know that price.

use mars_client::Mars;
use mars_client::network::{FeeToken, GasPrice};

use super::modules::Modules;
use super::{Finding, Verdict, if_supported, verdict};

pub async fn check(mars: &Mars) -> Finding {
    let modules = Modules::today(mars.chain());
    let (minimums, listed) = tokio::join!(modules.min_gas_prices(), modules.fee_coins());
    let Some(minimums) = if_supported(minimums)? else {
        return Ok(Ok("not checked: the node does not report its settings".into()));
    };
    let network = mars.network_file()?;
    let offered: Result<Vec<_>, _> = network.fees.fee_tokens.iter().map(FeeToken::gas_price).collect();
    let mut listed = listed?;
    // The genesis lists a voucher before its channel exists.
    listed.retain(|denom| !denom.starts_with("ibc/") || network.native_asset(denom).is_some());
    Ok(judge(&listed, &minimums, &offered?))
}

pub fn judge(listed: &[String], minimums: &[GasPrice], offered: &[GasPrice]) -> Verdict {
    if minimums.is_empty() {
        return Err("the node has no minimum-gas-prices, so anyone can fill its blocks for free".into());
    }
    let (mut problems, mut fine) = (vec![], vec![]);
    for denom in listed {
        let price =
            |prices: &[GasPrice]| prices.iter().find(|price| price.denom == *denom).map(|price| price.amount);
        // Test coins are listed too, but nobody depends on them.
        let is_voucher = denom.starts_with("ibc/");
        match (price(minimums), price(offered)) {
            (None, None) if !is_voucher => fine.push(format!("no {denom}")),
            (None, _) => {
                problems.push(format!("the node refuses the fee coin {denom}; add it to minimum-gas-prices"))
            }
            (Some(_), None) if is_voucher => problems.push(format!(
                "the network file lacks the fee coin {denom}; see marsd chain add-coin --gas-price"
            )),
            (Some(minimum), Some(offer)) if offer < minimum => {
                problems
                    .push(format!("the node asks for {minimum}{denom}, but the network file offers {offer}"));
            }
            (Some(minimum), _) => fine.push(format!("{minimum}{denom}")),
        }
    }
    verdict(problems, format!("the node takes {}", fine.join(", ")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_newcomer_with_only_a_voucher_must_be_able_to_pay() {
        let prices =
            |list: &str| Vec::from_iter(list.split_terminator(',').map(|price| price.parse().unwrap()));
        let judged =
            |node, file| judge(&["ibc/AB", "sats", "uxms"].map(String::from), &prices(node), &prices(file));
        let both = "2ibc/AB,8uxms";
        assert_eq!(judged(both, both).unwrap(), "the node takes 2ibc/AB, no sats, 8uxms");
        for (node, file, reason) in [
            ("8uxms", both, "refuses the fee coin ibc/AB"),
            ("8uxms", "8uxms", "refuses the fee coin ibc/AB"),
            (both, "8uxms", "lacks the fee coin ibc/AB"),
            ("2ibc/AB,9uxms", both, "asks for 9uxms, but the network file offers 8"),
            ("", both, "for free"),
        ] {
            assert!(judged(node, file).unwrap_err().contains(reason), "{reason}");
        }
    }
}
