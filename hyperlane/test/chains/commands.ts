import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { before, it } from "node:test";
import { zeroHash } from "viem";
import { inCheckout, testAccount } from "../../src/dev/checkout.ts";
import { ANVIL_MNEMONIC } from "../../src/dev/test-keys.ts";
import { HOLDER, USDM, type World } from "./world.ts";

/** Runs the command line for the route to Ethereum, in the folder of the key files. */
export function tool(world: World, line: string): Promise<string> {
  const [{ mars }, { evm }] = [world, world.route("ethereum")];
  const env = { ...mars.env, MARS_EVM_RPC: evm.rpc, MARS_EVM_ANNOUNCE: evm.core.validatorAnnounce };
  const args = [inCheckout("hyperlane/src/main.ts"), ...line.split(" ")];
  return mars.processes.run("mars-hyperlane", process.execPath, args, { env, cwd: env.MARSD_HOME });
}

export function commands(world: World): void {
  const route = world.route("ethereum");
  const user = world.user.address;
  before(async () => {
    await writeFile(world.path("evm.key"), ANVIL_MNEMONIC);
    await writeFile(world.path("mars.key"), testAccount("minter").mnemonic);
  });

  it("deliver mints once the validators have signed, and only once", async () => {
    const { hash } = await world.send(route, 5n * USDM);
    const line = `deliver ${hash.slice(2)} --key-file evm.key`;
    await assert.rejects(tool(world, `${line} --allow-files`), /0 of the 3 .* has not published/s);
    await world.agents.sign();
    await assert.rejects(tool(world, line), /needs --allow-files/);
    assert.match(await tool(world, `${line} --allow-files`), /^5 USDM to ethereum: delivered in 0x/);
    assert.equal(await tool(world, line), "5 USDM to ethereum: already delivered\n");
    await assert.rejects(
      tool(world, `deliver ${zeroHash} --key-file evm.key`),
      /nodes of ethereum and Mars do not list/,
    );
  });

  it("return burns, and deliver pays on Mars", async () => {
    const { address } = world.mars.relayer;
    const balance = await world.balance(address);
    const hash = await tool(world, `return 2.5USDM ${address} --key-file evm.key --yes`);
    await world.agents.sign();
    assert.match(
      await tool(world, `deliver ${hash.trim()} --key-file mars.key --allow-files`),
      /^2.5 USDM to Mars: delivered/,
    );
    assert.equal(await world.balance(address), balance + 2_500_000n);
    assert.equal(await tool(world, `balance ${HOLDER.address}`), "62.5 USDM\n");
  });

  it("return signs nothing that would be lost or was not confirmed", async () => {
    const nonce = await route.evm.client.getTransactionCount(HOLDER);
    for (const [line, reason] of [
      [`1USDM ${HOLDER.address} --yes`, /mars1/],
      [`1USDM ${world.mars.client.network.address("treasury")} --yes`, /contract/],
      [`1,000USDM ${user} --yes`, /not an amount/],
      [`1XMS ${user} --yes`, /Only USDM can return/],
      [`1000USDM ${user} --yes`, /62.5 USDM/],
      [`1USDM ${user}`, /Burn +1 USDM .* Pass --yes/s],
    ] as const) {
      await assert.rejects(tool(world, `return ${line} --key-file evm.key`), reason);
    }
    assert.equal(await route.evm.client.getTransactionCount(HOLDER), nonce);
  });
}
