import assert from "node:assert/strict";
import { join } from "node:path";
import { it } from "node:test";
import type { Hex } from "viem";
import { inCheckout } from "../../src/dev/checkout.ts";
import type { LocalEvm } from "../../src/dev/local-evm.ts";
import { addHyperlane } from "../../src/dev/local-mars.ts";
import { Processes } from "../../src/dev/processes.ts";
import { prefixed } from "../../src/hex.ts";
import { findTransaction } from "../../src/mars-end.ts";
import { cheatAround, ON_EVM, ON_MARS } from "./forgery.ts";
import { HOLDER, PORT_OFFSET, USDM, World } from "./world.ts";

const MAX_GAS = 250_000;
/** Not the embedded chain's, with which it shares the anvil chain. */
const DOMAIN = 31_340;

export function realNode(home: string, evm: LocalEvm): void {
  it(`USDM leaves marschaind and returns, for under ${MAX_GAS} gas each way`, async (test) => {
    const processes = new Processes();
    const network = (...args: string[]) =>
      processes.run("scripts/network", inCheckout("scripts/network"), [...args, "--home", home]);
    test.after(() => network("down"));
    await network("up", "--mars-chain", "--only", "1", "--port-offset", `${PORT_OFFSET}`);
    const mars = await addHyperlane(processes, join(home, "client"), DOMAIN);
    const world = await World.open(mars, [evm]);
    const route = world.route(evm.name);
    const assertCheap = async (action: string, hash: Hex) => {
      const gas = Number((await findTransaction(mars.client, hash))?.tx_result.gas_used);
      test.diagnostic(`${action}: ${gas} gas`);
      assert(gas < MAX_GAS, `${action} took ${gas} gas`);
    };

    const sent = await world.send(route, 100n * USDM);
    await assertCheap("sending", sent.hash);
    await cheatAround(sent, mars.validators, ON_EVM, () => world.deliver(sent));

    const [balance, burned] = [await world.balance(), await world.burn(route, 40n * USDM)];
    await cheatAround(burned, evm.validators, ON_MARS, async () =>
      assertCheap("delivering", prefixed((await world.deliver(burned)).hash)),
    );
    assert.equal(await world.balance(), balance + 40n * USDM);
    assert.equal(await route.abroad.token.balance(HOLDER.address), 60n * USDM);
  });
}
