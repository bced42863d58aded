import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import {
  type Address,
  concat,
  encodePacked,
  type Hex,
  keccak256,
  type LocalAccount,
  parseSignature,
  zeroHash,
} from "viem";
import { type Checkpoint, digestOf } from "../checkpoint.ts";
import { checkpointUrl } from "../storage.ts";
import { testSigner } from "./test-keys.ts";

export type Announcement = { validator: Address; location: string; signature: Hex };

/** Stands in for five of Hyperlane's validators, with public keys and local folders. */
export class TestValidators {
  readonly threshold = 3;
  /** In the order of their addresses, as Hyperlane's CLI deploys them. */
  readonly keys: LocalAccount[];
  readonly addresses: Address[];
  private readonly home: string;

  constructor(name: string, home: string) {
    this.keys = [1, 2, 3, 4, 5]
      .map((number) => testSigner(`validator ${number} of ${name}`))
      .sort((a, b) => Number(BigInt(a.address) - BigInt(b.address)));
    this.addresses = this.keys.map(({ address }) => address);
    this.home = home;
  }

  announcements(domain: number, mailbox: Hex): Promise<Announcement[]> {
    const scope = keccak256(
      encodePacked(["uint32", "bytes32", "string"], [domain, mailbox, "HYPERLANE_ANNOUNCEMENT"]),
    );
    return Promise.all(
      this.keys.map(async (key) => {
        const location = this.locationOf(key);
        const raw = keccak256(encodePacked(["bytes32", "string"], [scope, location]));
        return { validator: key.address, location, signature: await key.signMessage({ message: { raw } }) };
      }),
    );
  }

  async publish(checkpoint: Checkpoint): Promise<void> {
    for (const key of this.keys) {
      const file = checkpointUrl(this.locationOf(key), checkpoint.index);
      await mkdir(new URL(".", file), { recursive: true });
      await writeFile(file, checkpointFile(checkpoint, await signCheckpoint(key, checkpoint)));
    }
  }

  private locationOf({ address }: LocalAccount): string {
    return `file://${join(this.home, "checkpoints", address)}`;
  }
}

export const signCheckpoint = (key: LocalAccount, checkpoint: Checkpoint): Promise<Hex> =>
  key.signMessage({ message: { raw: digestOf(checkpoint) } });

export function checkpointFile({ tree, domain, root, index, id }: Checkpoint, signature: Hex): string {
  const { r, s, v } = parseSignature(signature);
  return JSON.stringify({
    value: {
      checkpoint: { merkle_tree_hook_address: tree, mailbox_domain: domain, root, index },
      message_id: id,
    },
    signature: { r, s, v: Number(v) },
    serialized_signature: signature,
  });
}

/** The root of Hyperlane's Merkle tree, which has 32 levels. */
export function rootOf(ids: Hex[]): Hex {
  let level = ids;
  let empty: Hex = zeroHash;
  for (let depth = 0; depth < 32; depth++) {
    level = level.flatMap((left, at, all) => (at % 2 ? [] : keccak256(concat([left, all[at + 1] ?? empty]))));
    empty = keccak256(concat([empty, empty]));
  }
  return level[0] ?? empty;
}
