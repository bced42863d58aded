import { type Address, type Hex, verifyMessage } from "viem";
import { digestOf, type Leaf, parseCheckpoint, proofOf } from "./checkpoint.ts";
import { Failure, reasonOf } from "./errors.ts";
import { readCheckpoint, type StorageOptions } from "./storage.ts";

/** Whose signatures a chain wants, in its order. */
export type Quorum = { validators: readonly Address[]; threshold: number };

/** The locations that each validator has announced, newest last. */
export type Locations = readonly (readonly string[])[];

/** How many of a validator's newest locations are tried. An EVM chain lets it announce any number. */
const MAX_LOCATIONS = 16;

/** Builds a proof from validators that agree on the root, and skips all others. */
export async function gatherProof(
  leaf: Leaf,
  { validators, threshold }: Quorum,
  locations: Locations,
  storage: StorageOptions,
): Promise<Hex> {
  const results = await Promise.allSettled(
    validators.map((validator, at) => signatureOf(validator, leaf, locations[at] ?? [], storage)),
  );
  const signed = results.flatMap((result) => (result.status === "fulfilled" ? result.value : []));
  let most = 0;
  for (const [root, agreeing] of Map.groupBy(signed, (each) => each.root)) {
    const signatures = agreeing.slice(0, threshold).map(({ signature }) => signature);
    if (signatures.length === threshold) return proofOf({ ...leaf, root }, signatures);
    most = Math.max(most, signatures.length);
  }
  const lines = results.map((result, at) => {
    const finding =
      result.status === "fulfilled" ? `signed the root ${result.value.root}` : reasonOf(result.reason);
    return `\n  ${validators[at]}: ${finding}`;
  });
  throw new Failure(
    "no_quorum",
    `Checkpoint ${leaf.index} has ${most} of the ${threshold} matching signatures that it needs.${lines.join("")}`,
  );
}

/** The first valid signature in any of the locations. Without one, throws the newest location's error. */
async function signatureOf(
  address: Address,
  leaf: Leaf,
  locations: readonly string[],
  storage: StorageOptions,
) {
  const attempts = locations.slice(-MAX_LOCATIONS).map(async (location) => {
    const { root, signature } = parseCheckpoint(await readCheckpoint(location, leaf.index, storage));
    const message = { raw: digestOf({ ...leaf, root }) };
    if (await verifyMessage({ address, message, signature }).catch(() => false)) return { root, signature };
    throw new Failure("bad_checkpoint", "its checkpoint is not its signature of this message");
  });
  return Promise.any(attempts).catch(({ errors }: AggregateError) => {
    throw errors.at(-1) ?? new Failure("not_found", "it has announced no location");
  });
}
