//! USDM and XMS as one balance, although each can be a cw20 token and a bank coin.
//!
//! Write messages in the form that their recipient takes, and pass them through [`Coins::prepare`]. On a network
//! without coins, that changes nothing and sends no query.

mod fee;
mod funding;
mod funds;
mod payouts;
mod price_limit;
mod top_ups;

use std::collections::BTreeMap;

use cosmrs::proto::cosmos::base::v1beta1::Coin;
use cosmrs::{AccountId, Any};
use cosmwasm_std::Uint128;
use cw20::BalanceResponse;
use futures_util::future::join_all;
use futures_util::{join, try_join};
use mars_types::token::{ExecuteMsg, QueryMsg};
use mars_types::{AssetUnchecked, treasury};
use serde_json::Value;

pub use self::fee::Affordable;
pub use self::funds::Funds;
pub use self::price_limit::max_gas_price;
use crate::chain::{Chain, together};
use crate::network::names::TREASURY;
use crate::network::{Asset, Network};
use crate::tx::{Signer, TxOptions, authz, message};
use crate::{Error, Result};

/// Addresses of contracts are longer.
const KEY_ADDRESS_BYTES: usize = 20;

/// Which accounts hold their USDM and XMS as coins: `mars.convert` in the network file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Convert {
    Never,
    /// Accounts that have no other coin for fees.
    AsNeeded,
    Always,
}

/// The node queries allowed while preparing a transaction.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Lookup {
    Nothing,
    Balances,
    /// Also look up the transaction's recipients, which requires a simulation.
    Payouts,
}

/// A token and its coin.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Pair<'a> {
    /// Address of the contract.
    pub token: &'a str,
    pub denom: &'a str,
}

impl Pair<'_> {
    pub fn coin(self, amount: Uint128) -> Coin {
        Coin { denom: self.denom.into(), amount: amount.to_string() }
    }

    /// The message that turns tokens of `owner` into coins, by default all.
    fn lock(self, owner: &str, amount: Option<Uint128>) -> Result<Any> {
        message::execute(owner, self.token, &ExecuteMsg::ToCoins { amount, recipient: None }, vec![])
    }

    async fn holding(self, chain: &Chain, account: &str) -> Result<Holding> {
        let (tokens, coins) =
            try_join!(token_balance(chain, account, self.token), coin_balance(chain, account, self.denom))?;
        Ok(Holding { tokens, coins })
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Holding {
    tokens: Uint128,
    coins: Uint128,
}

/// The messages of a transaction, ready to be signed.
#[derive(Debug, Clone)]
pub struct Prepared {
    pub messages: Vec<Any>,
    /// The signer's total spending in tokens and coins, by denom.
    spending: BTreeMap<String, Uint128>,
    /// Whether [`Coins::follow_up`] still has to look for payees.
    awaits_follow_up: bool,
}

/// The tokens of a network that are coins too.
#[derive(Debug, Clone, Copy)]
pub struct Coins<'a> {
    network: &'a Network,
}

impl<'a> Coins<'a> {
    pub fn of(network: &'a Network) -> Self {
        Self { network }
    }

    /// The tokens whose coins are open, USDM first.
    pub fn pairs(self) -> impl Iterator<Item = Pair<'a>> {
        ["usdm", "xms"].into_iter().filter_map(move |name| {
            let denom = self.network.mars.other.get("coins")?.get(name)?.as_str()?;
            Some(Pair { token: &self.network.mars.contracts.get(name)?.address, denom })
        })
    }

    /// Finds a pair by its token or by its coin.
    pub fn pair(self, asset: &AssetUnchecked) -> Option<Pair<'a>> {
        self.pairs().find(|pair| match asset {
            AssetUnchecked::Native(denom) => pair.denom == denom,
            AssetUnchecked::Cw20(token) => pair.token == token,
        })
    }

    /// The denom under which the bank module knows an asset. None for a token without a coin.
    pub fn denom(self, asset: &AssetUnchecked) -> Option<String> {
        match asset {
            AssetUnchecked::Native(denom) => Some(denom.clone()),
            token => self.pair(token).map(|pair| pair.denom.into()),
        }
    }

    /// The network file's entry for a coin, or for the token behind it.
    pub fn asset(self, denom: &str) -> Option<&'a Asset> {
        match self.pair(&AssetUnchecked::native(denom)) {
            Some(pair) => self.network.cw20_asset(pair.token),
            None => self.network.native_asset(denom),
        }
    }

    /// An account's balance of any asset, counting both tokens and coins.
    pub async fn balance(self, chain: &Chain, account: &str, asset: &AssetUnchecked) -> Result<Uint128> {
        match (self.pair(asset), asset) {
            (Some(pair), _) if pair.token != account => {
                // A conversion between the two queries would count twice, or not at all.
                let Holding { tokens, coins } = pair.holding(&chain.pinned().await?, account).await?;
                Ok(tokens.saturating_add(coins))
            }
            (_, AssetUnchecked::Native(denom)) => coin_balance(chain, account, denom).await,
            (_, AssetUnchecked::Cw20(token)) => token_balance(chain, account, token).await,
        }
    }

    /// Whether an account's USDM and XMS are kept as coins. Those of a contract never are.
    pub async fn converts_for(self, chain: &Chain, account: &str, lookup: Lookup) -> Result<bool> {
        if !is_key_address(account) {
            return Ok(false);
        }
        let convert = self.convert()?;
        if convert != Convert::AsNeeded || lookup == Lookup::Nothing {
            return Ok(convert == Convert::Always);
        }
        let denoms = self.network.fees.fee_tokens.iter().map(|fee| &fee.denom);
        let others = denoms.filter(|denom| self.pair(&AssetUnchecked::native(*denom)).is_none());
        let balances = together(others.map(|denom| coin_balance(chain, account, denom))).await?;
        Ok(balances.iter().all(Uint128::is_zero))
    }

    /// Reads what any transaction of this account needs before its simulation; see [`Chain::reading_ahead`].
    pub async fn read_ahead(self, chain: &Chain, signer: &str) {
        let fees =
            self.network.fees.fee_tokens.iter().map(async |fee| {
                join!(chain.balance(signer, &fee.denom), chain.quoted_gas_price(&fee.denom))
            });
        let (fees, holdings) =
            (join_all(fees), join_all(self.pairs().map(|pair| pair.holding(chain, signer))));
        // The gas limit of a call to the treasury depends on its assets.
        let treasury = self.network.contract(TREASURY).ok();
        let assets = treasury.map(|it| chain.smart::<Value>(&it.address, &treasury::QueryMsg::Assets {}));
        let _ = join!(chain.status(), chain.account(signer), fees, holdings, join_all(assets));
    }

    /// Adds the conversions that `messages` need, and those that let their payees spend what they receive.
    ///
    /// With a `granter`, the messages are the granter's and are sent through its authz grant. Only what they lack
    /// is converted then, because a grant may not cover more.
    pub async fn prepare(
        self,
        signer: &Signer,
        granter: Option<&AccountId>,
        messages: Vec<Any>,
        lookup: Lookup,
    ) -> Result<Prepared> {
        let mut tx = self.fund(signer, granter, messages, lookup).await?;
        self.follow_up(signer, &mut tx, &TxOptions::free()).await?;
        Ok(tx)
    }

    /// The first half of [`Coins::prepare`], which needs no simulation.
    pub async fn fund(
        self,
        signer: &Signer,
        granter: Option<&AccountId>,
        mut messages: Vec<Any>,
        lookup: Lookup,
    ) -> Result<Prepared> {
        let (chain, sender) = (signer.chain(), granter.unwrap_or(signer.address()).as_ref());
        let mut spending = funding::spending(self, &messages);
        let converts_itself = messages.iter().any(|message| funding::is_conversion(self, message));
        for pair in self.pairs().filter(|_| !converts_itself) {
            let Some(spent) = spending.get_mut(pair.denom) else { continue };
            let minted = funding::minted_first(self, pair, &messages).unwrap_or_default();
            *spent = spent.saturating_sub(minted);
            let holding = match lookup {
                Lookup::Nothing => None,
                _ => Some(pair.holding(chain, sender).await?),
            };
            if granter.is_none() && self.converts_for(chain, sender, lookup).await? {
                let has_tokens = holding.is_none_or(|holding| !holding.tokens.is_zero());
                messages = funding::with_coins(pair, sender, has_tokens, &messages)?;
            } else if let Some(holding) = holding {
                let holding = Holding { tokens: holding.tokens.saturating_add(minted), ..holding };
                messages = funding::with_tokens(pair, sender, holding, &messages)?;
            }
        }
        if granter.is_some() {
            messages = vec![authz::exec(signer.address().as_ref(), messages)];
            spending.clear();
        }
        let awaits_follow_up =
            lookup == Lookup::Payouts && !converts_itself && self.convert()? != Convert::Never;
        Ok(Prepared { messages, spending, awaits_follow_up })
    }

    /// For messages that are known to pay the signer USDM: adds the conversion that [`Coins::follow_up`] would add only
    /// after a simulation, and at the cost of another.
    pub async fn expect_usdm(self, signer: &Signer, tx: &mut Prepared) -> Result<()> {
        let (own, usdm) = (signer.address().as_ref(), self.network.contract("usdm").ok());
        if let Some(pair) = usdm.and_then(|usdm| self.pair(&AssetUnchecked::cw20(&usdm.address)))
            && tx.awaits_follow_up
            && self.converts_for(signer.chain(), own, Lookup::Balances).await?
        {
            payouts::convert(pair, own, &mut tx.messages)?;
        }
        Ok(())
    }

    /// The second half, which finds the payees. With the options of the real transaction and a
    /// [remembering](Chain::remembering) client, its simulation serves for the gas too.
    pub async fn follow_up(self, signer: &Signer, tx: &mut Prepared, options: &TxOptions) -> Result<()> {
        if std::mem::take(&mut tx.awaits_follow_up) {
            payouts::follow_up(self, signer, options, &mut tx.messages).await?;
        }
        Ok(())
    }

    fn convert(self) -> Result<Convert> {
        match self.pairs().next().and(self.network.mars.other.get("convert")) {
            None | Some(Value::Bool(false)) => Ok(Convert::Never),
            Some(Value::Bool(true)) => Ok(Convert::Always),
            Some(value) if value == "as_needed" => Ok(Convert::AsNeeded),
            Some(value) => Err(Error::Config(format!(
                "mars.convert in the network file is {value}, expected true, false or \"as_needed\""
            ))),
        }
    }
}

fn is_key_address(account: &str) -> bool {
    account.parse::<AccountId>().is_ok_and(|id| id.to_bytes().len() == KEY_ADDRESS_BYTES)
}

async fn coin_balance(chain: &Chain, account: &str, denom: &str) -> Result<Uint128> {
    chain.balance(account, denom).await?.amount.parse().map_err(|error| Error::Protocol {
        node: chain.node().into(),
        reason: format!("the balance of {denom}: {error}"),
    })
}

async fn token_balance(chain: &Chain, account: &str, token: &str) -> Result<Uint128> {
    let query = QueryMsg::Balance { address: account.into() };
    Ok(chain.smart::<BalanceResponse>(token, &query).await?.balance)
}
