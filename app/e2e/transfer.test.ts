// Transfers to another chain, as far as a chain without IBC can show them.

import { expect, test } from "vitest";
import { addressOn } from "../src/actions/addresses";
import { openMore, sees, sign, type } from "./act";
import { openBridge, pretendOrbit, writeState } from "./orbit";
import { staged } from "./stage";

const stage = staged();

test("what the bridge lets pass is shown, transfers are followed, and owed refunds claimed", async () => {
  const { chain } = stage();
  await chain.marsd("tx", "treasury", "mint", "50000USDC", "--from", "minter", "--yes");
  const bridge = await openBridge(chain);
  const usdm = (await chain.network()).mars.contracts.usdm?.address ?? "";
  const owner = await chain.addressOf("minter");
  await chain.marsd("tx", "token", "send", bridge, "3USDM", "--gift", "--from", "minter", "--yes");
  await writeState(chain, bridge, ["owed", usdm, owner], "3000000");
  await writeState(chain, bridge, ["total_owed", usdm], "3000000");

  const page = await stage().open("/mint");
  await pretendOrbit(page, chain, bridge, [
    ["1000000", "sent"],
    ["2000000", "arrived"],
    ["5000000", "expired"],
  ]);
  await page.reload();
  await openMore(page, "Other chains");
  await sees(page, "Send to Orbit");
  await sees(page, "20,000 USDM left");
  const transfer = (amount: string) => page.getByRole("listitem").filter({ hasText: `${amount} USDM to` });
  await transfer("1").getByText("Refunded unless it arrives by").waitFor();
  await transfer("2").getByText("2 USDM arrived on Orbit").waitFor();
  await transfer("5").getByText("Refunded", { exact: true }).waitFor();
  await sign(page, "Claim 3 USDM");
  await sees(page, "You received an outstanding bridge refund. The bridge contract sent 3 USDM to you.");

  await type(page, "You send", "30000");
  await page.getByLabel("To an address on Orbit").fill("orbit1nobody");
  await sees(page, "This is not an address on Orbit.");
  await page.getByLabel("To an address on Orbit").fill(addressOn("orbit", owner));
  await sees(page, "Only 20,000.00 can be transferred right now.");
  await type(page, "You send", "100");

  // The bridge accepts it, and only then the chain cannot send the packet.
  await sees(page, "This transaction would fail.");
  await page.getByText("Details", { exact: true }).click();
  await sees(page, "can't route message of ibc");
  expect(await page.getByRole("button", { name: "Send 100 USDM" }).isDisabled()).toBe(true);
});
