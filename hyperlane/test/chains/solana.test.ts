// Hyperlane's Solana programs in LiteSVM against our contract. The tests run in order and share one deployment.
// They have a Mars chain of their own, because the other tests skip days, which Solana's clock cannot follow.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, it } from "node:test";
import { promisify } from "node:util";
import { lamports } from "@solana/kit";
import { quoteSend } from "mars-sdk/hyperlane";
import { type Hex, hexToBytes } from "viem";
import { Agents } from "../../src/dev/agents.ts";
import { inCheckout, testAccount } from "../../src/dev/checkout.ts";
import { startMars } from "../../src/dev/local-mars.ts";
import { startSolana } from "../../src/dev/local-solana.ts";
import { Processes } from "../../src/dev/processes.ts";
import { solanaRoute } from "../../src/dev/routes.ts";
import { solanaKeypairFile, solanaTestSigner } from "../../src/dev/test-keys.ts";
import { bare, prefixed } from "../../src/hex.ts";
import { hexOf, ofMailbox, ofModule, ofRouter, SYSTEM_PROGRAM } from "../../src/solana/addresses.ts";
import { bytes, PREFIX, read, sign, u32, write } from "../../src/solana/instructions.ts";
import { SolanaToken } from "../../src/solana/token.ts";
import { transact } from "../../src/solana/transact.ts";
import { altered, cheatAround, ON_MARS, type Reasons, STRANGER, submit } from "./forgery.ts";
import { assertCalm, startKeeper } from "./keeper.ts";
import { PORT_OFFSET, transferIn, USDM, World } from "./world.ts";

const ON_SOLANA: Reasons = {
  signers: /Too few of the token's signers/,
  tooFew: /has too few signatures/,
  destination: /is for domain 7, not for solana/,
  sender: /failed: invalid instruction data$/,
  replay: /already been delivered/,
};
const Instruction = { enrollRouter: 2, pause: 6, unpause: 7 };

const home = await mkdtemp(join(tmpdir(), "mars-hyperlane-"));
const processes = new Processes();

async function cleanUp(): Promise<void> {
  await processes.stop();
  await rm(home, { recursive: true });
}

const { world, route } = await Promise.all([
  startMars(processes, home, PORT_OFFSET),
  startSolana(processes, home, PORT_OFFSET),
])
  .then(async ([mars, solana]) => ({
    world: await World.open(mars, [], solana),
    route: await solanaRoute(mars, solana),
  }))
  .catch(async (error) => {
    await cleanUp();
    throw error;
  });
after(cleanUp);

const { mars, user } = world;
const { client, core, roles, rpc, validators } = route.solana;
const [{ token }, { holder, owner }] = [route.remote, roles];
world.agents = new Agents(mars, [route]);
await writeFile(join(home, "solana.key"), await solanaKeypairFile("holder"));
await writeFile(join(home, "empty.key"), await solanaKeypairFile("penniless"));
await writeFile(join(home, "mars.key"), testAccount("minter").mnemonic);

function tool(line: string) {
  const env = { ...mars.env, MARS_SOLANA_RPC: rpc, MARS_SOLANA_ANNOUNCE: core.validatorAnnounce };
  return promisify(execFile)(process.execPath, [inCheckout("hyperlane/src/main.ts"), ...line.split(" ")], {
    env,
    cwd: home,
  });
}

const burn = (amount: string) => tool(`return ${amount} ${user.address} --key-file solana.key --yes`);

async function send(amount: string, recipient: string = holder.address) {
  const { hash } = await user.send(
    await quoteSend(mars.client, mars.client.network, { chain: "solana", recipient, amount }),
  );
  return transferIn(route, prefixed(hash));
}

it("USDM goes to Solana and returns, while forgeries and replays fail", async () => {
  const sent = await send("100 USDM");
  const line = `deliver ${bare(sent.hash)} --allow-files --key-file`;
  // SOL that a third party sends to the receipt's address is not a delivery.
  await client
    .requestAirdrop(await ofMailbox.processed(core.mailbox, sent.leaf.id), lamports(1_000_000n))
    .send();
  await cheatAround(sent, mars.validators, ON_SOLANA, async () => {
    await world.agents.sign();
    await assert.rejects(tool(`${line} empty.key`), /has 0 SOL, too little for fees/);
    assert.match((await tool(`${line} solana.key`)).stdout, /^100 USDM to solana: delivered in/);
  });
  assert.equal((await tool(`${line} solana.key`)).stdout, "100 USDM to solana: already delivered\n");

  const [balance, { stdout, stderr }] = [
    await world.balance(mars.relayer.address),
    await tool(`return 40USDM ${mars.relayer.address} --key-file solana.key --yes`),
  ];
  const burned = await transferIn(route, stdout.trim());
  assert.match(stderr, new RegExp(`marsd query hyperlane transfer ${burned.message.id}`));
  await cheatAround(burned, validators, ON_MARS, async () => {
    await world.agents.sign();
    const line = `deliver ${burned.hash} --allow-files --key-file mars.key`;
    await assert.rejects(tool(`${line} --announce ${core.mailbox}`), /is not the validatorAnnounce/);
    assert.match((await tool(line)).stdout, /^40 USDM to Mars: delivered in/);
  });
  assert.equal(await world.balance(mars.relayer.address), balance + 40n * USDM);
  assert.equal((await tool(`balance ${holder.address}`)).stdout, "60 USDM\n");
  assert.deepEqual([await token.supply(), (await world.state("solana")).escrow], [60n * USDM, 60n * USDM]);
});

it("return burns nothing that cannot come home", async (test) => {
  const prepare = (from: SolanaToken, to = user.address) => from.prepareReturn(holder, to, USDM);
  await assert.rejects(burn("61USDM"), /has 60 USDM on solana, less than 61 USDM/);
  await assert.rejects(
    tool(`return 1USDM ${user.address} --key-file solana.key`),
    /about 0.00\d+ SOL.*Pass --yes/s,
  );
  await assert.rejects(prepare(token, mars.client.network.address("treasury")), /a contract's address/);

  const { terms } = token.route;
  for (const [changes, reason] of [
    [{ terms: { ...terms, tree: STRANGER } }, /accepts returns only from the tree of/],
    [{ terms: { ...terms, router: STRANGER } }, /cluster is not that of the route solana: it has no token/],
    [{ domain: 7 }, /cluster is not .* domain 31339 instead of 7/],
    [{ homeDomain: 7 }, /no router for this network's domain, 7/],
  ] as const) {
    await assert.rejects(
      prepare(new SolanaToken(client, mars.client, { ...token.route, ...changes })),
      reason,
    );
  }

  const accounts = [read(SYSTEM_PROGRAM), write(await ofRouter.state(token.router)), sign(owner)];
  const enroll = (router: Hex) => {
    const data = bytes(PREFIX, [Instruction.enrollRouter], u32(mars.domain), [1], hexToBytes(router));
    return transact(client, owner, { programAddress: token.router, accounts, data });
  };
  await enroll(prefixed(STRANGER));
  await assert.rejects(burn("1USDM"), /sends returns to 0x0+0707\w+ instead of this network's contract/);
  await enroll(mars.contract);

  // Only another deployment could have other decimals.
  const state = await token.state();
  test.mock.method(token, "state", async () => ({ ...state, remoteDecimals: 3 }));
  await assert.rejects(prepare(token), /assumes 3 on Mars, but USDM has 6/);
  assert.equal(await token.supply(), 60n * USDM);
});

it("neither the mint nor a token account passes for a wallet", async () => {
  for (const [address, reason] of [
    [route.mint, /is the token's mint, not a wallet/],
    [await ofRouter.tokenAccount(token.router, holder.address), /may be a token account/],
  ] as const) {
    await assert.rejects(tool(`balance ${address}`), /is a mint or a token account/);
    await assert.rejects(
      world.marsd(`tx hyperlane send 1USDM solana ${address} --from minter --yes`),
      reason,
    );
  }
});

it("a delivery waits while the owner has paused the module", async () => {
  const { module } = (await route.remote.security()).programs;
  const state = await ofModule.state(module);
  const call = (instruction: number, signer = owner) =>
    transact(client, signer, {
      programAddress: module,
      accounts: [sign(signer), write(state)],
      data: bytes(PREFIX, [instruction]),
    });
  const sent = await send("1 USDM");
  await call(Instruction.pause);
  await assert.rejects(world.deliver(sent), /Deliveries to solana are paused/);
  await assert.rejects(call(Instruction.unpause, roles.deployer), /invalid program argument/);
  await call(Instruction.unpause);
  await world.deliver(sent);
});

it("a new holder waits while the rent payer is empty, and an old one does not", async (test) => {
  const [forNew, forOld] = [await send("1 USDM", owner.address), await send("1 USDM")];
  const payer = await ofRouter.rentPayer(token.router);
  const empty = new RegExp(`rent payer, ${payer}, has [\\d.]+ SOL, and needs [\\d.]+ SOL`);
  let holders = 1;
  await assert.rejects(async () => {
    for (; holders < 100; holders++) {
      const recipient = bare(hexOf((await solanaTestSigner(`holder ${holders}`)).address));
      await submit(altered(forNew, { recipient, amount: 0n }), mars.validators.keys);
    }
  }, empty);
  test.diagnostic(`the rent payer opened ${holders} accounts`);
  await assert.rejects(world.deliver(forNew), empty);
  await world.deliver(forOld);
  await client.requestAirdrop(payer, lamports(10_000_000n)).send();
  await world.deliver(forNew);
});

it("lying signers forge one mint limit, and the keeper pauses the route", async () => {
  const honest = await send("10 USDM");
  await burn("5USDM");
  await startKeeper(world, processes, [route]);
  await assertCalm(world, route);

  const forge = (amount: bigint) => submit(altered(honest, { amount: amount * USDM }), mars.validators.keys);
  await assert.rejects(forge(55_001n), /55001 USDM exceeds what is left of the mint limit, 55000 USDM a day/);
  await forge(54_000n);
  await assert.rejects(forge(2_000n), /exceeds what is left of the mint limit/);
  await processes.retry("the keeper's pause", async () => {
    const { out, home } = await world.state("solana");
    assert(out.paused && home.paused, "the route is open");
  });
  await assert.rejects(burn("1USDM"), /Returns are paused.* exceed the escrow by 53985 USDM/);
});
