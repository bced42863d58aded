//! The assets that a statement covers, and an account's balances of them.

use std::collections::BTreeMap;

use cosmwasm_std::{Int512, Uint256};
use cw20::{BalanceResponse, Cw20Coin, Cw20QueryMsg};
use mars_types::AssetUnchecked;

use super::super::Payment;
use crate::chain::{Chain, together};
use crate::coins::Coins;
use crate::network::{Asset, Network};
use crate::protocol::listed_assets::{self, is_lp_token};
use crate::{Error, Mars, Result};

/// A token and its coin are listed under the token. No entry is zero.
pub type Balances = BTreeMap<AssetUnchecked, Int512>;

pub fn add(balances: &mut Balances, asset: &AssetUnchecked, amount: Int512) {
    let sum = balances.remove(asset).unwrap_or_default() + amount;
    if !sum.is_zero() {
        balances.insert(asset.clone(), sum);
    }
}

pub struct Assets<'a> {
    coins: Coins<'a>,
    listed: BTreeMap<AssetUnchecked, Asset>,
    /// Empty for all.
    chosen: Vec<AssetUnchecked>,
}

impl<'a> Assets<'a> {
    pub async fn query(mars: &'a Mars, chosen: &[AssetUnchecked]) -> Result<Self> {
        Ok(Self::new(mars.network(), listed_assets::missing(mars).await?, chosen))
    }

    /// `more` are the listed assets that the network file lacks.
    pub fn new(network: &'a Network, more: Vec<Asset>, chosen: &[AssetUnchecked]) -> Self {
        let all = chosen.iter().map(Asset::unnamed).chain(more).chain(network.assets.iter().cloned());
        let listed = all.map(|asset| (AssetUnchecked::from(&asset), asset)).collect();
        let mut assets = Self { coins: Coins::of(network), listed, chosen: Vec::new() };
        assets.chosen = chosen.iter().map(|id| assets.merged(id)).collect();
        assets
    }

    fn merged(&self, id: &AssetUnchecked) -> AssetUnchecked {
        self.coins.pair(id).map_or_else(|| id.clone(), |pair| AssetUnchecked::cw20(pair.token))
    }

    /// Under which id the statement lists this asset, if it covers it.
    pub fn covered(&self, id: &AssetUnchecked) -> Option<AssetUnchecked> {
        let id = self.merged(id);
        (!self.is_unlisted_token(&id) && (self.chosen.is_empty() || self.chosen.contains(&id))).then_some(id)
    }

    pub fn is_unlisted_token(&self, id: &AssetUnchecked) -> bool {
        matches!(id, AssetUnchecked::Cw20(_)) && !self.listed.contains_key(id)
    }

    pub fn is_lp_token(&self, id: &AssetUnchecked) -> bool {
        self.listed.get(id).is_some_and(is_lp_token)
    }

    pub fn describe(&self, id: &AssetUnchecked) -> Asset {
        self.listed.get(id).cloned().unwrap_or_else(|| Asset::unnamed(id))
    }

    /// The addresses of the covered tokens.
    fn tokens(&self) -> impl Iterator<Item = &str> {
        let covered = self.listed.iter().filter(|(id, _)| self.covered(id).is_some());
        covered.filter_map(|(_, asset)| asset.cw20_address())
    }

    /// What the account held after a block. None if the node does not have that state.
    pub async fn balances_at(&self, chain: &Chain, account: &str, height: u64) -> Result<Option<Balances>> {
        if height == 0 {
            return Ok(None);
        }
        match self.balances(&chain.clone().at(Some(height)), account).await {
            Err(error) if error.to_string().contains("failed to load state") => Ok(None),
            balances => balances.map(Some),
        }
    }

    async fn balances(&self, chain: &Chain, account: &str) -> Result<Balances> {
        let query = Cw20QueryMsg::Balance { address: account.into() };
        let balance_of = async |token: &str| match chain.smart::<BalanceResponse>(token, &query).await {
            Ok(response) => Ok((AssetUnchecked::cw20(token), response.balance.into())),
            // The token is younger than this block.
            Err(Error::NotFound(why)) if why.contains("no such contract") => {
                Ok((AssetUnchecked::cw20(token), Int512::zero()))
            }
            Err(error) => Err(error),
        };
        let (coins, tokens) =
            tokio::try_join!(chain.balances(account), together(self.tokens().map(balance_of)))?;
        let mut balances = Balances::new();
        for coin in coins {
            let amount: Uint256 = coin
                .amount
                .parse()
                .map_err(|e| chain.protocol(format!("the balance of {}: {e}", coin.denom)))?;
            if let Some(id) = self.covered(&AssetUnchecked::Native(coin.denom)) {
                add(&mut balances, &id, amount.into());
            }
        }
        for (id, amount) in tokens {
            add(&mut balances, &id, amount);
        }
        Ok(balances)
    }

    /// What tokens gave the account when they were instantiated, by their address. No event names its recipients.
    pub async fn initial_balances(&self, chain: &Chain, account: &str) -> Result<BTreeMap<String, Payment>> {
        let tokens: Vec<&str> =
            self.tokens().filter(|it| !self.is_lp_token(&AssetUnchecked::cw20(*it))).collect();
        let messages = together(tokens.iter().map(|token| chain.instantiation(token))).await?;
        let mut found = BTreeMap::new();
        for (token, message) in tokens.into_iter().zip(messages) {
            let id = AssetUnchecked::cw20(token);
            let lists = ["distribution", "initial_balances"].into_iter().filter_map(|name| message.get(name));
            let entries = lists.filter_map(|list| serde_json::from_value::<Vec<Cw20Coin>>(list.clone()).ok());
            if let Some(entry) = entries.flatten().find(|entry| entry.address == account) {
                found.insert(token.into(), Payment::new(None, Some(account), id, entry.amount.into()));
            }
        }
        Ok(found)
    }
}
