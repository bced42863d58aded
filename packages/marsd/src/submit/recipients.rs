//! Applies [the check of recipients](mars_client::recipient) with the policy of the command line.

use mars_client::coins::Lookup;
use mars_client::plan::{Planned, Reason};
use mars_client::recipient::{self, Check, Gifts, Recipient, Role};
use mars_client::{Any, Error};

use super::flags::TxArgs;
use super::terms::{Gift, NamedGifts};
use crate::context::Context;
use crate::failure::Failure;

impl TxArgs {
    /// Every transaction's recipients are checked. A command that names one passes its `--gift` on through this.
    pub fn accepting(self, gifts: impl Into<Gifts>) -> Self {
        Self { gifts: gifts.into(), ..self }
    }

    pub(super) async fn check_recipients(&self, context: &Context, messages: &[Any]) -> Result<(), Failure> {
        let recipients = recipient::in_messages(context.network(), messages);
        context.notify(
            &check(context, self.flags.lookup(), self.gifts.clone()).require_safe(&recipients).await?,
        );
        Ok(())
    }
}

impl From<Gift> for Gifts {
    fn from(gift: Gift) -> Self {
        gift.gift.into()
    }
}

impl Gift {
    /// The result of a plan that another chain will deliver, in a memo.
    pub async fn unsent<T>(self, context: &Context, planned: Planned<T>) -> Result<T, Failure> {
        let recipients =
            planned.as_ref().map(|plan| recipient::in_messages(context.network(), &plan.messages));
        self.check(context, &recipients.unwrap_or_default()).await?;
        context.quoted(planned)
    }

    /// For recipients that are in no transaction of this command, such as those of an airdrop.
    pub async fn check(self, context: &Context, recipients: &[Recipient]) -> Result<(), Failure> {
        context.notify(&check(context, Lookup::Balances, self.into()).require_safe(recipients).await?);
        Ok(())
    }
}

impl NamedGifts {
    pub fn resolve(&self, context: &Context) -> Result<Gifts, Failure> {
        self.gift.iter().map(|account| context.address(account)).collect::<Result<_, _>>().map(Gifts::Only)
    }

    /// Checks the payees of a list, so that a refusal says which one it is about, like "line 3".
    pub async fn check(
        &self,
        context: &Context,
        lookup: Lookup,
        payees: &[(String, &str)],
    ) -> Result<(), Failure> {
        let check = check(context, lookup, self.resolve(context)?);
        for (place, address) in payees {
            if let Err(error) = check.require_safe(&[Recipient::new(Role::Payee, address)]).await {
                let Error::Recipient(risk) = error else { return Err(error.into()) };
                return Err(context.declined(Reason::ListedRecipient { place: place.clone(), risk: *risk }));
            }
        }
        Ok(())
    }
}

fn check(context: &Context, lookup: Lookup, gifts: Gifts) -> Check<'_> {
    let chain = (lookup != Lookup::Nothing).then(|| context.chain());
    Check::new(context.network()).on(chain).accepting(gifts).refusing_unknown_contracts()
}
