// Contracts on Mars that a proposer could have deployed.

import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { before, it } from "node:test";
import { Mars } from "mars-sdk";
import { inCheckout } from "../../src/dev/checkout.ts";
import { checkControl } from "../../src/verify/contract.ts";
import { Report } from "../../src/verify/report.ts";
import type { World } from "./world.ts";

export function control(world: World): void {
  const { network } = world.mars.client;
  const [dao, key] = [network.address("governance"), world.user.address];
  const wasm = (from: string, line: string) =>
    world.marsd(`tx wasm ${line} --from ${from} --impersonate --yes --output json`);
  const ours = Object(network.file.mars.contracts.hyperlane).code_id;
  // The DAO pays fees when it is impersonated.
  before(() => world.user.send([{ to: dao, coins: [{ denom: "uusdm", amount: "1000000" }] }]));

  /** Stores our code with another version, without which it refuses a migration. */
  async function store(edit: (version: string) => string): Promise<number> {
    const info = await world.marsd(
      `query wasm contract-state raw ${network.address("hyperlane")} contract_info --ascii --output json`,
    );
    const { version } = JSON.parse(atob(JSON.parse(info).data));
    const code = await readFile(inCheckout("artifacts/mars_hyperlane.wasm"), "latin1");
    const file = world.path("foreign.wasm");
    await writeFile(file, code.replaceAll(version, edit(version)), "latin1");
    return JSON.parse(await wasm("deployer", `store ${file}`)).receipt.code_id;
  }

  async function create(changes: object = {}, admin = dao, code = ours) {
    const init = JSON.stringify({ owner: dao, domain: 7, denom: "uusdm", ...changes });
    const { contract: address } = JSON.parse(
      await wasm("deployer", `instantiate ${code} ${init} --label test --admin ${admin}`),
    ).receipt;
    const file = structuredClone(network.file);
    file.mars.contracts.hyperlane = { address };
    const report = new Report();
    const change = (from: string, update_ownership: unknown) =>
      wasm(from, `execute ${address} ${JSON.stringify({ update_ownership })}`);
    return {
      report,
      check: () => checkControl(new Mars(file), report),
      migrate: (to: number) => wasm(admin, `migrate ${address} ${to} {}`),
      offer: (from: string, new_owner: string) => change(from, { transfer_ownership: { new_owner } }),
      accept: (from: string) => change(from, "accept_ownership"),
    };
  }

  it("fails a key as the admin, and a stranger as the guardian", async () => {
    await assert.rejects((await create({}, key)).check, new RegExp(`admin is ${key} instead of the DAO`));
    const guardian = { address: key, sunset: (await world.mars.client.now()) + 86_400 };
    await assert.rejects((await create({ guardian })).check, /guardian, .* is not the DAO's/);
  });

  it("fails a key as the owner, also after it has handed over", async () => {
    const contract = await create({ owner: key });
    await assert.rejects(contract.check, new RegExp(`owner is ${key}`));
    await contract.offer(key, dao);
    await contract.accept(dao);
    await assert.rejects(contract.check, new RegExp(`first owner was ${key}`));
  });

  it("asks about a missing guardian, and fails a pending owner", async () => {
    const contract = await create();
    await contract.check();
    assert.match(contract.report.questions.join(), /no guardian/);
    await contract.offer(dao, key);
    await assert.rejects(contract.check, new RegExp(`on offer to ${key}`));
  });

  it("fails foreign code, before or after ours", async () => {
    const older = await store((version) => "0.0.".padEnd(version.length, "1"));
    const newer = await store((version) => `9${version.slice(1)}`);
    for (const [first, second, foreign] of [
      [older, ours, older],
      [ours, newer, newer],
    ]) {
      const contract = await create({}, dao, first);
      await contract.migrate(second);
      await assert.rejects(contract.check, new RegExp(`has run code ${foreign},`));
    }
  });
}
