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
import { verify } from "../../src/verify/verify.ts";
import { Agent } from "./agent.ts";
import { followTree, relay, startValidator } from "./agent-requests.ts";
import { cheatAround, ON_EVM, ON_MARS } from "./forgery.ts";
import { HOLDER, PORT_OFFSET, USDM, World } from "./world.ts";

const MAX_GAS = 250_000;
/** Not the embedded chain's, with which it shares the anvil chain. */
const DOMAIN = 31_340;
/** In scripts/network. */
const RPC_TO_GRPC_PORT = 20;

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
    assert.equal(await route.remote.token.balance(HOLDER.address), 60n * USDM);
    const report = await verify(mars.client, evm.client, { registry: evm.registry.folder });
    assert.equal(report.verdict, "ok", JSON.stringify(report.results));
    assert.doesNotMatch(report.questions.join(), /could hide/);

    await test.test("it serves the requests of Hyperlane's agents, with our settings", async () => {
      const grpc = new URL(mars.client.rpc.address);
      grpc.port = `${Number(grpc.port) + RPC_TO_GRPC_PORT}`;
      const agent = new Agent(mars, grpc.origin);
      const { simulated, used } = await startValidator(agent, mars);
      test.diagnostic(`announcing: ${simulated} gas simulated, ${used} used`);
      await followTree(agent, [sent, await world.send(route, USDM), await world.send(route, USDM)]);
      await relay(agent, await world.burn(route, USDM), evm.validators);
    });
  });
}
