//! Chooses the coin and the gas price in which a transaction pays its fee.

use cosmwasm_std::Uint128;
use mars_client::Kind;
use mars_client::coins::{Affordable, Lookup, Prepared};
use mars_client::network::{FeeToken, GasPrice};
use mars_client::plan::Reason;
use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::tx::{FeeChoice, Gas, Signer, TxOptions};

use super::flags::TxFlags;
use crate::context::Context;
use crate::failure::Failure;

/// More than any transaction of the protocol uses. Who can pay for this needs no estimate to choose a coin.
const AMPLE_GAS: u64 = 25_000_000;
/// What paying a fee adds to a simulation without one, at most.
const FEE_GAS: Uint128 = Uint128::new(30_000);

pub struct Choice {
    pub options: TxOptions,
    pub shortage: Option<Shortage>,
    /// Whether the account can pay only the listed price.
    pub is_below_market: bool,
}

/// The messages leave too little for the only fee that the account can pay.
pub struct Shortage {
    pub fee: Coin,
    /// What they may spend of that coin.
    pub spendable: Uint128,
}

impl Shortage {
    pub fn reason(self) -> Reason {
        Reason::NoFee { denom: self.fee.denom, fee: self.fee.amount, spendable: self.spendable }
    }
}

impl TxFlags {
    /// The options for the network's first fee coin, unless the flags name another.
    pub async fn current_options(&self, context: &Context) -> Result<TxOptions, Failure> {
        let mut options = self.options(context)?;
        if let FeeChoice::AtPrice(price) = &mut options.fee {
            *price = self.current_price(context, price).await?;
        }
        Ok(options)
    }

    /// A price from the network file gives way to the chain's fee market.
    pub(super) async fn current_price(
        &self,
        context: &Context,
        price: &GasPrice,
    ) -> Result<GasPrice, Failure> {
        match self.listed(context, price)? {
            Some(token) => Ok(context.chain().gas_price_in(token).await?),
            None => Ok(price.clone()),
        }
    }

    /// The price up to which a waiting transaction follows the fee market. None if its fee is fixed.
    pub async fn max_price(
        &self,
        context: &Context,
        options: &TxOptions,
    ) -> Result<Option<GasPrice>, Failure> {
        let FeeChoice::AtPrice(price) = &options.fee else { return Ok(None) };
        let Some(token) = self.listed(context, price)? else { return Ok(None) };
        let max = GasPrice { amount: token.gas_price()?.max_bid(), denom: price.denom.clone() };
        Ok(context
            .chain()
            .quoted_gas_price(&price.denom)
            .await?
            .map(|_| max)
            .filter(|max| max.amount > price.amount))
    }

    /// The network file's entry for the coin, unless the user has set the price or there is no node to ask.
    fn listed<'a>(&self, context: &'a Context, price: &GasPrice) -> Result<Option<&'a FeeToken>, Failure> {
        if self.gas_prices.is_some() || self.lookup() == Lookup::Nothing {
            return Ok(None);
        }
        Ok(context.network_file()?.fees.fee_tokens.iter().find(|token| token.denom == price.denom))
    }
}

pub struct Fees<'a> {
    pub context: &'a Context,
    pub flags: &'a TxFlags,
    pub signer: &'a Signer,
    pub tx: &'a Prepared,
}

impl Fees<'_> {
    /// Takes the first coin that pays the market's price, or else the listed one, which is enough for the
    /// priority lane or a block with room. If none does, the chain says what is missing.
    pub async fn choose(&self) -> Result<Choice, Failure> {
        let (given, coins) = (self.flags.options(self.context)?, self.context.coins());
        let is_offline = self.flags.lookup() == Lookup::Nothing;
        let prices = match &given.fee {
            FeeChoice::Coins(_) if is_offline || self.flags.fee_granter.is_some() => vec![],
            FeeChoice::Coins(fees) => {
                return Ok(Choice {
                    shortage: self.shortage(fees).await?,
                    options: given,
                    is_below_market: false,
                });
            }
            FeeChoice::AtPrice(price) if self.flags.gas_prices.is_some() => vec![price.clone()],
            FeeChoice::AtPrice(_) => coins.gas_prices()?,
        };
        let at = |price: &GasPrice, shortage| Choice {
            options: TxOptions { fee: FeeChoice::AtPrice(price.clone()), ..given.clone() },
            shortage,
            is_below_market: false,
        };
        let mut short = None;
        let mut lower = vec![];
        for listed in prices.iter().filter(|_| !is_offline) {
            let price = &self.flags.current_price(self.context, listed).await?;
            if listed.amount < price.amount {
                lower.push(listed);
            }
            match self.try_price(price, &given).await? {
                (Affordable::Yes, _) => return Ok(at(price, None)),
                (Affordable::NotBoth { spendable }, fee) => {
                    short.get_or_insert_with(|| {
                        at(price, Some(Shortage { fee: coin(price, fee), spendable }))
                    });
                }
                (Affordable::No, _) => {}
            }
        }
        for price in lower {
            let (verdict, fee) = self.try_price(price, &given).await?;
            if verdict == Affordable::Yes {
                return Ok(Choice { is_below_market: true, ..at(price, None) });
            }
            if let Affordable::NotBoth { spendable } = verdict {
                short.get_or_insert_with(|| at(price, Some(Shortage { fee: coin(price, fee), spendable })));
            }
        }
        let first = prices.first().map(|price| at(price, None));
        Ok(short.or(first).unwrap_or(Choice { options: given, shortage: None, is_below_market: false }))
    }

    async fn shortage(&self, fees: &[Coin]) -> Result<Option<Shortage>, Failure> {
        for fee in fees {
            let amount = fee.amount.parse().map_err(Failure::internal)?;
            if let Affordable::NotBoth { spendable } = self.affords(&fee.denom, amount).await? {
                return Ok(Some(Shortage { fee: fee.clone(), spendable }));
            }
        }
        Ok(None)
    }

    /// Returns the verdict and the fee on which it rests.
    async fn try_price(
        &self,
        price: &GasPrice,
        options: &TxOptions,
    ) -> Result<(Affordable, Uint128), Failure> {
        if self.flags.fee_granter.is_some() {
            let fee = self.estimated_fee(price, options).await?;
            return Ok((self.is_granted(coin(price, fee), options).await?, fee));
        }
        for (gas, decisive) in [(AMPLE_GAS, Affordable::Yes), (1, Affordable::No)] {
            let fee = price.times(gas)?;
            if self.affords(&price.denom, fee).await? == decisive {
                return Ok((decisive, fee));
            }
        }
        let fee = self.estimated_fee(price, options).await?;
        Ok((self.affords(&price.denom, fee).await?, fee))
    }

    async fn estimated_fee(&self, price: &GasPrice, options: &TxOptions) -> Result<Uint128, Failure> {
        let priced = TxOptions { fee: FeeChoice::AtPrice(price.clone()), ..options.clone() };
        let gas = match self.signer.estimate(&self.tx.messages, &priced).await {
            // The messages may need the coins of the fee.
            Err(error) if error.kind() == Kind::Rejected => self.gas_limit(options).await?,
            estimate => estimate?.gas_limit,
        };
        Ok(price.times(gas)?)
    }

    async fn affords(&self, denom: &str, fee: Uint128) -> Result<Affordable, Failure> {
        Ok(self
            .context
            .coins()
            .affords(self.context.chain(), self.signer.address().as_ref(), self.tx, denom, fee)
            .await?)
    }

    /// An allowance may be limited to some coins, so the chain is asked.
    async fn is_granted(&self, fee: Coin, options: &TxOptions) -> Result<Affordable, Failure> {
        let gas = Gas::Auto { adjustment: self.flags.gas_adjustment };
        let paying = TxOptions { fee: FeeChoice::Coins(vec![fee]), gas, note: options.note.clone() };
        match self.signer.estimate(&self.tx.messages, &paying).await {
            Ok(_) => Ok(Affordable::Yes),
            Err(error) if error.kind() == Kind::Rejected => Ok(Affordable::No),
            Err(error) => Err(error.into()),
        }
    }

    async fn gas_limit(&self, options: &TxOptions) -> Result<u64, Failure> {
        let adjustment = match options.gas {
            Gas::Exactly(limit) => return Ok(limit),
            Gas::Auto { adjustment } => adjustment,
        };
        let free = TxOptions { fee: FeeChoice::Coins(vec![]), ..options.clone() };
        let estimate = self.signer.estimate(&self.tx.messages, &free).await?;
        let margin = FEE_GAS.checked_mul_ceil(adjustment).ok().and_then(|gas| gas.u128().try_into().ok());
        Ok(estimate.gas_limit.saturating_add(margin.unwrap_or(u64::MAX)))
    }
}

pub fn coin(price: &GasPrice, fee: Uint128) -> Coin {
    Coin { denom: price.denom.clone(), amount: fee.to_string() }
}
