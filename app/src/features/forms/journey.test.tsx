import { expect, test } from "vitest";
import type { Fate } from "../../chain/packets";
import { formatTime } from "../../money/time";
import { AppContext, useApp } from "../../state/hooks";
import { textOf } from "../../test/render";
import { Journey } from "./journey";

const NOW = 1_800_000_000;
const packet = {
  channel: "channel-0",
  farChannel: "channel-1",
  sequence: "1",
  denom: "uusdc",
  amount: 4_500_000n,
  sender: "noble1me",
  receiver: "mars1gateway",
  timeout: NOW + 2_400,
};
const shown = (memo: string, fate: Fate = { stage: "sent", events: [] }): string =>
  textOf(<Journey packet={{ ...packet, memo }} />, {
    answers: {},
    loads: { reach: { chains: [] }, fate },
    now: NOW,
  });
const paying = (action: string, expiry: unknown): string =>
  JSON.stringify({ mars: { action: { [action]: { invoice: { expiry } } } } });

test.each(["pay", "buy_and_pay"])("an order to %s must arrive before its invoice expires", (action) => {
  expect(shown(paying(action, NOW + 300))).toContain(`arrives by ${formatTime(NOW + 300, NOW)}`);
  expect(shown(paying(action, NOW - 1))).toContain("Overdue");
});

test.each(["", "null", paying("pay", "soon"), paying("pay", NOW + 9_000)])(
  "the timeout holds for the memo '%s'",
  (memo) => {
    expect(shown(memo)).toContain(`arrives by ${formatTime(packet.timeout, NOW)}`);
  },
);

test("the refund of a second payment says that the invoice was paid", () => {
  const value = "duplicate: a payment for this invoice already exists (value tea, limit once)";
  const events = [{ type: "ibc_dest_callback", attributes: [{ key: "callback_error", value }] }];
  expect(shown("", { stage: "refunded", events })).toContain(
    "Refunded This invoice is already paid. 4.5 USDC went back",
  );
});

test.each([
  ["transfer is restricted by EVM hook: restricted action", "The coin's issuer has blocked this transfer."],
  [
    "transfer is restricted by EVM hook: panic during EVM hook: types.ErrorOutOfGas",
    "the other chain rejected it.",
  ],
])("a refund after '%s' gives its reason", (value, reason) => {
  const attributes = [{ key: "ibccallbackerror-error", value }];
  const events = [{ type: "ibccallbackerror-fungible_token_packet", attributes }];
  expect(shown("", { stage: "refunded", events })).toContain(`Refunded ${reason}`);
});

/** An overdue transfer from another chain to the protocol's. */
function Inbound({ denom }: { denom: string }) {
  const app = useApp();
  return (
    <AppContext value={{ ...app, home: app }}>
      <Journey packet={{ ...packet, denom, memo: "", timeout: NOW }} />
    </AppContext>
  );
}

test.each([
  ["rejected", "uusdc", true, "Your refund waits for the issuer to end a freeze."],
  ["sent", "uusdc", true, "your refund waits for the issuer to end a freeze."],
  ["rejected", "uusdc", false, "Your refund is on its way"],
  ["rejected", "transfer/channel-0/uxms", true, "Your refund is on its way"],
])("the refund of a %s transfer of %s, with a freeze: %s", (stage, denom, frozen, text) => {
  const loads = { fate: { stage, events: [] }, freeze: { transfer: frozen ? "frozen" : "allowed" } };
  expect(textOf(<Inbound denom={denom} />, { answers: {}, loads, now: NOW })).toContain(text);
});
