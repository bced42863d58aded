import type { ReactNode } from "preact/compat";
import { MAX_TILLS, tillTag } from "../../actions/till";
import { t } from "../../i18n";
import { useAnswer, useApp, useLive, useProgress } from "../../state/hooks";
import { ActionButton } from "../forms/action-button";

/** All changes to a shop's tills share one place, so that each waits for the one before it. */
export const tillsPlace = (merchant: number): string => `till ${merchant}`;

type Props = {
  merchant: number;
  publicKey: string;
  /** "join" adds this device, whose tag the owner need not compare with another screen. */
  change: "add" | "join" | "remove";
  name?: string | undefined;
  children: ReactNode;
};

/**
 * The owner's button that adds or removes one till. The message replaces the whole list, so one that is built from an
 * old list would bring a removed till back.
 */
export function TillChange({ merchant, publicKey, change, name, children }: Props) {
  const { network } = useApp();
  const { value, error, height = 0 } = useAnswer(network.query("payments", { merchant: { merchant } }));
  const step = useProgress(tillsPlace(merchant));
  const { connection, waking } = useLive();
  if (value === undefined) return null;
  const isCurrent =
    connection === "live" &&
    waking === 0 &&
    error === undefined &&
    (step?.stage !== "done" || height >= step.height);
  const others = value.details.keys.filter((key) => key !== publicKey);
  const adds = change !== "remove";
  const keys = adds ? [...others, publicKey] : others;
  if (keys.length > MAX_TILLS)
    return (
      <p className="note bad">{t("A shop can have {max} tills. Remove one first.", { max: MAX_TILLS })}</p>
    );
  const tag = tillTag(publicKey);
  const facts = [
    { name: t("Shop {merchant}", { merchant }), value: value.details.name },
    { name: adds ? t("Till to add") : t("Till to remove"), value: name ? `${name} (${tag})` : tag },
    { name: t("Tills afterwards"), value: keys.map(tillTag).join(", ") || t("None") },
  ];
  const text = adds
    ? t("It can charge any price in your shop's name, so add only your own staff. It cannot move your money.")
    : t("Nobody will be able to pay its open invoices.");
  // Never a refusal: a wrong clock also looks like a stalled node, and a stolen phone cannot wait.
  const doubt = t(
    "The list of tills may be out of date. Check that “Tills afterwards” has none that you removed.",
  );
  const warning = { text: isCurrent ? text : `${doubt} ${text}`, severe: !isCurrent };
  return (
    <ActionButton
      // Closes a review of an earlier list.
      key={keys.join()}
      place={tillsPlace(merchant)}
      quiet
      statusElsewhere
      review={change === "join" && isCurrent ? "none" : { pays: [], gets: [], facts, warning }}
      calls={[{ contract: network.address("payments"), msg: { update_merchant: { merchant, keys } } }]}
    >
      {children}
    </ActionButton>
  );
}
