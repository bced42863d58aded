// A local Mars chain with the Hyperlane contract.

import { access, readFile, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { DirectSecp256k1HdWallet, makeCosmoshubPath } from "@cosmjs/proto-signing";
import { Mars } from "mars-sdk";
import { localWord } from "mars-sdk/hyperlane";
import { Sender } from "mars-sdk/signing";
import type { Hex } from "viem";
import { bare, prefixed } from "../hex.ts";
import { inCheckout, testAccount } from "./checkout.ts";
import { requireLoopback } from "./loopback.ts";
import type { Processes } from "./processes.ts";
import { TestValidators } from "./validators.ts";

export const MARSD = resolve(process.env.MARSD || inCheckout("target/node/marsd"));

/** "MDEV" in ASCII. */
const DOMAIN = 0x4d444556;

export type LocalMars = {
  client: Mars;
  domain: number;
  /** The contract's address as a word. It is the mailbox, the tree and the router. */
  contract: Hex;
  validators: TestValidators;
  relayer: Sender;
  processes: Processes;
  env: ReturnType<typeof environmentOf>;
  marsd(...args: string[]): Promise<string>;
};

/** marsd inherits no other variable, because one could name a real network. */
const environmentOf = (home: string) => ({
  MARSD_HOME: home,
  MARSD_NETWORK: join(home, "network.json"),
  MARSD_KEYRING_BACKEND: "test",
});

export async function startMars(processes: Processes, home: string, offset: number): Promise<LocalMars> {
  const env = environmentOf(join(home, "mars"));
  const ready = join(env.MARSD_HOME, "ready.json");
  const args = [
    "--deployment",
    inCheckout("deploy/local.toml"),
    "--port-offset",
    `${offset}`,
    "--ready-file",
    ready,
  ];
  processes.serve("marsd up", MARSD, ["up", ...args], { env });
  await processes.retry("marsd up", () => access(ready));
  return addHyperlane(processes, env.MARSD_HOME, DOMAIN);
}

/** Adds the contract to the running test chain of a marsd home. Also gives `voter` votes, and `minter` USDM. */
export async function addHyperlane(processes: Processes, home: string, domain: number): Promise<LocalMars> {
  const env = environmentOf(home);
  const open = async () => new Mars(JSON.parse(await readFile(env.MARSD_NETWORK, "utf8")));
  for (const rpc of (await open()).network.rpcs) requireLoopback(new URL(rpc).hostname);
  const marsd = (...args: string[]) => processes.run(`marsd ${args.join(" ")}`, MARSD, args, { env });
  await marsd("tx", "staking", "stake", "100000000XMS", "--from", "voter", "--yes");
  await marsd("tx", "treasury", "mint", "100000USDC", "--from", "minter", "--yes");

  const deployment = join(home, "hyperlane.toml");
  const lines = [
    `extends = ${JSON.stringify(inCheckout("deploy/hyperlane.toml"))}`,
    "[init.hyperlane]",
    `domain = ${domain}`,
    `guardian = { address = "\${guardian}", sunset = 1956528000 }`,
  ];
  await writeFile(deployment, lines.join("\n"));
  await marsd("deploy", deployment, "--yes");

  const client = await open();
  const contract = prefixed(localWord(client.network.address("hyperlane")));
  const [validators, relayer] = [new TestValidators("mars", home), await testSender(client, "deployer")];
  const mars = { client, domain, contract, validators, relayer, processes, env, marsd };
  await announceOnMars(mars);
  return mars;
}

export async function announceOnMars({
  client,
  domain,
  contract,
  validators,
  relayer,
}: LocalMars): Promise<void> {
  const calls = (await validators.announcements(domain, contract)).map(({ validator, location, signature }) =>
    client.network.call("hyperlane", {
      announce: { validator: bare(validator), storage_location: location, signature: bare(signature) },
    }),
  );
  await relayer.send(calls);
}

export async function testSender(client: Mars, name: string): Promise<Sender> {
  const { mnemonic, index } = testAccount(name);
  const options = { prefix: client.network.file.bech32_prefix, hdPaths: [makeCosmoshubPath(index)] };
  return Sender.of(client, await DirectSecp256k1HdWallet.fromMnemonic(mnemonic, options));
}
