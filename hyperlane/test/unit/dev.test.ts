import assert from "node:assert/strict";
import { mkdir, readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { it } from "node:test";
import { parse } from "yaml";
import { fillTemplate } from "../../src/dev/checkout.ts";
import { claimHome } from "../../src/dev/home.ts";
import { CHAINS, startEvm } from "../../src/dev/local-evm.ts";
import { addHyperlane } from "../../src/dev/local-mars.ts";
import { Processes } from "../../src/dev/processes.ts";
import { serve, temporaryFolder } from "./fixtures.ts";

it("keeps Hyperlane's CLI and the test validators on 127.0.0.1", async (test) => {
  const allowed = await serve(test, (_, response) => response.end());
  // Still this machine, in case the guard fails.
  const other = await serve(test, () => assert.fail("it connected"), "127.0.0.2");
  const reason = /only 127.0.0.1, not 127.0.0.2/;
  const guarded = (script: string) =>
    new Processes().run(
      "node",
      process.execPath,
      ["--import", import.meta.resolve("../../src/dev/offline.ts"), "--eval", script],
      { env: {} },
    );
  await guarded(`fetch("${allowed.url}")`);
  await assert.rejects(guarded(`fetch("${other.url}").catch(() => {})`), reason);
  await assert.rejects(guarded(`https.get("${other.url.replace("http", "https")}")`), reason);

  const home = await temporaryFolder(test);
  await writeFile(
    join(home, "network.json"),
    JSON.stringify({ assets: [], apis: { rpc: [{ address: other.url }] } }),
  );
  await assert.rejects(addHyperlane(new Processes(), home, 1), reason);
});

it("deploys nothing to a node that already has anvil's port", async (test) => {
  const { port } = await serve(test, () => assert.fail("it connected"));
  const start = startEvm(
    new Processes(),
    await temporaryFolder(test),
    port - CHAINS.ethereum.port,
    "ethereum",
  );
  await assert.rejects(start, /is not free .* --port-offset/);
});

it("deletes only its own chains, and only when they have stopped", async (test) => {
  const home = await temporaryFolder(test);
  const release = await claimHome(home);
  await mkdir(join(home, "mars"));
  await mkdir(join(home, "mine/mars"), { recursive: true });
  await assert.rejects(claimHome(join(home, "mine")), /holds other files/);
  await assert.rejects(claimHome(home), /is using/);
  await release();
  await claimHome(home);
  assert.deepEqual(await readdir(home), ["mars-hyperlane.pid", "mine"]);
});

it("the agents' settings are JSON once the documented variables are filled in", () => {
  const signer = { KMS_KEY_ID: "alias/mars", REGION: "us-east-1", BUCKET: "bucket" };
  assert.equal(JSON.parse(fillTemplate("validator.json", signer)).checkpointSyncer.bucket, "bucket");
  const route = {
    CHAIN: "ethereum",
    DOMAIN: 1,
    TOKEN: "0x01",
    MARS_DOMAIN: 2,
    MARS_CONTRACT: "0x02",
    MARS_EVM_RPC: "",
  };
  assert.deepEqual(JSON.parse(fillTemplate("relayer.json", route)).whitelist, [
    { originDomain: 2, senderAddress: "0x02", destinationDomain: 1, recipientAddress: "0x01" },
    { originDomain: 1, senderAddress: "0x01", destinationDomain: 2, recipientAddress: "0x02" },
  ]);
});

it("token.yaml needs only the variables of 0.19.0, and token-hook.yaml adds the hook", () => {
  const names = ["CHAIN", "TIMELOCK", "GUARDIAN", "SIGNERS", "MINT_LIMIT", "MARS_DOMAIN", "MARS_CONTRACT"];
  const token = fillTemplate("token.yaml", Object.fromEntries(names.map((name) => [name, name])));
  assert.equal(parse(token).CHAIN.hook, undefined);
  assert.equal(parse(token + fillTemplate("token-hook.yaml", { TREE: "0x01" })).CHAIN.hook, "0x01");
});
