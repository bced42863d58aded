import { expect, test } from "vitest";

import { sees } from "../act";
import { Stage } from "../stage";

/** Below the range that the system hands out, so that no other process gets them while the node is down. */
const PORTS = { rpc: 29_007, rest: 3_667 };

test("without the node the last figures stay, and updates resume by themselves", async () => {
  const stage = await Stage.begin(PORTS);
  try {
    const page = await stage.open("/");
    await sees(page, "Cash out at any time, for 0.05\u00a0%");
    await stage.chain.kill();
    await sees(page, "Node unreachable");
    expect(await page.locator(".backing h2").first().innerText()).toBe(
      "Cash out at any time, for 0.05\u00a0%",
    );
    await stage.chain.restart();
    await page.getByText(/^Block \d/).waitFor();
  } finally {
    await stage.end();
  }
});
