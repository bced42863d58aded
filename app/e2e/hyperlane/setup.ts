// Runs once: bundles the wallets of both chains.

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import type { TestProject } from "vitest/node";

import { bundle } from "../setup";

export default async function setup(project: TestProject) {
  const stage = await mkdtemp(join(tmpdir(), "mars-stage-"));
  await bundle(stage, "wallet");
  // MetaMask's streams were written for Node.js.
  await bundle(stage, "hyperlane/inpage", { transform: { inject: { process: "process/browser.js" } } });
  project.provide("stage", stage);
  return () => rm(stage, { recursive: true, force: true });
}
