// The check of recipients that every message passes before it is signed.

import type { Message } from "../message.js";
import type { Network } from "../network.js";
import { assertNoLoss, type GiftOptions } from "./loss.js";
import { type Recipient, recipientsOf } from "./walk.js";

/** The recipients of the messages that are no gifts. Throws for one that is known to lose funds without asking a node. */
export function checkRecipients(
  network: Network | undefined,
  sender: string,
  messages: Message[],
): Recipient[] {
  return messages.flatMap((message) => {
    if (message.gift) return [];
    const { recipients, unread } = recipientsOf(network, sender, message);
    for (const { address, role } of recipients) assertNoLoss(network, address, role);
    if (unread)
      throw new RangeError(
        `A message is ${unread}, so its recipients cannot be checked. The option gift accepts that.`,
      );
    return recipients;
  });
}

/** For the functions that build a message: marks it as a gift, or checks it as far as one can without a node. */
export function checked<M extends Message>(
  network: Network | undefined,
  message: M,
  { gift }: GiftOptions = {},
): M {
  if (gift) return { ...message, gift };
  checkRecipients(network, "", [message]);
  return message;
}
