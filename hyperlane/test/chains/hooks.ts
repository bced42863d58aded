// A token of release 0.19.0 has no hook, so its burns take those of the mailbox, which public chains nest.

import assert from "node:assert/strict";
import { it } from "node:test";
import { getAddress, slice, zeroAddress } from "viem";
import { testSigner } from "../../src/dev/test-keys.ts";
import { creationCode } from "../../tools/bundle.ts";
import { Anvil, DEPLOYER, encode } from "./anvil.ts";
import type { World } from "./world.ts";

export function hooks(world: World): void {
  const route = world.route("ethereum");
  const { core, client, timelock } = route.evm;
  const anvil = new Anvil(route.evm);
  anvil.revertEachTest();

  it("a return is prepared only while they lead to the route's tree", async () => {
    const otherTree = await anvil.create(creationCode("MerkleTreeHook"), "address", core.mailbox);
    const deploy = {
      to: core.staticAggregationHookFactory,
      data: encode("deploy(address[])", [otherTree, core.merkleTreeHook]),
    };
    await anvil.transact(DEPLOYER, deploy);
    const both = getAddress(slice((await client.call(deploy)).data ?? "0x", 12));
    const routing = await anvil.create(
      creationCode("FallbackDomainRoutingHook"),
      "address,address,address",
      core.mailbox,
      DEPLOYER,
      both,
    );
    await anvil.send(
      testSigner("deployer on ethereum").address,
      core.mailbox,
      "setDefaultHook(address)",
      routing,
    );
    await anvil.send(timelock, route.token, "setHook(address)", zeroAddress);
    // This also finds the message's leaf in the route's tree.
    await world.burn(route, 0n);

    await anvil.send(DEPLOYER, routing, "setHook(uint32,address)", world.mars.domain, otherTree);
    await assert.rejects(world.burn(route, 0n), { code: "wrong_tree" });
    await anvil.send(timelock, route.token, "setHook(address)", core.merkleTreeHook);
    await world.burn(route, 0n);
  });
}
