//! Applies [the check of recipients](mars_client::recipient) with the policy of the command line.

use mars_client::coins::Lookup;
use mars_client::plan::{Notice, Planned, Reason};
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
        context.notify(&require_safe(context, self.flags.lookup(), self.gifts.clone(), &recipients).await?);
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

    /// For recipients that are in no transaction of this command, such as the one in a quote.
    pub async fn check(self, context: &Context, recipients: &[Recipient]) -> Result<(), Failure> {
        context.notify(&require_safe(context, Lookup::Balances, self.into(), recipients).await?);
        Ok(())
    }
}

impl NamedGifts {
    pub fn resolve(&self, context: &Context) -> Result<Gifts, Failure> {
        self.gift.iter().map(|account| context.address(account)).collect::<Result<_, _>>().map(Gifts::Only)
    }

    /// Checks the payees of a list, so that a refusal says which one it is about, like "line 3". The notices
    /// are not printed, because a transaction has its own check.
    pub async fn check(
        &self,
        context: &Context,
        lookup: Lookup,
        role: Role,
        payees: &[(String, &str)],
    ) -> Result<Vec<Notice>, Failure> {
        let recipients = Vec::from_iter(payees.iter().map(|(_, address)| Recipient::new(role, address)));
        match require_safe(context, lookup, self.resolve(context)?, &recipients).await {
            Err(Error::Recipient(risk)) => {
                let payee = payees.iter().find(|(_, address)| *address == risk.recipient.address);
                let place = payee.map(|(place, _)| place.clone()).unwrap_or_default();
                Err(context.declined(Reason::ListedRecipient { place, risk: *risk }))
            }
            other => Ok(other?),
        }
    }
}

/// A draft that needs no node still uses one that answers.
async fn require_safe(
    context: &Context,
    lookup: Lookup,
    gifts: Gifts,
    recipients: &[Recipient],
) -> Result<Vec<Notice>, Error> {
    let check =
        Check::new(context.network()).on(Some(context.chain())).accepting(gifts).refusing_unknown_contracts();
    match check.require_safe(recipients).await {
        Err(error) if lookup == Lookup::Nothing && !matches!(error, Error::Recipient(_)) => {
            let mut notices = check.on(None).require_safe(recipients).await?;
            notices.push(Notice::UnknownRecipients { cause: error.to_string() });
            Ok(notices)
        }
        result => result,
    }
}
