import assert from "node:assert/strict";
import { before, it } from "node:test";
import { pad, parseAbi } from "viem";
import { warpRouteId } from "../../src/dev/routes.ts";
import { rootOf } from "../../src/dev/validators.ts";
import { altered, cheatAround, ON_EVM, ON_MARS, STRANGER, submit } from "./forgery.ts";
import { HOLDER, USDM, type World } from "./world.ts";

export function roundTrips(world: World): void {
  const { mars } = world;
  const { network } = mars.client;
  const treasury = async () => {
    const { usdm_supply, user_owned, coverage } = await mars.client.query(
      network.query("treasury", { solvency: {} }),
    );
    return {
      usdm_supply,
      user_owned,
      coverage,
      assets: await mars.client.query(network.query("treasury", { assets: {} })),
    };
  };
  let untouched: Awaited<ReturnType<typeof treasury>>;
  before(async () => {
    untouched = await treasury();
  });

  it("Hyperlane's CLI finds that the token matches our template", async () => {
    const { registry } = world.route("ethereum").evm;
    assert.match(
      await registry.hyperlane("warp", "check", "--warp-route-id", warpRouteId(mars)),
      /No violations found/,
    );
  });

  for (const route of world.routes) {
    it(`USDM goes to ${route.evm.name} and returns, while forgeries and replays fail`, async () => {
      const sent = await world.send(route, 100n * USDM);
      await cheatAround(sent, mars.validators, ON_EVM, () => world.deliver(sent));
      assert.equal(await route.remote.token.balance(HOLDER.address), 100n * USDM);

      const [balance, burned] = [await world.balance(), await world.burn(route, 40n * USDM)];
      await cheatAround(burned, route.evm.validators, ON_MARS, () => world.deliver(burned));
      assert.equal(await world.balance(), balance + 40n * USDM);
      assert.equal(await world.supply(route), 60n * USDM);
      assert.equal((await world.state(route.evm.name)).escrow, 60n * USDM);

      const tree = {
        address: route.evm.core.merkleTreeHook,
        abi: parseAbi(["function root() view returns (bytes32)"]),
      };
      assert.equal(
        await route.evm.client.readContract({ ...tree, functionName: "root" }),
        rootOf([burned.leaf.id]),
      );
    });
  }

  it("one route's messages, validators and tree are worthless on another", async () => {
    const [ethereum, avalanche] = [world.route("ethereum"), world.route("avalanche")];
    const [sent, burned] = [await world.send(ethereum, USDM), await world.burn(ethereum, USDM)];
    const { keys } = ethereum.evm.validators;
    await assert.rejects(submit({ ...sent, to: avalanche.remote }, mars.validators.keys), ON_EVM.destination);
    await assert.rejects(submit(burned, avalanche.evm.validators.keys), ON_MARS.signers);
    await assert.rejects(submit(altered(burned, { origin: avalanche.evm.domain }), keys), ON_MARS.sender);
    await assert.rejects(submit(altered(burned, { router: STRANGER }), keys), /wrong router/);
    const leaf = { ...burned.leaf, tree: pad(avalanche.evm.core.merkleTreeHook) };
    await assert.rejects(submit({ ...burned, leaf }, keys), /wrong tree/);
    for (const transfer of [sent, burned]) await world.deliver(transfer);
  });

  it("backing and coverage have not moved, and the contract holds both escrows", async () => {
    assert(Number(untouched.coverage) > 0, "the treasury had no prices");
    assert.deepEqual(await treasury(), untouched);
    assert.equal(await world.balance(network.address("hyperlane")), 120n * USDM);
  });
}
