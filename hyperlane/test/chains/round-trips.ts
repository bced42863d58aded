import assert from "node:assert/strict";
import { before, it } from "node:test";
import { localWord, quoteSend } from "mars-sdk/hyperlane";
import { pad, parseAbi } from "viem";
import { enact } from "../../src/dev/dao.ts";
import { firstTerms, warpRouteId } from "../../src/dev/routes.ts";
import { rootOf, TestValidators } from "../../src/dev/validators.ts";
import { bare, prefixed } from "../../src/hex.ts";
import { MarsEnd } from "../../src/mars-end.ts";
import { deploySolanaToken } from "../solana/token.ts";
import { altered, cheatAround, ON_EVM, ON_MARS, type Reasons, STRANGER, submit } from "./forgery.ts";
import { HOLDER, USDM, type World } from "./world.ts";

/** Hyperlane's Solana programs number their errors. */
const ON_SOLANA: Reasons = {
  signers: /custom program error: 0x7$/,
  tooFew: /Panicked in libraries\/multisig/,
  destination: /custom program error: 0x4$/,
  sender: /invalid instruction data$/,
  replay: /custom program error: 0x5$/,
};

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
      assert.equal(await route.abroad.token.balance(HOLDER.address), 100n * USDM);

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
    await assert.rejects(submit({ ...sent, to: avalanche.abroad }, mars.validators.keys), ON_EVM.destination);
    await assert.rejects(submit(burned, avalanche.evm.validators.keys), ON_MARS.signers);
    await assert.rejects(submit(altered(burned, { origin: avalanche.evm.domain }), keys), ON_MARS.sender);
    await assert.rejects(submit(altered(burned, { router: STRANGER }), keys), /wrong router/);
    const leaf = { ...burned.leaf, tree: pad(avalanche.evm.core.merkleTreeHook) };
    await assert.rejects(submit({ ...burned, leaf }, keys), /wrong tree/);
    for (const transfer of [sent, burned]) await world.deliver(transfer);
  });

  it("USDM goes to Solana's runtime and returns, while forgeries and replays fail", async () => {
    const solana = await deploySolanaToken(mars);
    const { domain, tree } = solana;
    const validators = new TestValidators("solana", "");
    const place = {
      domain,
      name: "solana",
      router: bare(solana.router),
      address_bytes: 32,
      tree: bare(tree),
    };
    await enact(mars, "Open Solana", [
      network.call("hyperlane", { set_route: firstTerms(mars, place, validators) }),
    ]);
    const home = new MarsEnd(mars.client, await world.state("solana"), mars.relayer);

    const request = { chain: "solana", recipient: solana.holder, amount: "100 USDM" };
    const { hash } = await world.user.send(await quoteSend(mars.client, network, request));
    const [dispatch] = (await home.dispatchesIn(prefixed(hash))) ?? [];
    assert(dispatch);
    const sent = { ...dispatch, to: solana };
    await cheatAround(sent, mars.validators, ON_SOLANA, () => submit(sent, mars.validators.keys));
    assert.equal(solana.balance(), 100n * USDM);

    const balance = await world.balance();
    const message = await solana.burn(prefixed(localWord(world.user.address)), 40n * USDM);
    const burned = { message, leaf: { domain, tree, index: 0, id: prefixed(message.id) }, to: home };
    await cheatAround(burned, validators, ON_MARS, () => submit(burned, validators.keys));
    assert.equal(await world.balance(), balance + 40n * USDM);
    assert.equal(solana.supply(), 60n * USDM);
    assert.equal((await world.state("solana")).escrow, 60n * USDM);
  });

  it("backing and coverage have not moved, and the contract holds all three escrows", async () => {
    assert(Number(untouched.coverage) > 0, "the treasury had no prices");
    assert.deepEqual(await treasury(), untouched);
    assert.equal(await world.balance(network.address("hyperlane")), 180n * USDM);
  });
}
