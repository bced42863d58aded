// The real keeper, and the limits that contracts/hyperlane/README.md proposes.

import assert from "node:assert/strict";
import { after, before, it, type TestContext } from "node:test";
import { localAddress } from "mars-sdk/hyperlane";
import { toFunctionSelector } from "viem";
import type { Transfer } from "../../src/deliver.ts";
import { enact } from "../../src/dev/dao.ts";
import { announceOnEvm } from "../../src/dev/local-evm.ts";
import { announceOnMars } from "../../src/dev/local-mars.ts";
import { Processes } from "../../src/dev/processes.ts";
import { warpRouteId } from "../../src/dev/routes.ts";
import { TestValidators } from "../../src/dev/validators.ts";
import { bare } from "../../src/hex.ts";
import { tool } from "./commands.ts";
import { altered, ON_EVM, ON_MARS, STRANGER, submit } from "./forgery.ts";
import { assertCalm, metric, startKeeper } from "./keeper.ts";
import { DELAY, scheduleSigners, setPaused } from "./new-signers.ts";
import { DAY, HOLDER, USDM, type World } from "./world.ts";

export function thefts(world: World): void {
  const { mars } = world;
  const { network } = mars.client;
  const [ethereum, avalanche] = [world.route("ethereum"), world.route("avalanche")];
  const thief = localAddress(network, STRANGER);
  const keeper = new Processes();

  before(async () => {
    await world.marsd("tx treasury mint 400000USDC --from minter --yes");
    await world.skip(DAY);
    await startKeeper(world, keeper);
  });
  after(() => keeper.stop());

  async function assertPaused(chain: string): Promise<void> {
    const { out, home } = await world.state(chain);
    assert(out.paused && home.paused, `${chain} is open`);
  }

  /** Ethereum's validators collect installments of a forgery until the keeper stops them. */
  async function steal(test: TestContext, forged: Transfer): Promise<bigint> {
    const [balance, began] = [await world.balance(thief), await mars.client.now()];
    const collect = () => submit(forged, ethereum.evm.validators.keys);
    await keeper.retry("the keeper's pause", () => assert.rejects(collect, /paused/));
    const seconds = (await mars.client.now()) - began;
    await keeper.retry("both pauses", () => assertPaused("ethereum"));
    await world.skip(DAY);
    await assert.rejects(collect, /paused/);

    const stolen = (await world.balance(thief)) - balance;
    test.diagnostic(`stolen: ${stolen / USDM} USDM, paused after ${seconds} s`);
    assert(stolen >= 100_000n * USDM, "the thief began with less than a full limit");
    assert(stolen <= 100_000n * USDM + (4_200n * USDM * BigInt(seconds)) / 3_600n);
    return stolen;
  }

  /** Refills the escrow, votes for new validators, and checks that the rest of the forgery is void. */
  async function recover(forged: Transfer, stolen: bigint): Promise<void> {
    const { evm } = ethereum;
    const [liars, { terms }] = [evm.validators, await world.state("ethereum")];
    const revision = terms.revision + 1;
    evm.validators = new TestValidators(`revision ${revision}`, world.path("."));
    await announceOnEvm(evm);
    world.restartAgents();
    await world.marsd(`tx hyperlane refill ${stolen}uusdm ethereum --from minter --yes`);
    await enact(mars, "Replace the validators", [
      network.call("hyperlane", {
        set_route: { ...terms, revision, validators: evm.validators.addresses.map(bare) },
      }),
      network.call("hyperlane", { unpause: { switch: { out: evm.domain } } }),
      network.call("hyperlane", { unpause: { switch: { home: evm.domain } } }),
    ]);
    await assert.rejects(submit(forged, liars.keys), ON_MARS.signers);
  }

  it("honest traffic causes no pause: full limits, transfers in flight, and installments", async () => {
    for (let day = 0; day < 7; day++) {
      await world.deliver(await world.send(ethereum, 50_000n * USDM));
      await world.skip(DAY);
    }
    const sent = await world.send(ethereum, 1_000n * USDM);
    const line = `return 120000USDM ${world.user.address} --key-file evm.key --yes`;
    // The totals cannot tell the transfer in flight from a waiting return.
    await assert.rejects(tool(world, line), /allows 99000 USDM at once, .* 6 h. Pass --accept-delay/);
    const hash = (await tool(world, `${line} --accept-delay`)).trim();
    await assertCalm(world, ethereum);

    await world.deliver(sent);
    const delivery = `deliver ${hash} --key-file mars.key --allow-files`;
    await assert.rejects(tool(world, delivery), /failed \(3\).*partly paid .* for 20000 USDM/s);
    await assertCalm(world, ethereum);
    assert.equal(await metric(ethereum, "unpaid"), 20_000e6);

    await world.skip(DAY);
    assert.match(await tool(world, delivery), /: delivered in/);
    await assertCalm(world, ethereum);
  });

  it("lying validators take one daily limit, and a vote voids the rest", async (test) => {
    await world.skip(DAY);
    const honest = await world.burn(ethereum, 10n * USDM);
    const forged = altered(honest, { nonce: 1_000_000, recipient: STRANGER, amount: 500_000n * USDM });
    const stolen = await steal(test, forged);
    await assert.rejects(world.deliver(honest), /paused/);
    await assert.rejects(
      tool(world, `return 1USDM ${world.user.address} --key-file evm.key --yes`),
      /Returns are paused/,
    );
    await assertCalm(world, avalanche);

    await recover(forged, stolen);
    assert.equal((await world.deliver(honest)).unpaid, 0n);
    await assertCalm(world, ethereum);
  });

  it("they take no more behind a large burn that they leave unsigned", async (test) => {
    await world.skip(DAY);
    const honest = await world.burn(ethereum, 200_000n * USDM);
    const forged = altered(honest, { recipient: STRANGER });
    const stolen = await steal(test, forged);
    assert(
      (await world.supply(ethereum)) < (await world.state("ethereum")).escrow,
      "the supply alone shows the theft",
    );
    const verify = () => tool(world, `verify --registry ${ethereum.evm.registry.folder}`);
    await assert.rejects(verify, /FAILED +supply +Mars has paid 20\d{4}\S* USDM without a burn/);

    await recover(forged, stolen);
    assert.match(await verify(), /Refills cover that/);
    const balance = await world.balance();
    assert.equal((await world.deliver(honest)).unpaid, 100_000n * USDM);
    await world.skip(DAY);
    await world.deliver(honest);
    assert.equal(await world.balance(), balance + 200_000n * USDM);
    assert.equal(await world.supply(ethereum), (await world.state("ethereum")).escrow);
  });

  it("lying signers of Mars forge one mint limit, and the timelock replaces them during the pause", async () => {
    const honest = await world.send(avalanche, 10n * USDM);
    const liars = mars.validators.keys;
    const forge = (amount: bigint) =>
      submit(altered(honest, { recipient: STRANGER, amount: amount * USDM }), liars);
    await assert.rejects(forge(55_001n), /RateLimitExceeded/);
    await forge(54_999n);
    await assert.rejects(forge(100n), /RateLimitExceeded/);
    await keeper.retry("the keeper's pause", () => assertPaused("avalanche"));
    await setPaused(avalanche, honest.message, true);

    mars.validators = new TestValidators("new signers", world.path("."));
    await announceOnMars(mars);
    world.restartAgents();
    const execute = await scheduleSigners(avalanche, honest.message, mars.validators.addresses);
    await assert.rejects(
      execute,
      new RegExp(toFunctionSelector("TimelockUnexpectedOperationState(bytes32,bytes32)")),
    );
    await world.skip(DELAY);
    await assert.rejects(forge(100n), /Pausable: paused/);
    await execute();
    await assert.rejects(world.deliver(honest), /Pausable: paused/);

    await setPaused(avalanche, honest.message, false);
    await assert.rejects(forge(100n), ON_EVM.signers);
    await world.deliver(honest);
    assert.equal(await avalanche.remote.token.balance(HOLDER.address), 70n * USDM);
  });

  it("Hyperlane's CLI notices that the signers no longer match the file", async () => {
    const check = avalanche.evm.registry.hyperlane("warp", "check", "--warp-route-id", warpRouteId(mars));
    await assert.rejects(check, new RegExp(`ACTUAL.*${mars.validators.addresses[0]}`, "is"));
  });
}
