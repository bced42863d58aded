import type { Event } from "mars-sdk";
import { type DropNames, describe } from "../../chain/describe";
import { isSignedBy } from "../../chain/moves";
import { ownPart } from "../../chain/own-part";
import { useApp } from "../../state/hooks";
import { useFindPurchase } from "../payments/purchases";
import { paymentIn } from "./shop-payment";

type Reading = {
  /** The account signed it, or this device ordered the payment from another chain. */
  isOwn: boolean;
  concernsYou: boolean;
  told: string[];
};

/** Reads a transaction's events from an account's point of view. */
export function useReader(you: string | undefined): (events: Event[], drops?: DropNames) => Reading {
  const { network } = useApp();
  const findPurchase = useFindPurchase();
  return (events, drops) => {
    const payment = paymentIn(network, events);
    const isOrdered = payment && payment.buyer === you && findPurchase(payment.buyer, payment);
    if (isOrdered || (you && isSignedBy(events, you))) {
      // One transaction can concern many accounts, so the reader's part comes first.
      const isYours = ({ attributes }: Event) => Number(attributes.some(({ value }) => value === you));
      const sorted = events.toSorted((a, b) => isYours(b) - isYours(a));
      return { isOwn: true, concernsYou: true, told: describe(network, sorted, you, drops) };
    }
    const { stories = [], transfers = [] } = you ? ownPart(network, events, you) : {};
    const part = [...stories, ...transfers];
    const concernsYou = part.length > 0;
    return {
      isOwn: false,
      concernsYou,
      told: concernsYou ? part : describe(network, events, undefined, drops),
    };
  };
}
