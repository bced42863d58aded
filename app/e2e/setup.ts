// Runs once: deploys the protocol on a chain, saves that for all tests, and bundles the scripted wallet.

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";

import { build, type Rolldown } from "vite";
import type { TestProject } from "vitest/node";

import { Chain } from "./chain";

declare module "vitest" {
  export interface ProvidedContext {
    /** Folder with the saved `chain` and `wallet.js`. */
    stage: string;
  }
}

export default async function setup(project: TestProject) {
  const stage = await mkdtemp(join(tmpdir(), "mars-stage-"));
  const chain = await Chain.start();
  try {
    await Promise.all([deploy(chain, stage), bundle(stage, "wallet")]);
  } finally {
    await chain.stop();
  }
  project.provide("stage", stage);
  return () => rm(stage, { recursive: true, force: true });
}

async function deploy(chain: Chain, stage: string): Promise<void> {
  await chain.marsd("deploy", "deploy/local.toml", "--yes");
  await chain.feed();
  await chain.save(join(stage, "chain"));
}

/** Bundles a script of this folder for pages. */
export async function bundle(
  stage: string,
  name: string,
  rolldownOptions: Rolldown.InputOptions = {},
): Promise<void> {
  const entry = new URL(`${name}.ts`, import.meta.url).pathname;
  await build({
    configFile: false,
    logLevel: "warn",
    build: {
      outDir: stage,
      emptyOutDir: false,
      copyPublicDir: false,
      lib: { entry, formats: ["iife"], name: "scripted", fileName: () => `${basename(name)}.js` },
      rolldownOptions,
    },
  });
}
