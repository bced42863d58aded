// Runs the manual's commands for Injective as they are printed.

import assert from "node:assert/strict";
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

import * as chain from "../../chain.ts";
import { binary } from "../../marsd.ts";
import { file, home, injectiveRpc, run, setting } from "../control.ts";
import { hermesBinary } from "../tools.ts";
import { CHAIN_ID, CHANNEL, GAS_PRICE, nodeHome, USDC, user } from "./node.ts";

function blocksOf(page: string, count: number): string[] {
  const marked = /<!-- tested by: tests\/network --injective -->\s+```sh\n(.*?)```/gs;
  const found = [...readFileSync(file(page), "utf8").matchAll(marked)].map(([, commands = ""]) => commands);
  assert.equal(found.length, count, `the blocks for Injective in ${page}`);
  return found;
}

const [opening, sending, returning] = blocksOf("docs/operate/mars-chain.md", 3);
const [clearing] = blocksOf("docs/operate/relayer.md", 1);

/** What the reader has defined by then. Here one keyring holds all keys. */
const PRELUDE = `
by() { marsd "\${@:2}"; }
address() { marsd keys show "$1" --address; }
injectived() { command injectived "$@" --home "$injective_home"; }
marsd() { "$marsd" "$@"; }`;

async function follow(commands: string | undefined): Promise<string> {
  const env = {
    ...process.env,
    PATH: `${dirname(hermesBinary)}:${setting("PATH")}`,
    MARSD_HOME: join(home, "client"),
    MARSD_NETWORK: chain.networkFile,
    MARSD_KEYRING_BACKEND: "test",
    marsd: binary,
    injective_home: nodeHome,
    chain_id: chain.network.chain_id,
    denom: USDC,
    issuer_id: CHAIN_ID,
    issuer_account: user,
    issuer_channel: CHANNEL,
    issuer_rpc: injectiveRpc,
  };
  return (await run("bash", ["-euc", `${PRELUDE}\n${commands}`], { cwd: home, env })).stdout;
}

/** Injective's folder in the chain registry, with our node in place of the public ones. */
function writeRegistry(): void {
  const asset = (base: string, symbol: string, exponent: number) => ({
    base,
    symbol,
    name: symbol,
    display: symbol,
    denom_units: [
      { denom: base, exponent: 0 },
      { denom: symbol, exponent },
    ],
  });
  const files = {
    "chain.json": {
      chain_name: "injective",
      chain_id: CHAIN_ID,
      bech32_prefix: "inj",
      slip44: 60,
      key_algos: ["ethsecp256k1"],
      extra_codecs: ["injective"],
      fees: { fee_tokens: [{ denom: "inj", average_gas_price: Number(GAS_PRICE) }] },
      apis: { rpc: [{ address: injectiveRpc }] },
    },
    "assetlist.json": { assets: [asset("inj", "INJ", 18), asset(USDC, "USDC.inj", 6)] },
  };
  const folder = join(home, "chain-registry/injective");
  mkdirSync(folder, { recursive: true });
  for (const [name, content] of Object.entries(files))
    writeFileSync(join(folder, name), JSON.stringify(content));
}

export function openChannel(): Promise<string> {
  writeRegistry();
  return follow(opening);
}

export const sendFirstUsdc = () => follow(sending);
export const returnFirstUsdc = () => follow(returning);

/** The relayer's five-minute job, which the reader runs in a checkout. */
export function clearPackets(): Promise<string> {
  rmSync(join(home, "scripts"), { force: true });
  symlinkSync(file("scripts"), join(home, "scripts"));
  return follow(clearing);
}
