import { createHash } from "node:crypto";

import { expect, test } from "vitest";

import { findListed } from "./drop-list";

const sha = (kind: number, ...parts: (string | Buffer)[]) =>
  createHash("sha256")
    .update(Buffer.concat([Buffer.from([kind]), ...parts.map((part) => Buffer.from(part))]))
    .digest();
const limits: Record<string, number> = { mars1a: 1, mars1b: 2, mars1c: 100 };
const leaf = (account: string) =>
  sha(0, `mars-list-1\nmars-1\nmars1membership\n3\n${account}\n${limits[account]}`);
const node = (a: Buffer, b: Buffer) => sha(1, ...[a, b].sort(Buffer.compare));

test("every account of a list finds a proof that leads to its root", async () => {
  const [one, two, three] = Object.keys(limits).map(leaf).sort(Buffer.compare) as [Buffer, Buffer, Buffer];
  const root = node(node(one, two), three).toString("hex");
  const list = { chain_id: "mars-1", contract: "mars1membership", drop: 3, root, limits };
  for (const [account, limit] of Object.entries(limits)) {
    const found = await findListed(list, list, account);
    expect(found?.limit).toBe(limit);
    const reached = found?.proof.reduce(
      (hash, beside) => node(hash, Buffer.from(beside, "hex")),
      leaf(account),
    );
    expect(reached?.toString("hex")).toBe(root);
  }
  expect(await findListed(list, list, "mars1d")).toBeUndefined();
  await expect(findListed(list, { ...list, drop: 4 }, "mars1a")).rejects.toThrow(
    "not the allowlist for this drop",
  );
});
