// The network of `marsd`, and the account whose mnemonic is in the file `mnemonic`.

import { readFileSync } from "node:fs";
import { homedir } from "node:os";

import { DirectSecp256k1HdWallet } from "@cosmjs/proto-signing";
import { Mars } from "mars-sdk";
import { Sender } from "mars-sdk/signing";

const { MARSD_HOME = `${homedir()}/.marsd`, MARSD_NETWORK = `${MARSD_HOME}/network.json` } = process.env;
export const mars = new Mars(JSON.parse(readFileSync(MARSD_NETWORK, "utf8")));

const mnemonic = readFileSync(new URL("mnemonic", import.meta.url), "utf8").trim();
const prefix = mars.network.file.bech32_prefix;
export const me = await Sender.of(mars, await DirectSecp256k1HdWallet.fromMnemonic(mnemonic, { prefix }));
