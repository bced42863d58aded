import { remoteRoute } from "mars-sdk/hyperlane";
import { expect, test } from "vitest";
import { marsChain, network } from "../../../../sdk/test/hyperlane";
import { textOf } from "../../test/render";
import { SendDesk } from "./send-desk";
import type { Evm } from "./use-evm";

test("the form warns only while the other chain has more USDM than the route's escrow", async () => {
  const route = await remoteRoute(marsChain(), network, 1);
  const evm = { wallets: [], chain: {} } as unknown as Evm;
  const shown = (loads: Record<string, bigint>) =>
    textOf(<SendDesk route={route} evm={evm} />, { answers: {}, now: 0, loads });
  expect(shown({ "supply on": route.escrow + 2_000_000n })).toContain(
    "You could lose any USDM that you send to Ethereum. This route holds 2 USDM less than it owes",
  );
  expect(shown({ "supply on": route.escrow })).not.toContain("could lose");
  expect(shown({})).not.toContain("could lose");
});
