// Proves that an account is on the list of a drop, as `marsd drop build` writes it.

import { toHex } from "mars-sdk/wire";
import { t } from "../i18n";
import { UserError } from "../i18n/user-error";

type DropList = {
  chain_id: string;
  contract: string;
  drop: number;
  root: string;
  /** How many tokens each account can mint. */
  limits: Record<string, number>;
};

export type Listed = { limit: number; proof: string[] };

const less = (a: Uint8Array, b: Uint8Array) => {
  const at = a.findIndex((byte, index) => byte !== b[index]);
  return at >= 0 && (a[at] ?? 0) < (b[at] ?? 0);
};

/** Undefined if the account is not on the list. */
export async function findListed(
  file: unknown,
  { contract, drop, root }: Pick<DropList, "contract" | "drop" | "root">,
  account: string,
): Promise<Listed | undefined> {
  const list = file as DropList;
  if (list.contract !== contract || list.drop !== drop || list.root !== root) {
    throw new UserError(t("This is not the allowlist for this drop."));
  }
  const limit = list.limits[account];
  if (limit === undefined) return undefined;
  const { sha256 } = await import("@cosmjs/crypto");
  const utf8 = new TextEncoder();
  const leaf = (name: string, tokens: number) => {
    const text = ["mars-list-1", list.chain_id, contract, drop, name, tokens].join("\n");
    return sha256(Uint8Array.from([0, ...utf8.encode(text)]));
  };
  const node = (a: Uint8Array, b: Uint8Array) => {
    const [left, right] = less(a, b) ? [a, b] : [b, a];
    return sha256(Uint8Array.from([1, ...left, ...right]));
  };

  const own = toHex(leaf(account, limit));
  let level = Object.entries(list.limits)
    .map(([name, tokens]) => leaf(name, tokens))
    .sort((a, b) => (less(a, b) ? -1 : 1));
  const proof: string[] = [];
  for (let at = level.findIndex((hash) => toHex(hash) === own); level.length > 1; at >>= 1) {
    const beside = level[at ^ 1];
    if (beside !== undefined) proof.push(toHex(beside));
    const below = level;
    // A hash without a partner rises to the next level.
    level = below.flatMap((left, index) => {
      const right = below[index + 1];
      return index % 2 === 1 ? [] : [right === undefined ? left : node(left, right)];
    });
  }
  return { limit, proof };
}
