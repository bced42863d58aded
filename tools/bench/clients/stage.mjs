// The network that tools/bench/client has started, and the clients that use it.

import { execFile } from "node:child_process";
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const fromSdk = createRequire(join(root, "sdk/"));
/** @type {typeof import("@cosmjs/encoding")} */
const { toBech32 } = fromSdk("@cosmjs/encoding");
/** @type {typeof import("@cosmjs/proto-signing")} */
const { DirectSecp256k1HdWallet, makeCosmoshubPath } = fromSdk("@cosmjs/proto-signing");
/** @type {typeof import("@cosmjs/stargate")} */
export const stargate = fromSdk("@cosmjs/stargate");
/** @type {typeof import("../../../sdk/node_modules/cosmjs-types/cosmos/tx/v1beta1/tx.js")} */
export const { TxRaw } = fromSdk("cosmjs-types/cosmos/tx/v1beta1/tx");

const { BENCH_FOLDER = "", BENCH_RPC = "", MARSD = "" } = process.env;
if (!BENCH_FOLDER || !BENCH_RPC || !MARSD) throw new Error("run this with scripts/bench client");

/** The node's own address, without a delay. */
export const direct = BENCH_RPC;
/** @param {string} name */
export const scratch = (name) => join(BENCH_FOLDER, name);
/** @type {import("mars-sdk").NetworkFile} */
export const localFile = JSON.parse(readFileSync(scratch("net/client/network.json"), "utf8"));

const accounts = readFileSync(join(root, "packages/marsd/assets/accounts"), "utf8");
export const mnemonic = /^mnemonic (.*)/m.exec(accounts)?.[1] ?? "";

/** A test account. @param {string} name */
export function account(name) {
  const [, index, address = ""] = new RegExp(`^(\\d+) +${name} +(\\w+)`, "m").exec(accounts) ?? [];
  const hdPaths = [makeCosmoshubPath(Number(index))];
  return {
    address,
    wallet: () => DirectSecp256k1HdWallet.fromMnemonic(mnemonic, { prefix: "mars", hdPaths }),
  };
}

export const newAddress = () => toBech32("mars", randomBytes(20));
/** Has no coins in the genesis, which a public node does not serve. */
export const shop = toBech32("mars", new Uint8Array(20).fill(7));

/** A program that exited with an error. */
export class Failed extends Error {
  /** @param {string} message @param {unknown} exitCode */
  constructor(message, exitCode) {
    super(message);
    this.exitCode = exitCode;
  }
}

/** @param {string} program @param {string[]} words @param {string} input @returns {Promise<string>} */
const run = (program, words, input = "") =>
  new Promise((resolve, reject) => {
    const child = execFile(program, words, { maxBuffer: 2 ** 28 }, (error, output, errors) =>
      error ? reject(new Failed(errors.trim() || error.message, error.code)) : resolve(output),
    );
    child.stdin?.end(input || undefined);
  });

/** @param {string} command Words without spaces. @param {string} node @param {string} networkFile */
export function marsd(command, node = direct, networkFile = scratch("net/client/network.json")) {
  const home = ["--home", scratch("net/client"), "--keyring-backend", "test"];
  return run(MARSD, [...command.split(" "), ...home, "--network", networkFile, "--node", node]);
}

/** @param {string} command Words without spaces. @param {string} [input] */
export const wasmd = (command, input) =>
  run(join(root, "engine/bin/wasmd"), [...command.split(" "), "--home", scratch("wasmd")], input);

/** Three maturities that are open for loans. The nearest may be about to close. */
export async function maturities() {
  const dates = new Set((await marsd("query notes dates")).match(/\d{4}-\d\d-\d\d/g));
  return [...dates].slice(1, 4);
}
