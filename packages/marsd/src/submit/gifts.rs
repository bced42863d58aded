//! Guards against paying burn addresses, and contracts that would not credit anyone.

use mars_client::Kind;
use mars_client::coins::Lookup;
use mars_client::network::names::{DAO, GATEWAY, HYPERLANE, STAKING, SWAP, TREASURY};
use mars_client::tx::recipient::is_burn_address;
use mars_inspect::recipient::{burn_address, is_delegator, lost_in, may_be_contract, passive_account};

use crate::context::Context;
use crate::failure::Failure;
use crate::submit::flags::TxFlags;
use crate::submit::terms::{Gift, Gifts};

/// Like [`lost_in`], but only warns of a delegator, which takes transfers on purpose.
pub fn refused_payee(context: &Context, address: &str) -> Option<String> {
    let name = lost_in(context, address)?;
    if is_delegator(&name) {
        context.say(format!("warning: anything sent to {name} will belong to the MarsDAO"));
        return None;
    }
    Some(name)
}

impl Gift {
    /// Resolves an account that will receive coins or tokens.
    pub fn payee(self, context: &Context, account: &str) -> Result<String, Failure> {
        let address = context.address(account)?;
        self.check(refused_payee(context, &address)).map(|()| address)
    }

    /// Resolves an account that will hold what it has to claim or use itself: notes, grants, rewards, NFTs.
    pub fn holder(self, context: &Context, account: &str) -> Result<String, Failure> {
        let address = context.address(account)?;
        self.check(passive_account(context, &address)).map(|()| address)
    }

    /// Resolves an account that will receive USDM or XMS as coins, which no contract of the protocol counts.
    pub fn coin_holder(self, context: &Context, account: &str) -> Result<String, Failure> {
        let address = self.holder(context, account)?;
        if context.name(&address) == DAO && !self.gift {
            return Err(Failure::Guarded {
                message: "the MarsDAO would need a proposal to turn these coins back into tokens".into(),
                hint: "marsd tx token send gives it tokens; to proceed anyway, add --gift".into(),
            });
        }
        Ok(address)
    }

    /// Checks a recipient on another chain.
    pub fn on_remote_chain(self, address: &str) -> Result<(), Failure> {
        self.check(is_burn_address(address).then(|| burn_address(address)))
    }

    /// Checks a plain transfer.
    pub async fn transfer(
        self,
        context: &Context,
        flags: &TxFlags,
        recipient: &str,
        amounts: &str,
    ) -> Result<(), Failure> {
        self.transfer_with(context, flags.lookup(), recipient, amounts).await
    }

    async fn transfer_with(
        self,
        context: &Context,
        lookup: Lookup,
        recipient: &str,
        amounts: &str,
    ) -> Result<(), Failure> {
        if !self.gift {
            assert_not_lost(context, recipient, amounts, "--gift")?;
        }
        self.unlisted_contract(context, lookup, recipient).await
    }

    /// Refuses a contract that the network file does not list, because nothing says that it credits the sender.
    pub async fn unlisted_contract(
        self,
        context: &Context,
        lookup: Lookup,
        recipient: &str,
    ) -> Result<(), Failure> {
        let is_offline = lookup == Lookup::Nothing;
        if self.gift || is_offline || !may_be_contract(recipient) || context.name(recipient) != recipient {
            return Ok(());
        }
        match context.chain().contract_info(recipient).await {
            Ok(_) => Err(Failure::Guarded {
                message: format!(
                    "the whole amount may be lost: {recipient} is a contract, and most credit nobody for a plain transfer"
                ),
                hint: "to deposit, send the contract's own message with marsd tx wasm execute, or tx token send --msg; \
                       if it is a wallet, such as a multisig or a DAO, add --gift"
                    .into(),
            }),
            // Other accounts have long addresses too, such as interchain accounts.
            Err(error) if error.kind() == Kind::NotFound => Ok(()),
            Err(error) => Err(error.into()),
        }
    }

    fn check(self, contract: Option<String>) -> Result<(), Failure> {
        match contract {
            Some(contract) if !self.gift => Err(Failure::Guarded {
                message: format!("anything sent to {contract} would be lost: it does not credit anyone"),
                hint: "choose another recipient; to proceed anyway, add --gift".into(),
            }),
            _ => Ok(()),
        }
    }
}

impl Gifts {
    /// Checks one of several plain transfers. `place` says which.
    pub async fn transfer(
        &self,
        context: &Context,
        lookup: Lookup,
        place: &str,
        recipient: &str,
        amounts: &str,
    ) -> Result<(), Failure> {
        let accepted: Vec<String> =
            self.gift.iter().map(|account| context.address(account)).collect::<Result<_, _>>()?;
        let gift = Gift { gift: accepted.iter().any(|address| address == recipient) };
        gift.transfer_with(context, lookup, recipient, amounts).await.map_err(|failure| match failure {
            Failure::Guarded { message, hint } => Failure::Guarded {
                message: format!("{place}: {message}"),
                hint: format!("{hint} {}", context.name(recipient)),
            },
            other => other,
        })
    }
}

/// Fails if the amounts would be lost, and suggests the command that was probably intended, or the `flag` that sends
/// them anyway.
pub fn assert_not_lost(context: &Context, recipient: &str, amounts: &str, flag: &str) -> Result<(), Failure> {
    if context.name(recipient) == DAO {
        context.say(format!(
            "{amounts} will belong to the MarsDAO; for rewards and votes, use marsd tx staking stake"
        ));
    }
    let Some(contract) = refused_payee(context, recipient) else { return Ok(()) };
    if let Some(amount) = context.amounts(amounts)?.first() {
        let token = amount.asset.cw20_address().map(|address| context.name(address)).unwrap_or_default();
        let suggestion = match (contract.as_str(), token.as_str()) {
            (STAKING, "xms") => "to stake it, which earns rewards and votes: marsd tx staking stake",
            (TREASURY, "xms") => "to add it to the redemption reserve: marsd tx treasury fund-reserve",
            (TREASURY, "usdm") => "to redeem it for XMS: marsd tx treasury redeem",
            (TREASURY, _) => {
                "to mint USDM with it: marsd tx treasury mint; to give it as surplus: marsd tx treasury fund-surplus"
            }
            (SWAP, _) => "to swap it: marsd tx swap sell; to provide liquidity: marsd tx swap provide",
            (GATEWAY, _) => "to place an order: marsd tx gateway order",
            (HYPERLANE, "usdm") => {
                "to send it to another chain: marsd tx hyperlane send; to donate it to an escrow: marsd tx hyperlane refill"
            }
            _ => "nobody can use it there",
        };
        return Err(Failure::Guarded {
            message: format!("{amounts} would be lost: {contract} does not credit plain transfers"),
            hint: format!("{suggestion}; to send it anyway, add {flag}"),
        });
    }
    Ok(())
}
