// The deployment in the network file is complete, and deploying again changes nothing.

import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { fileURLToPath } from "node:url";

import * as chain from "./chain.ts";
import { output, result } from "./marsd.ts";
import * as protocol from "./protocol.ts";

const plan = ["deploy", fileURLToPath(new URL("deploy/local.toml", chain.repository))];

describe("the deployment", () => {
  test("deploying again changes nothing", async () => {
    const state = async () => ({
      sequence: await chain.reader.getSequence(chain.address("deployer")),
      codes: (await chain.reader.getCodes()).length,
      contracts: await Promise.all(
        Object.values(chain.contracts).map(({ address }) => chain.reader.getContract(address)),
      ),
      assets: await protocol.assets(),
    });
    const before = await state();
    const { steps } = await result<{ steps: unknown[] }>(...plan, "--dry-run");
    assert.deepEqual(steps, []);
    await output(...plan, "--yes");
    assert.deepEqual(await state(), before);
  });

  test("`marsd doctor` finds no problems", async () => {
    await output("doctor");
  });
});
