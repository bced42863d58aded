// Pays each withdrawal at most once, however often it is requested and wherever the process crashes.

import { existsSync } from "node:fs";
import { link, open, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";

import { type Mars, type Message, parseUnits, tokenBalance } from "mars-sdk";
import { follow, type Included, type Pending, type Sender } from "mars-sdk/signing";

export type Withdrawal = { id: string; to: string; usdm: string; memo: string };
/** `folder` must exist. It stands for a database table with two unique columns: the id and the hash. */
export type Wallet = { mars: Mars; sender: Sender; folder: string };
type Signed = { withdrawal: Withdrawal; pending: Pending };

/** How long to follow a stored transaction, in milliseconds. */
const PATIENCE = 600_000;

const fileOf = (folder: string, id: string): string => join(folder, `${encodeURIComponent(id)}.json`);

/** Fails if the id or the hash is taken: equal withdrawals that are signed in one block can be one transaction. */
async function store(folder: string, signed: Signed): Promise<void> {
  const byHash = join(folder, signed.pending.hash);
  await writeFile(byHash, JSON.stringify(signed), { flag: "wx", flush: true });
  await link(byHash, fileOf(folder, signed.withdrawal.id)).catch(async (error: unknown) => {
    await rm(byHash);
    throw error;
  });
  const entries = await open(folder);
  await entries.sync().finally(() => entries.close());
}

/** Pays a contract in tokens, and anybody else with a single bank send, which other exchanges look for. */
async function prepare({ mars, sender }: Wallet, { to, usdm }: Withdrawal): Promise<Message[]> {
  const { network } = mars;
  const asset = network.asset("USDM");
  const amount = parseUnits(usdm, asset.decimals);
  // This rejects an address of another chain. It and `send` also reject one at which the money would be lost.
  const inTokens = mars.transfer(to, { asset, amount });
  const isContract = to.length > sender.address.length;
  if (isContract || asset.coin === undefined) return inTokens;
  if ((await mars.query(tokenBalance(sender.address, network.address("usdm")))) > 0n) {
    await sender.send([network.call("usdm", { to_coins: {} })]);
  }
  return [{ to, coins: [{ denom: asset.coin, amount: String(amount) }] }];
}

/** Repeating a call is always safe: once an id has a transaction, it only reports that one's outcome. */
export async function withdraw(wallet: Wallet, withdrawal: Withdrawal): Promise<Included> {
  const { mars, sender, folder } = wallet;
  const file = fileOf(folder, withdrawal.id);
  if (!existsSync(file)) {
    return sender.send(await prepare(wallet, withdrawal), {
      memo: withdrawal.memo,
      // If this throws, nothing is broadcast.
      onSigned: (pending) => store(folder, { withdrawal, pending }),
    });
  }
  const stored: Signed = JSON.parse(await readFile(file, "utf8"));
  if (!isDeepStrictEqual(stored.withdrawal, withdrawal)) {
    throw new RangeError(`The id belongs to another withdrawal: ${JSON.stringify(stored.withdrawal)}`);
  }
  return follow(mars.rpc, stored.pending, AbortSignal.timeout(PATIENCE));
}
