//! Tells from a simulation with a token fee whether the messages also succeed after the real fee.

use cosmwasm_std::Coin;

use crate::chain::Event;

/// Whether `balance`, from which the fee is already deducted, covers every payment of the account in its order.
pub(super) fn is_covered(balance: Coin, account: &str, events: &[Event]) -> bool {
    let moved = |event: &Event, party| {
        let amounts = event.attribute("amount").filter(|_| event.attribute(party) == Some(account));
        let mut coins = amounts.unwrap_or_default().split(',').filter_map(|coin| coin.parse::<Coin>().ok());
        coins.find(|coin| coin.denom == balance.denom).unwrap_or_default().amount
    };
    let left = events.iter().try_fold(balance.amount, |left, event| match event.kind.as_str() {
        "coin_spent" => left.checked_sub(moved(event, "spender")).ok(),
        "coin_received" => Some(left.saturating_add(moved(event, "receiver"))),
        _ => Some(left),
    });
    // A node that reports no payments proves nothing.
    left.is_some() && events.iter().any(|event| event.kind == "coin_spent")
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn covers(balance: u128, moves: &[(&str, &str)]) -> bool {
        let events = moves.iter().map(|(account, change)| {
            let (kind, party) = match change.starts_with('-') {
                true => ("coin_spent", "spender"),
                false => ("coin_received", "receiver"),
            };
            let attributes =
                json!([{"key": party, "value": account}, {"key": "amount", "value": change[1..]}]);
            serde_json::from_value(json!({"type": kind, "attributes": attributes})).unwrap()
        });
        is_covered(Coin::new(balance, "uusdc"), "own", &events.collect::<Vec<_>>())
    }

    #[test]
    fn a_payment_counts_only_on_what_came_before_it() {
        let pays = [("own", "-7umars,60uusdc"), ("other", "-500uusdc"), ("own", "-40uusdc")];
        assert_eq!([100, 99].map(|balance| covers(balance, &pays)), [true, false]);
        assert!(covers(0, &[("own", "+5uusdc"), ("own", "-5uusdc")]));
        assert!(!covers(0, &[("own", "-5uusdc"), ("own", "+5uusdc")]));
        assert!(!covers(0, &[("other", "+5uusdc"), ("own", "-5uusdc")]));
        assert!(!covers(100, &[]));
    }
}
