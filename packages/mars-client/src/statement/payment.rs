//! Reads from a chain's events who paid whom.

use cosmwasm_std::{Uint128, Uint256};
use mars_types::AssetUnchecked;
use serde::Serialize;

use crate::chain::Event;
use crate::coins::Coins;

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Payment {
    /// None if it is minted.
    pub from: Option<String>,
    /// None if it is burned.
    pub to: Option<String>,
    pub asset: AssetUnchecked,
    /// The amount of a third party's coin can exceed 128 bits.
    pub amount: Uint256,
    /// Whether it is a token's `send`, which calls the recipient.
    #[serde(skip)]
    pub is_call: bool,
}

impl Payment {
    pub(super) fn new(from: Option<&str>, to: Option<&str>, asset: AssetUnchecked, amount: Uint256) -> Self {
        Self { from: from.map(String::from), to: to.map(String::from), asset, amount, is_call: false }
    }

    /// The payments of coins and tokens in these events, in order. Converting a token to its coin or back is none.
    ///
    /// Only the bank can emit a coin's events. Any contract can claim to be a token, so ignore those that you do not know.
    pub fn all(events: &[Event], coins: Coins<'_>) -> Vec<Self> {
        let mut reader = Reader { coins, found: Vec::new(), spent: Vec::new(), converted: None };
        for event in events {
            reader.read(event);
        }
        reader.burn_spent();
        reader.found.retain(|payment| payment.from != payment.to && !payment.amount.is_zero());
        reader.found
    }

    /// The amount, or the most that the protocol can count.
    pub fn units(&self) -> Uint128 {
        self.amount.try_into().unwrap_or(Uint128::MAX)
    }
}

struct Reader<'a> {
    coins: Coins<'a>,
    found: Vec<Payment>,
    /// Coins that have left an account and not yet reached another. A delegation has no event `transfer`, so the
    /// two sides are paired here.
    spent: Vec<Payment>,
    /// The coins that a token is about to pay out in a conversion.
    converted: Option<Payment>,
}

impl Reader<'_> {
    fn read(&mut self, event: &Event) -> Option<()> {
        match event.kind.as_str() {
            "coin_spent" => {
                self.burn_spent();
                let spender = event.attribute("spender");
                self.spent
                    .extend(coins_in(event).map(|(coin, amount)| Payment::new(spender, None, coin, amount)));
            }
            "coin_received" => {
                for (coin, amount) in coins_in(event) {
                    self.receive(Payment::new(None, event.attribute("receiver"), coin, amount));
                }
            }
            "burn" => self.burn_spent(),
            _ => self.read_token(event, event.attribute("_contract_address")?)?,
        }
        Some(())
    }

    fn burn_spent(&mut self) {
        self.found.append(&mut self.spent);
    }

    fn receive(&mut self, mut payment: Payment) {
        // Both lists are sorted by denom, and anyone can make them long.
        let source = self.spent.binary_search_by(|spent| spent.asset.cmp(&payment.asset)).ok();
        if let Some(spent) = source.and_then(|index| self.spent.get_mut(index))
            && let Ok(left) = spent.amount.checked_sub(payment.amount)
        {
            spent.amount = left;
            payment.from.clone_from(&spent.from);
        }
        if self.converted.take_if(|converted| *converted == payment).is_none() {
            self.found.push(payment);
        }
    }

    fn read_token(&mut self, event: &Event, token: &str) -> Option<()> {
        let said = |key: &str| event.attribute(key);
        let asset = AssetUnchecked::cw20(token);
        let tokens = |from, to, key| Some(Payment::new(from, to, asset.clone(), said(key)?.parse().ok()?));
        let denom = self.coins.pair(&asset).map(|pair| pair.denom);
        let coins = |from, to| {
            Some(Payment::new(from, to, AssetUnchecked::native(denom?), said("amount")?.parse().ok()?))
        };
        let contract = Some(token);
        match event.kind.as_str() {
            "wasm" => {
                let is_call = matches!(said("action"), Some("send" | "send_from"));
                self.found.push(Payment { is_call, ..tokens(said("from"), said("to"), "amount")? });
            }
            "wasm-mars_to_coins" => {
                let payout = coins(contract, said("recipient"));
                let recipient = if payout.is_some() { said("recipient") } else { contract };
                self.found.push(tokens(said("owner"), recipient, "amount")?);
                self.converted = payout;
            }
            "wasm-mars_from_coins" => {
                let deposit = coins(said("owner"), contract);
                match deposit.and_then(|deposit| self.found.iter().rposition(|each| *each == deposit)) {
                    Some(index) => drop(self.found.remove(index)),
                    None => self.found.push(tokens(contract, said("owner"), "amount")?),
                }
            }
            "wasm-mars_coins_opened" => {
                self.found.extend([
                    tokens(said("sender"), contract, "locked")?,
                    tokens(said("sender"), None, "burned")?,
                ]);
            }
            "wasm-mars_lost_burned" => self.found.push(tokens(contract, None, "amount")?),
            _ => {}
        }
        Some(())
    }
}

/// Parses an amount like `5uusdc,7uxms`.
fn coins_in(event: &Event) -> impl Iterator<Item = (AssetUnchecked, Uint256)> {
    event.attribute("amount").unwrap_or_default().split(',').filter_map(|coin| {
        let (amount, denom) = coin.split_at(coin.find(|c: char| !c.is_ascii_digit())?);
        Some((AssetUnchecked::native(denom), amount.parse().ok()?))
    })
}
