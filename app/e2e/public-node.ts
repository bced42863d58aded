import { writeFile } from "node:fs/promises";
import { join } from "node:path";

import type { Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, expect } from "vitest";

import { PUBLIC_NODE, type UnreliableNode, unreliableNode } from "../../tests/e2e/unreliable.ts";
import type { Chain } from "./chain";
import { start } from "./processes";
import { type AnyChain, deployedChain, Stage } from "./stage";

/** A stage for all tests of a file, whose app reaches the chain through two unreliable proxies, `node` and `spare`. */
export function behindProxies() {
  let chain: Chain;
  let node: UnreliableNode;
  let spare: UnreliableNode;
  let stage: Stage<AnyChain>;

  beforeAll(async () => {
    chain = await deployedChain();
    [node, spare] = [await unreliableNode(chain.rpc), await unreliableNode(chain.rpc)];
    const file = await chain.network();
    file.apis.rpc = [{ address: node.url }, { address: spare.url }];
    const env = { ...chain.env, MARSD_NETWORK: join(chain.home, "public.json") };
    await writeFile(env.MARSD_NETWORK, JSON.stringify(file));
    const [app, { app: url }] = await start<{ app: string }>(["app", "--port", "0"], env);
    stage = await Stage.of({ rpc: node.url, others: [spare.url], stop: () => chain.stop() }, url, app);
  });
  beforeEach(async () => {
    node.faults = { ...PUBLIC_NODE, retryAfter: 0, loseResponse: 2, subscriptions: "refused" };
    spare.faults = node.faults;
    for (const each of [node, spare]) each.transactions.clear();
    await chain.feed();
  });
  afterEach(async () => {
    await stage.closePages();
    expect(stage.faults.splice(0).filter((fault) => !fault.startsWith("Failed to load resource"))).toEqual(
      [],
    );
  });
  afterAll(async () => {
    await stage.end();
    await Promise.all([node.close(), spare.close()]);
  });
  return () => ({ chain, node, spare, stage });
}

/** Goes to another page without a reload. */
export const go = (page: Page, path: string) =>
  page.evaluate((next) => history.pushState(null, "", next), path);
