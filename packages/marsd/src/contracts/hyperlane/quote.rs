//! The checks of an outbound transfer, which `send` and `quote` share.

use clap::Args;
use cosmwasm_std::Uint128;
use mars_client::interchain::hyperlane::{Hyperlane, Quote, address, solana};
use mars_client::plan::{Declined, Reason};
use mars_client::recipient::{Recipient, Role, is_burn_address};
use mars_types::hyperlane::RouteResponse;
use mars_types::{Refusal, RefusalCode};

use crate::context::Context;
use crate::failure::Failure;
use crate::submit::terms::Gift;

#[derive(Debug, Args)]
pub struct Destination {
    /// Name or domain of the other chain, like ethereum; marsd query hyperlane routes lists them
    pub chain: String,
    /// Recipient's address on that chain
    pub address: String,
    /// On Solana, accept a recipient that has no key, like the vault of a multisig
    #[arg(long)]
    pub allow_off_curve: bool,
    #[command(flatten)]
    pub gift: Gift,
}

impl Destination {
    /// Finds the route, and warns if USDM could not come back over it.
    pub fn route<'a>(
        &self,
        context: &Context,
        contract: &'a Hyperlane,
    ) -> Result<&'a RouteResponse, Failure> {
        let route = contract.route(&self.chain)?;
        if route.home_paused {
            context.warn(format!(
                "returns from {} are paused, so this USDM cannot come back until the pause ends",
                route.terms.name
            ));
        }
        Ok(route)
    }

    pub async fn quote(
        &self,
        context: &Context,
        contract: &Hyperlane,
        route: &RouteResponse,
        amount: Uint128,
    ) -> Result<Quote, Failure> {
        self.gift.check(context, &[Recipient::new(Role::Remote, &self.address)]).await?;
        let quote = contract.quote_gift(context.chain(), route, &self.address, amount).await?;
        let quote = quote.map_err(|refusal| explained(route, refusal))?;
        if route.terms.address_bytes != address::EVM_BYTES {
            self.require_solana_wallet(&quote).map_err(|reason| context.declined(reason))?;
        }
        Ok(quote)
    }

    fn require_solana_wallet(&self, Quote { route, recipient, .. }: &Quote) -> Result<(), Declined> {
        let has_key = recipient.to_array().is_ok_and(|recipient| solana::is_on_curve(&recipient));
        if *recipient == route.terms.tree {
            Err(Reason::SolanaMailbox(address::show(recipient)).into())
        } else if has_key || self.allow_off_curve || is_burn_address(&self.address) {
            Ok(())
        } else {
            Err(Reason::SolanaWithoutKey(address::show(recipient)).into())
        }
    }
}

fn explained(RouteResponse { terms, .. }: &RouteResponse, mut refusal: Refusal) -> Failure {
    let advice = if refusal.code == RefusalCode::RouteLimit && terms.out.is_zero() {
        // The usual advice is to wait for the limit to refill.
        Some(format!("the route to {} is closed; only the MarsDAO can open it", terms.name))
    } else if refusal.value == terms.router.to_hex() {
        refusal.value = address::show(&terms.router);
        Some(format!("that is USDM's own contract on {}, where it would be lost; name a wallet", terms.name))
    } else {
        // A padded recipient, which could pass for a number.
        if refusal.value.len() == 2 * terms.router.len() {
            refusal.value.insert_str(0, "0x");
        }
        None
    };
    Failure::WouldRefuse { refusal: Box::new(refusal), advice }
}
