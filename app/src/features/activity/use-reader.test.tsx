import type { Event } from "mars-sdk";
import { expect, test } from "vitest";
import { textOf } from "../../test/render";
import { useReader } from "./use-reader";

const ME = "mars1me";
const event = (type: string, said: Record<string, string>): Event => ({
  type,
  attributes: Object.entries(said).map(([key, value]) => ({ key, value })),
});
const emitted = (name: string, said: Record<string, string>) =>
  event(`wasm-mars_${name}`, { _contract_address: "mars1treasury", amount: "500000000", ...said });

function Reading({ of }: { of: Event[] }) {
  const { concernsYou, told } = useReader(ME)(of);
  return `${concernsYou ? "" : "Unlisted: "}${told.join()}`;
}

const read = (sender: string, ...events: Event[]): string =>
  textOf(<Reading of={[event("message", { action: "execute", sender }), ...events]} />, {
    answers: {},
    now: 0,
  });

test.each([
  emitted("gateway_order", { owner: ME, denom: "uusdc", recipient: "mars1outbox" }),
  emitted("basket_claimed", { owner: ME, usdm: "500000000" }),
  emitted("grant", { account: ME }),
  emitted("airdrop", { account: ME, campaign: "refund.example" }),
  emitted("minted", { owner: ME, token_id: "1" }),
])("$type speaks of you only if you signed it", (named) => {
  expect(read(ME, named)).toMatch(/^You /);
  expect(read("mars1other", named)).toMatch(/^Unlisted: …rs1me /);
  const dust = event("transfer", { sender: "mars1other", recipient: ME, amount: "1uusdc", msg_index: "0" });
  expect(read("mars1other", named, dust)).toBe("…other sent 0.000001 USDC to you");
});

test("a keeper's transaction tells only of your claim, and only the protocol can report it", () => {
  const claim = { owner: ME, paid: "2000000", burned: "1000000" };
  const settled = (change = {}) => emitted("claim_settled", { ...claim, ...change });
  expect(read("mars1keeper", settled({ owner: "mars1ana" }), settled())).toBe(
    "You got 2 XMS for 1 USDM from the queue",
  );
  expect(read("mars1keeper", settled({ _contract_address: "mars1fake" }))).toBe("Unlisted: ");
});
