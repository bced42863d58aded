// Finds an account in a published list, as `marsd airdrop build` writes it, and proves its place.

import { parseJson } from "mars-sdk";
import type { CampaignResponse } from "mars-sdk/schema/airdrop";
import { fromHex, toHex } from "mars-sdk/wire";
import { t } from "../i18n";
import { UserError } from "../i18n/user-error";

/** Reads a JSON file of the list by its path, such as `summary.json`. */
export type ReadFile = (path: string) => Promise<unknown>;

type Summary = { contract: string; label: string; root: string; leaves: number; first: string[] };
type Part = { entries: [account: string, amount: string][]; beside: string[] };
export type Entitlement = { index: number; amount: string; proof: string[] };

/** Accounts per part. */
const PART = 1_024;
const EMPTY = new Uint8Array(32);
const utf8 = new TextEncoder();

const bigEndian = (value: bigint, bytes: number) => fromHex(value.toString(16).padStart(2 * bytes, "0"));
const withLength = (text: string) => {
  const bytes = utf8.encode(text);
  return [bytes.length, ...bytes];
};

/** What an account can claim; undefined if it is not on the list. */
export async function findEntitlement(
  read: ReadFile,
  contract: string,
  campaign: Pick<CampaignResponse, "label" | "root" | "leaves">,
  account: string,
): Promise<Entitlement | undefined> {
  const summary = (await read("summary.json")) as Summary;
  const { label, root, leaves } = campaign;
  if (summary.contract !== contract || summary.label !== label || summary.root !== root) {
    throw new UserError(t("This is not the list of {label}.", { label }));
  }
  const number = summary.first.filter((first) => first <= account).length - 1;
  if (number < 0) return undefined;
  const { entries, beside } = (await read(`parts/${String(number).padStart(4, "0")}.json`)) as Part;
  const place = entries.findIndex(([each]) => each === account);
  const amount = entries[place]?.[1];
  if (amount === undefined) return undefined;

  const { sha256 } = await import("@cosmjs/crypto");
  const start = number * PART;
  const hashes = entries.map(([each, units], at) =>
    sha256(
      Uint8Array.from([
        0,
        ...withLength(contract),
        ...withLength(label),
        ...bigEndian(BigInt(start + at), 4),
        ...withLength(each),
        ...bigEndian(BigInt(units), 16),
      ]),
    ),
  );
  const node = (left: Uint8Array, right: Uint8Array) => sha256(Uint8Array.from([1, ...left, ...right]));
  const proof = prove(hashes, place, leaves > PART ? PART : 1, node);
  return { index: start + place, amount, proof: [...proof.map(toHex), ...beside] };
}

/** The hashes beside a leaf, from the leaf up, in a tree padded to a power of two and at least `size`. */
function prove(
  leaves: Uint8Array[],
  place: number,
  size: number,
  node: (left: Uint8Array, right: Uint8Array) => Uint8Array,
): Uint8Array[] {
  const width = Math.max(size, 2 ** Math.ceil(Math.log2(leaves.length)));
  let level = Array.from({ length: width }, (_, at) => leaves[at] ?? EMPTY);
  const proof: Uint8Array[] = [];
  for (let at = place; level.length > 1; at >>= 1) {
    proof.push(level[at ^ 1] ?? EMPTY);
    const below = level;
    level = below.flatMap((left, index) => (index % 2 === 0 ? [node(left, below[index + 1] ?? EMPTY)] : []));
  }
  return proof;
}

function parse(text: string, path: string): unknown {
  try {
    return parseJson(text);
  } catch {
    throw new UserError(t("{path} is not a file of a published list.", { path }));
  }
}

/** Reads a list that is published on this site. */
export function readSite(typed: string): ReadFile {
  const folder = new URL(typed.endsWith("/") ? typed : `${typed}/`, location.origin);
  if (folder.origin !== location.origin) throw new UserError(t("The list must be on this site."));
  return async (path) => {
    const response = await fetch(new URL(path, folder), { redirect: "error" });
    if (!response.ok)
      throw new UserError(t("There is no {path} in {pathname}.", { path, pathname: folder.pathname }));
    return parse(await response.text(), path);
  };
}

/** Reads a list from a folder of this computer. */
export function readFolder(files: File[]): ReadFile {
  return async (path) => {
    const file = files.find((each) => each.webkitRelativePath.endsWith(`/${path}`));
    if (file === undefined) throw new UserError(t("There is no {path} in this folder.", { path }));
    return parse(await file.text(), path);
  };
}
